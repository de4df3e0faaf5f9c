import Console
import CourseFormat
import Tree

/// The subject of a `routes` check: the HTTP responses for all paths under a prefix. It sends one
/// request for each class of paths that the Ingress and HTTPRoute rules can distinguish.
struct RouteResponses: ComputedSubject {
  /// An address, or a Gateway that has one.
  private let target: String
  private let host: String?
  private let prefix: String
  private let exception: String?

  /// An arbitrary path segment that no rule is likely to name.
  private static let unlistedSegment: String = "unlisted-7q"

  init(_ entry: Entry) throws(LessonProblem) {
    func path(_ name: String) throws(LessonProblem) -> String? {
      guard let field = entry[name] else { return nil }
      guard try field.string().hasPrefix("/") else {
        throw field.problem("expected a URL path, such as /api")
      }
      return try field.string()
    }
    target = try entry.required("routes").string()
    host = try entry["host"]?.string()
    prefix = try path("under") ?? "/"
    exception = try path("except")
  }

  func tree(in judged: JudgedState) -> Value? {
    let address: String? =
      target.contains("/")
      ? judged.console.tree(of: target)?["status"]?.list("addresses").first?.text("value") : target
    let paths: [String] = paths(in: judged.console)
    guard let address, !paths.isEmpty else { return nil }
    var cache: OutputCache = [:]
    return .array(
      paths.map { path in
        let request: CheckSubject = .request("http://" + address + path, from: nil, host: host)
        var response: Value =
          request.trees(in: judged, path: nil, &cache) { $0.tree }.first ?? .emptyObject
        response["path"] = .string(path)
        response["request"] = .string("http://" + address + path)
        response["host"] = host.map(Value.string)
        return response
      })
  }

  /// Each path of a rule, a path below it, and a path that only starts with the same characters.
  private func paths(in console: Console) -> [String] {
    func rules(_ kind: String) -> [Value] {
      let records = console.records(ObjectSelection(kind: kind, namespace: "*", selector: ""))
      return (records ?? []).flatMap { $0.tree["spec"]?.list("rules") ?? [] }
    }
    var listed: [String] = [prefix, exception ?? prefix]
    listed += rules("ingresses").flatMap { $0["http"]?.list("paths") ?? [] }.map { $0.text("path") }
    listed += rules("httproutes").flatMap { $0.list("matches") }.compactMap {
      $0["path"]?.text("value")
    }
    let candidates: [String] = listed.flatMap { text -> [String] in
      // Of a regular expression, only the literal start is a path.
      let path = String(text.prefix { !"()[]{}*+?|^$\\".contains($0) })
      let stem: String = path.split(separator: "/").map { "/" + $0 }.joined()
      return [
        path, stem, stem + "/", stem + "/" + Self.unlistedSegment, stem + Self.unlistedSegment,
      ]
    }
    func isUnder(_ path: String, _ prefix: String) -> Bool {
      path.split(separator: "/").starts(with: prefix.split(separator: "/"))
    }
    return Set(candidates).sorted().filter { path in
      path.hasPrefix("/") && isUnder(path, prefix) && exception.map { isUnder(path, $0) } != true
    }
  }
}
