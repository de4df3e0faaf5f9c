import Tree

/// A file of a chart.
package struct ChartFile: Hashable, Sendable {
  /// Relative to the chart's folder, such as `templates/service.yaml`.
  package var path: String
  /// Binary content is escaped as in `Bytes.text`, because templates read files as strings.
  package var content: String
  /// For a file that has not been read yet, its location for `RenderOptions.readFile`. Such a file
  /// has an empty `content`, and is read when a template asks for it.
  package var unread: String?

  package init(path: String, content: String, unread: String? = nil) {
    self.path = path
    self.content = content
    self.unread = unread
  }
}

/// A loaded Helm chart with its subcharts. `Chart+Loading.swift` has the initializer.
package struct Chart: Sendable {
  /// Chart.yaml, with only the fields that Helm knows and without empty ones.
  /// `metadata.yaml()` is the output of `helm show chart`.
  package var metadata: Value
  /// The default values, from values.yaml.
  package var values = Fields()
  /// The text of values.schema.json.
  package var schema: String?
  /// The files under `templates/`.
  package var templates: [ChartFile] = []
  /// What templates see as `.Files`, which includes `crds/` and the README.
  package var files: [ChartFile] = []
  /// Every file that was loaded, including Chart.yaml, values.yaml and `charts/`.
  package var raw: [ChartFile] = []
  package var subcharts: [Chart] = []

  package var name: String { metadata["name"]?.string ?? "" }
  package var version: String { metadata["version"]?.string ?? "" }
  package var isLibrary: Bool { metadata["type"]?.string == "library" }
  package var hasUsableFormat: Bool { ["v1", "v2"].contains(metadata["apiVersion"]?.string) }
  /// The entries of `dependencies` in Chart.yaml.
  package var dependencies: [Value] { metadata["dependencies"]?.array ?? [] }

  /// The declared dependencies that are not in `charts/`.
  package var missingDependencies: [String] {
    dependencies.compactMap { $0["name"]?.string }.filter { name in
      !subcharts.contains { $0.name == name }
    }
  }

  /// The manifests under `crds/` of this chart and its subcharts. Paths start with the chart's name.
  package var crds: [ChartFile] {
    let direct: [ChartFile] = files.filter { file in
      file.path.hasPrefix("crds/")
        && [".yaml", ".yml", ".json"].contains { file.path.lowercased().hasSuffix($0) }
    }
    let inner: [ChartFile] = subcharts.flatMap(\.crds).map {
      ChartFile(path: "charts/" + $0.path, content: $0.content)
    }
    return (direct + inner).map { ChartFile(path: name + "/" + $0.path, content: $0.content) }
  }
}
