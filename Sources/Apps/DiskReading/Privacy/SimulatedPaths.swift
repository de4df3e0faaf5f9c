import AppSupport
import Files

/// The paths at which the simulated workstation has files of its own, whatever the real disk holds.
struct SimulatedPaths {
  /// Other folders of `/usr` and `/var`, such as `/var/www`, can hold projects.
  private static let systemFolders: [String] =
    ["/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/run", "/sbin", "/snap", "/sys"]
    + ["bin", "etc", "include", "lib", "lib64", "libexec", "sbin", "share"].flatMap {
      ["/usr/" + $0, "/usr/local/" + $0]
    }
    + ["backups", "cache", "crash", "db", "lib", "lock", "log", "mail", "run", "snap", "spool"].map
  { "/var/" + $0 }

  private let start: String = Disk.realPath(".") ?? "/"
  private let home: String = Disk.realPath(Disk.homeFolder) ?? Disk.homeFolder

  /// - Parameter path: absolute, or relative to the start folder.
  func contains(_ path: String) -> Bool {
    if isHiddenInHome(FilePath.absolute(path, in: start)) { return true }
    if path.hasPrefix("/") { return isSystem(path) }
    // Projects keep Dockerfiles in a `.docker` of their own.
    return path.isWithin(".kube") || path.isWithin(".ssh")
      || path.isWithin(".docker") && Credentials.isPersonal(path: path)
  }

  /// True in a hidden file or folder of the real home, except for its ignore files, and a start
  /// folder that lies there.
  func isHiddenInHome(_ path: String) -> Bool {
    if start != home, start.isWithin(home), path.isWithin(start) { return false }
    // A link such as `.bashrc` may lead out of the home folder, so resolve only what precedes it.
    return TraversalRules.chain(from: "/", to: path).contains { part in
      let (folder, name): (String, String) = FilePath.split(part)
      return name.hasPrefix(".") && !TraversalRules.buildFiles.contains(name)
        && Disk.realPath(folder) == home
    }
  }

  /// True for a path in `systemFolders`, except YAML examples in `/usr`, and folders such as the
  /// start folder that happen to lie there.
  func isSystem(_ path: String) -> Bool {
    if ["/usr", "/usr/local", "/var"].contains(path) { return true }
    guard let folder = Self.systemFolders.first(where: path.isWithin) else { return false }
    let isExample: Bool =
      path.hasPrefix("/usr/") && [".yaml", ".yml"].contains(where: path.hasSuffix)
    let projects: [String] = [start, home, "/dev/shm", "/run/media"].filter {
      $0 != folder && $0.isWithin(folder) && folder != "/proc" && folder != "/sys"
    }
    return !isExample && !projects.contains(where: path.isWithin)
  }
}
