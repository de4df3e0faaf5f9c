internal import Glibc
internal import Synchronization

/// A time zone as the C library knows it. FoundationEssentials alone always reports UTC.
package struct SystemTimeZone: Sendable {
  /// The C library has one current zone, which it takes from the environment.
  private static let lock = Mutex(())

  /// The zone of this process.
  package static let local = SystemTimeZone()

  /// A value of `TZ`; nil for the zone of this process.
  private var value: String?

  private init() {}

  /// Accepts a name in the tz database, such as `Asia/Shanghai`, or a POSIX rule, such as `CST-8`.
  package init?(named name: String) {
    let abbreviation: Substring =
      name.hasPrefix("<") ? name.prefix { $0 != ">" } + ">" : name.prefix(while: \.isLetter)
    let offset: Substring = name.dropFirst(abbreviation.count).drop { $0 == "+" || $0 == "-" }
    let isRule: Bool = abbreviation.count >= 3 && offset.first?.isNumber == true
    guard name == "UTC" || isRule || Self.file(of: name) != nil else { return nil }
    value = name
  }

  /// The name of the zone of this process, if it has one that `init(named:)` accepts.
  package static var localName: String? {
    var name: String = CurrentProcess.environment["TZ"] ?? "/etc/localtime"
    name = String(name.trimmingPrefix(":"))
    if name.hasPrefix("/") {
      guard let resolved = realpath(name, nil) else { return "UTC" }
      defer { free(resolved) }
      name = String(String(cString: resolved).split(separator: "/zoneinfo/").last ?? "")
    }
    return name.isEmpty ? "UTC" : SystemTimeZone(named: name)?.value
  }

  /// The path of a zone in the tz database.
  package static func file(of name: String) -> String? {
    let path: String = (CurrentProcess.environment["TZDIR"] ?? "/usr/share/zoneinfo") + "/" + name
    guard !name.hasPrefix("/"), !name.contains(".."), name != "localtime",
      (try? FileDescriptor.open(path).read(upTo: 4)) == Array("TZif".utf8)
    else { return nil }
    return path
  }

  /// Seconds east of UTC.
  package func utcOffset(at unixTime: Int64) -> Int {
    // `CurrentProcess.environment` is a lazy copy that child processes inherit, so read it before
    // `TZ` is changed.
    let original: String? = CurrentProcess.environment["TZ"]
    return Self.lock.withLock { _ in
      if let value { setenv("TZ", value, 1) }
      defer {
        if value != nil {
          if let original { setenv("TZ", original, 1) } else { unsetenv("TZ") }
        }
      }
      var instant = time_t(unixTime)
      var parts = tm()
      tzset()
      return localtime_r(&instant, &parts) == nil ? 0 : parts.tm_gmtoff
    }
  }
}
