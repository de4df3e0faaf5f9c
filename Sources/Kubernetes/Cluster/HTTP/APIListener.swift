import Machines
import Servers
import Simulation
import TLS
import Wire

/// A port that leads to the API server: either the server's own, or that of `kubectl proxy`.
package struct APIListener: Hashable, Sendable {
  package var address = "127.0.0.1"
  package var port: UInt16 = 8001
  /// The URL prefix under which the API is served.
  package var prefix = "/"
  /// Blocks requests that a third party may have triggered in a browser; nil when all are allowed.
  package var filter: ProxyFilter?
  /// True for the API server's own port, which uses TLS and authenticates each client.
  package var isServerPort = false
  /// The user and credentials with which a proxy forwards requests.
  package let user: User
  package let credentials: Credentials?

  package init(as user: User, with credentials: Credentials?) {
    self.user = user
    self.credentials = credentials
  }
}

/// A listener that is bound to its port. `pid` is the process that holds it, or nil for the API
/// server's own.
struct BoundListener: Sendable {
  let pid: Int?
  let host: String
  let listener: APIListener
}

extension System {
  /// Opens a listener for the API server on this machine. Returns its port, or 0 and the bind
  /// error.
  package mutating func open(_ listener: APIListener) throws(Halt) -> (port: Int, problem: String) {
    switch try perform(.open(listener)) {
    case .number(let port): return (port, "")
    case .text(let problem): return (0, problem ?? "")
    default: preconditionFailure("a listener was answered by something else")
    }
  }

  /// Waits until the process is killed.
  package mutating func stay() throws(Halt) { _ = try perform(.stay) }
}

// Listeners for the API server, and their connections.
extension World {
  mutating func open(_ listener: APIListener, for pid: Int, cause: EventID) {
    let place = processes[pid].context.place
    materializeNetwork()
    if place == .workstation { joinLAN(Place.workstationName, cause: cause) }
    guard let namespace = networkNamespace(at: place) else {
      return resolve(pid, .text("bind: network is unreachable"), cause: cause)
    }
    let address = IPv4Address(parsing: listener.address) ?? .any
    let result = change(cause: cause) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        fabric.listen(
          for: SocketService(answeredOutside: "kubectl"), on: address, listener.port, in: namespace)
      }
    }
    switch result {
    case .success(let port)?:
      var listener = listener
      listener.port = port
      let host = network?.fabric.space(namespace).name ?? ""
      apiListeners.append(BoundListener(pid: pid, host: host, listener: listener))
      resolve(pid, .number(Int(port)), cause: cause)
    case .failure(let reason)?:
      resolve(pid, .text("bind: " + reason.text.lowercased()), cause: cause)
    case nil: resolve(pid, .text("bind: network is unreachable"), cause: cause)
    }
  }

  /// Closes the listeners of a program that has ended.
  mutating func closeAPIListeners(of pid: Int) {
    for bound in apiListeners where bound.pid == pid {
      change(cause: nil) { fabric, now, out in
        fabric.within(now, &out) { fabric in
          guard let namespace = fabric.namespace(named: bound.host) else { return }
          fabric.stopServing(bound.listener.port, in: namespace)
        }
      }
    }
    apiListeners.removeAll { $0.pid == pid }
  }

  /// The API port on which a request arrived; nil when the request is for another server.
  func apiListener(for incoming: ServiceRequest) -> BoundListener? {
    let host = incoming.request.host
    let port = incoming.request.localPort
    if port == Self.serverPort, host == Place.outsideName {
      return BoundListener(pid: nil, host: host, listener: Self.ownListener)
    }
    return apiListeners.first { $0.host == host && $0.listener.port == port }
  }

  /// The API server's own listener, where it runs in a container.
  func serverListener(at place: ProcessContext.Place, _ port: UInt16) -> BoundListener? {
    guard port == Self.serverPort, case .container(let node, _, _) = place,
      controlPlane?.nodes.contains(node) == true,
      servers(at: place).contains(where: { $0.name == "kube-apiserver" })
    else { return nil }
    return BoundListener(pid: nil, host: node, listener: Self.ownListener)
  }

  static let serverPort: UInt16 = 6443
  static let minikubePort: UInt16 = 8443

  private static var ownListener: APIListener {
    var listener = APIListener(as: .admin, with: Credentials.none)
    listener.port = serverPort
    listener.isServerPort = true
    return listener
  }

  /// Opens or closes the API server's ports that no pod holds: the loopback address in a
  /// kubeconfig, and minikube's 8443. They are closed whenever kubectl could not connect either.
  mutating func updateServerListeners(
    for arguments: [String], at place: ProcessContext.Place, cause: EventID?
  ) {
    func mentions(_ port: UInt16) -> Bool { arguments.contains { $0.contains("\(port)") } }
    let isUp: Bool = !faults.isDown(.apiServer)
    if place == .workstation, controlPlane == nil || mentions(Self.serverPort) {
      let isOpen: Bool = isUp && !faults.cutOff.contains("")
      setServerListener(isOpen, .loopback, Self.serverPort, on: Place.workstationName, cause)
    } else if case .host(let name) = place, controlPlane == nil, mentions(Self.serverPort) {
      setServerListener(
        isUp && !faults.cutOff.contains(name), .loopback, Self.serverPort, on: name, cause)
    }
    if let node = installation.wrappedValue.minikube?.name, mentions(Self.minikubePort) {
      setServerListener(isUp, .any, Self.minikubePort, on: node, cause)
    }
  }

  private mutating func setServerListener(
    _ isOpen: Bool, _ address: IPv4Address, _ port: UInt16, on host: String, _ cause: EventID?
  ) {
    guard let namespace = network?.fabric.namespace(named: host) else { return }
    let index: Int? = apiListeners.firstIndex {
      $0.pid == nil && $0.host == host && $0.listener.port == port
    }
    if isOpen, index == nil {
      var listener: APIListener = Self.ownListener
      listener.port = port
      var isBound: Bool = false
      changeFabric(cause: cause) {
        let service = SocketService(answeredOutside: "kube-apiserver")
        isBound = (try? $0.listen(for: service, on: address, port, in: namespace).get()) != nil
      }
      if isBound {
        apiListeners.append(BoundListener(pid: nil, host: host, listener: listener))
      }
    } else if !isOpen, let index {
      apiListeners.remove(at: index)
      changeFabric(cause: cause) { $0.stopServing(port, in: namespace) }
    }
  }

  /// Starts the process that handles an API request, once the whole request has arrived.
  mutating func serve(_ incoming: ServiceRequest, by bound: BoundListener, cause: EventID?) {
    func reply(_ bytes: [UInt8], closes: Bool, _ session: SecureSession? = nil) {
      change(cause: cause) { fabric, now, out in
        fabric.within(now, &out) { $0.reply((bytes, closes), to: incoming, session: session) }
      }
    }
    if bound.listener.isServerPort, faults.isDown(.apiServer) { return reply([], closes: true) }
    let isOwn = bound.listener.isServerPort
    let opened = self.open(incoming) { world, _ -> TLSHandshakeReply in
      guard isOwn, let identity = world.serverIdentity else { return .open }
      return .identity(identity)
    }
    switch opened {
    case .incomplete: return
    case .reply(let bytes, let session, let closes): reply(bytes, closes: closes, session)
    case .request(let bytes, let session, let handshakeBytes):
      if bound.listener.isServerPort, session == nil {
        return reply(HTTPResponse.goPlainToSecure, closes: true)
      }
      let exchange = APIExchange(
        incoming: incoming, content: bytes, session: session, handshakeBytes: handshakeBytes,
        listener: bound.listener)
      guard exchange.isWhole else { return }
      noteAPIRequest(exchange)
      var context = ProcessContext()
      context.place = bound.pid.map { processes[$0].context.place } ?? .workstation
      context.user = bound.listener.user
      let line = bound.pid.map { processes[$0].line } ?? "kube-apiserver"
      start(Process(line: line, context: context, role: .exchange(exchange)), cause: cause)
    }
  }

  /// Sends what an exchange has printed since the last call. Returns false if its client has gone.
  mutating func flushExchange(_ pid: Int, cause: EventID?) -> Bool {
    guard case .exchange(var exchange) = processes[pid].role else { return true }
    let pieces = processes[pid].output.dropFirst(exchange.sent).filter { $0.stream == .output }
    var bytes = pieces.map(\.text).joined().bytes
    if let sealed = exchange.session?.seal(bytes) { bytes = exchange.handshakeBytes + sealed }
    exchange.sent = processes[pid].output.count
    exchange.handshakeBytes = []
    processes[pid].role = .exchange(exchange)
    return change(cause: cause) { [bytes, exchange] fabric, now, out in
      fabric.within(now, &out) {
        $0.reply((bytes, false), to: exchange.incoming, session: exchange.session)
      }
    } ?? false
  }

  /// True while a watch over HTTP waits for its `timeoutSeconds`.
  var hasTimedWatch: Bool {
    processes.contains { process in
      guard case .exchange = process.role, process.isRunning,
        case .nextEvent(_, .some, _)? = process.tape.pending
      else { return false }
      return true
    }
  }
}
