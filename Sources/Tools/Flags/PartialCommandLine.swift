/// An incomplete command line, parsed for completion.
package struct PartialCommandLine: Sendable {
  /// The subcommands and positional arguments, without flags and their values.
  package private(set) var words: [String] = []
  /// The flag that is still waiting for its value, if any.
  package private(set) var flag: FlagSpec?

  package init(_ line: [String], _ specs: [FlagSpec]) {
    for word in line {
      if flag != nil {
        flag = nil
      } else if word.hasPrefix("-"), word.count > 1 {
        if let spec = specs[typed: word], spec.noOptionDefault == nil { flag = spec }
      } else {
        words.append(word)
      }
    }
  }
}
