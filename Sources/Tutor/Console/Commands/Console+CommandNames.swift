import Cluster
import Messages
import Shell

extension Console {
  /// The machine whose shell gets the next line.
  var promptPlace: Place { sshHosts.last.map { .host($0) } ?? .workstation }

  /// True when the word names a program, an alias or function of the learner's, or a debugger verb.
  package func has(command word: String) -> Bool {
    let memory: ShellSession = world.shellSession(at: promptPlace)
    return Verbs.words.contains(word) || memory.aliases[word] != nil
      || memory.functions[word] != nil || Console.isProgram(word)
  }

  /// True when a line that begins with this word is meant for a program or the debugger, even if misspelled.
  package func knows(command word: String) -> Bool {
    if case .host(let machine) = promptPlace,
      ["/usr/bin/", "/usr/local/bin/"].contains(where: {
        world.files[DiskName.host(machine), $0 + word] != nil
      })
    {
      return true
    }
    if word.contains("/") || has(command: word) { return true }
    // `docs` is excluded because an answer can start with "does", which would look like a typo of
    // it.
    let programs: [String] = Console.shell.names.filter { $0 != TutorCommand.docs.name }
    return word.count > 3 && Spelling.nearest(to: word, among: programs) != nil
  }

  /// Expands the shortcut `k` wherever it is a command name. Only the first 20 words `k` are
  /// tested.
  package func expandingShortcut(in line: String) -> String {
    guard line.utf8.count <= PartialLine.maximumLength else {
      return line
    }
    let memory: ShellSession = world.shellSession(at: promptPlace)
    guard memory.functions["k"] == nil else { return line }
    let characters: [Character] = Array(line)
    var result: String = ""
    var remaining: Int = 20
    for (index, character) in characters.enumerated() {
      let isWord: Bool =
        character == "k" && (index == 0 || " \t\n;|&(`'\"".contains(characters[index - 1]))
        && (index + 1 == characters.count || characters[index + 1].isWhitespace)
      if isWord { remaining -= 1 }
      if isWord, remaining >= 0, PartialLine(result)?.innermost.words.isEmpty == true {
        result += memory.aliases["k"] ?? "kubectl"
      } else {
        result.append(character)
      }
    }
    return result
  }

  static func isProgram(_ name: String) -> Bool { name == "k" || shell.names.contains(name) }
}
