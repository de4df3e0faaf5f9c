import Cluster
import Files
import Resources
import Servers
import Tree

extension OracleRunner {
  /// Checks the whole path from an Ingress, through the generated nginx configuration, to the
  /// Service that answers a request.
  static let ingressTables = [
    OracleTable("ingress_conformance") { testCase, table in
      guard let feature = testCase["feature"]?.string, var tree = table["ingresses"]?[feature]
      else {
        return "no Ingress in \(testCase.json())"
      }
      // An Ingress may be given by its spec alone.
      if tree["spec"] == nil { tree = ["metadata": ["name": "given"], "spec": tree] }
      guard let ingress = object(tree, Ingress.self) else { return "unreadable: \(tree.json())" }
      let isOurs =
        ingress.spec.ingressClassName == nil
        || IngressConfiguration.selects(ingress, classes: ["nginx"])
      let text = IngressConfiguration(isOurs ? [ingress] : []) { service, _ in
        IngressConfiguration.Backend(name: service.name, addresses: ["10.244.0.9:8080"])
      }.text
      let requests = (testCase["requests"]?.array ?? []).compactMap { $0.array?.last?.string }
      // A case without its own requests uses the Ingress's first host.
      let host = ingress.spec.rules.first?.host ?? "any"
      let urls = requests.isEmpty ? ["http://\(host)/"] : requests
      var differences = Differences()
      for url in urls {
        let (status, service) = send(url, text)
        if let expected = testCase["status"], !expected.isNull {
          differences.expect("status", Value.int(Int64(status)), is: expected)
        }
        differences.expect(
          "service", service.map { .string($0) } ?? Value.null, is: testCase["service"] ?? .null)
      }
      return differences.summary(of: testCase)
    }
  ]

  /// Sends a request to an nginx configuration, following a redirect to HTTPS. Returns the status
  /// and the Service that the request reached.
  private static func send(_ url: String, _ configuration: String) -> (Int, String?) {
    let path = "/etc/nginx/nginx.conf"
    let files = ProgramFiles([
      path: configuration,
      "/etc/ingress-controller/ssl/default-fake-certificate.pem": FakeCertificate.text,
    ])
    guard let target = NginxURL(url),
      let nginx = try? NginxConfiguration(path, files: files)
    else { return (0, nil) }
    let request = HTTPRequest(
      "GET", target.path.isEmpty ? "/" : target.path,
      headers: HTTPHeaders([("Host", target.authority)]))
    let connection = NginxConnection(
      port: target.isSecure ? 443 : 80, isSecure: target.isSecure, serverName: target.host)
    var exchange = NginxExchange(request, on: connection, nginx)
    switch exchange.begin(files) {
    case .forward: return (200, exchange.backend)
    case .answer(let answer):
      if answer.status == 308, let location = answer.headers["Location"] {
        return send(location, configuration)
      }
      return (answer.status, nil)
    }
  }
}
