import Hashing
import Machines
import Simulation
import Store
import Tree
import Wire

// Builds the packet-level network of a cluster, and keeps it in sync with the pods. The network is
// built on first use, so a world that sends no packets never pays for it. `Fabric` is that network:
// machines, namespaces, devices and routes. Changes to it go inside `within`, which collects the
// events that they schedule. To wire a pod is to give it a namespace, an address and its open ports.
extension World {
  /// Builds the network for the current nodes and pods. If it already exists, only applies pending
  /// Service changes.
  package mutating func materializeNetwork() {
    guard network == nil, !kubelets.names.isEmpty else { return syncChangedServices() }
    var out = FabricOutput()
    var fabric = Fabric(seed: networkSeed)
    let names = kubelets.names
    let machines = names.map { kubelets[$0] }.compactMap { $0 }
    let range = CIDR(parsing: podRange) ?? CIDR(IPv4Address(10, 244, 0, 0), 16)
    // flanneld and kube-proxy are pods if the control plane runs on a node, and otherwise units.
    let areAgentsPods = controlPlane != nil
    let zones = machines.map { zone(of: $0.node) }
    // A node that has had Calico from the start needs no bridge.
    let bridged = names.filter { calico[$0]?.since != .zero }
    let lacksDNS: Bool = lacksCoreDNS
    let isHosted: Bool = hasHostedDNS
    fabric.within(now, &out) {
      $0.build(machines, zones, range, supervised: !areAgentsPods, bridged: bridged)
      addRemoteAPIServer(to: &$0)
      if lacksDNS, let lan = $0.machine(named: Place.outsideName) {
        $0.resolveNamesForPods(on: lan, withServices: isHosted)
      }
    }
    fabric.ownHosts = ownHosts
    network = WorldNetwork(fabric)
    noteMachineLeases()
    recordAllLeases()
    // The build started every agent, so stop those whose pods are not running.
    if let plane = controlPlane {
      for name in names where !plane.flannels.contains(name) { stopFlanneld(on: name) }
      for name in names where !plane.proxies.contains(name) { runProxy(false, on: name) }
    }
    installProxies()
    for name in names { openUnitPorts(on: name) }
    syncChangedServices()
    for (signal, delay) in out.scheduled {
      schedule(
        .fabric(signal), afterMicroseconds: delay, cause: nil, background: signal.isDeadline)
    }
    for name in names {
      wirePods(of: .kubelet(name), cause: nil)
      writePolicyRules(on: name)
    }
  }

  /// A description of the state that determines the machines, devices and addresses of the network.
  package var topology: [String] {
    kubelets.names.flatMap { name -> [String] in
      guard let kubelet = kubelets[name] else { return [] }
      let hasFlanneld: Bool = controlPlane?.flannels.contains(name) ?? true
      let hasBridge: Bool = calico[name]?.since != .zero
      return ["\(name) \(kubelet.address) \(kubelet.podNetwork) \(hasFlanneld) \(hasBridge)"]
        + wiredPods(of: kubelet).map { "\($0.uid) \($0.name) \($0.address) \($0.device ?? "")" }
    }
  }

  /// Connects the newest node of a managed cluster, if the network is already built.
  mutating func wireNewNode(cause: EventID) {
    let machines = kubelets.names.compactMap { kubelets[$0] }
    guard let kubelet = machines.last, let range = CIDR(parsing: podRange),
      let lan = network?.fabric.machine(named: Place.outsideName)
    else { return }
    let index = machines.count - 1
    let router = Fabric.router(machines)
    let zone = zone(of: kubelet.node)
    let address = CIDR(Fabric.address(of: kubelet, index, behind: router), router.length)
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.addMachine(kubelet, address: address, range, on: lan, hasBridge: true)
        fabric.installAgents(kubelet, index, zone: zone, range, supervised: true)
      }
    }
    noteMachineLeases()
    openUnitPorts(on: kubelet.node)
    schedule(.wake(.flanneld(kubelet.node), .start), cause: cause)
  }

  /// Updates the network to match a kubelet's pods: the CNI plugin's ADD and DEL operations, and
  /// the ports that the containers listen on.
  mutating func wirePods(of component: Component, cause: EventID?) {
    if !docker.engines.isEmpty, case .kubelet(let host) = component {
      DockerNetworking.updateListeners(on: host, cause: cause, &self)
    }
    guard network != nil, case .kubelet(let node) = component, let kubelet = kubelets[node] else {
      return
    }
    let desired = wiredPods(of: kubelet)
    let current = network?.wired[node] ?? []
    guard desired != current else { return }
    network?.wired[node] = desired
    let currentNames = Set(current.map(\.name))
    if desired.contains(where: {
      !currentNames.contains($0.name) && fabric?.namespace(named: $0.name) != nil
    }) {
      // The name still belongs to a force-deleted pod on a node that has not seen the deletion.
      for other in kubelets.names where other != node {
        wirePods(of: .kubelet(other), cause: cause)
      }
    }
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { $0.wire(desired, over: current, on: node) }
    }
  }

  /// Updates the open ports of a place's network namespace to match its servers.
  package mutating func wireServers(at place: ProcessContext.Place, cause: EventID?) {
    // A namespace that was created with `ip netns add`.
    if place.machineOfNamespace != nil {
      let listeners: [PodService] = servers(at: place).flatMap(\.listeners)
      return changeFabric(cause: cause) { $0.setServices(listeners, of: place.machineName) }
    }
    // Docker's containers also have a listener for the embedded DNS server.
    if case .container(let host, _, let id) = place, docker.engine(on: host)?.container(id) != nil {
      return DockerNetworking.updateListeners(on: host, cause: cause, &self)
    }
    guard let spec = runtime.standaloneContainer(at: place)?.spec else {
      if case .container(let node, _, _) = place { wirePods(of: .kubelet(node), cause: cause) }
      return
    }
    let servers: [PodService] = servers(at: place).flatMap(\.listeners)
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.setServices(servers, of: spec.network.isEmpty ? spec.machine : spec.network)
      }
    }
  }

  private func wiredPods(of kubelet: Kubelet) -> [WiredPod] {
    var pods: [WiredPod] = []
    for worker in kubelet.workers.values {
      let uid = worker.pod.uid
      let isOver = worker.pod.body.isTerminal || worker.isStopping && worker.hasNoLiveContainers
      guard worker.hasSandbox, !worker.address.isEmpty, !isOver else { continue }
      // The network identifies pods by name, and a reused name belongs to the newest pod.
      // A mirror pod, whose `runtimeUID` differs from its UID, does not replace its static pod.
      if let stored = self.pod(worker.pod.key), stored.uid != uid, stored.runtimeUID == stored.uid {
        continue
      }
      var pod = WiredPod(
        uid: uid, name: worker.pod.namespace + "/" + worker.pod.name, address: worker.address,
        usesHostNetwork: worker.pod.spec.hostNetwork, device: routedDevice(of: worker.pod))
      for container in worker.allContainers where container.hasProcesses {
        let place = ProcessContext.Place.container(
          node: kubelet.node, pod: uid, name: container.name)
        for server in servers(at: place) {
          for local in server.socketAddresses {
            pod.servers.append(
              WiredPod.Server(
                port: local.port, program: server.name, container: container.name,
                address: local.address,
                reservedPorts: server.reservedPorts ?? []))
          }
        }
      }
      if !pod.usesHostNetwork { pod.portMap = portMap(of: worker) }
      pods.append(pod)
    }
    // Sort, because a dictionary's order is not deterministic.
    return pods.sorted { $0.uid.precedes($1.uid) }
  }

  /// A pod's input to the portmap plugin; nil for the many pods that have no `hostPort`.
  private func portMap(of worker: PodWorker) -> PortMap? {
    let ports = worker.pod.spec.containers.flatMap(\.ports).filter { $0.hostPort != 0 }
    guard !ports.isEmpty, let address = IPv4Address(parsing: worker.address) else { return nil }
    let sandbox = worker.sandboxID
    return PortMap(
      sandbox: sandbox,
      chain: "CNI-DN-" + SHA256.hex(of: PortMap.network + sandbox).prefix(21),
      address: address,
      ports: ports.compactMap { port in
        guard let hostPort = UInt16(exactly: port.hostPort),
          let containerPort = UInt16(exactly: port.containerPort)
        else { return nil }
        return PortMap.Port(
          transport: port.protocol == "UDP" ? "udp" : "tcp",
          address: port.hostIP == "0.0.0.0" ? "" : port.hostIP, outer: hostPort,
          inner: containerPort)
      })
  }
}

extension Fabric {
  /// Builds the nodes' LAN. Each node gets the bridge cni0, and flannel's VXLAN backend for its
  /// podCIDR.
  fileprivate mutating func build(
    _ kubelets: [Kubelet], _ zones: [String], _ range: CIDR, supervised: Bool, bridged: [String]
  ) {
    // A node may be configured with a loopback address, so the LAN can assign it a different one.
    let router = Self.router(kubelets)
    let lan = addUnderlay(router)
    addOutsideHosts(behind: lan)
    for (index, kubelet) in kubelets.enumerated() {
      let nodeAddress = CIDR(Self.address(of: kubelet, index, behind: router), router.length)
      addMachine(
        kubelet, address: nodeAddress, range, on: lan, hasBridge: bridged.contains(kubelet.node))
    }
    for (index, kubelet) in kubelets.enumerated() {
      installAgents(kubelet, index, zone: zones[index], range, supervised: supervised)
    }
  }

  fileprivate mutating func addMachine(
    _ kubelet: Kubelet, address: CIDR, _ range: CIDR, on lan: MachineID, hasBridge: Bool
  ) {
    let node = addNode(kubelet.node, address: address, on: lan)
    let subnet = CIDR(IPv4Address(kubelet.podNetwork), 24)
    let gateway = UInt64(subnet.host(1).bits)
    installPodNetwork(
      PodNetwork(
        subnet: subnet, network: range, bridge: "cni0",
        mtu: 1500 - FlannelBackend.vxlan.overhead, hairpin: true),
      on: node, bridgeMAC: MACAddress(0x0A58_0000_0000 | gateway), hasBridge: hasBridge)
  }

  /// Installs flanneld and kube-proxy on a node's machine. If `supervised`, they are systemd units
  /// that restart after a crash; otherwise their pods restart them.
  fileprivate mutating func installAgents(
    _ kubelet: Kubelet, _ index: Int, zone: String, _ range: CIDR, supervised: Bool
  ) {
    guard let node = machine(named: kubelet.node) else { return }
    let subnet = CIDR(IPv4Address(kubelet.podNetwork), 24)
    let restart: Machines.Unit.Restart = supervised ? .always(afterMicroseconds: 2_000_000) : .never
    installFlannel(
      FlannelNode(.vxlan, network: range, subnet: subnet, vtep: Self.vtep(index), restart: restart),
      on: node)
    var proxy = ProxyNode(
      name: kubelet.node, address: address(of: "eth0", on: node) ?? .any, clusterRange: range)
    proxy.zone = zone
    installProxy(proxy, subnet: subnet, restart: restart, on: node)
  }

  /// A node's address on the LAN: the configured one if it is in the router's subnet, or else one
  /// derived from the node's index.
  static func address(of kubelet: Kubelet, _ index: Int, behind router: CIDR) -> IPv4Address {
    let configured = IPv4Address(parsing: kubelet.address).flatMap {
      router.contains($0) ? $0 : nil
    }
    return configured ?? address(at: index, behind: router)
  }

  /// Nodes are numbered from `.11` in a /24, and from `.1.1` in a /16.
  static func address(at index: Int, behind router: CIDR) -> IPv4Address {
    router.network.host(UInt32(router.length == 24 ? 11 + index : 257 + index))
  }

  /// The address and prefix of the LAN's router: `.1` of the /24 that the nodes' configured
  /// addresses share, or else a default subnet that is large enough.
  static func router(_ kubelets: [Kubelet]) -> CIDR {
    // Shifting by 24 bits gives the first octet (127 is loopback), and by 8 bits the /24.
    if let first = kubelets.first.flatMap({ IPv4Address(parsing: $0.address) }),
      first.bits >> 24 != 127, kubelets.count <= 200 || !router(kubelets.count).contains(first),
      kubelets.allSatisfy({ (IPv4Address(parsing: $0.address)?.bits ?? 0) >> 8 == first.bits >> 8 })
    {
      return CIDR(IPv4Address(first.bits & 0xFFFF_FF00 | 1), 24)
    }
    return router(kubelets.count)
  }

  static func router(_ count: Int) -> CIDR {
    count <= 200 ? CIDR(IPv4Address(192, 168, 56, 1), 24) : CIDR(IPv4Address(172, 30, 0, 1), 16)
  }

  /// The MAC address of the VXLAN tunnel endpoint of the node at `index`.
  static func vtep(_ index: Int) -> MACAddress {
    MACAddress(0x0EF1_A000_0000 | UInt64(index + 1))
  }

  /// Removes, adds and updates a node's pods so that `current` becomes `desired`.
  fileprivate mutating func wire(
    _ desired: [WiredPod], over current: [WiredPod], on node: String
  ) {
    func services(_ server: WiredPod.Server) -> [PodService] {
      let service = PodService(
        server.port,
        SocketService(answeredOutside: server.program, reservedPorts: server.reservedPorts),
        address: server.address)
      // CoreDNS also listens on UDP, except on its health, readiness and metrics ports.
      guard server.program == "coredns", ![8080, 8181, 9153].contains(server.port) else {
        return [service]
      }
      return [PodService(server.port, service.service, kind: .udp), service]
    }
    guard let machine = machine(named: node) else { return }
    for pod in current where !desired.contains(where: { $0.uid == pod.uid }) {
      pod.usesHostNetwork ? removeAlias(pod.name) : removePod(pod.name)
    }
    for pod in desired {
      let old = current.first { $0.uid == pod.uid }
      if old == nil {
        if pod.usesHostNetwork {
          alias(pod.name, for: machines[machine.index].namespace)
          continue
        }
        let address = IPv4Address(parsing: pod.address)
        let interface =
          pod.device.map { addRoutedPod(pod.name, on: machine, hostDevice: $0, address: address) }
          ?? addPod(pod.name, on: machine, address: address)
        if interface == nil { continue }
      }
      if old?.servers != pod.servers, !pod.usesHostNetwork {
        setServices(pod.servers.flatMap(services), of: pod.name)
      }
    }
    let hostServers = desired.filter(\.usesHostNetwork).flatMap(\.servers)
    if hostServers != current.filter(\.usesHostNetwork).flatMap(\.servers) {
      setServices(hostServers.flatMap(services), of: node, sparing: World.machinePorts)
    }
    let maps = desired.compactMap(\.portMap)
    if maps != current.compactMap(\.portMap) { mapPorts(maps, on: machine) }
  }
}
