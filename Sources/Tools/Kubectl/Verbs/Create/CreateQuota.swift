import Cluster
import Flags
import Tree

/// `kubectl create quota`.
struct CreateQuota: Generator {
  let path = ["create", "quota"]
  let aliases = ["resourcequota"]
  let failure: String? = "failed to create quota:"
  let ownFlags = [FlagSpec("hard"), FlagSpec("scopes")]

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var spec = Value.emptyObject
    let hard: Fields = try kubectl.quantities(flags.string("hard"))
    if !hard.isEmpty { spec["hard"] = .object(hard) }
    let scopes = flags.string("scopes").split(separator: ",").map(String.init)
    if !scopes.isEmpty { spec["scopes"] = .strings(scopes) }
    var tree = Value.object("v1", "ResourceQuota", name)
    tree["spec"] = spec
    tree["status"] = [:]
    return tree
  }
}
