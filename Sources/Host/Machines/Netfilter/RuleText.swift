import Wire

/// Rules as iptables-save writes them and as `iptables -L` lists them.
enum RuleText {
  static func protocolWord(_ kind: UInt8) -> String {
    switch kind {
    case IPv4.icmp: "icmp"
    case IPv4.tcp: "tcp"
    case IPv4.udp: "udp"
    case 132: "sctp"
    case 4: "ipencap"
    default: "\(kind)"
    }
  }

  private static func not(_ isInverted: Bool) -> [String] { isInverted ? ["!"] : [] }

  /// The rule without `-A CHAIN`.
  static func specification(_ rule: Rule) -> String {
    var words: [String] = []
    if let source = rule.source { words += not(source.isInverted) + ["-s", "\(source.value)"] }
    if let target = rule.destination {
      words += not(target.isInverted) + ["-d", "\(target.value)"]
    }
    if let name = rule.ingress { words += not(name.isInverted) + ["-i", name.value] }
    if let name = rule.egress { words += not(name.isInverted) + ["-o", name.value] }
    if let kind = rule.kind { words += not(kind.isInverted) + ["-p", protocolWord(kind.value)] }
    for match in rule.matches { words += save(match) }
    words += save(rule.target)
    return words.joined(separator: " ")
  }

  /// Quotes a string unless it is a plain word, like xtables_save_string.
  static func saved(_ text: String) -> String {
    let isPlain = text.utf8.allSatisfy { byte in
      (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
        || byte == UInt8(ascii: "_") || byte == UInt8(ascii: "-")
    }
    return isPlain && !text.isEmpty ? text : quoted(text)
  }

  static func quoted(_ text: String) -> String {
    let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
    return "\"\(escaped)\""
  }

  private static func range(_ range: ClosedRange<UInt16>) -> String {
    range.lowerBound == range.upperBound
      ? "\(range.lowerBound)" : "\(range.lowerBound):\(range.upperBound)"
  }

  private static func save(_ match: Rule.Match) -> [String] {
    switch match {
    case .comment(let text): return ["-m", "comment", "--comment", saved(text)]
    case .ports(let name, let source, let destination):
      var words = ["-m", name]
      if let source { words += not(source.isInverted) + ["--sport", range(source.value)] }
      if let destination {
        words += not(destination.isInverted) + ["--dport", range(destination.value)]
      }
      return words
    case .multiport(let isSource, let ranges, let isInverted):
      return ["-m", "multiport"] + not(isInverted)
        + [isSource ? "--sports" : "--dports", ranges.map(range).joined(separator: ",")]
    case .icmp(let type, let code, let isInverted):
      return ["-m", "icmp"] + not(isInverted)
        + ["--icmp-type", code.map { "\(type)/\($0)" } ?? "\(type)"]
    case .state(let states, let isInverted, let isOld):
      return ["-m", isOld ? "state" : "conntrack"] + not(isInverted)
        + [isOld ? "--state" : "--ctstate", states.map(\.rawValue).joined(separator: ",")]
    case .mark(let value, let mask, let isInverted):
      return ["-m", "mark"] + not(isInverted) + ["--mark", masked(value, mask)]
    case .addressType(let isSource, let type, let isInverted):
      return ["-m", "addrtype"] + not(isInverted) + [isSource ? "--src-type" : "--dst-type", type]
    case .random(let share):
      return ["-m", "statistic", "--mode", "random", "--probability", probability(share)]
    case .nth(let every, let packet):
      return ["-m", "statistic", "--mode", "nth", "--every", "\(every)", "--packet", "\(packet)"]
    case .recent(.set(let name)):
      return ["-m", "recent", "--set", "--name", name] + recentDefaults
    case .recent(.check(let name, let seconds)):
      return ["-m", "recent", "--rcheck", "--seconds", "\(seconds)", "--reap", "--name", name]
        + recentDefaults
    case .account(let name): return ["-m", "nfacct", "--nfacct-name", name]
    case .set(let name, let isSource, let hasPort, let isInverted):
      return ["-m", "set"] + not(isInverted) + ["--match-set", name, ends(isSource, hasPort)]
    }
  }

  private static func ends(_ isSource: Bool, _ hasPort: Bool) -> String {
    let word = isSource ? "src" : "dst"
    return hasPort ? "\(word),\(word)" : word
  }

  private static let recentDefaults = ["--mask", "255.255.255.255", "--rsource"]

  private static func masked(_ value: UInt32, _ mask: UInt32) -> String {
    let text = "0x" + String(value, radix: 16)
    return mask == .max ? text : text + "/0x" + String(mask, radix: 16)
  }

  /// Formats a fraction of 2^31 with eleven decimal places.
  static func probability(_ share: UInt32) -> String {
    let product = UInt64(share).multipliedFullWidth(by: 100_000_000_000)
    let half = product.low &+ (1 << 30)
    let carry: UInt64 = half < product.low ? 1 : 0
    let rounded = UInt64(1 << 31).dividingFullWidth((product.high + carry, half)).quotient
    let digits = String(rounded % 100_000_000_000)
    return "\(rounded / 100_000_000_000)." + String(repeating: "0", count: 11 - digits.count)
      + digits
  }

  private static func save(_ target: Rule.Target) -> [String] {
    switch target {
    case .none: []
    case .accept: ["-j", "ACCEPT"]
    case .drop: ["-j", "DROP"]
    case .return: ["-j", "RETURN"]
    case .chain(let name): ["-j", name]
    case .goto(let name): ["-g", name]
    case .reject(let with): ["-j", "REJECT", "--reject-with", with]
    case .mark(let value, let mask):
      [
        "-j", "MARK", "--set-xmark",
        "0x\(String(value, radix: 16))/0x\(String(mask, radix: 16))",
      ]
    case .masquerade(let isRandom): ["-j", "MASQUERADE"] + (isRandom ? ["--random-fully"] : [])
    case .destination(let address, let ports):
      ["-j", "DNAT", "--to-destination", endpoint(address, ports)]
    case .source(let address, let isRandom):
      ["-j", "SNAT", "--to-source", "\(address)"] + (isRandom ? ["--random-fully"] : [])
    case .redirect(let port):
      ["-j", "REDIRECT"] + (port.map { ["--to-ports", "\($0)"] } ?? [])
    case .log(let prefix):
      ["-j", "LOG"] + (prefix.isEmpty ? [] : ["--log-prefix", saved(prefix)])
    }
  }

  private static func endpoint(_ address: IPv4Address?, _ ports: ClosedRange<UInt16>?) -> String {
    var text = address.map { "\($0)" } ?? ""
    if let ports {
      text +=
        ":" + (ports.count == 1 ? "\(ports.lowerBound)" : "\(ports.lowerBound)-\(ports.upperBound)")
    }
    return text
  }

  static func targetName(_ target: Rule.Target) -> String {
    if case .none = target { return "" }
    return save(target)[1]
  }

  /// The text after the addresses in a row of `iptables -L`.
  static func listed(_ rule: Rule, isNumeric: Bool = true) -> String {
    func range(_ ports: ClosedRange<UInt16>) -> String {
      (isNumeric || ports.count > 1 ? nil : PortNames.name(of: ports.lowerBound))
        ?? Self.range(ports)
    }
    var words: [String] = []
    if case .goto = rule.target { words.append("[goto] ") }
    for match in rule.matches {
      switch match {
      case .comment(let text): words.append("/* \(text) */")
      case .ports(let name, let source, let destination):
        words.append(name)
        if let source {
          words.append(
            (source.value.count == 1 ? "spt:" : "spts:") + (source.isInverted ? "!" : "")
              + range(source.value))
        }
        if let destination {
          words.append(
            (destination.value.count == 1 ? "dpt:" : "dpts:") + (destination.isInverted ? "!" : "")
              + range(destination.value))
        }
      case .multiport(let isSource, let ranges, let isInverted):
        words.append(
          "multiport \(isSource ? "sports" : "dports") \(isInverted ? "! " : "")\(ranges.map(range).joined(separator: ","))"
        )
      case .icmp(let type, let code, let isInverted):
        words.append(
          "\(isInverted ? "! " : "")icmptype \(type)" + (code.map { " code \($0)" } ?? ""))
      case .state(let states, let isInverted, let isOld):
        words.append(
          "\(isInverted ? "! " : "")\(isOld ? "state" : "ctstate") \(states.map(\.rawValue).joined(separator: ","))"
        )
      case .mark(let value, let mask, let isInverted):
        words.append("mark match \(isInverted ? "! " : "")\(masked(value, mask))")
      case .addressType(let isSource, let type, let isInverted):
        words.append(
          "ADDRTYPE match \(isInverted ? "!" : "")\(isSource ? "src" : "dst")-type \(type)")
      case .random(let share):
        words.append("statistic mode random probability \(probability(share))")
      case .nth(let every, let packet):
        words.append("statistic mode nth every \(every)" + (packet > 0 ? " packet \(packet)" : ""))
      case .recent(.set(let name)):
        words.append("recent: SET name: \(name) side: source mask: 255.255.255.255")
      case .recent(.check(let name, let seconds)):
        words.append(
          "recent: CHECK seconds: \(seconds) reap name: \(name) side: source mask: 255.255.255.255"
        )
      case .account(let name): words.append("nfacct-name  \(name)")
      case .set(let name, let isSource, let hasPort, let isInverted):
        words.append(
          "\(isInverted ? "! " : "")match-set \(name) \(ends(isSource, hasPort))")
      }
    }
    switch rule.target {
    case .reject(let with): words.append("reject-with \(with)")
    case .mark(let value, let mask):
      let hex = "0x\(String(value, radix: 16))"
      switch mask {
      case 0: words.append("MARK xor \(hex)")
      case value: words.append("MARK or \(hex)")
      case .max: words.append("MARK set \(hex)")
      default: words.append("MARK xset \(hex)/0x\(String(mask, radix: 16))")
      }
    case .masquerade(true): words.append("random-fully")
    case .destination(let address, let ports): words.append("to:\(endpoint(address, ports))")
    case .source(let address, let isRandom):
      words.append("to:\(address)" + (isRandom ? " random-fully" : ""))
    case .redirect(let port?): words.append("redir ports \(port)")
    case .log(let prefix):
      words.append("LOG flags 0 level 4" + (prefix.isEmpty ? "" : " prefix \(quoted(prefix))"))
    default: break
    }
    return words.joined(separator: " ")
  }
}
