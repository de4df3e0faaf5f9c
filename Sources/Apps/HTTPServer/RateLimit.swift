/// A token bucket for all of a server's requests.
struct RateLimit {
  private static let perSecond: Double = 50
  private static let burst: Double = 500

  private var available: Double = burst
  private var last: ContinuousClock.Instant = .now

  /// Takes a token for one request. Returns false if the bucket is empty.
  mutating func admit() -> Bool {
    let now: ContinuousClock.Instant = .now
    available = min(Self.burst, available + (now - last) / .seconds(1) * Self.perSecond)
    last = now
    guard available >= 1 else { return false }
    available -= 1
    return true
  }
}
