import Messages
import Servers

// Compares a failed probe or health check with the servers that ran at the time.
extension ContainerAccount {
  /// Explains a failed check.
  /// - Parameters:
  ///   - activeServers: The servers that were running when the check failed.
  ///   - isFatal: True if the check has used up its allowed failures.
  func reason(for check: Check, _ activeServers: [RunningServer], isFatal: Bool) -> Reason {
    let name = check.name
    let last = String(check.output.split(separator: "\n").last ?? "")
    if activeServers.contains(where: { $0.initialization != nil }) {
      guard isFatal else {
        return Reason(
          subject, .applies(.field(name)),
          titled(
            Text("is still initializing, so its \(name) fails for now", "仍在初始化，因此 \(name) 暂时失败"))
        )
        .showing([check.evidence], as: .waiting)
      }
      let setting: String = isPod ? "startupProbe" : "start_period"
      return Reason(
        subject, .invalid(.field(name)),
        titled(Text("is still initializing when its \(name) gives up", "还在初始化，\(name) 就已判定失败")),
        fix: Text("Allow more time with a \(setting)", "用 \(setting) 留出更多时间"),
        evidence: [check.evidence])
    }
    guard let program = check.command.first else {
      let text: String = last.split(separator: "\": ").last.map { ": " + $0.prefix(90) } ?? ""
      return Reason(
        subject, .symptom, titled(Text("fails its \(name)\(text)", "的 \(name) 失败\(text)")),
        evidence: [check.evidence]
      )
      .because(check.cause ?? listenerMismatch(check, activeServers, isFatal: isFatal))
    }
    let call: FailedCall? = notes.checkFailures[name]
    let isAbsent: Bool = call == .exec(program, .missing)
    let output: String = last.isEmpty || isAbsent ? "" : ": " + last.clipped(to: 100)
    let failed: Reason = Reason(
      subject, .invalid(.field(name)),
      titled(
        Text(
          "fails its \(name), \(Self.shown(check.command))\(output)",
          "的 \(name) \(Self.shown(check.command)) 失败\(output)")),
      fix: Text(
        "Make that command succeed in the container, or correct the \(name)",
        "让该命令在容器中能够成功，或改正 \(name)"), evidence: [check.evidence])
    var cause: Reason? = check.cause ?? call.flatMap { reason(for: $0, field: name) }
    if case .open(_, .missing, _)? = call, case .missing(.file, _)? = cause?.rule {
      cause?.fix = failed.fix
    }
    if case .exec? = call { return failed.because(cause) }
    if !isFatal, isStarting { return failed.with(.waiting) }
    return call == .request ? failed.blocked(by: .request(from: place)) : failed.because(cause)
  }

  /// True if the container runs a script with remaining commands, which may still start a server.
  private var hasMoreToRun: Bool {
    let script: String = words.joined(separator: " ")
    return command.english == line && words.first != "sleep" && !script.suffix(6).contains("done")
      && (currentCommand.isEmpty || !script.hasSuffix(currentCommand.joined(separator: " ")))
  }

  /// True if the container is in a `sleep` of at most 120 seconds that is not part of a loop.
  package var isPausing: Bool {
    currentCommand.first == "sleep" && currentCommand.last.flatMap { Int($0) } ?? .max <= 120
      && servers.isEmpty
      && !words.contains { $0.mentions("while |until ") }
  }

  /// True if the pod's container is less than two minutes old and may still start a server.
  private var isStarting: Bool { isPod && servers.isEmpty && hasMoreToRun && age ?? .max < 120 }

  /// Explains a network check whose host or port does not match what the container listens on.
  private func listenerMismatch(_ check: Check, _ activeServers: [RunningServer], isFatal: Bool)
    -> Reason?
  {
    guard let port = check.port else { return nil }
    let name = check.name
    let ports = activeServers.flatMap(\.ports)
    if !check.host.isEmpty,
      let local = activeServers.flatMap(\.bindings).first(where: { $0.port == port })
    {
      if activeServers.contains(where: { $0.accepts(port, at: check.host) }) { return nil }
      return Reason(
        subject,
        .mismatch(.field(check.handler + ".host"), wanted: check.host, found: "\(local.address)"),
        titled(
          Text(
            "listens on \(local) only, but its \(name) connects to \(check.host)",
            "只监听 \(local)，但 \(name) 连接的是 \(check.host)")),
        fix: Text(
          "Bind the server to 0.0.0.0, or change the host of the \(name)",
          "把服务绑定到 0.0.0.0，或修改 \(name) 的 host"), evidence: listening(on: port))
    }
    if (ports + peers.map(\.port)).contains(port) { return loopback(on: [port], activeServers) }
    if let openPort = ports.first {
      return Reason(
        subject,
        .mismatch(.field(check.handler + ".port"), wanted: "\(port)", found: "\(openPort)"),
        titled(
          Text(
            "listens on port \(openPort), but its \(name) asks port \(port)",
            "监听的是端口 \(openPort)，但它的 \(name) 访问的是端口 \(port)")),
        fix: Text("Set the port of the \(name) to \(openPort)", "把 \(name) 的 port 改为 \(openPort)"),
        evidence: listening(on: openPort))
    }
    let blockers: [Reason.Subject] = logsNetworkError ? [.request(from: place)] : []
    if let seconds = check.secondsUntilFailure, isFatal, activeServers.isEmpty, hasMoreToRun {
      return Reason(
        subject, .invalid(.field(name)),
        titled(
          Text(
            "does not listen on port \(port) yet when its \(name) gives up, \(seconds)s after starting \(line)",
            "启动 \(line) \(seconds) 秒后 \(name) 就放弃了，此时它还没有监听端口 \(port)")),
        fix: Text(
          "If it starts slowly, allow more time with a startupProbe, failureThreshold or initialDelaySeconds",
          "如果它启动较慢，请用 startupProbe、failureThreshold 或 initialDelaySeconds 留出更多时间")
      ).blocked(by: blockers)
    }
    return Reason(
      subject, .mismatch(.field(check.handler + ".port"), wanted: "\(port)", found: nil),
      titled(
        Text(
          "runs \(command.english), and nothing in it listens on port \(port)\(isStarting ? " yet" : "")",
          "运行的是 \(command.chinese)，其中没有程序监听端口 \(port)")), severity: isStarting ? .waiting : .fault,
      fix: isStarting
        ? nil : Text("Start a server on that port, or change the \(name)", "在该端口上启动服务，或修改 \(name)")
    ).blocked(by: blockers)
  }

  /// Reports a server that listens on one of `ports`, but only on the loopback address.
  func loopback(on ports: [UInt16], _ activeServers: [RunningServer]) -> Reason? {
    guard let port = activeServers.flatMap(\.loopbackPorts).first(where: ports.contains) else {
      return nil
    }
    return Reason(
      subject, .mismatch(.address("127.0.0.1"), wanted: "127.0.0.1", found: "0.0.0.0"),
      titled(
        Text(
          "listens on 127.0.0.1:\(port) only, but connections from outside arrive at its IP address",
          "只监听 127.0.0.1:\(port)，而外部的连接访问的是它的 IP 地址")),
      fix: Text("Bind the server to 0.0.0.0", "把服务绑定到 0.0.0.0"), evidence: listening(on: port))
  }
}
