import Cluster
import Manifest
import Messages
import Resources
import Tree

/// Locates the cause of a YAML syntax error by trying small repairs on nearby lines and parsing the
/// result.
package enum YAMLMistake {
  /// Returns the 1-based line to change and advice on how, or nil if the text is valid or too long.
  package static func find(in text: String) -> (line: Int, fix: Text)? {
    guard text.utf8.count < 50_000, let errorLine = Manifest.reading(text).error?.line else {
      return nil
    }
    let lines: [String] = text.scannedLines
    // Only the document with the error is read again.
    let start: Int = lines.prefix(errorLine - 1).lastIndex { $0.hasPrefix("---") } ?? 0
    let end: Int = lines.dropFirst(errorLine).firstIndex { $0.hasPrefix("---") } ?? lines.count
    // The lines up to the error, nearest first, without blank lines and comments.
    let above: [Int] = (start..<min(errorLine, end)).reversed().filter {
      !"#".contains(lines[$0].trimmed.first ?? "#")
    }
    // The parser notices an open quote or a shifted block many lines later.
    // So a distant line is a candidate if it is suspect, or if the indentation grows by more than
    // two spaces at it or after it. `depths[i + 1]` is the indentation of `lines[i]`.
    let depths: [Int] = [0] + lines.map { $0.prefix { $0 == " " }.count }
    let distant = above.dropFirst(3).filter {
      isSuspect(lines[$0]) || max(depths[$0 + 1] - depths[$0], depths[$0 + 2] - depths[$0 + 1]) > 2
    }
    var best = (
      cost: Int.max, line: min(errorLine, lines.count),
      fix: Text("Check it and the lines above", "检查该行及其上方")
    )
    // Try the three nearest lines, four distant ones, and the line after the error.
    for index in Array(above.prefix(3)) + distant.prefix(4) + [errorLine] where index < end {
      for (line, english, chinese) in repairs(of: lines[index]) {
        let changed: ArraySlice<String> = lines[start..<index] + [line] + lines[(index + 1)..<end]
        let (documents, error) = Manifest.reading(changed.joined(separator: "\n"))
        // Mistakes tend to recur, so a later error is progress.
        guard error == nil || error?.line ?? 0 > errorLine - start else { continue }
        let misfits: Int = documents.reduce(0) { $0 + Self.misfits(in: $1.value) }
        // Prefer a repair that parses, then one that fits the schema. A suspect line breaks ties.
        let cost: Int =
          2 * (error?.line.map { 100_000 - $0 } ?? misfits) + (isSuspect(line) ? 1 : 0)
        if cost < best.cost { best = (cost, index + 1, Text(english, chinese)) }
      }
    }
    return (best.line, best.fix)
  }

  /// True for an odd indentation, and for a quote or a bracket that the line does not close.
  private static func isSuspect(_ line: String) -> Bool {
    ["\"", "'", "[]", "{}"].contains { marks in line.count(where: marks.contains) % 2 == 1 }
      || line.prefix { $0 == " " }.count % 2 == 1
  }

  package static func reason(in text: String, named file: String) -> Reason? {
    guard let best = find(in: text) else { return nil }
    var reason = Reason(
      .command, .invalid(.file(file)),
      Text("Line \(best.line) of \(file) is not valid YAML", "\(file) 第 \(best.line) 行不是有效的 YAML"),
      fix: best.fix)
    let range: String = "\(max(1, best.line - 2)),\(best.line + 1)"
    if file != "STDIN" { reason.evidence = [Evidence("sed -n \(range)p \(shellQuoted(file))")] }
    return reason
  }

  /// Returns candidate replacements for a line, each with its advice in English and Chinese.
  private static func repairs(of line: String) -> [(line: String, english: String, chinese: String)]
  {
    let indent = line.prefix(while: \.isWhitespace)
    let body = line.drop(while: \.isWhitespace)
    func indented(_ depth: Int) -> String { String(repeating: " ", count: max(0, depth)) + body }
    guard indent.allSatisfy({ $0 == " " }) else {
      return (0...16).map { (indented($0), "Indent with plain spaces, not tabs", "用普通空格缩进，不要用制表符") }
    }
    let key: Substring = body.prefix { !":：".contains($0) }
    let start: String = "\(indent)\(key): "
    let value: Substring = body.dropFirst(key.count + 1)
    var repairs: [(String, String, String)] = [
      (start + value, "Put a colon and a space after the key", "在键后面写上半角冒号和空格"),
      (line.replacing("-", with: "- "), "Put a space after the dash", "在短横线后加空格"),
    ]
    if value.contains("{{") {
      repairs.append((start + "x", "Fill in the {{ }} placeholder, as Helm would", "填写 {{ }} 占位符"))
    } else if value.trimmed.count > 1 {
      repairs.append((start + "x", "Put the value in matching quotes or brackets", "给值加上成对的引号或括号"))
    }
    return repairs
      + [-1, 1, -2, 2, -3, 3, -4, 4].map { indent.count + $0 }.filter { $0 >= 0 }.map {
        (indented($0), "Indent it with \($0) spaces, not \(indent.count)", "改用 \($0) 个空格缩进")
      }
  }

  /// Counts a document's schema violations, to rank repairs that all give valid YAML. An
  /// unrecognizable document counts as 100.
  private static func misfits(in tree: Value) -> Int {
    let found = Catalog.builtIn.first { $0.resource.kind == tree.text("kind") }
    guard let type = found, tree["metadata"] != nil else { return 100 }
    return Shape.structure { type.structure }.unknownFields(in: tree).count
      + Metadata.shape.unknownFields(in: tree["metadata"] ?? .null).count
      + ((try? type.decode(tree)) == nil ? 1 : 0)
  }
}
