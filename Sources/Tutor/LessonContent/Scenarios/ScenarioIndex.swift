import CourseFormat
import Tree

/// The `index.json` of a Killercoda or Katacoda scenario.
package struct ScenarioIndex {
  /// The intro, a step or the finish.
  struct Page {
    let id: String
    let title: String
    /// The paths of its files, by Killercoda's field names.
    let files: [String: String]
  }

  package static let name: String = "index.json"
  private static let mostSteps: Int = 200

  let root: Value
  private(set) var pages: [Page] = []
  private let location: String

  var title: String? { Self.line(root["title"]) }
  var summary: String? { Self.line(root["description"]) }
  var image: String {
    Self.line(root["backend"]?["imageid"] ?? root["backend"]?["dockerimage"]) ?? "ubuntu"
  }

  /// Only Katacoda has an `environment` and image tags, but a port to Killercoda may have kept the former.
  var isKatacoda: Bool {
    image.contains(":")
      || root["environment"] != nil && !image.hasPrefix("kubernetes-kubeadm-")
  }

  /// True if a verify script passes by printing `done`. Katacoda's challenges use exit codes, as Killercoda does.
  var verifiesByOutput: Bool { isKatacoda && root["type"]?.string?.hasPrefix("challenge") != true }

  /// Katacoda's `time` is free text, such as `10-15 minutes`.
  var minutes: Int {
    let time: String = root["time"]?.brief ?? ""
    let number: Int? = Int(time.drop { !$0.isNumber }.prefix(while: \.isNumber).prefix(3))
    return min(max(number.map { time.contains("hour") ? 60 * $0 : $0 } ?? 3 * pages.count, 1), 240)
  }

  init(in files: LessonFiles) throws(LessonProblem) {
    location = files.location(of: Self.name)
    root = try files.json(Self.name)
    let details: Value = root["details"] ?? .emptyObject
    guard root.object != nil, details.object != nil else {
      throw problem("expected an object with title and details")
    }
    guard let steps = (details["steps"] ?? []).array, steps.count <= Self.mostSteps else {
      throw problem("details.steps: expected a list of at most \(Self.mostSteps) steps")
    }
    try add(details["intro"], at: "intro", id: "intro", title: title ?? "Introduction")
    for (number, step) in zip(1..., steps) {
      try add(step, at: "steps[\(number - 1)]", id: "step\(number)", title: "Step \(number)")
    }
    try add(details["finish"], at: "finish", id: "finish", title: "Finish")
    // A playground has only a machine.
    if pages.isEmpty { pages = [Page(id: "intro", title: title ?? "Playground", files: [:])] }
  }

  func problem(_ message: String) -> LessonProblem { LessonProblem(location, nil, message) }

  private mutating func add(_ page: Value?, at key: String, id: String, title: String)
    throws(LessonProblem)
  {
    guard let page, !page.isNull else { return }
    guard page.object != nil else { throw problem("details.\(key): expected an object") }
    var files: [String: String] = [:]
    for field in [
      "text", "answer", "hint", "verify", "courseData", "background", "code", "foreground",
    ] {
      guard let value = page[field], !value.isNull, value != "" else { continue }
      guard let path = value.string, !path.contains(where: \.isNewline), !path.contains("-->")
      else {
        throw problem("details.\(key).\(field): expected a file name")
      }
      // Translates Katacoda's field names to Killercoda's.
      files[["courseData": "background", "code": "foreground"][field] ?? field] = path
    }
    pages.append(Page(id: id, title: Self.line(page["title"]) ?? title, files: files))
  }

  /// A JSON string as one line without control characters; nil if it is missing or blank.
  static func line(_ value: Value?) -> String? {
    let text: String = value?.string?.withoutControlCharacters.squeezed ?? ""
    return text.isEmpty ? nil : text
  }
}

extension LessonFiles {
  func json(_ path: String) throws(LessonProblem) -> Value {
    let source: String = try text(path)
    do { return try Value(json: source) } catch {
      let line: Int =
        source.utf8.prefix(max(0, error.offset - 1)).count { $0 == UInt8(ascii: "\n") } + 1
      throw LessonProblem(location(of: path), line, "invalid JSON: " + error.message)
    }
  }
}
