import Tree

/// Letter case and line wrapping.
extension Sprig {
  static let words: [Function] = [
    .text("upper") { $0.mappingScalars { $1.upper } },
    .text("lower") { $0.mappingScalars { $1.lower } },
    .text("title") { $0.mappingScalars { isSeparator($0) ? $1.upper : $1 } },
    .text("untitle") { $0.mappingScalars { $0.isSpace ? $1.lower : $1 } },
    .text("swapcase") { $0.mappingScalars { $1.isUpper ? $1.lower : $1.upper } },
    .text("nospace") { $0.mappingScalars { $1.isSpace ? nil : $1 } },
    .text("initials") { $0.mappingScalars { $0.isSpace && !$1.isSpace ? $1 : nil } },
    .text("snakecase") { lowercased($0, connector: "_") },
    .text("kebabcase") { lowercased($0, connector: "-") },
    .text("camelcase", pascalCased),
    Function("wrap", [.int, .string]) { call, _ in
      .string(lines(call.bytes(1), call.int(0), breaksWords: false).joined(separator: "\n"))
    },
    Function("wrapWith", [.int, .string, .string]) { (call, context) throws(Failure) in
      let newline: String = call.string(1).isEmpty ? "\n" : call.string(1)
      let pieces: [String] = lines(call.bytes(2), call.int(0), breaksWords: true)
      return .string(try joined(pieces, newline, &context))
    },
  ]

  private static func isSeparator(_ scalar: Unicode.Scalar) -> Bool {
    guard scalar.isASCII else { return scalar.isSpace }
    return !(scalar.properties.isAlphabetic || scalar.isDigit || scalar == "_")
  }

  private static func isConnector(_ scalar: Unicode.Scalar) -> Bool {
    scalar == "-" || scalar == "_" || scalar.isSpace
  }

  private static func pascalCased(_ text: String) -> String {
    let scalars: [Unicode.Scalar] = text.scalars
    let first: Int = scalars.firstIndex { !isConnector($0) } ?? scalars.count
    var result: [Unicode.Scalar] = Array(scalars[..<first])
    var isInCapitals: Bool = false
    for index in first..<scalars.count {
      let scalar: Unicode.Scalar = scalars[index]
      if isConnector(scalar) {
        if index + 1 == scalars.count || isConnector(scalars[index + 1]) { result.append(scalar) }
      } else if index == first || isConnector(scalars[index - 1]) {
        isInCapitals = scalar.isUpper
        result.append(scalar.upper)
      } else {
        isInCapitals = isInCapitals && scalar.isUpper
        result.append(isInCapitals ? scalar.lower : scalar)
      }
    }
    return String(scalars: result)
  }

  private enum WordKind { case connector, punctuation, capitalized, lowercase, number, other }

  private static func kind(of scalar: Unicode.Scalar) -> WordKind {
    if isConnector(scalar) { return .connector }
    if Character(scalar).isPunctuation { return .punctuation }
    if scalar.isUpper { return .capitalized }
    if scalar.properties.isAlphabetic, !scalar.properties.isIdeographic { return .lowercase }
    return scalar.isDigit ? .number : .other
  }

  /// `HTTPServer2` has the words `HTTP`, `Server` and `2`.
  private static func split(_ text: String) -> [(kind: WordKind, text: String)] {
    let scalars: [Unicode.Scalar] = text.scalars
    let kinds: [WordKind] = scalars.map(kind)
    var words: [(kind: WordKind, text: String)] = []
    var start: Int = 0
    while start < kinds.count {
      var end: Int = start + kinds[start...].prefix { $0 == kinds[start] }.count
      if kinds[start] == .capitalized, end < kinds.count, kinds[end] == .lowercase {
        if end - start > 1 {
          // The last capital of an acronym starts the next word.
          end -= 1
        } else {
          end += kinds[end...].prefix { $0 == .lowercase }.count
        }
      }
      words.append((kinds[start], String(scalars: scalars[start..<end])))
      start = end
    }
    return words
  }

  /// A number stays with the word before it (`bld4_floor`) unless lowercase follows (`http_2xx`).
  private static func lowercased(_ text: String, connector: Unicode.Scalar) -> String {
    let words: [(kind: WordKind, text: String)] = split(text)
    let breaks: [WordKind] = [.connector, .punctuation]
    var result: String = ""
    var isInNumber: Bool = false
    for (index, word) in words.enumerated() {
      let next: WordKind? = index + 1 < words.count ? words[index + 1].kind : nil
      let continues: Bool = isInNumber && (word.kind == .lowercase || word.kind == .number)
      let isSuffix: Bool = word.kind == .number && next != .lowercase
      if index > 0, !continues, !isSuffix, !breaks.contains(word.kind),
        !breaks.contains(words[index - 1].kind)
      {
        result.unicodeScalars.append(connector)
      }
      isInNumber = continues || word.kind == .number
      result += word.text.mappingScalars { word.kind == .connector ? connector : $1.lower }
    }
    return result
  }

  private static func lines(_ text: [UInt8], _ width: Int, breaksWords: Bool) -> [String] {
    let width: Int = max(1, width)
    let space = UInt8(ascii: " ")
    var rest: ArraySlice<UInt8> = text[...]
    var lines: [String] = []
    while rest.count > width {
      if rest.first == space {
        rest.removeFirst()
        continue
      }
      let fallback: Int? = breaksWords ? rest.startIndex + width : rest.firstIndex(of: space)
      guard let end: Int = rest.prefix(width + 1).lastIndex(of: space) ?? fallback else { break }
      lines.append(string(rest[..<end]).text)
      rest = rest[end...].dropFirst(rest[end] == space ? 1 : 0)
    }
    return lines + [string(rest).text]
  }
}
