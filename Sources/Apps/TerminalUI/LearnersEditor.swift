import AppSupport
import Driver
import Messages
import Platform
import Terminal

import struct Cluster.Edit

/// Opens the learner's real text editor on a draft of a simulated file.
@MainActor
enum LearnersEditor {
  /// Returns the edited text. On failure, `text` is nil and `problem` is kubectl's error message.
  static func edit(_ edit: Edit, in drafts: EditorDrafts, _ language: Language) -> (
    text: String?, problem: String
  ) {
    var stubFolder: String?
    defer { stubFolder.map(FileSystem.removeTree) }
    let environment: [String: String]
    let draft: EditorDrafts.Draft
    do throws(SystemError) {
      let folder: String = try FileSystem.makeTemporaryDirectory()
      stubFolder = folder
      environment = try EditorEnvironment.make(
        in: folder, from: CurrentProcess.environment, language)
      draft = try drafts.open(edit)
    } catch { return (nil, "a temporary file could not be made: \(error.message)") }
    let edited: (text: String?, problem: String) = run(edit, on: draft.path, environment, language)
    if edited.text == nil, let saved = Disk.read(draft.path).text, saved != edit.text {
      Output.message(EditorDrafts.notice(about: draft.path)[language] + "\n")
    } else {
      draft.remove()
    }
    return edited
  }

  private static func run(
    _ edit: Edit, on path: String, _ environment: [String: String], _ language: Language
  ) -> (text: String?, problem: String) {
    var (arguments, editor) = command(path, edit.program)
    if !edit.program.isEmpty {
      // If the requested editor, such as `nano`, is missing, try the others.
      let preferred: String = arguments.first ?? ""
      if InstalledEditor(preferred) == nil,
        let fallback = ["editor", "vi", "nano", "vim"].first(where: { InstalledEditor($0) != nil })
      {
        arguments = [fallback, path]
        editor = fallback
      }
      let isThroughShell: Bool = editor.contains(" -c ")
      if let missing = [edit.program, preferred].first(where: { InstalledEditor($0) == nil }),
        !isThroughShell, let opened = InstalledEditor(arguments.first ?? "")
      {
        announce(opened, replacing: missing, language)
      }
    }
    switch InstalledEditor(arguments.first ?? "")?.name {
    case "vim" where !edit.options.vim.isEmpty, "nvim" where !edit.options.vim.isEmpty:
      arguments.insert(contentsOf: ["-c", "set " + edit.options.vim.joined(separator: " ")], at: 1)
    case "nano": arguments.insert(contentsOf: edit.options.nano, at: 1)
    default: break
    }
    let result = ForegroundProgram.run(arguments, environment: environment)
    // The editor as it is named in the environment, without the file.
    let quotedEditor = "\"" + editor + "\""
    switch result {
    case .notFound: return (nil, "unable to launch the editor \(quotedEditor)")
    case .failed: return (nil, "there was a problem with the editor \(quotedEditor)")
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
    // A full-screen editor hides the notice. If its keys differ from those of the requested editor,
    // pause so that the user can read them.
    let keys: Text? = InstalledEditor.keys(of: editor.name)
    if keys != nil, keys != InstalledEditor.keys(of: missing) { SystemClock.sleep(seconds: 4) }
  }

  /// Returns the editor that the environment names. `KUBE_EDITOR` applies only if `program` is
  /// empty, as it is for `kubectl edit`.
  private static func configuredEditor(_ program: String) -> String? {
    (program.isEmpty ? ["KUBE_EDITOR", "EDITOR", "VISUAL"] : ["EDITOR", "VISUAL"])
      .compactMap { CurrentProcess.environment[$0] }.first { !$0.isEmpty }
  }

  /// Builds the editor's command line, splitting it as kubectl's `editor.NewDefaultEditor` does. An
  /// editor in the environment overrides a requested `vi`, `nano` or `code`. The result's `editor`
  /// is the command without the file, for error messages.
  private static func command(
    _ path: String, _ program: String
  ) -> (arguments: [String], editor: String) {
    let environment = CurrentProcess.environment
    let configured = configuredEditor(program)
    if configured == nil, !program.isEmpty {
      // Without `--wait`, Visual Studio Code would exit immediately with the file still open.
      return (program == "code" ? [program, "--wait", path] : [program, path], program)
    }
    let editor = configured ?? "vi"
    guard editor.contains(where: { "\"'\\".contains($0) }) else {
      return (editor.split(separator: " ").map(String.init) + [path], editor)
    }
    let shell = environment["SHELL"].flatMap { $0.isEmpty ? nil : $0 } ?? "/bin/bash"
    let file = path.replacing("'", with: "'\\''")
    return ([shell, "-c", "\(editor) '\(file)'"], "\(shell) -c \(editor)")
  }
}
