import Files
import Servers
import Simulation
import Wire

/// A server that runs in a container.
package struct RunningServer: Sendable {
  package var server: any Server
  /// The words that it was started with; the first one is its name.
  package let arguments: [String]
  /// The folder that it was started in.
  package let folder: String
  package var ports: [UInt16]
  /// The addresses of those ports that are not bound to 0.0.0.0.
  package var bindings: [SocketAddress] = []
  /// The world's program that started it and waits for it; nil for the container's own, and for one in the background.
  package var process: Int?
  /// The world's program that started it, also where that has not waited.
  package var starter: Int?
  /// True when the server is frozen: it still exists but does not respond.
  package var isFrozen = false
  /// Set until the server has initialized. It has no open ports until then.
  package var initialization: Initialization?
  /// The time of the event that is scheduled for the server's alarm.
  package var wakeTime: Instant?
  /// The bytes that it has shrunk to under a memory limit.
  package var reducedMemory: Int64?
  /// The configuration or code that it runs with, as it was when it was loaded.
  package var loaded: [(path: String, content: FileNode.Content)] = []

  /// What a server opens and logs once it has initialized.
  package struct Initialization: Sendable {
    package let end: Instant
    package let ports: [UInt16]
    package let log: [ServerHost.LogPiece]
  }

  package init(
    server: any Server, arguments: [String], folder: String, ports: [UInt16],
    bindings: [SocketAddress] = [], process: Int? = nil, starter: Int? = nil, isFrozen: Bool = false
  ) {
    self.server = server
    self.arguments = arguments
    self.folder = folder
    self.ports = ports
    self.bindings = bindings
    self.process = process
    self.starter = starter
    self.isFrozen = isFrozen
  }

  /// Closes its ports until `end`.
  package mutating func initialize(until end: Instant, thenLogging log: [ServerHost.LogPiece]) {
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

  /// True when it accepts a connection to a port of one of its container's addresses.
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
  /// The element with the server for a port: one that has bound it, or else a placeholder.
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
  /// The server with what it said; nil where it ended at once.
  package let server: RunningServer?
  package let status: Int32
  package let log: [ServerHost.LogPiece]
  /// How many microseconds it has waited in vain before it ended.
  package let waited: Int64
  /// True when this start stands for that of other containers: the server runs, and the cluster does not count on it.
  package let isShared: Bool
  package let failure: FailedCall?

  package init(
    server: RunningServer?, status: Int32, log: [ServerHost.LogPiece], waited: Int64 = 0,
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

/// The server of an image that has none of its own in `Servers`: pages at fixed paths, or a bare open port.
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
    if image.status != nil && !isDefaultCommand || asksForInformation
      || !image.isMainProgram(program)
    {
      host.report(ImageLimitations.program(program))
      host.print("\(program): not simulated", isError: true)
      throw .exit(127)
    }
    if image.isStandIn { host.report(ImageLimitations.standIn(image)) }
    if image.standInCost.seconds > 0 { host.initialize(seconds: image.standInCost.seconds) }
    for port in image.ports where port > 0 { _ = host.listen(UInt16(truncatingIfNeeded: port)) }
    for line in image.greeting.split(separator: "\n") { host.print(String(line)) }
    if let status = image.status { throw .exit(status) }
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

/// The result of asking a container's servers.
package enum ServerOutcome {
  case answered(ServerAnswer)
  case waits(UpstreamRequest)
  case refused
}
