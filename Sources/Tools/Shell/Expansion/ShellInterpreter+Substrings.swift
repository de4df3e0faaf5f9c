import Cluster
import Patterns

// Substring expansion: `${x#a}`, `${x:1:2}` and `${x/a/b}` (bash manual, 3.5.3).
extension ShellInterpreter {
  /// Applies the parameter's slice, trim, replace or case operator to a value.
  mutating func edited(_ value: String, _ parameter: Parameter, _ system: inout System) throws(Halt)
    -> String
  {
    if parameter.operator.isEmpty { return value }
    var scalars = Array(value.unicodeScalars)
    switch parameter.operator {
    case ":": scalars = try slice(scalars, parameter, &system)
    case "#", "##", "%", "%%": scalars = try trimmed(scalars, parameter, &system)
    case "/", "//", "/#", "/%": scalars = try replaced(scalars, parameter, &system)
    case "^^": return value.uppercased()
    case ",,": return value.lowercased()
    case "^": return value.prefix(1).uppercased() + value.dropFirst()
    case ",": return value.prefix(1).lowercased() + value.dropFirst()
    default: break
    }
    return String(scalars: scalars)
  }

  /// Applies `${x:OFFSET:LENGTH}`. A negative offset or length counts from the end.
  mutating func slice<Element>(_ all: [Element], _ parameter: Parameter, _ system: inout System)
    throws(Halt) -> [Element]
  {
    let offset = try evaluateArithmetic(parameter.word, &system)
    guard offset >= -all.count else { return [] }
    let rest = all.dropFirst(offset < 0 ? all.count + offset : offset)
    guard let second = parameter.second else { return Array(rest) }
    let length = try evaluateArithmetic(second, &system)
    return Array(rest.prefix(length < 0 ? max(0, rest.count + length) : length))
  }

  private mutating func trimmed(
    _ scalars: [Unicode.Scalar], _ parameter: Parameter, _ system: inout System
  ) throws(Halt) -> [Unicode.Scalar] {
    let glob = Glob(try expandToPattern(parameter.word, &system))
    let isStart = parameter.operator.first == "#"
    let isLongest = parameter.operator.count == 2
    for count in isLongest ? Array((0...scalars.count).reversed()) : Array(0...scalars.count) {
      let matches = glob.matches(
        isStart ? scalars.prefix(count) : scalars.suffix(count), &system.effort)
      try system.spend()
      if matches { return Array(isStart ? scalars.dropFirst(count) : scalars.dropLast(count)) }
    }
    return scalars
  }

  private mutating func replaced(
    _ scalars: [Unicode.Scalar], _ parameter: Parameter, _ system: inout System
  ) throws(Halt) -> [Unicode.Scalar] {
    let field = try expandToPattern(parameter.word, &system)
    let symbol = parameter.operator
    if field.scalars.isEmpty, symbol.last == "/" { return scalars }
    let glob = Glob(field)
    let new = Array(try expandToString(parameter.second ?? Word(), &system).unicodeScalars)
    if isBash(system),
      parameter.second?.parts.contains(where: {
        if case .text(let text, false) = $0 { text.contains("&") } else { false }
      }) == true
    {
      system.note("bash ${NAME/PATTERN/&}")
    }
    // Without a star, a match is no longer than its pattern.
    let longest = field.scalars.contains("*") ? scalars.count : field.scalars.count
    var result: [Unicode.Scalar] = []
    var start: Int = 0
    while true {
      var found: Int?
      for end in (start...min(scalars.count, start + longest)).reversed() {
        if found != nil || symbol == "/%" && end < scalars.count { break }
        if glob.matches(scalars[start..<end], &system.effort) { found = end }
        try system.spend()
      }
      if let end = found {
        try system.spend(new.count)
        result += new
        if symbol != "//" || end == scalars.count || end == start {
          return result + scalars[end...]
        }
        start = end
      } else {
        if symbol == "/#" || start == scalars.count { return result + scalars[start...] }
        result.append(scalars[start])
        start += 1
      }
    }
  }
}
