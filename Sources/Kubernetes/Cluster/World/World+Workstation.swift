import Machines
import Simulation
import Wire

// The workstation joins the LAN when one of its commands first needs a network.
extension World {
  /// Connects a machine that is not a node to the nodes' LAN, and creates the LAN if necessary.
  package mutating func joinLAN(_ host: String, cause: EventID?) {
    if network == nil {
      var fabric = Fabric(seed: networkSeed)
      var out = FabricOutput()
      fabric.within(now, &out) {
        let lan = $0.addUnderlay(CIDR(IPv4Address(192, 168, 56, 1), 24), name: Place.outsideName)
        $0.addOutsideHosts(behind: lan)
      }
      fabric.ownHosts = ownHosts
      network = WorldNetwork(fabric)
    }
    guard network?.fabric.machine(named: host) == nil else { return }
    let length = Fabric.router(kubelets.names.compactMap { kubelets[$0] }).length
    change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        guard let lan = fabric.router,
          let router = fabric.address(of: "br0", on: lan) ?? fabric.address(of: "sw0", on: lan)
        else { return }
        let count = fabric.machines.count
        let range = CIDR(router, length)
        let address = range.network.host(count < 90 ? UInt32(100 + count) : 250)
        _ = fabric.addNode(host, address: CIDR(address, length), on: lan)
      }
    }
    openUnitPorts(on: host)
  }

  /// True if a process only waits for connections, so that the user continues at another prompt.
  package func isServing(_ pid: Int) -> Bool {
    if case .stay? = processes[pid].tape.pending { return true }
    // A process that waits for tool output has already consumed all earlier output.
    guard processes[pid].isUsingTool, let tool = processes[pid].tool,
      let process = network?.fabric.processes[tool]
    else { return false }
    return process.name == PortForwarding.tool.name
      && network?.fabric.waitsForever(process.id) ?? false
  }

  /// True when a program's variables and folder carry over to the next line typed there; a job's do not.
  func isShell(_ pid: Int) -> Bool {
    let process = processes[pid]
    let jobs = sessions[process.context.place]?.jobs ?? []
    return process.role == .typed && !jobs.contains { $0.pid == pid }
  }
}
