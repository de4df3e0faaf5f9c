import Grades
import Lessons
import Messages
import Scoring
import TranscriptFormat

/// Flags inputs that the student may not have worked out. No flag changes a verdict.
extension Grader {
  /// - Parameter invitations: the lines that the course leads every student to type, which are no
  ///   evidence of copying.
  func reviewInputs(
    _ transcript: Transcript, _ session: any Session, _ invitations: Invitations,
    _ grade: inout Grade
  ) {
    let profile = InputProfile(transcript, invitations)
    grade.fingerprints = Fingerprints(transcript, profile: profile)
    guard max(grade.points.score, grade.recorded?.score ?? 0) > 0, !grade.has(.solve) else {
      return
    }
    if assignment == nil, PublishedSamples.contains(grade.file) { return }
    func flag(_ code: GradeFlag.Code, _ message: Text?) {
      if let message { grade.add(GradeFlag(code, message)) }
    }
    let inputs: [String] = transcript.lines.map(\.record.line)
    flag(
      .referenceSolutions,
      session.asExam?.referenceInputs.flatMap {
        ReferenceCopy(inputs, reference: $0, profile: InputProfile(transcript, Invitations()))
      }?.message)
    flag(.fast, FastInputs(transcript)?.message)
    // Quiz and interview answers are too short, and too often alike, to compare.
    guard [.lesson, .exam].contains(grade.kind) else { return }
    grade.inputs = profile
    guard let sample = published.profile(ofLesson: grade.lesson, in: session) else { return }
    let name: String = PublishedSamples.name(ofLesson: grade.lesson)
    flag(
      .publishedInputs,
      grade.inputs.nearCopy(ofPublished: sample)?
        .message(source: Text("the published transcript \(name)", "公开的示例记录 \(name) ")))
  }
}
