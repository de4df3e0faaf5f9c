import Charts
import Cluster
import Flags
import Tree

struct LintVerb: HelmVerb {
  let path: [String] = ["lint"]
  let usage: String = "PATH"
  let arguments: ClosedRange<Int> = 1...Int.max
  let flags: [FlagSpec] =
    HelmFlags.values + [FlagSpec("kube-version")]
    + HelmFlags.switches("strict", "quiet", "with-subcharts", "skip-schema-validation")

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let (values, layers) = try UserValues.read(flags, input: input, &system)
    var options = RenderOptions(
      releaseName: "test-release", namespace: try HelmSettings(flags, system).namespace(&system))
    options.isLinting = true
    options.revision = 0
    options.skipsSchemaValidation = flags.bool("skip-schema-validation")
    try options.setKubeVersion(flags)
    let isQuiet: Bool = flags.bool("quiet")
    let paths: [String] = try charts(flags, &system)
    var failed: Int = 0
    var isClean: Bool = true
    for path in paths {
      let (lines, worst) = try lint(path, values, layers, options, flags, &system)
      if worst >= (flags.bool("strict") ? .warning : .error) { failed += 1 }
      if worst > .info { isClean = false }
      if isQuiet, worst == .info { continue }
      system.print((["==> Linting \(path)"] + lines).joined(separator: "\n") + "\n")
    }
    let summary: String = "\(paths.count) chart(s) linted, \(failed) chart(s) failed"
    if failed > 0 { throw .helm(summary) }
    if !isQuiet || !isClean { system.print(summary) }
    return 0
  }

  private func charts(_ flags: ParsedFlags, _ system: inout System) throws(Halt) -> [String] {
    var paths: [String] = flags.positional
    for path in flags.positional where flags.bool("with-subcharts") {
      let folder: String = ChartFolder.joined(path, "charts")
      for file in try ChartFolder.read(folder, &system) {
        if file.path.hasSuffix("/Chart.yaml") {
          paths.append(folder + "/" + file.path.dropLast("/Chart.yaml".count))
        } else if file.path.hasSuffix(".tgz") {
          paths.append(folder + "/" + file.path)
        }
      }
    }
    return paths
  }

  private func lint(
    _ path: String, _ values: Fields, _ layers: [ValueLayer], _ options: RenderOptions,
    _ flags: ParsedFlags,
    _ system: inout System
  ) throws(Halt) -> (lines: [String], worst: ChartLinter.Severity) {
    let isArchive: Bool = path.hasSuffix(".tgz") || path.hasSuffix(".tar.gz")
    let required: String = isArchive ? path : ChartFolder.joined(path, "Chart.yaml")
    guard try ChartFolder.exists(required, &system) else {
      let step: String = isArchive ? "open tarball: open" : "check Chart.yaml file in chart: stat"
      return (["Error unable to \(step) \(required): no such file or directory"], .error)
    }
    let (files, isFolder): ([ChartFile], Bool) = try ChartSource.files(at: path, &system)
    var hasTemplates: Bool = files.contains { $0.path.hasPrefix("templates/") }
    if isFolder, !hasTemplates {
      hasTemplates = try ChartFolder.exists(path + "/templates", &system)
    }
    var options: RenderOptions = options
    if files.contains(where: { $0.unread != nil }),
      let chart = try? Chart(files: files, unpack: ChartArchive.unpack)
    {
      try ChartFolder.readUsedFiles(of: chart, values, &options, &system)
    }
    var linter = ChartLinter(
      files: files, folder: system.absolute(path), hasTemplates: hasTemplates)
    do throws(ChartFailure) { try linter.run(values, options) } catch {
      throw error.halt(&system)
    }
    if linter.findings.contains(where: { $0.severity == .error }),
      let chart = try? Chart(files: files, unpack: ChartArchive.unpack)
    {
      let input = ReleaseInput(
        chart: chart, values: values, flags: flags, reference: path, place: system.context.place,
        folder: isFolder ? system.absolute(path) : nil, supplied: layers)
      var run = ChartRun(input, options)
      run.hasFailed = true
      system.leave(note: run)
    }
    for warning in linter.warnings { system.printError(warning) }
    let shown: [String] = linter.findings.filter { !flags.bool("quiet") || $0.severity > .info }
      .map(\.text)
    return (shown, linter.findings.map(\.severity).max() ?? .info)
  }
}
