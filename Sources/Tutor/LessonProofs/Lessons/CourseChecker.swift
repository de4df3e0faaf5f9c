import CourseFormat
import LessonContent

/// Checks a course's shared files, and each lesson that is present in its folder.
///
/// This is the entry point of `kubestep check` for lessons. A proof is one such check, and its
/// result is a `CheckReport`. `collectingProblems` and `recovering` log a decoding problem and go
/// on, so that one run reports as many as possible.
package struct CourseChecker: Sendable {
  package let course: Course
  package let files: LessonFiles
  /// True if `course.yaml` has problems, which `proofOfCourse` reports.
  package let isListBroken: Bool
  private let options: ProofOptions

  /// Throws only if the course cannot list its lessons. Any other problem is a finding of a proof.
  package init(_ files: LessonFiles, options: ProofOptions = ProofOptions()) throws(LessonProblem) {
    let collecting: LessonFiles = files.collectingProblems
    do { course = try Course(collecting) } catch {
      // If the error is a consequence of an earlier problem, report that problem instead.
      throw error.isFollowUp ? collecting.log?.problems.first ?? error : error
    }
    isListBroken = !course.isStandalone && collecting.log?.problems.isEmpty == false
    self.files = files
    self.options = options
  }

  package func proof(of item: CourseItem) -> CheckReport {
    var files = files.collectingProblems
    files.cache = WorldCache()
    var proof = CheckReport(subject: item.id)
    if let lesson = try? files.recovering({ () throws(LessonProblem) in
      try course.lesson(item, files)
    }) {
      proof = LessonProof.proof(of: lesson, id: item.id, files, options)
      if files.log?.problems.isEmpty == true {
        proof.omissions = Content(lesson, in: files).attachments.omissions.map {
          "\(files.location(of: $0.path)) (\($0.reason.label.english))"
        }
        proof.findings += lesson.phraseProblems.map(Finding.init)
        for finding in UnusedFiles(self.files, options.language).findings(in: lesson) {
          proof.add(finding, .advice, isStrict: files.isBuiltIn)
        }
      }
    }
    proof.isBroken = files.log?.problems.isEmpty == false
    proof.add(pathMistakesIn: files, options.language)
    proof.add(problemsIn: files)
    return proof
  }

  /// Checks the course's shared files: the lesson list with its prerequisites, the claims, the
  /// coverage and the glossary.
  package func proofOfCourse() -> CheckReport {
    var proof = CheckReport(subject: "course")
    let files: LessonFiles = self.files.collectingProblems
    var steps: [(lesson: String, step: String)] = []
    for item in course.present {
      guard let lesson = try? course.lesson(item, files.collectingProblems) else { continue }
      steps += lesson.steps.map { (lesson.id, $0.id) }
      // Each prerequisite must exist, and must come earlier on every track that has the lesson.
      for need in lesson.needs where course.find(need)?.id != need {
        let problem = (lesson.definition["needs"] ?? lesson.definition)
          .problem("unknown lesson \(need)")
        proof.add(Finding(problem), .warning, isStrict: files.isStrict)
      }
      for track in [course.core] + course.tracks.filter({ !$0.isCore }) where track.has(item.id) {
        let earlier: [String] = track.lessons.prefix { $0.id != item.id }.map(\.id)
        for need in lesson.needs where !earlier.contains(need) {
          let problem: LessonProblem =
            track.definition?.problem("\(item.id) needs \(need), which must come before it")
            ?? (lesson.definition["needs"] ?? lesson.definition)
            .problem("\(need) is not an earlier core lesson, so a core lesson cannot depend on it")
          proof.add(Finding(problem), .warning, isStrict: files.isStrict)
        }
      }
    }
    proof.count("lessons", course.present.count)
    for warning in files.discoveryWarnings { proof.add(Finding(warning), .advice, isStrict: false) }
    func read<File>(_ path: String, _ file: (LessonFiles) throws(LessonProblem) -> File) -> File? {
      guard files.has(path) else { return nil }
      return try? files.recovering { () throws(LessonProblem) in try file(files) }
    }
    if !course.isStandalone { _ = read("course.yaml", Course.init) }
    for finding in UnusedFiles(self.files, options.language).findings(in: course) {
      proof.add(finding, .advice, isStrict: files.isBuiltIn)
    }
    if let claims = read("claims.yaml", Claims.init) { check(claims, steps, &proof) }
    if let coverage = read(Coverage.path, Coverage.init) { check(coverage, steps, &proof) }
    if let glossary = read("glossary.yaml", Glossary.init(_:)) { check(glossary, &proof) }
    proof.isBroken = files.log?.problems.isEmpty == false
    proof.add(problemsIn: files)
    return proof
  }

  private func check(
    _ claims: Claims, _ steps: [(lesson: String, step: String)], _ proof: inout CheckReport
  ) {
    func fail(_ claim: Claims.Claim, _ message: String) {
      proof.findings.append(
        Finding(files.location(of: "claims.yaml"), claim.line, "\(claim.id): " + message))
    }
    var seen: [String] = []
    for claim in claims.claims {
      if seen.contains(claim.id) { fail(claim, "duplicate ID") }
      seen.append(claim.id)
      guard let item = course.items.first(where: { $0.id == claim.lesson }) else {
        fail(claim, "unknown lesson \(claim.lesson)")
        continue
      }
      if item.isPresent,
        !steps.contains(where: { $0.lesson == claim.lesson && $0.step == claim.step })
      {
        fail(claim, "\(claim.lesson) has no step \(claim.step)")
      }
      let texts = [claim.words, claim.english, claim.correction.english, claim.correction.chinese]
      if texts.contains(where: { $0.trimmed.isEmpty }) || claim.sources.isEmpty {
        fail(claim, "words, english, better and source must not be empty")
      }
    }
    if !claims.claims.isEmpty { proof.count("claims", claims.claims.count) }
  }

  private func check(
    _ coverage: Coverage, _ steps: [(lesson: String, step: String)], _ proof: inout CheckReport
  ) {
    proof.count("topics covered", coverage.topics.count)
    for topic in coverage.topics where !steps.contains(where: { $0 == (topic.lesson, topic.step) })
    {
      proof.findings.append(
        Finding(
          files.location(of: Coverage.path), topic.line,
          "\(topic.name): \(topic.lesson) has no step \(topic.step)"))
    }
  }

  private func check(_ glossary: Glossary, _ proof: inout CheckReport) {
    proof.count("glossary terms", glossary.terms.count)
    var seen: [String] = []
    for term in glossary.terms {
      if seen.contains(term.id) {
        proof.findings.append(
          Finding(files.location(of: "glossary.yaml"), term.line, "duplicate term ID \(term.id)"))
      }
      seen.append(term.id)
    }
  }
}
