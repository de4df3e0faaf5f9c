import Cluster
import Getopt
import Tree

/// `base64`: encodes or decodes.
struct Base64Filter: Command {
  let name = "base64"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "di", values: "w",
      long: ["decode": "d", "wrap": "w", "ignore-garbage": "i"])
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    if texts.hasFailed { return 1 }
    if options.has("d") {
      let isData: (UInt8) -> Bool = {
        Unicode.Scalar($0).properties.isAlphabetic && $0 < 128 || "0123456789+/".utf8.contains($0)
      }
      let plain: [UInt8] = texts.bytes.filter { byte in
        options.has("i")
          ? isData(byte) || byte == UInt8(ascii: "=")
          : byte != UInt8(ascii: "\n") && byte != UInt8(ascii: "\r")
      }
      guard let bytes = Base64.decoded(String(decoding: plain, as: UTF8.self)) else {
        // The input before the error is still decoded. People rely on this for the unpadded parts
        // of a token.
        let start = String(decoding: plain.prefix(while: isData), as: UTF8.self)
        let bytes: [UInt8] =
          Base64.decoded(start.paddedForBase64) ?? Base64.decoded(String(start.dropLast())) ?? []
        system.write(bytes)
        throw .exit(1, "base64: invalid input")
      }
      system.write(bytes)
      return 0
    }
    let text = Base64.encoded(texts.bytes)
    let width = try options.number("w") ?? 76
    guard width > 0 else {
      system.print(text, terminator: "")
      return 0
    }
    var rest = text[...]
    while !rest.isEmpty {
      try system.checkEffort()
      system.print(String(rest.prefix(width)))
      rest = rest.dropFirst(width)
    }
    return 0
  }
}
