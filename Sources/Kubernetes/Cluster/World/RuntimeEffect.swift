import ClusterAPI

/// What a kubelet asks of its node's container runtime.
final class RuntimeEffect: CustomEffect {
  enum Action: Sendable {
    indirect case spawn(Process)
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
  var runtimeActions: [RuntimeEffect.Action] {
    custom.compactMap { ($0 as? RuntimeEffect)?.action }
  }

  mutating func spawn(_ process: Process) { add(RuntimeEffect(.spawn(process))) }

  mutating func stopContainer(node: String, pod: String, name: String) {
    add(RuntimeEffect(.stop(.container(node: node, pod: pod, name: name))))
  }

  mutating func ask(_ check: NetworkCheck, _ kind: HookKind, _ place: Place) {
    add(RuntimeEffect(.ask(check, kind, place)))
  }

  mutating func change(_ change: ContainerChange) { add(RuntimeEffect(.change(change))) }
}
