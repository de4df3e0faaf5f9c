import Resources
import Simulation

/// The pods that each Service or PodDisruptionBudget selects, updated for each pod event. An owner
/// here is the object that has the selector.
package struct SelectorIndex: Sendable {
  private struct Entry: Sendable {
    let selector: Selector
    /// Each selected pod's index in `rows`. A row becomes nil when its pod is no longer selected.
    var slots = PagedDictionary<ObjectKey, Int>()
    var rows = PagedArray<ObjectKey?>()

    mutating func set(_ pod: ObjectKey, isSelected: Bool) {
      if let slot = slots[pod] {
        guard !isSelected else { return }
        rows[slot] = nil
        slots[pod] = nil
      } else if isSelected {
        slots[pod] = rows.count
        rows.append(pod)
      }
    }
  }

  private var entries = PagedDictionary<ObjectKey, Entry>()
  /// The objects that have a selector, by namespace.
  private var owners: [String: [ObjectKey]] = [:]

  init() {}

  /// Sets an object's selector. Pass nil if the object was deleted or has no selector.
  mutating func set(_ owner: ObjectKey, _ selector: Selector?, _ cache: ClusterCache) {
    guard let selector else {
      entries[owner] = nil
      owners[owner.namespace]?.removeAll { $0 == owner }
      return
    }
    if let known = entries[owner], known.selector == selector { return }
    if entries[owner] == nil { owners[owner.namespace, default: []].append(owner) }
    var entry = Entry(selector: selector)
    for record in cache.table(Catalog.pods).records
    where record.namespace == owner.namespace && selector.matches(record.metadata.labels) {
      entry.set(record.key, isSelected: true)
    }
    entries[owner] = entry
  }

  /// Applies a pod's change, and returns the objects that select the pod before or after it.
  mutating func observe(_ old: Object<Pod>?, _ new: Object<Pod>?) -> [ObjectKey] {
    guard !owners.isEmpty, let pod = new ?? old else { return [] }
    var found: [ObjectKey] = []
    for owner in owners[pod.namespace] ?? [] {
      guard var entry = entries[owner] else { continue }
      let before = old.map { entry.selector.matches($0.metadata.labels) } ?? false
      let after = new.map { entry.selector.matches($0.metadata.labels) } ?? false
      guard before || after else { continue }
      found.append(owner)
      if entry.slots[pod.key] == nil || !after {
        // Drop the stored copy first, so that the write does not copy the entry's pages.
        entries[owner] = nil
        entry.set(pod.key, isSelected: after)
        entries[owner] = entry
      }
    }
    return found
  }

  func count(of owner: ObjectKey) -> Int { entries[owner]?.slots.count ?? 0 }

  /// The pods that an object selects, in byte order of their names.
  func pods(of owner: ObjectKey, _ cache: ClusterCache) -> [Object<Pod>] {
    guard let entry = entries[owner] else { return [] }
    return entry.rows.compactMap { $0 }.sorted().compactMap { cache.get(Pod.self, $0) }
  }
}
