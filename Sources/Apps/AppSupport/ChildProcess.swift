import Messages
import Platform
import Tree

/// A child kubestep process that exchanges lines of text with its parent through two pipes.
package final class ChildProcess {
  private let process: Subprocess
  private var input: FileDescriptor?
  private var lines: LineBuffer
  private var termination: Subprocess.Termination?

  private static let workerVariable: String = "KUBESTEP_WORKER"

  /// True in a child, whose parent reports it if it crashes.
  package static var isWorker: Bool { CurrentProcess.environment[workerVariable] != nil }

  /// The read end of the child's standard output, for `poll`.
  package var output: FileDescriptor { lines.file }

  package init(_ arguments: [String]) throws {
    var environment: [String: String] = CurrentProcess.environment
    // A crash backtrace takes seconds to produce and would not be used.
    environment["SWIFT_BACKTRACE"] = "enable=no"
    environment[Self.workerVariable] = "1"
    environment[TextEncoding.variable] = TextEncoding.declared?.name
    do {
      let fromChild = try FileDescriptor.pipe()
      let toChild = try FileDescriptor.pipe()
      process = try Subprocess(
        CurrentProcess.executable, arguments: ["kubestep"] + arguments, environment: environment,
        input: toChild.read, output: fromChild.write)
      input = toChild.write
      lines = LineBuffer(fromChild.read)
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
  package static func reply(_ message: some Encodable) {
    let line: Bytes = JSONLine.encoded(message) + [10]
    do { try FileDescriptor.standardOutput.write(line) } catch { CurrentProcess.exit(1) }
  }

  package func send(_ message: some Encodable) {
    try? input?.write(JSONLine.encoded(message) + [10])
  }

  /// Removes the next complete message from the buffer, and any other lines before it.
  package func nextMessage<Message: Decodable>() -> Message? {
    while let line = lines.next() {
      if let message: Message = JSONLine.decoded(line) { return message }
    }
    return nil
  }

  /// Buffers the child's available output, blocking until there is some. Returns false at the end
  /// of the output.
  package func receive() -> Bool { lines.fill() }

  /// Removes and returns the next complete line from the buffer.
  package func nextLine() -> String? { lines.next().map { String(decoding: $0, as: UTF8.self) } }

  /// Closes the child's input and waits for it to exit. If `isKilled` is true, kills it first.
  @discardableResult
  package func end(isKilled: Bool) -> Subprocess.Termination {
    input = nil
    if isKilled, termination == nil { process.kill() }
    let result: Subprocess.Termination = termination ?? process.wait()
    termination = result
    return result
  }
}
