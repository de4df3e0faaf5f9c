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
  typha_service_name: none
  canal_iface: ""
  masquerade: "true"
  veth_mtu: "0"
  cni_network_config: |-
    {
      "name": "k8s-pod-network",
      "cniVersion": "0.3.1",
      "plugins": [
        {
          "type": "calico",
          "log_level": "info",
          "log_file_path": "/var/log/calico/cni/cni.log",
          "datastore_type": "kubernetes",
          "nodename": "__KUBERNETES_NODE_NAME__",
          "mtu": __CNI_MTU__,
          "ipam": {
              "type": "host-local",
              "subnet": "usePodCidr"
          },
          "policy": {
              "type": "k8s"
          },
          "kubernetes": {
              "kubeconfig": "__KUBECONFIG_FILEPATH__"
          }
        },
        {
          "type": "portmap",
          "snat": true,
          "capabilities": {"portMappings": true}
        }
      ]
    }
  net-conf.json: |
    {
      "Network": "10.244.0.0/16",
      "Backend": {
        "Type": "vxlan"
      }
    }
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
- {apiGroups: [""], resources: [nodes], verbs: [watch, list, get]}
- {apiGroups: [""], resources: [pods], verbs: [get, list, watch]}
- apiGroups: [""]
  resources: [services, services/status]
  verbs: [get, list, update, watch]
- {apiGroups: [crd.projectcalico.org], resources: [ipreservations], verbs: [list]}
- apiGroups: [crd.projectcalico.org]
  resources: [blockaffinities, ipamblocks, ipamhandles, ipamconfigs, tiers]
  verbs: [get, list, create, update, delete, watch]
- {apiGroups: [crd.projectcalico.org], resources: [ippools], verbs: [list, watch]}
- apiGroups: [crd.projectcalico.org]
  resources: [hostendpoints]
  verbs: [get, list, create, update, delete, watch]
- apiGroups: [crd.projectcalico.org]
  resources: [clusterinformations]
  verbs: [get, list, create, update, watch]
- apiGroups: [crd.projectcalico.org]
  resources: [kubecontrollersconfigurations]
  verbs: [get, list, create, update, watch]
---
kind: ClusterRole
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: calico-node
rules:
- apiGroups: [""]
  resources: [serviceaccounts/token]
  resourceNames: [canal, calico-cni-plugin]
  verbs: [create]
- {apiGroups: [""], resources: [pods, nodes, namespaces], verbs: [get]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [watch, list]}
- {apiGroups: [""], resources: [endpoints, services], verbs: [watch, list, get]}
- {apiGroups: [""], resources: [configmaps], verbs: [get]}
- {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [watch, list]
- apiGroups: [policy.networking.k8s.io]
  resources: [adminnetworkpolicies, baselineadminnetworkpolicies]
  verbs: [watch, list]
- apiGroups: [""]
  resources: [pods, namespaces, serviceaccounts]
  verbs: [list, watch]
- {apiGroups: [""], resources: [pods/status], verbs: [patch]}
- apiGroups: [crd.projectcalico.org]
  resources:
  - globalfelixconfigs
  - felixconfigurations
  - bgppeers
  - bgpfilters
  - globalbgpconfigs
  - bgpconfigurations
  - ippools
  - ipreservations
  - ipamblocks
  - globalnetworkpolicies
  - stagedglobalnetworkpolicies
  - networkpolicies
  - stagednetworkpolicies
  - stagedkubernetesnetworkpolicies
  - globalnetworksets
  - networksets
  - clusterinformations
  - hostendpoints
  - blockaffinities
  - caliconodestatuses
  - tiers
  verbs: [get, list, watch]
- {apiGroups: [crd.projectcalico.org], resources: [tiers], verbs: [create]}
- apiGroups: [crd.projectcalico.org]
  resources: [ippools, felixconfigurations, clusterinformations]
  verbs: [create, update]
- apiGroups: [crd.projectcalico.org]
  resources: [caliconodestatuses]
  verbs: [update]
- {apiGroups: [""], resources: [nodes], verbs: [get, list, watch]}
- apiGroups: [crd.projectcalico.org]
  resources: [bgpconfigurations, bgppeers]
  verbs: [create, update]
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
  updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1}}
  template:
    metadata: {labels: {k8s-app: canal}}
    spec:
      nodeSelector: {kubernetes.io/os: linux}
      hostNetwork: true
      tolerations:
      - {effect: NoSchedule, operator: Exists}
      - {key: CriticalAddonsOnly, operator: Exists}
      - {effect: NoExecute, operator: Exists}
      serviceAccountName: canal
      securityContext: {seccompProfile: {type: RuntimeDefault}}
      terminationGracePeriodSeconds: 0
      priorityClassName: system-node-critical
      initContainers:
      - name: install-cni
        image: docker.io/calico/cni:<version>
        imagePullPolicy: IfNotPresent
        command: [/opt/cni/bin/install]
        envFrom:
        - {configMapRef: {name: kubernetes-services-endpoint, optional: true}}
        env:
        - name: CALICO_CNI_SERVICE_ACCOUNT
          valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}
        - {name: CNI_CONF_NAME, value: "10-canal.conflist"}
        - name: CNI_NETWORK_CONFIG
          valueFrom:
            configMapKeyRef: {name: canal-config, key: cni_network_config}
        - name: KUBERNETES_NODE_NAME
          valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
        - name: CNI_MTU
          valueFrom: {configMapKeyRef: {name: canal-config, key: veth_mtu}}
        - {name: SLEEP, value: "false"}
        volumeMounts:
        - {mountPath: /host/opt/cni/bin, name: cni-bin-dir}
        - {mountPath: /host/etc/cni/net.d, name: cni-net-dir}
        securityContext: {privileged: true}
      - name: mount-bpffs
        image: docker.io/calico/node:<version>
        imagePullPolicy: IfNotPresent
        command: [calico-node, "-init", "-best-effort"]
        volumeMounts:
        - {mountPath: /sys/fs, name: sys-fs, mountPropagation: Bidirectional}
        - mountPath: /var/run/calico
          name: var-run-calico
          mountPropagation: Bidirectional
        - {mountPath: /nodeproc, name: nodeproc, readOnly: true}
        securityContext: {privileged: true}
      containers:
      - name: calico-node
        image: docker.io/calico/node:<version>
        imagePullPolicy: IfNotPresent
        envFrom:
        - {configMapRef: {name: kubernetes-services-endpoint, optional: true}}
        env:
        - {name: DATASTORE_TYPE, value: kubernetes}
        - {name: USE_POD_CIDR, value: "true"}
        - {name: WAIT_FOR_DATASTORE, value: "true"}
        - {name: NODENAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - name: CALICO_CNI_SERVICE_ACCOUNT
          valueFrom: {fieldRef: {fieldPath: spec.serviceAccountName}}
        - {name: CALICO_NETWORKING_BACKEND, value: none}
        - {name: CLUSTER_TYPE, value: "k8s,canal"}
        - {name: FELIX_IPTABLESREFRESHINTERVAL, value: "60"}
        - {name: IP, value: ""}
        - {name: CALICO_DISABLE_FILE_LOGGING, value: "true"}
        - {name: FELIX_DEFAULTENDPOINTTOHOSTACTION, value: ACCEPT}
        - {name: FELIX_IPV6SUPPORT, value: "false"}
        - {name: FELIX_HEALTHENABLED, value: "true"}
        securityContext: {privileged: true}
        resources: {requests: {cpu: "250m"}}
        lifecycle: {preStop: {exec: {command: [/bin/calico-node, "-shutdown"]}}}
        livenessProbe:
          exec: {command: [/bin/calico-node, "-felix-live"]}
          periodSeconds: 10
          initialDelaySeconds: 10
          failureThreshold: 6
          timeoutSeconds: 10
        readinessProbe:
          httpGet: {path: /readiness, port: 9099, host: localhost}
          periodSeconds: 10
          timeoutSeconds: 10
        volumeMounts:
        - {mountPath: /host/etc/cni/net.d, name: cni-net-dir, readOnly: false}
        - {mountPath: /lib/modules, name: lib-modules, readOnly: true}
        - {mountPath: /run/xtables.lock, name: xtables-lock, readOnly: false}
        - {mountPath: /var/run/calico, name: var-run-calico, readOnly: false}
        - {mountPath: /var/lib/calico, name: var-lib-calico, readOnly: false}
        - {name: policysync, mountPath: /var/run/nodeagent}
        - {name: bpffs, mountPath: /sys/fs/bpf}
        - {name: cni-log-dir, mountPath: /var/log/calico/cni, readOnly: true}
      - name: kube-flannel
        image: docker.io/flannel/flannel:v0.24.4
        imagePullPolicy: IfNotPresent
        command: [/opt/bin/flanneld, "--ip-masq", "--kube-subnet-mgr"]
        securityContext: {privileged: true}
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: FLANNELD_IFACE
          valueFrom: {configMapKeyRef: {name: canal-config, key: canal_iface}}
        - name: FLANNELD_IP_MASQ
          valueFrom: {configMapKeyRef: {name: canal-config, key: masquerade}}
        volumeMounts:
        - {mountPath: /run/xtables.lock, name: xtables-lock, readOnly: false}
        - {name: flannel-cfg, mountPath: /etc/kube-flannel/}
      volumes:
      - {name: lib-modules, hostPath: {path: /lib/modules}}
      - name: var-run-calico
        hostPath: {path: /var/run/calico, type: DirectoryOrCreate}
      - name: var-lib-calico
        hostPath: {path: /var/lib/calico, type: DirectoryOrCreate}
      - name: xtables-lock
        hostPath: {path: /run/xtables.lock, type: FileOrCreate}
      - {name: sys-fs, hostPath: {path: /sys/fs/, type: DirectoryOrCreate}}
      - {name: bpffs, hostPath: {path: /sys/fs/bpf, type: Directory}}
      - {name: nodeproc, hostPath: {path: /proc}}
      - {name: flannel-cfg, configMap: {name: canal-config}}
      - {name: cni-bin-dir, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
      - {name: cni-net-dir, hostPath: {path: /etc/cni/net.d}}
      - {name: cni-log-dir, hostPath: {path: /var/log/calico/cni}}
      - name: policysync
        hostPath: {type: DirectoryOrCreate, path: /var/run/nodeagent}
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
