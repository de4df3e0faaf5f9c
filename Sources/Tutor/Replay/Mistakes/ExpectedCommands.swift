import LessonContent

/// The commands that a lesson's step lists or quotes.
struct ExpectedCommands {
  /// The step's kind; nil if the step is unknown.
  private(set) var kind: Step.Kind?
  /// The names of the files that the lesson provides, except templates that the solution rewrites.
  private(set) var files: Set<String> = []
  private var solutions: [[ShellCommand]] = []
  private var quoted: [ShellCommand] = []
  private var wrong: [ShellCommand] = []

  /// - Parameter id: nil to collect the commands of every step.
  init(step id: String?, in lessons: [Lesson]) {
    for lesson in lessons {
      for file in lesson.start.files + lesson.steps.flatMap({ $0.world?.files ?? [] }) {
        files.formUnion(file.path.split(separator: "/").map(String.init))
      }
      for step in lesson.steps where id == nil || step.id == id {
        if id != nil { kind = kind ?? step.kind }
        quoted += lesson.commands(quotedIn: step).flatMap(ShellCommand.all).filter {
          !$0.isIncomplete
        }
        guard case .task(let task) = step.content else { continue }
        solutions += ([task.solution] + task.alternativeSolutions).map {
          $0.flatMap(ShellCommand.all)
        }
        let commands: [ShellCommand] = task.solution.flatMap(ShellCommand.all)
        files.subtract(commands.filter(\.writesFile).flatMap(\.call))
        wrong += task.attempts.flatMap(\.lines).flatMap(ShellCommand.all)
      }
    }
  }

  func isInSolution(_ command: ShellCommand) -> Bool {
    solutions.joined().contains { $0.words == command.words }
  }

  /// True if the step asks for the command. Outside a task the command may be shortened, and in a
  /// walk its arguments may differ.
  func invites(_ command: ShellCommand) -> Bool {
    let isExploring: Bool = kind != nil && kind != .task
    return isInSolution(command)
      || quoted.contains {
        $0.words == command.words || isExploring && command.words.isSubset(of: $0.words)
          || kind == .walk && $0.call.prefix(2) == command.call.prefix(2)
      }
  }

  /// True for a command in one of the author's wrong attempts, unless it could be part of a
  /// solution.
  func isListedAsWrong(_ command: ShellCommand) -> Bool {
    let arguments: Set<String> = Set(command.call.dropFirst(2))
    return wrong.contains { $0.words == command.words }
      && !solutions.contains { arguments.isSubset(of: $0.flatMap(\.words)) }
  }

  /// True if the commands include every change that one of the solutions makes.
  func hasWholeSolution(among commands: [ShellCommand]) -> Bool {
    solutions.contains { solution in
      let changes: [ShellCommand] = solution.filter { !$0.isPassive }
      return !changes.isEmpty
        && changes.allSatisfy { change in commands.contains { $0.words == change.words } }
    }
  }
}
