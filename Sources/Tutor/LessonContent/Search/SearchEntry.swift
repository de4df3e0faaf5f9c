import Scoring

/// One answer that a search can find.
package struct SearchEntry: Sendable {
  package enum Source: Sendable { case example, tutor, glossary, interview, step }

  /// The fields that make an example a `docs` page. `lessons/search/README.md` describes them.
  package struct Topic: Equatable, Sendable {
    /// Empty if the entry is only for `ask`.
    package var names: [String] = []
    package var url: String = ""
    package var file: String?
    package var setup: [String] = []
    package var world: String = "exam"
    package var path: String = ""
    package var line: Int = 0
  }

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
  /// For a follow-up, the text of the interview question that it follows.
  package var context: String?
  /// An interview question's ID, with `/next` for its follow-up.
  var id: String?
  package var term: Glossary.Term?
  package var topic = Topic()

  package var plainTitle: String { title.drop { $0 == " " }.filter { $0 != "`" } }
}
