import APIServing
import ClusterAPI
import Docker
import Kubectl
import Manifest
import Messages
import Tree

/// Finds the lines of an editor's text that kubectl or Docker would refuse or misread.
package struct DraftCheck {
  /// Lines are counted from 1.
  package typealias Problem = (line: Int, reason: Reason)

  private static let byteLimit: Int = 50_000
  private static let limit: Int = 20
  private let text: String
  private let lines: [String]

  /// A text of `byteLimit` bytes or more is not checked.
  package init(_ text: String) {
    self.text = text.utf8.count < Self.byteLimit ? text : ""
    lines = self.text.scannedLines
  }

  package func dockerfileProblems() -> [Problem] {
    if case let found = lookalikes(in: "Dockerfile"), !found.isEmpty { return found }
    do throws(DockerfileError) { _ = try Dockerfile(parsing: text) } catch {
      guard let line = error.lines?.lowerBound else { return [] }
      let message: String = error.message.replacing(
        "dockerfile parse error on line \(line): ", with: "")
      var fix = Text("Correct the instruction's arguments", "改正该指令的参数")
      if error.mistake == .beforeFrom { fix = Text("Put FROM first", "把 FROM 写在最前面") }
      if error.mistake == .unknownInstruction {
        fix = Text(
          "Begin with an instruction, or end the line above with \\", "以有效的指令开头，或在上一行末尾加 \\")
      }
      return [
        (
          line,
          Reason(
            .command, .invalid(.file("Dockerfile")),
            Text("Docker reports: " + message, "Docker 无法解析这一行：" + message), fix: fix)
        )
      ]
    }
    return []
  }

  /// - Parameter console: nil to check only the syntax.
  package func yamlProblems(at path: String, in console: Console?) -> [Problem] {
    // A Helm template is YAML only after it has been rendered.
    guard !text.contains("{{") else { return [] }
    if case let found = lookalikes(in: path), !found.isEmpty { return found }
    let release: Release = console?.world.api.release ?? .defaultRelease
    let (documents, error) = Manifest.reading(text, fallsBackToYAML: release.has(.yamlFallback))
    let twice = Reason(
      .command, .invalid(.file(path)),
      Text("This key appears twice, so its earlier value is lost", "这个键出现了两次，前一个值会丢失"),
      fix: Text("Remove one, or put a line of --- between two objects", "删除其中一个，或用一行 --- 分隔两个对象"))
    var found: [Problem] = documents.flatMap(\.duplicateKeys).map { ($0.line, twice) }
    if let error {
      let (line, fix) = YAMLMistake.find(in: text) ?? (1, Text(error.message, error.message))
      var reason = Reason(
        .command, .invalid(.file(path)), Text("This line is not valid YAML", "这一行不是有效的 YAML"),
        fix: fix)
      reason.fix = lines.dropFirst(line - 1).first.flatMap(PunctuationHint.fix) ?? reason.fix
      found.append((line, reason))
    }
    let folder = String(path.reversed().drop { $0 != "/" }.reversed())
    // A file next to a kustomization.yaml or kustomization.yml may be a patch.
    let isKustomized: Bool =
      console.map { !Completer($0, PartialLine(word: folder + "kustomization.y")).files().isEmpty }
      ?? false
    for document in documents where found.count < Self.limit {
      // An indented first line forms a document by itself, so the rest of the manifest is lost.
      if let start = document.position(of: ""), start.column > 1, document.value.object?.count == 1,
        document.value["apiVersion"] != nil
      {
        let fix = Text("Remove its indentation", "去掉它的缩进")
        found.append(
          (
            start.line,
            Reason(
              .command, .invalid(.file(path)), Text("YAML ends after this line", "YAML 在这一行之后就结束了"),
              fix: fix)
          ))
      }
      let isPatch: Bool = isKustomized || path.contains("patch")
      found += (console?.world.api.faults(in: document.value, isPatch: isPatch) ?? [])
        .prefix(Self.limit).map { (line(of: $0.field, in: document), $0.reason()) }
    }
    return Array(found.sorted { $0.line < $1.line }.prefix(Self.limit))
  }

  private func line(of field: String, in document: ManifestDocument) -> Int {
    let line: Int = document.position(of: field)?.line ?? 1
    // Without its colon and space, `key:value` is the value of the key on the line above.
    guard line < lines.count, lines[line - 1].trimmed.hasSuffix(":") else { return line }
    let next: String = lines[line].trimmed + " "
    return next.contains(": ") || "#- ".contains(next.prefix(1)) ? line : line + 1
  }

  /// Finds full-width characters and curly quotes in place of syntax. The parser often accepts
  /// them.
  private func lookalikes(in path: String) -> [Problem] {
    let sentence = Text("A character here looks like syntax but is ordinary text", "这一行含有全角字符或弯引号")
    // Quoted text, prose and block scalars have their own punctuation.
    let isText = { (c: Character) in c == "\"" || c == "'" || c.isLetter && !c.isASCII }
    var found: [Problem] = []
    var blockIndent: Int = .max
    for (index, line) in lines.enumerated() where found.count < Self.limit {
      let indent: Int = line.prefix { $0 == " " }.count
      if indent > blockIndent || indent == line.count { continue }
      let words = line.split(separator: " ").drop { $0 == "-" }.prefix { $0.first != "#" }
      blockIndent = ["|", ">"].contains(words.last?.first) ? indent : .max
      // Check the key, and the value only if it is one word, is a flow sequence or starts with a
      // non-ASCII character.
      let key = words.first?.prefix { !isText($0) } ?? ""
      let value = words.dropFirst().joined()
      let isCode: Bool = words.count == 2 || value.first == "[" || value.first?.isASCII == false
      let code: String = key + (isCode && !value.contains(where: isText) ? String(value) : "")
      guard let fix = PunctuationHint.fix(for: code) else { continue }
      found.append((index + 1, Reason(.command, .invalid(.file(path)), sentence, fix: fix)))
    }
    return found
  }
}
