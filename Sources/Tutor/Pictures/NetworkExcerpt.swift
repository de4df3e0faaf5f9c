import Cluster
import Machines
import Narration
import Resources
import Store
import Tree

/// The part of a network that fits in a picture: a few machines with a few namespaces each.
///
/// The `Fabric` is the whole simulated Linux network. Each of its machines has a root network
/// namespace, and *guest* namespaces for pods, containers and `ip netns`.
struct NetworkExcerpt {
  /// The most machines to draw. Those on a packet's path come first.
  private static let machineLimit: Int = 6
  /// The most guest namespaces to draw on one machine.
  private static let namespaceLimit: Int = 4
  /// The most routes and NAT rules to list for one namespace.
  private static let ruleLimit: Int = 4

  private var spaces: [NetworkNamespace] = []
  /// How many pods and containers of each machine are not shown.
  private var omitted: [(machine: String, count: Int)] = []
  private var omittedMachines: Int = 0
  private let fabric: Fabric

  /// - Parameter path: the namespaces that a packet visits, the most important first; empty for an overview.
  init(_ fabric: Fabric, path: [NamespaceID] = []) {
    self.fabric = fabric
    let live = fabric.spaces
    let roots = live.filter { fabric.machines[$0.machine.index].namespace == $0.id }
    let switches = roots.filter(\.isSwitch)
    let hosts = roots.filter { !$0.isSwitch }
    // In an overview, put Docker hosts first. They are last in the fabric and would be cut off.
    let preferred =
      path.isEmpty
      ? (live.filter { $0.netnsName != nil } + hosts.filter(\.hasDockerBridge) + hosts).map(
        \.machine)
      : path.map { fabric.space($0).machine }
    let candidates = Set(hosts.map(\.machine))
    var chosen: [MachineID] = []
    for machine in preferred where chosen.count < Self.machineLimit {
      if candidates.contains(machine), !chosen.contains(machine) { chosen.append(machine) }
    }
    omittedMachines = hosts.count - chosen.count
    spaces = switches
    // With a path, fewer unvisited namespaces are shown.
    let room = path.isEmpty ? Self.namespaceLimit : Self.namespaceLimit / max(1, chosen.count)
    for machine in chosen {
      add(fabric.space(fabric.machines[machine.index].namespace), live, path: path, room: room)
    }
  }

  /// Adds a machine's root namespace and some of its other namespaces. Those on `path` and named
  /// ones come first, and others fill up to `room`.
  private mutating func add(
    _ root: NetworkNamespace, _ live: [NetworkNamespace], path: [NamespaceID], room: Int
  ) {
    // A pod that has seen no traffic is not among the live namespaces, but its veth leads to it.
    let peers = root.devices.compactMap { $0?.peer }.map(fabric.space)
    var seen: Set<NamespaceID> = [root.id]
    let guests = (peers + live).filter { $0.machine == root.machine && seen.insert($0.id).inserted }
    let visited = path.filter { $0 != root.id && seen.contains($0) }
    var shown = Set(visited.prefix(Self.namespaceLimit))
    let others =
      guests.filter { !$0.isSystemPod } + guests.filter { path.isEmpty && $0.isSystemPod }
    for guest in guests where guest.netnsName != nil && shown.count < Self.namespaceLimit {
      shown.insert(guest.id)
    }
    for guest in others where shown.count < room { shown.insert(guest.id) }
    spaces += [root] + guests.filter { shown.contains($0.id) }
    if guests.count > shown.count { omitted.append((root.name, guests.count - shown.count)) }
  }

  /// `PacketNetwork` in `types/packet.d.ts`.
  ///
  /// - Parameter hidesCauses: true to leave out the routes, and which devices are down.
  func tree(in world: World, hidesCauses: Bool) -> Value {
    var network = Overview(
      of: spaces, in: fabric, containers: world.dockerContainers, isClosed: true)
    for (index, card) in network.cards.enumerated() {
      let parts = card.name.split(separator: "/").map(String.init)
      let store = world.api.store
      let labels =
        if card.enclosingID == nil {
          store.get(Node.self, ObjectKey("", card.name))?.metadata.labels
        } else if card.kind == "Pod", parts.count == 2 {
          store.get(Pod.self, ObjectKey(parts[0], parts[1]))?.metadata.labels
        } else { StringMap?.none }
      if let labels { network.cards[index].listing = Card.Listing(labels: labels) }
      // The page reads a device's state from its values.
      network.cards[index].state = ""
      if hidesCauses { network.cards[index].listing?.interface?.isDown = false }
    }
    var tree: Value = [
      "things": .array(network.cards.map(\.listedTree)), "links": .array(network.links.map(\.tree)),
    ]
    tree["switches"] = .array(
      spaces.filter { $0.isSwitch && isMachine($0) }
        .map { .string($0.name) })
    tree["omitted"] = .array(
      omitted.map { ["machine": .string($0.machine), "count": .int(Int64($0.count))] })
    tree["hidesState"] = .bool(hidesCauses)
    tree["routing"] = .array(
      spaces.filter { !hidesCauses && ($0.netnsName != nil || isMachine($0)) }.map {
        ["host": .string($0.name), "rules": .array(routingRules(of: $0).map(Value.string))]
      })
    tree["omittedMachines"] = .int(Int64(omittedMachines))
    return tree
  }

  private func isMachine(_ space: NetworkNamespace) -> Bool {
    fabric.machines[space.machine.index].namespace == space.id
  }

  /// The routes that were added to a namespace, and the NAT rules of its built-in chains.
  private func routingRules(of space: NetworkNamespace) -> [String] {
    // A machine has its default route from the start.
    let added: [Route] = fabric.view(of: space.id).routes.filter {
      $0.origin != .kernel && !(isMachine(space) && $0.destination.length == 0)
    }
    let routes: [String] = added.map { route in
      let destination: String = route.destination.length == 0 ? "default" : "\(route.destination)"
      guard route.kind == .unicast else { return route.kind.rawValue + " " + destination }
      if let gateway = route.gateway { return "\(destination) via \(gateway)" }
      return destination + " dev " + (space.devices[route.device]?.name ?? "")
    }
    let chains: [Netfilter.Chain] = space.netfilter?.tables.first { $0.name == "nat" }?.chains ?? []
    let rules: [String] =
      routes + chains.filter { $0.policy != nil }.flatMap(\.rules).compactMap(\.translation)
    guard rules.count > Self.ruleLimit else { return rules }
    return rules.prefix(Self.ruleLimit - 1) + ["…"]
  }
}

extension Rule {
  /// The target and the addresses of a NAT rule; nil for any other rule.
  fileprivate var translation: String? {
    let matches: [String] = [("-s", source), ("-d", destination)].compactMap { flag, range in
      range.map { ($0.isInverted ? "! " : "") + "\(flag) \($0.value)" }
    }
    let action: String
    switch target {
    case .masquerade: action = "MASQUERADE"
    case .source(let address, _): action = "SNAT \(address)"
    case .destination(let address?, _): action = "DNAT \(address)"
    default: return nil
    }
    return ([action] + matches).joined(separator: " ")
  }
}

extension NetworkNamespace {

  fileprivate var hasDockerBridge: Bool { devices.contains { $0?.name == "docker0" } }

  fileprivate var isSystemPod: Bool {
    name.hasPrefix("kube-") || name.hasPrefix("local-path-storage/")
  }
}
