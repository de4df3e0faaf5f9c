import Cluster
import Flags
import Tree

/// The result of changing one object.
enum Alteration {
  /// The changed object, and errors for the parts that could not be changed.
  case changed(Value, [Problem] = [])
  case failed([Problem])
}

extension KubectlSession {
  /// Applies `change` to each target and sends the difference as a merge patch, as `set` and
  /// `rollout` do (`CalculatePatches`). Returns the errors for all targets.
  /// - Parameter operation: The text to print after each changed object's name.
  /// - Parameter refusal: The prefix for the server's error message if a patch fails.
  /// - Parameter unchanged: Returns the error, if any, for a target that `change` leaves as it is.
  mutating func alter(
    _ targets: [Target], _ flags: ParsedFlags, operation: String, refusal: String,
    unchanged: ((Target) -> Problem?)? = nil, _ change: (Value, Target) -> Alteration
  ) throws(Halt) -> [Problem] {
    try targets.map { target throws(Halt) in
      try alter(
        target, flags, operation: operation, refusal: refusal, unchanged: unchanged, change)
    }.flatMap { $0 }
  }

  private mutating func alter(
    _ target: Target, _ flags: ParsedFlags, operation: String, refusal: String,
    unchanged: ((Target) -> Problem?)?, _ change: (Value, Target) -> Alteration
  ) throws(Halt) -> [Problem] {
    guard var live = target.record?.tree ?? target.tree else { return [] }
    let isLocal = flags.isKnown("local") && flags.bool("local")
    if isLocal { live = typed(live, target.kind) }
    let desired: Value
    var problems: [Problem]
    switch change(live, target) {
    case .failed(let found): return found
    case .changed(let tree, let found):
      desired = tree
      problems = found
    }
    let recorded = ChangeCause.recorded(desired, flags, verb)
    if recorded == live {
      if let problem = unchanged?(target) { problems.append(problem) }
      return problems
    }
    if flags.dryRun == .client || isLocal {
      try report(recorded, operation, flags)
      return problems
    }
    let difference = MergePatch.difference(from: live, to: recorded)
    let response = try request(patch(target, difference, .merge, flags))
    if let status = response.failure {
      problems.append(.message(refusal + status.message))
      return problems
    }
    try report(response.tree ?? recorded, operation, flags)
    return problems
  }

  /// Round-trips an object through its typed struct, which adds empty fields and drops unknown
  /// ones.
  mutating func typed(_ tree: Value, _ kind: Int) -> Value {
    guard let record = try? kinds()[kind].decode(tree) else { return tree }
    return record.tree
  }

  /// Returns the targets of `label` or `annotate`: live objects, or the manifests with `--local`.
  mutating func metadataTargets(
    _ arguments: [String], _ flags: ParsedFlags
  ) throws(Halt) -> (targets: [Target], problems: [Problem]) {
    if flags.bool("local") { return (try targets(arguments, flags), []) }
    // `--all` is ignored when objects are named.
    let isNamed = arguments.count > 1 || arguments.contains { $0.contains("/") }
    return try fetched(arguments, isNamed ? flags.without("all") : flags)
  }

  /// Prints the notice for a selector that matches nothing, which is not an error.
  mutating func warnNoResources() { warn("No resources found in \(namespace) namespace.") }

  /// True when the line names one object, instead of selecting one or more (`IntoSingleItemImplied`).
  func isSingle(_ targets: [Target], _ arguments: [String], _ flags: ParsedFlags) -> Bool {
    let hasSelector = flags.bool("all") || flags.isSet("selector") || flags.isSet("field-selector")
    return targets.count == 1 && !hasSelector
  }

  /// Returns the targets of a `set` command: live objects, or the manifests with `--local`.
  mutating func setTargets(
    _ arguments: [String], _ flags: ParsedFlags
  ) throws(Halt) -> (targets: [Target], problems: [Problem]) {
    if arguments.isEmpty, !flags.hasFiles { throw fail(TargetQuery.missing) }
    _ = try dryRun(flags)
    if flags.bool("local") { return (try targets(arguments, flags), []) }
    return try fetched(arguments, flags)
  }
}

extension FlagSpec {
  /// The flags of `kubectl set …`.
  static let setting = files + writing + [all, labelSelector, local, record]
}
