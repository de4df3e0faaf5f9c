import Resources
import Simulation

/// The objects that refer to each key, such as the claims that name a volume, in order of arrival.
struct KeyIndex: Sendable {
  private var referrers = PagedDictionary<ObjectKey, [ObjectKey]>()

  subscript(target: ObjectKey) -> [ObjectKey] { referrers[target] ?? [] }

  /// Records a change of an object's reference. Nil stands for no reference, or no object.
  mutating func move(_ referrer: ObjectKey, from old: ObjectKey?, to new: ObjectKey?) {
    guard old != new else { return }
    if let old {
      referrers[old]?.removeAll { $0 == referrer }
      if referrers[old]?.isEmpty == true { referrers[old] = nil }
    }
    if let new { referrers[new, default: []].append(referrer) }
  }
}
