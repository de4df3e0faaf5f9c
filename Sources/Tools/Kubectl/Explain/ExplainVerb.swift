import Cluster
import Flags
import Resources
import Tree

/// `kubectl explain`, which documents the fields of a kind from its schema.
struct ExplainVerb: Verb {
  let path = ["explain"]
  let flags = [
    FlagSpec("api-version"), FlagSpec("output", "o", default: "plaintext"),
    FlagSpec("recursive", nil, .bool),
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard let argument = flags.positional.first else {
      throw kubectl.fail(
        "You must specify the type of resource to explain. Use \"kubectl api-resources\" for a complete list of supported resources."
      )
    }
    if flags.positional.count > 1 {
      throw kubectl.fail("We accept only this format: explain RESOURCE")
    }
    guard ["plaintext", "plaintext-openapiv2"].contains(flags.string("output")) else {
      throw kubectl.fail(
        "unrecognized format: \(flags.string("output"))")
    }
    if argument.hasPrefix(".") {
      throw kubectl.fail("invalid jsonpath syntax, first node must be field node")
    }
    if let status = try kubectl.getNonResource("/openapi/v3").failure { throw kubectl.fail(status) }
    var found = find(argument, &kubectl)
    let version = flags.string("api-version")
    let variant = (found?.kind).flatMap {
      OlderVersion.structure(version, of: kubectl.resource($0).kind)
        ?? NewEvent.structure(version, of: kubectl.resource($0).kind)
    }
    if !version.isEmpty, variant == nil, let kind = found?.kind {
      let named = kubectl.resource(kind)
      let indexInVersion = kubectl.kinds().firstIndex {
        $0.resource.plural == named.plural && $0.resource.apiVersion == version
      }
      guard let indexInVersion else {
        throw kubectl.fail(
          "couldn't find resource for \"\(version.contains("/") ? version : "/" + version), Resource=\(named.plural)\""
        )
      }
      found?.kind = indexInVersion
    }
    guard let found else {
      let name = argument.split(separator: ".").first.map(String.init) ?? argument
      throw .exit(1, "the server doesn't have a resource type \(goQuoted(name))")
    }
    let type = kubectl.kinds()[found.kind]
    var page = Explanation(type, kubectl.language, isRecursive: flags.bool("recursive"))
    if let variant { page = Explanation(variant, in: version, page) }
    guard let text = page.text(found.path) else {
      kubectl.write(page.title)
      throw kubectl.fail("field \(goQuoted(found.path.last ?? "")) does not exist")
    }
    kubectl.write(text)
    return 0
  }

  /// Splits `RESOURCE[.GROUP].FIELD…` into a kind and a field path. The longest resource name wins.
  private func find(
    _ argument: String, _ kubectl: inout KubectlSession
  ) -> (kind: Int, path: [String])? {
    let parts = argument.split(separator: ".", omittingEmptySubsequences: true).map(String.init)
    guard let first = parts.first, let kind = kubectl.lookUpKind(first) else { return nil }
    for count in stride(from: parts.count, to: 1, by: -1) {
      let head = parts.prefix(count).joined(separator: ".")
      if let kind = kubectl.lookUpKind(head) { return (kind, Array(parts.dropFirst(count))) }
    }
    return (kind, Array(parts.dropFirst()))
  }
}
