import Cluster
import Manifest
import Resources
import Simulation
import Tree

/// A compose file: services with their networks and volumes.
struct ComposeProject {
  /// A network or volume of the file, by the name that it has there.
  struct Shared {
    let key: String
    /// As the engine knows it.
    let name: String
    /// True when the network or volume was created outside compose, which leaves it alone.
    let isExternal: Bool
  }

  let name: String
  /// The paths that it was read from.
  let files: [String]
  /// The file as it was read, all variables replaced.
  let tree: Value
  private(set) var services: [ComposeService] = []
  private(set) var networks: [Shared] = []
  private(set) var volumes: [Shared] = []

  /// The files that compose looks for, in its order.
  static let fileNames = [
    "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml",
  ]

  /// Reads files, of which later ones change what earlier ones say.
  init(
    files: [(path: String, text: String)], name given: String, profiles: [String],
    environment: StringMap, _ system: inout System
  ) throws(Halt) {
    self.files = files.map(\.path)
    let file = files.first?.path ?? ""
    let folder = FilePath.split(file).folder
    var variables = BuildVariables()
    variables.environment = environment.map { ($0.key, $0.value) }
    var tree: Value = [:]
    for (path, text) in files {
      let next = variables.expand(all: try Self.read(text))
      Self.checkSections(next, path, &system)
      tree = ComposeMerge.merge(tree, next, at: [])
      if let unknown = Self.unknownSection(next) {
        throw .failure("validating \(path): (root) Additional property \(unknown) is not allowed")
      }
    }
    for item in tree["include"]?.array ?? [] {
      let path = FilePath.absolute(item.string ?? item["path"]?.string ?? "", in: folder)
      guard case .text(let text) = try system.find(path) else {
        throw .failure("open \(path): no such file or directory")
      }
      tree = ComposeMerge.merge(variables.expand(all: try Self.read(text)), tree, at: [])
    }
    let base = String(folder.split(separator: "/").last ?? "project")
    let own = given.isEmpty ? tree["name"]?.string ?? base : given
    name = String(
      own.lowercased().filter {
        $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_")
      })
    guard let services = tree["services"]?.object, !services.isEmpty else {
      throw .failure("no service selected")
    }
    self.tree = tree
    for (name, value) in services {
      let wanted = value["profiles"]?.array?.compactMap(\.string) ?? []
      if !wanted.isEmpty, !wanted.contains(where: profiles.contains) { continue }
      self.services.append(
        try ComposeService(
          name, value, project: self.name, folder, file, variables: environment, &system))
    }
    networks = shared("networks", also: ["default"])
    volumes = shared("volumes")
    try check()
  }

  private static func read(_ text: String) throws(Halt) -> Value {
    do throws(ManifestError) {
      return try Manifest(parsing: text).documents.first?.value ?? [:]
    } catch { throw .failure("yaml: \(error.message)") }
  }

  private static func unknownSection(_ tree: Value) -> String? {
    let known = [
      "name", "version", "services", "networks", "volumes", "configs", "secrets", "include",
    ]
    return (tree.object?.names ?? []).first { !known.contains($0) && !$0.hasPrefix("x-") }
  }

  private static func checkSections(_ tree: Value, _ file: String, _ system: inout System) {
    guard tree["version"] != nil else { return }
    system.printError(
      "time=\"\(MicroTime(system.now()).tree.string?.prefix(19) ?? "")Z\" level=warning msg=\"\(file): the attribute `version` is obsolete, it will be ignored, please remove it to avoid potential confusion\""
    )
  }

  private func shared(_ section: String, also extra: [String] = []) -> [Shared] {
    let found = tree[section]?.object ?? Fields()
    return (extra.filter { found[$0] == nil } + found.names).map { key in
      let isExternal = found[key]?["external"]?.bool ?? false
      let own = found[key]?["name"]?.string
      return Shared(
        key: key, name: own ?? (isExternal ? key : "\(name)_\(key)"), isExternal: isExternal)
    }
  }

  private func check() throws(Halt) {
    func fail(_ service: ComposeService, _ text: String) -> Halt {
      .failure("service \"\(service.name)\" \(text): invalid compose project")
    }
    let all = tree["services"]?.object?.names ?? []
    for service in services {
      for other in service.dependencies where !all.contains(other.name) {
        throw fail(service, "depends on undefined service \"\(other.name)\"")
      }
      for network in service.networks where !networks.contains(where: { $0.key == network }) {
        throw fail(service, "refers to undefined network \(network)")
      }
      for mount in service.order.mounts where mount.kind == .volume && !mount.source.isEmpty {
        guard volumes.contains(where: { $0.key == mount.source }) else {
          throw fail(service, "refers to undefined volume \(mount.source)")
        }
      }
    }
  }

  /// The networks that services use, in the order of the file.
  var usedNetworks: [Shared] {
    let used = services.flatMap(\.networks)
    return networks.filter { used.contains($0.key) }
  }

  /// The services with those first that others depend on.
  func ordered(_ wanted: [String]) -> [ComposeService] {
    var result: [ComposeService] = []
    func add(_ name: String, _ path: [String]) {
      guard !path.contains(name), !result.contains(where: { $0.name == name }),
        let service = services.first(where: { $0.name == name })
      else { return }
      for other in service.dependencies { add(other.name, path + [name]) }
      result.append(service)
    }
    for name in wanted.isEmpty ? services.map(\.name) : wanted { add(name, []) }
    return result
  }
}

/// How compose puts one file over another: objects member by member, lists one behind the other, all else replaced.
enum ComposeMerge {
  static func merge(_ old: Value, _ new: Value, at path: [String]) -> Value {
    switch (old, new) {
    case (.object(var fields), .object(let others)):
      for (key, value) in others {
        fields[key] = fields[key].map { merge($0, value, at: path + [key]) } ?? value
      }
      return .object(fields)
    case (.array(let items), .array(let others)):
      // A command is one thing, not a list of things.
      if ["command", "entrypoint", "test"].contains(path.last) { return new }
      return .array(items.filter { !others.contains($0) } + others)
    case (_, .null): return old
    default: return new
    }
  }
}

extension BuildVariables {
  /// The same tree with variables put into every text.
  func expand(all value: Value) -> Value {
    switch value {
    case .string(let text): .string(expand(text.replacing("$$", with: "\\$")))
    case .array(let items): .array(items.map { expand(all: $0) })
    case .object(let fields): .object(Fields(fields.map { ($0.key, expand(all: $0.value)) }))
    default: value
    }
  }
}
