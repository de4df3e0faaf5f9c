import Tree

// Pod-level resources (KEP-2837) and in-place resize (KEP-1287).
extension PodSpec {
  /// `spec.resources` as it was written; nil if it has no requests or limits.
  public var resources: ResourceRequirements? {
    guard let tree = rest["resources"], let found = try? ResourceRequirements(tree: tree),
      !found.requests.isEmpty || !found.limits.isEmpty
    else { return nil }
    return found
  }

  /// The pod-level resources that are in effect. A pod without a generation comes from an API server older than the
  /// feature, which stores the field and ignores it.
  public func resources(of metadata: Metadata) -> ResourceRequirements? {
    metadata.generation > 0 ? resources : nil
  }

  /// The total requests of the containers and sidecars or, if that is greater, of the largest init
  /// container plus the sidecars before it (`AggregateContainerRequests`). `defaults` replace
  /// missing requests.
  public func containerRequests(defaults: NamedValues<Quantity> = NamedValues())
    -> NamedValues<Quantity>
  {
    func effectiveRequests(_ container: Container) -> NamedValues<Quantity> {
      var requests = container.resources.requests
      for (name, amount) in defaults where requests[name] == nil { requests[name] = amount }
      return requests
    }
    var sum = NamedValues<Quantity>()
    for container in containers { sum.add(effectiveRequests(container)) }
    var sidecars = NamedValues<Quantity>()
    var initPeak = NamedValues<Quantity>()
    for container in initContainers {
      var needed = effectiveRequests(container)
      if container.restartPolicy == "Always" {
        sum.add(needed)
        sidecars.add(needed)
        needed = sidecars
      } else {
        needed.add(sidecars)
      }
      initPeak.raise(to: needed)
    }
    sum.raise(to: initPeak)
    return sum
  }

  /// With pod-level limits, a missing request is the containers' total, or else the limit (`defaultPodRequests`).
  public mutating func setDefaultPodRequests() {
    guard var podLevel = resources, !podLevel.limits.isEmpty else { return }
    let total = containerRequests()
    for name in ["cpu", "memory"] where podLevel.requests[name] == nil {
      podLevel.requests[name] = total[name] ?? podLevel.limits[name]
    }
    rest["resources"] = podLevel.tree
  }

  /// This spec with the requests and limits of another version of the same pod.
  public func withResources(of other: PodSpec) -> PodSpec {
    var spec = self
    for list in [\PodSpec.containers, \PodSpec.initContainers] {
      for (index, container) in zip(self[keyPath: list].indices, other[keyPath: list]) {
        spec[keyPath: list][index].resources = container.resources
      }
    }
    spec.rest["resources"] = other.rest["resources"]
    return spec
  }

  /// Validates pod-level resources, following `validatePodResources`.
  public func validatePodResources(at path: String, _ errors: inout FieldErrors) {
    guard let podLevel = resources else { return }
    let path: String = path + ".resources"
    for (part, amounts) in [("limits", podLevel.limits), ("requests", podLevel.requests)] {
      for name in amounts.names
      where name != "cpu" && name != "memory" && !name.hasPrefix("hugepages-") {
        errors.unsupported("\(path).\(part)[\(name)]", name, ["cpu", "hugepages-", "memory"])
      }
    }
    podLevel.validate(at: path, &errors)
    for (name, total) in containerRequests() {
      guard let request = podLevel.requests[name], request < total else { continue }
      errors.invalid(
        "\(path).requests[\(name)]", string: request.text,
        "must be greater than or equal to aggregate container requests of \(total.text)")
    }
    for (index, container) in containers.enumerated() {
      for (name, limit) in container.resources.limits {
        guard let podLimit = podLevel.limits[name], podLimit < limit else { continue }
        errors.invalid(
          "\(path).containers[\(index)][\(name)].limits", string: limit.text,
          "must be less than or equal to pod limits of \(podLimit.text)")
      }
    }
  }

  /// Validates each container's `resizePolicy`, following `validateResizePolicy`.
  public func validateResizePolicies(at path: String, _ errors: inout FieldErrors) {
    for (list, all) in [("containers", containers), ("initContainers", initContainers)] {
      for (index, container) in all.enumerated() {
        guard let policies = container.rest["resizePolicy"]?.array else { continue }
        let path: String = "\(path).\(list)[\(index)].resizePolicy"
        var names: Set<String> = []
        for (policyIndex, entry) in policies.enumerated() {
          let name: String = entry["resourceName"]?.string ?? ""
          let policy: String = entry["restartPolicy"]?.string ?? ""
          if !names.insert(name).inserted {
            errors.duplicate("\(path)[\(policyIndex)]", quoted(name))
          }
          for (value, supported) in [
            (name, ["cpu", "memory"]), (policy, ["NotRequired", "RestartContainer"]),
          ] where !supported.contains(value) {
            if value.isEmpty {
              errors.required(path)
            } else {
              errors.unsupported(path, value, supported)
            }
          }
          if restartPolicy == "Never", policy != "NotRequired" {
            errors.invalid(
              path, string: policy, "must be 'NotRequired' when `restartPolicy` is 'Never'")
          }
        }
      }
    }
  }
}

extension Container {
  /// True when its `resizePolicy` asks for a restart to change this resource.
  public func restartsToResize(_ resource: String) -> Bool {
    (rest["resizePolicy"]?.array ?? []).contains {
      $0["resourceName"]?.string == resource && $0["restartPolicy"]?.string == "RestartContainer"
    }
  }
}

extension NamedValues where Element == Quantity {
  fileprivate mutating func add(_ more: NamedValues<Quantity>) {
    for (name, amount) in more { self[name] = self[name].map { $0 + amount } ?? amount }
  }

  /// Takes the larger amount of each resource.
  public mutating func raise(to other: NamedValues<Quantity>) {
    for (name, amount) in other {
      if let current = self[name], Quantity.compare(current, amount) >= 0 { continue }
      self[name] = amount
    }
  }
}

extension Object where K == Pod {
  /// The pod-level resources that are in effect.
  public var podResources: ResourceRequirements? { body.spec.resources(of: metadata) }

  /// The QoS class: Guaranteed, Burstable or BestEffort. Pod-level resources take precedence.
  public var qualityOfService: String {
    podResources?.qualityOfService ?? body.spec.qualityOfService
  }

  /// False if the generation shows that the spec has never changed. A deletion also adds one to the
  /// generation.
  public var mayBeResized: Bool { metadata.generation > (metadata.isBeingDeleted ? 2 : 1) }
}
