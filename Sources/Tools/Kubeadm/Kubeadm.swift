import ClientHelp
import Cluster
import Flags
import Messages
import Shell
import Tree

/// kubeadm: installs, joins, upgrades and resets nodes, and manages certificates and tokens.
package struct Kubeadm: Command, DocumentedClient {
  package let name = "kubeadm"
  package let isInContainers = false

  package init() {}

  /// The completions for subcommands that the help pages show only as a placeholder.
  package func words(after path: [String]) -> [String] {
    switch path {
    case ["certs", "renew"]: ["all"] + KubeadmCertificates.purposes.map(\.key)
    case ["init", "phase", "control-plane"]:
      ["all"] + KubeadmUpgrade.components.map { String($0.dropFirst("kube-".count)) }
    default: []
    }
  }

  package func helpPage(_ path: [String]) -> HelpPage {
    HelpPage([name] + path, flags: KubeadmGrammar.flags(of: path))
  }

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    if arguments.isEmpty || arguments[0] == "help" || arguments.contains("--help")
      || arguments.contains("-h")
    {
      let words: [String] = arguments.filter { $0 != "help" && !$0.hasPrefix("-") }
      system.print(helpPage(words).text(system.context.language))
      return 0
    }
    let flags: ParsedFlags = try KubeadmGrammar.parse(arguments, &system)
    let arguments: [String] = flags.normalized
    let rest = Array(arguments.dropFirst())
    switch arguments.first {
    case "version": return version(rest, &system)
    case "certs": return try KubeadmCertificates().run(rest, &system)
    case "token": return try KubeadmTokens().run(rest, &system)
    case "upgrade": return try KubeadmUpgrade(&system).run(rest, &system)
    case "config": return try config(flags, &system)
    case "init" where system.packages() != nil: return try KubeadmInit(flags, &system).run(&system)
    case "join" where system.packages() != nil:
      var join = KubeadmJoin()
      return try join.run(rest, &system)
    case "reset" where system.packages() != nil: return try KubeadmReset().run(rest, &system)
    default:
      throw .exit(
        1,
        Text("kubeadm: run this on a node, after ssh NODE", "kubeadm：请先用 ssh 登录节点，再运行该命令")[
          system.context.language])
    }
  }

  private func config(_ flags: ParsedFlags, _ system: inout System) throws(Halt) -> Int32 {
    switch flags.positional.dropFirst().first {
    case "print":
      let release: Release = system.release(of: "kubeadm") ?? system.worldRelease
      system.print(KubeadmConfiguration.defaults(of: release), terminator: "")
    case "validate":
      guard flags.isSet("config") else { throw Self.error("the --config flag is mandatory") }
      _ = try KubeadmTokens.token(
        KubeadmConfiguration(flags, isStrict: true, &system).token, &system)
      system.print("ok")
    default: return try KubeadmInit(flags, &system).listImages(&system)
    }
    return 0
  }

  private func version(_ options: [String], _ system: inout System) -> Int32 {
    let release = system.release(of: "kubeadm") ?? system.worldRelease
    for option in options where !option.hasSuffix("short") {
      system.report(KubeadmLimitations.flags["other flags", shownAs: "kubeadm version " + option])
    }
    system.print(
      options.contains { $0.hasSuffix("short") }
        ? release.text
        : "kubeadm version: &version.Info{Major:\"1\", Minor:\"\(release.minor)\", GitVersion:\"\(release.text)\", Platform:\"linux/amd64\"}"
    )
    return 0
  }

  /// An error in a phase, such as `preflight`, in kubeadm's format.
  static func failure(_ phase: String, _ text: String) -> Halt {
    .exit(
      1,
      "error execution phase \(phase): \(text)" + stackTraceAdvice
    )
  }

  static func error(_ text: String) -> Halt { .exit(1, text + stackTraceAdvice) }

  static func invalid(_ field: String, _ value: String, _ problem: String) -> Halt {
    .exit(3, "\(field): Invalid value: \(goQuoted(value)): \(problem)" + stackTraceAdvice)
  }

  static let stackTraceAdvice: String =
    "\nTo see the stack trace of this error execute with --v=5 or higher"

  /// The error for a command whose last subcommand is unknown or missing.
  static func unknown(_ words: [String]) -> Halt {
    let parent = (["kubeadm"] + words.dropLast()).joined(separator: " ")
    let last = words.last ?? ""
    if [["certs"], ["config"], ["config", "print"], ["token"], ["upgrade"]].contains(words) {
      return missingSubcommand(last)
    }
    return .exit(1, "unknown command \(goQuoted(last)) for \(goQuoted(parent))" + stackTraceAdvice)
  }

  static func missingSubcommand(_ name: String) -> Halt {
    .exit(
      1,
      "missing subcommand; \(goQuoted(name)) is not meant to be run on its own" + stackTraceAdvice)
  }

  /// The "Reading configuration" lines that most kubeadm commands print first.
  static func readingConfigMessage(_ phase: String) -> String {
    """
    [\(phase)] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
    [\(phase)] Use 'kubeadm init phase upload-config --config your-config.yaml' to re-upload it.
    """
  }

  /// Formats rows as left-aligned columns that are `gap` spaces apart.
  static func table(_ rows: [[String]], gap: Int = 3) -> String {
    let widths = (rows.first ?? []).indices.map { column in
      rows.map { $0[column].utf8.count }.max() ?? 0
    }
    return rows.map { row in
      zip(row, widths).map { $0.rightPadded(to: $1 + gap) }.joined().withoutBlanks
    }
    .joined(separator: "\n")
  }
}
