import AppSupport
import CourseFormat

import struct Docker.IgnoreRules

/// Decides which files to omit when a world includes a whole folder: its `.dockerignore` entries
/// and personal credentials.
struct WorldFolderRules {
  private let files: LessonFiles
  /// Nil for a folder in a zip.
  private let realFolder: String?
  private let ignored: IgnoreRules
  private var dockerfile = FolderWalks()

  /// - Parameter files: the folder, without a filter.
  init(_ files: LessonFiles) {
    self.files = files
    realFolder = Disk.realPath(files.root)
    // As in a build, the Dockerfile's own ignore file takes precedence.
    ignored = IgnoreRules(
      file: files.read("Dockerfile.dockerignore") ?? files.read(".dockerignore") ?? "")
    dockerfile.noteWritten(files.read("Dockerfile") ?? "")
  }

  /// Why a file or a whole folder is left out; nil if it is kept.
  func reason(toOmit path: String) -> WorldFolder.Omission.Reason? {
    // Check a link's target too, so that a link cannot bypass the rules.
    let names: [String] = [path] + [linkTarget(of: path)].compactMap(\.self)
    if files.list(path) != nil {
      let isIgnored: Bool = ignored.excludes("/" + path) && !ignored.mayInclude(below: "/" + path)
      return isIgnored ? .ignored : nil
    }
    let definesBuild: Bool =
      WalkRules.buildFiles.contains(path) || path == "Dockerfile.dockerignore"
    if !definesBuild, names.contains(where: { ignored.excludes("/" + $0) }) { return .ignored }
    if dockerfile.isCopied(path, below: ".") { return nil }
    return isCredential(at: path, named: names) ? .credential : nil
  }

  private func isCredential(at path: String, named names: [String]) -> Bool {
    if names.contains(where: Credentials.isPersonal) { return true }
    guard let text = files.read(path), let kind = Credentials.kind(of: text, at: names) else {
      return false
    }
    let rules = WalkRules { [files] path in
      guard path.hasSuffix("/") else { return files.read(path) }
      return files.list(String(path.dropLast()))?.joined(separator: "\n")
    }
    return kind == .personal || rules.isSSHKey(kind, at: path)
  }

  /// The path without links: relative to the folder, or absolute if it leads out of it.
  private func linkTarget(of path: String) -> String? {
    guard let realFolder, let real = Disk.realPath(realFolder + "/" + path) else { return nil }
    return real.isWithin(realFolder) ? String(real.dropFirst(realFolder.count + 1)) : real
  }
}
