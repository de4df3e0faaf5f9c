import Files

extension System {
  /// True when the program has a part of root's power, most of which no runtime leaves a container unless it is asked to.
  package mutating func has(_ capability: Capabilities) -> Bool {
    let has =
      fileUser.has(capability) && world.fileUser(at: context.place).bounds.contains(capability)
    if case .flag(let flag) = tape.perform(at: { .flag(has) }) { return flag }
    return false
  }
}
