/// Formats a definition list in two columns, wrapping each definition in its own column.
package enum Definitions {
  /// - Parameter width: The total width. If too little remains beside the terms, each definition
  ///   goes below its term.
  package static func lines(_ rows: [(String, String)], width: Int) -> [String] {
    let column = min(rows.map { $0.0.displayWidth }.max() ?? 0, 16) + 4
    let indent = String(repeating: " ", count: width - column < 24 ? 6 : column)
    return rows.flatMap { name, meaning -> [String] in
      let word = "  " + name
      guard word.displayWidth + 2 <= indent.displayWidth else {
        return [word] + meaning.wrapped(width: width, indent: indent)
      }
      return meaning.wrapped(
        width: width, indent: word.padded(to: indent.displayWidth), continuation: indent)
    }
  }
}
