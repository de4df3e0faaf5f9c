import Tree

/// A line a grade: for spreadsheets and for pages.
extension Grade {
  static let columns = [
    "file", "learner", "lesson", "score", "maximum", "passed", "lines", "seconds", "remarks",
  ]

  var row: [String] {
    [
      file, learner, lesson.isEmpty ? kind : lesson, score.points, maximum.points,
      hasPassed.map { $0 ? "yes" : "no" } ?? "", String(lines),
      String(time / 1000), problem ?? remarks.joined(separator: "; "),
    ]
  }

  /// Short remarks on the file for the teacher.
  private var remarks: [String] {
    var remarks: [String] = []
    if let changedAt { remarks.append("changed after it was recorded, at line \(changedAt)") }
    if let divergence { remarks.append("comes out differently from line \(divergence.number)") }
    if !isEnded { remarks.append("breaks off") }
    return remarks
  }
}

extension String {
  /// The text as a field of RFC 4180. A spreadsheet would take some beginnings for a formula.
  var csvField: String {
    let plain = inOneLine
    let isFormula = plain.first.map { "=+-@".contains($0) } ?? false
    let text = isFormula ? "'" + plain : plain
    guard text.contains(where: { $0 == "," || $0 == "\"" }) else { return text }
    return "\"" + text.replacing("\"", with: "\"\"") + "\""
  }

  var markdownCell: String {
    var text = ""
    for character in inOneLine {
      if "\\|`*_<>[]&".contains(character) { text.append("\\") }
      text.append(character)
    }
    return text
  }
}
