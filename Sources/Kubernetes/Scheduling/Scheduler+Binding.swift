import ClusterAPI
import Resources
import Tree

extension Scheduler {
  /// Sends a pod's binding to the API server, or defers it until the pod's claims are bound.
  mutating func bind(_ binding: Binding, _ effects: inout Effects) {
    guard let entry = queue[binding.pod] else { return }
    let pod = entry.pod
    let claims = entry.demand.content.claims
    if !claims.isEmpty {
      switch bindVolumes(claims, of: pod, on: binding.node, &effects) {
      case .bound: break
      case .waiting: return bindingsAwaitingVolumes.append(binding)
      case .conflict: return abandon(binding, &effects)
      }
    }
    lastTicket += 1
    bindings[lastTicket] = binding
    var request = Request(.create, Catalog.pods, namespace: pod.namespace, name: pod.name)
    request.subresource = "binding"
    request.user = .scheduler
    request.manager = "kube-scheduler"
    request.body = .binding(node: binding.node)
    request.rationale = binding.rationale
    effects.send(request, Ticket(lastTicket))
    effects.note(.placed(binding.pod, on: binding.node))
  }

  package mutating func receive(_ response: Response, _ ticket: Ticket, _ effects: inout Effects) {
    if let isLeader = elector?.receive(response, ticket, &recorder, &effects) {
      if isLeader { start(&effects) }
      return
    }
    if reflectors.receive(response, ticket, &effects) { return setTimers(&effects) }
    if let write = volumeWrites.removeValue(forKey: ticket.number) {
      if response.failure != nil { revert(write, &effects) }
      return
    }
    guard let binding = bindings.removeValue(forKey: ticket.number) else { return }
    guard response.failure != nil else {
      if let pod = response.record as? Object<Pod> {
        reportBound(pod, to: binding.node, &effects)
      }
      return
    }
    abandon(binding, &effects)
  }

  /// Undoes a failed binding and requeues the pod, unless it is gone (`handleBindingCycleError`).
  mutating func abandon(_ binding: Binding, _ effects: inout Effects) {
    if queue[binding.pod]?.subqueue == .binding {
      snapshot.remove(binding.pod)
      queue.markUnschedulable(binding.pod, [], at: effects.now)
      retryLater(queue.move(at: effects.now) { $0.rejectingPlugins.isEmpty }, &effects)
    }
    retryPods([.podGone], &effects)
    setTimers(&effects)
  }

  /// Retries the bindings that were waiting for their claims.
  mutating func retryVolumeWaiters(_ effects: inout Effects) {
    let waiting = bindingsAwaitingVolumes
    bindingsAwaitingVolumes = []
    for binding in waiting where queue[binding.pod]?.subqueue == .binding {
      bind(binding, &effects)
    }
  }

  // MARK: Preemption

  /// Deletes the victims, and clears the nominations of lower-priority pods to the same node
  /// (`prepareCandidate`).
  mutating func preempt(
    _ preemption: PreemptionChoice, on node: String, for entry: SchedulingQueue.Entry,
    _ effects: inout Effects
  ) {
    for victim in preemption.best.victims {
      let pod = victim.pod
      if !pod.metadata.isBeingDeleted {
        markDisrupted(pod, by: entry.pod.spec.schedulerName, &effects)
        var request = Request(.delete, Catalog.pods, namespace: pod.namespace, name: pod.name)
        request.user = .scheduler
        request.preconditionUID = pod.uid
        request.rationale = Rationale(
          .preemptor(entry.pod.key), choice: { preemption.choice(of: pod) })
        effects.send(request, Ticket(0))
      }
      let draft = EventDraft(
        object: pod, reason: "Preempted",
        message: "Preempted by pod \(entry.pod.uid) on node \(node)", isWarning: false)
      recorder.record(draft, from: entry.pod.spec.schedulerName, &effects)
    }
    guard let slot = snapshot.slot(of: node) else { return }
    for other in nominations.pods(on: slot, snapshot)
    where other.demand.content.priority < entry.demand.content.priority {
      nominations.remove(other.pod.key)
      if let waiting = queue[other.pod.key]?.pod {
        patchStatus(waiting, condition: nil, nomination: "", &effects)
      }
    }
  }

  private func markDisrupted(_ pod: Object<Pod>, by profile: String, _ effects: inout Effects) {
    let condition = PodCondition(
      type: "DisruptionTarget", status: "True", reason: "PreemptionByScheduler",
      message: "\(profile): preempting to accommodate a higher priority pod")
    // The cached status of a running pod is stale, so patch it instead of overwriting it.
    var status = PodStatus()
    status.set(condition, at: Time(effects.now))
    var request = Request(.patch, Catalog.pods, namespace: pod.namespace, name: pod.name)
    request.subresource = "status"
    request.user = .scheduler
    request.manager = "kube-scheduler"
    request.patchType = .strategic
    request.body = .tree(["status": ["conditions": status.tree["conditions"] ?? []]])
    effects.send(request, Ticket(0))
  }
}
