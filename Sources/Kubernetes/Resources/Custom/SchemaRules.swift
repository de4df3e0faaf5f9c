import Tree

/// Validates the schema of a definition (`validateCustomResourceDefinitionValidation` in apiextensions-apiserver).
enum SchemaRules {
  private static let types: [String] = [
    "array", "boolean", "integer", "number", "object", "string",
  ]
  private static let unsupported: [String] = [
    "id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref",
  ]

  static func validate(
    _ schema: Value, at path: String, hasStatus: Bool, _ errors: inout FieldErrors
  ) {
    if hasStatus, !["", "object"].contains(schema.schemaType) {
      errors.invalid(
        path + ".type", string: schema.schemaType,
        "only \"object\" is allowed as the type at the root of the schema if the status subresource is enabled"
      )
    }
    if schema.enables("nullable") {
      errors.forbidden(path + ".nullable", "nullable cannot be true at the root")
    }
    let nodes: [(path: String, schema: Value)] = nodes(of: schema, at: path)
    // The server cannot build a structural schema from these, and reports only the keywords.
    let isConvertible: Bool = !nodes.contains { _, node in
      unsupported.contains(where: node.specifies) || node["items"]?.array != nil
        || node["x-kubernetes-preserve-unknown-fields"]?.bool == false
    }
    if isConvertible {
      let violations: FieldErrors = StructuralRules.violations(in: schema, at: path)
      errors.append(violations)
      for (path, node) in nodes where violations.isEmpty {
        validateDefault(of: node, at: path + ".default", &errors)
      }
    }
    for (path, node) in nodes {
      validateKeywords(of: node, at: path, &errors)
      validateTopology(of: node, at: path, &errors)
    }
    for name in ["apiVersion", "kind", "metadata"] {
      guard let property = schema.schemaProperties[name] else { continue }
      for (path, node) in Self.nodes(of: property, at: "\(path).properties[\(name)]")
      where node.specifies("default") {
        errors.forbidden(path + ".default", "must not be set in top-level " + name)
      }
    }
  }

  /// A schema and all schemas inside it.
  private static func nodes(of schema: Value, at path: String) -> [(path: String, schema: Value)] {
    guard schema.object != nil else { return [] }
    var found: [(path: String, schema: Value)] = [(path, schema)]
    for (name, property) in schema.schemaProperties {
      found += nodes(of: property, at: "\(path).properties[\(name)]")
    }
    for (step, branch) in schema.schemaBranches { found += nodes(of: branch, at: path + step) }
    for key in ["additionalProperties", "items"] {
      found += nodes(of: schema[key] ?? .null, at: path + "." + key)
    }
    return found
  }

  private static func validateDefault(
    of schema: Value, at path: String, _ errors: inout FieldErrors
  ) {
    guard let value = schema["default"], !value.isNull else { return }
    if CustomSchema(schema).pruned(value) != value {
      errors.invalid(path, value.json(), "must not have unknown fields")
    }
    CustomSchema(schema).validate(value, at: path, &errors)
  }

  private static func validateKeywords(
    of schema: Value, at path: String, _ errors: inout FieldErrors
  ) {
    let type: String = schema.schemaType
    if !type.isEmpty, !types.contains(type) { errors.unsupported(path + ".type", type, types) }
    for key in unsupported where schema.specifies(key) {
      errors.forbidden(path + "." + key, key + " is not supported")
    }
    if type == "null" {
      errors.forbidden(path + ".type", "type cannot be set to null, use nullable as an alternative")
    }
    if schema["items"]?.array?.isEmpty == false {
      errors.forbidden(path + ".items", "items must be a schema object and not an array")
    }
    if schema.enables("uniqueItems") {
      errors.forbidden(
        path + ".uniqueItems",
        "uniqueItems cannot be set to true since the runtime complexity becomes quadratic")
    }
    if schema.specifies("additionalProperties"), !schema.enables("additionalProperties"),
      !schema.schemaProperties.isEmpty
    {
      errors.forbidden(
        path + ".additionalProperties", "additionalProperties and properties are mutual exclusive")
    }
    if schema["x-kubernetes-preserve-unknown-fields"]?.bool == false {
      errors.invalid(
        path + ".x-kubernetes-preserve-unknown-fields", "false", "must be true or undefined")
    }
  }

  /// Validates the extensions that control how lists and maps merge.
  private static func validateTopology(
    of schema: Value, at path: String, _ errors: inout FieldErrors
  ) {
    for (key, type, values) in [
      ("x-kubernetes-map-type", "object", ["atomic", "granular"]),
      ("x-kubernetes-list-type", "array", ["atomic", "set", "map"]),
    ] {
      guard let value = schema[key]?.string else { continue }
      errors.expect(type, of: schema, at: path, "if \(key) is specified")
      if !values.contains(value) { errors.unsupported(path + "." + key, value, values) }
    }
    let listType: String? = schema["x-kubernetes-list-type"]?.string
    let keys: [String] = schema["x-kubernetes-list-map-keys"]?.array?.compactMap(\.string) ?? []
    if !keys.isEmpty, listType != "map" {
      let fieldPath: String = path + ".x-kubernetes-list-type"
      let detail: String = "must be map if x-kubernetes-list-map-keys is non-empty"
      if let listType {
        errors.invalid(fieldPath, string: listType, detail)
      } else {
        errors.required(fieldPath, detail)
      }
    }
    guard let listType, ["set", "map"].contains(listType), let items = schema["items"] else {
      return
    }
    if items.enables("nullable") {
      errors.forbidden(
        path + ".items.nullable", "cannot be nullable when x-kubernetes-list-type is " + listType)
    }
    if listType == "map" { validateKeys(keys, of: items, at: path, &errors) }
  }

  private static func validateKeys(
    _ keys: [String], of items: Value, at path: String, _ errors: inout FieldErrors
  ) {
    let fieldPath: String = path + ".x-kubernetes-list-map-keys"
    if keys.isEmpty {
      errors.required(fieldPath, "must not be empty if x-kubernetes-list-type is map")
    }
    guard items.schemaType == "object" else {
      return errors.invalid(
        path + ".items.type", string: items.schemaType,
        "must be object if parent array's x-kubernetes-list-type is map")
    }
    for key in keys {
      guard let property = items.schemaProperties[key] else {
        errors.invalid(
          fieldPath, "[]string{\(keys.map(quoted).joined(separator: ", "))}",
          "entries must all be names of item properties")
        continue
      }
      let field: String = "\(path).items.properties[\(key)]"
      let reason: String = "this property is in x-kubernetes-list-map-keys, so it "
      if items["required"]?.array?.contains(.string(key)) != true, !property.specifies("default") {
        errors.required(
          field + ".default", reason + "must have a default or be a required property")
      }
      if property.enables("nullable") {
        errors.forbidden(field + ".nullable", reason + "cannot be nullable")
      }
    }
  }
}
