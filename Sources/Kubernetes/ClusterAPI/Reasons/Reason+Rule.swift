extension Reason {
  /// The facts of a reason, in a form that code can use. Code must make decisions from the rule,
  /// and never from the sentence.
  public enum Rule: Hashable, Sendable {
    /// Describes only an observed effect. Without a deeper reason, the cause is unknown.
    case symptom
    /// kubestep does not simulate the feature.
    case limitation
    /// The setting does not exist or is not set. `namedBy` is the reference to it.
    case missing(Setting, namedBy: Setting? = nil)
    /// Two values that must match do not: the setting has `wanted`, and its counterpart has
    /// `found`.
    case mismatch(Setting, wanted: String, found: String?)
    /// The value is wrong by itself.
    case invalid(Setting, value: String? = nil)
    case exceeded(Setting, needed: String, limit: String)
    /// The setting's value, such as a port or a name, is already in use.
    case taken(Setting, by: Setting? = nil)
    /// A policy or a permission check forbids it.
    case denied(Setting, by: Setting? = nil)
    /// Another setting covers or overrides it.
    case overridden(Setting, by: Setting)
    /// The setting is set, but nothing reads it.
    case unused(Setting)
    /// The setting's source has changed since the running value was read.
    case stale(Setting, running: String? = nil, source: String? = nil)
    /// It exists, but is stopped, unreachable or not ready.
    case unavailable(Setting)
    /// The setting has its documented effect, as `spec.paused` does.
    case applies(Setting)

    /// Every setting that the rule names.
    public var settings: [Setting] {
      switch self {
      case .missing(let first, let second?), .denied(let first, let second?),
        .taken(let first, let second?), .overridden(let first, let second):
        [first, second]
      default: setting.map { [$0] } ?? []
      }
    }

    /// The setting that a fix would change.
    public var setting: Setting? {
      switch self {
      case .symptom, .limitation: nil
      case .missing(let setting, let other), .denied(let setting, let other): other ?? setting
      case .overridden(_, let setting), .mismatch(let setting, _, _), .invalid(let setting, _),
        .exceeded(let setting, _, _), .taken(let setting, _), .stale(let setting, _, _),
        .unavailable(let setting), .applies(let setting), .unused(let setting):
        setting
      }
    }
  }
}
