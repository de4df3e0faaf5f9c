import Cluster
import Messages
import Snapshots

/// `break [ACTOR|KIND|OBJECT|EVENT]`: sets a breakpoint, or lists them.
struct BreakVerb: ConsoleVerb {
  let names = ["break"]
  let arguments: TutorCommand.Arguments = .objects
  let summary = Text("set or list breakpoints", "在某个参与者、类别、对象或事件处停下")
  let usage = Text(
    "break [ACTOR|KIND|OBJECT|EVENT]\nPauses continue when a component acts (kube-scheduler, kubelet@node-1, replicaset-controller), when any object of a kind (pods) or a specific object (pod/web) is written, or after an event. Without an argument, lists the breakpoints.",
    "break [ACTOR|KIND|OBJECT|EVENT]\n当某个参与者行动（kube-scheduler、kubelet@node-1、replicaset-controller）、某类对象（pods）或某个对象（pod/web）被写入、或到达某个事件时使 continue 停下。单独使用时列出断点。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let text = arguments.first else { return Outcome(out: console.listStops()) }
    guard let stop = console.breakpoint(text) else {
      return console.usageError(
        self,
        Text(
          "\(text) is not a known actor, kind, object or event.",
          "\(text) 不是这里已知的参与者、类别、对象或事件。"))
    }
    console.addBreak(text, stop)
    return Outcome(out: Text("will stop at \(text)\n", "将在 \(text) 处停下\n")[console.language])
  }
}

/// `watch OBJECT PATH`: sets a watchpoint on a field.
struct WatchVerb: ConsoleVerb {
  let names = ["watch"]
  let arguments: TutorCommand.Arguments = .objects
  let summary = Text("pause when a field changes", "当某个字段变化时停下")
  let usage = Text(
    "watch OBJECT PATH\nPauses continue when the field changes. Example: watch pod/web .status.phase",
    "watch OBJECT PATH\n当字段变化时使 continue 停下，例如 watch pod/web .status.phase")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let object = console.snapshot.object(in: arguments), object.rest.count == 1,
      let field = object.rest.first
    else {
      return console.usageError(
        self, Text("watch takes an object and a path.", "watch 接受一个对象和一个路径。"))
    }
    let path = field.hasPrefix(".") ? field : "." + field
    console.addWatch(
      object.name + " " + path,
      Stops.Watchpoint(kind: object.kind, key: object.key, path: path))
    return Outcome(
      out: Text(
        "will stop when \(object.name) \(path) changes\n", "当 \(object.name) \(path) 变化时停下\n")[
          console.language])
  }
}

/// `unbreak [TEXT]`: removes one breakpoint or watchpoint, or all of them.
struct UnbreakVerb: ConsoleVerb {
  let names = ["unbreak"]
  let summary = Text("remove a breakpoint or watchpoint", "去掉断点或观察点")
  let usage = Text(
    "unbreak [TEXT]\nRemoves a breakpoint or watchpoint. Without an argument, removes all of them.",
    "unbreak [TEXT]\n去掉一个，或全部。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let text = arguments.joined(separator: " ")
    guard console.removeStop(text) else {
      return .refused(
        Text("There is no breakpoint \(text); break lists them.", "没有断点 \(text)；break 可列出。")[
          console.language], exit: 1)
    }
    return Outcome(out: console.listStops())
  }
}

extension Console {
  mutating func addBreak(_ text: String, _ stop: Stops.Break) {
    debugger.stops.breaks.removeAll { $0.text == text }
    debugger.stops.breaks.append((text, stop))
  }

  mutating func addWatch(_ text: String, _ watch: Stops.Watchpoint) {
    debugger.stops.watches.removeAll { $0.text == text }
    debugger.stops.watches.append((text, watch))
  }

  /// Removes the stop that was set with `text`, or all if it is empty. False if there is no match.
  mutating func removeStop(_ text: String) -> Bool {
    let before = debugger.stops.breaks.count + debugger.stops.watches.count
    if text.isEmpty {
      debugger.stops = Stops()
      return true
    }
    debugger.stops.breaks.removeAll { $0.text == text }
    debugger.stops.watches.removeAll { $0.text == text }
    return debugger.stops.breaks.count + debugger.stops.watches.count < before
  }

  /// Removes all breakpoints and watchpoints.
  package mutating func clearStops() { debugger.stops = Stops() }

  func listStops() -> String {
    let all =
      debugger.stops.breaks.map { "break " + $0.text }
      + debugger.stops.watches.map { "watch " + $0.text }
    guard !all.isEmpty else { return Text("no breakpoints\n", "没有断点\n")[language] }
    return all.joined(separator: "\n") + "\n"
  }

  func breakpoint(_ text: String) -> Stops.Break? {
    if let number = Int(text) { return .event(number) }
    if let object = snapshot.object(text) { return .object(kind: object.kind, object.key) }
    let actors =
      ["kube-apiserver", "apiserver", "kube-scheduler", "kube-controller-manager", "kubelet"]
      + ControllerName.allCases.map(\.name)
      + world.kubelets.names.flatMap { ["kubelet@" + $0, $0] }
    if actors.contains(text) { return .actor(text) }
    if let kind = snapshot.kind(text) { return .kind(kind) }
    return nil
  }
}
