import ClusterAPI
import Messages
import Resources
import Store
import Tree

/// Applies the defaults of a namespace's LimitRanges, and enforces their bounds on containers, pods
/// and claims (`plugin/pkg/admission/limitranger`).
enum LimitRanger {
  private static let kind = Catalog.index(of: LimitRange.self)

  private static func items(_ namespace: String, _ store: Store) -> [LimitRangeItem] {
    guard store.tables[kind].count > 0 else { return [] }
    return store.tables[kind].sorted(namespace: namespace).compactMap { $0 as? Object<LimitRange> }
      .flatMap(\.body.spec.limits)
  }

  // MARK: Defaults

  static func fill(_ pod: inout Pod, _ metadata: inout Metadata, _ store: Store) {
    var notes: [String] = []
    for item in items(metadata.namespace, store) where item.type == "Container" {
      for index in pod.spec.containers.indices {
        notes += fill(&pod.spec.containers[index], item, "container")
      }
      for index in pod.spec.initContainers.indices {
        notes += fill(&pod.spec.initContainers[index], item, "init container")
      }
    }
    guard !notes.isEmpty else { return }
    metadata.annotations["kubernetes.io/limit-ranger"] =
      "LimitRanger plugin set: " + notes.joined(separator: "; ")
  }

  private static func fill(
    _ container: inout Container, _ item: LimitRangeItem, _ containerType: String
  ) -> [String] {
    var requests: [String] = []
    var limits: [String] = []
    for (name, amount) in item.defaultRequest where container.resources.requests[name] == nil {
      container.resources.requests[name] = amount
      requests.append(name)
    }
    for (name, amount) in item.default where container.resources.limits[name] == nil {
      container.resources.limits[name] = amount
      limits.append(name)
    }
    var notes: [String] = []
    for (names, kind) in [(requests, "request"), (limits, "limit")] where !names.isEmpty {
      notes.append(
        "\(names.sortedByBytes().joined(separator: ", ")) \(kind) for \(containerType) \(container.name)"
      )
    }
    return notes
  }

  // MARK: Validation

  static func check(_ record: any Record, _ store: Store) throws(Status) {
    var problems: [String] = []
    for item in items(record.namespace, store) {
      switch (item.type, record) {
      case ("Container", let pod as Object<Pod>):
        for container in pod.spec.containers + pod.spec.initContainers {
          problems += problemsOf(container.resources, item)
        }
      case ("Pod", let pod as Object<Pod>):
        var total = ResourceRequirements()
        total.requests = QuotaUsage.total(pod, \.requests)
        total.limits = QuotaUsage.total(pod, \.limits)
        problems += problemsOf(total, item)
      case ("PersistentVolumeClaim", let claim as Object<PersistentVolumeClaim>):
        var total = ResourceRequirements()
        total.requests = claim.body.spec.resources.requests
        total.limits = claim.body.spec.resources.limits
        problems += problemsOf(total, item, isClaim: true)
      default: break
      }
    }
    guard !problems.isEmpty else { return }
    throw .forbidden(
      record.resource, record.name,
      problems.count == 1 ? problems[0] : "[" + problems.joined(separator: ", ") + "]"
    ).because(
      Reason(
        .command, .invalid(.field("resources")),
        Text("A LimitRange refuses it: \(problems[0])", "LimitRange 拒绝了它：\(problems[0])"),
        fix: Text("Set resources within that range", "把 resources 设在该范围内"),
        evidence: [.kubectl("describe limitrange", in: record.namespace, shows: "Max")]))
  }

  private static func problemsOf(
    _ resources: ResourceRequirements, _ item: LimitRangeItem, isClaim: Bool = false
  ) -> [String] {
    var problems: [String] = []
    for (name, minimum) in item.min {
      let constraint = "minimum \(name) usage per \(item.type) is \(minimum.text)"
      if let request = resources.requests[name] {
        if request < minimum {
          problems.append("\(constraint), but request is \(request.text)")
        } else if let limit = resources.limits[name], limit < minimum {
          problems.append("\(constraint), but limit is \(limit.text)")
        }
      } else {
        problems.append(constraint + ".  No request is specified")
      }
    }
    for (name, maximum) in item.max {
      let constraint = "maximum \(name) usage per \(item.type) is \(maximum.text)"
      let limit = resources.limits[name]
      if limit == nil, !isClaim {
        problems.append(constraint + ".  No limit is specified")
      } else if let limit, maximum < limit {
        problems.append("\(constraint), but limit is \(limit.text)")
      } else if let request = resources.requests[name], maximum < request {
        problems.append("\(constraint), but request is \(request.text)")
      }
    }
    for (name, ratio) in item.maxLimitRequestRatio {
      let constraint = "\(name) max limit to request ratio per \(item.type) is \(ratio.text)"
      guard let request = resources.requests[name], !request.isZero else {
        problems.append(constraint + ", but no request is specified or request is 0")
        continue
      }
      guard let limit = resources.limits[name], !limit.isZero else {
        problems.append(constraint + ", but no limit is specified or limit is 0")
        continue
      }
      if let provided = QuantityRatio(limit, to: request), provided.exceeds(ratio) {
        problems.append("\(constraint), but provided ratio is \(provided.text)")
      }
    }
    return problems
  }
}
