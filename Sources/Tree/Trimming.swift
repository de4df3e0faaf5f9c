extension String {
  /// The text without white space at its ends.
  public var trimmed: String { self[...].trimmed }
}

extension Substring {
  /// The text without white space at its ends.
  public var trimmed: String {
    var text = drop(while: \.isWhitespace)
    while text.last?.isWhitespace == true { text = text.dropLast() }
    return String(text)
  }
}
