import Simulation
import Wire

/// TCP input on a connection: acknowledgments and in-order delivery of data (net/ipv4/tcp_input.c).
extension Fabric {
  /// Processes the peer's acknowledgement (tcp_ack).
  mutating func acknowledge(
    _ segment: TCP.Segment, _ id: SocketID, _ here: NamespaceID
  ) {
    guard segment.flags.contains(.acknowledge), var connection = self[here].sockets[key: id]?.tcp
    else { return }
    let newlyAcked = Int(Int32(bitPattern: segment.acknowledgement &- connection.unacknowledged))
    let outstanding = Int(Int32(bitPattern: connection.sendNext &- connection.unacknowledged))
    guard newlyAcked >= 0, newlyAcked <= outstanding else { return }
    connection.peerWindow = Int(segment.window) << Int(connection.peerScale)
    if newlyAcked > 0 {
      let isSynAcked = connection.unacknowledged == connection.initialSend
      let data = min(newlyAcked - (isSynAcked ? 1 : 0), connection.outgoing.count)
      connection.outgoing.removeFirst(max(0, data))
      connection.unacknowledged = segment.acknowledgement
      connection.retries = 0
      connection.generation &+= 1
    }
    let isAllAcked = connection.unacknowledged == connection.sendNext
    let isFinAcked = connection.isFinSent && isAllAcked
    var didEstablish = false
    switch connection.state {
    case .synReceived where isAllAcked:
      connection.state = .established
      didEstablish = true
    case .finWait1 where isFinAcked: connection.state = .finWait2
    case .closing where isFinAcked: connection.state = .timeWait
    case .lastAck where isFinAcked: connection.state = .closed
    default: break
    }
    update(id, here) { $0 = connection }
    if newlyAcked > 0 { confirm(id, here) }
    if didEstablish { accepted(id, connection.listener, here) }
    if connection.state == .closed { return discard(id, here) }
    if connection.state == .timeWait { armTimeWait(id, here) }
    if !isAllAcked { armRetransmission(id, here) }
    push(id, here)
  }

  /// Hands a newly established connection to a caller blocked on its listener, or adds it to the
  /// backlog.
  mutating func accepted(
    _ id: SocketID, _ listener: SocketID?, _ here: NamespaceID
  ) {
    guard let listener, let position = self[here].sockets.position(of: listener),
      self[here].sockets[position].service == nil
    else { return }
    if let waiter = self[here].sockets[position].waiter, self[here].sockets[position].isSelected {
      self[here].sockets[position].backlog.append(id)
      stopWaiting(waiter, here)
      complete(waiter, .socket(listener))
    } else if let waiter = self[here].sockets[position].waiter {
      self[here].sockets[position].waiter = nil
      complete(waiter, .socket(id))
    } else {
      self[here].sockets[position].backlog.append(id)
    }
  }

  /// Processes a segment's data and FIN. A segment that arrives out of order is held until the gap
  /// is filled (tcp_data_queue).
  mutating func takeData(
    _ segment: TCP.Segment, _ id: SocketID, _ here: NamespaceID
  ) {
    guard let connection = self[here].sockets[key: id]?.tcp else { return }
    let isLast = segment.flags.contains(.fin)
    guard !segment.payload.isEmpty || isLast else { return }
    let skip = Int(Int32(bitPattern: connection.receiveNext &- segment.sequence))
    if skip < 0 {
      update(id, here) { $0.outOfOrder.append((segment.sequence, segment.payload, isLast)) }
      return sendSegment(id, .acknowledge, here)
    }
    let length = segment.payload.count + (isLast ? 1 : 0)
    guard skip < length, !connection.isFinReceived else {
      return sendSegment(id, .acknowledge, here)
    }
    if !segment.payload.isEmpty, self[here].sockets[key: id]?.isOrphan == true {
      // The program has closed the socket, so this data can never be read.
      sendSegment(id, .reset, here)
      return discard(id, here)
    }
    appendReceived(Array(segment.payload.dropFirst(skip)), isLast, id, here)
    while let next = self[here].sockets[key: id]?.tcp?.outOfOrder.first(where: {
      Int32(bitPattern: (self[here].sockets[key: id]?.tcp?.receiveNext ?? 0) &- $0.sequence) >= 0
    }) {
      update(id, here) { $0.outOfOrder.removeAll { $0.sequence == next.sequence } }
      let skip = Int(
        Int32(bitPattern: (self[here].sockets[key: id]?.tcp?.receiveNext ?? 0) &- next.sequence))
      if skip <= next.bytes.count {
        appendReceived(Array(next.bytes.dropFirst(skip)), next.isLast, id, here)
      }
    }
    // Every second full segment is acknowledged at once (RFC 5681, section 4.2).
    if connection.owesAcknowledgement, segment.payload.count >= connection.segmentSize - 12 {
      sendSegment(id, .acknowledge, here)
    }
    scheduleAcknowledgement(id, here)
    wakeReader(id, here)
  }

  /// Appends in-order bytes to the receive buffer. `isLast` is true if a FIN follows them.
  mutating func appendReceived(
    _ bytes: [UInt8], _ isLast: Bool, _ id: SocketID, _ here: NamespaceID
  ) {
    var isTimeWait = false
    update(id, here) { connection in
      connection.incoming += bytes
      connection.receiveNext &+= UInt32(bytes.count + (isLast ? 1 : 0))
      connection.owesAcknowledgement = true
      guard isLast else { return }
      connection.isFinReceived = true
      switch connection.state {
      case .established, .synReceived:
        connection.state = .closeWait
        // A FIN ends quick-ACK mode, so that its ACK can be sent together with our own FIN.
        connection.quickAcknowledgements = 0
      case .finWait1: connection.state = .closing
      case .finWait2:
        connection.state = .timeWait
        isTimeWait = true
      default: break
      }
    }
    if isTimeWait {
      sendSegment(id, .acknowledge, here)
      armTimeWait(id, here)
    }
  }

  /// Acknowledges immediately early in a connection. Later it delays the ACK by 40 ms, unless
  /// outgoing data carries it first.
  mutating func scheduleAcknowledgement(_ id: SocketID, _ here: NamespaceID) {
    guard let connection = self[here].sockets[key: id]?.tcp, connection.owesAcknowledgement else {
      return
    }
    if connection.quickAcknowledgements > 0 || connection.state == .closing {
      update(id, here) { $0.quickAcknowledgements = max(0, $0.quickAcknowledgements - 1) }
      return sendSegment(id, .acknowledge, here)
    }
    update(id, here) { $0.acknowledgementGeneration &+= 1 }
    schedule(
      .tcp(
        here, id, .delayedAcknowledgement, generation: connection.acknowledgementGeneration &+ 1),
      after: TCPConnection.delayedAcknowledgement)
  }
}
