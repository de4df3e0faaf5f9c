import Cluster
import Flags
import Resources
import Tree

/// `kubectl version`, which prints the client and server versions.
struct VersionVerb: Verb {
  let path = ["version"]
  let flags = [FlagSpec("client", nil, .bool), FlagSpec("output", "o")]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.positional.isEmpty {
      throw kubectl.fail("extra arguments: [\(flags.positional.joined(separator: " "))]")
    }
    let output = flags.string("output")
    guard ["", "json", "yaml"].contains(output) else {
      throw kubectl.fail("--output must be 'yaml' or 'json'")
    }
    let client: Release = kubectl.release
    let asksServer = !flags.bool("client")
    var problem: Status?
    var server = ""
    if asksServer {
      let response = try kubectl.getNonResource("/version")
      problem = response.failure
      server = response.tree?["gitVersion"]?.string ?? ""
    }
    var tree: Value = [
      "clientVersion": client.tree, "kustomizeVersion": .string(client.kustomize),
    ]
    if asksServer, problem == nil { tree["serverVersion"] = Self.version(server) }
    switch output {
    case "json": kubectl.print(tree.indentedJSON(by: 2))
    case "yaml": kubectl.write(tree.yaml())
    default:
      kubectl.print("Client Version: \(client.text)")
      kubectl.print("Kustomize Version: \(client.kustomize)")
      if asksServer, problem == nil { kubectl.print("Server Version: \(server)") }
    }
    if let problem { throw kubectl.fail(problem) }
    if let server = Release(server), abs(server.minor - client.minor) > 1 {
      kubectl.warn(
        "\(client.has(.skewWarningCase) ? "Warning" : "WARNING"): version difference between client (1.\(client.minor)) and server (1.\(server.minor)) exceeds the supported minor version skew of +/-1"
      )
    }
    return 0
  }

  static func version(_ text: String) -> Value {
    Release(text)?.tree ?? ["gitVersion": .string(text)]
  }
}

/// `kubectl cluster-info`, which prints the URLs of the control plane and cluster services.
struct ClusterInfoVerb: Verb {
  let path = ["cluster-info"]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var list = Request(.list, Catalog.services, namespace: "kube-system")
    list.labelSelector = "kubernetes.io/cluster-service=true"
    let response = try kubectl.request(list)
    let server = kubectl.server
    if let status = response.failure {
      kubectl.print(
        "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.")
      throw kubectl.fail(status)
    }
    kubectl.print("Kubernetes control plane is running at \(server)")
    if case .list(let found) = response.body {
      for record in found.records {
        let tree = record.tree
        let label = tree.text("metadata", "labels", "kubernetes.io/name")
        let port = tree.items("spec", "ports").first?.text("name") ?? ""
        let path = "/api/v1/namespaces/kube-system/services/\(record.name)"
        kubectl.print(
          "\(label.isEmpty ? record.name : label) is running at \(server)\(path)\(port.isEmpty ? "" : ":" + port)/proxy"
        )
      }
    }
    kubectl.print(
      "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.")
    return 0
  }
}
