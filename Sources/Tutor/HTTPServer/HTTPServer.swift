import Platform

/// A read-only HTTP server behind a secret path. It runs libevent's evhttp on a thread of its own,
/// and no method waits for a client.
package final class HTTPServer {
  /// Runs on the server's thread.
  package typealias Handler = @Sendable (HTTPRequest) -> HTTPResponse

  /// The root URL, including the token.
  package let url: String
  /// Shared with the event loop.
  private let listener: FileDescriptor
  /// A byte on this socket wakes the event loop, and closing it ends the loop.
  private let wakeUp: FileDescriptor

  package init(address: ListenAddress, handler: @escaping Handler) throws(SystemError) {
    var address = address
    let socket = try Sockets.listen(
      on: address.host.filter { !"[]".contains($0) }, port: &address.port)
    let (policy, ends) = (AccessPolicy(address: address), try Sockets.pair())
    nonisolated(unsafe) let loop = try EventLoop(listening: socket, wakeUp: ends.0, policy, handler)
    // The terminal's signals go to the prompt, and SIGPIPE has no effect.
    try DetachedThread.start(blockingSignals: true) { loop.run() }
    url = "http://\(address.browserHost):\(address.port)/\(policy.token)/"
    (listener, wakeUp) = (socket, ends.1)
  }

  /// Stops the server. The port is free at once, even while a handler is still running.
  deinit { Sockets.shutdown(listener.rawValue) }

  /// Gives the server's thread up to 30 ms to end its streams, before the process exits.
  package func finish() {
    Sockets.shutdown(wakeUp.rawValue, writingOnly: true)
    wakeUp.poll(milliseconds: 30)
  }

  /// Makes every event stream send what is new. If the socket is full, a wake-up is already pending.
  package func notify() { Sockets.wake(wakeUp) }
}
