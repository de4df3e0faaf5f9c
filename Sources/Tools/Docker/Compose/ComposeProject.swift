import Cluster
import Messages
import Resources
import Tree

/// A loaded Compose project: its enabled services, and the networks and volumes that they use.
struct ComposeProject {
  let name: String
  let sources: ComposeSources.Origin
  /// The canonical model, with the enabled services only.
  private(set) var model: Value
  /// The enabled services, sorted by name.
  private(set) var services: [ComposeService] = []
  /// The services of inactive profiles.
  private(set) var disabled: [String] = []
  /// Every profile that a service names.
  private(set) var profiles: [String] = []

  /// The variables from each service's `env_file`, by service name.
  private(set) var envFiles: [String: ComposeVariables] = [:]

  private static let maximumServices: Int = 300

  /// - Parameters:
  ///   - tree: what `ComposeLoader` returned.
  ///   - named: services on the command line, whose profiles become active.
  init(
    _ tree: Value, name: String, sources: ComposeSources.Origin, activeProfiles: [String] = [],
    named: [String] = [], readsEnvFiles: Bool = true, _ system: inout System
  ) throws(Halt) {
    guard tree != [:] else { throw .failure("empty compose file") }
    self.name = name
    self.sources = sources
    try ComposeConsistency.checkResources(tree)
    var tree = tree
    ComposeCanonicalForm.normalize(&tree, project: name)
    model = try ComposeSchema.root.decode(tree)
    let all = model["services"]?.object ?? Fields()
    guard all.count <= Self.maximumServices else {
      system.report(ComposeLimitations.features["more than 300 services"])
      throw .exit(1, "")
    }
    func profiles(of name: String) -> [String] {
      all[name]?["profiles"]?.asList.map(\.scalarText) ?? []
    }
    self.profiles = Set(all.names.flatMap(profiles)).sortedByBytes()
    let active = activeProfiles + named.flatMap(profiles)
    disabled = all.names.filter { name in
      let serviceProfiles = profiles(of: name)
      return !serviceProfiles.isEmpty && !active.contains("*")
        && !serviceProfiles.contains(where: active.contains)
    }
    for name in disabled { model.set("services", name, to: nil) }
    try ComposeConsistency.checkServices(model, disabled: disabled, &system)
    for (name, definition) in model["services"]?.object ?? Fields() {
      var definition = definition
      if readsEnvFiles { envFiles[name] = try resolveEnvironment(of: &definition, &system) }
      model.set("services", name, to: definition)
      services.append(ComposeService(name, definition, project: self.name))
    }
  }

  /// Merges a service's `env_file` into `environment` and its `label_file` into `labels`. Variables
  /// and build arguments without a value take the project's value. Returns the variables from
  /// `env_file`.
  private func resolveEnvironment(of service: inout Value, _ system: inout System) throws(Halt)
    -> ComposeVariables
  {
    var environment = service["environment"]?.object ?? Fields()
    var known = StringMap()
    for (name, value) in environment {
      known[name] = value.string ?? sources.variables[name]
      environment[name] = known[name].map { .string($0) } ?? .null
    }
    let outer = ComposeVariables(known).merging(sources.variables)
    let files: ComposeVariables = try read(service["env_file"], kind: "env", outer: outer, &system)
    for (name, value) in files.all
    where environment[name] == nil {
      environment[name] = .string(value)
    }
    service["environment"] = environment.isEmpty ? nil : .object(environment)
    service["env_file"] = nil
    for (name, value) in try read(
      service["label_file"], kind: "label", outer: ComposeVariables(), &system
    ).all
    where service["labels"]?[name] == nil {
      service.set("labels", name, to: .string(value))
    }
    for (name, value) in service["build"]?["args"]?.object ?? Fields() where value.isNull {
      service.set("build", "args", name, to: sources.variables[name].map { .string($0) })
    }
    if service["build"]?["args"] == [:] { service.set("build", "args", to: nil) }
    return files
  }

  private func read(
    _ files: Value?, kind: String, outer: ComposeVariables, _ system: inout System
  ) throws(Halt) -> ComposeVariables {
    var variables = ComposeVariables()
    for file in files?.asList ?? [] {
      let path = (file["path"] ?? file).scalarText
      let text: String
      switch try system.find(path) {
      case .bytes(let bytes): text = bytes.text
      case .folder:
        throw .failure("failed to read \(path): read \(path): is a directory")
      case .missing:
        if file["required"] == false { continue }
        system.explain(
          Reason(
            .command, .missing(.file(path), namedBy: .field(kind + "_file")),
            Text(
              "\(kind)_file names \(path.fromHome), which doesn't exist; the path is relative to the Compose file",
              "\(kind)_file 指定的 \(path.fromHome) 不存在；该路径是相对于 Compose 文件的"),
            fix: Text("Create the file, or correct the path", "创建该文件，或改正路径")))
        throw .failure("\(kind) file \(path) not found: stat \(path): no such file or directory")
      }
      switch file["format"]?.string {
      case nil: try DotEnv.read(.text(text), path: path, into: &variables, outer: outer, &system)
      case "raw":
        variables.files[path] = .text(text)
        for (index, line) in text.withoutByteOrderMark.scannedLines.map({
          $0.drop(while: \.isWhitespace)
        }).enumerated()
        where !line.isEmpty && !line.hasPrefix("#") {
          let (name, value) = RunFlags.splitAssignment(String(line))
          variables.set(name, to: line.contains("=") ? value : outer[name])
          variables.assignments.append(
            DockerSources.Assignment(name, value, path: path, line: index + 1))
        }
      case let format?: throw .failure("unsupported env_file format \(goQuoted(format))")
      }
    }
    return variables
  }

  func service(_ name: String) throws(Halt) -> ComposeService {
    guard let service = services.first(where: { $0.name == name }) else {
      throw .failure("no such service: \(name)")
    }
    return service
  }

  /// The named services, or all if `names` is empty, with each after its dependencies.
  func ordered(_ names: [String], withDependencies: Bool = true) throws(Halt) -> [ComposeService] {
    var result: [ComposeService] = []
    var seen: Set<String> = []
    func add(_ service: ComposeService) {
      guard seen.insert(service.name).inserted else { return }
      for dependency in service.dependencies {
        if let other = try? self.service(dependency.name) { add(other) }
      }
      result.append(service)
    }
    for name in names.isEmpty ? services.map(\.name) : names { add(try service(name)) }
    return result.filter { withDependencies || names.isEmpty || names.contains($0.name) }
  }

  /// The engine's name for a network, volume, secret or config: by default `PROJECT_KEY`.
  func engineName(of key: String, in section: String) -> String {
    model[section]?[key]?["name"]?.string ?? "\(name)_\(key)"
  }

  /// The entries of a top-level section, such as `networks`, that the given services use.
  func resources(_ section: String, usedBy services: [ComposeService]) -> Fields {
    let used = Set(
      services.flatMap { service -> [String] in
        let declared = service.definition[section]
        let references =
          (declared?.array ?? []) + (service.definition["build"]?[section]?.array ?? [])
        return declared?.object?.names ?? references.compactMap { $0["source"]?.string }
      })
    return Fields(
      (model[section]?.object ?? Fields()).filter { used.contains($0.key) }.map {
        ($0.key, $0.value)
      })
  }
}
