import ArgumentParser
import Platform
import Resources

/// The options of the commands that replay transcripts in worker processes.
struct ReplayOptions: ParsableArguments {
  @Option(help: .localized("Parallel jobs (default: CPU count).", "并行任务数（默认为 CPU 核数）。"))
  var jobs: Int?
  @Option(
    help: .localized("CPU time limit per transcript.", "每份记录的 CPU 时间上限。", valueName: "seconds"))
  var limit: Int = 30

  func check() throws {
    guard (1...86_400).contains(limit) else {
      throw ExitError(Text("--limit takes 1 to 86400 seconds", "--limit 应为 1 到 86400 秒"))
    }
    guard (jobs ?? 1) > 0 else {
      throw ExitError(Text("--jobs must be at least 1", "--jobs 至少为 1"))
    }
  }

  /// - Parameter assignment: the file's text.
  func pool(lessons: String?, assignment: String?, options: [String]) -> WorkerPool {
    var arguments: [String] = [
      "grade", "--worker", "--limit=\(limit)", "--lang=" + CLIMessages.language.rawValue,
    ]
    if let lessons { arguments.append("--lessons=" + lessons) }
    return WorkerPool(
      size: min(jobs ?? CurrentProcess.processorCount, 256), limits: Limits(seconds: limit)
    ) {
      try WorkerProcess(arguments + options, assignment: assignment)
    }
  }
}
