import Files
import Messages
import Resources

// Explains data that was written where the container cannot see it, or where it does not persist.
extension ContainerAccount {
  /// Explains a missing file that an earlier container, another container of the pod or another
  /// replica wrote.
  func fileOfRelative(_ path: String) -> Reason? {
    for other in surroundings.relatives() where (try? other.view.find(path, other.disks)) != nil {
      if let reason = reason(for: path, in: other) { return reason }
    }
    return nil
  }

  /// Explains why a directory lacks data that an earlier container or another replica wrote to it.
  package func lostData(in folder: String) -> Reason? {
    for other in surroundings.relatives()
    where other.relation == .earlier || isPod && other.relation == .replica {
      let hasMore: Bool = other.view.files(below: folder, other.disks).contains {
        other.view.node(at: $0, other.disks)?.size ?? 0 > node(at: $0)?.size ?? -1
      }
      if hasMore, let reason = reason(for: folder, in: other) { return reason }
    }
    return dataOnOtherNode(in: folder)
  }

  /// Detects a hostPath that holds more data on another node. It compares sizes, because the server
  /// may have recreated the same files on this node.
  private func dataOnOtherNode(in folder: String) -> Reason? {
    guard isPod, let volume = surroundings.volumes.holding(folder),
      case .host(let root) = volume.kind
    else { return nil }
    let source: String = FilePath.absolute("." + folder.dropFirst(volume.point.count), in: root)
    let thisNode: String = place.machineName
    let disks: Disks = lookup.search.disks
    let otherNode: String? = surroundings.machines.first { machine in
      guard machine != thisNode, machine != Place.workstationName else { return false }
      let view: FileView = surroundings.files(machine)
      return view.files(below: source, disks).contains { path in
        let size = node(at: folder + path.dropFirst(source.count))?.size
        return view.node(at: path, disks)?.size ?? 0 > size ?? -1
      }
    }
    guard let otherNode else { return nil }
    return Reason(
      subject, .mismatch(.mount(volume.point), wanted: thisNode, found: otherNode),
      titled(
        Text(
          "sees the hostPath \(root) of its own node, \(thisNode), but more data was written to \(source) on \(otherNode)",
          "看到的是所在节点 \(thisNode) 上的 hostPath \(root)，而更多数据写在了 \(otherNode) 的 \(source) 中")),
      fix: Text(
        "Run the pod on \(otherNode), or move the data to a volume that every node can mount",
        "让 Pod 在 \(otherNode) 上运行，或把数据迁移到每个节点都能挂载的卷"),
      evidence: specEvidence("nodeName: " + thisNode))
  }

  /// True if the path is under a VOLUME of the image, which a pod's runtime may keep outside the
  /// writable layer.
  private func isDeclaredVolume(_ path: String) -> Bool {
    lookup.search.image?.volumes.contains { FilePath.isWithin(path, $0) } == true
  }

  /// Explains why a path that a related container wrote is not visible in this container.
  private func reason(for path: String, in other: RelatedContainer) -> Reason? {
    let otherVolume: ContainerVolume? = other.volumes.holding(path)
    let localVolume: ContainerVolume? = surroundings.volumes.holding(path)
    let store: Text =
      otherVolume.map { Text($0.title, " \($0.title) ") }
      ?? (isDeclaredVolume(path)
        ? Text("temporary storage", "临时存储") : Text("writable layer", "可写层"))
    let folder: String =
      otherVolume?.point
      ?? (other.view.node(at: path, other.disks)?.isFolder == true
        ? path : FilePath.absolute("..", in: path))
    let shown: [Evidence] =
      localVolume.map { mountEvidence($0.point) }
      ?? mountEvidence(folder).map { $0.lacking($0.excerpt) }
    let rule: Reason.Rule =
      localVolume.map { .invalid(.mount($0.point), value: $0.title) } ?? .missing(.mount(folder))
    guard other.relation == .earlier else {
      if other.relation == .samePod, let otherVolume,
        let point = surroundings.volumes.first(where: { $0.title == otherVolume.title })?.point
      {
        return Reason(
          subject, .mismatch(.mount(point), wanted: point, found: folder),
          titled(
            Text(
              "has no \(path): it mounts \(otherVolume.title) at \(point), and \(other.name) mounts it at \(folder)",
              "中没有 \(path)：它把 \(otherVolume.title) 挂载在 \(point)，而 \(other.name) 挂载在 \(folder)")),
          fix: Text(
            "Use the path under \(point), or the same mountPath in both containers",
            "改用 \(point) 下的路径，或让两个容器使用相同的 mountPath"), evidence: mountEvidence(point))
      }
      return Reason(
        subject, rule,
        titled(
          Text(
            "cannot see the \(path) of \(other.name), which is in that container's \(store.english)",
            "看不到 \(other.name) 的 \(path)，它位于那个容器的\(store.chinese)中")),
        fix: Text(
          "Mount the same \(other.relation == .samePod ? "" : "persistent ")volume at \(folder) in both containers",
          "在两个容器的 \(folder) 挂载同一个\(other.relation == .samePod ? "" : "持久")卷"), evidence: shown)
    }
    if let otherVolume, otherVolume.kind != .temporary {
      guard otherVolume.title != localVolume?.title else { return nil }
      return Reason(
        subject, rule,
        titled(
          Text(
            "does not mount \(otherVolume.title) at \(folder), where the earlier container \(other.name) kept \(path)",
            "没有把 \(otherVolume.title) 挂载到 \(folder)，而之前的容器 \(other.name) 把 \(path) 保存在那里")),
        fix: Text(
          "Mount \(otherVolume.title) at \(folder)", "把 \(otherVolume.title) 挂载到 \(folder)"),
        evidence: shown)
    }
    guard localVolume == nil || localVolume?.kind == .temporary else { return nil }
    let idle: ContainerVolume? = idleVolume
    let durableVolume: Text =
      idle.map { Text($0.title, " \($0.title) ") }
      ?? (isPod ? Text("a PersistentVolumeClaim", " PVC ") : Text("a named volume", "命名卷"))
    return Reason(
      subject, idle.map { .mismatch(.mount($0.point), wanted: $0.point, found: folder) } ?? rule,
      titled(
        Text(
          "has lost \(path): it was in the \(store.english) of an earlier container, which a new \(isPod && otherVolume != nil ? "pod" : "container") does not get\(idle.map { "; \($0.title) is mounted at \($0.point) instead" } ?? "")",
          "丢失了 \(path)：它原先在之前容器的\(store.chinese)中，新的\(isPod && otherVolume != nil ? " Pod " : "容器")不会继承这些数据\(idle.map { "；\($0.title) 却挂载在 \($0.point)" } ?? "")"
        )),
      fix: folder == "/"
        ? Text("Keep the file on a volume", "把该文件保存在卷中")
        : Text(
          "Mount \(durableVolume.english) at \(folder)", "把\(durableVolume.chinese)挂载到 \(folder)"),
      evidence: (idle.map { mountEvidence($0.point) } ?? shown) + unmountedDisk(folder))
  }

  /// Returns evidence that a directory is in the writable layer and not on a volume.
  private func unmountedDisk(_ folder: String) -> [Evidence] {
    node(at: folder) != nil && surroundings.volumes.holding(folder) == nil
      && !isDeclaredVolume(folder)
      ? execEvidence(["df", folder], shows: "overlay") : []
  }

  /// A durable volume that is still empty.
  private var idleVolume: ContainerVolume? {
    surroundings.volumes.first { volume in
      volume.kind != .temporary && volume.kind != .generated
        && node(at: volume.point)?.isFolder == true
        && lookup.search.view.files(below: volume.point, lookup.search.disks).allSatisfy {
          surroundings.volumes.holding($0)?.point != volume.point
        }
    }
  }

  /// Warns that a server's volume is not mounted at its data directory.
  var unusedVolume: Reason? {
    guard !servers.isEmpty, let declared = lookup.search.image?.volumes, declared.count == 1 else {
      return nil
    }
    let folder: String = variables["PGDATA"] ?? declared[0]
    guard surroundings.volumes.holding(folder)?.kind ?? .temporary == .temporary,
      !lookup.search.view.files(below: folder, lookup.search.disks).isEmpty, let idle = idleVolume
    else { return nil }
    return Reason(
      subject, .mismatch(.mount(idle.point), wanted: idle.point, found: folder),
      titled(
        Text(
          "writes its data to \(folder), which a new \(isPod ? "pod" : "container") does not get, while \(idle.title) at \(idle.point) stays empty",
          "把数据写在 \(folder)，新的\(isPod ? " Pod " : "容器")不会继承这些数据，而挂载在 \(idle.point) 的 \(idle.title) 一直是空的"
        )), severity: .remark,
      fix: Text("Mount \(idle.title) at \(folder)", "把 \(idle.title) 挂载到 \(folder)"),
      evidence: mountEvidence(idle.point) + unmountedDisk(folder))
  }
}
