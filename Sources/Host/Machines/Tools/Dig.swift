import Simulation
import Wire

/// dig 9.18, for a single query.
struct Dig {
  static let tool = HostTool("dig") { host throws(Interruption) in
    var dig = Dig()
    return try dig.run(&host)
  }

  private static let version = "9.18.49-1~deb12u3-Debian"

  private static let displayOptions: [Substring] = [
    "cmd", "comments", "question", "authority", "additional", "stats", "ttlid", "ttlunits", "class",
    "edns", "cookie", "bufsize", "adflag", "cdflag", "ignore", "fail", "rrcomments",
  ]

  private var name = "."
  private var type = DNS.address
  private var server: IPv4Address?
  private var port: UInt16 = DNS.port
  private var tries: Int = 3
  private var timeoutSeconds: Int64 = 5
  private var searches = false
  private var isShort = false
  /// True to print everything besides the answer section. `+noall` clears it.
  private var showsAll = true
  private var showsAnswers = true

  private mutating func run(_ host: inout HostSystem) throws(Interruption) -> Int32 {
    let words = Array(host.arguments.dropFirst())
    try read(words, &host)
    guard case .text(let text) = try host.call(.read(path: "/etc/resolv.conf")) else {
      throw host.fail(";; no servers could be reached", status: 9)
    }
    let settings = ResolverSettings(text)
    guard let server = server ?? settings.servers.first else {
      throw host.fail(";; no servers could be reached", status: 9)
    }
    let banner =
      "\n; <<>> DiG \(Self.version) <<>> \(words.joined(separator: " "))\n;; global options: +cmd"
    host.stages = RequestStages(name)
    let names = searches ? settings.candidates(name) : [name]
    for (index, name) in names.enumerated() {
      let start = try host.now()
      guard let answer = try query(name, server, &host) else {
        if showsAll { host.print(banner) }
        host.print(";; no servers could be reached")
        return 9
      }
      if answer.code == .nameError, index < names.count - 1 { continue }
      if answer.code == .nameError { host.reportIfOutside(self.name) }
      if answer.answers.isEmpty, type != DNS.address,
        words.contains(where: { OutsideHosts.address(of: $0) != nil || OutsideHosts.isResolver($0) }
        )
      {
        host.report(
          NetworkToolLimitations.differences[
            "other DNS records of internet hosts", shownAs: "dig \(DNS.mnemonic(type)) \(name)"])
      }
      let elapsed = (try host.now().microseconds - start.microseconds) / 1000
      if isShort {
        for record in answer.answers { host.print(Self.text(record.data)) }
        return 0
      }
      if showsAll { host.print(banner) }
      print(answer, &host)
      if showsAll {
        let date = IPTablesSave.dateText(try host.now()).split(separator: " ").map(String.init)
        let day = date[2].count == 1 ? "0" + date[2] : date[2]
        let when = "\(date[0]) \(date[1]) \(day) \(date[3]) UTC \(date[4])"
        host.print(
          ";; Query time: \(elapsed) msec\n;; SERVER: \(server)#\(port)(\(server)) (UDP)\n;; WHEN: \(when)\n;; MSG SIZE  rcvd: \(answer.bytes.count)\n"
        )
      }
      return 0
    }
    return 0
  }

  private mutating func read(
    _ arguments: [String], _ host: inout HostSystem
  ) throws(Interruption) {
    var words = arguments[...]
    while let word = words.popFirst() {
      if word.hasPrefix("@") {
        server = try host.resolve(String(word.dropFirst()))
        if server == nil {
          throw host.fail(
            "dig: couldn't get address for '\(word.dropFirst())': not found", status: 10)
        }
      } else if word.hasPrefix("+") {
        let option = String(word.prefix { $0 != "=" })
        let number = UInt8(word.dropFirst(option.count + 1)).map(Int.init)
        try host.exitIfUnsupported(option, of: "dig")
        switch option {
        case "+time", "+timeout": timeoutSeconds = Int64(max(1, number ?? 5))
        case "+tries": tries = max(1, number ?? 3)
        case "+retry": tries = 1 + (number ?? 2)
        case "+nosearch": searches = false
        case "+all":
          showsAll = true
          showsAnswers = true
        case "+notcp", "+recurse", "+noshort", "+nocookie", "+edns": continue
        case "+short": isShort = true
        case "+search": searches = true
        case "+noall":
          showsAll = false
          showsAnswers = false
        case "+answer": showsAnswers = true
        case "+noanswer": showsAnswers = false
        default:
          let name = option.dropFirst(option.hasPrefix("+no") ? 3 : 1)
          guard Self.displayOptions.contains(name) else {
            throw host.fail("Invalid option: \(word)", status: 1)
          }
          host.report(NetworkToolLimitations.skipped("dig " + option))
        }
      } else if word == "-x" {
        let address = words.popFirst().flatMap { IPv4Address(parsing: $0) }
        guard let address else { throw host.fail("Invalid IP address", status: 1) }
        name = address.reverseName
        type = DNS.pointer
      } else if word == "-t", let next = words.popFirst() {
        try host.exitIfUnsupported(next.uppercased(), of: "DNS record type")
        type = DNS.type(named: next) ?? type
      } else if word == "-p" {
        port = words.popFirst().flatMap { UInt16($0) } ?? port
      } else if let kind = DNS.type(named: word) {
        type = kind
      } else if !["IN", "in", "-4"].contains(word), word != "-q" {
        try host.exitIfUnsupported(word, of: "dig")
        try host.exitIfUnsupported(word.uppercased(), of: "DNS record type")
        if word.hasPrefix("-") { throw host.fail("Invalid option: \(word)", status: 1) }
        if name != "." { host.report(NetworkToolLimitations.differences["dig NAME NAME"]) }
        name = word.hasSuffix(".") && word.count > 1 ? String(word.dropLast()) : word
      }
    }
  }

  private func query(
    _ name: String, _ server: IPv4Address, _ host: inout HostSystem
  ) throws(Interruption) -> DNS.Message? {
    for _ in 0..<tries {
      var question = DNS.Message(
        question: name, identifier: UInt16(try host.random(below: 65_536)), type: type)
      question.extensionSize = 1232
      switch try host.exchange(
        [question], with: server, port: port, timeout: timeoutSeconds * 1_000_000)
      {
      case .answers(let answers): return answers.first
      case .refused:
        host.print(";; communications error to \(server)#\(port): connection refused")
      case .silent: host.print(";; communications error to \(server)#\(port): timed out")
      }
    }
    return nil
  }

  private func print(_ answer: DNS.Message, _ host: inout HostSystem) {
    if showsAll { printHead(answer, &host) }
    let sections = [
      ("ANSWER", answer.answers, showsAnswers), ("AUTHORITY", answer.authorities, showsAll),
      ("ADDITIONAL", answer.additional, showsAll),
    ]
    for (title, records, isShown) in sections where isShown && !records.isEmpty {
      if showsAll { host.print(";; \(title) SECTION:") }
      for record in records {
        let fields = ["\(record.timeToLive)", "IN", DNS.mnemonic(record.data.type)]
        host.print(
          Self.columns([record.name + "."] + fields, at: [24, 32, 40, 48])
            + Self.text(record.data))
      }
      if showsAll { host.print("") }
    }
  }

  private func printHead(_ answer: DNS.Message, _ host: inout HostSystem) {
    host.print(";; Got answer:")
    if answer.name == "local" || answer.name.hasSuffix(".local") {
      host.print(
        ";; WARNING: .local is reserved for Multicast DNS\n;; You are currently testing what happens when an mDNS query is leaked to DNS"
      )
    }
    let flags =
      "qr" + (answer.isAuthoritative ? " aa" : "") + " rd"
      + (answer.isRecursionAvailable ? " ra" : "")
    let additionalCount = answer.additional.count + (answer.extensionSize == nil ? 0 : 1)
    host.print(
      ";; ->>HEADER<<- opcode: QUERY, status: \(answer.code.mnemonic), id: \(answer.identifier)\n;; flags: \(flags); QUERY: 1, ANSWER: \(answer.answers.count), AUTHORITY: \(answer.authorities.count), ADDITIONAL: \(additionalCount)"
    )
    if !answer.isRecursionAvailable {
      host.print(";; WARNING: recursion requested but not available")
    }
    host.print("")
    if let size = answer.extensionSize {
      host.print(";; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: \(size)")
    }
    host.print(
      ";; QUESTION SECTION:\n" + Self.columns([";\(answer.name).", "IN"], at: [32, 40])
        + DNS.mnemonic(answer.type) + "\n")
  }

  /// Pads each field to its column with tabs and then spaces, leaving at least one blank.
  private static func columns(_ fields: [String], at stops: [Int]) -> String {
    var text = ""
    var column = 0
    for (field, stop) in zip(fields, stops) {
      text += field
      column += field.utf8.count
      let target = max(stop, column + 1)
      let tabs = target / 8 - column / 8
      if tabs > 0 { column = target / 8 * 8 }
      text += String(repeating: "\t", count: tabs)
      text += String(repeating: " ", count: target - column)
      column = target
    }
    return text
  }

  static func text(_ data: DNS.RecordData) -> String {
    switch data {
    case .address(let address): "\(address)"
    case .alias(let name), .pointer(let name): name + "."
    case .service(let priority, let weight, let port, let target):
      "\(priority) \(weight) \(port) \(target)."
    case .authority(let server, let mailbox, let serial, let times):
      "\(server). \(mailbox). \(serial) " + times.map(String.init).joined(separator: " ")
    }
  }
}
