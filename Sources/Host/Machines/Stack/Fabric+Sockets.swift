import Simulation
import TLS
import Wire

extension Fabric {
  mutating func open(_ socket: Socket, _ here: NamespaceID) -> SocketID {
    let id = SocketID(self[here].nextSocket)
    self[here].nextSocket += 1
    self[here].sockets.set(id, socket)
    if socket.kind == .packet {
      self[here].taps += 1
      tapCount += 1
    }
    return id
  }

  /// Removes a socket without resuming a caller that is blocked on it.
  mutating func discard(_ id: SocketID, _ here: NamespaceID) {
    if let socket = self[here].sockets.remove(id), socket.kind == .packet {
      self[here].taps -= 1
      tapCount -= 1
      if socket.isPromiscuous, let device = socket.device {
        self[here].devices[device]?.promiscuity -= 1
      }
    }
  }

  /// Records which process holds each socket of a namespace, for tools such as `ss -p`, and
  /// replaces the namespace's `nominalConnections`.
  package mutating func nameHolders(
    in here: NamespaceID, connections: [Socket], _ holder: (Socket) -> (number: Int, name: String)?
  ) {
    materialize(here)
    for position in 0..<self[here].sockets.count {
      self[here].sockets[position].holder = holder(self[here].sockets[position])
    }
    self[here].nominalConnections = connections.map { socket in
      var named: Socket = socket
      named.holder = holder(socket)
      return named
    }
  }

  /// Starts a service on a port.
  package mutating func serve(
    _ service: SocketService, on port: UInt16, kind: Socket.Kind, in here: NamespaceID,
    address: IPv4Address = .any
  ) {
    materialize(here)
    var socket = Socket(kind)
    socket.local = address
    socket.localPort = port
    socket.service = service
    socket.ownerName = service.name
    _ = open(socket, here)
  }

  /// Starts a TCP service with the checks of bind(2): the address must be local and the port free.
  /// Port 0 picks a free port. Returns the bound port.
  package mutating func listen(
    for service: SocketService, on address: IPv4Address, _ port: UInt16, in here: NamespaceID
  ) -> Result<UInt16, Errno> {
    materialize(here)
    if address != .any, self[here].localDevice(address) == nil { return .failure(.noSuchAddress) }
    if port != 0, isTaken(port, .listener, here) { return .failure(.addressInUse) }
    var socket = Socket(.listener)
    socket.local = address
    socket.localPort = port == 0 ? freePort(.tcp, here) : port
    socket.service = service
    socket.ownerName = service.name
    socket.owner = ProcessID(0)
    _ = open(socket, here)
    return .success(socket.localPort)
  }

  /// Stops the service on a port, and resets its connections.
  package mutating func stopServing(_ port: UInt16, in here: NamespaceID) {
    guard !slots[here.index].live.isEmpty else { return }
    let ids = (0..<self[here].sockets.count).filter {
      let socket: Socket = self[here].sockets[$0]
      let listener: Socket? = socket.tcp?.listener.flatMap { self[here].sockets[key: $0] }
      return (listener ?? socket).localPort == port && socket.service != nil
    }.map { self[here].sockets.key(at: $0) }
    for id in ids {
      if self[here].sockets[key: id]?.kind == .tcp {
        sendSegment(id, [.reset, .acknowledge], here)
      }
      discard(id, here)
    }
  }

  /// Delivers a datagram, error or frame to the caller that is blocked on a socket, or queues it.
  mutating func deliverToSocket(_ delivery: Delivery, to id: SocketID, _ here: NamespaceID) {
    guard let index = self[here].sockets.position(of: id) else { return }
    if let waiter = self[here].sockets[index].waiter {
      if self[here].sockets[index].isSelected {
        self[here].sockets[index].queue.append(delivery)
        stopWaiting(waiter, here)
        return complete(waiter, .socket(id))
      }
      self[here].sockets[index].waiter = nil
      return complete(waiter, .delivery(delivery))
    }
    guard self[here].sockets[index].queue.count < 4096 else { return }
    self[here].sockets[index].queue.append(delivery)
    let socket = self[here].sockets[index]
    if socket.relay != nil {
      wakeRelay(id, here)
    } else if let service = socket.service, !socket.isScheduled {
      self[here].sockets[index].isScheduled = true
      schedule(.serve(here, id), after: service.delayMicroseconds)
    }
  }

  /// Removes a waiter from every socket that it is blocked on.
  mutating func stopWaiting(_ waiter: Waiter, _ here: NamespaceID) {
    for position in 0..<self[here].sockets.count
    where self[here].sockets[position].waiter == waiter {
      self[here].sockets[position].waiter = nil
      self[here].sockets[position].isSelected = false
    }
  }

  /// An unused port, from the range of net.ipv4.ip_local_port_range.
  mutating func freePort(_ kind: Socket.Kind, _ here: NamespaceID) -> UInt16 {
    for _ in 0..<64 {
      let port = UInt16(32_768 + self[here].random.below(28_232))
      if !isTaken(port, kind, here) { return port }
    }
    return (32_768...60_999).first { !isTaken($0, kind, here) } ?? 0
  }

  func isTaken(_ port: UInt16, _ kind: Socket.Kind, _ here: NamespaceID) -> Bool {
    let family: [Socket.Kind] = kind == .udp ? [.udp] : [.tcp, .listener]
    return self[here].sockets.elements.contains {
      family.contains($0.kind) && $0.localPort == port
        && !($0.kind == .tcp && $0.tcp?.state == .timeWait)
    }
  }

  /// Handles the data that a service's socket, or a spliced socket, has received.
  mutating func serve(_ here: NamespaceID, _ id: SocketID) {
    guard let index = self[here].sockets.position(of: id) else { return }
    self[here].sockets[index].isScheduled = false
    let socket = self[here].sockets[index]
    if let joint = socket.joint { return forwardSpliced(id, joint, here) }
    guard let service = socket.service else { return }
    pendingHops = []
    if socket.kind == .tcp { return serveConnection(id, service, here) }
    while let index = self[here].sockets.position(of: id),
      !self[here].sockets[index].queue.isEmpty
    {
      guard case .datagram(let datagram) = self[here].sockets[index].queue.removeFirst() else {
        continue
      }
      let request = SocketService.Request(
        host: self[here].name, peer: datagram.source, peerPort: datagram.sourcePort,
        local: datagram.destination, localPort: socket.localPort, bytes: datagram.bytes)
      if service.isAnsweredOutside {
        outbox.questions.append(
          ServiceRequest(
            namespace: here, socket: id, request: request, isDatagram: true, session: nil))
        continue
      }
      guard let answer = hostedAnswer(to: request) ?? service.answer(request)?.bytes else {
        continue
      }
      var options = SendOptions()
      options.source = datagram.destination
      sendDatagram(
        answer, from: socket.localPort, to: datagram.source, datagram.sourcePort, options, here,
        describe: .reply(program: service.name))
    }
  }

  /// Sends a response that was computed outside the fabric; an incomplete request is delivered
  /// again with the bytes that follow. A handshake message does not count as a served response.
  /// Returns false if the socket has closed.
  @discardableResult
  package mutating func reply(
    _ answer: SocketService.Answer, to question: ServiceRequest, session: SecureSession? = nil,
    isHandshake: Bool = false
  ) -> Bool {
    let here = question.namespace
    guard !slots[here.index].live.isEmpty, let socket = self[here].sockets[key: question.socket]
    else { return false }
    pendingHops = []
    let request = question.request
    if question.isDatagram {
      var options = SendOptions()
      options.source = request.local
      sendDatagram(
        answer.bytes, from: request.localPort, to: request.peer, request.peerPort, options, here,
        describe: .reply(program: socket.ownerName))
      return true
    }
    let count = request.bytes.count
    update(question.socket, here) {
      $0.incoming = Array($0.incoming.dropFirst(count))
      $0.session = session ?? $0.session
    }
    if !isHandshake { outbox.served.append(self[here].name) }
    if !answer.bytes.isEmpty { writeConnection(answer.bytes, question.socket, here) }
    if answer.closes { closeConnection(question.socket, here) }
    return true
  }

  private mutating func serveConnection(
    _ id: SocketID, _ service: SocketService, _ here: NamespaceID
  ) {
    guard let socket = self[here].sockets[key: id], let connection = socket.tcp,
      let remote = socket.remote
    else { return }
    if connection.incoming.isEmpty {
      if connection.isFinReceived { closeConnection(id, here) }
      return
    }
    let request = SocketService.Request(
      host: self[here].name, peer: remote, peerPort: socket.remotePort, local: socket.local,
      localPort: socket.localPort, bytes: connection.incoming)
    if service.isAnsweredOutside {
      return outbox.questions.append(
        ServiceRequest(
          namespace: here, socket: id, request: request, isDatagram: false,
          session: connection.session, lineage: socket.lineage))
    }
    guard let answer = service.answer(request) else { return }
    update(id, here) { $0.incoming = [] }
    outbox.served.append(self[here].name)
    if !answer.bytes.isEmpty { writeConnection(answer.bytes, id, here) }
    if answer.closes { closeConnection(id, here) }
  }
}
