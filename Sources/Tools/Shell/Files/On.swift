import Cluster
import Messages
import Tree

/// `on HOST COMMAND…` and `ssh HOST COMMAND…`: runs a line on another host.
struct On: Command {
  let name: String

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let language = system.context.language
    let login: SSHLogin? = name == "ssh" ? SSHLogin(arguments) : nil
    if let option = login?.tunnelOption { throw system.unsimulated("ssh " + option, status: 255) }
    let words: [String] = login?.command ?? Array(arguments.dropFirst())
    guard let host = arguments.first, !words.isEmpty else {
      throw .exit(2, Text("usage: \(name) HOST COMMAND…", "用法：\(name) HOST 命令…")[language])
    }
    var context = system.context
    if let login {
      context.place = .host(try Self.resolveHost(of: login, &system))
    } else {
      context.place = .host(try Self.resolveHost(host, &system))
    }
    // As with ssh, a single word is a command line. Several words are a program and its arguments.
    let isLine = words.count == 1 || name == "ssh"
    let line = isLine ? words.joined(separator: " ") : words.map(shellQuoted).joined(separator: " ")
    system.standardInput = input
    return try system.run(line, in: context)
  }

  /// The host that `ssh` or `scp` logs in to.
  static func resolveHost(of login: SSHLogin, _ system: inout System) throws(Halt) -> String {
    let name: String = system.machineName(for: login.host ?? "")
    guard !system.hosts(named: name).isEmpty else { throw .exit(255, login.unknownHostMessage) }
    if let problem = login.portProblem ?? system.loginProblem(of: name) {
      throw .exit(255, problem)
    }
    system.report(login.otherUser.flatMap(ShellLimitations.otherUser))
    return try resolveHost(name, &system)
  }

  /// Resolves a name to a single host, and throws if it is unknown or ambiguous.
  static func resolveHost(_ name: String, _ system: inout System) throws(Halt) -> String {
    let language = system.context.language
    let found = system.hosts(named: name)
    guard let first = found.first else {
      throw .exit(
        255,
        Text("on: there is no machine or pod named \(name)", "on：没有名为 \(name) 的机器或 Pod")[language])
    }
    guard found.count == 1 else {
      let spellings = found.joined(separator: language == .english ? " or " : " 或 ")
      throw .exit(
        2,
        Text(
          "on: \(name) is more than one thing: say \(spellings)", "on：\(name) 有多个含义：请写 \(spellings)"
        )[
          language])
    }
    return first.hasPrefix("node/") ? String(first.dropFirst(5)) : first
  }
}
