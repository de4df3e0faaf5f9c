import Messages

/// Evidence that one transcript's inputs were copied from another's.
///
/// Students who solve a task the obvious way type the same commands, so matching inputs alone are
/// not evidence. The two must also share what no lesson asks for: mistakes and detours.
package struct NearCopy: Sendable {
  /// The weight of shared inputs that is evidence.
  fileprivate static let threshold: Int = 6

  private let shared: Int
  private let total: Int
  private let examples: [String]

  /// - Parameters:
  ///   - personal: the personal entries that both have.
  ///   - weight: how much it means that both have an entry, given whether it is a mistake.
  init?(
    _ one: InputProfile, of other: InputProfile, sharing personal: [String],
    weight: (String, _ isMistake: Bool) -> Int
  ) {
    // Measured against the shorter one, so that padding a copy with extra commands does not hide it.
    guard personal.count * 3 >= min(one.personal.count, other.personal.count) * 2 else {
      return nil
    }
    let mistakes: Set<String> = Set(one.mistakes).intersection(other.mistakes)
    // An input that is repeated at several steps is one habit, so it counts once.
    var counted: Set<String> = []
    let weighed: [(input: String, weight: Int)] = personal.map {
      (InputProfile.input(of: $0), weight($0, mistakes.contains($0)))
    }.filter { $0.weight > 0 && counted.insert($0.input).inserted }
    guard weighed.reduce(0, { $0 + $1.weight }) >= Self.threshold else { return nil }
    examples = weighed.map(\.input)
    let theirs = Set(other.all)
    shared = one.all.count(where: theirs.contains)
    total = one.all.count
    guard shared * 5 >= min(total, theirs.count) * 3 else { return nil }
  }

  package func message(source: Text) -> Text {
    let quoted: [String] = examples.prefix(3).map { "\"\($0.prefix(80))\"" }
    return Text(
      "near copy of \(source.english): \(shared) of \(total) distinct inputs match, including \(examples.count) mistakes or detours, such as \(quoted.joined(separator: ", "))",
      "与\(source.chinese)高度相似：\(total) 条不同的输入中有 \(shared) 条相同，其中 \(examples.count) 条是错误或多余的操作，例如 \(quoted.joined(separator: "、"))"
    )
  }
}

extension InputProfile {
  /// Compares with a published transcript, most of whose own commands must be repeated. One is
  /// enough if every other input is repeated too.
  package func nearCopy(ofPublished published: InputProfile) -> NearCopy? {
    // The sample is not replayed, so its profile takes an inspection or a mistake with a hint for
    // a command of its own. This transcript's replay shows which of those the lesson invites.
    let sample: InputProfile = published.expecting(Set(expected))
    let repeated: Int = sample.personal.count(where: Set(personal).contains)
    guard repeated * 3 >= sample.personal.count * 2 else { return nil }
    let isWhole: Bool = Set(sample.all).isSubset(of: all)
    let both: [String] = personal.filter(Set(sample.personal).contains)
    return NearCopy(self, of: sample, sharing: both) { entry, isMistake in
      // There is no class to show which detours are common, and short ones are.
      guard isMistake || InputProfile.input(of: entry).count > 25 else { return 0 }
      return isWhole ? NearCopy.threshold : isMistake ? 4 : 2
    }
  }
}
