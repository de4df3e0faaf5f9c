import Messages
import Resources
import Servers

/// One host and path of an Ingress or an HTTPRoute, with the Service behind it.
package struct ProxyRule {
  /// `host` is empty for any host, and `upstream` is the backend's name in nginx's configuration.
  package let owner: any Record, host: String, path: String, isExact: Bool
  package let service: ObjectKey, port: String, upstream: String
  /// Where the host and the path are in the owner.
  package let hostField: String, pathField: String
  package var isDefaultBackend: Bool = false
  /// A route's share for this backend, and the number of methods, headers and parameters that it requires.
  package var weight: Int64 = 1, conditions: Int = 0
  /// The ports of the listeners that a route names; nil for an Ingress.
  package var listenerPorts: [Int64]?
  /// A route's redirect has no Service, so the name in `service` is empty.
  package var isRedirect: Bool = false

  /// The path up to the first character of a regular expression.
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

  /// Of the rules for a request's host, the one whose path is closest. A named host comes first.
  package static func nearest(to request: ProxyDecision, among rules: [ProxyRule]) -> ProxyRule? {
    func rank(_ rule: ProxyRule) -> (Int, Int, Int) {
      (rule.host.count, zip(rule.stem, request.path).prefix { $0 == $1 }.count, -rule.stem.count)
    }
    return rules.filter { $0.covers(host: request.host) }.max { rank($0) < rank($1) }
  }

  /// The field in which a request that matched no rule differs from the nearest one.
  package static func miss(of request: ProxyDecision, among rules: [ProxyRule]) -> Reason? {
    let host: String = request.host
    let path: String = request.path
    guard let rule = nearest(to: request, among: rules) else {
      let distance: (ProxyRule) -> Int = { Spelling.distance($0.host, host) }
      guard let rule = rules.min(by: { distance($0) < distance($1) }) else { return nil }
      return Reason(
        .init(rule.owner), .mismatch(.field(rule.hostField), wanted: rule.host, found: host),
        Text(
          "The request has Host \(host), but \(rule.owner.title) is for \(rule.host)",
          "请求的 Host 是 \(host)，但 \(rule.owner.title) 针对的是 \(rule.host)"),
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
    let own = rule.path + (rule.isExact ? " (pathType Exact)" : "")
    let title = rule.owner.title
    return Reason(
      .init(rule.owner), .mismatch(.field(rule.pathField), wanted: rule.path, found: path),
      Text(
        "No rule matches the request for \(path); the nearest, in \(title), is for \(own)",
        "没有规则匹配对 \(path) 的请求；最接近的规则（\(title)）针对的是 \(own)"), fix: fix,
      evidence: [
        rule.isExact
          ? .yaml(
            rule.owner, shows: (rule.owner is Object<Ingress> ? "pathType" : "type") + ": Exact")
          : .describe(rule.owner, shows: rule.path)
      ])
  }
}
