import Cluster
import Getopt

extension Arguments {
  /// Parses the arguments of a Linux command. Also accepts the real program's long option for each
  /// letter in `flags` and `values`, and any unambiguous abbreviation of it.
  init(
    _ arguments: [String], for name: String, flags: String, values: String = "",
    long: [String: Character] = [:]
  ) {
    self.init(arguments, flags: flags, values: values, long: long)
    guard !unknown.isEmpty else { return }
    let real: FlagTable = FlagTables.linux[name]
    var long = long
    for flag in real.flags {
      let letter: Character? = flag.names[0].hasPrefix("--") ? nil : flag.names[0].last
      for name in flag.names where name.hasPrefix("--") {
        let longName = String(name.dropFirst(2))
        guard long[longName] == nil else { continue }
        // The NUL character is a placeholder letter that no command tests for.
        if RealOptions.withoutEffect.contains(longName) { long[longName] = "\0" }
        if let letter, flags.contains(letter) || values.contains(letter) { long[longName] = letter }
      }
    }
    for option in unknown where option.hasPrefix("--") {
      let names: [String] = real.completions(of: option)
      if names.count == 1 {
        long[String(option.dropFirst(2))] = long[String(names[0].dropFirst(2))]
      }
    }
    self.init(arguments, flags: flags, values: values, long: long)
  }

  /// Nil if an option is invalid.
  var valid: Arguments? { problem == nil ? self : nil }

  /// The option's value as an integer, clamped to `largest`; nil if the option is absent.
  func number(_ letter: Character) throws(Halt) -> Int? {
    guard let text = self[letter] else { return nil }
    guard let number = Int(text) else { throw .exit(1, "invalid number: '\(text)'") }
    return min(max(number, -Self.largest), Self.largest)
  }

  /// No command treats a larger number differently, and sums of such numbers cannot overflow.
  private static let largest = 1 << 40
}

extension System {
  /// Parses the arguments of a Linux command and throws on an unknown option: with a note if the
  /// real program has the option, and otherwise with the real error message.
  /// - Parameter flags: the letters of the options that take no value.
  /// - Parameter values: the letters of the options that take a value.
  /// - Parameter status: the exit code for an unknown option.
  /// - Parameter ignored: letters in `flags` and `values` that are accepted with a note but have no
  ///   effect, because the command can do its job without them.
  mutating func options(
    _ arguments: [String], of name: String, flags: String, values: String = "",
    long: [String: Character] = [:], status: Int32 = 1, ignored: String = ""
  ) throws(Halt) -> Arguments {
    let options = Arguments(arguments, for: name, flags: flags, values: values, long: long)
    for (letter, value) in options.options where flags.contains(letter) && !value.isEmpty {
      note("\(name) -\(letter) (\(value))", kind: "ignored options")
    }
    return try checked(options, of: name, status: status, ignored: ignored)
  }

  /// Returns `options` if they are valid, and throws otherwise. See `options(_:of:…)`.
  mutating func checked(
    _ options: Arguments, of name: String, status: Int32 = 1, ignored: String = ""
  ) throws(Halt) -> Arguments {
    if let problem = options.problem {
      if !isRealOption(options.unknown.first ?? "-?", of: name) {
        record(.rejected("\(name): \(problem)"))
      }
      throw rejection(of: options.unknown.first, by: name, "\(name): \(problem)", status: status)
    }
    for letter in ignored where options.has(letter) {
      note("\(name) -\(letter)", kind: "ignored options")
    }
    return options
  }

  /// The error for an unknown option: `message`, unless the real program has the option.
  mutating func rejection(
    of option: String?, by name: String, _ message: String, status: Int32 = 1
  ) -> Halt {
    guard let option, isRealOption(option, of: name) else { return .exit(status, message) }
    return unsimulated("\(name) \(option)", status: status)
  }
}
