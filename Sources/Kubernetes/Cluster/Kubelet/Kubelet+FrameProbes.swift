import Resources
import Simulation

/// A check over the network.
struct NetworkCheck: Hashable, Sendable {
  let address: String
  /// Nil where the container has no port of the name.
  let port: Int32?
  /// Nil for one that only connects.
  let path: String?
  var isSecure = false
  var seconds: Int32 = 1

  /// The words with which Go's HTTP client begins an error.
  var failurePrefix: String {
    "Get \"\(isSecure ? "https" : "http")://\(address):\(port ?? 0)\(path ?? "")\": "
  }
}

extension Kubelet {
  /// The network check of a probe that is due now; nil when none is due or the probe does not use the network.
  func networkCheck(
    _ uid: String, _ name: String, _ kind: ProbeKind, at now: Instant
  ) -> NetworkCheck? {
    guard let worker = workers[uid], let container = worker[container: name], container.isRunning,
      container.probes[kind].due == now,
      let spec = worker.pod.spec.containers.first(where: { $0.name == name }),
      let probe = self.probe(kind, of: spec)
    else { return nil }
    if kind != .startup, spec.startupProbe != nil, !container.hasStarted { return nil }
    if kind == .startup, container.hasStarted { return nil }
    return networkCheck(probe, spec, worker.address)
  }

  /// The network check that a probe or a hook makes.
  func networkCheck(_ probe: Probe, _ spec: Container, _ address: String) -> NetworkCheck? {
    let seconds = max(1, probe.timeoutSeconds)
    if let get = probe.httpGet {
      let host = get.host == "localhost" ? "127.0.0.1" : get.host
      return NetworkCheck(
        address: host.isEmpty ? address : host, port: number(get.port, spec),
        path: get.path, isSecure: get.scheme == "HTTPS", seconds: seconds)
    }
    return probe.tcpSocket.map {
      NetworkCheck(address: address, port: number($0.port, spec), path: nil, seconds: seconds)
    }
  }
}
