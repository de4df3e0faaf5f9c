import Cluster
import Manifest
import Tree

/// Reads the files that a kustomization names.
struct KustomizeLoader {
  let folder: String
  /// False with `--load-restrictor=LoadRestrictionsNone`; otherwise files must be in or below the folder.
  let isRestricted: Bool

  /// Reads a file relative to the folder. `context` is the prefix for an error message.
  func text(of file: String, context: String, _ system: inout System) throws(Halt) -> String {
    let absolutePath = system.absolute(folder + "/" + file)
    guard let text = try system.find(folder + "/" + file).text else {
      throw .failure(
        "\(context)evalsymlink failure on '\(absolutePath)' : lstat \(absolutePath): no such file or directory"
      )
    }
    if let problem = restriction(on: absolutePath, system) { throw .failure(context + problem) }
    return text
  }

  /// Returns the security error if the load restrictor forbids the path.
  func restriction(on absolutePath: String, _ system: System) -> String? {
    let root = system.absolute(folder)
    guard isRestricted, root != "/", !absolutePath.hasPrefix(root + "/") else { return nil }
    return "security; file '\(absolutePath)' is not in or below '\(root)'"
  }
}
