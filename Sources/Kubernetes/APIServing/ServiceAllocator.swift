import ClusterAPI
import Resources
import Simulation
import Tree

import struct Wire.CIDR
import struct Wire.IPv4Address

/// Allocates and releases the cluster IPs and node ports of Services.
package struct ServiceAllocator: Sendable {
  /// The network address of the Service CIDR.
  private let base: UInt32
  private let size: Int
  private let range: String
  private var addresses = Set<UInt32>()
  private var ports = Set<Int32>()
  /// `--service-node-port-range`.
  package var nodePorts = Self.defaultNodePorts
  package static let defaultNodePorts: ClosedRange<Int32> = 30000...32767
  private var random = Random(seed: 0x5EED)

  package init(range: String) {
    self.range = range
    let cidr = CIDR(parsing: range) ?? CIDR(IPv4Address(10, 96, 0, 0), 12)
    base = cidr.host(0).bits
    size = 1 << (32 - cidr.length)
  }

  /// The address of the API server's own Service: the first of the range.
  package var serverAddress: String { IPv4Address(base &+ 1).description }
  /// The cluster DNS address: kubeadm reserves the tenth address of the range for CoreDNS
  /// (`GetDNSIP`).
  package var nameServer: String { IPv4Address(base &+ 10).description }

  /// An update that leaves out the cluster IP or node ports keeps the allocated ones.
  static func keepingAllocations(_ record: any Record, old: any Record) -> any Record {
    guard record.resource === Service.resource, let service = record as? Object<Service>,
      let old = old as? Object<Service>
    else { return record }
    var body = service.body
    body.spec.inherit(from: old.spec)
    return Object(service.metadata, body)
  }

  /// The Service with its missing addresses and ports allocated; throws when a requested one is not available.
  package mutating func allocate(
    for record: any Record, old: (any Record)?, release: Release = .defaultRelease
  ) throws(Status)
    -> any Record
  {
    guard let service = record as? Object<Service> else { return record }
    var body = service.body
    let before = (old as? Object<Service>)?.body

    if body.spec.type != "ExternalName" {
      var errors = FieldErrors(showsJSON: release.has(.invalidValuesAsJSON))
      body.spec.assignFamilies(&errors)
      guard errors.isEmpty else { throw .invalid(Service.resource, service.name, errors) }
      try allocateAddress(&body, before, service.name, release)
    }
    try allocatePorts(&body, before, service.name)
    return Object(service.metadata, body)
  }

  private mutating func allocateAddress(
    _ body: inout Service, _ before: Service?, _ name: String, _ release: Release
  ) throws(Status) {
    if body.spec.clusterIP.isEmpty, let first = body.spec.clusterIPs.first {
      body.spec.clusterIP = first
    }
    if body.spec.clusterIP == before?.spec.clusterIP, !body.spec.clusterIP.isEmpty {
      body.spec.clusterIPs = [body.spec.clusterIP]
      return
    }
    if body.spec.clusterIP == "None" {
      body.spec.clusterIPs = ["None"]
      return
    }
    if body.spec.clusterIP.isEmpty {
      body.spec.clusterIP = IPv4Address(try freeAddress()).description
    } else {
      try checkAddress(body.spec.clusterIP, name, release)
    }
    if let number = IPv4Address(parsing: body.spec.clusterIP, as: .strict)?.bits {
      addresses.insert(number)
    }
    body.spec.clusterIPs = [body.spec.clusterIP]
  }

  /// Throws unless a requested cluster IP is valid, in range and free.
  private func checkAddress(_ address: String, _ name: String, _ release: Release) throws(Status) {
    var errors = FieldErrors(showsJSON: release.has(.invalidValuesAsJSON))
    let value = "[]string{\(quoted(address))}"
    guard let number = IPv4Address(parsing: address, as: .strict)?.bits else {
      errors.invalid(
        "spec.clusterIPs[0]", string: address,
        "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
      throw .invalid(Service.resource, name, errors)
    }
    if number < base || number - base >= UInt32(size) {
      let reason: String =
        release.has(.serviceCIDRs)
        ? "the provided network does not match the current range"
        : "the provided IP (\(address)) is not in the valid range. The range of valid IPs is \(range)"
      errors.invalid("spec.clusterIPs", value, "failed to allocate IP \(address): \(reason)")
      throw .invalid(Service.resource, name, errors)
    }
    if addresses.contains(number) {
      errors.invalid(
        "spec.clusterIPs", value,
        "failed to allocate IP \(address): provided IP is already allocated")
      throw .invalid(Service.resource, name, errors)
    }
  }

  private mutating func freeAddress() throws(Status) -> UInt32 {
    for _ in 0..<Self.tries {
      let candidate = base + 1 + UInt32(random.below(size - 2))
      if !addresses.contains(candidate) { return candidate }
    }
    let last = base + UInt32(size - 2)
    guard let free = (base + 1...last).first(where: { !addresses.contains($0) }) else {
      throw Self.full("serviceIP")
    }
    return free
  }

  private mutating func freePort() throws(Status) -> Int32 {
    for _ in 0..<Self.tries {
      let candidate = nodePorts.lowerBound + Int32(random.below(nodePorts.count))
      if !ports.contains(candidate) { return candidate }
    }
    guard let free = nodePorts.first(where: { !ports.contains($0) }) else {
      throw Self.full("nodePort")
    }
    return free
  }

  /// The number of random tries before the range is searched in order.
  private static let tries = 64

  private static func full(_ what: String) -> Status {
    Status(
      500, "InternalError",
      "Internal error occurred: failed to allocate a \(what): range is full")
  }

  private mutating func allocatePorts(
    _ body: inout Service, _ before: Service?, _ name: String
  ) throws(Status) {
    let needsPorts =
      body.spec.type == "NodePort"
      || body.spec.type == "LoadBalancer" && body.spec.allocateLoadBalancerNodePorts != false
    let kept = before?.spec.ports.map(\.nodePort).filter { $0 != 0 } ?? []
    for index in body.spec.ports.indices {
      var port = body.spec.ports[index].nodePort
      if !needsPorts {
        body.spec.ports[index].nodePort = 0
        continue
      }
      if port == 0 {
        port = try freePort()
      } else if !kept.contains(port),
        // The TCP and UDP entries of one port may share a node port.
        !body.spec.ports[..<index].contains(where: {
          $0.nodePort == port && $0.port == body.spec.ports[index].port
        })
      {
        try checkNodePort(port, index, name)
      }
      ports.insert(port)
      body.spec.ports[index].nodePort = port
    }
    for port in kept where !body.spec.ports.contains(where: { $0.nodePort == port }) {
      ports.remove(port)
    }
    try allocateHealthCheck(&body, before)
  }

  /// Allocates or releases `healthCheckNodePort`, which a load balancer with
  /// `externalTrafficPolicy: Local` needs.
  private mutating func allocateHealthCheck(
    _ body: inout Service, _ before: Service?
  ) throws(Status) {
    let old = before?.spec.healthCheckPort.map(Int32.init)
    guard body.spec.needsHealthCheck else {
      if let old { ports.remove(old) }
      body.spec.rest["healthCheckNodePort"] = nil
      return
    }
    var port = body.spec.healthCheckPort.map(Int32.init) ?? old ?? 0
    if port == 0 { port = try freePort() }
    ports.insert(port)
    body.spec.rest["healthCheckNodePort"] = .int(Int64(port))
  }

  private func checkNodePort(_ port: Int32, _ index: Int, _ name: String) throws(Status) {
    var errors = FieldErrors()
    if !nodePorts.contains(port) {
      errors.invalid(
        "spec.ports[\(index)].nodePort", Int64(port),
        "provided port is not in the valid range. The range of valid ports is \(nodePorts.lowerBound)-\(nodePorts.upperBound)"
      )
    } else if ports.contains(port) {
      errors.invalid(
        "spec.ports[\(index)].nodePort", Int64(port), "provided port is already allocated")
      errors.note(.allocatedNodePort(Int(port)))
    } else {
      return
    }
    throw .invalid(Service.resource, name, errors)
  }

  /// Restores the addresses and ports of an earlier copy. The random sequence does not rewind.
  mutating func rollBack(to earlier: ServiceAllocator) {
    addresses = earlier.addresses
    ports = earlier.ports
  }

  /// Releases a Service's cluster IP and node ports. Other objects are ignored.
  package mutating func release(_ record: any Record) {
    guard let service = record as? Object<Service> else { return }
    if let number = IPv4Address(parsing: service.spec.clusterIP, as: .strict)?.bits {
      addresses.remove(number)
    }
    for port in service.spec.ports { ports.remove(port.nodePort) }
    if let port = service.spec.healthCheckPort { ports.remove(Int32(port)) }
  }
}

extension ServiceSpec {
  /// Sets the IP families, and refuses those that an IPv4 cluster cannot serve (`initIPFamilies`).
  fileprivate mutating func assignFamilies(_ errors: inout FieldErrors) {
    // Nothing is allocated for a headless Service without a selector, so it may have any family.
    let allowsAnyFamily: Bool = clusterIP == "None" && selector.isEmpty
    let policy: String = ipFamilyPolicy ?? (allowsAnyFamily ? "RequireDualStack" : "SingleStack")
    ipFamilyPolicy = policy
    if policy == "SingleStack", ipFamilies.count > 1 {
      return errors.invalid(
        "spec.ipFamilyPolicy", string: policy,
        "must be 'RequireDualStack' or 'PreferDualStack' when multiple IP families are specified")
    }
    if ipFamilies.isEmpty { ipFamilies = ["IPv4"] }
    if allowsAnyFamily {
      if policy != "SingleStack" {
        ipFamilies += ["IPv4", "IPv6"].filter { !ipFamilies.contains($0) }
      }
      return
    }
    if clusterIP.contains(":") {
      errors.invalid(
        "spec.clusterIPs[0]", "[]string{\(quoted(clusterIP))}",
        "IPv6 is not configured on this cluster")
    }
    if policy == "RequireDualStack" {
      errors.invalid(
        "spec.ipFamilyPolicy", string: policy,
        "this cluster is not configured for dual-stack services")
    }
    if let index = ipFamilies.firstIndex(of: "IPv6") {
      errors.invalid("spec.ipFamilies[\(index)]", string: "IPv6", "not configured on this cluster")
    }
  }

  /// Keeps the old spec's allocated values when an update omits them.
  fileprivate mutating func inherit(from old: ServiceSpec) {
    guard type != "ExternalName" else { return }
    if clusterIP.isEmpty { clusterIP = old.clusterIP }
    if clusterIPs.isEmpty, clusterIP == old.clusterIP { clusterIPs = old.clusterIPs }
    if type != "ClusterIP" {
      for index in ports.indices where ports[index].nodePort == 0 {
        ports[index].nodePort =
          old.ports.first { $0.port == ports[index].port && $0.protocol == ports[index].protocol }?
          .nodePort ?? 0
      }
    }
  }
}
