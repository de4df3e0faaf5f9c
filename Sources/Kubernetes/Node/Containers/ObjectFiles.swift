import Files
import Resources
import Tree

/// Builds the directory that the kubelet writes for a ConfigMap, Secret or similar volume
/// (`pkg/volume/util/atomic_writer.go`). The files are in a timestamped directory and are reached
/// through the `..data` link, so that they all change atomically.
enum ObjectFiles {
  static func tree(_ texts: StringMap, _ volume: Volume, group: Int64, since start: Time?)
    -> FileTree
  {
    let time = start?.unixSeconds ?? FileNode.buildTime
    let date = Timestamp(seconds: time).text.dropLast()
      .replacing("-", with: "_").replacing("T", with: "_").replacing(":", with: "_")
    let folder = "..\(date).\(1_000_000_000 + UInt64(bitPattern: time) % 899_999_999)"
    var tree = FileTree()
    func set(_ path: String, _ content: FileNode.Content, _ mode: UInt16? = nil) {
      tree[path] = .node(FileNode(content, group: group, mode: mode, changed: time))
    }
    set("/" + folder, .folder, group == 0 ? 0o755 : 0o2755)
    set("/..data", .link(folder))
    for (name, text) in texts {
      set("/\(folder)/\(name)", .text(text), mode(of: name, volume) | (group == 0 ? 0 : 0o440))
      let first = String(name.prefix { $0 != "/" })
      set("/" + first, .link("..data/" + first))
    }
    return tree
  }

  /// Returns a file's `mode` from `items`, or else the volume's `defaultMode`.
  private static func mode(of path: String, _ volume: Volume) -> UInt16 {
    let trees = [
      volume.configMap, volume.secret, volume.projected, volume.rest["downwardAPI"] ?? .null,
    ]
    var defaultMode: Int64 = 0o644
    for tree in trees where !tree.isNull {
      defaultMode = tree["defaultMode"]?.int ?? defaultMode
      let sources = tree["sources"]?.array?.flatMap { source in
        ["configMap", "secret", "downwardAPI"].compactMap { source[$0] }
      }
      for source in sources ?? [tree] {
        let item = source["items"]?.array?.first { $0["path"]?.string == path }
        if let mode = item?["mode"]?.int { return UInt16(truncatingIfNeeded: mode & 0o777) }
      }
    }
    return UInt16(truncatingIfNeeded: defaultMode & 0o777)
  }
}
