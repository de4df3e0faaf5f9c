import Messages
import Simulation
import Tree

/// Routes external HTTP requests to Services by host and path.
public struct Ingress: SpecStatusKind {
  public var spec = IngressSpec()
  public var status = IngressStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "networking.k8s.io", "v1", "Ingress", plural: "ingresses", short: ["ing"], status: true)

  public static let schema = Schema<Ingress>(
    "Ingress",
    Text(
      "Routes external HTTP and HTTPS requests to Services by host and path. It requires an ingress controller.",
      "按域名和路径把外部 HTTP 和 HTTPS 请求路由到 Service。需要 Ingress 控制器才能生效。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let columns: [Column<Ingress>] = [
    .name,
    Column("Class") { ingress, _ in
      ingress.spec.ingressClassName ?? ingress.metadata.annotations["kubernetes.io/ingress.class"]
        ?? "<none>"
    },
    Column("Hosts") { ingress, _ in ingress.spec.hostsText },
    Column("Address") { ingress, _ in
      let entries = ingress.status.loadBalancer["ingress"]?.array ?? []
      return entries.compactMap { entry in
        let ip = entry["ip"]?.string ?? ""
        return ip.isEmpty ? entry["hostname"]?.string : ip
      }.joined(separator: ",")
    },
    Column("Ports") { ingress, _ in ingress.spec.tls.isEmpty ? "80" : "80, 443" },
    .age,
  ]
}

/// The desired state of an Ingress.
public struct IngressSpec: Modeled {
  public var ingressClassName: String?
  public var defaultBackend: IngressBackend?
  public var tls: [IngressTLS] = []
  public var rules: [IngressRule] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressSpec>("IngressSpec") {
    $0.field("ingressClassName", \.ingressClassName)
    $0.field("defaultBackend", \.defaultBackend)
    $0.field("tls", \.tls)
    $0.field("rules", \.rules)
  }

  /// The HOSTS column: at most three.
  fileprivate var hostsText: String {
    let hosts = rules.map(\.host).filter { !$0.isEmpty }
    if hosts.isEmpty { return "*" }
    let list = hosts.prefix(3).joined(separator: ",")
    let thirdHost: String? = hosts.dropFirst(2).first
    let hasMoreRules: Bool = rules.drop(while: { $0.host != thirdHost }).count > 1
    return hasMoreRules ? "\(list) + \(rules.count - 3) more..." : list
  }
}

/// Where a request goes: a port of a Service, or another object.
public struct IngressBackend: Modeled {
  public var service: IngressService?
  public var resource: Value = .null
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressBackend>("IngressBackend") {
    $0.field("service", \.service)
    $0.field("resource", \.resource, as: .known("TypedLocalObjectReference"))
  }
}

/// A Service and one of its ports.
public struct IngressService: Modeled {
  public var name = ""
  public var port = IngressPort()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressService>("IngressServiceBackend") {
    $0.field("name", \.name, always: true, required: true)
    $0.field("port", \.port, always: true)
  }
}

/// A port of a Service, by name or number.
public struct IngressPort: Modeled {
  public var name = ""
  public var number: Int32 = 0
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressPort>("ServiceBackendPort") {
    $0.field("name", \.name)
    $0.field("number", \.number)
  }
}

/// A certificate and the hosts that it is for.
public struct IngressTLS: Modeled {
  public var hosts: [String] = []
  public var secretName = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressTLS>("IngressTLS") {
    $0.field("hosts", \.hosts)
    $0.field("secretName", \.secretName)
  }
}

/// The routing rule for one host.
public struct IngressRule: Modeled {
  public var host = ""
  public var http: IngressPaths?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressRule>("IngressRule") {
    $0.field("host", \.host)
    $0.field("http", \.http)
  }
}

/// The HTTP paths of a rule.
public struct IngressPaths: Modeled {
  public var paths: [IngressPath] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressPaths>("HTTPIngressRuleValue") {
    $0.field("paths", \.paths, always: true, required: true)
  }
}

/// An HTTP path and its backend.
public struct IngressPath: Modeled {
  public var path = ""
  public var pathType: String?
  public var backend = IngressBackend()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressPath>("HTTPIngressPath") {
    $0.field("path", \.path)
    $0.field(
      "pathType", \.pathType, required: true, values: ["Exact", "Prefix", "ImplementationSpecific"])
    $0.field("backend", \.backend, always: true, required: true)
  }
}

/// The observed state of an Ingress.
public struct IngressStatus: Modeled {
  public var loadBalancer: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressStatus>("IngressStatus") {
    $0.field("loadBalancer", \.loadBalancer, as: .known("IngressLoadBalancerStatus"), always: true)
  }
}
