import ClusterAPI
import Resources
import Store
import Tree

// The `pods/ephemeralcontainers` subresource, which `kubectl debug` uses.
extension APIServer {
  /// Returns the old pod with the new one's ephemeral containers. Containers may be added, but not
  /// changed or removed.
  func withEphemeralContainers(_ new: any Record, old: any Record) throws(Status) -> any Record {
    guard let new = new as? Object<Pod>, let old = old as? Object<Pod> else { return old }
    var spec = old.spec
    var list: [Value] = []
    for tree in new.spec.rest["ephemeralContainers"]?.array ?? [] {
      do throws(DecodingFailure) {
        list.append(try PodSpec.withDefaults(ephemeralContainer: tree))
      } catch { throw .badRequest(error.message) }
    }
    spec.rest["ephemeralContainers"] = .array(list)
    var errors = FieldErrors()
    for existing in old.spec.ephemeralContainers {
      let updated = spec.ephemeralContainers.first { $0.name == existing.name }
      if updated == existing { continue }
      errors.forbidden(
        "spec.ephemeralContainers",
        "existing ephemeral containers \(quoted(existing.name)) may not be \(updated == nil ? "removed" : "changed")\n"
      )
    }
    var names = (spec.containers + spec.initContainers).map(\.name)
    let targetNames = names
    for (index, container) in spec.ephemeralContainers.enumerated() {
      let path = "spec.ephemeralContainers[\(index)]"
      if container.name.isEmpty { errors.required(path + ".name") }
      if container.image.isEmpty { errors.required(path + ".image") }
      if names.contains(container.name) { errors.duplicate(path + ".name", quoted(container.name)) }
      names.append(container.name)
      if let target = spec.target(ofEphemeral: container.name), !target.isEmpty,
        !targetNames.contains(target)
      {
        errors.notFound(path + ".targetContainerName", quoted(target))
      }
    }
    guard errors.isEmpty else { throw .invalid(Pod.resource, old.name, errors) }
    var body = old.body
    body.spec = spec
    var metadata = new.metadata
    if hasGeneration(Catalog.pods), spec != old.spec { metadata.generation += 1 }
    let pod = Object(metadata, body)
    try PodSecurityAdmission.admit(pod, store)
    return pod
  }
}
