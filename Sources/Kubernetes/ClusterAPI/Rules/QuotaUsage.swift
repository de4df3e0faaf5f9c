import Resources
import Tree

/// One object's usage of a quota's resources (`pkg/quota/v1/evaluator/core`).
public enum QuotaUsage {
  public static func of(_ record: any Record) -> NamedValues<Quantity> {
    var usage = NamedValues<Quantity>()
    usage["count/" + record.resource.groupResource] = Quantity(1)
    switch record {
    case let pod as Object<Pod>: add(pod, &usage)
    case let service as Object<Service>: add(service.spec, &usage)
    case let claim as Object<PersistentVolumeClaim>:
      usage["persistentvolumeclaims"] = Quantity(1)
      usage["requests.storage"] = claim.spec.resources.requests["storage"] ?? .zero
      if let name = claim.spec.storageClassName, !name.isEmpty {
        let prefix = name + ".storageclass.storage.k8s.io/"
        usage[prefix + "persistentvolumeclaims"] = Quantity(1)
        usage[prefix + "requests.storage"] = claim.spec.resources.requests["storage"] ?? .zero
      }
    default:
      if record.resource.group.isEmpty, countedByName.contains(record.resource.plural) {
        usage[record.resource.plural] = Quantity(1)
      }
    }
    return usage
  }

  private static let countedByName = [
    "configmaps", "replicationcontrollers", "resourcequotas", "secrets",
  ]

  private static func add(_ service: ServiceSpec, _ usage: inout NamedValues<Quantity>) {
    usage["services"] = Quantity(1)
    let ports = Quantity(Int64(service.ports.count))
    switch service.type {
    case "NodePort": usage["services.nodeports"] = ports
    case "LoadBalancer":
      usage["services.loadbalancers"] = Quantity(1)
      if service.allocateLoadBalancerNodePorts != false { usage["services.nodeports"] = ports }
    default: break
    }
  }

  /// Adds a pod's compute resources. A terminated pod counts only toward `count/pods`.
  private static func add(_ pod: Object<Pod>, _ usage: inout NamedValues<Quantity>) {
    guard !pod.body.isTerminal else { return }
    usage["pods"] = Quantity(1)
    for (name, amount) in total(pod, \.requests) {
      usage["requests." + name] = amount
      if ["cpu", "memory", "ephemeral-storage"].contains(name) { usage[name] = amount }
    }
    for (name, amount) in total(pod, \.limits) { usage["limits." + name] = amount }
  }

  /// A pod's total requests or limits: the pod-level amount if it is set, and otherwise the sum
  /// over the containers and sidecars or, if that is greater, the largest init container plus the
  /// sidecars before it.
  public static func total(
    _ pod: Object<Pod>, _ part: KeyPath<ResourceRequirements, NamedValues<Quantity>>
  ) -> NamedValues<Quantity> {
    var sum = NamedValues<Quantity>()
    for container in pod.spec.containers {
      for (name, amount) in container.resources[keyPath: part] {
        sum[name] = (sum[name] ?? .zero) + amount
      }
    }
    var sidecars = NamedValues<Quantity>()
    var initPeak = NamedValues<Quantity>()
    for container in pod.spec.initContainers {
      for (name, amount) in container.resources[keyPath: part] {
        let withSidecars: Quantity = sidecars[name].map { $0 + amount } ?? amount
        if container.restartPolicy == "Always" {
          sidecars[name] = withSidecars
          sum[name] = (sum[name] ?? .zero) + amount
        } else if initPeak[name].map({ $0 < withSidecars }) ?? true {
          initPeak[name] = withSidecars
        }
      }
    }
    for (name, amount) in initPeak {
      if let current = sum[name], !(current < amount) { continue }
      sum[name] = amount
    }
    if let podLevel = pod.podResources {
      for (name, amount) in podLevel[keyPath: part] { sum[name] = amount }
    }
    return sum
  }

  /// True if an object is within a quota's scopes. A quota with scopes counts only pods.
  public static func counts(_ quota: ResourceQuotaSpec, _ record: any Record) -> Bool {
    var conditions = quota.scopes.map { (name: $0, operation: "Exists", values: [String]()) }
    for expression in quota.scopeSelector["matchExpressions"]?.array ?? [] {
      conditions.append(
        (
          name: expression["scopeName"]?.string ?? "",
          operation: expression["operator"]?.string ?? "",
          values: expression["values"]?.array?.compactMap(\.string) ?? []
        ))
    }
    guard !conditions.isEmpty else { return true }
    guard let pod = record as? Object<Pod> else { return false }
    return conditions.allSatisfy { matchesScope($0.name, $0.operation, $0.values, pod) }
  }

  private static func matchesScope(
    _ scope: String, _ operation: String, _ values: [String], _ pod: Object<Pod>
  ) -> Bool {
    switch scope {
    case "Terminating": return pod.spec.activeDeadlineSeconds != nil
    case "NotTerminating": return pod.spec.activeDeadlineSeconds == nil
    case "BestEffort": return pod.qualityOfService == "BestEffort"
    case "NotBestEffort": return pod.qualityOfService != "BestEffort"
    case "PriorityClass":
      let name = pod.spec.priorityClassName
      switch operation {
      case "In": return values.contains(name)
      case "NotIn": return !values.contains(name)
      case "DoesNotExist": return name.isEmpty
      default: return !name.isEmpty
      }
    default: return false
    }
  }
}
