import Cluster
import Flags
import Tree

/// `kubectl diff`.
struct Diff: Verb {
  let path = ["diff"]
  let flags =
    FlagSpec.files
    + [
      FlagSpec.labelSelector, FlagSpec("field-manager"), FlagSpec("server-side", nil, .bool),
      FlagSpec("force-conflicts", nil, .bool), FlagSpec("prune", nil, .bool),
      FlagSpec("prune-allowlist", nil, .stringArray),
      FlagSpec("concurrency", nil, .int, default: "1"), FlagSpec("show-managed-fields", nil, .bool),
    ]

  /// Exits like `diff`: 0 if nothing differs, 1 if something does, and 2 or more on an error.
  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    do throws(Halt) { return try compare(flags, &kubectl) ? 1 : 0 } catch {
      guard case .exit(let status, let message) = error else { throw error }
      throw .exit(max(2, status), message)
    }
  }

  private func compare(
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Bool {
    if !flags.hasFiles {
      throw kubectl.fail("must specify one of -f and -k")
    }
    if !flags.positional.isEmpty {
      throw usageError("Unexpected args: [\(flags.positional.joined(separator: " "))]")
    }
    if !flags.isSet("field-manager") {
      kubectl.manager = flags.bool("server-side") ? "kubectl" : "kubectl-client-side-apply"
    }
    var objects = try kubectl.manifests(flags)
    objects = try kubectl.selected(objects, flags)
    var differs = false
    for object in objects {
      let live = try kubectl.request(object.target.request(.get))
      if let status = live.failure, status.code != 404 { throw kubectl.fail(status) }
      let merged = try merge(live.tree, object, flags, &kubectl)
      let before =
        live.tree.map { shown(kubectl.release.serialized($0), "before", merged, flags) } ?? ""
      let after = shown(kubectl.release.serialized(merged), "after", live.tree, flags)
      if before == after { continue }
      differs = true
      print(before, after, object, &kubectl)
    }
    return differs
  }

  /// Returns the object that applying the manifest would produce, from a server-side dry run.
  private func merge(
    _ live: Value?, _ object: ManifestObject, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var apiRequest: Request
    if flags.bool("server-side") {
      apiRequest = object.target.request(.patch)
      apiRequest.patchType = .apply
      apiRequest.force = flags.bool("force-conflicts")
      apiRequest.body = .tree(object.tree)
      apiRequest.manager = kubectl.manager
    } else if let live {
      let change: ApplyPatch
      do throws(ApplyPatchError) {
        change = try ApplyPatch(
          live, LastApplied.withoutAnnotation(object.tree), kubectl.kinds()[object.kind])
      } catch { throw kubectl.fail(error.text) }
      apiRequest = object.target.request(.patch)
      apiRequest.patchType = change.type
      apiRequest.body = .tree(change.tree)
    } else {
      apiRequest = try kubectl.write(.create, object.kind, object.namespace, "", object.tree, flags)
    }
    apiRequest.isDryRun = true
    return try kubectl.requireSuccess(apiRequest).tree ?? object.tree
  }

  /// One side of the diff. A Secret's values are masked, and marked with `side` where the other side's differ.
  private func shown(_ tree: Value, _ side: String, _ other: Value?, _ flags: ParsedFlags) -> String
  {
    var tree = flags.bool("show-managed-fields") ? tree : tree.withoutManagedFields
    if tree["kind"] == "Secret", let data = tree["data"]?.object {
      tree["data"] = .object(
        Fields(
          data.map { key, value in
            (key, .string((other?["data"]?[key] ?? value) == value ? "***" : "*** (\(side))"))
          }))
    }
    return tree.yaml()
  }

  private func print(
    _ before: String, _ after: String, _ object: ManifestObject, _ kubectl: inout KubectlSession
  ) {
    let resource = object.resource
    let version = (resource.group.isEmpty ? "" : resource.group + ".") + resource.version
    let file = [version, resource.kind, object.namespace, object.name].joined(separator: ".")
    let number = kubectl.system.now().microseconds
    let liveFolder = "/tmp/LIVE-\(number)"
    let mergedFolder = "/tmp/MERGED-\(number)"
    let seconds = kubectl.system.now().unixSeconds
    let time = Timestamp(seconds: seconds).text.replacing("T", with: " ").dropLast()
    kubectl.print("diff -u -N \(liveFolder)/\(file) \(mergedFolder)/\(file)")
    kubectl.print("--- \(liveFolder)/\(file)\t\(time).000000000 +0000")
    kubectl.print("+++ \(mergedFolder)/\(file)\t\(time).000000000 +0000")
    func lines(_ text: String) -> [String] { text.split(separator: "\n").map(String.init) }
    kubectl.write(LineDifference(lines(before), lines(after)).unified())
  }
}
