import Machines
import Messages
import Resources
import Simulation
import Tree

// The kubelet's contribution to a `ContainerAccount`, for `why`.
extension ContainerView {
  package var state: ContainerWorker { worker[container: spec.name] ?? ContainerWorker(spec.name) }
  package var isInit: Bool {
    worker.spot(of: spec.name)?.isInit == true && spec.restartPolicy == nil
  }

  /// The values of the pod's Secrets, to be masked. Very short values and those in the image's
  /// name, such as a user name, are left out.
  private var secrets: [String] {
    var values: [String] = []
    for item in worker.configuration.items where item.source == .secret {
      for (_, value) in item.data ?? [:] where value.count > 3 && !spec.image.contains(value) {
        values.append(value.last == "\n" ? String(value.dropLast()) : value)
      }
    }
    return values
  }

  /// Adds the container's status, failed probes and last exit to an account.
  package func complete(_ account: inout ContainerAccount, now: Instant) {
    account.secrets = secrets
    if (spec.command + spec.args).contains(where: { $0.contains("$(") }) {
      account.words = account.words.map(account.masked)
    }
    account.hasInput = spec.hasInput
    account.restarts = Int(state.restarts)
    account.age = state.hasProcesses ? state.startedAt.map { (now - $0).count / 1000 } : nil
    let policy: String = spec.restartPolicy ?? pod.spec.restartPolicy
    account.alwaysRestartPolicy = policy == "Always" ? "restartPolicy: Always" : nil
    if !pod.spec.hostNetwork, pod.spec.containers.count == 1 {
      account.exposedPorts = spec.ports.map { UInt16(clamping: $0.containerPort) }
    }
    let failure = state.failures.first { $0.kind != .readiness } ?? state.failures.first
    account.check = failure.map { check(for: $0, account) }
    if spec.lacksMemory { account.tinyMemoryLimit = spec.resources.limits["memory"]?.description }
    if policy != "Never", !pod.body.isTerminal { account.restartDelay = retryDelay(at: now) }
    if worker.isSandboxRefused, spec.lacksMemory {
      account.ending = .init(exitCode: 128, seconds: 0)
      account.ending?.startError = CreationProblem.outOfMemory
    }
    guard let end = state.termination ?? state.lastTermination, !isInit || end.exitCode != 0 else {
      return
    }
    let seconds: Int64 = (end.finishedAt?.unixSeconds ?? 0) - (end.startedAt?.unixSeconds ?? 0)
    var ending = ContainerAccount.Ending(exitCode: end.exitCode, seconds: seconds)
    ending.killer = state.lastKiller.map { .check(check(for: $0.wrappedValue, account)) }
    ending.interruption = end.reason == "StartError" ? nil : state.interruption
    if end.reason == "OOMKilled" { ending.killer = .memory }
    if end.reason == "StartError" {
      ending.startError = end.message
      ending.killer = nil
    }
    // The kubelet stops the sidecars of a finished pod on purpose.
    if spec.restartPolicy == nil || !pod.body.isTerminal { account.ending = ending }
  }

  /// The seconds until the kubelet's back-off ends.
  package func retryDelay(at now: Instant) -> Int64 {
    max(0, (((state.notBefore ?? now) - now).count + 999) / 1000)
  }

  /// Describes a failed probe or postStart hook, with its cause if the spec shows one.
  private func check(for failure: ContainerWorker.Failure, _ account: ContainerAccount)
    -> ContainerAccount.Check
  {
    let name: String = failure.kind?.field ?? "postStart"
    let port: Int32? = failure.kind.flatMap(spec.probe)?.port.flatMap(spec.number)
    let kind = KubeletProbe.Failure(status: failure.status)
    // The end of a network probe's event has the port and the error.
    let detail: Substring? = port.flatMap { failure.output.ranges(of: ":\($0)").last }.map {
      failure.output[$0.lowerBound...].prefix { !$0.isNewline }
    }
    let connectionError: String? = kind == .unreachable ? detail.map(String.init) : nil
    let probeTitle: String? = failure.kind.map { $0.title + " probe" }
    let event = Evidence.describe(pod, shows: connectionError ?? probeTitle ?? "PostStart")
    var check = ContainerAccount.Check(
      name, output: account.masked(failure.output), evidence: event)
    let probe: Probe? = failure.kind.flatMap(spec.probe)
    let hook: [Value] = spec.rest["lifecycle"]?["postStart"]?["exec"]?["command"]?.array ?? []
    check.command = probe == nil ? hook.compactMap(\.string) : probe?.exec?.command ?? []
    guard let probe else { return check }
    let retrySeconds: Int64 = Int64(probe.periodSeconds) * (Int64(probe.failureThreshold) - 1)
    check.secondsUntilFailure =
      failure.kind == .readiness ? nil : Int64(probe.initialDelaySeconds) + retrySeconds
    check.port = port.map { UInt16(clamping: $0) }
    let host: String = probe.httpGet?.host ?? probe.tcpSocket?.host ?? ""
    let handlerField: String =
      if probe.httpGet != nil {
        ".httpGet"
      } else if probe.tcpSocket != nil {
        ".tcpSocket"
      } else {
        ".grpc"
      }
    check.handler = name + handlerField
    let outcome: KubeletProbe.Failure =
      if probe.exec == nil {
        kind
      } else if account.notes.checkFailures[name] == .timeout {
        .late
      } else {
        .other
      }
    if pod.spec.hostNetwork { check.host = host }
    if case .string(let portName)? = probe.port, check.port == nil {
      check.cause = Reason(
        account.subject, .mismatch(.field(check.handler + ".port"), wanted: portName, found: nil),
        account.titled(
          Text(
            "has no port named \(portName), which its \(name) asks for",
            "没有 \(name) 所用的名为 \(portName) 的端口")),
        fix: Text(
          "Use a name from the container's ports, or the number", "使用容器 ports 中的名称，或直接写端口号"),
        evidence: account.specEvidence("port: " + portName))
    } else if !host.isEmpty, !pod.spec.hostNetwork, outcome == .unreachable {
      check.cause = Reason(
        account.subject, .invalid(.field(check.handler + ".host"), value: host),
        account.titled(
          Text(
            "has host: \(host) in its \(name), but the kubelet connects from the node",
            "的 \(name) 设置了 host: \(host)，但 kubelet 是从节点发起连接的")),
        fix: Text("Remove host to probe the pod's IP address", "去掉 host，让探针访问 Pod 的 IP 地址"))
    } else if outcome == .notTLS {
      check.cause = Reason(
        account.subject,
        .mismatch(.field(check.handler + ".scheme"), wanted: "HTTPS", found: "HTTP"),
        account.titled(
          Text(
            "serves plain HTTP, but its \(name) has scheme: HTTPS",
            "提供的是普通 HTTP，但它的 \(name) 设置了 scheme: HTTPS")),
        fix: Text("Set scheme: HTTP", "改为 scheme: HTTP"),
        evidence: account.specEvidence("scheme: HTTPS")
          + account.inspection("HTTP response to HTTPS client"))
    } else if outcome == .notHTTP {
      check.cause = Reason(
        account.subject, .invalid(.field(check.handler)),
        account.titled(
          Text(
            "does not speak HTTP on the port of its \(name), which uses httpGet",
            "的 \(name) 使用 httpGet，但该端口上的协议不是 HTTP")),
        fix: Text("Use tcpSocket or exec instead", "改用 tcpSocket 或 exec"))
    } else if case .response(let code) = outcome {
      let path = probe.httpGet?.path ?? ""
      let field = code == 400 ? "scheme" : "path"
      // A server that has just started may say that it is not ready yet.
      let grace: Int64 = Int64(probe.initialDelaySeconds) + min(retrySeconds, 60) + 10
      let isEarly: Bool =
        failure.kind == .readiness && code >= 500 && account.age ?? 0 < grace
      check.cause = Reason(
        account.subject,
        .invalid(.field(check.handler + "." + field), value: code == 400 ? nil : path),
        account.titled(
          Text(
            "answers \(path), the path of its \(name), with status \(code), and only 200 to 399 pass",
            "对 \(name) 的路径 \(path) 返回状态码 \(code)，而只有 200 到 399 才算通过")),
        severity: isEarly ? .waiting : .fault,
        fix: Text(
          "Change the probe's \(field), or make the server answer \(path) with 200",
          "修改探针的 \(field)，或让服务对 \(path) 返回 200"),
        evidence: account.specEvidence("path: " + path) + account.inspection("statuscode: \(code)")
      )
      .because(code >= 500 && !isEarly && account.logsNetworkError ? account.loggedFailure : nil)
      if [403, 404].contains(code),
        account.servers.first?.name ?? account.notes.servers.first?.name == "nginx",
        ["/", "/index.html"].contains(path)
      {
        check.cause = check.cause?.because(
          account.misplacedFile("/usr/share/nginx/html/index.html"))
      }
      if isEarly { check.cause?.fix = nil }
    } else if outcome == .late {
      check.cause = Reason(
        account.subject,
        .invalid(.field(name + ".timeoutSeconds"), value: "\(probe.timeoutSeconds)"),
        account.titled(
          Text(
            "does not answer its \(name) within timeoutSeconds: \(probe.timeoutSeconds)",
            "没有在 timeoutSeconds: \(probe.timeoutSeconds) 之内响应 \(name)")),
        fix: Text("Raise timeoutSeconds, or find out why it is slow", "调大 timeoutSeconds，或查明它为什么慢"))
    }
    return check
  }

  /// Explains why a running container delays its pod although nothing has failed.
  package func holdUp(_ account: ContainerAccount) -> Reason? {
    guard let age = account.age, isInit || !state.isReady || state.hook == .postStart,
      state.failures.isEmpty
    else { return nil }
    guard isInit else {
      let name: String =
        state.hook?.rawValue ?? (state.hasStarted ? "readinessProbe" : "startupProbe")
      return Reason(
        account.subject, .applies(.field(name)),
        account.titled(Text("has waited \(age)s for its \(name)", "已等待 \(name) \(age) 秒"))
      )
      .showing(account.inspection(""), as: state.hook != nil && age > 30 ? .fault : .waiting)
    }
    let script: String = account.words.joined(separator: " ")
    let isLoop: Bool = script.contains("until ") || script.contains("while ")
    let running: Reason = Reason(
      account.subject, .applies(.command),
      account.titled(
        Text(
          "is still running \(account.line) after \(age)s, and the other containers wait for its end",
          "运行 \(account.line) 已有 \(age) 秒，它结束之后其他容器才会启动")),
      severity: isLoop && age >= 60 ? .fault : .waiting, evidence: account.logEvidence)
    let sleep: String =
      account.currentCommand.first == "sleep" ? account.currentCommand.last ?? "" : ""
    guard sleep.count < 4, account.servers.isEmpty, account.currentCommand.first != "tail",
      !script.contains("while true") || script.contains("break") || script.contains("exit")
    else {
      return Reason(
        account.subject, .invalid(.command),
        account.titled(
          Text(
            "runs \(account.line), which keeps running, but the other containers wait for its end",
            "运行的 \(account.line) 不会很快结束，而其他容器要等它结束")),
        fix: Text(
          "Move it to containers, or make it a sidecar with restartPolicy: Always",
          "把它移到 containers，或用 restartPolicy: Always 把它变成 sidecar"),
        evidence: account.inspection("PodInitializing"))
    }
    if account.request?.isRepaired == true { return running.with(.waiting) }
    return running.blocked(by: .request(from: account.place))
  }
}
