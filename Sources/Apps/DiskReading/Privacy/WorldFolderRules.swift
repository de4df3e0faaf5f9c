import AppSupport
import CourseFormat
import Files

import struct Cluster.DiskTraversal
import struct Docker.IgnoreRules

/// Decides which files to omit when a world includes a whole folder. For an image, they are those
/// that `docker build` leaves out at the prompt.
final class WorldFolderRules {
  private let files: LessonFiles
  /// The folder's path in the course.
  private let root: String
  private let purpose: DiskTraversal.Purpose
  /// Nil for a folder in a zip.
  private let realFolder: String?
  private let ignored: IgnoreRules
  private var dockerfile = FolderTraversals()
  /// Reads the whole course, whose `.gitignore` files apply too.
  private var rules: TraversalRules

  /// - Parameter course: the course, without a filter.
  init(_ folder: String, in course: LessonFiles, isBuild: Bool) {
    let files: LessonFiles = course.subfolder(folder)
    let path = String(FilePath.absolute(folder, in: "/").dropFirst())
    self.files = files
    root = path.isEmpty ? "." : path
    purpose = isBuild ? .building : .reading
    realFolder = Disk.realPath(files.root)
    // As in a build, the Dockerfile's own ignore file takes precedence.
    ignored = IgnoreRules(
      file: files.read("Dockerfile.dockerignore") ?? files.read(".dockerignore") ?? "")
    dockerfile.noteWritten(files.read("Dockerfile") ?? "")
    rules = TraversalRules { path in
      guard path.hasSuffix("/") else { return course.read(path) }
      return course.list(String(path.dropLast()))?.joined(separator: "\n")
    }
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
      TraversalRules.buildFiles.contains(path) || path == "Dockerfile.dockerignore"
    if !definesBuild, names.contains(where: { ignored.excludes("/" + $0) }) { return .ignored }
    if dockerfile.isCopied(path, below: ".") { return nil }
    if names.contains(where: Credentials.isPersonal) { return .credential }
    let kind: Credentials.Kind? = files.read(path).flatMap { Credentials.kind(of: $0, at: names) }
    let inCourse: String = root == "." ? path : root + "/" + path
    if let kind, kind == .personal || rules.isSSHKey(kind, at: inCourse) { return .credential }
    if definesBuild { return nil }
    if purpose == .building, let part = rules.gitIgnoredPart(of: inCourse, below: root),
      !rules.admits(inCourse, inIgnored: part, below: root, for: purpose, dockerfile)
    {
      return .gitIgnored
    }
    guard let kind else { return nil }
    return rules.admits(kind, at: inCourse, below: root, for: purpose, dockerfile) ? nil : .secret
  }

  /// The path without links: relative to the folder, or absolute if it leads out of it.
  private func linkTarget(of path: String) -> String? {
    guard let realFolder, let real = Disk.realPath(realFolder + "/" + path) else { return nil }
    return real.isWithin(realFolder) ? String(real.dropFirst(realFolder.count + 1)) : real
  }
}
