import Cluster
import Files
import Hashing
import Resources
import Simulation
import Tree

// Runs one step, which either reuses a cached layer or adds a new one. A step that changes no files
// adds an empty layer, which appears only in the history. `position` is the stage as built so far.
// A layer's `origin`, `variables`, `line` and `context`, and the builder's `reason` and `reuse`,
// are recorded so that the `why` command can explain cache hits and misses.
extension Builder {
  mutating func run(
    _ step: DockerfileInstruction, _ position: inout BuildPosition, _ docker: inout DockerClient
  ) throws(Halt) {
    let began = docker.system.now()
    for (flag, _) in step.flags.map(RunFlags.splitAssignment) {
      docker.system.report(BuildLimitations.instructionFlags["\(step.name) \(flag)"])
    }
    if step.changesFiles { position.number += 1 }
    let title = position.title(Self.title(of: step, position.state))
    var layer = DockerLayer()
    layer.created = began.unixSeconds
    layer.author = step.name == "MAINTAINER" ? step.text : position.image.layers.last?.author ?? ""
    let parent = position.image.layers.last { !$0.isEmpty }?.digest ?? position.image.base
    layer.origin = [dockerfilePath, parent, step.name, step.rest]
    layer.variables = position.state.variables
    layer.line = step.lines.lowerBound
    reason = emptyVariable(in: step, position.state) ?? reason
    // First compute the cache key. COPY must read its files for that; RUN does not run yet.
    var command: RunStep?
    switch step.name {
    case "RUN":
      let prepared = try prepare(step, position, title, &docker)
      layer.createdBy = prepared.history
      layer.cacheKey = Self.digest(parent + prepared.inputs)
      command = prepared
    case "COPY", "ADD":
      (layer.files, layer.createdBy) = try copy(step, position, title, &docker)
      // Record the context folder if the step copies from it and it is not the Dockerfile's folder.
      if !step.flags.map(RunFlags.splitAssignment).contains(where: { $0.0.hasSuffix("from") }),
        let folder = options.folder.map({ docker.system.absolute($0) }),
        folder != docker.system.absolute(dockerfilePath + "/..")
      {
        layer.context = folder.fromHome
      }
      // A linked layer does not depend on the layers below it.
      layer.cacheKey = Self.digest((step.isOn("link") ? "" : parent) + layer.createdBy, layer.files)
      if cached(layer.cacheKey) == nil, let same = earlierCopy(like: layer) {
        layer.cacheKey = same.cacheKey
      }
    default:
      layer.createdBy = try checking(step) { () throws(DockerfileError) in
        step.name == "ARG"
          ? try position.state.declare(step, given: options.arguments, global: globals)
          : try position.state.apply(step)
      }
      if step.changesFiles {
        layer.files = try workingDirectory(step, position, docker.system)
        layer.cacheKey = Self.digest(parent + layer.createdBy, layer.files)
      } else {
        layer.cacheKey = Self.digest(position.image.id + layer.createdBy)
      }
    }
    try docker.system.spend(bytes: layer.createdBy.utf8.count)
    // On a cache hit, reuse the layer, but attribute it to this Dockerfile's line.
    if usesCache(in: position.stage), var cachedLayer = cached(layer.cacheKey) {
      if step.changesFiles {
        progress.cached(title, &docker)
        position.steps.append(
          BuildStep(Self.title(of: step, position.state), size: cachedLayer.size, isCached: true))
      }
      cachedLayer.author = layer.author
      cachedLayer.origin = layer.origin
      cachedLayer.line = layer.line
      cachedLayer.context = layer.context
      if step.name == "RUN", reuse == nil { reuse = reuse(of: step, position) }
      return position.add(cachedLayer)
    }
    guard step.changesFiles else { return position.add(layer) }
    // On a miss, keep the most severe explanation so far, and make the layer.
    let instruction: String = Self.title(of: step, position.state)
    let miss: Reason? = miss(of: layer, step, position)
    if let miss, reason.map({ $0.severity < miss.severity }) ?? true { reason = miss }
    var output = ""
    layer.digest = layer.cacheKey
    if let command {
      (layer.files, output) = try execute(command, position, title, since: began, &docker)
      layer.digest = Self.digest(layer.cacheKey, layer.files)
    }
    layer.size = DockerLayer.size(of: layer.files)
    progress.step(title, output: output, since: began, &docker)
    position.steps.append(BuildStep(instruction, size: layer.size, isCached: false, miss: miss))
    position.add(layer)
  }

  static func title(of step: DockerfileInstruction, _ state: StageState) -> String {
    var lexer = state.lexer(for: step)
    lexer.mode = .display
    var text = "\(step.name) \((try? lexer.expand(step.rest)) ?? step.rest)"
    if step.name == "RUN", step.words.count == 1, let script = step.heredocs.first?.raw.trimmed {
      let lines = script.scannedLines
      text += " (\(lines.first ?? "")\(lines.count > 1 ? "..." : ""))"
    }
    return (step.isTrigger ? "ONBUILD " : "") + text
  }

  /// Hashes `prefix` and the files' paths, owners, modes and contents. Timestamps are not included.
  static func digest(_ prefix: String, _ files: FileTree = FileTree()) -> String {
    var text = prefix
    for (path, entry) in files.all(below: "") {
      guard case .node(let node) = entry else {
        text += "\n\(path)"
        continue
      }
      // Transcripts contain image IDs, so a digest must not depend on the nominal sizes of
      // placeholder files.
      if node.nominalSize != nil { continue }
      let owner = node.user == 0 && node.group == 0 ? "" : "\(node.user):\(node.group):"
      text += "\n\(path) \(owner)\(node.mode) \(node.fingerprint ?? node.target ?? "")"
    }
    return "sha256:" + SHA256.hex(of: text)
  }

  /// Finds an earlier layer that copied the same files. A cache key can miss it, because a deferred
  /// file and an equal file written in the session have different fingerprints.
  private func earlierCopy(like layer: DockerLayer) -> DockerLayer? {
    earlierLayers.last {
      $0.origin == layer.origin && $0.createdBy == layer.createdBy
        && $0.files.hasSameFiles(as: layer.files)
    }
  }

  func usesCache(in stage: Int) -> Bool {
    options.usesCache && !options.uncachedStages.contains(stages[stage].name)
  }

  /// The newest cached layer with a cache key.
  func cached(_ key: String) -> DockerLayer? {
    for image in cache.reversed() {
      if let layer = image.layers.first(where: { $0.cacheKey == key }) { return layer }
    }
    return nil
  }

  /// The folders that WORKDIR creates. They belong to the stage's current user.
  private func workingDirectory(
    _ step: DockerfileInstruction, _ position: BuildPosition, _ system: System
  ) throws(Halt) -> FileTree {
    let view = system.fileView(of: position.image)
    var writer = LayerWriter(over: view)
    (writer.newFolder.user, writer.newFolder.group) = Self.owner(
      position.state.configuration.user, in: view)
    try checking(step) { () throws(DockerfileError) in
      try writer.makeFolders(position.state.workingDirectory)
    }
    return writer.files
  }

  /// Resolves `USER[:GROUP]` to IDs. As in BuildKit's `readUser`, an unknown name is not an error.
  static func owner(_ text: String, in view: FileView) -> (user: Int64, group: Int64) {
    func file(_ path: String) -> String { (try? view.find(path, Disks()))?.node.text ?? "" }
    let accounts = Accounts(passwd: file("/etc/passwd"), group: file("/etc/group"))
    let names = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    var owner: (user: Int64, group: Int64) = (0, 0)
    if let id = Int64(names[0]) {
      owner = (id, id)
    } else if let account = accounts.user(named: names[0]) {
      owner = (account.number, account.group)
    }
    if names.count > 1, let group = Int64(names[1]) ?? accounts.group(named: names[1])?.number {
      owner.group = group
    }
    return owner
  }

  /// Reports a note for a missing path if the real image might have it.
  func reportMissing(_ path: String, in image: DockerImage?, _ docker: inout DockerClient) {
    guard let image,
      BuildLimitations.mayReallyHave(image, path) || docker.system.isPlaceholder(image)
    else { return }
    docker.system.report(BuildLimitations.imageFiles[BuildLimitations.anyPath, shownAs: path])
  }

  /// Shows a step as failed because a source is missing, and returns the error that ends the build.
  mutating func missing(
    _ path: String, in image: DockerImage?, _ step: DockerfileInstruction, _ title: String,
    _ docker: inout DockerClient
  ) -> Halt {
    let absolutePath = FilePath.absolute(path, in: "/")
    reportMissing(absolutePath, in: image, &docker)
    docker.system.reasons = [self.reason(missing: path, in: image, step)]
    let digits = SHA256.hex(of: path)
    let reason =
      "failed to calculate checksum of ref \(digits.prefix(25))::\(digits.suffix(25)): \(quoted(absolutePath)): not found"
    progress.fail(title, "", reason, since: docker.system.now(), &docker)
    return failure("failed to compute cache key: \(reason)", at: step)
  }
}
