/// Finds students by identifier or by the path of a submission, in constant time.
struct StudentDirectory: Sendable {
  private static let maximumNameRotations: Int = 8
  private static let maximumWordsInMention: Int = 4

  private var byID = StudentIndex()
  /// Indexed by every ID and email local part, ignoring leading zeros.
  private var byAnySpelling = StudentIndex()
  private var byCanvasID = StudentIndex()
  private var byParticipant = StudentIndex()
  private var byName = StudentIndex()
  private var byNameAndID = StudentIndex()
  private(set) var hasCanvasIDs: Bool = false
  private var hasParticipants: Bool = false

  mutating func add(
    _ student: Roster.Student, identifiers: [String], names: [String], canvasID: String?,
    participant: String?
  ) {
    let ids = identifiers.map(\.folded)
    let nameKeys = names.flatMap(Self.nameKeys)
    byID.add(student, keys: ids)
    byAnySpelling.add(
      student, keys: ([student.id] + ids + ids.compactMap(Self.mailbox)).map(Self.key))
    byName.add(student, keys: nameKeys)
    byNameAndID.add(student, keys: nameKeys.map { "\($0)_\(student.id)" })
    if let participant {
      byParticipant.add(student, keys: [participant])
      hasParticipants = true
    }
    if let canvasID {
      byCanvasID.add(student, keys: [canvasID])
      hasCanvasIDs = true
    }
  }

  /// The part of an email address before its domain.
  static func mailbox(_ id: String) -> String? {
    id.firstIndex(of: "@").map { String(id[..<$0]) }
  }

  func students(id: String) -> [Roster.Student] { byAnySpelling[Self.key(id)] ?? [] }

  /// The outermost path component that names a student decides, because students control the inner
  /// ones.
  func submitter(of path: SubmissionPath, requiresNumber: Bool) -> Roster.Submitter {
    func named(_ match: [Roster.Student]?, namesakes: [Roster.Student]? = nil) -> Roster.Submitter {
      match?.only.map(Roster.Submitter.student) ?? .candidates(match ?? namesakes ?? [])
    }
    let components: [String] = path.components
    for (index, component) in components.enumerated() {
      switch LMSFileName(components[index...], allowsCanvas: path.allowsCanvas) {
      case .moodle(let name, let participant):
        let namesakes: [Roster.Student]? = byName[name.alphanumericKey]
        if hasParticipants, requiresNumber {
          return named(byParticipant[participant], namesakes: namesakes)
        }
        return named(byParticipant[participant] ?? namesakes)
      case .canvas(let name, let userID, _):
        let key = name.alphanumericKey
        if hasCanvasIDs { return named(byCanvasID[userID], namesakes: byName[key]) }
        return named(byNameAndID["\(key)_\(userID)"] ?? byName[key])
      case nil:
        if let match = match(fileName: component) { return named(match) }
        let isFile = index == components.count - 1 || component.folded.hasSuffix(".zip")
        if isFile, let dot = component.lastIndex(of: "."),
          let match = match(fileName: String(component[..<dot]))
        {
          return named(match)
        }
      }
    }
    return .unnamed
  }

  func student(participant: String) -> Roster.Student? { byParticipant[participant]?.only }

  func students(mentionedIn path: String) -> [Roster.Student] {
    let words: [Range<String.Index>] = Self.words(in: path)
    return words.indices.flatMap { first in
      words[first...].prefix(Self.maximumWordsInMention).flatMap { last in
        match(fileName: String(path[words[first].lowerBound..<last.upperBound])) ?? []
      }
    }
  }

  /// The runs of letters and the runs of digits.
  private static func words(in text: String) -> [Range<String.Index>] {
    var words: [Range<String.Index>] = []
    var rest: Substring = text[...]
    while let start = rest.firstIndex(where: { $0.isLetter || $0.isNumber }) {
      let isNumber: Bool = text[start].isASCII && text[start].isNumber
      let word: Substring = rest[start...].prefix {
        ($0.isLetter || $0.isNumber) && ($0.isASCII && $0.isNumber) == isNumber
      }
      words.append(start..<word.endIndex)
      rest = rest[word.endIndex...]
    }
    return words
  }

  private static func key(_ id: String) -> String {
    SpreadsheetID.unpadded(id.folded).map { "0" + $0 } ?? id.folded
  }

  private func match(fileName: String) -> [Roster.Student]? {
    let key = fileName.folded
    if let number = SpreadsheetID.unpadded(key) {
      if key.count < SubmissionPath.minimumDigits { return nil }
      // A padded counter such as 00001 must not match the ID 1.
      if number.count < SubmissionPath.minimumDigits, byID[key] == nil { return nil }
    }
    // An email local part such as `work` or `data` is too common a word to identify the submitter.
    let isID: Bool = key.isDigits || byID[key] != nil
    let matches: [Roster.Student] =
      (isID ? students(id: key) : []) + (byName[key.alphanumericKey] ?? [])
    return matches.isEmpty ? nil : matches
  }

  /// Every rotation of a name's words, since the family name may come first or last.
  private static func nameKeys(_ name: String) -> [String] {
    var words = name.split { $0 == " " || $0 == "," }.map(\.alphanumericKey)
    if name.unicodeScalars.allSatisfy(\.properties.isIdeographic) { words = name.map(String.init) }
    return words.indices.prefix(maximumNameRotations).map { (words[$0...] + words[..<$0]).joined() }
  }
}
