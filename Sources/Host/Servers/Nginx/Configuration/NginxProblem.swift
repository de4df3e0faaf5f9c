/// A configuration error or warning, such as `[emerg] unknown directive "x" in FILE:LINE`.
package struct NginxProblem: Error, Hashable, Sendable {
  package let text: String
  package let isWarning: Bool
  /// True when the syntax was valid and the problem was found after parsing.
  package var isLate = false
  /// The text without the file and line.
  let message: String
  let file: String?
  let lineNumber: Int?
  /// The path that nginx could not read, if that is the problem.
  private(set) var unreadable: String?

  init(_ text: String, in file: String? = nil, line: Int? = nil, isWarning: Bool = false) {
    let location = file.map { " in \($0)" + (line.map { ":\($0)" } ?? "") } ?? ""
    self.text = text + location
    self.isWarning = isWarning
    self.file = file
    message = text
    lineNumber = line
  }

  func reading(_ path: String) -> NginxProblem {
    var problem: NginxProblem = self
    problem.unreadable = path
    return problem
  }

  /// The text with its severity, as `nginx -t` prints it after `nginx: `.
  package var line: String { (isWarning ? "[warn] " : "[emerg] ") + text }
}
