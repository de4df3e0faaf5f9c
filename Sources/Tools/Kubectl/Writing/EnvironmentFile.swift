import Tree

/// The `KEY=VALUE` lines of a file, as kubectl and kustomize read them: quotes and trailing spaces are kept.
struct EnvironmentFile {
  /// The value is nil for a line without `=`.
  private(set) var entries: [(key: String, value: String?)] = []
  /// The line, counted from 0, at which reading stopped because it is not UTF-8.
  private(set) var invalidLine: (number: Int, text: String, bytes: String)?

  init(_ text: String) {
    for (number, line) in text.withoutByteOrderMark.scannedLines.enumerated() {
      guard line.isValidUTF8 else {
        let bytes = line.bytes.map { String($0) }.joined(separator: " ")
        invalidLine = (number, line.replacingInvalidBytes, "[\(bytes)]")
        return
      }
      let line = line.drop(while: \.isWhitespace)
      if line.isEmpty || line.hasPrefix("#") { continue }
      let parts = line.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      entries.append((String(parts[0]), parts.count > 1 ? String(parts[1]) : nil))
    }
  }
}
