/// Quotes a word for a POSIX shell, if necessary.
package func shellWord(_ word: String) -> String {
  !word.isEmpty && word.allSatisfy { $0.isLetter || $0.isNumber || "-_./".contains($0) }
    ? word : "'" + word.replacing("'", with: "'\\''") + "'"
}
