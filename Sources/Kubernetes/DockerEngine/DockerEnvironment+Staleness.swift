import Files
import Messages
import Tree

// Compares a container with its image, and an image with the files that it was built from.
extension DockerEnvironment {
  /// Detects a container whose tag has moved to another image, or whose image is older than its
  /// source.
  package func staleness(
    of container: DockerContainer, on engine: DockerEngine, disk: [String: FileNode.Content]
  ) -> Reason? {
    let tag: String = container.createOptions.image
    guard let image = engine.image(named: tag) else { return nil }
    let isService: Bool = container.composeService != nil
    guard image.id != container.imageID else {
      var reason: Reason? = staleness(
        of: image, named: tag, on: engine.host, disk: disk, except: container.mounts.map(\.source))
      guard container.createOptions.sources.definition["build"] != nil else {
        return reason?.with(isService ? .fault : .remark)
      }
      let command: String = container.composeCommand("up -d --build")
      reason?.fix = Text("Run " + command, "执行 " + command)
      return reason?.fixed(by: command)
    }
    let old = String(container.imageID.dropFirst(7).prefix(12))
    let command: String = container.composeCommand("up -d")
    return Reason(
      .container(Place(container: container.id, on: engine.host)),
      .stale(.image(tag), running: old, source: image.shortID),
      Text(
        "Container \(container.name) was created from image \(old), but \(tag) is now \(image.shortID)",
        "容器 \(container.name) 是用镜像 \(old) 创建的，而 \(tag) 现在是 \(image.shortID)"),
      severity: container.isRunning || isService ? .fault : .remark,
      fix: isService
        ? Text("Run \(command); a restart keeps the old image", "执行 \(command)；重启不会更换镜像")
        : Text("Remove and recreate it; a restart keeps the old image", "删除并重新创建它；重启不会更换镜像"),
      evidence: [
        Evidence("docker inspect -f '{{.Image}}' " + container.name, shows: "sha256:" + old),
        Evidence("docker images " + tag).lacking(old),
      ])
  }

  /// Reports the first input of an image's build that has changed since.
  ///
  /// - Parameters:
  ///   - disk: The real disk's files as the session last read them, by absolute path.
  ///   - folders: The sources of the container's mounts, in which a change needs no rebuild.
  package func staleness(
    of image: DockerImage, named name: String, on host: String, disk: [String: FileNode.Content],
    except folders: [String] = []
  ) -> Reason? {
    let view = FileView([rootMount(of: host)])
    let dockerfile: String? = image.layers.last?.origin.first
    let changed: String? = image.inputs.all(below: "").map(\.path).first { path in
      let onDisk: FileNode? = disk[path].map { FileNode($0) }
      let isComparable: Bool = [onDisk, image.inputs.node(at: path)].allSatisfy {
        // A likely secret has no digest.
        if case .deferred(let file)? = $0?.content {
          file.metadata.version == file.metadata.digest
        } else {
          true
        }
      }
      guard let file = view.node(at: path, files) ?? (isComparable ? onDisk : nil), file.isFile
      else { return false }
      // `COPY . .` also copies files that the program never reads, and a mounted source file is
      // always current.
      return !file.hasSameContent(as: image.inputs.node(at: path))
        && !FilePath.split(path).name.contains("compose.")
        && ![".env", ".md"].contains(where: path.hasSuffix)
        && (path == dockerfile
          || ["/requirements.txt", "/package.json"].contains(where: path.hasSuffix)
          || !folders.contains { FilePath.isWithin(path, $0) })
    }
    guard let changed else { return nil }
    return Reason(
      .image(name, host: host), .stale(.file(changed)),
      Text(
        "\(changed.fromHome) changed after image \(name) was built, and only a new build updates an image",
        "\(changed.fromHome) 在镜像 \(name) 构建之后被修改过，而只有重新构建才会更新镜像"),
      fix: Text("Build \(name) again, and recreate its containers", "重新构建 \(name)，再重新创建它的容器"),
      evidence: [
        Evidence("ls -l " + shellQuoted(changed)),
        Evidence("docker inspect -f '{{.Created}}' " + name),
      ])
  }
}
