/// A program's options and operands, parsed like getopt_long(3): short options can be clustered, a
/// value is attached or in the next word, and options can follow operands.
package struct Arguments: Sendable {
  /// The options in command-line order. A flag has an empty value.
  package private(set) var options: [(letter: Character, value: String)] = []
  package private(set) var operands: [String] = []
  /// The first error, as getopt words it. Parsing continues after an error.
  package private(set) var problem: String?
  /// The short option that ends the line without its value.
  package private(set) var incomplete: Character?
  /// The options that were not recognized, such as `-x` and `--name`.
  package private(set) var unknown: [String] = []

  /// - Parameters:
  ///   - arguments: the words after the program's name.
  ///   - flags: the letters that take no value.
  ///   - values: the letters that take a value.
  ///   - long: the letter for each long option, or nil to read `--name` as a cluster, like getopt(3).
  package init(
    _ arguments: some Sequence<String>, flags: String, values: String = "",
    long: [String: Character]? = nil
  ) {
    var rest = ArraySlice<String>(arguments)
    while let word = rest.popFirst() {
      if word == "--" {
        operands += rest
        return
      }
      if let long, word.hasPrefix("--") {
        parseLong(word.dropFirst(2), &rest, names: long, values: values)
      } else if word.hasPrefix("-"), word.count > 1 {
        parseCluster(word.dropFirst(), &rest, flags: flags, values: values)
      } else {
        operands.append(word)
      }
    }
  }

  package func has(_ letter: Character) -> Bool { options.contains { $0.letter == letter } }

  /// The last value of an option.
  package subscript(letter: Character) -> String? { options.last { $0.letter == letter }?.value }

  package func all(_ letter: Character) -> [String] {
    options.filter { $0.letter == letter }.map(\.value)
  }

  /// The last value of an option, or nil if it is absent or not an integer.
  package func integer(_ letter: Character) -> Int? { self[letter].flatMap { Int($0) } }

  private mutating func parseLong(
    _ word: Substring, _ rest: inout ArraySlice<String>, names: [String: Character], values: String
  ) {
    let parts: [Substring] = word.split(
      separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let name = String(parts[0])
    guard let letter = names[name] else {
      unknown.append("--" + name)
      return report("unrecognized option '--\(name)'")
    }
    let value: String? =
      if parts.count > 1 {
        String(parts[1])
      } else if values.contains(letter) {
        rest.popFirst()
      } else {
        ""
      }
    guard let value else { return report("option '--\(name)' requires an argument") }
    options.append((letter, value))
  }

  private mutating func parseCluster(
    _ word: Substring, _ rest: inout ArraySlice<String>, flags: String, values: String
  ) {
    var letters: Substring = word
    while let letter = letters.popFirst() {
      if values.contains(letter) {
        guard let value = letters.isEmpty ? rest.popFirst() : String(letters) else {
          incomplete = letter
          return report("option requires an argument -- '\(letter)'")
        }
        return options.append((letter, value))
      }
      if flags.contains(letter) {
        options.append((letter, ""))
      } else {
        unknown.append("-\(letter)")
        report("invalid option -- '\(letter)'")
      }
    }
  }

  private mutating func report(_ message: String) { problem = problem ?? message }
}
