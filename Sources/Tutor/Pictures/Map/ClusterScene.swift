import Cluster
import Machines
import Messages
import Narration
import Resources
import Simulation

/// The cluster scene of the web view: machines, with the components, pods and containers on them.
///
/// It fills a `Panorama`, in which each box is a `Thing` that is drawn inside its `parent`. A
/// *laboratory* is a world with machines but no cluster, and `fabric` is the simulated Linux
/// network.
package struct ClusterScene {
  typealias Thing = Panorama.Thing

  /// The maximum number of nodes that are listed. Further ones are counted.
  static let nodeLimit: Int = 100
  package static let clientID: String = "Client kubectl"
  package static let controlPlaneID: String = "ControlPlane"

  private let sharedWorld: Shared<World>
  private var world: World { _read { yield sharedWorld.wrappedValue } }
  private let language: Language
  private let status: ClusterStatus
  let isAboutDocker: Bool
  package private(set) var panorama = Panorama()
  /// The scene IDs of the components that are shown.
  private(set) var ids: [Component: String] = [:]
  /// The components by id.
  package private(set) var components: [String: Component] = [:]

  /// The machines, without the cluster's pods.
  ///
  /// - Parameter isAboutDocker: shows the workstation even if it is idle, and leaves out Kubernetes.
  package init(_ world: World, _ language: Language, isAboutDocker: Bool) {
    sharedWorld = Shared(wrappedValue: world)
    self.language = language
    self.isAboutDocker = isAboutDocker
    status = ClusterStatus(world)
    if world.isLaboratory {
      addLaboratory()
      return
    }
    let hasCluster = !world.kubelets.names.isEmpty && !isAboutDocker
    if hasCluster { addCluster() }
    addDockerHosts(showsWorkstation: !hasCluster)
  }

  /// Places the pods of the objects scene on their nodes.
  mutating func addPods(of objects: Panorama, _ census: PodCensus) {
    var nodes: Set<String> = []
    for index in panorama.things.indices where panorama.things[index].kind == "Node" {
      nodes.insert(panorama.things[index].name)
      panorama.things[index].pods = census.onNode[panorama.things[index].name] ?? 0
    }
    guard !nodes.isEmpty else { return }
    var listed = 0
    for var pod in objects.things where pod.kind == "Pod" && pod.place.map(nodes.contains) != false
    {
      pod.parent = pod.place.map { "Node " + $0 }
      panorama.things.append(pod)
      listed += 1
    }
    if listed < census.total { panorama.omitted["Pod"] = census.total - listed }
  }

  private mutating func add(_ parts: [ComponentStatus], to parent: String, on machine: String?) {
    for part in parts {
      let id = "Component " + part.name + (machine.map { "@" + $0 } ?? "")
      var thing = Thing(id: id, kind: "Component", name: part.name)
      thing.state = part.condition.text[language]
      thing.health = part.condition.health
      thing.parent = parent
      panorama.things.append(thing)
      components[id] = part.component
      if let component = part.component { ids[component] = id }
    }
  }

  /// A machine, marked down if it is unplugged or cannot reach the others.
  private func machine(_ name: String, kind: String) -> Thing {
    var thing = Thing(id: kind + " " + name, kind: kind, name: name)
    let fault: Text? = world.networkFault(of: name)
    thing.state = fault?[language] ?? ""
    thing.health = fault == nil ? .ok : .down
    return thing
  }

  // MARK: Kubernetes

  private mutating func addCluster() {
    var client = Thing(id: Self.clientID, kind: "Client", name: "kubectl")
    // `cutOff` lists the workstation under the empty name.
    let isCutOff = world.faults.cutOff.contains("")
    client.state = isCutOff ? ClusterStatus.cutOff[language] : ""
    client.health = isCutOff ? .down : nil
    var plane = Thing(
      id: Self.controlPlaneID, kind: "ControlPlane", name: Text("control plane", "控制平面")[language])
    if world.isManaged { plane.state = Text("run by the provider", "由云厂商管理")[language] }
    if world.controlPlaneNodes.count > 1 {
      plane.state = Text("behind a load balancer", "位于负载均衡器之后")[language]
    }
    plane.health = world.faults.isDownOrHung(.apiServer) || !world.hasStore ? .down : .ok
    panorama.things += [client, plane]
    add(partsWithoutNode, to: plane.id, on: nil)
    let names = world.kubelets.names
    for name in names.prefix(Self.nodeLimit) { addNode(name) }
    if names.count > Self.nodeLimit { panorama.omitted["Node"] = names.count - Self.nodeLimit }
  }

  /// The control plane components that are not static pods.
  private var partsWithoutNode: [ComponentStatus] {
    var parts: [ComponentStatus] = []
    var elected: [Component] = world.hasCloud ? [.cloudControllerManager] : []
    if world.controlPlaneNodes.isEmpty {
      let server = Component.apiServer
      parts = [
        ComponentStatus(
          name: server.name, component: server, condition: status.condition(of: server))
      ]
      parts += status.etcdMembers
      elected = [.scheduler, .controllerManager] + elected
    }
    return parts
      + elected.map {
        ComponentStatus(name: $0.name, component: $0, condition: status.election(of: $0))
      }
  }

  private mutating func addNode(_ name: String) {
    var node = machine(name, kind: "Node")
    let record = world.api.store.get(Node.self, ObjectKey("", name))
    let readiness = record?.readiness ?? Text("not registered", "未注册")[language]
    node.state = node.state.isEmpty ? readiness : readiness + ", " + node.state
    if node.health == .ok, readiness != "Ready" {
      node.health = record == nil || readiness.hasPrefix("Ready") ? .pending : .down
    }
    node.carried = record?.metadata.labels ?? StringMap()
    if world.controlPlaneNodes.contains(name) { node.parent = Self.controlPlaneID }
    panorama.things.append(node)
    add(status.controlPlane(on: name) + status.agents(on: name), to: node.id, on: name)
    if let flanneld = panorama.things.last, flanneld.name == "flanneld" {
      ids[.flanneld(name)] = flanneld.id
    }
  }

  // MARK: Docker

  private mutating func addDockerHosts(showsWorkstation: Bool) {
    var names = world.dockers.map(\.host).filter { $0 != Place.workstationName }
    if showsWorkstation || world.workstationEngine != nil {
      names.insert(Place.workstationName, at: 0)
    }
    for name in names {
      let host = machine(name, kind: "Host")
      panorama.things.append(host)
      add(status.processes(["dockerd"], on: name), to: host.id, on: name)
      if let engine = world.dockers.first(where: { $0.host == name }) { add(engine, to: host.id) }
    }
  }

  /// Adds an engine's networks and containers. A container is placed in its first user-defined
  /// network and linked to any others.
  private mutating func add(_ engine: DockerEngine, to host: String) {
    let networks = engine.networks.filter { !$0.isPredefined }
    let id = { (network: String) in "Network " + network + "@" + engine.host }
    for network in networks {
      var thing = Thing(id: id(network.name), kind: "Network", name: network.name)
      thing.state = network.subnet
      thing.parent = host
      thing.created = network.created.unixMicroseconds / 1000
      panorama.things.append(thing)
    }
    for container in engine.containers {
      var thing = Thing(container)
      let joined = container.endpoints.map(\.network).filter { name in
        networks.contains { $0.name == name }
      }
      thing.parent = joined.first.map(id) ?? host
      panorama.ties += joined.dropFirst().map {
        Panorama.Tie(kind: .cable, from: thing.id, to: id($0))
      }
      if container.state == .running, let check = container.health?.status {
        thing.state += " (\(check.rawValue))"
      }
      thing.health = world.networkFault(of: engine.host) == nil ? container.condition : .down
      thing.carried = container.createOptions.labels
      thing.owner = container.createOptions.labels["com.docker.compose.project"]
      thing.created = container.created.unixMicroseconds / 1000
      panorama.things.append(thing)
    }
  }

  // MARK: The flannel laboratory

  private mutating func addLaboratory() {
    guard let fabric = world.network?.fabric else { return }
    // Skip the switch between the machines, which runs no programs.
    for member in fabric.machines where world.isLaboratoryMachine(member.name) {
      let host = machine(member.name, kind: "Host")
      panorama.things.append(host)
      add(status.processes(member.units.map(\.name), on: member.name), to: host.id, on: member.name)
      for space in fabric.spaces where space.machine == member.id && space.id != member.namespace {
        if let name = space.netnsName {
          let address: String = space.globalAddress?.description ?? ""
          panorama.things.append(
            Thing(
              id: "netns " + space.name, kind: "netns", name: name, state: address, parent: host.id)
          )
          continue
        }
        var pod = Thing(id: "Pod " + space.name, kind: "Pod", name: space.name)
        let condition = status.processes(["app"], on: space.name)[0].condition
        let device = space.devices.compactMap { $0 }.first { $0.kind != .loopback }
        let address = device?.addresses.first.map { "\($0.cidr)" } ?? ""
        pod.state = condition == .running ? address : condition.text[language]
        pod.health = condition.health
        pod.parent = host.id
        pod.place = member.name
        panorama.things.append(pod)
      }
    }
  }
}

extension Object where K == Node {
  /// The STATUS column of `kubectl get nodes`.
  fileprivate var readiness: String {
    cells(.zero).first { $0.hasPrefix("Ready") || $0.hasPrefix("NotReady") } ?? "Unknown"
  }
}
