import Cluster
import Messages
import Resources
import Tree

// What an old pod template left behind is not a cause. The workload answers for its current template instead.
extension Investigation {
  /// The reason that replaces the faults of a pod, a ReplicaSet or a Job; nil if they still count.
  func supersession(of record: any Record, despite reasons: [Reason]) -> Reason? {
    guard reasons.contains(where: { $0.severity == .fault || !$0.causes.isEmpty }),
      record.metadata.controller != nil, !record.isBeingDeleted
    else { return nil }
    let parent: any Record = owner(of: record)
    let top: any Record = owner(of: parent)
    guard top.metadata.generation > 1, let (old, template) = holds(of: top).superseded,
      old.contains(where: { $0.uid == record.uid || $0.uid == parent.uid })
    else { return nil }
    // Its pods decide whether their faults outlive the template.
    if !(record is Object<Pod>), reasons.allSatisfy({ $0.isSymptom && !$0.blockers.isEmpty }) {
      return nil
    }
    if top is Object<CronJob> {
      // Until the next run, no pod shows whether the new template has the fault too.
      if template.keeps(reasons) { return nil }
      return Reason(
        .init(record), .symptom,
        Text(
          "\(record.title) failed with an earlier template of \(top.title); later runs use the new one",
          "\(record.title) 失败时使用的是 \(top.title) 以前的模板；之后的运行会使用新模板"), severity: .waiting,
        evidence: [.kubectl("get jobs", in: top.namespace, shows: top.name)])
    }
    return Reason(
      .init(record), .symptom,
      Text(
        "\(record.title) has an old template of \(top.title), and is replaced as the rollout proceeds",
        "\(record.title) 使用的是 \(top.title) 的旧模板，会随滚动更新被替换"), severity: .waiting
    ).blocked(by: .init(top))
  }

  /// A failed run never changes, so a wrong command is also shown in the CronJob, where it is repaired.
  func citingCronJob(_ reasons: [Reason], of pod: Object<Pod>) -> [Reason] {
    guard pod.metadata.controller?.kind == "Job", pod.spec.containers.count == 1,
      let cron = owner(of: owner(of: pod)) as? Object<CronJob>,
      let line = cron.spec.jobTemplate.spec.template.spec.containers.flatMap({
        $0.command + $0.args
      }).max(by: { $0.count < $1.count })
    else { return reasons }
    let evidence = Evidence.describe(cron, shows: String(line.prefix { !$0.isNewline }))
    return reasons.map { $0.citing(evidence, for: [.command, .field("command"), .field("args")]) }
  }

  func unlessSuperseded(_ reasons: [Reason], at place: Place) -> [Reason] {
    guard !reasons.isEmpty, let pod = world.container(at: place)?.pod else { return reasons }
    return supersession(of: pod, despite: reasons).map { [$0] } ?? reasons
  }
}

extension PodTemplate {
  /// True if it still names the image or the missing object behind each of these faults.
  func keeps(_ reasons: [Reason]) -> Bool {
    reasons.filter { $0.severity > .remark }.allSatisfy { reason in
      guard reason.causes.isEmpty else { return keeps(reason.causes) }
      switch reason.rule {
      case .missing(.object(_, let name), _): return spec.tree.refers(to: name)
      case .missing(.image(let name), let field) where field != .field("imagePullPolicy"):
        return spec.rest["imagePullSecrets"] == nil
          && (spec.initContainers + spec.containers).contains { $0.image == name }
      default: return false
      }
    }
  }
}

extension Value {
  /// True if a reference has this name. The `name` of a list's item, such as a volume, is not one.
  fileprivate func refers(to name: String, isItem: Bool = false) -> Bool {
    if self["optional"]?.bool == true { return false }
    if let array { return array.contains { $0.refers(to: name, isItem: true) } }
    return object?.names.contains {
      !(isItem && $0 == "name") && self[$0]?.refers(to: name) == true
    } ?? (string == name)
  }
}
