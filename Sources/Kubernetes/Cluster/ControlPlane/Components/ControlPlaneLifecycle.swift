import Resources
import Simulation
import Store
import Tree

/// Starts and stops the control plane's components as their containers start and stop.
enum ControlPlaneLifecycle {
  /// Marks each control plane component on a node as up or down, to match its container.
  static func sync(on node: String, cause: EventID?, _ env: inout some ControlPlaneEnvironment) {
    if env.controlPlane?.waiting.isEmpty == false { resumeServer(on: node, cause: cause, &env) }
    guard let plane = env.controlPlane, let kubelet = env.kubelets[node] else { return }
    for index in plane.parts.indices where plane.parts[index].node == node {
      // A failover in an earlier iteration may have changed this part.
      let part = env.controlPlane?.parts[index] ?? plane.parts[index]
      let container = kubelet.workers[part.pod]?[container: part.container]
      // Skip a container that has not started yet, unless its manifest is gone.
      if container?.startedAt == nil, kubelet.statics[part.pod] != nil { continue }
      let place = plane.place(of: part)
      if plane.waiting.contains(place) { continue }
      let isRunning = container?.isRunning == true && serves(part, at: place, env)
      guard isRunning != part.isUp else { continue }
      let isOnlyServer: Bool = part.container == "kube-apiserver" && plane.apiServerHosts.isEmpty
      if isRunning, part.component == .apiServer || isOnlyServer,
        let pod = kubelet.statics[part.pod]?.pod
      {
        env.api.release = Self.release(of: pod, part.container) ?? env.api.release
      }
      env.controlPlane?.parts[index].isUp = isRunning
      // Its manifest was moved away, so the kubelet has stopped it gracefully.
      if part.file != nil { env.giveUpLease(of: part.component) }
      env.set(part.component, down: !isRunning, cause: cause)
      if plane.nodes.count > 1 { ControlPlaneFailover.chooseActiveInstances(cause: cause, &env) }
    }
  }

  /// Ends the components of a machine whose containers were all removed.
  static func stop(on node: String, cause: EventID, _ env: inout some ControlPlaneEnvironment) {
    guard let plane = env.controlPlane else { return }
    for index in plane.parts.indices.reversed() where plane.parts[index].node == node {
      env.controlPlane?.parts[index].isUp = false
      env.controlPlane?.waiting.removeAll { $0 == plane.place(of: plane.parts[index]) }
      env.set(plane.parts[index].component, down: true, cause: cause)
    }
    if plane.nodes.count > 1 { ControlPlaneFailover.chooseActiveInstances(cause: cause, &env) }
  }

  /// Records that an API server could not reach etcd. If the local etcd is not serving yet, the
  /// server continues as soon as it is.
  static func awaitStore(at place: ProcessContext.Place, _ env: inout some ControlPlaneEnvironment)
  {
    guard case .container(let node, _, _) = place, !isStoreServing(on: node, env) else { return }
    env.controlPlane?.waiting.append(place)
  }

  /// True when a component's server is up in its container; the API server must also be reachable and reach etcd.
  private static func serves(
    _ part: ControlPlane.Part, at place: ProcessContext.Place, _ env: some ControlPlaneEnvironment
  ) -> Bool {
    env.servers(at: place).contains {
      part.container != "kube-apiserver"
        || $0.ports.contains(World.serverPort) && $0.loopbackPorts.isEmpty && !env.hasLostEtcd(part)
    }
  }

  private static func isStoreServing(on node: String, _ env: some ControlPlaneEnvironment) -> Bool {
    guard let plane = env.controlPlane,
      let part = plane.parts.first(where: { $0.container == "etcd" && $0.node == node })
    else { return true }
    return !env.servers(at: plane.place(of: part)).isEmpty
  }

  private static func resumeServer(
    on machine: String, cause: EventID?, _ env: inout some ControlPlaneEnvironment
  ) {
    for place in env.controlPlane?.waiting ?? [] {
      guard case .container(machine, let uid, let name) = place else { continue }
      let isRunning = env.kubelets[machine]?.workers[uid]?[container: name]?.isRunning == true
      guard !isRunning || isStoreServing(on: machine, env) else { continue }
      env.controlPlane?.waiting.removeAll { $0 == place }
      guard isRunning, let cause else { continue }
      // Cancel the exit that was scheduled for the server's timeout.
      env.cancelExit(ofContainer: name, pod: uid, on: machine)
      env.startServer(at: place, cause: cause)
    }
  }

  /// The release that a container's image was built from.
  private static func release(of pod: Object<Pod>, _ container: String) -> Release? {
    pod.spec.containers.first { $0.name == container }
      .flatMap { $0.image.split(separator: ":").last }.flatMap { Release($0) }
  }
}
