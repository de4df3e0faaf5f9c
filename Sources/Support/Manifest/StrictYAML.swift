import Tree

/// An error in one of kubestep's own files, such as a lesson, with a suggested fix.
package struct StrictYAMLError: Error, Hashable, Sendable, CustomStringConvertible {
  /// Counted from 1; nil if the problem concerns the whole file.
  package var line: Int?
  package var problem: String

  package init(line: Int? = nil, problem: String) {
    self.line = line
    self.problem = problem
  }

  package var description: String { (line.map { "line \($0): " } ?? "") + problem }
}

/// Parses kubestep's own YAML files. It rejects anything that YAML parsers interpret differently,
/// such as an unquoted `yes` or `010`.
package enum StrictYAML {
  /// Parses text that has exactly one document.
  package static func document(_ text: String, allowsDates: Bool = false) throws(StrictYAMLError)
    -> ManifestDocument
  {
    try single(documents(text, allowsDates: allowsDates))
  }

  /// Parses text that has any number of documents, separated by `---` lines.
  package static func documents(_ text: String, allowsDates: Bool = false) throws(StrictYAMLError)
    -> [ManifestDocument]
  {
    let (documents, ambiguities) = try parse(text, allowsDates: allowsDates)
    if let first = ambiguities.first { throw first }
    return documents
  }

  /// Reads the documents of a text, and lists every ambiguous key and value instead of throwing the first.
  package static func parse(_ text: String, allowsDates: Bool = false) throws(StrictYAMLError)
    -> (documents: [ManifestDocument], ambiguities: [StrictYAMLError])
  {
    let text = text.decodingByteOrderMark
    if let problem = encodingProblem(in: text) { throw problem }
    var splitter = DocumentSplitter(Array(text.utf8))
    var documents: [ManifestDocument] = []
    var ambiguities: [StrictYAMLError] = []
    do throws(ManifestError) {
      while let part = try splitter.next() {
        let document = try ManifestDocument(part)
        ambiguities += document.ambiguities(allowsDates: allowsDates)
        if document.value != .null { documents.append(document) }
      }
    } catch {
      throw typingProblem(in: text, near: error.line)
        ?? StrictYAMLError(line: error.line, problem: error.message.withoutYAMLPrefix)
    }
    if let first = ambiguities.first, let cause = typingProblem(in: text, near: first.line) {
      ambiguities[0] = cause
    }
    return (documents, ambiguities)
  }

  /// The document of a file that must have exactly one.
  package static func single(_ documents: [ManifestDocument]) throws(StrictYAMLError)
    -> ManifestDocument
  {
    guard let first = documents.first else {
      throw StrictYAMLError(problem: "the file is empty")
    }
    guard documents.count == 1 else {
      throw StrictYAMLError(
        line: documents[1].firstLine, problem: "expected one YAML document, found a second")
    }
    return first
  }
}

extension ManifestDocument {
  /// At most one problem for each node, in the order of the text.
  fileprivate func ambiguities(allowsDates: Bool) -> [StrictYAMLError] {
    var problems: [YAMLTree.Index: String] = [:]
    for (index, node) in tree.nodes.enumerated() {
      switch node.content {
      case .scalar(let text, true) where node.tag == nil:
        if let problem = Ambiguity.problem(of: text, allowsDates: allowsDates) {
          problems[index] = problems[index] ?? problem
        }
      case .mapping(let pairs):
        var seen: [String: Int] = [:]
        for (key, _) in pairs {
          if let problem = problem(ofKey: key, &seen) { problems[key] = problem }
        }
      default: break
      }
    }
    guard !problems.isEmpty else { return [] }
    return tree.nodes.indices.compactMap { index in
      problems[index].map {
        StrictYAMLError(line: tree[index].position.line + firstLine - 1, problem: $0)
      }
    }
  }

  /// - Parameter seen: the line of each earlier key of the mapping.
  private func problem(ofKey key: YAMLTree.Index, _ seen: inout [String: Int]) -> String? {
    let node = tree[tree.resolved(key)]
    guard case .scalar(let name, let isPlain) = node.content else {
      return "a key must be a string"
    }
    if isPlain, StrictYAML.hasFullWidthColon(name) { return StrictYAML.fullWidthColon }
    if isPlain, node.tag == nil {
      switch YAMLScalar(name) {
      case .string, .merge: break
      default: return "the key \(name) is not a string: write \"\(name)\""
      }
    }
    if let first = seen[name] {
      return "duplicate key \(name), first defined on line \(first + firstLine - 1)"
    }
    seen[name] = tree[key].position.line
    return nil
  }
}

/// Detects plain scalars whose meaning depends on the YAML parser.
private enum Ambiguity {
  static func problem(of text: String, allowsDates: Bool) -> String? {
    let quotes = "\"\(text)\""
    switch YAMLScalar(text) {
    case .bool(let flag) where text != "true" && text != "false":
      return "\(text) means \(flag) to kubectl: write \(flag), or \(quotes) for a string"
    case .null where !["", "null", "~"].contains(text):
      return "\(text) means null to kubectl: write null, or \(quotes) for a string"
    case .int(let number) where text != String(number):
      return "\(text) means \(number) to kubectl: write \(number), or \(quotes) for a string"
    case .decimal(let number) where text != number:
      return "\(text) means \(number) to kubectl: write \(number), or \(quotes) for a string"
    case .special: return "\(text) is not a valid JSON number: write \(quotes) for a string"
    case .timestamp where !allowsDates:
      return "\(text) is a date in some YAML parsers: write \(quotes)"
    case .string where isSexagesimal(text):
      return "\(text) is a base-60 number in YAML 1.1: write \(quotes)"
    default: return nil
    }
  }
}

extension String {
  /// The message without kubectl's prefix and without the document-relative line number.
  fileprivate var withoutYAMLPrefix: String {
    var text = self[...]
    let prefix = "error converting YAML to JSON: yaml: "
    if text.hasPrefix(prefix) { text = text.dropFirst(prefix.count) }
    if text.hasPrefix("line "), let colon = text.firstIndex(of: ":") {
      text = text[text.index(after: colon)...].drop { $0 == " " }
    }
    return String(text)
  }
}
