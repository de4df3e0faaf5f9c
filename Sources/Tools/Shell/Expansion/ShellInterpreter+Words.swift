import Cluster
import Files
import Patterns

// Expands words into fields (POSIX.1-2017, 2.6).
extension ShellInterpreter {
  /// Applies brace, tilde, parameter, command and arithmetic expansion, field splitting and
  /// globbing.
  mutating func expandToFields(
    _ words: [Word], _ system: inout System
  ) throws(Halt) -> [String] {
    var result: [String] = []
    let declares: Bool = ["declare", "export", "local", "readonly"].contains(words.first?.bare)
    var alternatives: [Word] = words
    if isBash(system) {
      alternatives = []
      for word in words { alternatives += try word.alternatives(&system) }
    }
    for var word in alternatives {
      // Bash expands the tildes of any argument that looks like an assignment.
      if case .text(let first, false)? = word.parts.first, first.utf8.contains(UInt8(ascii: "=")),
        declares || isBash(system), let assignment = Assignment(word), assignment.isPlain
      {
        word.parts = [.text(assignment.name + "=", isQuoted: false)] + assignment.value.parts
        if declares {
          result.append(try expandToString(word, &system))
          continue
        }
      }
      for field in try expand(word, splitting: true, &system) {
        result += try paths(field, &system)
      }
    }
    // The fixed cost of a command already covers the first 20 fields.
    try system.spend(20 * max(0, result.count - 20))
    return result
  }

  /// True if the shell is bash. A container's sh has neither `{a,b}` nor `<<<`.
  func isBash(_ system: System) -> Bool { system.dialect == .bash }

  /// True for Debian's sh, which lacks the bash extensions that BusyBox's ash has.
  func isDash(_ system: System) -> Bool { system.dialect == .dash }

  /// Expands a word to one string, without field splitting or globbing.
  mutating func expandToString(_ word: Word, _ system: inout System) throws(Halt) -> String {
    try expandToPattern(word, &system).text
  }

  /// Like `expandToString`, but keeps track of quoting, for use as a glob pattern.
  mutating func expandToPattern(_ word: Word, _ system: inout System) throws(Halt) -> Field {
    var whole = Field()
    for (index, field) in try expand(word, splitting: false, &system).enumerated() {
      if index > 0 { whole.append(" ", quoted: true) }
      whole.scalars += field.scalars
      whole.quoted += field.quoted
    }
    return whole
  }

  /// - Parameter isInner: true for the word in `${x:-word}`.
  private mutating func expand(
    _ word: Word, splitting: Bool, isInner: Bool = false, _ system: inout System
  ) throws(Halt) -> [Field] {
    var fields: [Field] = []
    var current = Field()
    for (index, part) in word.parts.enumerated() {
      switch part {
      case .text(let text, let isQuoted):
        var text = text
        if index == 0, !isQuoted { text = tilde(text, &system, &current) }
        // The word within `${x:-word}` is split as a value would be.
        if isInner, !isQuoted {
          add(text, false, splitting, &fields, &current, system)
        } else {
          current.append(text, quoted: isQuoted)
        }
      case .parameter(let parameter, let isQuoted):
        if let word = try replacement(parameter, &system) {
          // Quotes inside the replacement word still apply.
          let inner = try expand(
            word, splitting: splitting && !isQuoted, isInner: true, &system)
          merge(inner, isQuoted, &fields, &current)
          continue
        }
        if let symbol = parameter.listSymbol, !parameter.isLength {
          var texts = try list(parameter, &system)
          // Quotes around an empty list make no field.
          if texts.isEmpty, symbol == "@", word.parts.count == 2 { current.isKept = false }
          if symbol == "*", isQuoted {
            let separator = String((system.session.variables["IFS"] ?? " ").prefix(1))
            texts = [texts.joined(separator: separator)]
          }
          spread(texts, isQuoted, splitting, &fields, &current, system)
          continue
        }
        let text = try value(parameter, &system)
        try system.spend(bytes: text.utf8.count)
        add(text, isQuoted, splitting, &fields, &current, system)
      case .command(let program, let isQuoted):
        let text = try substitute(program, &system)
        try system.spend(bytes: text.utf8.count)
        add(text, isQuoted, splitting, &fields, &current, system)
      case .process(let program):
        current.append(try substituteProcess(program, &system), quoted: true)
      case .outputProcess: throw system.unsimulated("bash >(…)", status: 2)
      case .arithmetic(let word, let isQuoted):
        add(
          String(try evaluateArithmetic(word, &system)), isQuoted, splitting, &fields, &current,
          system)
      }
    }
    if !current.isEmpty || !splitting { fields.append(current) }
    return fields
  }

  /// Appends the fields of a replacement word. The first one continues `current`.
  private func merge(
    _ inner: [Field], _ isQuoted: Bool, _ fields: inout [Field], _ current: inout Field
  ) {
    for (index, field) in inner.enumerated() {
      if index > 0 {
        fields.append(current)
        current = Field()
      }
      current.scalars += field.scalars
      current.quoted += isQuoted ? field.quoted.map { _ in true } : field.quoted
      current.isKept = current.isKept || field.isKept || isQuoted
    }
    if isQuoted { current.isKept = true }
  }

  /// Expands a leading `~` by appending the directory to `current`, and returns the remainder.
  private func tilde(_ text: String, _ system: inout System, _ current: inout Field) -> String {
    guard text.hasPrefix("~") else { return text }
    let name = String(text.dropFirst().prefix { $0 != "/" })
    var variable: String?
    if name.isEmpty {
      variable = "HOME"
    } else if isBash(system) {
      variable = ["+": "PWD", "-": "OLDPWD"][name]
    }
    guard let home = variable.flatMap({ system.session.variables[$0] }) else {
      if isName(name), (try? system.readAccounts().find(name)) != nil { system.note("~" + name) }
      return text
    }
    current.append(home, quoted: true)
    return String(text.dropFirst(1 + name.count))
  }

  /// Appends the result of an expansion to `current`. Unquoted text is split into fields at `$IFS`.
  private func add(
    _ text: String, _ isQuoted: Bool, _ splitting: Bool, _ fields: inout [Field],
    _ current: inout Field, _ system: System
  ) {
    if isQuoted || !splitting {
      current.append(text, quoted: isQuoted)
      if isQuoted { current.isKept = true }
      return
    }
    let separators = Array((system.session.variables["IFS"] ?? " \t\n").unicodeScalars)
    var wasBlank = false
    for scalar in text.unicodeScalars {
      guard separators.contains(scalar) else {
        current.append(scalar, quoted: false)
        wasBlank = false
        continue
      }
      let isBlank = scalar == " " || scalar == "\t" || scalar == "\n"
      // A separator that is not whitespace ends a field even if the field is empty.
      if !isBlank, !wasBlank { current.isKept = true }
      if !current.isEmpty {
        fields.append(current)
        current = Field()
        wasBlank = isBlank
      } else if !isBlank {
        wasBlank = false
      }
    }
  }

  /// Appends the elements of a list such as `$@`, starting a new field for each after the first.
  private func spread(
    _ arguments: [String], _ isQuoted: Bool, _ splitting: Bool, _ fields: inout [Field],
    _ current: inout Field, _ system: System
  ) {
    for (index, argument) in arguments.enumerated() {
      if index > 0 {
        fields.append(current)
        current = Field()
      }
      add(argument, isQuoted, splitting, &fields, &current, system)
    }
  }

  // MARK: Pathname expansion

  /// The paths that match a glob pattern, or the pattern itself if none does.
  private func paths(_ field: Field, _ system: inout System) throws(Halt) -> [String] {
    guard Glob(field).isPattern else { return [field.text] }
    var found = [field.scalars.first == "/" ? "/" : ""]
    let parts = zip(field.scalars, field.quoted).split(separator: "/") { $0.0 == $1 }
    var disk = DiskSurvey()
    for part in parts {
      var piece = Field()
      for (scalar, isQuoted) in part { piece.append(scalar, quoted: isQuoted) }
      let glob = Glob(piece)
      // A pattern with a brace is likely an unquoted JSONPath, so skip reading the real disk.
      if glob.isPattern, !piece.scalars.contains("{") {
        let escaped: String = part.map { ($1 || $0 == "\\" ? "\\" : "") + String($0) }.joined()
        try system.list(found, into: &disk, matching: escaped)
      }
      var next: [String] = []
      for folder in found {
        let prefix = folder.isEmpty || folder == "/" ? folder : folder + "/"
        guard glob.isPattern else {
          next.append(prefix + piece.text)
          continue
        }
        try system.spend(20)
        let isHidden = piece.scalars.first == "."
        for name in system.names(in: folder.isEmpty ? "." : folder, or: disk) ?? []
        where (isHidden || !name.hasPrefix(".")) && glob.matches(Array(name.unicodeScalars)) {
          next.append(prefix + name)
        }
      }
      found = next
    }
    // Look up a final literal component by listing its directory, which reads no file contents.
    if let last = parts.last, !Glob(last.map(\.0), quoted: last.map(\.1)).isPattern {
      let name: String = last.map { "\\" + String($0.0) }.joined()
      try system.list(found.map { FilePath.split($0).folder }, into: &disk, matching: name)
    }
    let suffix: String = field.scalars.last == "/" ? "/" : ""
    let existing: [String] = found.filter { path in
      let node: FileNode? = try? system.node(at: path, followsLast: !suffix.isEmpty, or: disk).get()
      return node != nil && (suffix.isEmpty || node?.isFolder == true)
    }.map { $0 + suffix }
    return existing.isEmpty ? [field.text] : existing
  }
}

extension Sequence {
  /// Splits at the elements that match the separator, and omits empty parts.
  fileprivate func split<S>(
    separator: S, by matches: (Element, S) -> Bool
  ) -> [[Element]] {
    var parts: [[Element]] = [[]]
    for element in self {
      if matches(element, separator) {
        parts.append([])
      } else {
        parts[parts.count - 1].append(element)
      }
    }
    return parts.filter { !$0.isEmpty }
  }
}
