import Wire

/// One port of a Service as kube-proxy holds it (Kubernetes' pkg/proxy/serviceport.go).
package struct ProxyPort: Hashable, Sendable {
  /// `NAMESPACE/SERVICE:PORT`, as the comments of the rules say it.
  package let name: String
  /// Sixteen letters that end the names of its chains.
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
  /// For how long a client stays with its endpoint; nil without session affinity.
  package var affinitySeconds: Int?
  package var staysInside = false
  package var staysOutside = false
  /// In the order of their texts.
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
  var isOpen: Bool {
    nodePort != 0 || !balancerAddresses.isEmpty || !externalAddresses.isEmpty
  }
  /// Short cuts from inside use all endpoints, even where outside traffic stays on its node.
  var usesAllEndpoints: Bool { !staysInside || isOpen }
  var usesOwnEndpoints: Bool { staysInside || staysOutside && isOpen }
  /// True when the port's rules differ between nodes.
  var differsByNode: Bool {
    usesOwnEndpoints || !sourceRanges.isEmpty || endpoints.contains { !$0.zones.isEmpty }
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
  /// The zones that it is meant for; none without hints.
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
  /// The range by which it tells the cluster's own clients from others (`--cluster-cidr`).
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
