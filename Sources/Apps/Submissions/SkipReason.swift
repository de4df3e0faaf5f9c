import Messages

/// The reasons given for files that are not graded.
enum SkipReason {
  static let notTranscript = Text("not a transcript", "不是记录文件")
  static let emptyFile = Text("empty file", "空文件")
  static let emptyZip = Text("empty zip", "空的 zip 文件")
  static let macOSMetadata = Text("macOS metadata", "macOS 元数据文件")
  static let document = Text("an Office document, not a transcript", "是 Office 文档，不是记录文件")
  static let specialFile = Text("not a regular file", "不是普通文件")
  static let linkInZip = Text("a symbolic link inside a zip", "zip 中的符号链接")
  static let repeatedFolder = Text("a link to a folder already visited", "链接指向已读取的文件夹")

  static func unsupportedArchive(_ format: String) -> Text {
    Text("\(format) archives are not supported; unpack it first", "不支持 \(format) 压缩包，请先解压")
  }
}
