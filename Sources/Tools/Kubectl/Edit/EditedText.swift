import Manifest
import Tree

/// Checks on the content of an edited text, ignoring comments.
extension String {
  /// Without the lines that begin with `#` (`cmdutil.ManualStrip`).
  var uncommented: String {
    split(separator: "\n", omittingEmptySubsequences: false).filter { line in
      let word = String(line).trimmed
      return !word.hasPrefix("#") || word.hasPrefix("#!")
    }.joined(separator: "\n")
  }

  /// True when any line is neither empty nor a comment.
  var hasContent: Bool { uncommented.contains { !$0.isWhitespace } }

  /// The form in which two texts are compared: the parsed value, else the text (`cmdutil.StripComments`).
  var content: String {
    do throws(ManifestError) {
      return try Manifest(parsing: self).documents.map { $0.value.json() }.joined(separator: "\n")
    } catch { return uncommented }
  }

  /// Why it is no object, as the validation before anything else says it; nil where it may be one.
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
