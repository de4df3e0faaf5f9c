import Charts
import Cluster
import Flags
import Kubectl
import Tree

/// `helm get all`, `helm get values` and the other parts of a release.
struct ReleaseGetVerb: ClusterVerb {
  enum Part: String, CaseIterable { case all, hooks, manifest, metadata, notes, values }

  let part: Part
  var path: [String] { ["get", part.rawValue] }
  var flags: [FlagSpec] {
    let partFlags: [FlagSpec] =
      switch part {
      case .all: [FlagSpec("template")]
      case .metadata: [HelmFlags.output]
      case .values: [HelmFlags.output, FlagSpec("all", "a", .bool)]
      case .hooks, .manifest, .notes: []
      }
    return partFlags + [FlagSpec("revision", nil, .int)]
  }

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let flags: ParsedFlags = options.flags
    let release: HelmRelease = try cluster.release(
      flags.positional[0], revision: flags.int("revision"))
    switch part {
    case .all where flags.isSet("template"):
      cluster.session.write(
        try HelmVersionVerb.formatted(["Release": fields(of: release)], flags.string("template")))
    case .all:
      cluster.session.print(
        ReleaseReport(release: release, showsChart: true, isVerbose: true).text(.table))
    case .hooks: cluster.session.write(release.hooks.map(\.document).joined())
    case .manifest: cluster.session.print(release.manifest)
    case .metadata: cluster.session.print(metadata(of: release, format))
    case .notes: if !release.notes.isEmpty { cluster.session.print("NOTES:\n" + release.notes) }
    case .values:
      let isAll: Bool = flags.bool("all")
      let values: Fields = isAll ? release.computedValues : release.config
      let isNull: Bool = values.isEmpty && !isAll
      if format == .table {
        cluster.session.print(isAll ? "COMPUTED VALUES:" : "USER-SUPPLIED VALUES:")
      }
      let json: String = isNull ? "null" : Value.object(values).json()
      cluster.session.write(format == .json || isNull ? json + "\n" : ChartValues.yaml(values))
    }
  }

  /// Returns the release with Go's field names, for `--template`.
  private func fields(of release: HelmRelease) -> Value {
    let metadata = Fields(
      (release.chart["metadata"]?.object ?? Fields()).map {
        (
          $0.key == "apiVersion"
            ? "APIVersion" : $0.key.prefix(1).uppercased() + $0.key.dropFirst(), $0.value
        )
      })
    let info: Value = [
      "Status": .string(release.status), "Description": .string(release.description),
      "Notes": .string(release.notes),
      "FirstDeployed": .string(release.firstDeployed?.goText ?? ""),
      "LastDeployed": .string(release.lastDeployed?.goText ?? ""),
    ]
    return [
      "Name": .string(release.name), "Namespace": .string(release.namespace), "Info": info,
      "Version": .int(Int64(release.revision)), "Manifest": .string(release.manifest),
      "Config": .object(release.config), "Labels": .object(release.labels),
      "Chart": ["Metadata": .object(metadata), "Values": release.chart["values"] ?? .null],
    ]
  }

  private func metadata(of release: HelmRelease, _ format: HelmOutput) -> String {
    let annotations: Fields = release.chart["metadata"]?["annotations"]?.object ?? Fields()
    let dependencies: [Value] = release.chart["metadata"]?["dependencies"]?.array ?? []
    func pairs(_ fields: Fields) -> String {
      fields.map { "\($0.key)=\($0.value.goPrinted)" }.joined(separator: ",")
    }
    func plain(_ title: String, _ key: String, _ text: String) -> (String, String, Value, String) {
      (title, key, .string(text), text)
    }
    let names: [String] = dependencies.map { $0.string(at: "name") }.sortedByBytes()
    let isServerSide: Bool = release.usesServerSideApply
    let rows: [(title: String, key: String, value: Value, text: String)] = [
      plain("NAME", "name", release.name), plain("CHART", "chart", release.chartName),
      plain("VERSION", "version", release.chartVersion),
      plain("APP_VERSION", "appVersion", release.appVersion),
      ("ANNOTATIONS", "annotations", .object(annotations), pairs(annotations)),
      ("LABELS", "labels", .object(release.labels), pairs(release.labels)),
      ("DEPENDENCIES", "dependencies", .array(dependencies), names.joined(separator: ",")),
      plain("NAMESPACE", "namespace", release.namespace),
      ("REVISION", "revision", .int(Int64(release.revision)), String(release.revision)),
      plain("STATUS", "status", release.status),
      plain("DEPLOYED_AT", "deployedAt", release.lastDeployed?.text ?? ""),
      (
        "APPLY_METHOD", "applyMethod", .string(isServerSide ? "ssa" : "csa"),
        isServerSide ? "server-side apply" : "client-side apply"
      ),
    ]
    var tree: Value = .omittingEmpty(Fields(rows.map { ($0.key, $0.value) }))
    tree["appVersion"] = .string(release.appVersion)
    return format.encoded(tree, order: ["": rows.map(\.key)])
      ?? rows.map { "\($0.title): \($0.text)" }.joined(separator: "\n")
  }
}
