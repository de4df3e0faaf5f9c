import Resources
import Tree

// A pod's resource requests, following `PodRequests` in
// k8s.io/component-helpers/resource/helpers.go.
extension PodSpec {
  /// The pod-level requests, or else the containers' total, plus the runtime's overhead.
  public func requests(of metadata: Metadata, defaults: NamedValues<Quantity> = NamedValues())
    -> NamedValues<Quantity>
  {
    var sum = containerRequests(defaults: defaults)
    if let podLevel = resources(of: metadata) {
      for (name, amount) in podLevel.requests { sum[name] = amount }
    }
    if case .object(let overhead)? = rest["overhead"] {
      for (name, amount) in overhead {
        guard let quantity = try? Quantity(tree: amount) else { continue }
        sum[name] = (sum[name] ?? .zero) + quantity
      }
    }
    return sum
  }
}

extension Object where K == Pod {
  public var requests: NamedValues<Quantity> { body.spec.requests(of: metadata) }

  /// The requests for CPU (in millicores) and memory (in bytes) that exceed a node's allocatable
  /// amount.
  public func requests(beyond node: Object<Node>) -> [(
    name: String, requested: Int64, allocatable: Int64
  )] {
    let podRequests = requests
    return ["cpu", "memory"].compactMap { name in
      guard let amount = podRequests[name], let allocatable = node.status.allocatable[name],
        allocatable < amount
      else { return nil }
      return (name, amount.units(of: name), allocatable.units(of: name))
    }
  }

  /// The spec that the scheduler counts. During a resize, a container takes the larger of its desired and its actual
  /// requests; after an infeasible one, only the actual requests.
  public var countedSpec: PodSpec {
    var spec = body.spec
    guard mayBeResized else { return spec }
    let isInfeasible: Bool = body.status.condition("PodResizePending")?.reason == "Infeasible"
    let statuses = body.status.containerStatuses + body.status.initContainerStatuses
    for list in [\PodSpec.containers, \PodSpec.initContainers] {
      for (index, container) in spec[keyPath: list].enumerated() {
        guard let tree = statuses.first(where: { $0.name == container.name })?.rest["resources"],
          var actual = try? ResourceRequirements(tree: tree).requests
        else { continue }
        if !isInfeasible { actual.raise(to: container.resources.requests) }
        spec[keyPath: list][index].resources.requests = actual
      }
    }
    return spec
  }
}
