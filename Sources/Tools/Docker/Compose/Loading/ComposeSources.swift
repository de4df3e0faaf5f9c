import Cluster
import Flags
import Tree

/// What a command line selects: the Compose files, the project directory, variables, profiles and
/// the project name.
struct ComposeSources {
  /// The part of the sources that a loaded project keeps.
  struct Origin {
    var paths: [String] = []
    var directory: String = ""
    var variables = ComposeVariables()
  }

  var origin: Origin {
    Origin(paths: files.map(\.path), directory: directory, variables: variables)
  }

  private(set) var files: [ComposeLoader.File] = []
  private(set) var directory: String = ""
  private(set) var variables = ComposeVariables()
  private(set) var name: String = ""
  private(set) var profiles: [String] = []

  private static let fileNames: [String] = [
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
  ]
  static let overrideNames: [String] = [
    "compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
    "docker-compose.override.yaml",
  ]

  /// If there is no Compose file, `files` is empty, and so is `name` unless a flag or variable sets
  /// it.
  init(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) {
    let shell = system.session.environment
    let current = system.absolute(".")
    func list(_ flag: String, or variable: String?, separator: Character) -> [String] {
      flags.isSet(flag)
        ? flags.list(flag) : (variable ?? "").split(separator: separator).map(\.trimmed)
    }
    let envFiles = list("env-file", or: shell["COMPOSE_ENV_FILES"], separator: ",").map {
      FilePath.absolute($0, in: current)
    }
    func projectDirectory(_ file: String?) -> String {
      let fileDirectory = file.map {
        FilePath.split(FilePath.absolute($0, in: current)).folder + "/"
      }
      return FilePath.absolute(
        flags.isSet("project-directory") ? flags.string("project-directory") : fileDirectory ?? ".",
        in: current)
    }
    // The first `.env` can set `COMPOSE_FILE`, and that file's directory can have its own `.env`.
    let start = projectDirectory(flags.list("file").first)
    variables = try ComposeLoader.variables(ComposeVariables(shell), envFiles, in: start, &system)
    var paths = list(
      "file", or: variables["COMPOSE_FILE"],
      separator: variables["COMPOSE_PATH_SEPARATOR"]?.first ?? ":")
    if paths.isEmpty { paths = try Self.search(from: start, &system) }
    directory = projectDirectory(paths.first)
    if directory != start, envFiles.isEmpty {
      variables = try ComposeLoader.variables(variables, [], in: directory, &system)
    }
    for argument in paths {
      let path = try ComposeLoader.localPath(argument, in: current, &system)
      let problem = "compose file \(goQuoted(path)) is invalid: "
      switch argument == "-" ? FileLookup.bytes(input.bytes) : try system.find(path) {
      case .bytes(let bytes):
        let text: String = bytes.text
        files.append(
          try ComposeLoader.File(path: argument == "-" ? "-" : path, text: text, &system))
      case .folder: throw .failure(problem + "\(path) is a directory")
      case .missing: throw .failure(problem + "open \(path): no such file or directory")
      }
    }
    profiles = list("profile", or: variables["COMPOSE_PROFILES"], separator: ",")
    name = try projectName(flags.string("project-name"), &system)
    variables.set("COMPOSE_PROJECT_NAME", to: name)
  }

  /// Searches upward from `start` for a default Compose file. Returns it and any override file.
  private static func search(from start: String, _ system: inout System) throws(Halt) -> [String] {
    func existing(_ names: [String], in directory: String) throws(Halt) -> [String] {
      var paths: [String] = []
      for path in names.map({ FilePath.absolute($0, in: directory) }) {
        if case .bytes = try system.find(path) { paths.append(path) }
      }
      return paths
    }
    var directory = start
    var found = try existing(fileNames, in: directory)
    // Stop at the simulated home directory. A path above it would be looked up on the real disk,
    // which the user has not chosen to share.
    while found.isEmpty, directory.hasPrefix(ShellSession.home + "/") {
      directory = FilePath.split(directory).folder
      found = try existing(fileNames, in: directory)
    }
    guard !found.isEmpty else { return [] }
    let overrides = try existing(overrideNames, in: directory)
    for (kind, paths) in [("config", found), ("override", overrides)] where paths.count > 1 {
      system.printComposeWarning(
        "Found multiple \(kind) files with supported names: \(paths.joined(separator: ", "))")
      system.printComposeWarning("Using \(paths[0])")
    }
    return [found[0]] + overrides.prefix(1)
  }

  private func projectName(_ flag: String, _ system: inout System) throws(Halt) -> String {
    let explicitName = flag.isEmpty ? variables["COMPOSE_PROJECT_NAME"] ?? "" : flag
    guard explicitName == Self.normalized(explicitName) else {
      throw .failure(
        "invalid project name \(goQuoted(explicitName)): must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number"
      )
    }
    if !explicitName.isEmpty || files.isEmpty { return explicitName }
    var interpolation = ComposeInterpolation(variables)
    let declared = files.flatMap(\.documents).compactMap { $0["name"]?.string }.last ?? ""
    let nameInFile = try interpolation.expand(.string(declared), at: ["name"], &system).scalarText
    let names = [nameInFile, FilePath.split(directory).name].map(Self.normalized)
    guard let name = names.first(where: { !$0.isEmpty }) else {
      throw .failure("project name must not be empty")
    }
    return name
  }

  private static func normalized(_ name: String) -> String {
    let allowed = name.lowercased().filter {
      $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_")
    }
    return String(allowed.drop { $0 == "-" || $0 == "_" })
  }
}
