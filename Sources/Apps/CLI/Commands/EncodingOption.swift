import AppSupport
import ArgumentParser
import Messages
import Platform

/// `--encoding`, which applies to the whole process once it has been parsed.
struct EncodingOption: ParsableArguments {
  @Option(
    name: .customLong("encoding"),
    help: .localized(
      "Encoding of files and zip entry names that are not UTF-8, such as windows-1252.",
      "非 UTF-8 的文件和 zip 内文件名所用的编码，如 gb18030。", valueName: "name"))
  var name: String?

  func validate() throws {
    guard let name else { return }
    guard let encoding = TextEncoding(named: name) else {
      throw ExitError(TextEncoding.unknown(name))
    }
    TextEncoding.declared = encoding
  }
}
