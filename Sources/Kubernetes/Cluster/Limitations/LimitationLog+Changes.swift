import Messages
import Resources
import Store

extension LimitationLog {
  /// Reports what a change has added to an object that has no effect.
  mutating func report(
    addedBy change: Change, _ type: any KindType, _ release: Release, isGKE: Bool
  ) {
    guard change.new != nil else { return }
    func limitations(of record: any Record) -> [Limitation] {
      APILimitations.limitations(of: record, type, release)
        + (isGKE ? APILimitations.limitationsOnGKE(of: record) : [])
    }
    let found = limitations(of: change.record)
    if found.isEmpty { return }
    let known = change.old.map { limitations(of: $0) } ?? []
    for limitation in found where !known.contains(limitation) { report(limitation) }
  }
}
