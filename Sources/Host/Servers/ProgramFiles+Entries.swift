import Files

/// A file or a folder, as its server sees it.
package struct ServerFile: Sendable {
  package let node: FileNode
  /// True when the server's user may read a file, or list a folder.
  fileprivate let isPermitted: Bool

  /// Opens the file, and is true if that succeeds.
  package var isReadable: Bool { isPermitted && (isFolder || node.text != nil) }
  package var isFolder: Bool { node.isFolder }
  package var text: String { node.text ?? "" }
  package var bytes: [UInt8] { text.bytes }
  /// Seconds since 1970.
  package var modified: Int64 { node.changed }
}

extension ProgramFiles {
  /// The file or folder at an absolute path; nil if it is missing or the user cannot reach it.
  func entry(at path: String) -> ServerFile? {
    guard let found = try? view.find(path, disks, as: user) else { return nil }
    // A path that ends in a slash must be a folder.
    if path.hasSuffix("/"), !found.node.isFolder { return nil }
    return ServerFile(node: found.node, isPermitted: user.may(.read, found.node))
  }

  /// True if the user lacks permission to traverse a directory in the path.
  func isDenied(_ path: String) -> Bool {
    do { _ = try view.find(path, disks, as: user) } catch { return error == .denied }
    return false
  }

  /// Returns the files with the permissions of `account`, or of the current user if it is nil.
  func seen(by account: FileUser?) -> ProgramFiles {
    var files = self
    files.user = account ?? user
    return files
  }

  /// The names in a folder in byte order; empty if the folder cannot be listed.
  func list(_ folder: String) -> [String] { (try? names(in: folder)) ?? [] }
}
