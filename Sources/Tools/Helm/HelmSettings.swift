import Cluster
import Flags
import Kubectl

/// The settings that `helm env` prints: a flag, else the environment variable, else the default.
struct HelmSettings {
  /// Sorted by name.
  private(set) var variables: [(name: String, value: String)] = []
  private let flags: ParsedFlags

  init(_ flags: ParsedFlags, _ system: System) {
    self.flags = flags
    func variable(_ name: String) -> String? {
      system.session.environment[name].flatMap { $0.isEmpty ? nil : $0 }
    }
    func home(_ kind: String, _ folder: String) -> String {
      variable("HELM_\(kind)_HOME")
        ?? (variable("XDG_\(kind)_HOME") ?? (variable("HOME") ?? "") + "/" + folder) + "/helm"
    }
    let cache = home("CACHE", ".cache")
    let config = home("CONFIG", ".config")
    let data: String = home("DATA", ".local/share")
    let table: [(name: String, flag: String, value: String)] = [
      ("BIN", "", "helm"), ("BURST_LIMIT", "burst-limit", "100"), ("CACHE_HOME", "", cache),
      ("CONFIG_HOME", "", config), ("CONTENT_CACHE", "content-cache", cache + "/content"),
      ("DATA_HOME", "", data), ("DEBUG", "debug", "false"),
      ("KUBEAPISERVER", "kube-apiserver", ""), ("KUBEASGROUPS", "kube-as-group", ""),
      ("KUBEASUSER", "kube-as-user", ""), ("KUBECAFILE", "kube-ca-file", ""),
      ("KUBECONTEXT", "kube-context", ""),
      ("KUBEINSECURE_SKIP_TLS_VERIFY", "kube-insecure-skip-tls-verify", "false"),
      ("KUBETLS_SERVER_NAME", "kube-tls-server-name", ""), ("KUBETOKEN", "kube-token", ""),
      ("MAX_HISTORY", "history-max", "10"), ("NAMESPACE", "namespace", ""),
      ("PLUGINS", "", data + "/plugins"), ("QPS", "qps", "0.00"),
      ("REGISTRY_CONFIG", "registry-config", config + "/registry/config.json"),
      ("REPOSITORY_CACHE", "repository-cache", cache + "/repository"),
      ("REPOSITORY_CONFIG", "repository-config", config + "/repositories.yaml"),
    ]
    for (suffix, flag, value) in table {
      let flagValue: String? =
        flag == "kube-as-group"
        ? flags.given[flag]?.joined(separator: ",") : flags.given[flag]?.last
      variables.append(("HELM_" + suffix, flagValue ?? variable("HELM_" + suffix) ?? value))
    }
  }

  subscript(name: String) -> String { variables.first { $0.name == name }?.value ?? "" }

  var isDebugging: Bool { FlagText.bool(self["HELM_DEBUG"]) == true }

  /// The connection settings, translated to kubectl's flags.
  private var connectionFlags: ParsedFlags {
    var result = ParsedFlags(FlagSpec.global)
    let names: [(String, String)] = [
      ("KUBEAPISERVER", "server"), ("KUBEASGROUPS", "as-group"), ("KUBEASUSER", "as"),
      ("KUBECAFILE", "certificate-authority"), ("KUBECONTEXT", "context"), ("KUBETOKEN", "token"),
      ("KUBEINSECURE_SKIP_TLS_VERIFY", "insecure-skip-tls-verify"), ("NAMESPACE", "namespace"),
    ]
    for (variable, flag) in names where !self["HELM_" + variable].isEmpty {
      result.given[flag] = self["HELM_" + variable].split(separator: ",").map(String.init)
    }
    result.given["kubeconfig"] = flags.given["kubeconfig"]
    return result
  }

  /// A placeholder for the verb that `KubectlSession` requires. The path `config` opens a session
  /// without a server connection.
  private struct Client: Verb {
    let path: [String]
    func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 { 0 }
  }

  /// Returns the command's namespace without contacting the cluster.
  func namespace(_ system: inout System) throws(Halt) -> String {
    do throws(Halt) {
      return try KubectlSession.open(
        &system, connectionFlags, input: [], verb: Client(path: ["config"])
      )
      .namespace
    } catch {
      guard error.helmMessage != nil else { throw error }
      return self["HELM_NAMESPACE"].isEmpty ? "default" : self["HELM_NAMESPACE"]
    }
  }

  /// Checks that the cluster is reachable, and then runs `work` against it. `context` is the prefix
  /// for a connection error.
  func withCluster<Result>(
    _ system: inout System, context: String = "",
    _ work: (inout ClusterClient) throws(Halt) -> Result
  ) throws(Halt) -> Result {
    let prefix: String = context + "kubernetes cluster unreachable"
    var cluster: ClusterClient
    do throws(Halt) {
      cluster = ClusterClient(
        session: try KubectlSession.open(
          &system, connectionFlags, input: [], verb: Client(path: ["helm"]))
      )
    } catch { throw error.wrapped(prefix) }
    defer { system = cluster.session.system }
    do throws(Halt) { try cluster.connect() } catch { throw error.wrapped(prefix) }
    return try work(&cluster)
  }
}
