import Messages
import Tree

/// Explains characters that look like shell syntax but are not, as input methods and word processors produce them.
enum PunctuationHint {
  /// The hint for a line that has failed, or nil if it has no such characters.
  static func hint(for line: String) -> Text? {
    guard let fix = fix(for: line) else { return nil }
    return Text(
      "kubestep: hint: this line contains full-width punctuation or curly quotes, which the shell treats as ordinary text. "
        + fix.english,
      "kubestep: 提示：这一行含有全角标点或弯引号，shell 会把它们当作普通字符。" + fix.chinese)
  }

  /// Which characters to replace with which, or nil if there are none.
  static func fix(for line: String) -> Text? {
    if line.utf8.allSatisfy({ $0 < 0x80 }) { return nil }
    let characters = Array(line)
    var found: [(typed: Character, meant: String)] = []
    let quotes: [Character?] = ShellScanner(line[...]).flatMap {
      repeatElement($0.quote, count: $0.source.count)
    }
    for (index, (character, quote)) in zip(characters, quotes).enumerated() {
      guard let meant = replacement(for: character),
        !found.contains(where: { $0.typed == character })
      else { continue }
      // Quoted Chinese text is meant to have Chinese punctuation.
      let neighbors = characters[max(index - 1, 0)...min(index + 1, characters.count - 1)]
      if quote != nil, neighbors.contains(where: isHan) { continue }
      found.append((character, meant))
    }
    if found.isEmpty { return nil }
    let pairs = found.prefix(6).map { typed, meant in
      typed.isWhitespace
        ? Text("the full-width or no-break space with an ordinary space", "全角空格或不换行空格改为普通空格")
        : Text("\(typed) with \(meant)", "\(typed) 改为 \(meant)")
    }
    return Text(
      "Replace " + pairs.map(\.english).joined(separator: " and "),
      "请切换到英文输入法，把 " + pairs.map(\.chinese).joined(separator: "，"))
  }

  private static func isHan(_ character: Character) -> Bool {
    character.unicodeScalars.contains { (0x3400...0x9FFF).contains($0.value) }
  }

  private static func replacement(for character: Character) -> String? {
    switch character {
    case "“", "”", "„", "「", "」": return "\""
    case "‘", "’": return "'"
    case "–", "—", "−", "‐", "‑": return "-"
    case "、": return "/"
    case "《": return "<"
    case "》": return ">"
    case "【": return "["
    case "】": return "]"
    case "￥": return "$"
    default:
      let narrow = String(character).narrowed
      return narrow == String(character) ? nil : narrow
    }
  }
}
