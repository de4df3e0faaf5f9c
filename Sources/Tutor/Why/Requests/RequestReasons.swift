import Cluster
import Machines
import Messages
import Narration
import Resources
import Servers

/// Explains a failed network request. It finds the first stage that failed (DNS lookup, connection,
/// TLS or response), and compares what the client asked for with what exists.
///
/// An optional `…Causes` property is nil if its area does not apply, so the next area is tried. An
/// empty array means that the area applies but found no cause.
struct RequestReasons {
  let request: SentRequest, investigation: Investigation
  /// The sender's routing decision, if the sender is a proxy.
  var proxy: ProxyDecision?
  var world: World { _read { yield investigation.world } }
  var name: String { request.stages.name }
  var address: String { request.stages.address?.description ?? "" }
  var port: UInt16 { request.stages.port ?? 0 }
  var machine: String { request.place.machineName }
  var sender: String { request.pod?.title ?? request.container?.name ?? machine }
  /// The setting from which the client got the host name and port.
  var targetSetting: Setting {
    if let pass = proxyPass { return .directive(pass.name, file: pass.file) }
    return targetVariable.map(Setting.variable) ?? .address(name)
  }
  /// The sending container; nil if a machine sent the request.
  var client: Reason.Subject? {
    request.pod == nil && request.container == nil ? nil : .container(request.place)
  }
  var subject: Reason.Subject { .request(from: request.place) }

  /// The HTTP status, or 0 if there is none. A proxy's request to its backend records no status, so
  /// the backend's decision supplies it.
  var status: Int { request.stages.status ?? request.decision?.status ?? 0 }

  var reasons: [Reason] {
    let failure: RequestStages.Failure? = request.stages.failure
    let lacksResponse: Bool =
      ["curl", "wget"].contains(request.program) && status == 0 && request.server != nil
    if failure == nil, status < 300, !lacksResponse,
      request.refusal == nil || request.stages.isReadinessCheck
    {
      return hiddenFaults
    }
    let causes: [Reason] = loopCauses ?? redirectCauses ?? handBuiltCauses ?? stageCauses
    guard failure != nil || status >= 400 || !causes.isEmpty else { return [] }
    if request.refusal == .database(.noData) { return causes }
    let end: Text =
      if let failure {
        failure.text
      } else if status == 0 {
        Text("the server returned an error", "服务器返回了错误")
      } else {
        Text("the status was \(status)", "状态码为 \(status)")
      }
    let service: Object<Service>? =
      request.stages.address.flatMap { investigation.service(at: "\($0)", port) }
      ?? world.api.store.get(Service.self, ObjectKey(request.pod?.namespace ?? "", name))
    let endpoint: String = name + (port == 0 ? "" : ":\(port)")
    let target: Text =
      request.stages.isUnixSocket
      ? Text("the local Unix socket", "本地 Unix 套接字") : Text(endpoint, " \(endpoint) ")
    let sentence = Text(
      "The request from \(sender) to \(target.english) failed: \(end.english)",
      "\(sender) 发往\(target.chinese)的请求失败：\(end.chinese)")
    return [
      Reason(subject, .symptom, sentence, evidence: failure == nil ? [] : targetEvidence).because(
        causes
      ).owned(by: service.map { .init($0) })
    ]
  }

  private var stageCauses: [Reason] {
    switch request.stages.failure {
    case .unknownName?: damagedNameCauses ?? dockerNameCauses ?? nameCauses
    case .nameServer?: policyCauses ?? dockerNameCauses ?? nameServerCauses
    case .notTLS?, .certificate?: tlsCauses
    default:
      serverCauses ?? policyCauses ?? forwardCauses ?? dockerConnectionCauses ?? connectionCauses
    }
  }

  /// Nil unless the name is a Service's or container's name with a `ValueFlaw`, such as stray
  /// whitespace.
  private var damagedNameCauses: [Reason]? {
    let known: [String] =
      request.pod != nil
      ? investigation.all(Service.self).map(\.name)
      : (world.docker.engine(on: machine)?.containers ?? []).flatMap {
        [$0.name] + $0.endpoints.flatMap(\.aliases)
      }
    guard
      let flaw = ValueFlaw(of: name, meaning: { known.contains(String($0.prefix { $0 != "." })) })
    else { return nil }
    let via: Text = targetVariable.map { Text(" from " + $0, "（来自 \($0)）") } ?? .none
    return [
      Reason(
        subject, .invalid(targetSetting),
        Text(
          "\(sender) looks up a host name\(via.english) that \(flaw.text.english)",
          "\(sender) 查询的主机名\(via.chinese)\(flaw.text.chinese)"), fix: flaw.fix
      ).owned(by: client)
    ]
  }

  /// The `proxy_pass` directive that sent the request, unless a controller generated it.
  private var proxyPass: ConfigurationLine? {
    ProxyController(request.pod) == nil ? proxy?.pass : nil
  }

  /// The environment variable from which the client got the host name. For a typed command, the
  /// line must mention the variable; otherwise it must look like an address.
  var targetVariable: String? {
    let process: Process? = request.process.flatMap(world.process)
    let typed: String? = process?.role == .typed ? process?.line : nil
    guard client != nil else { return nil }
    return world.variables(at: request.place).first { variable in
      let isAddress: Bool =
        variable.value.contains("://")
        || variable.key != "HOSTNAME"
          && ["HOST", "ADDR", "SERVER"].contains(where: variable.key.uppercased().contains)
      return (typed?.contains(variable.key) ?? isAddress)
        && variable.value.split(whereSeparator: ":/@".contains).contains(name[...])
    }?.key
  }

  /// The client's side of a failure: its log and the setting that names the server.
  private var targetEvidence: [Evidence] {
    if let pass = proxyPass {
      let message: String? = proxy?.error.map {
        $0.split(separator: " ").prefix(5).joined(separator: " ")
      }
      return world.logEvidence(at: request.place, shows: message ?? "")
        + evidence(of: pass, at: request.place)
    }
    return targetVariable.map {
      world.execEvidence("printenv " + $0, at: request.place, shows: name)
    } ?? []
  }

  private var tlsCauses: [Reason] {
    let route: String = name == address ? "" : "--resolve \(name):\(port):\(address) "
    let curl: String = "curl -ksv \(route)https://\(name):\(port)/"
    let excerpt: String = request.stages.failure == .notTLS ? "wrong version number" : "subject:"
    let inside: [Evidence] =
      request.program == "curl" ? world.execEvidence(curl, at: request.place, shows: excerpt) : []
    let shown: [Evidence] = sender == machine ? [.on(machine, curl, shows: excerpt)] : inside
    let isFromIngress: Bool = ProxyController(request.pod) == .ingress
    let isToIngress: Bool =
      ProxyController(request.server.flatMap { world.container(at: $0.place)?.pod }) == .ingress
    guard case .certificate(let owner, let problem)? = request.stages.failure else {
      return [
        Reason(
          subject, .mismatch(.port(Int(port)), wanted: "https", found: "http"),
          Text(
            "Port \(port) of \(name) doesn't speak TLS, but the client uses https",
            "\(name) 的端口 \(port) 不使用 TLS，但客户端用的是 https"),
          fix: Text(
            "Use http://, or the port that serves TLS\(isFromIngress ? " (Ingress: backend-protocol)" : "")",
            "改用 http://，或改用提供 TLS 的端口\(isFromIngress ? "（Ingress：backend-protocol）" : "")"
          ), evidence: shown)
      ]
    }
    return (isToIngress ? investigation.reasons(forDefaultCertificateOf: name, shown) : [])
      + [
        Reason(
          subject, .mismatch(.address(name), wanted: name, found: owner),
          Text(
            "The certificate that \(name) presents, for \(owner), fails verification: \(problem)",
            "\(name) 出示的证书（签发给 \(owner)）未通过校验：\(problem)"),
          fix: Text(
            "Give the client its CA with --cacert, and check that it is valid for \(name)",
            "用 --cacert 把它的 CA 交给客户端，并确认证书对 \(name) 有效"), evidence: shown)
      ]
  }

  func title(of place: Place) -> String {
    world.container(at: place)?.pod.title ?? world.dockerContainer(at: place)?.name
      ?? place.machineName
  }

  func evidence(of line: ConfigurationLine, at place: Place) -> [Evidence] {
    let value: String = line.arguments.first ?? ""
    let excerpt: String =
      if value.contains("/") {
        value
      } else if value.contains(" ") || value.isEmpty {
        line.name
      } else {
        line.name + " " + value
      }
    return world.execEvidence("grep -n \(line.name) \(line.file)", at: place, shows: excerpt)
  }
}
