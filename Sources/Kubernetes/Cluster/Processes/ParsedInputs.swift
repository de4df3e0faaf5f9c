import Resources
import Simulation
import Tree

/// The texts that one run of a program has parsed, with their results, so that its next run can reuse them.
///
/// They are not on the tape, because a program's random bytes depend on the tape's position.
struct ParsedInputs: Sendable {
  fileprivate final class Entry<Options: Equatable & Sendable, Parsed: Sendable>: Sendable {
    let text: String
    let options: Options
    let parsed: Parsed

    init(text: String, options: Options, parsed: Parsed) {
      self.text = text
      self.options = options
      self.parsed = parsed
    }
  }

  /// Each `Entry` by the hash of its text.
  @Shared fileprivate var entries = PagedDictionary<Int, any AnyObject & Sendable>()
}

extension System {
  /// The result of `parse`, which runs only if the program's previous run did not parse the same input.
  ///
  /// - Parameter options: everything besides the text that the result depends on.
  package mutating func parsed<Options: Equatable & Sendable, Parsed: Sendable, Failure: Error>(
    _ text: String, options: Options, by parse: () throws(Failure) -> Parsed
  ) throws(Failure) -> Parsed {
    var hash = TextHash()
    hash.mix(text)
    let cached = parsedInputs?.entries[hash.value] ?? earlierInputs?.entries[hash.value]
    let entry: ParsedInputs.Entry<Options, Parsed>
    if let cached = cached as? ParsedInputs.Entry<Options, Parsed>, cached.options == options,
      cached.text.hasSameBytes(as: text), Shortcut.parsedInputs.isEnabled
    {
      entry = cached
    } else {
      entry = ParsedInputs.Entry(text: text, options: options, parsed: try parse())
    }
    if parsedInputs == nil { parsedInputs = ParsedInputs() }
    parsedInputs?.entries[hash.value] = entry
    return entry.parsed
  }
}
