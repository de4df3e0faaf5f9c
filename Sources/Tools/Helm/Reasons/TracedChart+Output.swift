import Charts
import Cluster
import GoTemplates
import Kubectl
import Manifest
import Messages
import Resources
import Tree

// Explains why a template's output is not YAML or not a valid object. A repair is suggested only
// after a trial shows that it works.
//
// `files` is the rendered output, and `trace.spans` divides each file into literal text and the
// output of single actions, which have an `operand`. The `why` command shows the results.
extension TracedChart {
  /// The maximum number of repairs to try.
  private static let trialLimit: Int = 12

  /// Alternative output for one template action, with the explanation to show if it helps.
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
    let errorLine: Int? = Manifest.reading(file.content).error?.line
    let command: String = run.commandWithInputs("template") + " --debug"
    let repaired: Reason? = repair(of: file.path, upTo: errorLine ?? .max, command) { text, added in
      // Mistakes tend to recur, so a later error is progress.
      Rendering.accepts(text)
        || errorLine.map { Manifest.reading(text).error?.line ?? 0 > $0 + added + 1 } == true
    }
    if let repaired { return repaired }
    guard let errorLine else { return nil }
    // No repair helped. An output line made of several template lines suggests a stray `{{-`.
    let isJoined: Bool = Set(pieces(ofLine: errorLine, in: file.path).map(\.templateLine)).count > 1
    let number: Int = isJoined ? errorLine : YAMLMistake.find(in: file.content)?.line ?? errorLine
    guard let line: Int = pieces(ofLine: number, in: file.path).last?.templateLine else {
      return nil
    }
    let position: Text = run.name(file.path, line: line)
    let text: String = file.content.scannedLines.dropFirst(number - 1).first?.trimmed ?? ""
    return Reason(
      run.subject, .invalid(run.setting(file.path)),
      Text(
        "The output of \(position.english) is not valid YAML: \(text)",
        "\(position.chinese)的输出不是有效的 YAML：\(text)"),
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
      let name: String = run.localFile(file.path)?.path ?? file.path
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
        evidence: [
          Evidence(run.commandWithInputs("template"), shows: comment ?? "Source: " + file.path)
        ])
    }
    return nil
  }

  /// Traces the API server's reason for rejecting an object back to a template or value.
  package func locate(_ refusal: Reason, in object: Value) -> Reason {
    let kind: String = object.string(at: "kind")
    let name: String = object.string(at: "metadata", "name")
    guard let template: String = field("kind", kind: kind, name: name)?.template else {
      return refusal
    }
    let command: String = run.commandWithInputs("template")
    var found: Field?
    if case .field(let path)? = refusal.rule.setting { found = field(path, kind: kind, name: name) }
    let content: String = files.first { $0.path == template }?.content ?? ""
    let misfits: Int = Self.misfits(in: content)
    // First cause: an action whose repair removes schema violations.
    if misfits > 0,
      let cause = repair(
        of: template, upTo: .max, command, { text, _ in Self.misfits(in: text) < misfits })
    {
      return refusal.withoutEvidence.because(cause)
    }
    // Second: the field is absent or null, and a template read `.Values` from the wrong dot.
    if let lost = trace.lostRoot, found.map({ $0.value ?? .null == .null }) != false {
      return refusal.because(reason(for: lost))
    }
    guard let found, found.value != nil else { return refusal }
    // Third: the field is computed from a value that is not set.
    if let path = inputs(of: found).first(where: { values[$0] == nil }),
      let location = trace.reads[path]
    {
      return refusal.because(
        unset(path, readBy: Code(text: ".Values." + path.dotted, location: location)))
    }
    // Otherwise name the field's origin, with advice if `--set` filled a field that needs a string.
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

  /// Counts the fields that are unknown or have the wrong type. Invalid YAML counts as `Int.max`.
  private static func misfits(in text: String) -> Int {
    let (documents, error) = Manifest.reading(text)
    guard error == nil else { return .max }
    return documents.reduce(0) { count, document in
      let tree: Value = document.value
      guard let type = Catalog.builtIn.first(where: { $0.resource.kind == tree.string(at: "kind") })
      else { return count }
      return count + ManifestCheck(type: type, manifest: tree, minor: .max).schemaFaults().count
    }
  }

  /// Finds the template action whose repair improves the rendered file.
  /// - Parameter lastLine: The output line of the YAML error, or `Int.max` if there is none.
  /// - Parameter isBetter: Receives the repaired file and the number of lines that it has gained.
  private func repair(
    of template: String, upTo lastLine: Int, _ command: String, _ isBetter: (String, Int) -> Bool
  ) -> Reason? {
    let spans: [TemplateTrace.Span] = trace.spans[template] ?? []
    let texts: [String] = spans.map { $0.operand?.value.isNil == true ? "" : $0.text }
    guard spans.count < 2_000, texts.joined().utf8.count < 50_000 else { return nil }
    func newlineCount(_ text: String) -> Int { text.utf8.count { $0 == 0x0A } }
    var candidates: [(index: Int, repair: Repair)] = []
    var before: String = ""
    var line: Int = 1
    for index in spans.indices where line <= lastLine {
      if let operand = spans[index].operand {
        candidates += Self.repairs(of: texts[index], operand, after: before).map { (index, $0) }
      }
      before = String((before + texts[index]).suffix(400))
      line += newlineCount(texts[index])
    }
    // With a YAML error, start at the action nearest to it.
    for (index, repair) in (lastLine == .max ? candidates : candidates.reversed()).prefix(
      Self.trialLimit)
    {
      var changed: [String] = texts
      // Two misindented blocks can repeat a key, and then repairing only one shows no progress.
      for other in candidates
      where lastLine == .max && repair.isIndentation && other.repair.isIndentation {
        changed[other.index] = other.repair.output
      }
      changed[index] = repair.output
      guard isBetter(changed.joined(), newlineCount(repair.output) - newlineCount(texts[index]))
      else {
        continue
      }
      let position: Text = run.name(spans[index].location)
      let first: String = texts[index].scannedLines.first { !$0.trimmed.isEmpty } ?? ""
      let start: Substring =
        texts[index].first == "\n"
        ? ""
        : texts[..<index].joined().split(separator: "\n", omittingEmptySubsequences: false).last
          ?? ""
      return Reason(
        run.subject, .invalid(run.setting(template)),
        Text(
          "The action on \(position.english) \(repair.problem.english)",
          position.chinese + repair.problem.chinese),
        fix: repair.fix,
        evidence: run.evidence(spans[index].location) + [
          Evidence(command, shows: (start + first).trimmed)
        ])
    }
    return nil
  }

  /// Returns candidate repairs for an action's output. `before` is the output that precedes it.
  private static func repairs(of text: String, _ operand: Operand, after before: String) -> [Repair]
  {
    let above: String = before.scannedLines.last { !$0.trimmed.isEmpty } ?? ""
    let opensBlock: Bool = [":", "|", "|-", ">", ">-"].contains(where: above.trimmed.hasSuffix)
    let depth: Int = above.prefix { $0 == " " || $0 == "-" }.count + (opensBlock ? 2 : 0)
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
    // Output that spans or starts a line is a block, which may need other indentation.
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
      let isCorrect: Bool =
        (text.first == "\n" || before.last == "\n")
        && (margin == depth
          || opensBlock && margin >= depth - (lines[0].trimmed.first == "-" ? 2 : 1))
      return isCorrect ? [] : [repair]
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
