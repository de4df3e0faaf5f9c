import Files
import Messages
import Tree
import Wire

/// A server's interface to its container for the duration of one call. It holds the inputs, such as
/// arguments and files, and collects the effects, such as log output and open ports.
package struct ServerHost: Sendable {
  /// The command line, starting with the program's name.
  package let arguments: [String]
  /// The environment variables, available only at start; a server must keep those that it needs later.
  package let variables: [String: String]
  package let hostName: String
  /// The container's address.
  package let address: String
  /// The working directory.
  package let folder: String
  /// The UID that the server runs as.
  package var user: Int64 { files.user.user }
  package let time: Timestamp
  /// The image's tag, such as `v1.32.13`.
  package let release: String
  package internal(set) var files: ProgramFiles
  /// The ports that it listens on.
  package private(set) var ports: [UInt16]
  /// The addresses of those ports that are not bound to 0.0.0.0.
  package var bindings: [SocketAddress] = []
  /// Ports on which another program of the pod listens.
  private let portsInUse: [UInt16]
  /// True if the image's entrypoint script starts the server; false if a pod's `command` replaces
  /// the script.
  package var isFromEntrypoint = false
  /// True if the server is PID 1 of its container. Set only while it handles a signal.
  package var isFirstProcess: Bool = false
  /// True while a server in another container holds the lock on the data of a `LockingServer`.
  package var isDataLocked: Bool = false
  /// True if a starting program may sleep, because what it prints later reaches its log or its terminal.
  package var canWait: Bool = false
  /// How long the server takes to open its ports, and how many log entries it writes before that.
  package private(set) var initialization: (seconds: Int64, logCount: Int)?
  package private(set) var isDetached = false
  /// Signals to send to the instance of the same program that is already running in the container,
  /// as `nginx -s reload` does.
  package private(set) var signals: [String] = []
  /// The server's output in this call, in order: its container's log.
  package private(set) var log: [LogEntry] = []
  package private(set) var limitations: [Limitation] = []
  /// Why the server exits. It is set only where the server gives up, so never for an error that it handles.
  package var failure: FailedCall?
  /// A variable that has no effect, because the data directory was initialized with another value.
  package internal(set) var ignoredVariable: String?
  /// The configuration or code that the server has loaded in this call, and does not read again by itself.
  package private(set) var loaded: [(path: String, content: FileNode.Content)] = []
  /// How the server handled the request of this call.
  package internal(set) var decision = ServerDecision()
  /// The processor time that it has used in this call, in microseconds.
  package private(set) var work: Int64 = 0
  /// The microseconds that the server waited for a timeout before it exited.
  package private(set) var waited: Int64 = 0
  /// The responses received so far from other machines, in request order.
  private let answers: [UpstreamResponse]
  /// The number of `answers` that this run has consumed.
  private var responsesUsed = 0
  /// The request to another machine that the server is waiting on.
  package private(set) var pendingRequest: UpstreamRequest?

  package struct LogEntry: Hashable, Sendable {
    package let text: String
    package let isError: Bool

    package init(text: String, isError: Bool) {
      self.text = text
      self.isError = isError
    }
  }

  package init(
    arguments: [String], variables: [String: String] = [:], hostName: String = "localhost",
    address: String = "127.0.0.1", folder: String = "/", time: Timestamp = Timestamp(seconds: 0),
    release: String = "",
    files: ProgramFiles = ProgramFiles(),
    ports: [UInt16] = [], portsInUse: [UInt16] = [], answers: [UpstreamResponse] = []
  ) {
    self.arguments = arguments
    self.variables = variables
    self.hostName = hostName
    self.address = address
    self.folder = folder
    self.time = time
    self.release = release
    self.files = files
    self.ports = ports
    self.portsInUse = portsInUse
    self.answers = answers
  }

  /// Writes to standard output or standard error.
  package mutating func print(_ text: String, terminator: String = "\n", isError: Bool = false) {
    log.append(LogEntry(text: text + terminator, isError: isError))
  }

  /// Reports a limitation, which the tutor shows as a note outside the log. Nil is ignored.
  package mutating func report(_ limitation: Limitation?) {
    if let limitation { limitations.append(limitation) }
  }

  /// Delays the server's ports and the rest of its startup log.
  package mutating func initialize(seconds: Int64 = 5) {
    initialization = (seconds, log.count)
  }

  /// The time at which the next log entry appears.
  var logDate: HTTPDate { HTTPDate(time.seconds + (initialization?.seconds ?? 0)) }

  /// Adds CPU time to this call, up to a total of 10 minutes.
  package mutating func compute(microseconds: Int64) {
    work = min(work + microseconds, 600_000_000)
  }

  /// Records a timeout that passes before the server exits.
  package mutating func wait(microseconds: Int64) { waited = microseconds }

  /// Listens on a TCP and UDP port. Returns false if another program in the pod uses the port
  /// (EADDRINUSE).
  package mutating func listen(_ port: UInt16, on address: String = "0.0.0.0") -> Bool {
    listen(at: SocketAddress(Self.isLoopback(address) ? .loopback : .any, port))
  }

  private mutating func listen(at local: SocketAddress) -> Bool {
    if portsInUse.contains(local.port) { return false }
    let isWildcard: Bool =
      ports.contains(local.port) && !bindings.contains { $0.port == local.port }
    if local.address == .any {
      bindings.removeAll { $0.port == local.port }
    } else if !isWildcard, !bindings.contains(local) {
      bindings.append(local)
    }
    if !ports.contains(local.port) { ports.append(local.port) }
    return true
  }

  /// Listens on exactly one address, or returns the error of Go's `net.Listen`.
  package mutating func bind(_ local: SocketAddress) -> String? {
    let failure: String = "listen tcp \(local): bind: "
    if let containerAddress = IPv4Address(parsing: address), !local.address.isLoopback,
      ![.any, containerAddress].contains(local.address)
    {
      self.failure = .rejected("\(local.address) is not a local address")
      return failure + "cannot assign requested address"
    }
    if listen(at: local) { return nil }
    self.failure = .bind(local.port)
    return failure + "address already in use"
  }

  package static func isLoopback(_ address: String) -> Bool {
    address.hasPrefix("127.") || address == "localhost" || address == "::1" || address == "[::1]"
  }

  /// Listens on a port, or prints `message` and exits if the port is in use.
  mutating func open(
    _ port: UInt16, on address: String = "0.0.0.0", _ message: String, status: Int32 = 1
  ) throws(ServerHalt) {
    if listen(port, on: address) { return }
    failure = .bind(port)
    print(message, isError: true)
    throw .exit(status)
  }

  /// Prints `message` and exits unless `text` is an integer.
  mutating func requireNumber(_ text: String, status: Int32, _ message: String) throws(ServerHalt) {
    guard Int(text) == nil else { return }
    failure = .number(text)
    print(message, isError: true)
    throw .exit(status)
  }

  package mutating func close(_ port: UInt16) {
    ports.removeAll { $0 == port }
    bindings.removeAll { $0.port == port }
  }

  /// Moves to the background (`daemon on`), so the caller stops waiting. If the server is a
  /// container's main process, the container exits.
  package mutating func detach() { isDetached = true }

  /// Sends a signal to the instance of this program that is already running in the container.
  package mutating func send(signal: String) { signals.append(signal) }

  /// Handles a signal like an interpreter without a SIGTERM handler. The kernel drops an unhandled
  /// SIGTERM for PID 1.
  func applyDefaultAction(_ signal: String) throws(ServerHalt) {
    if signal == "TERM", !isFirstProcess { throw .exit(143) }
    if signal == "INT" || signal == "QUIT" { throw .exit(0) }
  }

  // MARK: Files

  mutating func noteLoaded(_ paths: [String]) {
    loaded = paths.compactMap { path in files.entry(at: path).map { (path, $0.node.content) } }
  }

  package func read(_ path: String) throws(FileProblem) -> String { try files.read(path) }
  /// The names in a folder in byte order.
  package func names(in folder: String) throws(FileProblem) -> [String] {
    try files.names(in: folder)
  }
  package mutating func write(_ path: String, _ text: String) throws(FileProblem) {
    try files.write(path, text)
  }
  package mutating func makeFolder(_ path: String) throws(FileProblem) {
    try files.makeFolder(path)
  }

  /// Simulates the part of an entrypoint script that runs as root: it makes an account the owner of
  /// the data folder and switches to that account, as `gosu` does. Returns nil if the user does not
  /// change.
  mutating func dropPrivileges(to name: String, owning folder: String) -> FileUser? {
    guard isFromEntrypoint, files.user.has(.setuid), var account = files.account(name) else {
      return nil
    }
    files.makeFolders(folder)
    try? files.changeOwner(folder, to: account)
    account.umask = 0o077
    files.user = account
    return account
  }

  // MARK: Other machines

  /// Sends bytes to another server, optionally over TLS, and waits for the complete response.
  package mutating func ask(
    _ host: String, _ port: UInt16, _ bytes: [UInt8], isSecure: Bool = false
  ) throws(ServerHalt) -> UpstreamResponse {
    try exchange(.connection(host: host, port: port, bytes, isSecure: isSecure))
  }

  /// Resolves a name with the container's resolver. The result is empty for an unknown name.
  package mutating func resolve(_ name: String) throws(ServerHalt) -> [String] {
    if case .addresses(let found) = try exchange(.name(name)) { return found }
    return []
  }

  /// Returns the next recorded response, or records the request and throws `.waiting`.
  private mutating func exchange(_ question: UpstreamRequest) throws(ServerHalt) -> UpstreamResponse
  {
    if answers.indices.contains(responsesUsed) {
      responsesUsed += 1
      return answers[responsesUsed - 1]
    }
    self.pendingRequest = question
    throw .waiting
  }
}

/// A server's request to another machine.
package enum UpstreamRequest: Hashable, Sendable {
  case connection(host: String, port: UInt16, [UInt8], isSecure: Bool)
  case name(String)
}

package enum UpstreamResponse: Hashable, Sendable {
  case bytes([UInt8])
  case addresses([String])
  /// The connection was refused.
  case refused
  /// The connection timed out.
  case unreachable
  case unknownName
  /// The peer does not support TLS.
  case notSecure
  /// The calling server has reached its limit of open connections.
  case tooManyConnections
}

extension ServerHost {
  /// A server runs again from its start after each response, so many requests take quadratic time.
  package static let requestLimit = Limit(200, "requests without a pause", "个不间断的请求")
}

extension ServerHost.LogEntry {
  package init(exceeding limit: Limit) { self.init(text: limit.text.english + "\n", isError: true) }
}
