import Assignments
import Messages
import Scoring

// Explains a student's grade in sentences, for reports and web pages. `attempt` is the attempt that
// counts, at the index `counted`, and `earned` is its score after any late penalty. `holds` are the
// flags that withhold the grade until the teacher makes a `decision`. `window` is the student's own
// schedule.
extension GradeRecord {
  /// The reason for the grade or its state, in one sentence for the teacher.
  package var reason: Text {
    switch state {
    case .held:
      var causes: [Text] = holds.map(\.text)
      if let problem = attempt?.grade.problem { causes.append(Text(problem, problem)) }
      if causes.isEmpty { causes = [Text("the transcript has no score", "记录中没有得分")] }
      let list = Text(joining: causes)
      return Text("Held: \(list.english).", "待决定：\(list.chinese)。")
    case .missing where hasNoInput && !work.isHosted:
      return Text(
        "The transcript has no input. A student who started over has the earlier attempt as NAME.attempt-1.cast.",
        "记录中没有任何输入。如果学生重新开始过，之前的作答保存在 NAME.attempt-1.cast 中。")
    case .final where !isDecided:
      guard let decision, decision.affectsGrade else { return studentReason }
      return Text(
        "\(result.english); your decision: \(decision.summary.english).",
        "\(result.chinese)；你的决定：\(decision.summary.chinese)。")
    default: return studentReason
    }
  }

  /// The reason for the student. It omits all flags, because they can accuse the student or name a
  /// classmate.
  package var studentReason: Text {
    switch state {
    case .notStarted: return Text("Not started yet.", "尚未开始。")
    case .missing where hasNoInput:
      return Text("The work was opened, but nothing was typed.", "打开过作业，但没有任何输入。")
    case .missing: return Text("No work was submitted.", "没有提交作答。")
    case .excused:
      return Text("Excused, so this assignment does not count.", "已免做，这份作业不计入总分。")
    case .grading: return Text("The work is saved and waiting to be graded.", "作答已保存，等待评分。")
    case .held:
      return attempts.contains(where: \.isLate)
        ? Text("Some work was late, and the teacher has not set the grade yet.", "部分作答迟交，老师尚未确定成绩。")
        : Text("The teacher has not set the grade yet.", "老师尚未确定成绩。")
    case .inProgress:
      return Text("Not final yet: \(outlook.english).", "成绩尚未确定：\(outlook.chinese)。")
    case .final:
      guard let percent = decision?.percent?.points else {
        return Text(result.english + ".", result.chinese + "。")
      }
      let score: String? = earned == nil ? nil : attempt?.points.text
      let work: Text =
        attempts.isEmpty
        ? Text("; no work was submitted", "；没有提交作答")
        : score.map { Text("; the work scored \($0)", "；作答得分为 \($0)") } ?? .none
      return Text(
        "The teacher set the grade to \(percent)%\(work.english).",
        "老师将成绩定为 \(percent)%\(work.chinese)。")
    }
  }

  /// True if the grade is not simply the score of the attempt that counts.
  package var isAdjusted: Bool { isDecided || points?.percent != attempt?.grade.points.percent }

  /// Explains a final grade that is not simply the score of work that was finished by the class's
  /// deadline; nil for any other. Full credit that everyone gets is not an exception.
  package var exception: Text? {
    guard state == .final else { return nil }
    if isAdjusted || decision?.affectsGrade == true || attempt?.isLate == true { return reason }
    if attempt?.grade.isCompleted == false || attempt?.grade.has(.unfinished) == true {
      return reason
    }
    guard let attempt, let standard = assignment?.schedule.deadline,
      attempt.finish > standard.unixSeconds
    else { return nil }
    let studentDeadline: String = window?.schedule.deadline?.text ?? ""
    let cause: Text =
      work.upload.flatMap { $0.isWithinExtension ? $0.evidence : nil }
      ?? Text("the student's deadline is \(studentDeadline)", "该学生的截止时间是 \(studentDeadline)")
    return Text(
      "\(result.english), within an extension: \(cause.english).",
      "\(result.chinese)，在延期内完成：\(cause.chinese)。")
  }

  /// The attempt that counts and what it earns, without the final period.
  private var result: Text {
    guard let attempt, let counted else { return .none }
    let score: String = attempt.points.text
    var parts: [Text] = [
      attempts.count == 1
        ? Text("Scored \(score)", "得分 \(score)")
        : Text(
          "Attempt \(counted + 1) of \(attempts.count) counts, with \(score)",
          "共作答 \(attempts.count) 次，取第 \(counted + 1) 次，得分 \(score)")
    ]
    if attempt.points != attempt.grade.points {
      parts.append(Text("that is the score before the exam was extended", "这是考试延时之前的得分"))
    }
    parts += attempt.grade.flags.filter { $0.code == .fullCredit }.map(\.text)
    if !attempt.grade.isCompleted { parts.append(Text("it was not finished", "作答未完成")) }
    if attempt.isLate {
      parts.append(lateness(of: attempt))
    } else if attempts.contains(where: { $0.isLate && $0.points.exceeds(attempt.points) }) {
      parts.append(Text("a higher score came after the deadline", "更高的得分在截止之后"))
    }
    return Text(joining: parts)
  }

  /// A clause on how the late penalty affected an attempt.
  func lateness(of attempt: ScheduledAttempt) -> Text {
    let (points, deduction): (Points, Int) = attempt.points(penalty: penalty ?? 0)
    guard attempt.points.exceeds(points) else {
      return Text("it was late, without a penalty", "迟交，未扣分")
    }
    guard deduction < 100 else {
      return Text(
        "it was late, so the \(points.text) at the deadline counts", "迟交，按截止时的 \(points.text) 计分")
    }
    let base: String = Points(
      score: points.score / (100 - deduction), maximum: attempt.points.maximum
    ).text
    return Text(
      "it was late, so \(base) counts with \(deduction)% off", "迟交，按 \(base) 扣除 \(deduction)% 计分")
  }

  /// How the work can continue, as a clause.
  var outlook: Text {
    guard case .attempt(let end)? = continuation else {
      return Text("a granted attempt has not been used", "增加的作答机会尚未使用")
    }
    if end < .max, work.attempts.last?.history.isExam == true {
      let left: Int64 = (end - now + 59) / 60
      return Text("\(left) min left", "还剩 \(left) 分钟")
    }
    guard let schedule = window?.schedule else { return Text("it has no deadline", "没有截止时间") }
    if let due = schedule.deadline, due.unixSeconds >= now {
      return Text("unfinished, and due \(due.text)", "尚未完成，截止时间是 \(due.text)")
    }
    return schedule.closes.map {
      Text("the work can continue until \($0.text)", "\($0.text) 之前仍可继续作答")
    }
      ?? Text("the work can continue until the assignment is closed", "作业关闭之前仍可继续作答")
  }

  /// Explains why an attempt with a higher score does not count.
  ///
  /// - Parameter points: nil if the attempt's score is unknown.
  func describe(leftOut index: Int, points: Points?) -> Text {
    let number: Int = index + 1
    guard let score = points?.text else {
      return Text(
        "attempt \(number) could not be graded, and may be better", "第 \(number) 次作答无法评分，得分可能更高")
    }
    let grade: Grade = attempts[index].grade
    let cause: Text =
      if grade.isSuperseded {
        Text("is from before the assignment was changed", "在作业内容更改之前")
      } else if grade.isCredited {
        Text("was late", "属于迟交")
      } else {
        Text("has the status \(grade.status.label.english)", "状态为“\(grade.status.label.chinese)”")
      }
    let percent: String = earned?.percent?.points ?? ""
    let kept: String = (earned == attempt?.points ? earned?.text : nil) ?? percent + "%"
    return Text(
      "attempt \(number) scored \(score), but \(cause.english), which leaves \(kept)",
      "第 \(number) 次作答得分 \(score)，但\(cause.chinese)，因此目前只计 \(kept)")
  }
}

extension GradeRecord.State {
  package var label: Text {
    switch self {
    case .notStarted: Text("not started", "未开始")
    case .inProgress: Text("in progress", "进行中")
    case .grading: Text("grading", "评分中")
    case .held: Text("held", "待决定")
    case .missing: Text("missing", "未提交")
    case .final: Text("final", "已确定")
    case .excused: Text("excused", "免做")
    }
  }
}
