extension Sites {
  /// The roles, the DaemonSet and the Deployment.
  static func canalPrograms(_ version: String) -> String {
    #"""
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
            image: docker.io/calico/cni:\#(version)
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
            image: docker.io/calico/node:\#(version)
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
            image: docker.io/calico/node:\#(version)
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
            image: docker.io/calico/kube-controllers:\#(version)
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

    """#
  }
}
