import ClusterAPI
import Resources
import Simulation
import Tree

/// The data that plugins need from objects other than nodes and pods: namespaces' labels, Services,
/// workloads' selectors, disruption budgets.
struct Companions: Sendable {
  private var namespaces: [String: StringMap] = [:]
  /// The selectors of Services, by namespace.
  private var services: [String: [(name: String, selector: StringMap)]] = [:]
  /// The selectors of workloads, by kind and key.
  private var workloads = PagedDictionary<String, Selector>()
  private(set) var budgets: [DisruptionBudget] = []
  /// Increases whenever a Service's or workload's selector changes.
  private(set) var revision = 0

  func labels(ofNamespace name: String) -> StringMap { namespaces[name] ?? StringMap() }

  mutating func setNamespace(_ name: String, _ labels: StringMap?) { namespaces[name] = labels }

  mutating func setService(_ key: ObjectKey, _ selector: StringMap?) {
    var known = services[key.namespace] ?? []
    if let index = known.firstIndex(where: { $0.name == key.name }) {
      if known[index].selector == selector { return }
      known.remove(at: index)
    } else if selector == nil {
      return
    }
    revision += 1
    if let selector { known.append((key.name, selector)) }
    services[key.namespace] = known.isEmpty ? nil : known
  }

  mutating func setWorkload(_ kind: String, _ key: ObjectKey, _ matcher: Selector?) {
    let name = kind + "/" + key.text
    if workloads[name] == matcher { return }
    revision += 1
    workloads[name] = matcher
  }

  mutating func setBudget(_ key: ObjectKey, _ budget: DisruptionBudget?) {
    if let index = budgets.firstIndex(where: { $0.key == key }) { budgets.remove(at: index) }
    if let budget { budgets.append(budget) }
  }

  /// The selector for default spreading, which combines those of the pod's Services and its owner
  /// (`helper.DefaultSelector` in pkg/scheduler/framework/plugins/helper/spread.go).
  func defaultSelector(of demand: PodDemand.Content) -> Selector {
    var labels = StringMap()
    for service in services[demand.namespace] ?? [] where !service.selector.isEmpty {
      if service.selector.allSatisfy({ demand.labels[$0.key] == $0.value }) {
        labels = labels.merging(service.selector)
      }
    }
    let matcher = Selector(labels: labels)
    guard !demand.ownerName.isEmpty else { return matcher }
    let key = ObjectKey(demand.namespace, demand.ownerName)
    return workloads[demand.ownerKind + "/" + key.text].map { matcher.adding($0) } ?? matcher
  }
}

/// The fields of a PodDisruptionBudget that preemption needs.
struct DisruptionBudget: Sendable {
  let key: ObjectKey
  let matcher: Selector
  /// `status.disruptionsAllowed`
  let allowed: Int64
  /// Pods whose eviction is under way (`status.disruptedPods`).
  let disrupted: [String]

  init(_ record: any Record) {
    key = record.key
    let tree = record.tree
    if let selector = tree[["spec", "selector"]] {
      matcher = Selector(try? LabelSelector(tree: selector))
    } else {
      matcher = .nothing
    }
    allowed = tree[["status", "disruptionsAllowed"]]?.int ?? 0
    disrupted = tree[["status", "disruptedPods"]]?.object?.names ?? []
  }
}
