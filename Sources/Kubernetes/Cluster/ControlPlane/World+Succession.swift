import Simulation

// Of several API servers, schedulers and controller managers one works. Where it cannot go on, another one takes its turn: the
// load balancer passes requests on to it, or the Lease runs out that the other one held.
extension World {
  private static let workers: [Component] = [.apiServer, .controllerManager, .scheduler]

  /// Fails over to a standby wherever the active instance cannot work.
  mutating func chooseWorkers(cause: EventID?) {
    for component in Self.workers { chooseWorker(component, cause: cause) }
  }

  private mutating func chooseWorker(_ component: Component, cause: EventID?) {
    guard let plane = controlPlane,
      let old = plane.parts.firstIndex(where: { $0.component == component }),
      !isFit(plane.parts[old])
    else { return }
    // The next machine's turn comes first.
    let order = plane.parts.indices.map { (old + $0) % plane.parts.count }
    guard
      let next = order.first(where: {
        plane.parts[$0].container == plane.parts[old].container && isFit(plane.parts[$0])
      })
    else { return }
    let waiting = Component.standby(component.name, on: plane.parts[old].node)
    let (isHung, delay) = (faults.isHung(component), faults.delay(of: component))
    set(component, down: true, cause: cause)
    faults.set(plane.parts[next].component, down: false)
    faults.set(waiting, down: !plane.parts[old].isUp)
    if isHung { faults.hold(waiting) }
    faults.set(component, delay: faults.delay(of: plane.parts[next].component))
    faults.set(waiting, delay: delay)
    controlPlane?.parts[old].component = waiting
    controlPlane?.parts[next].component = component
    set(component, down: false, cause: cause)
  }

  /// True when a component can work: it runs, it is reachable, and its dependencies on the same machine respond.
  private func isFit(_ part: ControlPlane.Part) -> Bool {
    guard part.isUp, !faults.isHung(part.component),
      controlPlane?.isolated.contains(part.node) == false
    else { return false }
    let needed =
      part.container == "kube-apiserver"
      ? "etcd" : part.container == "etcd" ? "" : "kube-apiserver"
    guard
      let other = controlPlane?.parts.first(where: { other in
        other.node == part.node && other.container == needed
      })
    else { return true }
    return other.isUp && !faults.isHung(other.component)
  }

  /// The program of a name on one of the control plane's machines; without a machine the one that works.
  package func component(named name: String, on node: String?) -> Component? {
    guard let plane = controlPlane else { return nil }
    let parts = plane.parts.filter { $0.container == name && (node ?? $0.node) == $0.node }
    return (parts.first { Self.workers.contains($0.component) } ?? parts.first)?.component
  }

  /// The machines of the control plane; none where it runs out of sight.
  package var controlPlaneNodes: [String] { controlPlane?.nodes ?? [] }

  /// The control plane components on a machine, in start order.
  package func controlPlaneParts(on node: String) -> [(name: String, component: Component)] {
    (controlPlane?.parts ?? []).filter { $0.node == node }.map { ($0.container, $0.component) }
  }

  /// Takes in which of the control plane's machines are cut off from all others.
  mutating func isolate(_ nodes: [String]) {
    guard let plane = controlPlane, plane.isolated != nodes else { return }
    controlPlane?.isolated = nodes
    for part in plane.parts where part.isUp {
      guard case .etcd(let member) = part.component, !faults.isHung(part.component) else {
        continue
      }
      let isCut = nodes.contains(part.node)
      if isCut != plane.isolated.contains(part.node) { setMember(member, up: !isCut, cause: nil) }
    }
    chooseWorkers(cause: nil)
  }
}
