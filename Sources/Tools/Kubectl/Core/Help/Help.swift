import Cluster
import Flags
import Messages
import Tree
import Typography

/// Formats `--help` pages as kubectl does, in 80 columns and in the learner's language.
struct Help {
  let language: Language
  var release: Release = .defaultRelease

  private static let width: Int = 80

  static func print(_ path: [String], _ system: inout System) {
    let release: Release = system.kubectlRelease()
    system.print(Help(language: system.context.language, release: release).text(of: path))
  }

  func text(of path: [String]) -> String {
    let verb: (any Verb)? = Kubectl.commands[path]
    let page = HelpPage(path: verb?.path ?? path)
    let subcommands: [String] = Kubectl.commands.words(after: page.path)
    var sections: [[String]] = [page.summary, page.details].filter { $0 != .none }.map {
      $0[language].wrapped(width: Self.width)
    }
    if !page.examples.isEmpty {
      let examples: [[String]] = page.examples.map {
        $0.comment[language].wrapped(width: Self.width, indent: "  # ") + ["  " + $0.line]
      }
      sections.append([Text("Examples:", "示例：")[language]] + examples.joined(separator: [""]))
    }
    if path.isEmpty {
      sections += Self.overview.map { [$0.title[language]] + rows($0.words, in: [], column: 18) }
    } else if !subcommands.isEmpty {
      let column: Int = (subcommands.map(\.count).max() ?? 0) + 5
      sections.append(
        [Text("Available Commands:", "可用命令：")[language]]
          + rows(subcommands, in: page.path, column: column))
    }
    if let verb, !page.flags(of: verb).isEmpty {
      sections.append([Text("Options:", "选项：")[language]] + options(of: verb))
    }
    let usage: String = page.usage ?? (verb == nil ? "[flags] [options]" : "[options]")
    sections.append(
      [Text("Usage:", "用法：")[language]]
        + "\(page.title) \(usage)".wrapped(width: Self.width, indent: "  ", continuation: "    "))
    let more = Text(
      "Use \"\(page.title) <command> --help\" for help on a command.",
      "使用 \"\(page.title) <命令> --help\" 查看某个命令的帮助。")
    let global = Text(
      "Use \"kubectl options\" for the global options that every command accepts.",
      "使用 \"kubectl options\" 查看所有命令都支持的全局选项。")
    sections.append((subcommands.isEmpty ? [] : [more[language]]) + [global[language]])
    return sections.joined(separator: [""]).joined(separator: "\n")
  }

  /// Each flag as `-c, --container='':` with its default value, and its description below.
  func options(of verb: any Verb) -> [String] {
    let page = HelpPage(path: verb.path)
    let flags: [FlagSpec] = NewerFlags.applied(to: page.flags(of: verb), of: verb.path, in: release)
      .filter { NewerFeatures.commands["--" + $0.name] == nil }.sorted { $0.name.precedes($1.name) }
    let entries: [[String]] = flags.map { flag in
      let value: String =
        switch flag.kind {
        case .string: "'\(flag.defaultValue)'"
        case .stringList, .stringArray: "[\(flag.defaultValue)]"
        case .bool, .int, .duration: flag.defaultValue
        }
      let command: String = verb is OptionsVerb ? "" : verb.path.joined(separator: " ") + " "
      let key: String = "\(command)--\(flag.name)"
      var text: String = page.description(of: flag)[language]
      if (KubectlLimitations.ignoredFlags[key] ?? KubectlLimitations.refusedFlags[key]) != nil {
        text += Text(" (Not simulated.)", "（未模拟）")[language]
      }
      return ["    \(flag.title)=\(value):"] + text.wrapped(width: Self.width - 8).map { "\t" + $0 }
    }
    return Array(entries.joined(separator: [""]))
  }

  /// Formats subcommands with their summaries, which start at `column` and have no final period.
  private func rows(_ words: [String], in path: [String], column: Int) -> [String] {
    words.flatMap { word in
      HelpPage(path: path + [word]).summary[language].dropLast().wrapped(
        width: Self.width, indent: "  \(word)".padded(to: column),
        continuation: "".padded(to: column))
    }
  }

  /// The command groups on the top-level help page.
  private static let overview: [(title: Text, words: [String])] = [
    (Text("Basic Commands (Beginner):", "基本命令（初级）："), ["create", "expose", "run", "set"]),
    (Text("Basic Commands (Intermediate):", "基本命令（中级）："), ["explain", "get", "edit", "delete"]),
    (Text("Deploy Commands:", "部署命令："), ["rollout", "scale", "autoscale"]),
    (
      Text("Cluster Management Commands:", "集群管理命令："),
      ["certificate", "cluster-info", "top", "cordon", "uncordon", "drain", "taint"]
    ),
    (
      Text("Troubleshooting and Debugging Commands:", "排查与调试命令："),
      [
        "describe", "logs", "attach", "exec", "port-forward", "proxy", "cp", "auth", "debug",
        "events",
      ]
    ),
    (
      Text("Advanced Commands:", "高级命令："),
      ["diff", "apply", "patch", "replace", "wait", "kustomize"]
    ),
    (Text("Settings Commands:", "设置命令："), ["label", "annotate", "completion"]),
    (Text("Subcommands provided by plugins:", "插件提供的子命令："), []),
    (
      Text("Other Commands:", "其他命令："),
      ["api-resources", "api-versions", "config", "plugin", "version"]
    ),
  ]
}
