import Cluster
import Messages
import Simulation
import Snapshots
import Timeline

/// `step [N]`: one event forward.
struct StepVerb: ConsoleVerb {
  let names = ["step", "s"]
  let summary = Text("advance by one event", "前进一个事件")
  let usage = Text(
    "step [N]\nProcesses the next event, or the next N. Stepping over a command that you typed earlier runs it again.",
    "step [N]\n处理下一个事件，或接下来的 N 个。前进经过输入过的命令时会重新运行它。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let count = console.count(arguments) else {
      return console.usageError(
        self, Text("step takes a whole number from 1 to 100000.", "step 接受 1 到 100000 的整数。"))
    }
    console.running.activity = .stepping(left: count, of: count)
    return Outcome()
  }
}

/// `back [N]`: one event back.
struct BackVerb: ConsoleVerb {
  let names = ["back", "b"]
  let summary = Text("rewind by one event", "后退一个事件")
  let usage = Text(
    "back [N]\nRewinds by one event, or by N. Use step to move forward again.",
    "back [N]\n撤回最近一个事件，或最近 N 个。不会丢失任何东西：step 可再次前进。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let count = console.count(arguments) else {
      return console.usageError(
        self, Text("back takes a whole number from 1 to 100000.", "back 接受 1 到 100000 的整数。"))
    }
    guard !console.isAtBeginning else {
      return .refused(Text("This is the beginning.", "这里就是起点。")[console.language], exit: 1)
    }
    let visible = console.visibleTarget(back: count)
    return console.travel(to: console.timeline.position(ofEvent: visible), .event)
  }
}

/// `finish`: runs until the cluster settles, ignoring breakpoints.
struct FinishVerb: ConsoleVerb {
  let names = ["finish"]
  let summary = Text("run until the cluster settles, ignoring breakpoints", "运行到这串连锁反应平息")
  let usage = Text(
    "finish\nRuns until only periodic events (leases, probes) and back-off timers remain. Ignores breakpoints.",
    "finish\n运行到除重复事件（租约、探针）和退避等待之外没有待处理的事件为止；断点不会使其停下。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.running.activity = .finishing(latest: console.world.now + Console.settlingTime)
    return Outcome()
  }
}

/// `continue`: runs until a breakpoint or watchpoint triggers, or the cluster settles.
struct ContinueVerb: ConsoleVerb {
  let names = ["continue", "c"]
  let summary = Text("run to a breakpoint or until the cluster settles", "运行到断点、观察点或平息为止")
  let usage = Text(
    "continue\nRuns until a breakpoint or watchpoint triggers, or the cluster settles.",
    "continue\n让时间前进，直到断点或观察点使其停下，或没有待处理的事件。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.running.activity = .settling(latest: console.world.now + Console.settlingTime)
    return Outcome()
  }
}

/// `goto EVENT|NAME`: jumps to an event number or a mark.
struct GotoVerb: ConsoleVerb {
  let names = ["goto"]
  let arguments: TutorCommand.Arguments = .marks
  let summary = Text("jump to an event or a mark", "转到某个事件或标记")
  let usage = Text(
    "goto EVENT|NAME\nJumps to just after the event with that number, or to a mark.",
    "goto EVENT|NAME\n转到某个事件（按编号）之后，或某个标记。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let target = arguments.first, arguments.count == 1 else {
      return console.usageError(
        self, Text("goto takes one event number or name.", "goto 接受一个事件编号或名称。"))
    }
    if let number = Int(target) {
      let range = console.timeline.start...console.timeline.branch.tip.events
      guard range.contains(number) else {
        return .refused(
          Text(
            "There is no event \(number) yet: this branch has \(range.lowerBound) to \(range.upperBound).",
            "没有事件 \(number)：本分支有 \(range.lowerBound) 到 \(range.upperBound)。")[console.language],
          exit: 1)
      }
      return console.travel(to: console.timeline.position(ofEvent: number), .position)
    } else if !console.timeline.go(toMark: target) {
      let known = console.timeline.marks.map(\.name).joined(separator: ", ")
      return .refused(
        Text(
          "There is no mark \(target). Marks: \(known.isEmpty ? "none" : known).",
          "没有标记 \(target)。现有标记：\(known.isEmpty ? "无" : known)。")[console.language], exit: 1)
    }
    return Outcome(out: console.whereText())
  }
}

extension Console {
  /// True when there is no earlier point for `back` to go to.
  package var isAtBeginning: Bool {
    timeline.position.events <= timeline.start && timeline.position.injections == 0
  }

  /// Parses the optional count of a command such as `step`, which defaults to 1. Nil if invalid.
  func count(_ arguments: [String]) -> Int? {
    guard let first = arguments.first else { return 1 }
    guard arguments.count == 1, let number = Int(first), (1...100_000).contains(number) else {
      return nil
    }
    return number
  }

  /// Handles one event of a `step` command. A background event counts only in a settled world.
  mutating func step(_ remaining: Int, of count: Int) {
    let entry = timeline.step()
    if let entry {
      if entry.signal.isBackground, !world.isSettled { return }
      // A long run prints only its last five events.
      if count <= 20 || remaining <= 5 { say(Outcome(out: snapshot.line(for: entry))) }
      if remaining > 1 { return running.activity = .stepping(left: remaining - 1, of: count) }
    } else {
      say(Outcome(out: Text("No more events are pending.", "没有待处理的事件了。")[language] + "\n"))
    }
    running.activity = .idle
    collectBackgroundOutput()
  }

  /// The event number that `back` moves to. A background event that directly follows a foreground
  /// event does not count.
  func visibleTarget(back count: Int) -> Int {
    var number = world.journal.count
    var remaining = count
    while remaining > 0, number > timeline.start {
      number -= 1
      if let entry = world.journal[number], entry.signal.isBackground, number > timeline.start,
        world.journal[number - 1].map({ !$0.signal.isBackground }) ?? false
      {
        continue
      }
      remaining -= 1
    }
    return max(number, timeline.start)
  }
}
