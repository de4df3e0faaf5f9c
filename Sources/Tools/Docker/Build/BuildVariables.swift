/// ARG and ENV of a build stage, and how they are put into instructions.
struct BuildVariables {
  var arguments: [(name: String, value: String)] = []
  var environment: [(name: String, value: String)] = []

  mutating func set(_ name: String, _ value: String) {
    environment.removeAll { $0.name == name }
    environment.append((name, value))
  }

  subscript(name: String) -> String? {
    environment.last { $0.name == name }?.value ?? arguments.last { $0.name == name }?.value
  }

  /// Puts values for `$NAME`, `${NAME}`, `${NAME:-other}` and `${NAME:+other}`.
  func expand(_ text: String) -> String {
    var result = ""
    var rest = text[...]
    while let letter = rest.popFirst() {
      if letter == "\\", rest.first == "$" {
        result.append(rest.removeFirst())
        continue
      }
      guard letter == "$", let next = rest.first else {
        result.append(letter)
        continue
      }
      if next == "{" {
        let body = rest.dropFirst().prefix { $0 != "}" }
        rest = rest.dropFirst(body.count + 2)
        result += value(of: String(body))
      } else {
        let name = rest.prefix { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_") }
        rest = rest.dropFirst(name.count)
        result += name.isEmpty ? "$" : self[String(name)] ?? ""
      }
    }
    return result
  }

  private func value(of body: String) -> String {
    let name = String(body.prefix { $0 != ":" })
    let value = self[name] ?? ""
    let rest = body.dropFirst(name.count)
    if rest.hasPrefix(":-") { return value.isEmpty ? String(rest.dropFirst(2)) : value }
    if rest.hasPrefix(":+") { return value.isEmpty ? "" : String(rest.dropFirst(2)) }
    return value
  }

  /// `NAME=VALUE NAME2="a b"`, or the old `NAME a b`.
  static func pairs(_ text: String) -> [(String, String)] {
    let first = text.prefix { $0 != " " && $0 != "=" }
    if text.dropFirst(first.count).first == " " {
      return [(String(first), String(text.dropFirst(first.count)).trimmed)]
    }
    var result: [(String, String)] = []
    for word in words(text) {
      let name = word.prefix { $0 != "=" }
      result.append((String(name), String(word.dropFirst(name.count + 1))))
    }
    return result
  }

  /// Words with quotes taken off.
  static func words(_ text: String) -> [String] {
    var (words, word) = ([String](), "")
    var quote: Character?
    var isWord = false
    var rest = text[...]
    while let letter = rest.popFirst() {
      if letter == "\\", let next = rest.first, quote != "'" {
        word.append(next)
        rest.removeFirst()
        isWord = true
      } else if let open = quote {
        if letter == open { quote = nil } else { word.append(letter) }
      } else if letter == "\"" || letter == "'" {
        quote = letter
        isWord = true
      } else if letter == " " || letter == "\t" || letter == "\n" {
        if isWord { words.append(word) }
        (word, isWord) = ("", false)
      } else {
        word.append(letter)
        isWord = true
      }
    }
    return isWord ? words + [word] : words
  }
}
