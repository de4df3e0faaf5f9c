import Cluster
import Messages
import Narration
import Resources
import Servers

// Explains nginx's choice of a server block, a location and an upstream backend.
extension Investigation {
  func proxyChoices(of request: SentRequest) -> [Choice] {
    guard let decision = request.decision, let place = request.server?.place else { return [] }
    guard let controllerDecision = ControllerDecision(request, self) else {
      let name: String =
        "nginx (\(RequestReasons(request: request, investigation: self).title(of: place)))"
      return [
        serverChoice(decision, by: name), locationChoice(decision, by: name),
        memberChoice(decision, by: name, nil),
      ].compactMap { $0 }
    }
    return [
      controllerDecision.ruleChoice, controllerDecision.splitChoice,
      memberChoice(decision, by: controllerDecision.controller.rawValue, controllerDecision),
    ].compactMap { $0 }
  }

  private func serverChoice(_ decision: ProxyDecision, by chooser: String) -> Choice? {
    guard let server = decision.server, decision.servers.count > 1 else { return nil }
    func title(_ server: NginxServer) -> String { "server \(server.file):\(server.line)" }
    let explanation: Text =
      decision.isServerNamed
      ? Text("its server_name is the first best match", "它的 server_name 最匹配且最靠前")
      : Text(
        "no server_name matches, and it is the port's default: the first, unless one has default_server",
        "没有 server_name 匹配，而它是该端口的默认 server（未指定 default_server 时取第一个）")
    let ranked: [NginxServer] = [server] + decision.servers.filter { title($0) != title(server) }
    return Choice(
      .ingressRule, by: chooser, for: "Host " + decision.host,
      among: ranked.map {
        Choice.Candidate(
          title($0),
          $0.name.isEmpty
            ? Text("no server_name", "没有 server_name") : Text(name: "server_name " + $0.name))
      }, winner: title(server), .rule(.directive("server_name", file: server.file), explanation))
  }

  private func locationChoice(_ decision: ProxyDecision, by chooser: String) -> Choice? {
    guard let location = decision.location, let match = decision.match,
      !decision.otherLocations.isEmpty || decision.rewriting != .none
    else { return nil }
    let explanation: Text =
      switch match {
      case .exact: Text("an exact match comes first", "精确匹配优先")
      case .prefix: Text("it is the longest matching prefix", "它是最长的匹配前缀")
      case .expression:
        Text("the first matching regular expression beats a plain prefix", "第一个匹配的正则表达式优先于普通前缀")
      }
    return Choice(
      .ingressRule, by: chooser, for: decision.path,
      among: ([location] + decision.otherLocations).map { Choice.Candidate($0.text) },
      winner: location.text,
      .rule(
        .directive("location", file: location.file),
        Text(
          explanation.english + decision.rewriting.english,
          explanation.chinese + decision.rewriting.chinese)))
  }

  /// Explains how nginx chose among an upstream's backends. `managed` is set if a controller
  /// generated the configuration.
  private func memberChoice(
    _ decision: ProxyDecision, by chooser: String, _ managed: ControllerDecision?
  ) -> Choice? {
    guard let upstream = decision.upstream, upstream.backends.count > 1,
      let chosen = upstream.backends.first(where: { $0.address == decision.tried.last })
    else { return nil }
    let pods: [String: String] = podNames()
    func name(_ address: String) -> String { pods[String(address.prefix { $0 != ":" })] ?? address }
    let rule: ProxyRule? = managed?.served.first { $0.upstream == upstream.name }
    let setting: Setting =
      rule == nil
      ? .directive("upstream", file: decision.pass?.file ?? "") : .field("metadata.annotations")
    let active: [NginxUpstream.Backend] = upstream.backends.filter { !$0.isDown && !$0.isBackup }
    let isWeighted: Bool = active.contains { $0.weight != chosen.weight }
    var method = Text("they take turns (round robin)", "按轮询依次选择")
    if managed?.controller == .gateway {
      method = Text(
        "they take turns here; the real controller takes the less busy of two random pods",
        "这里按轮询选择；真实的控制器会随机取两个 Pod，再选连接较少的一个")
    } else if rule.flatMap({ world.api.store.get(Service.self, $0.service) })?.spec.sessionAffinity
      == "ClientIP"
    {
      method = Text(
        "they take turns (round robin); it connects to pods directly, which bypasses the Service's sessionAffinity",
        "按轮询依次选择；控制器直接连接 Pod，Service 的 sessionAffinity 不起作用")
    }
    var basis: Choice.Basis =
      active.count > 1
      ? .tie(active.map { name($0.address) }, method)
      : .rule(setting, Text("the others are down or only backups", "其余后端已下线或只是备用"))
    if decision.tried.count > 1 {
      let failed: String = decision.tried.dropLast().map(name).brief
      basis = .rule(setting, Text("\(failed) failed, and it was next", "\(failed) 请求失败，而它排在下一个"))
    } else if rule?.annotation("affinity") == "cookie" {
      basis = .rule(
        setting,
        decision.variables["affinity_cookie"] == ""
          ? Text("the request's affinity cookie maps to it", "请求携带的会话保持 Cookie 对应这个 Pod")
          : Text(
            "the request had no affinity cookie, so it got a new one for a random pod",
            "请求没有携带会话保持 Cookie，于是随机分配了 Pod 并下发新的 Cookie"))
    } else if let key = upstream.hashesAddress ? "$remote_addr (ip_hash)" : upstream.hashKey {
      basis = .rule(setting, Text("the hash of \(key) maps to it", "\(key) 的哈希值对应这个后端"))
    } else if isWeighted {
      basis = .rule(setting, Text("it was its turn in a weighted round robin", "加权轮询正好轮到它"))
    }
    func note(_ backend: NginxUpstream.Backend) -> Text? {
      if backend.isDown { return Text(name: "down") }
      if backend.isBackup { return Text(name: "backup") }
      return isWeighted ? Text(name: "weight=\(backend.weight)") : nil
    }
    let ranked: [NginxUpstream.Backend] = [chosen] + upstream.backends.filter { $0 != chosen }
    let candidates: [Choice.Candidate] = ranked.map { Choice.Candidate(name($0.address), note($0)) }
    return Choice(
      .backend, by: chooser,
      for: rule.map { "Service " + $0.service.name } ?? "upstream " + upstream.name,
      among: candidates, winner: name(chosen.address), basis)
  }
}

extension ProxyDecision {
  /// A clause that gives the rewritten path; empty if the backend received the client's path.
  var rewriting: Text {
    guard let sent = forwarded?.request.path, sent != path else { return .none }
    return Text("; it rewrote the path to " + sent, "；路径被重写为 " + sent)
  }
}
