import Messages
import Simulation
import Tree

/// A stable virtual IP address and DNS name for the pods that a selector matches.
public struct Service: SpecStatusKind {
  public var spec = ServiceSpec()
  public var status = ServiceStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "", "v1", "Service", plural: "services", short: ["svc"], categories: ["all"], status: true)

  public static let schema = Schema<Service>(
    "Service",
    Text(
      "A stable virtual IP address and DNS name that load-balances traffic to the pods that a selector matches.",
      "提供稳定的虚拟 IP 和域名，把流量负载均衡到选择器匹配的 Pod。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let nameRule = NameRule.label1035
  public static let selectableFields = ["spec.clusterIP", "spec.type"]
  public func selectableField(_ path: String) -> String? {
    switch path {
    case "spec.clusterIP": spec.clusterIP
    case "spec.type": spec.type
    default: nil
    }
  }

  public static let columns: [Column<Service>] = [
    .name,
    Column("Type") { service, _ in service.spec.type },
    Column("Cluster-IP") { service, _ in service.spec.clusterIP.orNone },
    Column("External-IP") { service, _ in service.body.externalText },
    Column("Port(s)") { service, _ in
      service.spec.ports.map { port in
        (port.nodePort > 0 ? "\(port.port):\(port.nodePort)" : "\(port.port)") + "/" + port.protocol
      }.joined(separator: ",").orNone
    },
    .age,
    Column("Selector", wide: true) { service, _ in service.spec.selector.selectorText },
  ]

  private var externalText: String {
    let externalIPs = spec.externalIPs
    switch spec.type {
    case "LoadBalancer":
      let assigned = status.loadBalancer["ingress"]?.array?.compactMap {
        $0["ip"]?.string ?? $0["hostname"]?.string
      }
      let all = externalIPs + (assigned ?? [])
      return all.isEmpty ? "<pending>" : all.joined(separator: ",")
    case "ExternalName": return spec.externalName
    default: return externalIPs.joined(separator: ",").orNone
    }
  }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.sessionAffinity.isEmpty { spec.sessionAffinity = "None" }
    if spec.sessionAffinity == "None" {
      spec.rest["sessionAffinityConfig"] = nil
    } else if spec.rest["sessionAffinityConfig"]?["clientIP"]?["timeoutSeconds"] == nil {
      spec.rest["sessionAffinityConfig"] = ["clientIP": ["timeoutSeconds": 10800]]
    }
    if spec.type.isEmpty { spec.type = "ClusterIP" }
    for index in spec.ports.indices {
      if spec.ports[index].protocol.isEmpty { spec.ports[index].protocol = "TCP" }
      if spec.ports[index].targetPort == nil || spec.ports[index].targetPort == .int(0)
        || spec.ports[index].targetPort == .string("")
      {
        spec.ports[index].targetPort = .int(Int(spec.ports[index].port))
      }
    }
    if ["NodePort", "LoadBalancer"].contains(spec.type), spec.externalTrafficPolicy.isEmpty {
      spec.externalTrafficPolicy = "Cluster"
    }
    if spec.internalTrafficPolicy == nil, spec.type != "ExternalName" {
      spec.internalTrafficPolicy = "Cluster"
    }
    if spec.type == "LoadBalancer", spec.allocateLoadBalancerNodePorts == nil {
      spec.allocateLoadBalancerNodePorts = true
    }
  }
}

/// The desired state of a Service.
public struct ServiceSpec: Modeled {
  public var ports: [ServicePort] = []
  public var selector = StringMap()
  public var clusterIP = ""
  public var clusterIPs: [String] = []
  public var type = ""
  public var externalIPs: [String] = []
  public var sessionAffinity = ""
  public var externalName = ""
  public var externalTrafficPolicy = ""
  public var internalTrafficPolicy: String?
  public var ipFamilies: [String] = []
  public var ipFamilyPolicy: String?
  public var allocateLoadBalancerNodePorts: Bool?
  public var publishNotReadyAddresses = false
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ServiceSpec>("ServiceSpec") {
    $0.field("ports", \.ports, merging: .byKey(["port", "protocol"]))
    $0.field("selector", \.selector)
    $0.field("clusterIP", \.clusterIP)
    $0.field("clusterIPs", \.clusterIPs)
    $0.field(
      "type", \.type, values: ["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"],
      default: "ClusterIP")
    $0.field("externalIPs", \.externalIPs)
    $0.field("sessionAffinity", \.sessionAffinity, values: ["ClientIP", "None"], default: "None")
    $0.kept("loadBalancerIP", .string)
    $0.kept("loadBalancerSourceRanges", .list(.string))
    $0.field("externalName", \.externalName)
    $0.field("externalTrafficPolicy", \.externalTrafficPolicy)
    $0.kept("healthCheckNodePort", .int32)
    $0.field("publishNotReadyAddresses", \.publishNotReadyAddresses)
    $0.kept(
      "sessionAffinityConfig",
      .inline(
        "SessionAffinityConfig",
        [
          FieldShape("clientIP", .inline("ClientIPConfig", [FieldShape("timeoutSeconds", .int32)]))
        ]))
    $0.field("ipFamilies", \.ipFamilies)
    $0.field("ipFamilyPolicy", \.ipFamilyPolicy)
    $0.field("allocateLoadBalancerNodePorts", \.allocateLoadBalancerNodePorts)
    $0.kept("loadBalancerClass", .string)
    $0.field("internalTrafficPolicy", \.internalTrafficPolicy)
    $0.kept("trafficDistribution", .string)
  }
}

/// A port of a Service, and the target port to which it forwards.
public struct ServicePort: Modeled {
  public var name = ""
  public var `protocol` = ""
  public var appProtocol: String?
  public var port: Int32 = 0
  public var targetPort: IntOrString?
  public var nodePort: Int32 = 0
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ServicePort>("ServicePort") {
    $0.field("name", \.name)
    $0.field("protocol", \.protocol, values: ["TCP", "UDP", "SCTP"], default: "TCP")
    $0.field("appProtocol", \.appProtocol)
    $0.field("port", \.port, always: true, required: true)
    $0.field("targetPort", \.targetPort, always: true)
    $0.field("nodePort", \.nodePort)
  }
}

/// The observed state of a Service.
public struct ServiceStatus: Modeled {
  public var loadBalancer: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ServiceStatus>("ServiceStatus") {
    $0.field("loadBalancer", \.loadBalancer, as: .known("LoadBalancerStatus"), always: true)
    $0.kept("conditions", .list(.known("Condition")), merging: .byKey(["type"]))
  }
}
