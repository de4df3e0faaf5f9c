import Cluster
import Flags

/// `helm upgrade`.
struct UpgradeVerb: HelmVerb {
  let path: [String] = ["upgrade"]
  let usage: String = "[RELEASE] [CHART]"
  let arguments: ClosedRange<Int> = 2...2
  var flags: [FlagSpec] {
    ReleaseInput.flags
      + HelmFlags.switches(
        "cleanup-on-fail", "hide-secret", "reset-then-reuse-values", "reset-values", "reuse-values")
      + [
        HelmFlags.output, FlagSpec("history-max", nil, .int, default: "10"),
        FlagSpec("install", "i", .bool), FlagSpec("server-side", default: "auto"),
      ]
  }

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let format = try HelmOutput(flags)
    let options = try ReleaseOptions(flags, &system)
    let name: String = flags.positional[0]
    var isNew: Bool = false
    if flags.bool("install") {
      isNew = try options.settings.withCluster(&system) { cluster throws(Halt) in
        guard ReleaseName.isValid(name) else { throw Halt.helm("release name is invalid: " + name) }
        return try (cluster.history(of: name).last?.status ?? "uninstalled") == "uninstalled"
      }
      if isNew, format == .table {
        system.print("Release \"\(name)\" does not exist. Installing it now.")
      }
    }
    let source: ReleaseInput = try ReleaseInput.load(
      flags.positional[1], flags, input: input, &system)
    let release: HelmRelease =
      isNew
      ? try InstallVerb.install(source, as: name, reusesName: true, options, &system)
      : try upgrade(name, to: source, options, &system)
    if !isNew, format == .table {
      system.print("Release \"\(name)\" has been upgraded. Happy Helming!")
    }
    system.print(ReleaseReport(release, options).text(format))
    return 0
  }

  private func upgrade(
    _ name: String, to source: ReleaseInput, _ options: ReleaseOptions, _ system: inout System
  ) throws(Halt) -> HelmRelease {
    do throws(Halt) {
      if options.dryRun == .none, options.flags.bool("hide-secret") {
        throw Halt.helm("hiding Kubernetes secrets requires a dry-run mode")
      }
      return try options.settings.withCluster(&system) { cluster throws(Halt) in
        try cluster.upgrade(name, to: source, options)
      }
    } catch { throw error.wrapped("UPGRADE FAILED") }
  }
}
