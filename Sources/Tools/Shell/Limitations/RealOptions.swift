import Cluster

/// All options of a real program, which tell an option that is not simulated from a mistake.
struct RealOptions: Sendable {
  private let letters: String
  private let busyboxLetters: String?
  private let longNames: String

  /// - Parameter longNames: words of the form `NAME`, or `NAME=LETTER` if there is a short equivalent.
  init(_ letters: String, busybox: String?, _ longNames: String) {
    self.letters = letters
    busyboxLetters = busybox
    self.longNames = longNames
  }

  init?(of program: String) {
    guard let options = Self.table[Self.relatives[program] ?? program] else { return nil }
    self = options
  }

  private static let relatives: [String: String] = [
    "egrep": "grep", "fgrep": "grep", "gunzip": "gzip", "zcat": "gzip",
    "hd": "hexdump",
    "sha1sum": "md5sum", "sha256sum": "md5sum", "sha512sum": "md5sum", "rmmod": "modprobe",
  ]

  /// Long options that change nothing where output has no colors, buffers or pager.
  static let withoutEffect: [String] = [
    "color", "colour", "line-buffered", "no-ask-password", "no-pager", "unbuffered", "utc",
  ]

  var long: [(name: String, letter: Character?)] {
    WordList.split(longNames).map { word in
      (String(word.prefix { $0 != "=" }), word.contains("=") ? word.last : nil)
    }
  }

  /// The long name that `prefix` is or abbreviates without ambiguity, as in getopt_long(3).
  func expansion(of prefix: String) -> String? {
    let names: [String] = long.map(\.name).filter { $0.hasPrefix(prefix) }
    return names.contains(prefix) ? prefix : names.count == 1 ? names.first : nil
  }

  /// - Parameter option: `-x` or `--name`.
  func contains(_ option: String, isBusybox: Bool) -> Bool {
    let applet: String? = isBusybox ? busyboxLetters : nil
    guard option.hasPrefix("--") else {
      return option.last.map((applet ?? letters).contains) ?? false
    }
    if option == "--help" { return true }
    if option == "--version" { return applet == nil }
    return expansion(of: String(option.dropFirst(2).prefix { $0 != "=" })) != nil
  }
}
