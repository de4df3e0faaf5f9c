import Messages

/// One file found among the paths given to the grader.
package struct Submission: Sendable {
  package enum Content: Equatable, Sendable {
    /// Valid UTF-8 without a byte order mark. It has not been parsed and may be malformed.
    case transcript([UInt8])
    case unreadable(Text)
    case skipped(Text)
  }

  /// The argument, followed by the names of the folders and zip entries below it.
  package let path: String
  /// The part of `path` below the argument, or the base name of the argument itself.
  /// It starts at a Moodle student folder if the argument has one.
  package let pathInCollection: String
  package let content: Content
  /// A problem that does not keep the file from being graded.
  package let warning: Text?

  /// True for a file that macOS adds to a folder or a zip.
  package var isMetadata: Bool {
    Location(argument: "").appending(FileName(text: path, isDecoded: true)).isMacOSMetadata
  }

  package init(path: String, pathInCollection: String, content: Content, warning: Text? = nil) {
    self.warning = warning
    self.path = path
    self.pathInCollection = pathInCollection
    self.content = content
  }
}
