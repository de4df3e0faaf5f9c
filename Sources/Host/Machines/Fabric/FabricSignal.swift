import Wire

/// An event for the fabric: a frame arrives, a timer expires or a process resumes.
package enum FabricSignal: Sendable {
  /// A frame reaches an interface from its other end.
  indirect case frame(InterfaceID, Packet)
  /// The timer of a neighbor entry expires.
  case neighbour(InterfaceID, IPv4Address, generation: UInt32)
  /// A bridge port whose link came up starts to forward.
  case portForwards(InterfaceID)
  /// The reassembly queue with this number times out.
  case reassembly(NamespaceID, UInt64)
  case tcp(NamespaceID, SocketID, TCPTimer, generation: UInt32)
  /// A process resumes, because its pending call has a result.
  case run(ProcessID)
  /// A blocking call times out.
  case timeout(Waiter, generation: UInt64)
  /// flanneld reads the packets queued on its TUN device.
  case tunRead(InterfaceID)
  /// flanneld reads the datagrams queued on its UDP socket.
  case relayRead(NamespaceID, SocketID)
  /// A `SocketService` handles the data that its socket has received.
  case serve(NamespaceID, SocketID)
  case restart(MachineID, unit: String)
  /// flanneld's host-gw backend restores any of its routes that are missing.
  case checkRoutes(MachineID)

  /// The signal's namespace; nil for signals addressed to a process, a waiter or a machine.
  var namespace: NamespaceID? {
    switch self {
    case .frame(let interface, _), .neighbour(let interface, _, _), .portForwards(let interface),
      .tunRead(let interface):
      interface.namespace
    case .reassembly(let here, _), .tcp(let here, _, _, _), .relayRead(let here, _),
      .serve(let here, _):
      here
    case .run, .timeout, .restart, .checkRoutes: nil
    }
  }

  /// True when the signal is only a timer: such signals do not keep a world from being settled.
  package var isDeadline: Bool {
    switch self {
    case .neighbour, .reassembly, .timeout, .restart, .checkRoutes: true
    case .tcp(_, _, let timer, _): timer != .delayedAcknowledgement
    default: false
    }
  }
}

/// The results of handling a signal.
package struct FabricOutput: Sendable {
  /// Signals to schedule, each with its delay in microseconds.
  package var scheduled: [(signal: FabricSignal, after: Int64)] = []
  /// Frames that crossed an interface, if frames are being observed.
  package var frames: [FrameObservation] = []
  /// Dropped packets. They are recorded even if frames are not being observed.
  package var drops: [DropObservation] = []
  /// For each connection that a DNAT rule redirected: its first packet's lineage, and the new address.
  package var redirections: [(lineage: UInt64, address: IPv4Address)] = []
  /// The results of calls that a `Waiter.outside` made.
  package var answers: [(token: UInt64, answer: HostAnswer)] = []
  /// Requests to servers whose responses are computed outside the fabric.
  package var questions: [ServiceRequest] = []
  /// The names of the namespaces whose servers responded on a connection, in order.
  package var served: [String] = []
  package var edits: [NetworkEdit] = []
  /// Processes that ended.
  package var exits: [ProcessID] = []
  package var observesFrames: Bool

  package init(observesFrames: Bool = false) { self.observesFrames = observesFrames }
}
