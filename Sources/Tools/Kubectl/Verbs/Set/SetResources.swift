import Cluster
import Flags
import Patterns
import Tree

/// `kubectl set resources`.
struct SetResources: Verb {
  let path = ["set", "resources"]
  let flags =
    FlagSpec.setting
    + [FlagSpec("containers", "c", default: "*"), FlagSpec("limits"), FlagSpec("requests")]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, !flags.hasFiles {
      throw kubectl.fail(TargetQuery.missing)
    }
    var (targets, problems) = try kubectl.setTargets(flags.positional, flags)
    if flags.string("limits").isEmpty, flags.string("requests").isEmpty {
      throw kubectl.fail(
        "you must specify an update to requests or limits (in the form of --requests/--limits)")
    }
    let limits = try kubectl.quantities(flags.string("limits"))
    let requests = try kubectl.quantities(flags.string("requests"))
    let pattern = flags.string("containers")
    problems += try kubectl.alter(
      targets, flags, operation: "resource requirements updated",
      refusal: "failed to patch resources update to pod template "
    ) { tree, target in
      guard let spec = PodSpecLocation.spec(target.resource) else {
        return PodSpecLocation.refusal(target, flags)
      }
      var desired = tree
      let count = desired.changeContainers(
        spec, where: { Glob(starsOnly: pattern).matches(Array($0.unicodeScalars)) }
      ) { container in
        for (list, values) in [("limits", limits), ("requests", requests)] {
          for (name, value) in values { container.set("resources", list, name, to: value) }
        }
      }
      return count > 0
        ? .changed(desired)
        : .failed([.message("error: unable to find container named \(pattern)")])
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}

extension KubectlSession {
  /// Reads a list such as `cpu=1,memory=1Gi`.
  func quantities(_ text: String) throws(Halt) -> Fields {
    var found = Fields()
    for pair in text.isEmpty ? [] : text.split(separator: ",", omittingEmptySubsequences: false) {
      let parts = pair.split(separator: "=", omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 2 else {
        throw fail("Invalid argument syntax \(pair), expected <resource>=<value>")
      }
      do throws(QuantityError) {
        found[parts[0]] = try Quantity(parsing: parts[1]).tree
      } catch { throw fail(error.description) }
    }
    return found
  }
}
