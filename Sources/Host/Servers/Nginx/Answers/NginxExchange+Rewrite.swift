import Files
import Patterns

// The rewrite phase: runs `set`, `if`, `rewrite`, `return` and `break` in configuration order.
extension NginxExchange {
  /// Runs the rewrite directives of a server block or a location. Returns nil if the request
  /// continues to the next phase.
  mutating func rewrite(
    _ steps: [NginxDirective], inLocation: Bool, _ files: ProgramFiles
  ) -> Verdict? {
    var hasChanged = false
    let verdict = run(steps, inLocation, &hasChanged, files)
    if let verdict {
      switch verdict {
      case .stop: return hasChanged && inLocation ? .search : nil
      case .verdict(let verdict): return verdict
      }
    }
    return hasChanged && inLocation ? .search : nil
  }

  /// How a list of rewrite directives ended early.
  private enum End {
    case stop
    case verdict(Verdict)
  }

  private mutating func run(
    _ steps: [NginxDirective], _ inLocation: Bool, _ hasChanged: inout Bool,
    _ files: ProgramFiles
  ) -> End? {
    for step in steps {
      let arguments = step.arguments
      switch step.name {
      case "set":
        variables[String((arguments.first ?? "").dropFirst())] = text(
          arguments.count > 1 ? arguments[1] : "")
      case "break":
        hasChanged = false
        return .stop
      case "return":
        refuse(by: step)
        return .verdict(answer(arguments))
      case "if":
        guard holds(arguments, files) else { continue }
        if inLocation { settings = settings.within(step.block, keeping: ["proxy_pass"]) }
        let inner = step.block.filter { NginxLocation.stepNames.contains($0.name) }
        if let end = run(inner, inLocation, &hasChanged, files) { return end }
      case "rewrite":
        if let end = apply(step, &hasChanged) { return end }
      default: break
      }
    }
    return nil
  }

  /// Runs a `return` directive.
  private mutating func answer(_ arguments: [String]) -> Verdict {
    let first = arguments.first ?? ""
    guard let status = Int(first) else {
      redirection = text(first)
      return .status(302)
    }
    let body = arguments.count > 1 ? text(arguments[1]) : nil
    if [301, 302, 303, 307, 308].contains(status) {
      redirection = body ?? ""
      return .status(status)
    }
    if status == 444 { return .respond(HTTPResponse(444, reason: "")) }
    if body == nil, status >= 400 { return .status(status) }
    var answer = HTTPResponse(status, body: (body ?? "").bytes)
    answer.headers.add("Content-Type", contentType(of: path))
    return .respond(answer)
  }

  private mutating func apply(_ step: NginxDirective, _ hasChanged: inout Bool) -> End? {
    let arguments: [String] = step.arguments
    guard let pattern = arguments.first, let regex = try? Regex(pattern, .perl),
      let found = regex.captures(in: path)
    else { return nil }
    storeCaptures(found, regex.names)
    var replacement = arguments[1]
    let keepsQuery = !replacement.hasSuffix("?")
    if !keepsQuery { replacement.removeLast() }
    let flag = arguments.count > 2 ? arguments[2] : ""
    let isURL = ["http://", "https://", "$scheme"].contains { replacement.hasPrefix($0) }
    let result = text(replacement)
    if isURL || flag == "redirect" || flag == "permanent" {
      let separator = result.contains("?") ? "&" : "?"
      let extra = keepsQuery && !query.isEmpty ? separator + query : ""
      redirection = result + extra
      refuse(by: step)
      return .verdict(.status(flag == "permanent" ? 301 : 302))
    }
    // Split before expanding variables, because a `?` in a variable's value is part of the path.
    let parts = replacement.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
    let newPath = text(String(parts.first ?? ""))
    if parts.count > 1 {
      query = text(String(parts[1])) + (keepsQuery && !query.isEmpty ? "&" + query : "")
    } else if !keepsQuery {
      query = ""
    }
    path = newPath
    isInternal = true
    rewriter = step
    guard !path.isEmpty else {
      logError("error", "the rewritten URI has a zero length")
      return .verdict(.status(500))
    }
    hasChanged = true
    if flag == "break" {
      hasChanged = false
      return .stop
    }
    return flag == "last" ? .stop : nil
  }

  /// Evaluates the condition of an `if`.
  private mutating func holds(_ words: [String], _ files: ProgramFiles) -> Bool {
    var words = words
    if words.first == "(" { words.removeFirst() } else { words[0].removeFirst() }
    if words.last == ")" { words.removeLast() } else { words[words.count - 1].removeLast() }
    if words.count == 1 {
      let value = text(words[0])
      return !value.isEmpty && value != "0"
    }
    if words.count == 2 {
      let entry = files.entry(at: text(words[1]))
      let isNegated = words[0].hasPrefix("!")
      let holds =
        switch words[0].last {
        case "f": entry.map { !$0.isFolder } ?? false
        case "d": entry?.isFolder ?? false
        default: entry != nil
        }
      return holds != isNegated
    }
    guard words.count == 3 else { return false }
    let left = text(words[0])
    switch words[1] {
    case "=": return left == text(words[2])
    case "!=": return left != text(words[2])
    default:
      let sign = words[1]
      guard let regex = try? Regex(words[2], .perl, foldsCase: sign.hasSuffix("*")) else {
        return false
      }
      let found = regex.captures(in: left)
      if let found { storeCaptures(found, regex.names) }
      return (found != nil) != sign.hasPrefix("!")
    }
  }
}
