import Cluster
import Flags
import Getopt
import Messages
import Tree

/// The commands of kubeadm 1.32 that are simulated, with all of their real flags.
enum KubeadmGrammar {
  /// Flags that change what a command does. If one is not simulated, the command stops rather than
  /// run without it.
  fileprivate static let essential: [String] = [
    "config", "discovery-file", "dry-run", "skip-phases",
  ]

  /// The flags that `init --config` also allows, in addition to `--skip-*` (`isAllowedFlag`).
  private static let allowedWithConfig: [String] = [
    "config", "dry-run", "ignore-preflight-errors", "kubeconfig", "node-name", "rootfs",
    "upload-certs", "v",
  ]

  private static let commands = CommandTree(FlagTables.clients, of: "kubeadm")

  /// The simulated flags of the subcommand that `words` start with.
  static func flags(of words: [String]) -> [FlagSpec] {
    commands.match(words).command?.simulatedSpecs ?? []
  }

  /// Parses a command line, and reports what is not simulated. The result has only the simulated
  /// flags.
  static func parse(_ arguments: [String], _ system: inout System) throws(Halt) -> ParsedFlags {
    let line = commands.find(arguments) { $0?.specs ?? [] }
    let words: [String] = line.path + line.arguments.drop { $0 != line.firstArgument }
    if let limitation = KubeadmLimitations.commands.command(["kubeadm"] + words, depth: 4) {
      system.report(limitation)
      throw .exit(1, "")
    }
    let found = commands.match(words)
    guard let table = found.command else {
      throw Kubeadm.unknown(Array(words.prefix(found.path.isEmpty ? 1 : 2)))
    }
    let simulated = table.simulatedSpecs
    var flags: ParsedFlags
    do throws(FlagError) {
      flags = try FlagParser.parse(arguments, table.specs + FlagTables.clients["kubeadm"].specs)
    } catch {
      throw .exit(1, error.message + Kubeadm.stackTraceAdvice)
    }
    let mixed: [String] = flags.order.filter {
      !allowedWithConfig.contains($0) && !$0.hasPrefix("skip-")
    }
    if found.path == ["init"], flags.isSet("config"), !mixed.isEmpty {
      throw Kubeadm.error(
        "can not mix '--config' with arguments [\(mixed.sortedByBytes().joined(separator: " "))]")
    }
    for name in flags.order where !simulated.contains(where: { $0.name == name }) {
      let shown = "\(table.command) --\(name)"
      let isEssential = Self.essential.contains(name)
      system.report(
        KubeadmLimitations.flags[isEssential ? "--" + name : "other flags", shownAs: shown])
      if isEssential { throw .exit(1, "") }
      flags.given[name] = nil
      flags.order.removeAll { $0 == name }
    }
    return flags
  }
}

extension ParsedFlags {
  /// The positional arguments, followed by each flag as `--name[=value]`.
  var normalized: [String] {
    positional
      + order.flatMap { name -> [String] in
        guard specs.first(where: { $0.name == name })?.kind == .bool else {
          return list(name).map { "--\(name)=\($0)" }
        }
        return bool(name) ? ["--" + name] : []
      }
  }
}

/// The commands and flags of kubeadm, minikube and gcloud that are not simulated.
package enum KubeadmLimitations {
  package static let tables: [LimitationTable] =
    [commands, flags] + ClusterClientLimitations.tables

  /// Reports that the world cannot run a control plane on this machine, and returns the error that
  /// ends the command.
  static func otherMachine(_ command: String, _ system: inout System) -> Halt {
    system.report(
      commands[command + " on another machine", shownAs: "\(command) on \(system.hostName)"])
    return .exit(1, "")
  }

  private static let available = Text(
    "Run kubeadm --help for the commands that work here.", "运行 kubeadm --help 查看这里可用的命令。")

  static let commands = LimitationTable(
    "kubeadm commands", in: .clusters,
    adding: FlagTables.clients["commands of kubeadm"].rows(instead: available) { "kubeadm " + $0 })

  static let flags = LimitationTable(
    "kubeadm flags",
    FlagTables.clients["kubeadm *"].rows(
      instead: Text(
        "Nothing was done; run the command without it, and use undo to go back.",
        "本次未执行任何操作；请去掉该选项后重试，之后可用 undo 撤销。")
    ) { KubeadmGrammar.essential.contains(String($0.dropFirst(2))) ? $0 : nil } + [
      .init(
        ["other addresses"],
        real: Text(
          "The real kubeadm uses the address or range that you give, and without --pod-network-cidr it assigns no pod ranges to nodes.",
          "真实的 kubeadm 会使用你指定的地址或网段；未指定 --pod-network-cidr 时不会为节点分配 Pod 网段。"),
        instead: Text(
          "The world's own addresses stay in effect: by default, 10.244.0.0/16 for pods and 10.96.0.0/12 for Services.",
          "这里仍使用环境自带的地址：默认 Pod 网段为 10.244.0.0/16，Service 网段为 10.96.0.0/12。")),
      .init(
        other: "other flags",
        instead: Text("Here the command runs as if you had omitted it.", "这里会按未指定该选项的方式执行。")),
    ],
    describe: { FlagTables.clients.description(of: "kubeadm " + $0) })
}
