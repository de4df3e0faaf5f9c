import Messages
import Tree

/// A stream that never ends, such as the output of `yes`.
///
/// The stages of a pipeline run one after another, so the writer cannot wait for its reader. It
/// passes this on instead, and the reader asks for longer and longer beginnings until it has enough.
package final class EndlessText: Sendable {
  package typealias Beginning = @Sendable (_ size: Int, inout System) throws(Halt) -> Bytes

  package static let limit = Limit(mebibytes: 4, "of endless output", "（无穷输出）")

  /// The program or device at the start of the stream.
  package let writer: String
  /// What results from the writer's first `size` bytes. A larger size only appends to it.
  package let beginning: Beginning

  package init(from writer: String, _ beginning: @escaping Beginning) {
    self.writer = writer
    self.beginning = beginning
  }

  /// The same stream, with each beginning transformed.
  package func map(
    _ transform: @escaping @Sendable (Bytes, inout System) throws(Halt) -> Bytes
  ) -> EndlessText {
    EndlessText(from: writer) { [beginning] size, system throws(Halt) in
      try transform(try beginning(size, &system), &system)
    }
  }
}

/// How much of its standard input a filter needs.
package enum InputUse: Sendable {
  case unread
  /// It reads to the end.
  case all
  /// It can exit before the end, but not within the text that it got.
  case more
  /// It has exited before the end of the text that it got.
  case part
}

extension System {
  package var writesToPipe: Bool { pipeReaders.last?.pipe == outputSink }

  /// Passes a stream to the next stage of a pipeline. Returns the writer's exit code, that of SIGPIPE.
  package mutating func print(endless text: EndlessText) throws(Halt) -> Int32 {
    guard writesToPipe else { throw refuse(EndlessText.limit, by: text.writer) }
    let last: Int = pipeReaders.count - 1
    let earlier: Bytes = capturedSoFar
    if pipeReaders[last].endless == nil {
      pipeReaders[last].endless = text.map { beginning, _ in earlier + beginning }
    }
    return 141
  }

  /// Call before using all of standard input. Throws if that has no end.
  package mutating func readInputToEnd() throws(Halt) {
    inputUse = .all
    if let endlessInput { throw refuse(EndlessText.limit, by: endlessInput.writer) }
  }

  /// Call after `readInputToEnd` in a filter that can exit early, as `head` does.
  package mutating func noteEarlyExit(isReached: Bool) {
    if inputUse != .unread { inputUse = isReached ? .part : .more }
  }
}
