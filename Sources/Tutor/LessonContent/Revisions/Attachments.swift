import CourseFormat
import Judging
import Tree

/// Finds the manifests, build contexts and other files that the worlds in some YAML files load.
/// Digests and revisions must include them.
package struct Attachments {
  /// The files that exist, in byte order.
  package private(set) var paths: [String] = []
  package private(set) var omissions: [WorldFolder.Omission] = []

  package init(of definitions: [(path: String, value: Value)], in files: LessonFiles) {
    for (path, definition) in definitions {
      let items: [Value] = ["steps", "questions", "tasks"].flatMap { definition[$0]?.array ?? [] }
      let worlds: [Value] =
        ([definition] + items).compactMap { $0["world"] ?? $0["show"]?["world"] }
        + (definition["worlds"]?.object?.values ?? [])
      if items.contains(where: { $0["incident"] != nil }) { paths.append(FaultTable.path) }
      for world in worlds { add(world, at: path, files, depth: 0) }
    }
    paths = Array(Set(paths)).sortedByBytes().filter(files.has)
    var seen: Set<WorldFolder.Omission> = []
    omissions = omissions.filter { seen.insert($0).inserted }
  }

  /// Adds the files that one `world` field names, relative to the file at `path`. `depth` counts
  /// the `base` files that led to it.
  private mutating func add(_ world: Value, at path: String, _ files: LessonFiles, depth: Int) {
    let folder: String =
      path.split(separator: "/", omittingEmptySubsequences: depth == 0).dropLast().joined(
        separator: "/") + "/"
    let images: [Value] = world.list("images")
    let listed: [Value] = ([world] + images).flatMap { $0.list("files") }
    let names: [Value] = listed.map { $0["from"] ?? $0 } + world.list("objects")
    paths += names.compactMap(\.string).map { folder + $0 }
    let builds: [String] = images.compactMap { $0["build"]?.string }
    let served: [String] = (world["urls"]?.object?.values ?? []).compactMap(\.string)
    for (name, isBuild) in builds.map({ ($0, true) }) + served.map({ ($0, false) }) {
      let source: String = folder + name
      let found: WorldFolder? = WorldFolder(at: source, in: files, isBuild: isBuild)
      paths += [source] + (found?.paths ?? []).map { source + "/" + $0 }
      omissions += found?.omissions ?? []
    }
    // Follow a `base` that names another world file.
    guard let base = (world["base"] ?? world["name"] ?? world).string, LessonStart.isFileName(base),
      depth < LessonStart.mostBases,
      let root = try? DataFile(base, text: files.text(folder + base)).root.value
    else { return }
    paths.append(folder + base)
    add(root["world"] ?? root, at: folder + base, files, depth: depth + 1)
  }
}
