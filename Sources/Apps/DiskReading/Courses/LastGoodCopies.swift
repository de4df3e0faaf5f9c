import AppSupport
import Assignments
import Hashing
import Platform

/// The last valid version of each file in a folder of assignments, and the snapshots of their courses.
///
/// All servers share the copies in the folder's `.last-good`. Each server also keeps copies in its
/// state folder, because a student's server may be unable to write the shared ones.
package struct LastGoodCopies {
  private let folders: [String]

  package init(of folder: String) {
    let key: Substring = SHA256.hex(of: Disk.realPath(folder) ?? folder).prefix(12)
    folders = [folder + "/.last-good", Disk.stateFolder + "/last-good/" + key]
  }

  /// The folders that may hold a course's snapshots: beside the assignments, which are at most two
  /// levels above the course, or in a state folder.
  static func folders(near course: String, _ stateFolder: String) -> [String] {
    let privateCopies: String = stateFolder + "/last-good/"
    let course: String =
      CourseDisk.zipPath(of: course).flatMap(Disk.realPath).map(Disk.folder) ?? course
    return ["", "/..", "/../.."].map { course + $0 + "/.last-good" }
      + (Disk.list(privateCopies) ?? []).map { privateCopies + $0 }
  }

  /// The copies of a file, newest first.
  package func texts(of name: String) -> [String] {
    let changed = { (path: String) -> Int in (try? FileStatus(of: path).modified) ?? 0 }
    return folders.map { $0 + "/" + name }.sorted { changed($0) > changed($1) }
      .compactMap { Disk.read($0).text }
  }

  package func save(_ text: String, as name: String) {
    guard texts(of: name) != folders.map({ _ in text }) else { return }
    for folder in folders {
      Disk.makeFolder(folder, mode: folder == folders[0] ? 0o777 : 0o700)
      try? AtomicFile.write(text, to: folder + "/" + name, mode: 0o666)
    }
  }

  /// Removes the copies of files that no longer exist.
  package func keep(only names: [String]) {
    for folder in folders {
      for name in AssignmentFile.names(in: folder) ?? [] where !names.contains(name) {
        FileSystem.removeFile(folder + "/" + name)
      }
    }
  }
}

extension AssignmentFile {
  /// The assignment files in a folder, by name.
  package static func names(in folder: String) -> [String]? {
    Disk.list(folder)?.filter {
      !$0.hasPrefix(".") && hasExtension($0) && Disk.isRegularFile(folder + "/" + $0)
    }
  }

  package static func hasExtension(_ name: String) -> Bool {
    [".yaml", ".yml"].contains(where: name.lowercased().hasSuffix)
  }
}
