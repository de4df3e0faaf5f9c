import Cluster
import Files
import Getopt
import Simulation
import Tree

/// The identity of the user and the host: `whoami`, `id`, `hostname`, `uname`.
struct Identity: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    switch name {
    case "whoami":
      let user = system.fileUser.user
      guard let known = try AccountNames.users(&system).name(of: user) else {
        throw .exit(
          1,
          system.imageBase.isBusybox
            ? "whoami: unknown uid \(user)" : "whoami: cannot find name for user ID \(user)")
      }
      system.print(known)
    case "id":
      _ = try system.options(arguments, of: name, flags: "ugGnr")
      system.print(try id(arguments, &system))
    case "dnsdomainname": try hostname(["-d"], &system)
    case "hostname": try hostname(arguments, &system)
    default:
      let options = try system.options(arguments, of: name, flags: "asnrvmo")
      system.print(uname(options, system.hostName))
    }
    return 0
  }

  private func hostname(_ arguments: [String], _ system: inout System) throws(Halt) {
    let options = try system.options(
      arguments, of: name, flags: "fAdsiI",
      long: [
        "fqdn": "f", "long": "f", "all-fqdns": "A", "domain": "d", "short": "s", "ip-address": "i",
        "all-ip-addresses": "I",
      ])
    guard options.operands.isEmpty else {
      if system.has(.sysAdmin) { throw system.unsimulated("hostname NAME") }
      throw .exit(
        1,
        system.imageBase.isBusybox
          ? "hostname: sethostname: Operation not permitted"
          : "hostname: you must be root to change the host name")
    }
    let host = system.hostName
    if options.has("i") || options.has("I") {
      return try HostAddresses.print(all: options.has("I"), &system)
    }
    if options.has("s") { return system.print(String(host.prefix { $0 != "." })) }
    guard "fAd".contains(where: options.has) else { return system.print(host) }
    // The canonical name is the first on the line of /etc/hosts that lists the host.
    let names = Lines.split(system.worldFile("/etc/hosts") ?? "")
      .map { $0.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).dropFirst() }
    let full = names.first { $0.contains(host[...]) }?.first ?? host[...]
    let shown = options.has("d") ? full.drop { $0 != "." }.dropFirst() : full
    if !shown.isEmpty { system.print(String(shown)) }
  }

  private func id(_ arguments: [String], _ system: inout System) throws(Halt) -> String {
    var identity = system.fileUser
    if let name = arguments.first(where: { !$0.hasPrefix("-") }) {
      let accounts = try system.readAccounts()
      guard let found = try? accounts.find(name), Int64(name) == nil else {
        throw .exit(1, "id: '\(name)': no such user")
      }
      identity = found.user
    } else if case .container = system.context.place, system.context.account == nil {
      // The container runtime adds the groups that the image's /etc/group lists for its user.
      let accounts = try system.readAccounts()
      let name = accounts.userName(of: identity.user) ?? ""
      let supplementary = accounts.groups.filter { $0.members.contains(name) }.map(\.number)
      let assigned = identity.groups.isEmpty ? [identity.group] : identity.groups
      identity = FileUser(
        user: identity.user, group: identity.group,
        groups: assigned + supplementary.filter { !assigned.contains($0) })
    }
    let users = try AccountNames.users(&system)
    let groups = try AccountNames.groups(&system)
    let all = identity.groups.isEmpty ? [identity.group] : identity.groups
    let letters = arguments.filter { $0.hasPrefix("-") }.joined()
    func text(_ number: Int64, _ names: AccountNames) -> String {
      letters.contains("n") ? names.text(number) : String(number)
    }
    if letters.contains("u") { return text(identity.user, users) }
    if letters.contains("g") { return text(identity.group, groups) }
    if letters.contains("G") { return all.map { text($0, groups) }.joined(separator: " ") }
    func full(_ number: Int64, _ names: AccountNames) -> String {
      String(number) + (names.name(of: number).map { "(\($0))" } ?? "")
    }
    return "uid=\(full(identity.user, users)) gid=\(full(identity.group, groups)) groups="
      + all.map { full($0, groups) }.joined(separator: ",")
  }

  private func uname(_ options: Arguments, _ host: String) -> String {
    let facts: [(Character, String)] = [
      ("s", "Linux"), ("n", host), ("r", "6.1.0-32-amd64"),
      ("v", "#1 SMP PREEMPT_DYNAMIC Debian 6.1.129-1 (2025-03-06)"),
      ("m", "x86_64"), ("o", "GNU/Linux"),
    ]
    let letters = options.options.map(\.letter)
    if letters.contains("a") { return facts.map(\.1).joined(separator: " ") }
    let chosen = facts.filter { letters.contains($0.0) }.map(\.1)
    return chosen.isEmpty ? "Linux" : chosen.joined(separator: " ")
  }
}

/// `printenv`: prints exported variables.
struct Printenv: Command {
  let name = "printenv"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let environment = system.session.environment
    if arguments.isEmpty {
      for line in system.session.environmentLines { system.print(line) }
      return 0
    }
    var status: Int32 = 0
    for name in arguments {
      if let text = environment[name] {
        system.print(text)
      } else {
        system.record(.variable(name))
        status = 1
      }
    }
    return status
  }
}

/// `basename` and `dirname`.
struct PathPart: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let arguments =
      name == "basename" ? try system.options(arguments, of: name, flags: "").operands : arguments
    guard let path = arguments.first else { throw .exit(1, "\(name): missing operand") }
    let parts = path.split(separator: "/")
    if name == "basename" {
      var last = parts.last.map(String.init) ?? (path.isEmpty ? "" : "/")
      if arguments.count > 1, last != arguments[1], last.hasSuffix(arguments[1]) {
        last = String(last.dropLast(arguments[1].count))
      }
      system.print(last)
    } else {
      for path in arguments {
        let head = path.split(separator: "/").dropLast().joined(separator: "/")
        if path.hasPrefix("/") {
          system.print("/" + head)
        } else {
          system.print(head.isEmpty ? "." : head)
        }
      }
    }
    return 0
  }
}

/// `clear`: clears the terminal.
struct Clear: Command {
  let name = "clear"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    if system.context.isTerminal { system.print(Shell.clearing, terminator: "") }
    return 0
  }
}
