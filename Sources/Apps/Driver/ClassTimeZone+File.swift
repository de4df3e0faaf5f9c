import AppSupport
import Assignments
import Grades
import Messages
import Platform
import Tree

/// The file that names the time zone of every assignment in its folder.
extension ClassTimeZone {
  package static let fileName: String = "class-time-zone.txt"
  package static let machine = ClassTimeZone(name: nil) { SystemTimeZone.local.utcOffset(at: $0) }

  package init?(named name: String) {
    guard let zone = SystemTimeZone(named: name) else { return nil }
    self.init(name: name) { zone.utcOffset(at: $0) }
  }

  /// Reads the zone from the folder of an assignment file, or uses the machine's zone if the folder
  /// does not name one.
  package init(besideAssignment file: String) throws {
    let path: String = AssignmentFile.resolve(Self.fileName, relativeTo: file)
    guard !file.isEmpty, Disk.isRegularFile(path) else {
      self = .machine
      return
    }
    let name: String = try TextFile.read(path, limit: 1_000).trimmed
    guard let zone = ClassTimeZone(named: name) else {
      let found: String = name.inOneLine
      throw ExitError(
        path: path, line: 1,
        Text(
          "expected a time zone that this machine's tzdata package has, such as America/New_York, but found \"\(found)\"",
          "应为本机 tzdata 软件包中的时区，如 Asia/Shanghai，实际为“\(found)”"))
    }
    self = zone
  }

  /// Writes this machine's time zone to the folder's zone file, unless that file exists.
  package static func pin(in folder: String) {
    let path: String = folder + "/" + fileName
    guard (try? FileStatus(of: path)) == nil, let name = SystemTimeZone.localName else { return }
    try? AtomicFile.write(name + "\n", to: path, mode: 0o644)
  }

  /// A Unix time as `2027-03-01 18:00:59 +08:00`.
  package func text(_ time: Int64) -> String { Deadline(at: time, in: self).text }

  /// `YYYY-MM-DDTHH:MM`, for a date picker.
  package func pickerText(_ time: Deadline) -> String {
    String(text(time.unixSeconds).prefix(16)).replacing(" ", with: "T")
  }
}
