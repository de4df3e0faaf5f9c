import Simulation

/// A request for `/livez`, `/readyz` or `/healthz`, or for a single check below one of them
/// (`k8s.io/apiserver/pkg/server/healthz`).
package struct HealthPath {
  private let endpoint: String
  /// The name of a single check, or empty for all checks.
  private let check: String
  private let excluded: [String]
  private let isVerbose: Bool

  package init?(_ path: String) {
    if path.isEmpty { return nil }
    let halves = path.split(separator: "?", maxSplits: 1).map(String.init)
    let parts = (halves.first ?? "").split(separator: "/", maxSplits: 1).map(String.init)
    guard let first = parts.first, ["livez", "readyz", "healthz"].contains(first) else {
      return nil
    }
    endpoint = first
    check = parts.count > 1 ? parts[1] : ""
    let options = halves.count > 1 ? halves[1].split(separator: "&").map(String.init) : []
    excluded = options.filter { $0.hasPrefix("exclude=") }.map { String($0.dropFirst(8)) }
    isVerbose = options.contains { $0 == "verbose" || $0.hasPrefix("verbose=") }
    if !check.isEmpty, !checks.contains(check) { return nil }
  }

  private static let hooks = [
    "start-apiserver-admission-initializer", "generic-apiserver-start-informers",
    "priority-and-fairness-config-consumer", "priority-and-fairness-filter",
    "storage-object-count-tracker-hook", "start-apiextensions-informers",
    "start-apiextensions-controllers", "crd-informer-synced", "start-system-namespaces-controller",
    "start-cluster-authentication-info-controller",
    "start-kube-apiserver-identity-lease-controller",
    "start-kube-apiserver-identity-lease-garbage-collector",
    "start-legacy-token-tracking-controller", "start-service-ip-repair-controllers",
    "rbac/bootstrap-roles", "scheduling/bootstrap-system-priority-classes",
    "priority-and-fairness-config-producer", "bootstrap-controller",
    "aggregator-reload-proxy-client-cert", "start-kube-aggregator-informers",
    "apiservice-status-local-available-controller",
    "apiservice-status-remote-available-controller", "apiservice-registration-controller",
    "apiservice-discovery-controller", "kube-apiserver-autoregistration",
  ].map { "poststarthook/" + $0 }
  private static let lastHooks = [
    "autoregister-completion", "poststarthook/apiservice-openapi-controller",
    "poststarthook/apiservice-openapiv3-controller",
  ]

  static func checks(of endpoint: String) -> [String] {
    let isReadiness = endpoint == "readyz"
    return ["ping", "log", "etcd"] + (isReadiness ? ["etcd-readiness", "informer-sync"] : [])
      + hooks + lastHooks + (isReadiness ? ["shutdown"] : [])
  }

  private var checks: [String] { Self.checks(of: endpoint) }

  /// The requested checks that contact etcd. Each has a timeout of two seconds.
  private var storeChecks: [String] {
    let requested = check.isEmpty ? checks.filter { !excluded.contains($0) } : [check]
    return requested.filter { $0 == "etcd" || $0 == "etcd-readiness" }
  }

  /// The time in microseconds until the checks of an unresponsive store have timed out.
  package var storeTimeout: Int64 { Int64(storeChecks.count) * 2_000_000 }

  /// The response text, and whether all checks passed.
  func answer(hasStore: Bool) -> (text: String, isHealthy: Bool) {
    let failed = hasStore ? [] : storeChecks
    if !check.isEmpty {
      return failed.isEmpty
        ? ("ok", true)
        : ("internal server error: error getting data from etcd: context deadline exceeded", false)
    }
    if failed.isEmpty, !isVerbose { return ("ok", true) }
    var text = ""
    for check in checks {
      if failed.contains(check) {
        text += "[-]\(check) failed: reason withheld\n"
      } else if excluded.contains(check) {
        text += "[+]\(check) excluded: ok\n"
      } else {
        text += "[+]\(check) ok\n"
      }
    }
    for name in excluded where !checks.contains(name) {
      text += "warn: some health checks cannot be excluded: no matches for \"\(name)\"\n"
    }
    return (text + "\(endpoint) check \(failed.isEmpty ? "passed\n" : "failed")", failed.isEmpty)
  }
}
