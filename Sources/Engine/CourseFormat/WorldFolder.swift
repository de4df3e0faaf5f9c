import Messages

/// The files that a world loads from a course folder, to build an image or to serve at a URL.
package struct WorldFolder {
  /// A file or folder that is excluded from a world, and therefore from transcripts.
  package struct Omission: Hashable, Sendable {
    package enum Reason: Sendable, CaseIterable {
      case credential, ignored, gitIgnored, secret

      package var label: Text {
        switch self {
        case .credential: Text("credentials", "凭据")
        case .ignored: Text("in .dockerignore", "已列入 .dockerignore")
        case .gitIgnored: Text("in .gitignore", "已列入 .gitignore")
        case .secret: Text("may hold secrets", "可能含有机密信息")
        }
      }
    }

    /// A path in the course.
    package let path: String
    package let reason: Reason
  }

  /// Returns the reason to exclude a path, or nil to keep it. The path is relative to the folder.
  package typealias Filter = (String) -> Omission.Reason?

  private static let fileLimit: Int = 1_000

  /// Relative to the folder.
  package let paths: [String]
  package let omissions: [Omission]

  /// Returns nil if there are too many files. Excluded files do not count.
  package init?(at path: String, in course: LessonFiles, isBuild: Bool) {
    let filter: Filter? = course.folderFilter?(path, isBuild)
    let isBesideWorldFile: Bool = path.split(separator: "/").last == "."
    var omissions: [Omission] = []
    let paths: [String]? = course.subfolder(path).allPaths(atMost: Self.fileLimit) { inner in
      if Self.isHidden(inner) || isBesideWorldFile && Self.isOutput(inner) { return false }
      guard let reason = filter?(inner) else { return true }
      omissions.append(Omission(path: path + "/" + inner, reason: reason))
      return false
    }
    guard let paths else { return nil }
    self.paths = paths
    self.omissions = omissions
  }

  /// Hidden files, such as `.env`, often hold secrets.
  private static func isHidden(_ path: String) -> Bool {
    let name: Substring = path.split(separator: "/").last ?? ""
    return name.hasPrefix(".") && name != ".dockerignore"
  }

  /// True for files that kubestep itself writes beside a world. If they were included, each archive
  /// or recording would change the world.
  private static func isOutput(_ path: String) -> Bool {
    path == "revisions" || path.hasSuffix(".cast")
  }
}
