import CourseFormat
import Messages
import Tree

/// A condition on the state of a world, decoded from a course file. A `CheckType` implements it.
package struct Check: Sendable {
  /// The types that validate their own fields. The first that recognizes an entry decodes it.
  private static let stateTypes: [any CheckType.Type] = [
    UnchangedCheck.self, MatchesCheck.self, PermissionsUnchangedCheck.self, PermissionsCheck.self,
    RolledOutCheck.self, GoneCheck.self, HappenedCheck.self, ServesCheck.self,
  ]
  /// The types from lesson format 1. Each of them accepts and ignores the options of the others.
  private static let basicTypes: [any CheckType.Type] = [
    ObjectCheck.self, CountCheck.self, OutputCheck.self, LinesCheck.self, TypedCheck.self,
    RanCheck.self, FetchedCheck.self, FailedCheck.self, NotCheck.self, AnyCheck.self,
  ]

  /// A check that never holds.
  package static let never = Check(AnyCheck([]), source: .null)

  let body: any CheckType
  /// The YAML that the check was decoded from.
  private let source: Value

  init(_ body: any CheckType, source: Value) {
    self.body = body
    self.source = source
  }

  package init(_ entry: Entry) throws(LessonProblem) {
    source = entry.value
    (entry["output"] ?? entry["lines"])?.validateCommand()
    for type in Self.stateTypes {
      guard let key = type.key(in: entry) else { continue }
      body = try type.init(entry, key: key)
      return
    }
    try entry.only(Self.basicTypes.flatMap { $0.keys + $0.options } + Comparison.keys)
    let types: [any CheckType.Type] = Self.basicTypes.filter { $0.key(in: entry) != nil }
    guard types.count == 1, let key = types[0].key(in: entry) else {
      throw entry.problem("a check needs exactly one of " + Self.allKeys.joined(separator: ", "))
    }
    body = try types[0].init(entry, key: key)
  }

  package static func list(_ entry: Entry?) throws(LessonProblem) -> [Check] {
    guard let entry else { return [] }
    return try entry.list().mapping(Check.init)
  }

  private static var allKeys: [String] {
    var seen: Set<String> = []
    return (basicTypes + stateTypes).flatMap { $0.keys }.filter { seen.insert($0).inserted }
  }

  /// A description of the check for lesson authors.
  package var text: String { body.text ?? source.flow }
  package var objectName: String? { body.objectName }
  package var commands: [CheckedCommand] { body.commands }
  package var needsClusterDNS: Bool? { body.needsClusterDNS }

  package func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    body.differences(in: judged, &cache)
  }

  package func defaultGoal(in judged: JudgedState) -> Text { body.defaultGoal(in: judged) }
}

extension [Check] {
  package func allHold(in judged: JudgedState) -> Bool {
    var cache: OutputCache = [:]
    return allHold(in: judged, &cache)
  }

  package func allHold(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    allSatisfy { $0.body.holds(in: judged, &cache) }
  }
}
