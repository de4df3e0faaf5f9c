import Cluster
import Getopt
import Shell

// Tab completion for the flags and operands of Linux commands. `current` is the unfinished word at
// the cursor, and `words` are the finished arguments before it. `machine` is nil in a container.
extension Completer {
  /// The simulated subcommands of the programs that export no table of them.
  private static let keywordTable: [String: String] = [
    "apk": "add del update upgrade",
    "apt": "autoremove clean install purge remove update upgrade",
    "apt-get": "autoremove clean install purge remove update upgrade",
    "apt-cache": "madison policy", "apt-mark": "hold showhold unhold", "brctl": "show",
    "bridge": "fdb link vlan", "bridge fdb": "add append delete replace show",
    "bridge link": "set show",
    "getent": "ahosts ahostsv4 hosts", "git": "clone",
    "ip": "address link neighbour netns route rule", "ip address": "add delete flush show",
    "ip link": "add delete set show", "ip neighbour": "add change delete flush replace show",
    "ip netns": "add delete exec identify list",
    "ip route": "add append change delete flush get prepend replace show",
    "ip rule": "show", "ipset": "add create del destroy flush list save test",
    "mysqladmin": "ping", "npm": "ci init install run start test", "pip": "install",
    "pip3": "install",
  ]

  private static func keywords(after path: [String]) -> [String] {
    (keywordTable[path.joined(separator: " ")] ?? "").split(separator: " ").map(String.init)
  }

  func tool(_ program: String, _ words: [String]) -> [Suggestion] {
    if current.hasPrefix("-") {
      let flags: [FlagTable.Flag] =
        FlagTables.linux[program].flags + FlagTables.network[program].flags
      return flags.filter { $0.description == nil }.flatMap(\.names).filter { $0.hasPrefix("--") }
        .suggested()
    }
    let last: String = words.last ?? ""
    let operands: [String] = words.filter { !$0.hasPrefix("-") }
    switch program {
    case "journalctl":
      let isShort: Bool = last.hasPrefix("-") && !last.hasPrefix("--") && last.hasSuffix("u")
      return isShort || last == "--unit" ? units : []
    case "systemctl" where !operands.isEmpty: return units
    case "tcpdump" where last.hasPrefix("-") && last.hasSuffix("i"): return interfaces
    case "cd": return files().filter { $0.text.hasSuffix("/") }
    case "unalias": return (session?.aliases.keys ?? []).suggested()
    case "ip", "bridge":
      // iproute2 accepts any prefix of a keyword.
      let path: [String] = operands.prefix(3).reduce([program]) { path, word in
        let typed: String = word == "neighbor" ? "neighbour" : word
        return path + [Self.keywords(after: path).first { $0.hasPrefix(typed) } ?? word]
      }
      let takesDevice: Bool =
        path.count == 3 && ["address", "link"].contains(path[1]) && path[2] != "add"
      return takesDevice || ["dev", "master"].contains(last)
        ? interfaces : Self.keywords(after: path).suggested()
    default:
      let next: [String] =
        (Console.shell.command(program)?.words(after: operands) ?? [])
        + Self.keywords(after: [program] + operands)
      return next.isEmpty || hasAttachedValue ? files() : next.suggested()
    }
  }

  private var units: [Suggestion] {
    let suffix: String = current.contains(".") ? ".service" : ""
    return machine.map { world.units(of: $0).map { ($0.name + suffix, $0.description) } } ?? []
  }

  private var interfaces: [Suggestion] {
    guard machine != nil else { return [] }
    return output(of: "ip -br link").map { String($0.prefix { !" @".contains($0) }) }.suggested()
  }
}
