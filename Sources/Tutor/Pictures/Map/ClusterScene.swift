import Cluster
import Machines
import Messages
import Narration
import Resources
import Simulation

/// The cluster scene of the web view: machines, with the components, pods and containers on them.
///
/// A *laboratory* is a world with machines but no cluster, and `fabric` is the simulated Linux
/// network.
package struct ClusterScene {
  /// The maximum number of nodes that are listed. Further ones are counted.
  static let nodeLimit: Int = 100
  package static let clientID: String = "Client kubectl"
  package static let controlPlaneID: String = "ControlPlane"

  private let illustrator: Illustrator
  private var world: World { _read { yield illustrator.world } }
  private let status: ClusterStatus
  let isAboutDocker: Bool
  package private(set) var overview = Overview()
  /// The card IDs of the components that are shown.
  private(set) var ids: [Component: String] = [:]
  /// The components by card ID.
  package private(set) var components: [String: Component] = [:]

  /// The machines, without the cluster's pods.
  ///
  /// - Parameter isAboutDocker: shows the workstation even if it is idle, and leaves out Kubernetes.
  package init(_ illustrator: Illustrator, isAboutDocker: Bool) {
    self.illustrator = illustrator
    self.isAboutDocker = isAboutDocker
    status = ClusterStatus(illustrator.world)
    if world.isLaboratory {
      addLaboratory()
      return
    }
    let hasCluster = !world.kubelets.names.isEmpty && !isAboutDocker
    if hasCluster { addCluster() }
    addDockerHosts(showsWorkstation: !hasCluster)
  }

  /// Places the pods of the objects scene on their nodes.
  mutating func addPods(of objects: Overview, _ census: PodCensus) {
    var nodes: Set<String> = []
    for (index, card) in overview.cards.enumerated() where card.idKind == "Node" {
      nodes.insert(card.name)
      guard census.isPartial else { continue }
      overview.cards[index].note("", illustrator.podCount(census.onNode[card.name]))
    }
    guard !nodes.isEmpty else { return }
    var listed: Int = 0
    for var pod in objects.cards where pod.kind == "Pod" {
      let node: String? = pod.listing?.node
      guard node.map(nodes.contains) != false else { continue }
      // The holder names the node, and labels are the other scene's subject.
      pod.facts.removeAll { $0.label.isEmpty }
      overview.add(pod, in: node.map { "Node " + $0 })
      listed += 1
    }
    if listed < census.total { overview.omitted["Pod"] = census.total - listed }
  }

  /// Adds a card with only its tags and its problems.
  private mutating func add(_ full: Card, in holder: String?) {
    var card: Card = full
    card.facts.removeAll { !$0.isTag && $0.tone != .mismatch }
    overview.add(card, in: holder)
  }

  /// - Parameter machine: empty for components that run on no machine.
  private mutating func add(_ parts: [ComponentStatus], to holder: String, on machine: String) {
    for part in parts {
      var card: Card = illustrator.card(of: part, on: machine)
      card.name = part.name
      add(card, in: holder)
      components[card.id] = part.component
      if let component = part.component { ids[component] = card.id }
    }
  }

  /// Adds a machine that is no node, and returns its ID.
  private mutating func addHost(_ name: String) -> String {
    var card: Card = illustrator.card(ofHostNamed: name)
    card.health = card.health ?? .ok
    add(card, in: nil)
    return card.id
  }

  // MARK: Kubernetes

  private mutating func addCluster() {
    var client: Card = illustrator.kubectlCard
    // `cutOff` lists the workstation under the empty name.
    if world.faults.cutOff.contains("") {
      client.state = ClusterStatus.cutOff[illustrator.language]
      client.health = .down
    }
    var plane: Card = illustrator.controlPlaneOutline
    if world.controlPlaneNodes.count > 1 {
      plane.state = illustrator.say("behind a load balancer", "位于负载均衡器之后")
    }
    let isDown: Bool = world.faults.isDownOrHung(.apiServer) || !world.hasStore
    if !illustrator.snapshot.hidesCauses { plane.health = isDown ? .down : .ok }
    overview.cards += [client, plane]
    add(partsWithoutNode, to: plane.id, on: "")
    let names = world.kubelets.names
    for name in names.prefix(Self.nodeLimit) { addNode(name) }
    if names.count > Self.nodeLimit { overview.omitted["Node"] = names.count - Self.nodeLimit }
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
    var node: Card = illustrator.card(ofMachine: name)
    if let record = world.api.store.get(Node.self, ObjectKey("", name)) {
      node.listing = Card.Listing(record)
    } else {
      node.id = "Node " + name
      node.note("", node.state, tone: .mismatch)
      node.state = illustrator.say("not registered", "未注册")
      node.health = node.health ?? .pending
    }
    add(node, in: world.controlPlaneNodes.contains(name) ? Self.controlPlaneID : nil)
    add(status.controlPlane(on: name) + status.agents(on: name), to: node.id, on: name)
    if let flanneld = overview.cards.last, flanneld.name == "flanneld" {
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
      let host: String = addHost(name)
      add(status.processes(["dockerd"], on: name), to: host, on: name)
      if let engine = world.dockers.first(where: { $0.host == name }) { add(engine, to: host) }
    }
  }

  /// Adds an engine's networks and containers. A container is placed in its first user-defined
  /// network and linked to any others.
  private mutating func add(_ engine: DockerEngine, to host: String) {
    let networks = engine.networks.filter { !$0.isPredefined }
    let id = { (network: String) in "Network " + network + "@" + engine.host }
    for network in networks {
      var card = Card("network", network.name, id: id(network.name), state: network.subnet)
      card.listing = Card.Listing(created: network.created.unixMicroseconds / 1000)
      add(card, in: host)
    }
    for container in engine.containers {
      var card: Card = illustrator.card(of: container, in: engine)
      let labels: StringMap = container.createOptions.labels
      card.listing = Card.Listing(
        labels: labels, created: container.created.unixMicroseconds / 1000,
        group: labels["com.docker.compose.project"])
      let joined = container.endpoints.map(\.network).filter { name in
        networks.contains { $0.name == name }
      }
      add(card, in: joined.first.map(id) ?? host)
      overview.links += joined.dropFirst().map {
        CardGraph.Link(from: card.id, to: id($0), kind: .joins)
      }
    }
  }

  // MARK: The flannel laboratory

  private mutating func addLaboratory() {
    guard let fabric = world.network?.fabric else { return }
    // Skip the switch between the machines, which runs no programs.
    for member in fabric.machines where world.isLaboratoryMachine(member.name) {
      let host: String = addHost(member.name)
      add(status.processes(member.units.map(\.name), on: member.name), to: host, on: member.name)
      for space in fabric.spaces where space.machine == member.id && space.id != member.namespace {
        add(card(of: space), in: host)
      }
    }
  }

  /// A named network namespace, or a laboratory's pod.
  private func card(of space: NetworkNamespace) -> Card {
    if let name = space.netnsName {
      let address: String = space.globalAddress?.description ?? ""
      return Card("netns", name, id: "netns " + space.name, state: address)
    }
    let condition: ComponentStatus.Condition = status.processes(["app"], on: space.name)[0]
      .condition
    let device: Device? = space.devices.compactMap { $0 }.first { $0.kind != .loopback }
    let address: String = device?.addresses.first.map { "\($0.cidr)" } ?? ""
    var pod = Card("Pod", space.name)
    pod.state = condition == .running ? address : condition.text[illustrator.language]
    pod.health = condition.health
    return pod
  }
}
