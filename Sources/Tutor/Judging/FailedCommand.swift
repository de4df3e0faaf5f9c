import Console
import Shell

/// A command that failed within a line from a course file, such as a check or a solution.
///
/// `kubestep check` reports these to the author, and uses `isHandled`, `isFailedRequest` and
/// `isRemote` to excuse failures that may be intended. Judging uses them to tell whether an
/// unsimulated feature broke a check. A `CommandLog.Line` lists each nonzero exit in one line.
package struct FailedCommand {
  /// Programs whose exit code 1 means "no" or "different".
  private static let predicates: Set<String> = [
    "grep", "egrep", "fgrep", "pgrep", "test", "[", "[[", "diff", "cmp", "expr", "which", "read",
  ]
  private static let networkTools: Set<String> = [
    "curl", "wget", "ping", "nc", "nslookup", "dig", "host", "getent",
  ]
  private static let closedPipe: Int32 = 141
  /// The exit codes after `timeout`, Ctrl-C and a closed pipe.
  private static let interruptions: Set<Int32> = [124, 130, closedPipe]

  /// Empty if the line failed as a whole, as with a syntax error or a tutor command.
  package let words: [String]
  package let exit: Int32
  /// True if the line branches on the exit code and then exits with 0, or prints the code.
  package private(set) var isHandled: Bool = false
  /// True if another command ran it, such as `kubectl exec` or the tutor's `on MACHINE COMMAND`.
  package private(set) var isNested: Bool = false

  /// The failures in a line, without negative results such as `grep` with no match.
  package static func all(in line: CommandLog.Line) -> [FailedCommand] {
    var found: [FailedCommand] = []
    for failure in line.failures {
      let isHandled: Bool = (failure.isTested && line.exit == 0) || line.text.contains("$?")
      let arguments: [Substring] = failure.words.dropFirst().flatMap(\.shellNames)
      let name: String = failure.words.first ?? ""
      let isScript: Bool = name == "sh" || name == "bash" || name.hasPrefix("./")
      // An inner command exits first, so it is already in `found` when its wrapper fails.
      let inner: Int? = found.lastIndex {
        $0.exit == failure.exit && (isScript || arguments.contains($0.program[...]))
      }
      if let inner {
        // This is a wrapper, such as `kubectl exec`, that only propagates an inner command's
        // failure.
        found[inner].isNested = true
        if isHandled { found[inner].isHandled = true }
      } else {
        found.append(FailedCommand(words: failure.words, exit: failure.exit, isHandled: isHandled))
      }
    }
    // Drops failures inside an image's own scripts, which the author did not write.
    // A failure stays if a wrapper propagated it, it has the line's exit code, or the line names
    // its program.
    let written: [Substring] = line.text.shellNames
    found.removeAll { !$0.isNested && $0.exit != line.exit && !written.contains($0.program[...]) }
    if line.exit != 0, !found.contains(where: { $0.exit == line.exit }) {
      found.append(FailedCommand(words: [], exit: line.exit))
    }
    return found.filter { !interruptions.contains($0.exit) && !$0.isNegativeResult(in: line) }
  }

  /// The failures in a script that it does not anticipate, without negative results.
  ///
  /// - Parameter line: the line or the background job that ran all or a part of the script.
  package static func all(in line: CommandLog.Line, of script: String) -> [FailedCommand] {
    let written: [Substring] = script.shellNames
    return line.failures.filter { !$0.isAnticipated && !$0.words.contains(Console.scriptPath) }
      .map { FailedCommand(words: $0.words, exit: $0.exit) }
      // These only end a script or a function, whose own failure follows.
      .filter { !["exit", "return"].contains($0.program) }
      // An image's own scripts run in the same line.
      .filter { written.contains($0.program[...]) || $0.isNotFound }
      .filter { $0.exit != closedPipe && !$0.isLookup && !$0.isNegativeResult(in: line) }
  }

  /// True for a test of whether a program is installed.
  private var isLookup: Bool {
    ["type", "hash"].contains(program) || words.starts(with: ["command", "-v"])
  }

  package var program: String { words.first ?? "" }
  package var isNotFound: Bool { exit == 127 }

  /// True for a request that got no response or a negative one. curl exits with 1 to 3 on invalid arguments.
  package var isFailedRequest: Bool {
    Self.networkTools.contains(program) && !isNotFound && (program != "curl" || exit > 3)
  }

  /// True if a program failed inside a container or on another machine. Docker's own errors start at 125.
  package var isRemote: Bool { (isNested || words.starts(with: ["docker", "run"])) && exit < 125 }

  private func isNegativeResult(in line: CommandLog.Line) -> Bool {
    switch program {
    case "kubectl":
      // `can-i` also exits with 1 on an error, but then prints no answer.
      exit == 1
        && (words.contains("diff") || words.contains("can-i"))
        && (line.errors.isEmpty || line.exit == 1 && !line.output.isEmpty)
    case "systemctl":
      // 3 means that the unit is not active.
      exit == 3 || (exit == 1 && words.contains("is-enabled") && line.errors.isEmpty)
    default: exit == 1 && Self.predicates.contains(program)
    }
  }
}

extension String {
  /// The words of shell text that could name a program.
  package var shellNames: [Substring] { split { $0.isWhitespace || "|&;()`'\"".contains($0) } }
}
