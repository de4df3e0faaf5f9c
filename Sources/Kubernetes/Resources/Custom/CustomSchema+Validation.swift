import Tree

/// Validates a value, with the messages of `k8s.io/kube-openapi/pkg/validation`.
extension CustomSchema {
  /// A value that equals `old` is accepted, even under a stricter schema (ratcheting, KEP-4008).
  func validate(_ value: Value, old: Value? = nil, at path: String, _ errors: inout FieldErrors) {
    if value == old { return }
    if value.isNull, tree["nullable"]?.bool == true { return }
    guard hasRightType(value, at: path, &errors) else { return }
    validateEnumeration(value, at: path, &errors)
    switch value {
    case .object(let members): validate(members, old: old, at: path, &errors)
    case .array(let elements): validate(elements, at: path, &errors)
    case .string(let text): validate(text, at: path, &errors)
    case .int, .decimal: validateNumber(value, at: path, &errors)
    case .null, .bool: break
    }
  }

  private func childPath(_ path: String, _ name: String) -> String {
    path.isEmpty ? name : path + "." + name
  }

  private func hasRightType(
    _ value: Value, at path: String, _ errors: inout FieldErrors
  ) -> Bool {
    let type = tree["type"]?.string ?? ""
    if tree["x-kubernetes-int-or-string"]?.bool == true {
      switch value {
      case .int, .string: return true
      default: break
      }
    }
    let isRight: Bool =
      switch (type, value) {
      case ("object", .object), ("array", .array), ("string", .string), ("boolean", .bool),
        ("integer", .int), ("number", .int), ("number", .decimal), ("", _):
        true
      default: false
      }
    if !isRight {
      let found =
        switch value {
        case .int: "integer"
        case .bool: "boolean"
        case .decimal: "number"
        default: value.typeName
        }
      errors.invalid(
        path, quoted(found), "\(path) in body must be of type \(type): \(quoted(found))")
    }
    return isRight
  }

  private func validateEnumeration(
    _ value: Value, at path: String, _ errors: inout FieldErrors
  ) {
    guard let allowed = tree["enum"]?.array, !allowed.contains(value) else { return }
    errors.unsupported(
      path, value.string ?? value.json(), allowed.map { $0.string ?? $0.json() })
  }

  // MARK: Objects and arrays

  private func validate(
    _ members: Fields, old: Value?, at path: String, _ errors: inout FieldErrors
  ) {
    let properties = tree["properties"]?.object ?? Fields()
    for (name, member) in members {
      if let property = properties[name] {
        CustomSchema(property).validate(member, old: old?[name], at: childPath(path, name), &errors)
      } else if let additional = tree["additionalProperties"], additional.object != nil {
        CustomSchema(additional).validate(
          member, old: old?[name], at: childPath(path, name), &errors)
      }
    }
    for name in tree["required"]?.array?.compactMap(\.string) ?? [] where members[name] == nil {
      errors.required(childPath(path, name))
    }
    if let maximum = tree["maxProperties"]?.int, members.count > Int(maximum) {
      errors.tooMany(path, members.count, Int(maximum))
    }
    if let minimum = tree["minProperties"]?.int, members.count < Int(minimum) {
      errors.invalid(
        path, Int64(members.count), "\(path) in body should have at least \(minimum) properties")
    }
  }

  private func validate(_ elements: [Value], at path: String, _ errors: inout FieldErrors) {
    if let maximum = tree["maxItems"]?.int, elements.count > Int(maximum) {
      errors.tooMany(path, elements.count, Int(maximum))
    }
    if let minimum = tree["minItems"]?.int, elements.count < Int(minimum) {
      errors.invalid(
        path, Int64(elements.count), "\(path) in body should have at least \(minimum) items")
    }
    if let items = tree["items"] {
      for (index, element) in elements.enumerated() {
        CustomSchema(items).validate(element, at: "\(path)[\(index)]", &errors)
      }
    }
    guard merging != .atomic || tree["uniqueItems"]?.bool == true else { return }
    var seen = Set<Value>()
    for (index, var key) in elements.enumerated() {
      if case .byKey(let names, _) = merging {
        key = .object(Fields(names.compactMap { name in key[name].map { (name, $0) } }))
      }
      if seen.insert(key).inserted { continue }
      errors.duplicate("\(path)[\(index)]", errors.showsJSON ? key.json() : key.goSyntax)
    }
  }

  // MARK: Scalars

  private func validate(_ text: String, at path: String, _ errors: inout FieldErrors) {
    let count = text.unicodeScalars.count
    if let maximum = tree["maxLength"]?.int, count > Int(maximum) {
      errors.tooLong(path, Int(maximum))
    }
    if let minimum = tree["minLength"]?.int, count < Int(minimum) {
      errors.invalid(
        path, string: text, "\(path) in body should be at least \(minimum) chars long")
    }
    if let pattern = tree["pattern"]?.string, let expression = try? Regex(pattern),
      (try? expression.firstMatch(in: text)) == nil
    {
      errors.invalid(path, string: text, "\(path) in body should match '\(pattern)'")
    }
  }

  private func validateNumber(_ value: Value, at path: String, _ errors: inout FieldErrors) {
    guard let number = Self.quantity(value) else { return }
    let shown = value.json()
    if let bound = tree["minimum"], let minimum = Self.quantity(bound) {
      let isExclusive = tree["exclusiveMinimum"]?.bool == true
      if number < minimum || isExclusive && number == minimum {
        let relation = isExclusive ? "greater than" : "greater than or equal to"
        errors.invalid(path, shown, "\(path) in body should be \(relation) \(bound.json())")
      }
    }
    if let bound = tree["maximum"], let maximum = Self.quantity(bound) {
      let isExclusive = tree["exclusiveMaximum"]?.bool == true
      if maximum < number || isExclusive && number == maximum {
        let relation = isExclusive ? "less than" : "less than or equal to"
        errors.invalid(path, shown, "\(path) in body should be \(relation) \(bound.json())")
      }
    }
    if let factor = tree["multipleOf"]?.int, factor > 0, let integer = value.int,
      integer % factor != 0
    {
      errors.invalid(path, shown, "\(path) in body should be a multiple of \(factor)")
    }
  }

  /// Converts a number to a `Quantity`, which compares decimals exactly.
  private static func quantity(_ value: Value) -> Quantity? {
    switch value {
    case .int(let number): Quantity(number)
    case .decimal(let text): try? Quantity(parsing: text)
    default: nil
    }
  }
}
