import Simulation
import Wire

/// Splices two TCP connections in different namespaces, as port forwarding does: bytes that one
/// receives are sent on the other. Each socket's `Joint` refers to its counterpart.
extension Fabric {
  /// The latency in microseconds through the API server, the kubelet and the container runtime.
  private static let spliceLatency: Int64 = 900

  /// Connects to a loopback port in the namespace `name`, and splices that connection to the socket
  /// `id`. Returns nil while the connection is pending.
  mutating func join(
    _ id: SocketID, with name: String, _ port: UInt16, _ here: NamespaceID, _ waiter: Waiter
  ) -> HostAnswer? {
    guard let there = namespace(named: name) else { return .failure(.noEntry, 0) }
    materialize(there)
    var socket = Socket(.tcp)
    socket.ownerName = self[here].sockets[key: id]?.ownerName ?? ""
    socket.joint = Joint(namespace: here, socket: id)
    let counterpart = open(socket, there)
    guard let position = self[here].sockets.position(of: id) else { return .failure(.invalid, 0) }
    self[here].sockets[position].joint = Joint(namespace: there, socket: counterpart)
    pendingHops = []
    let lineage: UInt64 = self[here].sockets[position].lineage
    if let reason = startConnecting(counterpart, to: .loopback, port: port, there, lineage: lineage)
    {
      unsplice(id, here)
      return .failure(reason, 0)
    }
    wakeJoint(id, here)
    return wait(on: counterpart, nil, there, waiter)
  }

  /// Schedules the forwarding of a spliced socket's received bytes or end of stream.
  mutating func wakeJoint(_ id: SocketID, _ here: NamespaceID) {
    guard let position = self[here].sockets.position(of: id),
      !self[here].sockets[position].isScheduled
    else { return }
    self[here].sockets[position].isScheduled = true
    schedule(.serve(here, id), after: Self.spliceLatency)
  }

  /// Forwards a socket's received bytes to its counterpart, followed by a FIN if the stream has
  /// ended.
  mutating func forwardSpliced(_ id: SocketID, _ joint: Joint, _ here: NamespaceID) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    update(id, here) { $0.incoming = [] }
    pendingHops = []
    guard !slots[joint.namespace.index].live.isEmpty else { return }
    if !connection.incoming.isEmpty {
      writeConnection(connection.incoming, joint.socket, joint.namespace)
    }
    guard connection.isFinReceived else { return }
    update(joint.socket, joint.namespace) { $0.isFinQueued = true }
    push(joint.socket, joint.namespace)
  }

  /// Ends a splice after one socket has closed, and closes its counterpart.
  mutating func unsplice(_ id: SocketID, _ here: NamespaceID) {
    guard let position = self[here].sockets.position(of: id),
      let joint = self[here].sockets[position].joint
    else { return }
    // Discard unread bytes, so that closing sends a FIN instead of a reset.
    self[here].sockets[position].joint = nil
    self[here].sockets[position].tcp?.incoming = []
    guard !slots[joint.namespace.index].live.isEmpty,
      let counterpart = self[joint.namespace].sockets.position(of: joint.socket)
    else { return }
    self[joint.namespace].sockets[counterpart].joint = nil
    self[joint.namespace].sockets[counterpart].tcp?.incoming = []
    closeConnection(joint.socket, joint.namespace)
  }
}

/// The socket in another namespace that a socket is spliced to.
struct Joint: Hashable, Sendable {
  let namespace: NamespaceID
  let socket: SocketID
}
