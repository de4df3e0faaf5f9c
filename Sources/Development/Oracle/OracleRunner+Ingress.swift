import Cluster
import Files
import Resources
import Servers
import Tree

extension OracleRunner {
  /// Requests to an ingress controller: from an Ingress through its configuration to the Service that answers.
  static let ingressTables = [
    OracleTable("ingress_conformance") { oneCase, table in
      guard let feature = oneCase["feature"]?.string, var tree = table["ingresses"]?[feature] else {
        return "no Ingress in \(oneCase.json())"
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
      let requests = (oneCase["requests"]?.array ?? []).compactMap { $0.array?.last?.string }
      // Scenarios without a request of their own ask for anything that the Ingress speaks of.
      let host = ingress.spec.rules.first?.host ?? "any"
      let urls = requests.isEmpty ? ["http://\(host)/"] : requests
      var differences = Differences()
      for url in urls {
        let (status, service) = ask(url, text)
        if let wanted = oneCase["status"], !wanted.isNull {
          differences.expect("status", Value.int(Int64(status)), is: wanted)
        }
        differences.expect(
          "service", service.map { .string($0) } ?? Value.null, is: oneCase["service"] ?? .null)
      }
      return differences.summary(of: oneCase)
    }
  ]

  /// The status of a request, and the Service that it reached; a redirect to TLS is followed.
  private static func ask(_ url: String, _ configuration: String) -> (Int, String?) {
    let path = "/etc/nginx/nginx.conf"
    let files = ProgramFiles([
      path: configuration,
      "/etc/ingress-controller/ssl/default-fake-certificate.pem": FakeCertificate.text,
    ])
    guard let wanted = NginxURL(url),
      let nginx = try? NginxConfiguration(path, files: files)
    else { return (0, nil) }
    let request = HTTPRequest(
      "GET", wanted.path.isEmpty ? "/" : wanted.path,
      headers: HTTPHeaders([("Host", wanted.authority)]))
    let connection = NginxConnection(
      port: wanted.isSecure ? 443 : 80, isSecure: wanted.isSecure, serverName: wanted.host)
    var exchange = NginxExchange(request, on: connection, nginx)
    switch exchange.begin(files) {
    case .forward: return (200, exchange.backend)
    case .answer(let answer):
      if answer.status == 308, let place = answer.headers["Location"] {
        return ask(place, configuration)
      }
      return (answer.status, nil)
    }
  }
}
