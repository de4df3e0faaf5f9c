import ClusterAPI
import Resources
import Store
import Tree

// The `pods/resize` subresource, the only way to change an existing pod's CPU and memory
// (KEP-1287).
extension APIServer {
  /// The old pod with the resources of the new one; other changes are dropped (`dropNonResizeUpdates`).
  mutating func resized(
    _ record: any Record, old: any Record, _ request: Request, _ moment: Moment
  ) throws(Status) -> any Record {
    guard let requested = types[request.kind].withDefaults(record) as? Object<Pod>,
      let old = old as? Object<Pod>
    else { return old }
    var body = old.body
    body.spec = old.spec.withResources(of: requested.spec)
    for list in [\PodSpec.containers, \PodSpec.initContainers] {
      let requestedContainers: [Container] = requested.spec[keyPath: list]
      guard requestedContainers.map(\.name) == old.spec[keyPath: list].map(\.name) else {
        body.spec[keyPath: list] = requestedContainers
        continue
      }
      for index in requestedContainers.indices {
        body.spec[keyPath: list][index].rest["resizePolicy"] =
          requestedContainers[index].rest["resizePolicy"]
      }
    }
    if release.has(.podLevelResize) {
      body.spec.setDefaultPodRequests()
    } else {
      body.spec.rest["resources"] = old.spec.rest["resources"]
    }
    var metadata = old.metadata
    metadata.managedFields = requested.metadata.managedFields
    if body.spec != old.spec { metadata.generation += 1 }
    let new = Object(metadata, body)
    var errors = newErrors()
    body.validate(metadata, &errors)
    validateReleaseRules(of: new, &errors)
    validateResize(new, old, &errors)
    guard errors.isEmpty else { throw .invalid(Pod.resource, old.name, errors) }
    if plugins.has("LimitRanger") { try LimitRanger.check(new, store) }
    if release.has(.resizeAdmission) { try checkAllocatable(new, old) }
    try admitValidating(new, old: old, request, moment)
    return new
  }

  /// Follows `ValidatePodResize`.
  private func validateResize(_ new: Object<Pod>, _ old: Object<Pod>, _ errors: inout FieldErrors) {
    if old.metadata.annotations["kubernetes.io/config.mirror"] != nil {
      return errors.forbidden("[]", "static pods cannot be resized")
    }
    if old.podResources != nil, !release.has(.podLevelResize) {
      return errors.forbidden("[]", "pods with pod-level resources cannot be resized")
    }
    if new.qualityOfService != old.qualityOfService {
      errors.invalid(
        "spec", string: old.qualityOfService, "Pod QOS Class may not change as a result of resizing"
      )
    }
    var changesOtherResources: Bool = false
    for (name, list) in [
      ("containers", \PodSpec.containers), ("initContainers", \PodSpec.initContainers),
    ] {
      let after = new.spec[keyPath: list]
      let before = old.spec[keyPath: list]
      guard after.map(\.name) == before.map(\.name) else {
        let change = after.count == before.count ? "renamed or reordered" : "added or removed"
        return errors.forbidden("spec." + name, "containers may not be \(change) on resize")
      }
      for index in after.indices where after[index] != before[index] {
        var container = after[index]
        if name == "initContainers", container.restartPolicy != "Always",
          !release.has(.initContainerResize)
        {
          return errors.forbidden("spec", "resources for non-sidecar init containers are immutable")
        }
        let path = "spec.\(name)[\(index)].resources"
        let oldResources = before[index].resources
        Self.forbidRemoval(container.resources, oldResources, at: path, &errors)
        if !release.has(.memoryLimitDecrease), !container.restartsToResize("memory"),
          let limit = container.resources.limits["memory"],
          oldResources.limits["memory"].map({ limit < $0 }) ?? true
        {
          let change = oldResources.limits["memory"] == nil ? "added" : "decreased"
          errors.forbidden(
            path + ".limits[memory]",
            "memory limits cannot be \(change) unless resizePolicy is RestartContainer")
        }
        // Undo the allowed changes, to see whether anything else differs.
        for resource in ["cpu", "memory"] {
          container.resources.requests[resource] = oldResources.requests[resource]
          container.resources.limits[resource] = oldResources.limits[resource]
        }
        if container != before[index] { changesOtherResources = true }
      }
    }
    if let oldResources = old.podResources {
      Self.forbidRemoval(
        new.podResources ?? ResourceRequirements(), oldResources, at: "spec.resources", &errors)
    }
    if changesOtherResources {
      errors.forbidden("spec", "only cpu and memory resources are mutable")
    }
  }

  private static func forbidRemoval(
    _ new: ResourceRequirements, _ old: ResourceRequirements, at path: String,
    _ errors: inout FieldErrors
  ) {
    for (part, after, before) in [
      ("requests", new.requests, old.requests), ("limits", new.limits, old.limits),
    ] where before.names.contains(where: { after[$0] == nil }) {
      errors.forbidden(path + "." + part, "resource \(part) cannot be removed")
    }
  }

  /// Refuses requests that the pod's node can never satisfy (the `PodResizeValidator` plugin).
  private func checkAllocatable(_ new: Object<Pod>, _ old: Object<Pod>) throws(Status) {
    guard let node = store.get(Node.self, ObjectKey("", new.spec.nodeName)),
      new.requests != old.requests
    else { return }
    let parts: [String] = new.requests(beyond: node).map {
      "\($0.name), requested: \($0.requested), allocatable: \($0.allocatable)"
    }
    if parts.isEmpty { return }
    throw .forbidden(
      Pod.resource, new.name,
      "node didn't have enough allocatable resources: " + parts.joined(separator: "; "))
  }
}
