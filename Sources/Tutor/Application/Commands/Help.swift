import ArgumentParser
import Resources

/// Text in the language of `--lang` or the locale.
func localized(_ english: String, _ chinese: String) -> String {
  Text(english, chinese)[Speech.language]
}

extension ArgumentHelp {
  static func localized(_ english: String, _ chinese: String, valueName: String? = nil) -> Self {
    ArgumentHelp(Text(english, chinese)[Speech.language], valueName: valueName)
  }

  static var language: Self {
    localized("Language: en or zh-Hans (default: from the locale).", "语言：en 或 zh-Hans（默认跟随系统）。")
  }
  static var lessons: Self {
    localized(
      "Course folder (default: the built-in course).", "课程目录（默认为内置课程）。", valueName: "folder")
  }
  static var record: Self {
    localized("Write the transcript to this file.", "把会话记录写入此文件。", valueName: "file")
  }
  static var output: Self {
    localized("Write to a file instead of standard output.", "写入文件，而不是标准输出。", valueName: "file")
  }
}

extension Leave {
  /// A usage error, or an error in a file that the user named.
  init(path: String? = nil, line: Int? = nil, _ text: Text, status: Int32 = 2) {
    let place = path.map { [$0 + (line.map { ":\($0)" } ?? "")] } ?? []
    let parts = ["kubestep"] + place + [text[Speech.language]]
    self.init(status: status, message: parts.joined(separator: localized(": ", "：")))
  }
}
