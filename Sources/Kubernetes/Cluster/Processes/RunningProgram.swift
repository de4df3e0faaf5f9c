/// A process that runs for a program of the world: the first is the program itself, each further one was started by the one
/// before it and is waited for (`sh`, in it `sleep 5`).
package struct RunningProgram: Hashable, Sendable {
  package let words: [String]
  package let place: ProcessContext.Place
}

extension System {
  /// Hides the processes that start from here on; returns the value to restore `visibleRunning` to.
  package mutating func enterSubshell() -> [RunningProgram]? {
    defer { visibleRunning = visibleRunning ?? running }
    return visibleRunning
  }

  /// A program starts where this one stands, which waits for it or has become it (`exec`).
  package mutating func begin(program words: [String], replacing: Bool) {
    if replacing, running.last?.place == context.place { running.removeLast() }
    running.append(RunningProgram(words: words, place: context.place))
  }
}
