import Wire

/// ip of iproute2 6.1. Like the real one, it accepts any prefix of an object or command name.
enum IPTool {
  static let tool = HostTool("ip") { host throws(Interruption) in
    var words = Array(host.arguments.dropFirst())
    var style = IPStyle()
    while let word = words.first, word.hasPrefix("-"), word.count > 1 {
      words.removeFirst()
      let name = word.drop { $0 == "-" }
      switch name {
      case "4", "6", "0": style.family = name.first
      case "h", "human", "N", "numeric", "color", "c", "c=never", "color=never": break
      case "br", "brief": style.isBrief = true
      case "d", "details": style.hasDetails = true
      case "s", "stats", "statistics": style.hasStatistics = true
      case "o", "oneline": style.isOneLine = true
      case "V", "Version":
        host.print("ip utility, iproute2-6.1.0, libbpf 1.1.2")
        return 0
      case "n", "netns":
        try host.enterNamespace(named: words.isEmpty ? "(null)" : words.removeFirst())
      case "a", "all": style.isForAll = true
      default:
        try host.exitIfUnsupported("-" + name, of: "ip")
        throw host.fail("Option \"\(word)\" is unknown, try \"ip -help\".", status: 255)
      }
    }
    guard let object = words.first else { throw host.fail(usage, status: 255) }
    words.removeFirst()
    let objects:
      [(String, @Sendable (inout HostSystem, [String], IPStyle) throws(Interruption) -> Int32)] = [
        ("address", IPAddressCommand.run), ("addr", IPAddressCommand.run),
        ("link", IPLinkCommand.run), ("neighbour", IPNeighbourCommand.run),
        ("neighbor", IPNeighbourCommand.run), ("netns", IPNamespaceCommand.run),
        ("route", IPRouteCommand.run), ("rule", IPRuleCommand.run),
      ]
    if object == "help" { throw host.fail(usage, status: 255) }
    guard let found = objects.first(where: { $0.0.hasPrefix(object) }) else {
      try host.exitIfUnsupported(object, of: "ip", isAbbreviated: true)
      throw host.fail("Object \"\(object)\" is unknown, try \"ip help\".", status: 1)
    }
    return try found.1(&host, words, style)
  }

  static let usage = """
    Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }
           ip [ -force ] -batch filename
    where  OBJECT := { address | link | neighbour | netns | route | rule }
           OPTIONS := { -V[ersion] | -s[tatistics] | -d[etails] | -o[neline] | -br[ief] }
    """
}

/// The global options of `ip`.
struct IPStyle: Sendable {
  var isBrief = false
  var hasDetails = false
  var hasStatistics = false
  var isOneLine = false
  /// `-all`, for `ip netns delete`.
  var isForAll: Bool = false
  /// 4, 6, or 0 for the link alone; nil for all.
  var family: Character?
}

/// The arguments of a command that have not been parsed yet.
struct Words {
  private var rest: ArraySlice<String>
  init(_ words: [String]) { rest = words[...] }
  var isEmpty: Bool { rest.isEmpty }
  var first: String? { rest.first }
  mutating func next() -> String? { rest.popFirst() }

  /// Removes the device name of `ip link set`, which follows `dev` or is the first argument.
  mutating func takeDevice() -> String? { takeValue(of: "dev") ?? rest.popFirst() }

  /// Removes a keyword and its value from anywhere in the rest.
  mutating func takeValue(of keyword: String) -> String? {
    guard let index = rest.firstIndex(of: keyword), index + 1 < rest.endIndex else { return nil }
    let value: String = rest[index + 1]
    rest.removeSubrange(index...(index + 1))
    return value
  }

  /// Removes the next argument as a keyword's value. Exits if there is none.
  mutating func value(
    _ keyword: String, _ host: inout HostSystem
  ) throws(Interruption) -> String {
    guard let word = rest.popFirst() else {
      throw host.fail("Command line is not complete. Try option \"help\"", status: 255)
    }
    return word
  }
}

/// True when a word is a command or an abbreviation of it.
func isCommand(_ word: String?, _ names: String...) -> Bool {
  guard let word else { return false }
  return names.contains { $0.hasPrefix(word) }
}

extension HostSystem {
  /// Exits with iproute2's message for a kernel error. Returns 0 if there is no error.
  mutating func exitStatus(_ reason: Errno?) throws(Interruption) -> Int32 {
    guard let reason else { return 0 }
    throw fail("RTNETLINK answers: \(reason.text)", status: 2)
  }

  /// The index of a named device. Exits if it does not exist.
  mutating func needDevice(_ name: String, _ view: HostView) throws(Interruption) -> DeviceIndex {
    guard let index = view.space.device(named: name) else {
      throw fail("Cannot find device \"\(name)\"", status: 1)
    }
    return index
  }
}

extension Route.Scope {
  /// Parses the value of a `scope` keyword. Anything but `link` and `host` means global.
  init(keyword: String) {
    switch keyword {
    case "link": self = .link
    case "host": self = .host
    default: self = .universe
    }
  }
}
