import CEvent
import Platform

/// The server's thread: it accepts connections, limits them and passes requests on.
/// After `init`, only that thread uses the object.
final class EventLoop {
  private static let headerLimit: Int = 16 << 10
  private static let connectionLimit: Int = 64
  /// The time that a client has to send its first authorized request. A server that accepts POST
  /// requests uses `idleTimeout` instead, because the request may be an upload.
  private static let requestTimeout: Duration = .seconds(5)
  /// The time that an authorized client has to read a response and send the next request.
  private static let idleTimeout: Duration = .seconds(30)

  private var responder: Responder
  /// The listening socket. libevent uses its descriptor but does not own it, so this keeps it open.
  private let socket: FileDescriptor
  private let wakeUp: FileDescriptor
  private let base: OpaquePointer
  private let http: OpaquePointer
  private let listener: OpaquePointer
  private var connections: [Connection] = []

  init(
    listening socket: FileDescriptor, wakeUp: FileDescriptor, _ policy: AccessPolicy,
    _ handler: @escaping HTTPServer.Handler
  ) throws(SystemError) {
    // libevent would write its warnings over the prompt.
    event_set_log_callback { _, _ in }
    guard let base = event_base_new() else { throw .last }
    guard let http = evhttp_new(base),
      let listener = evconnlistener_new(base, nil, nil, LEV_OPT_CLOSE_ON_EXEC, 0, socket.rawValue)
    else {
      defer { event_base_free(base) }
      throw .last
    }
    self.base = base
    self.http = http
    self.listener = listener
    self.socket = socket
    self.wakeUp = wakeUp
    responder = Responder(policy: policy, handler: handler)
  }

  /// Serves until the other end of `wakeUp` is closed.
  func run() {
    let context = Unmanaged.passUnretained(self).toOpaque()
    evhttp_set_max_headers_size(http, Self.headerLimit)
    evhttp_set_max_body_size(http, responder.policy.bodyLimit)
    // The responder refuses methods, so that the refusal has the usual headers.
    evhttp_set_allowed_methods(http, .max)
    evhttp_set_bevcb(http, { EventLoop.from($1)?.accept() }, context)
    evhttp_set_gencb(http, { if let request = $0 { EventLoop.from($1)?.serve(request) } }, context)
    evhttp_bind_listener(http, listener)
    // Stop accepting until the next `wake`. Otherwise, running out of descriptors would make the
    // loop spin.
    evconnlistener_set_error_cb(listener) { listener, _ in evconnlistener_disable(listener) }
    let event = event_new(
      base, wakeUp.rawValue, Int16(EV_READ | EV_PERSIST), { EventLoop.from($2)?.wake() }, context)
    var interval = timeval(tv_sec: 1, tv_usec: 0)
    event_add(event, &interval)
    event_base_dispatch(base)
    event_free(event)
    for connection in connections { connection.endStream(isFinal: true) }
    event_base_loop(base, EVLOOP_ONCE | EVLOOP_NONBLOCK)
    for connection in connections { connection.close() }
    evhttp_free(http)
    event_base_free(base)
  }

  private static func from(_ context: UnsafeMutableRawPointer?) -> EventLoop? {
    context.map { Unmanaged<EventLoop>.fromOpaque($0).takeUnretainedValue() }
  }

  /// Runs after each notification, and at least once a second.
  private func wake() {
    if (try? wakeUp.read(upTo: 4_096))?.isEmpty == true {
      event_base_loopbreak(base)
      return
    }
    for connection in connections where connection.stream != nil {
      if connection.pendingBytes == 0 { connection.deadline = .now + Self.idleTimeout }
      connection.push()
    }
    for connection in connections where connection.waiting != nil {
      connection.deadline = .now + Self.idleTimeout
      responder.sendIfReady(on: connection)
    }
    closeConnections { $0.isFinished || $0.deadline < .now }
    evconnlistener_enable(listener)
  }

  private func closeConnections(where isDone: (Connection) -> Bool) {
    connections.removeAll { connection in
      guard isDone(connection) else { return false }
      connection.close()
      return true
    }
  }

  /// Creates a connection and returns its `bufferevent`. At the connection limit, it evicts the
  /// oldest unauthorized connection, so that stalled clients cannot lock a browser out.
  private func accept() -> OpaquePointer? {
    closeConnections { $0.isFinished }
    if connections.count >= Self.connectionLimit {
      let evicted =
        connections.first { !$0.isAuthorized } ?? connections.min { $0.deadline < $1.deadline }
      closeConnections { $0 === evicted }
      pauseAccepting()
    }
    let timeout: Duration = responder.policy.acceptsPosts ? Self.idleTimeout : Self.requestTimeout
    guard
      let connection = Connection(
        base, deadline: .now + timeout, bodyLimit: responder.policy.bodyLimit)
    else { return nil }
    connections.append(connection)
    return connection.buffers
  }

  /// Gives the loop a turn to free descriptors and to read the requests that have arrived.
  private func pauseAccepting() {
    evconnlistener_disable(listener)
    var delay = timeval(tv_sec: 0, tv_usec: 1_000)
    event_base_once(
      base, -1, Int16(EV_TIMEOUT), { evconnlistener_enable(OpaquePointer($2)) },
      UnsafeMutableRawPointer(listener), &delay)
  }

  private func serve(_ request: OpaquePointer) {
    let buffers = evhttp_connection_get_bufferevent(evhttp_request_get_connection(request))
    guard let connection = connections.first(where: { $0.buffers == buffers }) else {
      return evhttp_send_error(request, HTTP_SERVUNAVAIL, nil)
    }
    guard responder.respond(to: request, on: connection) else { return }
    connection.isAuthorized = true
    connection.deadline = .now + Self.idleTimeout
  }
}
