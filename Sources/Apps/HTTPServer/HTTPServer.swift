import Platform

/// An HTTP server behind a secret path. It runs libevent's evhttp on a thread of its own,
/// and no method waits for a client.
package final class HTTPServer {
  /// Runs on the server's thread.
  package typealias Handler = @Sendable (ServerRequest) -> ServerResponse

  package enum Endpoint {
    case address(ListenAddress)
    /// A Unix socket for a proxy.
    ///
    /// - Parameter isAuthenticated: true if the proxy signs users in, which replaces the token.
    case socket(path: String, isAuthenticated: Bool)
  }

  /// The largest body of a POST request.
  package static let bodyLimit: Int = 2 << 20

  /// The root URL, including the token. On a socket, it has nginx's form `http://unix:PATH:/`.
  package let url: String
  /// Redirects to `url` once. It is for a browser's command line, which other users can read.
  package let oneTimeURL: String
  /// Shared with the event loop.
  private let listener: FileDescriptor
  /// A byte on this socket wakes the event loop, and closing it ends the loop.
  private let wakeUp: FileDescriptor

  package init(
    _ endpoint: Endpoint, acceptsPosts: Bool = false, forbidding forbidden: String? = nil,
    handler: @escaping Handler
  )
    throws(SystemError)
  {
    let socket: FileDescriptor
    var policy: AccessPolicy
    let origin: String
    switch endpoint {
    case .address(var address):
      socket = try Sockets.listen(
        on: address.host.filter { !"[]".contains($0) }, port: &address.port)
      policy = AccessPolicy(address: address, needsToken: true, acceptsPosts: acceptsPosts)
      origin = "\(address.browserHost):\(address.port)"
    case .socket(let path, let isAuthenticated):
      socket = try Sockets.listen(atPath: path)
      policy = AccessPolicy(address: nil, needsToken: !isAuthenticated, acceptsPosts: acceptsPosts)
      origin = "unix:\(path):"
    }
    policy.forbidden = forbidden
    let ends: (FileDescriptor, FileDescriptor) = try Sockets.pair()
    nonisolated(unsafe) let loop = try EventLoop(listening: socket, wakeUp: ends.0, policy, handler)
    // The terminal's signals go to the prompt, and SIGPIPE has no effect.
    try DetachedThread.start(blockingSignals: true) { loop.run() }
    url = "http://\(origin)/" + (policy.token.map { $0 + "/" } ?? "")
    oneTimeURL = "http://\(origin)/" + (policy.ticket.map { $0 + "/" } ?? "")
    listener = socket
    wakeUp = ends.1
  }

  /// Stops the server. The port is free at once, even while a handler is still running.
  deinit { Sockets.shutdown(listener.rawValue) }

  /// Gives the server's thread up to 30 ms to end its streams, before the process exits.
  package func finish() {
    Sockets.shutdown(wakeUp.rawValue, writingOnly: true)
    wakeUp.poll(milliseconds: 30)
  }

  /// Wakes the event loop to send the events and responses that are ready. It never blocks: if the
  /// socket is full, a wake-up is already pending.
  package func notify() { Sockets.wake(wakeUp) }

  /// A closure that calls `notify` and can be passed to another thread.
  package var notifier: @Sendable () -> Void { { [wakeUp] in Sockets.wake(wakeUp) } }
}
