import Getopt
import Tree
import Wire

/// `lsof -i` of lsof 4.95, which lists sockets and their processes. Other open files are not listed
/// here.
enum OpenSockets {
  static let tool = HostTool("lsof", showsHolders: true) { host throws(Interruption) in
    // The value of -i is optional, so a value in a separate argument is read as an operand.
    let words = host.arguments.dropFirst().flatMap {
      $0.hasPrefix("-") && $0.hasSuffix("i") ? [$0, ""] : [$0]
    }
    let commandLine = Arguments(words, flags: "Pnta", values: "i")
    for word in words { try host.exitIfUnsupported(String(word.prefix(2)), of: "lsof") }
    if let problem = commandLine.problem { throw host.fail("lsof: \(problem)") }
    let filter = commandLine.operands.first ?? commandLine["i"] ?? ""
    let port = filter.split(separator: ":", omittingEmptySubsequences: false).last
      .flatMap { UInt16($0) }
    let lowercasedFilter = filter.lowercased()
    var rows: [[String]] = []
    let view: HostView = try host.view()
    let hasNominal: Bool =
      !lowercasedFilter.hasPrefix("udp")
      && view.space.nominalConnections.contains {
        port == nil || $0.localPort == port || $0.remotePort == port
      }
    for (index, socket) in host.sockets(in: view, withConnections: hasNominal).enumerated() {
      guard let holder = socket.holder, [.listener, .tcp, .udp].contains(socket.kind) else {
        continue
      }
      if let port, socket.localPort != port, socket.remotePort != port { continue }
      let isDatagram = socket.kind == .udp
      if lowercasedFilter.hasPrefix(isDatagram ? "tcp" : "udp") { continue }
      let local = (socket.local == .any ? "*" : "\(socket.local)") + ":\(socket.localPort)"
      let remote = socket.remote.map { "->\($0):\(socket.remotePort)" } ?? ""
      let state =
        switch socket.kind {
        case .udp: ""
        case .listener: " (LISTEN)"
        default: " (\(socket.tcp.map(Netstat.stateName) ?? "CLOSED"))"
        }
      rows.append([
        String(holder.name.prefix(9)), "\(holder.number)", "root",
        "\(3 + index % 10)u", "IPv4", "\(20_000 + index * 7)", "0t0", isDatagram ? "UDP" : "TCP",
        local + remote + state,
      ])
    }
    guard !rows.isEmpty else { return 1 }
    if commandLine.has("t") {
      var seen: Set<String> = []
      for row in rows where seen.insert(row[1]).inserted { host.print(row[1]) }
      return 0
    }
    rows.insert(
      ["COMMAND", "PID", "USER", "FD", "TYPE", "DEVICE", "SIZE/OFF", "NODE", "NAME"], at: 0)
    let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
    for row in rows {
      let cells = row.indices.map { column in
        switch column {
        case 0, 8: column == 8 ? row[8] : row[0].rightPadded(to: widths[0])
        // The letter after the descriptor's number sticks out past the FD heading.
        case 3: row == rows[0] ? "  FD " : row[3].leftPadded(to: 5)
        case 4: row[4].leftPadded(to: 5)
        default: row[column].leftPadded(to: widths[column])
        }
      }
      host.print(cells.joined(separator: " "))
    }
    return 0
  }
}

extension HostSystem {
  /// The sockets to list. `withConnections` adds the namespace's `nominalConnections`, with a note
  /// that they carry no packets.
  mutating func sockets(in view: HostView, withConnections: Bool) -> [Socket] {
    let nominal: [Socket] = withConnections ? view.space.nominalConnections : []
    if !nominal.isEmpty { report(NetworkToolLimitations.connections["kube-apiserver"]) }
    let bound: [Socket] = view.space.sockets.elements.filter {
      $0.kind != .listener || $0.localPort != SocketService.anyPort
    }
    return bound + tunnelSockets(in: view.space.id) + nominal
  }

  /// The kernel's own UDP sockets, which VXLAN devices with the same port share while they are up.
  private func tunnelSockets(in space: NamespaceID) -> [Socket] {
    var fabric: Fabric = fabric
    fabric.materialize(space)
    let devices: [Device] = fabric.tunnels(withSocketIn: space).compactMap { fabric[$0] }
    let ports: Set<UInt16> = Set(devices.filter(\.isUp).compactMap(\.tunnel?.port))
    return ports.sorted().map { port in
      var socket = Socket(.udp)
      socket.localPort = port
      return socket
    }
  }
}
