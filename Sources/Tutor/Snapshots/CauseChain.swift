import Cluster
import Messages
import Narration
import Resources
import Simulation
import Timeline

// Follows the chain of causes from an event back to the input that started it.
extension Snapshot {
  /// An event and its causes, as far back as the journal retains them, earliest first.
  package func causes(of id: EventID) -> [JournalEntry] {
    var entries: [JournalEntry] = []
    var next: EventID? = id
    while let current = next, let entry = world.journal[current] {
      entries.append(entry)
      next = entry.cause
    }
    return entries.reversed()
  }

  /// Describes the causes of an event: as a short list of visible changes, or with `withEvents` as
  /// one line for each event.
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
      // No event marks a kubelet's silence, so the chain starts at the timer that detected it.
      entries.removeFirst(max(0, silence.index - 1))
      text = "  $ \(silence.line)\n"
      text +=
        Text(
          "  -> kubelet@\(silence.node) has not reported since then\n",
          "  -> 此后 kubelet@\(silence.node) 再无消息\n")[language]
    }
    return Reasoning(.preformatted, text + lines(for: entries))
  }

  /// The root cause of an event, and the number of causal links to it.
  func root(of event: EventID) -> (id: EventID, distance: Int) {
    var id = event
    var distance = 0
    while let cause = world.journal.cause(of: id) {
      id = cause
      distance += 1
    }
    return (id, distance)
  }

  /// Describes the origin of a root event: a typed line, a fault, or the world's initial state.
  package func origin(of id: EventID) -> String {
    command(behind: id).map { "$ " + $0 } ?? Text("the initial state", "初始状态")[language]
  }

  /// The typed line that scheduled an event, or whose process the event resumes.
  func command(behind id: EventID) -> String? {
    if let line = timeline.injection(behind: id)?.line { return line }
    guard case .resume(let pid)? = world.journal[id]?.signal.body else { return nil }
    return world.process(pid)?.line
  }

  /// Finds the latest event in a chain that was caused by a kubelet that stopped reporting. Returns
  /// its index, the node, and the typed line that cut the kubelet off.
  private func silence(in entries: [JournalEntry]) -> (index: Int, node: String, line: String)? {
    for index in entries.indices.reversed() {
      guard
        let node = entries[index].notes.lazy.compactMap(\.silentNode).first
          ?? unreachableNode(in: entries[index])
      else { continue }
      return line(silencing: node, before: entries[index].id).map { (index, node, $0) }
    }
    return nil
  }

  /// The last typed line before an event that stopped a node's kubelet from reporting.
  package func line(silencing node: String, before event: EventID) -> String? {
    let number: Int = world.journal.number(of: event) ?? .max
    return timeline.injections(before: number).first { silences($0, node) }?.line
  }

  /// The node that an event tainted as unreachable with `NoExecute`, if any.
  private func unreachableNode(in entry: JournalEntry) -> String? {
    func isTainted(_ record: (any Record)?) -> Bool {
      (record as? Object<Node>)?.spec.taints.contains {
        $0.key == "node.kubernetes.io/unreachable" && $0.effect == "NoExecute"
      } ?? false
    }
    return entry.revisions.lazy.compactMap { world.api.store.change($0) }
      .first { isTainted($0.new) && !isTainted($0.old) }?.key.name
  }

  /// True if the injection stops a node's kubelet from reaching the API server.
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

  // MARK: Formatting

  /// The limit on a chain's lines, and how many of them show its beginning.
  private static let lineLimit = 60
  private static let leadingLineCount = 20

  /// Formats a chain. A run of identical events, such as a repeating timer, shows only its first
  /// and last. A very long chain shows only its beginning and end.
  private func lines(for entries: [JournalEntry]) -> String {
    if entries.count > Self.lineLimit {
      let last = entries.suffix(Self.lineLimit - Self.leadingLineCount)
      let count = entries.count - Self.lineLimit
      return lines(for: Array(entries.prefix(Self.leadingLineCount)))
        + Text("     … \(count) more events, and then\n", "     …… 再经过 \(count) 个事件，然后\n")[
          language] + lines(for: Array(last))
    }
    var text = ""
    var index = 0
    while index < entries.count {
      let sentence = Narrator.sentence(entries[index], world, language)
      let run = entries[index...].prefix { Narrator.sentence($0, world, language) == sentence }
      text += "  -> " + line(for: entries[index])
      if run.count > 3 {
        text +=
          Text(
            "     … \(run.count - 2) more times, until\n", "     …… 又重复 \(run.count - 2) 次，直到\n")[
            language]
        text += "  -> " + line(for: entries[index + run.count - 1])
        index += run.count
      } else {
        index += 1
      }
    }
    return text
  }
}
