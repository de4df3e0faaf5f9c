import Simulation
import Wire

/// The simulated network: all machines, with their namespaces, devices, sockets and processes.
///
/// A fabric is a value that handles one `FabricSignal` at a time. It has no clock or queue. Its
/// owner, a `World` or a `Lab`, passes in the time and schedules the signals in `FabricOutput`.
///
/// Invariants:
/// - Work that can send a frame or resume a process must run inside `handle` or `within`. Otherwise
///   `now` is stale and the output is lost.
/// - A `NamespaceID` is never reused. `self[id]` traps unless the namespace is built, so build a
///   planned one first (see `PodPlan`), or read it with `space`. By convention, `here` is the
///   namespace being worked in.
/// - Timers are never canceled. Handlers ignore stale signals, usually by comparing a generation.
/// - `pendingHops` holds the decisions about the current packet. Clear it before starting on another
///   packet, or they appear in that packet's trace.
///
/// The extensions, by folder:
/// - `Fabric`: the link layer (devices, bridges, ARP), configuration changes and sysctls.
/// - `Stack`: IP, routing, ICMP, UDP, TCP, sockets, and the VXLAN and TUN devices.
/// - `Netfilter`: iptables chains, connection tracking and NAT.
/// - `Processes`: running tools, their system calls, and supervised daemons.
/// - `Flannel`: CNI plugins, flanneld and its leases, and the construction of networks.
/// - `Proxy`: kube-proxy's rules and cloud load balancers.
/// - `Names`: DNS and the simulated internet hosts.
/// - `Namespaces` and `Diagnosis`: networks that a learner builds by hand, and their faults.
package struct Fabric: Sendable {
  /// The storage of one namespace: built (`live` has one element), planned, or removed (neither).
  struct Slot: Sendable {
    var live: ContiguousArray<NetworkNamespace> = []
    var plan: PodPlan?
  }

  var slots = PagedArray<Slot>()
  package internal(set) var machines = PagedArray<Machine>()
  package internal(set) var processes = PagedDictionary<Int, HostProcess>()
  package internal(set) var leases = LeaseHistory()
  /// The rule set of the cluster's kube-proxies; nil when there is no kube-proxy.
  var proxyRules: ProxyRules?
  /// The names that the cluster's CoreDNS serves.
  package internal(set) var names = ClusterNames()
  /// True when the router serves `names`, in place of CoreDNS.
  var hostsClusterNames: Bool = false
  /// Internet hosts that a world adds. Programs find them as if `/etc/hosts` listed them.
  package var ownHosts: [String] = []
  /// Each node's CNI configuration, by machine index.
  var podNetworks = PagedDictionary<Int, PodNetwork>()
  /// Namespaces by name or alias.
  var hosts = PagedDictionary<String, NamespaceID>()
  var machineNames: [String: MachineID] = [:]
  /// The blocked callers, each with the generation that its timeout signal must carry to be valid.
  var waits: [Waiter: UInt64] = [:]
  /// The namespace whose sockets each outside caller is blocked on.
  var outsideWaits: [Waiter: NamespaceID] = [:]
  var nextWait: UInt64 = 1
  var nextProcess = 100
  /// The last partition group that was assigned; 0 if the network was never partitioned.
  var nextGroup = 0
  var nextLineage: UInt64 = 1
  /// How many frames have crossed an interface so far.
  package internal(set) var frameCount = 0
  /// The number of packet sockets in all namespaces.
  var tapCount = 0
  /// True when a program on any machine captures frames.
  package var hasTaps: Bool { tapCount > 0 }
  /// A hash of the commands that have changed devices, addresses, tables, settings or rules.
  package internal(set) var changeDigest: UInt64 = 0
  /// The number of calls that programs have made or replayed so far.
  package internal(set) var effort = 0
  var random: Random
  let seed: UInt64

  // The state below is valid only while a signal is being handled.
  var now = Instant.zero
  /// The microseconds of processing since `now`. Each interface crossing adds one.
  var elapsed: Int64 = 0
  var outbox = FabricOutput()
  /// The decisions about the current packet since it last crossed an interface.
  var pendingHops: [Hop] = []
  /// The VXLAN devices that are encapsulating the current packet, in the order that it entered them.
  var openTunnels: [InterfaceID] = []
  var hopBudget = HopBudget()

  package init(seed: UInt64 = 1) {
    self.seed = seed
    random = Random(seed: seed)
  }

  subscript(namespace: NamespaceID) -> NetworkNamespace {
    _read { yield slots[namespace.index].live[0] }
    _modify { yield &slots[namespace.index].live[0] }
  }

  subscript(interface: InterfaceID) -> Device? {
    // Yield in place, because reading the device through its namespace's array would copy it.
    _read {
      let live = slots[interface.namespace.index].live
      if !live.isEmpty, live[0].devices.indices.contains(interface.device) {
        yield live[0].devices[interface.device]
      } else {
        yield nil
      }
    }
    _modify { yield &slots[interface.namespace.index].live[0].devices[interface.device] }
  }

  /// Handles one signal and adds the results to `out`.
  package mutating func handle(
    _ signal: FabricSignal, at now: Instant, out: inout FabricOutput
  ) {
    within(now, &out) { fabric in fabric.dispatch(signal) }
  }

  /// Runs work that may send frames or resume processes, and adds the results to `out`.
  package mutating func within<Result>(
    _ now: Instant, _ out: inout FabricOutput, _ work: (inout Fabric) -> Result
  ) -> Result {
    self.now = now
    elapsed = 0
    swap(&outbox, &out)
    let result = work(&self)
    swap(&outbox, &out)
    return result
  }

  private mutating func dispatch(_ signal: FabricSignal) {
    // Timers outlive the namespace that set them.
    if let here = signal.namespace, slots[here.index].live.isEmpty, slots[here.index].plan == nil {
      return
    }
    switch signal {
    case .frame(let interface, let packet): arrive(packet, at: interface)
    case .neighbour(let interface, let address, let generation):
      neighbourTimer(interface, address, generation)
    case .portForwards(let interface): portForwards(interface)
    case .reassembly(let namespace, let number): reassemblyTimer(namespace, number)
    case .tcp(let namespace, let socket, let timer, let generation):
      tcpTimer(namespace, socket, timer, generation)
    case .run(let process): run(process)
    case .timeout(let waiter, let generation): timeout(waiter, generation)
    case .tunRead(let interface): tunRead(interface)
    case .relayRead(let namespace, let socket): relayRead(namespace, socket)
    case .serve(let namespace, let socket): serve(namespace, socket)
    case .restart(let machine, let unit): restart(unit, on: machine)
    case .checkRoutes(let machine): checkRoutes(on: machine)
    }
  }

  mutating func schedule(_ signal: FabricSignal, after microseconds: Int64) {
    outbox.scheduled.append((signal, elapsed + microseconds))
  }

  mutating func newLineage() -> UInt64 {
    nextLineage += 1
    return nextLineage - 1
  }

  /// The current time, including the processing of this signal so far.
  var currentTime: Instant { now.after(microseconds: elapsed) }
}

extension Fabric {
  /// Records a decision about the current packet, if frames are being observed.
  mutating func recordHop(_ hop: Hop) {
    if outbox.observesFrames { pendingHops.append(hop) }
  }

  /// Records that a packet was dropped, and why.
  mutating func drop(_ packet: Packet, _ namespace: NamespaceID, _ reason: DropReason) {
    outbox.drops.append(
      DropObservation(
        at: currentTime, namespace: namespace, packet: packet, reason: reason))
    pendingHops = []
  }

  /// Records that a frame crosses an interface, and gives a copy to the packet sockets there.
  mutating func observe(
    _ packet: Packet, at interface: InterfaceID, _ direction: FrameObservation.Direction
  ) {
    elapsed += 1
    frameCount += 1
    if self[interface.namespace].taps > 0 { tap(packet, at: interface, direction) }
    guard outbox.observesFrames else { return }
    guard let name = self[interface]?.name, let link = self[interface]?.link else { return }
    let host = self[interface.namespace].name
    outbox.frames.append(
      FrameObservation(
        at: currentTime, interface: interface, host: host, device: name, direction: direction,
        link: link, bytes: packet.bytes, lineage: packet.lineage, hops: pendingHops))
    pendingHops = []
  }

  /// Delivers a frame to the packet sockets on its device, such as those of tcpdump and arping.
  private mutating func tap(
    _ packet: Packet, at interface: InterfaceID, _ direction: FrameObservation.Direction
  ) {
    let here = interface.namespace
    guard let device = self[interface] else { return }
    // libpcap shows a loopback frame only when it comes back in.
    if case .loopback = device.kind, direction == .outgoing { return }
    let seen = SeenFrame(
      interface: device.name, isOutgoing: direction == .outgoing, link: device.link,
      bytes: packet.bytes, at: currentTime)
    for position in 0..<self[here].sockets.count {
      let socket = self[here].sockets[position]
      guard socket.kind == .packet, socket.device.map({ $0 == interface.device }) ?? true else {
        continue
      }
      deliverToSocket(.frame(seen), to: self[here].sockets.key(at: position), here)
    }
  }
}
