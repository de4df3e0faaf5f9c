import AppSupport
import Cluster
import Console
import Lessons
import Messages
import Platform
import Store

/// The resource limits for one student on a class server. An input that exceeds a limit is rolled
/// back, and a replay skips it, so a grade does not depend on the server's speed.
package struct HostedLimits {
  private static let cpuSeconds: Int64 = 10
  private static let objects: Int = 5_000
  private static let outputBytes: Int = 2 << 20
  private static let memory: Int = 512 << 20
  private static let transcriptBytes: Int = 16 << 20
  private static let storedBytes: Int = 200 << 20

  private let startTime: Int64 = CurrentProcess.cpuMilliseconds
  private let startMemory: Int = CurrentProcess.residentMemory
  private let startObjects: Int?
  /// The bytes that the input has printed.
  var printed: Int = 0

  /// Starts measuring one input.
  init(_ session: any Session) { startObjects = Self.objectCount(of: session) }

  /// Sets a hard memory limit, which ends the process if a single event needs far more than
  /// `memory`. JupyterHub's proxy then restarts the server.
  package static func limitMemory() { CurrentProcess.limitMemory(bytes: 2 * memory) }

  /// The limit that the input has exceeded. An input that ends the session is always accepted.
  func exceeded(by session: any Session, isRunning: Bool) -> Text? {
    guard !session.isOver else { return nil }
    if isRunning, CurrentProcess.cpuMilliseconds - startTime > Self.cpuSeconds * 1_000 {
      return Text(
        "\(Self.cpuSeconds) seconds of CPU time for one command",
        "每条命令 \(Self.cpuSeconds) 秒 CPU 时间")
    }
    if printed > Self.outputBytes {
      return Text(
        "\(Self.outputBytes >> 20) MiB of output for one command",
        "每条命令 \(Self.outputBytes >> 20) MiB 输出")
    }
    if let count = Self.objectCount(of: session), count > max(Self.objects, startObjects ?? 0) {
      return Text("\(Self.objects) objects in a cluster", "每个集群 \(Self.objects) 个对象")
    }
    // Freed memory stays resident, so only growth counts.
    guard CurrentProcess.residentMemory > max(Self.memory, startMemory + (8 << 20)) else {
      return nil
    }
    return Text("\(Self.memory >> 20) MiB of memory", "\(Self.memory >> 20) MiB 内存")
  }

  /// Nil while a quiz or an exam has not built its world.
  private static func objectCount(of session: any Session) -> Int? {
    guard session.pendingWorld == nil else { return nil }
    return session.console.world.api.store.tables.reduce(0) { $0 + $1.count }
  }

  static func check(transcriptAt path: String) throws(WebError) {
    guard ((try? FileStatus(of: path))?.size ?? 0) > transcriptBytes else { return }
    throw WebError(
      507, "This session has reached the server's limit of \(transcriptBytes >> 20) MiB.",
      "此会话已达到服务器的上限（\(transcriptBytes >> 20) MiB）。")
  }

  /// Refuses a new attempt if the learner's folder is full.
  static func check(folder: String) throws(WebError) {
    guard size(of: folder) > storedBytes else { return }
    throw WebError(
      507,
      "Your work has reached the server's limit of \(storedBytes >> 20) MiB. Ask your teacher to remove old practice sessions.",
      "你的记录已达到服务器的上限（\(storedBytes >> 20) MiB）。请联系老师删除旧的练习记录。")
  }

  private static func size(of path: String) -> Int {
    guard let status = try? FileStatus(of: path, followingLinks: false) else { return 0 }
    guard status.isDirectory else { return max(status.size, 4_096) }
    return (Disk.list(path) ?? []).reduce(0) { $0 + size(of: path + "/" + $1) }
  }
}
