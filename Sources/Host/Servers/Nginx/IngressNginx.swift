import Files
import TLS
import Tree

/// The nginx in an ingress-nginx pod. Before each request, it loads the latest configuration that
/// the controller generated from the Ingresses.
package struct IngressNginx: Server {
  private static let path = "/etc/nginx/nginx.conf"
  private static let version = "1.27.1"
  private var text = ""
  private var nginx: Nginx?

  package static var isStateful: Bool { true }
  package var memory: Int64 { 90 << 20 }

  package init(_ host: inout ServerHost) throws(ServerHalt) {
    let line = String(repeating: "-", count: 79)
    host.print(
      "\(line)\nNGINX Ingress controller\n  Release:       \(host.release)\n  nginx version: nginx/\(Self.version)\n\n\(line)\n"
    )
    for word in host.arguments where word.hasPrefix("--") {
      host.report(NginxLimitations.controllerFlags[String(word.dropFirst(2).prefix { $0 != "=" })])
    }
    for port: UInt16 in [80, 443, 10254] {
      try host.open(port, "Port \(port) is already in use. Please check the flag --http-port")
    }
    host.print("\"Starting NGINX process\"", isError: true)
  }

  package mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer {
    reload(&host)
    // Port 10254 serves the health probes.
    if request.port == 10254 { return .bytes(HTTPResponse(200, "ok").bytes(), closes: true) }
    guard var running = nginx else { return .bytes([], closes: true) }
    let answer = try running.answer(request, &host)
    nginx = running
    return answer
  }

  package mutating func greet(
    _ hello: ClientHello, on port: UInt16, _ host: inout ServerHost
  ) -> TLSHandshakeReply {
    reload(&host)
    guard var server = nginx?.server(for: hello, on: port, at: host.address) else { return .open }
    // A renewed Secret keeps its file name and causes no reload, so read the certificate each time.
    try? server.loadIdentity(host.files)
    return server.greeting
  }

  /// Loads the configuration if it has changed, and logs the controller's new warnings in it.
  private mutating func reload(_ host: inout ServerHost) {
    let current = (try? host.read(Self.path)) ?? ""
    guard current != text || nginx == nil else { return }
    let oldComments = Self.comments(in: text)
    text = current
    for line in Self.comments(in: current) where !oldComments.contains(line) {
      guard let mark = line.firstRange(of: Self.warning) else { continue }
      host.print(Self.stamp(host.time) + String(line[mark.upperBound...]), isError: true)
    }
    do throws(NginxProblem) {
      nginx = Nginx(try NginxConfiguration(Self.path, files: host.files), Self.version)
      host.print("\"Backend successfully reloaded\"", isError: true)
    } catch {
      host.print("\"Unexpected failure reloading the backend\": \(error.line)", isError: true)
    }
  }

  private static func comments(in text: String) -> [Substring] {
    text[...].parts(between: "\n").filter { $0.utf8.contains(UInt8(ascii: "#")) }
  }

  /// The prefix of a configuration comment that the controller also logs as a warning.
  package static let warning = "# W: "

  /// `W0101 00:00:25.000000       7 controller.go:1413] `, as klog begins a warning.
  private static func stamp(_ time: Timestamp) -> String {
    let day = CivilTime(unixSeconds: time.seconds)
    func twoDigits(_ number: Int) -> String { number < 10 ? "0\(number)" : "\(number)" }
    return
      "W\(twoDigits(day.month))\(twoDigits(day.day)) \(twoDigits(day.hour)):\(twoDigits(day.minute)):"
      + "\(twoDigits(day.second)).000000       7 controller.go:1413] "
  }
}
