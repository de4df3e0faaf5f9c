// When a Service changes its type, clears the fields that no longer apply, unless the same request
// also changed them (`dropTypeDependentFields` in pkg/registry/core/service).
extension Service {
  public mutating func prepare(_ metadata: inout Metadata, old: Object<Service>?) {
    guard let old = old?.spec else { return }
    let ports = old.ports.map(\.nodePort)
    if old.hasNodePorts, !spec.hasNodePorts {
      if spec.ports.allSatisfy({ $0.nodePort == 0 || ports.contains($0.nodePort) }) {
        for index in spec.ports.indices { spec.ports[index].nodePort = 0 }
      }
      if spec.externalTrafficPolicy == old.externalTrafficPolicy { spec.externalTrafficPolicy = "" }
    }
    let keepsHealthCheckPort: Bool =
      spec.rest["healthCheckNodePort"] == old.rest["healthCheckNodePort"]
    if old.needsHealthCheck, !spec.needsHealthCheck, keepsHealthCheckPort {
      spec.rest["healthCheckNodePort"] = nil
    }
    guard spec.type != "LoadBalancer" else { return }
    if spec.allocateLoadBalancerNodePorts == old.allocateLoadBalancerNodePorts {
      spec.allocateLoadBalancerNodePorts = nil
    }
    if spec.rest["loadBalancerClass"] == old.rest["loadBalancerClass"] {
      spec.rest["loadBalancerClass"] = nil
    }
    status.loadBalancer = .emptyObject
  }
}

extension ServiceSpec {
  /// True when the Service's type has node ports.
  fileprivate var hasNodePorts: Bool { type == "NodePort" || type == "LoadBalancer" }
}
