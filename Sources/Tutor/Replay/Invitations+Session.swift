import Answers
import Console
import Grades
import LessonContent
import Lessons
import Pictures
import Scoring
import Simulation
import Why

// Collects, during a replay, the inputs that a course leads every student to type. Copy detection
// ignores these *invited* inputs. `lines` holds the commands in the course's content, and `inputs`
// the indexes of other invited inputs, such as answers, the commands of a picture's controls, and
// mistakes that have a hint (`anticipates`).
extension Invitations {
  /// Hint conditions are evaluated for only this many inputs, because that can take as long as the
  /// replay itself.
  private static let diagnosedInputs: Int = 1_000

  /// Adds the commands of a session's lesson, exam tasks or current question.
  package mutating func add(contentOf session: any Session) {
    var tasks: [TaskSpec] = (session.asExam?.tasks ?? []).map(\.assignment)
    switch session.quizQuestion?.content {
    case .task(let task)?: tasks.append(task)
    case .question(let question)?: lines.formUnion(question.experiment)
    default: break
    }
    for task in tasks {
      lines.formUnion(
        task.solution + task.alternativeSolutions.joined() + task.attempts.flatMap(\.lines))
    }
    guard let lesson = session.asLesson?.lessonPosition?.lesson else { return }
    for step in lesson.steps {
      lines.formUnion(lesson.commands(quotedIn: step))
      if case .task(let task) = step.content {
        lines.formUnion(task.attempts.flatMap(\.lines) + task.alternativeSolutions.joined())
      }
    }
  }

  /// Classifies one replayed input, given the session before and after it.
  ///
  /// - Parameter isListed: true if the input is already known to be in `lines`.
  package mutating func add(
    _ line: String, at index: Int, from old: any Session, to new: any Session,
    isListed: Bool = false
  ) {
    let line: String = line.trimmed
    if old.itemIndex != new.itemIndex, new.mode == .quiz { add(contentOf: new) }
    guard line.count > 2 else { return }
    if new.exit != 0, !new.promptConsole.snapshot.rejectedLastLine {
      blamelessFailures.insert(index)
    }
    if isListed && Shortcut.listedCommands.isEnabled || Self.isForTutor(line, in: old)
      || old.answer(in: line) != nil
    {
      inputs.insert(index)
    } else if !old.mode.isRestricted, line.hasPrefix("kubectl "),
      old.console.snapshot.isControlLine(line)
    {
      inputs.insert(index)
    } else if index < Self.diagnosedInputs, new.asLesson?.anticipates(line, after: old) == true {
      inputs.insert(index)
    }
  }

  private static func isForTutor<Owner: Session>(_ line: String, in session: Owner) -> Bool {
    let words: [String] = line.split(separator: " ").map(String.init)
    return Owner.table.find(line) != nil || ControlWord.find(line) != nil
      || AnswerReader.confirmation(line) != nil || AnswerReader.isShrug(line)
      || Verbs.find(words.first ?? "", words) != nil
  }
}
