import Messages
import Simulation
import Tree

/// A subset of a Service's endpoints. The controller puts at most 100 in each slice.
public struct EndpointSlice: Kind {
  public var addressType = ""
  public var endpoints: [Endpoint] = []
  public var ports: [SlicePort] = []
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "discovery.k8s.io", "v1", "EndpointSlice", plural: "endpointslices")

  public static let schema = Schema<EndpointSlice>(
    "EndpointSlice",
    Text(
      "A subset of the endpoints behind a Service. The kubernetes.io/service-name label names the Service.",
      "Service 后端端点的一个分片。所属的 Service 由 kubernetes.io/service-name 标签指明。")
  ) {
    $0.field(
      "addressType", \.addressType, always: true, required: true, values: ["IPv4", "IPv6", "FQDN"])
    $0.field("endpoints", \.endpoints, always: true, required: true)
    $0.field("ports", \.ports, always: true)
  }

  public static let serviceLabel = "kubernetes.io/service-name"
  public static let managerLabel = "endpointslice.kubernetes.io/managed-by"

  public static let columns: [Column<EndpointSlice>] = [
    .name,
    Column("AddressType") { slice, _ in slice.addressType },
    Column("Ports") { slice, _ in
      text(slice.ports.map { $0.port.map { String($0) } ?? "*" })
    },
    Column("Endpoints") { slice, _ in text(slice.endpoints.flatMap(\.addresses)) },
    .age,
  ]

  /// Formats up to three items and counts the rest, as `listWithMoreString` does.
  private static func text(_ items: [String]) -> String {
    let list = items.prefix(3).joined(separator: ",")
    if items.count > 3 { return "\(list) + \(items.count - 3) more..." }
    return list.isEmpty ? "<unset>" : list
  }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    for index in ports.indices {
      if ports[index].name == nil { ports[index].name = "" }
      if ports[index].protocol == nil { ports[index].protocol = "TCP" }
    }
  }

  public func specDiffers(from old: EndpointSlice) -> Bool { self != old }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if addressType.isEmpty {
      errors.required("addressType")
    } else if !["IPv4", "IPv6", "FQDN"].contains(addressType) {
      errors.unsupported("addressType", addressType, ["FQDN", "IPv4", "IPv6"])
    }
    if endpoints.count > 1000 { errors.tooMany("endpoints", endpoints.count, 1000) }
    for (index, endpoint) in endpoints.enumerated() where endpoint.addresses.isEmpty {
      errors.required("endpoints[\(index)].addresses", "must contain at least 1 address")
    }
    // As in Endpoints, the addresses of pods are exempt.
    for (index, endpoint) in endpoints.enumerated()
    where addressType == "IPv4" && endpoint.targetRef == nil {
      for (addressIndex, address) in endpoint.addresses.enumerated() {
        let path: String = "endpoints[\(index)].addresses[\(addressIndex)]"
        var generic = FieldErrors()
        generic.checkAddress(address, path)
        if !generic.isEmpty {
          errors.invalid(path, string: address, "must be a valid IPv4 address")
        }
        errors.checkRoutable(address, path)
      }
    }
  }

  public func validateUpdate(
    from old: EndpointSlice, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    if addressType != old.addressType {
      errors.invalid("addressType", string: addressType, "field is immutable")
    }
  }
}

/// One address behind a Service and its state.
public struct Endpoint: Modeled {
  public var addresses: [String] = []
  public var conditions = EndpointConditions()
  public var hostname: String?
  public var targetRef: ObjectReference?
  public var nodeName: String?
  public var zone: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<Endpoint>("Endpoint") {
    $0.field("addresses", \.addresses, always: true, required: true)
    $0.field("conditions", \.conditions, always: true)
    $0.field("hostname", \.hostname)
    $0.field("targetRef", \.targetRef)
    $0.kept("deprecatedTopology", .map(.string))
    $0.field("nodeName", \.nodeName)
    $0.field("zone", \.zone)
    $0.kept("hints", .known("EndpointHints"))
  }
}

/// The conditions that say whether an endpoint takes requests.
public struct EndpointConditions: Modeled {
  public var ready: Bool?
  public var serving: Bool?
  public var terminating: Bool?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EndpointConditions>("EndpointConditions") {
    $0.field("ready", \.ready)
    $0.field("serving", \.serving)
    $0.field("terminating", \.terminating)
  }
}

/// A port that all endpoints of a slice expose.
public struct SlicePort: Modeled {
  public var name: String?
  public var `protocol`: String?
  public var port: Int32?
  public var appProtocol: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<SlicePort>("EndpointPort") {
    $0.field("name", \.name)
    $0.field("protocol", \.protocol, default: "TCP")
    $0.field("port", \.port)
    $0.field("appProtocol", \.appProtocol)
  }
}
