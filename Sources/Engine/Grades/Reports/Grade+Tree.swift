import Messages
import Scoring
import TranscriptFormat
import Tree

extension Grade {
  /// The kind as reports write it; empty if there is none.
  package var kindName: String {
    get { kind?.rawValue ?? "" }
    set { kind = SessionMode(rawValue: newValue) }
  }

  private static var textFields: [(key: String, path: WritableKeyPath<Grade, String>)] {
    [
      ("file", \.file), ("mode", \.kindName), ("learner", \.learner), ("student", \.student),
      ("name", \.name), ("assignment", \.assignment), ("lesson", \.lesson),
      ("lessonVersion", \.lessonVersion), ("replayedVersion", \.replayedVersion),
      ("content", \.content), ("seed", \.seed), ("started", \.started), ("finished", \.finished),
      ("title", \.title),
    ]
  }

  /// The grade's row in `--format json`.
  package var tree: Value {
    let number = { (value: Int?) -> Value in value.map { .int(Int64($0)) } ?? .null }
    var tree: Value = [
      "status": .string(status.rawValue), "exitCode": .int(Int64(exitStatus)),
      "lines": number(lines), "seconds": Int(clamping: time).pointsTree,
      "torn": .bool(isTorn), "ended": .bool(isEnded), "signed": false,
      "completed": .bool(isCompleted), "passMark": number(passMark.percent),
      "score": points.score.pointsTree, "maximum": points.maximum.pointsTree,
      "changedAt": number(changedAt), "minutes": number(minutes), "divergence": .null,
      "screen": .string(screen.rawValue), "steps": .array(items.map(\.tree)),
    ]
    for (key, path) in Self.textFields { tree[key] = .string(self[keyPath: path]) }
    if replayedPoints == nil {
      tree["score"] = Value.null
      tree["maximum"] = Value.null
    }
    tree["passed"] = hasPassed.map(Value.bool) ?? .null
    tree["percent"] = points.percent?.pointsTree ?? .null
    tree["credit"] = credit?.pointsTree ?? .null
    tree["problem"] = problem.map(Value.string)
    tree["recordedScore"] = recorded?.score.pointsTree ?? .null
    tree["recordedMaximum"] = recorded?.maximum.pointsTree ?? .null
    tree["inProgress"] = .bool(isInProgress)
    tree["scoreAtDeadline"] = atDeadline?.score.pointsTree ?? .null
    tree["percentAtDeadline"] = atDeadline?.percent?.pointsTree ?? .null
    tree["decidedPercent"] = decidedPercent?.pointsTree ?? .null
    tree["grade"] = summary?.tree
    tree["resembles"] = resemblance.map {
      [
        "file": .string($0.file), "learner": .string($0.learner), "shared": number($0.shared),
        "total": number($0.total),
      ]
    }
    tree["engine"] = [
      "recorded": .string(engine), "build": .string(build), "replayed": .string(Engine.version),
    ]
    tree["fingerprints"] = [
      "recording": .string(fingerprints.recording), "mistakes": .string(fingerprints.mistakes),
    ]
    tree["remarks"] = .array(
      flags.map { ["code": .string($0.code.rawValue), "message": .string($0.message)] })
    if !questions.isEmpty { tree["questions"] = .array(questions.map(\.tree)) }
    if !help.isEmpty { tree["help"] = .array(help.map(\.tree)) }
    if let outline { tree["outline"] = outline.tree }
    if let page { tree["page"] = .string(page) }
    if let pageProblem { tree["pageProblem"] = .string(pageProblem) }
    if let divergence {
      tree["divergence"] = [
        "number": number(divergence.number), "line": .string(divergence.line),
        "recorded": .string(divergence.expected), "replayed": .string(divergence.found),
      ]
    }
    return tree
  }

  /// The form that outlasts a release, in published results and in a `replay`: `tree`, plus the
  /// input profile, the history, the dispute and both languages of each flag.
  package var storedTree: Value {
    var tree: Value = tree
    tree["inputs"] = inputs.tree
    tree["history"] = history.tree
    tree["dispute"] = dispute?.tree
    tree["remarks"] = .array(
      flags.map {
        [
          "code": .string($0.code.rawValue), "message": .string($0.text.english),
          "chinese": .string($0.text.chinese),
        ]
      })
    return tree
  }

  /// Reads what `tree` or `storedTree` wrote.
  package init?(_ tree: Value) {
    let text = { (value: Value?) in value?.string ?? "" }
    let number = { (value: Value?) in value?.int.map { Int(clamping: $0) } }
    let points = { (key: String) in tree[key].flatMap(Int.init(points:)) }
    guard let status = Status(rawValue: text(tree["status"])) else { return nil }
    self.init("", status: status, problem: tree["problem"]?.string)
    for (key, path) in Self.textFields { self[keyPath: path] = text(tree[key]) }
    engine = text(tree["engine"]?["recorded"])
    build = text(tree["engine"]?["build"])
    fingerprints.recording = text(tree["fingerprints"]?["recording"])
    fingerprints.mistakes = text(tree["fingerprints"]?["mistakes"])
    inputs = InputProfile(tree["inputs"] ?? .null)
    lines = number(tree["lines"]) ?? 0
    questions = (tree["questions"]?.array ?? []).map { QuestionRecord($0) }
    help = (tree["help"]?.array ?? []).compactMap { Moment($0) }
    time = Int64(points("seconds") ?? 0)
    minutes = number(tree["minutes"])
    decidedPercent = points("decidedPercent")
    summary = tree["grade"].flatMap(GradeSummary.init)
    history = AttemptHistory(tree["history"] ?? .null)
    dispute = tree["dispute"].map(Dispute.init)
    changedAt = number(tree["changedAt"])
    passMark = PassMark(percent: number(tree["passMark"]) ?? 0)
    items = (tree["steps"]?.array ?? []).compactMap(ScoredItem.init)
    outline = tree["outline"].map(StepOutline.init)
    page = tree["page"]?.string
    pageProblem = tree["pageProblem"]?.string
    isCompleted = tree["completed"] == true
    isTorn = tree["torn"] == true
    isEnded = tree["ended"] == true
    screen = Screen(rawValue: text(tree["screen"])) ?? .notCompared
    flags = (tree["remarks"]?.array ?? []).compactMap { remark in
      let message = Text(text(remark["message"]), text(remark["chinese"] ?? remark["message"]))
      return GradeFlag.Code(rawValue: text(remark["code"])).map { GradeFlag($0, message) }
    }
    if let score = points("recordedScore"), let maximum = points("recordedMaximum") {
      recorded = Points(score: score, maximum: maximum)
    }
    atDeadline = points("scoreAtDeadline").map { Points(score: $0, maximum: self.points.maximum) }
    if let found = tree["divergence"], let input = number(found["number"]) {
      divergence = Divergence(
        number: input, line: text(found["line"]), expected: text(found["recorded"]),
        found: text(found["replayed"]))
    }
    if let code = tree["exitCode"]?.int, code != exitStatus {
      problemExitCode = Int32(clamping: code)
    }
  }
}
