/// A size that only kubestep restricts. Code that reaches it fails with `text`, and never returns a
/// part of its result.
public struct Limit: Error, Hashable, Sendable {
  /// The largest number that is allowed. For a size, it is in bytes.
  public let count: Int
  /// The number with its unit: `1,000 processes`.
  public let amount: Text

  /// The texts follow the number.
  public init(_ count: Int, _ english: String, _ chinese: String) {
    self.count = count
    let number: String = Self.grouped(count)
    amount = Text("\(number) \(english)", "\(number) \(chinese)")
  }

  /// The texts follow `MiB`.
  public init(mebibytes: Int, _ english: String, _ chinese: String) {
    count = mebibytes << 20
    amount = Text("\(mebibytes) MiB \(english)", "\(mebibytes) MiB \(chinese)")
  }

  public static func nesting(_ levels: Int) -> Limit { Limit(levels, "levels of nesting", "层嵌套") }

  public var text: Text {
    Text("kubestep's limit is \(amount.english)", "kubestep 的上限是 \(amount.chinese)")
  }

  /// The line with which a program fails.
  public func message(from program: String) -> Text {
    Text("\(program): \(text.english)", "\(program): \(text.chinese)")
  }

  private static func grouped(_ number: Int) -> String {
    if number < 1_000 { return String(number) }
    return grouped(number / 1_000) + "," + String(number % 1_000 + 1_000).dropFirst()
  }
}
