import Resources

/// Counts of an owner's pods by state. They are updated for each pod event, so reconciling an owner
/// of 150,000 pods costs no more than reconciling an owner of three.
package struct PodTally: Hashable, Sendable {
  package var active: Int32 = 0
  package var ready: Int32 = 0
  package var fullyLabeled: Int32 = 0
  /// Owned pods that no longer match the selector and must be released.
  package var mismatched: Int32 = 0

  package init() {}

  /// Adds a pod to the counts if `sign` is 1, or removes it if `sign` is -1.
  mutating func add(_ pod: Object<Pod>, _ owner: TalliedOwner, sign: Int32) {
    let labels = pod.metadata.labels
    // Fast path: most pods have exactly the template's labels.
    let hasTemplateLabels = labels == owner.templateLabels
    guard hasTemplateLabels ? owner.matchesTemplate : owner.matches(labels) else {
      if pod.isActive { mismatched += sign }
      return
    }
    guard pod.isActive else { return }
    active += sign
    if pod.isReady { ready += sign }
    if hasTemplateLabels || owner.templateLabels.allSatisfy({ labels[$0.key] == $0.value }) {
      fullyLabeled += sign
    }
  }
}

/// The fields of an owner that a tally depends on; when they change, the tally is rebuilt.
struct TalliedOwner: Hashable, Sendable {
  let uid: String
  /// The parsed selector. It matches nothing if the owner's selector is invalid.
  let selector: Selector
  let templateLabels: StringMap
  /// True when the selector matches the template's labels, as it should.
  let matchesTemplate: Bool

  init(uid: String, selector: Selector, templateLabels: StringMap) {
    self.uid = uid
    self.selector = selector
    self.templateLabels = templateLabels
    matchesTemplate = selector.matches(templateLabels)
  }

  func matches(_ labels: StringMap) -> Bool { selector.matches(labels) }
}
