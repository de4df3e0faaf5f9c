import AppSupport

/// The class folder that the teacher names to `grade`. Only the work in its `data/` counts as
/// recorded by a class server.
///
/// A submission can imitate a class folder, so none is ever looked for below a path.
package struct NamedClass {
  /// The real paths of the students' state folders.
  private let stateFolders: Set<String>

  /// The class is the one whose `assignments/` holds the assignment, or else the one whose `data/`
  /// all the paths name. Without an assignment, the only path can also be the class folder itself.
  package init(assignment: String?, paths: [String]) {
    guard let data = Self.dataFolder(assignment: assignment, paths: paths) else {
      stateFolders = []
      return
    }
    stateFolders = Set(
      (Disk.list(data) ?? []).compactMap { Disk.realPath("\(data)/\($0)/kubestep") })
  }

  /// The student's state folder that contains a file; nil for a file outside the class.
  func stateFolder(containing file: String) -> String? {
    guard !stateFolders.isEmpty else { return nil }
    return StudentFolder.path(containing: file).flatMap { stateFolders.contains($0) ? $0 : nil }
  }

  private static func dataFolder(assignment: String?, paths: [String]) -> String? {
    if let folder = assignment.flatMap(Disk.realPath).map(Disk.folder),
      folder.hasSuffix("/assignments"), Disk.isFolder(Disk.folder(of: folder) + "/data")
    {
      return Disk.folder(of: folder) + "/data"
    }
    if assignment == nil, paths.count == 1, Disk.isFolder(paths[0] + "/assignments") {
      return paths[0] + "/data"
    }
    let named: Set<String?> = Set(paths.map(dataFolder(namedBy:)))
    return named.count == 1 ? named.first ?? nil : nil
  }

  /// The real path of `CLASS/data`, if the path is that folder or one student's folder in it.
  private static func dataFolder(namedBy path: String) -> String? {
    guard Disk.isFolder(path) else { return nil }
    // `data` itself may be a link to another disk.
    if path.split(separator: "/").last == "data" { return Disk.realPath(path) }
    guard let folder = Disk.realPath(path) else { return nil }
    return [folder, Disk.folder(of: folder)].first { $0.hasSuffix("/data") }
  }
}
