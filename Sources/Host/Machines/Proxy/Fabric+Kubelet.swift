extension Fabric {
  /// A starting kubelet ensures its firewall chain and its kernel parameters (`initNetworkUtil`,
  /// `setupKernelTunables`).
  package mutating func kubeletStarts(in here: NamespaceID) {
    self[here].netfilter?.ensure(RuleSet.kubeletRules, prepending: ["INPUT", "OUTPUT"])
    let tunables: KeyValuePairs<String, String> = [
      "vm.overcommit_memory": "1", "vm.panic_on_oom": "0", "kernel.panic": "10",
    ]
    for (name, value) in tunables where setting(name, here) != value { _ = set(name, value, here) }
  }
}
