extension Place {
  /// The name of the machine that represents the LAN and the internet beyond it.
  package static let outsideName: String = "lan"

  package init(machine name: String) {
    self = name == Self.workstationName ? .workstation : .host(name)
  }

  /// A container that belongs to no pod.
  package init(container id: String, on host: String) {
    self = .container(node: host, pod: "", name: id)
  }

  /// The machine that a program runs on; a container's is its host.
  package var machineName: String {
    switch self {
    case .workstation: Self.workstationName
    case .host(let name): name
    case .container(let node, _, _): node
    }
  }
}
