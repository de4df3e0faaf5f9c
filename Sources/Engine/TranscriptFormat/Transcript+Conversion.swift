import Tree
import Typography

/// Exports of the screen output. Control sequences other than colors are made visible, since a
/// player would otherwise pass them to the teacher's terminal.
extension Transcript {
  /// The screen output without timing or carriage returns.
  package var plainText: String {
    let bytes = events.filter { $0.code == "o" }.flatMap(\.data.utf8).filter { $0 != 13 }
    return TerminalSanitizer.text(String(decoding: bytes, as: UTF8.self))
  }

  /// The recording as asciicast v2, whose times are relative to the start.
  package var asciicastV2: String {
    var headerLine: Value = [
      "version": 2, "width": .int(Int64(header.columns)), "height": .int(Int64(header.rows)),
      "idle_time_limit": 2,
    ]
    if header.timestamp > 0 { headerLine["timestamp"] = .int(header.timestamp) }
    if !header.title.isEmpty { headerLine["title"] = .string(TerminalSanitizer.line(header.title)) }
    var text = headerLine.json(escapingHTML: false) + "\n"
    var elapsed: Int64 = 0
    for event in events {
      elapsed = min(elapsed + event.milliseconds, 1 << 60)
      guard event.code == "o" else { continue }
      let data = TerminalSanitizer.text(event.data, keepingColors: true)
      text += CastEvent(milliseconds: elapsed, code: "o", data: data).line + "\n"
    }
    return text
  }
}
