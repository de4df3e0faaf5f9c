import Cluster
import Flags
import Manifest
import Tree

/// `kubectl patch`.
struct Patch: Verb {
  let path = ["patch"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec("patch", "p"), FlagSpec("patch-file"), FlagSpec("type", default: "strategic"),
      FlagSpec.subresource, FlagSpec.local, FlagSpec.record,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let type = try type(flags, kubectl)
    _ = try kubectl.dryRun(flags)
    let text = try text(flags, &kubectl)
    var targets = try kubectl.targets(flags.positional, flags)
    if targets.isEmpty { throw kubectl.fail("no resources to patch") }
    var problems: [Problem] = []
    if !flags.bool("local") { (targets, problems) = try kubectl.fetch(targets) }
    problems += try targets.map { target throws(Halt) in
      try patch(target, text, type, flags, &kubectl)
    }.compactMap { $0 }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  private func type(_ flags: ParsedFlags, _ kubectl: KubectlSession) throws(Halt) -> PatchType {
    switch flags.string("type").lowercased() {
    case "json": return .json
    case "merge": return .merge
    case "strategic": return .strategic
    default:
      throw kubectl.fail(
        "--type must be one of [json merge strategic], not \(goQuoted(flags.string("type")))")
    }
  }

  private func text(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> String {
    let inline = flags.string("patch")
    let file = flags.string("patch-file")
    if inline.isEmpty, file.isEmpty {
      throw kubectl.fail(
        "must specify --patch or --patch-file containing the contents of the patch")
    }
    if !inline.isEmpty, !file.isEmpty {
      throw kubectl.fail("cannot specify --patch and --patch-file together")
    }
    if file.isEmpty { return inline }
    do throws(Halt) { return try kubectl.system.readFile(file) } catch {
      guard case .exit = error else { throw error }
      throw kubectl.fail("unable to read patch file: open \(file): no such file or directory")
    }
  }

  private func patch(
    _ target: Target, _ text: String, _ type: PatchType, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem? {
    let change: Value
    switch read(text, shownAs: flags.string("patch")) {
    case .value(let value): change = value
    case .problem(let problem): return problem
    }
    guard let before = target.record?.tree ?? target.tree else { return nil }
    if flags.dryRun == .client || flags.bool("local") {
      let after = try applyLocally(before, change, type, target, &kubectl)
      try report(before, after, flags, &kubectl)
      return nil
    }
    var apiRequest = try kubectl.patch(target, change, type, flags)
    apiRequest.subresource = flags.string("subresource")
    let response = try kubectl.request(apiRequest)
    if let status = response.failure {
      guard status.code == 415 else { return .status(status) }
      let resource = target.resource
      return .message(
        "\(type.mediaType) is not supported by \(resource.apiVersion), Kind=\(resource.kind): \(status.message)"
      )
    }
    let after = response.tree ?? before
    try kubectl.record(after, target, flags)
    try report(before, after, flags, &kubectl)
    return nil
  }

  /// Prints the result; a dry run gets the same message as a real patch.
  private func report(
    _ before: Value, _ after: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let operation = after == before ? "patched (no change)" : "patched"
    try kubectl.printObject(after, try kubectl.outputFormat(flags), flags, operation: operation)
  }

  private enum ParsedPatch {
    case value(Value)
    case problem(Problem)
  }

  /// Parses a patch. Text that starts with `{` is JSON, which real kubectl sends unparsed, so a
  /// syntax error is reported as the server's. Anything else is YAML.
  private func read(_ text: String, shownAs shown: String) -> ParsedPatch {
    let first = text.first { !$0.isWhitespace }
    // Most lists are JSON, which is faster to parse.
    if first == "[", let list = try? Value(json: text.replacingInvalidBytes) { return .value(list) }
    if first == "{" {
      do throws(JSONError) { return .value(try Value(json: text.replacingInvalidBytes)) } catch {
        return .problem(.status(Status(400, "BadRequest", error.message)))
      }
    }
    do throws(ManifestError) {
      return .value(try Manifest(yamlFile: text).documents.first?.value ?? .null)
    } catch {
      return .problem(
        .message("unable to parse \(goQuoted(shown)): \(error.message)"))
    }
  }

  private func applyLocally(
    _ before: Value, _ change: Value, _ type: PatchType, _ target: Target,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    switch type {
    case .merge, .apply: return MergePatch.applied(change, to: before)
    case .json:
      do throws(PatchError) { return try JSONPatch(change).applied(to: before) } catch {
        throw kubectl.fail(error.description)
      }
    case .strategic:
      let shape = kubectl.kinds()[target.kind].mergeShape
      do throws(PatchError) {
        return try StrategicMerge.applied(change, to: before, shape: shape)
      } catch { throw kubectl.fail(error.description) }
    }
  }
}

extension PatchType {
  fileprivate var mediaType: String {
    switch self {
    case .json: "application/json-patch+json"
    case .merge: "application/merge-patch+json"
    case .strategic: "application/strategic-merge-patch+json"
    case .apply: "application/apply-patch+yaml"
    }
  }
}
