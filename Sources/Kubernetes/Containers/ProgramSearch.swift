import Files

/// Searches a container's files for a program, through its mounts and its `PATH`.
package struct ProgramSearch {
  package let view: FileView
  package let disks: Disks
  package let workingDirectory: String
  package let searchPath: String
  package let image: Image?

  package init(view: FileView, disks: Disks, folder: String, searchPath: String, image: Image?) {
    self.view = view
    self.disks = disks
    self.workingDirectory = folder
    self.searchPath = searchPath
    self.image = image
  }

  package static let defaultPath: String =
    "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
  static let standardFolders: [String] = defaultPath.split(separator: ":").map(String.init)

  private func candidates(_ program: String) -> [String] {
    program.contains("/")
      ? [program] : searchPath.split(separator: ":").map { "\($0)/\(program)" }
  }

  /// The file that a program's name or path refers to.
  func file(_ program: String) -> (path: String, node: FileNode)? {
    for path in candidates(program) {
      let found = try? view.find(FilePath.absolute(path, in: workingDirectory), disks)
      if let node = found?.node, node.isFile { return (path, node) }
    }
    return nil
  }

  /// True when the image has a program that the container cannot find: a mount hides it, it was deleted, or it is not
  /// on the `PATH`.
  package func isLost(_ program: String) -> Bool {
    guard let image, file(program) == nil else { return false }
    let layer: FileTree = image.layer
    for path in candidates(program) {
      switch layer[FilePath.absolute(path, in: workingDirectory)] {
      case .hidden?: return true
      case .node(let node)? where !node.isFolder: return true
      default: continue
      }
    }
    guard let path = image.path(ofProgram: FilePath.split(program).name) else { return false }
    // Real images have links to their programs and further `PATH` entries, which are omitted here.
    let isSearched: Bool =
      !program.contains("/") && Self.standardFolders.contains(FilePath.split(path).folder)
    return isSearched || file(path) == nil
  }

  /// The script that a program refers to; nil for a binary, a stock entrypoint script or a missing file.
  package func script(_ program: String) -> (path: String, text: String, isExecutable: Bool)? {
    guard let (path, node) = file(program), let text = node.text, !text.isEmpty,
      !text.utf8.starts(with: "\u{7F}ELF".utf8), text != ImageFiles.stockScript
    else { return nil }
    return (path, text, node.mode & 0o111 != 0)
  }
}
