import Charts
import Cluster
import Flags
import Messages
import Sprig
import Tree

/// Resolves a chart reference: a folder, a .tgz file, a URL or REPO/NAME.
enum ChartSource {
  /// `flags` must include `HelmFlags.chartSource`.
  static func load(_ reference: String, _ flags: ParsedFlags, _ system: inout System) throws(Halt)
    -> Chart
  {
    if flags.string("repo").isEmpty, !reference.contains("://") {
      if try ChartFolder.exists(reference, &system) {
        let chart: Chart = try local(reference, &system)
        guard flags.isKnown("dependency-update"), flags.bool("dependency-update"),
          !chart.missingDependencies.isEmpty
        else { return chart }
        try DependencyFetchVerb(usesLock: false).fetch(into: reference, flags, &system)
        return try local(reference, &system)
      }
      if reference.hasPrefix("/") || reference.hasPrefix(".") {
        throw .helm("path \(goQuoted(reference)) not found")
      }
    }
    return try remote(reference, flags, &system)
  }

  /// Loads a chart from a folder or an archive.
  /// - Parameter isWhole: Whether to also read the files that only packaging needs.
  static func local(_ path: String, isWhole: Bool = false, _ system: inout System) throws(Halt)
    -> Chart
  {
    var (files, isFolder): ([ChartFile], Bool) = try self.files(at: path, &system)
    if isWhole, isFolder { try ChartFolder.fillAll(&files, in: path, &system) }
    do throws(Halt) { return try chart(files, isFolder: isFolder, &system) } catch {
      for file in files where isFolder && file.path.split(separator: "/").last == "values.yaml" {
        system.explain(
          Helm.reason(forValues: file.content, named: ChartFolder.joined(path, file.path)))
      }
      throw error
    }
  }

  static func files(at path: String, _ system: inout System) throws(Halt) -> (
    files: [ChartFile], isFolder: Bool
  ) {
    switch try system.find(path) {
    case .folder:
      // Checked first, so that a wrong path does not read a whole home folder.
      guard try ChartFolder.exists(path + "/Chart.yaml", &system) else {
        throw .helm("Chart.yaml file is missing")
      }
      return (try ChartFolder.read(path, &system), true)
    case .bytes(let bytes):
      let text: String = bytes.text
      let file = ChartFile(path: system.absolute(path), content: text)
      do throws(ChartFailure) { return (try ChartArchive.unpack(file), false) } catch {
        throw error.halt(&system)
      }
    case .missing(let reason):
      throw .helm("stat \(path): \(reason.isEmpty ? "no such file or directory" : reason)")
    }
  }

  static func chart(_ files: [ChartFile], isFolder: Bool = false, _ system: inout System)
    throws(Halt) -> Chart
  {
    try system.spend(bytes: files.reduce(0) { $0 + $1.content.utf8.count })
    do throws(ChartFailure) {
      return try Chart(files: files, appliesIgnoreRules: isFolder, unpack: ChartArchive.unpack)
    } catch {
      throw error.halt(&system)
    }
  }

  /// A chart in a repository.
  static func remote(_ reference: String, _ flags: ParsedFlags, _ system: inout System)
    throws(Halt) -> Chart
  {
    try chart(try entry(reference, flags, &system).files, &system)
  }

  private static func entry(_ reference: String, _ flags: ParsedFlags, _ system: inout System)
    throws(Halt) -> ChartRepository.Entry
  {
    let url: String = flags.string("repo")
    let version: String = flags.string("version").trimmed
    if let entry = try registryEntry(reference, version, &system) { return entry }
    if reference.contains("://") { return try ChartRepository.download(reference, &system) }
    if !url.isEmpty {
      let index: ChartRepository = try ChartRepository.connect(to: url, &system)
      if let entry = newest(reference, version, in: index, &system) {
        system.report(index.standInNote)
        return entry
      }
      let versionText: String = version.isEmpty ? "" : " version \(goQuoted(version))"
      throw .helm("chart \(goQuoted(reference))\(versionText) not found in \(url) repository")
    }
    guard let slash = reference.firstIndex(of: "/") else {
      system.explain(
        Reason(
          .command, .missing(.object(kind: "chart", name: reference)),
          Text(
            "The chart \(reference) is not a folder here, and names no repository",
            "chart \(reference) 不是这里的目录，也没有指明仓库"),
          fix: Text(
            "Give the release's name first, and then ./FOLDER or REPO/CHART",
            "先写 release 名称，再写 ./目录 或 仓库/chart")))
      throw .helm(
        "non-absolute URLs should be in form of repo_name/path_to_chart, got: \(reference)")
    }
    let repository = String(reference[..<slash])
    let name = String(reference[slash...].dropFirst())
    guard let address = try RepositoryFile(flags, &system).url(of: repository) else {
      system.explain(
        Reason(
          .command, .missing(.object(kind: "repository", name: repository)),
          Text(
            "\(reference) is not a folder here, and no repository \(repository) was added",
            "这里没有目录 \(reference)，也没有添加过仓库 \(repository)"),
          fix: Text(
            "Run helm repo add \(repository) URL, or correct the path",
            "运行 helm repo add \(repository) URL，或改正路径")))
      throw .helm("repo \(repository) not found")
    }
    let index: ChartRepository = try ChartRepository.connect(to: address, &system)
    if let entry = newest(name, version, in: index, &system) { return entry }
    let reason: String =
      if index.entry(name, "") == nil {
        "no chart name found"
      } else if VersionConstraint(version) == nil {
        VersionConstraint.invalidMessage(version)
      } else {
        "no chart version found for \(name)-\(version)"
      }
    throw .helm(
      "chart \(goQuoted(name)) matching \(version) not found in \(repository) index. "
        + "(try 'helm repo update'): \(reason)")
  }

  /// The chart at `oci://REGISTRY/NAME[:TAG]`; nil unless the registry is simulated.
  private static func registryEntry(_ reference: String, _ version: String, _ system: inout System)
    throws(Halt) -> ChartRepository.Entry?
  {
    guard let slash = reference.lastIndex(of: "/"),
      let index = ChartRepository.registry(at: String(reference[..<slash]))
    else { return nil }
    let last: Substring = reference[slash...].dropFirst()
    let name = String(last.prefix { $0 != ":" })
    let tag = String(last.dropFirst(name.count + 1))
    guard tag.isEmpty || version.isEmpty || tag == version else {
      throw .helm("chart reference and version mismatch: \(version) is not \(tag)")
    }
    let constraint: String = tag.isEmpty ? version : tag
    guard let entry = index.entry(name, constraint) else {
      system.report(index.limitation(ofMissing: name, version: constraint))
      throw .helm("\(reference.dropFirst("oci://".count)): not found")
    }
    system.report(index.standInNote)
    return entry
  }

  private static func newest(
    _ name: String, _ version: String, in index: ChartRepository, _ system: inout System
  )
    -> ChartRepository.Entry?
  {
    guard let entry = index.entry(name, version) else {
      system.report(index.limitation(ofMissing: name, version: version))
      return nil
    }
    if !version.isEmpty, version != entry.version {
      let requested: String = version.contains(where: " =".contains) ? goQuoted(version) : version
      system.printError(
        "level=WARN msg=\"unable to find exact version requested; falling back to closest available version\" "
          + "chart=\(name) requested=\(requested) selected=\(entry.version)")
    }
    return entry
  }
}
