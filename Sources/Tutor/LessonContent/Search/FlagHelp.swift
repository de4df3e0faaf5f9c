import Docker
import Flags
import Helm
import Kubectl
import Messages

/// Lets the tutor's `ask` command answer questions about a flag of kubectl, docker or helm.
extension CourseSearch {
  /// The `--help` text of the flags in a question such as "what is -A". If the question does not
  /// name the command, the commands come from matching examples that use the flag.
  package func flagEntries(for words: [String], _ query: SearchIndex.Query, _ language: Language)
    -> [SearchEntry]
  {
    let flags: [String] = words.filter { $0.hasPrefix("-") }.map { String($0.prefix { $0 != "=" }) }
    let wantsMeaning: Bool = query.kind == .define || query.kind == nil && query.terms.count <= 3
    guard let flag = flags.first, wantsMeaning else { return [] }
    let examples: [[String]] = index.matches(query).prefix(40)
      .flatMap { index.entries[$0.index].commands }
      .map { $0.split(whereSeparator: " =".contains).map(String.init) }.filter { $0.contains(flag) }
    // The command that the question names, if any. It is tried first and limits the tool.
    let named = Array(words.drop { !["kubectl", "docker", "helm"].contains($0) })
    var found: [SearchEntry] = []
    var names: Set<String> = []
    for command in [named] + examples
    where command.count > 1 && command[0] == named.first ?? command[0] {
      let path = Array(command.dropFirst().prefix { !$0.hasPrefix("-") })
      let specs: [FlagSpec] =
        switch command[0] {
        case "kubectl": Kubectl().flags(of: path)
        case "docker": Docker().flags(of: path)
        case "helm": Helm().flags(of: path)
        default: []
        }
      let asked: [FlagSpec] = specs.filter { spec in
        !spec.help[language].isEmpty
          && flags.contains { flag in
            // Short flags can be combined, as in `-it`.
            flag.hasPrefix("--") ? flag == "--" + spec.name : flag.contains { $0 == spec.short }
          }
      }
      guard !asked.isEmpty, let verb = path.first else { continue }
      found += asked.filter { names.insert($0.name).inserted }.map { spec in
        let short: String = spec.short.map { "-\($0), " } ?? ""
        return SearchEntry(
          source: .glossary, title: "\(short)--\(spec.name) (\(command[0]) \(verb))", phrasings: [],
          text: spec.help[language])
      }
      if command == named { break }
    }
    return Array(found.prefix(3))
  }
}
