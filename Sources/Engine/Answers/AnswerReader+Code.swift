import Markdown

/// Handles choices that are code. One character can reverse the meaning of `env!=prod`, so code is
/// never matched approximately.
extension AnswerReader {
  /// The known wordings that may be compared loosely with a line. A choice that is code qualifies
  /// only if the line quotes it exactly, and its other wordings only if they have the line's
  /// operators.
  func knownWordings(for line: String) -> [KnownWording] {
    let typed: String = line.narrowed.squeezed
    func operators(in text: String) -> String { text.bare.filter("!=<>".contains) }
    return knownWordings.filter { wording in
      guard wording.answer.contains(where: codeLetters.contains) else { return true }
      return wording.isChoiceText
        ? typed.quotes(wording.text.narrowed.squeezed)
        : operators(in: wording.text) == operators(in: typed)
    }
  }

  /// False if the line has a choice's flag only in another case, such as `-P` for `-p`.
  func keepsCase(of letter: String, in line: String) -> Bool {
    guard codeLetters.contains(letter), let index = letters.firstIndex(of: letter) else {
      return true
    }
    return wordings[index].split(separator: " ").allSatisfy {
      $0.first != "-" || line.narrowed.contains($0)
    }
  }
}

extension [Inline] {
  /// True for code other than a single name or path, such as `kube-proxy`.
  package var isCodeExpression: Bool {
    guard case .code(let code)? = first, dropFirst().allSatisfy({ $0.words.narrowed.bare.isEmpty })
    else { return false }
    return code.first == "-" || !code.allSatisfy { $0.isLetter || $0.isNumber || "/-".contains($0) }
  }
}

extension String {
  /// True if the text contains the code, and the code is not part of a longer expression.
  fileprivate func quotes(_ code: String) -> Bool {
    func isCode(_ character: Character) -> Bool { character.isASCII && !" `".contains(character) }
    return ranges(of: code).contains { range in
      self[..<range.lowerBound].last.map(isCode) != true
        && String(self[range.upperBound...].prefix(while: isCode)).bare.isEmpty
    }
  }
}
