/// Compares mapping keys as go-yaml does: runs of digits compare numerically, and letters sort
/// after other characters.
public func precedesNaturally(_ left: String, _ right: String) -> Bool {
  let a = Array(left.unicodeScalars)
  let b = Array(right.unicodeScalars)
  guard let mismatch = zip(a, b).enumerated().first(where: { $1.0 != $1.1 })?.offset else {
    return a.count < b.count
  }
  let aIsLetter = a[mismatch].isGoLetter
  let bIsLetter = b[mismatch].isGoLetter
  if aIsLetter && bIsLetter { return a[mismatch] < b[mismatch] }
  if aIsLetter || bIsLetter { return bIsLetter }
  var start: Int64 = 0
  if a[mismatch] == "0" || b[mismatch] == "0" {
    // A zero is significant only if a nonzero digit precedes it in the same number.
    var index = mismatch - 1
    while index >= 0, a[index].isGoDigit {
      if a[index] != "0" {
        start = 1
        break
      }
      index -= 1
    }
  }
  let (aNumber, aEnd) = number(in: a, from: mismatch, start: start)
  let (bNumber, bEnd) = number(in: b, from: mismatch, start: start)
  if aNumber != bNumber { return aNumber < bNumber }
  if aEnd != bEnd { return aEnd < bEnd }
  return a[mismatch] < b[mismatch]
}

private func number(
  in scalars: [Unicode.Scalar], from mismatch: Int, start: Int64
) -> (value: Int64, end: Int) {
  var value = start
  var end = mismatch
  while end < scalars.count, scalars[end].isGoDigit {
    value = value &* 10 &+ (Int64(scalars[end].value) - 48)
    end += 1
  }
  return (value, end)
}

extension Unicode.Scalar {
  /// `unicode.IsLetter`
  package var isGoLetter: Bool {
    if isASCII { return properties.isAlphabetic }
    switch properties.generalCategory {
    case .uppercaseLetter, .lowercaseLetter, .titlecaseLetter, .modifierLetter, .otherLetter:
      return true
    default: return false
    }
  }

  /// `unicode.IsDigit`
  package var isGoDigit: Bool {
    isASCII ? value >= 48 && value <= 57 : properties.generalCategory == .decimalNumber
  }
}
