import Machines

extension MachineFault {
  /// The names of the machines that the fault applies to.
  var machines: [String] {
    switch self {
    case .unplug(let host), .plug(let host): [host]
    case .partition(let hosts): hosts
    default: []
    }
  }
}

extension Fabric {
  /// Applies a network fault. Returns false if it names an unknown machine.
  mutating func apply(_ fault: MachineFault) -> Bool {
    switch fault {
    case .unplug(let host), .plug(let host):
      guard let machine = machine(named: host) else { return false }
      if case .plug = fault { setPlugged(machine, true) } else { setPlugged(machine, false) }
    case .partition(let hosts):
      let members = hosts.compactMap { machine(named: $0) }
      guard members.count == hosts.count else { return false }
      partition(members)
    case .heal: heal()
    }
    return true
  }

  /// Returns the hosts among `names` that cannot reach `target`.
  func hosts(_ names: [String], cutOffFrom target: MachineID) -> [String] {
    names.filter { name in machine(named: name).map { !reaches($0, target) } ?? false }
  }
}
