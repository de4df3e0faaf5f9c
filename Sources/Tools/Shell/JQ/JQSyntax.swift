import Messages

/// A parsed jq filter.
indirect enum JQNode: Sendable {
  case identity
  /// `..`
  case recursiveDescent
  case literal(Datum)
  /// `"a \(…) b"`, with the format (`@csv`) that the inner values go through.
  case text([Piece], format: String?)
  case field(JQNode, key: JQNode)
  case slice(JQNode, from: JQNode?, to: JQNode?)
  /// `.[]`
  case iterate(JQNode)
  /// `f?` or `try f catch g`.
  case attempt(JQNode, otherwise: JQNode?)
  case pipe(JQNode, JQNode)
  case comma(JQNode, JQNode)
  case binary(String, JQNode, JQNode)
  /// `=`, `|=`, `+=` and the like.
  case update(String, JQNode, JQNode)
  case negative(JQNode)
  case array(JQNode?)
  case object([(key: JQNode, value: JQNode)])
  case variable(String)
  /// `SOURCE as $NAME | BODY`
  case bind(JQNode, String, JQNode)
  case reduce(JQNode, String, start: JQNode, step: JQNode)
  case choice([(condition: JQNode, result: JQNode)], otherwise: JQNode?)
  case call(String, [JQNode])
  case format(String)

  /// True if the filter can build strings or arrays larger than its inputs, and is charged for
  /// them.
  var canGrow: Bool {
    switch self {
    case .binary, .call, .text, .format, .update: true
    default: false
    }
  }

  enum Piece: Sendable {
    case text(String)
    case filter(JQNode)
  }
}

/// An error in a filter or in its input.
enum JQFailure: Error, Sendable {
  case syntax(String)
  case value(Datum)
  /// The run has exhausted its `Effort`, which ends the program.
  case spent
  case limit(Limit)

  static func message(_ text: String) -> JQFailure { .value(.string(text)) }
}
