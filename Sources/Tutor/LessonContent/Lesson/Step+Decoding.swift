import Answers
import CourseFormat
import Judging
import Messages
import Pictures
import Snapshots

/// Decodes one item of `steps` in `lesson.yaml`; see docs/reference/lesson-files.md. An `Entry` is
/// a YAML node, and its `only` rejects unknown fields.
extension Step {
  /// - Parameters:
  ///   - start: the lesson's starting world, which `world: fresh` rebuilds.
  ///   - folder: the folder that file names in the step's `world` are relative to.
  init(
    _ entry: Entry, start: LessonStart, folder: String, _ files: LessonFiles
  ) throws(LessonProblem) {
    id = try entry.required("id").identifier()
    line = entry.line
    isStandIn = false
    let statedPoints = try entry["points"]?.integer(in: 0...20)
    needs = try Check.list(entry["needs"])
    claims = try Check.list(entry["claims"])
    proves = try Check.list(entry["proves"])
    world = try entry["world"].mapping { world throws(LessonProblem) in
      world.value.string == "fresh" ? start : try LessonStart(world, folder: folder, files)
    }
    worldName = entry["world"]?.value.string
    before = try entry["before"]?.lines() ?? []
    marks = try entry["mark"]?.lines() ?? []
    scene = try entry["scene"]?.scene()
    framing = try entry["picture"]?.framing()
    hasTextResult = entry["result"]?.value == "text"
    result = hasTextResult ? nil : try entry["result"]?.framing()
    stage = try entry["stage"]?.framing()
    isDiagnosis = try entry["diagnosis"]?.flag() ?? (entry["incident"] != nil)
    expectations = try Expectations(entry)
    scripts = StepScripts(
      background: try entry["background"]?.string(), foreground: try entry["foreground"]?.string())
    let kind = try entry.required("kind").choice(Kind.self)
    self.kind = kind
    // A prediction is not scored, except in replays of 0.2.0.
    points = kind == .predict ? 0 : statedPoints ?? kind.points
    switch kind {
    case .text:
      try entry.only(Self.fields)
      content = .text
    case .walk:
      try entry.only(Self.fields + ["run", "then", "pauses", "autostart", "result"])
      content = .walk(try Walk(entry))
    case .predict, .question:
      try entry.only(
        Self.fields + ["points", "form", "experiment", "answer", "wrong", "diagnosis", "result"])
      let question = try Question(entry)
      if kind == .predict, question.experiment.isEmpty {
        throw entry.problem("a prediction needs an experiment: the commands that reveal the answer")
      }
      content = kind == .predict ? .predict(question) : .question(question)
    case .task:
      try entry.only(
        Self.fields + Self.ownTaskFields + ["points", "incident", "diagnosis", "result"])
      guard let url = entry["incident"] else {
        content = .task(try Task(entry, isGuarded: files.isGuarded))
        return
      }
      for name in Self.ownTaskFields { try entry[name]?.report("cannot be combined with incident") }
      // The drawn incident's task takes this one's place.
      let goal = Goal(Text("The incident is resolved.", "故障已解决。"), checks: [.never], line: line)
      content = .task(Task(goal: goal))
      incident = (try url.webAddress(), try FaultTable(files))
    }
  }

  /// The fields of a task that an incident supplies itself.
  private static let ownTaskFields: [String] = [
    "checks", "verify", "hints", "solution", "others", "attempts", "waive",
  ]

  /// The fields of every kind of step.
  private static let fields: [String] = [
    "id", "kind", "world", "before", "needs", "claims", "proves", "mark", "scene", "picture",
    "stage",
    "fails", "countsHeader", "background", "foreground",
  ]

  /// The fields that decide the state in which the next step starts.
  static let setupFields: [String] = ["world", "before", "run", "then", "experiment", "solution"]

  /// A placeholder that changes the world as `step` would, so that `kubestep check` can continue.
  init(standingInFor step: Step?, _ entry: Entry) {
    id = entry["id"]?.value.brief ?? entry.path
    kind = .text
    content = .text
    points = 0
    needs = []
    claims = []
    proves = []
    marks = []
    world = step?.world
    worldName = nil
    scene = nil
    framing = nil
    before = step.map { $0.before + $0.lines } ?? []
    line = entry.line
    isStandIn = true
    isDiagnosis = false
  }
}

extension Entry {
  func scene() throws(LessonProblem) -> SceneKind? {
    try recovering { () throws(LessonProblem) in try choice(SceneKind.self) }
  }

  /// The words of a `picture` field, as one string or as a list.
  func framing() throws(LessonProblem) -> Framing {
    Framing(words: try lines().flatMap { $0.split(separator: " ").map(String.init) })
  }
}

extension Step.Kind {
  /// The default points for a step of this kind.
  fileprivate var points: Int {
    switch self {
    case .text, .walk, .predict: 0
    case .question: 1
    case .task: 4
    }
  }
}

extension Question {
  init(_ entry: Entry) throws(LessonProblem) {
    experiment = try entry["experiment"]?.lines() ?? []
    let answer = try entry.required("answer")
    wrong =
      try entry["wrong"]?.list().mapping { item throws(LessonProblem) in try item.word() } ?? []
    form = try entry.required("form").choice(AnswerForm.self)
    answerSource = try AnswerSource(answer, form)
    if case .choices(let choices) = answerSource { options = choices.count }
  }
}

extension Question.AnswerSource {
  init(_ entry: Entry, _ form: AnswerForm) throws(LessonProblem) {
    guard entry.value.object != nil else {
      // A scalar or a list states the answer itself.
      let parts: [Entry] = entry.value.array == nil ? [entry] : entry.items
      let words: [String] = try parts.mapping { part throws(LessonProblem) in try part.word() }
      self = .known(words.joined(separator: " "))
      return
    }
    try entry.only("count", "output", "words", "choices", "known")
    let heads = ["count", "output", "words", "choices", "known"].filter { entry[$0] != nil }
    guard let head = heads.first, heads.count == 1 else {
      throw entry.problem("an answer needs exactly one of count, output, words, choices, known")
    }
    // `choices` goes with exactly the multiple-choice forms. `known` fits any form.
    guard (head == "choices") == (form == .choice || form == .choices) || head == "known" else {
      throw entry.problem("\(head) cannot be used with form: \(form.rawValue)")
    }
    let value = try entry.required(head)
    switch head {
    case "count": self = .count(try value.string())
    case "output": self = .output(try value.string())
    case "words": self = .words(try value.string())
    case "known": self = .known(try value.word())
    default:
      self = .choices(
        try value.list().mapping { item throws(LessonProblem) in
          try item.only("id", "when")
          return (try item.required("id").identifier(), try Check.list(item.required("when")))
        })
    }
  }
}
