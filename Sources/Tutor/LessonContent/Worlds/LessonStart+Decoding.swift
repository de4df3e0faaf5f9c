import Cluster
import Console
import CourseFormat
import Manifest
import Tree

// Decodes a `world` field. A world starts from a base, which is a built-in world, another file or
// an inline description of machines. The other fields then modify that base.
extension LessonStart {
  private static let fields: [String] = [
    "base", "nodes", "files", "objects", "commands", "prompt", "kubernetes", "cloud", "dns",
    "docker", "images", "urls", "age",
    "format", "name", "lines", "machines", "cluster", "clock", "network", "seed",
  ]
  /// The fields that describe a base in full, as `kubestep worlds NAME` prints it.
  private static let inlineBaseFields: [String] = ["machines", "network", "cluster", "clock"]
  /// How deeply base files may be nested.
  static let mostBases: Int = 4

  static func isFileName(_ base: String) -> Bool {
    base.hasSuffix(".yaml") || base.hasSuffix(".yml")
  }

  /// - Parameter depth: how many `base` references led to this world.
  init(_ entry: Entry, folder: String, _ files: LessonFiles, depth: Int = 0) throws(LessonProblem) {
    self.init()
    if entry.value.string == nil { try entry.only(Self.fields) }
    let base: Entry? = entry.value.string == nil ? entry["base"] ?? entry["name"] : entry
    let hasInlineBase: Bool = Self.inlineBaseFields.contains { entry[$0] != nil }
    // First read the base: an inline description, another file, or a built-in world.
    if hasInlineBase {
      try entry["base"]?.report("cannot be combined with machines, cluster, clock or network")
      try readInlineBase(entry)
      if entry["cluster"]?["hostedDNS"] == nil {
        setup.hostedDNS = files.hostedDNS && setup.hasHiddenControlPlane
      }
    } else if let base, Self.isFileName(try base.string()) {
      let path: String = folder + "/" + (try base.string())
      guard depth < Self.mostBases else {
        throw base.problem("bases can be nested \(Self.mostBases) deep, and not in a cycle")
      }
      guard files.has(path) else {
        throw base.problem("file not found: \(files.location(of: path))")
      }
      self = try LessonStart(file: DataFile(path, in: files).root, files, depth: depth + 1)
    } else {
      if let base {
        try readBuiltInBase(base)
      } else {
        setup = .standard
        setup.age = 60
      }
      setup.hostedDNS = setup.hostedDNS && files.hostedDNS
      setup.use(files.release)
    }
    // Then apply the fields that modify it.
    if entry["format"] != nil { try entry.checkFormat() }
    if let release = try entry.release() { setup.use(release) }
    if !hasInlineBase, let seed = try entry["seed"]?.integer(in: 0...Int.max) {
      setup.seed = UInt64(seed)
    }
    if let nodes = entry["nodes"] { try read(nodes: nodes) }
    try readSettings(entry)
    if let images = entry["images"] { try readImages(images, folder: folder, files) }
    if let urls = entry["urls"] { try readURLs(urls, folder: folder, files) }
    self.files += try Self.files(of: entry, folder: folder, files)
    try readObjects(entry, folder: folder, files, isLenient: hasInlineBase)
    if entry["commands"] != nil { try entry["lines"]?.report("use either commands or lines") }
    lines += try (entry["commands"] ?? entry["lines"])?.lines() ?? []
    guard let cache = files.cache as? WorldCache else { return }

    // If the world loads other files, the cache key must include their contents.
    let namesFiles: Bool =
      ["files", "objects", "urls"].contains { entry[$0] != nil } || !images.isEmpty
      || Self.isFileName(base?.value.string ?? "")
    var definition: Value = namesFiles ? tree : entry.value
    if definition.object != nil {
      definition["lines"] = nil
      definition["commands"] = nil
    }
    let key = WorldCache.Key(
      definition: definition,
      release: setup.release, hostedDNS: files.hostedDNS)
    cached = (cache, key)
  }

  /// The world of a world file or a `lesson.yaml`.
  init(file root: Entry, _ files: LessonFiles, depth: Int = 0) throws(LessonProblem) {
    let path: String = root.file.path
    let folder: String = path.lastIndex(of: "/").map { String(path[..<$0]) } ?? "."
    guard root["steps"] != nil else {
      try self.init(root, folder: folder, files, depth: depth)
      return
    }
    let world: Entry = try root.required("world")
    try self.init(world, folder: folder, files.inheritingDefaults(of: root), depth: depth)
  }

  private mutating func readBuiltInBase(_ entry: Entry) throws(LessonProblem) {
    if let found = Worlds.named(try entry.string()) { return setup = found }
    let known: String = Worlds.all.map(\.name).joined(separator: ", ")
    try entry.report("unknown world \(entry.value.brief); expected one of \(known), or a YAML file")
  }

  private mutating func readInlineBase(_ entry: Entry) throws(LessonProblem) {
    var tree: Value = .emptyObject
    for name in Self.inlineBaseFields + ["format", "name", "seed", "kubernetes"] {
      tree[name] = entry.value[name]
    }
    do { setup = try WorldSetup(tree) } catch { throw entry.problem(error) }
  }

  private mutating func read(nodes entry: Entry) throws(LessonProblem) {
    guard entry.value.int != nil || entry.value.array != nil else {
      return try entry.report("expected a number of nodes or a list of node names")
    }
    // `laboratory` is set for a network lab, which has fixed machines and no cluster.
    guard setup.laboratory == nil else {
      return try entry.report("the flannel lab has its own machines")
    }
    let least: Int = setup.controlPlanes.count
    // With only a number of nodes, each name is nil and is chosen by the base.
    let names: [String?] =
      entry.value.int != nil
      ? Array(repeating: nil, count: try entry.integer(in: max(1, least)...100))
      : try entry.items.mapping { item throws(LessonProblem) -> String? in
        try (item.value.object == nil ? item : item.required("name")).identifier()
      }
    guard (least...200).contains(names.count),
      Set(names).count == names.count || names.contains(nil)
    else {
      return try entry.report(
        "expected \(max(1, least)) to 200 different nodes, with the control plane first")
    }
    setup.setNodes(names)
    for (index, item) in zip(setup.nodes.indices, entry.items) where item.value.object != nil {
      do { try setup.nodes[index].update(with: item.value, at: item.path) } catch {
        try item.report(entry.file.root.problem(error))
      }
    }
  }

  private mutating func readSettings(_ entry: Entry) throws(LessonProblem) {
    setup.hasCloud = try entry["cloud"]?.flag() ?? setup.hasCloud
    setup.dockerHosts = try entry["docker"]?.lines() ?? setup.dockerHosts
    if setup.dockerHosts.count > 100 { try entry["docker"]?.report("expected at most 100 hosts") }
    if let age = try entry["age"]?.integer(in: 0...864_000) { setup.age = Int64(age) }
    if let dns = entry["dns"] {
      setup.hostedDNS = false
      let hasCoreDNS: Bool = setup.objects.contains { $0["metadata"]?["name"] == "kube-dns" }
      switch (try dns.flag(), hasCoreDNS) {
      case (true, false): setup.addClusterDNS()
      case (false, true): try dns.report("the base runs CoreDNS; delete it in commands")
      default: break
      }
    }
    promptHost = try entry["prompt"]?.string() ?? promptHost
    let hosts: [String] = setup.nodes.map(\.name) + setup.dockerHosts
    if let promptHost, !hosts.contains(promptHost) {
      try (entry["prompt"] ?? entry).report(
        "unknown machine \(promptHost); expected one of \(hosts.joined(separator: ", "))")
    }
  }

  static func files(of entry: Entry, folder: String, _ course: LessonFiles) throws(LessonProblem)
    -> [(path: String, text: String, isExecutable: Bool)]
  {
    var files: [(path: String, text: String, isExecutable: Bool)] = []
    for item in try entry["files"]?.list() ?? [] {
      let isName: Bool = item.value.object == nil
      if !isName { try item.only("path", "text", "from", "executable") }
      let path: String = try (isName ? item : item.required("path")).string()
      if ["", ".", ".."].contains(path.split(separator: "/").last ?? "") {
        try item.report("the path needs a file name")
      }
      let isExecutable: Bool = try item["executable"]?.flag() ?? false
      guard let name = try isName ? path : item["from"]?.string() else {
        files.append((path, try item.required("text").string(), isExecutable))
        continue
      }
      try item["text"]?.report("use either text or from")
      guard let text = course.contents(folder + "/" + name) else {
        try item.report("file \(name) not found in \(course.location(of: folder))")
        continue
      }
      files.append((path, text, isExecutable))
    }
    return files
  }

  /// - Parameter isLenient: true for an exported world, whose inline objects are not validated.
  private mutating func readObjects(
    _ entry: Entry, folder: String, _ files: LessonFiles, isLenient: Bool
  ) throws(LessonProblem) {
    for item in try entry["objects"]?.list() ?? [] {
      if isLenient, item.value.string == nil {
        setup.objects.append(setup.release.version(item.value, from: .defaultRelease))
        continue
      }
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
  }

  /// Adds the objects of a manifest file, and returns its problems.
  private mutating func add(manifest text: String) -> [StrictYAMLError] {
    do throws(StrictYAMLError) {
      var (documents, errors) = try StrictYAML.parse(text)
      // A name that needs quotes would also count as missing.
      if !errors.isEmpty { documents = [] }
      for document in documents {
        do throws(StrictYAMLError) { try add(document.value) } catch {
          errors.append(
            StrictYAMLError(line: document.position(of: "")?.line, problem: error.problem))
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
}

extension Entry {
  fileprivate func problem(_ error: WorldFileError) -> LessonProblem {
    let place: String = [path, error.path].filter { !$0.isEmpty }.joined(separator: ".")
    return LessonProblem(file.location, file.line(of: place) ?? line, error.problem)
  }
}
