import Messages
import Simulation
import Tree

import struct Wire.CIDR

/// Controls the traffic to and from the pods that it selects.
public struct NetworkPolicy: Kind {
  public var spec = NetworkPolicySpec()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "networking.k8s.io", "v1", "NetworkPolicy", plural: "networkpolicies", short: ["netpol"])

  public static let schema = Schema<NetworkPolicy>(
    "NetworkPolicy",
    Text(
      "Controls the traffic to and from the selected pods. Policies are additive, and the network plugin must support them.",
      "控制所选 Pod 的入站和出站流量。多个策略的效果取并集，且需要网络插件支持。")
  ) {
    $0.field("spec", \.spec, always: true)
  }

  public static let columns: [Column<NetworkPolicy>] = [
    .name, Column("Pod-Selector") { policy, _ in policy.spec.podSelector.text.orNone }, .age,
  ]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.policyTypes.isEmpty {
      spec.policyTypes = spec.egress.isEmpty ? ["Ingress"] : ["Ingress", "Egress"]
    }
    for index in spec.ingress.indices { NetworkPolicyPort.setDefaults(&spec.ingress[index].ports) }
    for index in spec.egress.indices { NetworkPolicyPort.setDefaults(&spec.egress[index].ports) }
  }

  public func specDiffers(from old: NetworkPolicy) -> Bool { spec != old.spec }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    spec.podSelector.validate(at: "spec.podSelector", &errors)
    for (index, rule) in spec.ingress.enumerated() {
      Self.validate(rule.ports, rule.from, "from", at: "spec.ingress[\(index)]", &errors)
    }
    for (index, rule) in spec.egress.enumerated() {
      Self.validate(rule.ports, rule.to, "to", at: "spec.egress[\(index)]", &errors)
    }
    if spec.policyTypes.count > 2 {
      let list = spec.policyTypes.map(quoted).joined(separator: ", ")
      return errors.invalid(
        "spec.policyTypes", "[]networking.PolicyType{\(list)}",
        "may not specify more than two policyTypes")
    }
    for (index, type) in spec.policyTypes.enumerated() where !["Ingress", "Egress"].contains(type) {
      errors.unsupported("spec.policyTypes[\(index)]", type, ["Ingress", "Egress"])
    }
  }

  private static func validate(
    _ ports: [NetworkPolicyPort], _ peers: [NetworkPolicyPeer], _ name: String, at path: String,
    _ errors: inout FieldErrors
  ) {
    for (index, port) in ports.enumerated() {
      port.validate(at: "\(path).ports[\(index)]", &errors)
    }
    for (index, peer) in peers.enumerated() {
      peer.validate(at: "\(path).\(name)[\(index)]", &errors)
    }
  }
}

/// The desired state of a network policy.
public struct NetworkPolicySpec: Modeled {
  public var podSelector = LabelSelector()
  public var ingress: [IngressPolicyRule] = []
  public var egress: [EgressPolicyRule] = []
  public var policyTypes: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NetworkPolicySpec>("NetworkPolicySpec") {
    $0.field("podSelector", \.podSelector, always: true, required: true)
    $0.field("ingress", \.ingress)
    $0.field("egress", \.egress)
    $0.field("policyTypes", \.policyTypes)
  }
}

/// An ingress rule: the allowed sources and ports.
public struct IngressPolicyRule: Modeled {
  public var ports: [NetworkPolicyPort] = []
  public var from: [NetworkPolicyPeer] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IngressPolicyRule>("NetworkPolicyIngressRule") {
    $0.field("ports", \.ports)
    $0.field("from", \.from)
  }
}

/// An egress rule: the allowed destinations and ports.
public struct EgressPolicyRule: Modeled {
  public var ports: [NetworkPolicyPort] = []
  public var to: [NetworkPolicyPeer] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EgressPolicyRule>("NetworkPolicyEgressRule") {
    $0.field("ports", \.ports)
    $0.field("to", \.to)
  }
}

/// A port, or a range of ports, that a rule is about.
public struct NetworkPolicyPort: Modeled {
  public var `protocol`: String?
  public var port: IntOrString?
  public var endPort: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NetworkPolicyPort>("NetworkPolicyPort") {
    $0.field("protocol", \.protocol, values: ["TCP", "UDP", "SCTP"], default: "TCP")
    $0.field("port", \.port)
    $0.field("endPort", \.endPort)
  }

  static func setDefaults(_ ports: inout [NetworkPolicyPort]) {
    for index in ports.indices where ports[index].protocol == nil { ports[index].protocol = "TCP" }
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    errors.checkOneOf(self.protocol, path + ".protocol", "TCP", "UDP", "SCTP")
    switch port {
    case .int(let number)?:
      errors.checkPort(Int64(number), path + ".port")
      if let endPort {
        if endPort < number {
          errors.invalid(
            path + ".endPort", Int64(endPort), "must be greater than or equal to `port`")
        }
        errors.checkPort(Int64(endPort), path + ".endPort")
      }
    case .string(let name)?:
      if let endPort {
        errors.invalid(
          path + ".endPort", Int64(endPort), "may not be specified when `port` is non-numeric")
      }
      errors.check(name, path + ".port", with: NameRules.portName)
    case nil:
      if let endPort {
        errors.invalid(
          path + ".endPort", Int64(endPort), "may not be specified when `port` is not specified")
      }
    }
  }
}

/// The source or destination in a rule: pods, namespaces, or an IP block.
public struct NetworkPolicyPeer: Modeled {
  public var podSelector: LabelSelector?
  public var namespaceSelector: LabelSelector?
  public var ipBlock: IPBlock?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<NetworkPolicyPeer>("NetworkPolicyPeer") {
    $0.field("podSelector", \.podSelector)
    $0.field("namespaceSelector", \.namespaceSelector)
    $0.field("ipBlock", \.ipBlock)
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    podSelector?.validate(at: path + ".podSelector", &errors)
    namespaceSelector?.validate(at: path + ".namespaceSelector", &errors)
    ipBlock?.validate(at: path + ".ipBlock", &errors)
    if podSelector == nil, namespaceSelector == nil, ipBlock == nil {
      errors.required(path, "must specify a peer")
    } else if ipBlock != nil, podSelector != nil || namespaceSelector != nil {
      errors.forbidden(path, "may not specify both ipBlock and another peer")
    }
  }
}

/// A CIDR range, minus the ranges in `except`.
public struct IPBlock: Modeled {
  public var cidr = ""
  public var except: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<IPBlock>("IPBlock") {
    $0.field("cidr", \.cidr, always: true, required: true)
    $0.field("except", \.except)
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    if cidr.isEmpty { return errors.required(path + ".cidr") }
    // IPv6 ranges are not validated.
    if cidr.contains(":") { return }
    let invalidCIDR = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"
    guard cidr.contains("/"), let range = CIDR(parsing: cidr) else {
      return errors.invalid(path + ".cidr", string: cidr, invalidCIDR)
    }
    for (index, exception) in except.enumerated() {
      let exceptionPath = "\(path).except[\(index)]"
      guard exception.contains("/"), let part = CIDR(parsing: exception) else {
        errors.invalid(exceptionPath, string: exception, invalidCIDR)
        continue
      }
      if part.length == range.length || !range.contains(part) {
        errors.invalid(exceptionPath, string: exception, "must be a strict subset of `cidr`")
      }
    }
  }
}
