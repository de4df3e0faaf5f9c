import Messages

/// The options of `~/.vimrc` or `~/.nanorc` that are passed to the learner's real editor. No text
/// from the file is passed on: each option is rebuilt from a name in these tables and a small
/// number.
package struct EditorOptions: Hashable, Sendable {
  /// The full Vim name of each supported numeric option, by its abbreviation or nano name.
  private static let numbers: [String: String] = [
    "ts": "tabstop", "sw": "shiftwidth", "sts": "softtabstop", "tabsize": "tabstop",
  ]
  /// The same for Boolean options.
  private static let flags: [String: String] = [
    "ai": "autoindent", "cuc": "cursorcolumn", "cul": "cursorline", "et": "expandtab",
    "list": "list", "nu": "number", "paste": "paste", "rnu": "relativenumber", "si": "smartindent",
    "sr": "shiftround", "sta": "smarttab", "tabstospaces": "expandtab",
  ]
  package static let limitations = LimitationTable("Editors", in: .shell)

  /// Arguments of Vim's `:set`, such as `tabstop=2` and `noexpandtab`.
  package private(set) var vim: [String] = []

  /// The equivalent command-line flags of nano.
  package var nano: [String] {
    vim.compactMap {
      $0.hasPrefix("tabstop=")
        ? "-T" + $0.dropFirst(8) : ["expandtab": "-E", "autoindent": "-i"][$0]
    }
  }

  /// Applies a configuration line for editing `file`. Returns false if any part of it is
  /// unsupported.
  mutating func apply(_ line: Substring, to file: String) -> Bool {
    var words = line.prefix { $0 != "\"" && $0 != "#" }.drop { $0 == ":" }.replacing(
      "tabsize ", with: "tabsize="
    )
    .split(whereSeparator: \.isWhitespace)[...]
    if ["au", "autocmd"].contains(words.first), words.count > 3 {
      let types: [Substring] = words[2].split(separator: ",").map { $0.trimmingPrefix("*.") }
      let type: Substring = file.split(separator: ".").last ?? ""
      guard types.contains(where: ["*", type, type == "yml" ? "yaml" : type].contains) else {
        return true
      }
      words.removeFirst(3)
    }
    var isComplete: Bool = true
    for command in words.split(separator: "|") {
      let isSet: Bool = ["se", "set", "setl", "setlocal"].contains(command.first)
      if !isSet || command.dropFirst().count(where: { !set(String($0)) }) > 0 { isComplete = false }
    }
    return isComplete
  }

  /// Applies one argument of `:set`. Returns false if the option or its value is unsupported.
  private mutating func set(_ argument: String) -> Bool {
    let parts: [String] = argument.trimmingPrefix("no").split(separator: "=", maxSplits: 1).map(
      String.init)
    let hasValue: Bool = parts.count == 2
    let table: [String: String] = hasValue ? Self.numbers : Self.flags
    guard let key = parts.first, let name = table[key] ?? table.values.first(where: { $0 == key }),
      let number = hasValue ? Int(parts[1]) : 1
    else { return false }
    let minimum: Int = name == "tabstop" ? 1 : 0
    guard (minimum...32).contains(number) else { return false }
    vim.removeAll { $0.trimmingPrefix("no").prefix { $0 != "=" } == name }
    if hasValue {
      vim.append("\(name)=\(number)")
    } else {
      vim.append(argument.hasPrefix("no") ? "no" + name : name)
    }
    return true
  }
}

extension System {
  /// Reads the simulated machine's configuration of an editor, never the one on the real disk.
  mutating func editorOptions(of program: String, for file: String) -> EditorOptions {
    var options = EditorOptions()
    let configurationFiles: [String: [String]] = [
      "": [".vimrc", ".nanorc"], "vi": [".vimrc"], "vim": [".vimrc"], "nano": [".nanorc"],
    ]
    for name in configurationFiles[program] ?? [] {
      guard let text = worldFile((session.variables["HOME"] ?? "") + "/" + name) else {
        continue
      }
      let ignored: [Substring] = text.split(whereSeparator: \.isNewline).filter {
        !options.apply($0, to: file)
      }
      let shown: String =
        "~/\(name): " + ignored.prefix(4).map { $0.prefix(60) }.joined(separator: "; ")
      if !ignored.isEmpty {
        report(
          EditorOptions.limitations[EditorOptions.limitations.rows[0].names[0], shownAs: shown])
      }
      break
    }
    return options
  }
}
