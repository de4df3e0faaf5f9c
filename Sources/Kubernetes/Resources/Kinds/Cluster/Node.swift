import Messages
import Simulation
import Tree

/// A machine that runs pods.
public struct Node: SpecStatusKind {
  public var spec = NodeSpec()
  public var status = NodeStatus()
  public var rest = Fields()

  public init() {}

  /// The creator of a node may set its status, as a kubelet does (`nodeStrategy.PrepareForCreate`).
  public mutating func keepStatus(of old: Node?) {
    if let old { status = old.status }
  }

  public static let resource = Resource(
    "", "v1", "Node", plural: "nodes", short: ["no"], namespaced: false, status: true)

  public static let schema = Schema<Node>(
    "Node", Text("A physical or virtual machine that runs pods.", "运行 Pod 的物理机或虚拟机。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let selectableFields = ["spec.unschedulable"]
  public func selectableField(_ path: String) -> String? {
    guard path == "spec.unschedulable" else { return nil }
    return spec.unschedulable ? "true" : "false"
  }

  public static let columns: [Column<Node>] = [
    .name,
    Column("Status") { node, _ in node.body.statusText },
    Column("Roles") { node, _ in
      let prefix = "node-role.kubernetes.io/"
      let roles = node.metadata.labels.compactMap { key, value -> String? in
        if key.hasPrefix(prefix), key.count > prefix.count {
          return String(key.dropFirst(prefix.count))
        }
        return key == "kubernetes.io/role" && !value.isEmpty ? value : nil
      }
      return roles.sortedByBytes().joined(separator: ",").orNone
    },
    .age,
    Column("Version") { node, _ in node.status.nodeInfo.kubeletVersion },
    Column("Internal-IP", wide: true) { node, _ in node.status.address("InternalIP") ?? "<none>" },
    Column("External-IP", wide: true) { node, _ in node.status.address("ExternalIP") ?? "<none>" },
    Column("OS-Image", wide: true) { node, _ in node.status.nodeInfo.osImage.orUnknown },
    Column("Kernel-Version", wide: true) { node, _ in node.status.nodeInfo.kernelVersion.orUnknown
    },
    Column("Container-Runtime", wide: true) { node, _ in
      node.status.nodeInfo.containerRuntimeVersion.orUnknown
    },
  ]

  private var statusText: String {
    let ready = status.condition("Ready")
    let readiness =
      ready.map { $0.status == "True" ? "Ready" : "NotReady" } ?? "Unknown"
    return readiness + (spec.unschedulable ? ",SchedulingDisabled" : "")
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (index, taint) in spec.taints.enumerated() {
      let path = "metadata.taints[\(index)]"
      errors.check(taint.key, path + ".key", with: NameRules.qualifiedName)
      if taint.effect.isEmpty {
        errors.required(path + ".effect")
      } else {
        errors.checkOneOf(
          taint.effect, path + ".effect", "NoSchedule", "PreferNoSchedule", "NoExecute")
      }
      if spec.taints[..<index].contains(where: { $0.key == taint.key && $0.effect == taint.effect })
      {
        errors.duplicate(
          path,
          "core.Taint{Key:\(quoted(taint.key)), Value:\(quoted(taint.value)), Effect:\(quoted(taint.effect)), TimeAdded:<nil>}"
        )
      }
    }
  }

  public func validateUpdate(from old: Node, _ metadata: Metadata, _ errors: inout FieldErrors) {
    if !old.spec.podCIDR.isEmpty, spec.podCIDR != old.spec.podCIDR {
      errors.forbidden(
        "spec.podCIDRs", "node updates may not change podCIDR except from \"\" to valid")
    }
  }
}

/// The desired state of a node.
public struct NodeSpec: Modeled {
  public var podCIDR = ""
  public var podCIDRs: [String] = []
  public var providerID = ""
  public var unschedulable = false
  public var taints: [Taint] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeSpec>("NodeSpec") {
    $0.field("podCIDR", \.podCIDR)
    $0.field("podCIDRs", \.podCIDRs, merging: .set)
    $0.field("providerID", \.providerID)
    $0.field("unschedulable", \.unschedulable)
    $0.field("taints", \.taints)
    $0.kept("configSource", .known("NodeConfigSource"))
    $0.kept("externalID", .string)
  }
}

/// The observed state of a node, as its kubelet reports it.
public struct NodeStatus: Modeled {
  public var capacity = NamedValues<Quantity>()
  public var allocatable = NamedValues<Quantity>()
  public var conditions: [NodeCondition] = []
  public var addresses: [NodeAddress] = []
  public var daemonEndpoints: Value = .null
  public var nodeInfo = NodeInfo()
  public var images: [NodeImage] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeStatus>("NodeStatus") {
    $0.field("capacity", \.capacity)
    $0.field("allocatable", \.allocatable)
    $0.kept("phase", .string)
    $0.field("conditions", \.conditions, merging: .byKey(["type"]))
    $0.field("addresses", \.addresses, merging: .byKey(["type"]))
    $0.field("daemonEndpoints", \.daemonEndpoints, as: .known("NodeDaemonEndpoints"), always: true)
    $0.field("nodeInfo", \.nodeInfo, always: true)
    $0.field("images", \.images)
    $0.kept("volumesInUse", .list(.string))
    $0.kept("volumesAttached", .list(.known("AttachedVolume")))
    $0.kept("config", .known("NodeConfigStatus"))
    $0.kept("runtimeHandlers", .list(.known("NodeRuntimeHandler")))
    $0.kept("features", .known("NodeFeatures"))
  }
  public func condition(_ type: String) -> NodeCondition? { conditions.first { $0.type == type } }
  public func address(_ type: String) -> String? { addresses.first { $0.type == type }?.address }
}

/// A condition of a node, such as Ready or MemoryPressure.
public struct NodeCondition: Modeled {
  public var type = ""
  public var status = ""
  public var lastHeartbeatTime: Time?
  public var lastTransitionTime: Time?
  public var reason = ""
  public var message = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeCondition>("NodeCondition") {
    $0.field("type", \.type, always: true)
    $0.field("status", \.status, always: true)
    $0.field("lastHeartbeatTime", \.lastHeartbeatTime, always: true)
    $0.field("lastTransitionTime", \.lastTransitionTime, always: true)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
  }
}

/// One address or name of a node.
public struct NodeAddress: Modeled {
  public var type = ""
  public var address = ""
  public var rest = Fields()
  public init() {}
  public init(_ type: String, _ address: String) {
    self.type = type
    self.address = address
  }
  public static let schema = Schema<NodeAddress>("NodeAddress") {
    $0.field("type", \.type, always: true)
    $0.field("address", \.address, always: true)
  }
}

/// A node's system information: IDs and software versions.
public struct NodeInfo: Modeled {
  public var machineID = ""
  public var systemUUID = ""
  public var bootID = ""
  public var kernelVersion = ""
  public var osImage = ""
  public var containerRuntimeVersion = ""
  public var kubeletVersion = ""
  public var kubeProxyVersion = ""
  public var operatingSystem = ""
  public var architecture = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeInfo>("NodeSystemInfo") {
    $0.field("machineID", \.machineID, always: true)
    $0.field("systemUUID", \.systemUUID, always: true)
    $0.field("bootID", \.bootID, always: true)
    $0.field("kernelVersion", \.kernelVersion, always: true)
    $0.field("osImage", \.osImage, always: true)
    $0.field("containerRuntimeVersion", \.containerRuntimeVersion, always: true)
    $0.field("kubeletVersion", \.kubeletVersion, always: true)
    $0.field("kubeProxyVersion", \.kubeProxyVersion, always: true)
    $0.field("operatingSystem", \.operatingSystem, always: true)
    $0.field("architecture", \.architecture, always: true)
  }
}

/// An image that is on a node.
public struct NodeImage: Modeled {
  public var names: [String] = []
  public var sizeBytes: Int64 = 0
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NodeImage>("ContainerImage") {
    $0.field("names", \.names)
    $0.field("sizeBytes", \.sizeBytes)
  }
}

extension String {
  public var orUnknown: String { isEmpty ? "<unknown>" : self }
}
