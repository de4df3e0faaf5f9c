import Wire

/// One port of a Service as kube-proxy holds it (Kubernetes' pkg/proxy/serviceport.go).
package struct ProxyPort: Hashable, Sendable {
  /// `NAMESPACE/SERVICE:PORT`, as it appears in the rules' comments.
  package let name: String
  /// The 16-character hash at the end of the port's chain names.
  package let identifier: String
  package let kind: UInt8
  package let address: IPv4Address
  package let port: UInt16
  package var nodePort: UInt16 = 0
  package var externalAddresses: [IPv4Address] = []
  /// The Service's load balancer addresses, for balancers whose packets arrive with that address.
  package var balancerAddresses: [IPv4Address] = []
  package var sourceRanges: [CIDR] = []
  package var healthCheckPort: UInt16 = 0
  /// The session affinity timeout; nil without session affinity.
  package var affinitySeconds: Int?
  /// True for `internalTrafficPolicy: Local`.
  package var isInternalPolicyLocal = false
  /// True for `externalTrafficPolicy: Local`.
  package var isExternalPolicyLocal = false
  /// Sorted by `text`.
  package var endpoints: [ProxyEndpoint] = []

  package init(
    name: String, identifier: String, kind: UInt8, address: IPv4Address, port: UInt16
  ) {
    self.name = name
    self.identifier = identifier
    self.kind = kind
    self.address = address
    self.port = port
  }

  /// True when the port is exposed outside the cluster.
  var isExternallyAccessible: Bool {
    nodePort != 0 || !balancerAddresses.isEmpty || !externalAddresses.isEmpty
  }
  /// True if the port needs a chain with all endpoints. An exposed port always does, because pods
  /// that use its external address bypass the external traffic policy.
  var usesAllEndpoints: Bool { !isInternalPolicyLocal || isExternallyAccessible }
  /// True if the port needs a chain with only this node's endpoints.
  var usesLocalEndpoints: Bool {
    isInternalPolicyLocal || isExternalPolicyLocal && isExternallyAccessible
  }
  /// True when the port's rules differ between nodes.
  var differsByNode: Bool {
    usesLocalEndpoints || !sourceRanges.isEmpty || endpoints.contains { !$0.zones.isEmpty }
  }
}

/// An address behind a Service's port.
package struct ProxyEndpoint: Hashable, Sendable {
  package let address: IPv4Address
  package let port: UInt16
  package let identifier: String
  package var node = ""
  package var isReady = true
  package var isServing = true
  package var isTerminating = false
  /// The zones in its topology hints, if any.
  package var zones: [String] = []

  package init(address: IPv4Address, port: UInt16, identifier: String) {
    self.address = address
    self.port = port
    self.identifier = identifier
  }

  package var text: String { "\(address):\(port)" }
}

/// The node that a kube-proxy runs on, and that kube-proxy's settings.
package struct ProxyNode: Hashable, Sendable {
  package var name: String
  package var zone = ""
  package var address: IPv4Address
  /// The pod range, which distinguishes traffic from inside the cluster (`--cluster-cidr`).
  package var clusterRange: CIDR
  package var masqueradesAll = false
  /// True when iptables can choose source ports at random, as every current version can.
  package var isFullyRandom = true

  package init(name: String, address: IPv4Address, clusterRange: CIDR) {
    self.name = name
    self.address = address
    self.clusterRange = clusterRange
  }
}
