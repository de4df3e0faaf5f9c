import Files
import Getopt
import Messages
import TLS
import Tree
import Wire

/// A program of the control plane as its container has it: it reads its flags and the files that they name, opens its ports and
/// says how it is. What it does for the cluster is the world's own.
package struct ClusterProgram: HTTPHandler {
  package func opensFiles(at seconds: Int64) -> Bool { false }

  package private(set) var etcd: EtcdListeners?
  /// The file of the CA that signed etcd's certificate.
  private var etcdAuthority: String = ""
  /// The entry of `--etcd-servers` that the API server connected to.
  package private(set) var etcdEndpoint: SocketAddress?
  private var isSelfSigned: Bool = false

  /// The scheduler's `--config` file after decoding.
  package enum ConfigurationFile {
    case invalid(String)
    /// `kubeconfig` is nil if the scheduler uses its pod's ServiceAccount.
    case valid(Value, kubeconfig: String?, ComponentDurations)
  }

  package private(set) var durations = ComponentDurations()
  /// `--terminated-pod-gc-threshold`; 0 if it is not given.
  package private(set) var terminatedPodLimit: Int = 0
  /// True for a controller manager with `--allocate-node-cidrs`.
  package private(set) var allocatesPodRanges: Bool = false
  /// The contents of the scheduler's `--config` file.
  package private(set) var configuration: Value?

  package init(_ host: inout ServerHost) throws(ServerHalt) {
    try self.init(&host, configuration: nil)
  }

  package init(_ host: inout ServerHost, configuration file: ConfigurationFile?) throws(ServerHalt)
  {
    let name = host.arguments.first.map { $0.split(separator: "/").last.map(String.init) ?? $0 }
    let programs: [String] = [
      "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
    ]
    guard let name, programs.contains(name) else { throw .exit(127) }
    let table: FlagTable = FlagTables.controlPlane[name]
    let given: [String] = host.arguments.dropFirst().filter { $0.hasPrefix("-") }.map { word in
      String(word.drop { $0 == "-" }.prefix { $0 != "=" })
    }
    if let unknown = given.first(where: { !table.contains("--" + $0) }) {
      // etcd reads its flags as Go's own library does, the others as kubectl does.
      let isPlain = name == "etcd"
      host.print(
        isPlain
          ? "flag provided but not defined: -\(unknown)" : "Error: unknown flag: --\(unknown)",
        isError: true)
      host.failure = .rejected(flag: "--" + unknown, "unknown flag")
      throw .exit(isPlain ? 2 : 1)
    }
    let switches: [String] = given.filter { table["--" + $0]?.value == nil }
    let options = LongOptions(host.arguments, flags: switches)
    if options["version"] != nil {
      host.print(name == "etcd" ? "etcd Version: \(host.release)" : "Kubernetes \(host.release)")
      throw .exit(0)
    }
    for limitation in ComponentLimitations.limitations(of: name, given, options) {
      host.report(limitation)
    }
    switch name {
    case "kube-apiserver": etcdEndpoint = try Self.startServer(options, &host)
    case "etcd":
      etcd = try Self.startStore(options, &host)
      etcdAuthority = options["trusted-ca-file"] ?? ""
    default: try startClient(name, options, file, &host)
    }
  }

  /// The path that stands for etcd's gRPC service; its answer stands for the certificate that a client is shown.
  private static let storePath = "/etcdserverpb.KV"

  package mutating func greet(_ hello: ClientHello, on port: UInt16, _ host: inout ServerHost)
    -> TLSHandshakeReply
  {
    if etcd?.securePorts.contains(port) == true {
      host.report(ComponentLimitations.endpoints["etcd HTTPS"])
    }
    guard isSelfSigned, let identity = LocalhostCertificate.identity else { return .open }
    return .identity(identity)
  }

  private static let healthPaths: [String] = ["/healthz", "/livez", "/readyz"]

  package func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool {
    (probe.isSecure || !isSelfSigned) && Self.healthPaths.contains(probe.path)
  }

  package mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    if isSelfSigned, call.session == nil {
      return HTTPResponse(400, "Client sent an HTTP request to an HTTPS server.\n")
    }
    host.report(ComponentLimitations.endpoints[request.path])
    return switch request.path {
    case let path where Self.healthPaths.contains(path): HTTPResponse(200, "ok")
    case "/health": HTTPResponse(200, "{\"health\":\"true\",\"reason\":\"\"}")
    case Self.storePath where etcd?.clients.contains(where: { $0.port == call.port }) == true:
      HTTPResponse(200, Self.storePath + etcdAuthority)
    default: HTTPResponse(404, "404 page not found\n")
    }
  }
}

// MARK: - The API server

extension ClusterProgram {
  /// Its files in the order in which they are read, with what is said before the reason why one cannot be.
  private static let serverFiles: [(flag: String, words: @Sendable (String) -> String)] = [
    ("tls-cert-file", { _ in "" }), ("tls-private-key-file", { _ in "" }),
    ("etcd-cafile", { _ in "" }), ("etcd-certfile", { _ in "" }), ("etcd-keyfile", { _ in "" }),
    ("client-ca-file", { _ in "" }), ("requestheader-client-ca-file", { _ in "" }),
    ("service-account-key-file", { _ in "" }), ("service-account-signing-key-file", { _ in "" }),
    ("kubelet-client-certificate", { _ in "" }), ("kubelet-client-key", { _ in "" }),
    ("proxy-client-cert-file", { _ in "" }), ("proxy-client-key-file", { _ in "" }),
    ("token-auth-file", { _ in "" }), ("kubelet-certificate-authority", { _ in "" }),
    ("authentication-config", { _ in "" }), ("authorization-config", { _ in "" }),
    ("oidc-ca-file", { _ in "" }),
    (
      "admission-control-config-file",
      { _ in "failed to apply admission: failed to read plugin config: " }
    ),
    (
      "audit-policy-file",
      { "loading audit policy file: failed to read file path \(goQuoted($0)): " }
    ),
    (
      "encryption-provider-config",
      { "error opening encryption provider configuration file \(goQuoted($0)): " }
    ),
  ]

  private static func startServer(
    _ options: LongOptions, _ host: inout ServerHost
  ) throws(ServerHalt) -> SocketAddress? {
    let address = options["advertise-address"] ?? host.address
    host.log("I", "options.go:238", "external host was not specified, using \(address)")
    var missing: [String] = []
    if options["etcd-servers"] == nil { missing.append("--etcd-servers must be specified") }
    if options["service-account-issuer"] == nil {
      missing.append("service-account-issuer is a required flag")
    }
    if options["service-account-issuer"] == nil
      || options["service-account-signing-key-file"] == nil
    {
      missing.append(
        "--service-account-signing-key-file and --service-account-issuer are required flags")
    }
    if !missing.isEmpty {
      try host.fail(missing.count == 1 ? missing[0] : "[\(missing.joined(separator: ", "))]")
    }
    host.log("I", "server.go:147", "Version: \(host.release)")
    host.logSettings("server.go:149")
    for (flag, words) in serverFiles {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail(words(path) + problem)
    }
    let endpoint: SocketAddress? = try reachStore(options, &host)
    try host.serve(options, port: 6443)
    return endpoint
  }

  /// Tries each address of the store for twenty seconds; one that answers is enough.
  private static func reachStore(
    _ options: LongOptions, _ host: inout ServerHost
  ) throws(ServerHalt) -> SocketAddress? {
    var failure: FailedCall = .request
    var refused: [(place: String, reason: String)] = []
    for address in options.list("etcd-servers") {
      let place = String(address.split(separator: "/").last ?? "")
      let parts = place.split(separator: ":")
      let port = parts.count > 1 ? UInt16(parts[1]) ?? 0 : 2379
      let request = HTTPRequest("GET", storePath, version: "HTTP/1.0").bytes
      guard case .bytes(let bytes) = try host.ask(String(parts.first ?? ""), port, request),
        let authority = String(decoding: bytes, as: UTF8.self).split(
          separator: storePath, omittingEmptySubsequences: false
        ).dropFirst().first
      else {
        refused.append(
          (place, "Error while dialing: dial tcp \(place): connect: connection refused"))
        continue
      }
      // kubeadm's files each hold another certificate; one from elsewhere is taken for a copy of the right one.
      let trusted = options["etcd-cafile"] ?? ""
      if authority.isEmpty || trusted == authority || !trusted.hasPrefix("/etc/kubernetes/pki/") {
        return SocketAddress(parsing: place, defaultPort: port)
      }
      failure = .setting(
        .flag("--etcd-cafile"),
        Text(
          "has --etcd-cafile=\(trusted), but \(authority) signed etcd's certificate",
          "设置了 --etcd-cafile=\(trusted)，但 etcd 的证书是 \(authority) 签发的"),
        fix: Text("Set --etcd-cafile=\(authority)", "改为 --etcd-cafile=\(authority)"))
      refused.append(
        (
          place,
          "authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority"
        ))
    }
    for (place, reason) in refused {
      host.log(
        "W", "logging.go:55",
        "[core] [Channel #1 SubChannel #2]grpc: addrConn.createTransport failed to connect to {Addr: \(goQuoted(place)), ServerName: \(goQuoted(place)), }. Err: connection error: desc = \"transport: \(reason)\""
      )
    }
    host.failure = failure
    host.wait(microseconds: 20_000_000)
    host.log(
      "F", "instance.go:226",
      "Error creating leases: error creating storage factory: context deadline exceeded")
    throw .exit(1)
  }
}

// MARK: - The scheduler and the controller manager

extension ClusterProgram {
  /// Further files, with what is said before the reason why one cannot be read.
  private static let controllerFiles: [(flag: String, words: @Sendable (String) -> String)] = [
    ("tls-cert-file", { _ in "" }), ("tls-private-key-file", { _ in "" }),
    (
      "service-account-private-key-file",
      { _ in "error reading key for service account token controller: " }
    ),
    ("root-ca-file", { "error parsing root-ca-file at \($0): " }),
    ("cluster-signing-cert-file", signerProblem), ("cluster-signing-key-file", signerProblem),
  ]

  @Sendable
  private static func signerProblem(_ path: String) -> String {
    "failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file \(goQuoted(path)): "
  }

  /// Reads the flags and the configuration file, and returns the path of the kubeconfig to use.
  private mutating func readSettings(
    _ options: LongOptions, _ file: ConfigurationFile?, _ host: inout ServerHost
  ) throws(ServerHalt) -> String? {
    var kubeconfig = options["kubeconfig"]
    if case .valid(let tree, let path, let given) = file {
      configuration = tree
      kubeconfig = path
      durations = given
    }
    // The leader election flags override the file.
    try durations.read(options, &host)
    allocatesPodRanges = ["", "true"].contains(options["allocate-node-cidrs"])
    terminatedPodLimit = try host.integer("terminated-pod-gc-threshold", options, default: 0)
    host.log("I", "serving.go:386", "Generated self-signed cert in-memory")
    if let path = options["config"], !path.isEmpty, let problem = host.problem(with: path) {
      try host.fail(problem)
    }
    if case .invalid(let problem) = file {
      host.reject(file: options["config"] ?? "", problem)
      try host.fail(problem)
    }
    if file != nil, kubeconfig == "" {
      host.failure = .setting(
        .flag("--config"),
        Text(
          "has --config, so kube-scheduler ignores --kubeconfig",
          "指定了 --config，kube-scheduler 因此忽略 --kubeconfig"),
        fix: Text(
          "Set clientConnection.kubeconfig in the file", "在配置文件中设置 clientConnection.kubeconfig"))
      try host.fail(
        "invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable"
      )
    }
    return kubeconfig
  }

  private mutating func startClient(
    _ name: String, _ options: LongOptions, _ file: ConfigurationFile?, _ host: inout ServerHost
  ) throws(ServerHalt) {
    let isScheduler = name == "kube-scheduler"
    let kubeconfig = try readSettings(options, file, &host)
    if let path = kubeconfig, let problem = host.problem(with: path, verb: "stat") {
      try host.fail(problem)
    }
    for kind in ["authentication", "authorization"] {
      guard let path = options[kind + "-kubeconfig"],
        let problem = host.problem(with: path, verb: "stat")
      else { continue }
      let words = "failed to get delegated \(kind) kubeconfig: "
      try host.fail(words + words + problem)
    }
    for flag in ["client-ca-file", "requestheader-client-ca-file"] {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail("unable to load client CA provider: " + problem)
    }
    for (flag, words) in Self.controllerFiles {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail(words(path) + problem)
    }
    if isScheduler {
      host.log(
        "I", "server.go:166", "\"Starting Kubernetes Scheduler\" version=\"\(host.release)\"")
      host.logSettings("server.go:168")
    } else {
      host.log("I", "controllermanager.go:185", "\"Starting\" version=\"\(host.release)\"")
      host.logSettings("controllermanager.go:187")
    }
    try host.serve(
      options, port: isScheduler ? 10259 : 10257)
    isSelfSigned = true
    if options["leader-elect"] != "false" {
      if let problem = durations.electionProblem {
        if isScheduler { try host.fail("couldn't create leader elector: " + problem) }
        host.print("panic: " + problem, isError: true)
        host.failure = .rejected(problem)
        throw .exit(2)
      }
      host.log(
        "I", "leaderelection.go:257", "attempting to acquire leader lease kube-system/\(name)...")
    }
  }
}

// MARK: - The store

extension ClusterProgram {
  private static func startStore(
    _ options: LongOptions, _ host: inout ServerHost
  ) throws(ServerHalt) -> EtcdListeners {
    for flag in [
      "cert-file", "key-file", "trusted-ca-file", "peer-cert-file", "peer-key-file",
      "peer-trusted-ca-file",
    ] {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      host.logJSON("fatal", "etcdmain/etcd.go:204", "discovery failed", ["error": problem])
      throw .exit(1)
    }
    return try EtcdListeners(options, &host)
  }
}

// MARK: - Output of the programs

extension ServerHost {
  fileprivate mutating func log(_ level: String, _ place: String, _ text: String) {
    let now = Timestamp(microseconds: time.microseconds + waited)
    print("\(level)\(now.klogText)       1 \(place)] \(text)", isError: true)
  }

  fileprivate mutating func logSettings(_ place: String) {
    log("I", place, "\"Golang settings\" GOGC=\"\" GOMAXPROCS=\"\" GOTRACEBACK=\"\"")
  }

  mutating func logJSON(
    _ level: String, _ place: String, _ text: String, _ more: KeyValuePairs<String, String>
  ) {
    let fields =
      [("level", level), ("ts", time.microText), ("caller", place), ("msg", text)]
      + more.map { ($0.key, $0.value) }
    let list = fields.map { "\(goQuoted($0.0)):\(goQuoted($0.1))" }.joined(separator: ",")
    print("{\(list)}", isError: true)
  }

  /// Ends as the components of Kubernetes do (`cli.Run`).
  fileprivate mutating func fail(_ reason: String) throws(ServerHalt) {
    log("E", "run.go:72", "\"command failed\" err=\(goQuoted(reason))")
    failure = failure ?? .rejected(reason)
    throw .exit(1)
  }

  /// Why a file cannot be read, in Go's words; nil where it can.
  fileprivate mutating func problem(with path: String, verb: String = "open") -> String? {
    do throws(FileProblem) {
      _ = try read(path)
      return nil
    } catch {
      failure = .open(FilePath.absolute(path, in: folder), error, files.user)
      return "\(verb) \(path): \(error.text.prefix(1).lowercased())\(error.text.dropFirst())"
    }
  }

  fileprivate mutating func integer<Number: FixedWidthInteger>(
    _ flag: String, _ options: LongOptions, default standard: Number
  ) throws(ServerHalt) -> Number {
    guard let text = options[flag] else { return standard }
    guard let number = Number(text) else {
      print(
        "Error: invalid argument \(goQuoted(text)) for \"--\(flag)\" flag: strconv.ParseInt: parsing \(goQuoted(text)): invalid syntax",
        isError: true)
      failure = .rejected(flag: "--" + flag, "\(text) is not an integer")
      throw .exit(1)
    }
    return number
  }

  fileprivate mutating func serve(
    _ options: LongOptions, port standard: UInt16
  ) throws(ServerHalt) {
    let port = try integer("secure-port", options, default: standard)
    let text: String = options["bind-address"].flatMap { $0.isEmpty ? nil : $0 } ?? "0.0.0.0"
    guard let address = IPv4Address(binding: text) else {
      print(
        "Error: invalid argument \(goQuoted(text)) for \"--bind-address\" flag: failed to parse IP: \(goQuoted(text))",
        isError: true)
      failure = .rejected(flag: "--bind-address", "\(text) is not an IP address")
      throw .exit(1)
    }
    if port == 0 { return }
    let local = SocketAddress(address, port)
    if let error = bind(local) {
      try fail("failed to create listener: failed to listen on \(local): \(error)")
    }
    log(
      "I", "secure_serving.go:213", "Serving securely on \(address == .any ? "[::]" : text):\(port)"
    )
    log("I", "tlsconfig.go:243", "\"Starting DynamicServingCertificateController\"")
  }
}
