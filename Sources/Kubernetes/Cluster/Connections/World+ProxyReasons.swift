import Messages
import Resources
import Servers

// Why the API server's proxy to a pod or a Service fails.
extension World {
  /// Nil unless the request was for the proxy, and its target explains a failure.
  package func apiProxyReason(of request: SentRequest) -> Reason? {
    guard case .request(let httpRequest, _) = HTTPRequest.read(request.apiRequest) else {
      return nil
    }
    let path = ResourcePath(httpRequest.target)
    guard let (kind, key) = path.proxiedObject, let record = api.store.get(kind, key) else {
      return nil
    }
    return reason(proxyingTo: record, path.proxyTarget)
  }

  func reason(proxyingTo record: any Record, _ target: ProxyTarget) -> Reason? {
    if let pod = record as? Object<Pod> {
      return reason(proxyingTo: pod, port: target.port, isSecure: target.isSecure)
    }
    guard let service = record as? Object<Service>, let first = service.spec.ports.first else {
      return nil
    }
    if let port = service.spec.ports.first(where: { [$0.name, "\($0.port)"].contains(target.port) })
    {
      return reason(of: service, port, hasFailed: true)
    }
    let ports: String = service.spec.ports.map {
      "\($0.port)" + ($0.name.isEmpty ? "" : " (\($0.name))")
    }.brief
    let requestedPort: Text =
      target.port.isEmpty
      ? Text("an unnamed port", "未命名的端口") : Text("port " + target.port, "端口 " + target.port)
    let url: String = "services/\(service.name):\(first.port)/proxy/"
    return Reason(
      .command, .mismatch(.command, wanted: target.port, found: ports),
      Text(
        "The proxy URL asks for \(requestedPort.english), but \(service.title) has only \(ports)",
        "代理 URL 请求的是\(requestedPort.chinese)，但 \(service.title) 只有端口 \(ports)"),
      fix: Text("Name the port in the URL: " + url, "在 URL 中写明端口：" + url),
      evidence: [.describe(service, shows: "\(first.port)/\(first.protocol)")])
  }

  private func reason(proxyingTo pod: Object<Pod>, port: String, isSecure: Bool) -> Reason? {
    let open: [UInt16] = listeningPorts(of: pod)
    guard let first = open.first else {
      return Reason(
        .command, .symptom, Text("Nothing listens in \(pod.title)", "\(pod.title) 中没有程序在监听")
      ).blocked(by: .init(pod))
    }
    let declared: Int32? = pod.spec.containers.flatMap(\.ports).first?.containerPort
    let defaultPort: Int32 = isSecure ? 443 : 80
    let used: String = port.isEmpty ? "\(declared ?? defaultPort)" : port
    if let number = UInt16(used), servers(of: pod).contains(where: { $0.serves(number) }) {
      return nil
    }
    let source: Text
    if !port.isEmpty {
      source = Text("as the URL says", "由 URL 指定")
    } else if declared == nil {
      source = Text(
        "the default when neither the URL nor a containerPort names one",
        "URL 和 containerPort 都未指定端口时的默认值")
    } else {
      source = Text("the first containerPort", "第一个 containerPort")
    }
    let url: String = "pods/\(pod.name):\(first)/proxy/"
    return Reason(
      .command, .mismatch(.command, wanted: used, found: "\(first)"),
      Text(
        "The API server's proxy connects to port \(used), \(source.english), but \(pod.title) listens on \(first)",
        "API server 的代理连接的是端口 \(used)（\(source.chinese)），但 \(pod.title) 监听的是 \(first)"),
      fix: Text("Put the port number in the URL: " + url, "在 URL 中写明端口号：" + url),
      evidence: listenerEvidence(of: pod))
  }
}
