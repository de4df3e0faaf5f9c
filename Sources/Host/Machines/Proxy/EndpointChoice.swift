/// The endpoints that a node's rules use for a port (`CategorizeEndpoints` in
/// pkg/proxy/topology.go).
struct EndpointChoice {
  /// The endpoints for the Cluster traffic policy.
  var clusterEndpoints: [ProxyEndpoint] = []
  /// The endpoints on this node, for the Local traffic policy.
  var localEndpoints: [ProxyEndpoint] = []
  /// The endpoints that any rule leads to.
  var reachable: [ProxyEndpoint] = []
  /// True when the port has a usable endpoint anywhere in the cluster.
  var hasEndpoints = false

  init(_ port: ProxyPort, on node: ProxyNode) {
    var usesZones = false
    if port.usesAllEndpoints {
      usesZones = Self.hasHints(port.endpoints, for: node.zone)
      clusterEndpoints = port.endpoints.filter {
        $0.isReady && (!usesZones || $0.zones.contains(node.zone))
      }
      // Without a ready endpoint, fall back to terminating endpoints that still serve.
      if clusterEndpoints.isEmpty {
        clusterEndpoints = port.endpoints.filter { $0.isServing && $0.isTerminating }
      }
      hasEndpoints = !clusterEndpoints.isEmpty
    }
    guard port.usesLocalEndpoints else {
      reachable = clusterEndpoints
      return
    }
    let terminating = port.endpoints.filter { !$0.isReady && $0.isServing && $0.isTerminating }
    hasEndpoints = hasEndpoints || !terminating.isEmpty || port.endpoints.contains(where: \.isReady)
    localEndpoints = port.endpoints.filter { $0.node == node.name && $0.isReady }
    if localEndpoints.isEmpty { localEndpoints = terminating.filter { $0.node == node.name } }
    reachable = port.endpoints.filter {
      clusterEndpoints.contains($0) || localEndpoints.contains($0)
    }
  }

  /// True if topology hints apply: every ready endpoint has one, and at least one names this zone.
  private static func hasHints(_ endpoints: [ProxyEndpoint], for zone: String) -> Bool {
    let ready = endpoints.filter(\.isReady)
    return !zone.isEmpty && ready.allSatisfy { !$0.zones.isEmpty }
      && ready.contains { $0.zones.contains(zone) }
  }
}
