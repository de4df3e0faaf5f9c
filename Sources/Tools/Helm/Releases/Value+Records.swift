import Cluster
import Resources
import Tree

extension Value {
  func string(at path: String...) -> String { self[path]?.string ?? "" }
  func int(at path: String...) -> Int64 { self[path]?.int ?? 0 }

  /// An object without the members that Go's `omitempty` leaves out.
  static func omittingEmpty(_ fields: Fields) -> Value {
    let empty: [Value] = [.null, "", 0, .array([]), .emptyObject]
    return .object(Fields(fields.filter { !empty.contains($0.value) }.map { ($0.key, $0.value) }))
  }

  static func time(_ time: Timestamp?) -> Value {
    time.map { .string($0.formatted("%Y-%m-%dT%H:%M:%S") + $0.shortFraction + "Z") } ?? .null
  }
}

extension Timestamp {
  /// Go's `time.ANSIC`.
  var ansiText: String { formatted("%a %b %e %H:%M:%S %Y") }
  /// Go's `Time.String`.
  var goText: String { formatted("%Y-%m-%d %H:%M:%S") + shortFraction + " +0000 UTC" }

  fileprivate var shortFraction: String {
    let digits: Substring = String(microseconds % 1_000_000 + 1_000_000).dropFirst()
    let kept = String(digits.reversed().drop { $0 == "0" }.reversed())
    return kept.isEmpty ? "" : "." + kept
  }
}

extension System {
  mutating func timestamp() -> Timestamp {
    Timestamp(microseconds: MicroTime(now()).unixMicroseconds)
  }

  /// A warning in the format of Helm's log.
  mutating func logWarning(_ message: String, _ attributes: String = "") {
    printError("level=WARN msg=\(goQuoted(message))" + (attributes.isEmpty ? "" : " " + attributes))
  }
}
