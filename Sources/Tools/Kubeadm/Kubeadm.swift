import Cluster
import Resources
import Shell
import Tree

/// kubeadm, as far as a cluster that is there needs it: certificates, tokens, upgrades.
package struct Kubeadm: Command {
  package let name = "kubeadm"
  package let isInContainers = false
  private static let commands = [
    "certs check-expiration", "certs renew NAME|all",
    "join ADDRESS --token TOKEN --discovery-token-ca-cert-hash HASH", "reset",
    "token create [--print-join-command]", "token list", "upgrade plan", "upgrade apply VERSION",
    "upgrade node", "version",
  ]

  package init() {}

  package func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let rest = Array(arguments.dropFirst())
    if arguments.isEmpty || arguments[0] == "help" || arguments.contains("--help")
      || arguments.contains("-h")
    {
      system.print(Text("Usage:", "用法：")[system.context.language])
      for command in Self.commands { system.print("  kubeadm " + command) }
      return 0
    }
    switch arguments.first {
    case "version": return version(rest, &system)
    case "certs": return try KubeadmCertificates().run(rest, &system)
    case "token": return try KubeadmTokens().run(rest, &system)
    case "upgrade": return try KubeadmUpgrade(&system).run(rest, &system)
    case "join" where system.packages() != nil:
      var join = KubeadmJoin()
      return try join.run(rest, &system)
    case "reset" where system.packages() != nil: return try KubeadmReset().run(rest, &system)
    default: throw Self.unknown(arguments, &system)
    }
  }

  private func version(_ options: [String], _ system: inout System) -> Int32 {
    let release = system.release(of: "kubeadm") ?? .usual
    system.print(
      options.contains { $0.hasSuffix("short") }
        ? release.text
        : "kubeadm version: &version.Info{Major:\"1\", Minor:\"\(release.minor)\", GitVersion:\"\(release.text)\", Platform:\"linux/amd64\"}"
    )
    return 0
  }

  /// The end of kubeadm where a phase of its work cannot go on.
  static func failure(_ phase: String, _ text: String) -> Halt {
    .exit(
      1,
      "error execution phase \(phase): \(text)\nTo see the stack trace of this error execute with --v=5 or higher"
    )
  }

  static func unknown(_ arguments: [String], _ system: inout System) -> Halt {
    .exit(
      1,
      Text(
        "kubeadm: the model does not have '\(arguments.joined(separator: " "))'. It has version, certs check-expiration, certs renew, token create, token list, join, reset, upgrade plan, upgrade apply and upgrade node.",
        "kubeadm：模型没有“\(arguments.joined(separator: " "))”。它有 version、certs check-expiration、certs renew、token create、token list、join、reset、upgrade plan、upgrade apply 和 upgrade node。"
      )[system.context.language])
  }

  /// The lines with which most of kubeadm's commands begin.
  static func reads(_ phase: String) -> String {
    """
    [\(phase)] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...
    [\(phase)] Use 'kubeadm init phase upload-config --config your-config.yaml' to re-upload it.
    """
  }

  /// Rows in columns, three spaces apart.
  static func table(_ rows: [[String]]) -> String {
    let widths = (rows.first ?? []).indices.map { column in
      rows.map { $0[column].utf8.count }.max() ?? 0
    }
    return rows.map { row in
      zip(row, widths).map { $0.rightPadded(to: $1 + 3) }.joined().withoutBlanks
    }
    .joined(separator: "\n")
  }
}
