import Files
import Resources
import Tree

/// Writes and reads the archive of `docker save`: an OCI layout with a `manifest.json` for
/// `docker load`.
enum DockerArchive {
  fileprivate static let baseName = "org.opencontainers.image.base.name"

  // MARK: Writing

  static func bytes(_ images: [(image: DockerImage, tags: [String])]) -> Bytes {
    var blobs: [String: Bytes] = [:]
    var manifests: [Value] = []
    var index: [Value] = []
    for (image, tags) in images {
      let id = String(image.id.dropFirst(7))
      blobs[id] = configuration(of: image).json().bytes
      let layers = image.layers.filter { !$0.isEmpty }
      for layer in layers { blobs[String(layer.digest.dropFirst(7))] = archive(of: layer).bytes }
      manifests.append([
        "Config": .string("blobs/sha256/" + id), "RepoTags": .array(tags.map { .string($0) }),
        "Layers": .array(layers.map { .string("blobs/sha256/\($0.digest.dropFirst(7))") }),
        "LayerSources": .object(
          Fields(
            layers.map {
              (
                $0.digest,
                [
                  "mediaType": "application/vnd.oci.image.layer.v1.tar",
                  "size": .int($0.size), "digest": .string($0.digest),
                ]
              )
            })),
      ])
      index.append([
        "mediaType": "application/vnd.oci.image.manifest.v1+json",
        "digest": .string(image.manifestDigest),
        "annotations": [
          "io.containerd.image.name": .string(tags.first.map { ImageName($0).normalized } ?? ""),
          baseName: .string(image.base),
        ],
      ])
    }
    var result = TarArchive([
      TarArchive.Entry("blobs", .folder), TarArchive.Entry("blobs/sha256", .folder),
    ])
    func add(_ path: String, _ bytes: Bytes) {
      result.entries.append(TarArchive.Entry(path, FileNode(.bytes(bytes))))
    }
    for name in blobs.keys.sortedByBytes() { add("blobs/sha256/" + name, blobs[name] ?? []) }
    let imageIndex: Value = [
      "schemaVersion": 2, "mediaType": "application/vnd.oci.image.index.v1+json",
      "manifests": .array(index),
    ]
    add("index.json", imageIndex.json().bytes)
    add("manifest.json", Value.array(manifests).json().bytes)
    add("oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".bytes)
    return result.bytes
  }

  private static func configuration(of image: DockerImage) -> Value {
    [
      "architecture": "amd64", "os": "linux", "config": image.configuration.tree,
      "created": .string(Timestamp(seconds: image.created).text),
      "history": .array(
        image.layers.map { layer in
          var entry: Value = [
            "created": .string(Timestamp(seconds: layer.created).text),
            "created_by": .string(layer.createdBy), "comment": .string(layer.comment),
          ]
          if !layer.author.isEmpty { entry["author"] = .string(layer.author) }
          if layer.isEmpty { entry["empty_layer"] = true }
          return entry
        }),
      "rootfs": [
        "type": "layers",
        "diff_ids": .array(image.layers.filter { !$0.isEmpty }.map { .string($0.digest) }),
      ],
    ]
  }

  /// Archives a layer's files. A deleted file becomes a whiteout entry, `.wh.NAME`.
  private static func archive(of layer: DockerLayer) -> TarArchive {
    TarArchive(
      layer.files.all(below: "").map { path, entry in
        if case .node(let node) = entry { return TarArchive.Entry(String(path.dropFirst()), node) }
        let (folder, name) = FilePath.split(path)
        return TarArchive.Entry(
          String((folder + "/.wh." + name).dropFirst()), FileNode(.text("")))
      })
  }

  // MARK: Reading

  static func images(
    in bytes: Bytes
  ) -> Result<[(image: DockerImage, tags: [String])], DockerArchiveError> {
    guard let archive = TarArchive(parsing: bytes) else {
      // Go reads a whole header of 512 bytes before it looks at it.
      let reason: String = bytes.count < 512 ? "unexpected EOF" : "archive/tar: invalid tar header"
      return .failure(DockerArchiveError(text: reason))
    }
    // Docker unpacks the archive, so `./manifest.json` is the same member.
    func member(_ path: String) -> Bytes? {
      archive.entries.first { $0.path == path || $0.path == "./" + path }?.node.bytes
    }
    func json(_ path: String) -> Value? { member(path).flatMap { try? Value(json: $0.text) } }
    guard let manifests = json("manifest.json")?.array else {
      return .failure(
        DockerArchiveError(text: "invalid archive: does not contain a manifest.json"))
    }
    let index = json("index.json")?["manifests"]?.array ?? []
    var found: [(image: DockerImage, tags: [String])] = []
    for (position, manifest) in manifests.enumerated() {
      let path = manifest["Config"]?.string ?? ""
      guard let configuration = json(path) else {
        return .failure(DockerArchiveError(text: "open \(path): no such file or directory"))
      }
      var digests = (configuration["rootfs"]?["diff_ids"]?.array ?? []).compactMap(\.string)[...]
      let layers = (configuration["history"]?.array ?? []).map { entry in
        var layer = DockerLayer()
        layer.createdBy = entry["created_by"]?.string ?? ""
        layer.comment = entry["comment"]?.string ?? ""
        layer.author = entry["author"]?.string ?? ""
        layer.created = time(entry["created"])
        if entry["empty_layer"]?.bool == true { return layer }
        layer.digest = digests.popFirst() ?? ""
        layer.size = manifest["LayerSources"]?[layer.digest]?["size"]?.int ?? 0
        layer.files = files(in: member("blobs/sha256/" + layer.digest.dropFirst(7)) ?? [])
        return layer
      }
      let base =
        index.indices.contains(position)
        ? index[position]["annotations"]?[baseName]?.string ?? "" : ""
      let image = DockerImage(
        layers: layers, DockerImageConfiguration(tree: configuration["config"] ?? [:]), base: base)
      found.append((image, (manifest["RepoTags"]?.array ?? []).compactMap(\.string)))
    }
    return .success(found)
  }

  private static func time(_ value: Value?) -> Int64 {
    (try? Timestamp(parsing: value?.string ?? ""))?.seconds ?? 0
  }

  private static func files(in bytes: Bytes) -> FileTree {
    var tree = FileTree()
    for entry in TarArchive(parsing: bytes)?.entries ?? [] {
      let (folder, name) = FilePath.split("/" + entry.path)
      if name.hasPrefix(".wh.") {
        tree[folder + "/" + name.dropFirst(4)] = .hidden
      } else {
        tree["/" + entry.path] = .node(entry.node)
      }
    }
    return tree
  }
}

extension DockerImage {
  /// True for an archive that a real Docker engine saved. Its programs cannot be simulated.
  package static func isForeignArchive(_ bytes: Bytes) -> Bool {
    let entries = TarArchive(parsing: bytes)?.entries ?? []
    let index = entries.first { $0.path.trimmingPrefix("./") == "index.json" }?.node.text ?? ""
    return entries.contains { $0.path.trimmingPrefix("./") == "manifest.json" }
      && !index.contains(DockerArchive.baseName)
  }
}

/// Why an archive cannot be loaded.
struct DockerArchiveError: Error, Hashable { let text: String }

extension DockerEngine {
  func save(_ names: [String]) -> DockerResponse {
    var chosen: [(image: DockerImage, tags: [String])] = []
    // A repository without a tag selects all of its tags.
    let tagged = names.flatMap { name -> [String] in
      let repository = FamiliarName.repository(ImageName(name))
      let tags = images.flatMap(\.tags).filter {
        FamiliarName.repository(ImageName($0)) == repository
      }
      let hasTag = FilePath.split(name).name.contains(":")
      return hasTag || tags.isEmpty ? [name] : tags
    }
    for name in tagged {
      guard let index = image(name) else {
        return .failure(404, "reference does not exist")
      }
      let image = images[index]
      let tag = FamiliarName.text(name)
      // An ID alone saves the image without its names.
      let tags = image.tags.contains(tag) ? [tag] : []
      if let known = chosen.firstIndex(where: { $0.image.id == image.id }) {
        chosen[known].tags += tags.filter { !chosen[known].tags.contains($0) }
      } else {
        chosen.append((image, tags))
      }
    }
    return .archive(DockerArchive.bytes(chosen))
  }

  mutating func load(_ bytes: Bytes) -> DockerResponse {
    switch DockerArchive.images(in: bytes) {
    case .failure(let problem): return .failure(500, problem.text)
    case .success(let found):
      var lines: [String] = []
      for (image, tags) in found {
        add(image, tags: tags)
        lines += tags.map { "Loaded image: \($0)" }
        if tags.isEmpty { lines.append("Loaded image ID: \(image.id)") }
      }
      return .names(lines)
    }
  }
}
