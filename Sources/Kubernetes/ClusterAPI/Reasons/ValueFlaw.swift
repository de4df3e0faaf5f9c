import Messages
import Tree

/// A common way in which a configured value, such as a password, differs from the intended one.
public enum ValueFlaw: Sendable {
  case newline, carriageReturn, padding, base64

  /// Detects the flaw. Fails unless removing it gives a value that `isMeant` accepts.
  public init?(of value: String, meaning isMeant: (String) -> Bool) {
    let bare: String = Self.stripped(value)
    if bare != value, !bare.isEmpty, isMeant(bare) {
      let last: Character = value.last ?? " "
      if last == "\n" {
        self = .newline
      } else if last.isNewline {
        self = .carriageReturn
      } else {
        self = .padding
      }
      return
    }
    let plain: String = Self.stripped(String(decoding: Base64.decoded(bare) ?? [], as: UTF8.self))
    guard !plain.isEmpty, isMeant(plain) else { return nil }
    self = .base64
  }

  /// Removes surrounding whitespace, and then one pair of quotes.
  private static func stripped(_ value: String) -> String {
    var rest: Substring = value.drop(while: \.isWhitespace)
    while rest.last?.isWhitespace == true { rest.removeLast() }
    let isQuoted: Bool = rest.first == rest.last && (rest.first == "\"" || rest.first == "'")
    return String(isQuoted ? rest.dropFirst().dropLast() : rest)
  }

  /// Describes the flaw, as the rest of a sentence that begins with the value.
  public var text: Text {
    switch self {
    case .newline: Text("ends in a newline", "末尾有一个换行符")
    case .carriageReturn: Text("ends in a carriage return", "末尾有一个回车符")
    case .padding: Text("includes the quotes or spaces around it", "带上了两侧的引号或空格")
    case .base64: Text("is still base64-encoded", "仍是 base64 编码")
    }
  }

  public var fix: Text {
    switch self {
    case .newline:
      Text(
        "Remove the newline; encode a Secret's value with echo -n, or use stringData",
        "去掉换行符；用 echo -n 编码 Secret 的值，或改用 stringData")
    case .carriageReturn:
      Text(
        "Save the file that defines it with LF line endings, not CRLF", "把定义该值的文件的换行符从 CRLF 改为 LF")
    case .padding: Text("Remove them where the value is defined", "在定义该值的地方去掉它们")
    case .base64:
      Text(
        "Use the plain text; only a Secret's data field takes base64",
        "改用明文；只有 Secret 的 data 字段才使用 base64")
    }
  }
}
