internal import FoundationEssentials
internal import Glibc
internal import Synchronization

private let defersExit = Atomic<Bool>(false)
/// The signal that arrived while `defersExit` was set; 0 for none.
private let deferredSignal = Atomic<Int32>(0)

/// The environment, resources and exit of this process.
package enum CurrentProcess {
  package static let environment: [String: String] = ProcessInfo.processInfo.environment
  /// A path that runs this program, even after its file has been replaced.
  package static let executable: String = "/proc/self/exe"

  package static var id: Int32 { getpid() }
  /// The number of processors, within the cgroup's CPU quota.
  package static var processorCount: Int { ProcessInfo.processInfo.activeProcessorCount }
  /// The largest resident set size so far, in bytes.
  package static var peakMemory: Int { usage.ru_maxrss << 10 }

  /// The CPU time of all threads so far.
  package static var cpuMilliseconds: Int64 {
    SystemClock(id: CLOCK_PROCESS_CPUTIME_ID).milliseconds
  }

  /// The resident set size now, in bytes.
  package static var residentMemory: Int {
    let text: [UInt8] = (try? FileDescriptor.open("/proc/self/statm").read(upTo: 256)) ?? []
    let pages: Int? = text.split(separator: 32).dropFirst().first.flatMap {
      Int(String(decoding: $0, as: UTF8.self))
    }
    return (pages ?? 0) * sysconf(Int32(_SC_PAGESIZE))
  }

  /// Makes SIGINT and SIGTERM end the process even as a container's PID 1, which ignores them by default.
  package static func exitOnSignals() {
    for number in [SIGINT, SIGTERM] {
      signal(number) { number in
        let isFirst: Bool = deferredSignal.exchange(number, ordering: .sequentiallyConsistent) == 0
        if !isFirst || !defersExit.load(ordering: .sequentiallyConsistent) { _exit(128 + number) }
      }
    }
  }

  /// While deferred, the first signal of `exitOnSignals` only sets `signalExitCode`.
  package static func deferExit(_ isDeferred: Bool) {
    defersExit.store(isDeferred, ordering: .sequentiallyConsistent)
  }

  /// The code to exit with because of a deferred signal; nil if none has arrived.
  package static var signalExitCode: Int32? {
    let number: Int32 = deferredSignal.load(ordering: .sequentiallyConsistent)
    return number == 0 ? nil : 128 + number
  }

  /// Exits without running exit handlers, which other threads could race with.
  package static func exitAtOnce(_ code: Int32) -> Never { _exit(code) }

  package static func exit(_ code: Int32) -> Never { Glibc.exit(code) }

  /// Makes writing to a closed pipe an error instead of a fatal SIGPIPE.
  package static func ignoreBrokenPipes() { signal(SIGPIPE, SIG_IGN) }

  /// Opens /dev/null for each closed standard stream, so that no file is mistaken for one.
  package static func reserveStandardStreams() {
    for file in Int32(0)...2 where fcntl(file, F_GETFD) < 0 { _ = open("/dev/null", O_RDWR) }
  }

  /// Writes what `print` and C libraries have buffered.
  package static func flushStandardStreams() { fflush(nil) }

  package static func limitMemory(bytes: Int) { setSoftLimit(RLIMIT_DATA, to: bytes) }

  /// Ends the process with SIGXCPU once it has used at least this much more CPU time.
  package static func limitCPUTime(seconds: Int) {
    // A process inherits a blocked or ignored signal, and the limit would then have no effect.
    var signals = sigset_t()
    sigemptyset(&signals)
    sigaddset(&signals, SIGXCPU)
    pthread_sigmask(SIG_UNBLOCK, &signals, nil)
    signal(SIGXCPU, SIG_DFL)
    let used: rusage = usage
    setSoftLimit(RLIMIT_CPU, to: used.ru_utime.tv_sec + used.ru_stime.tv_sec + seconds + 1)
  }

  private static var usage: rusage {
    var usage = rusage()
    getrusage(RUSAGE_SELF.rawValue, &usage)
    return usage
  }

  private static func setSoftLimit(_ resource: __rlimit_resource, to value: Int) {
    var limit = rlimit()
    getrlimit(__rlimit_resource_t(resource.rawValue), &limit)
    limit.rlim_cur = min(rlim_t(value), limit.rlim_max)
    setrlimit(__rlimit_resource_t(resource.rawValue), &limit)
  }
}
