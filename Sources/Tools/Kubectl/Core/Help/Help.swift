import Cluster
import Flags
import Resources
import Tree

/// The texts of `--help`: short ones of our own, in the reader's language.
enum Help {
  static func print(_ path: [String], _ system: inout System) {
    let language = system.context.language
    if let verb = CommandTree.verb(path) {
      system.print(text(of: verb, language))
    } else {
      system.print(text(ofGroup: path, language))
    }
  }

  private static func text(of verb: any Verb, _ language: Language) -> String {
    let isEnglish = language == .english
    var lines = [verb.summary[language], ""]
    let below = commands(below: verb.path, language)
    if let examples = HelpExamples.text(of: verb.path, language) {
      lines += [isEnglish ? "Examples:" : "示例：", examples, ""]
    }
    if !below.isEmpty {
      lines.append(isEnglish ? "Available Commands:" : "可用命令：")
      lines += columns(below) + [""]
    }
    let flags = verb.flags.filter { $0.help != .none }.sorted { $0.name.precedes($1.name) }
    if !flags.isEmpty {
      lines.append(isEnglish ? "Options:" : "选项：")
      for flag in flags { lines += [Self.title(of: flag), "\t" + flag.help[language], ""] }
    }
    lines += [
      isEnglish ? "Usage:" : "用法：", "  \(verb.title) \(verb.arguments)", "",
      isEnglish
        ? "Use \"kubectl options\" for a list of global command-line options (applies to all commands)."
        : "使用 \"kubectl options\" 查看适用于所有命令的全局选项。",
    ]
    return lines.joined(separator: "\n")
  }

  /// `    -c, --container='':`, with the value that holds where the flag is not given.
  private static func title(of flag: FlagSpec) -> String {
    let value =
      switch flag.kind {
      case .string: "'\(flag.defaultValue)'"
      case .stringList, .stringArray: "[\(flag.defaultValue)]"
      case .bool, .int, .duration: flag.defaultValue
      }
    return "    \(flag.title)=\(value):"
  }

  private static func text(ofGroup path: [String], _ language: Language) -> String {
    if path.isEmpty { return overview(language) }
    let isEnglish = language == .english
    let rows = commands(below: path, language)
    let group = groups.first { $0.path == path }
    let title = (["kubectl"] + path).joined(separator: " ")
    var lines = [(group?.about ?? GroupSummary.text(of: path))[language], ""]
    lines.append(isEnglish ? "Available Commands:" : "可用命令：")
    lines += columns(rows)
    let arguments = group?.arguments ?? "[flags] [options]"
    lines += ["", isEnglish ? "Usage:" : "用法：", "  \(title) \(arguments)", ""]
    return (lines + ends(title, language)).joined(separator: "\n")
  }

  private static func ends(_ title: String, _ language: Language) -> [String] {
    language == .english
      ? [
        "Use \"\(title) <command> --help\" for more information about a given command.",
        "Use \"kubectl options\" for a list of global command-line options (applies to all commands).",
      ]
      : [
        "使用 \"\(title) <命令> --help\" 查看某个命令的更多信息。",
        "使用 \"kubectl options\" 查看适用于所有命令的全局选项。",
      ]
  }

  /// The commands right below some words, by name.
  private static func commands(
    below path: [String], _ language: Language
  ) -> [(String, String)] {
    var words: [String] = []
    for verb in Kubectl.verbs where verb.path.count > path.count && verb.path.starts(with: path) {
      let word = verb.path[path.count]
      if !words.contains(word) { words.append(word) }
    }
    return words.sortedByBytes().map { ($0, short(path + [$0], language)) }
  }

  /// A command's purpose, without the full stop that a sentence of its own has.
  private static func short(_ path: [String], _ language: Language) -> String {
    let verb = Kubectl.verbs.first { $0.path == path }
    let text = (verb?.summary ?? GroupSummary.text(of: path))[language]
    return text.hasSuffix(".") || text.hasSuffix("。") ? String(text.dropLast()) : text
  }

  /// All commands by what they are for, as `kubectl` alone shows them.
  private static func overview(_ language: Language) -> String {
    let isEnglish = language == .english
    var lines = [
      isEnglish
        ? "kubectl controls the Kubernetes cluster manager." : "kubectl 用于操作 Kubernetes 集群。",
      "",
      isEnglish
        ? " Find more information at: https://kubernetes.io/docs/reference/kubectl/"
        : " 更多信息：https://kubernetes.io/zh-cn/docs/reference/kubectl/", "",
    ]
    for (title, words) in GroupSummary.overview {
      lines.append(title[language])
      for word in words {
        let padding = String(repeating: " ", count: 16 - word.utf8.count)
        lines.append("  \(word)\(padding)\(short([word], language))")
      }
      lines.append("")
    }
    lines += [isEnglish ? "Usage:" : "用法：", "  kubectl [flags] [options]", ""]
    return (lines + ends("kubectl", language)).joined(separator: "\n")
  }

  /// Words that only lead to commands and say what these have in common.
  private struct Group {
    let path: [String]
    let about: Text
    let arguments: String
  }

  private static let groups = [
    Group(
      path: ["create", "secret"],
      about: Text(
        """
        Create a secret with specified type.

         A docker-registry type secret is for accessing a container registry.

         A generic type secret indicate an Opaque secret type.

         A tls type secret holds TLS certificate and its associated key.
        """,
        """
        创建指定类型的 Secret。

         docker-registry 类型用于访问镜像仓库。

         generic 类型即 Opaque。

         tls 类型保存 TLS 证书及其私钥。
        """),
      arguments: "(docker-registry | generic | tls) [options]")
  ]

  private static func columns(_ rows: [(String, String)]) -> [String] {
    let width = rows.map(\.0.count).max() ?? 0
    return rows.map { name, text in
      let padding = String(repeating: " ", count: width - name.count + 3)
      return text.isEmpty ? "  \(name)" : "  \(name)\(padding)\(text)"
    }
  }
}
