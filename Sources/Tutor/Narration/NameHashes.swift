import Cluster
import Resources

/// Recognizes the generated suffixes of names, such as `-5d8f7c9b6-x2k4p` in a pod's name, so that
/// a terminal can dim them. It learns the prefixes from the metadata of the world's objects.
package struct NameHashes {
  /// Kinds with more objects than this are skipped. Pod names are then still recognized from their
  /// controllers.
  private static let largestTable: Int = 2_000
  /// The length of the random suffix that the API server appends to `generateName`.
  private static let suffixLength: Int = 5

  /// The length of a name's *stem*, the part that a person chose. A key is a pod template hash, a
  /// ReplicaSet's name or a `generateName` prefix.
  private var stems: [String: Int] = [:]
  /// Names that were not generated, even if they look so, such as a pod `web-https` beside a
  /// ReplicaSet `web`.
  private var literalNames: Set<String> = []
  private let isEnabled: Bool

  /// - Parameter isEnabled: false for output that cannot be dimmed.
  package init(_ world: World, isEnabled: Bool) {
    self.isEnabled = isEnabled
    guard isEnabled else { return }
    let owners: [Int] = [
      Catalog.index(of: ReplicaSet.self), Catalog.index(of: ReplicationController.self),
      Catalog.index(of: DaemonSet.self), Catalog.index(of: Job.self),
    ]
    for kind in Catalog.workloadKinds + [Catalog.index(of: EndpointSlice.self)] {
      let table = world.api.store.tables[kind]
      guard table.count <= Self.largestTable else { continue }
      for record in table.sorted() { add(record, ownsPods: owners.contains(kind)) }
    }
  }

  private mutating func add(_ record: any Record, ownsPods: Bool) {
    let hash: String = record.metadata.labels["pod-template-hash"] ?? ""
    let prefix: String = ownsPods ? record.name + "-" : record.metadata.generateName
    let isHashed: Bool = prefix.hasSuffix("-\(hash)-")
    var stem: Int = prefix.count
    if isHashed {
      stem -= hash.count + 2
    } else if prefix.last == "-" {
      stem -= 1
    }
    if !prefix.isEmpty, stems[prefix] == nil { stems[prefix] = stem }
    if isHashed {
      stems[hash] = 0
      stems[String(prefix.dropLast())] = stem
    } else if record.metadata.generateName.isEmpty {
      literalNames.insert(record.name)
    }
  }

  /// Returns the number of characters before the generated suffix, or nil if there is no such
  /// suffix.
  private func stem(of word: String) -> Int? {
    guard word.utf8.count > Self.suffixLength, !literalNames.contains(word) else { return nil }
    // CNI plugins and Docker give the host's end of a veth pair a random name.
    if word.hasPrefix("veth"), word.count > 10, word.dropFirst(4).allSatisfy(\.isHexDigit) {
      return 4
    }
    if let stem = stems[word] { return stem }
    // The API server's suffixes have no vowels.
    guard !word.suffix(Self.suffixLength).contains(where: { "aeiou-".contains($0) }) else {
      return nil
    }
    return stems[String(word.dropLast(Self.suffixLength))]
  }

  package func dimmed(_ text: TintedText) -> TintedText {
    guard isEnabled else { return text }
    var result: TintedText = ""
    for run in text.runs {
      var rest: Substring = run.text[...]
      while !rest.isEmpty {
        let word: Substring = rest.prefix(while: Self.isInName)
        let gap: Substring = rest[word.endIndex...].prefix { !Self.isInName($0) }
        let length: Int = stem(of: String(word)) ?? word.count
        result.append(String(word.prefix(length)), run.tint)
        result.append(String(word.dropFirst(length)), .faint)
        result.append(String(gap), run.tint)
        rest = rest[gap.endIndex...]
      }
    }
    return result
  }

  private static func isInName(_ character: Character) -> Bool {
    character.isASCII && (character.isLetter || character.isNumber || character == "-")
  }
}
