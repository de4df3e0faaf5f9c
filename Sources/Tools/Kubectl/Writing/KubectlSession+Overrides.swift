import Cluster
import Flags
import Resources
import Tree

extension KubectlSession {
  /// A generated Pod or Service with `--overrides` applied.
  func overridden(
    _ tree: Value, _ flags: ParsedFlags
  ) throws(Halt) -> Value {
    let text = flags.string("overrides")
    if text.isEmpty { return tree }
    let patch: Value
    do throws(JSONError) { patch = try Value(json: text) } catch {
      throw fail(
        flags.string("override-type") == "merge" ? "Invalid JSON Patch" : error.message)
    }
    let type: any KindType = tree["kind"] == "Service" ? Typed<Service>() : Typed<Pod>()
    switch flags.string("override-type") {
    case "merge":
      let merged = MergePatch.applied(patch, to: tree)
      let version = merged["apiVersion"]?.string ?? ""
      let kind = merged["kind"]?.string ?? ""
      if version != "v1" || kind != tree.text("kind") {
        throw fail(
          "no kind \(goQuoted(kind)) is registered for version \(goQuoted(version)) in scheme \"pkg/scheme/scheme.go:28\""
        )
      }
      return (try? type.decode(merged))?.tree ?? merged
    case "strategic":
      do throws(PatchError) {
        return try StrategicMerge.applied(patch, to: tree, shape: type.mergeShape)
      } catch { throw fail(error.description) }
    case "json":
      do throws(PatchError) { return try JSONPatch(patch).applied(to: tree) } catch {
        throw fail("the overrides cannot be applied")
      }
    default:
      throw fail("invalid override type: \(flags.string("override-type"))")
    }
  }
}
