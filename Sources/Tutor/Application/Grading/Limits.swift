import FoundationEssentials
import Glibc

/// The resource limits for grading one transcript on the teacher's machine.
package struct Limits {
  /// Seconds of processor time; three times as many by the clock.
  var seconds = 30
  /// Bytes of memory.
  static let memory = 2 << 30

  var clockSeconds: Int { seconds * 3 }

  /// Sets the memory limit; a worker calls this once.
  package static func holdMemory() {
    hold(__rlimit_resource_t(RLIMIT_DATA.rawValue), memory)
  }

  /// The processor time from now on; a worker grades one transcript after the other.
  func holdProcessor() {
    var usage = rusage()
    getrusage(__rusage_who_t(RUSAGE_SELF.rawValue), &usage)
    let used = usage.ru_utime.tv_sec + usage.ru_stime.tv_sec
    Self.hold(__rlimit_resource_t(RLIMIT_CPU.rawValue), used + seconds + 1)
  }

  private static func hold(_ resource: __rlimit_resource_t, _ most: Int) {
    var limit = rlimit()
    getrlimit(resource, &limit)
    limit.rlim_cur = min(rlim_t(most), limit.rlim_max)
    setrlimit(resource, &limit)
  }

  /// Why a worker has ended that did not say so itself.
  func reason(status: Int32, _ usage: rusage, isLate: Bool) -> String {
    let signal = status & 0x7F
    if isLate {
      return localized("it took more than \(clockSeconds) seconds", "用时超过 \(clockSeconds) 秒")
    }
    if signal == SIGXCPU {
      return localized("it took more than \(seconds) seconds of CPU time", "CPU 时间超过 \(seconds) 秒")
    }
    // A request for memory that is refused ends the program at once, long before all of it has been touched.
    if usage.ru_maxrss > Limits.memory / 1024 / 4 {
      return localized(
        "it needed more than \(Limits.memory >> 20) MiB of memory",
        "所需内存超过 \(Limits.memory >> 20) MiB")
    }
    return localized("the replay crashed (signal \(signal))", "重放时崩溃（信号 \(signal)）")
  }
}
