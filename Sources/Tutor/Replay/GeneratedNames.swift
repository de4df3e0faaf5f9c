import TranscriptFormat

import struct Wire.IPv4Address

/// Maps the generated names that a learner saw to those that this engine generates.
///
/// Pod names, container IDs and IP addresses can change between releases, and learners type them.
/// The mapping only rewrites inputs, so it cannot earn anything that typing could not.
struct GeneratedNames: Sendable {
  /// A generated name on a screen.
  private struct Occurrence {
    let name: String
    /// The name with its generated segments masked: `web-*-*`.
    let shape: String
    /// The shape, followed by the masked words of its row.
    let context: String
  }

  /// The replayed name for each recorded name.
  private var replacements: [String: String] = [:]
  /// The replayed names that are already paired.
  private var targets: Set<String> = []
  /// Container and image IDs by their first three digits, since people type prefixes.
  private var hexadecimal: [Substring: (recorded: String, replayed: String)] = [:]

  /// Pairs the names in the recorded and the replayed output of one input.
  mutating func learn(recorded: String, replayed: String) {
    guard recorded != replayed || !replacements.isEmpty else { return }
    let old = Self.occurrences(in: recorded)
    let new = Self.occurrences(in: replayed)
    // Addresses are reused, so only the latest row that shows one counts.
    var addresses = Dictionary(grouping: new.reversed().filter { $0.shape == "ip" }, by: \.context)
    for address in old where address.shape == "ip" {
      guard let match = addresses[address.context]?.popLast() else { continue }
      replacements[address.name] = match.name == address.name ? nil : match.name
    }
    let shared = Set(old.map(\.name)).intersection(new.map(\.name))
    let isChanged = { (item: Occurrence) in item.shape != "ip" && !shared.contains(item.name) }
    pair(old.filter(isChanged), new.filter(isChanged), by: \.context)
    pair(old.filter(isChanged), new.filter(isChanged), by: \.shape)
  }

  /// The words of an input that look like generated names of objects.
  static func objectNames(in line: String) -> [Substring] {
    words(in: line[...]).prefix(20).filter { NameShape.of($0)?.hasSuffix("-*") == true }
  }

  /// Pairs the names in an input that never appeared on the screen, because Tab completed them.
  ///
  /// - Parameter choices: returns the names that could replace `name` after the text `prefix`.
  mutating func learn(
    typed line: String, choices: (_ name: Substring, _ prefix: String) -> [String]
  ) {
    for word in Self.objectNames(in: line) where replacements[String(word)] == nil {
      let offered = choices(word, translated(String(line[..<word.startIndex])))
      let candidates = Self.occurrences(in: offered.joined(separator: "\n"))
      guard !candidates.contains(where: { $0.name == word }) else { continue }
      pair(Self.occurrences(in: String(word)), candidates, by: \.shape)
    }
  }

  /// Replaces the recorded names in a text with their replayed counterparts.
  func translated(_ text: String) -> String {
    guard !replacements.isEmpty else { return text }
    var result = ""
    var position = text.startIndex
    for word in Self.words(in: text[...]) {
      guard let replacement = replacement(for: word, isDocker: text.hasPrefix("docker ")) else {
        continue
      }
      result += text[position..<word.startIndex] + replacement
      position = word.endIndex
    }
    return result + text[position...]
  }

  private func replacement(for word: Substring, isDocker: Bool) -> String? {
    if let known = replacements[String(word)] { return known }
    guard isDocker || word.count >= 6, let id = hexadecimal[word.prefix(3)],
      id.recorded.hasPrefix(word)
    else { return nil }
    return String(id.replayed.prefix(max(word.count, 12)))
  }

  /// Pairs recorded and replayed names that have the same key, in order of appearance.
  private mutating func pair(
    _ old: [Occurrence], _ new: [Occurrence], by key: (Occurrence) -> String
  ) {
    var candidates = Dictionary(grouping: new.reversed(), by: key)
    for item in old where replacements[item.name] == nil {
      while let match = candidates[key(item)]?.popLast() {
        guard targets.insert(match.name).inserted else { continue }
        replacements[item.name] = match.name
        if item.shape.hasPrefix("#") { hexadecimal[item.name.prefix(3)] = (item.name, match.name) }
        break
      }
    }
  }

  private static func occurrences(in screen: String) -> [Occurrence] {
    screen.split(whereSeparator: \.isNewline).flatMap { row -> [Occurrence] in
      let words = words(in: row).map { (text: $0, shape: NameShape.of($0)) }
      // Ages and counts begin with a digit and may differ.
      let masked = words.prefix(20).map {
        $0.shape ?? ($0.text.first?.isNumber == true ? "0" : String($0.text.prefix(64)))
      }.joined(separator: " ")
      return words.compactMap { text, shape in
        shape.map { Occurrence(name: String(text), shape: $0, context: $0 + " " + masked) }
      }
    }
  }

  private static func words(in text: Substring) -> [Substring] {
    text.split { !($0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0))) }
      .map { $0.last == "." || $0.last == "-" ? $0.dropLast() : $0 }
  }
}
