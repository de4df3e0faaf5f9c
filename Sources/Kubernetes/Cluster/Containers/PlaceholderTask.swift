import Resources
import Tree

extension PlaceholderServer.Task {
  /// The task for a process with this role; nil is the container itself.
  init(
    role: Process.Role?, at place: ProcessContext.Place, _ container: RuntimeContainer?,
    _ view: ContainerView?, _ docker: DockerState
  ) {
    let kind: Kind
    switch role {
    case .probe?, .hook?: kind = .complete
    case nil, .container?:
      kind = Self.mainTask(at: place, ports: container?.image?.ports ?? [], view, docker)
    default: kind = .refuse
    }
    self.init(image: FamiliarName.text(container?.imageName ?? ""), kind: kind)
  }

  private static func mainTask(
    at place: ProcessContext.Place, ports given: [Int32], _ view: ContainerView?,
    _ docker: DockerState
  ) -> Kind {
    var ports: [UInt16] = given.compactMap { UInt16(exactly: $0) }
    if let view {
      let pod: Object<Pod> = view.pod
      let isInit: Bool = pod.spec.initContainers.contains { $0.name == view.spec.name }
      let isJob: Bool = pod.metadata.ownerReferences.contains { $0.kind == "Job" }
      if isInit || isJob, view.spec.restartPolicy == nil { return .complete }
      ports += Self.declaredPorts(of: view.spec)
    } else if case .container(let host, _, let id) = place, let engine = docker.engine(on: host),
      let container = engine.containers.first(where: { $0.id == id })
    {
      if container.order.labels["kubestep.build-step"] != nil { return .refuse }
      ports += container.ports.map(\.container)
      ports += container.configuration.exposedPorts.compactMap { UInt16($0.prefix { $0 != "/" }) }
    }
    // Default ports could collide with those of a pod's other containers.
    if ports.isEmpty, (view?.podContainers.count ?? 1) == 1 { ports = [80, 8080] }
    return .serve(ports: ports)
  }

  /// The ports that a container names in `ports` and in its probes.
  private static func declaredPorts(of spec: Container) -> [UInt16] {
    let tree: Value = spec.tree
    let probed: [Int64] = ["startupProbe", "readinessProbe", "livenessProbe"].flatMap { probe in
      ["httpGet", "tcpSocket", "grpc"].compactMap { tree[probe]?[$0]?["port"]?.int }
    }
    return (spec.ports.map { Int64($0.containerPort) } + probed).compactMap { UInt16(exactly: $0) }
  }
}
