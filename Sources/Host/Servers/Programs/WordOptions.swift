/// Options such as `-text=hello`, `--port 80`.
package struct WordOptions {
  private var values: [String: String] = [:]
  private(set) var operands: [String] = []

  /// - Parameter flags: options that take no value.
  package init(_ arguments: [String], flags: [String] = []) {
    var words = arguments.dropFirst()
    while let word = words.popFirst() {
      guard word.hasPrefix("-"), word != "-" else {
        operands.append(word)
        continue
      }
      let text = word.drop { $0 == "-" }
      let name = String(text.prefix { $0 != "=" })
      if text.contains("=") {
        values[name] = String(text.drop { $0 != "=" }.dropFirst())
      } else if flags.contains(name) {
        values[name] = "true"
      } else {
        values[name] = words.popFirst() ?? ""
      }
    }
  }

  package subscript(name: String) -> String? { values[name] }

  /// The items of an option that takes a list with commas.
  package func list(_ name: String) -> [String] {
    (values[name] ?? "").split(separator: ",").map(String.init)
  }
}
