import Getopt
import Tree
import Wire

/// netstat of net-tools 2.10 and BusyBox: the sockets of a namespace.
enum Netstat {
  static let tool = HostTool("netstat", showsHolders: true) { host throws(Interruption) in
    let commandLine = Arguments(
      host.arguments.dropFirst().filter { !$0.hasPrefix("--") }, flags: "tulnaperWxi")
    if let problem = commandLine.problem { throw host.fail("netstat: \(problem)") }
    if commandLine.has("r") {
      try RouteTool.show(&host, isNumeric: commandLine.has("n"), false, hasMetric: false)
      return 0
    }
    let view = try host.view()
    let wantsTCP = commandLine.has("t") || !commandLine.has("u")
    let wantsUDP = commandLine.has("u") || !commandLine.has("t")
    let selection =
      if commandLine.has("l") {
        "(only servers)"
      } else if commandLine.has("a") {
        "(servers and established)"
      } else {
        "(w/o servers)"
      }
    host.print("Active Internet connections \(selection)")
    host.print(
      "Proto Recv-Q Send-Q Local Address           Foreign Address         State      "
        + (commandLine.has("p") ? " PID/Program name    " : ""))
    let wantsConnections: Bool = wantsTCP && (commandLine.has("a") || !commandLine.has("l"))
    for socket in host.sockets(in: view, withConnections: wantsConnections) {
      let isListener = socket.kind == .listener || socket.kind == .udp && socket.remote == nil
      guard commandLine.has("a") || commandLine.has("l") == isListener else { continue }
      let isDatagram = socket.kind == .udp
      guard isDatagram ? wantsUDP : wantsTCP && [.listener, .tcp].contains(socket.kind) else {
        continue
      }
      let local = (socket.local == .any ? "0.0.0.0" : "\(socket.local)") + ":\(socket.localPort)"
      let remote = socket.remote.map { "\($0):\(socket.remotePort)" } ?? "0.0.0.0:*"
      let state =
        switch socket.kind {
        case .udp: ""
        case .listener: "LISTEN"
        default: socket.tcp.map(stateName) ?? "CLOSED"
        }
      var line = isDatagram ? "udp   " : "tcp   "
      line += String(socket.tcp?.receiveQueue ?? 0).leftPadded(to: 6) + " "
      line += String(socket.tcp?.sendQueue ?? 0).leftPadded(to: 6) + " "
      line +=
        local.rightPadded(to: 23) + " " + remote.rightPadded(to: 23) + " "
        + state.rightPadded(to: 11)
      if commandLine.has("p") {
        let holder = socket.holder.map { "\($0.number)/\($0.name)" } ?? "-"
        line += " " + String(holder.prefix(19)).rightPadded(to: 20)
      }
      host.print(line)
    }
    return 0
  }

  /// A connection's state in netstat's spelling, such as `ESTABLISHED` for `ESTAB` in ss.
  static func stateName(_ connection: TCPConnection) -> String {
    let text = connection.state.rawValue
    return text == "ESTAB" ? "ESTABLISHED" : text.replacing("-", with: "_")
  }
}
