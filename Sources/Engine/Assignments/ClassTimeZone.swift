/// The time zone in which a class states its times and counts its days.
package struct ClassTimeZone: Sendable {
  /// Nil if the class has not set a zone. `offset` is then that of the machine's zone.
  package let name: String?
  /// Seconds east of UTC at a Unix time.
  let offset: @Sendable (Int64) -> Int

  package init(name: String?, offset: @escaping @Sendable (Int64) -> Int) {
    self.name = name
    self.offset = offset
  }

  /// The UTC offset at a local time.
  ///
  /// - Parameter time: the local date and time, converted to Unix seconds as if they were in UTC.
  func offset(onClock time: Int64) -> Int { offset(time - Int64(offset(time))) }

  /// The Unix times at which the offset changes, as for daylight saving time, oldest first. A
  /// binary search finds at most one change in each week.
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
