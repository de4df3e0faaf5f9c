import Cluster
import Files
import Manifest
import Resources
import Tree

/// Traces a Docker container's settings to the flags, Compose lines and Dockerfile lines that set
/// them, for the `why` command.
///
/// It works from the `DockerSources` that the client recorded when it created the container. The
/// extensions explain environment variables, settings without effect, and edits that the container
/// has not picked up.
package struct ContainerSources {
  /// A value as it is written in a Compose file.
  struct SourceValue {
    let file: String
    /// Its path in the file, such as `services.web.ports[0]`.
    let path: String
    let value: Value
  }

  /// The names of one setting in `docker run`, a Compose service and a Dockerfile.
  private static let spellings: [(flags: [String], keys: [String], instruction: String?)] = [
    (["user", "u"], ["user"], "USER"), (["workdir", "w"], ["working_dir"], "WORKDIR"),
    (["entrypoint"], ["entrypoint"], "ENTRYPOINT"),
    (["health-cmd"], ["healthcheck.test", "healthcheck"], "HEALTHCHECK"),
    (["memory", "m"], ["mem_limit", "deploy.resources.limits.memory"], nil),
    (["cpus", "cpu"], ["cpus", "deploy.resources.limits.cpus"], nil),
    (["network", "net"], ["network_mode", "networks"], nil),
    (["restart"], ["deploy.restart_policy", "restart"], nil), (["name"], ["container_name"], nil),
    (["publish", "p"], ["ports"], nil), (["volume", "mount", "v"], ["volumes"], "VOLUME"),
  ]

  let container: DockerContainer
  let place: Place
  let image: DockerImage?
  var sources: DockerSources

  var subject: Reason.Subject { .container(place) }

  package init(_ container: DockerContainer, on engine: DockerEngine) {
    self.container = container
    place = Place(container: container.id, on: engine.host)
    image = engine.image(named: container.imageID)
    sources = container.createOptions.sources
  }

  /// A setting's value, and the flag or line that set it. Returns nil if that is unknown.
  package func origin(of setting: Setting) -> Origin? {
    switch setting {
    case .variable(let name): definitions(of: name).last.map { origin(ofVariable: name, $0) }
    case .port(let number): origin(ofPort: number)
    case .mount(let target):
      container.mounts.first { $0.target == target }.flatMap(origin(ofMount:))
    case .file(let path): origin(ofFile: path)
    case .address(let name): origin(ofAddress: name)
    case .command, .field("command"): commandOrigin
    case .image, .field("image"): imageOrigin
    case .network:
      origin(ofOption: "network")
        ?? Origin(
          "network: " + (container.endpoints.first?.network ?? "bridge"),
          from: .default(of: container.composeService == nil ? "Docker" : "Compose"))
    case .resource(let name), .field(let name), .flag(let name):
      origin(ofOption: String(name.drop { $0 == "-" || $0 == "." }))
    default: nil
    }
  }

  /// Searches in order of precedence: `docker update`, the command line, the Compose files and the
  /// Dockerfile.
  private func origin(ofOption name: String) -> Origin? {
    let spelling =
      Self.spellings.first { ($0.flags + $0.keys).contains(name) }
      ?? ([name], [name.replacing("-", with: "_")], nil)
    if ["memory", "cpus", "restart"].contains(spelling.flags[0]), isUpdated(spelling.flags[0]) {
      return Origin("--" + spelling.flags[0], from: .command("docker update"))
    }
    for flag in spelling.flags {
      if let value = sources.flags[flag]?.last {
        return commandLineOrigin(value == "true" ? "--" + flag : "--\(flag) \(value)")
      }
    }
    // Without --service-ports, `compose run` ignores the service's ports.
    if spelling.keys == ["ports"], container.isOneOff, container.createOptions.ports.isEmpty {
      return nil
    }
    for key in spelling.keys {
      if let last = written(key).last { return origin(of: last, as: key) }
    }
    return spelling.instruction.flatMap { origin(ofInstruction: $0) }
  }

  /// True if `docker update` has changed a setting since the container was created.
  private func isUpdated(_ flag: String) -> Bool {
    let initial: DockerLimits = container.createOptions.limits
    return switch flag {
    case "memory": initial.memory != container.limits.memory
    case "cpus": initial.cpu != container.limits.cpu
    default: initial.restart != container.limits.restart
    }
  }

  private var imageOrigin: Origin? {
    container.composeService == nil
      ? commandLineOrigin(container.createOptions.image)
      : origin(ofOption: "image") ?? origin(ofOption: "build")
  }

  private var commandOrigin: Origin? {
    let words: [String] = container.createOptions.command
    if !words.isEmpty {
      return sources.definition["command"]?.asList.map(\.scalarText) == words
        ? origin(ofOption: "command") : commandLineOrigin(ContainerAccount.shown(words))
    }
    let hasOwnEntrypoint: Bool =
      container.createOptions.entrypoint != nil
      || builtLayers.contains { $0.instruction == "ENTRYPOINT" }
    return (hasOwnEntrypoint ? origin(ofOption: "entrypoint") : origin(ofInstruction: "CMD"))
      ?? Origin(ContainerAccount.shown(container.line), from: baseImage)
  }

  private func origin(ofPort number: Int) -> Origin? {
    func matches(_ text: String) -> Bool {
      (try? RunFlags.ports(text))?.contains { $0.host == number || $0.container == number }
        ?? false
    }
    if let text = sources.flags["publish"]?.last(where: matches) {
      return commandLineOrigin("-p " + text)
    }
    return items("ports").last { matches(expanded($0.value)) }.map { origin(of: $0, as: "ports") }
  }

  private func origin(ofMount mount: DockerMount) -> Origin? {
    func matches(_ text: String) -> Bool {
      let paths: [Substring] = text.split(whereSeparator: ":,=".contains)
      return paths.contains {
        $0.hasPrefix("/") && FilePath.absolute(String($0), in: "/") == mount.target
      }
    }
    for flag in ["volume", "mount", "tmpfs"] {
      if let text = sources.flags[flag]?.last(where: matches) {
        return commandLineOrigin((flag == "volume" ? "-v " : "--\(flag) ") + text)
      }
    }
    for key in ["volumes", "tmpfs"] {
      if let item = items(key).last(where: { matches(expanded($0.value["target"] ?? $0.value)) }) {
        return origin(of: item, as: key)
      }
    }
    guard container.configuration.volumes.contains(mount.target) else { return nil }
    return origin(ofInstruction: "VOLUME", naming: mount.target)
      ?? Origin("VOLUME " + mount.target, from: baseImage)
  }

  private func origin(ofFile path: String) -> Origin? {
    let mounts: [DockerMount] = container.mounts.filter { FilePath.isWithin(path, $0.target) }
    if let mount = mounts.max(by: { $0.target.count < $1.target.count }) {
      return origin(ofMount: mount)
    }
    // Find the first layer with the final content, so that a later chmod is not named as its
    // source.
    guard let content = builtLayers.compactMap({ $0.files.node(at: path) }).last?.content else {
      return nil
    }
    return builtLayers.first { $0.files.node(at: path)?.content == content }.map {
      Origin(path, from: $0.source)
    }
  }

  /// The origin of a host name: the command if it mentions the name, or else the only variable that
  /// does.
  private func origin(ofAddress name: String) -> Origin? {
    func mentionsHost(_ text: String) -> Bool {
      text.split(whereSeparator: " /:@=,;'\"".contains).contains(name[...])
    }
    if container.line.contains(where: mentionsHost) { return commandOrigin }
    let variables: [String] = container.createOptions.environment.map(RunFlags.splitAssignment)
      .filter {
        mentionsHost($0.1)
      }
      .map(\.0)
    return variables.count == 1 ? origin(of: .variable(variables[0])) : nil
  }

  private func commandLineOrigin(_ text: String) -> Origin {
    Origin(text, from: .command(runCommand))
  }

  var runCommand: String { container.composeService == nil ? "docker run" : "docker compose run" }

  // MARK: Dockerfiles

  /// The image's layers that a simulated build made, as opposed to those of its base image.
  var builtLayers: [DockerLayer] { image?.layers.filter { !$0.origin.isEmpty } ?? [] }

  var baseImage: Origin.Source {
    .layer(
      image: builtLayers.isEmpty
        ? container.createOptions.image : FamiliarName.text(image?.base ?? ""),
      instruction: nil)
  }

  private func origin(ofInstruction name: String, naming word: String? = nil) -> Origin? {
    builtLayers.last { $0.instruction == name && word.map($0.createdBy.contains) ?? true }
      .map { Origin($0.statement, from: $0.source) }
  }

  // MARK: Compose files

  /// The service's definition in each file and in the services that it extends, in merge order.
  var services: [SourceValue] {
    func chain(_ name: String, in file: String, depth: Int) -> [SourceValue] {
      guard depth < 32, let value = sources.documents[file]?[["services", name]] else { return [] }
      let definition = SourceValue(file: file, path: "services." + name, value: value)
      guard let base = value["extends"]?.string ?? value[["extends", "service"]]?.string else {
        return [definition]
      }
      let baseFile: String? = value[["extends", "file"]]?.string.map {
        FilePath.absolute($0, in: FilePath.split(file).folder)
      }
      return chain(base, in: baseFile ?? file, depth: depth + 1) + [definition]
    }
    return sources.composeFiles.flatMap { chain(container.service, in: $0, depth: 0) }
  }

  /// Each definition's value for a dotted key, starting from the last `!reset` or `!override`.
  func written(_ key: String) -> [SourceValue] {
    var found: [SourceValue] = []
    for service in services {
      guard let value = service.value[key.split(separator: ".").map(String.init)] else { continue }
      if ComposeYAML.tags.contains(where: { value[$0] != nil }) { found = [] }
      if value["!reset"] == nil {
        found.append(
          SourceValue(
            file: service.file, path: service.path + "." + key, value: value["!override"] ?? value))
      }
    }
    return found
  }

  private func items(_ key: String) -> [SourceValue] {
    written(key).flatMap { list in
      list.value.asList.enumerated().map {
        SourceValue(file: list.file, path: list.path + "[\($0.offset)]", value: $0.element)
      }
    }
  }

  func source(of written: SourceValue) -> Origin.Source {
    let text: String = sources.files[written.file].flatMap { FileNode($0).text } ?? ""
    return .file(written.file.asTyped, line: ComposeYAML.line(of: written.path, in: text))
  }

  private func origin(of written: SourceValue, as key: String) -> Origin {
    Origin(
      "\(key): \(expanded(written.value))", from: source(of: written), suppliers(of: written.value))
  }

  /// The source of the first set variable that a value interpolates. There is at most one result.
  func suppliers(of template: Value) -> [Origin.Source] {
    Array(references(in: template).compactMap { supplier(of: $0.name) }.prefix(1))
  }

  /// Where Compose's interpolation gets a variable: the shell, or else `.env`.
  func supplier(of name: String) -> Origin.Source? {
    sources.shell[name].map {
      .command("export \(name)=\($0.concealed(asValueOf: name).clipped(to: 40))")
    }
      ?? sources.interpolated.last { $0.name == name }?.source
  }

  private var interpolation: ComposeInterpolation {
    var values = StringMap()
    for assignment in sources.interpolated { values[assignment.name] = assignment.value }
    return ComposeInterpolation(ComposeVariables(values.merging(sources.shell)))
  }

  private func expanded(_ value: Value) -> String {
    var interpolation: ComposeInterpolation = interpolation
    let text: String = value.string ?? ServiceChange.shown(value)
    return (try? interpolation.expand(text)) ?? text
  }

  func references(in value: Value) -> [ComposeInterpolation.Reference] {
    guard let text = value.string else {
      return (value.array ?? value.object?.values ?? []).flatMap(references)
    }
    guard text.utf8.contains(UInt8(ascii: "$")) else { return [] }
    var interpolation: ComposeInterpolation = interpolation
    _ = try? interpolation.expand(text)
    return interpolation.references
  }
}

extension DockerSources.Assignment {
  var source: Origin.Source { .file(path.asTyped, line: line) }
}

// Accessors for `origin`, which holds a build step's Dockerfile path, parent, instruction name and
// arguments. They trap unless a simulated build made the layer.
extension DockerLayer {
  var instruction: String { origin[2] }
  var statement: String { (origin[2] + " " + origin[3]).clipped(to: 60) }
  var source: Origin.Source { .file(origin[0].asTyped, line: line) }
}

extension Evidence {
  /// A `grep` command for the file that a value came from; empty if the source is not a file.
  static func search(_ word: String, in source: Origin.Source?) -> [Evidence] {
    guard case .file(let path, _)? = source, !path.hasSuffix("-") else { return [] }
    let file: String = (path.hasPrefix("/") ? "" : "~/") + shellQuoted(path)
    return [Evidence("grep -n \(shellQuoted(word)) \(file)", shows: word)]
  }
}
