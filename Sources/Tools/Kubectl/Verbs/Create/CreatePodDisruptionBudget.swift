import Cluster
import Flags
import Resources
import Tree

/// `kubectl create poddisruptionbudget`.
struct CreatePodDisruptionBudget: Generator {
  let path = ["create", "poddisruptionbudget"]
  let aliases = ["pdb"]
  let failure: String? = "failed to create poddisruptionbudgets:"
  let ownFlags = [FlagSpec("selector"), FlagSpec("min-available"), FlagSpec("max-unavailable")]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    let minAvailable = flags.string("min-available")
    let maxUnavailable = flags.string("max-unavailable")
    if flags.string("selector").isEmpty { throw kubectl.fail("a selector must be specified") }
    if minAvailable.isEmpty, maxUnavailable.isEmpty {
      throw kubectl.fail("one of min-available or max-unavailable must be specified")
    }
    if !minAvailable.isEmpty, !maxUnavailable.isEmpty {
      throw kubectl.fail("min-available and max-unavailable cannot be both specified")
    }
    var spec: Value = ["selector": try kubectl.labelSelector(flags.string("selector"))]
    func number(_ text: String) -> Value { Int32(text).map { .int(Int64($0)) } ?? .string(text) }
    if !minAvailable.isEmpty { spec["minAvailable"] = number(minAvailable) }
    if !maxUnavailable.isEmpty { spec["maxUnavailable"] = number(maxUnavailable) }
    var tree = Value.object("policy/v1", "PodDisruptionBudget", name)
    tree["spec"] = spec
    tree["status"] = [
      "currentHealthy": 0, "desiredHealthy": 0, "disruptionsAllowed": 0, "expectedPods": 0,
    ]
    return tree
  }
}

extension KubectlSession {
  /// Parses a selector string into a `LabelSelector` object (`metav1.ParseToLabelSelector`).
  func labelSelector(_ text: String) throws(Halt) -> Value {
    do throws(SelectorError) { return try LabelSelector(parsing: text).tree } catch {
      throw fail(error.description)
    }
  }
}
