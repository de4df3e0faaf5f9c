import Files
import Resources
import Simulation
import Tree

/// The bind mounts of a container that is about to start (`makeMounts` in pkg/kubelet/kubelet_pods.go).
package enum BindMounts<Environment: MountEnvironment> {
  /// Creates missing subpaths as directories. A subpath of a ConfigMap, Secret or the like is copied: its bind mount keeps
  /// the file that was there when the container started.
  package static func prepareSubPaths(of container: ContainerView, _ env: inout Environment)
    -> CreationProblem?
  {
    for mount in container.spec.volumeMounts {
      guard let volume = container.pod.spec.volumes.first(where: { $0.name == mount.name }) else {
        continue
      }
      // The directory may have been removed since the last start.
      if let path = HostPath(
        VolumeMounter.persistentVolume(of: volume, container.pod, env)?.spec.hostPath
          ?? volume.hostPath)
      {
        _ = VolumeMounter.prepare(path, for: container.pod, on: container.node, &env)
      }
      guard !mount.subPath.isEmpty || mount.rest["subPathExpr"] != nil else { continue }
      let volumes = PodVolumes(snapshot: Shared(wrappedValue: env))
      let subPath = volumes.subPath(of: mount, container)
      if let error = subPathError(of: mount, subPath, container, env) {
        return .configuration(error)
      }
      let path = FilePath.absolute(subPath, in: "/")
      if VolumeContents.comesFromObjects(volume) {
        let folder = PodVolumes<Environment>.subPathFolder(of: mount, container)
        copy(path, of: volumes.tree(of: volume, container), to: folder, on: container.node, &env)
      } else {
        makeSubPath(path, in: volumes.source(of: volume, container, at: "/"), &env)
      }
    }
    return nil
  }

  private static func subPathError(
    of mount: VolumeMount, _ path: String, _ container: ContainerView, _ env: Environment
  )
    -> String?
  {
    guard let text = mount.rest["subPathExpr"]?.string else { return nil }
    let variables = env.environment(of: container)
    var missing: [String] = []
    _ = ContainerEnvironment.expanded(text) { name in
      if variables[name]?.isEmpty ?? true, !missing.contains(name) { missing.append(name) }
      return nil
    }
    if !missing.isEmpty {
      return "missing value for " + missing.sortedByBytes().joined(separator: ", ")
    }
    if path.hasPrefix("/") { return "error SubPath `\(path)` must not be an absolute path" }
    return path.split(separator: "/").contains("..")
      ? "unable to provision SubPath `\(path)`: must not contain '..'" : nil
  }

  private static func copy(
    _ path: String, of tree: FileTree, to folder: String, on node: String, _ env: inout Environment
  ) {
    var source = Mount("/", source: "", type: "")
    source.layers = [tree]
    let disk = DiskName.host(node)
    env.files.forget(folder, of: disk)
    guard let found = try? FileView([source]).find(path, Disks()) else {
      return env.files[disk, folder] = .node(
        FileNode(.folder, mode: 0o777, changed: env.now.unixSeconds))
    }
    let root = found.path == "/" ? "" : found.path
    env.files[disk, folder] = .node(found.node)
    for item in tree.all(below: root) {
      env.files[disk, folder + item.path.dropFirst(root.count)] = item.entry
    }
  }

  /// A new directory gets the mode and the group of the volume's root (`SafeMakeDir`).
  private static func makeSubPath(_ path: String, in volume: Mount, _ env: inout Environment) {
    let view = FileView([volume])
    guard let disk = volume.disk, var node = view.node(at: "/", env.files) else { return }
    node.changed = env.now.unixSeconds
    var here = ""
    for part in path.split(separator: "/") {
      here += "/" + part
      if (try? view.find(here, env.files)) == nil {
        env.files[disk, volume.folder + here] = .node(node)
      }
    }
  }

  /// runc's error for the first mount that puts a file over a directory or the reverse, or whose mount point would have to be
  /// created in a read-only volume.
  package static func problem(
    of container: ContainerView, _ place: ProcessContext.Place, _ env: Environment
  ) -> CreationProblem? {
    if container.pod.isNodeAgent { return nil }
    let volumes = PodVolumes(snapshot: Shared(wrappedValue: env))
    var view = env.containerView(container, place, withVolumes: false)
    // The layer of the previous run is gone by the time of the mounts.
    var disks = env.files
    disks.remove(DiskName.layer(place))
    var generated: [String] = []
    for mount in container.spec.orderedMounts {
      guard let volume = container.pod.spec.volumes.first(where: { $0.name == mount.name }) else {
        continue
      }
      let bindMount = volumes.mount(mount, of: volume, container)
      let isWhole = mount.subPath.isEmpty && mount.rest["subPathExpr"] == nil
      var isDirectory = true
      if isWhole, let path = HostPath(volume.hostPath)?.path {
        isDirectory =
          HostPath.kind(at: path, env.fileView(at: .host(container.node)), disks) == .directory
      } else if !isWhole {
        isDirectory = FileView([bindMount]).node(at: bindMount.point, disks)?.isFolder ?? true
      }
      var isTargetDirectory = (try? view.find(bindMount.point, disks))?.node.isFolder
      // The kubelet creates the mount points within the volumes that it writes, always as directories.
      if isTargetDirectory == nil,
        generated.contains(where: { FilePath.isWithin(bindMount.point, $0) })
      {
        isTargetDirectory = true
      }
      let source = sourcePath(of: mount, volume, isWhole: isWhole, container, env)
      var cause: String?
      if let isTargetDirectory, isTargetDirectory != isDirectory {
        cause =
          "mount \(source):\(bindMount.point) (via /proc/self/fd/6), flags: \(bindMount.isReadOnly ? "0x5001" : "0x5000"): not a directory"
      } else if isTargetDirectory == nil, generated.contains("/run/secrets"),
        bindMount.point.hasPrefix("/var/run/secrets/")
      {
        cause = "mkdir /run/secrets/kubernetes.io: read-only file system"
      }
      if let cause {
        return .start(
          CreationProblem.runcError(
            "error during container init: error mounting \(quoted(source)) to rootfs at \(quoted(bindMount.point)): \(cause)"
          ), .mount(bindMount.point, isTargetDirectory == nil ? .readOnly : .notFolder))
      }
      view.add(bindMount)
      if isWhole, VolumeContents.comesFromObjects(volume) { generated.append(bindMount.point) }
    }
    return nil
  }

  private static func sourcePath(
    of mount: VolumeMount, _ volume: Volume, isWhole: Bool, _ container: ContainerView,
    _ env: Environment
  ) -> String {
    guard isWhole else { return PodVolumes<Environment>.subPathFolder(of: mount, container) }
    let claimed = VolumeMounter.persistentVolume(of: volume, container.pod, env)
    if let path = HostPath(claimed?.spec.hostPath ?? volume.hostPath)?.path { return path }
    return NodePaths.podFolder(container.pod.uid) + "/volumes/kubernetes.io~\(volume.plugin)/"
      + (claimed?.name ?? volume.name)
  }
}

extension Volume {
  /// The volume plugin's name in the kubelet's directories.
  var plugin: String {
    if !configMap.isNull { return "configmap" }
    if !secret.isNull { return "secret" }
    if !projected.isNull { return "projected" }
    if rest["downwardAPI"] != nil { return "downward-api" }
    return emptyDir.isNull ? "csi" : "empty-dir"
  }
}
