import Simulation

/// Of several API servers, schedulers and controller managers, one is active. When it fails, a standby takes over: the
/// load balancer sends requests to it, or the Lease of the failed instance expires.
enum ControlPlaneFailover {
  /// Fails over to a standby wherever the active instance cannot work.
  static func chooseActiveInstances(cause: EventID?, _ env: inout some ControlPlaneEnvironment) {
    let server: String? = env.controlPlane?.node
    for component in ControlPlane.singletons { chooseActiveInstance(component, cause: cause, &env) }
    if env.controlPlane?.node != server, !env.faults.cutOff.isEmpty { env.updateReach() }
  }

  private static func chooseActiveInstance(
    _ component: Component, cause: EventID?, _ env: inout some ControlPlaneEnvironment
  ) {
    guard let plane = env.controlPlane,
      let old = plane.parts.firstIndex(where: { $0.component == component }),
      !plane.isHealthy(plane.parts[old], env.faults)
    else { return }
    // Try the nodes in order, starting after the failed one.
    let order = plane.parts.indices.map { (old + $0) % plane.parts.count }
    guard
      let next = order.first(where: {
        plane.parts[$0].container == plane.parts[old].container
          && plane.isHealthy(plane.parts[$0], env.faults)
      })
    else { return }
    let standby = Component.standby(component.name, on: plane.parts[old].node)
    let isHung = env.faults.isHung(component)
    let delay = env.faults.delay(of: component)
    // The instances swap identities, and each keeps its injected faults.
    env.set(component, down: true, cause: cause)
    env.faults.set(plane.parts[next].component, down: false)
    env.faults.set(standby, down: !plane.parts[old].isUp)
    if isHung { env.faults.hold(standby) }
    env.faults.set(component, delay: env.faults.delay(of: plane.parts[next].component))
    env.faults.set(plane.parts[next].component, delay: 0)
    env.faults.set(standby, delay: delay)
    env.controlPlane?.parts[old].component = standby
    env.controlPlane?.parts[next].component = component
    env.set(component, down: false, cause: cause)
  }

  /// Records which control plane nodes are cut off, updates their etcd members, and fails over.
  static func isolate(_ nodes: [String], _ env: inout some ControlPlaneEnvironment) {
    guard let plane = env.controlPlane, plane.isolated != nodes else { return }
    env.controlPlane?.isolated = nodes
    for part in plane.parts where part.isUp {
      guard case .etcd(let member) = part.component, !env.faults.isHung(part.component) else {
        continue
      }
      let isCut = nodes.contains(part.node)
      if isCut != plane.isolated.contains(part.node) {
        env.setMember(member, up: !isCut, cause: nil)
      }
    }
    chooseActiveInstances(cause: nil, &env)
  }
}
