import CourseFormat
import Messages
import Timeline

/// A requirement of every task in content with `guards: true`.
package enum SharedGuard: String, CaseIterable, Sendable {
  case replacement, permissions, health

  package var requirement: Text {
    switch self {
    case .replacement: Text("The result survives the replacement of pods.", "Pod 被替换后，结果依然成立。")
    case .permissions:
      Text("Nobody gains permissions that the task did not ask for.", "没有授予任务未要求的权限。")
    case .health:
      Text("Other objects still exist and work.", "与任务无关的对象依然存在，并且正常工作。")
    }
  }

  /// Why it matters on a real cluster.
  package var rationale: Text {
    switch self {
    case .replacement:
      Text(
        "A rollout, a drain or a node failure recreates pods from their template, without the changes made to the old ones.",
        "滚动更新、节点排空或节点故障都会按模板重建 Pod，对旧 Pod 做的改动不会保留。")
    case .permissions:
      Text(
        "An attacker who takes over an account or a container gets all of its permissions, including the unneeded ones.",
        "账号或容器一旦被攻破，攻击者就能使用其全部权限，包括本来用不到的权限。")
    case .health:
      Text(
        "On a real system, other users depend on it, so this change would cause an outage.",
        "在真实环境中还有其他用户依赖这些对象，这样的改动会造成故障。")
    }
  }
}

/// A way in which `kubestep check` alters a task's solution, to test that the goals accept harmless
/// changes and reject wrong ones. A task's `waive` field refers to these names.
package enum VariationKind: String, CaseIterable, Sendable {
  case directory, namespace, restart, look, wait
  case testPod = "test-pod"
  case nothing, drop, widen, delete
  case livePods = "live-pods"
}

/// The shared guards and the variations that apply to one task.
package struct TaskPolicy: Sendable {
  package let isGuarded: Bool
  /// True if the health guard also protects each `GuardedSetting`.
  package var guardsSettings: Bool = false
  /// The keys of `waive`.
  private var waivers: [String] = []

  /// All guards, without a waiver.
  package static let guarded = TaskPolicy()

  private init() { isGuarded = true }

  /// - Parameter entries: the YAML of the task and of its faults, any of which may have `waive`.
  package init(_ entries: [Entry], isGuarded: Bool) throws(LessonProblem) {
    self.isGuarded = isGuarded
    let guards: [String] = SharedGuard.allCases.map(\.rawValue)
    let variations: [String] = VariationKind.allCases.map(\.rawValue)
    for field in entries.compactMap({ $0["waive"] }) {
      if field.value.object == nil { try field.report("expected a mapping of names to reasons") }
      for (name, reason) in field.members {
        if !guards.contains(name), !variations.contains(String(name.prefix { $0 != " " })) {
          try reason.report("expected one of " + (variations + guards).joined(separator: ", "))
        } else if reason.value.string?.trimmed.isEmpty != false {
          try reason.report("a waiver needs a reason")
        }
        waivers.append(name)
      }
    }
  }

  func enforces(_ shared: SharedGuard) -> Bool { isGuarded && !waivers.contains(shared.rawValue) }

  /// - Parameter target: the command or object that the variation is about.
  package func waives(_ kind: VariationKind, target: String) -> Bool {
    waivers.contains { $0 == kind.rawValue || "\(kind.rawValue) \(target)".isLike($0) }
  }
}
