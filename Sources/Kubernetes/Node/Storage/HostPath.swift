import Files
import Tree

/// A hostPath volume source (`pkg/volume/hostpath`).
struct HostPath {
  enum Kind: String {
    case directory, file
    case socket = "socket file"
    case characterDevice = "character device"
    case blockDevice = "block device"
  }

  /// Paths that every real node has and the simulated file system omits.
  private static let implied: [String: Kind] = [
    "/run/containerd/containerd.sock": .socket, "/var/run/containerd/containerd.sock": .socket,
    "/dev/sda": .blockDevice, "/dev/sda1": .blockDevice, "/dev/kmsg": .characterDevice,
    "/dev/fuse": .characterDevice, "/dev/net/tun": .characterDevice, "/etc/localtime": .file,
    "/etc/timezone": .file, "/etc/ssl": .directory, "/etc/ssl/certs": .directory,
    "/etc/cni/net.d": .directory, "/opt/cni/bin": .directory, "/lib/modules": .directory,
    "/run/containerd": .directory, "/var/lib/containerd": .directory, "/sys/fs/bpf": .directory,
    "/sys/kernel/debug": .directory, "/var/lib/kubelet/pods": .directory,
    "/var/lib/kubelet/plugins": .directory, "/var/lib/kubelet/plugins_registry": .directory,
    "/var/lib/kubelet/device-plugins": .directory, "/var/log/pods": .directory,
    "/var/log/containers": .directory, "/var/log/journal": .directory,
    "/usr/share/zoneinfo": .directory,
  ]

  let path: String
  let type: String

  init?(_ source: Value) {
    guard let path = source["path"]?.string else { return nil }
    self.path = path
    type = source["type"]?.string ?? ""
  }

  /// The kind of file that the type demands; nil for the empty type, which is not checked.
  var expected: Kind? {
    switch type {
    case "Directory", "DirectoryOrCreate": .directory
    case "File", "FileOrCreate": .file
    case "Socket": .socket
    case "CharDevice": .characterDevice
    case "BlockDevice": .blockDevice
    default: nil
    }
  }

  /// True if the kubelet creates the path when it is missing.
  var isCreated: Bool { type.isEmpty || type.hasSuffix("OrCreate") }

  static func impliedKind(at path: String) -> Kind? {
    // The zone files of tzdata, such as `Asia/Shanghai`, are implied too.
    implied[path] ?? (path.hasPrefix("/usr/share/zoneinfo/") ? .file : nil)
  }

  /// Returns the kind of file at a path on a node, or nil if there is none.
  static func kind(at path: String, _ view: FileView, _ disks: Disks) -> Kind? {
    let path = FilePath.absolute(path, in: "/")
    guard let found = try? view.find(path, disks) else { return impliedKind(at: path) }
    if found.node.isFolder { return .directory }
    return found.path.hasPrefix("/dev/") ? .characterDevice : .file
  }
}
