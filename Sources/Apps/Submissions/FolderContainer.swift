import Platform

/// Traverses one folder on disk.
final class FolderContainer: Container {
  /// NUL-terminated bytes, because names on disk need not be UTF-8.
  private let path: [CChar]
  private let location: Location
  private let identity: FileStatus.Identity
  private let parent: FolderContainer?
  /// True if this folder or one of its ancestors below the root is a symbolic link.
  private let isBehindLink: Bool
  private var names: ArraySlice<[UInt8]> = []
  /// Kept by the root only. Entering each linked folder once keeps the traversal linear.
  private var linkedFolders: Set<FileStatus.Identity> = []
  /// Returns false for the path of a file that should be listed as skipped instead of being read.
  var reads: (String) -> Bool = { _ in true }

  private init(path: [CChar], location: Location, status: FileStatus, parent: FolderContainer?) {
    self.path = path
    self.location = location
    self.parent = parent
    identity = status.identity
    let isLink: Bool = (try? FileStatus(of: path, followingLinks: false))?.isSymbolicLink == true
    isBehindLink = parent.map { $0.isBehindLink || isLink } ?? false
  }

  static func item(path: [CChar], at location: Location, parent: FolderContainer?) -> Item {
    do throws(ReadError) {
      let status: FileStatus
      do { status = try FileStatus(of: path) } catch { throw .system(error) }
      if status.isDirectory {
        return try Self(path: path, location: location, status: status, parent: parent).enter()
      }
      if location.isMacOSMetadata { return .skipped(SkipReason.macOSMetadata, at: location) }
      guard status.isRegular || location.isArgument else {
        return .skipped(SkipReason.specialFile, at: location)
      }
      let listed: Submission = location.submission(.skipped(.none))
      if parent?.reads(listed.path) == false { return .file(listed) }
      let options: [FileDescriptor.Option] = location.isArgument ? [] : [.nonBlocking]
      let file: FileDescriptor
      do { file = try .open(path, options + [.noControllingTerminal]) } catch {
        throw .system(error)
      }
      return try .read(
        ByteSource(file), at: location, origin: status.isRegular ? .regularFile(path) : .pipe)
    } catch {
      return .unreadable(error, at: location)
    }
  }

  func next() -> Item? {
    guard let name = names.popFirst() else { return nil }
    let child = location.appending(FileName(name, declared: location.encoding))
    let suffix: [CChar] = ([UInt8(ascii: "/")] + name + [0]).map(CChar.init(truncatingIfNeeded:))
    return Self.item(path: path.dropLast() + suffix, at: child, parent: self)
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
    do { names = try FileSystem.entries(of: path)[...] } catch { throw .system(error) }
    return .container(self)
  }
}
