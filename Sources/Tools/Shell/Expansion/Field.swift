import Patterns

/// A word during expansion, which remembers for each character whether it was quoted.
struct Field: Sendable {
  var scalars: [Unicode.Scalar] = []
  var quoted: [Bool] = []
  /// True if the field survives even when empty, as `""` does.
  var isKept = false

  init() {}
  init(_ text: String, quoted isQuoted: Bool) { append(text, quoted: isQuoted) }

  mutating func append(_ text: String, quoted isQuoted: Bool) {
    for scalar in text.unicodeScalars { append(scalar, quoted: isQuoted) }
    if isQuoted { isKept = true }
  }

  mutating func append(_ scalar: Unicode.Scalar, quoted isQuoted: Bool) {
    scalars.append(scalar)
    quoted.append(isQuoted)
  }

  var isEmpty: Bool { scalars.isEmpty && !isKept }
  var text: String { String(scalars: scalars) }
}

extension Glob {
  /// Quoted characters match literally.
  init(_ field: Field) { self.init(field.scalars, quoted: field.quoted) }
}

extension String {
  /// A faster `String(UnicodeScalarView(scalars))`. That initializer is generic and accounts for a
  /// third of a simple command's time.
  init(scalars: some Sequence<Unicode.Scalar>) {
    self.init()
    for scalar in scalars { unicodeScalars.append(scalar) }
  }
}
