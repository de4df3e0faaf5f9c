import AppSupport
import Messages
import Platform
import Terminal

import struct Cluster.Edit

/// The editor of whoever sits at the terminal, opened on a file of its own that is removed afterwards.
@MainActor
enum LearnersEditor {
  /// The text as it was left; nil with what went wrong, in kubectl's words.
  static func edit(_ edit: Edit, _ language: Language) -> (text: String?, problem: String) {
    var folders: [String] = []
    defer { for folder in folders { FileSystem.removeTree(folder) } }
    let environment: [String: String]
    do throws(SystemError) {
      for _ in 0..<2 { folders.append(try FileSystem.makeTemporaryDirectory()) }
      environment = try EditorEnvironment.make(
        in: folders[1], from: CurrentProcess.environment, language)
    } catch { return (nil, "a temporary file could not be made: \(error.message)") }
    let path = folders[0] + "/" + edit.name
    do { try AtomicFile.write(edit.text, to: path) } catch {
      return (nil, "open \(path): \(error.text.english)")
    }
    var (words, editor) = words(path, edit.program)
    if !edit.program.isEmpty {
      // If the requested editor, such as `nano`, is missing, try the others.
      let wanted: String = words.first ?? ""
      if InstalledEditor(wanted) == nil,
        let other = ["editor", "vi", "nano", "vim"].first(where: { InstalledEditor($0) != nil })
      {
        words = [other, path]
        editor = other
      }
      let isThroughShell: Bool = editor.contains(" -c ")
      if let missing = [edit.program, wanted].first(where: { InstalledEditor($0) == nil }),
        !isThroughShell, let opened = InstalledEditor(words.first ?? "")
      {
        announce(opened, replacing: missing, language)
      }
    }
    switch InstalledEditor(words.first ?? "")?.name {
    case "vim" where !edit.options.vim.isEmpty, "nvim" where !edit.options.vim.isEmpty:
      words.insert(contentsOf: ["-c", "set " + edit.options.vim.joined(separator: " ")], at: 1)
    case "nano": words.insert(contentsOf: edit.options.nano, at: 1)
    default: break
    }
    let result = ForegroundProgram.run(words, environment: environment)
    // The editor as it is named in the environment, without the file.
    let shown = "\"" + editor + "\""
    switch result {
    case .notFound: return (nil, "unable to launch the editor \(shown)")
    case .failed: return (nil, "there was a problem with the editor \(shown)")
    case .done: break
    }
    let found = Disk.read(path)
    guard let text = found.text else { return (nil, "open \(path): \(found.problem)") }
    return (text, "")
  }

  private static func announce(
    _ editor: InstalledEditor, replacing missing: String, _ language: Language
  ) {
    CLIMessages.message(editor.notice(replacing: missing)[language] + "\n")
    // A full-screen editor hides the notice, so leave time to read keys that the user does not expect.
    let keys: Text? = InstalledEditor.keys(of: editor.name)
    if keys != nil, keys != InstalledEditor.keys(of: missing) { SystemClock.sleep(seconds: 4) }
  }

  /// The editor that the environment names.
  private static func named(_ program: String) -> String? {
    (program.isEmpty ? ["KUBE_EDITOR", "EDITOR", "VISUAL"] : ["EDITOR", "VISUAL"])
      .compactMap { CurrentProcess.environment[$0] }.first { !$0.isEmpty }
  }

  /// The editor with its arguments, as kubectl's `editor.NewDefaultEditor` takes them apart. `vi`, `nano` and `code` stand for
  /// the learner's own one too, where the environment names it.
  private static func words(
    _ path: String, _ program: String
  ) -> (words: [String], editor: String) {
    let environment = CurrentProcess.environment
    let named = named(program)
    if named == nil, !program.isEmpty {
      // Visual Studio Code would leave at once, with the file still open.
      return (program == "code" ? [program, "--wait", path] : [program, path], program)
    }
    let editor = named ?? "vi"
    guard editor.contains(where: { "\"'\\".contains($0) }) else {
      return (editor.split(separator: " ").map(String.init) + [path], editor)
    }
    let shell = environment["SHELL"].flatMap { $0.isEmpty ? nil : $0 } ?? "/bin/bash"
    let file = path.replacing("'", with: "'\\''")
    return ([shell, "-c", "\(editor) '\(file)'"], "\(shell) -c \(editor)")
  }
}
