import Console

/// A console behind a reference, so that copying its owner does not copy a whole world.
final class ConsoleSnapshot: Sendable {
  let console: Console

  init(_ console: Console) { self.console = console }
}
