import Cluster
import Flags
import Kubectl
import Patterns
import Simulation
import Sprig
import Tree

/// `helm list`.
struct ReleaseListVerb: ClusterVerb {
  private static let states: [String] = [
    "deployed", "failed", "pending", "superseded", "uninstalled", "uninstalling",
  ]

  let path: [String] = ["list"]
  let aliases: [String] = ["ls"]
  let usage: String = ""
  let arguments: ClosedRange<Int> = 0...0
  var flags: [FlagSpec] {
    Self.states.map { FlagSpec($0, nil, .bool) } + [
      FlagSpec("all-namespaces", "A", .bool), FlagSpec("date", "d", .bool), FlagSpec("filter", "f"),
      FlagSpec("max", "m", .int, default: "256"), FlagSpec("no-headers", nil, .bool),
      FlagSpec("offset", nil, .int), HelmFlags.output, FlagSpec("reverse", "r", .bool),
      FlagSpec("selector", "l"), FlagSpec("short", "q", .bool), FlagSpec("time-format"),
    ]
  }

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let flags: ParsedFlags = options.flags
    let releases: [HelmRelease] = try selected(flags, &cluster)
    if flags.bool("short") {
      let names: [String] = releases.map(\.name)
      let encoded: String? = format.encoded(.array(names.map(Value.string)))
      for line in encoded.map({ [$0] }) ?? names { cluster.session.print(line) }
      return
    }
    let keys: [String] = [
      "name", "namespace", "revision", "updated", "status", "chart", "app_version",
    ]
    let rows: [[String]] = releases.map {
      [
        $0.name, $0.namespace, String($0.revision),
        Self.text($0.lastDeployed, layout: flags.string("time-format")), $0.status,
        $0.chartName + "-" + $0.chartVersion, $0.appVersion,
      ]
    }
    let list: Value = .array(rows.map { .object(Fields(zip(keys, $0.map(Value.string)))) })
    let header: [String] = keys.map { $0.uppercased().replacing("_", with: " ") }
    cluster.session.print(
      format.encoded(list, order: ["": keys])
        ?? HelmOutput.table(flags.bool("no-headers") ? rows : [header] + rows))
  }

  private static func text(_ time: Timestamp?, layout: String) -> String {
    guard let time else { return "-" }
    if layout.isEmpty { return time.goText }
    var context = Sprig.Context(now: time, random: Random(seed: 0), budget: 1 << 20)
    let arguments: [Value] = [.string(layout), .int(time.seconds)]
    return (try? Sprig.call("date", arguments: arguments, &context))?.string ?? time.goText
  }

  private func selected(_ flags: ParsedFlags, _ cluster: inout ClusterClient) throws(Halt)
    -> [HelmRelease]
  {
    let namespace: String = flags.bool("all-namespaces") ? "" : cluster.session.namespace
    var releases: [HelmRelease]
    do throws(Halt) { releases = try cluster.releases(matching: "owner=helm", in: namespace) } catch
    {
      throw error.wrapped("list: failed to list")
    }
    let states: [String] = Self.states.filter(flags.bool)
    if states != ["superseded"] {
      var latest: [String: Int] = [:]
      for release in releases { latest[release.namespace + "/" + release.name] = release.revision }
      releases.removeAll { latest[$0.namespace + "/" + $0.name] != $0.revision }
    }
    releases.removeAll { !states.isEmpty && !states.contains(where: $0.status.hasPrefix) }
    do throws(Expression.Failure) {
      let pattern = try Patterns.Regex(flags.string("filter"), .perl)
      releases.removeAll { pattern.captures(in: $0.name) == nil }
    } catch { throw .helm("error parsing regexp: " + error.message) }
    if flags.isSet("selector") {
      let selector: String = "owner=helm," + flags.string("selector")
      let matches: [HelmRelease] = try cluster.releases(matching: selector, in: namespace)
      releases.removeAll { release in
        !matches.contains {
          $0.secretName == release.secretName && $0.namespace == release.namespace
        }
      }
    }
    releases.sort { ($0.name, $0.namespace) < ($1.name, $1.namespace) }
    if flags.bool("date") {
      releases.sort { $0.lastDeployed?.microseconds ?? 0 < $1.lastDeployed?.microseconds ?? 0 }
    }
    if flags.bool("reverse") { releases.reverse() }
    let limit: Int = flags.int("max") > 0 ? flags.int("max") : .max
    return Array(releases.dropFirst(max(0, flags.int("offset"))).prefix(limit))
  }
}

/// `helm history`.
struct HistoryVerb: ClusterVerb {
  let path: [String] = ["history"]
  let aliases: [String] = ["hist"]
  let flags: [FlagSpec] = [FlagSpec("max", nil, .int, default: "256"), HelmFlags.output]

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let name: String = options.flags.positional[0]
    guard ReleaseName.isValid(name) else { throw .helm("release name is invalid: " + name) }
    let history: [HelmRelease] = try cluster.history(of: name)
    if history.isEmpty { throw .helm("release: not found") }
    let keys: [String] = ["revision", "updated", "status", "chart", "app_version", "description"]
    var rows: [[String]] = [keys.map { $0.uppercased().replacing("_", with: " ") }]
    var items: [Value] = []
    for release in history.suffix(max(0, options.flags.int("max"))) {
      let texts: [String] = [
        release.status, release.chartName + "-" + release.chartVersion, release.appVersion,
        release.description,
      ]
      rows.append([String(release.revision), release.lastDeployed?.ansiText ?? ""] + texts)
      let values: [Value] = [.int(Int64(release.revision)), .time(release.lastDeployed)]
      items.append(.object(Fields(zip(keys, values + texts.map(Value.string)))))
    }
    cluster.session.print(
      format.encoded(.array(items), order: ["": keys]) ?? HelmOutput.table(rows))
  }
}

/// `helm status`.
struct StatusVerb: ClusterVerb {
  let path: [String] = ["status"]
  let flags: [FlagSpec] = [FlagSpec("revision", nil, .int), HelmFlags.output]

  func run(_ options: ReleaseOptions, _ format: HelmOutput, _ cluster: inout ClusterClient)
    throws(Halt)
  {
    let release: HelmRelease = try cluster.release(
      options.flags.positional[0], revision: options.flags.int("revision"))
    let tables: [(title: String, text: String, objects: [Value])] = try cluster.resourceTables(
      of: release)
    var tree: Value = release.tree
    tree["chart"] = nil
    for table in tables { tree.set("info", "resources", table.title, to: .array(table.objects)) }
    cluster.session.print(
      format.encoded(tree, order: HelmRelease.keyOrder)
        ?? ReleaseReport(release: release, resources: tables.map(\.text).joined()).text(.table))
  }
}
