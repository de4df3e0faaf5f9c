/// The part of a file or folder name that a learning management system adds to identify a student.
package enum LMSFileName: Hashable {
  /// `Full Name_123_assignsubmission_file`. The number is that of the worksheet's Identifier column.
  case moodle(name: String, participant: String)
  /// `lastfirst_[LATE_]userid_fileid_name`, or `[LATE_]anon_code_fileid_name` with an empty user ID.
  case canvas(name: String, userID: String, isLate: Bool)

  /// Parses the first of the remaining components of a path.
  init?(_ components: ArraySlice<String>, allowsCanvas: Bool = true) {
    guard let component = components.first else { return nil }
    let parts = component.split(separator: "_", omittingEmptySubsequences: false).map(String.init)
    let rest = Array(parts.dropFirst().drop { $0.lowercased() == "late" })
    let anonymous = Array(parts.drop { $0 == "LATE" })
    // Canvas makes no folders, so a folder such as `homework_1_2_old` is not one of its names.
    let mayBeCanvas: Bool = allowsCanvas && (components.count == 1 || component.contains("."))
    if mayBeCanvas, rest.count >= 3, rest[0].isDigits, rest[1].isDigits,
      rest[2] != "assignsubmission", !Self.startsWithDate(rest)
    {
      self = .canvas(name: parts[0], userID: rest[0], isLate: rest.count < parts.count - 1)
    } else if let marker = parts.firstIndex(of: "assignsubmission"), marker >= 2,
      parts[marker - 1].isDigits
    {
      let name = parts[..<(marker - 1)].joined(separator: " ")
      self = .moodle(name: name, participant: parts[marker - 1])
    } else if mayBeCanvas, anonymous.count >= 4, anonymous[0] == "anon", anonymous[2].isDigits {
      self = .canvas(
        name: "anon " + anonymous[1], userID: "", isLate: anonymous.count < parts.count)
    } else {
      return nil
    }
  }

  /// True for three numbers such as `2027_01_08` or `8_1_2027`.
  private static func startsWithDate(_ parts: [String]) -> Bool {
    let lengths: [Int] = parts.prefix(3).map { $0.prefix(while: \.isNumber).count }
    return [lengths, lengths.reversed()].contains { lengths in
      lengths[0] == 4 && lengths.dropFirst().allSatisfy((1...2).contains)
    }
  }
}
