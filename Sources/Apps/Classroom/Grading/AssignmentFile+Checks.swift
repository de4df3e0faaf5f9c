import Assignments
import CourseFormat
import DiskReading
import Driver
import Grades
import PracticeSessions
import TranscriptFormat
import Tree

/// Compares a transcript with what was assigned.
extension AssignmentFile {
  /// The seconds by which the system clock may go back, as when it synchronizes, without a flag.
  private static let clockTolerance: Int64 = 120

  /// Flags a transcript whose assignment, seed, lesson or questions are not the assigned ones.
  ///
  /// - Parameter attempts: the number of attempts that the student is allowed.
  func check(_ start: SessionStart, attempts: Int?, _ factory: SessionFactory, _ grade: inout Grade)
  {
    if start.assignment.isEmpty {
      grade.add(.wrongSetup, "not started with kubestep start", "不是用 kubestep start 开始的")
    } else if start.assignment != id {
      grade.add(
        .wrongSetup, "recorded for assignment \(start.assignment), not \(id)",
        "这是作业 \(start.assignment) 的记录，而不是 \(id)")
    }
    let isAllowed: Bool = start.attempt <= attempts ?? 1
    let expectedSeed = seed(for: start.learner, attempt: isAllowed ? start.attempt : 1)
    if start.seed != expectedSeed {
      grade.add(
        .wrongSeed, "the seed is \(start.seed), but this learner's is \(expectedSeed)",
        "种子是 \(start.seed)，而该学习者的种子应为 \(expectedSeed)")
    }
    let found = start.kind == .lesson ? "lesson " + start.lesson : start.kind.rawValue
    let expected = if case .lesson(let id) = work { "lesson " + id } else { mode.rawValue }
    if found != expected {
      grade.add(.wrongSetup, "\(found) instead of \(expected)", "内容是 \(found)，而不是 \(expected)")
    } else if start.setup["questions"] != nil {
      grade.add(.wrongSetup, "the questions are not from the course", "题目不是来自课程题库")
    } else if mode != .lesson {
      checkDraw(start, seed: expectedSeed, factory, &grade)
    }
  }

  /// The window of the student who recorded a transcript.
  func window(of start: SessionStart?) -> StudentWindow { window(for: start?.learner ?? "") }

  func checkClock(_ transcript: Transcript, _ grade: inout Grade) {
    let dates =
      [transcript.startDate] + transcript.lines.compactMap(\.record.date).map { max(0, $0) }
    guard
      let input = dates.indices.dropFirst()
        .first(where: { dates[$0 - 1] - dates[$0] > Self.clockTolerance })
    else { return }
    let minutes = (dates[input - 1] - dates[input]) / 60
    grade.add(
      .clock, "the system clock went back \(minutes) minutes before input \(input)",
      "第 \(input) 条输入之前，系统时钟被调回了 \(minutes) 分钟")
  }

  /// Flags a transcript whose questions differ from those that its seed draws in every edition.
  private func checkDraw(
    _ start: SessionStart, seed: UInt64, _ factory: SessionFactory, _ grade: inout Grade
  ) {
    let editions = (try? factory.candidates(for: start)) ?? []
    let draws = editions.compactMap(\.practice).map { practice in
      Result { () throws(LessonProblem) in try draw(from: practice, seed: seed)
      }
    }
    guard !draws.contains(.success(start.chosen)), let first = draws.first else { return }
    switch first {
    case .failure(let problem):
      // The grader's course is at fault, not the student.
      grade.add(
        .unverified, "the assignment has an \(problem.message)", "作业文件有误：\(problem.message)")
      grade.problemExitCode = 2
    case .success(let ids):
      let list = { (ids: [String]) in
        "\(ids.count) (" + ids.prefix(5).joined(separator: ", ") + (ids.count > 5 ? ", …)" : ")")
      }
      // If the transcript's question bank is unknown, it may legitimately have drawn other
      // questions.
      grade.add(
        editions[0].isExact ? .wrongSetup : .unverified,
        "other questions than assigned: \(list(start.chosen)) instead of \(list(ids))",
        "题目与布置的不同：实际为 \(list(start.chosen))，应为 \(list(ids))")
    }
  }
}
