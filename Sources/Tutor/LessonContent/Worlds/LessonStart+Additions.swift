import Cluster
import CourseFormat
import Resources
import Tree
import Wire

/// Decodes the `images` and `urls` of a `world` field, which add to the simulated registries and
/// internet. A `LessonStart` is that field in decoded form, and an `Entry` is a YAML node.
extension LessonStart {
  private static let mostImages: Int = 20

  mutating func readImages(_ entry: Entry, folder: String, _ course: LessonFiles)
    throws(LessonProblem)
  {
    let items: [Entry] = entry.value.string == nil ? try entry.list() : [entry]
    // A mapping defines a custom image. A string names an image to preload on every node.
    let custom: [Entry] = items.filter { $0.value.object != nil }
    if custom.isEmpty || custom.count < items.count {
      let names: [String] = try items.filter { $0.value.object == nil }
        .mapping { item throws(LessonProblem) in try item.string() }
      for index in setup.nodes.indices {
        setup.nodes[index].images = (setup.nodes[index].images ?? []) + names
      }
    }
    guard images.count + custom.count <= Self.mostImages else {
      return try entry.report("a world can have \(Self.mostImages) images of its own")
    }
    for item in custom {
      let image: CustomImage = try image(item, folder: folder, course)
      var registry: ImageRegistry = setup.registry ?? ImageRegistry()
      if let problem = image.add(to: &registry) { try item.report(problem) }
      setup.registry = registry
      images.append(image)
    }
  }

  private mutating func image(_ item: Entry, folder: String, _ course: LessonFiles)
    throws(LessonProblem) -> CustomImage
  {
    try item.only("name", "build", "files", "as")
    let name: String = try item.required("name").string()
    guard ImageRegistry.referenceError(of: name) == nil else {
      throw item.problem("\(name) is not a valid image name")
    }
    guard ["build", "files", "as"].count(where: { item[$0] != nil }) == 1 else {
      throw item.problem("expected one of build, files and as")
    }
    if let other = item["as"] { return CustomImage(name: name, source: .image(try other.string())) }
    guard let build = item["build"] else {
      return CustomImage(
        name: name, source: .files(try Self.files(of: item, folder: folder, course)))
    }
    let context: [(path: String, text: String)] = try contents(
      ofFolder: build, in: folder, course, isBuild: true)
    return CustomImage(
      name: name, source: .files(context.map { ($0.path, $0.text, $0.text.hasPrefix("#!")) }))
  }

  mutating func readURLs(_ entry: Entry, folder: String, _ course: LessonFiles)
    throws(LessonProblem)
  {
    guard entry.value.object != nil else { return try entry.report("expected a mapping by URL") }
    for (url, item) in entry.members {
      let parts = URLParts(url)
      guard parts.isHTTP, parts.port == nil, parts.host.contains("."),
        NameRules.dns1123Subdomain(parts.host.lowercased()).isEmpty
      else {
        try item.report("expected an HTTP or HTTPS URL with a domain name and no port")
        continue
      }
      // A URL serves inline text, one file, or every file of a folder.
      if item.value.object != nil {
        setup.pages[url] = try item.only("text").required("text").string()
      } else if let text = course.contents(folder + "/" + (try item.string())) {
        setup.pages[url] = text
      } else {
        for file in try contents(ofFolder: item, in: folder, course, isBuild: false) {
          setup.pages[url + "/" + file.path] = file.text
        }
      }
    }
  }

  private mutating func contents(
    ofFolder entry: Entry, in folder: String, _ course: LessonFiles, isBuild: Bool
  )
    throws(LessonProblem) -> [(path: String, text: String)]
  {
    let path: String = folder + "/" + (try entry.string())
    guard let found = WorldFolder(at: path, in: course, isBuild: isBuild) else {
      throw entry.problem("a folder can have 1,000 files, without those in its .dockerignore")
    }
    guard !found.paths.isEmpty else {
      throw entry.problem("no files at \(course.location(of: path))")
    }
    omissions += found.omissions
    return found.paths.map { ($0, course.contents(path + "/" + $0) ?? "") }
  }
}
