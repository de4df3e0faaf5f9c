import Cluster
import Manifest
import Messages
import Sites
import Tree

/// Builds the objects of a kustomization folder, as `kubectl kustomize` and `-k` do (kustomize v5.5).
struct Kustomization {
  private static let names = ["kustomization.yaml", "kustomization.yml", "Kustomization"]

  private let folder: String
  private let loader: KustomizeLoader
  private let file: Value
  private let source: (path: String, text: String)
  /// The absolute paths of this kustomization and those that include it, for detecting cycles.
  private let roots: [String]

  /// Builds a folder and returns its objects in output order.
  /// - Parameter isRestricted: Whether files must be inside their kustomization's folder.
  static func build(
    _ folder: String, isRestricted: Bool = true, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [KustomizedObject] {
    do throws(Halt) {
      if let text = Sites.kustomization(folder) {
        try connect(to: folder, &kubectl)
        return try Self.objects(of: text, at: folder, &kubectl.system).sorted(
          by: KustomizedObject.precedes)

      }
      try refuse(remote: folder, at: folder, &kubectl)
      let kustomization = try Kustomization(folder, from: [], isRestricted, &kubectl)
      var objects: [KustomizedObject] = []
      try kustomization.accumulate(&objects, &kubectl)
      for index in objects.indices where objects[index].wantsHash {
        // Unlike kubectl, kustomize leaves the object's name out of the hash.
        objects[index].tree = ContentHash.named(objects[index].tree, countsName: false)
      }
      KustomizeReferences.follow(&objects)
      let keepsOrder = kustomization.file["sortOptions"]?["order"]?.string == "fifo"
      return keepsOrder ? objects : objects.sorted(by: KustomizedObject.precedes)
    } catch {
      guard case .exit(let status, let message) = error else { throw error }
      throw .exit(status, kubectl.kustomizePrefix + message)
    }
  }

  private init(
    _ folder: String, from roots: [String], _ isRestricted: Bool, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    self.folder = folder.hasSuffix("/") ? String(folder.dropLast()) : folder
    loader = KustomizeLoader(folder: self.folder, isRestricted: isRestricted)
    let root = kubectl.system.absolute(self.folder)
    self.roots = roots + [root]
    switch try kubectl.system.find(self.folder) {
    case .folder: break
    default: throw .failure(Self.noFolder(roots.isEmpty ? folder : root, root))
    }
    if let visited = roots.first(where: { ($0 + "/").hasPrefix(root + "/") }) {
      throw .failure(
        "cycle detected: candidate root '\(root)' contains visited root '\(visited)'")
    }
    var text: String?
    var path: String = ""
    for name in Self.names where text == nil {
      path = self.folder + "/" + name
      if let found = try kubectl.system.find(path).text { text = found }
    }
    guard let text else {
      kubectl.system.explain(.missingFile(Self.names[0], in: root, namedBy: .flag("--kustomize")))
      throw .failure(
        (roots.isEmpty ? "" : "couldn't make target for path '\(root)': ")
          + "unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '\(root)'"
      )
    }
    source = (path, text)
    let written: Value
    do throws(ManifestError) {
      written = try kubectl.system.manifest(yamlFile: text).documents.first?.value ?? .emptyObject
    } catch {
      kubectl.system.explain(YAMLMistake.reason(in: text, named: path))
      throw .failure("invalid Kustomization: \(error.message)")
    }
    file = try KustomizationSchema.decoded(written, &kubectl.system)
    try check(root, &kubectl)
  }

  private func check(_ root: String, _ kubectl: inout KubectlSession) throws(Halt) {
    if (file.object?.names ?? []).allSatisfy(["apiVersion", "kind"].contains) {
      throw .failure("kustomization.yaml is empty")
    }
    let kind = file["kind"]?.string ?? "Kustomization"
    let version = "kustomize.config.k8s.io/" + (isComponent ? "v1alpha1" : "v1beta1")
    var problems: [String] = []
    if !isComponent, kind != "Kustomization" {
      problems.append("kind should be Kustomization or Component")
    }
    if file.has("apiVersion"), file.text("apiVersion") != version {
      problems.append("apiVersion for \(kind) should be \(version)")
    }
    if !problems.isEmpty {
      throw .failure(
        (["Failed to read kustomization file under \(root):"] + problems).joined(separator: "\n"))
    }
    if let order = file["sortOptions"]?["order"]?.string, !["fifo", "legacy"].contains(order) {
      throw .failure("the field 'sortOptions.order' must be one of [fifo, legacy]")
    }
    for (old, new) in [
      ("bases", "resources"), ("commonLabels", "labels"), ("imageTags", "images"),
      ("patchesJson6902", "patches"), ("patchesStrategicMerge", "patches"),
    ]
    where file[old] != nil {
      kubectl.warn(
        "# Warning: '\(old)' is deprecated. Please use '\(new)' instead. Run 'kustomize edit fix' to update your Kustomization automatically."
      )
    }
  }

  /// Fails if kubectl cannot reach the host of a remote location.
  private static func connect(to location: String, _ kubectl: inout KubectlSession) throws(Halt) {
    guard let error = try kubectl.system.goDialError(for: location) else { return }
    throw .failure("Get \(goQuoted(location)): \(error)")
  }

  /// Fails with a note if a location is on the internet and not a local path.
  private static func refuse(
    remote location: String, at path: String, _ kubectl: inout KubectlSession
  )
    throws(Halt)
  {
    guard location.contains("/"), let limitation = URLLimitations.limitation(for: location),
      case .missing = try kubectl.system.find(path)
    else { return }
    kubectl.system.report(limitation)
    throw .failure("unable to read URL \(goQuoted(location))")
  }

  private static func noFolder(_ path: String, _ absolute: String) -> String {
    "must build at directory: not a valid directory: evalsymlink failure on '\(path)' : lstat \(absolute): no such file or directory"
  }

  private var isComponent: Bool { file["kind"]?.string == "Component" }

  /// Adds this folder's resources, generated objects and components, and then transforms all of
  /// `objects`. A component receives its parent's objects, so it transforms those too.
  private func accumulate(
    _ objects: inout [KustomizedObject], _ kubectl: inout KubectlSession
  ) throws(Halt) {
    for entry in (file["resources"]?.array ?? []) + (file["bases"]?.array ?? []) {
      try add(entry.string ?? "", to: &objects, &kubectl)
    }
    // Records this file's sections as the origin of any changes since the last call, for `why`.
    func attribute(to sections: String...) {
      for index in objects.indices {
        objects[index].attribute(to: source.path, source.text, as: .sections(sections))
      }
    }
    let generator = KustomizeGenerator(loader: loader, options: file["generatorOptions"])
    for (field, kind) in [("configMapGenerator", "ConfigMap"), ("secretGenerator", "Secret")] {
      for entry in file.items(field) { try generator.add(kind, entry, to: &objects, &kubectl) }
      attribute(to: field)
    }
    for entry in file["components"]?.array ?? [] {
      try add(component: entry.string ?? "", to: &objects, &kubectl)
    }
    // In the order of kustomize's configureBuiltinTransformers.
    let patches = KustomizePatches(loader: loader, file: file, source: source)
    try patches.apply(to: &objects, &kubectl)
    KustomizeTransformers(file: file).setMetadata(of: &objects)
    attribute(
      to: "namespace", "namePrefix", "nameSuffix", "labels", "commonLabels", "commonAnnotations")
    for entry in file.items("patchesJson6902") { try patches.apply(entry, to: &objects, &kubectl) }
    try KustomizeTransformers(file: file).setReplicasAndImages(of: &objects)
    attribute(to: "replicas", "images")
  }

  /// Parses the objects in a resource file or remote manifest.
  private static func objects(
    of text: String, at location: String, path: String? = nil, _ system: inout System
  ) throws(Halt) -> [KustomizedObject] {
    do throws(ManifestError) {
      return try system.manifest(yamlFile: text).documents.map { document in
        var object = KustomizedObject(document.kustomizeValue)
        object.attribute(to: path ?? location, text, as: .definition)
        return object
      }
    } catch { throw .failure("MalformedYAMLError: \(error.message) in File: \(location)") }
  }

  private func add(
    _ entry: String, to objects: inout [KustomizedObject], _ kubectl: inout KubectlSession
  ) throws(Halt) {
    // A URL is served from the world's own pages or a built-in site, instead of the internet.
    if let text = kubectl.system.ownPages[entry] ?? Sites.resource(entry) {
      kubectl.system.report(PathLimitations.example(at: entry))
      try Self.connect(to: entry, &kubectl)
      objects += try Self.objects(of: text, at: entry, &kubectl.system)
      return
    }
    let path = folder + "/" + entry
    let absolutePath = kubectl.system.absolute(path)
    try Self.refuse(remote: entry, at: path, &kubectl)
    let errorPrefix =
      "accumulating resources: accumulation err='accumulating resources from '\(entry)': "
    switch try kubectl.system.find(path) {
    case .bytes(let bytes):
      let text: String = bytes.text
      // kustomize also tries a failed file as a folder, and appends that error.
      let noFolder = "': must build at directory: '\(absolutePath)': file is not directory"
      if let problem = loader.restriction(on: absolutePath, kubectl.system) {
        kubectl.system.explain(
          Reason(
            .command, .denied(.directive("resources", file: source.path)),
            Text(
              "\(source.path) lists the file \(entry), but kustomize reads no file outside a kustomization's folder",
              "\(source.path) 列出了文件 \(entry)，但 kustomize 不读取 kustomization 目录之外的文件"),
            fix: Text(
              "List the file's folder instead, and give that a kustomization.yaml",
              "改为列出该文件所在的目录，并在其中添加 kustomization.yaml")))
        throw .failure(errorPrefix + problem + noFolder)
      }
      let found: [KustomizedObject]
      do throws(Halt) {
        found = try Self.objects(of: text, at: entry, path: path, &kubectl.system)
      } catch {
        kubectl.system.explain(YAMLMistake.reason(in: text, named: path))
        guard case .exit(let status, let message) = error else { throw error }
        throw .exit(
          status, "accumulating resources: accumulating resources from '\(entry)': " + message)
      }
      if let id = Self.duplicate(in: found, of: objects) {
        throw .failure(
          "accumulating resources: accumulation err='merging resources from '\(entry)': may not add resource with an already registered id: \(id)\(noFolder)"
        )
      }
      objects += found
    case .folder:
      let noFile = errorPrefix + "'\(absolutePath)' must resolve to a file': "
      let base = try Self.wrappingErrors(prefix: noFile) { () throws(Halt) in
        try Kustomization(path, from: roots, loader.isRestricted, &kubectl)
      }
      if base.isComponent {
        throw .failure(noFile + "expected kind != 'Component' for path '\(absolutePath)'")
      }
      var baseObjects: [KustomizedObject] = []
      try Self.wrappingErrors(prefix: noFile + "recursed accumulation of path '\(absolutePath)': ")
      {
        () throws(Halt) in try base.accumulate(&baseObjects, &kubectl)
      }
      if let id = Self.duplicate(in: baseObjects, of: objects) {
        throw .failure(
          noFile
            + "recursed merging from path '\(absolutePath)': may not add resource with an already registered id: \(id)"
        )
      }
      objects += baseObjects
    case .missing:
      let root: String = kubectl.system.absolute(folder)
      kubectl.system.explain(
        .missingFile(entry, in: root, namedBy: .directive("resources", file: source.path)).from(
          Origin(entry, from: .file(source.path, line: nil))))
      let problem =
        "evalsymlink failure on '\(absolutePath)' : lstat \(absolutePath): no such file or directory"
      throw .failure(
        errorPrefix + "\(problem)': must build at directory: not a valid directory: \(problem)")
    }
  }

  private static func duplicate(in new: [KustomizedObject], of old: [KustomizedObject]) -> String? {
    var ids = Set(old.map(\.id))
    return new.map(\.id).first { !ids.insert($0).inserted }
  }

  private func add(
    component entry: String, to objects: inout [KustomizedObject], _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let path = folder + "/" + entry
    let part: Kustomization
    do throws(Halt) {
      part = try Kustomization(path, from: roots, loader.isRestricted, &kubectl)
    } catch {
      guard case .exit(let status, let message) = error else { throw error }
      throw .exit(status, "accumulating components: loader.New \(goQuoted(message))")
    }
    guard part.isComponent else {
      let kind = part.file["kind"]?.string ?? "Kustomization"
      let problem =
        "expected kind 'Component' for path '\(kubectl.system.absolute(path))' but got '\(kind)'"
      throw .failure("accumulating components: accumulateDirectory: \(goQuoted(problem))")
    }
    try Self.wrappingErrors(prefix: "accumulating components: accumulateDirectory: ") {
      () throws(Halt) in
      try part.accumulate(&objects, &kubectl)
    }
  }

  /// Runs `body`, and adds a prefix to its error message if it fails.
  private static func wrappingErrors<Result>(
    prefix: String, _ body: () throws(Halt) -> Result
  ) throws(Halt) -> Result {
    do throws(Halt) { return try body() } catch {
      guard case .exit(let status, let message) = error else { throw error }
      throw .exit(status, prefix + message)
    }
  }
}

extension KubectlSession {
  /// The prefix for a build error. `get` and `describe` print none.
  fileprivate var kustomizePrefix: String {
    ["get", "describe"].contains(verb.path[0]) ? "" : "error: "
  }
}
