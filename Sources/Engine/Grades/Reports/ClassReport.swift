import Messages
import Scoring
import TranscriptFormat
import Tree

/// The data of `grade --format html`. `types/report.d.ts` in the front end describes its fields.
package struct ClassReport: Sendable {
  /// The submissions of one lesson, or of one quiz, interview or exam, which share a grid.
  private struct Group {
    let title: Text
    var steps: [Value] = []
    var indices: [String: Int] = [:]
  }

  private let language: Language
  private let byStudent: Bool
  private var title: String = ""
  private var rows: [Value] = []
  private var groups: [Group] = []
  private var groupIndices: [[String]: Int] = [:]

  /// - Parameter byStudent: true for one row for each student, instead of one for each file.
  package init(language: Language, byStudent: Bool = false) {
    self.language = language
    self.byStudent = byStudent
  }

  /// - Parameter others: the student's other attempts.
  package mutating func add(_ grade: Grade, others: [Grade] = []) {
    if byStudent, !grade.isCounted { return }
    let hasPassed: Bool? = byStudent ? grade.hasStudentPassed : grade.hasPassed
    let isReplayed = grade.outline != nil && grade.points.maximum > 0
    let notes: [String?] = [grade.pageProblem, grade.resemblance?.note[language]]
    var row: Value = [
      "id": text(grade.student.isEmpty ? grade.learner : grade.student), "name": text(grade.name),
      "file": text(grade.file), "status": .string(grade.status.rawValue),
      "passed": hasPassed.map(Value.bool) ?? .null, "credited": .bool(grade.isCredited),
      "counted": .bool(grade.status != .modified && !grade.has(.solve)),
      "score": isReplayed ? grade.points.score.pointsTree : .null,
      "maximum": grade.points.maximum.pointsTree, "passMark": .int(Int64(grade.passMark.percent)),
      "seconds": grade.lines == 0 ? .null : .int(grade.time / 1_000),
      "flags": .array(grade.flags.map { .string($0.code.rawValue) }),
      "remarks": .array((grade.messages + notes.compactMap(\.self)).map(text)),
      "replay": grade.page.map(Value.string) ?? .null, "group": .null, "cells": [],
    ]
    row["percent"] = grade.points.percent?.pointsTree ?? .null
    row["credit"] = grade.credit?.pointsTree ?? .null
    row["grade"] = grade.summary?.tree ?? .null
    row["hasStudent"] = .bool(grade.summary?.hasStudent ?? true)
    row["suggestion"] = .array((grade.isCounted ? grade.summary?.suggestion ?? [] : []).map(text))
    row["others"] = .array(
      (byStudent ? others : []).map {
        ["file": text($0.file), "replay": $0.page.map(Value.string) ?? .null]
      })
    row["scoreAtDeadline"] = grade.atDeadline?.score.pointsTree ?? .null
    if !grade.title.isEmpty { title = grade.title }
    if let outline = grade.outline, !grade.items.isEmpty {
      let group = groupIndex(grade, outline)
      row["group"] = .int(Int64(group))
      row["cells"] = .array(
        grade.items.map { cell($0, at: stepIndex($0, outline, in: group), outline) })
    }
    rows.append(row)
  }

  /// - Parameters:
  ///   - assignment: the assignment's ID, if one was given.
  ///   - due: its deadline, as the assignment states it.
  package func tree(assignment: String?, due: String?) -> Value {
    [
      "assignment": text(assignment ?? ""), "title": text(title), "due": text(due ?? ""),
      "language": .string(language.rawValue), "version": .string(Engine.version),
      "rows": .array(rows), "byStudent": .bool(byStudent),
      "groups": .array(groups.map { ["title": $0.title.pair, "steps": .array($0.steps)] }),
    ]
  }

  private func text(_ text: String) -> Value { .string(text.inOneLine) }

  private mutating func groupIndex(_ grade: Grade, _ outline: StepOutline) -> Int {
    let key = [grade.kindName, grade.kind == .lesson ? grade.lesson : grade.assignment]
    if let index = groupIndices[key] { return index }
    var title = outline.title
    if title == .none {
      let mode = grade.kind.flatMap { Grade.modeTitles[$0] } ?? Text(grade.kindName, grade.kindName)
      title = Text("\(mode.english) \(key[1])".trimmed, "\(mode.chinese) \(key[1])".trimmed)
    }
    groupIndices[key] = groups.count
    groups.append(Group(title: title))
    return groups.count - 1
  }

  private mutating func stepIndex(_ item: ScoredItem, _ outline: StepOutline, in group: Int) -> Int
  {
    if let index = groups[group].indices[item.id] { return index }
    let index = groups[group].steps.count
    groups[group].indices[item.id] = index
    groups[group].steps.append([
      "id": text(item.id), "kind": text(item.kind),
      "title": (outline.titles[item.id] ?? Text(item.id, item.id)).pair,
    ])
    return index
  }

  /// One cell of the grid. It is an array rather than an object to save space, because a report has
  /// a cell for each student and step.
  private func cell(_ item: ScoredItem, at step: Int, _ outline: StepOutline) -> Value {
    let outcome =
      if outline.stoppedAt == item.id, item.outcome == .open {
        "stopped"
      } else if outline.wrongPredictions.contains(item.id) {
        "mispredicted"
      } else {
        item.outcome.rawValue
      }
    return [
      .int(Int64(step)), .string(outcome), .int(Int64(item.attempts)), .int(Int64(item.hints)),
      .bool(outline.solutions.contains(item.id)), item.score.pointsTree, item.maximum.pointsTree,
    ]
  }
}

extension Grade {
  fileprivate static let modeTitles: [SessionMode: Text] = [
    .lesson: Text("Lesson", "课程"), .quiz: Text("Quiz", "测验"), .exam: Text("Exam", "考试"),
    .interview: Text("Interview", "面试"),
  ]
}
