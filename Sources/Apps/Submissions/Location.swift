import Platform

/// The position of a file relative to the command-line argument under which it was found.
struct Location {
  let argument: String
  /// That of the files and names that are not UTF-8.
  var encoding: TextEncoding?
  var components: [String] = []
  var hasUndecodedName: Bool = false

  var isArgument: Bool { components.isEmpty }

  /// Whether the file must be reported as a submission, whatever it contains.
  var expectsTranscript: Bool { isArgument || name.lowercased().hasSuffix(".cast") }

  var isMacOSMetadata: Bool {
    !isArgument && (name.hasPrefix("._") || name == ".DS_Store" || components.contains("__MACOSX"))
  }

  private var name: String {
    components.last ?? argument.split(separator: "/").last.map(String.init) ?? argument
  }

  func appending(_ name: FileName) -> Location {
    var child: Location = self
    child.components += name.text.split(separator: "/", omittingEmptySubsequences: false).map(
      String.init)
    child.hasUndecodedName = hasUndecodedName || !name.isDecoded
    return child
  }

  func submission(_ content: Submission.Content) -> Submission {
    let relative = components.joined(separator: "/")
    let separator: String = isArgument || argument.hasSuffix("/") ? "" : "/"
    let path = argument + separator + relative
    let inCollection = (moodleNames + components).joined(separator: "/")
    return Submission(
      path: path, pathInCollection: inCollection.isEmpty && isArgument ? name : inCollection,
      content: content, warning: hasUndecodedName ? FileName.warning : nil)
  }

  /// The argument's path components from a student's Moodle folder on, as with `grade download/*`;
  /// empty if it has no such folder.
  private var moodleNames: [String] {
    let names = argument.split(separator: "/").map(String.init)
    let start = names.indices.first { index in
      if case .moodle = LMSFileName(names[index...]) { true } else { false }
    }
    return start.map { Array(names[$0...]) } ?? []
  }
}
