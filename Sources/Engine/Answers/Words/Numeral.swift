/// Parses numbers that are written in digits, English words or Chinese numerals.
package enum Numeral {
  /// The value of a text that is exactly one integer.
  package static func integer(_ text: String) -> Int? {
    let tokens = Phrase(text).words
    return leading(tokens[...]).flatMap { $0.length == tokens.count ? Int($0.number) : nil }
  }

  /// The number at the start of the tokens, in digits without leading or trailing zeros, and the
  /// number of tokens that it takes.
  static func leading(_ tokens: ArraySlice<String>) -> (number: String, length: Int)? {
    guard let first = tokens.first else { return nil }
    if let number = decimal(first) { return (number, 1) }
    return (english(tokens) ?? chinese(tokens)).map { (String($0.value), $0.length) }
  }

  /// Normalizes `3`, `-1`, `1,450` or `2.50`. Returns nil for `10.244.0.3`.
  private static func decimal(_ word: String) -> String? {
    let isNegative = word.hasPrefix("-")
    let parts = word.dropFirst(isNegative ? 1 : 0).filter { $0 != "," }
      .split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count <= 2, parts.last?.isEmpty == false,
      parts.joined().allSatisfy({ $0.isASCII && $0.isNumber })
    else { return nil }
    let whole = parts[0].drop { $0 == "0" }
    var fraction = parts.count == 2 ? parts[1] : ""
    while fraction.last == "0" { fraction.removeLast() }
    let number = (whole.isEmpty ? "0" : String(whole)) + (fraction.isEmpty ? "" : "." + fraction)
    return isNegative && number != "0" ? "-" + number : number
  }

  // MARK: English

  private static let words: [String] = Vocabulary.words("numbers")
  private static let tens: [String] = Vocabulary.words("tens")

  /// `four`, `sixty-two`, `one hundred and five`, `twice`.
  private static func english(_ tokens: ArraySlice<String>) -> (value: Int, length: Int)? {
    if let index = ["once", "twice"].firstIndex(of: tokens.first) { return (index + 1, 1) }
    let article = tokens.starts(with: ["a", "hundred"]) ? (value: 1, length: 1) : nil
    guard let head = article ?? belowHundred(tokens) else { return nil }
    guard tokens.dropFirst(head.length).first == "hundred" else { return head }
    let gap = head.length + (tokens.dropFirst(head.length + 1).first == "and" ? 2 : 1)
    guard let tail = belowHundred(tokens.dropFirst(gap)) else {
      return (head.value * 100, head.length + 1)
    }
    return (head.value * 100 + tail.value, gap + tail.length)
  }

  private static func belowHundred(_ tokens: ArraySlice<String>) -> (value: Int, length: Int)? {
    guard let first = tokens.first else { return nil }
    if let value = words.firstIndex(of: first) { return (value, 1) }
    let parts = first.split(separator: "-").map(String.init)
    guard parts.count <= 2, let ten = parts.first.flatMap(tens.firstIndex) else { return nil }
    let next = parts.count == 2 ? parts[1] : tokens.dropFirst().first ?? ""
    guard let unit = words[1...9].firstIndex(of: next) else {
      return parts.count == 1 ? ((ten + 2) * 10, 1) : nil
    }
    return ((ten + 2) * 10 + unit, parts.count == 2 ? 1 : 2)
  }

  // MARK: Chinese

  private static let digits: [String: Int] = [
    "零": 0, "〇": 0, "一": 1, "二": 2, "两": 2, "俩": 2, "三": 3, "仨": 3, "四": 4, "五": 5, "六": 6, "七": 7,
    "八": 8, "九": 9,
  ]
  private static let units: [String: Int] = ["十": 10, "百": 100, "千": 1000]

  /// Parses `十二`, `一千四百五十`, `一百五`, or digit by digit `六二`. Returns nil for an estimate
  /// such as `两三`.
  private static func chinese(_ tokens: ArraySlice<String>) -> (value: Int, length: Int)? {
    let run = Array(tokens.prefix { digits[$0] != nil || units[$0] != nil })
    guard !run.isEmpty, run.count < 10 else { return nil }
    let figures = run.compactMap { digits[$0] }
    if figures.count == run.count {
      let isEstimate = figures.count == 2 && (figures[1] == figures[0] + 1 || figures == [3, 5])
      return isEstimate ? nil : (figures.reduce(0) { $0 * 10 + $1 }, run.count)
    }
    var value = 0
    var figure = nil as Int?
    var lastUnit = 10_000
    var hasGap = false
    for token in run {
      if let unit = units[token] {
        guard unit < lastUnit else { return nil }
        value += (figure ?? 1) * unit
        figure = nil
        lastUnit = unit
        hasGap = false
      } else if digits[token] == 0 {
        hasGap = true
      } else {
        guard figure == nil else { return nil }
        figure = digits[token]
      }
    }
    // A final digit belongs to the next lower unit, as in `一百五` (150), unless a zero precedes
    // it.
    return (value + (figure ?? 0) * (hasGap ? 1 : lastUnit / 10), run.count)
  }
}
