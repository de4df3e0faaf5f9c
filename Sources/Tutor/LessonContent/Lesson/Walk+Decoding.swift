import Answers
import Console
import CourseFormat
import Judging
import Narration

/// Decodes a step with `kind: walk`, which runs commands and pauses at chosen events. A trace walk
/// follows a packet instead, and pauses at its hops. At a pause, the learner may be asked to
/// `predict` what happens next or to `inspect` the world.
extension Walk {
  init(_ entry: Entry) throws(LessonProblem) {
    run = try entry.required("run").lines()
    then = try entry["then"]?.lines() ?? []
    pauses = try entry.required("pauses").list().mapping(Pause.init)
    autostarts = try entry["autostart"]?.flag() ?? false
    guard !pauses.isEmpty, !run.isEmpty else {
      throw entry.problem("a walk needs at least one command in run and one item in pauses")
    }
    let isTrace: Bool = run.last?.hasPrefix("trace ") ?? false
    if isTrace, let then = entry["then"] { throw then.problem("not allowed in a trace walk") }
    for (pause, item) in zip(pauses, try entry.required("pauses").list()) {
      if case .hop = pause.stop, !isTrace {
        throw item.problem("a pause at a hop requires run to end with \"trace FROM TO\"")
      }
      if isTrace, pause.event != nil || pause.prediction?.next.isEmpty == false {
        throw item.problem("a trace walk can pause only at hops, and cannot refer to events")
      }
    }
  }
}

extension Walk.Pause {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only(
      "id", "event", "hop", "claims", "predict", "inspect", "scene", "picture", "details")
    scene = try entry["scene"]?.scene()
    framing = try entry["picture"]?.framing()
    details = try entry["details"]?.list().mapping { (item: Entry) throws(LessonProblem) in
      try item.choice(HopDetail.self)
    }
    if let list = entry["details"], entry["hop"] == nil || framing != nil {
      throw list.problem("allowed only at a hop without a picture")
    }
    id = try entry.required("id").identifier()
    if let words = try entry["hop"]?.string() {
      stop = .hop(words.split(separator: " ").map(String.init))
    } else {
      stop = .event(try EventPattern(entry.required("event")))
    }
    claims = try Check.list(entry["claims"])
    prediction = try entry["predict"].mapping(Walk.Prediction.init)
    inspection = try entry["inspect"].mapping(Walk.Inspection.init)
    if prediction != nil, inspection != nil {
      throw entry.problem("use either predict or inspect, not both")
    }
  }
}

extension Walk.Prediction {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    guard let choices = entry["next"] else {
      try entry.only("form", "answer")
      question = try Question(entry)
      next = []
      guard [.number, .choice, .choices].contains(question.form) else {
        throw entry.problem("at a pause, form must be number, choice or choices")
      }
      return
    }
    try entry.only("next")
    // `next` asks which event comes first. Keeping nine is enough to detect too many.
    next = try choices.list().mapping(EventPattern.init).prefix(9).enumerated().map {
      (AnswerReader.letter(at: $0), $1)
    }
    guard (2...8).contains(next.count) else {
      throw choices.problem("expected 2 to 8 events, one for each choice")
    }
    question = Question(
      form: .choice, experiment: [], answerSource: .choices(next.map { ($0.letter, []) }),
      wrong: [],
      options: next.count)
  }
}

extension Walk.Inspection {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("command", "shows", "to")
    command = try entry.required("command").string()
    shows = try entry["shows"]?.word()
    target = try entry["to"].mapping(EventPattern.init)
    if let field = entry["to"], command != "rewind" || target?.change == nil {
      throw field.problem("needs the command rewind, and an event with change")
    }
  }
}

extension EventPattern {
  init(_ entry: Entry) throws(LessonProblem) {
    self.init()
    try entry.only("change", "by", "does", "kind", "name", "path", "becomes", "note")
    change = try entry["change"]?.choice(VisibleChange.Kind.self)
    actor = try entry["by"]?.string()
    action = try entry["does"]?.choice(Action.self)
    kind = try entry["kind"]?.string()
    name = try entry["name"]?.string()
    path = try entry["path"]?.string()
    entry.validateEventPath()
    value = try entry["becomes"]?.word()
    note = try entry["note"]?.string()
    guard self != EventPattern() else {
      throw entry.problem("an event needs at least one of change, by, does, kind, name, path, note")
    }
    if change != nil, action != nil || path != nil || value != nil || note != nil {
      throw entry.problem("change can be combined only with by, kind and name")
    }
  }
}
