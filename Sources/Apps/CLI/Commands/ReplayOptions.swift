import AppSupport
import ArgumentParser
import Classroom
import Messages

/// The options of the commands that replay transcripts in worker processes.
struct ReplayOptions: ParsableArguments {
  @Option(help: .localized("Parallel jobs (default: CPU count).", "并行任务数（默认为 CPU 核数）。"))
  var jobs: Int?
  @Option(
    help: .localized(
      "CPU time limit per transcript (default: 30; 300 in an unoptimized build).",
      "每份记录的 CPU 时间上限（默认为 30；未优化的构建为 300）。", valueName: "seconds"))
  var limit: Int?

  var limits: Limits { Limits(seconds: limit) }

  func check() throws {
    try limits.check()
    guard (jobs ?? 1) > 0 else {
      throw ExitError(Text("--jobs must be at least 1", "--jobs 至少为 1"))
    }
  }

  func pool(lessons: String?, assignment: String?, options: [String]) -> WorkerPool {
    .graders(jobs: jobs, limits: limits, lessons: lessons, assignment: assignment, options: options)
  }

}
