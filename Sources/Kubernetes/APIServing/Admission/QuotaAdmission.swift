import ClusterAPI
import Messages
import Resources
import Simulation
import Store
import Tree

/// Rejects writes that would exceed a ResourceQuota, and records the new usage in its status
/// (`plugin/pkg/admission/resourcequota`).
extension APIServer {
  mutating func admitQuota(
    _ record: any Record, old: (any Record)?, _ moment: Moment
  ) throws(Status) {
    guard record.resource.isNamespaced, store.tables[Catalog.quotas].count > 0,
      !(record is Object<ClusterEvent>)
    else { return }
    let quotas = store.tables[Catalog.quotas].sorted(namespace: record.namespace)
      .compactMap { $0 as? Object<ResourceQuota> }
    guard !quotas.isEmpty else { return }
    let usage = Self.delta(of: record, old)
    var changed: [Object<ResourceQuota>] = []
    for quota in quotas where QuotaUsage.counts(quota.spec, record) {
      if old == nil { try Self.require(quota, record) }
      let charged = usage.filter { quota.status.hard[$0.name] != nil && !$0.value.isZero }
      guard !charged.isEmpty else { continue }
      var status = quota.status
      var exceeded: [String] = []
      for (name, amount) in charged {
        let sum = (status.used[name] ?? .zero) + amount
        if let hard = quota.status.hard[name], hard < sum, !amount.isNegative {
          exceeded.append(name)
        }
        status.used[name] = sum
      }
      guard exceeded.isEmpty else {
        let name = exceeded[0]
        let limit = status.hard[name]?.text ?? "0"
        let used = quota.status.used[name]?.text ?? "0"
        let needed = usage[name]?.text ?? "0"
        throw .forbidden(record.resource, record.name, Self.text(quota, usage, exceeded)).because(
          Reason(
            .command,
            .exceeded(.field("spec.hard." + name), needed: needed, limit: limit),
            Text(
              "\(quota.title) limits \(name) to \(limit); \(used) is in use, and the \(record.resource.kind) needs \(needed) more",
              "\(quota.title) 把 \(name) 限制为 \(limit)；已用 \(used)，该 \(record.resource.kind) 还需要 \(needed)"
            ), fix: Text("Ask for less, free some, or raise the quota", "减少用量、释放资源，或提高配额"),
            evidence: [.describe(quota, shows: name)]
          ).owned(by: .init(quota)))
      }
      var body = quota.body
      body.status = status
      changed.append(Object(quota.metadata, body))
    }
    for quota in changed {
      store.put(quota, kind: Catalog.quotas, at: moment.now, cause: moment.cause)
    }
  }

  private static func delta(of record: any Record, _ old: (any Record)?) -> NamedValues<Quantity> {
    var usage = QuotaUsage.of(record)
    guard let old else { return usage }
    for (name, amount) in QuotaUsage.of(old) { usage[name] = (usage[name] ?? .zero) - amount }
    return usage
  }

  private static func text(
    _ quota: Object<ResourceQuota>, _ usage: NamedValues<Quantity>, _ names: [String]
  ) -> String {
    func list(_ values: NamedValues<Quantity>) -> String {
      names.map { "\($0)=\((values[$0] ?? .zero).text)" }.joined(separator: ",")
    }
    return
      "exceeded quota: \(quota.name), requested: \(list(usage)), used: \(list(quota.status.used)), limited: \(list(quota.status.hard))"
  }

  /// Throws unless every container sets each CPU and memory request or limit that the quota tracks.
  private static func require(
    _ quota: Object<ResourceQuota>, _ record: any Record
  ) throws(Status) {
    guard let pod = record as? Object<Pod>, pod.podResources == nil else { return }
    let names = [
      "cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory",
    ].filter { quota.status.hard[$0] != nil }
    var field: String?
    var lacking: Set<String> = []
    let missing = names.compactMap { name -> String? in
      let containers = (pod.spec.containers + pod.spec.initContainers).filter { container in
        let values =
          name.hasPrefix("limits.") ? container.resources.limits : container.resources.requests
        let resource = name.split(separator: ".").last.map(String.init) ?? name
        return values[resource] == nil
      }.map(\.name).sortedByBytes()
      lacking.formUnion(containers)
      if !containers.isEmpty { field = field ?? (name.contains(".") ? name : "requests." + name) }
      return containers.isEmpty ? nil : "\(name) for: \(containers.joined(separator: ","))"
    }
    if let field {
      let note: Text =
        pod.spec.initContainers.first { lacking.contains($0.name) }.map {
          Text(
            ". A quota also applies to the init container \($0.name)", "。配额同样适用于 Init 容器 \($0.name)"
          )
        } ?? .none
      throw .forbidden(
        record.resource, record.name,
        "failed quota: \(quota.name): must specify \(missing.joined(separator: "; "))"
      ).because(
        Reason(
          .command, .missing(.field("resources." + field)),
          Text(
            "\(quota.title) requires resources that the pod does not set: \(missing.joined(separator: "; "))\(note.english)",
            "\(quota.title) 要求的 resources 没有在 Pod 中设置：\(missing.joined(separator: "; "))\(note.chinese)"
          ),
          fix: Text("Set them, or add a LimitRange with defaults", "设置它们，或添加带默认值的 LimitRange"),
          evidence: [.describe(quota, shows: names[0])]))
    }
  }
}
