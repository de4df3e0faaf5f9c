import Charts
import Cluster
import Flags
import Kubectl
import Resources
import Tree

/// A release as `install`, `upgrade`, `status` and `get all` print it.
struct ReleaseReport {
  let release: HelmRelease
  var showsChart: Bool = false
  /// Adds the values, the hooks and the manifest.
  var isVerbose: Bool = false
  var showsNotes: Bool = true
  /// The tables of the live objects.
  var resources: String = ""

  /// Without a final newline.
  func text(_ format: HelmOutput) -> String {
    if let text = format.encoded(release.tree, order: HelmRelease.keyOrder) { return text }
    var lines: [String] = ["NAME: " + release.name]
    if let time = release.lastDeployed { lines.append("LAST DEPLOYED: " + time.ansiText) }
    lines += [
      "NAMESPACE: " + release.namespace, "STATUS: " + release.status,
      "REVISION: \(release.revision)",
    ]
    if showsChart {
      lines += [
        "CHART: " + release.chartName, "VERSION: " + release.chartVersion,
        "APP_VERSION: " + release.appVersion,
      ]
    }
    lines.append("DESCRIPTION: " + release.description)
    if !resources.isEmpty { lines += ["RESOURCES:", resources] }
    lines += testLines
    if isVerbose {
      lines += ["USER-SUPPLIED VALUES:", ChartValues.yaml(release.config)]
      lines += ["COMPUTED VALUES:", ChartValues.yaml(release.computedValues)]
    }
    if isVerbose || release.description == "Dry run complete" {
      lines += [
        "HOOKS:\n" + release.hooks.map(\.document).joined() + "MANIFEST:", release.manifest,
      ]
    }
    if showsNotes, !release.notes.isEmpty { lines += ["NOTES:", release.notes.trimmed] }
    return lines.joined(separator: "\n")
  }

  private var testLines: [String] {
    let tests: [ReleaseHook] = release.hooks.filter { $0.runs(on: "test") }
    if tests.isEmpty { return ["TEST SUITE: None"] }
    return tests.flatMap { (test: ReleaseHook) -> [String] in
      func time(_ key: String) -> String? {
        try? Timestamp(parsing: test.tree.string(at: "last_run", key)).ansiText
      }
      guard let started = time("started_at") else { return [] }
      return [
        "TEST SUITE:     " + test.name, "Last Started:   " + started,
        "Last Completed: " + (time("completed_at") ?? "Mon Jan  1 00:00:00 0001"),
        "Phase:          " + test.tree.string(at: "last_run", "phase"),
      ]
    }
  }
}

extension ReleaseReport {
  init(_ release: HelmRelease, _ options: ReleaseOptions) {
    self.init(
      release: release, isVerbose: options.settings.isDebugging,
      showsNotes: !options.flags.bool("hide-notes"))
  }
}

extension ClusterClient {
  /// The live objects of a release and the pods of its workloads, with one table for each kind.
  mutating func resourceTables(of release: HelmRelease) throws(Halt) -> [(
    title: String, text: String, objects: [Value]
  )] {
    var groups: [(title: String, rows: [[String]], objects: [Value])] = []
    var selectors: [String] = []
    for object in try objects(in: release.manifest) where !object.name.isEmpty {
      var requests: [(String, Request)] = [
        (object.resource.version + "/" + object.resource.kind, object.request(.get))
      ]
      if ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet"].contains(object.resource.kind),
        let labels = object.tree?[["spec", "selector", "matchLabels"]]?.object
      {
        var pods = Request(.list, Catalog.pods, namespace: object.namespace)
        pods.labelSelector = labels.map { "\($0.key)=\($0.value.goPrinted)" }.joined(separator: ",")
        if !selectors.contains(pods.labelSelector) { requests.append(("v1/Pod(related)", pods)) }
        selectors.append(pods.labelSelector)
      }
      for (title, var request) in requests {
        request.wantsTable = true
        guard case .table(let table) = try session.request(request).body, !table.rows.isEmpty
        else { continue }
        let shown: [Int] = table.columns.indices.filter { table.columns[$0].priority == 0 }
        let index: Int = groups.firstIndex { $0.title == title } ?? groups.count
        if index == groups.count {
          groups.append((title, [shown.map { table.columns[$0].name.uppercased() }], []))
        }
        groups[index].rows += table.rows.map { row in shown.map { row.cells[$0] } }
        groups[index].objects += table.rows.map(\.record.tree)
      }
    }
    return groups.sorted { $0.title.precedes($1.title) }.map { title, rows, objects in
      let widths: [Int] = rows[0].indices.map { column in
        column == rows[0].count - 1 ? 0 : max(6, (rows.map { $0[column].count }.max() ?? 0) + 3)
      }
      let lines: [String] = rows.map {
        zip($0, widths).map { $0.rightPadded(to: $1) }.joined() + "\n"
      }
      return (title, "==> \(title)\n" + lines.joined() + "\n", objects)
    }
  }
}
