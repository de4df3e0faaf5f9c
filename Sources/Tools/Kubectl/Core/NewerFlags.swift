import Cluster
import Flags
import Messages

/// The flags that kubectl has gained or changed since 1.32.
enum NewerFlags {
  /// A row with no commands is a global flag. A row with no help text either keeps the flag's
  /// existing description or is not simulated.
  private static let rows: [(change: ReleaseChange, commands: [String], flag: FlagSpec)] = [
    (
      .autoscaleTargets, ["autoscale"],
      FlagSpec(
        "cpu",
        help: Text(
          "Target average CPU usage: a percentage of the request, such as 70%, or a quantity, such as 500m. Replaces the deprecated --cpu-percent.",
          "目标平均 CPU 用量：可以是请求量的百分比（如 70%），也可以是具体数量（如 500m）。它取代了已弃用的 --cpu-percent。"))
    ),
    (
      .autoscaleTargets, ["autoscale"],
      FlagSpec(
        "memory",
        help: Text(
          "Target average memory usage: a percentage of the request, such as 60%, or a quantity, such as 200Mi.",
          "目标平均内存用量：可以是请求量的百分比（如 60%），也可以是具体数量（如 200Mi）。"))
    ),
    (.generalDebugProfile, ["debug"], FlagSpec("profile", default: "general")),
    (.explainShortFlag, ["explain"], FlagSpec("recursive", "R", .bool)),
    (.showSwap, ["top node", "top pod"], FlagSpec("show-swap", nil, .bool)),
    (.showSecrets, ["diff"], FlagSpec("show-secrets", nil, .bool)),
    (.detachKeys, ["attach", "run"], FlagSpec("detach-keys")),
    (.kubercFlag, [], FlagSpec("kuberc")),
  ]

  /// Returns a command's flags with the additions and changes of a release applied.
  static func applied(to flags: [FlagSpec], of path: [String], in release: Release) -> [FlagSpec] {
    let command: String = path.joined(separator: " ")
    let newer: [FlagSpec] = rows.filter {
      release.has($0.change) && ($0.commands.isEmpty || $0.commands.contains(command))
    }.map(\.flag)
    return flags.filter { flag in !newer.contains { $0.name == flag.name } } + newer
  }
}

extension System {
  /// Returns the release of this machine's kubectl: a node's installed package, or else the world's
  /// default.
  mutating func kubectlRelease() -> Release {
    if let installed = release(of: "kubectl") { return installed }
    return worldRelease == .defaultRelease ? Release("v1.32.4") ?? .defaultRelease : worldRelease
  }
}
