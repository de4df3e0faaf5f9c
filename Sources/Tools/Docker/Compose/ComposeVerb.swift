import Cluster
import Flags
import Getopt
import Resources

/// `docker compose`: the containers of one file, made and removed together.
struct ComposeVerb: DockerVerb {
  let path = ["compose"]
  let arguments = "[OPTIONS] COMMAND"
  let count = WordCount.any
  let stopsAtWord = true
  let summary = Text("Define and run multi-container applications", "定义并运行多容器应用")
  let flags: [FlagSpec] =
    [
      FlagSpec("file", "f", .stringArray, help: Text("The compose file.", "compose 文件。")),
      FlagSpec("project-name", "p", help: Text("The project's name.", "项目名。")),
      FlagSpec("profile", nil, .stringArray, help: Text("A profile to enable.", "要启用的 profile。")),
      FlagSpec(
        "env-file", nil, .stringArray,
        help: Text("A file to read instead of .env.", "代替 .env 读取的文件。")),
    ]
    + FlagTables.docker["compose"].specs

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    if flags.bool("version") { return ComposeCommand.printVersion(flags, &docker) }
    var words = flags.positional
    if words.first == "help" { words = words.count > 1 ? [words[1], "--help"] : [] }
    guard let name = words.first else {
      docker.system.print(DockerHelp.text(of: self, docker.system.context.language))
      docker.system.print(Self.list(docker.system.context.language))
      return 0
    }
    if let limitation = ComposeLimitations.commands[name] {
      docker.system.report(limitation)
      return 1
    }
    guard
      var command = ComposeCommand.all.first(where: {
        $0.name == (name == "convert" ? "config" : name)
      })
    else {
      throw .failure("unknown docker command: \"compose \(name)\"")
    }
    if flags.bool("compatibility") { docker.report(flag: "compatibility") }
    if flags.bool("verbose") { docker.report(flag: "verbose") }
    if ["json", "quiet"].contains(flags.string("progress")) {
      docker.report(flag: "progress", value: flags.string("progress"))
    }
    command.global = flags
    return try command.run(Array(words.dropFirst()), &docker)
  }

  private static func list(_ language: Language) -> String {
    let rows = ComposeCommand.all.map {
      "  \($0.name)\(String(repeating: " ", count: 12 - $0.name.count))\($0.summary[language])"
    }
    return (language == .english ? "Commands:\n" : "命令：\n") + rows.joined(separator: "\n")
  }
}
