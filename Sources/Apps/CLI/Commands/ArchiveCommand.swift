import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import LessonContent
import LessonProofs
import Messages
import Platform
import Scoring
import Terminal

/// `kubestep archive`: saves a revision of the course's grading rules, so that later edits do not
/// affect grades.
struct ArchiveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "archive",
    abstract: localized("Archive a course's current revision for grading.", "存档课程的当前版本，供以后评分。"),
    discussion: localized(
      "Run this before you hand out a course. It checks what has changed, as kubestep check does, and writes to the course's revisions folder, and transcripts then keep their grades after any edit.",
      "请在发布课程之前运行。它先像 kubestep check 一样检查有改动的内容，再把存档写入课程的 revisions 目录，此后无论怎样修改课程，已有记录的成绩都不受影响。"))

  @Argument(
    help: .localized("A course or lesson folder; same as --lessons.", "课程目录，作用与 --lessons 相同。"))
  var folder: String?
  @Option(help: .lessons) var lessons: String?
  @Option(
    help: .localized(
      "Archive this older copy of the course instead, without a check.", "改为存档此目录中的旧版课程，不做检查。",
      valueName: "folder"))
  var from: String?
  @Option(
    help: .localized(
      "The kubestep version that used this revision (needed for 0.4.0 and earlier).",
      "使用该版课程的 kubestep 版本（0.4.0 及更早版本需要）。", valueName: "version"))
  var release: String?
  @Flag(
    help: .localized(
      "Write nothing; exit with 1 if anything is not archived.", "不写入文件；有未存档的内容时退出码为 1。"))
  var check: Bool = false
  @Flag(help: .localized("Archive without checking first.", "不经检查，直接存档。"))
  var force: Bool = false
  @Flag(
    help: .localized(
      "Delete superseded revisions that no release shipped (built-in course only).",
      "删除已被取代且从未随任何版本发布的存档（仅限内置课程）。"))
  var replace: Bool = false
  @Option(help: .language) var lang: String?
  @OptionGroup var encoding: EncodingOption

  mutating func run() throws {
    _ = try Languages.chosen(lang)
    let target = try LoadedCourse(folder ?? lessons)
    guard !replace || target.isBuiltIn && from == nil else {
      throw ExitError(
        Text(
          "--replace is only for the current built-in course, because transcripts may need any revision of another",
          "--replace 仅适用于当前的内置课程，因为其他课程的任何存档都可能用于评分"), status: 2)
    }
    // With `--replace`: the paths of the superseded revisions to delete.
    var drafts: [String] = []
    var indexes: [String: RevisionIndex] = [:]
    var writes: [(path: String, text: String)] = []
    var changed: [RevisionIndex.Item] = []
    do {
      for content in try contents(of: from.map { try LoadedCourse($0) } ?? target) {
        let files = archive(for: content, in: target)
        let before = try indexes[files.root] ?? RevisionIndex(files)
        var index = before
        let (item, revision) = try index.add(content, release: release, in: files)
        if replace {
          drafts += index.removeDrafts(replacedBy: item).map { files.location(of: $0.path) }
        }
        guard index != before else { continue }
        if let revision { writes.append((files.location(of: item.path), revision.text)) }
        writes.append((files.location(of: RevisionIndex.path), index.text))
        indexes[files.root] = index
        changed.append(item)
      }
    } catch let problem as LessonProblem {
      throw ExitError(broken: problem)
    }
    let names = changed.map(\.name).joined(separator: ", ")
    guard !changed.isEmpty else {
      return Output.write(localized("The archive is up to date.\n", "存档已是最新。\n"))
    }
    if check {
      throw ExitError(
        Text("not archived: \(names); run kubestep archive", "尚未存档：\(names)；请运行 kubestep archive"),
        status: 1)
    }
    if let zip = CourseDisk.zipPath(of: target.files.root) {
      throw ExitError(
        path: zip,
        Text(
          "a zip is never changed; archive its folder, and zip that again",
          "不会修改 zip 文件；请先对目录存档，再重新压缩"))
    }
    // An older copy was handed out as it is, so its transcripts need it even if it has errors.
    if !force, from == nil { try verify(changed.map(\.subject), in: target) }
    for (path, text) in writes {
      Disk.makeFolder(Disk.folder(of: path), mode: 0o777)
      try Disk.at(path) { try AtomicFile.write(text, to: path, mode: 0o666) }
    }
    for path in drafts { FileSystem.removeFile(path) }
    Output.write(CLIMessages.fitted(localized("Archived \(names).\n", "已存档：\(names)。\n")))
    if replace {
      Output.write(localized("Deleted revisions: \(drafts.count)\n", "已删除的存档：\(drafts.count) 个\n"))
    }
  }

  /// Checks the lessons and question banks to be archived, and stops with the findings if any fails.
  private func verify(_ subjects: [String], in loaded: LoadedCourse) throws {
    var names: [String] = loaded.course.present.map(\.id).filter {
      subjects.contains(Content.subject(ofLesson: $0))
    }
    if names.count < subjects.count, !names.contains("practice") { names.append("practice") }
    let course: CheckReport = try PracticeFiles.reading { () throws(LessonProblem) in
      try CourseChecker(loaded.files).proofOfCourse()
    }
    var report: String = course.text
    let targets = names.map { ParallelCheck.Target(name: $0, folder: loaded.files.root).sharded }
    let status: Int32 = max(
      course.exitCode,
      try ParallelCheck(targets: targets, options: ["--lang=" + CLIMessages.language.rawValue]).run
      {
        report += $0
      })
    guard status > 0 else { return }
    for line in report.split(separator: "\n")
    where !line.hasPrefix("ok  ") && !line.hasPrefix("warn  ") {
      Output.message(line + "\n")
    }
    throw ExitError(
      Text(
        "nothing was archived; fix these errors, or add --force to archive anyway",
        "未存档任何内容；请修正上述错误，或加上 --force 强制存档"), status: status)
  }

  /// A standalone lesson keeps its revisions in its own folder, so that they move with it.
  private func archive(for content: Content, in loaded: LoadedCourse) -> LessonFiles {
    let item = loaded.course.items.first { Content.subject(ofLesson: $0.id) == content.subject }
    guard loaded.course.isStandalone, let item else { return loaded.files }
    return loaded.files.subfolder(item.folder)
  }

  private func contents(of loaded: LoadedCourse) throws -> [Content] {
    let lessons = try loaded.course.present.map {
      Content(try loaded.lesson($0.id), in: loaded.files)
    }
    guard Practice.exists(in: loaded.files) else { return lessons }
    let modes: [SessionMode] =
      loaded.files.has("practice.yaml") ? [.quiz, .exam, .interview] : [.quiz]
    return try lessons + modes.map { try Content(loaded.practice(), mode: $0) }
  }
}
