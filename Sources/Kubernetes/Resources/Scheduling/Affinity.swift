import Messages
import Tree

/// A pod's scheduling constraints, based on the labels of nodes and of other pods.
public struct Affinity: Modeled {
  public var nodeAffinity: NodeAffinity?
  public var podAffinity: PodAffinity?
  public var podAntiAffinity: PodAffinity?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<Affinity>(
    "Affinity",
    Text(
      "Scheduling constraints based on the labels of nodes and other pods.",
      "亲和性，即根据节点标签和其他 Pod 的标签设置的调度约束。")
  ) {
    $0.field("nodeAffinity", \.nodeAffinity)
    $0.field("podAffinity", \.podAffinity)
    $0.field("podAntiAffinity", \.podAntiAffinity, as: PodAffinity.shape.named("PodAntiAffinity"))
  }
}

/// Which nodes a pod needs and which it prefers.
public struct NodeAffinity: Modeled {
  public var required: NodeSelector?
  public var preferred: [PreferredSchedulingTerm] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeAffinity>("NodeAffinity") {
    $0.field("requiredDuringSchedulingIgnoredDuringExecution", \.required)
    $0.field("preferredDuringSchedulingIgnoredDuringExecution", \.preferred)
  }
}

/// Node selector terms, at least one of which must match.
public struct NodeSelector: Modeled {
  public var nodeSelectorTerms: [NodeSelectorTerm] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeSelector>("NodeSelector") {
    $0.field("nodeSelectorTerms", \.nodeSelectorTerms, always: true, required: true)
  }
}

/// Conditions on a node that must all hold.
public struct NodeSelectorTerm: Modeled {
  public var matchExpressions: [NodeSelectorRequirement] = []
  public var matchFields: [NodeSelectorRequirement] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeSelectorTerm>("NodeSelectorTerm") {
    $0.field("matchExpressions", \.matchExpressions)
    $0.field("matchFields", \.matchFields)
  }
}

/// One condition on a node: In, NotIn, Exists, DoesNotExist, Gt or Lt.
public struct NodeSelectorRequirement: Modeled {
  public var key = ""
  public var `operator` = ""
  public var values: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeSelectorRequirement>("NodeSelectorRequirement") {
    $0.field("key", \.key, always: true, required: true)
    $0.field(
      "operator", \.operator, always: true, required: true,
      values: ["In", "NotIn", "Exists", "DoesNotExist", "Gt", "Lt"])
    $0.field("values", \.values)
  }
}

/// A preference for nodes with its weight of 1 to 100.
public struct PreferredSchedulingTerm: Modeled {
  public var weight: Int32 = 0
  public var preference = NodeSelectorTerm()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PreferredSchedulingTerm>("PreferredSchedulingTerm") {
    $0.field("weight", \.weight, always: true, required: true)
    $0.field("preference", \.preference, always: true, required: true)
  }
}

/// Which pods a pod needs or prefers to be near, or away from.
public struct PodAffinity: Modeled {
  public var required: [PodAffinityTerm] = []
  public var preferred: [WeightedPodAffinityTerm] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PodAffinity>("PodAffinity") {
    $0.field("requiredDuringSchedulingIgnoredDuringExecution", \.required)
    $0.field("preferredDuringSchedulingIgnoredDuringExecution", \.preferred)
  }
}

/// Selects pods by label. Two pods are colocated if their nodes have the same value for the
/// `topologyKey` label.
public struct PodAffinityTerm: Modeled {
  public var labelSelector: LabelSelector?
  public var namespaces: [String] = []
  public var topologyKey = ""
  public var namespaceSelector: LabelSelector?
  public var matchLabelKeys: [String] = []
  public var mismatchLabelKeys: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PodAffinityTerm>("PodAffinityTerm") {
    $0.field("labelSelector", \.labelSelector)
    $0.field("namespaces", \.namespaces)
    $0.field("topologyKey", \.topologyKey, always: true, required: true)
    $0.field("namespaceSelector", \.namespaceSelector)
    $0.field("matchLabelKeys", \.matchLabelKeys)
    $0.field("mismatchLabelKeys", \.mismatchLabelKeys)
  }
}

/// A preferred term with its weight of 1 to 100.
public struct WeightedPodAffinityTerm: Modeled {
  public var weight: Int32 = 0
  public var podAffinityTerm = PodAffinityTerm()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<WeightedPodAffinityTerm>("WeightedPodAffinityTerm") {
    $0.field("weight", \.weight, always: true, required: true)
    $0.field("podAffinityTerm", \.podAffinityTerm, always: true, required: true)
  }
}

/// How evenly matching pods are to be spread over topology domains.
public struct TopologySpreadConstraint: Modeled {
  public var maxSkew: Int32 = 0
  public var topologyKey = ""
  public var whenUnsatisfiable = ""
  public var labelSelector: LabelSelector?
  public var minDomains: Int32?
  public var nodeAffinityPolicy: String?
  public var nodeTaintsPolicy: String?
  public var matchLabelKeys: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<TopologySpreadConstraint>("TopologySpreadConstraint") {
    $0.field("maxSkew", \.maxSkew, always: true, required: true)
    $0.field("topologyKey", \.topologyKey, always: true, required: true)
    $0.field(
      "whenUnsatisfiable", \.whenUnsatisfiable, always: true, required: true,
      values: ["DoNotSchedule", "ScheduleAnyway"])
    $0.field("labelSelector", \.labelSelector)
    $0.field("minDomains", \.minDomains)
    $0.field("nodeAffinityPolicy", \.nodeAffinityPolicy, default: "Honor")
    $0.field("nodeTaintsPolicy", \.nodeTaintsPolicy, default: "Ignore")
    $0.field("matchLabelKeys", \.matchLabelKeys)
  }
}
