import Cluster
import Tree

/// The common forms of `date -d` (GNU coreutils manual, "Date input formats").
struct DateInput {
  enum Outcome {
    /// Seconds since the epoch.
    case time(Int64)
    case invalid
    /// GNU date may accept it.
    case unsupported
    /// The year is outside 1 to 9999.
    case tooFar
  }

  private var words: ArraySlice<Substring>
  private var time: CivilTime
  private var hasDate: Bool = false
  private var hasTime: Bool = false
  private var hasWeekday: Bool = false
  private var isRelative: Bool = false
  private var months: Int = 0
  /// The offset that relative items and the time zone add.
  private var seconds: Int = 0

  private static let units: [Substring: (months: Int, seconds: Int)] = [
    "year": (12, 0), "month": (1, 0), "fortnight": (0, 1_209_600), "week": (0, 604_800),
    "day": (0, 86_400),
    "hour": (0, 3600), "minute": (0, 60), "min": (0, 60), "second": (0, 1), "sec": (0, 1),
  ]
  private static let counts: [Substring: Int] = ["last": -1, "this": 0, "next": 1]
  private static let days: [Substring: Int] = [
    "yesterday": -1, "today": 0, "now": 0, "tomorrow": 1,
  ]
  private static let monthNames: [String] = WordList.split(
    "january february march april may june july august september october november december")
  private static let weekdayNames: [String] = WordList.split(
    "sunday monday tuesday wednesday thursday friday saturday")

  /// - Parameter isBusybox: BusyBox has no relative items.
  static func parse(_ text: String, now: Int64, isBusybox: Bool) -> Outcome {
    if text.hasPrefix("@") {
      guard let time = Int64(text.dropFirst().prefix { $0 != "." }) else { return .invalid }
      return time.magnitude < 1 << 38 ? .time(time) : .tooFar
    }
    guard text.utf8.count < 200 else { return .unsupported }
    var input = DateInput(
      words: words(of: text.lowercased())[...], time: CivilTime(unixSeconds: now))
    while let word = input.words.popFirst() {
      guard input.read(word) else {
        // Short words may be time zones.
        return word.contains(where: \.isWholeNumber)
          || (3...4).contains(word.count) && input.hasTime || counts[word] != nil
          ? .unsupported : .invalid
      }
    }
    return isBusybox && input.isRelative ? .invalid : input.outcome(isEmpty: text.isEmpty)
  }

  /// Splits `2024-03-01t10:00+08:00` into date, time and zone, and `-1day` into count and unit.
  private static func words(of text: String) -> [Substring] {
    var spaced: String = ""
    var previous: Character = " "
    var isInTime: Bool = false
    for character in text {
      if previous.isWholeNumber && character.isLetter || isInTime && "+-".contains(character) {
        spaced += " "
      }
      if previous == "t", character.isWholeNumber { spaced += " " }
      isInTime = character == ":" || isInTime && (character.isWholeNumber || character == ".")
      if character != " " || !"+-".contains(previous) { spaced.append(character) }
      previous = character
    }
    return spaced.split { $0 == " " || $0 == "," }
  }

  private static func unit(_ word: Substring?) -> (months: Int, seconds: Int)? {
    word.flatMap { units[$0] ?? ($0.hasSuffix("s") ? units[$0.dropLast()] : nil) }
  }

  private static func number(_ word: Substring?) -> Int? {
    word.flatMap { Int32($0) }.map(Int.init)
  }

  private static func index(of word: Substring?, in names: [String]) -> Int? {
    names.firstIndex { $0[...] == word || $0.prefix(3) == word }
  }

  /// Parses the item that starts with `word`. Returns false if it is not recognized.
  private mutating func read(_ word: Substring) -> Bool {
    if let count = Self.number(word) ?? Self.counts[word], let unit = Self.unit(words.first) {
      words.removeFirst()
      add(count, unit)
    } else if let unit = Self.unit(word) {
      add(1, unit)
    } else if let count = Self.days[word] {
      add(count, (0, 86_400))
    } else if Self.index(of: word, in: Self.weekdayNames) != nil {
      hasWeekday = true
    } else if word.contains(":") {
      return readTime(word)
    } else if !["t", "z", "utc", "gmt"].contains(word) {
      return readDate(word)
    }
    return true
  }

  private mutating func add(_ count: Int, _ unit: (months: Int, seconds: Int)) {
    let isPast: Bool = words.first == "ago"
    if isPast { words.removeFirst() }
    months += (isPast ? -count : count) * unit.months
    seconds += (isPast ? -count : count) * unit.seconds
    isRelative = true
  }

  private mutating func readTime(_ word: Substring) -> Bool {
    let parts: [Int] = word.prefix { $0 != "." }.split(separator: ":").map { Self.number($0) ?? -1 }
    guard !hasTime, (2...3).contains(parts.count), !word.hasPrefix("+") else { return false }
    time.hour = parts[0]
    time.minute = parts[1]
    time.second = parts.count > 2 ? parts[2] : 0
    hasTime = true
    if words.first == "am" || words.first == "pm" {
      time.hour = time.hour % 12 + (words.removeFirst() == "pm" ? 12 : 0)
    } else if let zone = words.first, zone.hasPrefix("+") || zone.hasPrefix("-"),
      let offset = Self.number(zone.filter { $0 != ":" }[...])
    {
      // A signed number after a time is always a zone, even before a unit.
      words.removeFirst()
      seconds -= zone.count <= 3 ? offset * 3600 : offset / 100 * 3600 + offset % 100 * 60
    }
    return true
  }

  private mutating func readDate(_ word: Substring) -> Bool {
    let parts: [Int] = word.split { "-/".contains($0) }.map { Self.number($0) ?? -1 }
    if hasDate {
      guard word.count == 4, let year = Self.number(word) else { return false }
      time.year = year
    } else if let month = Self.index(of: word, in: Self.monthNames),
      let day = Self.number(words.popFirst())
    {
      time.month = month + 1
      time.day = day
    } else if let day = Self.number(word),
      let month = Self.index(of: words.first, in: Self.monthNames)
    {
      words.removeFirst()
      time.month = month + 1
      time.day = day
    } else if word.count == 8, let digits = Self.number(word) {
      time.year = digits / 10_000
      time.month = digits / 100 % 100
      time.day = digits % 100
    } else if parts.count == 3, parts[0] > 99 {
      time.year = parts[0]
      time.month = parts[1]
      time.day = parts[2]
    } else if parts.count == 3, parts[2] > 99, word.contains("/") {
      time.year = parts[2]
      time.month = parts[0]
      time.day = parts[1]
    } else {
      return false
    }
    hasDate = true
    return true
  }

  private func outcome(isEmpty: Bool) -> Outcome {
    guard hasDate || !hasWeekday else { return .unsupported }
    guard (1...9999).contains(time.year), months.magnitude < 100_000 else { return .tooFar }
    guard (1...12).contains(time.month),
      (1...CivilTime.days(inMonth: time.month, of: time.year)).contains(time.day),
      (0..<24).contains(time.hour), (0..<60).contains(time.minute), (0..<60).contains(time.second)
    else { return .invalid }
    let month: Int = time.year * 12 + time.month - 1 + months
    guard month >= 12 else { return .tooFar }
    // Days past the end of a month continue in the next one.
    let start: Int64 = CivilTime(year: month / 12, month: month % 12 + 1, day: 1).unixSeconds
    let clock: Int =
      !hasTime && (hasDate || isEmpty) ? 0 : time.hour * 3600 + time.minute * 60 + time.second
    let result: Int64 = start + Int64((time.day - 1) * 86_400 + clock + seconds)
    return result.magnitude < 1 << 38 ? .time(result) : .tooFar
  }
}
