import Cluster
import Narration
import Resources
import Store
import Timeline

/// A lesson's description of an event: its actor, action, object and field. A nil property matches
/// anything.
package struct EventPattern: Hashable, Sendable {
  package enum Action: String, Sendable, CaseIterable { case creates, changes, deletes }

  /// A component, named as for the `break` command: `kube-scheduler` or `kubelet@node-1`.
  package var actor: String?
  package var action: Action?
  /// A resource name that kubectl accepts, such as `pod` or `rs`.
  package var kind: String?
  /// The object's name, in which `*` is a wildcard.
  package var name: String?
  /// A field that must change, such as `.status.phase`.
  package var path: String?
  /// The new value of the field at `path`; `-` when the field is removed.
  package var value: String?
  /// A substring of an English note that the actor attached to the event.
  package var note: String?

  /// A kind of visible change. If set, `actor`, `kind` and `name` are matched against that change.
  package var change: VisibleChange.Kind?

  package init() {}

  package func matches(_ change: VisibleChange, _ world: World) -> Bool {
    if let expected = self.change, expected != change.kind { return false }
    if let actor, change.actor != actor, !change.actor.hasPrefix(actor + "@") { return false }
    if let kind {
      guard let actual = change.subject.objectKind, world.api.type(actual).resource.isCalled(kind)
      else {
        return false
      }
    }
    return name.map(change.subject.name.isLike) ?? true
  }

  package func matches(_ entry: JournalEntry, _ world: World) -> Bool {
    if change != nil {
      return ChangeReader.changes(in: entry, of: world).contains { matches($0, world) }
    }
    if let actor, !Narrator.actors(of: entry).contains(actor) { return false }
    if let note, !entry.notes.contains(where: { $0.text.english.contains(note) }) { return false }
    guard action != nil || kind != nil || name != nil || path != nil else { return true }
    return entry.revisions.contains { revision in
      world.api.store.change(revision).map { matches($0, world) } ?? false
    }
  }

  private func matches(_ change: Change, _ world: World) -> Bool {
    if let action, action != EventPattern.action(of: change) { return false }
    if let kind, !world.api.type(change.kind).resource.isCalled(kind) { return false }
    if let name, !change.key.name.isLike(name) { return false }
    guard let path else { return true }
    let old = change.old?.tree.value(at: path)?.brief ?? "-"
    let new = change.new?.tree.value(at: path)?.brief ?? "-"
    return old != new && (value == nil || value == new)
  }

  private static func action(of change: Change) -> Action {
    if change.old == nil { return .creates }
    return change.new == nil ? .deletes : .changes
  }
}

extension Resource {
  /// True when kubectl accepts the word as a name of this kind.
  package func isCalled(_ word: String) -> Bool {
    let word = word.lowercased()
    return [plural, singular, groupResource].contains(word) || shortNames.contains(word)
  }
}
