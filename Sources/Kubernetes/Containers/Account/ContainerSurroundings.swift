import Files
import Resources

/// The sources of a container's files, and the other places to look for a missing file.
package struct ContainerSurroundings {
  package var image: String = ""
  /// Its name in Docker, or the arguments that select it for `kubectl exec`.
  package var name: String = ""
  package var namespace: String = ""
  package var volumes: [ContainerVolume] = []
  /// The layers of its image, if the learner built that.
  package var layers: [DockerLayer] = []
  /// The pod's volumes that the container does not mount, with the files that they contain.
  package var unmounted: [(name: String, files: [String])] = []
  /// The machines on which the learner may have put a file.
  package var machines: [String] = []
  package var files: (_ machine: String) -> FileView = { _ in FileView([]) }
  package var relatives: () -> [RelatedContainer] = { [] }
  /// The Service for which the kubelet has set a variable.
  package var linkedService: (_ variable: String) -> String? = { _ in nil }
}

package struct ContainerVolume {
  package enum Kind: Hashable {
    case host(path: String)
    case persistent
    /// An emptyDir, a tmpfs or an anonymous volume, which a new pod or container does not get.
    case temporary
    /// Files from a ConfigMap, a Secret or the pod itself.
    case generated
  }

  /// The mount point.
  package let point: String
  /// A description for sentences, such as `hostPath /mnt/site` or `ConfigMap options`.
  package let title: String
  package let kind: Kind
  /// The ConfigMap or Secret behind it.
  package var object: (any Record)?
  /// Another container of the pod that mounts the same emptyDir.
  package var sharer: (container: String, point: String)?
  /// The command that prints its files without entering the container.
  var contents: String? {
    (object as? Object<ConfigMap>).map { Evidence.yaml($0, shows: "").command }
  }

  package init(_ point: String, _ title: String, _ kind: Kind) {
    self.point = FilePath.absolute(point, in: "/")
    self.title = title
    self.kind = kind
  }
}

extension [ContainerVolume] {
  /// Returns the innermost volume that contains a path.
  package func holding(_ path: String) -> ContainerVolume? {
    filter { FilePath.isWithin(path, $0.point) }.max { $0.point.count < $1.point.count }
  }
}

/// Another container whose files the learner may expect to see.
package struct RelatedContainer {
  package enum Relation { case earlier, samePod, replica }

  let name: String
  let relation: Relation
  let volumes: [ContainerVolume]
  /// Its writable layer and its volumes, without its image.
  let view: FileView
  let disks: Disks

  package init(
    _ name: String, _ relation: Relation, at place: Place, volumes: [ContainerVolume],
    mounts: [Mount], _ disks: Disks
  ) {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.disk = DiskName.layer(place)
    self.name = name
    self.relation = relation
    self.volumes = volumes
    self.disks = disks
    view = FileView(
      [root] + mounts.filter { mount in volumes.contains { $0.point == mount.point } })
  }
}

extension FileView {
  /// The first few hundred files below a directory, the shallowest first. It opens none of them.
  func files(below folder: String, _ disks: Disks) -> [String] {
    var paths: [String] = [folder]
    var found: [String] = []
    var index: Int = 0
    while index < min(paths.count, 300) {
      let path: String = paths[index]
      index += 1
      guard let entry = try? find(path, disks) else { continue }
      if entry.node.isFile { found.append(path) }
      guard entry.node.isFolder else { continue }
      paths += names(in: entry.path, disks).filter { !$0.hasPrefix("..") && $0 != "node_modules" }
        .prefix(100)
        .map { FilePath.absolute($0, in: path) }
    }
    return found
  }
}
