/// The part of a file or folder name that a learning management system adds to identify a student.
enum LMSFileName: Equatable {
  /// `Full Name_123_assignsubmission_file`. The number is not the student's ID.
  case moodle(name: String, participant: String)
  /// `lastfirst_[LATE_]userid_fileid_name`.
  case canvas(name: String, userID: String)

  /// Parses the first of the remaining components of a path.
  init?(_ components: ArraySlice<String>) {
    guard let component = components.first else { return nil }
    let parts = component.split(separator: "_", omittingEmptySubsequences: false).map(String.init)
    let rest = Array(parts.dropFirst().drop { $0.lowercased() == "late" })
    // Canvas makes no folders, so a folder such as `homework_2026_12_25` is not one of its names.
    let isFile = components.count == 1 || component.contains(".")
    if isFile, rest.count >= 3, rest[0].isDigits, rest[1].isDigits, rest[2] != "assignsubmission" {
      self = .canvas(name: parts[0], userID: rest[0])
    } else if let marker = parts.firstIndex(of: "assignsubmission"), marker >= 2,
      parts[marker - 1].isDigits
    {
      let name = parts[..<(marker - 1)].joined(separator: " ")
      self = .moodle(name: name, participant: parts[marker - 1])
    } else {
      return nil
    }
  }
}
