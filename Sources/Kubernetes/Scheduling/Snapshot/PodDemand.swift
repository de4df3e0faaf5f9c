import ClusterAPI
import Resources
import Tree

/// Everything about a pod that affects its scheduling, without its name, so that pods from one
/// template can share an instance. Caches compare demands by identity.
///
/// Follows `framework.PodInfo`, and `resource.PodRequests` in k8s.io/component-helpers.
package final class PodDemand: Sendable {
  package let content: Content

  init(_ content: Content) { self.content = content }

  convenience init(_ pod: Object<Pod>) { self.init(Content(pod.metadata, pod.countedSpec)) }
}

extension PodDemand {
  /// The demand's fields, which are compared by value.
  package struct Content: Hashable, Sendable {
    package let namespace: String
    let labels: StringMap
    /// The pod's controller, whose selector is used for default spreading.
    let ownerKind: String
    let ownerName: String
    package let priority: Int32
    let neverPreempts: Bool
    package let requests: Amounts
    /// The requests used for scoring, in which a container without requests counts as 100m and 200
    /// MiB.
    let scoredCPU: Int64
    let scoredMemory: Int64
    let tolerations: [Toleration]
    let requiredNodeAffinity: RequiredNodeAffinity
    let preferredNodes: [NodePreference]
    let hostPorts: [HostPort]
    let images: [String]
    let claims: [String]
    let requiredAffinity: [AffinityTerm]
    let requiredAntiAffinity: [AffinityTerm]
    let preferredAffinity: [AffinityTerm]
    let preferredAntiAffinity: [AffinityTerm]
    let hasSpreadRules: Bool
    let requiredSpread: [SpreadRule]
    let preferredSpread: [SpreadRule]
    /// The profile that the pod names; nil if the scheduler has no configuration file.
    var profile: SchedulingProfile?

    var hasAffinity: Bool {
      !requiredAffinity.isEmpty || !requiredAntiAffinity.isEmpty || !preferredAffinity.isEmpty
        || !preferredAntiAffinity.isEmpty
    }
  }
}

extension PodDemand.Content {
  init(_ metadata: Metadata, _ spec: PodSpec) {
    namespace = metadata.namespace
    labels = metadata.labels
    let owner = metadata.controller
    ownerKind = owner?.kind ?? ""
    ownerName = owner?.name ?? ""
    priority = spec.priority ?? 0
    neverPreempts = spec.preemptionPolicy == "Never"
    requests = Amounts(spec.requests(of: metadata))
    let scored = spec.requests(of: metadata, defaults: PodRequests.scoringDefaults)
    scoredCPU = Amounts.counted(scored["cpu"]?.milliValue ?? 0)
    scoredMemory = Amounts.counted(scored["memory"]?.value ?? 0)
    tolerations = spec.tolerations
    requiredNodeAffinity = RequiredNodeAffinity(spec)
    let preferred = spec.affinity?.nodeAffinity?.preferred ?? []
    preferredNodes = preferred.compactMap(NodePreference.init)
    hostPorts = HostPort.all(of: spec)
    images = (spec.initContainers + spec.containers).map { ImageLocality.normalized($0.image) }
    claims = VolumeBinding.claims(of: spec, pod: metadata.name)
    let affinity = spec.affinity?.podAffinity
    let antiAffinity = spec.affinity?.podAntiAffinity
    requiredAffinity = (affinity?.required ?? []).map { AffinityTerm($0, of: metadata) }
    requiredAntiAffinity = (antiAffinity?.required ?? []).map { AffinityTerm($0, of: metadata) }
    preferredAffinity = (affinity?.preferred ?? []).map {
      AffinityTerm($0.podAffinityTerm, weight: Int64($0.weight), of: metadata)
    }
    preferredAntiAffinity = (antiAffinity?.preferred ?? []).map {
      AffinityTerm($0.podAffinityTerm, weight: Int64($0.weight), of: metadata)
    }
    let constraints = spec.topologySpreadConstraints
    hasSpreadRules = !constraints.isEmpty
    requiredSpread = constraints.filter { $0.whenUnsatisfiable == "DoNotSchedule" }
      .map { SpreadRule($0, of: metadata) }
    preferredSpread = constraints.filter { $0.whenUnsatisfiable == "ScheduleAnyway" }
      .map { SpreadRule($0, of: metadata) }
  }
}

/// The requests that scoring assumes for a container without any.
enum PodRequests {
  /// `DefaultMilliCPURequest` and `DefaultMemoryRequest` of pkg/scheduler/util/pod_resources.go.
  static let scoringDefaults: NamedValues<Quantity> = {
    var defaults = NamedValues<Quantity>()
    defaults["cpu"] = Quantity(milli: 100)
    defaults["memory"] = Quantity(200 << 20, .binarySI)
    return defaults
  }()
}
