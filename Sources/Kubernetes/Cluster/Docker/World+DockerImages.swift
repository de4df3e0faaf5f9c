import Files
import Hashing
import Resources
import Simulation
import Tree

// Images that are made of files: of a container's, or of an archive's.
extension World {
  /// Answers what needs the files of containers; nil for all other requests.
  mutating func answerByFiles(_ request: DockerRequest, _ engine: Int) -> DockerAnswer? {
    switch request {
    case .commit(let name, let note): commit(name, note, on: engine)
    case .export(let name): export(name, on: engine)
    case .importFiles(let text, let note): importFiles(text, note, on: engine)
    default: nil
    }
  }

  private mutating func commit(
    _ name: String, _ note: DockerCommit, on engine: Int
  ) -> DockerAnswer {
    guard let index = dockers[engine].container(name) else { return DockerEngine.missing(name) }
    let container = dockers[engine].containers[index]
    guard let image = dockers[engine].images.first(where: { $0.id == container.imageID }) else {
      return .failure(404, "No such image: \(container.imageID)")
    }
    var layer = DockerLayer()
    layer.files =
      files[Self.layerDisk(Self.place(of: container.id, on: dockers[engine].host))] ?? FileTree()
    layer.size = DockerLayer.size(of: layer.files)
    layer.createdBy = container.configuration.command.joined(separator: " ")
    layer.digest = "sha256:" + SHA256.hex(of: container.id + String(now.microseconds))
    return keep(
      layer, over: image.layers, note.configuration ?? container.configuration, note,
      base: image.base, on: engine)
  }

  private mutating func keep(
    _ layer: DockerLayer, over layers: [DockerLayer], _ configuration: DockerImageConfiguration,
    _ note: DockerCommit, base: String, on engine: Int
  ) -> DockerAnswer {
    var layer = layer
    layer.created = now.unixSeconds
    layer.comment = note.comment
    layer.author = note.author
    let image = DockerImage(layers: layers + [layer], configuration, base: base)
    return dockers[engine].add(image, tags: note.tag.isEmpty ? [] : [note.tag])
  }

  // MARK: Archives

  /// All files of a container but those of its volumes; a remark tells which image the programs come from.
  private func export(_ name: String, on engine: Int) -> DockerAnswer {
    guard let index = dockers[engine].container(name) else { return DockerEngine.missing(name) }
    let container = dockers[engine].containers[index]
    guard let order = try? order(for: container, on: dockers[engine].host) else {
      return .failure(500, "Error mounting container \(container.id)")
    }
    let view = FileView([root(of: order)])
    var archive = TarArchive()
    archive.comment = order.imageName
    func add(_ folder: String) {
      for name in view.names(in: folder.isEmpty ? "/" : folder, files) {
        let path = folder + "/" + name
        guard archive.entries.count < 20_000, let node = view.node(at: path, files) else {
          continue
        }
        archive.entries.append(TarArchive.Entry(String(path.dropFirst()), node))
        if node.isFolder { add(path) }
      }
    }
    add("")
    return .text(archive.text)
  }

  private mutating func importFiles(
    _ text: String, _ note: DockerCommit, on engine: Int
  ) -> DockerAnswer {
    guard let archive = TarArchive(parsing: text) else {
      return .failure(500, "archive/tar: invalid tar header")
    }
    var layer = DockerLayer()
    for entry in archive.entries {
      layer.files[FilePath.absolute(entry.path, in: "/")] = .node(entry.node)
    }
    layer.size = DockerLayer.size(of: layer.files)
    layer.digest = "sha256:" + SHA256.hex(of: text)
    var note = note
    if note.comment.isEmpty { note.comment = "Imported from -" }
    return keep(
      layer, over: [], note.configuration ?? DockerImageConfiguration(), note,
      base: archive.comment, on: engine)
  }
}
