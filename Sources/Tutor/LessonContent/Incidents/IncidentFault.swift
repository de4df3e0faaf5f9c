import CourseFormat
import Judging
import Messages
import Tree

/// A row of `incidents.yaml`: one way to break an application, with the values of one target.
package struct IncidentFault: Sendable {
  package let id: String
  let condition: [Check]
  let change: [String]
  package let repair: [String]
  package let cause: Text
  package let hints: [Text]
  /// The step to study, as `LESSON@STEP`.
  package let step: String
  /// True if the change also deletes the workload's pods, which would otherwise keep serving.
  package fileprivate(set) var replacesPods: Bool = false

  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("id", "target", "when", "change", "repair", "cause", "hints", "step")
    id = try entry.required("id").identifier()
    condition = try Check.list(entry["when"])
    change = try entry.required("change").lines().filter { !$0.isEmpty }
    repair = try entry.required("repair").lines().filter { !$0.isEmpty }
    cause = try entry.required("cause").bothLanguages()
    hints = try entry.required("hints").list().mapping { hint throws(LessonProblem) in
      try hint.bothLanguages()
    }
    step = try entry.required("step").string()
  }
}

/// The rows of `incidents.yaml`, whose `{{variables}}` a `FaultTarget` fills in.
package struct FaultTable: Sendable {
  package struct Row: Sendable {
    package let id: String
    let target: FaultTarget.Kind
    fileprivate let entry: Entry

    /// Nil if the target lacks something that the row mentions.
    func fault(for target: FaultTarget) -> IncidentFault? {
      var names: [String] = []
      let value: Value = entry.value.fillingVariables { name in
        names.append(name)
        return target.value(of: name) ?? ""
      }
      guard names.allSatisfy({ target.value(of: $0) != nil }) else { return nil }
      var fault = try? IncidentFault(Entry(value: value, path: entry.path, file: entry.file))
      fault?.replacesPods = names.contains("replacePods")
      return fault
    }
  }

  package static let path: String = "incidents.yaml"

  package let rows: [Row]

  package init(_ files: LessonFiles) throws(LessonProblem) {
    try self.init(DataFile(Self.path, in: files))
  }

  package init(text: String) throws(LessonProblem) {
    try self.init(DataFile(Self.path, text: text))
  }

  private init(_ file: DataFile) throws(LessonProblem) {
    let root: Entry = try file.root.only("format", "faults")
    try root.checkFormat()
    rows = try root.required("faults").list().mapping { entry throws(LessonProblem) in
      let kind: FaultTarget.Kind = try entry.required("target").choice(FaultTarget.Kind.self)
      var unknown: [String] = []
      let sample: Value = entry.value.fillingVariables { name in
        if !kind.hasVariable(name) { unknown.append(name) }
        return "sample"
      }
      if let name = unknown.first {
        throw entry.problem("a fault with target: \(kind.rawValue) has no variable {{\(name)}}")
      }
      let fault = try IncidentFault(Entry(value: sample, path: entry.path, file: entry.file))
      return Row(id: fault.id, target: kind, entry: entry)
    }
  }
}

extension Value {
  fileprivate func fillingVariables(_ value: (String) -> String) -> Value {
    switch self {
    case .string(let text):
      let pieces: [Substring] = text.split(separator: "{{", omittingEmptySubsequences: false)
      let filled: [String] = pieces.dropFirst().map { piece in
        guard let end = piece.firstRange(of: "}}") else { return "{{" + piece }
        return value(String(piece[..<end.lowerBound])) + piece[end.upperBound...]
      }
      return .string(pieces[0] + filled.joined())
    case .array(let items): return .array(items.map { $0.fillingVariables(value) })
    case .object(let fields):
      return .object(Fields(fields.map { ($0.key, $0.value.fillingVariables(value)) }))
    default: return self
    }
  }
}
