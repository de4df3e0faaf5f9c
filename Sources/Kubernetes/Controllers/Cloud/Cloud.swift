import ClusterAPI
import Messages
import Resources
import Simulation

import struct Wire.IPv4Address

/// A cloud provider's resources. They outlive the controllers that created them.
package struct Cloud: Sendable {
  /// A passthrough (layer 4) load balancer for a Service.
  package struct LoadBalancer: Hashable, Sendable {
    package struct Port: Hashable, Sendable {
      package let transport: String
      package let port: Int32
      package let nodePort: Int32
    }

    package let service: ObjectKey
    let uid: String
    package let isInternal: Bool
    let requested: Instant
    /// Nil while the provider is still provisioning it.
    package internal(set) var address: String?
    package internal(set) var settings: Settings?
    /// The backends, whether or not they pass the health check.
    package internal(set) var nodes: [String] = []
  }

  /// The parts of a Service that configure its load balancer.
  package struct Settings: Hashable, Sendable {
    package static let sourceRangesAnnotation: String =
      "service.beta.kubernetes.io/load-balancer-source-ranges"

    package let ports: [LoadBalancer.Port]
    /// Empty if every client is allowed.
    package let sourceRanges: [String]
    /// True when only nodes with a ready endpoint pass the health check.
    package let isLocal: Bool

    init(_ service: Object<Service>) {
      let spec = service.spec
      ports = spec.ports.map {
        LoadBalancer.Port(transport: $0.protocol, port: $0.port, nodePort: $0.nodePort)
      }
      var ranges = (spec.rest["loadBalancerSourceRanges"]?.array ?? []).compactMap { $0.string }
      // The field takes precedence over the annotation.
      if ranges.isEmpty, let list = service.metadata.annotations[Self.sourceRangesAnnotation] {
        ranges = list.split(separator: ",").map(String.init)
      }
      sourceRanges = ranges.map { $0.filter { $0 != " " } }.filter { !$0.isEmpty }
      isLocal = spec.externalTrafficPolicy == "Local"
    }
  }

  /// An HTTP (layer 7) load balancer for an Ingress on GKE.
  package struct HTTPLoadBalancer: Sendable {
    /// The last version of the Ingress whose backends all existed.
    package internal(set) var ingress: Object<Ingress>
    let requested: Instant
    /// Nil while the provider is still provisioning it.
    package internal(set) var address: String?
  }

  /// The Google Cloud project of a GKE cluster.
  package static let project: String = "my-project"

  package let isGKE: Bool
  /// The names of the virtual machines.
  package var instances: [String] = []
  /// The pod range that the cloud's network routes to each node.
  package internal(set) var routes: [String: String] = [:]
  package internal(set) var loadBalancers: [LoadBalancer] = []
  package internal(set) var httpLoadBalancers: [HTTPLoadBalancer] = []
  private var externalCount: UInt32 = 0
  private var internalCount: UInt32 = 0

  static let addressLimit = Limit(200, "addresses", "个地址")

  package init(isGKE: Bool) { self.isGKE = isGKE }

  /// Returns the next unused address, or nil if the pool is exhausted. External addresses
  /// come from TEST-NET-3 (RFC 5737), and internal ones from the end of GKE's default subnet,
  /// 10.128.0.0/20.
  mutating func allocateAddress(isInternal: Bool) -> String? {
    let used = Set(loadBalancers.compactMap(\.address) + httpLoadBalancers.compactMap(\.address))
    let size = UInt32(Self.addressLimit.count)
    for _ in 0..<size {
      if isInternal { internalCount += 1 } else { externalCount += 1 }
      // The pools start at 10.128.15.9 and 203.0.113.9.
      let bits: UInt32 =
        isInternal ? 0x0A80_0F09 + internalCount % size : 0xCB00_7109 + externalCount % size
      let address = IPv4Address(bits).description
      if !used.contains(address) { return address }
    }
    return nil
  }
}
