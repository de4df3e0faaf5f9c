import Files
import Messages
import Resources

// Explains a missing file by looking for it elsewhere.
extension ContainerAccount {
  private var view: FileView { lookup.search.view }
  private var disks: Disks { lookup.search.disks }

  package func node(at path: String) -> FileNode? { (try? view.find(path, disks))?.node }

  /// The path itself or its nearest ancestor that exists.
  private func existing(_ path: String) -> String {
    path == "/" || node(at: path) != nil ? path : existing(FilePath.absolute("..", in: path))
  }

  /// Explains why a file is missing. Returns nil if it exists or nothing useful can be said.
  package func missingFile(_ name: String) -> Reason? {
    let path: String = FilePath.absolute(name, in: lookup.search.workingDirectory)
    guard node(at: path) == nil, !name.contains("•"),
      !["/proc", "/sys"].contains(where: { FilePath.isWithin(path, $0) })
    else { return nil }
    if let found = damagedPath(name) ?? misplacedFile(path) { return found }
    let parent: String = existing(path)
    if parent.hasSuffix("bin") { return nil }
    let names: [String] = ((try? view.list(parent, disks)) ?? []).filter { !$0.hasPrefix(".") }
    let volume: ContainerVolume? = surroundings.volumes.holding(path)
    let rest: [String] = path.dropFirst(parent.count).split(separator: "/").map(String.init)
    let similar: String? = Spelling.nearest(to: rest.first ?? "", among: names).map {
      ([$0] + rest.dropFirst()).joined(separator: "/")
    }
    let guesses: [String?] = [
      similar, volume?.kind == .generated && names.count == 1 ? names[0] : nil,
    ]
    let near: String? = guesses.compactMap { $0 }.map { FilePath.absolute($0, in: parent) }.first {
      node(at: $0) != nil
    }
    if let near = namesakes(of: path).first ?? near { return absence(of: path, near: near) }
    let source: String? = volume.map(\.title)
    return Reason(
      subject, .missing(.file(path), namedBy: reference(to: path)),
      titled(
        Text(
          "has no \(masked(path)) in \(source ?? (isBuildStep ? "the layers built so far" : "its image or volumes"))",
          "\(source.map { "挂载的 \($0) " } ?? "")中没有 \(masked(path))")),
      fix: missingFileFix,
      evidence: execEvidence(["find", parent, "-maxdepth", "1"], reading: path, shows: "").map {
        $0.lacking(FilePath.absolute(rest.first ?? "", in: parent))
      }.filter { _ in !names.contains { $0.hasPrefix(rest.first ?? "") } })
  }

  private var missingFileFix: Text {
    isBuildStep
      ? Text(
        "Correct the path, or COPY the file before this step; a container's volumes are not mounted during a build",
        "改正路径，或在这一步之前用 COPY 复制该文件；构建期间不会挂载容器的卷")
      : Text("Correct the path, or copy or mount the file there", "改正路径，或把文件复制、挂载到该位置")
  }

  /// Detects a path that would exist except for a `ValueFlaw`, such as a trailing newline.
  private func damagedPath(_ name: String) -> Reason? {
    let flaw = ValueFlaw(of: name) {
      node(at: FilePath.absolute($0, in: lookup.search.workingDirectory)) != nil
    }
    guard let flaw else { return nil }
    let shown: String = masked(name).filter { !$0.isNewline }
    return Reason(
      subject, .invalid(reference(to: name) ?? .command),
      titled(
        Text(
          "cannot find \(shown), because the path \(flaw.text.english)",
          "找不到 \(shown)，因为该路径\(flaw.text.chinese)")),
      fix: flaw.fix)
  }

  /// Explains why a directory lacks files that the image, another machine or another container has
  /// there.
  package func missingFiles(in folder: String) -> Reason? {
    guard folder != "/", node(at: folder)?.isFolder == true else { return nil }
    func paths(_ names: [String]) -> [String] {
      names.prefix(50).map { FilePath.absolute($0, in: folder) }.filter { node(at: $0) == nil }
    }
    if let volume = surroundings.volumes.holding(folder), case .host(let source) = volume.kind {
      let inner: String = source + folder.dropFirst(volume.point.count)
      let names: [String] = surroundings.machines.flatMap {
        disks[DiskName.machine($0)]?.names(in: inner) ?? []
      }
      if let reason = paths(names).first.flatMap(fileOnOtherMachine) { return reason }
    }
    let written: [String] = surroundings.relatives().flatMap { $0.view.names(in: folder, $0.disks) }
    let hidden: [String] = FileView(Array(view.mounts.prefix(1))).names(in: folder, disks)
    return paths(written).first.flatMap(fileOfRelative) ?? paths(hidden).last.flatMap(hiddenFile)
  }

  /// Explains where a missing file is instead. Returns nil if it is not found elsewhere.
  package func misplacedFile(_ path: String) -> Reason? {
    guard node(at: path) == nil else { return nil }
    // A file of the same name in a parent directory, such as another index.html, does not indicate
    // a mistake.
    let moved: String? = namesakes(of: path).first {
      !FilePath.isWithin(path, FilePath.absolute("..", in: $0))
    }
    return fileOnOtherMachine(path) ?? fileOfRelative(path) ?? moved.map {
      absence(of: path, near: $0)
    } ?? unfilledVolume(path) ?? hiddenFile(path) ?? unmountedFile(path)
  }

  /// Detects a correctly mounted shared volume that the other container has not filled.
  private func unfilledVolume(_ path: String) -> Reason? {
    guard hiddenFile(path) != nil, let volume = surroundings.volumes.holding(path),
      let (writer, point) = volume.sharer
    else { return nil }
    let target: String = FilePath.absolute("." + path.dropFirst(volume.point.count), in: point)
    return Reason(
      subject, .missing(.file(path), namedBy: .mount(volume.point)),
      titled(
        Text(
          "has no \(path), because container \(writer) has not written it to their shared \(volume.title)",
          "中没有 \(path)，因为容器 \(writer) 没有把它写入两者共享的 \(volume.title)")),
      fix: Text("Have \(writer) write \(target)", "让 \(writer) 写入 \(target)"),
      evidence: mountEvidence(volume.point))
  }

  func missingDirectory(for path: String) -> Reason? {
    let folder: String = FilePath.absolute("..", in: path)
    guard node(at: folder) == nil else { return nil }
    let mountPoint: String? = surroundings.volumes.first {
      $0.kind != .generated && !FilePath.isWithin(path, $0.point)
    }?.point
    return hiddenFile(folder)
      ?? Reason(
        subject, .missing(.file(folder), namedBy: reference(to: path)),
        titled(
          Text(
            "writes \(path), but has no directory \(folder)\(mountPoint.map { "; its volume is at " + $0 } ?? "")",
            "要写入 \(path)，但目录 \(folder) 不存在\(mountPoint.map { "；它的卷挂载在 " + $0 } ?? "")")),
        fix: Text(
          "Correct the path, create the directory, or mount a volume there", "改正路径、创建该目录，或在那里挂载卷"),
        evidence: mountPoint.map(mountEvidence) ?? [])
  }

  /// The variable, flag or command that names a path.
  private func reference(to path: String) -> Setting? {
    if let name = variables.first(where: { $0.value == path })?.key { return .variable(name) }
    if let word = words.first(where: { $0.hasPrefix("--") && $0.hasSuffix("=" + path) }) {
      return .flag(String(word.prefix { $0 != "=" }))
    }
    return words.contains { $0.contains(FilePath.split(path).name) } ? .command : nil
  }

  /// Returns the learner's files that have the same name as `path`, longest common suffix first.
  private func namesakes(of path: String) -> [String] {
    let name: String = "/" + FilePath.split(path).name
    let found: [String] =
      (suppliedFiles + [FilePath.absolute("." + name, in: lookup.search.workingDirectory), name])
      .filter {
        $0.hasSuffix(name) && !$0.contains("/node_modules/") && !$0.contains("-packages/")
          && node(at: $0)?.isFile == true
      }
    func commonSuffixLength(_ other: String) -> Int {
      zip(other.reversed(), path.reversed()).prefix { $0 == $1 }.count
    }
    return found.indices.sorted {
      (commonSuffixLength(found[$0]), $1) > (commonSuffixLength(found[$1]), $0)
    }.map {
      found[$0]
    }
  }

  private func absence(of path: String, near: String) -> Reason {
    let step: String? =
      surroundings.volumes.holding(near) == nil
      ? layer(of: near).flatMap { $0.origin.isEmpty ? nil : Self.shown([$0.instruction]) } : nil
    let context: Text =
      (step == nil ? nil : layer(of: near)?.context).map {
        Text(
          "; its source is relative to the build context, \($0), not to the Dockerfile's directory",
          "；该指令的源路径相对于构建上下文 \($0)，而不是 Dockerfile 所在的目录")
      } ?? .none
    return Reason(
      subject, .missing(.file(path), namedBy: reference(to: path) ?? .file(near)),
      titled(
        Text(
          "has no \(path), but it has \(near)\(step.map { ", from " + $0 } ?? "")\(context.english)",
          "中没有 \(path)，但有 \(near)\(step.map { "（来自 \($0)）" } ?? "")\(context.chinese)")),
      fix: missingFileFix,
      evidence: listing(of: near))
  }

  /// Returns the layer of the learner's image that first wrote a path's current content. A later
  /// chmod does not count.
  package func layer(of path: String) -> DockerLayer? {
    let content: FileNode.Content? = node(at: path)?.content
    return surroundings.layers.first {
      content != nil && $0.files.node(at: path)?.content == content
    }
  }

  /// Detects a file of the image that a volume hides.
  package func hiddenFile(_ path: String) -> Reason? {
    guard node(at: path) == nil, let point = surroundings.volumes.holding(path)?.point,
      (try? FileView(view.mounts.filter { $0.point == "/" }).find(path, disks)) != nil
    else { return nil }
    return Reason(
      subject, .overridden(.file(path), by: .mount(point)),
      titled(
        Text(
          "has a volume at \(point), which hides the image's \(path)",
          "在 \(point) 挂载了卷，它遮住了镜像中的 \(path)")),
      fix: Text(
        "Mount the volume elsewhere, or mount single files\(isPod ? " with subPath" : "")",
        "把卷挂载到别处，或\(isPod ? "用 subPath " : "")只挂载单个文件"), evidence: mountEvidence(point))
  }

  private func listing(of path: String, on machine: String) -> Evidence {
    .on(
      machine,
      (machine == Place.workstationName ? "ls " : "sudo ls ")
        + shellQuoted(FilePath.absolute("..", in: path)), shows: FilePath.split(path).name)
  }

  /// Detects a hostPath file that exists only on another machine.
  private func fileOnOtherMachine(_ path: String) -> Reason? {
    guard let volume = surroundings.volumes.holding(path), case .host(let folder) = volume.kind
    else { return nil }
    let source: String = FilePath.absolute("." + path.dropFirst(volume.point.count), in: folder)
    let thisNode: String = place.machineName
    guard
      let otherMachine = surroundings.machines.first(where: {
        $0 != thisNode && disks[DiskName.machine($0)]?.node(at: source) != nil
      })
    else { return nil }
    let isNode: Bool = otherMachine != Place.workstationName
    return Reason(
      subject, .mismatch(.mount(volume.point), wanted: thisNode, found: otherMachine),
      titled(
        Text(
          "sees the hostPath \(folder) of its own node, \(thisNode), but \(source) is on \(otherMachine)",
          "看到的是所在节点 \(thisNode) 上的 hostPath \(folder)，而 \(source) 在 \(otherMachine) 上")),
      fix: Text(
        "Put the file on \(thisNode), \(isNode ? "run the pod on \(otherMachine), " : "")or use a volume that every node can mount",
        "把文件放到 \(thisNode) 上，\(isNode ? "或让 Pod 在 \(otherMachine) 上运行，" : "")或改用每个节点都能挂载的卷"),
      evidence: specEvidence("nodeName: " + thisNode) + [
        listing(of: source, on: thisNode).lacking(FilePath.split(source).name),
        listing(of: source, on: otherMachine),
      ])
  }

  /// Detects a file that is in a volume or on the host but is not mounted in the container.
  private func unmountedFile(_ path: String) -> Reason? {
    let (folder, name) = FilePath.split(path)
    if let volume = surroundings.unmounted.first(where: { $0.files.contains(name) })?.name {
      return Reason(
        subject, .missing(.mount(folder)),
        titled(
          Text(
            "has no \(path): the pod's volume \(volume) holds \(name), but the container does not mount it",
            "中没有 \(path)：Pod 的卷 \(volume) 里有 \(name)，但该容器没有挂载它")),
        fix: Text(
          "Add \(volume) to the container's volumeMounts, at \(folder)",
          "把 \(volume) 加入容器的 volumeMounts，挂载到 \(folder)"),
        evidence: mountEvidence(folder).map { $0.lacking($0.excerpt) })
    }
    let machine: String = place.machineName
    // Among a machine's built-in files, only those of Kubernetes are meant for containers.
    let isOnMachine: Bool =
      disks[DiskName.machine(machine)]?.node(at: path) != nil
      || FilePath.isWithin(path, "/etc/kubernetes")
        && surroundings.files(machine).node(at: path, disks) != nil
    guard isOnMachine else { return nil }
    return Reason(
      subject, .missing(.mount(path)),
      titled(
        Text(
          "has no \(path): the file is on \(machine), but no volume mounts it into the container",
          "中没有 \(path)：该文件在 \(machine) 上，但没有卷把它挂载进容器")),
      fix: isPod
        ? Text("Add a hostPath volume and a volumeMount for it", "为它添加 hostPath 卷和对应的 volumeMount")
        : Text("Mount it with -v, or COPY it into the image", "用 -v 挂载它，或用 COPY 把它复制进镜像"),
      evidence: [listing(of: path, on: machine)]
        + mountEvidence(path).map { $0.lacking($0.excerpt) })
  }

  /// Warns about a file that has changed since its server loaded it.
  package var unloadedFile: Reason? {
    guard let path = changedFile,
      let server = servers.first(where: { $0.loaded.contains { $0.path == path } })
    else { return nil }
    let isNginx: Bool = server.name == "nginx"
    return Reason(
      subject, .stale(.file(path)),
      titled(
        Text(
          "still runs with the earlier \(path): the file has changed, but \(server.name) has not loaded it again",
          "仍在使用修改前的 \(path)：文件已经变了，但 \(server.name) 没有重新加载它")), severity: .remark,
      fix: Text(
        "\(isNginx ? "Run nginx -s reload in it, or restart" : "Restart") the \(isPod ? "pod" : "container")",
        "\(isNginx ? "在容器中运行 nginx -s reload，或" : "")重启\(isPod ? " Pod" : "容器")"),
      evidence: execEvidence(["cat", path], shows: ""))
  }
}
