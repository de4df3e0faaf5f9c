import Cluster
import Narration
import Resources
import Store
import Timeline

/// An event as a lesson names it: who does what to which object, and what a field becomes.
package struct EventPattern: Hashable, Sendable {
  package enum Action: String, Sendable, CaseIterable { case creates, changes, deletes }

  /// As `break` takes it: `kube-scheduler`, `kubelet@node-1`.
  package var actor: String?
  package var action: Action?
  /// As kubectl takes it: `pod`, `rs`.
  package var kind: String?
  /// With `*` for any letters.
  package var name: String?
  package var path: String?
  /// The new value of the field at `path`; `-` when the field is removed.
  package var value: String?
  /// A part of the sentence that the actor notes in English.
  package var note: String?

  /// A visible change. With it, `actor`, `kind` and `name` are those of that change.
  package var change: VisibleChange.Kind?

  package init() {}

  package func matches(_ change: VisibleChange, _ world: World) -> Bool {
    if let wanted = self.change, wanted != change.kind { return false }
    if let actor, change.actor != actor, !change.actor.hasPrefix(actor + "@") { return false }
    if let kind {
      guard let own = change.subject.objectKind, world.api.type(own).resource.isCalled(kind) else {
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
    change.old == nil ? .creates : change.new == nil ? .deletes : .changes
  }
}

extension Resource {
  /// True when kubectl accepts the word as a name of this kind.
  package func isCalled(_ word: String) -> Bool {
    let word = word.lowercased()
    return [plural, singular, groupResource].contains(word) || shortNames.contains(word)
  }
}
