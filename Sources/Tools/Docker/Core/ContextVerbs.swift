import Cluster
import Flags

/// `docker context ls`. Only the default context is simulated.
struct ContextListVerb: DockerVerb {
  let path = ["context", "ls"]
  let aliases = [["context", "list"]]
  let arguments = "[OPTIONS]"
  let count = PositionalCount.none
  let flags = [FlagSpec.format, .quiet]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if flags.bool("quiet") {
      docker.system.print("default")
      return 0
    }
    let endpoint = docker.host.isEmpty ? "unix:///var/run/docker.sock" : docker.host
    try DockerTable(
      columns: ["Name", "Description", "DockerEndpoint", "Error"],
      headings: ["DockerEndpoint": "DOCKER ENDPOINT"]
    ).print(
      [
        [
          ("Description", "Current DOCKER_HOST based configuration"), ("DockerEndpoint", endpoint),
          ("Error", ""), ("Name", flags.string("format").isEmpty ? "default *" : "default"),
        ]
      ], format: flags.string("format"), &docker)
    return 0
  }
}

/// `docker context show` and `docker context use`.
struct ContextVerb: DockerVerb {
  /// True for `show`, false for `use`.
  let shows: Bool
  var path: [String] { ["context", shows ? "show" : "use"] }
  var arguments: String { shows ? "" : "CONTEXT" }
  var count: PositionalCount { shows ? .none : .exactly(1) }

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let name = flags.positional.first ?? "default"
    guard name == "default" else {
      throw .failure("context \"\(name)\": context not found")
    }
    docker.system.print(name)
    if !shows { docker.system.printError("Current context is now \"default\"") }
    return 0
  }
}
