import Files
import Servers

/// The locks that database servers hold on folders which containers share.
enum DataLocks {
  /// True if a server of this type must wait for a lock that a server in another container holds.
  static func isLocked(
    for type: any Server.Type, at place: ProcessContext.Place, _ env: some ServerEnvironment
  ) -> Bool {
    guard let type = type as? any LockingServer.Type,
      let dataLocation = location(of: type.dataFolder, at: place, env)
    else { return false }
    return env.runtime.servers.contains { other, servers in
      other != place && servers.contains { ($0.server as? any LockingServer)?.holdsLock == true }
        && location(of: type.dataFolder, at: other, env) == dataLocation
    }
  }

  private static func location(
    of folder: String, at place: ProcessContext.Place, _ env: some ServerEnvironment
  ) -> FileLocation? {
    guard let mount = env.fileView(at: place).mount(of: folder), mount.point != "/",
      let disk = mount.disk
    else { return nil }
    return FileLocation(disk: disk, path: mount.folder + folder.dropFirst(mount.point.count))
  }
}
