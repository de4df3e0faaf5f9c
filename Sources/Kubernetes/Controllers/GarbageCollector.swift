import ClusterAPI
import Messages
import Resources
import Simulation
import Store
import Tree

/// Deletes objects whose owners are all gone, and carries out foreground and orphan deletions.
///
/// Like `pkg/controller/garbagecollector`, it builds a graph of owners and dependents from watches
/// on every kind.
package struct GarbageCollector: Sendable {
  /// An object in the ownership graph, not a Kubernetes Node.
  private struct Node: Hashable, Sendable {
    let kind: Int
    let key: ObjectKey

    func _rawHashValue(seed: Int) -> Int { key._rawHashValue(seed: seed ^ (kind &* 0x9E37_79B9)) }
  }

  /// The objects that refer to each owner, by owner UID.
  private var dependents = PagedDictionary<TextKey, OrderedNodeSet>()
  /// The objects that exist according to the watches, by UID.
  private var nodesByUID = PagedDictionary<TextKey, Node>()

  /// A set that keeps insertion order, so that iteration is deterministic.
  private struct OrderedNodeSet: Sendable {
    var slots = PagedDictionary<Node, Int>()
    var rows = PagedArray<Node?>()

    mutating func insert(_ node: Node) {
      guard slots[node] == nil else { return }
      slots[node] = rows.count
      rows.append(node)
    }
    mutating func remove(_ node: Node) {
      guard let slot = slots.removeValue(forKey: node) else { return }
      rows[slot] = nil
    }
    var all: [Node] { rows.compactMap { $0 } }
    var isEmpty: Bool { slots.isEmpty }
  }

  package init() {}

  /// Encodes a node as a work queue key, with the kind as a prefix of the namespace.
  private static func queueKey(_ node: Node) -> ObjectKey {
    ObjectKey("\(node.kind):\(node.key.namespace)", node.key.name)
  }

  private static func node(_ key: ObjectKey) -> Node? {
    let parts = key.namespace.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let kind = Int(parts[0]) else { return nil }
    return Node(kind: kind, key: ObjectKey(String(parts[1]), key.name))
  }

  /// Updates the graph for a change, and returns the owners and dependents to reconcile.
  mutating func observe(
    _ kind: Int, old: (any Record)?, new: (any Record)?, _ cache: ClusterCache
  ) -> [ControllerManager.Route] {
    guard let record = new ?? old else { return [] }
    // Most updates do not affect the graph.
    if let old, let new, !new.isBeingDeleted, old.metadata.isIdentical(to: new.metadata) {
      return []
    }
    let before = old?.ownerReferences ?? []
    let after = new?.ownerReferences ?? []
    if let old, let new, !new.isBeingDeleted, old.uid == new.uid, before == after { return [] }
    let node = Node(kind: kind, key: record.key)
    var routes: [Node] = []
    for owner in before where !after.contains(where: { $0.uid == owner.uid }) {
      dependents[TextKey(owner.uid)]?.remove(node)
      // A foreground deletion waits for its last dependent.
      if let ownerNode = nodesByUID[TextKey(owner.uid)] { routes.append(ownerNode) }
    }
    for owner in after where !before.contains(where: { $0.uid == owner.uid }) {
      dependents[TextKey(owner.uid), default: OrderedNodeSet()].insert(node)
      if nodesByUID[TextKey(owner.uid)] == nil { routes.append(node) }
    }
    // An owner that is being deleted must also handle a new dependent, or one that no longer blocks
    // it.
    for owner in after where !before.contains(owner) {
      guard let ownerNode = nodesByUID[TextKey(owner.uid)] else { continue }
      if cache.table(ownerNode.kind)[ownerNode.key]?.isBeingDeleted == true {
        routes.append(ownerNode)
      }
    }
    if let new {
      if old?.uid != new.uid { nodesByUID[TextKey(new.uid)] = node }
      if new.isBeingDeleted, !new.metadata.finalizers.isEmpty { routes.append(node) }
    } else {
      nodesByUID[TextKey(record.uid)] = nil
      routes += dependents[TextKey(record.uid)]?.all ?? []
      dependents[TextKey(record.uid)] = nil
      for owner in after {
        if let ownerNode = nodesByUID[TextKey(owner.uid)] { routes.append(ownerNode) }
      }
    }
    return routes.map {
      ControllerManager.Route(controller: .garbageCollector, key: Self.queueKey($0))
    }
  }

  mutating func reconcile(_ context: inout Reconciliation) {
    guard let node = Self.node(context.key),
      let record = context.cache.table(node.kind)[node.key]
    else { return }
    if record.metadata.isBeingDeleted {
      if record.metadata.finalizers.contains("orphan") {
        return orphan(record, node.kind, &context)
      }
      if record.metadata.finalizers.contains("foregroundDeletion") {
        return deleteForeground(record, node.kind, &context)
      }
      return
    }
    collect(record, node.kind, &context)
  }

  /// Deletes an object if all of its owners are gone, or are waiting for it in a foreground
  /// deletion.
  private func collect(_ record: any Record, _ kind: Int, _ context: inout Reconciliation) {
    let owners = record.metadata.ownerReferences
    guard !owners.isEmpty else { return }
    let present = owners.filter { nodesByUID[TextKey($0.uid)] != nil }
    let waiting = present.filter {
      isDeletingInForeground($0.uid, context.cache) && $0.blockOwnerDeletion == true
    }
    if present.isEmpty {
      context.delete(record, kind: kind, propagation: propagation(of: record))
      context.because(
        Text(
          "Its owner, \(owners[0].kind) \(owners[0].name), no longer exists.",
          "其属主 \(owners[0].kind) \(owners[0].name) 已不存在。"))
      context.noteAction(
        "\(record.resource.kind) \(record.name) has lost its last owner and is deleted.",
        "\(record.resource.kind) \(record.name) 失去了最后一个属主，被删除。")
    } else if present.count == waiting.count, !waiting.isEmpty {
      let hasDependents = dependents[TextKey(record.uid)].map { !$0.isEmpty } ?? false
      context.delete(record, kind: kind, propagation: hasDependents ? .foreground : .background)
    }
  }

  private func isDeletingInForeground(_ uid: String, _ cache: ClusterCache) -> Bool {
    guard let node = nodesByUID[TextKey(uid)], let owner = cache.table(node.kind)[node.key] else {
      return false
    }
    return owner.metadata.isBeingDeleted && owner.metadata.finalizers.contains("foregroundDeletion")
  }

  private func propagation(of record: any Record) -> Propagation {
    if record.metadata.finalizers.contains("orphan") { return .orphan }
    if record.metadata.finalizers.contains("foregroundDeletion") { return .foreground }
    return .background
  }

  /// Deletes an owner's dependents, and removes its finalizer once the blocking ones are gone.
  private func deleteForeground(_ record: any Record, _ kind: Int, _ context: inout Reconciliation)
  {
    let nodes = dependents[TextKey(record.uid)]?.all ?? []
    for node in nodes {
      guard let dependent = context.cache.table(node.kind)[node.key] else { continue }
      if !dependent.metadata.isBeingDeleted {
        let hasDependents = dependents[TextKey(dependent.uid)].map { !$0.isEmpty } ?? false
        context.delete(
          dependent, kind: node.kind, propagation: hasDependents ? .foreground : .background)
      }
    }
    guard blockers(of: record, context.cache).isEmpty else { return }
    removeFinalizer("foregroundDeletion", record, kind, &context)
  }

  /// The dependents that a foreground deletion waits for.
  func blockers(of owner: any Record, _ cache: ClusterCache) -> [any Record] {
    (dependents[TextKey(owner.uid)]?.all ?? []).compactMap { cache.table($0.kind)[$0.key] }.filter {
      $0.ownerReferences.contains { $0.uid == owner.uid && $0.blockOwnerDeletion == true }
    }
  }

  /// Removes an owner's reference from each of its dependents, and then removes its finalizer.
  private func orphan(_ record: any Record, _ kind: Int, _ context: inout Reconciliation) {
    for node in dependents[TextKey(record.uid)]?.all ?? [] {
      guard let dependent = context.cache.table(node.kind)[node.key] else { continue }
      let others: [Value] = dependent.ownerReferences.filter { $0.uid != record.uid }.map(\.tree)
      replace("ownerReferences", with: others, in: dependent, node.kind, &context)
      context.because(
        Text(
          "Its owner is deleted with the orphan policy, which keeps the dependents.",
          "其属主以 orphan 策略删除，该策略会保留从属对象。"))
    }
    if context.requests.isEmpty { removeFinalizer("orphan", record, kind, &context) }
  }

  private func removeFinalizer(
    _ name: String, _ record: any Record, _ kind: Int, _ context: inout Reconciliation
  ) {
    let remaining = record.metadata.finalizers.filter { $0 != name }
    replace("finalizers", with: remaining.map(Value.string), in: record, kind, &context)
  }

  /// Replaces a list in the metadata by a merge patch, which custom resources accept too.
  private func replace(
    _ field: String, with items: [Value], in record: any Record, _ kind: Int,
    _ context: inout Reconciliation
  ) {
    let version: Value = .string(record.metadata.resourceVersion)
    let patch: Value = ["metadata": [field: .array(items), "resourceVersion": version]]
    context.patch(record, kind: kind, patch, type: .merge)
  }
}
