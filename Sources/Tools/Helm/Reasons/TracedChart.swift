import Charts
import Cluster
import GoTemplates
import Manifest
import Messages
import Tree

/// A chart that was rendered again with a trace, which links its output to templates and values.
///
/// The trace divides each template's output into spans, each from literal text or from one action.
/// An action's span has an `operand`: the printed value, with the `.Values` paths that it was
/// computed from (`inputs`). `run` holds the saved inputs of the rendering, and `layers` the
/// sources of values, of which `winner(of:)` finds the one in effect. The `why` command uses this.
///
/// The extensions explain template errors (`+Faults`), invalid output (`+Output`), missing objects
/// (`+Absences`) and values with no effect (`+Unused`).
package struct TracedChart {
  let run: ChartRun
  let layers: [ValueLayer]
  let trace = TemplateTrace(rootNames: Chart.rootNames)
  /// Empty if a template failed.
  let files: [ChartFile]
  /// The merged values, which templates see as `.Values`.
  let values: Value

  package init(_ run: ChartRun) {
    self.run = run
    layers = run.input.layers
    var options: RenderOptions = run.options()
    options.trace = trace
    var rendering = Rendering()
    files =
      (try? run.input.chart.renderFiles(
        values: run.input.values, options: options, into: &rendering))
      ?? []
    values = .object(rendering.values)
  }

  /// The part of a span that is in one line of output.
  struct Piece {
    let span: TemplateTrace.Span
    let text: Substring
    /// The number of lines of the span that precede this piece.
    let offset: Int

    var templateLine: Int { span.location.line + (span.operand == nil ? offset : 0) }
  }

  /// A field of a rendered object, or the nearest enclosing one that the template wrote.
  struct Field {
    let template: String
    let path: String
    let value: Value?
    let text: String
    let pieces: [Piece]
  }

  /// Returns the pieces of one line of a template's output, omitting those that are only white
  /// space.
  func pieces(ofLine number: Int, in template: String) -> [Piece] {
    var line: Int = 1
    var found: [Piece] = []
    for span in trace.spans[template] ?? [] where line <= number {
      let parts = span.text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false)
      let offset: Int = number - line
      line += parts.count - 1
      guard offset < parts.count else { continue }
      let text = Substring(parts[offset])
      if !text.trimmed.isEmpty || span.operand != nil && parts.count == 1 {
        found.append(Piece(span: span, text: text, offset: offset))
      }
    }
    return found
  }

  /// Finds a field in the output. Nil if the chart does not render the object.
  func field(_ path: String, kind: String, name: String) -> Field? {
    let pathParts: [Substring] = FieldPath.parts(of: path)
    for file in files where file.content.contains(kind) {
      for document in Manifest.reading(file.content).documents
      where document.value.string(at: "kind") == kind
        && document.value.string(at: "metadata", "name") == name
      {
        guard let line: Int = document.position(of: path)?.line else { continue }
        return Field(
          template: file.path, path: path,
          value: FieldPath.fields(of: document.value).first {
            FieldPath.parts(of: $0.path.text) == pathParts
          }?.value,
          text: file.content.scannedLines.dropFirst(line - 1).first?.trimmed ?? "",
          pieces: pieces(ofLine: line, in: file.path))
      }
    }
    return nil
  }

  /// Returns the paths of the values that a field's text was computed from.
  func inputs(of field: Field) -> [ValuePath] {
    let keys: ValuePath = field.path.split(separator: ".").map { String($0.prefix { $0 != "[" }) }
    var found: [ValuePath] = []
    for piece in field.pieces {
      let isBlock: Bool = piece.span.text.utf8.contains(0x0A)
      let printed: String = piece.text.trimmed.filter { $0 != "\"" }
      // A line in flow style holds several fields.
      if !isBlock, piece.span.operand?.value.isNil == false, field.text.contains("{"),
        !field.value.canonical.contains(printed)
      {
        continue
      }
      for path in piece.span.operand?.inputs ?? [] where !path.isEmpty && !found.contains(path) {
        let value: Value? = values[path]
        let text: String = field.value?.goPrinted ?? printed
        // If the action printed a map, as `toYaml` does, the end of the field's path continues
        // inside it. Otherwise, an action of several lines counts only if it has the field's text.
        if let tail = keys.indices.first(where: { value?[Array(keys[$0...])] != nil }) {
          found.append(path + keys[tail...])
        } else if !isBlock
          || piece.span.operand?.inputs.count == 1 && value.canonical.contains(text)
          || value?.goPrinted == text
        {
          found.append(path)
        }
      }
    }
    return found
  }

  /// Returns the value or template line that produced an object's field, or nil if no template did.
  package func origin(ofField path: String, kind: String, name: String) -> Origin? {
    guard let found: Field = field(path, kind: kind, name: name), found.value != nil else {
      return nil
    }
    // A probe that names its port gets the number from the container's ports.
    let keys: [Substring] = path.split(separator: ".")
    if keys.last == "port", keys.dropLast(2).last?.hasSuffix("Probe") == true,
      found.value?.string != nil
    {
      for index in 0..<8 {
        let port: String = keys.dropLast(3).joined(separator: ".") + ".ports[\(index)]."
        guard field(port + "name", kind: kind, name: name)?.value == found.value else { continue }
        return origin(ofField: port + "containerPort", kind: kind, name: name)
      }
    }
    return origin(of: found)
  }

  func origin(of field: Field) -> Origin? {
    guard let piece: Piece = field.pieces.first else { return nil }
    let text: String = field.value.excerpt(at: field.path.split(separator: ".").map(String.init))
    let all: [ValuePath] = inputs(of: field)
    // The label quotes the value, unless it is a collection or comes from a credential.
    let isScalar: Bool = field.value?.object == nil && field.value?.array == nil
    let hasCredential: Bool = all.contains { values[$0]?.concealed(at: $0) != values[$0] }
    let line: String = field.text.hasSuffix("." + text) ? field.text : text
    let label: String = isScalar && !hasCredential ? line : field.path
    // Values from `-f` or `--set` are more likely to be of interest than the chart's defaults.
    let supplied: [ValuePath] = all.filter { layers.winner(of: $0)?.layer.isSupplied == true }
    let paths: [ValuePath] = supplied.isEmpty ? all : supplied
    if let origin = origin(label, withChartFieldsIn: field, besides: all) { return origin }
    // If the field uses no value, or one that is not set, the template itself is the origin.
    guard let first = paths.first, all.allSatisfy({ layers.winner(of: $0) != nil }) else {
      let localTemplate: ChartFile? = run.localFile(field.template)
      return Origin(
        label,
        from: localTemplate.map { .file($0.path, line: piece.templateLine) }
          ?? .default(of: "chart " + run.input.chart.name))
    }
    // Name the values that share the first one's source. For several, omit the line number.
    let layer: Origin.Source? = layers.winner(of: first)?.layer.source
    let named: [ValuePath] = paths.filter { layers.winner(of: $0)?.layer.source == layer }
    var sources: [Origin.Source] = run.sources(of: first)
    if named.count > 1, let layer { sources[sources.count - 1] = layer }
    return Origin(label, from: .values(named.prefix(3).map(\.dotted)), sources)
  }

  /// Lists every input of a value that also has a part from Chart.yaml, because any of them may be the wrong one.
  private func origin(_ label: String, withChartFieldsIn field: Field, besides inputs: [ValuePath])
    -> Origin?
  {
    let parts: [Piece] = field.pieces.filter { $0.span.operand?.inputs.isEmpty == true }
    let keys: [String] = ["appVersion", "version"].filter { key in
      parts.contains {
        !$0.text.isEmpty && String($0.text) == run.input.chart.metadata[key]?.string
      }
    }
    // An empty value that defaults to a Chart.yaml field is an input too.
    let paths: [ValuePath] =
      inputs
      + trace.defaulted.filter { use in
        parts.contains {
          ($0.span.location.file, $0.templateLine) == (
            use.code.location.file, use.code.location.line
          )
        }
      }.flatMap(\.operand.inputs)
    guard let key = keys.first, !paths.isEmpty else { return nil }
    var files: [String] = []
    for case .file(let path, _)? in paths.map({ layers.winner(of: $0)?.layer.source })
    where !files.contains(path) {
      files.append(path)
    }
    return Origin(
      label, from: .values(paths.map(\.dotted)),
      [.object((files + ["Chart.yaml (\(key))"]).joined(separator: " + "))])
  }

  /// Returns the known path that `path` was probably meant to be: another spelling, or the same
  /// keys at another depth.
  static func nearest(to path: ValuePath, among known: [ValuePath]) -> ValuePath? {
    let others: [ValuePath] = known.filter { !$0.starts(with: path) && !path.starts(with: $0) }
      .sorted { ($0.count, $0.dotted) < ($1.count, $1.dotted) }
    func letters(_ keys: ValuePath) -> String {
      keys.joined().lowercased().filter { $0.isLetter || $0.isNumber }
    }
    func isMisspelled(_ other: ValuePath) -> Bool {
      let pairs: [(String, String)] = zip(path, other).filter { $0 != $1 }
      guard other.count == path.count, pairs.count == 1, let (typed, key) = pairs.first else {
        return false
      }
      return Spelling.nearest(to: typed, among: [key.lowercased()]) != nil
        || min(typed.count, key.count) > 6 && key.hasPrefix(typed.dropLast())
    }
    func isMoved(_ other: ValuePath) -> Bool {
      let isShorter: Bool = other.count < path.count
      return other.last == path.last
        && (isShorter ? other.allSatisfy(path.contains) : path.allSatisfy(other.contains))
    }
    // Prefer other case or punctuation, then one misspelled key, then an unambiguous move.
    let joined: String = letters(path)
    let moved: [ValuePath] = others.filter(isMoved)
    return others.first { letters($0) == joined } ?? others.first(where: isMisspelled)
      ?? (moved.count(where: { $0.count == moved[0].count }) == 1 ? moved[0] : nil)
  }
}
