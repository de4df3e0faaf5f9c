import Messages
import Resources
import Servers

/// One host and path of an Ingress or a Gateway API route, with its backend Service. `why` uses it
/// to explain both kinds of proxy in the same way.
package struct ProxyRule {
  /// The Ingress or route.
  package let owner: any Record
  /// Empty for any host.
  package let host: String
  package let path: String
  package let isExact: Bool
  package let service: ObjectKey
  package let port: String
  /// The backend's name in nginx's configuration.
  package let upstream: String
  /// The paths of the owner's fields that hold the host and the path.
  package let hostField: String, pathField: String
  package var isDefaultBackend: Bool = false
  /// The backend's weight in a route's traffic split.
  package var weight: Int64 = 1
  /// The number of method, header and query conditions that a request must meet.
  package var conditions: Int = 0
  /// The ports of the listeners that a route names; nil for an Ingress.
  package var listenerPorts: [Int64]?
  /// A route's redirect has no Service, so the name in `service` is empty.
  package var isRedirect: Bool = false

  /// The path up to its first regular expression metacharacter.
  package var stem: Substring { path.prefix { !"(*[$".contains($0) } }

  package var title: String {
    owner.title + " (" + (isDefaultBackend ? "defaultBackend" : host + path) + ")"
  }
  package var isCanary: Bool { annotations?.isCanary == true }
  private var annotations: IngressAnnotations? {
    (owner as? Object<Ingress>).map { IngressAnnotations(ingress: $0) }
  }

  /// An ingress-nginx annotation of its owner, by the name after the prefix.
  package func annotation(_ name: String) -> String? { annotations?[name] }
  package static func annotationKey(_ name: String) -> String { IngressAnnotations.prefix + name }

  package func covers(host name: String) -> Bool {
    ["", name, "*" + name.drop { $0 != "." }].contains(host)
  }

  /// Among the rules for a request's host, the one whose path is closest. A more specific host
  /// takes precedence.
  package static func nearest(to request: ProxyDecision, among rules: [ProxyRule]) -> ProxyRule? {
    func rank(_ rule: ProxyRule) -> (Int, Int, Int) {
      (rule.host.count, zip(rule.stem, request.path).prefix { $0 == $1 }.count, -rule.stem.count)
    }
    return rules.filter { $0.covers(host: request.host) }.max { rank($0) < rank($1) }
  }

  /// Explains how a request that matched no rule differs from the closest one.
  package static func miss(of request: ProxyDecision, among rules: [ProxyRule]) -> Reason? {
    let host: String = request.host
    let path: String = request.path
    guard let rule = nearest(to: request, among: rules) else {
      let distance: (ProxyRule) -> Int = { Spelling.distance($0.host, host) }
      guard let rule = rules.min(by: { distance($0) < distance($1) }) else { return nil }
      // The closest spelling is only a guess at the rule that was meant.
      let others: [String] = Set(rules.map(\.host)).subtracting([rule.host]).sorted()
      let list: String = others.prefix(3).joined(separator: ", ") + (others.count > 3 ? ", …" : "")
      let rest: Text =
        others.isEmpty ? .none : Text(", and other rules for \(list)", "，其他规则针对的是 \(list)")
      return Reason(
        .init(rule.owner), .mismatch(.field(rule.hostField), wanted: rule.host, found: host),
        Text(
          "The request has Host \(host), but \(rule.owner.title) is for \(rule.host)\(rest.english)",
          "请求的 Host 是 \(host)，但 \(rule.owner.title) 针对的是 \(rule.host)\(rest.chinese)"),
        fix: Text("Send that Host header, or change the rule", "发送该 Host 请求头，或修改规则"),
        evidence: [
          .describe(
            rule.owner,
            shows: rule.owner.tree.json().contains(rule.host) ? rule.host : "Parent Refs:")
        ])
    }
    var fix = Text("Request that path, or add a rule", "请求该路径，或添加规则")
    if request.variables["match_key"] != nil {
      fix = Text("Send the method, headers and query that the rule requires", "按规则的要求设置方法、请求头和查询参数")
    } else if rule.stem != rule.path {
      fix = Text(
        "Use a plain Prefix path, or use-regex and a pattern", "改用普通的 Prefix 路径，或启用 use-regex")
    } else if rule.isExact, path.hasPrefix(rule.path) {
      fix = Text("Match by Prefix instead of Exact", "把匹配类型从 Exact 改为 Prefix")
    }
    let rulePath = rule.path + (rule.isExact ? " (pathType Exact)" : "")
    let title = rule.owner.title
    let typeField: String = rule.owner is Object<Ingress> ? "pathType" : "type"
    let evidence: Evidence =
      rule.isExact
      ? .yaml(rule.owner, shows: typeField + ": Exact") : .describe(rule.owner, shows: rule.path)
    return Reason(
      .init(rule.owner), .mismatch(.field(rule.pathField), wanted: rule.path, found: path),
      Text(
        "No rule matches the request for \(path); the nearest, in \(title), is for \(rulePath)",
        "没有规则匹配对 \(path) 的请求；最接近的规则（\(title)）针对的是 \(rulePath)"), fix: fix,
      evidence: [evidence])
  }
}
