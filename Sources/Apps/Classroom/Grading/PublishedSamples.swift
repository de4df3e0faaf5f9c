import AppSupport
import DiskReading
import Grades
import Lessons
import Replay
import TranscriptFormat

/// The sample transcripts that ship with the built-in course, each read once.
final class PublishedSamples {
  /// Their folder, which is beside the course both in a checkout and in an installation.
  static let folder: String? = CourseFolder.builtInPath.map { $0 + "/../transcripts" }
  /// An installation's manual has a second copy, which a slim image discards.
  private static let manualFolder: String? = CourseFolder.builtInPath.map {
    $0 + "/../../doc/kubestep/transcripts"
  }

  private var profiles: [Set<String>: InputProfile?] = [:]

  /// True only for the installed file itself. A copy anywhere else is treated as a submission.
  static func contains(_ path: String) -> Bool {
    guard let real = Disk.realPath(path) else { return false }
    return [folder, manualFolder].contains { $0.flatMap(Disk.realPath) == Disk.folder(of: real) }
      && [".en.cast", ".zh-Hans.cast"].contains(where: real.hasSuffix)
  }

  static func name(ofLesson id: String) -> String { id + ".en.cast" }

  /// - Parameter session: supplies the revision of the lesson by which the sample is judged.
  func profile(ofLesson id: String, in session: any Session) -> InputProfile? {
    var invitations = Invitations()
    invitations.add(contentOf: session)
    let key: Set<String> = invitations.lines.union([id])
    if let known = profiles[key] { return known }
    // The ID comes from an untrusted transcript, so match it against the listing instead of using
    // it as a path.
    let name: String? = Self.folder.flatMap(Disk.list)?.first { $0 == Self.name(ofLesson: id) }
    let text: String? = name.flatMap { Disk.read((Self.folder ?? "") + "/" + $0).text }
    let profile: InputProfile? = text.flatMap { try? Transcript(parsing: $0) }
      .map { InputProfile($0, invitations) }
    profiles[key] = .some(profile)
    return profile
  }
}
