import Messages

/// Whether a learner can complete a scenario in the simulator.
package enum ScenarioVerdict: Sendable {
  case works
  /// `need` names what is not simulated.
  case stops(at: Text, need: Text)
  /// The text leaves the work to the learner, or its commands fail for reasons unrelated to the
  /// simulator.
  case tooFewCommands
  /// The setup did not run whole, or the dry run could not do what a learner would.
  case cannotTell(ScenarioDoubt)

  /// A stable name for scripts.
  package var kind: String {
    switch self {
    case .works: "works"
    case .stops: "stops"
    case .tooFewCommands, .cannotTell: "unknown"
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
    case .cannotTell(let doubt):
      Text("cannot tell, because \(doubt.text.english)", "无法判断，因为\(doubt.text.chinese)")
    }
  }
}

/// The reason why a dry run proves nothing about a scenario. `at` is the name of a step.
package enum ScenarioDoubt: Sendable {
  /// `index.json` names a script or an asset that does not exist.
  case missingFile(String)
  /// A setup script uses something that is not simulated.
  case setupLacks(at: Text, need: Text)
  /// `command` is nil if only the script's own exit code is known.
  case setupFails(at: Text, command: String?, exit: Int32)
  case setupUnfinished(at: Text)
  case needsEditor(at: Text)
  /// A command reached the dry run's limit for one line.
  case longCommand(at: Text)
  /// The dry run reached its work limit.
  case tooMuchWork(at: Text)

  var text: Text {
    switch self {
    case .missingFile(let path):
      Text("the setup's file \(path) is missing", "缺少环境准备所需的文件 \(path)")
    case .setupLacks(let step, let need):
      Text(
        "the setup of \(step.english) needs \(need.english)",
        "\(step.chinese)的环境准备缺少：\(need.chinese)")
    case .setupFails(let step, let command?, let exit):
      Text(
        "\(command) exits with \(exit) in the setup of \(step.english)",
        "在\(step.chinese)的环境准备中，\(command) 的退出码为 \(exit)")
    case .setupFails(let step, nil, let exit):
      Text(
        "a setup script of \(step.english) exits with \(exit)",
        "\(step.chinese)的环境准备脚本退出码为 \(exit)")
    case .setupUnfinished(let step):
      Text(
        "the setup of \(step.english) does not finish within its time or work limit",
        "\(step.chinese)的环境准备未能在时间或计算量上限内结束")
    case .needsEditor(let step):
      Text(
        "\(step.english) opens an editor, which a dry run cannot use",
        "\(step.chinese)要打开编辑器，而试运行无法使用编辑器")
    case .longCommand(let step):
      Text(
        "a command in \(step.english) runs longer than a dry run waits",
        "\(step.chinese)有一条命令的运行时间超过了试运行的等待上限")
    case .tooMuchWork(let step):
      Text("\(step.english) takes too much work to try", "\(step.chinese)的计算量过大，未继续尝试")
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
