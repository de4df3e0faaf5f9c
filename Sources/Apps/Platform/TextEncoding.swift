internal import Glibc
import Messages
internal import Synchronization
import Tree

/// The encoding of a file that kubestep itself reads. iconv does all conversions.
package struct TextEncoding: Equatable, Sendable {
  /// A file is not text in its encoding.
  package struct Mismatch: Error {
    /// Counted from 1. The message does not repeat it.
    package let line: Int
    let encoding: TextEncoding

    package var message: Text {
      Text(
        "this line is not \(encoding.name) text: save the file as UTF-8, or name its encoding, such as --encoding gb18030 or --encoding windows-1252",
        "此行不是 \(encoding.name) 编码的文本：请将文件另存为 UTF-8，或指定其编码，如 --encoding gb18030 或 --encoding windows-1252"
      )
    }
  }

  package static let utf8 = TextEncoding(name: "UTF-8")
  /// Passes `declared` on to workers.
  package static let variable: String = "KUBESTEP_ENCODING"

  private static let marked: [TextEncoding] = [
    TextEncoding(name: "UTF-8", mark: [0xEF, 0xBB, 0xBF]),
    TextEncoding(name: "UTF-16LE", mark: [0xFF, 0xFE]),
    TextEncoding(name: "UTF-16BE", mark: [0xFE, 0xFF]),
  ]
  /// Windows saves a superset under these names. The keys are in lowercase, without punctuation.
  private static let aliases: [String: String] = [
    "utf8": "UTF-8", "utf8sig": "UTF-8", "utf16": "UTF-16LE", "utf16le": "UTF-16LE",
    "utf16be": "UTF-16BE", "gbk": "GB18030", "gb2312": "GB18030", "cp936": "GB18030",
    "cp1252": "WINDOWS-1252", "windows1252": "WINDOWS-1252", "latin1": "WINDOWS-1252",
    "iso88591": "WINDOWS-1252",
  ]
  private static let declaration = Mutex<TextEncoding?>(
    CurrentProcess.environment[variable].flatMap(TextEncoding.init(named:)))

  /// What `--encoding` names for this process.
  package static var declared: TextEncoding? {
    get { declaration.withLock { $0 } }
    set { declaration.withLock { $0 = newValue } }
  }

  /// The name that iconv knows.
  package let name: String
  /// The file's byte order mark; empty if it has none.
  private let mark: Bytes

  private init(name: String, mark: Bytes = []) {
    self.name = name
    self.mark = mark
  }

  /// Returns nil if the system does not know the name.
  package init?(named name: String) {
    let key: String = name.lowercased().filter { $0.isLetter || $0.isNumber }
    self.init(name: Self.aliases[key] ?? name.uppercased())
    // To iconv, an empty name is the locale's encoding, and a slash starts options such as //IGNORE.
    guard !key.isEmpty, !name.contains("/"), encode("a") != nil else { return nil }
  }

  package static func unknown(_ name: String) -> Text {
    Text(
      "unknown encoding \"\(name)\"; try utf-8, windows-1252 or gb18030",
      "未知的编码“\(name)”；可以使用 utf-8、gb18030 或 windows-1252")
  }

  /// The encoding that a byte order mark names, or else UTF-8.
  ///
  /// - Parameter declared: the encoding of files that are not UTF-8. One command can read both
  ///   kinds, such as an assignment from the teacher's page and a roster from Excel.
  package init(of bytes: Bytes, declared: TextEncoding?) {
    if let known = Self.marked.first(where: { bytes.starts(with: $0.mark) }) {
      self = known
    } else if let declared, (try? Self.utf8.decode(bytes, allowsCutEnd: true)) == nil {
      self = declared
    } else {
      self = .utf8
    }
  }

  /// The text without its byte order mark.
  ///
  /// - Parameter allowsCutEnd: true to drop what an interrupted write leaves at the end: an
  ///   incomplete character, and the zeros of a block that never reached the disk.
  package func decode(_ bytes: Bytes, allowsCutEnd: Bool = false) throws(Mismatch) -> String {
    var input: ArraySlice<UInt8> = bytes.dropFirst(mark.count)
    while allowsCutEnd, self == .utf8, input.last == 0 { input.removeLast() }
    let (output, error) = Self.convert(input, from: name, to: "UTF-8")
    // No text has a NUL, but UTF-16 without its mark would otherwise pass as UTF-8.
    let end: Int =
      output.withUnsafeBytes {
        $0.baseAddress.map { strnlen($0.assumingMemoryBound(to: CChar.self), output.count) }
      } ?? 0
    guard end == output.count, error == nil || allowsCutEnd && error == .invalidArgument else {
      throw Mismatch(line: output[..<end].count { $0 == 10 } + 1, encoding: self)
    }
    return String(decoding: output, as: UTF8.self)
  }

  /// Returns nil if the encoding lacks a character of the text.
  package func encode(_ text: String) -> Bytes? {
    let (output, error) = Self.convert(Bytes(text.utf8)[...], from: "UTF-8", to: name)
    return error == nil ? mark + output : nil
  }

  /// On an error, the output ends before the first invalid character.
  private static func convert(_ bytes: ArraySlice<UInt8>, from encoding: String, to target: String)
    -> (output: Bytes, error: SystemError?)
  {
    guard let converter = iconv_open(target, encoding), Int(bitPattern: converter) != -1 else {
      return ([], .notSupported)
    }
    defer { iconv_close(converter) }
    var error: SystemError?
    let output = Bytes(unsafeUninitializedCapacity: bytes.count * 4 + 4) { buffer, count in
      bytes.withUnsafeBytes { input in
        var source = UnsafeMutableRawPointer(mutating: input.baseAddress)?
          .assumingMemoryBound(to: CChar.self)
        var destination = UnsafeMutableRawPointer(buffer.baseAddress)?
          .assumingMemoryBound(to: CChar.self)
        var inputLeft: Int = input.count
        var outputLeft: Int = buffer.count
        if iconv(converter, &source, &inputLeft, &destination, &outputLeft) == -1 { error = .last }
        count = buffer.count - outputLeft
      }
    }
    return (output, error)
  }
}
