import Files
import Machines
import Tree

/// The entries of a machine's `/proc/sys`. As in procfs, each has size 0 and gets its text when it is read.
struct KernelParameterFiles: FileLayer {
  static let root: String = "/proc/sys"

  /// The parameters' names, as `sysctl` spells them.
  let parameters: @Sendable () -> [String]

  /// The sysctl name for a path; nil outside `/proc/sys`.
  static func name(at path: String) -> String? {
    guard path.hasPrefix(root + "/") else { return nil }
    return path.dropFirst(root.count).split(separator: "/").joined(separator: ".")
  }

  private static func path(of name: String) -> String {
    var parts = name.split(separator: ".").map(String.init)
    // An interface's name can contain dots, as `flannel.1` does.
    if parts.count > 5, parts[2] == "conf" {
      let device = 3..<parts.count - 1
      parts.replaceSubrange(device, with: [parts[device].joined(separator: ".")])
    }
    return root + "/" + parts.joined(separator: "/")
  }

  subscript(path: String) -> FileEntry? {
    guard let name = Self.name(at: path), Self.path(of: name) == path, parameters().contains(name)
    else { return nil }
    return .node(FileNode(.text("")))
  }

  func names(in folder: String) -> [String] {
    if folder == "/proc" { return ["sys"] }
    guard FilePath.isWithin(folder, Self.root) else { return [] }
    return parameters().map(Self.path).filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}
