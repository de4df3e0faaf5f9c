import Getopt
import Servers
import Tree
import Wire

/// The health and metrics listeners of a kube-proxy container.
struct ProxyProgram: HTTPHandler {
  func opensFiles(at seconds: Int64) -> Bool { false }

  private var metricsPort: UInt16 = 0

  init(_ host: inout ServerHost) throws(ServerHalt) { try self.init(&host, configuration: nil) }

  /// - Parameter configuration: The `--config` file, which replaces the flags.
  init(_ host: inout ServerHost, configuration: Value?) throws(ServerHalt) {
    let options = LongOptions(host.arguments)
    func open(_ name: String, default standard: SocketAddress) throws(ServerHalt) -> UInt16 {
      let text: String =
        configuration.map { $0[name + "BindAddress"]?.string ?? "" } ?? options[
          name + "-bind-address"] ?? ""
      guard
        let local = text.isEmpty
          ? standard : SocketAddress(parsing: text, defaultPort: standard.port)
      else {
        let field: String = name.prefix(1).uppercased() + name.dropFirst() + "BindAddress"
        host.print(
          "failed validate: KubeProxyConfiguration.\(field): Invalid value: \(goQuoted(text)): must be IP:port",
          isError: true)
        throw .exit(1)
      }
      // Without bindAddressHardFail, kube-proxy keeps running.
      if let error = host.bind(local) {
        host.print("\(name) server failed: \(error)", isError: true)
      }
      return local.port
    }
    metricsPort = try open("metrics", default: UnitPort.proxyMetrics.local)
    _ = try open("healthz", default: SocketAddress(.any, 10256))
  }

  mutating func answer(to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost)
    throws(ServerHalt) -> HTTPResponse
  {
    guard call.port == metricsPort else {
      guard ["/healthz", "/livez"].contains(request.path) else { return .goNotFound }
      // A healthy kube-proxy reports the current time as its last update.
      let time: String = goQuoted(
        String(host.time.microText.dropLast()).replacing("T", with: " ") + " +0000 UTC")
      return HTTPResponse(
        200, "{\"lastUpdated\": \(time),\"currentTime\": \(time)}", type: "application/json")
    }
    host.report(ComponentLimitations.endpoints[request.path])
    return ProxyServer.metricsPage(at: request.path[...])
  }
}
