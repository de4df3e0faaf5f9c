import Glibc

/// The machine's time zone. FoundationEssentials alone always reports UTC.
enum LocalTime {
  /// Seconds east of UTC at a Unix time.
  static func offset(at seconds: Int64) -> Int {
    var (instant, parts) = (time_t(seconds), tm())
    tzset()
    return localtime_r(&instant, &parts) == nil ? 0 : parts.tm_gmtoff
  }
}
