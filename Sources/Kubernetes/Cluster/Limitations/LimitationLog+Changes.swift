import Messages
import Resources
import Store

extension LimitationLog {
  /// Reports the unsimulated settings that a change adds to an object.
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
    let existing = change.old.map { limitations(of: $0) } ?? []
    for limitation in found where !existing.contains(limitation) { report(limitation) }
  }
}
