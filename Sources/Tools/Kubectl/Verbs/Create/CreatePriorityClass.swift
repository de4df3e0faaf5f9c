import Cluster
import Flags
import Tree

/// `kubectl create priorityclass`.
struct CreatePriorityClass: Generator {
  let path = ["create", "priorityclass"]
  let aliases = ["pc"]
  let failure: String? = "failed to create priorityclass:"
  let isNamespaced = false
  let ownFlags = [
    FlagSpec("value", nil, .int), FlagSpec("global-default", nil, .bool), FlagSpec("description"),
    FlagSpec("preemption-policy", default: "PreemptLowerPriority"),
  ]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var tree = Value.object("scheduling.k8s.io/v1", "PriorityClass", name)
    tree["value"] = .int(Int64(flags.int("value")))
    if flags.bool("global-default") { tree["globalDefault"] = true }
    let description = flags.string("description")
    if !description.isEmpty { tree["description"] = .string(description) }
    tree["preemptionPolicy"] = .string(flags.string("preemption-policy"))
    return tree
  }
}
