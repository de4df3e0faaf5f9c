import Cluster
import Console
import Manifest
import Resources
import Tree

extension Lesson {
  /// Reads a lesson's folder: `lesson.yaml` and a text in one or both languages.
  package init(folder: String, in course: LessonFiles) throws(LessonProblem) {
    // With a log, the texts are read first, so that an unreadable `lesson.yaml` does not hide their problems.
    if course.log != nil { _ = try Self.texts(in: folder, course) }
    let file = try DataFile(folder + "/lesson.yaml", in: course)
    let root = try file.root.only(
      "format", "id", "version", "title", "minutes", "needs", "world", "scene", "steps",
      "kubernetes", "hostedDNS", "summary", "parts", "unusedFiles")
    try root.checkFormat()
    _ = try root["unusedFiles"]?.lines()
    let files: LessonFiles = try course.inheritingDefaults(of: root)
    self.folder = folder
    definition = root
    id = try root.required("id").identifier()
    version = try root.required("version").integer(in: 1...1_000_000)
    title = try root.required("title").bothLanguages()
    summary = try root["summary"]?.bothLanguages()
    parts = try LessonPart.list(in: root)
    needs =
      try root["needs"]?.list().mapping { entry throws(LessonProblem) in try entry.identifier() }
      ?? []
    let (world, entries) = (try root.required("world"), try root.required("steps").list())
    var start = try LessonStart(world, folder: folder, files)
    start.addDNS(ifNeededBy: Self.steps(entries, inWorldOf: nil), in: world)
    self.start = start
    scene = try root["scene"]?.scene()
    var steps: [Step] = []
    var isStateKnown: Bool = !world.isDamaged
    for (place, entry) in entries.enumerated() {
      var step: Step? = try entry.recovering { () throws(LessonProblem) in
        try Step(entry, start: start, folder: folder, files)
      }
      if let own = entry["world"] {
        let isFresh: Bool = own.value == "fresh"
        if !isFresh {
          step?.world?.addDNS(ifNeededBy: Self.steps(entries, inWorldOf: place), in: own)
        }
        isStateKnown = !isFresh || !world.isDamaged
      }
      if let id = step?.id, steps.contains(where: { $0.id == id }) {
        try entry.report(
          LessonProblem(file.location, entry.line, "\(entry.path): duplicate step ID \(id)"))
      }
      if step == nil || Step.setupFields.contains(where: { entry[$0]?.isDamaged == true }) {
        isStateKnown = false
      }
      if let step, isStateKnown, !entry.isDamaged {
        steps.append(step)
      } else {
        steps.append(Step(standingInFor: isStateKnown ? step : nil, entry))
      }
      // The solution is missing, or under a misspelled name.
      if let step, step.kind == .task, step.lines.isEmpty, entry.isDamaged { isStateKnown = false }
    }
    guard !steps.isEmpty else { throw root.problem("a lesson needs at least one step") }
    self.steps = steps
    phrases = try PhraseFile(folder: folder, in: files)
    (languages, texts) = try Self.texts(in: folder, files)
    guard !texts.isEmpty else {
      throw LessonProblem(files.location(of: folder), nil, "a lesson needs en.md or zh-Hans.md")
    }
  }

  private static func texts(in folder: String, _ files: LessonFiles) throws(LessonProblem)
    -> ([Language], [LessonText])
  {
    var (languages, texts): ([Language], [LessonText]) = ([], [])
    for language in Language.allCases {
      let path: String = folder + "/\(language.rawValue).md"
      guard files.isStrict || files.has(path),
        let text = try files.recovering({ () throws(LessonProblem) in
          try LessonText(path, in: files)
        })
      else { continue }
      languages.append(language)
      texts.append(text)
    }
    return (languages, texts)
  }

  /// The steps that run in the world of the step at `owner`, or in the lesson's world.
  private static func steps(_ entries: [Entry], inWorldOf owner: Int?) -> [Entry] {
    if let owner {
      return [entries[owner]] + entries[(owner + 1)...].prefix { $0["world"] == nil }
    }
    var isInside: Bool = true
    return entries.filter { entry in
      if let world = entry["world"] { isInside = world.value == "fresh" }
      return isInside
    }
  }
}

extension LessonStart {
  init(_ entry: Entry, folder: String, _ files: LessonFiles) throws(LessonProblem) {
    let release: Release = try entry.release() ?? files.release
    if let cache = files.worldCache {
      var definition = entry.value
      if definition.object != nil { definition["lines"] = nil }
      let namesFiles = entry["files"] != nil || entry["objects"] != nil
      let key = WorldCache.Key(
        definition: definition, folder: namesFiles ? files.location(of: folder) : "",
        release: release, hostedDNS: files.hostedDNS)
      cached = (cache, key)
    }
    if entry["name"] != nil { try entry.only("name", "kubernetes") }
    if let name = try entry["name"]?.string() ?? entry.value.string {
      guard let found = Worlds.named(name) else {
        let known = Worlds.all.map(\.name).joined(separator: ", ")
        try entry.report("unknown world \(name); expected one of \(known)")
        return
      }
      setup = found
      setup.hostedDNS = found.hostedDNS && files.hostedDNS
      setup.use(release)
      return
    }
    try entry.only(
      "nodes", "cloud", "dns", "docker", "images", "age", "files", "objects", "lines", "kubernetes")
    setup.use(release)
    setup.hasCloud = try entry["cloud"]?.flag() ?? false
    setup.dockerHosts = try entry["docker"]?.lines() ?? []
    setup.nodes = try LessonStart.nodes(entry["nodes"])
    if let images = entry["images"] {
      let names = try images.lines()
      for index in setup.nodes.indices { setup.nodes[index].images = names }
    }
    setup.age = Int64(try entry["age"]?.integer(in: 0...864_000) ?? 60)
    let hasCoreDNS: Bool? = try entry["dns"]?.flag()
    if hasCoreDNS == true { setup.addClusterDNS() }
    setup.hostedDNS = hasCoreDNS == nil && files.hostedDNS
    for item in try entry["files"]?.list() ?? [] {
      if item.value.object != nil {
        try item.only("path", "text")
        self.files.append((try item.required("path").string(), try item.required("text").string()))
        continue
      }
      let name = try item.string()
      guard let text = try? files.text(folder + "/" + name) else {
        try item.report("file \(name) not found in \(files.location(of: folder))")
        continue
      }
      self.files.append((name, text))
    }
    for item in try entry["objects"]?.list() ?? [] {
      if item.value.object != nil {
        do throws(StrictYAMLError) { try add(item.value) } catch {
          try item.report(error.problem)
        }
        continue
      }
      let path = folder + "/" + (try item.string())
      guard let text = try? files.text(path) else {
        try item.report("file not found: \(files.location(of: path))")
        continue
      }
      for error in add(manifest: text) {
        try item.report(LessonProblem(files.location(of: path), error.line, error.problem))
      }
    }
    lines = try entry["lines"]?.lines() ?? []
  }

  /// Adds the objects of a manifest file, and returns its problems.
  private mutating func add(manifest text: String) -> [StrictYAMLError] {
    do throws(StrictYAMLError) {
      var (documents, errors) = try StrictYAML.parse(text)
      // A name that needs quotes would also count as missing.
      if !errors.isEmpty { documents = [] }
      for document in documents {
        do throws(StrictYAMLError) { try add(document.value) } catch {
          errors.append(StrictYAMLError(line: document.place(of: "")?.line, problem: error.problem))
        }
      }
      return errors
    } catch {
      return [error]
    }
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
      try entry.report("expected a number of nodes or a list of node names")
      return []
    }
    return try entry.list().mapping { item throws(LessonProblem) in
      WorldSetup.NodeSetup(try item.identifier())
    }
  }
}
