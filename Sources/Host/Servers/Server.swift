import Files
import TLS

/// A simulated program that accepts connections, such as nginx or redis-server. The value holds all
/// of the program's state.
///
/// Each method is sequential code that does its I/O through a `ServerHost`. A method that needs a
/// response from another machine throws `ServerHalt.waiting`. It is later run again from the
/// beginning, with the responses received so far. Its changes take effect only when it finishes.
package protocol Server: Sendable {
  /// Reads the arguments, environment and files, and opens the ports. If the server cannot start,
  /// it logs the error and throws its exit code.
  init(_ host: inout ServerHost) throws(ServerHalt)

  /// Handles the bytes received on a connection.
  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer

  /// The server's response to a client that begins a TLS handshake on a port.
  mutating func greet(
    _ hello: ClientHello, on port: UInt16, _ host: inout ServerHost
  ) -> TLSHandshakeReply

  /// Handles a signal, such as `TERM` or `HUP`. Throws the exit code if the signal ends the
  /// program.
  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt)

  /// The program's next timer; nil if it only waits for connections.
  var alarm: ServerAlarm? { get }

  /// Runs the work that is due when `alarm` fires.
  mutating func wake(_ host: inout ServerHost) throws(ServerHalt)

  /// The command lines that `ps` shows, main process first: `nginx: master process nginx`.
  func processTitles(_ arguments: [String]) -> [String]

  /// The DNS results from startup that the real program would keep using.
  var resolvedNames: [String: [String]] { get }

  /// The account that the server switched to; nil if it runs as its container's user.
  var account: FileUser? { get }

  /// The number of times that its workers were replaced.
  var workerGeneration: Int { get }

  /// The UID of the worker processes when the main process runs as root.
  var workerUser: Int64 { get }

  /// True when a request can change the server's later responses: true for redis, false for nginx.
  static var isStateful: Bool { get }

  /// True when the server's responses need the container's files, which cost more to assemble than most responses.
  func opensFiles(at seconds: Int64) -> Bool

  /// True when the probe is certain to return 200 and to have no other effect.
  func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool

  /// True when the cluster itself depends on this program, which acts on the API server's objects.
  static var servesCluster: Bool { get }

  /// True for a BusyBox applet, which is in every image based on BusyBox. Other servers are only in
  /// the images that run them.
  static var isApplet: Bool { get }

  /// Other command names with which its image starts the server.
  static var aliases: [String] { get }

  /// The bytes of memory that the server uses when idle.
  var memory: Int64 { get }
}

extension Server {
  package mutating func greet(
    _ hello: ClientHello, on port: UInt16, _ host: inout ServerHost
  ) -> TLSHandshakeReply { .open }

  package mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    if ["TERM", "INT", "QUIT"].contains(signal) { throw .exit(0) }
  }

  package var alarm: ServerAlarm? { nil }
  package mutating func wake(_ host: inout ServerHost) throws(ServerHalt) {}
  package func processTitles(_ arguments: [String]) -> [String] {
    [arguments.joined(separator: " ")]
  }
  package var resolvedNames: [String: [String]] { [:] }
  package var account: FileUser? { nil }
  package var workerGeneration: Int { 0 }
  package var workerUser: Int64 { 0 }
  package static var isStateful: Bool { false }
  package func opensFiles(at seconds: Int64) -> Bool { true }
  package func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool { false }
  package static var servesCluster: Bool { false }
  package static var aliases: [String] { [] }
  package static var isApplet: Bool { false }
  package var memory: Int64 { 8 << 20 }
}

/// A kubelet's HTTP probe without custom headers.
package struct HealthProbe: Sendable {
  let port: UInt16
  let path: String
  let isSecure: Bool

  package init(port: UInt16, path: String, isSecure: Bool) {
    self.port = port
    self.path = path
    self.isSecure = isSecure
  }
}

/// The end of a script's sleep, or its next timer.
package struct ServerAlarm: Sendable {
  /// Unix time in microseconds.
  package let time: Int64
  /// True if the program has not been woken before.
  package let isFirst: Bool
  /// True if the program is not expected to end by itself.
  package let isPeriodic: Bool
}

/// A server with timed work that needs no alarm, because it can do that work when it next runs.
package protocol TimedServer: Server {
  /// Does the work that has become due. Called before every signal, including SIGKILL.
  mutating func catchUp(_ host: inout ServerHost)
}

/// The reason that a server's method stopped early.
package enum ServerHalt: Error, Hashable, Sendable {
  /// The program exits with this code.
  case exit(Int32)
  /// The method needs a response from another machine, and runs again when it arrives.
  case waiting
}

/// The bytes received on a connection that the server has not yet responded to.
package struct ServerRequest: Hashable, Sendable {
  /// Identifies the connection.
  package let connection: UInt64
  package let port: UInt16
  /// The address of the client.
  package let peer: String
  package let bytes: [UInt8]
  /// The TLS session, if the connection is encrypted.
  package let session: SecureSession?

  /// The client's ephemeral port, derived from the connection's ID.
  var peerPort: Int { 32_768 + Int(connection % 28_000) }

  package init(
    connection: UInt64 = 0, port: UInt16, peer: String, bytes: [UInt8],
    session: SecureSession? = nil
  ) {
    self.session = session
    self.connection = connection
    self.port = port
    self.peer = peer
    self.bytes = bytes
  }
}

package enum ServerAnswer: Hashable, Sendable {
  /// The response, and whether the server then closes the connection.
  case bytes([UInt8], closes: Bool)
  /// The request is incomplete. The server is called again with these bytes and those that follow.
  case incomplete
}
