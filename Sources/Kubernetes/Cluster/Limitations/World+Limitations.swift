import Messages
import Resources
import Simulation
import Store

// Routes limitations to the log, with the pod or container that each affects.
extension World {
  /// Reports a limitation that a program has run into. It counts as affecting a container only if
  /// the container's own program or probe caused it, rather than a typed command.
  package mutating func report(
    _ limitation: Limitation, at place: ProcessContext.Place, process: Int?
  ) {
    guard case .container(_, let pod, let name) = place,
      process.map({ processes[$0].isFromPodSpec }) ?? true
    else {
      limitations.report(limitation)
      return
    }
    limitations.report(limitation, affecting: pod.isEmpty ? name : pod)
  }

  /// Reports a limitation that a component has run into during an event.
  mutating func report(_ limitation: Limitation, during event: EventID) {
    if let image = ImageLimitations.image(in: limitation) {
      guard let note = minikubeAdvice(for: image, isPulled: true) else {
        return reportUnknownImage(image)
      }
      limitations.report(note)
      return
    }
    switch journal[event]?.signal.body {
    case .wake(.kubelet, .sync(let pod))?, .wake(.kubelet, .runtime(let pod, _, _))?:
      limitations.report(limitation, affecting: pod)
    default: limitations.report(limitation)
    }
  }

  /// Reports the limitations that a user's request runs into. `index` is the history index of the
  /// first change that it committed.
  mutating func reportLimitations(of request: Request, changesFrom index: Int) {
    if let limitation = AddOnLimitations.limitation(of: request, api) {
      limitations.report(limitation)
    }
    if let advice = BuiltInObjects.advice(about: request, api) { limitations.report(advice) }
    if controlPlane == nil, let advice = BuiltInObjects.advice(aboutSystemPods: request, api) {
      limitations.report(advice)
    }
    let isGKE = self.isGKE
    for index in index..<api.store.history.endIndex {
      let change = api.store.history[index]
      limitations.report(addedBy: change, api.types[change.kind], api.release, isGKE: isGKE)
      if let advice = change.new.flatMap({ BuiltInObjects.advice(aboutRoleOf: $0, api) }) {
        limitations.report(advice)
      }
      reportDesktopDifference(of: change)
      for limitation in AddOnLimitations.limitations(after: change, api) {
        limitations.report(limitation)
      }
    }
  }

  mutating func reportIngressLimitations(of change: Change) {
    if podControllers.isEmpty { return }
    for limitation in ingressStore.limitations(of: change) { limitations.report(limitation) }
  }
}

extension System {
  /// Reports a note for the tutor to show, outside any pipe or redirection. Does nothing for nil.
  package mutating func report(_ limitation: Limitation?) {
    guard let limitation else { return }
    limitations.append(limitation)
    commandHasNote = true
    if limitation.isAdvice { return }
    lastLimitation = Shared(wrappedValue: limitation)
  }
}
