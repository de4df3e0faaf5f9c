import Resources

/// How many pods of an owner are in which state: kept up to date pod by pod, so that an owner of 150,000 pods costs no more to look at than one of three.
package struct PodTally: Hashable, Sendable {
  package var active: Int32 = 0
  package var ready: Int32 = 0
  package var fullyLabeled: Int32 = 0
  /// Pods that are owned and no longer match the selector: they are to be released.
  package var misfits: Int32 = 0

  package init() {}

  mutating func add(_ pod: Object<Pod>, _ owner: TalliedOwner, sign: Int32) {
    let labels = pod.metadata.labels
    // Most pods have their template's very labels.
    let areTemplates = labels == owner.templateLabels
    guard areTemplates ? owner.matchesTemplate : owner.matches(labels) else {
      if pod.isActive { misfits += sign }
      return
    }
    guard pod.isActive else { return }
    active += sign
    if pod.isReady { ready += sign }
    if areTemplates || owner.templateLabels.allSatisfy({ labels[$0.key] == $0.value }) {
      fullyLabeled += sign
    }
  }
}

/// The fields of an owner that a tally depends on; when they change, the tally is rebuilt.
struct TalliedOwner: Hashable, Sendable {
  let uid: String
  /// Ready to match with; nothing where the owner's selector is not valid.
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
