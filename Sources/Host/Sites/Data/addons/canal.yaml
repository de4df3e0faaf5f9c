apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: calico-kube-controllers
  namespace: kube-system
  labels: {k8s-app: calico-kube-controllers}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {k8s-app: calico-kube-controllers}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: calico-kube-controllers
  namespace: kube-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: canal
  namespace: kube-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: calico-cni-plugin
  namespace: kube-system
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: canal-config
  namespace: kube-system
data:
  cni_network_config: |-
    {
      "cniVersion": "0.3.1",
      "name": "k8s-pod-network",
      "plugins": [
        {
          "type": "calico",
          "nodename": "__KUBERNETES_NODE_NAME__",
          "kubernetes": {"kubeconfig": "__KUBECONFIG_FILEPATH__"},
          "ipam": {"type": "host-local", "subnet": "usePodCidr"}
        },
        {"type": "portmap", "capabilities": {"portMappings": true}}
      ]
    }
  net-conf.json: |
    {"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan"}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgpconfigurations.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: BGPConfiguration
    listKind: BGPConfigurationList
    plural: bgpconfigurations
    singular: bgpconfiguration
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgpfilters.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: BGPFilter
    listKind: BGPFilterList
    plural: bgpfilters
    singular: bgpfilter
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgppeers.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: BGPPeer
    listKind: BGPPeerList
    plural: bgppeers
    singular: bgppeer
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: blockaffinities.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: BlockAffinity
    listKind: BlockAffinityList
    plural: blockaffinities
    singular: blockaffinity
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: caliconodestatuses.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: CalicoNodeStatus
    listKind: CalicoNodeStatusList
    plural: caliconodestatuses
    singular: caliconodestatus
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clusterinformations.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: ClusterInformation
    listKind: ClusterInformationList
    plural: clusterinformations
    singular: clusterinformation
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: felixconfigurations.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: FelixConfiguration
    listKind: FelixConfigurationList
    plural: felixconfigurations
    singular: felixconfiguration
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: globalnetworkpolicies.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: GlobalNetworkPolicy
    listKind: GlobalNetworkPolicyList
    plural: globalnetworkpolicies
    singular: globalnetworkpolicy
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: globalnetworksets.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: GlobalNetworkSet
    listKind: GlobalNetworkSetList
    plural: globalnetworksets
    singular: globalnetworkset
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: hostendpoints.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: HostEndpoint
    listKind: HostEndpointList
    plural: hostendpoints
    singular: hostendpoint
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipamblocks.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: IPAMBlock
    listKind: IPAMBlockList
    plural: ipamblocks
    singular: ipamblock
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipamconfigs.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: IPAMConfig
    listKind: IPAMConfigList
    plural: ipamconfigs
    singular: ipamconfig
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipamhandles.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: IPAMHandle
    listKind: IPAMHandleList
    plural: ipamhandles
    singular: ipamhandle
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ippools.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: IPPool
    listKind: IPPoolList
    plural: ippools
    singular: ippool
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipreservations.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: IPReservation
    listKind: IPReservationList
    plural: ipreservations
    singular: ipreservation
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kubecontrollersconfigurations.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: KubeControllersConfiguration
    listKind: KubeControllersConfigurationList
    plural: kubecontrollersconfigurations
    singular: kubecontrollersconfiguration
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: networkpolicies.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Namespaced
  names:
    kind: NetworkPolicy
    listKind: NetworkPolicyList
    plural: networkpolicies
    singular: networkpolicy
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: networksets.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Namespaced
  names:
    kind: NetworkSet
    listKind: NetworkSetList
    plural: networksets
    singular: networkset
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stagedglobalnetworkpolicies.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: StagedGlobalNetworkPolicy
    listKind: StagedGlobalNetworkPolicyList
    plural: stagedglobalnetworkpolicies
    singular: stagedglobalnetworkpolicy
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stagedkubernetesnetworkpolicies.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Namespaced
  names:
    kind: StagedKubernetesNetworkPolicy
    listKind: StagedKubernetesNetworkPolicyList
    plural: stagedkubernetesnetworkpolicies
    singular: stagedkubernetesnetworkpolicy
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stagednetworkpolicies.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Namespaced
  names:
    kind: StagedNetworkPolicy
    listKind: StagedNetworkPolicyList
    plural: stagednetworkpolicies
    singular: stagednetworkpolicy
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tiers.crd.projectcalico.org
  annotations: {}
spec:
  group: crd.projectcalico.org
  scope: Cluster
  names:
    kind: Tier
    listKind: TierList
    plural: tiers
    singular: tier
    shortNames: []
    categories: []
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: adminnetworkpolicies.policy.networking.k8s.io
  annotations: {api-approved.kubernetes.io: 'https://github.com/kubernetes-sigs/network-policy-api/pull/30'}
spec:
  group: policy.networking.k8s.io
  scope: Cluster
  names:
    kind: AdminNetworkPolicy
    listKind: AdminNetworkPolicyList
    plural: adminnetworkpolicies
    singular: adminnetworkpolicy
    shortNames: [anp]
    categories: []
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: baselineadminnetworkpolicies.policy.networking.k8s.io
  annotations: {api-approved.kubernetes.io: 'https://github.com/kubernetes-sigs/network-policy-api/pull/30'}
spec:
  group: policy.networking.k8s.io
  scope: Cluster
  names:
    kind: BaselineAdminNetworkPolicy
    listKind: BaselineAdminNetworkPolicyList
    plural: baselineadminnetworkpolicies
    singular: baselineadminnetworkpolicy
    shortNames: [banp]
    categories: []
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns:
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-preserve-unknown-fields: true
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-kube-controllers
rules:
- {apiGroups: [""], resources: [nodes, pods, services], verbs: [get, list, watch]}
- {apiGroups: [crd.projectcalico.org], resources: ["*"], verbs: ["*"]}
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-node
rules:
# Felix reads policies and the objects that they select.
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch]
- apiGroups: [crd.projectcalico.org, policy.networking.k8s.io]
  resources: ["*"]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [namespaces, nodes, pods, serviceaccounts, services]
  verbs: [get, list, watch]
- {apiGroups: [""], resources: [nodes/status, pods/status], verbs: [patch, update]}
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-cni-plugin
rules:
- {apiGroups: [""], resources: [pods, nodes, namespaces], verbs: [get]}
- {apiGroups: [""], resources: [pods/status], verbs: [patch]}
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: flannel
rules:
- {apiGroups: [""], resources: [pods], verbs: [get]}
- {apiGroups: [""], resources: [nodes], verbs: [list, watch]}
- {apiGroups: [""], resources: [nodes/status], verbs: [patch]}
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-tier-getter
rules: [{apiGroups: [projectcalico.org], resources: [tiers], verbs: [get]}]
---
kind: ClusterRoleBinding
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-kube-controllers
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: calico-kube-controllers
subjects:
- {kind: ServiceAccount, name: calico-kube-controllers, namespace: kube-system}
---
kind: ClusterRoleBinding
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: canal-flannel
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel}
subjects: [{kind: ServiceAccount, name: canal, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: canal-calico
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: calico-node}
subjects: [{kind: ServiceAccount, name: canal, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: calico-cni-plugin
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: calico-cni-plugin
subjects: [{kind: ServiceAccount, name: calico-cni-plugin, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: calico-tier-getter
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: calico-tier-getter
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: User
  name: system:kube-controller-manager
---
kind: DaemonSet
apiVersion: apps/v1
metadata:
  name: canal
  namespace: kube-system
  labels: {k8s-app: canal}
spec:
  selector: {matchLabels: {k8s-app: canal}}
  template:
    metadata: {labels: {k8s-app: canal}}
    spec:
      serviceAccountName: canal
      priorityClassName: system-node-critical
      hostNetwork: true
      nodeSelector: {kubernetes.io/os: linux}
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 0
      volumes:
      - {name: cni, hostPath: {path: /etc/cni/net.d}}
      - {name: config, configMap: {name: canal-config}}
      initContainers:
      # Writes the CNI configuration to the node.
      - name: install-cni
        image: docker.io/calico/cni:<version>
        command: [/opt/cni/bin/install]
        env:
        - {name: CNI_CONF_NAME, value: 10-canal.conflist}
        - name: CNI_NETWORK_CONFIG
          valueFrom: {configMapKeyRef: {name: canal-config, key: cni_network_config}}
        - name: KUBERNETES_NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        volumeMounts: [{name: cni, mountPath: /host/etc/cni/net.d}]
        securityContext: {privileged: true}
      - name: mount-bpffs
        image: docker.io/calico/node:<version>
        command: [calico-node, -init]
        securityContext: {privileged: true}
      containers:
      # Turns NetworkPolicies into iptables rules.
      - name: calico-node
        image: docker.io/calico/node:<version>
        resources: {requests: {cpu: 250m}}
        readinessProbe:
          httpGet: {host: localhost, port: 9099, path: /readiness}
          timeoutSeconds: 10
        livenessProbe:
          exec: {command: [/bin/calico-node, -felix-live]}
          initialDelaySeconds: 10
          timeoutSeconds: 10
          failureThreshold: 6
        volumeMounts: [{name: cni, mountPath: /host/etc/cni/net.d}]
        securityContext: {privileged: true}
      # Carries pod traffic between nodes.
      - name: kube-flannel
        image: docker.io/flannel/flannel:v0.24.4
        command: [/opt/bin/flanneld, --ip-masq, --kube-subnet-mgr]
        volumeMounts: [{name: config, mountPath: /etc/kube-flannel}]
        securityContext: {privileged: true}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: calico-kube-controllers
  namespace: kube-system
  labels: {k8s-app: calico-kube-controllers}
spec:
  replicas: 1
  selector: {matchLabels: {k8s-app: calico-kube-controllers}}
  strategy: {type: Recreate}
  template:
    metadata:
      name: calico-kube-controllers
      namespace: kube-system
      labels: {k8s-app: calico-kube-controllers}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
      - {key: CriticalAddonsOnly, operator: Exists}
      - {key: node-role.kubernetes.io/master, effect: NoSchedule}
      - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
      serviceAccountName: calico-kube-controllers
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      priorityClassName: system-cluster-critical
      containers:
      - name: calico-kube-controllers
        image: docker.io/calico/kube-controllers:<version>
        imagePullPolicy: IfNotPresent
        env:
        - {name: ENABLED_CONTROLLERS, value: "node,loadbalancer"}
        - {name: DATASTORE_TYPE, value: kubernetes}
        livenessProbe:
          exec: {command: [/usr/bin/check-status, "-l"]}
          periodSeconds: 10
          initialDelaySeconds: 10
          failureThreshold: 6
          timeoutSeconds: 10
        readinessProbe:
          exec: {command: [/usr/bin/check-status, "-r"]}
          periodSeconds: 10
        securityContext: {runAsNonRoot: true}
