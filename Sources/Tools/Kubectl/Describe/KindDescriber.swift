import Cluster
import Tree

/// Produces the `kubectl describe` output for particular kinds.
protocol KindDescriber: Sendable {
  /// The kinds that it describes, with their groups, such as `Deployment.apps` or `Pod`.
  var kinds: [String] { get }
  /// True when the description ends with the object's events.
  var showsEvents: Bool { get }
  func describe(
    _ tree: Value, _ page: inout Description, _ kubectl: inout KubectlSession
  ) throws(Halt)
}

extension KindDescriber {
  var showsEvents: Bool { true }
}

enum KindDescribers {
  static let all: [any KindDescriber] = [
    PodDescriber(), DeploymentDescriber(), ReplicaSetDescriber(),
    DaemonSetDescriber(), StatefulSetDescriber(),
    JobDescriber(), CronJobDescriber(), ServiceDescriber(), EndpointsDescriber(),
    EndpointSliceDescriber(), IngressDescriber(), IngressClassDescriber(),
    NetworkPolicyDescriber(), NodeDescriber(), NamespaceDescriber(), ConfigMapDescriber(),
    SecretDescriber(), ServiceAccountDescriber(), QuotaDescriber(), LimitRangeDescriber(),
    RoleDescriber(), RoleBindingDescriber(), VolumeDescriber(), ClaimDescriber(),
    StorageClassDescriber(), PriorityClassDescriber(), DisruptionBudgetDescriber(),
    AutoscalerDescriber(), SigningRequestDescriber(),
  ]

  static func describer(_ kind: String, group: String) -> any KindDescriber {
    let name = group.isEmpty ? kind : "\(kind).\(group)"
    return all.first { $0.kinds.contains(name) } ?? GenericDescriber()
  }
}
