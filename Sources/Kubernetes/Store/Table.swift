import Resources
import Simulation

/// The current objects of one kind. Each object has a *slot*, its index in `rows`, which is never
/// reused.
public struct Table: Sendable {
  private var rows = PagedArray<(any Record)?>()
  private var index = SlotIndex()

  public init() {}

  public var count: Int { index.count }

  public subscript(key: ObjectKey) -> (any Record)? { slot(key, key.hash).flatMap { rows[$0] } }

  /// The object in a slot; nil if it was deleted.
  public subscript(slot slot: Int) -> (any Record)? { rows[slot] }

  private func slot(_ key: ObjectKey, _ hash: Int) -> Int? {
    var cursor = index.start(hash)
    while let slot = index.next(hash, &cursor) {
      if let record = rows[slot], record.name == key.name, record.namespace == key.namespace {
        return slot
      }
    }
    return nil
  }

  func contains(_ key: ObjectKey, _ hash: Int) -> Bool { slot(key, hash) != nil }

  /// Adds an object that is not in the table, and returns its slot. `hash` is its key's hash.
  mutating func add(_ record: any Record, _ hash: Int) -> Int {
    index.insert(hash, rows.count)
    rows.append(record)
    return rows.count - 1
  }

  /// Stores an object, or removes it if `record` is nil. Returns the previous version.
  @discardableResult
  public mutating func set(_ key: ObjectKey, to record: (any Record)?) -> (any Record)? {
    update(key, record)?.old
  }

  /// Like `set`, but also returns the slot. Returns nil when asked to remove a missing object.
  public mutating func update(
    _ key: ObjectKey, _ record: (any Record)?
  ) -> (slot: Int, old: (any Record)?)? {
    let hash = key.hash
    if let slot = slot(key, hash) {
      let old = rows[slot]
      rows[slot] = record
      if record == nil { index.remove(hash, slot) }
      return (slot, old)
    }
    guard let record else { return nil }
    return (add(record, hash), nil)
  }

  /// All objects in order of creation, which unlike a hash table's order is deterministic.
  public var records: some Sequence<any Record> { rows.lazy.compactMap { $0 } }

  /// The objects as etcd lists them: in byte order of namespace and name.
  public func sorted(
    namespace: String? = nil, where isIncluded: (any Record) -> Bool = { _ in true }
  ) -> [any Record] {
    var found: [(key: ObjectKey, record: any Record)] = []
    for case let record? in rows
    where (namespace == nil || record.namespace == namespace) && isIncluded(record) {
      found.append((record.key, record))
    }
    found.sort { $0.key < $1.key }
    return found.map(\.record)
  }
}
