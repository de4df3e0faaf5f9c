import Files
import TLS

/// A program that waits for connections: nginx, redis-server. The value is all of its memory.
///
/// Each function is straight-line code over the host. Where it waits for another machine's answer it is run again from
/// its beginning, with the answers that it has had; its changes count once it has come to its end.
package protocol Server: Sendable {
  /// Starts: reads arguments, variables and files, and opens its ports. What it cannot start with, it logs, and throws
  /// its exit status.
  init(_ host: inout ServerHost) throws(ServerHalt)

  /// Answers what a connection has brought.
  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer

  /// The server's response to a client that begins a TLS handshake on a port.
  mutating func greet(
    _ hello: ClientHello, on port: UInt16, _ host: inout ServerHost
  ) -> TLSHandshakeReply

  /// Takes a signal by its name (`TERM`, `HUP`); one that ends it throws the exit status.
  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt)

  /// When the program has work of its own again; nil if it only waits for connections.
  var alarm: ServerAlarm? { get }

  /// Does that work.
  mutating func wake(_ host: inout ServerHost) throws(ServerHalt)

  /// The command lines of its processes as `ps` shows them, the first one first: `nginx: master process nginx`.
  func titles(_ arguments: [String]) -> [String]

  /// The addresses that it found for names when it started, and that the real program would keep.
  var resolvedNames: [String: [String]] { get }

  /// The account that it has changed to; nil where it runs as its container's user.
  var account: FileUser? { get }

  /// The number of times that its workers were replaced.
  var workerGeneration: Int { get }

  /// The user that its further processes run as when the first one is root.
  var workerUser: Int64 { get }

  /// True when a request can change the server's later responses: true for redis, false for nginx.
  static var remembers: Bool { get }

  /// True when the server's responses need the container's files, which cost more to assemble than most responses.
  func opensFiles(at seconds: Int64) -> Bool

  /// True when the probe is certain to return 200 and to have no other effect.
  func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool

  /// True when the cluster itself depends on this program, which acts on the API server's objects.
  static var servesCluster: Bool { get }

  /// True for a part of BusyBox, which every image built on that has; other servers are in the images that run them.
  static var isApplet: Bool { get }

  /// Further names by which its image starts it.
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
  package func titles(_ arguments: [String]) -> [String] { [arguments.joined(separator: " ")] }
  package var resolvedNames: [String: [String]] { [:] }
  package var account: FileUser? { nil }
  package var workerGeneration: Int { 0 }
  package var workerUser: Int64 { 0 }
  package static var remembers: Bool { false }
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
  package let isFirst: Bool
  /// True if the program is not expected to end by itself.
  package let isPeriodic: Bool
}

/// A server with timed work that needs no alarm, because it can do that work when it next runs.
package protocol TimedServer: Server {
  /// Does the work that has become due. Called before every signal, including SIGKILL.
  mutating func catchUp(_ host: inout ServerHost)
}

/// Why a server's function stops before its end.
package enum ServerHalt: Error, Hashable, Sendable {
  /// The program ends with a status.
  case exit(Int32)
  /// It waits for an answer, and is run again when that is there.
  case waiting
}

/// The bytes of a connection that were not answered yet.
package struct ServerRequest: Hashable, Sendable {
  /// The same for all that comes over one connection.
  package let connection: UInt64
  package let port: UInt16
  /// The address of the client.
  package let peer: String
  package let bytes: [UInt8]
  /// The TLS session, if the connection is encrypted.
  package let session: SecureSession?

  /// The port of the client: another one for each connection.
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
  /// Bytes for the client; the connection may end behind them.
  case bytes([UInt8], closes: Bool)
  /// The request is not whole: the same bytes come again, with those that follow.
  case more
}
