import Getopt
import Messages
import Resources
import Tree

/// The Gateway API fields that the simulated NGINX Gateway Fabric ignores.
package enum GatewayLimitations {
  package static let tables: [LimitationTable] = [fields]

  private static let fields = LimitationTable(
    "Gateway API", prefix: Text("the Gateway API's ", "Gateway API 的 "),
    FlagTables.settings["Gateway API"].rows(
      instead: Text(
        "Here it has no effect. Matches, weights, redirects, rewrites, header changes and TLS termination do work.",
        "这里它不起作用。匹配规则、权重、重定向、重写、修改 HTTP 头和 TLS 终止都会生效。")))

  /// The table key for any NginxProxy field that is not in `proxyFields`.
  private static let otherProxyFields: String = "NginxProxy (other fields)"
  /// The NginxProxy fields that are simulated.
  private static let proxyFields: [String] = [
    "deployment.replicas", "deployment.container.image", "service.type", "service.nodePorts",
    "service.externalTrafficPolicy",
  ].map { "NginxProxy spec.kubernetes." + $0 }

  static func notes(for object: CustomObject) -> [Limitation] {
    let tree = object.tree
    guard let kind = tree["kind"]?.string, tree["apiVersion"]?.string?.hasPrefix("gateway.") == true
    else { return [] }
    return fields[kind].map { [$0] } ?? notes(in: tree["spec"] ?? .null, at: kind + " spec")
  }

  private static func notes(in value: Value, at path: String) -> [Limitation] {
    if let note = fields[path] ?? value.string.flatMap({ fields["\(path): \($0)"] }) {
      return [note]
    }
    if proxyFields.contains(path) { return [] }
    if path.hasPrefix("NginxProxy "), !proxyFields.contains(where: { $0.hasPrefix(path + ".") }) {
      return fields[otherProxyFields, shownAs: path].map { [$0] } ?? []
    }
    if let elements = value.array { return elements.flatMap { notes(in: $0, at: path) } }
    return (value.object ?? Fields()).flatMap { name, member in
      notes(in: member, at: path + "." + name)
    }
  }
}
