import Cluster
import Flags
import Resources
import Simulation
import Tree

/// Parses the flags of `docker run` and `docker create` into `DockerCreateOptions`. Compose and
/// Swarm reuse the parsers for single values, such as ports and mounts.
enum RunFlags {
  static let all: [FlagSpec] = [
    FlagSpec("add-host", nil, .stringArray), FlagSpec("cap-add", nil, .stringArray),
    FlagSpec("cap-drop", nil, .stringArray), FlagSpec("cidfile"), FlagSpec("cpus"),
    FlagSpec("dns", nil, .stringArray), FlagSpec("dns-search", nil, .stringArray),
    FlagSpec("dns-option", nil, .stringArray), FlagSpec("dns-opt", nil, .stringArray),
    FlagSpec("label-file", nil, .stringArray), FlagSpec("net-alias", nil, .stringArray),
    FlagSpec("entrypoint"), FlagSpec("env", "e", .stringArray),
    FlagSpec("env-file", nil, .stringArray), FlagSpec("expose", nil, .stringArray),
    FlagSpec("group-add", nil, .stringArray), FlagSpec("health-cmd"),
    FlagSpec("health-interval", nil, .duration), FlagSpec("health-retries", nil, .int),
    FlagSpec("health-start-interval", nil, .duration),
    FlagSpec("health-start-period", nil, .duration), FlagSpec("health-timeout", nil, .duration),
    FlagSpec("hostname", "h"), FlagSpec("init", nil, .bool), FlagSpec("interactive", "i", .bool),
    FlagSpec("ip"), FlagSpec("label", "l", .stringArray), FlagSpec("link", nil, .stringArray),
    FlagSpec("memory", "m"), FlagSpec("memory-swap"), FlagSpec("mount", nil, .stringArray),
    FlagSpec("name"), FlagSpec("network", nil, .stringArray), FlagSpec("net", nil, .stringArray),
    FlagSpec("network-alias", nil, .stringArray), FlagSpec("no-healthcheck", nil, .bool),
    FlagSpec("privileged", nil, .bool), FlagSpec("publish", "p", .stringArray),
    FlagSpec("publish-all", "P", .bool), FlagSpec("pull", nil, default: "missing"),
    FlagSpec("quiet", "q", .bool), FlagSpec("read-only", nil, .bool),
    FlagSpec("restart", nil, default: "no"), FlagSpec("rm", nil, .bool), FlagSpec("stop-signal"),
    FlagSpec("stop-timeout", nil, .int, default: "10"), FlagSpec("tmpfs", nil, .stringArray),
    FlagSpec("tty", "t", .bool), FlagSpec("user", "u"), FlagSpec("volume", "v", .stringArray),
    FlagSpec("volumes-from", nil, .stringArray),
    FlagSpec("cpu-period", nil, .int, default: "100000"), FlagSpec("cpu-quota", nil, .int),
    FlagSpec("workdir", "w"),
  ]

  /// Builds the options for a new container. An invalid flag ends the command with Docker's error.
  static func createOptions(
    _ flags: ParsedFlags, _ docker: inout DockerClient
  ) throws(Halt) -> DockerCreateOptions {
    var options = DockerCreateOptions()
    options.image = flags.positional.first ?? ""
    options.command = Array(flags.positional.dropFirst())
    options.name = flags.string("name")
    if flags.isSet("entrypoint") {
      let text = flags.string("entrypoint")
      options.entrypoint = text.isEmpty ? [] : [text]
    }
    var labels: [String] = []
    for path in flags.list("label-file") {
      labels += try EnvFile.read(path, inherits: false, &docker).entries.map {
        "\($0.name)=\($0.value)"
      }
    }
    options.labels = StringMap((labels + flags.list("label")).map(splitAssignment))
    options.workingDirectory = flags.string("workdir")
    options.user = flags.string("user")
    options.hostName = flags.string("hostname")
    options.hasTerminal = flags.bool("tty")
    options.isInteractive = flags.bool("interactive")
    options.publishesAll = flags.bool("publish-all")
    options.usesInit = flags.bool("init")
    options.groups = flags.list("group-add")
    options.isRemovedAtEnd = flags.bool("rm")
    options.isReadOnly = flags.bool("read-only")
    options.isPrivileged = flags.bool("privileged")
    options.addedCapabilities = flags.list("cap-add")
    options.droppedCapabilities = flags.list("cap-drop")
    options.stopSignal = flags.string("stop-signal")
    options.stopSeconds = Int64(flags.int("stop-timeout"))
    var sources = DockerSources()
    sources.describe(client: docker.system)
    sources.flags = flags.given
    options.environment = try EnvFile.variables(
      files: flags.list("env-file"), words: flags.list("env"), &sources, &docker)
    options.sources = sources
    for text in flags.list("volume") { options.mounts.append(try volume(text, &docker)) }
    for text in flags.list("mount") { options.mounts.append(try mount(text, &docker)) }
    for (mount, notes) in flags.list("tmpfs").map(tmpfs) {
      options.mounts.append(mount)
      for note in notes { docker.system.report(note) }
    }
    options.volumesFrom = flags.list("volumes-from")
    try applyNetworks(flags, to: &options, &docker)
    options.limits.memory = try bytes(flags.string("memory"), flag: "-m, --memory")
    options.limits.swap = try swap(flags.string("memory-swap"))
    options.limits.cpu = try millicores(flags.string("cpus"))
    options.limits.cpu = quota(flags) ?? options.limits.cpu
    options.limits.restart = try restart(flags.string("restart"))
    if options.isRemovedAtEnd, options.limits.restart.policy != .no {
      throw usageError("conflicting options: cannot specify both --restart and --rm")
    }
    if flags.bool("no-healthcheck"), flags.order.contains(where: { $0.hasPrefix("health-") }) {
      throw docker.usageError("--no-healthcheck conflicts with --health-* options")
    }
    options.health = health(flags)
    guard ["always", "missing", "never"].contains(flags.string("pull")) else {
      throw docker.usageError(
        "invalid pull option: '\(flags.string("pull"))': must be one of \"always\", \"missing\" or \"never\""
      )
    }
    return options
  }

  /// A usage error of `docker run`, which exits with code 125.
  static func usageError(_ text: String) -> Halt {
    .exit(125, "docker: \(text)\n\nRun 'docker run --help' for more information")
  }

  /// Splits `NAME=VALUE` at the first `=`. Without one, the value is empty.
  static func splitAssignment(_ text: String) -> (String, String) {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    return (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
  }
}
