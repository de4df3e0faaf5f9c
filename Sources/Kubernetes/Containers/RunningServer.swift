import Files
import Servers
import Simulation
import Wire

/// A server that runs in a container.
package struct RunningServer: Sendable {
  package var server: any Server
  /// The command line. The first element is the program.
  package let arguments: [String]
  /// The working directory.
  package let workingDirectory: String
  package var ports: [UInt16]
  /// The addresses of those ports that are not bound to 0.0.0.0.
  package var bindings: [SocketAddress] = []
  /// The ID of the process that started the server and waits for it. Nil for the container's main
  /// server and for a background server.
  package var process: Int?
  /// The ID of the process that started the server, whether or not it waits. Nil for the
  /// container's main server.
  package var starter: Int?
  /// True when the server is frozen: it still exists but does not respond.
  package var isFrozen = false
  /// Set until the server has initialized. It has no open ports until then.
  package var initialization: Initialization?
  /// The time of the event that is scheduled for the server's alarm.
  package var wakeTime: Instant?
  /// The bytes that the server uses after shrinking to fit a memory limit.
  package var reducedMemory: Int64?
  /// The configuration and code files, with their contents at the time that they were loaded.
  package var loaded: [(path: String, content: FileNode.Content)] = []

  /// What a server opens and logs once it has initialized.
  package struct Initialization: Sendable {
    package let end: Instant
    package let ports: [UInt16]
    package let log: [ServerHost.LogEntry]
  }

  package init(
    server: any Server, arguments: [String], folder: String, ports: [UInt16],
    bindings: [SocketAddress] = [], process: Int? = nil, starter: Int? = nil, isFrozen: Bool = false
  ) {
    self.server = server
    self.arguments = arguments
    self.workingDirectory = folder
    self.ports = ports
    self.bindings = bindings
    self.process = process
    self.starter = starter
    self.isFrozen = isFrozen
  }

  /// Closes its ports until `end`.
  package mutating func initialize(until end: Instant, thenLogging log: [ServerHost.LogEntry]) {
    initialization = Initialization(end: end, ports: ports, log: log)
    ports = []
  }

  package var memory: Int64 { reducedMemory ?? server.memory }
  package var name: String { FilePath.split(arguments.first ?? "").name }

  /// The ports that are bound only to a loopback address.
  package var loopbackPorts: [UInt16] {
    bindings.map(\.port).filter { port in
      bindings.allSatisfy { $0.port != port || $0.address.isLoopback }
    }
  }

  /// True if the server accepts a connection to `port` at one of its container's addresses.
  package func accepts(_ port: UInt16, at address: String) -> Bool {
    guard bindings.contains(where: { $0.port == port }) else { return serves(port) }
    let target: IPv4Address? =
      ServerHost.isLoopback(address) ? .loopback : IPv4Address(parsing: address)
    return bindings.contains { $0.port == port && $0.address == target }
  }

  /// The unbound ports that a placeholder refuses; nil for a server that answers only on `ports`.
  package var reservedPorts: [UInt16]? {
    type(of: server) == PlaceholderServer.self ? (server as? PlaceholderServer)?.reservedPorts : nil
  }

  package func serves(_ port: UInt16) -> Bool {
    ports.contains(port) || reservedPorts?.contains(port) == false
  }
}

extension Array {
  /// Returns the first element that has a server bound to `port`, or else a placeholder that
  /// responds on it.
  package func first(serving port: UInt16, _ servers: (Element) -> [RunningServer]) -> Element? {
    first { servers($0).contains { $0.ports.contains(port) } }
      ?? first { servers($0).contains { $0.serves(port) } }
  }
}

extension [RunningServer] {
  package func index(serving port: UInt16) -> Int? {
    firstIndex { $0.ports.contains(port) } ?? firstIndex { $0.serves(port) }
  }
}

/// The result of starting a server.
package final class ServerStart: Sendable {
  /// The running server. Nil if it exited during startup.
  package let server: RunningServer?
  /// The exit code, if the server exited.
  package let status: Int32
  package let log: [ServerHost.LogEntry]
  /// The microseconds that the server spent waiting before it failed.
  package let waited: Int64
  /// True if other containers of the image can share this result: the server is running, and the
  /// cluster does not depend on it.
  package let isShared: Bool
  package let failure: FailedCall?

  package init(
    server: RunningServer?, status: Int32, log: [ServerHost.LogEntry], waited: Int64 = 0,
    failure: FailedCall? = nil
  ) {
    self.failure = failure
    self.server = server
    self.status = status
    self.log = log
    self.waited = waited
    isShared = server.map { !type(of: $0.server).servesCluster } ?? false
  }
}

/// The fallback for an image whose server is not implemented in `Servers`. It serves fixed pages,
/// or only opens the image's ports.
package struct PagesServer: HTTPHandler {
  package func opensFiles(at seconds: Int64) -> Bool { false }
  private let image: Image
  package var memory: Int64 { image.standInCost.mebibytes << 20 }

  package init(_ image: Image, _ host: inout ServerHost) throws(ServerHalt) {
    self.image = image
    let program: String = FilePath.split(host.arguments.first ?? "").name
    let isDefaultCommand: Bool = host.arguments == image.command
    let asksForInformation: Bool =
      image.isStandIn && ["version", "--version", "help", "--help"].contains(host.arguments.last)
    if image.exitCode != nil && !isDefaultCommand || asksForInformation
      || !image.isMainProgram(program)
    {
      host.report(ImageLimitations.program(program))
      host.print("\(program): not simulated", isError: true)
      throw .exit(127)
    }
    if image.isStandIn { host.report(ImageLimitations.standIn(image)) }
    if image.standInCost.seconds > 0 { host.initialize(seconds: image.standInCost.seconds) }
    for port in image.ports where port > 0 { _ = host.listen(UInt16(truncatingIfNeeded: port)) }
    for line in image.startupLog.split(separator: "\n") { host.print(String(line)) }
    if let status = image.exitCode { throw .exit(status) }
  }

  package init(_ host: inout ServerHost) throws(ServerHalt) { throw .exit(127) }

  package mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    let pages = image.pages(on: Int32(call.port)) ?? [:]
    let page = pages[request.path] ?? (request.path == "/index.html" ? pages["/"] : nil)
    return page.map { HTTPResponse(200, $0) } ?? HTTPResponse(404, "404 page not found\n")
  }
}

/// The result of sending a request to a container's servers.
package enum ServerOutcome {
  case answered(ServerAnswer)
  /// The server must make this request before it can respond.
  case waits(UpstreamRequest)
  case refused
}
