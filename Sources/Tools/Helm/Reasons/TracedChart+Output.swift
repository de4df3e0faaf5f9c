import Charts
import Cluster
import GoTemplates
import Kubectl
import Manifest
import Messages
import Resources
import Tree

// Why a template's output is not YAML, or not a valid object. A repair is named only if it works.
extension TracedChart {
  /// The most actions whose output is changed on trial.
  private static let mostTried: Int = 12

  private struct Repair {
    let output: String
    let problem: Text
    let fix: Text
    var isIndentation: Bool = false
  }

  var invalidYAML: Reason? {
    guard
      let file = files.first(where: {
        !$0.path.hasSuffix("NOTES.txt") && !Rendering.accepts($0.content)
      })
    else { return nil }
    let failed: Int? = Manifest.reading(file.content).error?.line
    let command: String = run.repeated("template") + " --debug"
    let repaired: Reason? = repair(of: file.path, upTo: failed ?? .max, command) { text, added in
      // Mistakes tend to recur, so a later error is progress.
      Rendering.accepts(text)
        || failed.map { Manifest.reading(text).error?.line ?? 0 > $0 + added + 1 } == true
    }
    if let repaired { return repaired }
    guard let failed else { return nil }
    let isJoined: Bool = Set(pieces(ofLine: failed, in: file.path).map(\.templateLine)).count > 1
    let number: Int = isJoined ? failed : YAMLMistake.find(in: file.content)?.line ?? failed
    guard let line: Int = pieces(ofLine: number, in: file.path).last?.templateLine else {
      return nil
    }
    let place: Text = run.name(file.path, line: line)
    let text: String = file.content.scannedLines.dropFirst(number - 1).first?.trimmed ?? ""
    return Reason(
      run.subject, .invalid(run.setting(file.path)),
      Text(
        "The output of \(place.english) is not valid YAML: \(text)",
        "\(place.chinese)的输出不是有效的 YAML：\(text)"),
      fix: isJoined
        ? Text(
          "Remove the dash from the {{- or -}} that joins it to the line above",
          "{{- 或 -}} 把该行与上一行连在了一起，请去掉其中的短横线")
        : YAMLMistake.reason(in: file.content, named: file.path)?.fix,
      evidence: run.evidence(file.path, line: line, from: max(1, line - 2)) + [
        Evidence(command, shows: text)
      ])
  }

  /// The first document that lacks `apiVersion` or `kind`.
  package var incompleteDocument: Reason? {
    for file in files where !file.path.hasSuffix("NOTES.txt") {
      let documents: [ManifestDocument] = Manifest.reading(file.content).documents
      guard
        let key = ["apiVersion", "kind"].first(where: { key in
          documents.contains { $0.value.string(at: key).isEmpty }
        })
      else { continue }
      let name: String = run.ownFile(file.path)?.path ?? file.path
      let comment: String? = file.content.scannedLines.first {
        $0.hasPrefix("#") && $0.contains(key + ":")
      }
      return Reason(
        run.subject, .missing(.field(key), namedBy: run.setting(file.path)),
        Text("\(name) renders a document without \(key)", "\(name) 渲染出的文档缺少 \(key)"),
        fix: comment == nil
          ? Text(
            "Add \(key), or move a file that is not a manifest out of templates",
            "补上 \(key)；如果该文件不是清单，请把它移出 templates 目录")
          : Text(
            "Move \(key) out of the comment; -}} joins a line to the one above",
            "把 \(key) 移出注释；-}} 会把下一行接到上一行末尾"),
        evidence: [Evidence(run.repeated("template"), shows: comment ?? "Source: " + file.path)])
    }
    return nil
  }

  /// Leads the API server's reason for refusing an object back to the chart.
  package func locate(_ refusal: Reason, in object: Value) -> Reason {
    let kind: String = object.string(at: "kind")
    let name: String = object.string(at: "metadata", "name")
    guard let template: String = field("kind", kind: kind, name: name)?.template else {
      return refusal
    }
    let command: String = run.repeated("template")
    var found: Field?
    if case .field(let path)? = refusal.rule.setting { found = field(path, kind: kind, name: name) }
    let content: String = files.first { $0.path == template }?.content ?? ""
    let misfits: Int = Self.misfits(in: content)
    if misfits > 0,
      let cause = repair(
        of: template, upTo: .max, command, { text, _ in Self.misfits(in: text) < misfits })
    {
      return refusal.withoutEvidence.because(cause)
    }
    if let lost = trace.lostRoot, found.map({ $0.value ?? .null == .null }) != false {
      return refusal.because(reason(for: lost))
    }
    guard let found, found.value != nil else { return refusal }
    if let path = inputs(of: found).first(where: { values[$0] == nil }),
      let location = trace.reads[path]
    {
      return refusal.because(
        unset(path, readBy: Code(text: ".Values." + path.dotted, location: location)))
    }
    var located: Reason = refusal.from(origin(of: found))
    if misfits > 0, let path = inputs(of: found).first, let layer = layers.winner(of: path)?.layer,
      layer.isSupplied, layer.file == nil,
      FieldPath.parts(of: found.path).map(String.init).contains(
        where: ["annotations", "labels", "nodeSelector", "data", "value"].contains)
    {
      located.fix =
        found.value?.object == nil
        ? Text(
          "Use --set-string, because --set makes numbers and Booleans",
          "改用 --set-string，因为 --set 会生成数字和布尔值")
        : Text(
          "Escape the dots in the key, as in --set-string 'a.example\\.com/b=c'",
          "转义键中的点号，如 --set-string 'a.example\\.com/b=c'")
    }
    located.evidence.append(Evidence(command, shows: found.text))
    return located
  }

  /// How many fields of the documents are unknown or have the wrong type.
  private static func misfits(in text: String) -> Int {
    let (documents, error) = Manifest.reading(text)
    guard error == nil else { return .max }
    return documents.reduce(0) { count, document in
      let tree: Value = document.value
      guard let type = Catalog.builtIn.first(where: { $0.resource.kind == tree.string(at: "kind") })
      else { return count }
      return count + ManifestCheck(type: type, manifest: tree, minor: .max).misfits().count
    }
  }

  /// The action whose output, if written another way, improves the file.
  /// - Parameter isBetter: gets the changed file and the number of lines that it has gained.
  private func repair(
    of template: String, upTo lastLine: Int, _ command: String, _ isBetter: (String, Int) -> Bool
  ) -> Reason? {
    let spans: [TemplateTrace.Span] = trace.spans[template] ?? []
    let texts: [String] = spans.map { $0.operand?.value.isNil == true ? "" : $0.text }
    guard spans.count < 2_000, texts.joined().utf8.count < 50_000 else { return nil }
    func breaks(_ text: String) -> Int { text.utf8.count { $0 == 0x0A } }
    var candidates: [(index: Int, repair: Repair)] = []
    var before: String = ""
    var line: Int = 1
    for index in spans.indices where line <= lastLine {
      if let operand = spans[index].operand {
        candidates += Self.repairs(of: texts[index], operand, after: before).map { (index, $0) }
      }
      before = String((before + texts[index]).suffix(400))
      line += breaks(texts[index])
    }
    for (index, repair) in (lastLine == .max ? candidates : candidates.reversed()).prefix(
      Self.mostTried)
    {
      var changed: [String] = texts
      // Two misplaced blocks can repeat a key, so that moving only one of them shows no progress.
      for other in candidates
      where lastLine == .max && repair.isIndentation && other.repair.isIndentation {
        changed[other.index] = other.repair.output
      }
      changed[index] = repair.output
      guard isBetter(changed.joined(), breaks(repair.output) - breaks(texts[index])) else {
        continue
      }
      let place: Text = run.name(spans[index].location)
      let first: String = texts[index].scannedLines.first { !$0.trimmed.isEmpty } ?? ""
      let start: Substring =
        texts[index].first == "\n"
        ? ""
        : texts[..<index].joined().split(separator: "\n", omittingEmptySubsequences: false).last
          ?? ""
      return Reason(
        run.subject, .invalid(run.setting(template)),
        Text(
          "The action on \(place.english) \(repair.problem.english)",
          place.chinese + repair.problem.chinese),
        fix: repair.fix,
        evidence: run.evidence(spans[index].location) + [
          Evidence(command, shows: (start + first).trimmed)
        ])
    }
    return nil
  }

  private static func repairs(of text: String, _ operand: Operand, after before: String) -> [Repair]
  {
    let above: String = before.scannedLines.last { !$0.trimmed.isEmpty } ?? ""
    let opens: Bool = [":", "|", "|-", ">", ">-"].contains(where: above.trimmed.hasSuffix)
    let depth: Int = above.prefix { $0 == " " || $0 == "-" }.count + (opens ? 2 : 0)
    if operand.value.map != nil || operand.value.items != nil {
      return [
        Repair(
          output: operand.value.map == nil ? " []" : " {}",
          problem: Text(
            "prints a map or list in Go's notation, not as YAML", "按 Go 的格式输出了映射或列表，而不是 YAML"),
          fix: Text("Add | toYaml | nindent \(depth)", "加上 | toYaml | nindent \(depth)"))
      ]
    }
    let lines: [String] = text.scannedLines.filter { !$0.trimmed.isEmpty }
    guard let margin: Int = lines.map({ $0.prefix { $0 == " " }.count }).min() else { return [] }
    if lines.count > 1 || margin > 0 || text.first == "\n" || before.last == "\n" {
      let block: String = lines.map {
        "\n" + String(repeating: " ", count: depth) + $0.dropFirst(margin)
      }.joined()
      let repair = Repair(
        output: block,
        problem: Text(
          "does not indent every line of its output by \(depth) spaces", "的输出没有每行都缩进 \(depth) 个空格"),
        fix: Text(
          "Write it as {{- … | nindent \(depth) }}; a named template needs include for that",
          "改写为 {{- … | nindent \(depth) }}；命名模板要用 include 才能接管道"), isIndentation: true)
      // A list may be level with its key, and the block under a key may be indented further.
      let isSound: Bool =
        (text.first == "\n" || before.last == "\n")
        && (margin == depth || opens && margin >= depth - (lines[0].trimmed.first == "-" ? 2 : 1))
      return isSound ? [] : [repair]
    }
    if before.last == ":", !above.contains(": ") {
      return [
        Repair(
          output: " " + text, problem: Text("leaves no space after the colon", "的输出与冒号之间没有空格"),
          fix: Text("Write a space and {{, without a dash", "在冒号后写空格和 {{，不要带短横线"))
      ]
    }
    guard (try? Decoding.yaml("a: " + text))?["a"]?.string == nil else { return [] }
    return [
      Repair(
        output: goQuoted(text),
        problem: Text(
          "prints \(text) without quotes, so YAML does not read it as a string",
          "输出的 \(text) 没有引号，YAML 不会把它当作字符串"),
        fix: Text(
          "Add | quote there; quotes in a values file do not reach the output",
          "在那里加上 | quote；values 文件中的引号不会出现在输出里"))
    ]
  }
}
