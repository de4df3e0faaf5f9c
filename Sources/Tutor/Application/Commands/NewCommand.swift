import ArgumentParser
import Hashing
import Resources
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
  @Option(help: .language) var lang: String?

  func run() throws {
    let prefix = "skeleton/\(try Languages.chosen(lang).rawValue)/"
    let names = EmbeddedFiles.paths.filter { $0.hasPrefix(prefix) }.map {
      String($0.dropFirst(prefix.count))
    }
    guard !folder.isEmpty else { throw ExitError(Text("the folder name is empty", "目录名不能为空")) }
    let base = folder.hasSuffix("/") ? folder : folder + "/"
    // The other language's text, or a course, would be mixed up with the new files.
    let reserved = names + Language.allCases.map { $0.rawValue + ".md" } + ["course.yaml"]
    if let name = Disk.list(folder)?.first(where: { reserved.contains($0) }) {
      throw ExitError(
        path: base + name, Text("already exists; nothing was written", "文件已存在，未写入任何内容"))
    }
    if let reason = Disk.makeFolder(folder, mode: 0o777) { throw ExitError(path: folder, reason) }
    let id = Self.id(forFolder: Disk.realPath(folder) ?? folder)
    for name in names {
      let text = (EmbeddedFiles.text(prefix + name) ?? "").replacing("my-lesson", with: id)
      if let reason = Disk.put(base + name, Array(text.utf8)) {
        throw ExitError(path: base + name, reason)
      }
    }
    let word = LearnCommand.shellWord(folder.hasPrefix("-") ? "./" + folder : folder)
    Output.write(localized("Created lesson \(id):\n", "已创建课程 \(id)：\n"))
    for name in names { Output.write("  \(base)\(name)\n") }
    Output.write(localized("Edit these files, then run:\n", "编辑这些文件，然后运行：\n"))
    Output.write("  kubestep check \(word)\n  kubestep learn \(word)\n")
  }

  /// `Config Maps` gives `config-maps`. A digest stands in for characters that an ID cannot have.
  private static func id(forFolder path: String) -> String {
    let name = (path.split(separator: "/").last ?? "").lowercased()
    let words = name.split { !$0.isASCII || !($0.isLetter || $0.isNumber) }
    let id = words.joined(separator: "-")
    if (1...40).contains(id.count), name.allSatisfy(\.isASCII) { return id }
    return "\(id.isEmpty ? "lesson" : id.prefix(33))-\(SHA256.hex(of: name).prefix(6))"
  }
}
