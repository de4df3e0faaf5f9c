import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// A component's watch cache, like client-go's informer stores. It can lag behind etcd.
///
/// A `kind` is an index in `Catalog`, and a slot is an object's fixed position in its kind's
/// `Table`.
package struct ClusterCache: Sendable {
  private struct OwnerKey: Hashable {
    let owner: TextKey
    let kind: Int

    init(_ owner: String, _ kind: Int) {
      self.owner = TextKey(owner)
      self.kind = kind
    }

    func _rawHashValue(seed: Int) -> Int { owner._rawHashValue(seed: seed ^ (kind &* 0x9E37_79B9)) }
  }

  private var tables: [Table]
  /// Each object's index in its owner's list in `owned`, by kind and slot.
  private var positions: [PagedArray<Int32>]
  /// The slots of the objects that an owner controls, in creation order, by owner UID and kind. An
  /// entry of -1 marks an object that was deleted or released.
  private var owned = PagedDictionary<OwnerKey, PagedArray<Int32>>()
  /// Pods without a controller, by namespace. They are the candidates for adoption.
  private var strayPods: [String: Table] = [:]

  package init(kinds: Int) {
    tables = Array(repeating: Table(), count: kinds)
    positions = Array(repeating: PagedArray(), count: kinds)
  }

  /// Applies a watch event and returns the object's previous version.
  @discardableResult
  package mutating func apply(_ event: WatchEvent) -> (any Record)? {
    while tables.count <= event.kind {
      tables.append(Table())
      positions.append(PagedArray())
    }
    let key = event.record.key
    let new = event.type == .deleted ? nil : event.record
    guard let (slot, old) = tables[event.kind].update(key, new) else { return nil }
    index(event.kind, slot, old: old, new: new)
    if event.kind == Catalog.pods { indexStray(key, old: old, new: new) }
    return old
  }

  /// The watch events that would make the cache match a fresh list, for use after a relist.
  package func changes(to list: ObjectList) -> [WatchEvent] {
    let known: Table = table(list.kind)
    let uids = Set(list.records.map(\.uid))
    func event(_ type: WatchEventType, _ record: any Record) -> WatchEvent {
      WatchEvent(
        watch: WatchID(0), kind: list.kind, type: type, record: record,
        revision: Int64(list.resourceVersion) ?? 0)
    }
    return known.records.filter { !uids.contains($0.uid) }.map { event(.deleted, $0) }
      + list.records.filter {
        known[$0.key]?.metadata.resourceVersion != $0.metadata.resourceVersion
      }
      .map { event(.modified, $0) }
  }

  private mutating func index(
    _ kind: Int, _ slot: Int, old: (any Record)?, new: (any Record)?
  ) {
    let before = old?.controllerUID
    let after = new?.controllerUID
    if before == after { return }
    while positions[kind].count <= slot { positions[kind].append(-1) }
    if let before { owned[OwnerKey(before, kind)]?[Int(positions[kind][slot])] = -1 }
    if let after {
      let list = OwnerKey(after, kind)
      positions[kind][slot] = Int32(owned[list]?.count ?? 0)
      owned[list, default: PagedArray()].append(Int32(slot))
    }
  }

  private mutating func indexStray(_ key: ObjectKey, old: (any Record)?, new: (any Record)?) {
    let before = old?.controllerUID
    let after = new?.controllerUID
    if new != nil, after == nil {
      strayPods[key.namespace, default: Table()].set(key, to: new)
    } else if old != nil, before == nil {
      strayPods[key.namespace]?.set(key, to: nil)
    }
  }

  /// The number of kinds, both built-in and custom.
  package var kinds: Int { tables.count }

  package func table(_ kind: Int) -> Table { kind < tables.count ? tables[kind] : Table() }

  package func get<K: Kind>(_ kind: K.Type, _ key: ObjectKey) -> Object<K>? {
    tables[Catalog.index(of: kind)][key] as? Object<K>
  }

  package func all<K: Kind>(_ kind: K.Type) -> [Object<K>] {
    tables[Catalog.index(of: kind)].records.compactMap { $0 as? Object<K> }
  }

  /// The objects whose controller has the UID `owner`, in creation order.
  package func managed<K: Kind>(_ kind: K.Type, by owner: String) -> [Object<K>] {
    let index = Catalog.index(of: kind)
    guard let slots = owned[OwnerKey(owner, index)] else { return [] }
    return slots.compactMap { $0 < 0 ? nil : tables[index][slot: Int($0)] as? Object<K> }
  }

  package func strayPods(in namespace: String) -> [Object<Pod>] {
    strayPods[namespace]?.records.compactMap { $0 as? Object<Pod> } ?? []
  }
}
