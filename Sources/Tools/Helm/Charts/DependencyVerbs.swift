import Charts
import Cluster
import Flags
import Tree

struct DependencyListVerb: HelmVerb {
  let path: [String] = ["dependency", "list"]
  let aliases: [String] = ["ls"]
  let usage: String = "CHART"
  let arguments: ClosedRange<Int> = 0...1
  let flags: [FlagSpec] = [FlagSpec("max-col-width", nil, .int, default: "80")]

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let folder: String = flags.positional.first ?? "."
    let chart: Chart = try ChartSource.local(folder, &system)
    guard !chart.dependencies.isEmpty else {
      system.print("WARNING: no dependencies at \(ChartFolder.joined(folder, "charts"))")
      return 0
    }
    let rows: [[String]] = chart.dependencies.map(Dependency.init(value:)).map {
      [$0.name, $0.version, $0.repository, status(of: $0, in: chart)]
    }
    let header: [String] = ["NAME", "VERSION", "REPOSITORY", "STATUS"]
    system.print(HelmOutput.table([header] + rows, maxWidth: flags.columnWidth) + "\n")
    return 0
  }

  private func status(of dependency: Dependency, in chart: Chart) -> String {
    guard let found = chart.subcharts.last(where: { $0.name == dependency.name }) else {
      return "missing"
    }
    guard ChartRepository.satisfies(found.version, dependency.version) else {
      return "wrong version"
    }
    let isArchive: Bool = chart.raw.contains {
      $0.path == "charts/\(found.name)-\(found.version).tgz"
    }
    return isArchive ? "ok" : "unpacked"
  }
}

/// `helm dependency build`, which follows Chart.lock if there is one, and `update`, which writes it.
struct DependencyFetchVerb: HelmVerb {
  let usesLock: Bool
  let usage: String = "CHART"
  let arguments: ClosedRange<Int> = 0...1
  let flags: [FlagSpec] = HelmFlags.switches("skip-refresh", "verify") + [FlagSpec("keyring")]
  var path: [String] { ["dependency", usesLock ? "build" : "update"] }
  var aliases: [String] { usesLock ? [] : ["up"] }

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    try fetch(into: flags.positional.first ?? ".", flags, &system)
    return 0
  }

  /// Puts the dependencies of the chart in a folder into its `charts` folder.
  func fetch(into folder: String, _ flags: ParsedFlags, _ system: inout System) throws(Halt) {
    switch try system.find(folder) {
    case .folder: break
    case .bytes: throw .helm("only unpacked charts can be updated")
    case .missing:
      throw .helm("could not find \(folder): stat \(folder): no such file or directory")
    }
    let chart: Chart = try ChartSource.local(folder, &system)
    let declared: [Dependency] = chart.dependencies.map(Dependency.init(value:))
    if declared.isEmpty { return }
    let lock: Fields? = chart.raw.first { $0.path == "Chart.lock" }.flatMap {
      try? ChartValues.parse($0.content)
    }
    let locked: [Dependency] = (lock?["dependencies"]?.array ?? []).map(Dependency.init(value:))
    let followsLock: Bool = usesLock && lock != nil
    if followsLock, lock?["digest"]?.string != Dependency.digest(declared, locked) {
      throw .helm(
        "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). "
          + "Please update the dependencies with 'helm dependency update'")
    }
    let repositories = try RepositoryFile(flags, &system)
    if !repositories.entries.isEmpty, !(flags.isKnown("skip-refresh") && flags.bool("skip-refresh"))
    {
      try RepositoryFile.refresh(repositories.entries, &system)
    }
    var found: [(dependency: Dependency, chart: Chart?)] = []
    for dependency in followsLock ? locked : declared {
      found.append(try resolve(dependency, of: chart, in: folder, repositories, &system))
    }
    try save(found, of: chart, in: folder, &system)
    let resolved: [Dependency] = found.map(\.dependency)
    let digest: String = Dependency.digest(declared, resolved)
    guard !followsLock, digest != lock?["digest"]?.string else { return }
    let newLock: Value = [
      "dependencies": .array(resolved.map(\.value)), "digest": .string(digest),
      "generated": .string(Timestamp(seconds: system.now().unixSeconds).text),
    ]
    try ChartFolder.write(
      [ChartFile(path: "Chart.lock", content: newLock.yaml())], below: folder, &system)
  }

  /// Resolves a dependency to an exact version and its chart. The chart is nil for a dependency
  /// with no repository, which the user maintains in `charts`.
  private func resolve(
    _ dependency: Dependency, of parent: Chart, in folder: String, _ repositories: RepositoryFile,
    _ system: inout System
  ) throws(Halt) -> (dependency: Dependency, chart: Chart?) {
    let name: String = dependency.name
    var url: String = dependency.repository
    var chart: Chart?
    if url.isEmpty {
      guard parent.subcharts.contains(where: { $0.name == name }) else {
        throw .helm("directory \(ChartFolder.joined(folder, "charts/" + name)) not found")
      }
      return (Dependency(name: name, version: dependency.version, repository: ""), nil)
    } else if url.hasPrefix("file://") {
      let path = String(url.dropFirst("file://".count))
      let absolutePath: String = system.absolute(path.hasPrefix("/") ? path : folder + "/" + path)
      guard try ChartFolder.exists(absolutePath, &system) else {
        throw .helm("directory \(absolutePath) not found")
      }
      chart = try ChartSource.local(absolutePath, isWhole: true, &system)
    } else {
      if let prefix = ["@", "alias:"].first(where: url.hasPrefix) {
        guard let address = repositories.url(of: String(url.dropFirst(prefix.count))) else {
          throw .helm("no repository definition for \(url). Please add them via 'helm repo add'")
        }
        url = address
      }
      let index: ChartRepository =
        if let registry = ChartRepository.registry(at: url) { registry } else {
          try ChartRepository.connect(to: url, &system)
        }
      if let entry = index.entry(name, dependency.version) {
        chart = try ChartSource.chart(entry.files, &system)
        system.report(index.standInNote)
      } else {
        system.report(index.limitation(ofMissing: name, version: dependency.version))
        if index.entry(name, "") == nil { throw .helm("\(name) chart not found in repo \(url)") }
      }
    }
    guard let chart, ChartRepository.satisfies(chart.version, dependency.version) else {
      throw .helm(
        "can't get a valid version for 1 subchart(s): \(goQuoted(name)) (repository \(goQuoted(url)), "
          + "version \(goQuoted(dependency.version))). Make sure a matching chart version exists "
          + "in the repo, or change the version constraint in Chart.yaml")
    }
    return (Dependency(name: name, version: chart.version, repository: url), chart)
  }

  private func save(
    _ found: [(dependency: Dependency, chart: Chart?)], of parent: Chart, in folder: String,
    _ system: inout System
  ) throws(Halt) {
    system.print("Saving \(found.count) charts")
    var kept: [String] = []
    for (dependency, chart) in found {
      guard let chart else {
        system.print(
          "Dependency \(dependency.name) did not declare a repository. "
            + "Assuming it exists in the charts directory")
        kept += parent.subcharts.filter { $0.name == dependency.name }.map {
          "charts/\($0.name)-\($0.version).tgz"
        }
        continue
      }
      if !dependency.repository.hasPrefix("file://") {
        system.print("Downloading \(dependency.name) from repo \(dependency.repository)")
      }
      let archive: ChartFile = ChartArchive.pack(chart, time: system.now().unixSeconds)
      try ChartFolder.write([archive], below: folder + "/charts", &system)
      kept.append("charts/" + archive.path)
    }
    system.print("Deleting outdated charts")
    for old in parent.subcharts.map({ "charts/\($0.name)-\($0.version).tgz" })
    where !kept.contains(old) && parent.raw.contains(where: { $0.path == old }) {
      system.removeFile(folder + "/" + old)
    }
  }
}
