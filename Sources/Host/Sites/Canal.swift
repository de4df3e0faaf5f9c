extension Sites {
  /// Calico's `canal.yaml`: flannel carries the pods' packets, and Calico enforces NetworkPolicies.
  ///
  /// The fields of its own kinds are not checked.
  package static func canal(version: String = "v3.30.3") -> String {
    canalAccounts + calicoDefinitions + canalPrograms(version)
  }

  /// Calico's kinds: the name, its plural, and whether it belongs to a namespace.
  private static let calicoKinds: [(kind: String, plural: String, isNamespaced: Bool)] = [
    ("BGPConfiguration", "bgpconfigurations", false),
    ("BGPFilter", "bgpfilters", false),
    ("BGPPeer", "bgppeers", false),
    ("BlockAffinity", "blockaffinities", false),
    ("CalicoNodeStatus", "caliconodestatuses", false),
    ("ClusterInformation", "clusterinformations", false),
    ("FelixConfiguration", "felixconfigurations", false),
    ("GlobalNetworkPolicy", "globalnetworkpolicies", false),
    ("GlobalNetworkSet", "globalnetworksets", false),
    ("HostEndpoint", "hostendpoints", false),
    ("IPAMBlock", "ipamblocks", false),
    ("IPAMConfig", "ipamconfigs", false),
    ("IPAMHandle", "ipamhandles", false),
    ("IPPool", "ippools", false),
    ("IPReservation", "ipreservations", false),
    ("KubeControllersConfiguration", "kubecontrollersconfigurations", false),
    ("NetworkPolicy", "networkpolicies", true),
    ("NetworkSet", "networksets", true),
    ("StagedGlobalNetworkPolicy", "stagedglobalnetworkpolicies", false),
    ("StagedKubernetesNetworkPolicy", "stagedkubernetesnetworkpolicies", true),
    ("StagedNetworkPolicy", "stagednetworkpolicies", true),
    ("Tier", "tiers", false),
  ]

  private static var calicoDefinitions: String {
    let free = "type: object\nx-kubernetes-preserve-unknown-fields: true"
    let own = calicoKinds.map { row in
      definition(
        row.kind, row.plural, group: "crd.projectcalico.org", version: "v1",
        isNamespaced: row.isNamespaced, hasStatus: false, columns: [age], schema: free)
    }
    let admin = [
      ("AdminNetworkPolicy", "adminnetworkpolicies", "anp"),
      ("BaselineAdminNetworkPolicy", "baselineadminnetworkpolicies", "banp"),
    ].map { kind, plural, short in
      definition(
        kind, plural, group: "policy.networking.k8s.io", version: "v1alpha1", short: short,
        isNamespaced: false,
        annotations:
          "{api-approved.kubernetes.io: 'https://github.com/kubernetes-sigs/network-policy-api/pull/30'}",
        columns: [age], schema: free)
    }
    return (own + admin).joined()
  }
}
