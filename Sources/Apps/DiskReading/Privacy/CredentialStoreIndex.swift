import AppSupport
import Platform

/// An index of the credential stores on this computer, such as `~/.ssh`, which also recognizes
/// their files through symbolic and hard links.
struct CredentialStoreIndex {
  private static let entriesPerStore: Int = 1_000

  private var roots: [String] = []
  private var inodes: Set<FileStatus.Identity> = []

  /// - Parameter folders: where to look besides the places that the environment names.
  init(in folders: [String]) {
    // A variable such as HISTFILE=/dev/null or GNUPGHOME=$HOME does not make a whole folder a store.
    roots = Credentials.storePaths(in: folders).compactMap(Disk.realPath).filter { root in
      !folders.contains { $0.isWithin(root) }
    }
    for root in roots {
      var paths: [String] = [root]
      var next: Int = 0
      while next < min(paths.count, Self.entriesPerStore) {
        let path: String = paths[next]
        next += 1
        if (try? FileStatus(of: path, followingLinks: false))?.isDirectory == true {
          paths += (Disk.list(path) ?? []).map { path + "/" + $0 }
        } else if let inode = Self.inode(ofFile: path) {
          inodes.insert(inode)
        }
      }
    }
  }

  /// True if a resolved path is in a store, or is a hard link to a file in one.
  func contains(_ path: String) -> Bool {
    roots.contains(where: path.isWithin) || Self.inode(ofFile: path).map(inodes.contains) == true
  }

  private static func inode(ofFile path: String) -> FileStatus.Identity? {
    (try? FileStatus(of: path)).flatMap { $0.isRegular ? $0.identity : nil }
  }
}
