import Cluster
import Flags
import Resources
import Simulation
import Tree

extension KubectlSession {
  /// Validates `--dry-run` and returns its strategy (`GetDryRunStrategy`). A bare `--dry-run` or a
  /// Boolean value is accepted with a deprecation warning.
  package mutating func dryRun(_ flags: ParsedFlags) throws(Halt) -> DryRun {
    guard flags.isSet("dry-run") else { return .none }
    let value = flags.string("dry-run")
    switch value {
    case "none", "client", "server": break
    case "unchanged":
      warnInLog(
        "helpers.go:702", "--dry-run is deprecated and can be replaced with --dry-run=client.")
    default:
      guard let isOn = FlagText.bool(value) else {
        throw fail("Invalid dry-run value (\(value)). Must be \"none\", \"server\", or \"client\".")
      }
      let replacement = isOn ? "client" : "none"
      warnInLog(
        isOn ? "helpers.go:716" : "helpers.go:719",
        "--dry-run=\(value) is deprecated (boolean value) and can be replaced with --dry-run=\(replacement)."
      )
    }
    return flags.dryRun
  }

  /// Prints a warning to standard error with klog's header: severity, date, time, process ID and
  /// source location (klog/v2, `formatHeader`).
  private mutating func warnInLog(_ sourceLocation: String, _ text: String) {
    let time = Timestamp(microseconds: MicroTime(system.now()).unixMicroseconds).klogText
    let pid = String(system.processNumber)
    let padding = String(repeating: " ", count: max(0, 7 - pid.count))
    warn("W\(time) \(padding)\(pid) \(sourceLocation)] \(text)")
  }

  /// Parses `--validate`, which sets how the server treats unknown fields.
  package func fieldValidation(_ flags: ParsedFlags) throws(Halt) -> FieldValidation {
    let value = flags.string("validate")
    switch value {
    case "true", "strict", "": return .strict
    case "warn": return .warn
    case "false", "ignore": return .ignore
    default:
      throw fail(
        "invalid - validate option \(goQuoted(value)); must be one of: strict (or true), warn, ignore (or false)"
      )
    }
  }

  /// Prints the result of a write, such as `pod/web created`, or the object in the `-o` format.
  package mutating func report(
    _ tree: Value, _ operation: String, _ flags: ParsedFlags
  ) throws(Halt) {
    let format = try outputFormat(flags)
    try printObject(tree, format, flags, operation: operation + flags.dryRun.suffix)
  }

  /// Like `report`, but JSON fields appear in Go struct order, as they do for a typed object.
  package mutating func reportTyped(
    _ tree: Value, _ operation: String, _ flags: ParsedFlags
  ) throws(Halt) {
    let format = try outputFormat(flags)
    guard case .json = format else { return try report(tree, operation, flags) }
    try printTyped(tree, format, flags)
  }

  /// Like `printObject`, but JSON fields appear in Go struct order.
  mutating func printTyped(
    _ tree: Value, _ format: OutputFormat, _ flags: ParsedFlags
  ) throws(Halt) {
    guard case .json = format else { return try printObject(tree, format, flags) }
    let shown = flags.bool("show-managed-fields") ? tree : tree.withoutManagedFields
    print(DeclaredOrder.json(release.serialized(shown), kindType(of: tree), indent: 4))
  }

  /// Returns an object's type, or nil if the kind is unknown or the object is in an older API
  /// version.
  mutating func kindType(of tree: Value) -> (any KindType)? {
    let version = tree["apiVersion"]?.string ?? ""
    if OlderVersion.isOlder(tree) { return nil }
    return kind(apiVersion: version, kind: tree["kind"]?.string ?? "").map { kinds()[$0] }
  }

  /// Builds, but does not send, a write request with the `--dry-run` and `--validate` options.
  ///
  /// The output format is validated before anything is written.
  package mutating func write(
    _ verb: RequestVerb, _ kind: Int, _ namespace: String, _ name: String, _ tree: Value,
    _ flags: ParsedFlags
  ) throws(Halt) -> Request {
    var apiRequest = Request(verb, kind, namespace: namespace, name: name)
    var tree = tree
    // An exported object can be created as it is (cli-runtime, `Helper.CreateWithOptions`).
    if verb == .create, tree.has("metadata", "resourceVersion") {
      tree.set("metadata", "resourceVersion", to: nil)
    }
    apiRequest.body = .tree(tree)
    if flags.isKnown("output") { _ = try outputFormat(flags) }
    apiRequest.isDryRun = flags.isKnown("dry-run") && flags.dryRun == .server
    if flags.isKnown("validate") { apiRequest.fieldValidation = try fieldValidation(flags) }
    return apiRequest
  }

  /// Builds, but does not send, a patch request.
  package mutating func patch(
    _ target: Target, _ tree: Value, _ type: PatchType, _ flags: ParsedFlags
  ) throws(Halt) -> Request {
    var apiRequest = try write(.patch, target.kind, target.namespace, target.name, tree, flags)
    apiRequest.patchType = type
    return apiRequest
  }

  /// Resolves and fetches the objects that the command line selects. Throws if every fetch fails.
  package mutating func fetched(
    _ arguments: [String], _ flags: ParsedFlags, listsAll: Bool = false
  ) throws(Halt) -> (targets: [Target], problems: [Problem]) {
    let wanted = try targets(arguments, flags, listsAll: listsAll)
    let (found, problems) = try fetch(wanted)
    if found.isEmpty, let halt = Problem.halt(problems) { throw halt }
    return (found, problems)
  }

}

extension Response {
  /// The object in the response body, if any.
  package var tree: Value? {
    switch body {
    case .record(let record): record.tree
    case .tree(let tree): tree
    default: nil
    }
  }
}

extension Target {
  /// `deployments/web`, as `resource.Info.ObjectName`.
  package var objectName: String { resource.plural + "/" + name }
}

extension FlagSpec {
  /// The flags of every verb that writes.
  package static let writing = output + [dryRun, fieldManager]

  static let saveConfig = FlagSpec("save-config", nil, .bool)
  static let all = FlagSpec("all", nil, .bool)
  static let overwrite = FlagSpec("overwrite", nil, .bool)
  static let local = FlagSpec("local", nil, .bool)
}
