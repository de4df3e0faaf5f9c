import Cluster
import Files
import Machines
import Messages
import Servers

// Finds the cause, for `why`, of a request that reached a server. The server leaves two records on
// the request: `refusal` is why it rejected it, and `decision` is how nginx routed it. A
// `ControllerDecision` restates that routing in terms of an Ingress or Gateway route, and an
// account (`ContainerAccount`) is the collected facts about one container. A `Place` identifies a
// machine or a container.
extension RequestReasons {
  /// This many redirects in a row are a loop.
  private static let redirectLoopLength: Int = 10

  /// The reasons for the request that the server, as a proxy, sent to its backend.
  var upstreamReasons: [Reason] {
    request.upstream.flatMap {
      RequestReasons(request: $0, investigation: investigation, proxy: request.decision).reasons
    }
  }

  /// False if the server has been replaced or reconfigured since it answered.
  private var isCurrent: Bool {
    let servers: [RunningServer] = request.server.map { world.servers(at: $0.place) } ?? []
    return !servers.isEmpty
      && !servers.contains { request.decision?.isOutdated(by: $0.server) == true }
  }

  /// The faults behind a successful response, such as a wrong rewrite or a failed backend request.
  var hiddenFaults: [Reason] {
    guard !request.upstream.isEmpty, isCurrent else { return [] }
    return ControllerDecision(request, investigation)?.lostPath.map { [$0] } ?? upstreamReasons
  }

  /// Nil if the request reached no server.
  var serverCauses: [Reason]? {
    if let reason = world.apiProxyReason(of: request), request.upstream.first?.server == nil {
      return [reason]
    }
    guard let (place, port) = request.server else {
      return request.stages.status.map { _ in upstreamReasons }
    }
    // A response from a server that has since changed says nothing about the present.
    guard isCurrent || request.stages.failure != nil else { return [] }
    // Try the most specific explanation first: a database, an ingress controller, a file that was
    // not loaded, the recorded refusal, and then nginx's routing.
    if let database = world.servers(at: place).first(where: { $0.serves(port) })?.server
      as? any DatabaseServer,
      let causes = DatabaseReasons(asker: self, place: place, catalog: database.catalog).causes
    {
      return causes
    }
    let upstream: [Reason] = upstreamReasons
    if let decision = ControllerDecision(request, investigation) {
      return decision.reasons(upstream: upstream)
    }
    if let stale = investigation.account(at: place)?.unloadedFile { return [stale.with(.fault)] }
    if let reason = request.refusal.flatMap({ reason(for: $0, at: place) }) {
      return [reason.because(upstream)]
    }
    if let reason = request.decision.flatMap({ reason(for: $0, at: place, upstream) }) {
      return [reason]
    }
    return request.stages.failure == .closed && upstream.isEmpty
      ? publishedCauses(at: place, port) : upstream
  }

  /// Nil unless a redirect loops or leads to the wrong port.
  var redirectCauses: [Reason]? {
    // If following a redirect failed, examine the request that received the redirect.
    let first: SentRequest =
      request.stages.failure == nil ? request : request.redirected.first ?? request
    guard let hop = first.hops.last(where: { $0.decision?.ownStatus != nil }),
      let decision = hop.decision, let target = decision.redirection,
      let place = hop.server?.place,
      RequestReasons(request: hop, investigation: investigation).isCurrent
    else { return nil }
    let server: String = title(of: place)
    let controller = ControllerDecision(hop, investigation)
    if controller == nil, let (clientPort, serverPort) = decision.replacedPort {
      return [
        Reason(
          .container(place),
          .missing(.directive("absolute_redirect", file: decision.server?.file ?? "")),
          Text(
            "nginx in \(server) redirects \(decision.path) to \(target), using its own port \(serverPort) instead of the port \(clientPort) that the client used",
            "\(server) 中的 nginx 把 \(decision.path) 重定向到 \(target)，用的是它自己的端口 \(serverPort)，而不是客户端访问的端口 \(clientPort)"
          ),
          fix: Text(
            "Add `absolute_redirect off;` to the server block",
            "在 server 块中加入 `absolute_redirect off;`"),
          evidence: world.execEvidence("nginx -T", at: place).map {
            $0.lacking("absolute_redirect off")
          })
      ]
    }
    guard request.earlierConnections >= Self.redirectLoopLength,
      case .directive(let line)? = hop.refusal
    else { return nil }
    if let controller { return controller.loop(to: target).map { [$0] } }
    let isBehindTLS: Bool =
      target.hasPrefix("https:") && first.decision?.forwarded?.isSecure == false
    let explanation: Text =
      isBehindTLS
      ? Text("the proxy in front of it always forwards plain HTTP", "它前面的代理总是用明文 HTTP 转发")
      : Text("the new URL is redirected again", "新的 URL 又会被重定向")
    return [
      Reason(
        .container(place), .invalid(line.setting, value: line.text),
        Text(
          "nginx in \(server) redirects to \(target) in a loop with \(line.citation), because \(explanation.english)",
          "\(server) 中的 nginx 按 \(line.citation) 循环重定向到 \(target)，因为\(explanation.chinese)"),
        fix: isBehindTLS
          ? Text(
            "Redirect only in the proxy, or test $http_x_forwarded_proto",
            "只在代理上重定向，或改为判断 $http_x_forwarded_proto")
          : Text(
            "Serve the target from a server or location that does not redirect",
            "让目标 URL 由不做重定向的 server 或 location 处理"), evidence: evidence(of: line, at: place))
    ]
  }

  private func reason(for refusal: ServerRefusal, at place: Place) -> Reason? {
    let server: String = title(of: place)
    switch refusal {
    case .database: return nil
    case .missingFile(let path, let index): return missingFile(path, index, at: place)
    case .unreadableFile(let path, let user): return unreadableFile(path, user, at: place)
    case .directive(let line): return status < 400 ? nil : reason(for: line, at: place)
    case .redirectCycle(let line, let path):
      let file: String? =
        line.name == "try_files"
        ? request.decision?.root?.arguments.first ?? "/etc/nginx/html" : nil
      return Reason(
        .container(place), .invalid(line.setting, value: line.text),
        Text(
          "nginx in \(server) redirects internally in a loop: \(line.citation) leads back to itself",
          "\(server) 中的 nginx 陷入内部重定向循环：\(line.citation) 又回到了它自己"),
        fix: Text(
          "Make the target exist, or end the rewrite with break", "确保目标存在，或在 rewrite 末尾使用 break"),
        evidence: evidence(of: line, at: place)
      ).because(
        file.flatMap { missingFile(FilePath.absolute($0 + path, in: "/etc/nginx"), "", at: place) })
    case .method(let method):
      return Reason(
        subject, .invalid(.command, value: method),
        Text(
          "\(server) serves that path as a static file, which does not accept \(method)",
          "\(server) 把该路径当作静态文件处理，而静态文件不接受 \(method) 请求"),
        fix: Text("Use GET, or route that path to the application", "改用 GET，或把该路径转发给应用"),
        evidence: world.logEvidence(at: place))
    case .route(let method, let path, let known):
      let routes: Text =
        known.isEmpty ? .none : Text("; it has " + known.brief, "；现有的路由是 " + known.brief)
      return Reason(
        subject, .mismatch(.command, wanted: method + " " + path, found: known.first),
        Text(
          "The application in \(server) has no route for \(method) \(path)\(routes.english)",
          "\(server) 中的应用没有 \(method) \(path) 的路由\(routes.chinese)"),
        fix: Text("Request one of its routes, or add this one and rebuild", "请求已有的路由，或添加该路由后重新构建"),
        evidence: world.logEvidence(at: place)
      ).blocked(by: .container(place))
    case .exception(let call):
      return call == .request ? nil : investigation.account(at: place)?.reason(for: call)
    }
  }

  private func reason(for line: ConfigurationLine, at place: Place) -> Reason? {
    guard let decision = request.decision else { return nil }
    let (action, fix) = decision.effect(of: line, setting: line.name)
    let fallback: Text =
      decision.isServerNamed || decision.servers.count < 2
      ? .none
      : Text(
        ", in the default server, as no server_name matches \(decision.host)",
        "；没有 server_name 匹配 \(decision.host)，所以由默认 server 处理")
    return Reason(
      .container(place), .applies(line.setting),
      Text(
        "\(title(of: place)) \(action.english): \(line.citation)\(fallback.english)",
        "\(title(of: place)) \(action.chinese)：\(line.citation)\(fallback.chinese)"), fix: fix,
      evidence: evidence(of: line, at: place))
  }

  private func reason(for decision: ProxyDecision, at place: Place, _ upstream: [Reason]) -> Reason?
  {
    // 497 is nginx's internal status for plain HTTP sent to a TLS port.
    if decision.ownStatus == 497 {
      return decision.plainHTTP(
        to: title(of: place), .container(place), world.logEvidence(at: place))
    }
    guard let line = decision.rewrite ?? decision.pass,
      let (action, fix) = decision.unknownPath(
        under: decision.location?.name[...] ?? "", setting: line.name)
    else { return nil }
    return Reason(
      .container(place), .invalid(line.setting, value: line.text),
      Text("\(title(of: place)) \(action.english)", "\(title(of: place)) \(action.chinese)"),
      fix: fix,
      evidence: evidence(of: line, at: place) + investigation.backendLog(of: request)
    ).because(investigation.backendLacksFile(of: request) ? upstream : [])
  }
}
