import Messages
import Narration
import Pictures
import Snapshots
import Typography

// Handles input during a packet trace, when the debugger commands apply to the packet's hops. A
// `TraceWalk` holds the hops that `trace` recorded and the current one. A trace that a lesson
// started cannot be left with `exit`, and stays open after its last hop.
extension Console {
  /// Runs a command that navigates or explains the open trace. Returns false for any other line.
  ///
  /// Other read-only commands see the world at the current hop. Any other command ends the trace.
  mutating func walk(_ words: [String]) -> Bool {
    guard let walk = debugger.traceWalk else { return false }
    switch words.first {
    case nil, "next", "n", "step", "s", "forward": return move(1, Array(words.dropFirst()))
    case "back", "b", "rewind": return move(-1, Array(words.dropFirst()))
    case "finish", "continue", "c": return move(walk.count, [])
    case "changes" where words.count == 1:
      say(Outcome(picture: NameHashes(snapshot).dimmed(walk.list([], language).rows.asLines)))
    case "why" where words.count == 1: say(laidOut(Outcome(out: reasons(of: walk))))
    case "map" where words.count == 1, "where" where words.count == 1:
      say(Outcome(picture: HopPage(walk, for: snapshot).map))
    case "help" where words.count == 1: say(Outcome(out: traceHelp))
    case "undo" where !walk.isStartedByLesson, "redo" where !walk.isStartedByLesson:
      say(
        laidOut(
          .refused(
            Text(
              "You can't change anything during a trace. Type back for the previous hop, or exit to leave.",
              "跟踪不会改变任何东西。back 后退一步，exit 离开跟踪。")[language], exit: 1)))
    case "exit" where words.count == 1 && !walk.isStartedByLesson: leaveTrace()
    case let first?:
      // Listing another packet's frames is read-only too.
      if let verb = Verbs.find(first, words), !verb.onlyLooks,
        !words.contains("--list")
      {
        leaveTrace()
      }
      return false
    }
    return true
  }

  private var traceHelp: String {
    let rows = [
      (
        Text("Enter, forward", "回车、forward")[language],
        Text("go to the packet's next hop", "数据包前进一步")
      ),
      ("rewind", Text("go back one hop", "后退一步")),
      ("why", Text("explain why the packet is here", "数据包为什么到了这里")),
      ("map", Text("show the whole path", "完整的路径")),
      ("on HOST …", Text("inspect a machine as of this hop", "查看某台机器在这一步的状态")),
      ("exit", Text("leave the trace", "离开跟踪，之后 help 会列出其他命令")),
    ]
    return Definitions.lines(rows.map { ($0, $1[language]) }, width: settings.columns).map {
      $0 + "\n"
    }
    .joined()
  }

  private mutating func move(_ direction: Int, _ arguments: [String]) -> Bool {
    guard var walk = debugger.traceWalk else { return false }
    guard let count = count(arguments) else {
      say(
        .refused(
          Text("Specify a whole number of hops.", "后面应是整数，表示步数。")[language]))
      return true
    }
    if walk.move(by: direction * count) {
      debugger.traceWalk = walk
      say(Outcome(picture: page(of: walk)))
    } else if direction < 0 {
      say(Outcome(out: Text("This is the first hop.\n", "这是第一步。\n")[language]))
    } else {
      if !walk.isStartedByLesson { debugger.traceWalk = nil }
      say(Outcome(out: Text("The trace is complete.\n", "跟踪结束。\n")[language]))
    }
    return true
  }

  private func reasons(of walk: TraceWalk) -> String {
    let reasons = walk.causes(language).flatMap {
      $0.wrapped(width: settings.columns, indent: "  ", continuation: "    ")
    }.map { $0 + "\n" }.joined()
    guard reasons.isEmpty else {
      return Text("The packet is here because:\n", "数据包到了这里，是因为：\n")[language] + reasons
    }
    return Text(
      "No routing decision was needed: this is the other end of the same link.\n",
      "这一步无需决定：这是同一根网线的另一端。\n")[language]
  }

  /// Closes the trace, and says so unless a lesson opened it.
  mutating func leaveTrace() {
    guard let walk = debugger.traceWalk else { return }
    debugger.traceWalk = nil
    if !walk.isStartedByLesson {
      say(Outcome(out: Text("(You have left the trace.)\n", "（已离开跟踪。）\n")[language]))
    }
  }

  /// Draws the trace's current hop.
  package func page(of walk: TraceWalk, details: [HopDetail]? = nil) -> TintedText {
    HopPage(walk, for: snapshot, details: details).text(showsBytes: debugger.showsTraceBytes)
  }
}
