/// Why a plugin rejects a pod on a node (`framework.Status`).
package struct Rejection: Hashable, Sendable {
  package enum Code: String, Hashable, Sendable {
    /// Evicting other pods could help.
    case unschedulable = "Unschedulable"
    /// Preemption would not help.
    case unresolvable = "UnschedulableAndUnresolvable"
  }

  /// Empty if the rejection does not come from a single plugin.
  package let plugin: String
  package let code: Code
  package let reasons: [String]
  /// The resources that the node has too little of.
  var insufficientResources: [String] = []

  package init(_ plugin: String, _ code: Code, _ reasons: [String]) {
    self.plugin = plugin
    self.code = code
    self.reasons = reasons
  }

  init(_ plugin: String, _ code: Code, _ reason: String) { self.init(plugin, code, [reason]) }
}
