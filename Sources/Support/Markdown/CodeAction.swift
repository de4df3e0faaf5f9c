/// The action of a click on code, set by a following `{{exec}}`, `{{execute}}` or `{{copy}}`.
package struct CodeAction: Hashable, Sendable {
  package enum Kind: String, Sendable { case copy, run, interruptAndRun }

  package let kind: Kind
  package let code: String
  /// True for Katacoda's `HOST2`.
  package let isForSecondHost: Bool

  /// - Parameter marker: the text between the braces.
  init?(_ marker: Substring, _ code: String) {
    let words: [Substring] = marker.split(separator: " ")
    switch words.first {
    case "copy"?: kind = .copy
    case "exec"?, "execute"?:
      // These variants send keystrokes to a running program, so they only copy here.
      let isKeys: Bool = words.contains("ctrl-seq") || words.contains("no-newline")
      let runKind: Kind = words.contains("interrupt") ? .interruptAndRun : .run
      kind = isKeys ? .copy : runKind
    default: return nil
    }
    self.code = code
    isForSecondHost = words.contains("HOST2")
  }
}
