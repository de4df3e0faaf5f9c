import Cluster
import Tree

// Pipelines. The stages run one after another, and each reads the complete output of the previous
// one. While a stage waits, `preview` shows the output that the later stages would have by then.
extension ShellInterpreter {
  mutating func run(_ pipeline: Pipeline, _ system: inout System) throws(Halt) -> Flow {
    if pipeline.isNegated { conditionDepth += 1 }
    let flow =
      pipeline.stages.count == 1
      ? try run(pipeline.stages[0], &system) : try run(pipeline.stages, &system)
    if pipeline.isNegated {
      conditionDepth -= 1
      system.session.status = system.session.status == 0 ? 1 : 0
    }
    return flow
  }

  private mutating func run(
    _ stages: [Statement], _ system: inout System
  ) throws(Halt) -> Flow {
    let savedSession = system.session
    let savedInput = input
    var failure: Int32 = 0
    let refusals: Int = system.refusalCount
    system.depth += 1
    for (index, stage) in stages.enumerated() {
      let isLast = index == stages.count - 1
      if !isLast { system.beginCapture() }
      let endless: EndlessText? = try runStage(
        stage, readers: Array(stages[(index + 1)...]), &system)
      if !isLast { input = Input(system.endCapture()) }
      if let endless { input = Input(endless) }
      let status = system.session.status
      if status != 0 { failure = status }
      system.session = savedSession
      system.session.status = savedSession.failsPipes ? failure : status
      // The later stages would compute a result from incomplete input.
      if !isLast, system.refusalCount > refusals {
        system.session.status = 2
        break
      }
    }
    system.depth -= 1
    input = savedInput
    return .next
  }

  /// Runs one stage in a subshell. `readers` are the stages after it. Returns the stage's output if
  /// that never ends.
  private mutating func runStage(
    _ stage: Statement, readers: [Statement], _ system: inout System
  ) throws(Halt) -> EndlessText? {
    let nesting = nestingState(system)
    let loopCount: Int = system.loops.count
    let visible = system.enterSubshell()
    defer { system.visibleRunning = visible }
    if !readers.isEmpty { system.pipeReaders.append(reader(readers, of: system.innermostBuffer)) }
    defer { if !readers.isEmpty { system.pipeReaders.removeLast() } }
    do throws(Halt) { _ = try run(stage, &system) } catch {
      restore(nesting, &system)
      switch error {
      case .exit(let status, let message):
        if !message.isEmpty { system.printError(message) }
        system.session.status = status
      case .spent: throw error
      case .suspended:
        let before = system
        guard !readers.isEmpty, preview(readers, &system) else { throw error }
        // Discard the preview: its output is printed for real now that the input is complete.
        system = before
        // The reader needs no more input, so the writer is ended, as by SIGPIPE.
        system.breakPipe()
        system.loops.removeSubrange(loopCount...)
        system.session.status = 141
      }
    }
    return readers.isEmpty ? nil : system.pipeReaders.last?.endless
  }

  private func reader(_ stages: [Statement], of pipe: Sink) -> PipeReader {
    let canClose = stages.contains { stage in
      guard case .simple(_, let words) = stage.kind else { return false }
      // A name that needs expansion may turn out to be `head`.
      return words.first?.bare.map { $0 == "head" } ?? true
    }
    return PipeReader(of: pipe, canClose: canClose) { preview(stages, &$0) }
  }

  /// Shows the output of the later `stages` for the lines written so far, while the writer waits.
  ///
  /// Returns true if those stages need no more input. Only an `IncrementalCommand` is previewed,
  /// because text that has been printed must stay valid when the program runs again.
  private func preview(_ stages: [Statement], _ system: inout System) -> Bool {
    guard !system.isPreview, system.outputSink == system.innermostBuffer else { return false }
    var copy = self
    copy.input = Input(Self.wholeLines(system.capturedSoFar.text))
    var trial = system
    trial.isPreview = true
    trial.endlessInput = nil
    trial.outputSink = trial.sinkBelowCapture
    var isDone = false
    for (index, stage) in stages.enumerated() {
      guard case .simple(let assignments, let words) = stage.kind, assignments.isEmpty,
        stage.redirections.isEmpty,
        let fields = try? copy.expandToFields(words, &trial), let name = fields.first,
        let command = shell.command(name) as? any IncrementalCommand,
        let state = command.progress(Array(fields.dropFirst()), input: copy.input.rest)
      else { return false }
      if state.isDone { isDone = true }
      trial.beginCapture()
      _ = try? command.run(Array(fields.dropFirst()), input: copy.input.rest, &trial)
      copy.input = Input(trial.endCapture())
      if index == stages.count - 1 {
        for line in Lines.split(copy.input.rest.text) {
          system.show(line, beside: trial.outputSink)
        }
      }
    }
    return isDone
  }

  private static func wholeLines(_ text: String) -> String {
    guard let end = text.utf8.lastIndex(of: UInt8(ascii: "\n")) else { return "" }
    return String(text[...end])
  }
}

/// A filter whose output for a prefix of its input is a prefix of its full output.
protocol IncrementalCommand: Command {
  /// Whether the filter needs more input. Nil if these arguments make it wait for end of input.
  func progress(_ arguments: [String], input: Bytes) -> FilterProgress?
}

/// Whether a filter needs more input than it has received.
enum FilterProgress {
  case wantsMore, done
  var isDone: Bool { self == .done }
}
