extension Timestamp {
  private static let days = [
    "Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday",
  ]
  private static let months = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September",
    "October", "November", "December",
  ]

  /// Formats like `strftime`, including GNU's `%-d` and `%3N`.
  public func formatted(_ format: String) -> String {
    let seconds = seconds
    let time = civil
    var result = ""
    var rest = format.unicodeScalars[...]
    func padded(_ number: Int64, _ width: Int, _ filler: Character = "0") -> String {
      let digits = String(number)
      return String(repeating: filler, count: max(0, width - digits.utf8.count)) + digits
    }
    func twoDigits(_ number: Int, _ filler: Character = "0") -> String {
      padded(Int64(number), 2, filler)
    }
    while let scalar = rest.popFirst() {
      guard scalar == "%", var letter = rest.popFirst() else {
        result.unicodeScalars.append(scalar)
        continue
      }
      var digits: Int?
      if letter == "-", let next = rest.popFirst() {
        let text = formatted("%\(next)")
        result += text.count > 1 && text.hasPrefix("0") ? String(text.dropFirst()) : text
        continue
      }
      if ("0"..."9").contains(letter), rest.first == "N" {
        digits = Int(letter.value - 48)
        letter = rest.removeFirst()
      }
      switch letter {
      case "Y": result += String(time.year)
      case "y": result += twoDigits(time.year % 100)
      case "m": result += twoDigits(time.month)
      case "d": result += twoDigits(time.day)
      case "e": result += twoDigits(time.day, " ")
      case "H": result += twoDigits(time.hour)
      case "I": result += twoDigits((time.hour + 11) % 12 + 1)
      case "M": result += twoDigits(time.minute)
      case "S": result += twoDigits(time.second)
      case "p": result += time.hour < 12 ? "AM" : "PM"
      case "A": result += Self.days[time.weekday]
      case "a": result += time.weekdayName
      case "B": result += Self.months[time.month - 1]
      case "b", "h": result += time.monthName
      case "u": result += String(time.weekday == 0 ? 7 : time.weekday)
      case "w": result += String(time.weekday)
      case "j":
        let first = CivilTime(year: time.year, month: 1, day: 1).unixSeconds
        result += padded((seconds - first) / 86_400 + 1, 3)
      case "s": result += String(seconds)
      case "N":
        let nanoseconds = padded(microseconds - seconds * 1_000_000, 6) + "000"
        result += String(nanoseconds.prefix(digits ?? 9))
      case "F": result += formatted("%Y-%m-%d")
      case "T": result += formatted("%H:%M:%S")
      case "R": result += formatted("%H:%M")
      case "D": result += formatted("%m/%d/%y")
      case "c": result += formatted("%a %b %e %H:%M:%S %Y")
      case "Z": result += "UTC"
      case "z": result += "+0000"
      case "n": result += "\n"
      case "t": result += "\t"
      case "%": result += "%"
      default:
        result += "%"
        result.unicodeScalars.append(letter)
      }
    }
    return result
  }
}
