import Files
import Getopt
import Messages
import TLS
import Tree
import Wire

/// The container process of etcd, kube-apiserver, kube-controller-manager or kube-scheduler. It
/// validates its flags and the files that they name, opens its ports, logs and serves health
/// checks. The component's work for the cluster is simulated elsewhere, by `World`.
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
    let flagNames: [String] = host.arguments.dropFirst().filter { $0.hasPrefix("-") }.map { word in
      String(word.drop { $0 == "-" }.prefix { $0 != "=" })
    }
    if let unknown = flagNames.first(where: { !table.contains("--" + $0) }) {
      // etcd uses Go's flag package and the others use pflag, so the errors differ.
      let isEtcd = name == "etcd"
      host.print(
        isEtcd
          ? "flag provided but not defined: -\(unknown)" : "Error: unknown flag: --\(unknown)",
        isError: true)
      host.failure = .rejected(flag: "--" + unknown, "unknown flag")
      throw .exit(isEtcd ? 2 : 1)
    }
    let switches: [String] = flagNames.filter { table["--" + $0]?.value == nil }
    let options = LongOptions(host.arguments, flags: switches)
    if options["version"] != nil {
      host.print(name == "etcd" ? "etcd Version: \(host.release)" : "Kubernetes \(host.release)")
      throw .exit(0)
    }
    for limitation in ComponentLimitations.limitations(of: name, flagNames, options) {
      host.report(limitation)
    }
    switch name {
    case "kube-apiserver": etcdEndpoint = try Self.startAPIServer(options, &host)
    case "etcd":
      etcd = try Self.startEtcd(options, &host)
      etcdAuthority = options["trusted-ca-file"] ?? ""
    default: try startSchedulerOrControllerManager(name, options, file, &host)
    }
  }

  /// A request for this path simulates a call to etcd's gRPC service. The response names etcd's CA
  /// file, in place of the certificate that a real client would verify.
  private static let etcdPath = "/etcdserverpb.KV"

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
    case Self.etcdPath where etcd?.clients.contains(where: { $0.port == call.port }) == true:
      HTTPResponse(200, Self.etcdPath + etcdAuthority)
    default: HTTPResponse(404, "404 page not found\n")
    }
  }
}

// MARK: - The API server

extension ClusterProgram {
  /// The API server's file flags, in the order in which it reads them. `errorPrefix` takes the path
  /// and returns the start of the message for an unreadable file.
  private static let serverFiles: [(flag: String, errorPrefix: @Sendable (String) -> String)] = [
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

  private static func startAPIServer(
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
    for (flag, errorPrefix) in serverFiles {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail(errorPrefix(path) + problem)
    }
    let endpoint: SocketAddress? = try connectToEtcd(options, &host)
    try host.serve(options, port: 6443)
    return endpoint
  }

  /// Returns the first entry of `--etcd-servers` that accepts a connection. If none does, the API
  /// server exits after a timeout of 20 seconds.
  private static func connectToEtcd(
    _ options: LongOptions, _ host: inout ServerHost
  ) throws(ServerHalt) -> SocketAddress? {
    var failure: FailedCall = .request
    var refused: [(endpoint: String, reason: String)] = []
    for address in options.list("etcd-servers") {
      let endpoint = String(address.split(separator: "/").last ?? "")
      let parts = endpoint.split(separator: ":")
      let port = parts.count > 1 ? UInt16(parts[1]) ?? 0 : 2379
      let request = HTTPRequest("GET", etcdPath, version: "HTTP/1.0").bytes
      guard case .bytes(let bytes) = try host.ask(String(parts.first ?? ""), port, request),
        let authority = String(decoding: bytes, as: UTF8.self).split(
          separator: etcdPath, omittingEmptySubsequences: false
        ).dropFirst().first
      else {
        refused.append(
          (endpoint, "Error while dialing: dial tcp \(endpoint): connect: connection refused"))
        continue
      }
      // Each of kubeadm's files holds a different certificate. A file in another directory is
      // assumed to be a copy of the correct one.
      let trusted = options["etcd-cafile"] ?? ""
      if authority.isEmpty || trusted == authority || !trusted.hasPrefix("/etc/kubernetes/pki/") {
        return SocketAddress(parsing: endpoint, defaultPort: port)
      }
      failure = .setting(
        .flag("--etcd-cafile"),
        Text(
          "has --etcd-cafile=\(trusted), but \(authority) signed etcd's certificate",
          "设置了 --etcd-cafile=\(trusted)，但 etcd 的证书是 \(authority) 签发的"),
        fix: Text("Set --etcd-cafile=\(authority)", "改为 --etcd-cafile=\(authority)"))
      refused.append(
        (
          endpoint,
          "authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority"
        ))
    }
    for (endpoint, reason) in refused {
      host.log(
        "W", "logging.go:55",
        "[core] [Channel #1 SubChannel #2]grpc: addrConn.createTransport failed to connect to {Addr: \(goQuoted(endpoint)), ServerName: \(goQuoted(endpoint)), }. Err: connection error: desc = \"transport: \(reason)\""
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
  /// The file flags of the scheduler and the controller manager, in the form of `serverFiles`.
  private static let controllerFiles: [(flag: String, errorPrefix: @Sendable (String) -> String)] =
    [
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
    if case .valid(let tree, let path, let fileDurations) = file {
      configuration = tree
      kubeconfig = path
      durations = fileDurations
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

  private mutating func startSchedulerOrControllerManager(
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
      let errorPrefix = "failed to get delegated \(kind) kubeconfig: "
      try host.fail(errorPrefix + errorPrefix + problem)
    }
    for flag in ["client-ca-file", "requestheader-client-ca-file"] {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail("unable to load client CA provider: " + problem)
    }
    for (flag, errorPrefix) in Self.controllerFiles {
      guard let path = options[flag], let problem = host.problem(with: path) else { continue }
      try host.fail(errorPrefix(path) + problem)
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

// MARK: - etcd

extension ClusterProgram {
  private static func startEtcd(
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
  /// Writes a line in klog's format. `caller` is a source location such as `server.go:147`.
  fileprivate mutating func log(_ level: String, _ caller: String, _ text: String) {
    let now = Timestamp(microseconds: time.microseconds + waited)
    print("\(level)\(now.klogText)       1 \(caller)] \(text)", isError: true)
  }

  fileprivate mutating func logSettings(_ caller: String) {
    log("I", caller, "\"Golang settings\" GOGC=\"\" GOMAXPROCS=\"\" GOTRACEBACK=\"\"")
  }

  mutating func logJSON(
    _ level: String, _ caller: String, _ text: String, _ more: KeyValuePairs<String, String>
  ) {
    let fields =
      [("level", level), ("ts", time.microText), ("caller", caller), ("msg", text)]
      + more.map { ($0.key, $0.value) }
    let list = fields.map { "\(goQuoted($0.0)):\(goQuoted($0.1))" }.joined(separator: ",")
    print("{\(list)}", isError: true)
  }

  /// Logs the error and exits as Kubernetes components do (`cli.Run`).
  fileprivate mutating func fail(_ reason: String) throws(ServerHalt) {
    log("E", "run.go:72", "\"command failed\" err=\(goQuoted(reason))")
    failure = failure ?? .rejected(reason)
    throw .exit(1)
  }

  /// Returns Go's error message if the file cannot be read, and records the failure.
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
    _ flag: String, _ options: LongOptions, default defaultValue: Number
  ) throws(ServerHalt) -> Number {
    guard let text = options[flag] else { return defaultValue }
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
    _ options: LongOptions, port defaultValue: UInt16
  ) throws(ServerHalt) {
    let port = try integer("secure-port", options, default: defaultValue)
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
