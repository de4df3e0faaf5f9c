import Tree

/// The API server's validation of values that the simulation does not depend on.
///
/// These rules are separate from each kind's `validate`, because released world files, lessons and
/// transcripts may break them, and must still load. `scripts/differential/validation.py` compares
/// both sets of rules with a real API server.
public enum ValueRules {
  typealias Rule = @Sendable (FieldValue, inout FieldErrors) -> Void

  /// Checks every struct in an object's tree.
  public static func validate(_ tree: Value, of structure: Structure, _ errors: inout FieldErrors) {
    validate(FieldValue(value: tree, path: ""), of: structure, &errors)
  }

  private static func validate(
    _ object: FieldValue, of structure: Structure, _ errors: inout FieldErrors
  ) {
    rules[structure.name]?(object, &errors)
    for name in object.value?.object?.names ?? [] where name != "status" {
      guard let shape = structure[name]?.shape else { continue }
      if let inner = shape.structure {
        validate(object[name], of: inner, &errors)
      } else if case .list(let element) = shape, let inner = element.structure {
        for item in object[name].items { validate(item, of: inner, &errors) }
      }
    }
  }

  /// The rules, by the Go type name of the struct that each one checks.
  static let rules: [String: Rule] = [podRules, volumeRules, jobRules, networkRules, clusterRules]
    .reduce(into: [:]) { all, part in all.merge(part) { first, _ in first } }
}
