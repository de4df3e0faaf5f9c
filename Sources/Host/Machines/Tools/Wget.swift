import Getopt
import Simulation
import TLS
import Tree
import Wire

/// wget for http and https URLs, with the messages and exit codes of BusyBox 1.36 or of GNU Wget
/// 1.21.
struct Wget {
  static let tool = HostTool("wget") { host throws(Interruption) in try run(isGNU: false, &host) }
  static let gnu = HostTool("gnu/wget") { host throws(Interruption) in try run(isGNU: true, &host) }

  /// BusyBox's wget for a download whose file already exists, which it refuses to overwrite.
  static let refusing = HostTool("refusing/wget") { host throws(Interruption) in
    try run(isGNU: false, fileExists: true, &host)
  }

  /// The file that a download gets from its URL; nil with `-O` or `-c`, which may write to an
  /// existing one.
  static func defaultFile(_ arguments: [String]) -> String? {
    let options: Arguments = options(arguments)
    guard options["O"] == nil, !options.has("c") else { return nil }
    return options.operands.first.map { Wget(options, $0, isGNU: false).output }
  }

  private static func options(_ arguments: [String]) -> Arguments {
    Arguments(shortened(arguments), flags: "qcS", values: "OTUPoYtHD")
  }

  private static func run(isGNU: Bool, fileExists: Bool = false, _ host: inout HostSystem)
    throws(Interruption) -> Int32
  {
    let options: Arguments = options(host.arguments)
    guard options.problem == nil, let url = options.operands.first else {
      throw host.fail(usage, status: 1)
    }
    var wget = Wget(options, url, isGNU: isGNU)
    // BusyBox's `redir_limit`.
    for _ in 0..<16 {
      let answer = try wget.fetch(&host)
      try answer.requireSimulated(by: "wget", &host)
      guard (300..<400).contains(answer.status), let location = answer.location else {
        return try wget.keep(answer, fileExists: fileExists, &host)
      }
      wget.parts = Curl.split(location.hasPrefix("/") ? wget.parts.origin + location : location)
    }
    throw host.fail("wget: too many redirections", status: 1)
  }

  private static let usage = """
    Usage: wget [-cqS] [--spider] [-O FILE] [--header STR]
    \t[-T SEC] [-U AGENT] URL
    """

  /// The arguments with supported long options replaced by letters, or removed if they take no
  /// value.
  private static func shortened(_ arguments: [String]) -> [String] {
    let letters = ["--header": "-H", "--post-data": "-D"]
    return arguments.dropFirst().filter { $0 != "--spider" && $0 != "--no-check-certificate" }
      .map { letters[$0] ?? $0 }
  }

  private var parts: Curl.Parts
  private let isGNU: Bool
  private let isQuiet: Bool
  private let showsHead: Bool
  private let output: String
  private let agent: String
  private let headers: [String]
  private let data: String?
  private let timeout: Int64
  private var bytes: [UInt8] = []

  private init(_ commandLine: Arguments, _ url: String, isGNU: Bool) {
    self.isGNU = isGNU
    parts = Curl.split(url)
    isQuiet = commandLine.has("q")
    showsHead = commandLine.has("S")
    let last = parts.path.split(separator: "/", omittingEmptySubsequences: false).last ?? ""
    let folder = commandLine["P"].map { $0 + "/" } ?? ""
    output = commandLine["O"] ?? folder + (last.isEmpty ? "index.html" : String(last))
    agent = commandLine["U"] ?? "Wget"
    headers = commandLine.all("H")
    data = commandLine["D"]
    // The default timeout is 15 minutes.
    timeout = commandLine.microseconds("T") ?? 900_000_000
  }

  private var isForStandardOutput: Bool { output == "-" }
  private var name: String { parts.host + (parts.hasPort ? ":\(parts.port)" : "") }

  private var request: String {
    var defaults = ["Host: \(name)", "User-Agent: \(agent)", "Connection: close"]
    if let user = parts.user { defaults.append(Curl.authorization(user)) }
    if let data {
      defaults += [
        "Content-Type: application/x-www-form-urlencoded", "Content-Length: \(data.utf8.count)",
      ]
    }
    defaults = HTTPHead.defaults(defaults, notIn: headers)
    let first = "\(data == nil ? "GET" : "POST") \(parts.path) HTTP/1.1"
    return HTTPHead(lines: [first] + defaults + headers).text + (data ?? "")
  }

  private mutating func fetch(_ host: inout HostSystem) throws(Interruption) -> CurlAnswer {
    bytes = []
    guard parts.scheme == "http" || parts.scheme == "https" else {
      throw host.fail("wget: not an http or ftp url: \(host.arguments.last ?? "")", status: 1)
    }
    guard let address = try host.resolve(parts.host) else {
      throw fail(
        "bad address '\(name)'",
        gnu:
          "Resolving \(parts.host) (\(parts.host))... failed: \(host.nameProblem).\nwget: unable to resolve host address ‘\(parts.host)’",
        &host)
    }
    var connecting: String = "Connecting to \(address):\(parts.port)... "
    if !isGNU {
      log("Connecting to \(name) (\(address):\(parts.port))", &host)
    } else if IPv4Address(parsing: parts.host) == nil {
      log("Resolving \(parts.host) (\(parts.host))... \(address)", &host)
      connecting = "Connecting to \(parts.host) (\(parts.host))|\(address)|:\(parts.port)... "
    }
    let socket = try host.socket(.tcp)
    if let reason = try host.connect(socket, address, parts.port, timeoutMicroseconds: timeout) {
      throw fail(
        reason == .timedOut
          ? "download timed out" : "can't connect to remote host (\(address)): \(reason.text)",
        gnu: connecting + "failed: \(reason.text).", &host)
    }
    if isGNU { log(connecting + "connected.", &host) }
    var channel = Channel(socket)
    if parts.scheme == "https" { try secure(&channel, &host) }
    if let reason = try channel.send(request.bytes, &host) {
      throw host.fail("wget: error sending request: \(reason.text)", status: 1)
    }
    try receive(&channel, &host)
    try channel.close(&host)
    guard let answer = CurlAnswer(bytes, isToHead: false, isOver: true)
    else { throw fail("error getting response", gnu: Self.waiting + "No data received.", &host) }
    host.stages.status = answer.status
    if isGNU { log(Self.waiting + answer.head.startLine.drop { $0 != " " }.dropFirst(), &host) }
    if showsHead { for line in answer.head.lines + [""] { host.printError("  \(line)") } }
    return answer
  }

  private static let waiting: String = "HTTP request sent, awaiting response... "

  /// GNU wget has an exit code for each class of error, and `-q` hides its errors too.
  private func fail(
    _ busybox: String, gnu: String, status: Int32 = 4, _ host: inout HostSystem
  ) -> Interruption {
    guard isGNU else { return host.fail("wget: " + busybox, status: 1) }
    log(gnu, &host)
    return .exited(status)
  }

  /// Encrypts the connection. Only GNU wget verifies the server's certificate.
  private func secure(_ channel: inout Channel, _ host: inout HostSystem) throws(Interruption) {
    let verifies: Bool = !host.arguments.contains("--no-check-certificate")
    if verifies, !isGNU, OutsideHosts.address(of: parts.host) == nil {
      host.printError("wget: note: TLS certificate validation not implemented")
    }
    let hello = ClientHello(
      to: parts.host, protocols: [], version: .tls12, seed: try host.secretSeed())
    switch try channel.startHandshake(hello, timeout: timeout, &host) {
    case .success(let flight):
      if verifies, isGNU { try verify(flight.certificates, &host) }
      try channel.finishHandshake(flight, &host)
    case .failure(.alert(let number)):
      throw host.fail(
        "wget: got bad TLS record (len:2) while expecting handshake record: alert \(number)",
        status: 1)
    case .failure:
      throw host.fail(
        "wget: got bad TLS record (len:0) while expecting handshake record", status: 1)
    }
  }

  private func verify(_ chain: [Certificate], _ host: inout HostSystem) throws(Interruption) {
    let anchors: [Certificate] =
      (Certificate.all(in: host.input) ?? []) + PublicAuthority.anchors(for: chain)
    let now: Int64 = try host.now().unixSeconds
    if let problem = Trust(anchors, acceptsAnyAnchor: true).check(chain, at: now).problem {
      host.stages.failure = .certificate(
        owner: problem.certificate.subject.shortText, problem: problem.text)
      log("ERROR: The certificate of ‘\(parts.host)’ is not trusted.", &host)
      throw .exited(5)
    }
    if chain.first?.match(host: parts.host) == Certificate.HostMatch.none {
      log("The certificate's owner does not match hostname ‘\(parts.host)’", &host)
      throw .exited(5)
    }
  }

  /// Reads until the response is complete or the server closes the connection.
  private mutating func receive(
    _ channel: inout Channel, _ host: inout HostSystem
  ) throws(Interruption) {
    while true {
      if HTTPResponse(bytes, isClosed: false) != nil { return }
      switch try channel.receive(timeoutMicroseconds: timeout, &host) {
      case .bytes(let more):
        if more.isEmpty { return }
        bytes += more
      case .failure(let reason, _):
        throw fail(
          "error getting response: \(reason.text)",
          gnu: Self.waiting + "Read error (\(reason.text)) in headers.", &host)
      default:
        throw fail(
          "download timed out", gnu: Self.waiting + "Read error (Connection timed out) in headers.",
          &host)
      }
    }
  }

  /// Prints or saves the response body, and returns the exit status.
  private func keep(_ answer: CurlAnswer, fileExists: Bool, _ host: inout HostSystem)
    throws(Interruption) -> Int32
  {
    guard answer.status < 400 else {
      throw fail(
        "server returned error: \(answer.head.startLine)",
        gnu: "ERROR \(answer.status): \(answer.head.status?.reason ?? "").\n",
        status: answer.status == 401 ? 6 : 8, &host)
    }
    if host.arguments.contains("--spider") {
      log(isGNU ? "Remote file exists.\n" : "remote file exists", &host)
      return 0
    }
    if fileExists { throw host.fail("wget: can't open '\(output)': File exists", status: 1) }
    let body = answer.body.text
    let size = String(answer.body.count)
    if isGNU {
      let type: Substring = answer.head.headers["Content-Type"]?.prefix { $0 != ";" } ?? ""
      log("Length: \(size)" + (type.isEmpty ? "" : " [\(type)]"), &host)
      log("Saving to: ‘\(isForStandardOutput ? "STDOUT" : output)’\n", &host)
    } else {
      log(isForStandardOutput ? "writing to stdout" : "saving to '\(output)'", &host)
    }
    if isForStandardOutput {
      host.print(body, terminator: "")
    } else if output != "/dev/null" {
      host.save(body, as: output)
    }
    if isGNU {
      log(
        (isForStandardOutput ? "written to stdout" : "‘\(output)’ saved") + " [\(size)/\(size)]\n",
        &host)
      return 0
    }
    log(
      String(output.prefix(20)).rightPadded(to: 20) + " 100% |" + String(repeating: "*", count: 32)
        + "|" + size.leftPadded(to: 6) + "  0:00:00 ETA", &host)
    log(isForStandardOutput ? "written to stdout" : "'\(output)' saved", &host)
    return 0
  }

  private func log(_ text: String, _ host: inout HostSystem) {
    if !isQuiet { host.printError(text) }
  }
}
