/// The hints that the current step has shown.
package struct HintState: Sendable {
  /// The ID of the hint that was shown last.
  package private(set) var last: String?
  /// The hints that appeared automatically. Each does so only once.
  private var unasked: Set<String> = []

  func appearedUnasked(_ id: String) -> Bool { unasked.contains(id) }

  mutating func didShow(_ id: String) { last = id }

  mutating func didAppearUnasked(_ id: String) { unasked.insert(id) }

  /// After `reset`, the same mistake triggers its hint again.
  mutating func restartStep() { unasked = [] }
}
