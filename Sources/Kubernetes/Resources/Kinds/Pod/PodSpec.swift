import Messages
import Tree

/// The desired state of a pod: its containers and where and how they run.
public struct PodSpec: Modeled {
  public var volumes: [Volume] = []
  public var initContainers: [Container] = []
  public var containers: [Container] = []
  public var restartPolicy = ""
  public var terminationGracePeriodSeconds: Int64?
  public var activeDeadlineSeconds: Int64?
  public var dnsPolicy = ""
  public var nodeSelector = StringMap()
  public var serviceAccountName = ""
  public var serviceAccount = ""
  public var automountServiceAccountToken: Bool?
  public var nodeName = ""
  public var hostNetwork = false
  public var affinity: Affinity?
  public var schedulerName = ""
  public var tolerations: [Toleration] = []
  public var priorityClassName = ""
  public var priority: Int32?
  public var preemptionPolicy: String?
  public var enableServiceLinks: Bool?
  public var topologySpreadConstraints: [TopologySpreadConstraint] = []
  public var schedulingGates: [SchedulingGate] = []
  public var securityContext: Value = .null
  public var rest = Fields()

  public init() {}

  /// The regular, init or ephemeral container with this name.
  public func container(_ name: String) -> Container? {
    if let index = containers.firstIndex(where: { $0.name == name }) { return containers[index] }
    return initContainers.first { $0.name == name }
      ?? ephemeralContainers.first { $0.name == name }
  }

  public static let schema = Schema<PodSpec>(
    "PodSpec", Text("The desired state of the pod.", "Pod 的期望状态。")
  ) {
    $0.field("volumes", \.volumes, merging: .byKey(["name"], retainsKeys: true))
    $0.field("initContainers", \.initContainers, merging: .byKey(["name"]))
    $0.field("containers", \.containers, always: true, required: true, merging: .byKey(["name"]))
    $0.kept(
      "ephemeralContainers", .list(PodSpec.ephemeralContainerShape), merging: .byKey(["name"]))
    $0.field(
      "restartPolicy", \.restartPolicy, values: ["Always", "OnFailure", "Never"], default: "Always")
    $0.field("terminationGracePeriodSeconds", \.terminationGracePeriodSeconds, default: "30")
    $0.field("activeDeadlineSeconds", \.activeDeadlineSeconds)
    $0.field(
      "dnsPolicy", \.dnsPolicy,
      values: ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"],
      default: "ClusterFirst")
    $0.field("nodeSelector", \.nodeSelector)
    $0.field("serviceAccountName", \.serviceAccountName)
    $0.field("serviceAccount", \.serviceAccount)
    $0.field("automountServiceAccountToken", \.automountServiceAccountToken)
    $0.field("nodeName", \.nodeName)
    $0.field("hostNetwork", \.hostNetwork)
    $0.kept("hostPID", .bool)
    $0.kept("hostIPC", .bool)
    $0.kept("shareProcessNamespace", .bool)
    $0.field("securityContext", \.securityContext, as: SecurityShapes.pod)
    $0.kept(
      "imagePullSecrets", .list(.inline("LocalObjectReference", [FieldShape("name", .string)])),
      merging: .byKey(["name"]))
    $0.kept("hostname", .string)
    $0.kept("subdomain", .string)
    $0.field("affinity", \.affinity)
    $0.field("schedulerName", \.schedulerName, default: "default-scheduler")
    $0.field("tolerations", \.tolerations)
    $0.kept(
      "hostAliases",
      .list(
        .inline(
          "HostAlias",
          [
            FieldShape("ip", .string), FieldShape("hostnames", .list(.string)),
          ])), merging: .byKey(["ip"]))
    $0.field("priorityClassName", \.priorityClassName)
    $0.field("priority", \.priority)
    $0.kept(
      "dnsConfig",
      .inline(
        "PodDNSConfig",
        [
          FieldShape("nameservers", .list(.string)), FieldShape("searches", .list(.string)),
          FieldShape(
            "options",
            .list(
              .inline(
                "PodDNSConfigOption",
                [
                  FieldShape("name", .string), FieldShape("value", .string),
                ]))),
        ]))
    $0.kept(
      "readinessGates", .list(.inline("PodReadinessGate", [FieldShape("conditionType", .string)])))
    $0.kept("runtimeClassName", .string)
    $0.field("enableServiceLinks", \.enableServiceLinks, default: "true")
    $0.field(
      "preemptionPolicy", \.preemptionPolicy, values: ["Never", "PreemptLowerPriority"],
      default: "PreemptLowerPriority")
    $0.kept("overhead", .map(.quantity))
    $0.field(
      "topologySpreadConstraints", \.topologySpreadConstraints,
      merging: .byKey(["topologyKey", "whenUnsatisfiable"]))
    $0.kept("setHostnameAsFQDN", .bool)
    $0.kept("os", .inline("PodOS", [FieldShape("name", .string)]))
    $0.kept("hostUsers", .bool)
    $0.field("schedulingGates", \.schedulingGates, merging: .byKey(["name"]))
    $0.kept("resourceClaims", .list(.known("PodResourceClaim")), merging: .byKey(["name"]))
    $0.kept("resources", ResourceRequirements.shape)
    $0.since(34) { $0.kept("hostnameOverride", .string) }
  }
}

/// A gate that keeps a pod from being scheduled until it is removed.
public struct SchedulingGate: Modeled {
  public var name = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<SchedulingGate>("PodSchedulingGate") {
    $0.field("name", \.name, always: true, required: true)
  }
}

/// The template from which a workload creates its pods.
public struct PodTemplate: Modeled {
  public var metadata = Metadata()
  public var sharedSpec = Shared(wrappedValue: PodSpec())
  public var rest = Fields()
  public init() {}

  @inlinable public var spec: PodSpec {
    _read { yield sharedSpec.wrappedValue }
    _modify { yield &sharedSpec.wrappedValue }
  }

  public static let schema = Schema<PodTemplate>(
    "PodTemplateSpec", Text("The template from which new pods are created.", "用于创建 Pod 的模板。")
  ) {
    $0.field("metadata", \.metadata, always: true)
    $0.field("spec", \.spec, always: true)
  }
}
