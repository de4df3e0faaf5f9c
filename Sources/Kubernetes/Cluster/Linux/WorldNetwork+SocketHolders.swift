import Machines

extension WorldNetwork {
  /// Labels each socket of a network namespace with the ID and name of its process.
  ///
  /// - Parameters:
  ///   - table: The visible processes.
  ///   - near: Those of them that are in the namespace.
  ///   - apiListeners: The namespace's ports behind which the API server answers.
  ///   - connections: The namespace's nominal connections.
  mutating func nameHolders(
    in namespace: NamespaceID, table: [ProcessEntry], near: [ProcessEntry],
    apiListeners: [BoundListener], connections: [Socket]
  ) {
    let owners = owners
    let listeners = Dictionary(near.flatMap { entry in entry.ports.map { ($0, entry) } }) {
      first, _ in first
    }
    change { fabric in
      fabric.nameHolders(in: namespace, connections: connections) { socket in
        if socket.tcp?.state == .timeWait { return nil }
        let pid =
          socket.owner.flatMap { owners[$0.number] }
          ?? apiListeners.first { $0.listener.port == socket.localPort }?.pid
        let program = pid.map { pid in table.last { $0.target.program == pid } }
        let server =
          listeners[socket.localPort] ?? near.first { $0.name == socket.ownerName.prefix(15) }
        return (program ?? server).map { ($0.number, $0.name) }
      }
    }
  }
}
