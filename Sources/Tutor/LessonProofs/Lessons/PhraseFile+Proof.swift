import Answers
import CourseFormat
import LessonContent

/// Validates `phrases.yaml` for `kubestep check`. An `AnswerReader` interprets typed answers to one
/// question, and its `listed` holds that question's entries from the file.
extension PhraseFile {
  /// Returns a problem for each entry of the phrase file, which lists other wordings of answers,
  /// that names an unknown question or answer, or whose phrase matches two answers.
  func problems(in section: Section, reader: (_ id: String) -> AnswerReader?) -> [LessonProblem] {
    questions(in: section).flatMap { id, entry -> [LessonProblem] in
      guard let reader = reader(id) else {
        return [entry.problem("this folder has no question \(id)")]
      }
      // Every wording that the reader knows, grouped by its normalized text.
      let owners: [[String]: [KnownWording]] = Dictionary(grouping: reader.knownWordings) {
        Gist.verbatim($0.text)
      }
      return reader.listed.flatMap { listed -> [LessonProblem] in
        guard let answer = reader.answer(of: listed) else {
          let texts: String = reader.wordings.map { "\"\($0)\"" }.joined(separator: ", ")
          let expected: String = texts.isEmpty ? "a \(reader.form.rawValue)" : "one of \(texts)"
          return [entry.problem("\"\(listed.answer)\" is not an answer; expected \(expected)")]
        }
        // `only` is nil if the answers that a phrase leads to are not all the same.
        return listed.phrases.filter { phrase in
          reader.only([answer] + (owners[Gist.verbatim(phrase)] ?? []).map(\.answer)) == nil
        }.map { entry.problem("\"\($0)\" stands for two different answers; remove it from one") }
      }
    }
  }
}

extension Lesson {
  var phraseProblems: [LessonProblem] {
    // A step that could not be read has no question.
    guard !steps.contains(where: \.isStandIn) else { return [] }
    return phrases.problems(in: .steps) { reader(ofQuestion: $0, in: .english) }
  }
}

extension Practice {
  /// The problems of the phrases for quiz questions and follow-ups.
  var phraseProblems: [LessonProblem] {
    let allInterviews: [InterviewQuestion] = (try? interviewQuestions()) ?? []
    let folderOf = { (path: String) -> String in
      path.split(separator: "/").dropLast().joined(separator: "/")
    }
    return Set(questions.map(\.folder) + interview.map(folderOf)).sorted().flatMap {
      folder -> [LessonProblem] in
      guard let phrases = try? PhraseFile(folder: folder, in: files) else { return [] }
      let ofQuiz: [LessonProblem] = phrases.problems(in: .questions) { id in
        guard let template = question(id), template.folder == folder,
          let asked = try? QuizQuestion(template, seed: 1),
          case .question(let content) = asked.content
        else { return nil }
        return asked.reader(for: content, in: .english)
      }
      let inFolder: [InterviewQuestion] = allInterviews.filter {
        folderOf($0.entry.file.path) == folder
      }
      return ofQuiz
        + phrases.problems(in: .followUps) { id in
          inFolder.compactMap { $0.reader(ofFollowUp: id, in: .english) }.first
        }
    }
  }
}
