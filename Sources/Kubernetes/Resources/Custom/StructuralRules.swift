import Tree

/// The rules that make a definition's schema structural (apiextensions-apiserver, `pkg/apiserver/schema`).
struct StructuralRules {
  /// A schema's position. The raw value completes the error message for a missing type.
  private enum Level: String {
    case root = "at the root"
    case item = "for specified array items"
    case field = "for specified object fields"
  }

  private static let intOrString: Value = [["type": "integer"], ["type": "string"]]

  private var errors = FieldErrors()

  /// The violations in a schema, sorted as the server sorts them.
  static func violations(in schema: Value, at path: String) -> FieldErrors {
    var rules = StructuralRules()
    rules.check(schema, .root, at: path)
    rules.checkCompleteness(of: schema, in: schema, at: path, specifiedAt: path)
    return rules.errors.sorted()
  }

  private mutating func check(_ schema: Value, _ level: Level, at path: String) {
    if schema.schemaType == "array", schema["items"]?.object == nil {
      errors.required(path + ".items", "must be specified")
    }
    if let items = schema["items"], items.object != nil { check(items, .item, at: path + ".items") }
    for (name, property) in schema.schemaProperties {
      check(property, .field, at: "\(path).properties[\(name)]")
    }
    if let additional = schema["additionalProperties"], !additional.isNull {
      let fieldPath: String = path + ".additionalProperties"
      if level == .root { errors.forbidden(fieldPath, "must not be used at the root") }
      if schema.enables("x-kubernetes-embedded-resource") {
        errors.forbidden(fieldPath, "must not be used if x-kubernetes-embedded-resource is set")
      }
      if additional.object != nil { check(additional, .field, at: fieldPath) }
    }
    checkType(of: schema, level, at: path)
    if level == .root || schema.enables("x-kubernetes-embedded-resource") {
      checkResource(schema, level, at: path)
    }
    checkJunctors(of: schema, at: path, allowsIntOrString: true)
  }

  private mutating func checkType(of schema: Value, _ level: Level, at path: String) {
    let type: String = schema.schemaType
    let isIntOrString: Bool = schema.enables("x-kubernetes-int-or-string")
    let keepsUnknown: Bool = schema.enables("x-kubernetes-preserve-unknown-fields")
    if schema.enables("x-kubernetes-embedded-resource") {
      errors.expect("object", of: schema, at: path, "if x-kubernetes-embedded-resource is true")
      if !keepsUnknown, schema.schemaProperties.isEmpty {
        errors.required(
          path + ".properties",
          "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"
        )
      }
    } else if type.isEmpty, !isIntOrString, !keepsUnknown {
      errors.required(path + ".type", "must not be empty " + level.rawValue)
    }
    if level == .root, !type.isEmpty, type != "object" {
      errors.invalid(path + ".type", string: type, "must be object at the root")
    }
    for key in ["x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource"]
    where isIntOrString && schema.enables(key) {
      errors.invalid(
        path + "." + key, "true", "must be false if x-kubernetes-int-or-string is true")
    }
  }

  /// Checks the declarations of `apiVersion`, `kind` and `metadata`.
  private mutating func checkResource(_ schema: Value, _ level: Level, at path: String) {
    for (name, type) in [("apiVersion", "string"), ("kind", "string"), ("metadata", "object")] {
      guard let found = schema.schemaProperties[name]?.schemaType, found != type else { continue }
      errors.invalid("\(path).properties[\(name)].type", string: found, "must be " + type)
    }
    guard level == .root, let metadata = schema.schemaProperties["metadata"] else { return }
    let restrictsMore: Bool =
      metadata.schemaProperties.contains { !["name", "generateName"].contains($0.0) }
      || (metadata.object ?? Fields()).contains {
        !["type", "properties", "default", "example"].contains($0.0) && metadata.specifies($0.0)
      }
    if restrictsMore {
      errors.forbidden(
        path + ".properties[metadata]",
        "must not specify anything other than name and generateName, but metadata is implicitly specified"
      )
    }
  }

  // MARK: allOf, anyOf, oneOf and not

  private mutating func checkJunctors(of schema: Value, at path: String, allowsIntOrString: Bool) {
    if let pattern = schema["pattern"]?.string, let problem = Self.problem(ofPattern: pattern) {
      errors.invalid(
        path + ".pattern", string: pattern,
        "must be a valid regular expression, but isn't: error parsing regexp: " + problem)
    }
    let skipsAnyOf: Bool = allowsIntOrString && schema["anyOf"] == Self.intOrString
    for (step, branch) in schema.schemaBranches where !(skipsAnyOf && step.hasPrefix(".anyOf")) {
      checkBranch(
        branch, at: path + step, allowsIntOrString: allowsIntOrString && step == ".allOf[0]")
    }
  }

  /// Checks a schema under a junctor (`allOf`, `anyOf`, `oneOf` or `not`), which may only constrain
  /// values.
  private mutating func checkBranch(_ schema: Value, at path: String, allowsIntOrString: Bool) {
    checkJunctors(of: schema, at: path, allowsIntOrString: allowsIntOrString)
    if let items = schema["items"] {
      checkBranch(items, at: path + ".items", allowsIntOrString: false)
    }
    for (name, property) in schema.schemaProperties {
      let fieldPath: String = "\(path).properties[\(name)]"
      checkBranch(property, at: fieldPath, allowsIntOrString: false)
      if name == "metadata" {
        errors.forbidden(fieldPath, "must not be specified in a nested context")
      }
    }
    for (state, keys) in Self.forbiddenInBranches {
      for key in keys where schema.specifies(key) {
        errors.forbidden(path + "." + key, "must be \(state) to be structural")
      }
    }
  }

  private static let forbiddenInBranches: [(state: String, keys: [String])] = [
    (
      "empty",
      ["type", "title", "description", "x-kubernetes-list-map-keys", "x-kubernetes-validations"]
    ),
    (
      "undefined",
      ["additionalProperties", "default", "x-kubernetes-list-type", "x-kubernetes-map-type"]
    ),
    (
      "false",
      [
        "nullable", "x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource",
        "x-kubernetes-int-or-string",
      ]
    ),
  ]

  /// Checks that every field that the root's junctors constrain is also declared outside them.
  private mutating func checkCompleteness(
    of schema: Value, in specified: Value, at path: String, specifiedAt specifiedPath: String
  ) {
    for (step, branch) in schema.schemaBranches {
      checkSpecified(branch, in: specified, at: path + step, specifiedAt: specifiedPath)
    }
  }

  private mutating func checkSpecified(
    _ branch: Value, in specified: Value?, at path: String, specifiedAt specifiedPath: String
  ) {
    guard let specified else {
      return errors.required(specifiedPath, "because it is defined in " + path)
    }
    checkCompleteness(of: branch, in: specified, at: path, specifiedAt: specifiedPath)
    if let items = branch["items"] {
      checkSpecified(
        items, in: specified["items"], at: path + ".items", specifiedAt: specifiedPath + ".items")
    }
    for (name, property) in branch.schemaProperties {
      let step: String = ".properties[\(name)]"
      checkSpecified(
        property, in: specified.schemaProperties[name], at: path + step,
        specifiedAt: specifiedPath + step)
    }
  }

  // MARK: Patterns

  /// The error of Go's `regexp` for unbalanced brackets, a leading repetition or a lookaround.
  private static func problem(ofPattern pattern: String) -> String? {
    if let first = pattern.first, "*+?".contains(first) {
      return "missing argument to repetition operator: `\(first)`"
    }
    var depth: Int = 0
    var openClass: Substring?
    var rest: Substring = pattern[...]
    while let character = rest.first {
      if character == "\\" {
        rest = rest.dropFirst()
      } else if openClass != nil {
        if character == "]" { openClass = nil }
      } else if character == "[" {
        openClass = rest
      } else if rest.hasPrefix("(?=") || rest.hasPrefix("(?!") {
        return "invalid or unsupported Perl syntax: `\(rest.prefix(3))`"
      } else if character == "(" || character == ")" {
        depth += character == "(" ? 1 : -1
        if depth < 0 { return "unexpected ): `\(pattern)`" }
      }
      rest = rest.dropFirst()
    }
    if let openClass { return "missing closing ]: `\(openClass)`" }
    return depth > 0 ? "missing closing ): `\(pattern)`" : nil
  }
}

// Accessors for a value that holds a JSONSchemaProps.
extension Value {
  var schemaType: String { self["type"]?.string ?? "" }
  var schemaProperties: Fields { self["properties"]?.object ?? Fields() }

  /// The schemas under the junctors, each with its step in a field path.
  var schemaBranches: [(step: String, schema: Value)] {
    var found: [(step: String, schema: Value)] = []
    if let negated = self["not"], negated.object != nil { found.append((".not", negated)) }
    for key in ["allOf", "oneOf", "anyOf"] {
      for (index, branch) in (self[key]?.array ?? []).enumerated() {
        found.append((".\(key)[\(index)]", branch))
      }
    }
    return found
  }

  func enables(_ key: String) -> Bool { self[key]?.bool == true }

  /// False for a keyword that is absent or has Go's zero value.
  func specifies(_ key: String) -> Bool {
    guard let value = self[key], !value.isNull else { return false }
    return ["default", "additionalProperties"].contains(key)
      || !(value.bool == false || value.string == "" || value.array?.isEmpty == true)
  }
}

extension FieldErrors {
  /// Reports a schema whose type is not the one that another keyword needs.
  mutating func expect(_ type: String, of schema: Value, at path: String, _ condition: String) {
    let detail: String = "must be \(type) \(condition)"
    if schema.schemaType.isEmpty {
      required(path + ".type", detail)
    } else if schema.schemaType != type {
      invalid(path + ".type", string: schema.schemaType, detail)
    }
  }
}
