import Files

/// `/class/net` of sysfs, which is generated only for paths inside it.
struct NetworkDeviceFiles: FileLayer {
  private static let folder: String = "/class/net"

  /// The files by their paths below the folder.
  let files: @Sendable () -> [(path: String, text: String)]

  private var tree: FileTree {
    FileTree(files().map { (Self.folder + "/" + $0.path, FileNode(.text($0.text), mode: 0o444)) })
  }

  subscript(path: String) -> FileEntry? {
    if path == "/class" || path == Self.folder { return .node(.folder) }
    return FilePath.isWithin(path, Self.folder) ? tree[path] : nil
  }

  func names(in folder: String) -> [String] {
    switch folder {
    case "/": ["class"]
    case "/class": ["net"]
    case _ where FilePath.isWithin(folder, Self.folder): tree.names(in: folder)
    default: []
    }
  }
}

extension World {
  /// A read must not change the world, so a network that does not exist yet is built on a copy.
  func deviceFiles(at place: ProcessContext.Place) -> [(path: String, text: String)] {
    var copy: World = self
    guard let namespace = copy.prepareNetwork(for: ["ip", "link"], at: place, cause: nil) else {
      return []
    }
    return copy.network?.fabric.deviceFiles(in: namespace) ?? []
  }
}
