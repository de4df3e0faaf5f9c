/// The options and operands of a program whose options are whole words after one or two dashes, as
/// in Go's flag package: `-text=hello`, `--port 80`. Any name is accepted, and options can follow
/// operands.
package struct LongOptions: Sendable {
  /// The options in command-line order, without their dashes.
  package private(set) var options: [(name: String, value: String?)] = []
  package private(set) var operands: [String] = []

  /// - Parameters:
  ///   - arguments: the program's name and the words after it.
  ///   - flags: the options that take no value. They read as `true`.
  package init(_ arguments: [String], flags: [String] = []) {
    self.init(arguments.dropFirst()) { name, rest in
      flags.contains(name) ? "true" : rest.popFirst() ?? ""
    }
  }

  /// - Parameters:
  ///   - words: the words after the program's name.
  ///   - short: the name for each short option, such as `-z`.
  ///   - value: returns the value of an option without `=`, which it can take from the next words.
  package init(
    _ words: ArraySlice<String>, short: [String: String] = [:], dashIsOperand: Bool = true,
    value: (_ name: String, _ rest: inout ArraySlice<String>) -> String?
  ) {
    var rest: ArraySlice<String> = words
    while let word = rest.popFirst() {
      guard word.hasPrefix("-"), word != "-" || !dashIsOperand else {
        operands.append(word)
        continue
      }
      let flag = String(word.prefix { $0 != "=" })
      let name: String = short[flag] ?? String(flag.drop { $0 == "-" })
      options.append(
        (name, flag == word ? value(name, &rest) : String(word.dropFirst(flag.count + 1))))
    }
  }

  package func has(_ name: String) -> Bool { options.contains { $0.name == name } }

  /// The last value of an option.
  package subscript(name: String) -> String? { options.last { $0.name == name }?.value }

  /// The items of an option that takes a comma-separated list.
  package func list(_ name: String) -> [String] {
    (self[name] ?? "").split(separator: ",").map(String.init)
  }
}
