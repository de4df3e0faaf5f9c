import Cluster
import Flags

/// `docker update`: changes the resource limits or restart policy of existing containers.
struct DockerUpdateVerb: DockerVerb {
  let path = ["update"]
  let aliases = [["container", "update"]]
  let arguments = "[OPTIONS] CONTAINER [CONTAINER...]"
  let count = PositionalCount.atLeast(1)
  let flags = [
    FlagSpec("cpu-period", nil, .int, default: "100000"), FlagSpec("cpu-quota", nil, .int),
    FlagSpec("cpus"),
    FlagSpec("memory", "m"), FlagSpec("memory-swap"), FlagSpec("restart"),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard !flags.given.isEmpty else {
      throw .failure("you must provide one or more flags when using this command")
    }
    var change = DockerUpdate()
    if flags.isSet("memory") {
      change.memory = try RunFlags.bytes(flags.string("memory"), flag: "-m, --memory")
    }
    if flags.isSet("memory-swap") { change.swap = try RunFlags.swap(flags.string("memory-swap")) }
    if flags.isSet("cpus") { change.cpu = try RunFlags.millicores(flags.string("cpus")) }
    change.cpu = RunFlags.quota(flags) ?? change.cpu
    if flags.isSet("restart") { change.restart = try RunFlags.restart(flags.string("restart")) }
    let update = change
    return try docker.sendForEach(flags.positional) { .update($0, update) }
  }
}
