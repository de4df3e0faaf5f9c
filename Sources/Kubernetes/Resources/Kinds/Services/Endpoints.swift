import Messages
import Simulation
import Tree

/// A Service's backend addresses, in the form that EndpointSlices supersede (deprecated since
/// 1.33).
public struct Endpoints: Kind {
  public var subsets: [EndpointSubset] = []
  public var rest = Fields()
  public init() {}

  public static let resource = Resource("", "v1", "Endpoints", plural: "endpoints", short: ["ep"])
  public static let schema = Schema<Endpoints>(
    "Endpoints",
    Text(
      "The backend addresses of the Service with the same name. EndpointSlices supersede it.",
      "同名 Service 的后端地址。EndpointSlice 是其替代方案。")
  ) {
    $0.field("subsets", \.subsets)
  }
  public mutating func setDefaults(_ metadata: inout Metadata) {
    for subset in subsets.indices {
      for port in subsets[subset].ports.indices where subsets[subset].ports[port].protocol.isEmpty {
        subsets[subset].ports[port].protocol = "TCP"
      }
    }
  }

  /// Validates manually specified addresses. Pod addresses are exempt, because some worlds put
  /// nodes on loopback addresses.
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (subsetIndex, subset) in subsets.enumerated() {
      for (index, address) in subset.addresses.enumerated() where address.targetRef == nil {
        let field = "subsets[\(subsetIndex)].addresses[\(index)].ip"
        if !HostRules.isAddress(address.ip) {
          errors.invalid(
            field, string: address.ip,
            "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
          errors.invalid(field, string: address.ip, "must be a valid IP address")
        }
        errors.checkRoutable(address.ip, field)
      }
      if subset.addresses.isEmpty, subset.notReadyAddresses.isEmpty {
        errors.required(
          "subsets[\(subsetIndex)]", "must specify `addresses` or `notReadyAddresses`")
      }
      for (index, port) in subset.ports.enumerated() {
        let field = "subsets[\(subsetIndex)].ports[\(index)]"
        if port.name.isEmpty, subset.ports.count > 1 { errors.required(field + ".name") }
        errors.checkPort(Int64(port.port), field + ".port")
        errors.checkOneOf(port.protocol, field + ".protocol", "SCTP", "TCP", "UDP")
      }
    }
  }

  /// The same addresses as EndpointSlices: one for each list of ports and address family.
  public var slices: [EndpointSlice] {
    var slices: [EndpointSlice] = []
    for subset in subsets {
      var empty = EndpointSlice()
      empty.ports = subset.ports.map { port in
        var copy = SlicePort()
        copy.name = port.name
        copy.protocol = port.protocol
        copy.port = port.port
        copy.appProtocol = port.appProtocol
        return copy
      }
      let all: [EndpointAddress] = subset.addresses + subset.notReadyAddresses
      for (index, address) in all.prefix(1000).enumerated() {
        var endpoint = Endpoint()
        endpoint.addresses = [address.ip]
        endpoint.conditions.ready = index < subset.addresses.count
        endpoint.hostname = address.hostname.isEmpty ? nil : address.hostname
        endpoint.nodeName = address.nodeName
        endpoint.targetRef = address.targetRef
        empty.addressType = address.ip.contains(":") ? "IPv6" : "IPv4"
        let sliceIndex: Int? = slices.firstIndex {
          $0.ports == empty.ports && $0.addressType == empty.addressType
            && $0.endpoints.count < 1000
        }
        if sliceIndex == nil { slices.append(empty) }
        slices[sliceIndex ?? slices.count - 1].endpoints.append(endpoint)
      }
    }
    return slices
  }

  public static let columns: [Column<Endpoints>] = [
    .name, Column("Endpoints") { endpoints, _ in endpoints.body.text }, .age,
  ]

  /// At most three address and port pairs, as the table shows them.
  private var text: String {
    let all = subsets.flatMap { subset in
      subset.ports.isEmpty
        ? subset.addresses.map(\.ip)
        : subset.ports.flatMap { port in subset.addresses.map { "\($0.ip):\(port.port)" } }
    }
    guard !subsets.isEmpty else { return "<none>" }
    let shown = all.prefix(3).joined(separator: ",")
    return all.count > 3 ? shown + " + \(all.count - 3) more..." : shown
  }
}

/// Addresses that share their ports.
public struct EndpointSubset: Modeled {
  public var addresses: [EndpointAddress] = []
  public var notReadyAddresses: [EndpointAddress] = []
  public var ports: [EndpointPort] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EndpointSubset>("EndpointSubset") {
    $0.field("addresses", \.addresses)
    $0.field("notReadyAddresses", \.notReadyAddresses)
    $0.field("ports", \.ports)
  }
}

/// One address behind a Service.
public struct EndpointAddress: Modeled {
  public var ip = ""
  public var hostname = ""
  public var nodeName: String?
  public var targetRef: ObjectReference?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EndpointAddress>("EndpointAddress") {
    $0.field("ip", \.ip, always: true)
    $0.field("hostname", \.hostname)
    $0.field("nodeName", \.nodeName)
    $0.field("targetRef", \.targetRef)
  }
}

/// One port of endpoints.
public struct EndpointPort: Modeled {
  public var name = ""
  public var port: Int32 = 0
  public var `protocol` = ""
  public var appProtocol: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EndpointPort>("EndpointPort") {
    $0.field("name", \.name)
    $0.field("port", \.port, always: true)
    $0.field(
      "protocol", \.protocol, "The protocol of the port: TCP, UDP or SCTP. Defaults to TCP.",
      "端口的协议：TCP、UDP 或 SCTP。默认为 TCP。")
    $0.field("appProtocol", \.appProtocol)
  }
}

/// A reference to any object.
public struct ObjectReference: Modeled {
  public var kind = ""
  public var namespace = ""
  public var name = ""
  public var uid = ""
  public var apiVersion = ""
  public var resourceVersion = ""
  public var fieldPath = ""
  public var rest = Fields()
  public init() {}

  public init(_ object: any Record) { name(object) }

  /// Points this reference at the current version of an object.
  mutating func name(_ object: any Record) {
    let resource = object.resource
    kind = resource.kind
    namespace = object.namespace
    name = object.name
    uid = object.uid
    apiVersion = resource.apiVersion
    resourceVersion = object.metadata.resourceVersion
  }

  public static let schema = Schema<ObjectReference>("ObjectReference") {
    $0.field("kind", \.kind)
    $0.field("namespace", \.namespace)
    $0.field("name", \.name)
    $0.field("uid", \.uid)
    $0.field("apiVersion", \.apiVersion)
    $0.field("resourceVersion", \.resourceVersion)
    $0.field("fieldPath", \.fieldPath)
  }
}
