import Cluster
import Flags
import Tree

/// `kubectl set selector`.
struct SetSelector: Verb {
  let path = ["set", "selector"]
  let flags =
    FlagSpec.setting.filter { !["selector", "kustomize"].contains($0.name) } + [
      FlagSpec.resourceVersion
    ]

  /// Formats a selector requirement like Go's `%v`.
  private static func goText(_ requirement: Value) -> String {
    let values = (requirement["values"]?.array ?? []).compactMap(\.string)
    return
      "{\(requirement["key"]?.string ?? "") \(requirement["operator"]?.string ?? "") [\(values.joined(separator: " "))]}"
  }

  /// Formats a selector requirement like Go's `%+v`, with field names.
  static func goFields(_ requirement: Value) -> String {
    let values = (requirement["values"]?.array ?? []).compactMap(\.string)
    return
      "{Key:\(requirement["key"]?.string ?? "") Operator:\(requirement["operator"]?.string ?? "") Values:[\(values.joined(separator: " "))]}"
  }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var arguments = flags.positional
    if arguments.isEmpty { throw kubectl.fail("one selector is required") }
    let text = arguments.removeLast()
    let selector = try kubectl.labelSelector(text)
    var (targets, problems) = try kubectl.setTargets(arguments, flags)
    problems += try kubectl.alter(
      targets, flags, operation: "selector updated", refusal: ""
    ) { tree, target in
      guard target.resource.groupResource == "services" else {
        return .failed([.message("setting a selector is only supported for Services")])
      }
      if let expressions = selector["matchExpressions"]?.array, !expressions.isEmpty {
        let list = expressions.map { Self.goText($0) }.joined(separator: " ")
        return .failed([
          .message("match expression [\(list)] not supported on this object")
        ])
      }
      var desired = tree
      desired.set("spec", "selector", to: selector["matchLabels"])
      return .changed(desired)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}
