/// Parses whitespace-separated lists of names.
package enum WordList {
  /// The words between spaces and newlines.
  package static func split(_ text: String) -> [String] {
    text.utf8.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\n") }
      .map { String(decoding: $0, as: UTF8.self) }
  }
}
