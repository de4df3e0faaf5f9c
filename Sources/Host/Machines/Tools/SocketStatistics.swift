import Getopt
import Tree
import Wire

/// ss of iproute2 6.1.
enum SocketStatistics {
  static let tool = HostTool("ss", showsHolders: true) { host throws(Interruption) in
    let commandLine = Arguments(
      host.arguments.dropFirst().filter { !$0.hasPrefix("--") }, flags: "ltuanpeioH4swx")
    if !commandLine.operands.isEmpty {
      throw host.unsupported("ss " + commandLine.operands.joined(separator: " "))
    }
    let view = try host.view()
    let wantsTCP = commandLine.has("t") || !commandLine.has("u")
    let wantsUDP = commandLine.has("u") || !commandLine.has("t")
    var rows: [[String]] = []
    let wantsConnections: Bool = wantsTCP && (commandLine.has("a") || !commandLine.has("l"))
    for socket in host.sockets(in: view, withConnections: wantsConnections) {
      let isListener = socket.kind == .listener || socket.kind == .udp && socket.remote == nil
      guard commandLine.has("a") || commandLine.has("l") == isListener else { continue }
      switch socket.kind {
      case .udp where wantsUDP:
        rows.append(row(socket, "udp", isListener ? "UNCONN" : "ESTAB", commandLine, view))
      case .listener where wantsTCP: rows.append(row(socket, "tcp", "LISTEN", commandLine, view))
      case .tcp where wantsTCP:
        rows.append(row(socket, "tcp", socket.tcp?.state.rawValue ?? "CLOSED", commandLine, view))
      default: continue
      }
    }
    show(rows, showsKind: wantsTCP && wantsUDP, hasHeader: !commandLine.has("H"), &host)
    return 0
  }

  private static func row(
    _ socket: Socket, _ kind: String, _ state: String, _ commandLine: Arguments, _ view: HostView
  ) -> [String] {
    let local = socket.local == .any ? "0.0.0.0" : "\(socket.local)"
    let remote = socket.remote.map { "\($0):\(socket.remotePort)" } ?? "0.0.0.0:*"
    let holder = commandLine.has("p") ? socket.holder : nil
    let process = holder.map { "users:((\"\($0.name)\",pid=\($0.number),fd=3))" } ?? ""
    let receive = socket.tcp?.receiveQueue ?? 0
    let send = socket.kind == .listener ? 4096 : socket.tcp?.sendQueue ?? 0
    return [kind, state, "\(receive)", "\(send)", "\(local):\(socket.localPort)", remote, process]
  }

  /// Prints the table. As in ss, addresses and ports are aligned on the colon between them.
  private static func show(
    _ rows: [[String]], showsKind: Bool, hasHeader: Bool, _ host: inout HostSystem
  ) {
    let titles = [
      "Netid", "State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process",
    ]
    func parts(_ text: String) -> (address: String, port: String) {
      guard let colon = text.lastIndex(of: ":") else { return (text, "") }
      return (String(text[...colon]), String(text[text.index(after: colon)...]))
    }
    let table = [titles] + rows
    func width(_ column: Int) -> Int { table.map { $0[column].count }.max() ?? 0 }
    func widths(_ column: Int) -> (Int, Int) {
      let all = table.map { parts($0[column]) }
      return (all.map(\.address.count).max() ?? 0, all.map(\.port.count).max() ?? 0)
    }
    let local = widths(4)
    let peer = widths(5)
    for row in hasHeader ? table : rows {
      var text = showsKind ? row[0].rightPadded(to: width(0)) + " " : ""
      for column in 1...3 { text += row[column].rightPadded(to: width(column)) + " " }
      let localParts = parts(row[4])
      let peerParts = parts(row[5])
      text +=
        localParts.address.leftPadded(to: local.0) + localParts.port.rightPadded(to: local.1) + " "
      text += peerParts.address.leftPadded(to: peer.0) + peerParts.port.rightPadded(to: peer.1)
      let process = row[6].isEmpty || row == titles ? row[6] : " " + row[6]
      host.print(text + process.rightPadded(to: 7))
    }
  }
}
