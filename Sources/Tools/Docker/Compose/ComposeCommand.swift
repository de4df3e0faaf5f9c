import Cluster
import Flags
import Getopt
import Messages
import Resources
import Tree

/// A command of `docker compose`, such as `up`. It parses the flags, loads the project into a
/// `ComposeRun`, and calls `action` on that. `FlagTables` lists the real command's flags; one that
/// is not simulated has a `description` for its note, or `isIgnored` if the command can run anyway.
struct ComposeCommand: DockerVerb {
  typealias Action = @Sendable (ComposeRun, inout DockerClient) throws(Halt) -> Int32

  let name: String
  let arguments: String
  /// False if, given a project name, the command can work from container labels without a file.
  let needsFile: Bool
  /// Nil for the commands that need no project.
  let action: Action?
  /// Compose's own flags, before the command.
  var global = ParsedFlags([])

  init(
    _ name: String, _ arguments: String, needsFile: Bool = false,
    action: Action? = nil
  ) {
    self.name = name
    self.arguments = ("[OPTIONS] " + arguments).trimmed
    self.needsFile = needsFile
    self.action = action
  }

  var path: [String] { ["compose", name] }
  var stopsAtWord: Bool { name == "exec" || name == "run" }

  /// Derived from the usage line, in which brackets mark optional arguments and `...` allows more.
  var count: PositionalCount {
    let words = arguments.split(separator: " ").dropFirst()
    let required = words.count { !$0.hasPrefix("[") }
    if arguments.contains("...") { return .atLeast(required) }
    if required == words.count { return .exactly(required) }
    return required > 0 ? .atLeast(required) : .atMost(words.count)
  }

  var flags: [FlagSpec] {
    FlagTables.docker["compose " + name].simulatedSpecs.map { flag in
      FlagSpec(flag.name, flag.short, flag.kind, default: Self.defaults[flag.name] ?? "")
    }
  }

  private static let defaults: StringMap = [
    "orphans": "true", "protocol": "tcp", "signal": "SIGKILL", "tail": "all",
  ]

  /// Parses the arguments after the command's name, and runs the command.
  func run(_ words: [String], _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let unsimulated: [FlagTable.Flag] = ["compose " + name, "compose commands"]
      .flatMap { FlagTables.docker[$0].flags }.filter { $0.isIgnored || $0.description != nil }
    let specs = flags + unsimulated.map { FlagSpec($0) }
    let parsed: ParsedFlags
    do throws(FlagError) {
      parsed = try FlagParser.parse(words, specs, stopsAtWord: stopsAtWord)
    } catch { throw .failure(error.message) }
    if parsed.bool("help") {
      docker.system.print(help.text(docker.system.context.language))
      return 0
    }
    let found = parsed.positional.count
    switch count {
    case .atLeast(let number) where found < number:
      throw .failure("requires at least \(number) arg(s), only received \(found)")
    case .exactly(let number) where found != number:
      throw .failure("accepts \(number) arg(s), received \(found)")
    case .atMost(let number) where found > number:
      throw .failure("accepts at most \(number) arg(s), received \(found)")
    default: break
    }
    for flag in unsimulated {
      let long: String = FlagSpec(flag).name
      guard let real = flag.description, parsed.isSet(long) || global.isSet(long) else { continue }
      guard flag.isIgnored else {
        // This flag changes what the command does, so running without the flag would be wrong.
        let table = ComposeLimitations.commands
        docker.system.report(table["\(name) --\(long)"] ?? table["--\(long)"])
        return 1
      }
      docker.system.report(
        Limitation("\(title) --\(long)", real: real, instead: DockerLimitations.supported(title)))
    }
    return try run(parsed, &docker)
  }

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    guard let action else {
      return name == "ls"
        ? try ComposeRun.listProjects(flags, &docker) : Self.printVersion(flags, &docker)
    }
    // The arguments that may name services, as in `web`, `web=3` and `web:/path`.
    let named = (stopsAtWord ? flags.positional.prefix(1) : flags.positional[...]).map {
      String($0.prefix { $0 != "=" && $0 != ":" })
    }
    let run = try load(flags, naming: named, &docker)
    let status: Int32
    do throws(Halt) { status = try action(run, &docker) } catch {
      // Print the progress only on a real exit. A suspended command reruns from its start.
      if case .exit = error {
        docker.showProgress()
        // For `why`: without a better cause, blame an argument that names no service. Skip the
        // commands whose arguments also include paths, ports or images.
        if docker.system.reasons.isEmpty, arguments.contains("SERVICE"),
          !["cp", "port", "commit"].contains(name),
          let unknown = named.first(where: { (try? run.project.service($0)) == nil })
        {
          docker.system.explain(run.absence(of: unknown))
        }
      }
      throw error
    }
    docker.showProgress()
    return status
  }

  static func printVersion(_ flags: ParsedFlags, _ docker: inout DockerClient) -> Int32 {
    let version = "2.36.2"
    if flags.bool("short") {
      docker.system.print(version)
    } else if flags.string("format") == "json" {
      docker.system.print("{\"version\":\"v\(version)\"}")
    } else {
      docker.system.print("Docker Compose version v\(version)")
    }
    return 0
  }

  /// Loads the project from its files or, if there are none, from the labels of its containers.
  /// `named` lists the services on the command line, whose profiles become active.
  func load(_ flags: ParsedFlags, naming named: [String], _ docker: inout DockerClient) throws(Halt)
    -> ComposeRun
  {
    let sources = try ComposeSources(global, input: docker.input.text, &docker.system)
    var loader = ComposeLoader(directory: sources.directory, variables: sources.variables)
    var tree: Value = ["services": [:]]
    if flags.bool("variables") {
      loader.listVariables(in: sources.files)
    } else if !sources.files.isEmpty {
      tree = try loader.load(sources.files, &docker.system)
    } else if needsFile || sources.name.isEmpty {
      docker.system.explain(
        Reason(
          .command, .missing(.file("compose.yaml")),
          Text(
            "Compose finds no compose.yaml or docker-compose.yml in \(sources.directory.fromHome) or above it",
            "Compose 在 \(sources.directory.fromHome) 及其上级目录中都没有找到 compose.yaml 或 docker-compose.yml"
          ),
          fix: Text(
            "Change to the project's directory, rename the file, or name it with -f",
            "切换到项目目录，给文件改名，或用 -f 指定它"), evidence: [Evidence("ls")]))
      throw .failure("no configuration file provided: not found")
    } else {
      for container in try docker.containers()
      where container.configuration.labels[ComposeRun.projectLabel] == sources.name {
        tree.set("services", container.service, "image", to: .string(container.createOptions.image))
      }
    }

    let project = try ComposeProject(
      tree, name: sources.name, sources: sources.origin, activeProfiles: sources.profiles,
      named: named, readsEnvFiles: needsFile && !flags.bool("no-env-resolution"), &docker.system)
    var loaded: DockerSources = loader.loaded
    loaded.describe(client: docker.system)
    loaded.composeFlags = global.given
    loaded.interpolated = sources.variables.assignments
    loaded.files.merge(sources.variables.files) { $1 }
    return ComposeRun(
      project: project, flags: flags, global: global, references: loader.interpolation.references,
      loaded: loaded)
  }
}
