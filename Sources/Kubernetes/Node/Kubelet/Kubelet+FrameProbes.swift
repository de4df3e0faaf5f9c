import Resources
import Simulation
import Tree

/// A network probe, or the request of an HTTP lifecycle hook.
package struct NetworkCheck: Hashable, Sendable {
  /// An address, or the name in the probe's `host`.
  package let host: String
  package let port: Int32
  /// The HTTP path. Nil for a TCP or gRPC check.
  package var path: String?
  /// Each as `Name: value`.
  package var headers: [String] = []
  package var isSecure = false
  package var isGRPC: Bool = false
  /// The timeout.
  package var seconds: Int32 = 1
  /// True if the probed container is the first one that the check would try for its port, which
  /// allows a fast path.
  var reachesOwnContainer: Bool = false

  package var address: String { host == "localhost" ? "127.0.0.1" : host }
  var origin: String { "\(isSecure ? "https" : "http")://\(host):\(port)" }

  /// The prefix of an error message from Go's HTTP client.
  var failurePrefix: String { path.map { "Get \"\(origin)\($0)\": " } ?? "" }
}

extension Kubelet {
  /// The network check of a probe that is due now; nil when none is due or the probe does not use the network.
  func networkCheck(
    _ uid: String, _ name: String, _ kind: ProbeKind, at now: Instant
  ) -> NetworkCheck? {
    guard let worker = workers[uid], let container = worker[container: name], container.isRunning,
      container.probes[kind].isDue(at: now),
      let spec = worker.pod.spec.container(name),
      let probe = spec.probe(kind)
    else { return nil }
    if kind != .startup, spec.startupProbe != nil, !container.hasStarted { return nil }
    if kind == .startup, container.hasStarted { return nil }
    guard var check = networkCheck(probe, spec, worker.address) else { return nil }
    // The kubelet's loopback interface is the pod's only if the pod uses the host's network.
    let isOwnAddress: Bool =
      check.address.hasPrefix("127.") ? worker.pod.spec.hostNetwork : check.host == worker.address
    check.reachesOwnContainer = isOwnAddress && worker.containers.first?.name == name
    return check
  }

  /// The network check that a probe or a hook makes; nil if it makes none, or names a port that the container lacks.
  func networkCheck(_ probe: Probe, _ spec: Container, _ address: String) -> NetworkCheck? {
    guard let probePort = probe.port, let port = spec.number(probePort) else { return nil }
    let host = probe.httpGet?.host ?? probe.tcpSocket?.host ?? ""
    var check = NetworkCheck(
      host: host.isEmpty ? address : host, port: port, isGRPC: !probe.grpc.isNull,
      seconds: max(1, probe.timeoutSeconds))
    if let get = probe.httpGet {
      check.path = get.path.hasPrefix("/") ? get.path : "/" + get.path
      check.isSecure = get.scheme == "HTTPS"
      check.headers = (get.rest["httpHeaders"]?.array ?? []).map {
        "\($0["name"]?.string ?? ""): \($0["value"]?.string ?? "")"
      }
    }
    return check
  }
}

extension Probe {
  /// Nil for a probe that runs a command.
  var port: IntOrString? {
    httpGet?.port ?? tcpSocket?.port ?? grpc["port"]?.int.map { .int(.init(clamping: $0)) }
  }
}
