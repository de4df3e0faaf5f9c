import Cluster
import Resources

/// Finds the generated ends of names, from the metadata of a world's objects.
package struct NameHashes {
  /// Larger tables are not read. Their pods are still known through their controllers.
  private static let largestTable: Int = 2_000
  private static let suffixLength: Int = 5

  /// The length of the part that a person chose, by template hash, ReplicaSet or `generateName`.
  private var stems: [String: Int] = [:]
  /// Names that only look generated, such as a pod `web-https` beside a ReplicaSet `web`.
  private var chosen: Set<String> = []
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
    let stem: Int = prefix.count - (isHashed ? hash.count + 2 : prefix.last == "-" ? 1 : 0)
    if !prefix.isEmpty, stems[prefix] == nil { stems[prefix] = stem }
    if isHashed {
      stems[hash] = 0
      stems[String(prefix.dropLast())] = stem
    } else if record.metadata.generateName.isEmpty {
      chosen.insert(record.name)
    }
  }

  /// The number of characters before the hash; nil for a word without one.
  private func stem(of word: String) -> Int? {
    guard word.utf8.count > Self.suffixLength, !chosen.contains(word) else { return nil }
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
