import Messages
import Tree

/// The IANA time zones, with their offsets on the day that simulated time begins. Offsets never
/// change for daylight saving time.
public enum TimeZoneOffsets {
  /// Seconds east of UTC; nil for an unknown name.
  public static func seconds(of name: String) -> Int64? {
    name.isEmpty || name == "Local" ? 0 : minutes[name].map { $0 * 60 }
  }

  /// The names of all zones, in byte order.
  public static let names: [String] = minutes.keys.sortedByBytes()

  /// Each row has the minutes east of UTC, then names of zones.
  private static let minutes: [String: Int64] = RowFile("time-zones.txt", text: EmbeddedFiles.text)
    .read(into: [:]) { found, row in
      let cells: [RowFile.Row] = try row.cells(count: 2...2, joinsRest: true)
      let offset: Int64 = try cells[0].value("offset") { Int64($0) }
      for name in cells[1].words { found[name] = offset }
    }
}
