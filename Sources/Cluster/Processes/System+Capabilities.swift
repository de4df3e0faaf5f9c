extension System {
  /// True when the program has CAP_SYS_TIME, which no runtime leaves a container unless it is asked to.
  package mutating func maySetClock() -> Bool {
    guard fileUser.user == 0 else { return false }
    guard case .container = context.place else { return true }
    let spec = world.container(at: context.place)?.spec
    let answer = tape.perform(at: {
      .flag(spec != nil && Capabilities.mask(of: spec) & (1 << 25) != 0)
    })
    if case .flag(let flag) = answer { return flag }
    return false
  }
}
