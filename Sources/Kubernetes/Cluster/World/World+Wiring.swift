import Hashing
import Machines
import Simulation
import Store
import Tree
import Wire

// A cluster's machines and their links, built on the first look: a world that nobody looks into has none.
extension World {
  /// Builds what the nodes and pods stand for; from then on it follows them.
  package mutating func materialiseNetwork() {
    guard network == nil, !kubelets.names.isEmpty else { return tellOfServices() }
    var out = FabricOutput()
    var fabric = Fabric(seed: networkSeed)
    let names = kubelets.names
    let machines = names.map { kubelets[$0] }.compactMap { $0 }
    let range = CIDR(parsing: podRange) ?? CIDR(IPv4Address(10, 244, 0, 0), 16)
    let areAgentsPods = controlPlane != nil
    let zones = machines.map { zone(of: $0.node) }
    // Where Calico's plugin came first, no pod needs a bridge.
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
    if let plane = controlPlane {
      for name in names where !plane.flannels.contains(name) { stopFlanneld(on: name) }
      for name in names where !plane.proxies.contains(name) { runProxy(false, on: name) }
    }
    installProxies()
    for name in names { openUnitPorts(on: name) }
    tellOfServices()
    for (signal, delay) in out.scheduled {
      schedule(
        .fabric(signal), afterMicroseconds: delay, cause: nil, background: signal.isDeadline)
    }
    for name in names {
      wirePods(of: .kubelet(name), cause: nil)
      writePolicyRules(on: name)
    }
  }

  /// What decides the machines, devices and addresses that `materialiseNetwork` builds.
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

  /// Brings the network to what a node's kubelet has: the CNI plugin's ADD and DEL, and what its containers serve.
  mutating func wirePods(of component: Component, cause: EventID?) {
    if !docker.engines.isEmpty, case .kubelet(let host) = component {
      DockerNetworking.updateListeners(on: host, cause: cause, &self)
    }
    guard network != nil, case .kubelet(let node) = component, let kubelet = kubelets[node] else {
      return
    }
    let wanted = wiredPods(of: kubelet)
    let before = network?.wired[node] ?? []
    guard wanted != before else { return }
    network?.wired[node] = wanted
    let known = Set(before.map(\.name))
    if wanted.contains(where: {
      !known.contains($0.name) && fabric?.namespace(named: $0.name) != nil
    }) {
      // A pod that was deleted by force still has the name, on a node that has not learned of that.
      for other in kubelets.names where other != node {
        wirePods(of: .kubelet(other), cause: cause)
      }
    }
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { $0.wire(wanted, over: before, on: node) }
    }
  }

  /// Brings the ports of a container's namespace to what its servers listen on.
  package mutating func wireServers(at place: ProcessContext.Place, cause: EventID?) {
    if place.machineOfNamespace != nil {
      let listeners: [PodService] = servers(at: place).flatMap(\.listeners)
      return changeFabric(cause: cause) { $0.setServices(listeners, of: place.machineName) }
    }
    // Docker's have its name server too.
    if case .container(let host, _, let id) = place, docker.engine(on: host)?.container(id) != nil {
      return DockerNetworking.updateListeners(on: host, cause: cause, &self)
    }
    guard let order = runtime.standaloneContainer(at: place)?.spec else {
      if case .container(let node, _, _) = place { wirePods(of: .kubelet(node), cause: cause) }
      return
    }
    let servers: [PodService] = servers(at: place).flatMap(\.listeners)
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.setServices(servers, of: order.network.isEmpty ? order.machine : order.network)
      }
    }
  }

  private func wiredPods(of kubelet: Kubelet) -> [WiredPod] {
    var pods: [WiredPod] = []
    for worker in kubelet.workers.values {
      let uid = worker.pod.uid
      let isOver = worker.pod.body.isTerminal || worker.isStopping && worker.isQuiet
      guard worker.hasSandbox, !worker.address.isEmpty, !isOver else { continue }
      // The network finds a pod by its name, which belongs to the newest one.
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
        guard let outer = UInt16(exactly: port.hostPort),
          let inner = UInt16(exactly: port.containerPort)
        else { return nil }
        return PortMap.Port(
          transport: port.protocol == "UDP" ? "udp" : "tcp",
          address: port.hostIP == "0.0.0.0" ? "" : port.hostIP, outer: outer, inner: inner)
      })
  }
}

extension Fabric {
  /// A LAN of machines; each node with flannel's vxlan backend over its podCIDR and the bridge cni0.
  fileprivate mutating func build(
    _ kubelets: [Kubelet], _ zones: [String], _ range: CIDR, supervised: Bool, bridged: [String]
  ) {
    // The nodes' own addresses are loopback ones in the recordings: the machines have a LAN of their own.
    let router = Self.router(kubelets)
    let lan = addUnderlay(router)
    addOutsideHosts(behind: lan)
    for (index, kubelet) in kubelets.enumerated() {
      let own = CIDR(Self.address(of: kubelet, index, behind: router), router.length)
      addMachine(kubelet, address: own, range, on: lan, hasBridge: bridged.contains(kubelet.node))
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

  /// Installs flanneld and kube-proxy on a node's machine.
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

  /// The address of a node on the LAN: its own where that fits, or else one by its index.
  static func address(of kubelet: Kubelet, _ index: Int, behind router: CIDR) -> IPv4Address {
    let given = IPv4Address(parsing: kubelet.address).flatMap { router.contains($0) ? $0 : nil }
    return given ?? address(at: index, behind: router)
  }

  static func address(at index: Int, behind router: CIDR) -> IPv4Address {
    router.network.host(UInt32(router.length == 24 ? 11 + index : 257 + index))
  }

  /// The router of the nodes' LAN: the first address of the network that they were given, or of one that has room.
  static func router(_ kubelets: [Kubelet]) -> CIDR {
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

  static func vtep(_ index: Int) -> MACAddress {
    MACAddress(0x0EF1_A000_0000 | UInt64(index + 1))
  }

  fileprivate mutating func wire(
    _ wanted: [WiredPod], over before: [WiredPod], on node: String
  ) {
    func services(_ server: WiredPod.Server) -> [PodService] {
      let service = PodService(
        server.port,
        SocketService(answeredOutside: server.program, reservedPorts: server.reservedPorts),
        address: server.address)
      // Names are asked for by UDP as well.
      guard server.program == "coredns", ![8080, 8181, 9153].contains(server.port) else {
        return [service]
      }
      return [PodService(server.port, service.service, kind: .udp), service]
    }
    guard let machine = machine(named: node) else { return }
    for pod in before where !wanted.contains(where: { $0.uid == pod.uid }) {
      pod.usesHostNetwork ? removeAlias(pod.name) : removePod(pod.name)
    }
    for pod in wanted {
      let old = before.first { $0.uid == pod.uid }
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
    let own = wanted.filter(\.usesHostNetwork).flatMap(\.servers)
    if own != before.filter(\.usesHostNetwork).flatMap(\.servers) {
      setServices(own.flatMap(services), of: node, sparing: World.machinePorts)
    }
    let maps = wanted.compactMap(\.portMap)
    if maps != before.compactMap(\.portMap) { mapPorts(maps, on: machine) }
  }
}
