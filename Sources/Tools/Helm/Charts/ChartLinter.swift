import Charts
import Manifest
import Messages
import Resources
import Tree

/// The rules of `helm lint`.
struct ChartLinter {
  enum Severity: Comparable { case info, warning, error }

  let files: [ChartFile]
  let folder: String
  let hasTemplates: Bool
  var findings: [(severity: Severity, text: String)] = []
  /// What Helm logs to standard error, such as the message of `required`.
  var warnings: [String] = []

  /// Runs all the rules and collects `findings`. Throws only for a feature that is not simulated.
  mutating func run(_ values: Fields, _ options: RenderOptions) throws(ChartFailure) {
    try checkMetadata(content(of: "Chart.yaml") ?? "")
    do throws(ChartFailure) { try check(values: values, options) } catch {
      try add(error, "values.yaml")
    }
    if !hasTemplates { add(.warning, "templates/", "directory does not exist") }
    let chart: Chart
    do throws(ChartFailure) {
      chart = try Chart(files: files, unpack: ChartArchive.unpack)
    } catch {
      if hasTemplates { try add(error, "templates/") }
      return try add(error.prefixed("unable to load chart\n\t"), "")
    }
    // Helm merges the values twice, and skips the templates if the first merge fails.
    if hasTemplates, let merged: Fields = try? chart.computedValues(values) {
      var rendering = Rendering()
      do throws(ChartFailure) {
        let rendered: [ChartFile] = try chart.renderFiles(
          values: merged, options: options, into: &rendering)
        try check(rendered, of: chart, options)
      } catch {
        try add(error, "templates/")
      }
      warnings = rendering.warnings
    }
    checkDependencies(of: chart)
    try checkDefinitions(of: chart)
  }

  mutating func add(_ severity: Severity, _ location: String, _ message: String) {
    let label: String =
      switch severity {
      case .info: "INFO"
      case .warning: "WARNING"
      case .error: "ERROR"
      }
    findings.append((severity, "[\(label)] \(location): \(message)"))
  }

  mutating func add(_ failure: ChartFailure, _ location: String) throws(ChartFailure) {
    guard case .helm(let message) = failure else { throw failure }
    add(.error, location, message)
  }

  private func content(of path: String) -> String? { files.first { $0.path == path }?.content }

  private mutating func check(values: Fields, _ options: RenderOptions) throws(ChartFailure) {
    guard let text: String = content(of: "values.yaml") else {
      return add(.info, "values.yaml", "file does not exist")
    }
    let defaults: Fields
    do throws(ChartFailure) {
      defaults = try Decoding.object(Decoding.yaml(text).withFloats, "common.Values")
    } catch {
      throw error.prefixed("unable to parse YAML: ")
    }
    guard let schema: String = content(of: "values.schema.json"), !schema.isEmpty,
      !options.skipsSchemaValidation
    else { return }
    let problems: String = try ValuesSchema.report(
      .object(ChartValues.coalesced(values, over: defaults)), against: schema)
    if !problems.isEmpty { throw .helm(problems) }
  }

  /// The fields of a document that the rules read.
  private struct Header {
    var apiVersion: String
    var kind: String
    var name: String

    init(_ value: Value) throws(ChartFailure) {
      let object: Fields = try Decoding.object(value, "rules.k8sYamlStruct")
      apiVersion = try Decoding.string(
        Decoding.member("apiVersion", of: object), field: "k8sYamlStruct.apiVersion")
      kind = try Decoding.string(Decoding.member("kind", of: object), field: "k8sYamlStruct.Kind")
      let metadata: Fields = try Decoding.object(
        Decoding.member("metadata", of: object), "rules.k8sYamlMetadata",
        field: "k8sYamlStruct.Metadata")
      name = try Decoding.string(
        Decoding.member("name", of: metadata), field: "k8sYamlMetadata.Metadata.Name")
    }
  }

  /// Returns the header of each document. If the file is invalid, adds a finding and returns nil.
  private mutating func headers(in text: String, path: String) throws(ChartFailure) -> [Header]? {
    var headers: [Header] = []
    do throws(ChartFailure) {
      let manifest: Manifest
      // Helm also accepts YAML that starts like JSON.
      let source: String = text.trimmed.hasPrefix("{") ? "---\n" + text : text
      do throws(ManifestError) { manifest = try Manifest(parsing: source) } catch {
        throw .helm(error.message)
      }
      for document in manifest.documents where !document.value.isNull {
        headers.append(try Header(document.value))
      }
      return headers
    } catch {
      try add(error.prefixed("unable to parse YAML: "), path)
      return nil
    }
  }

  private mutating func check(_ rendered: [ChartFile], of chart: Chart, _ options: RenderOptions)
    throws(ChartFailure)
  {
    let texts: [String: String] = Dictionary(rendered.map { ($0.path, $0.content) }) { $1 }
    for path in chart.templates.map(\.path) {
      let name: Substring = path.split(separator: "/").last ?? ""
      let suffix: String = name.lastIndex(of: ".").map { String(name[$0...]) } ?? ""
      if ![".yaml", ".yml", ".tpl", ".txt"].contains(suffix) {
        add(
          .error, path,
          "file extension '\(suffix)' not valid. Valid extensions are .yaml, .yml, .tpl, or .txt")
      }
      guard [".yaml", ".yml"].contains(suffix.lowercased()),
        let text = texts[chart.name + "/" + path],
        let first = text.scannedLines.first(where: { !$0.trimmed.isEmpty })
      else { continue }
      if first.hasPrefix(" ") || first.hasPrefix("\t") {
        add(
          .warning, path,
          "document starts with an illegal indent: \(goQuoted(first)), "
            + "which may cause parsing problems")
      }
      guard let headers: [Header] = try headers(in: text, path: path) else { return }
      let hasSelector: Bool = text.contains("matchLabels") || text.contains("matchExpressions")
      for header in headers { check(header, in: path, hasSelector: hasSelector, options) }
    }
  }

  private mutating func check(
    _ object: Header, in path: String, hasSelector: Bool, _ options: RenderOptions
  ) {
    let kind: String = object.kind
    let name: String = object.name
    let problems: [String] =
      switch kind.lowercased() {
      case "service": NameRules.dns1035Label(name)
      case "namespace": NameRules.dns1123Label(name)
      case "certificatesigningrequest": []
      case "role", "clusterrole", "rolebinding", "clusterrolebinding":
        [".", ".."].filter { $0 == name }.map { "may not be '\($0)'" }
          + "/%".filter(name.contains).map { "may not contain '\($0)'" }
      default: NameRules.dns1123Subdomain(name)
      }
    if !problems.isEmpty {
      let list: String = problems.map { "metadata.name: Invalid value: \(goQuoted(name)): \($0)" }
        .joined(separator: ", ")
      add(
        .warning, path,
        "object name does not conform to Kubernetes naming requirements: \(goQuoted(name)): "
          + (problems.count > 1 ? "[\(list)]" : list))
    }
    if let row: [String] = Self.deprecations["\(object.apiVersion) \(kind)"],
      options.kubeRelease >= (1, Int(row[2]) ?? 0)
    {
      let removal: String = row[3] == "-" ? "" : ", unavailable in v1.\(row[3])+"
      let replacement: String = row.count > 4 ? "; use \(row[4])" : ""
      add(
        .warning, path,
        "\(row[0]) \(kind) is deprecated in v1.\(row[2])+" + removal + replacement)
    }
    if ["Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"].contains(kind), !hasSelector {
      add(
        .error, path,
        "a \(kind) must contain matchLabels or matchExpressions, and \(goQuoted(name)) does not")
    }
  }

  /// The rows of deprecated-apis.txt, keyed by API version and kind. The cells are the API version,
  /// the kind, the minor release of the deprecation, that of the removal or `-`, and an optional
  /// replacement.
  private static let deprecations: [String: [String]] = RowFile(
    "deprecated-apis.txt", text: EmbeddedFiles.text
  )
  .read(into: [:]) { found, row in
    let cells: [RowFile.Row] = try row.cells(count: 4...5, joinsRest: true)
    for cell in cells[2...3] where cell.text != "-" { _ = try cell.value("release") { Int($0) } }
    found[cells[0].text + " " + cells[1].text] = cells.map(\.text)
  }

  private mutating func checkDefinitions(of chart: Chart) throws(ChartFailure) {
    guard files.contains(where: { $0.path.hasPrefix("crds/") }) else { return }
    for file in chart.crds {
      let path: String = "crds/" + (file.path.split(separator: "/crds/").last ?? "")
      guard let headers: [Header] = try headers(in: file.content, path: path) else { return }
      for header in headers {
        if !header.apiVersion.hasPrefix("apiextensions.k8s.io") {
          add(.error, path, "apiVersion is not in 'apiextensions.k8s.io'")
        }
        if header.kind != "CustomResourceDefinition" {
          add(.error, path, "object kind is not 'CustomResourceDefinition'")
        }
      }
    }
  }

  private mutating func checkDependencies(of chart: Chart) {
    let declared: [String] = chart.dependencies.compactMap { $0["name"]?.string }
    let undeclared: [String] = chart.subcharts.map(\.name).filter { !declared.contains($0) }
    let checks: [(Severity, String, [String])] = [
      (.error, "metadata", undeclared), (.warning, "directory", chart.missingDependencies),
    ]
    for (severity, location, names) in checks where !names.isEmpty {
      add(
        severity, folder,
        "chart \(location) is missing these dependencies: \(names.joined(separator: ","))")
    }
  }
}
