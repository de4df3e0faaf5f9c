import Cluster
import Tree
import Wire

/// Parses the short syntax of Compose values, such as ports and mounts, into the long syntax.
enum ComposeShortSyntax {
  /// A mapping, or a list of `NAME=VALUE` in which a name alone has the value null.
  static func pairs(_ value: Value) -> Fields {
    value.object
      ?? Fields(
        value.asList.map(\.scalarText).map { text -> (String, Value) in
          let (name, content) = RunFlags.splitAssignment(text)
          return (name, name == text ? .null : .string(content))
        })
  }

  static func hosts(_ value: Value) -> [Value] {
    guard let hosts = value.object else { return value.asList }
    return hosts.flatMap { host in host.value.asList.map { .string("\(host.key)=\($0.scalarText)") }
    }
  }

  /// Splits a command line as go-shellwords does, stopping at the first shell operator. Returns nil
  /// for an unterminated quote or escape.
  static func words(_ line: String) -> [String]? {
    var words: [String] = []
    var word: String?
    var quote: Unicode.Scalar?
    var rest = line.unicodeScalars[...]
    scan: while let scalar = rest.popFirst() {
      var literal = scalar
      switch scalar {
      case "\\" where quote != "'":
        guard let escaped = rest.popFirst() else { return nil }
        literal = escaped
      case _ where scalar == quote:
        quote = nil
        continue
      case _ where quote != nil: break
      case "'", "\"":
        quote = scalar
        word = word ?? ""
        continue
      case " ", "\t", "\r", "\n":
        if let word { words.append(word) }
        word = nil
        continue
      case ";", "&", "|", "<", ">":
        if scalar == ">", word?.first?.isNumber == true { word = nil }
        break scan
      default: break
      }
      if word == nil { word = "" }
      word?.unicodeScalars.append(literal)
    }
    return quote == nil ? words + (word.map { [$0] } ?? []) : nil
  }

  /// `[[ADDRESS:]PUBLISHED:]TARGET[/PROTOCOL]`, with an entry for each port of a range.
  static func ports(_ text: String) throws(Halt) -> [Value] {
    var parts = text.split(separator: ":", omittingEmptySubsequences: false)
    let last = (parts.popLast() ?? "").split(
      separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    let target = last[0]
    let published = parts.popLast() ?? ""
    let transport = last.count > 1 && !last[1].isEmpty ? last[1].lowercased() : "tcp"
    let address = parts.joined(separator: ":").filter { $0 != "[" && $0 != "]" }
    let isIPv6 = address.contains("::") || address.count { $0 == ":" } == 7
    guard address.isEmpty || isIPv6 || IPv4Address(parsing: address, as: .strict) != nil else {
      throw .failure("invalid IP address: \(address)")
    }
    guard !target.isEmpty else { throw .failure("no port specified: \(text)<empty>") }
    guard ["tcp", "udp", "sctp"].contains(transport) else {
      throw .failure("invalid proto: \(transport)")
    }
    guard let targets = range(target) else { throw .failure("invalid containerPort: \(target)") }
    let hostPorts = range(published)
    guard published.isEmpty || hostPorts != nil else {
      throw .failure("invalid hostPort: \(published)")
    }
    if let hostPorts, hostPorts.count != targets.count, targets.count > 1 {
      throw .failure(
        "invalid ranges specified for container and host Ports: \(target) and \(published)")
    }
    return targets.map { port in
      var entry: Value = ["target": .int(Int64(port)), "protocol": .string(transport)]
      if !address.isEmpty { entry["host_ip"] = .string(address) }
      if let hostPorts {
        let hostPort = hostPorts.lowerBound + (port - targets.lowerBound)
        entry["published"] = .string(
          hostPorts.count == targets.count ? String(hostPort) : String(published))
      }
      return entry
    }
  }

  static func range(_ text: Substring) -> ClosedRange<UInt16>? {
    let ends = text.split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false)
    guard let low = UInt16(ends[0]), let high = UInt16(ends[ends.count - 1]), low <= high else {
      return nil
    }
    return low...high
  }

  /// `[SOURCE:]TARGET[:OPTIONS]`. A single letter before a colon is a Windows drive, on Linux too.
  static func mount(_ text: String) throws(Halt) -> Value {
    guard !text.isEmpty else { throw .failure("invalid empty volume spec") }
    var parts = [""]
    for character in text {
      let last = parts[parts.count - 1]
      if character == ":", last.dropFirst().first != nil || last.first?.isLetter != true {
        parts.append("")
      } else {
        parts[parts.count - 1].append(character)
      }
    }
    guard !parts.contains(""), parts.count <= 3 else {
      let problem = parts.contains("") ? "empty section between colons" : "too many colons"
      throw .failure("invalid spec: \(text): \(problem)")
    }
    let source = parts.count > 1 ? parts[0] : ""
    let isPath = source.first.map { "./~".contains($0) } == true || isWindowsPath(source)
    let type = isPath ? "bind" : "volume"
    var mount: Value = [
      "type": .string(type), "source": .string(source),
      "target": .string(parts[min(1, parts.count - 1)]), type: [:],
    ]
    for option in parts.dropFirst(2).flatMap({ $0.split(separator: ",") }).map(String.init) {
      switch option {
      case "ro", "rw": mount["read_only"] = .bool(option == "ro")
      case "nocopy": mount.set("volume", "nocopy", to: true)
      case "z", "Z": mount.set("bind", "selinux", to: .string(option))
      case "private", "rprivate", "shared", "rshared", "slave", "rslave":
        mount.set("bind", "propagation", to: .string(option))
      default: break
      }
    }
    return mount
  }

  static func isWindowsPath(_ path: String) -> Bool {
    path.hasPrefix("\\\\") || path.first?.isLetter == true && path.dropFirst().first == ":"
  }

  /// `SOURCE[:TARGET[:PERMISSIONS]]`.
  static func device(_ text: String) -> Value {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    return [
      "source": .string(parts[0]), "target": .string(parts[min(1, parts.count - 1)]),
      "permissions": .string(parts.count > 2 ? parts[2] : "rwm"),
    ]
  }
}
