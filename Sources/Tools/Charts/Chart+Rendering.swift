import GoTemplates
import Sprig
import Tree

extension Chart {
  /// The built-in objects of a template.
  package static let rootNames: [String] = [
    "Values", "Release", "Chart", "Files", "Capabilities", "Template",
  ]

  /// Renders the chart as `helm install` does. The caller checks `isLibrary` and `missingDependencies` first.
  package func render(values: Fields, options: RenderOptions) throws(ChartFailure) -> Rendering {
    guard hasUsableFormat else { throw .unusableFormat }
    var rendering = Rendering()
    var notes: [String] = []
    let files: [ChartFile] = try renderFiles(values: values, options: options, into: &rendering)
    for file in files {
      if !file.path.hasSuffix("NOTES.txt") {
        try rendering.addDocuments(of: file)
      } else if options.rendersSubchartNotes || file.path == name + "/templates/NOTES.txt" {
        notes.append(file.content)
      }
    }
    rendering.notes = notes.joined(separator: "\n")
    rendering.manifests = InstallOrder.sorted(rendering.manifests, kind: \.kind)
    rendering.hooks = InstallOrder.sorted(rendering.hooks, kind: \.manifest.kind)
    return rendering
  }

  /// The output of each template, including NOTES.txt, sorted by path and not parsed.
  package func renderFiles(values: Fields, options: RenderOptions) throws(ChartFailure)
    -> [ChartFile]
  {
    var rendering = Rendering()
    return try renderFiles(values: values, options: options, into: &rendering)
  }

  /// The user's values over the defaults of the chart and its enabled subcharts.
  package func computedValues(_ values: Fields) throws(ChartFailure) -> Fields {
    var coalescing = Coalescing()
    return try coalescing.values(values, for: resolved(for: values), keepsNulls: false)
  }

  /// Also sets the CRDs, values and warnings of `rendering`.
  package func renderFiles(
    values: Fields, options: RenderOptions, into rendering: inout Rendering
  ) throws(ChartFailure) -> [ChartFile] {
    let chart: Chart
    do throws(ChartFailure) { chart = try resolved(for: values) } catch {
      throw error.prefixed("chart dependencies processing failed: ")
    }
    var coalescing = Coalescing()
    rendering.values = try coalescing.values(values, for: chart, keepsNulls: false)
    rendering.crds = chart.crds
    if !options.skipsSchemaValidation { try ValuesSchema.validate(rendering.values, for: chart) }
    if !options.isLinting, let range: String = metadata["kubeVersion"]?.string,
      !Self.satisfies(options.kubeVersion, range)
    {
      throw .helm(
        "chart requires kubeVersion: \(range) which is incompatible with Kubernetes \(options.kubeVersion)"
      )
    }
    let functions = ChartFunctions(options: options)
    let engine = TemplateEngine(functions: functions, missingKey: .zero, isRecentGo: true)
    defer { rendering.warnings = coalescing.warnings + functions.warnings }
    var sources: [Source] = []
    let root: TemplateValue = chart.collect(
      into: &sources, path: name, values: TemplateValue(.object(rendering.values)),
      shared: [("Release", options.release), ("Capabilities", options.capabilities)])
    engine.trace = options.trace
    if let trace = options.trace { Self.watch(root, as: [], trace) }
    do throws(TemplateFailure) { return try Self.run(sources, engine) } catch {
      throw error.chartFailure
    }
  }

  /// Registers the values of a chart and its subcharts with `trace`, under their paths.
  private static func watch(_ root: TemplateValue, as path: [String], _ trace: TemplateTrace) {
    trace.watch(root.map?["Values"] ?? .null, as: path)
    for (name, inner) in root.map?["Subcharts"]?.map?.entries ?? [] {
      watch(inner, as: path + [name], trace)
    }
  }

  /// A template with the root object that all templates of its chart share.
  private struct Source {
    var file: ChartFile
    var basePath: String
    var root: TemplateMap
    var depth: Int
  }

  /// Adds the templates of this chart and its subcharts to `sources`, and returns this chart's root
  /// object, which templates see as `$`.
  private func collect(
    into sources: inout [Source], path: String, values: TemplateValue,
    shared: [(String, TemplateValue)]
  ) -> TemplateValue {
    let chartValues = TemplateValue(members: values.map?.entries ?? [], type: .values)
    let children = TemplateMap([])
    for subchart in subcharts {
      children[subchart.name] = subchart.collect(
        into: &sources, path: path + "/charts/" + subchart.name,
        values: chartValues.map?[subchart.name] ?? .null, shared: shared)
    }
    let root = TemplateMap(shared, type: .values)
    root["Chart"] = ChartMetadata.templateValue(metadata, isRoot: path == name)
    root["Files"] = TemplateValue(
      members: files.map { ($0.path, $0.unread.map { .string($0) } ?? .bytes($0.content)) },
      type: .files)
    root["Values"] = chartValues
    root["Subcharts"] = .map(children)
    for template in templates where !isLibrary || template.path.baseName.hasPrefix("_") {
      let file = ChartFile(path: path + "/" + template.path, content: template.content)
      sources.append(
        Source(
          file: file, basePath: path + "/templates", root: root,
          depth: file.path.components("/").count))
    }
    return .map(root)
  }

  /// Parses and runs the templates. Deeper files are parsed first, so that a parent's named
  /// templates replace those of its subcharts.
  private static func run(_ sources: [Source], _ engine: TemplateEngine) throws(TemplateFailure)
    -> [ChartFile]
  {
    var seen: Set<String> = []
    let ordered: [Source] = sources.reversed().filter { seen.insert($0.file.path).inserted }.sorted
    {
      $0.depth != $1.depth ? $0.depth > $1.depth : $1.file.path.precedes($0.file.path)
    }
    for source in ordered {
      engine.definitions[source.file.path] = try engine.parse(
        source.file.content, name: source.file.path)
    }
    var files: [ChartFile] = []
    for source in ordered where !source.file.path.baseName.hasPrefix("_") {
      let path: String = source.file.path
      source.root["Template"] = TemplateValue(
        members: [("Name", .string(path)), ("BasePath", .string(source.basePath))], type: .values)
      let text: String = try engine.include(path, .map(source.root))
      try engine.spend(text.utf8.count * 6)
      files.append(ChartFile(path: path, content: text.withoutNoValue))
    }
    return files.sorted { $0.path.precedes($1.path) }
  }
}

extension RenderOptions {
  fileprivate var release: TemplateValue {
    TemplateValue(members: [
      ("Name", .string(releaseName)), ("Namespace", .string(namespace)),
      ("IsUpgrade", .bool(isUpgrade)),
      ("IsInstall", .bool(!isUpgrade && !isLinting)), ("Revision", .int(Int64(revision))),
      ("Service", .string("Helm")),
    ])
  }

  package var kubeRelease: (major: Int, minor: Int) {
    let numbers: [Int] = kubeVersion.split { !$0.isNumber }.compactMap { Int($0) } + [0, 0]
    return (numbers[0], numbers[1])
  }

  fileprivate var capabilities: TemplateValue {
    let kubernetes: [(String, TemplateValue)] = [
      ("Version", .string(kubeVersion)), ("Major", .string(String(kubeRelease.major))),
      ("Minor", .string(String(kubeRelease.minor))),
    ]
    let helm: [(String, TemplateValue)] = [
      ("Version", .string(helmVersion)), ("GitCommit", .string("")),
      ("GitTreeState", .string("clean")),
      ("GoVersion", .string("go1.26.3")), ("KubeClientVersion", .string("v1.36")),
    ]
    func printed(_ members: [(String, TemplateValue)]) -> String {
      members.compactMap(\.1.string).joined(separator: " ")
    }
    let apis: String = apiVersions.joined(separator: " ")
    return TemplateValue(
      members: [
        ("KubeVersion", TemplateValue(members: kubernetes, type: .kubeVersion, text: kubeVersion)),
        (
          "HelmVersion",
          TemplateValue(members: helm, type: .helmVersion, text: "{\(printed(helm))}")
        ),
        (
          "APIVersions",
          TemplateValue(
            items: apiVersions.map(TemplateValue.string), type: TemplateList.apiVersions)
        ),
      ], type: .capabilities,
      text: "&{{\(kubeVersion) \(printed(kubernetes))} [\(apis)] {\(printed(helm))}}")
  }
}
