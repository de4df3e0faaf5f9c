/// Whole numbers as people write them: digits, English words, Chinese numerals.
enum Numeral {
  /// A number in a text, and whether it is the first thing in it.
  struct Finding: Hashable {
    let value: Int
    let isFirst: Bool
  }

  /// The only number in a text; nil where there is none, or more than one.
  static func only(in text: String) -> Finding? {
    if let none = none(text) { return none }
    let text = Array(text)
    var found: [Finding] = []
    var place = 0
    while place < text.count {
      guard let (value, end) = number(in: text, at: place) else {
        place += 1
        continue
      }
      found.append(Finding(value: value, isFirst: place == 0))
      place = end
    }
    return found.count == 1 ? found[0] : nil
  }

  private static func number(in text: [Character], at place: Int) -> (value: Int, end: Int)? {
    let isWithinName = place > 0 && (text[place - 1].isASCIIWord || text[place - 1] == ".")
    if text[place].isDigit {
      // `10.244.0.3`, `pod4` and `2.5` are no counts.
      if isWithinName { return nil }
      var end = endOfDigits(in: text, from: place)
      // `1,450`
      while end + 3 < text.count, text[end] == ",", endOfDigits(in: text, from: end + 1) == end + 4
      {
        end += 4
      }
      if end + 1 < text.count, text[end] == ".", text[end + 1].isDigit { return nil }
      return Int(String(text[place..<end].filter(\.isDigit))).map { ($0, end) }
    }
    if text[place].isLetter, text[place].isASCII {
      guard !isWithinName else { return nil }
      return english(in: text, at: place)
    }
    return chinese(in: text, at: place)
  }

  private static func endOfDigits(in text: [Character], from place: Int) -> Int {
    text[place...].firstIndex { !$0.isDigit } ?? text.count
  }

  // MARK: English

  private static let words = [
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven",
    "twelve", "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
  ]
  private static let tens = [
    "twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety",
  ]

  /// `four`, `sixty-two`.
  private static func english(in text: [Character], at place: Int) -> (value: Int, end: Int)? {
    let (word, end) = word(in: text, at: place)
    if let value = words.firstIndex(of: word) { return (value, end) }
    guard let ten = tens.firstIndex(of: word) else { return nil }
    let value = (ten + 2) * 10
    if end + 1 < text.count, text[end] == "-" || text[end] == " " {
      let next = self.word(in: text, at: end + 1)
      if let unit = words[1...9].firstIndex(of: next.text) { return (value + unit, next.end) }
    }
    return (value, end)
  }

  private static func word(in text: [Character], at place: Int) -> (text: String, end: Int) {
    let end = text[place...].firstIndex { !$0.isASCIIWord } ?? text.count
    return (String(text[place..<end]), end)
  }

  // MARK: Chinese

  private static let digits: [Character: Int] = [
    "零": 0, "〇": 0, "一": 1, "二": 2, "两": 2, "三": 3, "四": 4, "五": 5, "六": 6, "七": 7, "八": 8, "九": 9,
  ]
  private static let units: [Character: Int] = ["十": 10, "百": 100, "千": 1000]

  /// `十二`, `一千四百五十`, and figure by figure `六二`.
  private static func chinese(in text: [Character], at place: Int) -> (value: Int, end: Int)? {
    var (value, figure, end) = (0, nil as Int?, place)
    while end < text.count {
      if let digit = digits[text[end]] {
        // Without a unit between them, figures stand side by side as Arabic ones do.
        let isAfterUnit =
          end > place && (units[text[end - 1]] != nil || text[end - 1] == "零" && value > 0)
        figure = isAfterUnit ? digit : (figure ?? 0) * 10 + digit
        if figure ?? 0 > 1_000_000 { return nil }
      } else if let unit = units[text[end]] {
        value += (figure ?? 1) * unit
        figure = nil
      } else {
        break
      }
      end += 1
    }
    return end > place ? (value + (figure ?? 0), end) : nil
  }

  // MARK: Nothing

  /// Words for no thing at all, which answer "how many" as well as a figure does.
  private static func none(_ text: String) -> Finding? {
    let isNone =
      ["none", "nothing", "nobody", "no", "无"].contains(text) || text.hasSuffix("没有")
    return isNone ? Finding(value: 0, isFirst: true) : nil
  }
}

extension Character {
  fileprivate var isDigit: Bool { ("0"..."9").contains(self) }
  fileprivate var isASCIIWord: Bool { isASCII && (isLetter || isNumber || self == "_") }
}
