import ClusterAPI
import Resources
import Store
import Tree

/// The filter of a list or watch request.
package struct Selection: Sendable {
  package var namespace = ""
  package var name = ""
  package var labels: Selector?
  package var fields: FieldSelector?

  package init() {}

  package func matches(_ record: any Record) -> Bool {
    if !namespace.isEmpty, record.namespace != namespace { return false }
    if !name.isEmpty, record.name != name { return false }
    if let labels, !labels.matches(record.metadata.labels) { return false }
    if let fields, !fields.matches({ record.field($0) ?? "" }) { return false }
    return true
  }
}

/// One open watch: its client and its selection.
package final class Watch: Sendable {
  package let id: WatchID
  package let kind: Int
  package let client: Component
  package let selection: Selection
  /// The node that a `spec.nodeName` selector names. `Watches` indexes by it, so that the cost of a
  /// change does not grow with the cluster.
  package let node: String?
  /// Fast paths for the two most common selections, which avoid looking up fields by name.
  private let isEverything: Bool
  private let isNodeOnly: Bool

  init(id: WatchID, kind: Int, client: Component, selection: Selection, node: String?) {
    self.id = id
    self.kind = kind
    self.client = client
    self.selection = selection
    self.node = node
    isEverything =
      selection.namespace.isEmpty && selection.name.isEmpty && selection.labels == nil
      && selection.fields == nil
    isNodeOnly =
      node != nil && selection.namespace.isEmpty && selection.name.isEmpty
      && selection.labels == nil && selection.fields?.terms.count == 1
  }

  /// The event that a change causes; nil when the watch does not see the change.
  package func event(for change: Change, in store: borrowing Store) -> WatchEvent? {
    // The store keeps the removal of the last finalizer for `changes` and `why`. A real server writes only the
    // deletion, so its event has the object as it was before that update.
    if !client.isClusterComponent, change.record.isFinalized {
      guard change.new == nil else { return nil }
      if let last = store.change(change.revision - 1)?.old, last.uid == change.record.uid {
        guard selection.matches(last) else { return nil }
        var metadata: Metadata = last.metadata
        metadata.resourceVersion = String(change.revision)
        return WatchEvent(
          watch: id, kind: kind, type: .deleted, record: last.replacingMetadata(metadata),
          revision: change.revision)
      }
    }
    guard let type = eventType(of: change) else { return nil }
    var record: any Record = change.record
    if type == .deleted, change.new != nil, let old = change.old {
      // An object that leaves the selection appears in its last matching state.
      var metadata: Metadata = old.metadata
      metadata.resourceVersion = record.metadata.resourceVersion
      record = old.replacingMetadata(metadata)
    }
    return WatchEvent(watch: id, kind: kind, type: type, record: record, revision: change.revision)
  }

  private func eventType(of change: Change) -> WatchEventType? {
    if isEverything {
      if change.new == nil { return .deleted }
      return change.old == nil ? .added : .modified
    }
    if isNodeOnly, let node { return eventType(of: change, on: node) }
    let before = change.old.map(selection.matches) ?? false
    guard let new = change.new else { return before ? .deleted : nil }
    switch (before, selection.matches(new)) {
    case (false, true): return .added
    case (true, true): return .modified
    case (true, false): return .deleted
    case (false, false): return nil
    }
  }

  private func eventType(of change: Change, on node: String) -> WatchEventType? {
    let before = (change.old as? Object<Pod>)?.body.spec.nodeName == node
    guard let new = change.new as? Object<Pod> else { return before ? .deleted : nil }
    let after = new.body.spec.nodeName == node
    guard after else { return before ? .deleted : nil }
    return before ? .modified : .added
  }
}

/// All open watches, by kind.
package struct Watches: Sendable {
  private var byKind: [[Watch]]
  /// Watches of the pods on one node, by the node's name.
  private var byNode: [TextKey: [Watch]] = [:]
  /// Watches of a single Node object, by its name. Each kubelet has one.
  private var ofNode: [TextKey: [Watch]] = [:]
  /// For each client, the keys under which `byNode` and `ofNode` hold its watches.
  private var nodesOfClient: [Component: [TextKey]] = [:]
  private var issued = 0

  package init(kinds: Int) { byKind = Array(repeating: [], count: kinds) }

  package mutating func addKind() { byKind.append([]) }

  package mutating func open(
    _ kind: Int, _ client: Component, _ selection: Selection
  ) -> WatchID {
    issued += 1
    let id = WatchID(issued)
    // The index by node leaves out unscheduled pods.
    let node = selection.fields?.exactValue(of: "spec.nodeName").flatMap { $0.isEmpty ? nil : $0 }
    let watch = Watch(id: id, kind: kind, client: client, selection: selection, node: node)
    if let node {
      byNode[TextKey(node), default: []].append(watch)
      remember(TextKey(node), client)
    } else if kind == Catalog.nodes, let name = selection.fields?.exactValue(of: "metadata.name") {
      ofNode[TextKey(name), default: []].append(watch)
      remember(TextKey(name), client)
    } else {
      byKind[kind].append(watch)
    }
    return id
  }

  private mutating func remember(_ node: TextKey, _ client: Component) {
    if nodesOfClient[client]?.contains(node) != true {
      nodesOfClient[client, default: []].append(node)
    }
  }

  /// Closes all watches of a client.
  package mutating func closeAll(of client: Component) {
    for kind in byKind.indices where byKind[kind].contains(where: { $0.client == client }) {
      byKind[kind].removeAll { $0.client == client }
    }
    for node in nodesOfClient.removeValue(forKey: client) ?? [] {
      byNode[node]?.removeAll { $0.client == client }
      ofNode[node]?.removeAll { $0.client == client }
    }
  }

  /// The kinds that a client watches, in order; a kubelet's watches are those of its own node.
  package func kinds(of client: Component) -> [Int] {
    byKind.indices.filter { hasWatch(client, $0) }
  }

  package func hasWatch(_ client: Component, _ kind: Int) -> Bool {
    let ofNodes = (nodesOfClient[client] ?? []).flatMap { (byNode[$0] ?? []) + (ofNode[$0] ?? []) }
    return ofNodes.contains { $0.client == client && $0.kind == kind }
      || byKind[kind].contains { $0.client == client }
  }

  /// The watches that may see a change: `all` watch the whole kind, `after` watch the pod's current
  /// node or the changed Node itself, and `before` watch the pod's previous node.
  package func interested(in change: Change) -> (all: [Watch], after: [Watch], before: [Watch]) {
    let all = byKind[change.kind]
    if change.kind == Catalog.nodes { return (all, ofNode[TextKey(change.record.name)] ?? [], []) }
    guard change.kind == Catalog.pods else { return (all, [], []) }
    let after = (change.new as? Object<Pod>)?.body.spec.nodeName ?? ""
    let before = (change.old as? Object<Pod>)?.body.spec.nodeName ?? ""
    return (
      all, after.isEmpty ? [] : byNode[TextKey(after)] ?? [],
      before.isEmpty || before == after ? [] : byNode[TextKey(before)] ?? []
    )
  }
}
