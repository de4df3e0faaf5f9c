/// A `Submission.pathInCollection`, and what it says without a roster about who handed the file in.
package struct SubmissionPath {
  /// Shorter numbers in a path are more likely counters or years than IDs.
  static let minimumDigits: Int = 5

  package let text: String
  let components: [String]
  let allowsCanvas: Bool
  /// The outermost one, because students control the inner names.
  package let platformName: LMSFileName?

  /// - Parameter allowsCanvas: false unless the collection is a Canvas download, because a name of
  ///   that form can be chance.
  package init(_ text: String, allowsCanvas: Bool) {
    let components: [String] = text.split(separator: "/").map(String.init)
    self.text = text
    self.components = components
    self.allowsCanvas = allowsCanvas
    platformName =
      components.indices.lazy.compactMap {
        LMSFileName(components[$0...], allowsCanvas: allowsCanvas)
      }.first
  }

  /// Whether Canvas marked the file as late; nil if Canvas did not name it.
  package var isMarkedLate: Bool? {
    if case .canvas(_, _, let isLate) = platformName { isLate } else { nil }
  }

  /// The student's name and number, if Moodle named the folder.
  package var participant: (name: String, number: String)? {
    if case .moodle(let name, let number) = platformName { (name, number) } else { nil }
  }

  /// The platform's label for the submitter, which is the same for all their files.
  package var platformLabel: String? {
    switch platformName {
    case .moodle(let name, let number): "\(name)_\(number)"
    case .canvas(let name, let userID, _): "\(name)_\(userID)"
    case nil: nil
    }
  }

  /// The outermost folder or file name that differs from `id` at most in its digits.
  package func name(shapedLike id: String) -> String? {
    let key: String = id.folded
    guard key.contains(where: \.isNumber), !key.isDigits || key.count >= Self.minimumDigits else {
      return nil
    }
    let shape = { (name: String) -> [Character] in name.map { $0.isNumber ? "0" : $0 } }
    let stems: [String] = components.map { String($0.folded.prefix { $0 != "." }) }
    return stems.first { shape($0) == shape(key) }
  }
}
