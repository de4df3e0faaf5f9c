import Messages
import Tree

/// A condition of a pod, such as Ready.
public struct PodCondition: Modeled {
  public var type = ""
  public var status = ""
  public var reason = ""
  public var message = ""
  public var lastTransitionTime: Time?
  public var observedGeneration: Int64 = 0
  public var lastProbeTime: Value = .null
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<PodCondition>("PodCondition") {
    $0.field("type", \.type, always: true)
    $0.field("status", \.status, always: true)
    $0.field("lastProbeTime", \.lastProbeTime, as: .time, always: true)
    $0.field("lastTransitionTime", \.lastTransitionTime, always: true)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
    $0.since(33) { $0.field("observedGeneration", \.observedGeneration) }
  }
}

/// A container's state: waiting, running or terminated.
public struct ContainerState: Modeled {
  public var waiting: ContainerWaiting?
  public var running: ContainerRunning?
  public var terminated: ContainerTerminated?
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<ContainerState>("ContainerState") {
    $0.field("waiting", \.waiting)
    $0.field("running", \.running)
    $0.field("terminated", \.terminated)
  }
}

/// Why a container has not started.
public struct ContainerWaiting: Modeled {
  public var reason = ""
  public var message = ""
  public var rest = Fields()
  public init() {}
  public init(reason: String, message: String = "") {
    self.reason = reason
    self.message = message
  }
  public static let schema = Schema<ContainerWaiting>("ContainerStateWaiting") {
    $0.field("reason", \.reason)
    $0.field("message", \.message)
  }
}

/// The state of a running container.
public struct ContainerRunning: Modeled {
  public var startedAt: Time?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ContainerRunning>("ContainerStateRunning") {
    $0.field("startedAt", \.startedAt, always: true)
  }
}

/// How a container ended.
public struct ContainerTerminated: Modeled {
  public var exitCode: Int32 = 0
  public var signal: Int32 = 0
  public var reason = ""
  public var message = ""
  public var startedAt: Time?
  public var finishedAt: Time?
  public var containerID = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ContainerTerminated>("ContainerStateTerminated") {
    $0.field("exitCode", \.exitCode, always: true)
    $0.field("signal", \.signal)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
    $0.field("startedAt", \.startedAt, always: true)
    $0.field("finishedAt", \.finishedAt, always: true)
    $0.field("containerID", \.containerID)
  }
}

/// The status of one container, as the kubelet reports it.
public struct ContainerStatus: Modeled {
  public var name = ""
  public var state = ContainerState()
  public var lastState = ContainerState()
  public var ready = false
  public var restartCount: Int32 = 0
  public var image = ""
  public var imageID = ""
  public var containerID = ""
  public var started: Bool?
  public var volumeMounts: Value = .null
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<ContainerStatus>("ContainerStatus") {
    $0.field("name", \.name, always: true)
    $0.field("state", \.state, always: true)
    $0.field("lastState", \.lastState, always: true)
    $0.field("ready", \.ready, always: true)
    $0.field("restartCount", \.restartCount, always: true)
    $0.field("image", \.image, always: true)
    $0.field("imageID", \.imageID, always: true)
    $0.field("containerID", \.containerID)
    $0.field("started", \.started)
    $0.kept("allocatedResources", .map(.quantity))
    $0.kept("resources", ResourceRequirements.shape)
    $0.field("volumeMounts", \.volumeMounts, as: .list(.known("VolumeMountStatus")))
    $0.kept("user", .known("ContainerUser"))
    $0.kept("allocatedResourcesStatus", .list(.known("ResourceStatus")))
  }
}

/// The observed state of a pod, as the kubelet reports it.
public struct PodStatus: Modeled {
  public var phase = ""
  public var conditions: [PodCondition] = []
  public var message = ""
  public var reason = ""
  public var nominatedNodeName = ""
  public var hostIP = ""
  public var podIP = ""
  public var startTime: Time?
  public var initContainerStatuses: [ContainerStatus] = []
  public var containerStatuses: [ContainerStatus] = []
  public var qosClass = ""
  public var hostIPs: [PodAddress] = []
  public var podIPs: [PodAddress] = []
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<PodStatus>(
    "PodStatus",
    Text("The most recently observed state. Set by the system; read-only.", "最近观测到的实际状态。由系统填写，只读。")
  ) {
    $0.field("phase", \.phase)
    $0.field("conditions", \.conditions, merging: .byKey(["type"]))
    $0.field("message", \.message)
    $0.field("reason", \.reason)
    $0.field("nominatedNodeName", \.nominatedNodeName)
    $0.field("hostIP", \.hostIP)
    $0.field("hostIPs", \.hostIPs, as: .list(.known("HostIP")), merging: .byKey(["ip"]))
    $0.field("podIP", \.podIP)
    $0.field("podIPs", \.podIPs, merging: .byKey(["ip"]))
    $0.field("startTime", \.startTime)
    $0.field("initContainerStatuses", \.initContainerStatuses)
    $0.field("containerStatuses", \.containerStatuses)
    $0.field("qosClass", \.qosClass)
    $0.kept("ephemeralContainerStatuses", .list(ContainerStatus.shape))
    $0.kept("resize", .string)
    $0.kept("resourceClaimStatuses", .list(.known("PodResourceClaimStatus")))
    $0.since(33) { $0.kept("observedGeneration", .int64) }
  }

  /// The condition of a type, if it has been observed.
  public func condition(_ type: String) -> PodCondition? { conditions.first { $0.type == type } }
  public var isReady: Bool { Self.isReady(conditions) }

  /// True if the Ready condition is True. It reads by index, because copying each condition would
  /// cost more than the check.
  static func isReady(_ conditions: [PodCondition]) -> Bool {
    conditions.indices.contains {
      conditions[$0].type == "Ready" && conditions[$0].status == "True"
    }
  }
}

/// One address of a pod or its node.
public struct PodAddress: Modeled {
  public var ip = ""
  public var rest = Fields()
  public init() {}
  public init(_ ip: String) { self.ip = ip }
  public static let schema = Schema<PodAddress>("PodIP") {
    $0.field("ip", \.ip, always: true)
  }
}
