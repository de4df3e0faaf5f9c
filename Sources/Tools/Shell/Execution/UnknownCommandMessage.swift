import Messages

/// The prompt's error message for an unknown command.
enum UnknownCommandMessage {
  /// Uses bash's own wording, in both languages.
  static func unknown(_ word: String) -> Text {
    Text("\(word): command not found", "\(word)：未找到命令")
  }

  static func suggestion(_ word: String) -> Text {
    Text("; did you mean `\(word)`?", "；你是想输入 `\(word)` 吗？")
  }
}
