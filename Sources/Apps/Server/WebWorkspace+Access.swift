import AppSupport
import Assignments
import Classroom
import Driver
import Scoring
import TranscriptFormat

/// Access rules: which sessions the assignments' schedules close, and where links to assigned
/// lessons lead.
extension WebWorkspace {
  /// The learner's window for an assignment. An assignment without its own release time withholds
  /// solutions for as long as any overlapping assignment does.
  func window(of assignment: AssignmentFolder.Assignment) -> AssignmentWindow {
    var window: AssignmentWindow = statedWindow(of: assignment)
    let schedule: Schedule = assignment.file.schedule
    guard settings.isHosted, schedule.closes == nil, schedule.solutions == nil else {
      return window
    }
    for other in assignments.latest where other.file.mode == assignment.file.mode {
      guard let release = statedWindow(of: other).solutionsRelease, other.overlaps(assignment)
      else {
        continue
      }
      window.solutionsRelease = max(release, window.solutionsRelease ?? 0)
    }
    return window
  }

  private func statedWindow(of assignment: AssignmentFolder.Assignment) -> AssignmentWindow {
    AssignmentWindow(assignment.file, learner: settings.learner, isEnforced: settings.isHosted)
  }

  /// Nil for practice.
  func window(of key: SessionKey) throws(WebError) -> AssignmentWindow? {
    guard case .assignment(let id) = key else { return nil }
    return window(of: try assignments.find(id))
  }

  /// The assignments that take their work from the same course as practice does.
  var courseAssignments: [AssignmentFolder.Assignment] {
    assignments.current().valid.filter { $0.isFrom(factory) }
  }

  /// The assignment that replaces a lesson: preferably one that the learner can work on, or else
  /// one that keeps the lesson closed for practice.
  func assignment(ofLesson name: String, among all: [AssignmentFolder.Assignment]? = nil)
    -> AssignmentWindow?
  {
    let id = String(name.prefix { $0 != "@" })
    let ranked: [(rank: Int, window: AssignmentWindow)] = (all ?? courseAssignments).compactMap {
      guard $0.file.work == .lesson(id) else { return nil }
      let window: AssignmentWindow = window(of: $0)
      if window.phase == .open {
        guard let last = progress(of: $0).latestAttempt("lesson"), last.transcript.isFinished
        else { return (0, window) }
        if $0.file.allowsAttempt(after: last) { return (1, window) }
      }
      return window.closesPractice ? (2, window) : nil
    }
    return ranked.min { $0.rank < $1.rank }?.window
  }

  /// The session that a link opens.
  func target(of key: SessionKey) -> SessionKey {
    guard case .lesson(let name) = key, let window = assignment(ofLesson: name) else { return key }
    return .assignment(window.file.id)
  }

  /// The questions or tasks that practice must leave out, each with an assignment that can draw it.
  func closedItems(_ kind: SessionKey.Practice) -> [String: AssignmentWindow] {
    var items: [String: AssignmentWindow] = [:]
    guard settings.isHosted, kind == .quiz || kind == .exam else { return items }
    for assignment in courseAssignments where assignment.file.mode == kind.mode {
      let window: AssignmentWindow = statedWindow(of: assignment)
      guard window.closesPractice else { continue }
      for id in assignment.items { items[id] = window }
    }
    return items
  }

  /// Refuses a session that the learner may not see now.
  ///
  /// - Parameter items: the IDs of its questions or tasks, if they are known.
  func checkReading(_ key: SessionKey, items: [String]?) throws {
    switch key {
    case .lesson(let name):
      guard let window = assignment(ofLesson: name) else { return }
      guard window.phase == .open else { throw window.closedError }
      throw WebError(
        403,
        "This lesson is assigned as \(window.title.english). Reload the page to open the assignment.",
        "这一课已布置为作业“\(window.title.chinese)”。请刷新页面以打开作业。")
    case .assignment:
      if let window = try window(of: key), window.phase == .upcoming { try window.checkInput() }
    case .practice(let kind):
      let closed: [String: AssignmentWindow] = closedItems(kind)
      guard !closed.isEmpty else { return }
      let saved = ProgressFiles(learner: settings.learner)
      let items: [String] =
        items ?? saved.latestAttempt(kind.rawValue)?.transcript.start?.chosen ?? []
      if let window = items.lazy.compactMap({ closed[$0] }).first { throw window.closedError }
    }
  }

  /// Refuses to provide a transcript or a retry while solutions are withheld, because a transcript
  /// contains the right answers.
  func checkSolutions(of key: SessionKey) throws {
    try checkReading(key, items: nil)
    if let window = try window(of: key), window.closesPractice { throw window.closedError }
  }
}
