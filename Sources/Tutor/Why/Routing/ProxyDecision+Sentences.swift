import Cluster
import Messages
import Servers

// Describes what nginx did, for both hand-written and generated configurations. An `action` is a
// sentence without its subject, which the caller adds.
extension ProxyDecision {
  /// - Parameter setting: the directive or annotation that the learner would change.
  func effect(of line: ConfigurationLine, setting: String) -> (action: Text, fix: Text) {
    switch line.name {
    case "client_max_body_size":
      let limit: String = line.arguments.first ?? ""
      return (
        Text("limits a request's body to \(limit)", "把请求体限制为 \(limit)"),
        Text("Raise \(setting)", "调大 \(setting)")
      )
    case "deny":
      return (
        Text("refuses \(path) to the source address \(client)", "拒绝源地址 \(client) 访问 \(path)"),
        Text(
          "Change \(setting) to allow that address, which NAT or a proxy may have replaced",
          "修改 \(setting) 以放行该地址；注意 NAT 或代理可能替换了源地址")
      )
    case "auth_basic":
      let sent: Text =
        headers["Authorization"] == nil
        ? Text("the request had none", "请求没有提供")
        : Text("the user or password was wrong", "用户名或密码不正确")
      return (
        Text(
          "requires a password for \(path), and \(sent.english)", "要求凭密码访问 \(path)，而\(sent.chinese)"
        ),
        Text(
          "Send a user from its password file, as with curl -u USER:PASSWORD",
          "使用密码文件中的用户，例如 curl -u 用户:密码")
      )
    default:
      return (
        Text("is configured to answer \(path) with \(status)", "按配置对 \(path) 返回 \(status)"),
        Text("Request another host or path, or change \(setting)", "请求其他主机名或路径，或修改 \(setting)")
      )
    }
  }

  /// Nil unless the backend answered 404 to a path that has a prefix or was rewritten.
  func unknownPath(under prefix: Substring, setting: String) -> (action: Text, fix: Text)? {
    guard status == 404, ownStatus == nil, let sent = forwarded?.request.path,
      prefix.count > 1 || sent != path
    else { return nil }
    let hint: Text =
      setting == "proxy_pass"
      ? Text(
        "; a path in its URL, even a trailing /, replaces the location's prefix",
        "；URL 中只要带有路径（哪怕只是末尾的 /），就会替换 location 的前缀") : .none
    let how: Text =
      sent == path
      ? Text("without stripping its prefix", "时保留了前缀") : Text("as " + sent, "时把它改成了 " + sent)
    return (
      Text(
        "passes \(path) on \(how.english), and the backend answers 404",
        "转发 \(path) \(how.chinese)，后端返回 404"),
      Text(
        "Map it to a path that the backend has, with \(setting)\(hint.english)",
        "用 \(setting) 把它映射到后端存在的路径\(hint.chinese)")
    )
  }

  func plainHTTP(to title: String, _ subject: Reason.Subject, _ evidence: [Evidence]) -> Reason {
    Reason(
      subject,
      .mismatch(.directive("listen", file: server?.file ?? ""), wanted: "https", found: "http"),
      Text("\(title) expects TLS there, but got plain HTTP", "\(title) 要求 TLS，但收到明文 HTTP"),
      fix: Text("Use https:// (Ingress: backend-protocol)", "改用 HTTPS（Ingress：backend-protocol）"),
      evidence: evidence)
  }
}

extension ConfigurationLine {
  var setting: Setting { .directive(name, file: file) }
  var citation: String { "`\(text.prefix(60))` (\(file):\(line))" }
}
