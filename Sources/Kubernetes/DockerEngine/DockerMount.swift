import Files
import Messages

/// A volume, a host path or a tmpfs within a container.
package struct DockerMount: Hashable, Sendable {
  package enum Kind: String, Hashable, Sendable { case volume, bind, tmpfs }

  package var kind: Kind
  /// A host path, or a volume's name, which is empty for a new anonymous volume.
  package var source: String
  package var target: String
  package var isReadOnly: Bool = false
  /// True if an empty volume does not receive the image's files (`nocopy`).
  package var skipsCopy: Bool = false
  /// True if a missing host path is created as a directory, as with `-v` but not `--mount`.
  package var createsSource: Bool = true
  /// The directory of a volume that is mounted; empty for all of it.
  package var subpath: String = ""
  /// The capacity of a tmpfs in bytes.
  package var size: Int64?
  /// The mode of the root of a tmpfs.
  package var mode: UInt16 = 0o1777

  package init(_ kind: Kind, source: String, target: String, isReadOnly: Bool = false) {
    self.kind = kind
    self.source = source
    self.target = target
    self.isReadOnly = isReadOnly
  }

  package var isEngineSocket: Bool {
    kind == .bind && ["/var/run/docker.sock", "/run/docker.sock"].contains(source)
  }

  /// True for the host's time zone files. Hosts and images all use UTC here.
  package var isTimeZone: Bool {
    kind == .bind && ["/etc/localtime", "/etc/timezone"].contains(source)
  }

  /// True for a path that a real host has, but that bind mounts cannot show here.
  package var isSystemPath: Bool {
    guard kind == .bind else { return false }
    return isEngineSocket || isTimeZone
      || [
        "/dev", "/etc/group", "/etc/hosts", "/etc/passwd", "/etc/resolv.conf", "/etc/ssl/certs",
        "/lib",
        "/proc", "/sys", "/tmp/.X11-unix", "/usr/bin", "/usr/share/zoneinfo",
        "/var/lib/docker/containers",
      ].contains { FilePath.isWithin(source, $0) }
  }

  /// The mistake behind `problem`, if it is a relative path.
  package var reasonForProblem: Reason? {
    if !target.hasPrefix("/") {
      return Reason(
        .command, .invalid(.mount(target)),
        Text(
          "Docker reads \(target) as the path in the container, which must be absolute",
          "Docker 把 \(target) 当作容器内的路径，而它必须是绝对路径"),
        fix: Text("Write SOURCE:/PATH, without a space after the colon", "写成 来源:/路径，冒号后不要有空格"))
    }
    guard kind == .volume, source.contains("/") else { return nil }
    return Reason(
      .command, .invalid(.mount(target), value: source),
      Text(
        "Docker takes \(source) for a volume name, because only a source that starts with / or ./ is a host path",
        "Docker 把 \(source) 当成了卷名，因为只有以 / 或 ./ 开头的来源才是宿主机路径"),
      fix: Text("Start it with ./ or \"$(pwd)\"/", "以 ./ 或 \"$(pwd)\"/ 开头"))
  }

  /// Why the engine refuses the mount (moby's volume/mounts/linux_parser.go).
  package var problem: String? {
    let prefix = "invalid mount config for type \"\(kind.rawValue)\": "
    for path in kind == .bind ? [target, source] : [target] where !path.hasPrefix("/") {
      return prefix + "invalid mount path: '\(path)' mount path must be absolute"
    }
    if FilePath.absolute(target, in: "/") == "/" {
      return prefix + "invalid specification: destination can't be '/'"
    }
    if kind == .tmpfs, !source.isEmpty { return prefix + "field Source must not be specified" }
    if subpath.hasPrefix("/") || subpath.split(separator: "/").contains("..") {
      return prefix + "subpath must be a relative path within the volume"
    }
    return kind == .volume ? DockerVolume.problem(ofName: source) : nil
  }
}

extension DockerCreateOptions {
  /// Reuses the anonymous volumes of the container that this one replaces, as Compose does.
  /// `declared` lists the `VOLUME` paths of the new image, and defaults to those of the old one.
  package mutating func inheritAnonymousVolumes(
    from old: DockerContainer, declared: [String]? = nil
  ) {
    for mount in old.mounts where mount.kind == .volume {
      let index = mounts.firstIndex { FilePath.absolute($0.target, in: "/") == mount.target }
      if let index, mounts[index].kind == .volume, mounts[index].source.isEmpty {
        mounts[index].source = mount.source
      } else if index == nil, (declared ?? old.configuration.volumes).contains(mount.target) {
        mounts.append(mount)
      }
    }
  }
}
