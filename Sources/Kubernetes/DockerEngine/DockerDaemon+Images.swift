import Files
import Hashing
import Simulation
import Tree

// Requests that need a container's files: `docker commit`, `export`, `import` and `diff`.
extension DockerDaemon {
  /// Handles a request that needs a container's files, and returns nil for any other. It also
  /// reports notes about unknown or mistyped images.
  static func answerByFiles(
    _ request: DockerRequest, _ engine: Int, _ env: inout some DockerEnvironment
  ) -> DockerResponse? {
    switch request {
    case .pull(let name): env.reportUnknownImage(name)
    case .build(.resolve(let name)) where env.docker.engines[engine].image(name) == nil:
      env.reportUnknownImage(name)
    case .push(let name), .tag(let name, _): env.reportMissingImage(name, on: engine)
    default: break
    }
    return switch request {
    case .commit(let name, let options): commit(name, options, on: engine, &env)
    case .export(let name): export(name, on: engine, env)
    case .importFiles(let text, let options): importFiles(text, options, on: engine, &env)
    default: nil
    }
  }

  private static func commit(
    _ name: String, _ options: DockerCommit, on engine: Int, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    guard let index = env.docker.engines[engine].container(name) else {
      return DockerEngine.missing(name)
    }
    let container = env.docker.engines[engine].containers[index]
    guard let image = env.docker.engines[engine].images.first(where: { $0.id == container.imageID })
    else {
      return .failure(404, "No such image: \(container.imageID)")
    }
    var layer = DockerLayer()
    let host: String = env.docker.engines[engine].host
    layer.files = env.files[DiskName.layer(Place(container: container.id, on: host))] ?? FileTree()
    // A volume's data stays out, but the directory that was created to mount it is in the layer.
    let root = FileView([imageSpec(for: container, on: host, env).rootMount])
    for mount in container.mounts where mount.kind == .volume && container.startedAt != nil {
      guard let point = try? root.writeTarget(for: mount.target, env.files) else {
        layer.files[mount.target] = .node(.folder)
        continue
      }
      if point.old == nil { layer.files[point.path] = .node(.folder) }
    }
    layer.size = DockerLayer.size(of: layer.files)
    layer.createdBy = container.configuration.command.joined(separator: " ")
    layer.digest = "sha256:" + SHA256.hex(of: container.id + String(env.now.microseconds))
    return addImage(
      layer, over: image.layers, options.configuration ?? container.configuration, options,
      base: image.base, on: engine, &env)
  }

  private static func addImage(
    _ layer: DockerLayer, over layers: [DockerLayer], _ configuration: DockerImageConfiguration,
    _ options: DockerCommit, base: String, on engine: Int, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    var layer = layer
    layer.created = env.now.unixSeconds
    layer.comment = options.comment
    layer.author = options.author
    let image = DockerImage(layers: layers + [layer], configuration, base: base)
    return env.docker.engines[engine].add(image, tags: options.tag.isEmpty ? [] : [options.tag])
  }

  // MARK: Archives

  /// Archives a container's files, excluding its volumes. The archive's comment names the image
  /// that provides the programs.
  private static func export(
    _ name: String, on engine: Int, _ env: some DockerEnvironment
  ) -> DockerResponse {
    guard let index = env.docker.engines[engine].container(name) else {
      return DockerEngine.missing(name)
    }
    let container = env.docker.engines[engine].containers[index]
    guard let spec = try? containerSpec(for: container, on: env.docker.engines[engine].host, env)
    else {
      return .failure(500, "Error mounting container \(container.id)")
    }
    let view = FileView([spec.rootMount])
    var archive = TarArchive()
    archive.comment = spec.imageName
    func add(_ folder: String) {
      for name in view.names(in: folder.isEmpty ? "/" : folder, env.files) {
        let path = folder + "/" + name
        guard let node = view.node(at: path, env.files) else {
          continue
        }
        archive.entries.append(TarArchive.Entry(String(path.dropFirst()), node))
        if node.isFolder { add(path) }
      }
    }
    add("")
    return .archive(archive.bytes)
  }

  private static func importFiles(
    _ bytes: Bytes, _ options: DockerCommit, on engine: Int, _ env: inout some DockerEnvironment
  ) -> DockerResponse {
    guard let archive = TarArchive(parsing: bytes) else {
      return .failure(500, "archive/tar: invalid tar header")
    }
    var layer = DockerLayer()
    for entry in archive.entries {
      layer.files[FilePath.absolute(entry.path, in: "/")] = .node(entry.node)
    }
    layer.size = DockerLayer.size(of: layer.files)
    layer.digest = "sha256:" + SHA256.hex(of: bytes.text)
    var options = options
    if options.comment.isEmpty { options.comment = "Imported from -" }
    return addImage(
      layer, over: [], options.configuration ?? DockerImageConfiguration(), options,
      base: archive.comment, on: engine, &env)
  }

  /// Returns the lines of `docker diff`: each added (A), changed (C) or deleted (D) path.
  package static func changes(at place: ProcessContext.Place, _ env: some DockerEnvironment)
    -> [String]
  {
    guard
      let spec = env.runtime.standaloneContainer(at: place)?.spec
        ?? createdContainer(at: place, env)
    else {
      return []
    }
    var image = spec.rootMount
    image.disk = nil
    let imageView = FileView([image])
    var kinds: [String: Character] = [:]
    for (path, entry) in env.files[DiskName.layer(place)]?.all(below: "") ?? []
    where !path.isEmpty {
      let isMount = ["/etc/hosts", "/etc/hostname", "/etc/resolv.conf"].contains(path)
      if isMount || FilePath.isWithin(path, "/dev") || FilePath.isWithin(path, "/proc") { continue }
      let wasThere = imageView.node(at: path, Disks()) != nil
      if entry == .hidden, !wasThere { continue }
      kinds[path] =
        if entry == .hidden {
          "D"
        } else if wasThere {
          "C"
        } else {
          "A"
        }
      var folder = FilePath.split(path).folder
      while !folder.isEmpty {
        if kinds[folder] == nil, imageView.node(at: folder, Disks()) != nil { kinds[folder] = "C" }
        folder = FilePath.split(folder).folder
      }
    }
    return kinds.keys.sortedByBytes().map { "\(kinds[$0] ?? "C") \($0)" }
  }
}
