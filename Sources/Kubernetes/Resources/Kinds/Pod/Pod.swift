import Messages
import Simulation
import Tree

/// A group of containers that run together on one node and share a network namespace.
public struct Pod: SpecStatusKind {
  public var sharedSpec = Shared(wrappedValue: PodSpec())
  public var sharedStatus = Shared(wrappedValue: PodStatus())
  public var rest = Fields()

  public init() {}

  // Accessed in place: a property wrapper would return a copy.
  @inlinable public var spec: PodSpec {
    _read { yield sharedSpec.wrappedValue }
    _modify { yield &sharedSpec.wrappedValue }
  }
  @inlinable public var status: PodStatus {
    _read { yield sharedStatus.wrappedValue }
    _modify { yield &sharedStatus.wrappedValue }
  }

  public static let resource = Resource(
    "", "v1", "Pod", plural: "pods", short: ["po"], categories: ["all"], status: true)

  public static let schema = Schema<Pod>(
    "Pod",
    Text(
      "A group of containers that run together on one node and share an IP address and volumes. It is the smallest unit of scheduling.",
      "在同一节点上运行、共享 IP 地址和存储卷的一组容器，是调度的最小单位。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let selectableFields = [
    "spec.nodeName", "spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName",
    "spec.hostNetwork", "status.phase", "status.podIP", "status.nominatedNodeName",
  ]

  public func selectableField(_ path: String) -> String? {
    switch path {
    case "spec.nodeName": spec.nodeName
    case "spec.restartPolicy": spec.restartPolicy
    case "spec.schedulerName": spec.schedulerName
    case "spec.serviceAccountName": spec.serviceAccountName
    case "spec.hostNetwork": spec.hostNetwork ? "true" : "false"
    case "status.phase": status.phase
    case "status.podIP": status.podIP
    case "status.nominatedNodeName": status.nominatedNodeName
    default: nil
    }
  }

  public mutating func keepStatus(of old: Pod?) {
    if let old { return sharedStatus = old.sharedStatus }
    let shared = sharedSpec
    sharedStatus = PodStatus.ofNew(shared.wrappedValue.qualityOfService)
    if !spec.schedulingGates.isEmpty {
      var condition = PodCondition()
      condition.type = "PodScheduled"
      condition.status = "False"
      condition.reason = "SchedulingGated"
      condition.message = "Scheduling is blocked due to non-empty scheduling gates"
      status.conditions = [condition]
    }
  }

  public mutating func prepare(_ metadata: inout Metadata, old: Object<Pod>?) {
    guard old == nil, let podLevel = spec.resources(of: metadata) else { return }
    status.qosClass = podLevel.qualityOfService
  }

  public mutating func keepSpec(of old: Pod) {
    sharedSpec = old.sharedSpec
    rest = old.rest
  }

  /// True if the phase is Succeeded or Failed, after which no container restarts.
  public var isTerminal: Bool { status.phase == "Succeeded" || status.phase == "Failed" }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    spec.setDefaults()
    spec.setDefaultRequests()
  }
}

extension PodStatus {
  private static let ofBestEffort = Shared(wrappedValue: PodStatus(pending: "BestEffort"))
  private static let ofBurstable = Shared(wrappedValue: PodStatus(pending: "Burstable"))
  private static let ofGuaranteed = Shared(wrappedValue: PodStatus(pending: "Guaranteed"))

  private init(pending quality: String) {
    self.init()
    phase = "Pending"
    qosClass = quality
  }

  /// The initial status of a pod of a QoS class; all new pods of the class share one instance.
  fileprivate static func ofNew(_ quality: String) -> Shared<PodStatus> {
    switch quality {
    case "BestEffort": ofBestEffort
    case "Burstable": ofBurstable
    case "Guaranteed": ofGuaranteed
    default: Shared(wrappedValue: PodStatus(pending: quality))
    }
  }
}

extension Object where K == Pod {
  /// True unless the pod has terminated or is being deleted (`controller.IsPodActive`).
  public var isActive: Bool { !body.isTerminal && !metadata.isBeingDeleted }
}
