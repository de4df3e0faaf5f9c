import Cluster
import Flags
import Tree

extension KubectlSession {
  /// Creates a session from the kubeconfig and its credentials. `kubectl config` needs no server,
  /// so its session has no endpoint.
  ///
  /// The session works on a copy of `system`, which the caller must copy back even after an error.
  package static func open(
    _ system: inout System, _ flags: ParsedFlags, input: Bytes, verb: any Verb
  ) throws(Halt) -> KubectlSession {
    let isLocal: Bool = verb.path[0] == "config"
    let configuration: Configuration =
      isLocal ? try .read(&system, flags) : try .load(&system, flags, verb)
    var credentials: Credentials? = Credentials.none
    var endpoint: Endpoint?
    if !isLocal, !configuration.namesNoServer {
      configuration.reportLimitations(&system)
      credentials = try configuration.credentials(&system, flags, verb)
      endpoint = try Endpoint(configuration, flags, &system)
    }
    return try KubectlSession(
      system, configuration, endpoint, credentials, flags, input: input, verb: verb)
  }
}
