import Getopt
import Messages
import Tree

extension HostSystem {
  /// Rewrites the arguments of a tool that has a flag table. Only simulated options remain, each
  /// under its first name and with its value as a separate argument.
  mutating func normalizeOptions(of tool: String) throws(Interruption) {
    let table: FlagTable = FlagTables.network[tool]
    guard !table.flags.isEmpty else { return }
    let status: Int32 =
      ["curl": 2, "conntrack": 2, "ping": 2, "ss": 255, "traceroute": 2][tool] ?? 1
    var words = arguments.dropFirst()
    var result = Array(arguments.prefix(1))
    while let word = words.popFirst() {
      guard word.hasPrefix("-"), word.count > 1 else {
        result.append(word)
        continue
      }
      if word == "--" {
        result += [word] + words
        break
      }
      let isLong = word.hasPrefix("--")
      var rest = word.dropFirst()
      while !rest.isEmpty {
        let name = isLong ? String(word.prefix { $0 != "=" }) : "-\(rest.removeFirst())"
        if isLong { rest = word.dropFirst(name.count) }
        guard let option = table[name] else {
          throw fail(Self.error(forUnknown: name, of: tool), status: status)
        }
        var value: String?
        if option.value != nil {
          // A long option's attached value follows an equals sign.
          let attached = rest.dropFirst(isLong ? 1 : 0)
          value = rest.isEmpty ? words.popFirst() : String(attached)
        }
        if isLong || option.value != nil { rest = "" }
        // Only an option that is not simulated has a description.
        switch (option.description, option.isIgnored) {
        case (nil, false): result += [option.names[0]] + (value.map { [$0] } ?? [])
        case (nil, true): continue
        case (_?, true): report(NetworkToolLimitations.skipped("\(tool) \(name)"))
        case (_?, false): throw unsupported("\(tool) \(name)", status: status)
        }
      }
    }
    arguments = result
  }

  private static func error(forUnknown option: String, of tool: String) -> String {
    switch tool {
    case "curl":
      "curl: option \(option): is unknown\ncurl: try 'curl --help' or 'curl --manual' for more information"
    case "traceroute": "Bad option `\(option)' (argc 1)"
    case _ where option.hasPrefix("--"): "\(tool): unrecognized option '\(option)'"
    default: "\(tool): invalid option -- '\(option.dropFirst())'"
    }
  }

  /// Reports a real feature that the tool lacks, and returns the exit to throw.
  mutating func unsupported(_ subject: String, inFull: String? = nil, status: Int32 = 1)
    -> Interruption
  {
    unsupported(NetworkToolLimitations.missing(subject, inFull: inFull), status: status)
  }

  /// A note is shown only once, so the error also names its subject.
  mutating func unsupported(_ limitation: Limitation, status: Int32 = 1) -> Interruption {
    report(limitation)
    return fail("\(limitation.subject[.english]): not supported", status: status)
  }

  /// Exits with a note if a word is, or abbreviates, one of the real keywords that the tool lacks.
  mutating func exitIfUnsupported(
    _ word: String?, of command: String, isAbbreviated: Bool = false
  ) throws(Interruption) {
    guard let word, !word.isEmpty else { return }
    let table: FlagTable = FlagTables.networkKeywords[command]
    guard let name = table.completions(of: word).first, isAbbreviated || name == word else {
      return
    }
    throw unsupported("\(command) \(word)", inFull: "\(command) \(name)")
  }
}
