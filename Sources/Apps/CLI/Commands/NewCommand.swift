import AppSupport
import ArgumentParser
import DiskReading
import LessonContent
import LessonProofs
import Messages
import Terminal

/// `kubestep new`.
struct NewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "new", abstract: localized("Create your own course content.", "创建自己的课程内容。"),
    subcommands: [NewLessonCommand.self])
}

/// `kubestep new lesson FOLDER`: copies `Data/skeleton` in one language.
struct NewLessonCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "lesson",
    abstract: localized("Create a small working lesson to edit.", "创建一节可以直接运行的示例课程，供你修改。"),
    discussion: localized(
      "The lesson is written in the language of --lang. Existing files are never overwritten.",
      "课程使用 --lang 指定的语言。不会覆盖已有的文件。"))

  @Argument(help: .localized("The lesson's folder; created if necessary.", "课程目录，不存在时自动创建。"))
  var folder: String
  @Option(
    help: .localized(
      "Draft the lesson from this sandbox transcript.", "根据这份沙箱记录生成课程草稿。", valueName: "transcript"))
  var from: String?
  @Option(help: .language) var lang: String?

  func run() throws {
    let language: Language = Languages.contentTag == nil ? try Languages.chosen(lang) : .english
    let names: [String] = [
      "lesson.yaml", (Languages.contentTag ?? language.rawValue) + ".md", "lesson.schema.json",
    ]
    guard !folder.isEmpty else { throw ExitError(Text("the folder name is empty", "目录名不能为空")) }
    let base = folder.hasSuffix("/") ? folder : folder + "/"
    // The other language's text, or a course, would be mixed up with the new files.
    let reserved =
      names + Language.allCases.map { $0.rawValue + ".md" } + ["course.yaml", "index.json"]
    if let name = Disk.list(folder)?.first(where: { reserved.contains($0) }) {
      throw ExitError(
        path: base + name, Text("already exists; nothing was written", "文件已存在，未写入任何内容"))
    }
    let id: String = Lesson.id(forName: CourseDisk.name(of: folder))
    let draft: LessonDraft? = try from.map { try Self.draft(from: $0, id: id, language) }
    let skeleton = { (name: String) in
      EmbeddedFiles.text("skeleton/\(language.rawValue)/\(name)") ?? ""
    }
    let definition: String =
      draft?.definition
      ?? skeleton("lesson.yaml").replacing("my-lesson", with: id).replacing(
        language.rawValue + ".md", with: names[1])
    let texts: [String] = [
      "# yaml-language-server: $schema=lesson.schema.json\n" + definition,
      draft?.text ?? skeleton(language.rawValue + ".md"), SchemaCommand.schema("lesson"),
    ]
    if let reason = Disk.makeFolder(folder, mode: 0o777) { throw ExitError(path: folder, reason) }
    for (name, text) in zip(names, texts) {
      if let reason = Disk.put(base + name, Array(text.utf8)) {
        throw ExitError(path: base + name, reason)
      }
    }
    let quotedFolder = shellWord(folder.hasPrefix("-") ? "./" + folder : folder)
    Output.write(localized("Created lesson \(id):\n", "已创建课程 \(id)：\n"))
    for name in names { Output.write("  \(base)\(name)\n") }
    Output.write(localized("Edit these files, then run:\n", "编辑这些文件，然后运行：\n"))
    Output.write(
      "  kubestep preview \(quotedFolder)\n  kubestep check \(quotedFolder)\n  kubestep learn \(quotedFolder)\n"
    )
  }

}
