import Files
import Resources

/// The files of the tzdata package. Each is a placeholder that names its zone.
package struct TimeZoneFiles: FileLayer {
  package static let folder: String = "/usr/share/zoneinfo"

  package static let all: [(path: String, text: String)] = TimeZoneOffsets.names.map { zone in
    let isUTC: Bool = zone == "UTC" || zone == "Etc/UTC"
    return (folder + "/" + zone, isUTC ? utc : "TZif2\n\(zone)\n")
  }

  /// The text of the UTC zone's file.
  package static let utc: String = "TZif2\nUTC0\n"

  private static let tree = FileTree(all.map { ($0.path, FileNode(.text($0.text))) })

  package init() {}

  // Most lookups are for other paths, so they return before the tree is built.
  package subscript(path: String) -> FileEntry? {
    let isNear: Bool = path.hasPrefix(Self.folder) || path == "/usr/share"
    return isNear ? Self.tree[path] : nil
  }

  /// `/usr/share` does not list the folder, so that a copy of a whole image stays small.
  package func names(in folder: String) -> [String] {
    if folder == "/usr" { return ["share"] }
    return folder.hasPrefix(Self.folder) ? Self.tree.names(in: folder) : []
  }
}
