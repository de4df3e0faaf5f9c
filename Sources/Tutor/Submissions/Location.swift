/// The position of a file relative to the argument it was found under.
struct Location {
  let argument: String
  var components: [String] = []

  var isArgument: Bool { components.isEmpty }

  /// Whether the file must be reported as a submission, whatever it contains.
  var expectsTranscript: Bool { isArgument || name.lowercased().hasSuffix(".cast") }

  var isMacOSMetadata: Bool {
    !isArgument && (name.hasPrefix("._") || name == ".DS_Store" || components.contains("__MACOSX"))
  }

  private var name: String {
    components.last ?? argument.split(separator: "/").last.map(String.init) ?? argument
  }

  func appending(_ path: String) -> Location {
    let names = path.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    return Location(argument: argument, components: components + names)
  }

  func submission(_ content: Submission.Content) -> Submission {
    if isArgument { return Submission(path: argument, pathInCollection: name, content: content) }
    let relative = components.joined(separator: "/")
    let path = argument + (argument.hasSuffix("/") ? "" : "/") + relative
    return Submission(path: path, pathInCollection: relative, content: content)
  }
}
