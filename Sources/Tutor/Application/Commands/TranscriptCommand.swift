import ArgumentParser
import Resources
import Transcripts

/// `kubestep transcript convert FILE --to FORMAT`.
struct TranscriptCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "transcript", abstract: localized("Convert transcripts.", "转换会话记录。"),
    subcommands: [Convert.self])

  struct Convert: ParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument { case cast2, text }

    static let configuration: CommandConfiguration = CommandConfiguration(
      abstract: localized(
        "Convert a transcript to asciicast v2 or plain text.", "把记录转换为 asciicast v2 或纯文本。"),
      discussion: localized(
        "The result holds only the screen output and cannot be graded.", "转换结果只包含屏幕输出，不能用于评分。"))

    @Argument(help: .localized("The transcript.", "记录文件。")) var file: String
    @Option(help: .localized("Output format.", "输出格式。", valueName: "format")) var to: Format
    @Option(help: .output) var output: String?
    @Option(help: .language) var lang: String?

    mutating func run() throws {
      _ = try Languages.chosen(lang)
      let transcript = try TranscriptFiles.read(file)
      let destination = try ReportDestination(path: output, inputs: [file])
      try destination.write(to == .text ? transcript.plainText : transcript.asciicastV2)
      try destination.finish()
    }
  }
}
