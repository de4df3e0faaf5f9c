import ClusterAPI

/// A kubelet's request to its node's container runtime.
package final class RuntimeEffect: CustomEffect {
  package enum Action: Sendable {
    indirect case spawn(ProcessSpec)
    /// Ends a container's program.
    case stop(Place)
    /// A lifecycle hook's network request.
    indirect case ask(NetworkCheck, HookKind, Place)
    /// A change to containers' files and logs.
    case change(ContainerChange)
  }

  let action: Action

  init(_ action: Action) { self.action = action }
}

extension Effects {
  /// The latency of a message between two cluster components, in microseconds.
  package static let messageDelay: Int64 = 500

  package var runtimeActions: [RuntimeEffect.Action] {
    custom.compactMap { ($0 as? RuntimeEffect)?.action }
  }

  mutating func spawn(_ process: ProcessSpec) { add(RuntimeEffect(.spawn(process))) }

  mutating func stopContainer(node: String, pod: String, name: String) {
    add(RuntimeEffect(.stop(.container(node: node, pod: pod, name: name))))
  }

  mutating func ask(_ check: NetworkCheck, _ kind: HookKind, _ place: Place) {
    add(RuntimeEffect(.ask(check, kind, place)))
  }

  mutating func change(_ change: ContainerChange) { add(RuntimeEffect(.change(change))) }
}
