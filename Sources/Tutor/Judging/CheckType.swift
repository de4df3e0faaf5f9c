import CourseFormat
import Messages

/// One type of check: how it is written, when it holds, and how it is explained.
///
/// To add one, write a file in `Types` and list it in `Check.stateTypes`.
protocol CheckType: Sendable {
  /// The fields that select this type.
  static var keys: [String] { get }
  /// For one of `Check.basicTypes`, the fields that it takes besides its key and its `Comparison`.
  static var options: [String] { get }
  /// The field that makes an entry a check of this type; nil if it is of another.
  static func key(in entry: Entry) -> String?
  init(_ entry: Entry, key: String) throws(LessonProblem)

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool
  /// What the check expects and finds, whether it holds or not.
  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference]
  /// The goal's description if the author wrote none. It must show no path, pattern or command.
  func defaultGoal(in judged: JudgedState) -> Text
  /// A description of the check for lesson authors; nil to show its YAML instead.
  var text: String? { get }

  /// The root cause of the check's failure, as `why` would explain it.
  ///
  /// - Parameter line: the command that the check ran, if any.
  func cause(in judged: JudgedState, line: String?) -> CheckCause?
  /// The object that the learner should look at when the check fails.
  var objectName: String? { get }
  /// The author's commands whose output the check reads.
  var commands: [CheckedCommand] { get }
  /// The check's commands that send network requests, which a picture can draw.
  func requestLines(in judged: JudgedState) -> [String]
  /// Whether the check resolves a name inside the cluster; nil if only running it can tell.
  var needsClusterDNS: Bool? { get }
}

extension CheckType {
  static var options: [String] { [] }
  static func key(in entry: Entry) -> String? { keys.first { entry[$0] != nil } }
  var text: String? { nil }
  func cause(in judged: JudgedState, line: String?) -> CheckCause? { nil }
  var objectName: String? { nil }
  var commands: [CheckedCommand] { [] }
  func requestLines(in judged: JudgedState) -> [String] { clientLines }
  var needsClusterDNS: Bool? { nil }

  /// The entries of `commands` that run a network client.
  var clientLines: [String] { commands.map(\.text).filter(\.runsNetworkClient) }
}

extension String {
  /// True for a command line that names a program which sends requests.
  package var runsNetworkClient: Bool {
    let clients: Set<Substring> = ["curl", "wget", "ping", "nc", "nslookup", "dig", "getent"]
    return !clients.isDisjoint(with: split { !$0.isLetter })
  }
}
