import Files

extension System {
  /// True if the program has a Linux capability. Container runtimes drop most capabilities by
  /// default.
  package mutating func has(_ capability: Capabilities) -> Bool {
    let has: Bool = world.capabilities(of: context.account, at: context.place).contains(capability)
    if case .flag(let flag) = tape.perform(at: { .flag(has) }) { return flag }
    return false
  }
}

extension World {
  /// The capabilities of an account, or of the place's own user. The workstation's user has root's rights only for files and signals.
  func capabilities(of account: FileUser?, at place: ProcessContext.Place) -> Capabilities {
    let defaultUser: FileUser = fileUser(at: place)
    let user: FileUser = account ?? defaultUser
    if user.user == 0 { return user.boundingSet.intersection(defaultUser.boundingSet) }
    return user.has(.kill) ? .kill : []
  }
}
