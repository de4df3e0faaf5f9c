import Messages
import Platform
import Tree

/// Another process of this program, with a pipe each way; it speaks in lines.
package final class ChildProcess {
  private let process: Subprocess
  private var input: FileDescriptor?
  private var lines: LineBuffer
  private var termination: Subprocess.Termination?

  /// The pipe that its lines come from, for `poll`.
  package var output: FileDescriptor { lines.file }

  package init(_ arguments: [String]) throws {
    var environment: [String: String] = CurrentProcess.environment
    // A trace of a crash takes seconds and is of no use here.
    environment["SWIFT_BACKTRACE"] = "enable=no"
    do {
      let mine = try FileDescriptor.pipe()
      let theirs = try FileDescriptor.pipe()
      process = try Subprocess(
        CurrentProcess.executable, arguments: ["kubestep"] + arguments, environment: environment,
        input: theirs.read, output: mine.write)
      input = theirs.write
      lines = LineBuffer(mine.read)
    } catch {
      let reason: Text = error.text
      throw ExitError(
        Text("cannot start a worker process: \(reason.english)", "无法启动工作进程：\(reason.chinese)"))
    }
  }

  /// Runs a command to its end, and returns its exit code.
  @discardableResult
  package static func run(_ arguments: [String]) throws -> Int32 {
    let child = try ChildProcess(arguments)
    while child.receive() {}
    return child.end(isKilled: false).exitCode
  }

  /// In the child: sends a JSON line to the parent, and exits if the parent is gone.
  package static func reply(_ value: Value) {
    let line: String = value.json(escapingHTML: false) + "\n"
    do { try FileDescriptor.standardOutput.write(line) } catch { CurrentProcess.exit(1) }
  }

  package func send(_ line: String) { try? input?.write(line + "\n") }

  /// Takes what has come, and waits where nothing has; false when nothing more will come.
  package func receive() -> Bool { lines.fill() }

  /// The next whole line of what was received.
  package func nextLine() -> String? { lines.next().map { String(decoding: $0, as: UTF8.self) } }

  /// Closes the process's input, and kills it or waits until it ends.
  @discardableResult
  package func end(isKilled: Bool) -> Subprocess.Termination {
    input = nil
    if isKilled, termination == nil { process.kill() }
    let result: Subprocess.Termination = termination ?? process.wait()
    termination = result
    return result
  }
}
