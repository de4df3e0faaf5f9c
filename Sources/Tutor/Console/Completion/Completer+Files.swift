import Cluster
import Files
import Shell
import Tree

// Tab completion for paths. `current` is the unfinished word at the cursor, and `place` is the
// machine or container where the command runs. `through(last:)` and `after(last:)` split a string
// at the last of the given characters.
extension Completer {
  /// The entries that match the current word as a partial path. Directories end with `/`.
  func files() -> [Suggestion] {
    let folder: String = current.through(last: "/")
    guard let place, let path = absolute(folder.isEmpty ? "." : folder) else { return [] }
    let view: FileView = world.fileView(at: place)
    let start: String = current.after(last: "/")
    let names: [String] = (try? view.list(path, world.files)) ?? []
    return names.filter { $0.hasPrefix(start) }.map { name in
      (try? view.find(path + "/" + name, world.files))?.node.isFolder == true ? name + "/" : name
    }.suggested(after: folder)
  }

  /// A YAML file, unless reading it would add it to the transcript.
  func document(at path: String) -> Value? {
    guard let text = node(at: path)?.content.storedText else { return nil }
    return Console.shell.manifest(text).value
  }

  func node(at path: String) -> FileNode? {
    guard let place, let whole = absolute(path) else { return nil }
    return try? world.fileView(at: place).find(whole, world.files).node
  }

  private func absolute(_ path: String) -> String? {
    guard let session else { return nil }
    let home: String? = ["~/", "$HOME/"].first { path.hasPrefix($0) }
    let expanded: String =
      home.map { "\(session.variables["HOME"] ?? "")/\(path.dropFirst($0.count))" } ?? path
    return FilePath.absolute(expanded, in: session.folder)
  }
}
