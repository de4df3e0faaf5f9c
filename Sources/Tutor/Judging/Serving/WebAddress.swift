/// An HTTP URL as a learner types it, with or without its scheme.
package struct WebAddress: Sendable {
  let scheme: String
  let host: String
  let statedPort: Int?
  let path: String

  package init?(_ text: String) {
    let syntax = #/(?:(https?)://)?([A-Za-z0-9][A-Za-z0-9.-]*)(?::([0-9]{1,5}))?([/?][!-_a-~]*)?/#
    guard let match = text.wholeMatch(of: syntax) else { return nil }
    scheme = String(match.1 ?? "http")
    host = match.2.lowercased()
    statedPort = match.3.flatMap { Int($0) }
    path = String(match.4 ?? "")
  }

  init(host: String, port: Int, path: String = "") {
    scheme = port == 443 ? "https" : "http"
    self.host = host
    statedPort = [80, 443].contains(port) ? nil : port
    self.path = path
  }

  var port: Int { statedPort ?? (scheme == "https" ? 443 : 80) }

  package var text: String { "\(scheme)://\(host)" + (statedPort.map { ":\($0)" } ?? "") + path }
}
