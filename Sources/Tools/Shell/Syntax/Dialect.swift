import Cluster

/// The real shell whose syntax and messages apply.
enum Dialect: Sendable { case bash, ash, dash }

extension System {
  /// True if the shell is dash, whose builtins (such as `echo`) differ from the coreutils programs.
  var isInDash: Bool { session.isPOSIX && dialect == .dash }

  /// Machines have bash at the prompt. `sh` is dash on Debian, ash with BusyBox, and bash on Red Hat.
  var dialect: Dialect {
    if session.isBash { return .bash }
    guard case .container = context.place else { return session.isPOSIX ? .dash : .bash }
    let base: ImageBase = imageBase
    if base.isBusybox { return .ash }
    return base == .redhat ? .bash : .dash
  }
}
