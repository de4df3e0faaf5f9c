/// The result of opening text in the learner's real editor.
package enum Edited: Hashable, Sendable {
  case text(String)
  /// The editor could not be started, or exited with an error.
  case failed(String)
  /// No user with an editor is available.
  case noEditor
}

extension System {
  /// Opens text in the learner's editor and waits for the result. No simulated time passes.
  package mutating func edit(
    _ text: String, named name: String, with program: String = ""
  ) throws(Halt) -> Edited {
    switch context.place {
    case .workstation, .host: break
    default: return .noEditor
    }
    let edit = Edit(
      name: name, text: text, program: program, options: editorOptions(of: program, for: name))
    guard case .edited(let edited, let problem) = try perform(.edit(edit)) else {
      preconditionFailure("an edit was answered by something else")
    }
    if let edited { return .text(edited) }
    return problem.isEmpty ? .noEditor : .failed(problem)
  }
}
