import Messages
import Simulation
import Tree

/// Limits how many of an application's pods can be down at once because of evictions.
public struct PodDisruptionBudget: SpecStatusKind {
  public var spec = DisruptionBudgetSpec()
  public var status = DisruptionBudgetStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "policy", "v1", "PodDisruptionBudget", plural: "poddisruptionbudgets", short: ["pdb"],
    status: true)
  public static let nameRule = NameRule.pathSegment

  public static let schema = Schema<PodDisruptionBudget>(
    "PodDisruptionBudget",
    Text(
      "Limits how many of an application's pods can be down at once because of voluntary evictions, such as kubectl drain.",
      "限制自愿驱逐（如 kubectl drain）可同时中断的应用 Pod 数量。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let columns: [Column<PodDisruptionBudget>] = [
    .name,
    Column("Min Available") { budget, _ in budget.spec.minAvailable?.text ?? "N/A" },
    Column("Max Unavailable") { budget, _ in budget.spec.maxUnavailable?.text ?? "N/A" },
    Column("Allowed Disruptions") { budget, _ in String(budget.status.disruptionsAllowed) },
    .age,
  ]

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if let minAvailable = spec.minAvailable, let maxUnavailable = spec.maxUnavailable {
      errors.invalid(
        "spec", spec.goText(minAvailable, maxUnavailable),
        "minAvailable and maxUnavailable cannot be both set")
    }
    for (name, value) in [
      ("minAvailable", spec.minAvailable), ("maxUnavailable", spec.maxUnavailable),
    ] {
      guard let value else { continue }
      value.validate(at: "spec." + name, &errors)
      if case .string(let text) = value, text.hasSuffix("%"), let percent = Int(text.dropLast()),
        percent > 100
      {
        errors.invalid("spec." + name, value.goText, "must not be greater than 100%")
      }
    }
    spec.selector?.validate(at: "spec.selector", &errors)
    if let policy = spec.unhealthyPodEvictionPolicy,
      !["IfHealthyBudget", "AlwaysAllow"].contains(policy)
    {
      errors.unsupported(
        "spec.unhealthyPodEvictionPolicy", policy, ["AlwaysAllow", "IfHealthyBudget"])
    }
  }
}

/// The desired state of a disruption budget.
public struct DisruptionBudgetSpec: Modeled {
  public var minAvailable: IntOrString?
  public var selector: LabelSelector?
  public var maxUnavailable: IntOrString?
  public var unhealthyPodEvictionPolicy: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DisruptionBudgetSpec>("PodDisruptionBudgetSpec") {
    $0.field("minAvailable", \.minAvailable)
    $0.field("selector", \.selector, merging: .atomic)
    $0.field("maxUnavailable", \.maxUnavailable)
    $0.field(
      "unhealthyPodEvictionPolicy", \.unhealthyPodEvictionPolicy,
      values: ["AlwaysAllow", "IfHealthyBudget"])
  }

  /// The spec as Go's `%#v` prints it. The values appear only as pointer addresses, so the text is
  /// constant.
  fileprivate func goText(_ minAvailable: IntOrString, _ maxUnavailable: IntOrString) -> String {
    "policy.PodDisruptionBudgetSpec{MinAvailable:(*intstr.IntOrString)(0xc004f2c3a0), Selector:(*v1.LabelSelector)(0xc004f2c3c0), MaxUnavailable:(*intstr.IntOrString)(0xc004f2c3e0), UnhealthyPodEvictionPolicy:(*policy.UnhealthyPodEvictionPolicyType)(nil)}"
  }
}

/// The observed state of a disruption budget.
public struct DisruptionBudgetStatus: Modeled {
  public var observedGeneration: Int64 = 0
  public var disruptedPods = NamedValues<Time>()
  public var disruptionsAllowed: Int32 = 0
  public var currentHealthy: Int32 = 0
  public var desiredHealthy: Int32 = 0
  public var expectedPods: Int32 = 0
  public var conditions: [StandardCondition] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DisruptionBudgetStatus>("PodDisruptionBudgetStatus") {
    $0.field("observedGeneration", \.observedGeneration)
    $0.field("disruptedPods", \.disruptedPods)
    $0.field("disruptionsAllowed", \.disruptionsAllowed, always: true)
    $0.field("currentHealthy", \.currentHealthy, always: true)
    $0.field("desiredHealthy", \.desiredHealthy, always: true)
    $0.field("expectedPods", \.expectedPods, always: true)
    $0.field("conditions", \.conditions, merging: .byKey(["type"]))
  }
}
