import ArgumentParser
import Console
import FoundationEssentials
import Glibc
import Terminal
import Transcripts

/// `kubestep grade PATH…`: replays transcripts and grades what the replay shows.
struct GradeCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grade", abstract: "Replay transcripts and grade what the replay shows.",
    discussion:
      "A path is a transcript or a folder of them (*.cast). Exit status: 0 all passed, 1 something did not, 2 a file is no transcript, 4 one does not replay as it was recorded."
  )

  @Argument(help: "Transcripts, or folders of them.") var paths: [String] = []
  @Option(help: "text, json, csv, markdown or junit.") var format = "text"
  @Option(help: PassMark.help) var pass: PassMark?
  @Option(help: "Write the report to a file.") var output: String?
  @Option(help: "So many transcripts at a time; as many as there are processors.") var jobs: Int?
  @Option(help: "Seconds of processor time that one transcript may take.") var limit = 30
  @Option(help: "The folder of the lessons.") var lessons: String?
  @Flag(help: .private) var worker = false

  mutating func run() throws {
    guard (1...86_400).contains(limit) else {
      throw Leave(status: 2, message: "kubestep: --limit takes a number of seconds from 1 to 86400")
    }
    let limits = Limits(seconds: limit)
    if worker { return GradeWorker.run(lessons, limits) }
    guard let format = GradeFormat(rawValue: format) else {
      let known = GradeFormat.allCases.map(\.rawValue).joined(separator: ", ")
      throw Leave(
        status: 2, message: "kubestep: this version reports as \(known), not \(self.format)")
    }
    guard (jobs ?? 1) > 0 else {
      throw Leave(status: 2, message: "kubestep: --jobs takes a number from 1 on")
    }
    let files = try expanded()
    let processors = max(1, sysconf(Int32(_SC_NPROCESSORS_ONLN)))
    let grading = Grading(
      paths: files, jobs: min(files.count, jobs ?? processors, 256), limits: limits,
      arguments: ["grade", "--worker", "--limit", "\(limit)"]
        + (lessons.map { ["--lessons", $0] } ?? []))
    try report(grading, format)
  }

  private func report(_ grading: Grading, _ format: GradeFormat) throws {
    var status: Int32 = 0
    var whole = ""
    let write = { (text: String) in
      if output == nil {
        Output.write(format == .text ? Speech.fitted(text) : text)
      } else {
        whole += text
      }
    }
    write(format.opening)
    var isFirst = true
    try grading.run { grade in
      var grade = grade
      grade.givenMark = pass
      status = max(status, grade.exitStatus)
      if let problem = grade.problem {
        Speech.message("kubestep: \(grade.file.inOneLine): \(problem.inOneLine)\n")
        // Among grades that are read on a terminal the message is enough.
        if format == .text, output == nil { return }
      }
      write(format.entry(grade, isFirst: isFirst))
      isFirst = false
    }
    write(format.closing(isEmpty: isFirst))
    if let output, let problem = Disk.writeWhole(output, whole) {
      throw Leave(status: 2, message: "kubestep: \(output): \(problem)")
    }
    if status != 0 { throw Leave(status: status) }
  }

  private func expanded() throws -> [String] {
    var files: [String] = []
    for path in paths {
      guard Disk.isFolder(path) else {
        files.append(path)
        continue
      }
      files += (Disk.list(path) ?? []).filter { $0.hasSuffix(".cast") }.map { path + "/" + $0 }
    }
    guard !files.isEmpty else {
      throw Leave(status: 2, message: "kubestep: there is no transcript (*.cast) there")
    }
    return files
  }
}
