import Manifest
import Tree

/// Checks on the content of an edited text, ignoring comments.
extension String {
  /// The text without its comment lines (`cmdutil.ManualStrip`).
  var uncommented: String {
    split(separator: "\n", omittingEmptySubsequences: false).filter { line in
      let content = String(line).trimmed
      return !content.hasPrefix("#") || content.hasPrefix("#!")
    }.joined(separator: "\n")
  }

  /// True when any line is neither empty nor a comment.
  var hasContent: Bool { uncommented.contains { !$0.isWhitespace } }

  /// A normalized form for comparing edits: the parsed value, or the uncommented text if it does
  /// not parse (`cmdutil.StripComments`).
  var content: String {
    do throws(ManifestError) {
      return try Manifest(parsing: self).documents.map { $0.value.json() }.joined(separator: "\n")
    } catch { return uncommented }
  }

  /// The client-side validation error, if any: invalid YAML, or a missing `apiVersion` or `kind`.
  var validationProblem: String? {
    let read = Manifest.reading(uncommented)
    if let error = read.error {
      let prefix = "error converting YAML to JSON: "
      return error.message.hasPrefix(prefix)
        ? String(error.message.dropFirst(prefix.count)) : error.message
    }
    guard let tree = read.documents.first?.value else { return nil }
    var missing: [String] = []
    if tree["apiVersion"]?.string?.isEmpty ?? true { missing.append("apiVersion not set") }
    if tree["kind"]?.string?.isEmpty ?? true { missing.append("kind not set") }
    if missing.isEmpty { return nil }
    return missing.count == 1 ? missing[0] : "[\(missing.joined(separator: ", "))]"
  }
}
