import Cluster
import Flags
import Kubectl
import Tree

extension Helm {
  static let releaseVerbs: [any HelmVerb] =
    [
      InstallVerb(), UpgradeVerb(), TemplateVerb(), RollbackVerb(), UninstallVerb(), TestVerb(),
      ReleaseListVerb(), StatusVerb(), HistoryVerb(), HelmVersionVerb(), EnvVerb(),
    ] + ReleaseGetVerb.Part.allCases.map(ReleaseGetVerb.init)
}

/// A command that requires a reachable cluster.
protocol ClusterVerb: HelmVerb {
  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
}

extension ClusterVerb {
  var usage: String { "RELEASE_NAME" }
  var arguments: ClosedRange<Int> { 1...1 }

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let format = try HelmOutput(flags)
    let options = try ReleaseOptions(flags, &system)
    try options.settings.withCluster(&system) { cluster throws(Halt) in
      try run(options, format, &cluster)
    }
    return 0
  }
}

/// `helm rollback`.
struct RollbackVerb: ClusterVerb {
  let path: [String] = ["rollback"]
  let usage: String = "<RELEASE> [REVISION]"
  let arguments: ClosedRange<Int> = 1...Int.max
  var flags: [FlagSpec] {
    ReleaseOptions.applyFlags + [
      FlagSpec("cleanup-on-fail", nil, .bool), FlagSpec("history-max", nil, .int, default: "10"),
      FlagSpec("server-side", default: "auto"),
    ]
  }

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let argument: String = options.flags.positional.dropFirst().first ?? "0"
    guard let revision = Int(argument) else {
      throw .helm(
        "could not convert revision to a number: strconv.Atoi: parsing \(goQuoted(argument)): invalid syntax"
      )
    }
    try cluster.rollBack(options.flags.positional[0], to: revision, options)
    cluster.session.print("Rollback was a success! Happy Helming!")
  }
}

/// `helm uninstall`.
struct UninstallVerb: ClusterVerb {
  let path: [String] = ["uninstall"]
  let aliases: [String] = ["del", "delete", "un"]
  let usage: String = "RELEASE_NAME [...]"
  let arguments: ClosedRange<Int> = 1...Int.max
  var flags: [FlagSpec] {
    ReleaseOptions.waitFlags + HelmFlags.switches("dry-run", "ignore-not-found", "keep-history")
      + [FlagSpec("cascade", default: "background"), FlagSpec("description")]
  }

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let cascade: String = options.flags.string("cascade")
    guard ["background", "foreground", "orphan"].contains(cascade) else {
      throw .helm(
        "invalid cascade value (\(cascade)). Must be \"background\", \"foreground\", or \"orphan\"")
    }
    for name in options.flags.positional {
      let kept: [Target] = try cluster.uninstall(name, options)
      if !kept.isEmpty {
        cluster.session.print(
          "These resources were kept due to the resource policy:\n"
            + kept.map { "[\($0.resource.kind)] \($0.name)\n" }.joined())
      }
      cluster.session.print("release \"\(name)\" uninstalled")
    }
  }
}

/// `helm test`.
struct TestVerb: ClusterVerb {
  let path: [String] = ["test"]
  let usage: String = "[RELEASE]"
  let flags: [FlagSpec] = [
    FlagSpec("filter", nil, .stringList), FlagSpec("logs", nil, .bool),
    FlagSpec("timeout", nil, .duration, default: "5m0s"),
  ]

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    var release: HelmRelease = try cluster.release(options.flags.positional[0])
    let filters: [String] = options.flags.list("filter")
    var failure: String?
    do throws(Halt) {
      try cluster.runHooks("test", of: &release, options) { hook in
        !filters.contains("!name=" + hook.name)
          && (filters.contains("name=" + hook.name) || !filters.contains { $0.hasPrefix("name=") })
      }
    } catch { failure = try error.recovered() }
    try cluster.update(release)
    cluster.session.print(ReleaseReport(release: release, showsNotes: false).text(.table))
    if let failure { throw .helm(failure) }
  }
}
