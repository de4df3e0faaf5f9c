import Cluster
import Messages
import Simulation
import Snapshots

// The output of `inspect CONTROLLER`. A controller's actions are the notes that it left on the
// journal events in which it processed its work queue (`.wake(_, .work)`).
extension Snapshot {
  /// The state, work queue and latest actions of one controller in a controller manager; nil for any other name.
  func controllerPage(named name: String) -> String? {
    // Some controllers have a second queue, whose name has a suffix in parentheses.
    let parts = ControllerName.allCases.filter { $0.name.prefix { $0 != " " } == name }
    guard let first = parts.first,
      let manager = first.manager == .controllerManager ? world.controllers : world.cloudManager
    else { return nil }
    if manager.disabled.contains(first) {
      return Text("\(name): disabled by --controllers\n", "\(name)：已被 --controllers 禁用\n")[language]
    }
    var text = pageHeading(first.manager, name: "\(name) (\(first.manager.name))")
    if world.state(of: first.manager) != .down {
      if manager.elector?.isLeading != true {
        text += Text("idle until this instance is the leader\n", "本实例成为 Leader 后才开始工作\n")[language]
      }
      let keys = parts.flatMap { manager.queues[$0.rawValue].keys }
      let list = keys.prefix(5).map(\.text).joined(separator: " ") + (keys.count > 5 ? " ..." : "")
      let queue = keys.isEmpty ? Text("empty", "空") : Text(list, list)
      text += Text("work queue: ", "工作队列：")[language] + queue[language] + "\n"
    }
    let actions = latestActions(of: parts)
    if actions.isEmpty { return text + Text("no recent actions\n", "最近没有操作\n")[language] }
    return text + Text("latest actions:\n", "最近的操作：\n")[language] + actions.joined()
  }

  /// One line for each of the last five actions, oldest first.
  private func latestActions(of controllers: [ControllerName]) -> [String] {
    var lines: [String] = []
    let journal = world.journal
    for number in (max(journal.firstKept, journal.count - 20_000)..<journal.count).reversed() {
      guard let entry = journal[number], case .wake(_, .work(let name)) = entry.signal.body,
        controllers.contains(name)
      else { continue }
      lines += entry.notes.reversed().map { "  \(clock(entry.at))  \($0.text[language])\n" }
      if lines.count >= 5 { break }
    }
    return lines.prefix(5).reversed()
  }
}
