import Messages

/// Whether a learner can complete a scenario in the simulator.
package enum ScenarioVerdict: Sendable {
  case works
  /// `need` names what is not simulated.
  case stops(at: Text, need: Text)
  /// The text leaves the work to the learner, or its commands fail for reasons unrelated to the
  /// simulator.
  case tooFewCommands
  /// The dry run reached its work limit.
  case tooMuchWork(at: Text)

  /// A stable name for scripts.
  package var kind: String {
    switch self {
    case .works: "works"
    case .stops: "stops"
    case .tooFewCommands, .tooMuchWork: "unknown"
    }
  }

  package var text: Text {
    switch self {
    case .works: Text("works", "可以完成")
    case .stops(let stepName, let need):
      Text(
        "stops at \(stepName.english): needs \(need.english)",
        "在\(stepName.chinese)中断，缺少：\(need.chinese)"
      )
    case .tooFewCommands:
      Text("the text has too few working commands to tell", "正文中可运行的命令太少，无法判断")
    case .tooMuchWork(let stepName):
      Text(
        "works up to \(stepName.english), which takes too much work to try",
        "\(stepName.chinese)之前均可运行；该处计算量过大，未继续尝试")
    }
  }
}

/// Something that a scenario uses and that is not simulated.
struct ScenarioNeed {
  /// The name of the step that first needs it.
  let stepName: Text
  let subject: Text

  var verdict: ScenarioVerdict { .stops(at: stepName, need: subject) }
}
