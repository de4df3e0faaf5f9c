import Messages
import Platform
import Tree

/// The name of a file in a folder or a zip.
struct FileName {
  static let warning = Text(
    "the name is not UTF-8; to read it, name its encoding, such as --encoding gb18030 or --encoding cp437",
    "文件名不是 UTF-8 编码；请指定其编码，如 --encoding gb18030 或 --encoding cp437")

  let text: String
  let isDecoded: Bool
}

extension FileName {
  /// A name that does not decode shows its bytes as `%XX`, so that different names stay different.
  init(_ bytes: Bytes, declared: TextEncoding?) {
    let decoded: String? = try? TextEncoding(of: bytes, declared: declared).decode(bytes)
    isDecoded = decoded != nil
    text = decoded ?? bytes.map { $0 < 128 ? [$0].text : "%" + [$0].hex.uppercased() }.joined()
  }
}
