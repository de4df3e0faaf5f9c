import Messages
import Snapshots

/// `incident [URL]`. The sandbox's session runs it, so it reaches the console only elsewhere.
struct IncidentVerb: ConsoleVerb {
  let names: [String] = ["incident"]
  let summary = Text("break your application, to practice repairing it", "给你的应用注入故障，练习排查和修复")
  let usage = Text(
    "incident [URL]\nBreaks the application that answers at URL with a hidden fault, and shows only the symptom. Without a URL, it takes the only application that is exposed. Repair it and type done, or type hint or solution. You cannot undo or rewind past the fault. Only the sandbox has this command.",
    "incident [URL]\n给 URL 对应的应用注入一个隐藏的故障，只告诉你现象。不写 URL 时，使用唯一对外暴露的应用。修复后输入 done，也可以输入 hint 或 solution。无法撤销或后退到故障之前。该命令仅在沙箱中可用。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    let refusal = Text(
      "Only the sandbox has incident. To open it, run kubestep sandbox.",
      "incident 仅在沙箱中可用。运行 kubestep sandbox 可打开沙箱。")
    return .refused(refusal[console.language], exit: 1)
  }
}
