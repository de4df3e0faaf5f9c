import Cluster
import Narration
import Resources
import Snapshots

// Draws the picture subject `etcd`. A card is the box of one thing: its `parts` are drawn inside
// it, and its `children` at the end of arrows. `revision` is the store revision being drawn, and
// `subject` is the thing whose change the picture highlights.
extension Illustrator {
  /// Returns a card for etcd with its members, its keys (latest write first) and their watchers.
  ///
  /// - Parameter word: A key prefix or a kind. If nil, the keys are the ones last written outside
  ///   system namespaces.
  func etcdCards(under word: String?) -> [Card] {
    var store = Card("", "etcd", id: "Component etcd")
    store.state = say("revision \(revision)", "修订版本 \(revision)")
    store.health = world.etcd.leader == nil ? .pending : .ok
    if !world.etcd.hasQuorum { store.health = .down }
    if !world.etcd.hasQuorum { store.note("", say("no quorum", "不足法定人数"), tone: .mismatch) }
    if wants(.quorum) { addQuorum(to: &store) }
    let folders: [String] = world.api.types.map { KeyPrefix($0).text }
    let prefix: String = word.map { snapshot.kind($0).map { folders[$0] } ?? $0 } ?? ""
    // Rebuild each key's create revision, mod revision and version. Version 0 means deleted.
    var keys: [String: (id: String, first: Int64, last: Int64, count: Int)] = [:]
    for change in world.api.store.history where change.revision <= revision {
      let name: String = folders[change.kind] + change.key.text
      let isNoise: Bool = [Catalog.events, Catalog.leases].contains(change.kind)
      if word == nil, isNoise || change.key.namespace.isSystemNamespace { continue }
      guard name.hasPrefix(prefix) else { continue }
      if change.old == nil { keys[name] = nil }
      let old = keys[name] ?? (sceneID(of: change.record), change.revision, 0, 0)
      keys[name] = (old.id, old.first, change.revision, change.new == nil ? 0 : old.count + 1)
    }
    // A deleted key is shown only if its deletion is the highlighted change.
    let all = keys.filter { $0.value.count > 0 || $0.value.id == subject.map(id(of:)) }
      .sorted { ($0.value.last, $0.key) > ($1.value.last, $1.key) }
    let keyLimit: Int = word == nil ? 3 : .max
    let count: Int = framing.facts.contains(.plain) ? 0 : keyLimit
    store.parts = world.etcd.members.count > 1 ? componentCards("etcd", on: "") : []
    store.parts += limited(Array(all.prefix(count)), keeping: { _ in false }) {
      var card = Card("", $0.key, id: $0.value.id)
      let key = $0.value
      if key.count == 0 { return missingCard("", card.name, id: key.id) }
      card.iconOverride = "Key"
      card.tag(["create_revision \(key.first)", "mod_revision \(key.last)", "version \(key.count)"])
      return card
    }
    // If the keys are of one kind, add the components that watch it through the API server.
    if let kind = folders.firstIndex(where: { (prefix + "/").hasPrefix($0) }) {
      var server = Card("", "kube-apiserver", id: "Component kube-apiserver").reached(by: "watch")
      let kubelet: [Component] = world.kubelets.names.suffix(1).map { .kubelet($0) }
      server.children = ([.controllerManager, .scheduler] + kubelet)
        .filter { world.api.watches.kinds(of: $0).contains(kind) }
        .map { String($0.shortName.prefix { $0 != "@" }) }
        .map { Card("", $0, id: "Component " + $0).reached(by: "watch") }
      store.children = [server]
    }
    return word != nil && all.isEmpty && store.children.isEmpty ? [] : [store]
  }
}
