import Files
import Messages

// Volumes, bind mounts and tmpfs mounts of containers.
extension DockerDaemon {
  /// The disk that holds a copy of the real disk's files for bind mounts. It is layered under the
  /// workstation's simulated files.
  package static let sharedDisk: String = DiskName.workstation + "/shared"

  static func share(
    _ files: [TarArchive.Entry], replacing folders: [String], _ env: inout some DockerEnvironment
  ) {
    for folder in folders { env.files.forget(folder, of: sharedDisk) }
    for file in files { env.files[sharedDisk, file.path] = .node(file.node) }
    let host = Place.workstationName
    for container in env.docker.engine(on: host)?.containers ?? []
    where container.mounts.contains(where: { $0.kind == .bind }) {
      refreshFiles(of: container, on: host, &env)
    }
  }

  /// The root file system of a machine.
  private static func hostRoot(_ host: String, _ env: some DockerEnvironment) -> Mount {
    var root = env.rootMount(of: host)
    if host == Place.workstationName, let shared = env.files[sharedDisk] {
      root.layers.append(shared)
    }
    return root
  }

  private static func source(
    of mount: DockerMount, on host: String, _ env: some DockerEnvironment
  ) -> FileView.Found? {
    try? FileView([hostRoot(host, env)]).find(mount.source, env.files)
  }

  /// Returns a container's mounts, with each parent before the mounts inside it.
  static func mounts(
    of container: DockerContainer, on host: String, _ env: some DockerEnvironment
  ) -> [Mount] {
    let mounts = container.mounts.filter {
      !$0.isSystemPath || source(of: $0, on: host, env) != nil
    }
    return mounts.sorted { $0.target.utf8.count < $1.target.utf8.count }.map { mount in
      var result = Mount(mount.target, source: "/dev/sda1", type: "ext4")
      result.isReadOnly = mount.isReadOnly
      result.disk = DiskName.machine(host)
      switch mount.kind {
      case .tmpfs:
        result.source = "tmpfs"
        result.type = "tmpfs"
        result.disk = tmpfsDisk(mount, of: container)
        result.root = FileNode(.folder, mode: mount.mode)
        result.size = mount.size
      case .volume:
        let root = DockerVolume(name: mount.source).mountpoint
        result.folder = FilePath.absolute(mount.subpath, in: root)
      case .bind:
        let path = source(of: mount, on: host, env)?.path ?? mount.source
        result.folder = path == "/" ? "" : path
        result.layers = hostRoot(host, env).layers
      }
      return result
    }
  }

  static func tmpfsDisk(_ mount: DockerMount, of container: DockerContainer) -> String {
    "tmpfs/\(container.id)\(mount.target)"
  }

  /// The error for a new container whose `--mount` names a host path that does not exist.
  static func missingSource(
    in order: DockerCreateOptions, on host: String, _ env: some DockerEnvironment
  ) -> DockerResponse? {
    order.mounts.first {
      $0.kind == .bind && !$0.createsSource && !$0.isSystemPath
        && source(of: $0, on: host, env) == nil
    }.map {
      .failure(
        400,
        "invalid mount config for type \"bind\": bind source path does not exist: \($0.source)",
        Reason(
          .command, .missing(.file($0.source), namedBy: .mount($0.target)),
          Text(
            "\($0.source.fromHome) doesn't exist on \(host), and only -v and Compose's short syntax create a missing source",
            "\(host) 上没有 \($0.source.fromHome)，而只有 -v 和 Compose 的短语法会创建缺少的来源"),
          fix: Text("Create it, or correct the path", "创建它，或改正路径"))
      )
    }
  }

  /// Copies the image's files at each mount point into the volume, if that is empty (moby's
  /// `populateVolumes`).
  static func populateVolumes(
    of container: DockerContainer, on host: String, _ env: inout some DockerEnvironment
  ) {
    let image = FileView([imageSpec(for: container, on: host, env).rootMount])
    let disk = DiskName.machine(host)
    for mount in container.mounts
    where mount.kind == .volume && !mount.skipsCopy && mount.subpath.isEmpty {
      let root = DockerVolume(name: mount.source).mountpoint
      let names = env.files[disk]?.names(in: root) ?? []
      guard names.allSatisfy({ env.files[disk, root + "/" + $0] == .hidden }),
        let found = try? image.find(mount.target, Disks()), found.node.isFolder
      else { continue }
      var pending = [""]
      while let path = pending.popLast() {
        guard let node = image.node(at: found.path + path, Disks()) else { continue }
        env.files[disk, root + path] = .node(node)
        if node.isFolder {
          pending += image.names(in: found.path + path, Disks()).map { path + "/" + $0 }
        }
      }
    }
  }

  /// Creates the host directories that `-v` names, and returns the error if a mount cannot succeed.
  static func prepareMounts(
    of container: DockerContainer, on host: String, _ env: inout some DockerEnvironment
  ) -> String? {
    let disk = DiskName.machine(host)
    for mount in container.mounts where !mount.subpath.isEmpty {
      let path = FilePath.absolute(mount.subpath, in: DockerVolume(name: mount.source).mountpoint)
      if (try? FileView([hostRoot(host, env)]).find(path, env.files)) == nil {
        return "cannot access path \(path): lstat \(path): no such file or directory"
      }
    }
    for mount in container.mounts where mount.kind == .bind && !mount.isSystemPath {
      var node = source(of: mount, on: host, env)?.node
      if node == nil {
        node = FileNode(.folder, changed: env.now.unixSeconds)
        env.files[disk, mount.source] = node.map { .node($0) }
      }
      let parentMounts = mounts(of: container, on: host, env).filter {
        $0.point != mount.target && FilePath.isWithin(mount.target, $0.point)
      }
      let view = FileView([imageSpec(for: container, on: host, env).rootMount] + parentMounts)
      if let target = try? view.find(mount.target, env.files).node,
        target.isFolder != node?.isFolder
      {
        env.runtime.record(
          .mount(mount.target, .notFolder), at: Place(container: container.id, on: host))
        return
          "failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting \"\(mount.source)\" to rootfs at \"\(mount.target)\": mount src=\(mount.source), dst=\(mount.target), dstFd=/proc/thread-self/fd/8, flags=0x5000: not a directory: unknown: Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type"
      }
    }
    return nil
  }
}
