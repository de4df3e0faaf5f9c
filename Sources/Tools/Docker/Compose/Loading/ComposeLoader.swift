import Cluster
import Files
import Manifest
import Messages
import Tree

/// Reads Compose files into one tree, with the steps and error messages of compose-go's loader:
/// interpolation, `include`, `extends`, merging, validation and conversion to long syntax.
struct ComposeLoader {
  struct File {
    let path: String
    let text: String
    let documents: [Value]

    init(path: String, text: String, _ system: inout System) throws(Halt) {
      try system.spend(bytes: text.utf8.count)
      self.path = path
      self.text = text
      do throws(YAMLError) { documents = try ComposeYAML.documents(in: text) } catch {
        system.explain(
          Reason(
            .command, .invalid(.file(path)),
            Text(
              "\(path.asTyped) is not valid YAML: \(error.description)",
              "\(path.asTyped) 不是合法的 YAML：\(error.description)"),
            fix: Text(
              "Check that line and the one before it for tabs, uneven indentation, a repeated key or an unquoted colon",
              "检查该行及上一行有没有制表符、不一致的缩进、重复的键或未加引号的冒号")))
        throw .failure((error.isFromLibrary ? "failed to parse \(path): " : "") + error.description)
      }
    }

    init(reading path: String, _ system: inout System) throws(Halt) {
      switch try system.find(path) {
      case .bytes(let bytes): try self.init(path: path, text: bytes.text, &system)
      case .folder: throw .failure("read \(path): is a directory")
      case .missing: throw .failure("open \(path): no such file or directory")
      }
    }
  }

  /// Bounds chains of `extends` and `include`.
  private static let depthLimit: Limit = .nesting(32)

  /// The base of relative paths.
  private let directory: String
  private(set) var interpolation: ComposeInterpolation
  /// False for `docker stack`, which has its own loader without these warnings.
  private let printsWarnings: Bool
  /// The files that led to this loader through `include`.
  private var includers: [String] = []
  private var printedWarnings: Int = 0
  /// For `why`: the files that have been read.
  private(set) var loaded = DockerSources()

  init(directory: String, variables: ComposeVariables, printsWarnings: Bool = true) {
    self.directory = directory
    self.printsWarnings = printsWarnings
    interpolation = ComposeInterpolation(variables)
  }

  /// Merges and validates the files, and returns the result in long syntax.
  mutating func load(_ files: [File], _ system: inout System) throws(Halt) -> Value {
    var tree: Value = [:]
    for file in files {
      for document in file.documents {
        // The paths whose earlier values a `!reset` or `!override` tag discards.
        var discarded: [[String]] = []
        var next = try interpolated(document, discarded: &discarded, &system)
        try include(into: &next, from: file.path, &system)
        for path in discarded where tree[path] != nil { tree.set(path[...], to: nil) }
        if let services = next["services"] {
          guard let names = services.object?.names else {
            throw .failure("services must be a mapping")
          }
          for name in names {
            let service = try extended(name, in: services, of: file.path, [], discarded, &system)
            next.set("services", name, to: service)
          }
        }
        tree = try ComposeMerge.removingDuplicates(ComposeMerge.merge(tree, next))
        if let violation = ComposeSchema.root.violation(in: tree) {
          var reason: Reason? = violation.reason
          if case .field(let field)? = reason?.rule.setting {
            reason = reason?.from(
              Origin(
                field,
                from: .file(file.path.asTyped, line: ComposeYAML.line(of: field, in: file.text))))
          }
          system.explain(reason)
          throw .failure("validating \(file.path): \(violation.message)")
        }
        if tree["version"] != nil, printsWarnings {
          system.printComposeWarning(
            "\(file.path): the attribute `version` is obsolete, it will be ignored, please remove it to avoid potential confusion"
          )
        }
        tree["version"] = nil
        try ComposeCanonicalForm.expand(&tree, &system)
        tree = try ComposeMerge.removingDuplicates(tree)
      }
      record(file)
      loaded.composeFiles.append(file.path)
    }
    ComposeCanonicalForm.resolvePaths(&tree, in: directory, home: home)
    return tree
  }

  /// Collects the variable references for `config --variables`. A missing variable is not an error.
  mutating func listVariables(in files: [File]) {
    var pending = files.flatMap(\.documents)
    while let value = pending.popLast() {
      pending += value.array ?? value.object?.values ?? []
      if let text = value.string { _ = try? interpolation.expand(text) }
    }
  }

  private mutating func record(_ file: File) {
    loaded.files[file.path] = .text(file.text)
    loaded.documents[file.path] = file.documents.first
  }

  private var home: String { interpolation.variables["HOME"] ?? ShellSession.home }

  private mutating func interpolated(
    _ document: Value, discarded: inout [[String]], _ system: inout System
  ) throws(Halt) -> Value {
    if document.isNull { return [:] }
    guard document.object != nil else { throw .failure("top-level object must be a mapping") }
    defer {
      for warning in interpolation.warnings.dropFirst(printedWarnings) where printsWarnings {
        system.printComposeWarning(warning)
      }
      printedWarnings = interpolation.warnings.count
    }
    let untagged = ComposeMerge.removingTags(document, discarded: &discarded) ?? [:]
    return try interpolation.expand(untagged, &system)
  }

  /// Merges a service over the one that it extends. `chain` lists the services that led here, to
  /// detect cycles.
  private mutating func extended(
    _ name: String, in services: Value, of path: String, _ chain: [String],
    _ discarded: [[String]], _ system: inout System
  ) throws(Halt) -> Value {
    var service = services[name] ?? .null
    guard service.isNull || service.object != nil else {
      throw .failure("services.\(name) must be a mapping")
    }
    guard let extends = service["extends"] else { return service }
    guard let baseName = extends.string ?? extends["service"]?.string else {
      throw .failure("extends.\(name).service is required")
    }
    let link = "\(name) in \(path)"
    guard !chain.contains(link) else {
      throw .failure("Circular reference:\n  " + (chain + [link]).joined(separator: "\n  extends "))
    }
    guard chain.count < Self.depthLimit.count else { throw system.refuse(Self.depthLimit) }
    try system.spend(1_000)
    var baseServices = services
    var basePath = path
    var baseDiscarded = discarded
    var origin = ""
    if let file = extends["file"]?.string {
      basePath = FilePath.absolute(
        file, in: chain.isEmpty ? directory : FilePath.split(path).folder)
      baseDiscarded = []
      origin = " in \(file)"
      let base = try File(reading: basePath, &system)
      record(base)
      let document = base.documents.first ?? .null
      var tree = try interpolated(document, discarded: &baseDiscarded, &system)
      try ComposeCanonicalForm.expand(&tree, &system)
      ComposeCanonicalForm.resolvePaths(&tree, in: FilePath.split(basePath).folder, home: home)
      baseServices = tree["services"] ?? [:]
    }
    guard baseServices[baseName] != nil else {
      throw .failure(
        "cannot extend service \(goQuoted(name)) in \(path): service \(goQuoted(baseName)) not found\(origin)"
      )
    }
    var base = try extended(
      baseName, in: baseServices, of: basePath, chain + [link], baseDiscarded, &system)
    // A `!reset` or `!override` in this service also discards what it would inherit.
    for key in discarded where key.starts(with: ["services", name]) {
      if base[Array(key.dropFirst(2))] != nil { base.set(key.dropFirst(2), to: nil) }
    }
    service["extends"] = nil
    return try ComposeMerge.merge(base, service, at: ["services", name])
  }

  /// Loads each included project with its own directory and `.env`, and adds its resources.
  private mutating func include(into tree: inout Value, from path: String, _ system: inout System)
    throws(Halt)
  {
    guard let entries = tree["include"] else { return }
    guard entries.isNull || entries.array != nil else {
      throw .failure("`include` must be a list, got \(entries.goPrinted)")
    }
    tree["include"] = nil
    let chain = includers + [path]
    guard chain.count < Self.depthLimit.count else { throw system.refuse(Self.depthLimit) }
    for entry in entries.asList {
      var files: [File] = []
      for name in (entry["path"] ?? entry).asList.map(\.scalarText) {
        let path = try Self.localPath(name, in: directory, &system)
        guard !chain.contains(path) else {
          throw .failure(
            "include cycle detected:\n" + (chain + [path]).joined(separator: "\n include "))
        }
        try system.spend(1_000)
        files.append(try File(reading: path, &system))
      }
      guard let first = files.first else { continue }
      let base = FilePath.absolute(
        entry["project_directory"]?.string ?? FilePath.split(first.path).folder, in: directory)
      let envFiles = (entry["env_file"]?.asList ?? []).map {
        FilePath.absolute($0.scalarText, in: directory)
      }
      var loader = ComposeLoader(
        directory: base,
        variables: try Self.variables(interpolation.variables, envFiles, in: base, &system))
      loader.includers = chain
      let included = try loader.load(files, &system)
      loaded.files.merge(loader.loaded.files) { $1 }
      loaded.files.merge(loader.interpolation.variables.files) { $1 }
      loaded.documents.merge(loader.loaded.documents) { $1 }
      loaded.composeFiles += loader.loaded.composeFiles
      loaded.includedFiles += loader.loaded.composeFiles
      for section in ["services", "models"] + ComposeCanonicalForm.resourceSections {
        guard let resources = included[section], resources != tree[section] else { continue }
        tree[section] = try ComposeMerge.merge(resources, tree[section] ?? .null, at: [section])
      }
    }
  }

  /// The absolute path of a Compose file. Remote files end the command with a note.
  static func localPath(_ name: String, in directory: String, _ system: inout System) throws(Halt)
    -> String
  {
    guard name.contains("://") || name.hasPrefix("git@") else {
      return FilePath.absolute(name, in: directory)
    }
    system.report(ComposeLimitations.features["remote Compose files", shownAs: name])
    throw .exit(1, "")
  }

  /// Reads the env files, or the directory's `.env` if none is given. `shell` takes precedence over
  /// them.
  static func variables(
    _ shell: ComposeVariables, _ envFiles: [String], in directory: String, _ system: inout System
  ) throws(Halt) -> ComposeVariables {
    var variables = ComposeVariables()
    for path in envFiles.isEmpty ? [FilePath.absolute(".env", in: directory)] : envFiles {
      let found: ContentLookup = try system.traversing(path, for: .variables) {
        system throws(Halt) in
        try system.content(at: path)
      }
      switch found {
      case .file(let content):
        // A copy in the simulated file system outlives this command, and a resumed session may need
        // its other variables. Read all of it, rather than only the statements that are used.
        let source: FileNode.Content =
          system.simulatedFile(path) == nil ? content : .text(FileNode(content).text ?? "")
        try DotEnv.read(source, path: path, into: &variables, outer: shell, &system)
      case .missing(let problem)
      where [FileProblem.denied.text, "file too large"].contains(problem):
        throw .failure("open \(path): \(problem.lowercased())")
      case _ where envFiles.isEmpty: continue
      case .folder: throw .failure("\(path) is a directory")
      case .missing: throw .failure("couldn't find env file: \(path)")
      }
    }
    return variables.merging(shell)
  }
}
