import Cluster

// Pipes: each program runs to its end before the next one starts, which then reads what it has printed.
extension Interpretation {
  mutating func run(_ pipeline: Pipeline, _ system: inout System) throws(Halt) -> Flow {
    if pipeline.isNegated { conditions += 1 }
    let flow =
      pipeline.stages.count == 1
      ? try run(pipeline.stages[0], &system) : try run(pipeline.stages, &system)
    if pipeline.isNegated {
      conditions -= 1
      system.session.status = system.session.status == 0 ? 1 : 0
    }
    return flow
  }

  private mutating func run(
    _ stages: [Statement], _ system: inout System
  ) throws(Halt) -> Flow {
    let before = system.session
    let beforeInput = input
    var failure: Int32 = 0
    system.depth += 1
    for (place, stage) in stages.enumerated() {
      let isLast = place == stages.count - 1
      if !isLast { system.beginCapture() }
      try runStage(stage, followed: Array(stages[(place + 1)...]), &system)
      if !isLast { input = Input(system.endCapture()) }
      let status = system.session.status
      if status != 0 { failure = status }
      system.session = before
      system.session.status = before.failsPipes ? failure : status
    }
    system.depth -= 1
    input = beforeInput
    return .next
  }

  private mutating func runStage(
    _ stage: Statement, followed: [Statement], _ system: inout System
  ) throws(Halt) {
    let balance = balance(system)
    let loopCount: Int = system.loops.count
    let visible = system.enterSubshell()
    defer { system.visibleRunning = visible }
    if !followed.isEmpty { system.pipeReaders.append(reader(followed, of: system.innermostBuffer)) }
    defer { if !followed.isEmpty { system.pipeReaders.removeLast() } }
    do throws(Halt) { _ = try run(stage, &system) } catch {
      restore(balance, &system)
      switch error {
      case .exit(let status, let message):
        if !message.isEmpty { system.printError(message) }
        system.session.status = status
      case .spent: throw error
      case .suspended:
        let before = system
        guard !followed.isEmpty, preview(followed, &system) else { throw error }
        // Discard the preview: its output is printed for real now that the input is complete.
        system = before
        // The reader needs no more input, so the writer is ended, as by SIGPIPE.
        system.breakPipe()
        system.loops.removeSubrange(loopCount...)
        system.session.status = 141
      }
    }
  }

  private func reader(_ stages: [Statement], of pipe: Sink) -> PipeReader {
    let canClose = stages.contains { stage in
      guard case .simple(_, let words) = stage.kind else { return false }
      // A name that needs expansion may turn out to be `head`.
      return words.first?.bare.map { $0 == "head" } ?? true
    }
    return PipeReader(of: pipe, canClose: canClose) { preview(stages, &$0) }
  }

  /// Shows what the rest of a pipe makes of the lines so far, while its start waits for more.
  ///
  /// Gives back whether the rest wants no more lines. Only filters whose output for a longer input begins with
  /// that for a shorter one are shown: what was printed must stay so when the program is run again.
  private func preview(_ stages: [Statement], _ system: inout System) -> Bool {
    guard !system.isPreview, system.outputSink == system.innermostBuffer else { return false }
    var copy = self
    copy.input = Input(Self.wholeLines(system.capturedSoFar))
    var trial = system
    trial.isPreview = true
    trial.outputSink = trial.sinkBelowCapture
    var isDone = false
    for (place, stage) in stages.enumerated() {
      guard case .simple(let assignments, let words) = stage.kind, assignments.isEmpty,
        stage.redirections.isEmpty,
        let fields = try? copy.fields(words, &trial), let name = fields.first,
        let command = shell.command(name) as? any IncrementalCommand,
        let state = command.progress(Array(fields.dropFirst()), input: copy.input.rest)
      else { return false }
      if state.isDone { isDone = true }
      trial.beginCapture()
      _ = try? command.run(Array(fields.dropFirst()), input: copy.input.rest, &trial)
      copy.input = Input(trial.endCapture())
      if place == stages.count - 1 {
        for line in Lines.split(copy.input.rest) { system.show(line, beside: trial.outputSink) }
      }
    }
    return isDone
  }

  private static func wholeLines(_ text: String) -> String {
    guard let end = text.utf8.lastIndex(of: UInt8(ascii: "\n")) else { return "" }
    return String(text[...end])
  }
}

/// A filter that can be shown at work on the beginning of its input.
protocol IncrementalCommand: Command {
  /// nil where the arguments make it wait for the end of its input; else whether it needs no more of it.
  func progress(_ arguments: [String], input: String) -> FilterProgress?
}

/// How far a filter is with the beginning of its input.
enum FilterProgress {
  case wantsMore, done
  var isDone: Bool { self == .done }
}
