import Machines
import Simulation

// Applies the faults and ports of systemd units in the packet-level network.
extension Fabric {
  /// Injects a fault into a unit. `process` is nil if the unit is not running.
  mutating func apply(
    _ fault: ComponentFault, toUnit name: String, on machine: MachineID, process: ProcessID?
  ) {
    switch (fault, process) {
    case (.stop, _): stopUnit(name, on: machine)
    case (.start, nil): startUnit(name, on: machine)
    case (.start, let id?):
      setHung(id, false)
      setDelay(id, microseconds: 0)
    case (.crash, let id?): kill(id)
    case (.hang, let id?): setHung(id, true)
    case (.slow(let delay), let id?): setDelay(id, microseconds: delay)
    case (_, nil): break
    }
  }

  mutating func setPorts(of unit: MachineUnit, in namespace: NamespaceID, open isOpen: Bool) {
    let service = SocketService(answeredOutside: ProcessEntry.program(of: unit.command))
    for port in unit.ports {
      if isOpen {
        _ = listen(for: service, on: port.local.address, port.local.port, in: namespace)
      } else {
        stopServing(port.local.port, in: namespace)
      }
    }
  }
}
