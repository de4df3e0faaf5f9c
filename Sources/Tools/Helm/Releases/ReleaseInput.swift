import Charts
import Cluster
import Flags
import Kubectl
import Messages
import Resources
import Tree

/// The chart and the values that a new revision is rendered from.
struct ReleaseInput: Sendable {
  static let flags: [FlagSpec] =
    HelmFlags.chartSource + HelmFlags.values + ReleaseOptions.applyFlags
    + HelmFlags.switches(
      "atomic", "create-namespace", "dependency-update", "disable-openapi-validation", "enable-dns",
      "hide-notes", "render-subchart-notes", "rollback-on-failure", "skip-crds",
      "skip-schema-validation", "take-ownership")
    + [
      FlagSpec("description"), FlagSpec("labels", "l", .stringList), FlagSpec("post-renderer"),
      FlagSpec("post-renderer-args", nil, .stringArray),
    ]

  var chart: Chart
  var values: Fields
  let flags: ParsedFlags
  /// The chart reference as it was typed.
  let reference: String
  /// The machine or container in which Helm ran.
  let place: Place
  /// The chart's absolute path, if it is a folder.
  let folder: String?
  /// The sources of `values`. Later ones win.
  var supplied: [ValueLayer]
  /// The revision that an upgrade starts from.
  var previous: (revision: Int, layers: [ValueLayer])?
  /// With `--reuse-values`, the new chart's defaults, which Helm ignores.
  var ignoredDefaults: Fields?
  /// With `--reuse-values`, the previous revision's defaults, which Helm uses instead.
  var reusedDefaults: [ValueLayer]?

  /// Loads the chart and reads the values. A simulated program runs again from its start after each
  /// API response, so the result is cached for those reruns (`beginPart`, `keep`, `keptOutcome`).
  static func load(_ reference: String, _ flags: ParsedFlags, input: String, _ system: inout System)
    throws(Halt) -> ReleaseInput
  {
    // Updating dependencies writes files, which each rerun must repeat, so it cannot be cached.
    let isCacheable: Bool = !flags.bool("dependency-update")
    let start: Int? = isCacheable ? system.beginPart() : nil
    defer { if isCacheable { system.endPart() } }
    if isCacheable, let cached = system.keptOutcome() as? ReleaseInput { return cached }
    var folder: String?
    if flags.string("repo").isEmpty, !reference.contains("://"),
      case .folder = try system.find(reference)
    {
      try ChartSource.detect(in: reference, &system)
      folder = system.absolute(reference)
    }
    let chart: Chart = try ChartSource.load(reference, flags, &system)
    let (values, layers) = try UserValues.read(flags, input: input, &system)
    if chart.isLibrary { throw .helm("library charts are not installable") }
    if chart.metadata["deprecated"] == true { system.logWarning("this chart is deprecated") }
    if let name: String = chart.missingDependencies.first {
      let update: String = "helm dependency update " + shellQuoted(reference)
      system.explain(
        Reason(
          .command, .missing(.object(kind: "chart", name: name)),
          Text(
            "Chart.yaml depends on \(name), but the charts folder has no chart of that name",
            "Chart.yaml 依赖 \(name)，但 charts 目录中没有这个 chart"),
          fix: Text("Run \(update)", "运行 \(update)"),
          evidence: [Evidence("helm dependency list " + shellQuoted(reference), shows: name)]
        ).fixed(by: update))
      throw .helm(
        "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: "
          + chart.missingDependencies.joined(separator: ", "))
    }
    let loaded = ReleaseInput(
      chart: chart, values: values, flags: flags, reference: reference, place: system.context.place,
      folder: folder, supplied: layers)
    if let start { system.keep(loaded, ofPartFrom: start) }
    return loaded
  }

  func renderOptions(_ name: String, _ namespace: String, _ system: inout System) -> RenderOptions {
    var options = RenderOptions(releaseName: name, namespace: namespace)
    options.now = system.timestamp()
    options.seed = system.uniqueBytes(for: "helm").reduce(0) { $0 &* 257 &+ UInt64($1) }
    options.skipsSchemaValidation = flags.bool("skip-schema-validation")
    options.rendersSubchartNotes = flags.bool("render-subchart-notes")
    return options
  }

  /// Renders without a cluster, and saves the inputs as a `ChartRun` for the `why` command.
  func render(_ options: RenderOptions, _ system: inout System) throws(ChartFailure) -> Rendering {
    var run = ChartRun(self, options)
    defer { system.leave(note: run) }
    do throws(ChartFailure) { return try chart.render(values: values, options: options) } catch {
      run.hasFailed = true
      throw error
    }
  }

  /// Prints Helm's warnings, and notes the values that have no effect in the simulation.
  func warn(about rendering: Rendering, _ system: inout System) {
    for warning in rendering.warnings { system.printError(warning) }
    for note in IgnoredValues.limitations(of: rendering.values, for: chart) { system.report(note) }
  }

  /// Builds a new revision from a rendering, without storing it.
  func release(_ rendering: Rendering, _ options: RenderOptions, _ system: inout System)
    throws(Halt) -> HelmRelease
  {
    warn(about: rendering, &system)
    var release = HelmRelease(name: options.releaseName, namespace: options.namespace)
    release.revision = options.revision
    release.firstDeployed = options.now
    release.lastDeployed = options.now
    release.chart = chartRecord(rendering)
    release.config = values
    release.notes = rendering.notes
    release.hooks = rendering.hooks.map { ReleaseHook($0) }
    release.labels = try labels()
    var shown: Rendering = rendering
    for (index, manifest) in shown.manifests.enumerated()
    where flags.bool("hide-secret") && manifest.kind == "Secret" {
      shown.manifests[index].text = "# HIDDEN: The Secret output has been suppressed"
    }
    release.manifest = shown.manifestText
    return release
  }

  private func labels() throws(Halt) -> Fields {
    var labels = Fields()
    for pair in flags.list("labels") {
      guard let equals = pair.firstIndex(of: "=") else {
        throw .helm(
          "invalid argument \(goQuoted(pair)) for \"-l, --labels\" flag: \(pair) must be formatted as key=value"
        )
      }
      labels[String(pair[..<equals])] = .string(String(pair[equals...].dropFirst()))
    }
    guard !labels.names.contains(where: HelmRelease.systemLabels.contains) else {
      throw .helm(
        "user supplied labels contains system reserved label name. System labels: [\(HelmRelease.systemLabels.joined(separator: " "))]"
      )
    }
    return labels
  }

  /// Subcharts are not stored, but the defaults of the enabled ones are.
  private func chartRecord(_ rendering: Rendering) -> Value {
    func encoded(_ files: [ChartFile]) -> Value {
      .array(
        files.map {
          ["name": .string($0.path), "data": .string(Base64.encoded($0.content.bytes))]
        })
    }
    var defaults: Fields = chart.values
    if !chart.dependencies.isEmpty, let all = try? chart.computedValues(Fields()) {
      // Helm copies `global` into the values of each enabled subchart, which identifies them.
      for (key, value) in all where rendering.values[key]?["global"] != nil {
        defaults[key] = value
      }
    }
    return [
      "metadata": chart.metadata, "lock": .null, "templates": encoded(chart.templates),
      "values": .object(defaults), "files": encoded(chart.files.filter { $0.unread == nil }),
      "schema": chart.schema.map { .string(Base64.encoded($0.utf8)) } ?? .null,
    ]
  }
}

extension ClusterClient {
  /// Renders a revision with the cluster's version and APIs. `lookup` finds nothing in a client-side dry run.
  mutating func render(
    _ input: ReleaseInput, as name: String, revision: Int = 1, isUpgrade: Bool, dryRun: DryRun
  ) throws(Halt) -> (release: HelmRelease, rendering: Rendering) {
    try once { cluster throws(Halt) in
      var options: RenderOptions = input.renderOptions(
        name, cluster.session.namespace, &cluster.session.system)
      options.revision = revision
      options.isUpgrade = isUpgrade
      options.kubeVersion = cluster.serverVersion
      let resources: [Resource] = cluster.session.kinds().map(\.resource)
      options.apiVersions = resources.flatMap { [$0.apiVersion, $0.apiVersion + "/" + $0.kind] }
      try ChartFolder.readUsedFiles(
        of: input.chart, input.values, &options, &cluster.session.system)
      // The renderer cannot throw `Halt`, so a suspension in `lookup` is saved in `pending` and
      // thrown after rendering stops.
      var client: ClusterClient = cluster
      var pending: Halt? = nil
      var lookups: [[String]: Value] = [:]
      if dryRun != .client {
        options.lookup = { version, kind, namespace, name throws(ChartFailure) in
          if pending != nil { throw ChartFailure.helm("") }
          do throws(Halt) {
            let found: Value? = try client.lookUp(version, kind, namespace, name)
            lookups[[version, kind, namespace, name]] = found
            return found
          } catch {
            if error.helmMessage == nil { pending = error }
            throw ChartFailure.helm(error.helmMessage ?? "")
          }
        }
      }
      let result = Result<Rendering, ChartFailure> { () throws(ChartFailure) in
        try input.chart.render(values: input.values, options: options)
      }
      cluster = client
      if let pending { throw pending }
      var run = ChartRun(input, options, lookups: lookups)
      if case .failure = result { run.hasFailed = true }
      cluster.session.system.leave(note: run)
      switch result {
      case .failure(let failure): throw failure.halt(&cluster.session.system)
      case .success(let rendering):
        var release: HelmRelease = try input.release(rendering, options, &cluster.session.system)
        release.run = run
        return (release, rendering)
      }
    }
  }
}
