import Glibc

/// Traverses one folder on disk.
final class FolderContainer: Container {
  private struct Identity: Hashable {
    let device: dev_t
    let inode: ino_t
  }

  private let path: DiskPath
  private let location: Location
  private let identity: Identity
  private let parent: FolderContainer?
  private let isBehindLink: Bool
  private var names: ArraySlice<[UInt8]> = []
  /// Kept by the root only. Entering each linked folder once keeps the traversal linear.
  private var linkedFolders: Set<Identity> = []

  private init(path: DiskPath, location: Location, status: stat, parent: FolderContainer?) {
    self.path = path
    self.location = location
    self.parent = parent
    identity = Identity(device: status.st_dev, inode: status.st_ino)
    isBehindLink = parent.map { $0.isBehindLink || path.isSymbolicLink } ?? false
  }

  static func item(path: DiskPath, at location: Location, parent: FolderContainer?) -> Item {
    do {
      let status = try path.status()
      if status.st_mode & S_IFMT == S_IFDIR {
        return try Self(path: path, location: location, status: status, parent: parent).enter()
      }
      if location.isMacOSMetadata { return .skipped(SkipReason.macOSMetadata, at: location) }
      let isRegular = status.st_mode & S_IFMT == S_IFREG
      guard isRegular || location.isArgument else {
        return .skipped(SkipReason.specialFile, at: location)
      }
      let file = try DiskFile(path: path, blocking: location.isArgument)
      return try .read(file, at: location, origin: isRegular ? .regularFile(path) : .pipe)
    } catch {
      return .unreadable(error, at: location)
    }
  }

  func next() -> Item? {
    guard let name = names.popFirst() else { return nil }
    let child = location.appending(FileNameDecoding.decode(name))
    return Self.item(path: path.appending(name), at: child, parent: self)
  }

  private func enter() throws(ReadError) -> Item {
    let ancestors = Array(sequence(first: self, next: \.parent).dropFirst())
    if isBehindLink, let root = ancestors.last {
      let isLoop = ancestors.contains { $0.identity == identity }
      if isLoop || !root.linkedFolders.insert(identity).inserted {
        return .skipped(SkipReason.repeatedFolder, at: location)
      }
    }
    guard ancestors.count <= SubmissionLimits.folderDepth else { throw .folderTooDeep }
    names = try path.names()[...]
    return .container(self)
  }
}
