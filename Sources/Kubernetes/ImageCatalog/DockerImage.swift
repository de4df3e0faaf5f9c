import ClusterAPI
import Files
import Hashing
import Resources
import Simulation
import Tree

/// The part of an image that says how its containers run (`Config` of `docker image inspect`).
package struct DockerImageConfiguration: Hashable, Sendable {
  package var user = ""
  package var exposedPorts: [String] = []
  package var environment: [String] = []
  package var command: [String] = []
  package var entrypoint: [String] = []
  package var volumes: [String] = []
  package var workingDirectory = ""
  package var labels = StringMap()
  package var stopSignal = ""
  package var health: DockerHealthCheck?
  /// The program that runs the shell form of instructions; empty for `/bin/sh -c`.
  package var shell: [String] = []
  /// The instructions that a build from this image runs first.
  package var onBuild: [String] = []

  package init() {}

  /// True for a name or number that STOPSIGNAL accepts.
  package static func isSignal(_ text: String) -> Bool {
    DockerSignal.name(text) != nil || Int(text).map { 34...64 ~= $0 } == true
  }

  /// `environment` as a map from name to value.
  package var variables: StringMap {
    StringMap(
      environment.map { text in
        let name = text.prefix { $0 != "=" }
        return (String(name), String(text.dropFirst(name.count + 1)))
      })
  }

  package var tree: Value {
    var tree: Value = [:]
    if !user.isEmpty { tree["User"] = .string(user) }
    if !exposedPorts.isEmpty { tree["ExposedPorts"] = Self.set(exposedPorts) }
    tree["Env"] = .array(environment.map { .string($0) })
    tree["Cmd"] = command.isEmpty ? .null : .array(command.map { .string($0) })
    if let health { tree["Healthcheck"] = health.tree }
    if !volumes.isEmpty { tree["Volumes"] = Self.set(volumes) }
    tree["WorkingDir"] = .string(workingDirectory)
    tree["Entrypoint"] = entrypoint.isEmpty ? .null : .array(entrypoint.map { .string($0) })
    tree["Labels"] = labels.isEmpty ? .null : labels.tree
    if !stopSignal.isEmpty { tree["StopSignal"] = .string(stopSignal) }
    if !onBuild.isEmpty { tree["OnBuild"] = .array(onBuild.map { .string($0) }) }
    if !shell.isEmpty { tree["Shell"] = .array(shell.map { .string($0) }) }
    return tree
  }

  /// Decodes the output of `tree`.
  package init(tree: Value) {
    func words(_ name: String) -> [String] { tree[name]?.array?.compactMap(\.string) ?? [] }
    user = tree["User"]?.string ?? ""
    exposedPorts = tree["ExposedPorts"]?.object?.names ?? []
    environment = words("Env")
    command = words("Cmd")
    entrypoint = words("Entrypoint")
    volumes = tree["Volumes"]?.object?.names ?? []
    workingDirectory = tree["WorkingDir"]?.string ?? ""
    labels = StringMap(
      (tree["Labels"]?.object ?? Fields()).map { ($0.key, $0.value.string ?? "") })
    stopSignal = tree["StopSignal"]?.string ?? ""
    health = DockerHealthCheck(tree: tree["Healthcheck"])
    shell = words("Shell")
    onBuild = words("OnBuild")
  }

  /// Encodes a set as Go does, as an object whose values are empty objects.
  static func set(_ names: [String]) -> Value {
    .object(Fields(names.sortedByBytes().map { ($0, [:]) }))
  }
}

/// One step in an image's history, which may or may not add a layer of files.
package struct DockerLayer: Sendable {
  /// `sha256:…` of its contents; empty for a step that changed no file.
  package var digest = ""
  package var files = FileTree()
  /// Bytes on the disk.
  package var size: Int64 = 0
  /// The instruction, as `docker history` shows it.
  package var createdBy = ""
  /// The creation time, in seconds since the Unix epoch.
  package var created: Int64 = 0
  package var comment = "buildkit.dockerfile.v0"
  package var author = ""
  /// The digest of the build step's inputs. Empty if the layer was not built on this machine.
  package var cacheKey: String = ""
  /// The build step's Dockerfile path, parent, instruction name and arguments, in that order.
  /// Empty if no simulated build made the layer. With `variables`, it explains a later cache miss.
  package var origin: [String] = []
  /// The line of the Dockerfile on which the instruction starts.
  package var line: Int = 0
  /// The build context of a COPY or ADD, if that is not the Dockerfile's directory.
  package var context: String?
  package var variables = StringMap()

  package init() {}

  package var isEmpty: Bool { digest.isEmpty }
  /// The instruction as written in the Dockerfile, or else as `docker history` shows it.
  package var instruction: String {
    origin.isEmpty ? createdBy : origin.dropFirst(2).joined(separator: " ")
  }

  /// Returns the total size of the files in bytes, excluding directories.
  package static func size(of files: FileTree) -> Int64 {
    files.all(below: "").reduce(0) { size, item in
      if case .node(let node) = item.entry, !node.isFolder { size + Int64(node.size) } else { size }
    }
  }
}

/// An image on a machine, as layers and a configuration; its ID is the digest of both.
package struct DockerImage: Sendable {
  package let id: String
  /// Tagged names in short form, such as `nginx:1.25` or `localhost:5000/shop:2`.
  package var tags: [String] = []
  /// Names with the digest of the registry's manifest: `nginx@sha256:…`.
  package var digests: [String] = []
  package let layers: [DockerLayer]
  package let configuration: DockerImageConfiguration
  /// The name of the catalog image that the bottom layers came from, which determines the available
  /// programs.
  package let base: String
  /// The Dockerfile and the context files of its latest build, by absolute path.
  package var inputs = FileTree()
  /// That build's Dockerfile and `--build-arg` values.
  package var dockerfile: String?
  package var buildArguments = StringMap()
  /// Why that build missed the cache or used an empty variable.
  package var buildReason: Reason?

  package init(
    layers: [DockerLayer], _ configuration: DockerImageConfiguration, base: String
  ) {
    self.layers = layers
    self.configuration = configuration
    self.base = base
    let history = layers.map { $0.digest + " " + $0.createdBy + " \($0.created)" }
    id =
      "sha256:"
      + SHA256.hex(of: configuration.tree.json() + history.joined(separator: "\n") + base)
  }

  /// The paths that build steps have written.
  package var builtPaths: [String] {
    layers.filter { !$0.origin.isEmpty }.flatMap { $0.files.all(below: "").map(\.path) }
  }
  package var size: Int64 { layers.reduce(0) { $0 + $1.size } }
  package var created: Int64 { layers.last?.created ?? 0 }
  /// The first 12 hex digits of the ID, as `docker images` shows them.
  package var shortID: String { String(id.dropFirst(7).prefix(12)) }
  /// The digest that identifies the image in a registry.
  package var manifestDigest: String { "sha256:" + SHA256.hex(of: "manifest " + id) }

  /// The output of `docker image inspect`.
  package var tree: Value {
    [
      "Id": .string(id), "RepoTags": .array(tags.map { .string($0) }),
      "RepoDigests": .array(digests.map { .string($0) }), "Parent": "",
      "Comment": .string(layers.last?.comment ?? ""),
      "Created": .string(Timestamp(seconds: created).text), "DockerVersion": "",
      "Author": .string(layers.last?.author ?? ""),
      "Architecture": "amd64", "Os": "linux", "Size": .int(size),
      "GraphDriver": ["Data": .null, "Name": "overlay2"],
      "RootFS": [
        "Type": "layers",
        "Layers": .array(layers.filter { !$0.isEmpty }.map { .string($0.digest) }),
      ],
      "Metadata": ["LastTagTime": .string(Timestamp(seconds: created).text)],
      "Config": configuration.tree,
    ]
  }
}
