import AppSupport
import ArgumentParser
import Classroom
import DiskReading
import Driver
import Scoring
import TranscriptFormat

/// `kubestep transcript convert FILE --to FORMAT`.
struct TranscriptCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "transcript", abstract: localized("Convert transcripts.", "转换会话记录。"),
    subcommands: [Convert.self])

  struct Convert: ParsableCommand {
    enum Format: String, CaseIterable, ExpressibleByArgument { case cast2, text, html }

    static let configuration = CommandConfiguration(
      abstract: localized(
        "Convert a transcript to asciicast v2, plain text or a web page.",
        "把记录转换为 asciicast v2、纯文本或网页。"),
      discussion: localized(
        "The result cannot be graded. The web page is one file that works offline and plays the terminal beside a picture of the cluster.",
        "转换结果不能用于评分。网页是可离线打开的单个文件，并排播放终端和集群图示。"))

    @Argument(help: .localized("The transcript.", "记录文件。")) var file: String
    @Option(help: .localized("Output format.", "输出格式。", valueName: "format")) var to: Format
    @Option(help: .output) var output: String?
    @Option(
      help: .localized(
        "CPU time limit for a web page's replay (default: as for grade).",
        "生成网页时重放的 CPU 时间上限（默认与 grade 相同）。", valueName: "seconds"))
    var limit: Int?
    @Option(help: .language) var lang: String?
    @Option(help: .lessons) var lessons: String?
    /// For `PageWorker`: renders the web page in this process, under the resource limits.
    @Flag(help: .private) var worker: Bool = false
    /// For `LessonPage`: the argument is a lesson's ID.
    @Flag(help: .private) var lessonPage: Bool = false

    private var limits: Limits { Limits(seconds: limit) }

    mutating func run() throws {
      let chosen = try Languages.chosen(lang)
      if lessons != nil { _ = try CourseFiles.folder(lessons) }
      try limits.check()
      if worker { return try PageWorker.run(lessons: lessons, file: file, limits) }
      if lessonPage {
        let destination = try ReportDestination(path: output, inputs: [])
        try destination.write(LessonPage.html(of: file, lessons: lessons, limits))
        return try destination.finish()
      }
      let text = try TranscriptFiles.text(file)
      let transcript = try TranscriptFiles.parse(text, path: file)
      let destination = try ReportDestination(path: output, inputs: [file])
      switch to {
      case .text: try destination.write(transcript.plainText)
      case .cast2: try destination.write(transcript.asciicastV2)
      case .html:
        let language = lang == nil ? transcript.start?.settings.language ?? chosen : chosen
        let arguments = workerArguments + ["--lang=" + language.rawValue]
        try destination.write(
          PageWorker.page(
            for: transcript, text: text, language: language, arguments: arguments,
            SessionFactory(lessons: lessons), limits))
      }
      try destination.finish()
    }

    private var workerArguments: [String] {
      ["transcript", "convert", Disk.realPath(file) ?? "-", "--to=html", "--worker"]
        + ["--limit=\(limits.seconds)"] + (lessons.map { ["--lessons=" + $0] } ?? [])
    }
  }
}
