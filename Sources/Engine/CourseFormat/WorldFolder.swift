import Messages

/// The files that a world takes from a folder, for an image or a URL.
package struct WorldFolder {
  /// A file or folder that is kept out of a world, and so out of transcripts.
  package struct Omission: Hashable, Sendable {
    package enum Reason: Sendable, CaseIterable {
      case credential, ignored

      package var label: Text {
        switch self {
        case .credential: Text("credentials", "凭据")
        case .ignored: Text("in .dockerignore", "已列入 .dockerignore")
        }
      }
    }

    /// A path in the course.
    package let path: String
    package let reason: Reason
  }

  /// Says why a path is left out of one folder; nil to keep it. The path is relative to that folder.
  package typealias Filter = (String) -> Omission.Reason?

  private static let mostFiles: Int = 1_000

  /// Relative to the folder.
  package let paths: [String]
  package let omissions: [Omission]

  /// Nil if there are too many files. Those that are left out do not count.
  package init?(at path: String, in course: LessonFiles) {
    let filter: Filter? = course.folderFilter?(path)
    let isWorldsOwn: Bool = path.split(separator: "/").last == "."
    var omissions: [Omission] = []
    let paths: [String]? = course.subfolder(path).allPaths(atMost: Self.mostFiles) { inner in
      if Self.isHidden(inner) || isWorldsOwn && Self.isOutput(inner) { return false }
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

  /// True for what kubestep writes beside a world. With it, each archive or recording would change the world.
  private static func isOutput(_ path: String) -> Bool {
    path == "revisions" || path.hasSuffix(".cast")
  }
}
