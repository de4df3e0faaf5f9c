import Cluster
import Files
import Flags
import Resources
import Tree

/// The parsed and validated arguments of `docker build`.
struct BuildOptions {
  /// The build context's folder; nil for `docker build -`, which reads standard input.
  let folder: String?
  /// The Dockerfile's path; nil for standard input.
  let file: String?
  let target: String
  let labels: StringMap
  let usesCache: Bool
  let uncachedStages: [String]
  let pulls: Bool
  let network: String
  let hosts: [String]
  private(set) var progress: BuildProgress.Style = .automatic
  private(set) var arguments = StringMap()
  /// The `--secret` contents by ID. A file from the real disk is deferred, so it is read only if a
  /// step uses it.
  private(set) var secrets: [String: FileNode.Content] = [:]
  /// `--build-context`: folders and `docker-image://` references by name.
  let contexts: StringMap
  private(set) var tags: [String]
  private(set) var pushes: Bool
  /// The folder that receives the built files instead of an image (`--output type=local`).
  private(set) var outputFolder: String?

  var fileName: String { file.map { FilePath.split($0).name } ?? "Dockerfile" }

  init(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) {
    var path = flags.positional[0]
    if path.hasSuffix("/"), path.count > 1 { path.removeLast() }
    folder = path == "-" ? nil : path
    file =
      switch flags.string("file") {
      case "-": nil
      case "": folder.map { $0 + "/Dockerfile" }
      case let dockerfilePath: dockerfilePath
      }
    target = flags.string("target")
    labels = StringMap(flags.list("label").map(RunFlags.splitAssignment))
    usesCache = !flags.bool("no-cache")
    uncachedStages = flags.list("no-cache-filter").map { $0.lowercased() }
    pulls = flags.bool("pull")
    network = flags.string("network").isEmpty ? "default" : flags.string("network")
    hosts = flags.list("add-host")
    contexts = StringMap(flags.list("build-context").map(RunFlags.splitAssignment))
    tags = flags.list("tag")
    pushes = flags.bool("push")
    for argument in flags.list("build-arg") {
      let (name, value) = RunFlags.splitAssignment(argument)
      arguments[name] = argument == name ? docker.system.session.environment[name] : value
    }
    for secret in flags.list("secret") { try read(secret: secret, &docker) }
    for output in flags.list("output") { try read(output: output, &docker) }
    try read(progress: flags.bool("quiet") ? "quiet" : flags.string("progress"), &docker)
    try validate(flags, &docker)
  }

  static func isRemote(_ source: String) -> Bool {
    ["http://", "https://", "git://", "ssh://", "git@"].contains(where: source.hasPrefix)
  }

  static func isNative(_ platform: String) -> Bool {
    ["", "local", "linux", "amd64", "linux/amd64", "linux/x86_64"].contains(platform)
  }

  func failure(_ error: DockerfileError, in source: String) -> Halt {
    .failure(
      Dockerfile.excerpt(error.lines, of: source, file: fileName)
        + "ERROR: failed to build: failed to solve: \(error.message)")
  }

  private static func fields(_ text: String) -> StringMap {
    StringMap(text.split(separator: ",").map { RunFlags.splitAssignment(String($0)) })
  }

  /// Reads a `--secret`. If it has no source, its ID names an environment variable or, failing
  /// that, a file.
  private mutating func read(secret text: String, _ docker: inout DockerClient) throws(Halt) {
    let fields = Self.fields(text)
    guard let id = fields["id"] else { throw .failure("ERROR: failed to build: secret missing ID") }
    let environment = docker.system.session.environment
    let source = fields["src"] ?? fields["source"]
    if fields["env"] != nil || fields["type"] == "env" || source == nil && environment[id] != nil {
      secrets[id] = .text(environment[fields["env"] ?? source ?? id] ?? "")
      return
    }
    let path = source ?? id
    let found: ContentLookup = try docker.system.traversing(path, for: .secret) {
      system throws(Halt) in
      try system.content(at: path)
    }
    guard case .file(let content) = found else {
      throw .failure(
        "ERROR: failed to build: failed to stat \(path): stat \(path): no such file or directory")
    }
    secrets[id] = content
  }

  private mutating func read(output text: String, _ docker: inout DockerClient) throws(Halt) {
    let fields = Self.fields(text.contains("=") ? text : "type=local,dest=" + text)
    switch (fields["type"], fields["dest"]) {
    case ("local", let folder?) where folder != "-": outputFolder = folder
    case ("docker", nil), ("image", nil), ("registry", nil):
      if let name = fields["name"] { tags.append(name) }
      pushes = pushes || fields["type"] == "registry" || fields["push"] == "true"
      if fields.contains(where: { !["type", "name", "push"].contains($0.key) }) {
        docker.report(flag: "output", value: text)
      }
    default:
      docker.report(flag: "output", value: text)
      throw .failure("ERROR: failed to build: output \(quoted(text)) is not supported")
    }
  }

  private mutating func read(progress text: String, _ docker: inout DockerClient) throws(Halt) {
    switch text == "auto" ? docker.system.session.environment["BUILDKIT_PROGRESS"] ?? text : text {
    case "auto", "tty": break
    case "plain": progress = .plain
    case "quiet": progress = .quiet
    case "rawjson": docker.report(flag: "progress", value: "rawjson")
    case let other: throw .failure("ERROR: invalid progress mode \(other)")
    }
  }

  private func validate(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) {
    for tag in tags {
      guard !ReferenceGrammar.isValid(tag) else { continue }
      let isValidInLowercase = ReferenceGrammar.isValid(tag.lowercased())
      let reason =
        isValidInLowercase ? "repository name must be lowercase" : "invalid reference format"
      throw .failure("ERROR: invalid tag \"\(tag)\": \(reason)")
    }
    try BuilderName.check(flags.string("builder"))
    let platforms = flags.list("platform")
    // Docker's default image store holds only one platform of an image.
    guard platforms.count <= 1 else {
      throw .failure(
        """
        ERROR: Multi-platform build is not supported for the docker driver.
        Switch to a different driver, or turn on the containerd image store, and try again.
        Learn more at https://docs.docker.com/go/build-multi-platform/
        """)
    }
    for platform in platforms where !Self.isNative(platform) {
      docker.report(flag: "platform", value: platform)
    }
    guard ["default", "host", "none"].contains(network) else {
      throw .failure(
        "ERROR: failed to build: network mode \(quoted(network)) not supported by buildkit - you can define a custom network for your builder using the network driver-opt in buildx create"
      )
    }
    if pushes, tags.isEmpty {
      throw .failure("ERROR: failed to build: tag is needed when pushing to registry")
    }
    for location in [folder ?? ""] + contexts.map(\.value)
    where Self.isRemote(location)
      || location.contains("://") && !location.hasPrefix("docker-image://")
    {
      docker.system.report(
        BuildLimitations.features[
          BuildLimitations.remoteContext, shownAs: "docker build \(location)"])
      throw .failure(
        "ERROR: failed to build: unable to prepare context: \(location): not supported")
    }
    if docker.system.session.environment["DOCKER_BUILDKIT"] == "0" {
      docker.system.report(BuildLimitations.features["DOCKER_BUILDKIT=0"])
    }
  }
}
