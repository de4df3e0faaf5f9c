import ArgumentParser
import Messages

/// Text in the language of `--lang` or the locale.
package func localized(_ english: String, _ chinese: String) -> String {
  Text(english, chinese)[CLIMessages.language]
}

extension ArgumentHelp {
  package static func localized(_ english: String, _ chinese: String, valueName: String? = nil)
    -> Self
  {
    ArgumentHelp(Text(english, chinese)[CLIMessages.language], valueName: valueName)
  }

  package static var language: Self {
    localized("Language: en or zh-Hans (default: from the locale).", "语言：en 或 zh-Hans（默认跟随系统）。")
  }
  package static var lessons: Self {
    localized(
      "Course folder (default: the built-in course).", "课程目录（默认为内置课程）。", valueName: "folder")
  }
  static var learner: Self {
    localized(
      "Learner ID. Each learner has separate progress.", "学习者 ID，各学习者的进度分别保存。", valueName: "id")
  }
  static var record: Self {
    localized("Write the transcript to this file.", "把会话记录写入此文件。", valueName: "file")
  }
  static var output: Self {
    localized("Write to a file instead of standard output.", "写入文件，而不是标准输出。", valueName: "file")
  }
}

extension ExitError {
  /// A usage error, or an error in a file that the user named.
  package init(path: String? = nil, line: Int? = nil, _ text: Text, status: Int32 = 2) {
    let place = path.map { [$0 + (line.map { ":\($0)" } ?? "")] } ?? []
    let parts = ["kubestep"] + place + [text[CLIMessages.language]]
    self.init(status: status, message: parts.joined(separator: localized(": ", "：")))
    (self.text, self.place) = (text, (path, line))
  }

  /// The usage error for a number outside its range.
  init(option: String, outside range: ClosedRange<Int>) {
    let (low, high) = (range.lowerBound, range.upperBound)
    self.init(
      Text("\(option) must be between \(low) and \(high)", "\(option) 应为 \(low) 到 \(high) 的整数"))
  }

  /// The usage error for a name that is not among the choices.
  package init(unknown kind: Text, _ name: String, choices: [String]) {
    let list = choices.joined(separator: localized(", ", "、"))
    self.init(
      Text(
        "unknown \(kind.english) \"\(name)\"; choose from \(list)",
        "未知的\(kind.chinese)“\(name)”；可选值：\(list)"))
  }
}
