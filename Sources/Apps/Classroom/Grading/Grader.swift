import AppSupport
import Assignments
import DiskReading
import Driver
import Grades
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat
import Tree

/// The first stage of grading: checks that one transcript is intact, replays it, and compares its
/// setup with an assignment. The result depends on no decision by the teacher, so `ReplayCache` can
/// store it. `GradeRecord` applies everything that the teacher can change afterward.
package struct Grader {
  var factory: SessionFactory
  let published = PublishedSamples()
  var assignment: AssignmentFile?
  var passMark: PassMark?
  /// The student's deadline in Unix seconds. An exam is also scored as it stood at that time.
  var due: Int64?
  /// How many attempts the student is allowed, under any of their IDs.
  var attempts: Int?
  var comparesScreens: Bool = false
  /// True if grades need a `StepOutline`.
  package var outlinesSteps: Bool = false
  /// Called with what is known before the replay, in case the replay never returns.
  var willReplay: (Grade) -> Void = { _ in }
  /// Called with each input and its number before it is played.
  var willPlay: (Int, String) -> Void = { _, _ in }

  package init(factory: SessionFactory, passMark: PassMark? = nil, comparesScreens: Bool = false) {
    self.factory = factory
    self.passMark = passMark
    self.comparesScreens = comparesScreens
  }

  package func grade(_ text: String, file: String) -> Grade {
    let transcript: Transcript
    do throws(TranscriptError) {
      transcript = try Transcript(parsing: text)
      if transcript.start == nil || transcript.changedAt == nil { _ = try transcript.replayable() }
    } catch {
      return Grade(file, status: .unreadable, problem: error.message[CLIMessages.language])
    }
    guard let start = transcript.start else { return Grade(file, status: .unreadable) }
    factory.stateFolder = StudentFolder.path(containing: file) ?? Disk.stateFolder
    var grade = describe(transcript, start, file: file)
    assignment?.check(start, attempts: attempts, factory, &grade)
    if assignment == nil, !start.assignment.isEmpty {
      grade.add(
        .assignmentNotChecked,
        "add --assignment to apply the setup, pass mark and deadline of \(start.assignment)",
        "加上 --assignment 才会检查作业 \(start.assignment) 的内容、及格线和截止时间")
    }
    willReplay(grade)
    do {
      let lastScoring = try replay(transcript, &grade)
      if !grade.items.isEmpty { grade.history.lastScoringInput = lastScoring ?? 0 }
    } catch {
      let failure = error as? ExitError ?? ExitError(status: 4, message: "\(error)")
      grade.fail(failure.reason)
      if ["lesson", "sandbox"].contains(start.kind) { grade.problemExitCode = failure.status }
    }
    assignment?.checkClock(transcript, &grade)
    return grade
  }

  /// Builds a grade from the transcript's own records, before any replay.
  private func describe(_ transcript: Transcript, _ start: SessionStart, file: String) -> Grade {
    var grade = Grade(file)
    let provenance = transcript.parts.last?.start.provenance ?? start.provenance
    grade.engine = provenance.engine
    grade.build = provenance.build
    grade.content = provenance.content
    grade.kind = start.kind
    grade.lesson = start.lesson
    grade.learner = start.learner
    grade.assignment = start.assignment
    grade.minutes = transcript.minutes
    grade.seed = String(start.seed)
    grade.lessonVersion = start.setup["version"]?.string ?? ""
    grade.started = Timestamp(seconds: transcript.startDate).text
    grade.lines = transcript.lines.count
    grade.questions = transcript.questions
    grade.time = transcript.lines.last?.record.time ?? 0
    if let minutes = grade.minutes { grade.time = min(grade.time, Int64(minutes) * 60_000) }
    grade.isTorn = transcript.isTorn
    grade.isEnded = transcript.hasEndRecord
    grade.history = AttemptHistory(transcript)
    grade.changedAt = transcript.changedAt
    grade.passMark = passMark ?? assignment?.passMark ?? .standard(for: start.kind)
    grade.fingerprints = Fingerprints(transcript)
    grade.recorded =
      transcript.format == 1 ? Format1.recordedScore(in: transcript) : Points(transcript.items)
    if let line = transcript.changedAt {
      grade.add(
        .modified, "changed after it was recorded, at line \(line)", "记录生成后被修改过，位于文件第 \(line) 行")
    }
    if start.setup["solve"] == true {
      grade.add(
        .solve, "started with --solve, so kubestep typed the solutions",
        "使用了 --solve，解法由 kubestep 自动输入")
    }
    if start.setup["questions"] != nil {
      grade.add(
        .importedQuestions, "the questions and their answers came from a file (--import)",
        "题目和答案来自导入的文件（--import）")
    }
    if !transcript.hasEndRecord {
      grade.add(.truncated, "breaks off without an end record", "记录中途中断，没有结束标记")
    }
    return grade
  }

  /// Replays every part, and returns the number of the last input that affected the result.
  private func replay(_ transcript: Transcript, _ grade: inout Grade) throws -> Int? {
    var last: Reproduction?
    var unconfirmed: Reproduction?
    var invitations = Invitations()
    var lastScoring: Int?
    var changedItems: [[ScoredItem]] = []
    var outline = outlinesSteps ? StepOutline() : nil
    for var part in transcript.parts {
      // Carry over the replayed results of the previous part, not the recorded ones.
      if part.start.carried != nil { part.start.carried = last?.items ?? [] }
      let result = try Reproduction.best(
        transcript, part, factory, comparesScreens: comparesScreens,
        due: due, willPlay: willPlay)
      last = result
      changedItems += result.changedItems
      grade.history.milestones += result.milestones
      invitations.formUnion(result.invitations)
      outline?.add(result, part.start, factory)
      if !result.isConfirmed { unconfirmed = unconfirmed ?? result }
      lastScoring = result.replay.lastScoringInput ?? lastScoring
      // An archived revision has no prose to compare with.
      let hasScreens =
        (comparesScreens || grade.kind == "sandbox") && result.edition.revision == nil
      grade.divergence =
        grade.divergence ?? (hasScreens ? result.replay.divergence : result.replay.resultDivergence)
      for (step, input) in result.replay.viewedSolutions {
        grade.add(
          .viewedSolution, "viewed the solution of \(step) at input \(input)",
          "在第 \(input) 条输入查看了 \(step) 的解答")
      }
    }
    guard let last else { return nil }
    let lessons: [Lesson] = factory.lessons(of: transcript)
    grade.items = Mistakes(transcript, lessons: lessons, replayedItems: changedItems).recounting(
      last.items)
    grade.help = transcript.freeHelp(lessons: lessons)
    let mispredicted: [String] = last.replay.session.mispredictedSteps
    for index in grade.items.indices {
      grade.items[index].isMispredicted = mispredicted.contains(grade.items[index].id)
    }
    if let replay = last.examAtDeadline, replay.played < lastScoring ?? 0 {
      let items: [ScoredItem] = replay.session.itemsAtTimeLimit
      var scores: [String: Int] = [:]
      grade.history.checkpoint = .init(inputs: replay.played, items, since: &scores)
      grade.history.checkpointInput = replay.lastScoringInput ?? 0
    }
    outline?.firstTries = last.firstTries(grade.items, in: transcript, lessons: lessons)
    grade.outline = outline
    grade.isCompleted = last.replay.session.isFinished || last.isUnsubmitted && grade.lines > 0
    grade.replayedVersion = last.edition.lesson.map { String($0.version) } ?? ""
    if transcript.format > 1, !transcript.isFinished {
      // Items that were never reached are not recorded.
      let maximum = max(grade.points.maximum, grade.recorded?.maximum ?? 0)
      grade.recorded?.maximum = maximum
    }
    let isReworded = !grade.content.isEmpty && grade.content != last.edition.digest
    if last.replay.divergence != nil || isReworded || last.edition.revision != nil {
      grade.screen = .different
    } else if !last.replay.session.sessionSettings.isHeadless {
      grade.screen = .same
    }
    if grade.changedAt == nil { verify(transcript, unconfirmed ?? last, &grade) }
    reviewInputs(transcript, last.replay.session, invitations, &grade)
    review(transcript, last, &grade)
    return lastScoring
  }

  /// Decides what a difference between an intact recording and its replay means.
  private func verify(_ transcript: Transcript, _ result: Reproduction, _ grade: inout Grade) {
    let recorded = grade.recorded?.text ?? "?"
    let replayed = grade.points.text
    let scores = Text(
      "recorded \(recorded), replayed \(replayed)", "记录得分 \(recorded)，重放得分 \(replayed)")
    let isDeterministic =
      transcript.isFromThisEngine && result.edition.revision == nil
      && result.edition.digest == grade.content
    if isDeterministic, let input = result.replay.resultDivergence?.number {
      grade.add(
        .modified,
        "\(scores.english): input \(input) does not give its recorded result on the same engine and content",
        "\(scores.chinese)：在相同的引擎和课程上，第 \(input) 条输入得不到记录中的结果")
    } else if !result.isConfirmed, result.edition.isExact {
      grade.add(
        .unverified,
        "\(scores.english): this build cannot reproduce the result of kubestep \(grade.engine)",
        "\(scores.chinese)：当前程序无法重现 kubestep \(grade.engine) 的结果")
    } else if !result.isConfirmed {
      grade.add(
        .unverified,
        "\(scores.english): the course does not have the revision that was used (see kubestep archive --help)",
        "\(scores.chinese)：课程中没有作答时所用的版本（见 kubestep archive --help）")
    } else if transcript.start?.rules.scoresPredictions == true, grade.hasPassed == true {
      // Otherwise, claiming release 0.2.0 would be a way to pass without doing the tasks.
      let current = Points(result.replay.session.items)
      guard !grade.passMark.isReached(by: current.score, of: current.maximum) else { return }
      grade.add(
        .unverified,
        "\(scores.english), but only \(current.text) without the points that 0.2.0 gave for predictions",
        "\(scores.chinese)，但除去 0.2.0 给预测题的分数后只有 \(current.text)")
    }
  }

  /// Adds the informational remarks, which do not change the grade's status.
  private func review(_ transcript: Transcript, _ result: Reproduction, _ grade: inout Grade) {
    let earlier = grade.items.filter { $0.outcome == .earlier && $0.maximum > 0 }.map(\.id)
    if !earlier.isEmpty {
      let steps = earlier.joined(separator: ", ")
      grade.add(
        .earlierSteps, "no points for \(steps): done in a session that is not in this file",
        "\(steps) 不计分：这些步骤不是在本记录中完成的")
    }
    for item in grade.items where item.outcome == .unchecked && item.maximum > 0 {
      grade.add(
        .notChecked,
        "\(item.id) could not be checked, because this is not simulated: \(item.reason ?? "?")",
        "\(item.id) 无法检查，因为用到了未模拟的功能：\(item.reason ?? "?")")
    }
    if grade.lines == 0 {
      grade.add(.unfinished, "nothing was typed", "没有任何输入")
    } else if result.isUnsubmitted {
      grade.add(
        .unfinished, "not submitted, so graded as at its time limit", "没有交卷，已按到达时限时的状态评分")
    } else if !grade.isCompleted {
      let item = result.replay.session.stepID ?? grade.items.first { $0.outcome == .open }?.id ?? ""
      grade.add(.unfinished, "not finished: stopped at \(item)", "未完成：停在 \(item)")
    }
  }
}

extension Grade {
  /// Records that the replay page could not be written. The verdict is unaffected.
  mutating func failPage(_ reason: String) {
    pageProblem = localized("no replay page: \(reason)", "没有回放页面：\(reason)")
  }
}
