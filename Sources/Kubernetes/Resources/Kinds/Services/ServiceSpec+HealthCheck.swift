import Tree

extension ServiceSpec {
  /// The `healthCheckNodePort`, on which each node tells a load balancer whether it has local
  /// endpoints. Nil if the Service needs none.
  public var healthCheckPort: UInt16? {
    guard needsHealthCheck else { return nil }
    return rest["healthCheckNodePort"]?.int.flatMap { UInt16(exactly: $0) }
  }

  public var needsHealthCheck: Bool { type == "LoadBalancer" && externalTrafficPolicy == "Local" }
}
