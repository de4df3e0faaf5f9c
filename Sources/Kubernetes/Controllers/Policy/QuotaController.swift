import ClusterAPI
import Resources
import Simulation
import Tree

/// Maintains each ResourceQuota's `status.used` (`pkg/controller/resourcequota`). Usage is counted
/// in full when the spec changes, and then updated for each watch event.
package struct QuotaController: Sendable {
  private struct Tally: Sendable {
    let spec: ResourceQuotaSpec
    var usage = NamedValues<Quantity>()
  }

  private var tallies: [ObjectKey: Tally] = [:]
  private var quotasByNamespace: [String: [ObjectKey]] = [:]

  package init() {}

  /// Applies an object's change, and returns the quotas whose usage changed.
  mutating func observe(_ old: (any Record)?, _ new: (any Record)?) -> [ObjectKey] {
    guard !quotasByNamespace.isEmpty, let record = new ?? old,
      let keys = quotasByNamespace[record.namespace],
      !keys.isEmpty
    else {
      return []
    }
    var changed: [ObjectKey] = []
    for key in keys {
      guard var tally = tallies[key] else { continue }
      let before = tally.usage
      if let old, QuotaUsage.counts(tally.spec, old) { Self.add(old, &tally, sign: -1) }
      if let new, QuotaUsage.counts(tally.spec, new) { Self.add(new, &tally, sign: 1) }
      guard tally.usage != before else { continue }
      tallies[key] = tally
      changed.append(key)
    }
    return changed
  }

  private static func add(_ record: any Record, _ tally: inout Tally, sign: Int) {
    for (name, amount) in QuotaUsage.of(record) where tally.spec.hard[name] != nil {
      let known = tally.usage[name] ?? .zero
      tally.usage[name] = sign > 0 ? known + amount : known - amount
    }
  }

  mutating func reconcile(_ context: inout Reconciliation) {
    guard let quota = context.cache.get(ResourceQuota.self, context.key) else {
      tallies[context.key] = nil
      quotasByNamespace[context.key.namespace]?.removeAll { $0 == context.key }
      return
    }
    let usage = usage(of: quota, context.cache)
    var status = quota.status
    status.hard = quota.spec.hard
    status.used = NamedValues()
    for name in quota.spec.hard.names { status.used[name] = usage[name] ?? .zero }
    context.updateStatus(of: quota, \.status, to: status)
  }

  private mutating func usage(
    of quota: Object<ResourceQuota>, _ cache: ClusterCache
  ) -> NamedValues<Quantity> {
    if let known = tallies[quota.key], known.spec == quota.spec { return known.usage }
    var tally = Tally(spec: quota.body.spec)
    for kind in 0..<cache.kinds where kind != Catalog.events {
      for record in cache.table(kind).records
      where record.namespace == quota.namespace && QuotaUsage.counts(quota.spec, record) {
        Self.add(record, &tally, sign: 1)
      }
    }
    tallies[quota.key] = tally
    if quotasByNamespace[quota.namespace]?.contains(quota.key) != true {
      quotasByNamespace[quota.namespace, default: []].append(quota.key)
    }
    return tally.usage
  }
}
