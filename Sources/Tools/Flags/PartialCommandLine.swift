/// A command line that is being typed: its words without flags and their values, and the flag whose value comes next.
package struct PartialCommandLine: Sendable {
  package private(set) var words: [String] = []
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
