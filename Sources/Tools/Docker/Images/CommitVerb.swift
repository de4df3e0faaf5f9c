import Cluster
import Flags

/// `docker commit`: creates an image from a container's current file system.
struct CommitVerb: DockerVerb {
  let path = ["commit"]
  let aliases = [["container", "commit"]]
  let arguments = "[OPTIONS] CONTAINER [REPOSITORY[:TAG]]"
  let count = PositionalCount.atLeast(1)
  let flags = [FlagSpec("author", "a"), ChangeFlag.spec, FlagSpec("message", "m")]
  /// A simulated commit takes no time, so there is no need to pause the container.
  let ineffectiveFlags: [String] = ["pause"]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let container = try docker.container(flags.positional[0])
    var commit = DockerCommit()
    commit.tag = flags.positional.dropFirst().first ?? ""
    try ReferenceGrammar.check(commit.tag)
    commit.comment = flags.string("message")
    commit.author = flags.string("author")
    commit.configuration = try ChangeFlag.apply(flags.list("change"), to: container.configuration)
    if case .image(let image) = try docker.ask(.commit(container.id, commit)) {
      docker.system.print(image.id)
    }
    return 0
  }
}

/// The `--change` flag of `commit` and `import`, which applies Dockerfile instructions to the new
/// image's configuration.
enum ChangeFlag {
  static let spec = FlagSpec("change", "c", .stringArray)

  private static let allowed = [
    "CMD", "ENTRYPOINT", "ENV", "EXPOSE", "HEALTHCHECK", "LABEL", "ONBUILD", "STOPSIGNAL", "USER",
    "VOLUME", "WORKDIR",
  ]

  static func apply(
    _ changes: [String], to old: DockerImageConfiguration
  ) throws(Halt) -> DockerImageConfiguration {
    var state = StageState(old)
    do throws(DockerfileError) {
      let file = try Dockerfile(parsing: "FROM scratch\n" + changes.joined(separator: "\n"))
      for step in file.instructions.dropFirst() {
        guard allowed.contains(step.name) else {
          throw DockerfileError("\(step.name.lowercased()) is not a valid change command")
        }
        _ = try state.apply(step)
      }
    } catch {
      throw .failure("Error response from daemon: \(error.message)")
    }
    return state.configuration
  }
}
