import Cluster
import Machines
import Resources
import Simulation
import Typography

// Read-only lines and verbs: they cost no model time and leave nothing to undo.
extension Console {
  /// Continues the trial run of a line; a line that turns out not to be read-only is run for real.
  mutating func advance(_ look: Look) -> Advance? {
    var look = look
    switch look.run() {
    case .wantsFile(let path):
      activity = .looking(look)
      return .wantsFile(path)
    case .seen:
      pieces += isTerminal ? marked(look) : look.pieces
      exit = look.exitStatus
      keep(look)
      activity = .idle
    case .acts:
      filesRead = look.files
      leaveTrace()
      start(look.line)
    }
    return nil
  }

  /// A line's output, with marks on what has changed since the line was last typed.
  private mutating func marked(_ look: Look) -> [(isError: Bool, text: String)] {
    guard look.pieces.allSatisfy({ !$0.isError }) else { return look.pieces }
    let text = look.pieces.map(\.text).joined()
    return [(false, recollection.marked(text, of: look.line, with: changeMark))]
  }

  /// The mark after an output line that has changed since it was last shown.
  var changeMark: String { isAccessible ? Text("(changed)", "（有变化）")[language] : "◂" }

  /// Variables, the working folder and `$?` stay for the next line.
  private mutating func keep(_ look: Look) {
    let place = look.context.place
    let before = world.memory(at: place)
    var after = look.memory
    guard after != before else { return }
    if timeline.isInPast {
      // A read-only line in the past must not start a new branch.
      after.status = before.status
      if after == before { return }
    }
    timeline.inject(.remember(look.memory, place))
  }

  /// A verb's output, wrapped between words to the terminal's width.
  func laidOut(_ outcome: Outcome) -> Outcome {
    guard isTerminal else { return outcome }
    let fold = { (text: String) in
      text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line -> [String] in
        let indent = String(line.prefix { $0 == " " })
        // A remark is prose; all else is a row that goes on.
        let isRemark = line.first == "(" || line.first == "（"
        return line.folded(width: columns, continuation: isRemark ? "" : indent + "    ")
      }
      .joined(separator: "\n")
    }
    return Outcome(out: fold(outcome.out), err: fold(outcome.err), exit: outcome.exit)
  }

  /// Runs a verb and returns its output. During a trace, read-only verbs see the world at the packet's current hop.
  mutating func outcome(of verb: any ConsoleVerb, _ arguments: [String]) -> Outcome {
    guard let scene, verb.onlyLooks else { return verb.run(arguments, &self) }
    var copy = self
    copy.timeline = Timeline(scene)
    copy.traceWalk = nil
    return verb.run(arguments, &copy)
  }

  /// The world at the traced packet's current hop; nil when no packet is traced.
  var scene: World? {
    guard let frame = traceWalk?.scene else { return nil }
    var copy = timeline.world
    copy.show(frame.machines, at: frame.at)
    return copy
  }

  /// True when a typed line, retried in the world before it, is read-only: `undo` skips such lines.
  func onlyLooked(_ line: String, _ context: ProcessContext, in world: World) -> Bool {
    var look = Look(line, context, in: world)
    while true {
      switch look.run() {
      case .seen: return true
      case .acts: return false
      case .wantsFile(let path):
        let file = timeline.file(path) ?? DiskFile(path: path, text: nil, problem: "")
        look.supply(file)
      }
    }
  }

  /// Makes everything so far permanent: `undo` does not go back past this point.
  package mutating func stand() {
    ground = timeline.place
    undone = []
  }
}
