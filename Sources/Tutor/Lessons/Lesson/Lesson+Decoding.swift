import Cluster
import Console
import Manifest
import Resources
import Tree

extension Lesson {
  /// Reads a lesson's folder: `lesson.yaml` and a text in one or both languages.
  package init(folder: String, in files: LessonFiles) throws(LessonProblem) {
    let file = try DataFile(folder + "/lesson.yaml", in: files)
    let root = try file.root.only(
      "format", "id", "version", "title", "minutes", "needs", "world", "scene", "steps")
    try root.checkFormat()
    self.folder = folder
    definition = root
    id = try root.required("id").identifier()
    version = try root.required("version").integer(in: 1...1_000_000)
    title = try root.required("title").bothLanguages()
    minutes = try root.required("minutes").integer(in: 1...240)
    needs =
      try root["needs"]?.list().mapping { entry throws(LessonProblem) in try entry.identifier() }
      ?? []
    start = try LessonStart(root.required("world"), folder: folder, files)
    scene = try root["scene"]?.choice(SceneKind.self)
    let entries = try root.required("steps").list()
    var steps: [Step] = []
    for entry in entries {
      let step = try Step(entry, start: start, folder: folder, files)
      guard !steps.contains(where: { $0.id == step.id }) else {
        throw entry.problem("duplicate step ID \(step.id)")
      }
      steps.append(step)
    }
    guard !steps.isEmpty else { throw root.problem("a lesson needs at least one step") }
    self.steps = steps
    let languages = Language.allCases.filter {
      files.isStrict || files.has(folder + "/\($0.rawValue).md")
    }
    guard !languages.isEmpty else {
      throw LessonProblem(files.location(of: folder), nil, "a lesson needs en.md or zh-Hans.md")
    }
    self.languages = languages
    texts = try languages.mapping { language throws(LessonProblem) in
      try LessonText(folder + "/\(language.rawValue).md", in: files)
    }
  }
}

extension LessonStart {
  init(_ entry: Entry, folder: String, _ files: LessonFiles) throws(LessonProblem) {
    if let cache = files.worldCache {
      var definition = entry.value
      if definition.object != nil { definition["lines"] = nil }
      let namesFiles = entry["files"] != nil || entry["objects"] != nil
      let key = WorldCache.Key(
        definition: definition, folder: namesFiles ? files.location(of: folder) : "")
      cached = (cache, key)
    }
    if let name = entry.value.string {
      guard let found = Worlds.named(name) else {
        let known = Worlds.all.map(\.name).joined(separator: ", ")
        throw entry.problem("unknown world \(name); expected one of \(known)")
      }
      setup = found
      return
    }
    try entry.only("nodes", "cloud", "docker", "images", "age", "files", "objects", "lines")
    setup.hasCloud = try entry["cloud"]?.flag() ?? false
    setup.dockerHosts = try entry["docker"]?.lines() ?? []
    setup.nodes = try LessonStart.nodes(entry["nodes"])
    if let images = entry["images"] {
      let names = try images.lines()
      for index in setup.nodes.indices { setup.nodes[index].images = names }
    }
    setup.age = Int64(try entry["age"]?.integer(in: 0...864_000) ?? 60)
    for item in try entry["files"]?.list() ?? [] {
      if item.value.object != nil {
        try item.only("path", "text")
        self.files.append((try item.required("path").string(), try item.required("text").string()))
        continue
      }
      let name = try item.string()
      guard let text = try? files.text(folder + "/" + name) else {
        throw item.problem("file \(name) not found in \(files.location(of: folder))")
      }
      self.files.append((name, text))
    }
    for item in try entry["objects"]?.list() ?? [] {
      if item.value.object != nil {
        do throws(StrictYAMLError) { try add(item.value) } catch {
          throw item.problem(error.problem)
        }
        continue
      }
      let path = folder + "/" + (try item.string())
      guard let text = try? files.text(path) else {
        throw item.problem("file not found: \(files.location(of: path))")
      }
      var line: Int?
      do throws(StrictYAMLError) {
        for document in try StrictYAML.documents(text) {
          line = document.place(of: "")?.line
          try add(document.value)
        }
      } catch {
        throw LessonProblem(files.location(of: path), error.line ?? line, error.problem)
      }
    }
    lines = try entry["lines"]?.lines() ?? []
  }

  private mutating func add(_ tree: Value) throws(StrictYAMLError) {
    guard let kind = tree["kind"]?.string, let name = tree["metadata"]?["name"]?.string,
      tree["apiVersion"]?.string != nil
    else {
      throw StrictYAMLError(problem: "an object needs apiVersion, kind and metadata.name")
    }
    setup.objects.append(tree)
    let namespace = tree["metadata"]?["namespace"]?.string.map { $0 + ":" } ?? ""
    objects.append((namespace + kind, name))
  }

  private static func nodes(_ entry: Entry?) throws(LessonProblem) -> [WorldSetup.NodeSetup] {
    guard let entry else { return WorldSetup.standard.nodes }
    if entry.value.int != nil {
      return WorldSetup.numbered(try entry.integer(in: 1...100)).nodes
    }
    guard entry.value.array != nil else {
      throw entry.problem("expected a number of nodes or a list of node names")
    }
    return try entry.list().mapping { item throws(LessonProblem) in
      WorldSetup.NodeSetup(try item.identifier())
    }
  }
}
