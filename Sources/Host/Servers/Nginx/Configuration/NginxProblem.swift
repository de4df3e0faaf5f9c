/// Why nginx refuses a configuration, or what it warns of: `[emerg] unknown directive "x" in FILE:LINE`.
package struct NginxProblem: Error, Hashable, Sendable {
  package let text: String
  package let isWarning: Bool
  /// True when the syntax was valid and the problem was found after parsing.
  package var isLate = false

  init(_ text: String, in file: String? = nil, line: Int? = nil, isWarning: Bool = false) {
    let place = file.map { " in \($0)" + (line.map { ":\($0)" } ?? "") } ?? ""
    self.text = text + place
    self.isWarning = isWarning
  }

  /// With its level, as `nginx -t` prints it behind its name.
  package var line: String { (isWarning ? "[warn] " : "[emerg] ") + text }
}
