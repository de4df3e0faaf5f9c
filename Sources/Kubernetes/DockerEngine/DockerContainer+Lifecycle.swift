import Files
import Messages

// Why dockerd killed, restarted or did not restart a container.
extension DockerContainer {
  /// A `docker stop` whose signal has been sent.
  struct Stop: Hashable, Sendable {
    let signal: String
    let seconds: Int64
    var hasTimedOut: Bool = false
  }

  /// Explains why the last stop used the whole grace period and ended in SIGKILL.
  package func reasonForKill(on host: String) -> Reason? {
    guard let stop, stop.hasTimedOut, stop.seconds > 0 else { return nil }
    let isShell: Bool =
      line.first.map {
        ["sh", "bash", "ash"].contains(FilePath.split($0).name) || $0.hasSuffix(".sh")
      } ?? false
    let option: String = composeService == nil ? "--init" : "init: true"
    let command: String = ContainerAccount.shown(line)
    let rule: Text =
      createOptions.usesInit
      ? .none : Text("; PID 1 ignores a signal that it has no handler for", "；PID 1 会忽略没有处理函数的信号")
    // A loop runs in the shell itself, so there is no program to exec.
    let isLoop: Bool = line.last?.split { $0.isWhitespace || $0 == ";" }.last == "done"
    let fix: Text =
      if isShell && isLoop {
        Text(
          "Put `trap exit \(stop.signal)` before the loop and keep its commands short, or use "
            + option,
          "在循环前加上 `trap exit \(stop.signal)` 并避免耗时长的命令，或使用 " + option)
      } else if isShell {
        Text(
          "Start the program with exec or the exec form, because a shell doesn't forward signals, or use "
            + option, "shell 不转发信号，请用 exec 或 exec 形式启动程序，或使用 " + option)
      } else {
        Text(
          "Handle SIG\(stop.signal) in the program, or use " + option,
          "在程序中处理 SIG\(stop.signal)，或使用 " + option)
      }
    return Reason(
      .container(Place(container: id, on: host)), .applies(.command),
      Text(
        "dockerd waited \(stop.seconds)s and then killed container \(name) (exit code 137), because \(command) didn't exit on SIG\(stop.signal)"
          + rule.english,
        "\(command) 收到 SIG\(stop.signal) 后没有退出，因此 dockerd 等待 \(stop.seconds) 秒后杀死了容器 \(name)（退出码 137）"
          + rule.chinese),
      severity: .remark, fix: createOptions.usesInit ? nil : fix)
  }

  /// Explains what the restart policy did after the container's last exit.
  package func restartDecision(on host: String) -> Reason? {
    let policy: DockerRestart.Policy = limits.restart.policy
    let sentence: Text
    if state == .exited, wasStopped {
      guard policy != .no else { return nil }
      sentence = Text(
        "Container \(name) stays down because it was stopped by hand, which suspends its restart policy, \(policy.rawValue)",
        "容器 \(name) 是手动停止的，它的重启策略 \(policy.rawValue) 因此暂不生效")
    } else if state == .exited, endedWithDaemon, [.no, .onFailure].contains(policy) {
      sentence = Text(
        "Container \(name) stopped with dockerd and stays down, because its restart policy is \(policy.rawValue), not always or unless-stopped",
        "容器 \(name) 随 dockerd 一起停止后没有再启动，因为它的重启策略是 \(policy.rawValue)，而不是 always 或 unless-stopped")
    } else if state == .exited, policy == .onFailure {
      sentence =
        exitCode == 0
        ? Text(
          "Container \(name) is not restarted, because it exited with code 0 and its restart policy is on-failure",
          "容器 \(name) 的退出码是 0，而重启策略是 on-failure，因此不会重启")
        : Text(
          "Container \(name) has used up the restarts that on-failure:\(limits.restart.limit) allows",
          "容器 \(name) 已用完 on-failure:\(limits.restart.limit) 允许的重启次数")
    } else if isRunning, health?.status == .unhealthy, policy != .no {
      sentence = Text(
        "Container \(name) is unhealthy but not restarted, because a restart policy acts only when the main process exits",
        "容器 \(name) 不健康却没有重启，因为重启策略只在主进程退出时才起作用")
    } else if isRunning, restarts > 0, policy != .no {
      sentence = Text(
        "dockerd restarted container \(name) because its main process exited with code \(exitCode) and its restart policy is \(policy.rawValue)",
        "容器 \(name) 的主进程以退出码 \(exitCode) 退出，而重启策略是 \(policy.rawValue)，因此 dockerd 重启了该容器")
    } else if isRunning, startedWithDaemon, policy != .no {
      sentence = Text(
        "Container \(name) started together with dockerd, because its restart policy is \(policy.rawValue)",
        "容器 \(name) 的重启策略是 \(policy.rawValue)，因此随 dockerd 一起启动")
    } else {
      return nil
    }
    return Reason(
      .container(Place(container: id, on: host)), .applies(.flag("--restart")), sentence,
      severity: .remark,
      evidence: [
        Evidence(
          "docker inspect -f '{{json .HostConfig.RestartPolicy}}' " + name,
          shows: "\"Name\":\"\(policy.rawValue)\"")
      ])
  }
}
