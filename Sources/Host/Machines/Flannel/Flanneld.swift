import Simulation
import Wire

/// How a node's part of the flannel network is set up.
package struct FlannelNode: Sendable {
  package var backend: FlannelBackend
  package var network: CIDR
  package var subnet: CIDR
  package var underlay: String
  package var vtep: MACAddress
  /// The supervisor's restart policy for flanneld.
  package var restart: Unit.Restart
  /// True when flanneld restores missing routes (host-gw checks every ten seconds).
  package var repairsRoutes = false

  package init(
    _ backend: FlannelBackend, network: CIDR, subnet: CIDR, underlay: String = "eth0",
    vtep: MACAddress, restart: Unit.Restart = .never
  ) {
    self.backend = backend
    self.network = network
    self.subnet = subnet
    self.underlay = underlay
    self.vtep = vtep
    self.restart = restart
  }
}

extension Fabric {
  /// Configures a node for flannel and starts its flanneld, which knows all current leases.
  /// `node.subnet` is the node's podCIDR.
  package mutating func installFlannel(_ node: FlannelNode, on machine: MachineID) {
    let here = machines[machine.index].namespace
    guard let underlay = self[here].device(named: node.underlay) else { return }
    let publicAddress = self[here].devices[underlay]?.primaryAddress ?? .any
    var view = FlannelView(
      backend: node.backend, network: node.network, subnet: node.subnet,
      publicAddress: publicAddress, vtep: node.vtep, underlay: underlay)
    view.seen = leases.revision
    self[here].flannel = view
    if node.repairsRoutes, node.backend == .hostGateway {
      schedule(.checkRoutes(machine), after: FlannelBackend.routeCheck)
    }
    addUnit(
      Unit(
        name: "flanneld", restart: node.restart, work: node.backend == .udp ? .flanneld : .idle),
      on: machine)
  }

  /// A starting flanneld creates its VXLAN device if that is missing, gives it its address and sets
  /// it up (newVXLANDevice and Configure in flannel's backend/vxlan).
  mutating func ensureVXLANDevice(on machine: MachineID) {
    let here: NamespaceID = machines[machine.index].namespace
    guard let view = self[here].flannel, view.backend == .vxlan else { return }
    if view.device == nil {
      if let other = self[here].device(named: "flannel.1") { removeDevice(other, in: here) }
      let mtu: Int = (self[here].devices[view.underlay]?.mtu ?? 1500) - view.backend.overhead
      var device = Device("flannel.1", .vxlan, mac: view.vtep, mtu: mtu)
      device.tunnel = Device.VXLANTunnel(
        identifier: FlannelBackend.vni, local: view.publicAddress, underlay: view.underlay)
      let index: DeviceIndex = addDevice(device, in: here)
      self[here].flannel?.device = index
    }
    guard let index = self[here].flannel?.device else { return }
    _ = addAddress(CIDR(view.subnet.network.address, 32), to: index, scope: .universe, here)
    if self[here].devices[index]?.isUp == false { setUp(InterfaceID(here, index), true) }
  }

  /// Restores deleted host-gw routes, and schedules the next check (routeCheck in flannel's
  /// backend/route_network.go).
  mutating func checkRoutes(on machine: MachineID) {
    let here = machines[machine.index].namespace
    guard self[here].flannel?.backend == .hostGateway else { return }
    let unit = machines[machine.index].units.first { $0.name == "flanneld" }
    if let id = unit?.process, processes[id.number]?.isHung == false {
      self[here].deletedShared.routes = []
    }
    schedule(.checkRoutes(machine), after: FlannelBackend.routeCheck)
  }

  /// Creates the TUN device and the UDP socket of flanneld's UDP backend.
  mutating func flanneldStarts(_ process: ProcessID, on machine: MachineID) {
    let here = machines[machine.index].namespace
    guard let view = self[here].flannel, view.backend == .udp, view.device == nil else { return }
    let mtu = (self[here].devices[view.underlay]?.mtu ?? 1500) - view.backend.overhead
    var device = Device("flannel0", .tun, mac: .zero, mtu: mtu)
    device.tun = Device.Tun(process: process)
    device.transmitQueueLength = 500
    let index = addDevice(device, in: here)
    self[here].flannel?.device = index
    _ = addAddress(CIDR(view.subnet.network.address, 32), to: index, scope: .universe, here)
    setUp(InterfaceID(here, index), true)
    var route = Route(view.network, device: index)
    route.scope = .universe
    self[here].addRoute(route)
    var socket = Socket(.udp)
    socket.local = view.publicAddress
    socket.localPort = FlannelBackend.udpPort
    socket.owner = process
    socket.ownerName = "flanneld"
    socket.relay = InterfaceID(here, index)
    _ = open(socket, here)
    let latest = leases.revision
    self[here].flannel?.seen = latest
  }

  /// Removes a process's TUN devices, which exist only while it holds them open.
  mutating func flanneldEnds(_ process: ProcessID, on machine: MachineID) {
    let here = machines[machine.index].namespace
    for index in self[here].devices.indices where self[here].devices[index]?.tun?.process == process
    {
      removeDevice(index, in: here)
      if self[here].flannel?.device == index { self[here].flannel?.device = nil }
    }
  }
}
