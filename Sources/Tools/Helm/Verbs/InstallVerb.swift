import Charts
import Cluster
import Flags
import Tree

/// `helm install`.
struct InstallVerb: HelmVerb {
  /// Shared with `helm template`.
  static let commonFlags: [FlagSpec] =
    ReleaseInput.flags + [
      FlagSpec("generate-name", "g", .bool), FlagSpec("name-template"),
      FlagSpec("replace", nil, .bool), FlagSpec("server-side", nil, .bool, default: "true"),
    ]

  let path: [String] = ["install"]
  let usage: String = "[NAME] [CHART]"
  let arguments: ClosedRange<Int> = 1...Int.max
  var flags: [FlagSpec] {
    Self.commonFlags + [HelmFlags.output, FlagSpec("hide-secret", nil, .bool)]
  }

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let format = try HelmOutput(flags)
    let options = try ReleaseOptions(flags, &system)
    do throws(Halt) {
      let (name, chart) = try Self.nameAndChart(flags, &system)
      let source: ReleaseInput = try ReleaseInput.load(chart, flags, input: input, &system)
      let release: HelmRelease = try Self.install(
        source, as: name, reusesName: flags.bool("replace"), options, &system)
      system.print(ReleaseReport(release, options).text(format))
    } catch { throw error.wrapped("INSTALLATION FAILED") }
    return 0
  }

  /// Installs a release. A client-side dry run only renders it, and needs no cluster.
  static func install(
    _ source: ReleaseInput, as name: String, reusesName: Bool, _ options: ReleaseOptions,
    _ system: inout System
  ) throws(Halt) -> HelmRelease {
    if options.dryRun == .none, options.flags.bool("hide-secret") {
      throw .helm("hiding Kubernetes secrets requires a dry-run mode")
    }
    guard options.dryRun == .client else {
      return try options.settings.withCluster(
        &system, context: "cluster reachability check failed: "
      ) {
        cluster throws(Halt) in
        try cluster.install(source, as: name, reusesName: reusesName, options)
      }
    }
    try ReleaseName.check(name, &system)
    var context: RenderOptions = source.renderOptions(
      name, try options.settings.namespace(&system), &system)
    try ChartFolder.readUsedFiles(of: source.chart, source.values, &context, &system)
    let rendering: Rendering
    do throws(ChartFailure) {
      rendering = try source.render(context, &system)
    } catch { throw error.halt(&system) }
    var release: HelmRelease = try source.release(rendering, context, &system)
    release.set("pending-install", "Dry run complete")
    return release
  }

  static func nameAndChart(
    _ flags: ParsedFlags, default name: String? = nil, _ system: inout System
  )
    throws(Halt) -> (name: String, chart: String)
  {
    let words: [String] = flags.positional
    guard words.count <= 2 else {
      throw .helm(
        "expected at most two arguments, unexpected arguments: "
          + words[2...].joined(separator: ", "))
    }
    if words.count == 2 {
      if flags.bool("generate-name") {
        throw .helm("cannot set --generate-name and also specify a name")
      }
      return (words[0], words[1])
    }
    if let name { return (name, words[0]) }
    guard flags.bool("generate-name") else {
      throw .helm("must either provide a name or specify --generate-name")
    }
    let base: Substring = words[0].split(separator: "/").last ?? "."
    let stem: Substring = base == "." ? "chart" : base.prefix { $0 != "." }
    return ("\(stem)-\(system.timestamp().seconds)", words[0])
  }
}
