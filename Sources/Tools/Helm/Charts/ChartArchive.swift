import Archives
import Charts
import Files
import Tree

/// A packaged chart: a .tgz file with the chart in one top folder.
enum ChartArchive {
  /// The files without the top folder. `file.path` is for error messages.
  static func unpack(_ file: ChartFile) throws(ChartFailure) -> [ChartFile] {
    // In a transcript of release 0.10.0, a file from `tar -z` is not compressed.
    let bytes: Bytes = file.content.bytes
    guard let archive = TarArchive(parsing: (try? GzipFile.unpacked(bytes)) ?? bytes),
      !archive.entries.isEmpty
    else {
      if GzipFile.matches(bytes) {
        throw .notSimulated(
          "a chart archive that is damaged or expands to more than \(GzipFile.limit.count >> 20) MiB"
        )
      }
      if file.path.hasSuffix(".yaml") || file.path.hasSuffix(".yml") {
        throw .helm("file '\(file.path)' seems to be a YAML file, but expected a gzipped archive")
      }
      throw .helm(
        "file '\(file.path)' does not appear to be a gzipped archive; got 'text/plain; charset=utf-8'"
      )
    }
    var files: [ChartFile] = []
    for entry in archive.entries {
      guard let text = entry.node.text else { continue }
      let parts: [Substring] = entry.path.split(separator: "/")
      if parts == ["Chart.yaml"] { throw .helm("chart yaml not in base directory") }
      if parts.contains("..") { throw .helm("chart illegally references parent directory") }
      guard parts.count > 1 else {
        throw .helm(
          "chart illegally contains content outside the base directory: \(goQuoted(entry.path))")
      }
      files.append(ChartFile(path: parts.dropFirst().joined(separator: "/"), content: text))
    }
    if files.isEmpty { throw .helm("no files in chart archive") }
    return files
  }

  /// The archive, named NAME-VERSION.tgz.
  static func pack(_ chart: Chart, time: Int64) -> ChartFile {
    let entries: [TarArchive.Entry] = contents(of: chart).map {
      TarArchive.Entry($0.path, FileNode(.text($0.content), changed: time))
    }
    return ChartFile(
      path: "\(chart.name)-\(chart.version).tgz",
      content: GzipWriter.compressed(TarArchive(entries).bytes).text)
  }

  /// The files in Helm's order, below the top folder. Chart.yaml loses its comments.
  static func contents(of chart: Chart) -> [ChartFile] {
    var files: [ChartFile] = [ChartFile(path: "Chart.yaml", content: chart.metadata.yaml())]
    for name in ["Chart.lock", "values.yaml", "values.schema.json"] {
      files += chart.raw.filter { $0.path == name }
    }
    files += chart.templates + chart.files
    files += chart.subcharts.flatMap(contents).map {
      ChartFile(path: "charts/" + $0.path, content: $0.content)
    }
    return files.map { ChartFile(path: chart.name + "/" + $0.path, content: $0.content) }
  }
}
