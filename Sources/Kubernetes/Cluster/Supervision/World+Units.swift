import Machines
import Servers
import Simulation
import TLS
import Wire

// The state of the machines' systemd services (units), and the effects of their starts and exits.
// `inflict` applies a fault, such as a stop or a crash. The `fabric` is the packet-level network,
// which is built on first use. A laboratory, or network lab, is a world with machines but no
// cluster; its pods are bare network namespaces with one program each.
extension World: UnitStatusEnvironment, ProgramNameSource {
  /// The services of a machine, whether they run or not.
  package func units(of host: String) -> [MachineUnit] {
    UnitStatus.units(of: host, self)
  }

  mutating func log(_ change: UnitLog.Change, of component: Component) {
    guard let (unit, host) = UnitStatus.unit(of: component, self) else { return }
    if change == .started { StartupFiles.restore(of: unit.name, on: host, in: &files) }
    let count: Int = unitLog.entries.count
    unitLog.note(UnitLog.Entry(host: host, unit: unit.name, at: now, change: change))
    // Record the change in the journal only if the unit log accepted it.
    if unitLog.entries.count > count {
      let exitCode: Int32? = if case .ended(let code) = change { code } else { nil }
      record(.service(unit.name, host: host, isRunning: change == .started, exitCode: exitCode))
    }
    if network != nil { setPorts(of: unit, on: host, open: change == .started) }
  }

  /// Runs `systemctl start` or `stop`. Returns false if the machine has no such service.
  @discardableResult
  mutating func set(unit name: String, on host: String, running: Bool, cause: EventID?) -> Bool {
    guard let unit = units(of: host).first(where: { $0.name == name }) else { return false }
    if !(running && unit.isRunning) {
      inflict(running ? .start : .stop, on: unit.component, cause: cause)
    }
    return true
  }

  /// Tells a node's kubelet whether containerd is down or slow. Does nothing for other components.
  mutating func followRuntime(_ component: Component) {
    guard case .unit("containerd", let host) = component else { return }
    kubelets.setRuntime(
      of: host, isDown: faults.isDownOrHung(component) || !containerdSettings(on: host).servesCRI,
      delay: Milliseconds(faults.delay(of: component) / 1000))
  }

  // MARK: Services that work on packets

  /// True for a service that runs inside the packet-level network: flanneld, kube-proxy, and those
  /// of a network lab.
  func isNetworkUnit(_ name: String, on host: String) -> Bool {
    if name == UnitStatus.laboratoryProgram, isLaboratoryPod(host) { return true }
    guard let fabric = network?.fabric, let machine = fabric.machine(named: host) else {
      return kubelets[host] != nil && ["flanneld", "kube-proxy"].contains(name)
    }
    return fabric.machines[machine.index].units.contains { $0.name == name }
  }

  /// True for a machine of a network lab, other than the workstation and the switch.
  package func isLaboratoryMachine(_ host: String) -> Bool {
    guard isLaboratory, let machine = network?.fabric.machine(named: host) else { return false }
    return machine != network?.fabric.router && host != Place.workstationName
  }

  /// The names of a network lab's machines and pods, other than the workstation and the switch.
  package var laboratoryHosts: (machines: [String], pods: [String]) {
    let names: [String] = network?.fabric.spaces.map(\.name) ?? []
    return (names.filter(isLaboratoryMachine), names.filter(isLaboratoryPod))
  }

  func isLaboratoryPod(_ host: String) -> Bool {
    guard isLaboratory, let fabric = network?.fabric else { return false }
    if NamedNamespace.machine(inKey: host) != nil { return false }
    return fabric.namespace(named: host) != nil && fabric.machine(named: host) == nil
  }

  /// Nothing supervises the program, so it stays down after a crash.
  private mutating func inflict(_ fault: ComponentFault, onLaboratoryPod pod: String) {
    let component = Component.unit(UnitStatus.laboratoryProgram, on: pod)
    faults.apply(fault, toUnsupervised: component)
    let isDown = faults.isDown(component)
    let isHung = faults.isHung(component)
    let delay = faults.delay(of: component)
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) {
        $0.setApplication(in: pod, isRunning: !isDown, isHung: isHung, delayMicroseconds: delay)
      }
    }
  }

  mutating func inflict(_ fault: ComponentFault, onNetworkUnit name: String, of host: String) {
    if isLaboratoryPod(host) { return inflict(fault, onLaboratoryPod: host) }
    materializeNetwork()
    guard let machine = network?.fabric.machine(named: host) else { return }
    let process = network?.fabric.process(named: name, on: machine)
    switch fault {
    case .stop: log(.stopped, of: .unit(name, on: host))
    case .start: log(.started, of: .unit(name, on: host))
    case .crash: if process != nil { log(.ended(137), of: .unit(name, on: host)) }
    case .hang, .slow: break
    }
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.apply(fault, toUnit: name, on: machine, process: process)
      }
    }
    if name == "flanneld" { flanneldFollows(fault, on: host) }
  }

  /// Records that systemd has restarted a crashed service of the packet-level network.
  mutating func networkUnitRestarts(_ name: String, on machine: MachineID, cause: EventID) {
    guard let host = network?.fabric.machines[machine.index].name,
      network?.fabric.process(named: name, on: machine) != nil
    else { return }
    log(.started, of: .unit(name, on: host))
    if name == "flanneld" { flanneldStarts(on: machine, cause: cause) }
  }

  /// The current state of a unit, container, process or control plane component.
  package func state(of component: Component) -> ComponentState {
    UnitStatus.state(of: component, self)
  }

  /// True for the machine that runs an external control plane as systemd services. A managed
  /// cluster has no such machine.
  func isControlPlaneMachine(_ host: String) -> Bool {
    host == Self.host && controlPlane == nil && !isManaged && !kubelets.names.isEmpty
  }

  func kubeletFault(on host: String) -> KubeletFault? {
    KubeletStartup.fault(on: host, self)
  }

  func installedUnits(of host: String) -> [MachineUnit] {
    UnitTable.units(of: host, self)
  }

  // MARK: Ports

  /// The ports on a node that belong to no container.
  static let machinePorts: [UInt16] =
    ([.ssh] + UnitPort.kubelet(KubeletSettings())).map(\.local.port) + [minikubePort]

  /// Opens the service ports of a machine that has joined the packet-level network.
  mutating func openUnitPorts(on host: String) {
    for unit in units(of: host) where unit.isRunning { setPorts(of: unit, on: host, open: true) }
  }

  mutating func setPorts(of unit: MachineUnit, on host: String, open isOpen: Bool) {
    // Leave all ports of the workstation free for the learner.
    guard !unit.ports.isEmpty, host != Place.workstationName,
      let namespace = network?.fabric.namespace(named: host)
    else { return }
    // A kubelet whose configuration is broken ends before it listens.
    let isOpen =
      isOpen
      && !(unit.name == "kubelet" && faults.isDown(unit.component)
        && kubeletFault(on: host)?.isAlive == false)
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.setPorts(of: unit, in: namespace, open: isOpen)
      }
    }
  }

  /// Serves a request to a systemd service's port. Returns false if the request is for something
  /// else.
  mutating func serveUnit(_ incoming: ServiceRequest, cause: EventID?) -> Bool {
    let host = incoming.request.host
    let number: UInt16 = incoming.request.localPort
    let isUnitPort: Bool =
      [UnitPort.ssh, .proxyMetrics].contains { $0.local.port == number }
      || kubelets[host].map {
        [$0.settings.server.port, $0.settings.healthServer.port].contains(number)
      } == true
    guard isUnitPort, host != Place.workstationName,
      let unit = units(of: host).first(where: {
        $0.isRunning && $0.ports.contains { $0.local.port == number }
      }),
      let port = unit.ports.first(where: { $0.local.port == number })
    else { return false }
    // A hung service accepts the connection and never replies.
    if unit.isHung { return true }
    if port.role == .proxyMetrics,
      let note = ComponentLimitations.endpoints[String(incoming.path ?? "")]
    {
      limitations.report(note)
    }
    let reply: UnitPort.Reply? =
      switch port.role {
      case .ssh: UnitPort.sshReply
      case .proxyMetrics: UnitPort.Reply(bytes: ProxyServer.metricsPage(at: incoming.path).bytes())
      case .kubeletHealth: UnitPort.healthReply(to: incoming)
      case .kubelet:
        UnitPort.kubeletReply(to: open(incoming) { _, _ in UnitPort.kubeletGreeting(on: host) })
      }
    guard let reply else { return true }
    schedule(
      .answer(incoming, reply.bytes, closes: reply.closes, reply.session),
      afterMicroseconds: faults.delay(of: unit.component), cause: cause)
    return true
  }

  // MARK: Configuration

  mutating func configureKubelet(on node: String) {
    let (settings, notes) = KubeletStartup.read(on: node, self)
    for note in notes { limitations.report(note) }
    let portsChange: Bool =
      kubelets[node].map { UnitPort.kubelet($0.settings) } != UnitPort.kubelet(settings)
    if portsChange { setKubeletPorts(on: node, open: false) }
    kubelets.change(node) { $0.adopt(settings) }
    if portsChange { setKubeletPorts(on: node, open: true) }
    guard let namespace = network?.fabric.namespace(named: node) else { return }
    changeFabric(cause: nil) { $0.kubeletStarts(in: namespace) }
  }

  private mutating func setKubeletPorts(on node: String, open isOpen: Bool) {
    for unit in installedUnits(of: node) where unit.component == .kubelet(node) {
      setPorts(of: unit, on: node, open: isOpen)
    }
  }

  mutating func configureRuntime(on node: String) {
    let text: String? = KubeletStartup.text(of: NodePaths.containerdConfig, on: node, self)
    let settings = ContainerdSettings(text ?? "")
    // containerd's configuration takes effect only on the nodes of a cluster whose control plane
    // runs as static pods. Elsewhere, any such file gets a note.
    let isSimulated: Bool = controlPlane != nil && kubelets[node] != nil
    if isSimulated ? settings.hasOtherSettings : text != nil,
      let note = KubeletLimitations.runtime[NodePaths.containerdConfig]
    {
      limitations.report(note)
    }
    guard isSimulated else { return }
    controlPlane?.runtimes[node] = settings
    if settings.servesCRI, !settings.usesSystemdCgroups,
      let note = KubeletLimitations.runtime["SystemdCgroup = false"]
    {
      limitations.report(note)
    }
  }

  // MARK: Names

  /// The machines that programs run on.
  package var machineNames: [String] {
    if isLaboratory { return network?.fabric.machines.map(\.name) ?? [] }
    let others = (docker.engines.map(\.host) + [Self.host].filter(isControlPlaneMachine))
      .filter { $0 != Place.workstationName && kubelets[$0] == nil }
    return [Place.workstationName] + kubelets.names + others
  }

  /// The programs of a machine, of a pod (`NAME`, `NAMESPACE/NAME`) or of one of Docker's containers.
  package func namedPrograms(on host: String) -> [NamedProgram] {
    ProgramNames.programs(on: host, self)
  }

  package func components(named name: String, on host: String) -> [Component] {
    namedPrograms(on: host).filter { $0.names.contains(name) }.map(\.component)
  }
}
