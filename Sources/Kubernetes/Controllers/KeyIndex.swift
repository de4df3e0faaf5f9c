import Resources
import Simulation

/// A reverse index from an object's key to the objects that refer to it, in insertion order. For
/// example, it maps a volume to the claims that name it.
struct KeyIndex: Sendable {
  private var referrers = PagedDictionary<ObjectKey, [ObjectKey]>()

  subscript(target: ObjectKey) -> [ObjectKey] { referrers[target] ?? [] }

  /// Records that an object's reference has changed. Nil means no reference or no object.
  mutating func move(_ referrer: ObjectKey, from old: ObjectKey?, to new: ObjectKey?) {
    guard old != new else { return }
    if let old {
      referrers[old]?.removeAll { $0 == referrer }
      if referrers[old]?.isEmpty == true { referrers[old] = nil }
    }
    if let new { referrers[new, default: []].append(referrer) }
  }
}
