/// A command line that is being typed: its words without flags and their values, and the flag whose value comes next.
package struct PartialCommandLine: Sendable {
  package private(set) var words: [String] = []
  package private(set) var flag: FlagSpec?

  package init(_ line: [String], _ specs: [FlagSpec]) {
    for word in line {
      if flag != nil {
        flag = nil
      } else if word.hasPrefix("-"), word.count > 1 {
        guard !word.contains("=") else { continue }
        let spec = specs.first { spec in
          word.hasPrefix("--")
            ? word.dropFirst(2) == spec.name : word.count == 2 && spec.short == word.last
        }
        if let spec, spec.noOptionDefault == nil { flag = spec }
      } else {
        words.append(word)
      }
    }
  }
}
