import Tree

/// A mistake in a Dockerfile, with its line.
struct DockerfileError: Error, Hashable {
  let line: Int
  let message: String
}

/// A Dockerfile as instructions, each with its place.
struct Dockerfile: Hashable {
  struct Instruction: Hashable {
    /// In capitals: `RUN`.
    let name: String
    /// Flags that stand before the arguments: `--from=build`.
    var flags: [String] = []
    /// All behind the flags, lines joined.
    let text: String
    /// Counted from 1.
    let line: Int
    let lastLine: Int

    /// The words of a JSON array (the exec form); nil where there is none.
    var words: [String]? {
      guard text.hasPrefix("["), let tree = try? Value(json: text), let items = tree.array else {
        return nil
      }
      let words = items.compactMap(\.string)
      return words.count == items.count ? words : nil
    }

    func flag(_ name: String) -> String? {
      flags.first { $0.hasPrefix("--\(name)=") }.map { String($0.dropFirst(name.count + 3)) }
    }

    /// Paths of the build context that the step reads, as they are written.
    var sources: [String] {
      switch name {
      case "COPY", "ADD":
        if flag("from") != nil { return [] }
        return (words ?? BuildVariables.words(String(text.prefix { $0 != "\n" }))).dropLast()
      case "RUN": return borrowed.map(\.source)
      default: return []
      }
    }

    /// Paths of the build context that a RUN borrows (`--mount=type=bind`), and where its container has them.
    var borrowed: [(source: String, target: String)] {
      flags.filter { $0.hasPrefix("--mount=") }.compactMap { flag in
        let parts = flag.dropFirst(8).split(separator: ",").map { OrderFlags.pair(String($0)) }
        func value(_ names: [String]) -> String? { parts.first { names.contains($0.0) }?.1 }
        guard value(["type"]) ?? "bind" == "bind", value(["from"]) == nil else { return nil }
        return (
          value(["source", "src"]) ?? ".", value(["target", "dst", "destination"]) ?? "."
        )
      }
    }

    /// As it is shown while it is carried out.
    var title: String { ([name] + flags + [text]).joined(separator: " ") }
  }

  let instructions: [Instruction]
  /// The file's lines, for messages that show the place.
  let lines: [String]

  private static let names = [
    "ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM", "HEALTHCHECK", "LABEL",
    "MAINTAINER", "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR",
  ]

  init(parsing text: String) throws(DockerfileError) {
    lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    var instructions: [Instruction] = []
    var place = 0
    while place < lines.count {
      let first = place
      var joined = ""
      while place < lines.count {
        let line = lines[place].trimmed
        place += 1
        if line.hasPrefix("#") || line.isEmpty {
          // Comments and empty lines stand between the lines of an instruction, too.
          if joined.isEmpty { break }
          continue
        }
        if line.hasSuffix("\\") {
          joined += line.dropLast()
        } else {
          joined += line
          break
        }
      }
      let whole = joined.trimmed
      if whole.isEmpty { continue }
      let word = whole.prefix { $0 != " " && $0 != "\t" }
      let name = word.uppercased()
      guard Self.names.contains(name) else {
        let near = Self.names.min {
          EditDistance.between(name, $0) < EditDistance.between(name, $1)
        }
        .flatMap { EditDistance.between(name, $0) <= 2 ? $0 : nil }
        let advice = near.map { " (did you mean \($0)?)" } ?? ""
        throw DockerfileError(line: first + 1, message: "unknown instruction: \(word)\(advice)")
      }
      var rest = String(whole.dropFirst(word.count)).trimmed
      var flags: [String] = []
      while rest.hasPrefix("--") {
        let flag = rest.prefix { $0 != " " }
        flags.append(String(flag))
        rest = String(rest.dropFirst(flag.count)).trimmed
      }
      if name == "RUN" || name == "COPY", let mark = Self.document(in: rest) {
        var body: [String] = []
        while place < lines.count, lines[place].trimmed != mark {
          body.append(lines[place])
          place += 1
        }
        place += 1
        let inner = body.joined(separator: "\n")
        if name == "COPY" {
          rest += "\n" + inner
        } else {
          // A script of its own, or what a command reads: then the shell needs all of it.
          rest = rest.hasPrefix("<<") ? inner : "\(rest)\n\(inner)\n\(mark)"
        }
      }
      if rest.isEmpty {
        throw DockerfileError(line: first + 1, message: "\(name) requires at least one argument")
      }
      instructions.append(
        Instruction(name: name, flags: flags, text: rest, line: first + 1, lastLine: place))
    }
    self.instructions = instructions
    guard let start = instructions.first(where: { $0.name != "ARG" }) else {
      throw DockerfileError(line: 0, message: "file with no instructions")
    }
    guard start.name == "FROM" else {
      throw DockerfileError(line: start.line, message: "no build stage in current context")
    }
  }

  /// The word that ends a here-document: `EOF` in `<<EOF`, but nothing in `$((1<<3))`.
  private static func document(in text: String) -> String? {
    let words = text.split(separator: " ")
    guard let word = words.first(where: { $0.hasPrefix("<<") && !$0.hasPrefix("<<<") }) else {
      return nil
    }
    let mark = word.drop { $0 == "<" || $0 == "-" }.filter { $0 != "\"" && $0 != "'" }
    return mark.isEmpty ? nil : mark
  }

  /// The lines around an instruction as docker shows them where it fails.
  func excerpt(of instruction: Instruction, file: String) -> String {
    var text = "\(file):\(instruction.line)\n--------------------\n"
    for number in max(1, instruction.line - 2)...max(1, min(lines.count, instruction.lastLine + 2))
    {
      let isMeant = number >= instruction.line && number <= instruction.lastLine
      let label = String(repeating: " ", count: max(0, 4 - String(number).count)) + String(number)
      text += "\(label) | \(isMeant ? ">>>" : "   ") \(lines[number - 1])\n"
    }
    return text + "--------------------\n"
  }
}
