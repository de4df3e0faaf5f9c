import Cluster
import Flags
import Resources
import Simulation

/// `docker build`: makes an image by the instructions of a Dockerfile.
struct BuildVerb: DockerVerb {
  let path = ["build"]
  let aliases = [["image", "build"], ["buildx", "build"], ["builder", "build"]]
  let arguments = "[OPTIONS] PATH | URL | -"
  let count = WordCount.exactly(1)
  let summary = Text("Build an image from a Dockerfile", "根据 Dockerfile 构建镜像")
  let flags = [
    FlagSpec("add-host", nil, .stringArray), FlagSpec("allow", nil, .stringArray),
    FlagSpec("annotation", nil, .stringArray), FlagSpec("attest", nil, .stringArray),
    FlagSpec("build-context", nil, .stringArray), FlagSpec("builder"),
    FlagSpec(
      "build-arg", nil, .stringArray, help: Text("A value for ARG, as NAME=VALUE.", "ARG 的值：名称=值。")),
    FlagSpec("cache-from", nil, .stringArray), FlagSpec("cache-to", nil, .stringArray),
    FlagSpec("provenance"), FlagSpec("sbom"), FlagSpec("secret", nil, .stringArray),
    FlagSpec("shm-size"), FlagSpec("ssh", nil, .stringArray), FlagSpec("ulimit", nil, .stringArray),
    FlagSpec("memory", "m"), FlagSpec("memory-swap"), FlagSpec("cgroup-parent"),
    FlagSpec("cpu-shares", "c"), FlagSpec("cpuset-cpus"),
    FlagSpec("rm", nil, .bool, default: "true"),
    FlagSpec("force-rm", nil, .bool), FlagSpec("compress", nil, .bool),
    FlagSpec("file", "f", help: Text("The Dockerfile.", "Dockerfile 的路径。")), FlagSpec("iidfile"),
    FlagSpec("label", nil, .stringArray), FlagSpec("load", nil, .bool), FlagSpec("network"),
    FlagSpec("no-cache", nil, .bool, help: Text("Do every step again.", "不使用缓存。")),
    FlagSpec("output", "o"), FlagSpec("platform"), FlagSpec("progress", nil, default: "auto"),
    FlagSpec("pull", nil, .bool), FlagSpec("push", nil, .bool), .quiet,
    FlagSpec("tag", "t", .stringArray, help: Text("The image's name.", "镜像名和标签。")),
    FlagSpec("target", nil, help: Text("The last stage to build.", "要构建的阶段。")),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    for tag in flags.list("tag") where !Reference.isValid(tag) {
      let isCapital = tag != tag.lowercased()
      let reason = isCapital ? "repository name must be lowercase" : "invalid reference format"
      throw .failure("ERROR: invalid tag \"\(tag)\": \(reason)")
    }
    // The engine's own image store holds one platform of an image.
    if flags.string("platform").contains(",") {
      throw .failure(
        """
        ERROR: Multi-platform build is not supported for the docker driver.
        Switch to a different driver, or turn on the containerd image store, and try again.
        Learn more at https://docs.docker.com/go/build-multi-platform/
        """)
    }
    var folder = flags.positional[0]
    if folder.hasSuffix("/"), folder.count > 1 { folder.removeLast() }
    let file = flags.isSet("file") ? flags.string("file") : folder + "/Dockerfile"
    let name = String(file.split(separator: "/").last ?? "Dockerfile")
    var text = docker.input
    if folder != "-", file != "-" {
      guard case .text(let found) = try docker.system.find(file) else {
        let isFolder = try !docker.system.entries(in: folder).isEmpty
        throw .failure(
          isFolder || folder == "."
            ? "ERROR: failed to build: failed to solve: failed to read dockerfile: open \(name): no such file or directory"
            : "ERROR: failed to build: unable to prepare context: path \"\(folder)\" not found")
      }
      text = found
    }
    let dockerfile: Dockerfile
    do throws(DockerfileError) { dockerfile = try Dockerfile(parsing: text) } catch {
      let place = error.line > 0 ? "dockerfile parse error on line \(error.line): " : ""
      throw .failure("ERROR: failed to build: failed to solve: \(place)\(error.message)")
    }
    var builder = Builder(
      dockerfile, fileName: name, folder: folder == "-" ? nil : folder,
      arguments: flags.list("build-arg").map(OrderFlags.pair), usesCache: !flags.bool("no-cache"),
      isQuiet: flags.bool("quiet"))
    let image = try builder.build(
      target: flags.string("target"), tags: flags.list("tag"),
      labels: StringMap(flags.list("label").map(OrderFlags.pair)), &docker)
    if flags.bool("quiet") { docker.system.print(image.id) }
    if flags.bool("push") {
      for tag in flags.list("tag") {
        guard docker.mayPush(ImageName(tag).repository) else {
          throw .failure(
            "ERROR: failed to build: failed to solve: failed to push \(tag): push access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed"
          )
        }
        _ = try docker.ask(.push(tag))
      }
    }
    return 0
  }
}
