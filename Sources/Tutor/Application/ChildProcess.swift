import FoundationEssentials
import Glibc
import Resources
import Terminal

/// Another process of this program, with a pipe each way; it speaks in lines.
package final class ChildProcess {
  private let pid: pid_t
  private let input: Int32
  /// The pipe that its lines come from, for `poll`.
  package let output: Int32
  private var lines: LineBuffer
  private var ending: (status: Int32, usage: rusage)?

  package init(_ arguments: [String]) throws {
    let (mine, theirs) = (try Self.pipe(), try Self.pipe())
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    posix_spawn_file_actions_adddup2(&actions, theirs.read, 0)
    posix_spawn_file_actions_adddup2(&actions, mine.write, 1)
    posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
    var words = Self.list(["kubestep"] + arguments)
    // A trace of a crash takes seconds and is of no use here.
    var environment = Self.list(
      ProcessInfo.processInfo.environment.filter { $0.key != "SWIFT_BACKTRACE" }
        .map { "\($0.key)=\($0.value)" } + ["SWIFT_BACKTRACE=enable=no"])
    defer { for text in words + environment { free(text) } }
    var pid: pid_t = 0
    let problem = posix_spawn(&pid, "/proc/self/exe", &actions, nil, &words, &environment)
    close(theirs.read)
    close(mine.write)
    guard problem == 0 else {
      let reason = SystemError(problem).text
      throw Leave(
        Text("cannot start a worker process: \(reason.english)", "无法启动工作进程：\(reason.chinese)"))
    }
    self.pid = pid
    input = theirs.write
    output = mine.read
    lines = LineBuffer(mine.read)
  }

  /// Texts as C has them, with a nil behind the last.
  package static func list(_ texts: [String]) -> [UnsafeMutablePointer<CChar>?] {
    var list: [UnsafeMutablePointer<CChar>?] = texts.map { strdup($0) }
    list.append(nil)
    return list
  }

  /// A pipe whose ends no other process inherits.
  private static func pipe() throws -> (read: Int32, write: Int32) {
    var ends: [Int32] = [0, 0]
    guard Glibc.pipe(&ends) == 0 else {
      throw Leave(SystemError().text)
    }
    for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
    return (ends[0], ends[1])
  }

  func send(_ line: String) { _ = Output.writeAll((line + "\n").utf8, to: input) }

  /// Takes what has come, and waits where nothing has; false when nothing more will come.
  package func receive() -> Bool { lines.fill() }

  /// The next whole line of what was received.
  package func nextLine() -> String? { lines.next().map { String(decoding: $0, as: UTF8.self) } }

  /// Kills the process or waits until it ends; gives back its status as `wait4` has it, and what it has used.
  @discardableResult
  package func end(isKilled: Bool) -> (status: Int32, usage: rusage) {
    if let ending { return ending }
    close(input)
    if isKilled { kill(pid, SIGKILL) }
    var status: Int32 = 0
    var usage = rusage()
    while wait4(pid, &status, 0, &usage) < 0, errno == EINTR {}
    close(output)
    ending = (status, usage)
    return (status, usage)
  }
}
