import Resources

/// Caches recently used demands and their assessments, so that pods from one template share both.
struct DemandCache: Sendable {
  private static let limit = 16
  private var recent: [PodDemand] = []
  /// The last pod and its demand. The next pod from the same template usually shares its spec's
  /// storage, which makes them cheap to compare.
  private var last: (pod: Object<Pod>, demand: PodDemand)?
  private var assessments: [Assessment] = []
  /// The profiles of the configuration file; empty without one.
  var profiles: [SchedulingProfile] = []

  mutating func demand(of pod: Object<Pod>) -> PodDemand {
    if let last, Self.areAlike(last.pod, pod) { return last.demand }
    let demand = internedDemand(of: pod)
    // A demand with claims is not reused, because an ephemeral volume's claim is named after its
    // pod.
    last = demand.content.claims.isEmpty ? (pod, demand) : nil
    return demand
  }

  private static func areAlike(_ left: Object<Pod>, _ right: Object<Pod>) -> Bool {
    // The specs are identical or equal: comparing them costs far less than computing their demand.
    left.body.sharedSpec == right.body.sharedSpec && !left.mayBeResized && !right.mayBeResized
      && left.metadata.namespace == right.metadata.namespace
      && left.metadata.labels == right.metadata.labels
      && left.metadata.ownerReferences == right.metadata.ownerReferences
  }

  /// Computes a pod's demand, and returns the existing instance if a recent one is equal.
  private mutating func internedDemand(of pod: Object<Pod>) -> PodDemand {
    var content = PodDemand.Content(pod.metadata, pod.countedSpec)
    content.profile = profiles.first { $0.name == pod.body.spec.schedulerName }
    if let index = recent.firstIndex(where: { $0.content == content }) {
      let known = recent[index]
      if index > 0 {
        recent.remove(at: index)
        recent.insert(known, at: 0)
      }
      return known
    }
    let demand = PodDemand(content)
    recent.insert(demand, at: 0)
    if recent.count > Self.limit { recent.removeLast() }
    return demand
  }

  /// Removes an assessment from the cache, so that it can be mutated without a copy. Return it with
  /// `putBack`.
  mutating func takeAssessment(of demand: PodDemand) -> Assessment {
    guard let index = assessments.indices.first(where: { assessments[$0].demand === demand })
    else { return Assessment(demand) }
    return assessments.remove(at: index)
  }

  mutating func putBack(_ assessment: Assessment) {
    assessments.insert(assessment, at: 0)
    if assessments.count > 8 { assessments.removeLast() }
  }
}
