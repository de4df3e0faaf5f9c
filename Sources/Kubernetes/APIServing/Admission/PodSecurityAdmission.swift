import ClusterAPI
import Messages
import Resources
import Store
import Tree

/// A level of the Pod Security Standards, as in the label `pod-security.kubernetes.io/enforce`.
enum PodSecurityLevel: String, Hashable, Sendable { case privileged, baseline, restricted }

/// Rejects or warns about pods that violate the level in their namespace's labels
/// (`k8s.io/pod-security-admission`).
enum PodSecurityAdmission {
  private static let prefix = "pod-security.kubernetes.io/"

  /// A level and a version of the standards.
  struct Policy: Hashable, Sendable {
    let level: PodSecurityLevel
    let version: String
    var text: String { level.rawValue + ":" + version }
  }

  /// The policy that a namespace's labels set; `mode` is enforce, warn or audit.
  private static func policy(_ mode: String, _ labels: StringMap) -> Policy? {
    // Fast path: most namespaces have only the `kubernetes.io/metadata.name` label.
    guard labels.count > 1, let text = labels[prefix + mode],
      let level = PodSecurityLevel(rawValue: text), level != .privileged
    else { return nil }
    return Policy(level: level, version: labels[prefix + mode + "-version"] ?? "latest")
  }

  private static func labels(of namespace: String, _ store: Store) -> StringMap {
    store.get(Namespace.self, ObjectKey("", namespace))?.metadata.labels ?? [:]
  }

  static func admit(_ pod: Object<Pod>, _ store: Store) throws(Status) {
    guard let policy = policy("enforce", labels(of: pod.namespace, store)) else { return }
    let found = PodSecurityChecks(pod.spec).violations(of: policy.level)
    if found.isEmpty { return }
    let changes: [String] = found.map {
      $0.requirement.map { "set " + $0 } ?? "change " + $0.detail
    }
    let checks: String = found.map(\.reason).joined(separator: ", ")
    let reason = Reason(
      .command, .denied(.field("securityContext")),
      Text(
        "Namespace \(pod.namespace) enforces the Pod Security level \(policy.level), which the pod violates: \(checks)",
        "命名空间 \(pod.namespace) 强制执行 Pod 安全级别 \(policy.level)，而该 Pod 违反了：\(checks)"),
      fix: Text(
        "In the pod, " + changes.joined(separator: "; "),
        "修改 Pod：" + found.map(\.detail).joined(separator: "；")
      ),
      evidence: [
        Evidence("kubectl describe namespace " + pod.namespace, shows: "enforce=\(policy.level)")
      ])
    throw .forbidden(
      Pod.resource, pod.name, "violates PodSecurity \(goQuoted(policy.text)): " + list(found)
    ).because(reason)
  }

  private static func list(_ violations: [PodSecurityViolation]) -> String {
    violations.map { "\($0.reason) (\($0.detail))" }.joined(separator: ", ")
  }

  /// The warnings for a pod, or a workload's pods, that would violate the namespace's `warn` policy.
  static func warnings(for record: any Record, _ store: Store) -> [String] {
    let labels = labels(of: record.namespace, store)
    // Without a label of its own, `warn` follows `enforce` (`PolicyToEvaluate`).
    guard labels.count > 1,
      let policy = policy(labels[prefix + "warn"] == nil ? "enforce" : "warn", labels)
    else { return [] }
    let template: PodSpec? =
      switch record {
      case let pod as Object<Pod>: pod.spec
      case let item as Object<Deployment>: item.spec.template.spec
      case let item as Object<ReplicaSet>: item.spec.template.spec
      case let item as Object<DaemonSet>: item.spec.template.spec
      case let item as Object<StatefulSet>: item.spec.template.spec
      case let item as Object<Job>: item.spec.template.spec
      case let item as Object<CronJob>: item.spec.jobTemplate.spec.template.spec
      default: nil
      }
    guard let template else { return [] }
    let found = PodSecurityChecks(template).violations(of: policy.level)
    return found.isEmpty
      ? [] : ["would violate PodSecurity \(goQuoted(policy.text)): " + list(found)]
  }

  /// Warnings about the existing pods that violate a namespace's new `enforce` level, grouped by
  /// their violations.
  static func warnings(
    for namespace: Object<Namespace>, before: Object<Namespace>?, _ store: Store
  ) -> [String] {
    guard let policy = policy("enforce", namespace.metadata.labels),
      policy != before.flatMap({ self.policy("enforce", $0.metadata.labels) })
    else { return [] }
    var found: [(reasons: String, pod: String, others: Int)] = []
    for case let pod as Object<Pod> in store.tables[Catalog.pods].sorted(namespace: namespace.name)
    {
      let violations = PodSecurityChecks(pod.spec).violations(of: policy.level)
      if violations.isEmpty { continue }
      let reasons = violations.map(\.reason).joined(separator: ", ")
      if let index = found.firstIndex(where: { $0.reasons == reasons }) {
        found[index].others += 1
      } else {
        found.append((reasons, pod.name, 0))
      }
    }
    if found.isEmpty { return [] }
    let title =
      "existing pods in namespace \(goQuoted(namespace.name)) violate the new PodSecurity enforce level \(goQuoted(policy.text))"
    return [title]
      + found.map { reasons, pod, others in
        let plural = others == 1 ? "" : "s"
        let more = others == 0 ? "" : " (and \(others) other pod\(plural))"
        return "\(pod)\(more): \(reasons)"
      }
  }

  /// Rejects Pod Security labels that have an unknown level or a malformed version.
  static func validate(_ namespace: Object<Namespace>) throws(Status) {
    var errors = FieldErrors()
    for mode in ["enforce", "warn", "audit"] {
      let label = prefix + mode
      if let text = namespace.metadata.labels[label], PodSecurityLevel(rawValue: text) == nil {
        errors.invalid(
          "metadata.labels[\(label)]", string: text,
          "must be one of privileged, baseline, restricted")
      }
      if let text = namespace.metadata.labels[label + "-version"], text != "latest",
        !text.hasPrefix("v1.") || Int(text.dropFirst(3)) == nil
      {
        errors.invalid(
          "metadata.labels[\(label)-version]", string: text,
          "must be \"latest\" or \"v1.x\"")
      }
    }
    if !errors.entries.isEmpty {
      throw .invalid(Namespace.resource, namespace.name, errors)
    }
  }
}
