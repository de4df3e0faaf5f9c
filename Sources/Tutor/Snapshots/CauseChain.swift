import Cluster
import Messages
import Narration
import Resources
import Simulation
import Timeline

// The chain of causes of an event, and what set it off.
extension Snapshot {
  /// The causes of an event as far as the journal keeps them, the earliest first.
  package func causes(of id: EventID) -> [JournalEntry] {
    var entries: [JournalEntry] = []
    var next: EventID? = id
    while let here = next, let entry = world.journal[here] {
      entries.append(entry)
      next = entry.cause
    }
    return entries.reversed()
  }

  /// The causes of an event, as a short story or event by event.
  package func chain(to id: EventID, withEvents: Bool, _ index: inout CauseIndex) -> Reasoning {
    guard withEvents else { return story(of: id, &index) }
    var entries = causes(of: id)
    let root = root(of: entries.first?.id ?? id)
    let forgotten = root.distance + (entries.isEmpty ? 1 : 0)
    var text = "  " + origin(of: root.id) + "\n"
    if forgotten > 0 {
      // Going back to that point replays the events, so they are in the journal again.
      let number = world.journal.number(of: entries.first?.id ?? id).map { $0 + 1 } ?? 0
      text +=
        Text(
          "     … \(forgotten) events are no longer retained; use goto \(number) and then why to see the latest\n",
          "     …… \(forgotten) 个已不再保留的事件：goto \(number) 后再用 why 可查看其中最近的部分\n")[language]
    }
    if let silence = silence(in: entries) {
      // A kubelet's silence has no event: the timer that noticed it stands for the wait.
      entries.removeFirst(max(0, silence.place - 1))
      text = "  $ \(silence.line)\n"
      text +=
        Text(
          "  -> kubelet@\(silence.node) has not reported since then\n",
          "  -> 此后 kubelet@\(silence.node) 再无消息\n")[language]
    }
    return Reasoning(.preformatted, text + lines(for: entries))
  }

  /// The root cause of an event, and how many steps away it is.
  func root(of event: EventID) -> (id: EventID, distance: Int) {
    var id = event
    var distance = 0
    while let cause = world.journal.cause(of: id) {
      id = cause
      distance += 1
    }
    return (id, distance)
  }

  /// The origin of a chain: a typed line, a fault, or the world's start.
  package func origin(of id: EventID) -> String {
    command(behind: id).map { "$ " + $0 } ?? Text("the initial state", "初始状态")[language]
  }

  func command(behind id: EventID) -> String? {
    if let line = timeline.injection(behind: id)?.line { return line }
    guard case .resume(let pid)? = world.journal[id]?.signal.body else { return nil }
    return world.process(pid)?.line
  }

  /// The latest event of a chain that a silent kubelet caused, and the line that silenced the kubelet.
  private func silence(in entries: [JournalEntry]) -> (place: Int, node: String, line: String)? {
    for place in entries.indices.reversed() {
      guard
        let node = entries[place].notes.lazy.compactMap(\.silentNode).first
          ?? unreachableNode(in: entries[place])
      else { continue }
      return line(silencing: node, before: entries[place].id).map { (place, node, $0) }
    }
    return nil
  }

  /// The last typed line before an event that cut a node's kubelet off.
  package func line(silencing node: String, before event: EventID) -> String? {
    let number: Int = world.journal.number(of: event) ?? .max
    return timeline.injections(before: number).first { silences($0, node) }?.line
  }

  /// The node that an event has tainted as unreachable for the pods on it.
  private func unreachableNode(in entry: JournalEntry) -> String? {
    func isTainted(_ record: (any Record)?) -> Bool {
      (record as? Object<Node>)?.spec.taints.contains {
        $0.key == "node.kubernetes.io/unreachable" && $0.effect == "NoExecute"
      } ?? false
    }
    return entry.revisions.lazy.compactMap { world.api.store.change($0) }
      .first { isTainted($0.new) && !isTainted($0.old) }?.key.name
  }

  /// True when the injection keeps a node's kubelet from being heard.
  private func silences(_ injection: Injection, _ node: String) -> Bool {
    let server = world.controlPlaneNode
    return switch injection {
    case .fault(let component, let fault, _):
      fault != .start && (component == .kubelet(node) || component == .apiServer)
    case .machineFault(.unplug(let host)): host == node || host == server
    case .machineFault(.partition(let hosts)):
      hosts.contains(node) != hosts.contains(server ?? Place.outsideName)
    default: false
    }
  }

  // MARK: In words

  /// The most lines that a chain is told in, and how many of them are its beginning.
  private static let mostLines = 60
  private static let firstLines = 20

  /// A chain's lines. A run of similar events (a repeating timer) shows only its first and last; a very long chain only
  /// its beginning and end.
  private func lines(for entries: [JournalEntry]) -> String {
    if entries.count > Self.mostLines {
      let last = entries.suffix(Self.mostLines - Self.firstLines)
      let count = entries.count - Self.mostLines
      return lines(for: Array(entries.prefix(Self.firstLines)))
        + Text("     … \(count) more events, and then\n", "     …… 再经过 \(count) 个事件，然后\n")[
          language] + lines(for: Array(last))
    }
    var text = ""
    var place = 0
    while place < entries.count {
      let said = Narrator.sentence(entries[place], world, language)
      let row = entries[place...].prefix { Narrator.sentence($0, world, language) == said }
      text += "  -> " + line(for: entries[place])
      if row.count > 3 {
        text +=
          Text(
            "     … \(row.count - 2) more times, until\n", "     …… 又重复 \(row.count - 2) 次，直到\n")[
            language]
        text += "  -> " + line(for: entries[place + row.count - 1])
        place += row.count
      } else {
        place += 1
      }
    }
    return text
  }
}
