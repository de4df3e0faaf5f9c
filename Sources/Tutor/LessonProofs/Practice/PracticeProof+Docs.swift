import Cluster
import Console
import CourseFormat
import LessonContent
import Scoring

/// Checks that the examples of `docs` work, that each exam competency is taught and tested, and
/// that every manifest field in a solution appears in `docs` or a linked lesson step.
///
/// This is part of `kubestep check`. `docs` is the tutor's offline stand-in for the official
/// documentation: a page for each topic, with a manifest or commands as its example.
extension PracticeProof {
  /// The argument of `check` that selects only these proofs.
  package static let docsTarget: String = "docs"

  mutating func proveDocs() {
    let library = DocsLibrary([course], language: .english)
    var worlds: [String: Console] = [:]
    for entry in library.entries {
      let topic: SearchEntry.Topic = entry.topic
      var problems: [String] = topic.names.filter { library.entry(named: $0)?.topic != topic }
        .map { "another topic has the name \($0)" }
      if !topic.url.hasPrefix("https://") {
        problems.append("the line must end with the official page's https address")
      }
      if worlds[topic.world] == nil, var setup = Worlds.named(topic.world) {
        setup.use(.newest)
        worlds[topic.world] = LessonStart(setup).console(seed: 1, .english)
      }
      problems +=
        worlds[topic.world].map { failures(of: entry, page: library.page(of: entry), in: $0) }
        ?? ["unknown world \(topic.world)"]
      for problem in problems {
        fail(practice.files.location(of: topic.path), topic.line, "\(topic.names[0]): \(problem)")
      }
      count("examples")
    }
    // Another course opts in to the coverage check by linking any competency to a step.
    let needsCoverage: [Curriculum] = practice.exams.filter { exam in
      practice.files.isBuiltIn
        || exam.domains.flatMap(\.competencies).contains { !$0.steps.isEmpty }
    }
    guard !library.entries.isEmpty || !needsCoverage.isEmpty else { return }
    var texts: [StudyLink: [String]] = [:]
    for item in course.present {
      // A lesson that cannot be read has its own findings.
      guard let lesson = try? course.lesson(item, course.files.collectingProblems) else { return }
      for step in lesson.steps {
        texts[StudyLink(lesson: lesson.id, step: step.id)] = lesson.englishTexts(of: step)
      }
    }
    for exam in needsCoverage { checkCoverage(of: exam, steps: Set(texts.keys)) }
    if !library.entries.isEmpty { checkSolutions(against: library, texts) }
  }

  /// Runs a page's setup, applies or saves its file, and runs its commands. Returns what failed.
  private func failures(of entry: SearchEntry, page: String, in world: Console) -> [String] {
    guard !entry.code.isEmpty || !entry.commands.isEmpty else { return ["it has no example"] }
    var console: Console = world
    var problems: [String] = console.failures(of: entry.topic.setup)
    console.forgetLimitations()
    var lines: [String] = []
    if !entry.code.isEmpty {
      let file: String = entry.topic.file ?? entry.topic.names[0] + ".yaml"
      lines.append("cat > \(file) <<'END_OF_PAGE'\n\(page)END_OF_PAGE")
      if entry.topic.file == nil { lines.append("kubectl apply -f \(file)") }
    }
    problems += console.failures(of: lines + entry.commands)
    return problems + console.recentLimitations.map { "not simulated: " + $0.subject.english }
  }

  private mutating func checkCoverage(of exam: Curriculum, steps: Set<StudyLink>) {
    for competency in exam.domains.flatMap(\.competencies) {
      var problems: [String] = competency.steps.filter { !steps.contains($0) }
        .map { "unknown step \($0.lesson)/\($0.step)" }
      if competency.steps.isEmpty { problems.append("list the steps that teach it") }
      if competency.tasks.isEmpty { problems.append("list the tasks that test it") }
      for problem in problems {
        fail(
          practice.files.location(of: "practice.yaml"), competency.line,
          "\(exam.id): \(competency.name): \(problem)")
      }
      count("competencies")
    }
  }

  private mutating func checkSolutions(against library: DocsLibrary, _ texts: [StudyLink: [String]])
  {
    func words(in texts: [String]) -> Set<String> {
      Set(texts.flatMap { $0.split { !$0.isLetter && !$0.isNumber } }.map(String.init))
    }
    let documented: Set<String> = words(in: library.entries.map(library.page(of:)))
    // Check each fault's solution. A combination only reuses the faults of another task.
    for owner in practice.tasks where owner.combination == nil {
      for template in owner.faults.isEmpty ? [owner] : owner.faults {
        guard let task = try? ExamTask(template, seed: 1) else { continue }
        let taught: Set<String> = words(in: task.links.all.flatMap { texts[$0] ?? [] })
        let missing: [String] = ManifestTerms(in: task.assignment.solution).names
          .filter { !documented.contains($0) && !taught.contains($0) }.sorted()
        guard !missing.isEmpty else { continue }
        fail(
          template,
          "the solution uses \(missing.joined(separator: ", ")), which neither docs nor a linked step shows"
        )
      }
    }
  }
}
