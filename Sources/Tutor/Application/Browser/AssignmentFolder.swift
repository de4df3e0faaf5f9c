import Lessons
import Platform
import Resources

/// The folder that `--assignments` names. It is listed for each use, so a teacher can add files at
/// any time.
@MainActor
final class AssignmentFolder {
  struct Assignment {
    let file: AssignmentFile
    /// For the course that the file names.
    let factory: SessionFactory
  }

  private let path: String?
  private let lessons: String?
  private var parsed: [String: (text: String?, assignment: Assignment?)] = [:]

  init(_ settings: WebSettings) { (path, lessons) = (settings.assignments, settings.lessons) }

  /// The assignments in the order of their file names, and the names of the files with an error.
  func current() -> (valid: [Assignment], broken: [String]) {
    guard let path else { return ([], []) }
    var (valid, broken): ([Assignment], [String]) = ([], [])
    for name in Disk.list(path) ?? []
    where !name.hasPrefix(".") && [".yaml", ".yml"].contains(where: name.lowercased().hasSuffix)
      && Disk.isRegularFile(path + "/" + name)
    {
      if let assignment = read(path + "/" + name, after: valid) {
        valid.append(assignment)
      } else {
        broken.append(name)
      }
    }
    return (valid, broken)
  }

  func find(_ id: String) throws(WebError) -> Assignment {
    guard let assignment = current().valid.first(where: { $0.file.id == id }) else {
      throw .notFound
    }
    return assignment
  }

  /// Reports an error on standard error, once for each version of a file.
  private func read(_ path: String, after earlier: [Assignment]) -> Assignment? {
    let text = Result<String, any Error> { try AssignmentFile.text(at: path) }
    let known: (text: String?, assignment: Assignment?)? = parsed[path]
    let isUnchanged: Bool = known != nil && known?.text == (try? text.get())
    var assignment: Assignment? = isUnchanged ? known?.assignment : nil
    defer { parsed[path] = (try? text.get(), assignment) }
    do {
      // A broken file is read again, because its lesson folder may have arrived since.
      if assignment == nil {
        let factory = SessionFactory(lessons: lessons)
        let file = try AssignmentFile(
          text.get(), path: path, factory, isGrading: false)
        assignment = Assignment(file: file, factory: factory)
      }
      guard earlier.contains(where: { $0.file.id == assignment?.file.id }) else {
        return assignment
      }
      throw ExitError(path: path, Text("another assignment has the same id", "另一份作业使用了相同的 id"))
    } catch {
      if !isUnchanged { CLIMessages.message(((error as? ExitError)?.message ?? "\(error)") + "\n") }
      return nil
    }
  }
}
