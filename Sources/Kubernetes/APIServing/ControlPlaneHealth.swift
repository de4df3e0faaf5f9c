import ClusterAPI
import Resources
import Simulation
import Tree

/// The health of the other control plane components, from which the API server computes
/// ComponentStatus objects on request (pkg/registry/core/componentstatus).
package struct ControlPlaneHealth: Sendable {
  /// The components and their health check ports, in the order in which they are checked.
  private static let parts: [(name: String, component: Component, port: Int)] = [
    ("scheduler", .scheduler, 10259), ("controller-manager", .controllerManager, 10257),
  ]
  static let store = "etcd-0"
  /// Stopped components: their port refuses connections.
  private var stopped: [Component] = []
  /// Hung components: their port accepts connections but never responds.
  private var hung: [Component] = []
  /// True when the store responds.
  package var hasStore = true

  package mutating func set(_ component: Component, listens: Bool) {
    stopped.removeAll { $0 == component }
    if !listens { stopped.append(component) }
    hung.removeAll { $0 == component }
  }

  package mutating func set(_ component: Component, isHung: Bool) {
    hung.removeAll { $0 == component }
    if isHung { hung.append(component) }
  }

  /// The duration of a component's health check in microseconds; of all checks when no name is given.
  package func checkDuration(with name: String) -> Int64 {
    if !hasStore, name.isEmpty || name == Self.store { return 20_000_000 }
    let waits = Self.parts.contains { hung.contains($0.component) && [$0.name, ""].contains(name) }
    return waits ? 10_000_000 : 0
  }

  /// The ComponentStatus objects.
  var records: [any Record] {
    Self.parts.map { part in
      if stopped.contains(part.component) {
        let reason = "dial tcp 127.0.0.1:\(part.port): connect: connection refused"
        return record(part.name, message: probeError(at: part.port, reason))
      }
      return hung.contains(part.component)
        ? record(part.name, message: probeError(at: part.port, "net/http: TLS handshake timeout"))
        : record(part.name)
    } + [hasStore ? record(Self.store) : record(Self.store, error: "context deadline exceeded")]
  }

  private func probeError(at port: Int, _ reason: String) -> String {
    "Get \"https://127.0.0.1:\(port)/healthz\": \(reason)"
  }

  private func record(_ name: String, message: String? = nil, error: String = "") -> any Record {
    let isHealthy = message == nil && error.isEmpty
    var status = ComponentStatus()
    var condition: Value = [
      "type": "Healthy", "status": .string(isHealthy ? "True" : "False"),
      "message": .string(message ?? (isHealthy ? "ok" : "")),
    ]
    if !error.isEmpty { condition["error"] = .string(error) }
    status.conditions = [condition]
    return Object(Metadata(name: name), status)
  }
}
