import Files
import Patterns
import Tree

// The only simulated njs script is from NGINX Gateway Fabric
// (`internal/controller/nginx/modules/src/httpmatches.js`). It selects one of a path's rules by
// method, headers and query parameters, which a `location` cannot do.
extension NginxExchange {
  mutating func run(_ script: String, _ files: ProgramFiles) -> Verdict {
    guard script == "httpmatches.redirect" else {
      logError("error", "js: the model has no script \"\(script)\"")
      return .status(500)
    }
    // The rules come from `js_preload_object matches from /etc/nginx/conf.d/matches.json;`.
    let lists = settings["js_preload_object"].first { $0.arguments.first == "matches" }
    guard let path = lists?.arguments.last, let text = files.entry(at: path)?.text,
      let rules = (try? Value(json: text))?[value("match_key")]?.array
    else {
      logError(
        "error",
        "js: cannot redirect the request; the key \(value("match_key")) is not defined on the matches object"
      )
      return .status(500)
    }
    guard let rule = rules.first(where: matches), let redirectPath = rule["redirectPath"]?.string
    else {
      return .status(404)
    }
    return .redirect(path: redirectPath, query: query)
  }

  /// True if the request meets every condition of a rule.
  private func matches(_ rule: Value) -> Bool {
    if rule["any"]?.bool == true { return true }
    if let required = rule["method"]?.string, required != method { return false }
    for case .string(let text) in rule["headers"]?.array ?? [] {
      let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 3, let header = request.headers[parts[0]],
        header.split(separator: ",").contains(where: {
          Self.matches(String($0), parts[1], parts[2])
        })
      else { return false }
    }
    for case .string(let text) in rule["params"]?.array ?? [] {
      let parts = text.split(separator: "=", maxSplits: 2, omittingEmptySubsequences: false)
        .map(String.init)
      guard parts.count == 3,
        query.split(separator: "&").contains(where: { $0.hasPrefix(parts[0] + "=") }),
        Self.matches(value("arg_" + parts[0]), parts[1], parts[2])
      else { return false }
    }
    return true
  }

  private static func matches(_ text: String, _ type: String, _ pattern: String) -> Bool {
    if type == "Exact" { return text == pattern }
    return (try? Regex(pattern, .perl))?.captures(in: text) != nil
  }
}
