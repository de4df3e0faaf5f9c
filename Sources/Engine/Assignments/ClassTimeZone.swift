/// The time zone in which a class states its times and counts its days.
package struct ClassTimeZone: Sendable {
  /// Nil if the class has none, so that the machine's stands in for it.
  package let name: String?
  /// Seconds east of UTC at a Unix time.
  let offset: @Sendable (Int64) -> Int

  package init(name: String?, offset: @escaping @Sendable (Int64) -> Int) {
    self.name = name
    self.offset = offset
  }

  /// The offset when the zone's clocks show a time, which is given as if it were UTC.
  func offset(onClock time: Int64) -> Int { offset(time - Int64(offset(time))) }

  /// The times at which the offset changed, oldest first. It finds one change in each week.
  package func changes(in period: Range<Int64>) -> [Int64] {
    let week: Int64 = 7 * 86_400
    return stride(from: period.lowerBound, to: period.upperBound, by: Int(week)).compactMap {
      start in
      var before: Int64 = start
      var after: Int64 = min(start + week, period.upperBound)
      let first: Int = offset(before)
      guard offset(after) != first else { return nil }
      while after - before > 1 {
        let middle: Int64 = (before + after) / 2
        if offset(middle) == first { before = middle } else { after = middle }
      }
      return after
    }
  }
}
