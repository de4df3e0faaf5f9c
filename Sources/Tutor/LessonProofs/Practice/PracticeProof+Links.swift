import CourseFormat
import LessonContent
import Scoring
import Tree

/// Checks, for `kubestep check`, that every question, task, mark and follow-up links to the lesson
/// step that teaches it. A `Template` is a question or task as its YAML defines it, a mark is one
/// scored goal of a task, and a `StudyLink` is a lesson ID with a step ID.
extension PracticeProof {
  /// In the built-in course, an item's step must rank within this many best matches for its words.
  /// The limit is higher for a question, which has fewer distinctive words than a task.
  private static let matches: (task: Int, question: Int) = (16, 48)

  mutating func checkLinks(_ files: LessonFiles, only: [String]) {
    var index = StepIndex()
    for item in course.present {
      if let lesson = try? course.lesson(item, files.collectingProblems) { index.add(lesson) }
    }
    for template in practice.questions + practice.tasks where template.combination == nil {
      guard course.items.contains(where: { $0.id == template.lesson }) else {
        // Stay silent if an ID could not be read, because that is already reported.
        if course.items.allSatisfy(\.hasID), template.entry.file.root["lesson"]?.isDamaged == false
        {
          fail(template, "unknown lesson \(template.lesson)")
        }
        continue
      }
      // The task's text must fit every fault, so it says little about where one is taught.
      let faults: [Entry] = template.entry["faults"]?.items ?? []
      // Only exam tasks have a topic. Outside the built-in course, they may omit the step.
      let needsStep: Bool = template.topic.isEmpty || files.isBuiltIn
      let entries: [Entry] = (faults.isEmpty ? [template.entry] : faults).filter {
        only.isEmpty || only.contains(template.id) || only.contains($0["id"]?.value.brief ?? "")
      }
      guard !entries.isEmpty else { continue }
      for entry in entries {
        guard let links = try? template.links.with(faults: faults.isEmpty ? [] : [entry]) else {
          continue
        }
        check(links.main, of: entry, needsStep: needsStep, index)
      }
      // `study` overrides the link, so `lesson` and `step` have not been checked yet.
      if template.entry["study"] != nil {
        let topic = StudyLink(lesson: template.lesson, step: template.step)
        checkTarget(topic, of: template.entry, id: template.id, index)
      }
      for (mark, entry) in zip(template.links.marks, template.entry["marks"]?.items ?? []) {
        if let link = mark.link { checkTarget(link, of: entry, id: template.id, index) }
      }
    }
    for question in (try? practice.interviewQuestions()) ?? [] where only.isEmpty {
      if let link = question.link {
        check(link, of: question.entry, needsStep: files.isBuiltIn, index)
      }
      let entries: [Entry] = question.entry["followUps"]?.items ?? []
      for (followUpIndex, followUp) in question.followUps.enumerated() {
        guard let link = followUp.link else { continue }
        checkTarget(
          link, of: entries[followUp.number - 1], id: question.followUpID(at: followUpIndex), index)
      }
    }
  }

  /// Reports an unknown lesson or step. Returns true if the link leads into a readable lesson.
  @discardableResult
  private mutating func checkTarget(
    _ link: StudyLink, of entry: Entry, id: String, _ index: StepIndex
  ) -> Bool {
    guard course.items.contains(where: { $0.id == link.lesson }) else {
      fail(entry.file.location, entry.line, "\(id): unknown lesson \(link.lesson)")
      return false
    }
    guard index.steps.contains(where: { $0.lesson == link.lesson }) else { return false }
    guard link.step.isEmpty || index.steps.contains(link) else {
      fail(entry.file.location, entry.line, "\(id): \(link.lesson) has no step \(link.step)")
      return false
    }
    return link.isTaught
  }

  private mutating func check(
    _ link: StudyLink, of entry: Entry, needsStep: Bool, _ index: StepIndex
  ) {
    let id: String = entry["id"]?.value.brief ?? entry.path
    func report(as severity: Finding.Severity, _ message: String) {
      fail(as: severity, entry.file.location, entry.line, "\(id): \(message)")
    }
    // An explicit `study` field skips the word match, because a step can teach a point in other
    // words.
    guard checkTarget(link, of: entry, id: id, index), entry["study"] == nil else { return }
    // Only a task has `marks`, and only a fault has `cause`.
    let limit: Int =
      (entry["marks"] ?? entry["cause"]) == nil ? Self.matches.question : Self.matches.task
    let best: [StudyLink] =
      practice.files.isBuiltIn ? index.matches(for: entry, limit: limit) : []
    let names: String = best.prefix(3).map { "\($0.lesson)/\($0.step)" }.joined(separator: ", ")
    if link.step.isEmpty {
      guard needsStep else { return }
      report(
        as: .style, "missing field step" + (best.isEmpty ? "" : "; the best matches are \(names)"))
    } else if !best.isEmpty, !best.contains(link) {
      report(
        as: .style,
        "\(link.lesson)/\(link.step) shares few terms with it; the best matches are \(names)")
    }
  }
}

/// The English words of each step of a course, for finding the steps that are about a subject.
private struct StepIndex {
  private(set) var steps: [StudyLink] = []
  /// The indices of the steps that contain each word.
  private var occurrences: [Substring: [Int]] = [:]

  mutating func add(_ lesson: Lesson) {
    for step in lesson.steps {
      for word in Self.words(in: lesson.englishTexts(of: step)) {
        occurrences[word, default: []].append(steps.count)
      }
      steps.append(StudyLink(lesson: lesson.id, step: step.id))
    }
  }

  /// The steps that share the most words with a question or task. A word counts less the more steps have it.
  func matches(for entry: Entry, limit: Int) -> [StudyLink] {
    let fields: [String] = [
      "title", "ask", "explain", "solution", "answer", "run", "cause", "find",
    ]
    var scores = [Int](repeating: 0, count: steps.count)
    for word in Self.words(in: fields.compactMap { entry[$0]?.value.yaml() }) {
      let found: [Int] = occurrences[word] ?? []
      for step in found { scores[step] += 1_000_000 / found.count }
    }
    // Highest score first, then in course order.
    return steps.indices.sorted { (scores[$1], $0) < (scores[$0], $1) }.prefix(limit).map {
      steps[$0]
    }
  }

  private static func words(in texts: [String]) -> Set<Substring> {
    Set(
      texts.flatMap { $0.lowercased().split { !$0.isASCII || !$0.isLetter } }.filter {
        $0.count > 2
      })
  }
}

extension Lesson {
  /// A step's title, paragraphs and commands.
  func englishTexts(of step: Step) -> [String] {
    let text: LessonText.StepText? = text(in: .english).step(step.id)
    let prose: [String] = ((text?.opening ?? []) + (text?.parts.flatMap(\.blocks) ?? [])).map {
      if case .commands(let lines) = $0.content { return lines.joined(separator: " ") }
      return $0.inlines.map(\.words).joined()
    }
    return [text?.title ?? ""] + prose + step.lines
  }
}
