import Cluster
import Messages
import Shell
import Snapshots

/// `ssh HOST`: runs the following lines on that host, until `exit`.
struct SSHVerb: ConsoleVerb {
  let names = ["ssh"]
  let arguments: TutorCommand.Arguments = .machines
  let summary = Text("open a shell on a machine or in a pod", "登录到机器或 Pod，直到 exit")
  let usage = Text(
    "ssh [USER@]HOST [COMMAND…]\nOpens a shell on a node, a machine or NAMESPACE/POD; exit closes it. To run a single command, you can also use on HOST COMMAND.",
    "ssh [USER@]HOST [命令…]\nHOST 是节点、机器或 NAMESPACE/POD。on HOST 命令… 只在那里运行一条命令。")

  /// True for a destination with plain options and no command.
  static func opensShell(_ arguments: [String]) -> Bool {
    let login = SSHLogin(arguments)
    return login.host != nil && login.command.isEmpty && login.tunnelOption == nil
      && !arguments.joined().contains { ";|&<>$`'\"\n".contains($0) }
  }

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let login = SSHLogin(arguments)
    guard let destination = login.host else {
      return console.usageError(self, Text("ssh takes a host.", "ssh 需要一个主机。"))
    }
    let name: String = console.world.machineName(for: destination, from: console.context.place)
    let found = console.world.hosts(named: name)
    guard let host = found.first else {
      return .refused(
        Text(
          login.unknownHostMessage,
          "ssh：没有名为 \(name) 的机器或 Pod")[console.language], exit: 255)
    }
    guard found.count == 1 else {
      return .refused(
        Text(
          "ssh: \(name) is ambiguous; use \(found.joined(separator: " or "))",
          "ssh：\(name) 有多个含义：请写 \(found.joined(separator: " 或 "))")[console.language])
    }
    if let problem = login.portProblem
      ?? console.world.loginProblem(of: name, from: console.context.place)
    {
      return .refused(problem, exit: 255)
    }
    if let note = login.otherUser.flatMap(ShellLimitations.otherUser) { console.report(note) }
    console.sshHosts.append(host.hasPrefix("node/") ? String(host.dropFirst(5)) : host)
    return Outcome()
  }
}

extension Console {
  /// Ends the SSH sessions on a machine that the current line has shut down, and those opened from there.
  mutating func closeLostConnections() {
    guard
      let index = sshHosts.firstIndex(where: { world.hasShutDown($0, since: running.lineStart.at) })
    else { return }
    let host = sshHosts[index]
    let status = running.exit
    sshHosts.removeSubrange(index...)
    if sshHosts.isEmpty { returnHome() }
    let text = Text("Connection to \(host) closed by remote host.\n", "到 \(host) 的连接已被远程主机关闭。\n")
    say(Outcome(err: text[language], exit: status))
  }
}
