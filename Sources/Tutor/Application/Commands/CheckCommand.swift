import ArgumentParser
import Lessons
import Terminal

/// `kubestep check [LESSON…]`: proves the course.
struct CheckCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract:
      "Prove the course: solutions, wrong attempts, wrong predictions, claims, both languages.")

  @Argument(
    help:
      "Lessons (by id, number, folder or file), single questions or exam tasks, or practice for all of these; everything when none is named."
  )
  var names: [String] = []
  @Option(help: "For how many learners' seeds questions and tasks are proved.") var seeds: Int = 1
  @Option(help: "The folder of the lessons.") var lessons: String?

  mutating func run() throws {
    // `check lessons/05-selectors/en.md`: the lesson that the file belongs to, in the course around it.
    let places = names.map { CourseFiles.lesson(at: $0) }
    names = zip(names, places).map { name, place in place?.lesson ?? name }
    let files = try CourseFiles.find(lessons ?? places.lazy.compactMap { $0?.course }.first)
    let proof: CourseProof
    do throws(LessonProblem) { proof = try CourseProof(files) } catch {
      throw Leave(status: 3, message: "kubestep: \(error.description)")
    }
    var worst: Int32 = 0
    var known: [String] = []
    for name in names { known.append(try self.known(name, proof, files)) }
    if names.count == 1, let name = known.first {
      let item = proof.course.find(name)
      let result =
        name == "practice"
        ? practice(files) : item.map(proof.proof) ?? practice(files, only: [name])
      return try leave(after: result)
    }
    if names.isEmpty {
      let whole = proof.proofOfCourse()
      if !whole.holds { worst = whole.isBroken ? 3 : 1 }
      Output.write(whole.text)
      known = proof.course.present.map(\.id) + ["practice"]
    }
    let folder = (lessons ?? places.lazy.compactMap { $0?.course }.first).map { ["--lessons", $0] }
    worst = max(
      worst, try Proving(names: known, options: ["--seeds", String(seeds)] + (folder ?? [])).run())
    if worst > 0 { throw Leave(status: worst) }
  }

  private func leave(after proof: Proof) throws {
    Output.write(proof.text)
    if proof.isBroken { throw Leave(status: 3) }
    if !proof.holds { throw Leave(status: 1) }
  }

  /// The id of what a name stands for: a lesson, a question, an exam task, or `practice`.
  private func known(
    _ name: String, _ proof: CourseProof, _ files: LessonFiles
  ) throws -> String {
    if name == "practice" { return name }
    if let known = try? Practice(files), known.question(name) ?? known.task(name) != nil {
      return name
    }
    guard let item = proof.course.find(name) else {
      // A broken file of questions hides all of them.
      _ = try PracticeFiles.reading { () throws(LessonProblem) in try Practice(files) }
      throw CourseFiles.unknown(lesson: name, proof.course)
    }
    guard item.isPresent else {
      throw Leave(
        status: 2,
        message:
          "kubestep: the lesson \(item.id) is still to come; present: true in course.yaml takes it in"
      )
    }
    return item.id
  }

  private func practice(_ files: LessonFiles, only: [String] = []) -> Proof {
    PracticeProof.proof(files, seeds: 1...UInt64(max(1, min(seeds, 100_000))), only: only)
  }
}
