import Simulation
import Wire

/// nslookup of BIND and of BusyBox. Plain `nslookup` is BIND's on a machine, and BusyBox's
/// elsewhere, as with `on POD`.
struct NameLookup {
  static let tool = HostTool("nslookup") { host throws(Interruption) in
    try run(&host, isBusybox: try !host.view().isMachine)
  }
  static let bind = HostTool("bind/nslookup") { host throws(Interruption) in
    try run(&host, isBusybox: false)
  }
  static let busybox = HostTool("busybox/nslookup") { host throws(Interruption) in
    try run(&host, isBusybox: true)
  }

  private static func run(
    _ host: inout HostSystem, isBusybox: Bool
  ) throws(Interruption) -> Int32 {
    var names: [String] = []
    var type: UInt16?
    for word in host.arguments.dropFirst() {
      if let kind = ["-type=", "-query=", "-querytype=", "-q="].first(where: { word.hasPrefix($0) })
      {
        let text = String(word.dropFirst(kind.count))
        try host.exitIfUnsupported(text.uppercased(), of: "DNS record type")
        guard let found = DNS.type(named: text) else {
          throw host.fail("unknown query type: \(text)")
        }
        type = found
      } else if !word.hasPrefix("-") {
        names.append(word)
      } else {
        try host.exitIfUnsupported(String(word.prefix { $0 != "=" }), of: "nslookup")
      }
    }
    guard let name = names.first else {
      if !isBusybox { throw host.unsupported("nslookup without arguments (interactive mode)") }
      throw host.fail("Usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]")
    }
    guard case .text(let text) = try host.call(.read(path: "/etc/resolv.conf")) else {
      throw host.fail(";; no servers could be reached")
    }
    let settings = ResolverSettings(text)
    var chosenServer = settings.servers.first
    if names.count > 1 { chosenServer = try host.resolve(names[1]) }
    guard let server = chosenServer else { throw host.fail(";; no servers could be reached") }
    host.stages = RequestStages(name)
    let lookup = NameLookup(name: name, type: type, server: server, settings: settings)
    return isBusybox ? try lookup.asBusyBox(&host) : try lookup.asBIND(&host)
  }

  let name: String
  let type: UInt16?
  let server: IPv4Address
  let settings: ResolverSettings

  private var address: IPv4Address? { IPv4Address(parsing: name) }

  // MARK: BusyBox

  /// Sends all queries at once, with every search domain for a name without dots. Prints every
  /// response, including the failures.
  private func asBusyBox(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    let types = type.map { [$0] } ?? [address == nil ? DNS.address : DNS.pointer]
    let all = type == nil && address == nil ? types + [DNS.address6] : types
    // A name with a dot is queried as it is, regardless of ndots.
    let plain = address?.reverseName ?? name
    let names =
      plain.contains(".") || settings.search.isEmpty
      ? [plain] : settings.search.map { "\(plain).\($0)" }
    var questions: [DNS.Message] = []
    for type in all {
      for name in names {
        questions.append(
          DNS.Message(
            question: name, identifier: UInt16(try host.random(below: 65_536)), type: type))
      }
    }
    for _ in 0..<2 {
      switch try host.exchange(questions, with: server, timeout: 2_500_000) {
      case .answers(let answers):
        host.print("Server:\t\t\(server)\nAddress:\t\(server):53\n")
        for answer in answers { host.print(Self.busyBox(answer)) }
        if answers.allSatisfy({ $0.code == .nameError }) { host.reportIfOutside(name) }
        return answers.allSatisfy { $0.code == .noError } ? 0 : 1
      case .refused:
        host.printError("nslookup: write to '\(server)': Connection refused")
        throw host.fail(";; connection timed out; no servers could be reached\n")
      case .silent: continue
      }
    }
    throw host.fail(";; connection timed out; no servers could be reached\n")
  }

  private static func busyBox(_ answer: DNS.Message) -> String {
    guard answer.code == .noError else {
      return "** server can't find \(answer.name): \(answer.code.mnemonic)\n"
    }
    return (answer.isAuthoritative ? "" : "Non-authoritative answer:\n")
      + answer.answers.map { line($0, dot: "") + "\n" }.joined()
  }

  // MARK: BIND

  private func asBIND(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    let names = address.map { [$0.reverseName] } ?? settings.candidates(name)
    let kind = type ?? (address == nil ? DNS.address : DNS.pointer)
    for (index, name) in names.enumerated() {
      guard let answer = try ask(name, kind, &host) else {
        host.print(";; no servers could be reached\n")
        return 1
      }
      if answer.code == .nameError, index < names.count - 1 { continue }
      if address == nil { host.print("Server:\t\t\(server)\nAddress:\t\(server)#53\n") }
      guard answer.code == .noError else {
        host.print("** server can't find \(self.name): \(answer.code.mnemonic)\n")
        if answer.code == .nameError { host.reportIfOutside(self.name) }
        return 1
      }
      if !answer.isAuthoritative { host.print("Non-authoritative answer:") }
      if answer.answers.isEmpty { host.print("*** Can't find \(self.name): No answer") }
      for record in answer.answers { host.print(Self.line(record, dot: ".")) }
      // Also query the AAAA record, as the real tool does.
      if type == nil, address == nil { _ = try ask(name, DNS.address6, &host) }
      host.print("")
      return 0
    }
    return 1
  }

  private func ask(
    _ name: String, _ type: UInt16, _ host: inout HostSystem
  ) throws(Interruption) -> DNS.Message? {
    let answer: DNS.Message? = try host.query(name, type, at: server, tries: 3, timeoutSeconds: 5)
    if answer?.isRecursionAvailable == false {
      host.print(";; Got recursion not available from \(server)")
    }
    return answer
  }

  /// Formats a record. `dot` follows target names: BIND prints a trailing dot, and BusyBox does
  /// not.
  private static func line(_ record: DNS.Record, dot: String) -> String {
    switch record.data {
    case .address(let address): "Name:\t\(record.name)\nAddress: \(address)"
    case .alias(let name): "\(record.name)\tcanonical name = \(name)\(dot)"
    case .pointer(let name): "\(record.name)\tname = \(name)\(dot)"
    case .service(let priority, let weight, let port, let target):
      "\(record.name)\tservice = \(priority) \(weight) \(port) \(target)\(dot)"
    case .authority(let server, let mailbox, let serial, _):
      "\(record.name)\n\torigin = \(server)\n\tmail addr = \(mailbox)\n\tserial = \(serial)"
    }
  }
}

extension HostSystem {
  /// Sends a query and prints each failed attempt, as BIND's tools do.
  mutating func query(
    _ name: String, _ type: UInt16, at server: IPv4Address, tries: Int, timeoutSeconds: Int64
  ) throws(Interruption) -> DNS.Message? {
    for _ in 0..<tries {
      let question = DNS.Message(
        question: name, identifier: UInt16(try random(below: 65_536)), type: type)
      switch try exchange([question], with: server, timeout: timeoutSeconds * 1_000_000) {
      case .answers(let answers): return answers.first
      case .refused: print(";; communications error to \(server)#53: connection refused")
      case .silent: print(";; communications error to \(server)#53: timed out")
      }
    }
    return nil
  }
}

extension HostView {
  /// True when this is a machine's own namespace.
  var isMachine: Bool { host == machine }
}

extension DNS {
  static func type(named name: String) -> UInt16? {
    let known: [String: UInt16] = [
      "A": address, "AAAA": address6, "SRV": service, "PTR": pointer, "CNAME": alias,
      "SOA": authority,
    ]
    return known[name.uppercased()]
  }

  package static func mnemonic(_ type: UInt16) -> String {
    let words: [UInt16: String] = [
      address: "A", address6: "AAAA", service: "SRV", pointer: "PTR", alias: "CNAME",
      authority: "SOA",
    ]
    return words[type] ?? "TYPE\(type)"
  }
}

extension DNS.Code {
  package var mnemonic: String {
    switch self {
    case .noError: "NOERROR"
    case .formatError: "FORMERR"
    case .serverFailure: "SERVFAIL"
    case .nameError: "NXDOMAIN"
    case .notImplemented: "NOTIMP"
    case .refused: "REFUSED"
    }
  }
}
