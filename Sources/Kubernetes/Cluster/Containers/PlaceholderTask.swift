import Resources
import Tree

extension PlaceholderServer.Task {
  /// Decides what a placeholder image does when a process with this role runs it. A nil role means
  /// the container's own start.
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
    at place: ProcessContext.Place, ports imagePorts: [Int32], _ view: ContainerView?,
    _ docker: DockerState
  ) -> Kind {
    var ports: [UInt16] = imagePorts.compactMap { UInt16(exactly: $0) }
    // The placeholder answers on every port except these. With nil, it answers only on `ports`.
    var reserved: [UInt16]? = []
    if let view {
      let pod: Object<Pod> = view.pod
      let isInit: Bool = pod.spec.initContainers.contains { $0.name == view.spec.name }
      let isJob: Bool = pod.metadata.ownerReferences.contains { $0.kind == "Job" }
      if isInit || isJob, view.spec.restartPolicy == nil { return .complete }
      ports += Self.declaredPorts(of: view.spec)
      // Otherwise a crashed sidecar would seem to answer, and a wrong probe would pass.
      let others: [Container] = (pod.spec.containers + pod.spec.initContainers).filter {
        $0.name != view.spec.name
      }
      reserved = pod.spec.hostNetwork ? nil : others.flatMap(declaredPorts)
    } else if case .container(let host, _, let id) = place, let engine = docker.engine(on: host),
      let container = engine.containers.first(where: { $0.id == id })
    {
      if container.createOptions.labels["kubestep.build-step"] != nil { return .refuse }
      if engine.networkOwner(of: container).usesHostNetwork {
        reserved = nil
        ports += container.configuration.exposedPorts.compactMap { UInt16($0.prefix { $0 != "/" }) }
      }
    }
    // On the host's network, answering on any port would make the machine's stopped services seem up.
    if reserved == nil, ports.isEmpty, (view?.podContainers.count ?? 1) == 1 { ports = [80, 8080] }
    return .serve(ports: ports, reserved: reserved)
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
