import Files
import Messages
import Servers

/// Gives a note when a program misses a file that a real image or node may have, because only a few
/// such files are simulated.
package enum RealSystemFiles {
  package static let table = LimitationTable("Missing system files", in: .networkTools)

  private static let systemFolders: [String] = [
    "/bin", "/etc", "/lib", "/lib64", "/opt", "/root/.local", "/sbin", "/usr", "/var",
  ]
  /// Folders below those, into which users copy their own files.
  private static let projectFolders: [String] = [
    "/usr/src", "/usr/app", "/var/www", "/usr/share/nginx/html",
  ]

  /// These directories are simulated completely, and in lessons a missing file there is the
  /// intended fault.
  private static let clusterFolders: [String] = [
    "/etc/cni", "/etc/containerd", "/etc/docker", "/etc/kubernetes", "/var/lib/etcd",
    "/var/lib/kubelet",
  ]
  /// A missing program has a note of its own if a real node has it.
  private static let programFolders: [String] = [
    "/bin", "/sbin", "/usr/bin", "/usr/local/bin", "/usr/sbin",
  ]

  /// True for a path at which a real base image, or a package installed in it, may have files.
  package static func isSystemPath(_ path: String) -> Bool {
    systemFolders.contains { FilePath.isWithin(path, $0) }
      && !projectFolders.contains { FilePath.isWithin(path, $0) }
  }

  /// The note for a container's call that failed on a missing path which the real image may have.
  package static func advice(about call: FailedCall?, in view: FileView, _ disks: Disks)
    -> Limitation?
  {
    guard case .open(let path, .missing, _)? = call, mayExist(path, in: view, disks) else {
      return nil
    }
    return table["missing system files", shownAs: path]?.asAdvice
  }

  /// The note for a missing path that a real node may have.
  package static func advice(aboutMachinePath path: String, in view: FileView, _ disks: Disks)
    -> Limitation?
  {
    guard !programFolders.contains(where: { FilePath.isWithin(path, $0) }),
      mayExist(path, in: view, disks)
    else { return nil }
    return table["missing system files of a node", shownAs: path]?.asAdvice
  }

  /// False if the path was deleted, is hidden by a volume or looks like a mistake.
  private static func mayExist(_ path: String, in view: FileView, _ disks: Disks) -> Bool {
    // A missing file under /opt is usually the learner's own.
    guard isSystemPath(path), !FilePath.isWithin(path, "/opt") else { return false }
    if clusterFolders.contains(where: { FilePath.isWithin(path, $0) }) { return false }
    // A space means that a whole command line was taken for a path.
    if path.contains(" ") { return false }
    return view.mount(of: path)?.point == "/" && !view.isHidden(path, disks)
      && !isTypo(path, in: view, disks)
  }

  /// True if the first missing path component differs by one letter from an entry of its directory.
  private static func isTypo(_ path: String, in view: FileView, _ disks: Disks) -> Bool {
    var folder: String = "/"
    for name in path.split(separator: "/").map(String.init) {
      let found: String? = try? view.find(folder, disks).path
      let names: [String] = view.names(in: found ?? folder, disks)
      guard names.contains(name) else {
        return name.utf8.count < 64 && names.contains { Spelling.distance($0, name) == 1 }
      }
      folder = FilePath.absolute(name, in: folder)
    }
    return false
  }
}
