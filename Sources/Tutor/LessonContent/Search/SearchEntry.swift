/// One answer that a search can find.
package struct SearchEntry: Sendable {
  package enum Source: Sendable { case example, tutor, glossary, interview, step }

  package let source: Source
  let title: String
  /// The names or questions by which it is found, in any language.
  var phrasings: [String]
  /// Markdown.
  package var text: String = ""
  /// Lines of a manifest or a Dockerfile.
  package var code: [String] = []
  package var commands: [String] = []
  /// A tutor command that answers the question itself.
  package var action: String?
  var link: StudyLink?
  /// The steps other than `link` that it gives away.
  var spoiledSteps: [StudyLink] = []
  /// The interview question that this one follows.
  package var context: String?
  /// An interview question's ID, with `/next` for its follow-up.
  var id: String?
  package var term: Glossary.Term?

  package var plainTitle: String { title.drop { $0 == " " }.filter { $0 != "`" } }
}
