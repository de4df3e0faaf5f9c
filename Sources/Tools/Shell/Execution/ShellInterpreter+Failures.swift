import Cluster

// Tracks the failed system call that ends a script, so that `why` can explain the exit. If the
// script continues after a failure, the record is dropped.
extension ShellInterpreter {
  /// Call before a simple command. Returns true if the command only reports or propagates the
  /// previous failure, as `exit` does in `cat FILE || exit 1`.
  func beginRecording(_ words: [String], _ system: inout System) -> Bool {
    system.beginCommand(operands: words.dropFirst())
    if words.first == "ls" {
      system.recordListing(of: system.operands.last { !$0.hasPrefix("-") } ?? ".")
    }
    guard let failure = system.failure else { return false }
    let propagatesFailure: Bool =
      ["exit", "return"].contains(words.first)
      || failure.isTested && ["echo", "printf"].contains(words.first)
    // An assignment has the status of its command substitution.
    if !propagatesFailure, !words.isEmpty { system.failure = nil }
    return propagatesFailure
  }

  /// Call after a simple command, to keep or drop its failure according to its exit code.
  func endRecording(_ name: String?, _ system: inout System) {
    if system.session.status != 0, system.failure == nil { system.record(nil) }
    let isTest: Bool = ["[", "[[", "test"].contains(name)
    let printedError: Bool = !isTest && system.session.status != 0 && system.errorSink != .nowhere
    if printedError { system.reportMissingSystemFile() }
    system.missingMachinePath = nil
    guard system.failure != nil else { return }
    system.failure?.isTested = conditionDepth > 0
    if conditionDepth == 0, printedError,
      system.failure?.call != nil, system.interactiveShellDepth == 0
    {
      system.untestedFailure = system.failure
    }
    // `[ ! -f FILE ]` succeeds because of the failed call.
    if system.session.status == 0, !isTest { system.failure = nil }
  }
}
