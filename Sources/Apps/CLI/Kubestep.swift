import AppSupport
import ArgumentParser
import CHeap
import Driver
import LiveView
import Platform
import Terminal
import TerminalUI

/// The root command. Without a subcommand, it runs `learn`.
package struct Kubestep: ParsableCommand {
  package static let configuration = CommandConfiguration(
    commandName: "kubestep",
    abstract: localized(
      "Learn Docker and Kubernetes on a simulated cluster.", "在模拟集群上学习 Docker 和 Kubernetes。"),
    discussion: """
      \(localized("Run kubestep without a subcommand to start or resume the course.", "不带子命令运行 kubestep，即可开始或继续学习课程。"))

      \(localized("Examples:", "示例："))
        kubestep learn selectors
        kubestep web
        kubestep sandbox
        kubestep sandbox -c 'kubectl run web --image=nginx' -c 'kubectl get pods'
      """,
    version: "kubestep \(engineVersion)",
    subcommands: [ReferenceCommand.self],
    groupedSubcommands: [
      CommandGroup(
        name: "Learn",
        subcommands: [
          LearnCommand.self, WebCommand.self, LessonsCommand.self, ProgressCommand.self,
          SandboxCommand.self,
          WorldsCommand.self, QuizCommand.self, ReviewCommand.self, InterviewCommand.self,
          ExamCommand.self,
          StartCommand.self,
        ]),
      CommandGroup(
        name: "Teach",
        subcommands: [
          PlayCommand.self, GradeCommand.self, GradebookCommand.self, TranscriptCommand.self,
          AutograderCommand.self,
        ]),
      CommandGroup(
        name: "Write",
        subcommands: [
          NewCommand.self, PreviewCommand.self, CheckCommand.self, ArchiveCommand.self,
          SchemaCommand.self,
        ]),
    ],
    defaultSubcommand: LearnCommand.self)

  package init() {}
}

/// The program's entry point, which runs a command and converts its errors to exit codes.
package enum Main {
  @MainActor package static func run(_ root: any ParsableCommand.Type) {
    ch_grow_in_strides()
    NestedCommand.root = Kubestep.self
    let arguments: [String] = reordered(Array(CommandLine.arguments.dropFirst()), root)
    if !ChildProcess.isWorker { CrashNotice.install("\n" + crashNotice + "\n") }
    WarmUp.start(for: arguments.first ?? "learn")
    CurrentProcess.ignoreBrokenPipes()
    CurrentProcess.reserveStandardStreams()
    do {
      try run(arguments, root)
      let status: Int32 = UnsavedWork.report(status: 0)
      if status != 0 { CurrentProcess.exit(status) }
    } catch let exitError as ExitError {
      if !exitError.message.isEmpty { CLIMessages.message(exitError.message + "\n") }
      CurrentProcess.exit(UnsavedWork.report(status: exitError.status))
    } catch {
      let code = root.exitCode(for: error)
      // The parser also delivers completion scripts and JSON as messages.
      let isForPrograms: Bool = code == .success && arguments.contains(where: asksForProgramText)
      let text: String =
        isForPrograms
        ? root.fullMessage(for: error)
        : CLIMessages.laidOut(
          ParserMessages.text(for: error, in: root),
          columns: TerminalProfile.current().columns)
      if code == .success {
        Output.write(text.isEmpty ? "" : text + "\n")
        CurrentProcess.exit(0)
      }
      if !text.isEmpty { Output.message(text + "\n") }
      // A usage error exits with 2 here, not with the argument parser's 64.
      CurrentProcess.exit(code.rawValue == 64 ? 2 : code.rawValue)
    }
  }

  @MainActor private static func run(_ arguments: [String], _ root: any ParsableCommand.Type) throws
  {
    do {
      var command = try root.parseAsRoot(arguments)
      defer { LiveView.finish() }
      try command.run()
    } catch {
      // If a session fails to start, its type-ahead must not reach the user's shell.
      let status: Int32 = (error as? ExitError)?.status ?? root.exitCode(for: error).rawValue
      if status != 0, opensPrompt(arguments) { TypeAhead.discardAtExit() }
      throw error
    }
  }

  /// True for the parser's own options whose output another program reads.
  private static func asksForProgramText(_ argument: String) -> Bool {
    ["--generate-completion-script", "--experimental-dump-help", "---completion"].contains(
      where: argument.hasPrefix)
  }

  private static var crashNotice: String {
    localized(
      "kubestep \(engineVersion) crashed. Start it again to continue: saved progress has every input but the last. Please report the bug with that input and your transcript.",
      "kubestep \(engineVersion) 崩溃了。重新启动即可继续：除最后一条输入外，已保存的进度都还在。请附上这条输入和会话记录报告此问题。")
  }

  /// Moves the options that precede a subcommand after it, where the parser expects them.
  private static func reordered(_ arguments: [String], _ root: any ParsableCommand.Type) -> [String]
  {
    // These options take no value. Any other option without `=` consumes the next argument.
    let flags: [String] = ["-h", "--help", "--version", "--fresh", "--view", "--json"]
    var rest: ArraySlice<String> = arguments[...]
    while let argument = rest.first, argument.hasPrefix("-"), argument != "--",
      !argument.hasPrefix("---")
    {
      rest = rest.dropFirst(argument.contains("=") || flags.contains(argument) ? 1 : 2)
    }
    // `help` takes no options. Its language is read from the process's arguments.
    if rest.first == "help", root == Kubestep.self { return Array(rest) }
    let next = root.configuration.subcommands.first { $0._commandName == rest.first }
    guard let next else { return arguments }
    return [next._commandName] + reordered(arguments.dropLast(rest.count) + rest.dropFirst(), next)
  }

  /// True unless the arguments name a subcommand that never prompts, or give the sandbox its lines.
  private static func opensPrompt(_ arguments: [String]) -> Bool {
    let nonprompting: [String] = [
      "lessons", "worlds", "grade", "check", "transcript", "archive", "new", "autograder", "web",
      "progress", "gradebook",
    ]
    return !nonprompting.contains(arguments.first ?? "") && !arguments.contains("-c")
  }
}
