import Messages

/// Evidence that one transcript's inputs were copied from another's.
///
/// Students who solve a task the obvious way type the same commands, so matching inputs alone are
/// not evidence. The two must also share what no lesson asks for: mistakes and detours.
package struct NearCopy: Sendable {
  /// The total weight of shared personal inputs that counts as evidence.
  fileprivate static let threshold: Int = 6

  private let shared: Int
  private let total: Int
  private let examples: [String]

  /// Returns nil unless the profiles share two thirds of their personal entries, three fifths of
  /// all entries, and personal entries whose weights reach `threshold`.
  ///
  /// - Parameters:
  ///   - personal: the personal entries that both have.
  ///   - weight: returns the weight of a shared entry, given whether it is a mistake in both.
  init?(
    _ profile: InputProfile, of other: InputProfile, sharing personal: [String],
    weight: (String, _ isMistake: Bool) -> Int
  ) {
    // Compare with the shorter profile, so that padding a copy with commands does not hide it.
    guard personal.count * 3 >= min(profile.personal.count, other.personal.count) * 2 else {
      return nil
    }
    let mistakes: Set<String> = Set(profile.mistakes).intersection(other.mistakes)
    // An input that is repeated at several steps is one habit, so it counts once.
    var counted: Set<String> = []
    let weighed: [(input: String, weight: Int)] = personal.map {
      (InputProfile.input(of: $0), weight($0, mistakes.contains($0)))
    }.filter { $0.weight > 0 && counted.insert($0.input).inserted }
    guard weighed.reduce(0, { $0 + $1.weight }) >= Self.threshold else { return nil }
    examples = weighed.map(\.input)
    let theirs = Set(other.all)
    shared = profile.all.count(where: theirs.contains)
    total = profile.all.count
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
  /// Compares with a published sample transcript. This transcript must repeat two thirds of the
  /// sample's personal commands. If it repeats every input of the sample, one weighted command is
  /// enough.
  package func nearCopy(ofPublished published: InputProfile) -> NearCopy? {
    // The sample is not replayed, so its profile classifies an inspection, or a mistake that has a
    // hint, as personal. This transcript's replay shows which of those the lesson suggests.
    let sample: InputProfile = published.expecting(Set(expected))
    let repeated: Int = sample.personal.count(where: Set(personal).contains)
    guard repeated * 3 >= sample.personal.count * 2 else { return nil }
    let repeatsEveryInput: Bool = Set(sample.all).isSubset(of: all)
    let both: [String] = personal.filter(Set(sample.personal).contains)
    return NearCopy(self, of: sample, sharing: both) { entry, isMistake in
      // Without a class to show which detours are common, assume that the short ones are.
      guard isMistake || InputProfile.input(of: entry).count > 25 else { return 0 }
      if repeatsEveryInput { return NearCopy.threshold }
      return isMistake ? 4 : 2
    }
  }
}
