import Files
import Hashing
import TLS
import Tree

/// nginx, as a container runs it.
struct Nginx: Server {
  private var configuration: NginxConfiguration
  private let version: String
  private var balance = NginxBalance()
  /// When it read its configuration, in microseconds.
  private(set) var configuredAt: Int64 = 0
  /// The workers' account from the `user` directive; nil unless the master process is root.
  private var worker: FileUser?
  private(set) var workerGeneration = 0
  private(set) var resolvedNames: [String: [String]] = [:]

  package static var isStateful: Bool { true }
  package var memory: Int64 { 5 << 20 }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    configuredAt = host.time.microseconds
    version = host.variables["NGINX_VERSION"] ?? "1.27.5"
    let options = try NginxOptions(&host, version)
    let path = options.configuration
    // Run the entrypoint script for the image's default command. An nginx that was installed from a
    // package has no script.
    if host.arguments == ["nginx", "-g", "daemon off;"],
      host.files.entry(at: "/usr/sbin/nginx") == nil
        || host.files.entry(at: "/docker-entrypoint.sh") != nil
    {
      NginxEntrypoint.run(&host)
    }
    do throws(NginxProblem) {
      configuration = try NginxConfiguration(
        path, files: host.files, globals: options.directives)
    } catch {
      if let file = error.unreadable {
        host.failToOpen(file)
      } else if error.file == NginxParser.commandLine {
        host.failure = .rejected(flag: "-g", error.message)
      } else {
        host.reject(file: error.file ?? path, line: error.lineNumber, error.message)
      }
      throw Self.refuse(error, path, options, &host)
    }
    for warning in configuration.warnings { Self.report(warning, options, &host) }
    for (name, problem) in configuration.hosts {
      resolvedNames[name] = try host.resolve(name)
      guard resolvedNames[name] == [] else { continue }
      host.failure = .request
      throw Self.refuse(problem, path, options, &host)
    }
    if options.isTest {
      if !options.isQuiet {
        host.print("nginx: the configuration file \(path) syntax is ok", isError: true)
        host.print("nginx: configuration file \(path) test is successful", isError: true)
      }
      if options.showsConfiguration { options.show(path, &host) }
      throw .exit(0)
    }
    Self.noteLoading(of: configuration, &host)
    try Self.prepare(configuration, options, &host)
    findWorker(host)
    if let worker, !host.files.user.has(.chown) {
      host.failure = .write("/var/cache/nginx/client_temp", .notAllowed, host.files.user)
      let call = "chown(\"/var/cache/nginx/client_temp\", \(worker.user))"
      throw Self.refuse(
        NginxProblem(call + " failed (1: Operation not permitted)"), path, options, &host)
    }
    for listen in configuration.listens where !listen.address.hasPrefix("unix:") {
      guard let port = UInt16(exactly: listen.port), !host.listen(port, on: listen.address) else {
        continue
      }
      let problem = NginxProblem("bind() to \(listen.endpoint) failed (98: Address already in use)")
      for _ in 0..<5 { Self.report(problem, options, &host) }
      Self.report(NginxProblem("still could not bind()"), options, &host)
      host.failure = .bind(port)
      throw .exit(1)
    }
    for line in [
      "using the \"epoll\" event method", "nginx/\(version)",
      "built by gcc 12.2.0 (Debian 12.2.0-14+deb12u1) ", "OS: Linux 6.1.0-32-amd64",
      "getrlimit(RLIMIT_NOFILE): 1048576:1048576", "start worker processes",
      "start worker process 29",
    ] { Self.notice(line, configuration, &host) }
    if configuration.main.first(where: { $0.name == "daemon" })?.arguments.first != "off" {
      host.detach()
    }
  }

  init(_ configuration: NginxConfiguration, _ version: String) {
    self.configuration = configuration
    self.version = version
  }

  private static func noteLoading(
    of configuration: NginxConfiguration, _ host: inout ServerHost
  ) {
    // NGINX Gateway Fabric's configuration is generated, not written by the learner.
    guard host.files.entry(at: "/etc/nginx/secrets") == nil else { return }
    host.noteLoaded(configuration.files)
    for limitation in NginxLimitations.notes(for: configuration.main) { host.report(limitation) }
  }

  /// Creates the folder for temporary files and the PID file before nginx serves.
  private static func prepare(
    _ configuration: NginxConfiguration, _ options: NginxOptions, _ host: inout ServerHost
  ) throws(ServerHalt) {
    do throws(FileProblem) {
      if host.files.entry(at: "/var/cache/nginx") != nil {
        try host.makeFolder("/var/cache/nginx/client_temp")
      }
    } catch {
      let problem = NginxProblem(
        "mkdir() \"/var/cache/nginx/client_temp\" failed (\(error.rawValue): \(error.text))")
      report(problem, options, &host)
      host.failure = .write("/var/cache/nginx/client_temp", error, host.files.user)
      throw .exit(1)
    }
    let pid = configuration.main.first { $0.name == "pid" }?.arguments.first ?? "/run/nginx.pid"
    do throws(FileProblem) { try host.write(pid, "1\n") } catch {
      report(
        NginxProblem("open() \"\(pid)\" failed (\(error.rawValue): \(error.text))"), options, &host)
      host.failure = .write(pid, error, host.files.user)
      throw .exit(1)
    }
  }

  private static func refuse(
    _ problem: NginxProblem, _ path: String, _ options: NginxOptions, _ host: inout ServerHost
  ) -> ServerHalt {
    report(problem, options, &host)
    if options.isTest {
      host.print("nginx: configuration file \(path) test failed", isError: true)
    }
    return .exit(1)
  }

  /// Prints a startup problem to standard error. Unless nginx is only testing the configuration, it
  /// also goes to the error log, which is standard error too.
  private static func report(
    _ problem: NginxProblem, _ options: NginxOptions, _ host: inout ServerHost
  ) {
    if !options.isTest {
      host.print(
        "\(HTTPDate(host.time.seconds).slashed) \(problem.line(process: 1))", isError: true)
    }
    host.print("nginx: \(problem.line)", isError: true)
  }

  private static func notice(
    _ text: String, _ configuration: NginxConfiguration, _ host: inout ServerHost
  ) {
    let log = configuration.main.first { $0.name == "error_log" }?.arguments ?? []
    guard log.count > 1, ["notice", "info", "debug"].contains(log[1]) else { return }
    host.log("\(HTTPDate(host.time.seconds).slashed) [notice] 1#1: \(text)\n", to: log[0])
  }

  /// Finds the workers' account, which defaults to the image's user `nginx`.
  private mutating func findWorker(_ host: ServerHost) {
    let name = configuration.main.first { $0.name == "user" }?.arguments.first ?? "nginx"
    worker = host.user == 0 ? host.files.account(name) : nil
  }

  var workerUser: Int64 { worker?.user ?? 101 }

  func processTitles(_ arguments: [String]) -> [String] {
    ["nginx: master process " + arguments.joined(separator: " "), "nginx: worker process"]
  }

  func greet(
    _ hello: ClientHello, on port: UInt16, _ host: inout ServerHost
  ) -> TLSHandshakeReply {
    server(for: hello, on: port, at: host.address)?.greeting ?? .open
  }

  /// Selects the server block for a TLS handshake by SNI; nil if the port does not use TLS.
  func server(for hello: ClientHello, on port: UInt16, at address: String) -> NginxServer? {
    guard configuration.listens.contains(where: { $0.port == Int(port) && $0.isSecure }) else {
      return nil
    }
    let name = hello.serverName.lowercased()
    return configuration.server(named: name, at: address, Int(port))?.server
  }

  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    let parsed: HTTPRequest
    let isHTTP2 = request.session?.application == "h2"
    switch isHTTP2 ? HTTPRequest.readHTTP2(request.bytes) : HTTPRequest.read(request.bytes) {
    case .incomplete: return .incomplete
    case .malformed: parsed = .malformed
    case .request(let read, _): parsed = read
    }
    var connection = NginxConnection(
      client: request.peer, clientPort: request.peerPort,
      address: host.address, port: Int(request.port), isSecure: request.session != nil,
      serverName: request.session?.serverName ?? "")
    connection.version = request.session?.version.name ?? ""
    connection.number = balance.connections + 1
    var exchange = NginxExchange(
      parsed, on: connection, configuration, balance, now: host.time.seconds,
      machineName: host.hostName, version: version,
      requestID: Self.requestID(
        "\(host.hostName) \(host.time.seconds) \(connection.number) \(request.connection)"))
    let files = host.files.seen(by: worker)
    var step = exchange.begin(files)
    while case .forward(let forward) = step {
      host.decision.proxy = ProxyDecision(exchange, configuredAt: configuredAt)
      let reply = try host.ask(
        forward.host, UInt16(truncatingIfNeeded: forward.port), forward.request.bytes,
        isSecure: forward.isSecure)
      step = exchange.resume(NginxBackendAnswer(reply, to: forward.request), files)
    }
    guard case .answer(let response) = step else { return .bytes([], closes: true) }
    balance = exchange.balance
    balance.connections += 1
    host.decision.proxy = ProxyDecision(exchange, configuredAt: configuredAt)
    if response.status >= 300 { host.decision.refusal = exchange.cause }
    for line in exchange.logLines() { host.log(line.text, to: line.path) }
    // Status 444 closes the connection without a response.
    if response.status == 444 { return .bytes([], closes: true) }
    let isHead = parsed.method == "HEAD"
    return .bytes(
      isHTTP2 ? response.http2Bytes(toHead: isHead) : response.bytes(toHead: isHead),
      closes: response.closes)
  }

  /// Derives `$request_id`, 32 hex digits, from a string that is unique to the request.
  private static func requestID(_ text: String) -> String {
    MD5.hash(text.bytes).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }

  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    switch signal {
    case "TERM", "INT", "QUIT":
      let text = signal == "QUIT" ? "gracefully shutting down" : "exiting"
      Self.notice(text, configuration, &host)
      throw .exit(0)
    case "CHLD":
      Self.notice("signal 17 (SIGCHLD) received", configuration, &host)
      workerGeneration += 1
    case "HUP":
      Self.notice("signal 1 (SIGHUP) received, reconfiguring", configuration, &host)
      let options = try NginxOptions(&host, version)
      do throws(NginxProblem) {
        let new = try NginxConfiguration(
          options.configuration, files: host.files, globals: options.directives)
        for (name, problem) in new.hosts where try Self.isUnknown(name, &host) { throw problem }
        for port in host.ports { host.close(port) }
        for listen in new.listens where !listen.address.hasPrefix("unix:") {
          if let port = UInt16(exactly: listen.port) { _ = host.listen(port, on: listen.address) }
        }
        Self.noteLoading(of: new, &host)
        configuration = new
        balance = NginxBalance()
        resolvedNames = [:]
        configuredAt = host.time.microseconds
        findWorker(host)
        workerGeneration += 1
      } catch {
        // A failed reload keeps the old configuration.
        host.print(
          "\(HTTPDate(host.time.seconds).slashed) \(error.line(process: 1))", isError: true)
      }
    default: break
    }
  }

  private static func isUnknown(
    _ name: String, _ host: inout ServerHost
  ) throws(NginxProblem) -> Bool {
    // A reload does not wait for the resolver: it uses the answers that are already known.
    ((try? host.resolve(name)) ?? [name]).isEmpty
  }
}

extension NginxProblem {
  /// The problem in the error log's format, which includes the PID.
  func line(process: Int) -> String {
    (isWarning ? "[warn] " : "[emerg] ") + "\(process)#\(process): " + text
  }
}

extension NginxBackendAnswer {
  init(_ answer: UpstreamResponse, to request: HTTPRequest) {
    switch answer {
    case .bytes(let bytes):
      let response = HTTPResponse(bytes, isClosed: true, isHead: request.method == "HEAD")
      self = response.map { .response($0) } ?? .closed
    case .addresses: self = .closed
    case .refused: self = .unreachable("111: Connection refused")
    case .unreachable: self = .timeout(whileConnecting: true)
    case .unknownName: self = .unknownHost
    case .notSecure: self = .notSecure
    case .tooManyConnections: self = .noConnection
    }
  }
}

extension Nginx: FileReadingServer {
  var fileSearches: [FileSearch] {
    let roots: [String] = configuration.servers.flatMap {
      [$0.settings] + $0.locations.map(\.settings)
    }
    .flatMap { $0["root"] + $0["alias"] }.compactMap(\.source.arguments.first)
    return [
      .configuration(
        configuration.files.filter { !$0.hasSuffix("/mime.types") }, folders: ["/etc/nginx"]),
      .pages(in: Set(roots.map { FilePath.absolute($0, in: "/etc/nginx") }).sorted()),
    ]
  }
}
