import Cluster
import Files
import Hashing
import Resources
import Simulation
import Tree

// Steps that change files: each makes a layer, or finds the one that an earlier build has made.
extension Builder {
  mutating func layer(
    _ step: Dockerfile.Instruction, on image: DockerImage, _ variables: BuildVariables,
    _ title: String, _ docker: inout DockerClient
  ) throws(Halt) -> DockerImage {
    let began = docker.system.now()
    var configuration = image.configuration
    var new = DockerLayer()
    new.created = began.unixSeconds
    switch step.name {
    case "WORKDIR":
      let folder = FilePath.absolute(
        variables.expand(step.text), in: configuration.folder.isEmpty ? "/" : configuration.folder)
      configuration.folder = folder
      new.createdBy = "WORKDIR \(folder)"
      new.files[folder] = .node(.folder)
    case "COPY", "ADD":
      new.files = try copied(step, image, variables, title, &docker)
      new.createdBy =
        "\(step.name) \(variables.expand(step.text).replacing("\n", with: " ")) # buildkit"
      new.size = DockerLayer.size(of: new.files)
    default:
      let shell = step.words.map { $0.joined(separator: " ") } ?? "/bin/sh -c " + step.text
      new.createdBy = "RUN \(shell.replacing("\n", with: " ")) # buildkit"
    }
    new.digest = "sha256:" + SHA256.hex(of: digestText(new, image, variables))
    if usesCache, let old = cached(new, after: image) {
      progress.cached(title, &docker)
      return DockerImage(layers: image.layers + [old], configuration, base: image.base)
    }
    if step.name == "RUN" {
      let (files, output, status) = try run(step, on: image, variables, &docker)
      guard status == 0 else {
        let line = step.words.map { $0.joined(separator: " ") } ?? "/bin/sh -c " + step.text
        let reason = "process \"\(line)\" did not complete successfully: exit code: \(status)"
        progress.fail(title, output, reason, since: began, &docker)
        throw .failure(
          dockerfile.excerpt(of: step, file: fileName)
            + "ERROR: failed to build: failed to solve: \(reason)")
      }
      new.files = files
      new.size = DockerLayer.size(of: files)
      progress.step(title, output: output, since: began, &docker)
    } else {
      progress.step(title, since: began, &docker)
    }
    return DockerImage(layers: image.layers + [new], configuration, base: image.base)
  }

  private func digestText(
    _ layer: DockerLayer, _ image: DockerImage, _ variables: BuildVariables
  ) -> String {
    var text = (image.layers.last { !$0.isEmpty }?.digest ?? image.base) + layer.createdBy
    text += variables.arguments.map { $0.name + "=" + $0.value }.joined(separator: "\n")
    for (path, entry) in layer.files.all(below: "") {
      if case .node(let node) = entry { text += "\n\(path) \(node.mode) \(node.text ?? "")" }
    }
    return text
  }

  /// The same step on the same layers, as another build has left it.
  func cached(_ new: DockerLayer, after image: DockerImage) -> DockerLayer? {
    let digests = image.layers.map(\.digest)
    for other in cache + stages.map(\.image) where other.layers.count > digests.count {
      let next = other.layers[digests.count]
      if next.digest == new.digest, next.createdBy == new.createdBy,
        other.layers.prefix(digests.count).map(\.digest) == digests
      {
        return next
      }
    }
    return nil
  }

  private mutating func copied(
    _ step: Dockerfile.Instruction, _ image: DockerImage, _ variables: BuildVariables,
    _ title: String, _ docker: inout DockerClient
  ) throws(Halt) -> FileTree {
    let first = String(variables.expand(step.text).prefix { $0 != "\n" })
    var words = step.words ?? BuildVariables.words(first)
    guard words.count >= 2, let target = words.popLast() else {
      throw failure(
        "dockerfile parse error on line \(step.line): \(step.name) requires at least two arguments, but only one was provided. Destination could not be determined"
      )
    }
    let folder = image.configuration.folder.isEmpty ? "/" : image.configuration.folder
    let whole = FilePath.absolute(target, in: folder)
    let owner = try owner(step, image, variables, docker)
    var found: [(path: String, node: FileNode)] = []
    for word in words {
      let files: [(path: String, node: FileNode)]
      if let from = step.flag("from") {
        files = BuildContext.select(
          try self.files(of: from, &docker), FilePath.absolute(word, in: "/").dropFirstSlash)
      } else if word.hasPrefix("<<") {
        // A here-document: the lines below, as a file that is named by the word that ends them.
        let body = String(variables.expand(step.text).drop { $0 != "\n" }.dropFirst())
        files = [(String(word.drop { $0 == "<" || $0 == "-" }), FileNode(.text(body + "\n")))]
      } else if word.hasPrefix("http://") || word.hasPrefix("https://") {
        throw failure("failed to load cache key: \(word): no such host")
      } else {
        files = context?.find(word) ?? []
      }
      if files.isEmpty, word != "." {
        let digits = SHA256.hex(of: word)
        let reason =
          "failed to calculate checksum of ref \(digits.prefix(25))::\(digits.suffix(25)): \"/\(word.drop { $0 == "." || $0 == "/" })\": not found"
        progress.fail(title, "", reason, since: docker.system.now(), &docker)
        throw .failure(
          dockerfile.excerpt(of: step, file: fileName)
            + "ERROR: failed to build: failed to solve: failed to compute cache key: \(reason)")
      }
      found += files
    }
    let isFolder =
      target.hasSuffix("/") || target == "." || found.count > 1
      || found.first?.path.isEmpty == true
    var tree = FileTree()
    // A non-empty folder needs no entry of its own: its contents create it.
    for (path, node) in found where !path.isEmpty || found.count == 1 {
      var node = node
      if let mode = step.flag("chmod").flatMap({ UInt16($0, radix: 8) }), !node.isFolder {
        node.mode = mode
      }
      if let owner { (node.user, node.group) = (owner.user, owner.group) }
      tree[isFolder && !path.isEmpty ? (whole == "/" ? "" : whole) + "/" + path : whole] =
        .node(node)
    }
    return tree
  }

  /// The owner of copied files (`--chown`), by the image's own names; nil for root.
  private func owner(
    _ step: Dockerfile.Instruction, _ image: DockerImage, _ variables: BuildVariables,
    _ docker: DockerClient
  ) throws(Halt) -> FileUser? {
    guard let text = step.flag("chown") else { return nil }
    let accounts = Accounts(
      passwd: docker.system.text(of: "/etc/passwd", in: image),
      group: docker.system.text(of: "/etc/group", in: image))
    let name = variables.expand(text)
    do throws(AccountProblem) {
      // Without a group, the GID equals the UID.
      let user = try accounts.find(name).user
      return name.contains(":") ? user : FileUser(user: user.user, group: user.user)
    } catch {
      throw failure(
        "failed to compute cache key: invalid user index: -1 (\(error.text))")
    }
  }

  /// The image with the files that a step only borrows (`RUN --mount=type=bind`).
  private func lending(_ step: Dockerfile.Instruction, on image: DockerImage) -> DockerImage {
    var layer = DockerLayer()
    let folder = image.configuration.folder.isEmpty ? "/" : image.configuration.folder
    for (source, target) in step.borrowed {
      let target = FilePath.absolute(target, in: folder)
      let found = context?.find(source) ?? []
      let isFile = found.first?.path.isEmpty == false
      for (path, node) in found where !path.isEmpty {
        layer.files[isFile ? target : target + "/" + path] = .node(node)
      }
    }
    if layer.files.isEmpty { return image }
    layer.digest = "sha256:" + SHA256.hex(of: image.id + step.title)
    return DockerImage(layers: image.layers + [layer], image.configuration, base: image.base)
  }

  /// All files of another stage, or of an image.
  private mutating func files(
    of name: String, _ docker: inout DockerClient
  ) throws(Halt) -> [(path: String, node: FileNode)] {
    var image = stages.first { $0.name == name }?.image
    image = image ?? known(name)
    if image == nil,
      case .success(.pulled(let fetched, _, _)) = try docker.try(.build(.fetch(name)))
    {
      image = fetched
      cache.append(fetched)
    }
    guard let image else { throw failure("\(name): not found") }
    return docker.system.files(of: image).map { ($0.path.dropFirstSlash, $0.node) }
  }

  /// Runs a line in a container of the image so far, and gives back what it has changed.
  private func run(
    _ step: Dockerfile.Instruction, on image: DockerImage, _ variables: BuildVariables,
    _ docker: inout DockerClient
  ) throws(Halt) -> (FileTree, String, Int32) {
    let image = lending(step, on: image)
    _ = try docker.ask(.commitImage(image, tags: []))
    var order = DockerOrder()
    order.image = image.id
    order.entrypoint = step.words ?? ["/bin/sh", "-c", step.text]
    order.environment = variables.arguments.map { $0.name + "=" + $0.value }
    guard case .text(let id) = try docker.ask(.create(order)) else { return (FileTree(), "", 1) }
    if case .failure(let refusal) = try docker.try(.start(id)) {
      _ = try docker.ask(.remove(id, force: true, volumes: true))
      return (FileTree(), refusal.message + "\n", 127)
    }
    var status: Int32 = 0
    if case .ended(let code) = try docker.ask(.wait(id)) { status = code }
    let container = try docker.container(id)
    let place = docker.system.place(of: container)
    let output = docker.system.log(at: place).map(\.text).joined()
    let files = docker.system.changedFiles(at: place)
    _ = try docker.ask(.remove(id, force: true, volumes: true))
    if !images.contains(where: { $0.id == image.id }) {
      _ = try docker.try(.removeImage(image.id, force: true))
    }
    return (files, output, status)
  }
}

extension String {
  var dropFirstSlash: String { hasPrefix("/") ? String(dropFirst()) : self }
}
