import Platform

/// The resource limits for grading one transcript on the teacher's machine.
package struct Limits {
  /// Seconds of processor time; three times as many by the clock.
  var seconds = 30
  /// Bytes of memory.
  static let memory = 2 << 30

  var clockSeconds: Int { seconds * 3 }

  /// Sets the memory limit; a worker calls this once.
  package static func holdMemory() { CurrentProcess.limitMemory(bytes: memory) }

  /// The processor time from now on; a worker grades one transcript after the other.
  func holdProcessor() { CurrentProcess.limitCPUTime(seconds: seconds) }

  /// Why a worker has ended that did not say so itself.
  func reason(_ termination: Subprocess.Termination, isLate: Bool) -> String {
    let signal = termination.signal
    if isLate {
      return localized("it took more than \(clockSeconds) seconds", "用时超过 \(clockSeconds) 秒")
    }
    if termination.exceededCPULimit {
      return localized("it took more than \(seconds) seconds of CPU time", "CPU 时间超过 \(seconds) 秒")
    }
    // A request for memory that is refused ends the program at once, long before all of it has been touched.
    if termination.peakMemory > Limits.memory / 4 {
      return localized(
        "it needed more than \(Limits.memory >> 20) MiB of memory",
        "所需内存超过 \(Limits.memory >> 20) MiB")
    }
    return localized("the replay crashed (signal \(signal))", "重放时崩溃（信号 \(signal)）")
  }
}
