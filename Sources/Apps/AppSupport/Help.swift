import ArgumentParser
import Messages

/// Text in the language of `--lang` or the locale.
///
/// ArgumentParser has no hook for translations.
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
  package static var learner: Self {
    localized(
      "Learner ID. Each learner has separate progress.", "学习者 ID，各学习者的进度分别保存。", valueName: "id")
  }
  package static var record: Self {
    localized("Write the transcript to this file.", "把会话记录写入此文件。", valueName: "file")
  }
  package static var output: Self {
    localized("Write to a file instead of standard output.", "写入文件，而不是标准输出。", valueName: "file")
  }
}
