import Simulation
import Wire

/// TCP output, timers, and connecting and closing (net/ipv4/tcp_output.c, tcp_timer.c).
extension Fabric {
  /// Sends one segment, with header fields from the connection's current state.
  mutating func sendSegment(
    _ id: SocketID, _ flags: TCP.Flags, _ here: NamespaceID, sequence: UInt32? = nil,
    payload: [UInt8] = [], lineage: UInt64? = nil
  ) {
    guard let socket = self[here].sockets[key: id], let connection = socket.tcp,
      let remote = socket.remote
    else { return }
    let isSyn = flags.contains(.syn)
    var segment = TCP.Segment(from: socket.localPort, to: socket.remotePort, flags: flags)
    segment.sequence = sequence ?? (isSyn ? connection.initialSend : connection.sendNext)
    if flags.contains(.acknowledge) { segment.acknowledgement = connection.receiveNext }
    let clock = UInt32(truncatingIfNeeded: currentTime.microseconds / 1000 &+ 3_600_000)
    let size = ownSegmentSize(towards: remote, here)
    if isSyn {
      segment.options = [.maximumSegmentSize(UInt16(clamping: size))]
      // The window is a multiple of the segment size, less 12 bytes of timestamp option in a
      // SYN-ACK.
      let room = flags.contains(.acknowledge) ? size - 12 : size
      segment.window = UInt16(clamping: 65_535 / max(1, room) * max(1, room))
      if connection.usesTimestamps {
        segment.options += [
          .selectivePermitted, .timestamps(value: clock, echo: connection.echoTime),
        ]
      } else {
        segment.options += [.nop, .nop, .selectivePermitted]
      }
      segment.options += [.nop, .windowScale(7)]
    } else {
      segment.window = 502
      if connection.usesTimestamps {
        segment.options = [.nop, .nop, .timestamps(value: clock, echo: connection.echoTime)]
      }
    }
    segment.payload = payload
    if flags.contains(.acknowledge) {
      update(id, here) {
        $0.owesAcknowledgement = false
        $0.acknowledgementGeneration &+= 1
      }
    }
    var options = SendOptions()
    options.source = socket.local
    options.timeToLive = socket.options.timeToLive
    options.mark = socket.options.mark
    if isSyn, flags.contains(.acknowledge) { options.identification = 0 }
    options.lineage = lineage
    let result = send(
      segment.bytes(from: socket.local, to: remote), kind: IPv4.tcp, to: remote, options, here,
      describe: .tcpSegment(flags: flags.names))
    // Like tcp_connect, fail only on ECONNREFUSED. A SYN that is dropped locally is retransmitted.
    if case .failure(.connectionRefused) = result, connection.state == .synSent {
      reset(id, .connectionRefused, here)
    }
  }

  /// Sends what the peer's window and the segment size allow, then the FIN.
  mutating func push(_ id: SocketID, _ here: NamespaceID) {
    while let connection = self[here].sockets[key: id]?.tcp {
      guard [.established, .closeWait, .finWait1, .closing, .lastAck].contains(connection.state)
      else { return }
      let sent = Int(Int32(bitPattern: connection.sendNext &- connection.unacknowledged))
      let inFlight = min(sent - (connection.isFinSent ? 1 : 0), connection.outgoing.count)
      let unsent = connection.outgoing.count - inFlight
      // The congestion window is fixed at ten segments.
      let room = min(connection.peerWindow, 10 * connection.segmentSize) - inFlight
      let maximumPayload = connection.segmentSize - (connection.usesTimestamps ? 12 : 0)
      let length = min(unsent, room, maximumPayload)
      if length > 0, !connection.isFinSent {
        let bytes = Array(connection.outgoing[inFlight..<inFlight + length])
        let sequence = connection.sendNext
        update(id, here) { $0.sendNext &+= UInt32(length) }
        sendSegment(
          id, length == unsent ? [.push, .acknowledge] : .acknowledge, here, sequence: sequence,
          payload: bytes)
        armRetransmission(id, here)
        continue
      }
      guard unsent == 0, connection.isFinQueued, !connection.isFinSent else { return }
      let sequence = connection.sendNext
      update(id, here) {
        $0.sendNext &+= 1
        $0.isFinSent = true
        $0.state = $0.state == .closeWait ? .lastAck : .finWait1
      }
      sendSegment(id, [.fin, .acknowledge], here, sequence: sequence)
      armRetransmission(id, here)
      return
    }
  }

  mutating func writeConnection(_ bytes: [UInt8], _ id: SocketID, _ here: NamespaceID) {
    update(id, here) { $0.outgoing += bytes }
    push(id, here)
  }

  /// Implements close(2): sends a FIN after the queued data, or a reset if received data is unread.
  mutating func closeConnection(_ id: SocketID, _ here: NamespaceID) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return discard(id, here) }
    unsplice(id, here)
    if let index = self[here].sockets.position(of: id) {
      self[here].sockets[index].isOrphan = true
      self[here].sockets[index].service = nil
    }
    switch connection.state {
    case .synSent, .closed: discard(id, here)
    case .timeWait, .lastAck, .closing, .finWait1, .finWait2: break
    default:
      if !connection.incoming.isEmpty {
        sendSegment(id, [.reset, .acknowledge], here)
        return discard(id, here)
      }
      update(id, here) { $0.isFinQueued = true }
      push(id, here)
    }
  }

  /// Sends the SYN of a new connection. Returns an error if there is no route or source address.
  mutating func startConnecting(
    _ id: SocketID, to remote: IPv4Address, port: UInt16, _ here: NamespaceID,
    lineage: UInt64? = nil
  ) -> Errno? {
    guard let index = self[here].sockets.position(of: id) else { return .invalid }
    switch lookup(remote, in: here) {
    case .failure(let reason): return reason
    case .success(let decision):
      guard let source = sourceAddress(decision, here) else { return .networkUnreachable }
      if self[here].sockets[index].local == .any { self[here].sockets[index].local = source }
    }
    if self[here].sockets[index].localPort == 0 {
      self[here].sockets[index].localPort = freePort(.tcp, here)
    }
    self[here].sockets[index].remote = remote
    self[here].sockets[index].remotePort = port
    self[here].sockets[index].tcp = TCPConnection(
      .synSent, initialSend: UInt32(truncatingIfNeeded: self[here].random.next()))
    discardPredecessor(of: self[here].sockets[index], here)
    sendSegment(id, .syn, here, lineage: lineage)
    armRetransmission(id, here)
    return nil
  }

  /// A connection in TIME-WAIT with the same ports would receive the new one's segments.
  private mutating func discardPredecessor(of socket: Socket, _ here: NamespaceID) {
    let position: Int? = self[here].sockets.elements.firstIndex {
      $0.localPort == socket.localPort && $0.remotePort == socket.remotePort
        && $0.remote == socket.remote && $0.local == socket.local && $0.tcp?.state == .timeWait
    }
    if let position { discard(self[here].sockets.key(at: position), here) }
  }

  mutating func armRetransmission(_ id: SocketID, _ here: NamespaceID) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    update(id, here) { $0.generation &+= 1 }
    let isHandshake = [.synSent, .synReceived].contains(connection.state)
    let base =
      isHandshake ? TCPConnection.firstRetransmission : TCPConnection.laterRetransmission
    let linear = connection.state == .synSent ? TCPConnection.linearRetries : 0
    let doublings = min(max(0, connection.retries - linear), 9)
    schedule(
      .tcp(here, id, .retransmit, generation: connection.generation &+ 1),
      after: min(base << Int64(doublings), 120_000_000))
  }

  mutating func armTimeWait(_ id: SocketID, _ here: NamespaceID) {
    update(id, here) { $0.generation &+= 1 }
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    schedule(
      .tcp(here, id, .timeWait, generation: connection.generation),
      after: TCPConnection.timeWait)
    forgetOldest(here)
  }

  /// Discards the oldest TIME-WAIT socket if there are more than `net.ipv4.tcp_max_tw_buckets`.
  private mutating func forgetOldest(_ here: NamespaceID) {
    let sockets = self[here].sockets
    guard sockets.count > TCPConnection.timeWaitLimit else { return }
    let waiting = (0..<sockets.count).filter { sockets[$0].tcp?.state == .timeWait }
    guard waiting.count > TCPConnection.timeWaitLimit, let oldest = waiting.first else { return }
    discard(sockets.key(at: oldest), here)
  }

  mutating func tcpTimer(
    _ here: NamespaceID, _ id: SocketID, _ timer: TCPTimer, _ generation: UInt32
  ) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    pendingHops = []
    switch timer {
    case .timeWait where connection.generation == generation: discard(id, here)
    case .delayedAcknowledgement
    where connection.acknowledgementGeneration == generation && connection.owesAcknowledgement:
      sendSegment(id, .acknowledge, here)
    case .retransmit where connection.generation == generation: retransmit(id, connection, here)
    default: break
    }
  }

  private mutating func retransmit(
    _ id: SocketID, _ connection: TCPConnection, _ here: NamespaceID
  ) {
    guard connection.unacknowledged != connection.sendNext else { return }
    let limit =
      switch connection.state {
      case .synSent: TCPConnection.connectRetries + 1
      case .synReceived: 5
      default: 15
      }
    guard connection.retries < limit else { return reset(id, .timedOut, here) }
    update(id, here) { $0.retries += 1 }
    switch connection.state {
    case .synSent: sendSegment(id, .syn, here)
    case .synReceived: sendSegment(id, [.syn, .acknowledge], here)
    default:
      let maximumPayload = connection.segmentSize - (connection.usesTimestamps ? 12 : 0)
      let sent = Int(Int32(bitPattern: connection.sendNext &- connection.unacknowledged))
      let inFlight = min(sent - (connection.isFinSent ? 1 : 0), connection.outgoing.count)
      if inFlight > 0 {
        sendSegment(
          id, [.push, .acknowledge], here, sequence: connection.unacknowledged,
          payload: Array(connection.outgoing.prefix(min(inFlight, maximumPayload))))
      } else {
        sendSegment(id, [.fin, .acknowledge], here, sequence: connection.unacknowledged)
      }
    }
    armRetransmission(id, here)
  }

  /// Aborts a connection. A blocked caller gets the error; otherwise the next call does.
  mutating func reset(_ id: SocketID, _ reason: Errno, _ here: NamespaceID) {
    guard let index = self[here].sockets.position(of: id) else { return }
    let socket = self[here].sockets[index]
    self[here].sockets[index].tcp?.state = .closed
    self[here].sockets[index].tcp?.generation &+= 1
    self[here].sockets[index].tcp?.acknowledgementGeneration &+= 1
    if let waiter = socket.waiter {
      self[here].sockets[index].waiter = nil
      complete(waiter, .failure(reason, 0))
    } else {
      self[here].sockets[index].error = reason
    }
    unsplice(id, here)
    if socket.isOrphan || socket.service != nil { discard(id, here) }
  }

  /// Handles an ICMP error for a connection (tcp_v4_err). "Fragmentation needed" lowers the segment
  /// size. Any other "unreachable" aborts a connection only during its handshake.
  mutating func tcpError(_ notice: ICMPNotice, _ id: SocketID, _ here: NamespaceID) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    if notice.type == ICMP.unreachable, notice.code == ICMP.fragmentationNeeded {
      guard let remote = self[here].sockets[key: id]?.remote else { return }
      let size = ownSegmentSize(towards: remote, here)
      update(id, here) { $0.segmentSize = min($0.segmentSize, size) }
      if connection.state != .synSent, let current = self[here].sockets[key: id]?.tcp {
        retransmit(id, current, here)
      }
      return
    }
    guard notice.type == ICMP.unreachable, [.synSent, .synReceived].contains(connection.state)
    else {
      return
    }
    let reasons: [UInt8: Errno] = [
      0: .networkUnreachable, 1: .hostUnreachable, 2: .notSupported, 3: .connectionRefused,
    ]
    reset(id, reasons[notice.code] ?? .hostUnreachable, here)
  }

  /// True if a read would not block: there is data, or the stream has ended.
  func isReadable(_ connection: TCPConnection) -> Bool {
    !connection.incoming.isEmpty || connection.isFinReceived || connection.state == .closed
  }

  /// Resumes the blocked reader, or schedules the service, after data has arrived.
  mutating func wakeReader(_ id: SocketID, _ here: NamespaceID) {
    guard let index = self[here].sockets.position(of: id) else { return }
    let socket = self[here].sockets[index]
    guard let connection = socket.tcp else { return }
    if socket.joint != nil { return wakeJoint(id, here) }
    if let waiter = socket.waiter, socket.isSelected {
      stopWaiting(waiter, here)
      complete(waiter, .socket(id))
    } else if let waiter = socket.waiter {
      self[here].sockets[index].waiter = nil
      let bytes = connection.incoming
      update(id, here) { $0.incoming = [] }
      complete(waiter, .bytes(bytes))
    } else if let service = socket.service, !socket.isScheduled {
      self[here].sockets[index].isScheduled = true
      schedule(.serve(here, id), after: service.delayMicroseconds)
    }
  }

  mutating func wakeSocket(_ id: SocketID, _ answer: HostAnswer, _ here: NamespaceID) {
    guard let index = self[here].sockets.position(of: id),
      let waiter = self[here].sockets[index].waiter
    else { return }
    self[here].sockets[index].waiter = nil
    complete(waiter, answer)
  }
}
