import Cluster
import Flags
import Tree

/// A `kubectl create TYPE NAME` verb, which generates one object from flags.
protocol Generator: Verb {
  /// The names of the required flags.
  var required: [String] { get }
  /// The prefix of the server's error message; nil when the message is printed alone.
  var failure: String? { get }
  var isNamespaced: Bool { get }
  /// The flags that are specific to this generator.
  var ownFlags: [FlagSpec] { get }
  /// Builds the object as kubectl sends it, including the empty fields that Go serializes.
  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value
}

extension Generator {
  var required: [String] { [] }
  var failure: String? { nil }
  var isNamespaced: Bool { true }
  var ownFlags: [FlagSpec] { [] }
  var flags: [FlagSpec] {
    ownFlags + FlagSpec.writing + [FlagSpec.saveConfig, FlagSpec.validate]
  }

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    try requireFlags(required, flags)
    let names = flags.beforeDash
    guard names.count == 1 else {
      throw usageError("exactly one NAME is required, got \(names.count)")
    }
    let dryRun = try kubectl.dryRun(flags)
    var tree = try object(names[0], flags, &kubectl)
    if flags.isKnown("append-hash"), flags.bool("append-hash") { tree = ContentHash.named(tree) }
    if isNamespaced, kubectl.isNamespaceSet {
      tree.set("metadata", "namespace", to: .string(kubectl.namespace))
    }
    if flags.bool("save-config") {
      tree = LastApplied.saved(kubectl.release.serialized(tree), kubectl.kindType(of: tree))
    }
    if dryRun != .client { tree = try kubectl.create(tree, flags, failure: failure) }
    try kubectl.reportTyped(tree, "created", flags)
    return 0
  }

  /// Fails with cobra's message if a required flag is missing.
  func requireFlags(_ required: [String], _ flags: ParsedFlags) throws(Halt) {
    let missing = required.filter { !flags.isSet($0) }
    if missing.isEmpty { return }
    let list = missing.map(goQuoted).joined(separator: ", ")
    throw .failure("error: required flag(s) \(list) not set")
  }
}

extension KubectlSession {
  /// Creates an object and returns the server's version of it.
  /// - Parameter failure: The prefix for the server's error message, if any.
  mutating func create(
    _ tree: Value, _ flags: ParsedFlags, failure: String?
  ) throws(Halt) -> Value {
    let version = tree["apiVersion"]?.string ?? ""
    guard let kind = kind(apiVersion: version, kind: tree["kind"]?.string ?? "") else {
      throw fail(Status(404, "NotFound", "the server could not find the requested resource"))
    }
    let apiRequest = try write(.create, kind, namespace(for: resource(kind)), "", tree, flags)
    let response = try request(apiRequest)
    if let status = response.failure {
      throw failure.map { fail("\($0) \(status.errorText)") } ?? fail(status)
    }
    return response.tree ?? tree
  }
}

extension Value {
  /// Returns a new object with only its type and name.
  static func object(_ apiVersion: String, _ kind: String, _ name: String) -> Value {
    [
      "apiVersion": .string(apiVersion), "kind": .string(kind),
      "metadata": ["creationTimestamp": .null, "name": .string(name)],
    ]
  }

  static func strings(_ texts: [String]) -> Value { .array(texts.map { .string($0) }) }
}
