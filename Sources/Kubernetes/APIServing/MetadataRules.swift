import Resources
import Tree

/// Validates metadata, following `ValidateObjectMeta` in k8s.io/apimachinery.
package enum MetadataRules {
  package static func validate(
    _ metadata: Metadata, _ resource: Resource, _ rule: NameRule, _ errors: inout FieldErrors
  ) {
    if metadata.name.isEmpty {
      errors.required("metadata.name", "name or generateName is required")
    } else {
      for problem in rule.problems(metadata.name) {
        errors.invalid("metadata.name", string: metadata.name, problem)
      }
    }
    errors.checkLabels(metadata.labels, "metadata.labels")
    if !metadata.annotations.isEmpty { validateAnnotations(metadata.annotations, &errors) }
    if !metadata.ownerReferences.isEmpty { validateOwners(metadata.ownerReferences, &errors) }
    for (index, finalizer) in metadata.finalizers.enumerated() {
      errors.check(finalizer, "metadata.finalizers", with: NameRules.qualifiedName)
      let isStandard =
        finalizer.contains("/")
        || ["kubernetes", "orphan", "foregroundDeletion"].contains(finalizer)
      if !isStandard, ["", "apps", "batch"].contains(resource.group) {
        errors.invalid(
          "metadata.finalizers[\(index)]", string: finalizer,
          "name is neither a standard finalizer name nor is it fully qualified")
      }
    }
  }

  private static func validateAnnotations(_ annotations: StringMap, _ errors: inout FieldErrors) {
    for key in annotations.keys {
      for problem in NameRules.qualifiedName(key.lowercased()) {
        errors.invalid("metadata.annotations", string: key, problem)
      }
    }
    let size = annotations.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
    if size > 256 * 1024 {
      errors.invalid("metadata.annotations", "\"\"", "may not be more than 262144 bytes")
    }
  }

  private static func validateOwners(_ owners: [OwnerReference], _ errors: inout FieldErrors) {
    func check(_ name: String, _ isEmpty: Bool) {
      if isEmpty {
        let label: String = name == "apiVersion" ? "version" : name
        errors.invalid("metadata.ownerReferences.\(name)", "\"\"", label + " must not be empty")
      }
    }
    for index in owners.indices {
      check("apiVersion", owners[index].apiVersion.isEmpty)
      check("kind", owners[index].kind.isEmpty)
      check("name", owners[index].name.isEmpty)
      check("uid", owners[index].uid.isEmpty)
    }
    let controllers = owners.indices.filter { owners[$0].controller == true }
    if controllers.count > 1 {
      errors.invalid(
        "metadata.ownerReferences", "[]",
        "Only one reference can have Controller set to true. Found \"true\" in references for \(owners[controllers[0]].name) and \(owners[controllers[1]].name)"
      )
    }
  }

  static func validateUpdate(_ new: Metadata, _ old: Metadata, _ errors: inout FieldErrors) {
    if old.isBeingDeleted {
      for finalizer in new.finalizers where !old.finalizers.contains(finalizer) {
        errors.forbidden(
          "metadata.finalizers",
          "no new finalizers can be added if the object is being deleted, found new finalizers []string{\(quoted(finalizer))}"
        )
      }
    }
  }
}

extension NameRule {
  /// The validation errors of a name under this rule.
  package func problems(_ name: String) -> [String] {
    switch self {
    case .subdomain: NameRules.dns1123Subdomain(name)
    case .label: NameRules.dns1123Label(name)
    case .label1035: NameRules.dns1035Label(name)
    case .pathSegment: NameRules.pathSegment(name)
    }
  }
}
