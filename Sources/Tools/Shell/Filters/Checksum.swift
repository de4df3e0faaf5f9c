import Cluster
import Getopt
import Hashing
import Servers
import TLS
import Tree

/// `md5sum`, `sha1sum` and `sha256sum`: print each file's checksum, or verify a list of them
/// (`-c`).
struct Checksum: Command {
  let name: String

  static let all: [any Command] = ["md5sum", "sha1sum", "sha256sum"].map { Checksum(name: $0) }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "cbts", long: ["check": "c", "status": "s", "binary": "b"])
    let texts = try FilterInput(options.operands, input: input, of: name, &system)
    guard options.has("c") else {
      for (file, bytes) in texts.all { system.print("\(hash(bytes))  \(file)") }
      return texts.status
    }
    var failures = 0
    for line in texts.lines {
      guard let end = line.firstIndex(of: " ") else { continue }
      let file = String(line[end...].dropFirst(2))
      let found = try FilterInput([file], input: [], of: name, &system)
      let isSame = !found.hasFailed && hash(found.bytes) == line[..<end]
      if !isSame { failures += 1 }
      if !options.has("s") { system.print("\(file): \(isSame ? "OK" : "FAILED")") }
    }
    if failures > 0, !options.has("s") {
      system.printError("\(name): WARNING: \(failures) computed checksum did NOT match")
    }
    return failures > 0 ? 1 : texts.status
  }

  private func hash(_ bytes: Bytes) -> String {
    let hash =
      switch name {
      case "md5sum": MD5.hash(bytes)
      case "sha1sum": SHA1.bytes(of: bytes)
      default: SHA256.bytes(of: bytes)
      }
    return hash.hex
  }
}
