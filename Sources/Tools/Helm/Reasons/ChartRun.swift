import Charts
import Cluster
import Flags
import GoTemplates
import Messages
import Resources
import Tree

/// All the inputs of one rendering of a chart, saved so that `why` can render it again.
///
/// A `ClientNote` is data that a program leaves for explanations only. A `ValueLayer` is one source
/// of values, such as `values.yaml`, a `-f` file or a `--set` flag. `Evidence` is a command with
/// which the learner can confirm an explanation.
package struct ChartRun: ClientNote {
  /// The release's namespace and name.
  package let key: ObjectKey
  /// Nil unless the rendering was stored as a revision.
  package internal(set) var revision: Int?
  /// The requests for its objects that the API server refused.
  package internal(set) var refusals: [(object: Value, request: Request, response: Response)] = []
  /// True if the chart could not be rendered.
  package internal(set) var hasFailed: Bool = false
  var isRollback: Bool = false
  let input: ReleaseInput
  let options: @Sendable () -> RenderOptions

  package var outlivesProcess: Bool { revision != nil }
  var subject: Reason.Subject { revision == nil ? .command : .release(key) }

  /// - Parameter lookups: The results of the `lookup` function, keyed by its arguments.
  init(_ input: ReleaseInput, _ options: RenderOptions, lookups: [[String]: Value] = [:]) {
    key = ObjectKey(options.namespace, options.releaseName)
    self.input = input
    self.options = options.detached(for: input.chart, lookups: lookups)
  }

  package static func find(_ key: ObjectKey, revision: Int, in notes: [any ClientNote]) -> ChartRun?
  {
    notes.compactMap { $0 as? ChartRun }.last { $0.key == key && $0.revision == revision }
  }

  /// Returns the source that determines a value, such as `service.port`.
  package func origin(ofValue name: String) -> Origin? {
    var path: ValuePath = name.split(separator: ".").map(String.init)
    if path.first == "Values" { path.removeFirst() }
    guard !path.isEmpty, let found = input.layers.winner(of: path) else { return nil }
    let sources: [Origin.Source] = sources(of: path)
    return Origin(
      "\(path.dotted): \(found.layer[found.path].shown(at: path))", from: sources[0],
      Array(sources[1...]))
  }

  /// Returns the revision that a value was reused from, if any, and then the source that sets it.
  /// Empty if nothing sets the value.
  func sources(of path: ValuePath) -> [Origin.Source] {
    guard let (layer, path) = input.layers.winner(of: path) else { return [] }
    let reuse: Origin.Source? = layer.reusedFrom.map { .revision($0, release: key.name) }
    return [reuse, layer.source(of: path)].compactMap { $0 }
  }

  /// `helm VERB RELEASE` in the release's namespace.
  func command(_ verb: String) -> String {
    "helm \(verb) \(key.name)" + (key.namespace == "default" ? "" : " -n " + key.namespace)
  }

  /// Like `command`, but with this run's chart and value flags.
  func commandWithInputs(_ verb: String) -> String {
    let source: [String] = ["repo", "version"].filter(input.flags.isSet).map {
      "--\($0) " + shellQuoted(input.flags.string($0))
    }
    let values: [String] = input.supplied.compactMap(\.argument).filter { !$0.isEmpty }
    return ([command(verb), shellQuoted(input.reference)] + source + values).joined(separator: " ")
  }

  /// Returns a `helm get values` command that shows a value of the stored release, as evidence.
  func stored(_ value: Value?, at path: ValuePath, _ flags: String = "") -> [Evidence] {
    guard revision != nil, value != nil else { return [] }
    return [Evidence(command("get values") + flags, shows: value.excerpt(at: path))]
  }

  /// Returns the file for a template's internal name, if the chart is in a local folder.
  func localFile(_ template: String) -> ChartFile? {
    let inner = String(template.drop { $0 != "/" }.dropFirst())
    guard input.folder != nil, let file = input.chart.raw.first(where: { $0.path == inner }) else {
      return nil
    }
    return ChartFile(path: ChartFolder.joined(input.reference, inner), content: file.content)
  }

  /// Names a line of a template, for use in a sentence.
  func name(_ template: String, line: Int) -> Text {
    Origin.Source.file(localFile(template)?.path ?? template, line: line).name
  }

  func name(_ location: TemplateTrace.Location) -> Text { name(location.file, line: location.line) }

  /// Returns a command that prints a template's line, or nothing if the chart is not in a folder.
  func evidence(_ template: String, line: Int, from first: Int? = nil) -> [Evidence] {
    localFile(template).map { [.line(line, of: $0.path, $0.content, from: first)] } ?? []
  }

  func evidence(_ location: TemplateTrace.Location) -> [Evidence] {
    evidence(location.file, line: location.line)
  }

  func setting(_ template: String) -> Setting { .file(localFile(template)?.path ?? template) }
}

extension ReleaseInput {
  /// Every source of values. Later ones win.
  var layers: [ValueLayer] { (reusedDefaults ?? defaults) + supplied }

  /// The values files of the subcharts, and last the chart's own.
  var defaults: [ValueLayer] {
    var original: Chart = chart
    original.values = ignoredDefaults ?? chart.values
    return defaults(of: original, under: [], in: "")
  }

  /// Returns the defaults of a chart or subchart, after those of its own subcharts. Its values are
  /// nested under `keys`, and its files are under the folder `prefix`.
  private func defaults(of part: Chart, under keys: ValuePath, in prefix: String) -> [ValueLayer] {
    var layer = ValueLayer(
      source: .default(of: "chart " + part.name),
      values: keys.reversed().reduce(part.values) { [$1: .object($0)] }, depth: keys.count)
    if let folder, let file = chart.raw.first(where: { $0.path == prefix + "values.yaml" }) {
      layer.source = .file(ChartFolder.joined(reference, file.path), line: nil)
      layer.file = ChartFile(path: folder + "/" + file.path, content: file.content)
    }
    var layers: [ValueLayer] = []
    for subchart in part.subcharts {
      let aliases: [String] = part.dependencies.filter { $0["name"]?.string == subchart.name }
        .map { $0["alias"]?.string ?? subchart.name }
      for key in aliases.isEmpty ? [subchart.name] : aliases where layers.count < 200 {
        layers += defaults(
          of: subchart, under: keys + [key], in: "\(prefix)charts/\(subchart.name)/")
      }
    }
    return layers + [layer]
  }
}

extension [ValueLayer] {
  /// Returns the layer that determines a value, and the value's path in that layer. A parent's
  /// global value overrides a subchart's.
  func winner(of path: ValuePath) -> (layer: ValueLayer, path: ValuePath)? {
    let global: ValuePath = ValuePath(path.drop { $0 != "global" })
    for candidate in global.isEmpty ? [path] : [global, path] {
      if let layer = last(where: { $0[candidate] != nil }) { return (layer, candidate) }
    }
    return nil
  }

  func value(at path: ValuePath) -> Value? { winner(of: path).flatMap { $0.layer[$0.path] } }
}
