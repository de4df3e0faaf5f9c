import Getopt
import Tree

/// The metrics-server process. It becomes ready once it has scraped enough samples from the
/// kubelets.
package struct MetricsServer: HTTPHandler {
  /// True if it accepts the kubelets' self-signed certificates (`--kubelet-insecure-tls`).
  package let trustsAnyKubelet: Bool
  /// The number of consecutive scrapes that returned metrics.
  package private(set) var successfulScrapes = 0

  package static var isStateful: Bool { true }
  package func opensFiles(at seconds: Int64) -> Bool { false }
  package static var servesCluster: Bool { true }
  package var memory: Int64 { 18 << 20 }

  package init(_ host: inout ServerHost) throws(ServerHalt) {
    let options = LongOptions(host.arguments, flags: ["kubelet-insecure-tls"])
    trustsAnyKubelet = options["kubelet-insecure-tls"].map { $0 != "false" } ?? false
    let port = options["secure-port"].flatMap { UInt16($0) } ?? 443
    // Only root may open ports below 1024.
    guard port > 1023 || host.user == 0 else {
      host.print(
        "Error: failed to create listener: listen tcp 0.0.0.0:\(port): bind: permission denied",
        isError: true)
      host.failure = .rejected(flag: "--secure-port", "only root may bind port \(port)")
      throw .exit(1)
    }
    try host.open(
      port,
      "Error: failed to create listener: listen tcp 0.0.0.0:\(port): bind: address already in use")
    let folder = options["cert-dir"] ?? "apiserver.local.config/certificates"
    host.print(
      Self.line(
        "I", "serving.go:380",
        "Generated self-signed cert (\(folder)/apiserver.crt, \(folder)/apiserver.key)", host.time),
      isError: true)
    host.print(
      Self.line("I", "secure_serving.go:211", "Serving securely on [::]:\(port)", host.time),
      isError: true)
  }

  /// Formats a log line as klog does. `caller` is a source location such as `server.go:191`.
  package static func line(
    _ level: String, _ caller: String, _ text: String, _ time: Timestamp
  ) -> String {
    "\(level)\(time.klogText)       1 \(caller)] \(text)"
  }

  /// Records a scrape of all kubelets, successful or not.
  package mutating func recordScrape(hasFound: Bool) {
    successfulScrapes = hasFound ? successfulScrapes + 1 : 0
  }

  /// CPU usage is the difference of two samples, so there is none before the second scrape.
  private var hasMetrics: Bool { successfulScrapes > 1 }

  package func passes(_ probe: HealthProbe, at seconds: Int64) -> Bool {
    probe.path == "/livez" || probe.path == "/readyz" && hasMetrics
  }

  package mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    switch request.path {
    case "/livez", "/healthz": return HTTPResponse(200, "ok")
    case "/readyz":
      if hasMetrics { return HTTPResponse(200, "ok") }
      host.print(
        Self.line(
          "I", "server.go:191",
          "\"Failed probe\" probe=\"metric-storage-ready\" err=\"no metrics to serve\"", host.time),
        isError: true)
      return HTTPResponse(
        500, "[-]metric-storage-ready failed: reason withheld\nreadyz check failed\n")
    default:
      return HTTPResponse(
        403, "forbidden: User \"system:anonymous\" cannot get path \"\(request.path)\"\n")
    }
  }
}
