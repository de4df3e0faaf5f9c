import Cluster
import Flags
import Tree

/// `kubectl create serviceaccount`.
struct CreateServiceAccount: Generator {
  let path = ["create", "serviceaccount"]
  let aliases = ["sa"]
  let failure: String? = "failed to create serviceaccount:"

  func object(
    _ name: String, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    .object("v1", "ServiceAccount", name)
  }
}
