import Cluster
import Messages
import Narration
import Servers
import Simulation

// Which rule of an Ingress or an HTTPRoute a request matched, and which of that rule's Services it went to.
extension ControllerDecision {
  /// Explains why the matched rule won over the others; nil if no rule matched.
  var ruleChoice: Choice? {
    guard proxyDecision.location != nil, let rule else { return nil }
    let rivals: [ProxyRule] = served.filter {
      !$0.isCanary && !isSame($0, as: rule) && matchesPath($0)
    }.sorted { ($0.host.count, $0.path.count) > ($1.host.count, $1.path.count) }
    let (field, explanation) = advantage(of: rule, over: rivals.first)
    // A rule that narrowly misses is often the one that the learner expected to match.
    let nearMisses: [ProxyRule] = served.filter {
      !matchesPath($0) && !isSame($0, as: rule) && $0.stem.count > 1
        && proxyDecision.path.hasPrefix($0.stem)
    }
    func missReason(_ candidate: ProxyRule) -> Text {
      if candidate.isExact { return Text("Exact, so no match", "Exact，不匹配") }
      return candidate.stem == candidate.path
        ? Text("a prefix matches only whole segments", "前缀只按完整的路径段匹配")
        : Text("a pattern needs use-regex", "正则表达式需要 use-regex")
    }
    let candidates: [Choice.Candidate] =
      ([rule] + rivals).map {
        Choice.Candidate(
          $0.title, Text(name: $0.isRedirect ? "RequestRedirect" : "Service " + $0.service.name))
      }
      + nearMisses.map { Choice.Candidate($0.title, missReason($0)) }
    return Choice(
      .ingressRule, by: controller.rawValue, for: proxyDecision.host + proxyDecision.path,
      among: candidates,
      winner: rule.title,
      .rule(
        .field(field),
        Text(
          explanation.english + proxyDecision.rewriting.english,
          explanation.chinese + proxyDecision.rewriting.chinese)),
      evidence: [
        .describe(rule.owner, shows: rule.isRedirect ? "RequestRedirect" : rule.service.name)
      ])
  }

  private func isSame(_ rule: ProxyRule, as other: ProxyRule) -> Bool {
    rule.owner.uid == other.owner.uid && rule.pathField == other.pathField
  }

  private func matchesPath(_ rule: ProxyRule) -> Bool {
    if proxyDecision.match == .expression { return proxyDecision.path.hasPrefix(rule.stem) }
    if rule.isExact { return rule.path == proxyDecision.path }
    let prefix: String = rule.path.hasSuffix("/") ? rule.path : rule.path + "/"
    return (proxyDecision.path + "/").hasPrefix(prefix)
  }

  /// Returns the field that made `rule` win over the runner-up, with an explanation.
  private func advantage(of rule: ProxyRule, over rival: ProxyRule?) -> (field: String, Text) {
    if rule.isDefaultBackend {
      return (rule.pathField, Text("no rule matches that host and path", "没有规则匹配该主机名和路径"))
    }
    guard let rival, !rival.isDefaultBackend else {
      return rule.host.isEmpty
        ? (
          rule.hostField,
          Text(
            "it is the only rule for that path, and a rule without a host takes any host",
            "只有这条规则匹配该路径，而未写 host 的规则适用于任何主机名")
        )
        : (
          rule.pathField,
          Text("it is the only rule that matches that host and path", "只有这条规则同时匹配该主机名和路径")
        )
    }
    if rule.host != rival.host {
      return (
        rule.hostField,
        Text("the most specific host is chosen before any path", "先按最具体的主机名选择，然后才比较路径")
      )
    }
    if rule.isExact, !rival.isExact, proxyDecision.match != .expression {
      return (rule.pathField, Text("an Exact match beats a prefix", "Exact 匹配优先于前缀匹配"))
    }
    if rule.path.count > rival.path.count {
      return (
        rule.pathField,
        Text(
          "the longest matching path wins: \(rule.path) is longer than \(rival.path)",
          "最长的匹配路径优先：\(rule.path) 比 \(rival.path) 更长")
      )
    }
    if rule.conditions > rival.conditions {
      return (
        rule.pathField,
        Text("it also matches the request's method, headers or query", "它还匹配了请求的方法、请求头或查询参数")
      )
    }
    if rival.conditions > 0 || rule.path != rival.path {
      return (
        rule.pathField,
        Text(
          "the request does not meet the pattern, method, headers or query of the other rule",
          "请求不满足另一条规则的正则表达式、方法、请求头或查询参数")
      )
    }
    return rule.owner.uid == rival.owner.uid
      ? (rule.pathField, Text("the first of equal rules wins", "相同的规则取靠前的一条"))
      : (
        "metadata.creationTimestamp",
        Text(
          "the oldest of equal rules wins, and it is older than \(rival.owner.title)",
          "相同的规则取最早创建的，而它比 \(rival.owner.title) 更早")
      )
  }

  /// Explains how traffic was split by a canary Ingress or by a route's weighted backends; nil if
  /// the rule has a single backend.
  var splitChoice: Choice? {
    guard let rule else { return nil }
    let others: [ProxyRule] = served.filter {
      $0.host == rule.host && $0.path == rule.path && $0.upstream != rule.upstream
        && ($0.isCanary || isSame($0, as: rule))
    }
    guard let other = others.first,
      let winner = ([rule] + others).first(where: { $0.upstream == upstreamName })
    else { return nil }
    let ranked: [ProxyRule] = [winner] + ([rule] + others).filter { $0.upstream != winner.upstream }
    let total: Int64 = ranked.reduce(0) { $0 +| $1.weight }
    let basis: Choice.Basis =
      other.isCanary
      ? canaryBasis(other)
      : .rule(
        .field("backendRefs"),
        Text(
          "each request is drawn at random by weight, and it has \(winner.weight) of \(total)",
          "每个请求按权重随机分配，它的权重占 \(winner.weight)/\(total)"))
    return Choice(
      .backend, by: controller.rawValue, for: proxyDecision.host + proxyDecision.path,
      among: ranked.map {
        Choice.Candidate(
          "Service " + $0.service.name, other.isCanary ? nil : Text(name: "weight: \($0.weight)"))
      }, winner: "Service " + winner.service.name, basis,
      evidence: [.describe(other.owner, shows: other.service.name)])
  }

  /// Explains the canary decision, in ingress-nginx's order of precedence: header, cookie, weight.
  private func canaryBasis(_ canary: ProxyRule) -> Choice.Basis {
    let title: String = canary.owner.title
    func setting(_ name: String) -> Setting {
      .field("metadata.annotations." + ProxyRule.annotationKey(name))
    }
    guard proxyDecision.variables["canary"] != nil else {
      return .rule(
        setting("canary"), Text("the canary \(title) has no ready endpoint", "灰度 \(title) 没有就绪的端点"))
    }
    let header: String? = canary.annotation("canary-by-header")
    if let header, let value = proxyDecision.headers[header] {
      let decisiveValues: [String] =
        canary.annotation("canary-by-header-value").map { [$0] } ?? ["always", "never"]
      let isDecidedByHeader: Bool =
        canary.annotation("canary-by-header-pattern") == nil
        ? decisiveValues.contains(value) : upstreamName == canary.upstream
      if isDecidedByHeader {
        return .rule(
          setting("canary-by-header"),
          Text(
            "the request has \(header): \(value), and the canary-by-header of \(title) comes before any weight",
            "请求带有 \(header): \(value)，而 \(title) 的 canary-by-header 优先于权重"))
      }
    }
    if let value = proxyDecision.variables["canary_cookie"], ["always", "never"].contains(value) {
      return .rule(
        setting("canary-by-cookie"),
        Text(
          "the cookie in the canary-by-cookie of \(title) is \(value)",
          "\(title) 的 canary-by-cookie 所指的 Cookie 值为 \(value)"))
    }
    let share: String =
      (canary.annotation("canary-weight") ?? "0") + "/"
      + (canary.annotation("canary-weight-total") ?? "100")
    let value: String =
      canary.annotation("canary-by-header-value") ?? canary.annotation("canary-by-header-pattern")
      ?? "always"
    let start: Text =
      header.map { Text("the request lacks \($0): \(value), and ", "请求没有 \($0): \(value)，而 ") }
      ?? .none
    return .rule(
      setting("canary-weight"),
      Text(
        "\(start.english)the canary-weight of \(title) sends \(share) of requests to \(canary.service.name) at random",
        "\(start.chinese)\(title) 的 canary-weight 把 \(share) 的请求随机分给 \(canary.service.name)"))
  }
}
