import AppSupport
import Grades
import Messages
import Platform

/// The resource limits for grading one transcript on the teacher's machine.
package struct Limits {
  /// Seconds of CPU time. Waiting is not limited, so a busy machine changes no result.
  package let seconds: Int
  #if UNOPTIMIZED
    /// An ordinary lesson can take this build more than 30 seconds on a slow machine.
    private static let defaultSeconds: Int = 300
  #else
    private static let defaultSeconds: Int = 30
  #endif
  /// Bytes of memory.
  static let memory = 2 << 30

  package init(seconds: Int?) { self.seconds = seconds ?? Self.defaultSeconds }

  package func check() throws {
    guard (1...86_400).contains(seconds) else {
      throw ExitError(Text("--limit takes 1 to 86400 seconds", "--limit 应为 1 到 86400 秒"))
    }
  }

  /// Sets the memory limit; a worker calls this once.
  package static func limitMemory() { CurrentProcess.limitMemory(bytes: memory) }

  /// Allows `seconds` more CPU time. A worker calls this for each transcript.
  package func limitCPUTime() { CurrentProcess.limitCPUTime(seconds: seconds) }

  /// Tells the teacher how to grade a transcript whose worker ended.
  func retryAdvice(_ termination: Subprocess.Termination) -> GradeFlag {
    let option: String =
      termination.exceededCPULimit ? "--limit \(min(max(seconds * 4, 120), 86_400))" : "--jobs 1"
    return GradeFlag(
      .notGraded,
      Text(
        "not graded: the replay did not finish; to retry, run kubestep grade with \(option)",
        "未评分：重放没有完成；请运行 kubestep grade 并加上 \(option) 重试"))
  }

  /// Explains why a worker was terminated.
  func reason(_ termination: Subprocess.Termination) -> String {
    let signal = termination.signal
    if termination.exceededCPULimit {
      return localized("it took more than \(seconds) seconds of CPU time", "CPU 时间超过 \(seconds) 秒")
    }
    // A refused allocation ends the program at once, long before its resident memory reaches the
    // limit.
    if termination.peakMemory > Limits.memory / 4 {
      return localized(
        "it needed more than \(Limits.memory >> 20) MiB of memory",
        "所需内存超过 \(Limits.memory >> 20) MiB")
    }
    return localized("the replay crashed (signal \(signal))", "重放时崩溃（信号 \(signal)）")
  }
}
