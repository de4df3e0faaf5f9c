/// What a session is given to do.
package enum SessionInput: Sendable {
  case line(String)
  case answer(Answer)

  /// An answer to the open question, whose meaning has been settled.
  package struct Answer: Sendable {
    package let words: [String]
    /// The answer as a transcript stores it, such as `answer = b`.
    package let text: String

    package init(words: [String], text: String) {
      self.words = words
      self.text = text
    }
  }

  package var text: String {
    switch self {
    case .line(let line): line
    case .answer(let answer): answer.text
    }
  }
}

extension RunningSession {
  package mutating func submit(input: SessionInput) {
    switch input {
    case .line(let line): submit(line)
    case .answer(let answer): submit(answer: answer)
    }
  }
}
