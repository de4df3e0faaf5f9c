/// The part of a file or folder name that a learning management system adds to identify a student.
package enum LMSFileName: Equatable {
  /// `Full Name_123_assignsubmission_file`. The number is that of the worksheet's Identifier column.
  case moodle(name: String, participant: String)
  /// `lastfirst_[LATE_]userid_fileid_name`, or `[LATE_]anon_code_fileid_name` with an empty user ID.
  case canvas(name: String, userID: String, isLate: Bool)

  /// Parses the first of the remaining components of a path.
  init?(_ components: ArraySlice<String>) {
    guard let component = components.first else { return nil }
    let parts = component.split(separator: "_", omittingEmptySubsequences: false).map(String.init)
    let rest = Array(parts.dropFirst().drop { $0.lowercased() == "late" })
    let anonymous = Array(parts.drop { $0 == "LATE" })
    // Canvas makes no folders, so a folder such as `homework_2026_12_25` is not one of its names.
    let isFile = components.count == 1 || component.contains(".")
    if isFile, rest.count >= 3, rest[0].isDigits, rest[1].isDigits, rest[2] != "assignsubmission" {
      self = .canvas(name: parts[0], userID: rest[0], isLate: rest.count < parts.count - 1)
    } else if let marker = parts.firstIndex(of: "assignsubmission"), marker >= 2,
      parts[marker - 1].isDigits
    {
      let name = parts[..<(marker - 1)].joined(separator: " ")
      self = .moodle(name: name, participant: parts[marker - 1])
    } else if isFile, anonymous.count >= 4, anonymous[0] == "anon", anonymous[2].isDigits {
      self = .canvas(name: "", userID: "", isLate: anonymous.count < parts.count)
    } else {
      return nil
    }
  }

  /// Whether Canvas marked the file at a `Submission.pathInCollection` as late; nil if the path has
  /// no Canvas file name.
  package static func isMarkedLate(_ path: String) -> Bool? {
    guard case .canvas(_, _, let isLate) = outermost(in: path) else { return nil }
    return isLate
  }

  /// The participant number in a `Submission.pathInCollection`; nil if it has no Moodle folder
  /// name.
  package static func participant(in path: String) -> String? {
    guard case .moodle(_, let participant) = outermost(in: path) else { return nil }
    return participant
  }

  private static func outermost(in path: String) -> LMSFileName? {
    let components: [String] = path.split(separator: "/").map(String.init)
    return components.indices.compactMap { LMSFileName(components[$0...]) }.first
  }
}
