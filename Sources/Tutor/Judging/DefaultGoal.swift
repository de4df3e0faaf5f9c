import Messages

/// Sentences that check types use to describe a goal whose author wrote no description.
enum DefaultGoal {
  static let ranCommand = Text("You ran the command that the task asks for.", "已运行任务要求的命令。")
  static let generic = Text(
    "The result is as the task describes.", "结果符合任务要求。")
  static let response = Text(
    "The request gets the expected response.", "请求得到预期的响应。")

  static func existence(_ name: String, _ exists: Bool) -> Text {
    exists
      ? Text("\(name) exists.", "\(name) 存在。") : Text("\(name) does not exist.", "\(name) 不存在。")
  }

  static func described(_ name: String) -> Text {
    Text("The state of \(name) is as the task describes.", "\(name) 的状态符合任务要求。")
  }

  static func result(of line: String) -> Text {
    let words: [String] = line.split(separator: " ").map(String.init)
    if ["curl", "wget", "nc", "ping"].contains(where: { words.contains($0) }) { return response }
    switch words.first {
    case "docker", "docker-compose":
      return Text("Docker is in the state that the task describes.", "Docker 的状态符合任务要求。")
    case "kubectl":
      return Text("The cluster is in the state that the task describes.", "集群的状态符合任务要求。")
    default: return generic
    }
  }

  /// True if an expected value is short and plain enough to quote in a goal.
  static func isShowable(_ text: String) -> Bool {
    (1...60).contains(text.count) && !text.contains("\n") && text.isReadableAsGoal
  }
}
