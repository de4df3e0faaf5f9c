import Cluster
import Helm
import Messages
import Resources
import Tree

// Follows an object's fault into the chart or kustomization that rendered it.
extension Investigation {
  /// Returns the cause of a fault in the Helm chart or kustomization that rendered its object, if
  /// any.
  mutating func renderingCauses(behind fault: Reason) -> [Reason] {
    guard fault.severity == .fault, fault.rule.setting != nil, fault.causes.isEmpty,
      let top = lineage(of: fault.owner ?? fault.subject).last, let holder = record(of: top)
    else { return [] }
    if let known = knownRenderingCauses[top]?[fault.rule] { return known }
    let cause: Reason? = chartCause(of: fault, in: holder) ?? renamedObject(of: fault, in: holder)
    let causes: [Reason] = cause.map { [$0] } ?? []
    knownRenderingCauses[top, default: [:]][fault.rule] = causes
    return causes
  }

  /// Returns the changes that a release's pods have not loaded. It checks one pod of each workload.
  func stalePods(of key: ObjectKey) -> [Reason] {
    var owners: Set<String> = []
    return all(Pod.self, in: key.namespace).filter {
      $0.isActive && owners.insert($0.metadata.controllerUID ?? $0.uid).inserted
        && lineage(of: .init($0)).last.flatMap(record(of:)).flatMap(release(owning:)) == key
    }.flatMap { podReasons(of: $0) }.filter {
      if case .stale = $0.rule { $0.severity == .remark } else { false }
    }
  }

  func release(owning record: any Record) -> ObjectKey? {
    let annotations: StringMap = record.metadata.annotations
    return annotations["meta.helm.sh/release-name"].map {
      ObjectKey(annotations["meta.helm.sh/release-namespace"] ?? "", $0)
    }
  }

  private func chartCause(of fault: Reason, in holder: any Record) -> Reason? {
    // A hook has no annotation that names its release.
    let isHook: Bool = holder.metadata.annotations["helm.sh/hook"] != nil
    let keys: [ObjectKey] = release(owning: holder).map { [$0] } ?? (isHook ? recentReleases : [])
    // A resource quantity means the same in any notation, so a misread value cannot explain it.
    if case .resource? = fault.rule.setting { return nil }
    for run in keys.compactMap(run(of:)) where run.refusals.isEmpty {
      let chart = TracedChart(run)
      if case .missing(.object(let kind, let name), _) = fault.rule,
        let cause = chart.absence(ofKind: kind, name: name, neededBy: holder)
      {
        return cause
      }
      guard let remark: Reason = chart.misreadValues.first,
        case .overridden(.value(let path), _) = remark.rule, let origin: Origin = origin(of: fault)
      else { continue }
      for case .values(let paths) in origin.sources where paths.contains(path) {
        return remark.with(.fault).from(origin)
      }
    }
    return nil
  }

  /// Reports a reference from outside a kustomization to an object that Kustomize renamed with a
  /// prefix, a suffix or a hash.
  private func renamedObject(of fault: Reason, in holder: any Record) -> Reason? {
    guard case .missing(.object(let kind, let name), .field?) = fault.rule,
      let index = world.api.types.firstIndex(where: { $0.resource.kind == kind })
    else { return nil }
    for other in world.api.store.tables[index].sorted(namespace: holder.namespace)
    where other.name != name && other.name.contains(name) {
      guard let write = writes(of: other).last, let folder = write.source?.kustomization,
        write.layers.first?.tree[["metadata", "name"]]?.string == name,
        !writes(of: holder).contains(where: { $0.source?.kustomization == folder })
      else { continue }
      return Reason(
        .init(holder), .mismatch(.object(kind: kind, name: name), wanted: name, found: other.name),
        Text(
          "Kustomize renamed \(kind) \(name) to \(other.name), but \(holder.title) was not applied with that kustomization, so it keeps the old name",
          "Kustomize 把 \(kind) \(name) 改名为 \(other.name)，但 \(holder.title) 不是随该 kustomization 应用的，因此仍引用旧名称"
        ),
        fix: Text(
          "List its manifest under resources in the kustomization, and use kubectl apply -k",
          "把它的清单列入 kustomization 的 resources，再用 kubectl apply -k 应用"),
        evidence: [.yaml(holder, shows: name)])
    }
    return nil
  }
}
