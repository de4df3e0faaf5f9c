import TranscriptFormat

extension Cutoff {
  /// Parses the cutoff from the message on the screen. Releases up to 0.8.0 recorded it nowhere
  /// else.
  init?(reportedIn screen: String) {
    let starts: [String] = ["This line was ended: ", "此行已终止："]
    guard let start = starts.lazy.compactMap({ screen.utf8.firstRange(of: $0.utf8) }).first else {
      return nil
    }
    let rows: [Substring] = screen[start.upperBound...].split(separator: "\n", maxSplits: 2)
    let numbers: [Int64] = (rows.first ?? "").split { !$0.isASCII || !$0.isNumber }.compactMap {
      Int64($0)
    }
    switch numbers.count {
    case 1 where rows.count > 1:
      self = .loop(source: String(rows[1].dropFirst(2)), seconds: numbers[0])
    case 2: self = .line(seconds: numbers[0], events: Int(numbers[1]))
    default: return nil
    }
  }
}
