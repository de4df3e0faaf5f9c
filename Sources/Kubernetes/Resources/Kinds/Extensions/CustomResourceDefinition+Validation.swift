import Tree

/// The validation of CustomResourceDefinitions, following `ValidateCustomResourceDefinition`.
extension CustomResourceDefinition {
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    let names = spec.names
    if metadata.name != names.plural + "." + spec.group {
      errors.invalid(
        "metadata.name", string: metadata.name,
        "must be spec.names.plural+\".\"+spec.group")
    }
    if spec.group.isEmpty {
      errors.required("spec.group")
    } else {
      errors.check(spec.group, "spec.group", with: NameRules.dns1123Subdomain)
      if !spec.group.contains(".") {
        errors.invalid(
          "spec.group", string: spec.group, "should be a domain with at least one dot")
      }
    }
    if !["Cluster", "Namespaced"].contains(spec.scope) {
      if spec.scope.isEmpty {
        errors.required("spec.scope")
      } else {
        errors.unsupported("spec.scope", spec.scope, ["Cluster", "Namespaced"])
      }
    }
    validateVersions(&errors)
    validateNames(&errors)
  }

  private func validateVersions(_ errors: inout FieldErrors) {
    for (index, version) in spec.versions.enumerated() {
      let path = "spec.versions[\(index)]"
      errors.check(version.name, path + ".name", with: NameRules.dns1035Label)
      if let schema = version.validation["openAPIV3Schema"], schema.object != nil {
        if let fieldPath = self.path(of: "schema", shared: "validation", index, \.validation) {
          SchemaRules.validate(
            schema, at: fieldPath + ".openAPIV3Schema",
            hasStatus: version.subresources["status"]?.object != nil, &errors)
        }
      } else {
        errors.required(path + ".schema.openAPIV3Schema", "schemas are required")
      }
      if let scale = version.subresources["scale"], scale.object != nil,
        let fieldPath = self.path(of: "subresources", index, \.subresources)
      {
        Self.validate(scale: scale, at: fieldPath + ".scale", &errors)
      }
      if let fieldPath = self.path(
        of: "additionalPrinterColumns", index, \.additionalPrinterColumns)
      {
        for (number, column) in version.additionalPrinterColumns.enumerated() {
          Self.validate(column, at: "\(fieldPath)[\(number)]", &errors)
        }
      }
    }
    let stored = spec.versions.filter(\.storage).count
    if stored != 1 {
      errors.invalid(
        "spec.versions", "[]apiextensions.CustomResourceDefinitionVersion{}",
        "must have exactly one version marked as storage version")
    }
  }

  /// The path of a version's field in errors. If all versions have the same value, the server moves
  /// it up to the spec, under the name `shared`, and validates it once. The result is then nil for
  /// all but the first version.
  private func path<Field: Equatable>(
    of name: String, shared: String? = nil, _ index: Int, _ field: (DefinitionVersion) -> Field
  ) -> String? {
    guard spec.versions.allSatisfy({ field($0) == field(spec.versions[0]) }) else {
      return "spec.versions[\(index)].\(name)"
    }
    return index == 0 ? "spec." + (shared ?? name) : nil
  }

  private static let relativePath: String = "must be a simple json path starting with ."

  private static func validate(
    _ column: PrinterColumn, at path: String, _ errors: inout FieldErrors
  ) {
    let types: [String] = ["boolean", "date", "integer", "number", "string"]
    let formats: [String] = [
      "byte", "date", "date-time", "double", "float", "int32", "int64", "password",
    ]
    func choice(_ values: [String]) -> String { "must be one of " + values.joined(separator: ",") }
    if column.name.isEmpty { errors.required(path + ".name") }
    if column.type.isEmpty {
      errors.required(path + ".type", choice(types))
    } else if !types.contains(column.type) {
      errors.invalid(path + ".type", string: column.type, choice(types))
    }
    if !column.format.isEmpty, !formats.contains(column.format) {
      errors.invalid(path + ".format", string: column.format, choice(formats))
    }
    if column.jsonPath.isEmpty {
      errors.required(path + ".JSONPath")
    } else if !column.jsonPath.hasPrefix(".") {
      errors.invalid(path + ".JSONPath", string: column.jsonPath, relativePath)
    }
  }

  private static func validate(scale: Value, at path: String, _ errors: inout FieldErrors) {
    for (key, roots) in [
      ("specReplicasPath", [".spec"]), ("statusReplicasPath", [".status"]),
      ("labelSelectorPath", [".spec", ".status"]),
    ] {
      let fieldPath: String = path + "." + key
      let value: String = scale[key]?.string ?? ""
      if value.isEmpty {
        if key != "labelSelectorPath" { errors.required(fieldPath) }
      } else if !value.hasPrefix(".") {
        errors.invalid(fieldPath, string: value, relativePath)
      } else if !roots.contains(where: { value.hasPrefix($0 + ".") }) {
        let choice: String = (roots.count > 1 ? "either " : "") + roots.joined(separator: " or ")
        errors.invalid(fieldPath, string: value, "should be a json path under " + choice)
      }
    }
  }

  private func validateNames(_ errors: inout FieldErrors) {
    for (name, value) in [
      ("plural", spec.names.plural), ("singular", spec.names.singular), ("kind", spec.names.kind),
      ("listKind", spec.names.listKind),
    ] {
      let path = "spec.names." + name
      if value.isEmpty {
        errors.required(path)
      } else {
        for problem in NameRules.dns1035Label(value.lowercased()) {
          errors.invalid(path, string: value, problem)
        }
      }
    }
    for (field, names) in [
      ("shortNames", spec.names.shortNames), ("categories", spec.names.categories),
    ] {
      for (index, name) in names.enumerated() {
        errors.check(name, "spec.names.\(field)[\(index)]", with: NameRules.dns1035Label)
      }
    }
    if !spec.names.kind.isEmpty, spec.names.kind == spec.names.listKind {
      errors.invalid(
        "spec.names.listKind", string: spec.names.listKind, "kind and listKind may not be the same")
    }
  }

  public func validateUpdate(
    from old: CustomResourceDefinition, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    let isEstablished = old.status.conditions.contains {
      $0.type == "Established" && $0.status == "True"
    }
    if spec.group != old.spec.group {
      errors.invalid("spec.group", string: spec.group, "field is immutable")
    }
    if spec.names.plural != old.spec.names.plural {
      errors.invalid("spec.names.plural", string: spec.names.plural, "field is immutable")
    }
    for (index, name) in old.status.storedVersions.enumerated()
    where !spec.versions.contains(where: { $0.name == name }) {
      errors.invalid(
        "status.storedVersions[\(index)]", string: name, "must appear in spec.versions")
    }
    guard isEstablished else { return }
    if spec.scope != old.spec.scope {
      errors.invalid("spec.scope", string: spec.scope, "field is immutable")
    }
    if spec.names.kind != old.spec.names.kind {
      errors.invalid("spec.names.kind", string: spec.names.kind, "field is immutable")
    }
  }
}
