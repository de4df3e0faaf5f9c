import Machines

extension World {
  /// Gives each socket of a network namespace the ID of its process as seen from a place, for `ss -p` and its like.
  mutating func nameHolders(in space: NamespaceID, seenFrom place: ProcessContext.Place) {
    guard let owners = network?.owners, let machine = network?.fabric.view(of: space).machine else {
      return
    }
    var table = processTable(at: place)
    // `on POD` has the pod's network and the machine's processes.
    if case .host(let name) = place, name != machine { table += machineTable(machine) }
    let isOfMachine = network?.fabric.namespace(named: machine) == space
    let near = table.filter { entry in
      entry.isolation.network.map { networkNamespace(at: $0) == space } ?? isOfMachine
    }
    let listeners = Dictionary(near.flatMap { entry in entry.ports.map { ($0, entry) } }) {
      first, _ in first
    }
    let doors = doors.filter { $0.host == machine && isOfMachine }
    network?.change { fabric in
      fabric.nameHolders(in: space) { socket in
        let pid =
          socket.owner.flatMap { owners[$0.number] }
          ?? doors.first { $0.door.port == socket.localPort }?.pid
        let program = pid.map { pid in table.last { $0.target.program == pid } }
        let server =
          listeners[socket.localPort] ?? near.first { $0.name == socket.ownerName.prefix(15) }
        return (program ?? server).map { ($0.number, $0.name) }
      }
    }
  }
}
