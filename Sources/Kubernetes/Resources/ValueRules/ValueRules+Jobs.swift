import Tree

// The value rules for Jobs, following `validateJobSpec` in pkg/apis/batch/validation.
extension ValueRules {
  static let jobRules: [String: Rule] = [
    "JobSpec": { spec, errors in
      let completions: Int64? = spec["completions"].int
      if let maxFailed = spec["maxFailedIndexes"].int, let completions, maxFailed > completions {
        errors.invalid(
          spec["maxFailedIndexes"].path, maxFailed, "must be less than or equal to completions")
      }
      if spec["podFailurePolicy"].isSet, spec["podReplacementPolicy"].text == "TerminatingOrFailed"
      {
        errors.checkIfSet(spec["podReplacementPolicy"], isOneOf: ["Failed"])
      }
      if spec["managedBy"].isSet {
        errors.require(spec["managedBy"], with: NameRules.domainPrefixedPath)
      }
      let pod: FieldValue = spec["template"]["spec"]
      let names: [String] = (pod["containers"].items + pod["initContainers"].items)
        .map { $0["name"].text }
      for rule in spec["podFailurePolicy"]["rules"].items {
        errors.checkIfSet(rule["onExitCodes"]["containerName"]) { name in
          if names.contains(name) { return [] }
          return ["must be one of the container or initContainer names in the pod template"]
        }
      }
      for rule in spec["successPolicy"]["rules"].items {
        validateSuccessRule(rule, completions: completions ?? 0, &errors)
      }
    },
    "PodFailurePolicyRule": { rule, errors in
      require(rule["action"], isOneOf: ["Count", "FailIndex", "FailJob", "Ignore"], &errors)
      guard !rule["onExitCodes"].isSet, rule["onPodConditions"].items.isEmpty else { return }
      errors.invalid(
        rule.path, string: "", "specifying one of OnExitCodes and OnPodConditions is required")
    },
    "PodFailurePolicyOnExitCodesRequirement": { requirement, errors in
      require(requirement["operator"], isOneOf: ["In", "NotIn"], &errors)
      let codes: [FieldValue] = requirement["values"].items
      if codes.isEmpty {
        errors.invalid(requirement["values"].path, "[]int32(nil)", "at least one value is required")
      }
      var seen: Set<Int64?> = []
      for code in codes where !seen.insert(code.int).inserted {
        errors.duplicate(code.path, "\(code.int ?? 0)")
      }
      guard requirement["operator"].text == "In" else { return }
      for code in codes where code.int == 0 {
        errors.invalid(code.path, 0, "must not be 0 for the In operator")
      }
    },
    "PodFailurePolicyOnPodConditionsPattern": { pattern, errors in
      errors.check(pattern["type"], with: NameRules.qualifiedName)
      // An empty status defaults to True.
      if pattern["status"].text.isEmpty { return }
      errors.checkIfSet(pattern["status"], isOneOf: ["False", "True", "Unknown"])
    },
  ]

  private static func require(
    _ field: FieldValue, isOneOf supported: [String], _ errors: inout FieldErrors
  ) {
    guard field.text.isEmpty else { return errors.checkIfSet(field, isOneOf: supported) }
    errors.required(field.path, "valid values: [\(supported.map(quoted).joined(separator: " "))]")
  }

  private static func validateSuccessRule(
    _ rule: FieldValue, completions: Int64, _ errors: inout FieldErrors
  ) {
    let indexes: FieldValue = rule["succeededIndexes"]
    var indexCount: Int64 = 0
    for interval in indexes.text.split(separator: ",") {
      let ends: [Substring] = interval.split(separator: "-", omittingEmptySubsequences: false)
      if let invalidEnd = ends.first(where: { Int32($0) == nil }) {
        let problem: String =
          "cannot convert string to integer for index: " + quoted(String(invalidEnd))
        return errors.check(indexes) { _ in ["error parsing succeededIndexes: " + problem] }
      }
      let numbers: [Int64] = ends.compactMap { Int64($0) }
      indexCount += (numbers.last ?? 0) - (numbers.first ?? 0) + 1
    }
    guard let count = rule["succeededCount"].int else { return }
    let path: String = rule["succeededCount"].path
    errors.checkNotNegative(count, path)
    if count > completions {
      errors.invalid(
        path, count,
        "must be less than or equal to \(completions) (the number of specified completions)")
    }
    if indexes.isSet, count > indexCount {
      errors.invalid(
        path, count,
        "must be less than or equal to \(indexCount) (the number of indexes in the specified succeededIndexes field)"
      )
    }
  }
}
