import Cluster
import Messages
import Narration
import Resources
import Tree

/// The debugger's breakpoints and watchpoints, each with the text that the learner set it with.
/// A kind is an index into the API server's resource types.
package struct Stops: Sendable {
  /// The condition of a breakpoint.
  package enum Break: Hashable, Sendable {
    case actor(String)
    case kind(Int)
    case object(kind: Int, ObjectKey)
    case event(Int)
  }

  /// A field whose change pauses the world.
  package struct Watchpoint: Hashable, Sendable {
    package let kind: Int
    package let key: ObjectKey
    package let path: String
  }

  package var breaks: [(text: String, stop: Break)] = []
  package var watches: [(text: String, watch: Watchpoint)] = []

  package var isEmpty: Bool { breaks.isEmpty && watches.isEmpty }

  /// The message for the first breakpoint or watchpoint that the event triggers, if any.
  func hit(by entry: JournalEntry, _ world: World, _ language: Language) -> String? {
    guard !isEmpty else { return nil }
    let changes = entry.revisions.compactMap { world.api.store.change($0) }
    for (text, stop) in breaks {
      let isHit =
        switch stop {
        case .actor(let name): Narrator.actors(of: entry).contains(name)
        case .kind(let kind): changes.contains { $0.kind == kind }
        case .object(let kind, let key): changes.contains { $0.kind == kind && $0.key == key }
        case .event(let number): world.journal.count >= number
        }
      if isHit {
        let event = Narrator.sentence(entry, world, language)
        return Text("Stopped at \(text): \(event)\n", "在 \(text) 处停下：\(event)\n")[language]
      }
    }
    for (text, watch) in watches {
      for change in changes where change.kind == watch.kind && change.key == watch.key {
        let old = change.old?.tree.value(at: watch.path)?.brief ?? "-"
        let new = change.new?.tree.value(at: watch.path)?.brief ?? "-"
        if old != new {
          return Text("Stopped: \(text) \(old) -> \(new)\n", "停下：\(text) \(old) -> \(new)\n")[
            language]
        }
      }
    }
    return nil
  }
}
