import Cluster
import Messages
import Resources
import Tree

// A fault in a pod from an outdated template is not a cause, because the controller will replace
// the pod. The investigation continues with the workload and its current template instead.
extension Investigation {
  /// Returns the reason that replaces the faults of a pod, ReplicaSet or Job from an outdated
  /// template, or nil if those faults still matter.
  func supersession(of record: any Record, despite reasons: [Reason]) -> Reason? {
    guard reasons.contains(where: { $0.severity == .fault || !$0.causes.isEmpty }),
      record.metadata.controller != nil, !record.isBeingDeleted
    else { return nil }
    let parent: any Record = owner(of: record)
    let top: any Record = owner(of: parent)
    guard top.metadata.generation > 1, let (old, template) = holds(of: top).superseded,
      old.contains(where: { $0.uid == record.uid || $0.uid == parent.uid })
    else { return nil }
    // If an owner only points to its pods, decide for each pod when the investigation reaches it.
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

  /// Adds the CronJob as evidence for a wrong command in one of its pods. A finished run cannot be
  /// changed, so the fix belongs in the CronJob.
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
  /// True if the template still refers to the missing image or object behind each of these faults.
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
  /// True if the tree has a non-optional reference to `name`. The `name` field of a list item, such
  /// as a volume, is a declaration and does not count.
  fileprivate func refers(to name: String, isItem: Bool = false) -> Bool {
    if self["optional"]?.bool == true { return false }
    if let array { return array.contains { $0.refers(to: name, isItem: true) } }
    return object?.names.contains {
      !(isItem && $0 == "name") && self[$0]?.refers(to: name) == true
    } ?? (string == name)
  }
}
