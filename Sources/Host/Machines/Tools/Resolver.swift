import Wire

/// Name resolution like glibc's getaddrinfo(3) for IPv4: /etc/hosts, then the servers and search
/// list of /etc/resolv.conf.
extension HostSystem {
  /// - Parameter deadline: the time in microseconds at which the caller gives up.
  package mutating func resolve(_ name: String, deadline: Int64? = nil) throws(Interruption)
    -> IPv4Address?
  {
    var found = IPv4Address(parsing: name, as: .inetAton)
    stages = RequestStages(name)
    if found != nil {
      literalTarget = found
    } else {
      nameProblem = .temporary
      found = try listedAddress(name)
    }
    if found == nil {
      found = try lookUp(name, [DNS.address, DNS.address6], deadline: deadline)?.addresses.first
    }
    stages.address = found
    stages.failure = found == nil ? stages.failure ?? .unknownName : nil
    return found
  }

  /// Tries each candidate from the search list, and returns the first response with records, like
  /// res_search(3). All types are queried at once, as getaddrinfo(3) does for IPv4 and IPv6.
  mutating func lookUp(
    _ name: String, _ types: [UInt16], at server: IPv4Address? = nil, deadline: Int64? = nil
  ) throws(Interruption) -> DNS.Message? {
    if types.contains(DNS.address) { stages = RequestStages(name) }
    guard case .text(let text) = try call(.read(path: "/etc/resolv.conf")) else { return nil }
    let settings = ResolverSettings(text)
    var isAbsent = false
    var candidates = settings.candidates(name)[...]
    while let candidate = candidates.popFirst() {
      guard
        let found = try queryServers(
          server.map { [$0] } ?? settings.servers, candidate, types, settings, deadline)
      else {
        // No server responds: skip the rest of the search list and try only the name as given.
        nameProblem = .temporary
        candidates = candidates.filter { $0 == name }[...]
        continue
      }
      if let answer = found.first(where: { !$0.answers.isEmpty }) {
        nameProblem = .noAddress
        if case .alias(let target)? = answer.answers.last?.data { reportIfOutside(target) }
        return answer
      }
      nameProblem =
        found.contains { $0.code == .serverFailure || $0.code == .refused }
        ? .temporary : .noName
      isAbsent = isAbsent || found.contains { $0.code == .nameError && name.hasPrefix($0.name) }
    }
    if isAbsent { reportIfOutside(name) }
    return nil
  }

  /// After a tool fails, adds a note if its target was a public IP address that is not a load
  /// balancer's.
  mutating func reportOutsideTarget() {
    guard let address = literalTarget,
      !fabric.openPorts.contains(where: { $0.balancerAddresses.contains(address) })
    else { return }
    reportIfOutside("\(address)")
  }

  /// Adds a note if a host is missing only because it is not part of the simulated internet.
  mutating func reportIfOutside(_ host: String) {
    guard OutsideHosts.isUnsimulated(host) else { return }
    let name = String(host.dropLast(host.hasSuffix(".") ? 1 : 0))
    report(NetworkToolLimitations.internet["HOST", shownAs: name])
  }

  /// The address of a name in /etc/hosts.
  mutating func listedAddress(_ name: String) throws(Interruption) -> IPv4Address? {
    if name == "localhost" { return .loopback }
    guard case .text(let hosts) = try call(.read(path: "/etc/hosts")) else { return nil }
    return HostsFile.address(of: name, in: hosts)
  }

  /// Sends a name's queries to each server in turn; nil if no server responds.
  private mutating func queryServers(
    _ servers: [IPv4Address], _ name: String, _ types: [UInt16], _ settings: ResolverSettings,
    _ deadline: Int64?
  ) throws(Interruption) -> [DNS.Message]? {
    for _ in 0..<settings.attempts {
      for server in servers {
        var timeout: Int64 = Int64(settings.timeoutSeconds) * 1_000_000
        if let deadline { timeout = min(timeout, deadline - (try now().microseconds)) }
        guard timeout > 0 else { return nil }
        var questions: [DNS.Message] = []
        for type in types {
          let identifier = UInt16(try random(below: 65_536))
          questions.append(DNS.Message(question: name, identifier: identifier, type: type))
        }
        if case .answers(let found) = try exchange(
          questions, with: server, timeout: timeout),
          found.count == questions.count
        {
          return found
        }
      }
    }
    return nil
  }

  enum Exchange {
    /// The responses that arrived.
    case answers([DNS.Message])
    case refused
    case silent
  }

  /// Sends queries from one socket and waits for all responses. `timeout` is in microseconds, for
  /// each read.
  mutating func exchange(
    _ questions: [DNS.Message], with server: IPv4Address, port: UInt16 = DNS.port, timeout: Int64
  ) throws(Interruption) -> Exchange {
    // A reverse lookup only adds names to a program's output, so it is not recorded in `stages`.
    let isStage: Bool = questions.first?.type != DNS.pointer
    if isStage {
      stages.nameServer = server
      stages.failure = .nameServer
    }
    if isStage { stages.queries += questions.map(\.name) }
    let socket = try socket(.udp)
    if try connect(socket, server, port) != nil {
      try close(socket)
      return .silent
    }
    var found: [DNS.Message] = []
    for question in questions {
      if try send(socket, question.bytes) != nil {
        try close(socket)
        return .refused
      }
    }
    while found.count < questions.count {
      switch try receive(socket, timeoutMicroseconds: timeout) {
      case .delivery(.datagram(let datagram)):
        if let answer = try? DNS.Message(parsing: datagram.bytes),
          questions.contains(where: { $0.identifier == answer.identifier })
        {
          found.append(answer)
        }
      case .failure:
        try close(socket)
        return .refused
      default:
        try close(socket)
        return found.isEmpty ? .silent : .answers(found)
      }
    }
    try close(socket)
    if isStage, found.contains(where: { $0.code == .nameError }) { stages.failure = .unknownName }
    if isStage, found.contains(where: { $0.code == .noError }) { stages.failure = nil }
    return .answers(
      questions.compactMap { question in
        found.first { $0.identifier == question.identifier }
      })
  }
}

/// The settings in /etc/resolv.conf.
struct ResolverSettings {
  var servers: [IPv4Address] = []
  private(set) var search: [String] = []
  private var ndots = 1
  private(set) var attempts: Int = 2
  private(set) var timeoutSeconds: Int = 5

  init(_ text: String) {
    for line in text.split(separator: "\n") {
      let words = line.split(whereSeparator: { $0 == " " || $0 == "\t" }).map(String.init)
      switch words.first {
      case "nameserver":
        servers += words.dropFirst().prefix(1).compactMap { IPv4Address(parsing: $0) }
      case "search": search = Array(words.dropFirst())
      case "options":
        for parts in words.map({ $0.split(separator: ":") }) {
          guard parts.count == 2, let number = Int(parts[1]) else { continue }
          if parts[0] == "ndots" { ndots = number }
          if parts[0] == "attempts" { attempts = min(5, max(1, number)) }
          if parts[0] == "timeout" { timeoutSeconds = min(30, max(1, number)) }
        }
      default: continue
      }
    }
  }

  /// The names to query, in order. A name with fewer than `ndots` dots tries the search list first.
  func candidates(_ name: String) -> [String] {
    if name.hasSuffix(".") { return [String(name.dropLast())] }
    let listed = search.map { "\(name).\($0)" }
    return name.filter { $0 == "." }.count >= ndots ? [name] + listed : listed + [name]
  }
}
