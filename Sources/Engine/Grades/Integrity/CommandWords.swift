import TranscriptFormat

/// The words of a command or of a screen row as a set, with abbreviations, plurals and generated
/// names normalized.
package struct CommandWords {
  package static let synonyms: [Substring: Substring] = [
    "k": "kubectl", "po": "pod", "deploy": "deployment", "rs": "replicaset", "svc": "service",
    "no": "node", "ns": "namespace", "cm": "configmap", "ds": "daemonset", "sts": "statefulset",
    "ing": "ingress", "ingresses": "ingress", "ep": "endpoints", "sa": "serviceaccount",
    "--namespace": "-n", "--selector": "-l", "--output": "-o", "--filename": "-f", "-h": "--help",
  ]

  private(set) var words: Set<Substring> = []

  init(_ text: some StringProtocol) {
    for bytes in Array(text.utf8.prefix(800)).split(whereSeparator: Self.isSeparator) {
      var word = Substring(decoding: bytes, as: UTF8.self)
      if word.last == "." { word.removeLast() }
      word = Self.synonyms[word] ?? NameShape.of(word)?[...] ?? word
      if word.count > 3, word.last == "s" { word.removeLast() }
      if !word.isEmpty, word != "http", word != "sudo" { words.insert(word) }
    }
  }

  /// True if `command` equals this one, has only some of its words, or is this one with its
  /// uppercase placeholders filled in. Each placeholder can become up to three words.
  func offers(_ command: CommandWords) -> Bool {
    if command.words.isSubset(of: words) { return true }
    let fixed: Set<Substring> = words.filter { $0.count < 3 || !$0.allSatisfy(\.isUppercase) }
    return fixed.count >= 2 && fixed.count < words.count && fixed.isSubset(of: command.words)
      && command.words.count <= fixed.count + 3 * (words.count - fixed.count)
  }

  /// Everything but ASCII letters, digits and `-._`, so that Chinese prose ends a word too.
  private static func isSeparator(_ byte: UInt8) -> Bool {
    switch byte {
    case 0x2D, 0x2E, 0x5F, 0x30...0x39, 0x41...0x5A, 0x61...0x7A: false
    default: true
    }
  }
}
