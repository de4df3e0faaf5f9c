import Files
import Patterns
import Tree

// Scripts of the njs module. The one that there is comes with NGINX Gateway Fabric: it chooses among the rules of a path
// by method, headers and parameters, which a `location` cannot (`internal/controller/nginx/modules/src/httpmatches.js`).
extension NginxExchange {
  mutating func run(_ script: String, _ files: ProgramFiles) -> Verdict {
    guard script == "httpmatches.redirect" else {
      note("error", "js: the model has no script \"\(script)\"")
      return .status(500)
    }
    // js_preload_object matches from /etc/nginx/conf.d/matches.json;
    let lists = settings["js_preload_object"].first { $0.arguments.first == "matches" }
    guard let path = lists?.arguments.last, let text = files.entry(at: path)?.text,
      let choices = (try? Value(json: text))?[value("match_key")]?.array
    else {
      note(
        "error",
        "js: cannot redirect the request; the key \(value("match_key")) is not defined on the matches object"
      )
      return .status(500)
    }
    guard let choice = choices.first(where: fits), let goal = choice["redirectPath"]?.string else {
      return .status(404)
    }
    return .redirect(path: goal, query: query)
  }

  /// True where the request meets every condition of an entry.
  private func fits(_ choice: Value) -> Bool {
    if choice["any"]?.bool == true { return true }
    if let wanted = choice["method"]?.string, wanted != method { return false }
    for case .string(let text) in choice["headers"]?.array ?? [] {
      let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 3, let given = request.headers[parts[0]],
        given.split(separator: ",").contains(where: { Self.fits(String($0), parts[1], parts[2]) })
      else { return false }
    }
    for case .string(let text) in choice["params"]?.array ?? [] {
      let parts = text.split(separator: "=", maxSplits: 2, omittingEmptySubsequences: false)
        .map(String.init)
      guard parts.count == 3,
        query.split(separator: "&").contains(where: { $0.hasPrefix(parts[0] + "=") }),
        Self.fits(value("arg_" + parts[0]), parts[1], parts[2])
      else { return false }
    }
    return true
  }

  private static func fits(_ text: String, _ type: String, _ wanted: String) -> Bool {
    if type == "Exact" { return text == wanted }
    return (try? Regex(wanted, .perl))?.captures(in: text) != nil
  }
}
