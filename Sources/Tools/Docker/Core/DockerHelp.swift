import Resources

/// The texts of `--help`: docker's form, with short sentences of our own in the reader's language.
enum DockerHelp {
  private static let groups: [(name: String, about: Text)] = [
    ("container", Text("Manage containers", "管理容器")), ("image", Text("Manage images", "管理镜像")),
    ("network", Text("Manage networks", "管理网络")), ("volume", Text("Manage volumes", "管理卷")),
    ("system", Text("Manage Docker", "管理 Docker")),
    ("builder", Text("Manage builds", "管理构建")),
    ("buildx", Text("Docker Buildx", "用 BuildKit 扩展构建功能")),
    ("context", Text("Manage contexts", "管理 context")),
    ("compose", Text("Define and run multi-container applications", "定义并运行多容器应用")),
    ("swarm", Text("Manage Swarm", "管理 Swarm")),
    ("service", Text("Manage Swarm services", "管理 Swarm 服务")),
    ("stack", Text("Manage Swarm stacks", "管理 Swarm stack")),
    ("node", Text("Manage Swarm nodes", "管理 Swarm 节点")),
  ]

  /// The last words and summaries of the commands of a group.
  static func commands(below group: String) -> [(String, Text)] {
    var found: [(String, Text)] = []
    for verb in Docker.verbs {
      let paths = ([verb.path] + verb.aliases).filter { $0.count == 2 && $0[0] == group }
      if let name = paths.first?[1] { found.append((name, verb.summary)) }
    }
    return found.sorted { $0.0.precedes($1.0) }
  }

  static func overview(_ language: Language) -> String {
    let isEnglish = language == .english
    let own = Docker.verbs.filter { $0.path.count == 1 }.map { ($0.path[0], $0.summary[language]) }
      .sorted { $0.0.precedes($1.0) }
    return """
      Usage:  docker [OPTIONS] COMMAND

      \(isEnglish ? "A self-sufficient runtime for containers" : "自成一体的容器运行环境")

      \(isEnglish ? "Management Commands:" : "管理命令：")
      \(rows(groups.map { ($0.name, $0.about[language]) }))

      \(isEnglish ? "Commands:" : "命令：")
      \(rows(own))

      \(isEnglish
        ? "Run 'docker COMMAND --help' for more information on a command."
        : "运行 'docker 命令 --help' 查看某个命令的更多信息。")
      """
  }

  static func group(_ name: String, _ language: Language) -> String {
    let about = groups.first { $0.name == name }?.about[language] ?? ""
    let isEnglish = language == .english
    return """
      Usage:  docker \(name) COMMAND

      \(about)

      \(isEnglish ? "Commands:" : "命令：")
      \(rows(commands(below: name).map { ($0.0, $0.1[language]) }))

      \(isEnglish
        ? "Run 'docker \(name) COMMAND --help' for more information on a command."
        : "运行 'docker \(name) 命令 --help' 查看某个命令的更多信息。")
      """
  }

  static func text(of verb: any DockerVerb, _ language: Language) -> String {
    let isEnglish = language == .english
    var text = "Usage:  \(verb.title) \(verb.arguments)\n\n\(verb.summary[language])\n"
    let names = ([verb.path] + verb.aliases).map { "docker " + $0.joined(separator: " ") }
    if names.count > 1 {
      text +=
        "\n\(isEnglish ? "Aliases:" : "别名：")\n  \(names.sorted { $0.precedes($1) }.joined(separator: ", "))\n"
    }
    if !verb.flags.isEmpty {
      let flags = verb.flags.sorted { $0.name.precedes($1.name) }.map { flag in
        let short = flag.short.map { "-\($0), " } ?? "    "
        let type =
          switch flag.kind {
          case .bool: ""
          case .stringArray, .stringList: " list"
          default: " \(flag.kind)"
          }
        return ("\(short)--\(flag.name)\(type)", flag.help[language])
      }
      text += "\n\(isEnglish ? "Options:" : "选项：")\n\(rows(flags))\n"
    }
    return text
  }

  private static func rows(_ rows: [(String, String)]) -> String {
    let width = rows.map(\.0.count).max() ?? 0
    return rows.map { name, text in
      text.isEmpty
        ? "  \(name)" : "  \(name)\(String(repeating: " ", count: width - name.count + 3))\(text)"
    }.joined(separator: "\n")
  }
}
