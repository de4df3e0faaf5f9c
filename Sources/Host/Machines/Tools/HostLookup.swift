import Getopt
import Wire

/// host of BIND 9.18, in its short form.
struct HostLookup {
  static let tool = HostTool("host") { host throws(Interruption) in
    let commandLine = Arguments(host.arguments.dropFirst(), flags: "", values: "tWR")
    guard commandLine.problem == nil, let name = commandLine.operands.first else {
      throw host.fail("Usage: host [-t type] [-W time] [-R number] hostname [server]")
    }
    return try HostLookup(commandLine, &host).run(name, &host)
  }

  private let type: UInt16?
  private let settings: ResolverSettings
  private let serverName: String?
  private let server: IPv4Address
  private let tries: Int
  private let timeoutSeconds: Int64

  private init(_ commandLine: Arguments, _ host: inout HostSystem) throws(Interruption) {
    try host.exitIfUnsupported(commandLine["t"]?.uppercased(), of: "DNS record type")
    type = commandLine["t"].flatMap(DNS.type)
    if let text = commandLine["t"], type == nil {
      throw host.fail("host: invalid type: \(text)\n", status: 2)
    }
    var file: String = ""
    if case .text(let text) = try host.call(.read(path: "/etc/resolv.conf")) { file = text }
    settings = ResolverSettings(file)
    serverName = commandLine.operands.dropFirst().first
    if let name = serverName {
      guard let address = try host.resolve(name) else {
        throw host.fail("host: couldn't get address for '\(name)': not found")
      }
      server = address
    } else {
      server = settings.servers.first ?? .loopback
    }
    tries = min(max(commandLine.integer("R") ?? 1, 1), 255) + 1
    timeoutSeconds = Int64(min(max(commandLine.integer("W") ?? 5, 1), 3600))
  }

  private func run(_ name: String, _ host: inout HostSystem) throws(Interruption) -> Int32 {
    host.stages = RequestStages(name)
    let reverse: String? = IPv4Address(parsing: name).map { $0.reverseName + "." }
    let kind: UInt16 = reverse == nil ? type ?? DNS.address : DNS.pointer
    var last: DNS.Message?
    for candidate in settings.candidates(reverse ?? name) {
      last = try host.query(
        candidate, kind, at: server, tries: tries, timeoutSeconds: timeoutSeconds)
      if last?.code != .nameError { break }
    }
    guard let answer = last else {
      host.print(";; no servers could be reached")
      return 1
    }
    if let serverName {
      host.print("Using domain server:\nName: \(serverName)\nAddress: \(server)#53\nAliases: \n")
    }
    guard answer.code == .noError else {
      let shown: String = answer.code == .nameError ? reverse ?? name : answer.name
      host.print("Host \(shown) not found: \(answer.code.rawValue)(\(answer.code.mnemonic))")
      if answer.code == .nameError { host.reportIfOutside(name) }
      return 1
    }
    for record in answer.answers {
      host.print("\(record.name) \(Self.phrase(record.data)) \(Dig.text(record.data))")
    }
    if kind == DNS.address, case .alias(let target)? = answer.answers.last?.data {
      host.reportIfOutside(target)
    }
    if answer.answers.isEmpty, type != nil || reverse != nil {
      host.print("\(answer.name) has no \(DNS.mnemonic(kind)) record")
    }
    return 0
  }

  private static func phrase(_ data: DNS.RecordData) -> String {
    switch data {
    case .address: "has address"
    case .alias: "is an alias for"
    case .pointer: "domain name pointer"
    case .service, .authority: "has \(DNS.mnemonic(data.type)) record"
    }
  }
}
