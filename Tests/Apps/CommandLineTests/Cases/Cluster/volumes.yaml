- id: shared-new-claim
  full: true
  source: kubernetes/pkg/scheduler/framework/plugins/volumebinding/binder.go
  world: kubeadm
  files:
    app.yaml: &shared |
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 3
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: store, mountPath: /store}]}]
            volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
  steps:
  - kubectl apply -f app.yaml
  - {run: kubectl get deploy web, out: 3/3}
  - {run: "kubectl get pods -o custom-columns=:.spec.nodeName --no-headers | sort -u | wc -l", out: ^1$}

- id: read-write-many-unsupported
  full: true
  source: rancher/local-path-provisioner, provisioner.go
  world: kubeadm
  files: {app.yaml: *shared}
  steps:
  - sed s/ReadWriteOnce/ReadWriteMany/ app.yaml | kubectl apply -f -
  - {run: kubectl describe pvc store, out: ProvisioningFailed.*only supports ReadWriteOnce}
  - {run: kubectl get deploy web, out: 0/3}
  - {run: why pvc/store, out: does not support accessModes ReadWriteMany}

- id: read-write-once-pod
  full: true
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes
  world: kubeadm
  files: {app.yaml: *shared}
  steps:
  - sed s/ReadWriteOnce/ReadWriteOncePod/ app.yaml | kubectl apply -f -
  - {run: kubectl get deploy web, out: 1/3}
  - {run: kubectl get events, out: ReadWriteOncePod access mode}

- id: unknown-provisioner
  source: kubernetes/pkg/controller/volume/persistentvolume/pv_controller.go
  files:
    claim.yaml: |
      ---
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: shared}, provisioner: nfs.csi.k8s.io}
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, spec: {storageClassName: shared, accessModes: [ReadWriteMany], resources: {requests: {storage: 2Gi}}}}
  steps:
  - {run: kubectl apply -f claim.yaml, notes: nfs.csi.k8s.io}
  - {run: kubectl get pvc store, out: Pending}

- id: multi-attach
  full: true
  source: kubernetes/pkg/controller/volume/attachdetach/reconciler/reconciler.go
  world: gke
  files:
    claim.yaml: |
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: on-NODE}
      spec:
        nodeSelector: {kubernetes.io/hostname: gke-demo-default-pool-7c1f9a3e-NODE}
        containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: store, mountPath: /store}]}]
        volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
  steps:
  - kubectl apply -f claim.yaml
  - sed s/NODE/6k2p/ pod.yaml | kubectl apply -f -
  - kubectl exec on-6k2p -- touch /store/kept
  - sed s/NODE/q8xd/ pod.yaml | kubectl apply -f -
  - run: kubectl describe pod on-q8xd
    out: FailedAttachVolume.*attachdetach-controller +Multi-Attach error .* already used by pod\(s\) on-6k2p
  - {run: why pod/on-q8xd, out: attached to another node for Pod on-6k2p}
  - kubectl delete pod on-6k2p
  - sleep 10
  - {run: kubectl exec on-q8xd -- ls /store, out: kept}

- id: local-volumes
  source: https://kubernetes.io/docs/concepts/storage/volumes/#local
  files:
    class.yaml: |
      ---
      {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}
    volume.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-NODE}
      spec:
        storageClassName: local
        capacity: {storage: 2Gi}
        accessModes: [ReadWriteOnce]
        local: {path: /mnt/ssd}
        nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [NODE]}]}]}}
    app.yaml: |
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        nodeSelector: {kubernetes.io/hostname: node-2}
        securityContext: {fsGroup: 2000}
        containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: store, mountPath: /store}]}]
        volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
  steps:
  - kubectl apply -f class.yaml
  - for n in node-1 node-2; do sed s/NODE/$n/ volume.yaml | kubectl apply -f -; done
  - kubectl apply -f app.yaml
  - {run: kubectl get pvc store, out: Bound +disk-node-2}
  - {run: kubectl describe pod web, out: 'NewMounter initialization failed for volume "disk-node-2" : path "/mnt/ssd" does not exist'}
  - on node-2 mkdir /mnt/ssd
  - sleep 10
  - {run: kubectl get pod web, out: 1/1 +Running}
  - {run: on node-2 touch /mnt/ssd/photo; kubectl exec web -- ls /store, out: ^photo$}
  - {run: on node-2 stat -c %g:%a /mnt/ssd, out: '^2000:2775$'}
  - {run: 'sed s/disk-NODE/disk-node-1/ volume.yaml | kubectl apply -f -', exit: 1, err: 'nodeAffinity: Invalid value.*field is immutable'}

- id: claim-protection
  source: kubernetes/pkg/controller/volume/pvcprotection/pvc_protection_controller.go, podUsesPVC
  world: kubeadm
  files:
    app.yaml: |
      ---
      {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: once}
      spec:
        restartPolicy: Never
        nodeSelector: {kubernetes.io/os: linux}
        containers: [{name: main, image: "busybox:1.36", command: ["true"], volumeMounts: [{name: store, mountPath: /store}]}]
        volumes: [{name: store, persistentVolumeClaim: {claimName: store}}]
  steps:
  - sed s/linux/plan9/ app.yaml | kubectl apply -f -
  - {run: kubectl delete pvc store --timeout=10s, exit: 0}
  - kubectl delete pod once
  - kubectl apply -f app.yaml
  - {run: kubectl get pod once, out: Completed}
  - kubectl delete pvc store --wait=false
  - {run: kubectl get pvc store, out: Terminating}
  - {run: why pvc/store, out: while Pod once uses it}
  - kubectl delete pod once
  - {run: kubectl get pvc store, err: NotFound, exit: 1}

- id: generic-ephemeral-volume
  full: true
  source: https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/#generic-ephemeral-volumes
  world: kubeadm
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: tmp, mountPath: /scratch}]}]
        volumes: [{name: tmp, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]
  steps:
  - kubectl apply -f pod.yaml
  - sleep 10
  - {run: "kubectl get pod,pvc", out: [1/1 +Running, web-tmp +Bound]}
  - kubectl delete pod web
  - {run: kubectl get pvc, err: No resources found}

- id: subpath-keeps-its-file
  source: https://kubernetes.io/docs/concepts/storage/volumes/#configmap
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {tier: one}}
      spec:
        containers:
        - name: web
          image: nginx:1.27
          env: [{name: KEY, value: mode}]
          volumeMounts:
          - {name: settings, mountPath: /whole}
          - {name: settings, mountPath: /etc/mode, subPathExpr: $(KEY)}
          - {name: settings, mountPath: /etc/absent, subPath: absent}
          - {name: facts, mountPath: /etc/labels, subPath: labels}
        volumes:
        - {name: settings, configMap: {name: settings}}
        - {name: facts, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
  steps:
  - kubectl create configmap settings --from-literal=mode=old
  - kubectl apply -f pod.yaml
  - kubectl patch configmap settings -p '{"data":{"mode":"new"}}'
  - kubectl label pod web tier=two --overwrite
  - sleep 90
  - {run: kubectl exec web -- cat /whole/mode /etc/mode /etc/labels, out: ^newoldtier="one"}
  - {run: kubectl exec web -- ls -ld /etc/absent, out: ^d}
  - {run: kubectl exec web -- touch /etc/mode, err: Read-only file system, exit: 1}
  - kubectl exec web -- nginx -s stop
  - {run: kubectl exec web -- cat /etc/mode /etc/labels, out: ^newtier="two"}

- id: subpath-of-writable-volume
  source: kubernetes/pkg/kubelet/kubelet_pods.go, makeMounts
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: box}
      spec:
        securityContext: {runAsUser: 1000}
        containers:
        - name: box
          image: busybox:1.36
          command: [sleep, "3600"]
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          volumeMounts: [{name: logs, mountPath: /all}, {name: logs, mountPath: /mine, subPathExpr: $(POD)}]
        volumes: [{name: logs, emptyDir: {}}]
  steps:
  - kubectl apply -f pod.yaml
  - {run: "kubectl exec box -- sh -c 'touch /mine/a; ls /all/box'", out: ^a$}
  - sed 's/(POD)/(OTHER)/; s/{name. box}/{name:\ other}/' pod.yaml | kubectl apply -f -
  - {run: kubectl describe pod other, out: [CreateContainerConfigError, missing value for OTHER]}

- id: file-and-directory-mismatch
  source: opencontainers/runc, libcontainer/rootfs_linux.go
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: NAME}
      spec:
        containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: settings, MOUNT}]}]
        volumes: [{name: settings, configMap: {name: settings}}]
  steps:
  - kubectl create configmap settings --from-literal=site=x
  - "sed 's/NAME/a/; s|MOUNT|mountPath: /etc/nginx/nginx.conf|' pod.yaml | kubectl apply -f -"
  - "sed 's/NAME/b/; s|MOUNT|mountPath: /etc/nginx, subPath: site|' pod.yaml | kubectl apply -f -"
  - "sed 's/NAME/c/; s|MOUNT|mountPath: /etc/nginx/nginx.conf, subPath: typo|' pod.yaml | kubectl apply -f -"
  - {run: kubectl describe pod a, out: [StartError, not a directory]}
  - {run: kubectl describe pod b, out: [StartError, not a directory]}
  - {run: why pod/c, out: [where a file belongs, subPath]}

- id: sources-that-cannot-mount
  source: kubernetes/pkg/volume (hostpath, nfs, csi, projected)
  files:
    run.sh: |
      kubectl apply -f - <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: $1}
      spec:
        nodeName: node-1
        containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: v, mountPath: /v}]}]
        volumes: [{name: v, $2}, {name: unused, configMap: {name: absent}}]
      END
  steps:
  - "sh run.sh a 'hostPath: {path: /srv/site, type: Directory}'"
  - "sh run.sh b 'hostPath: {path: /etc, type: File}'"
  - "sh run.sh c 'hostPath: {path: /var/run/docker.sock, type: Socket}'"
  - "sh run.sh d 'hostPath: {path: /no/such, type: FileOrCreate}'"
  - "sh run.sh e 'hostPath: {path: /dev/null, type: BlockDevice}'"
  - {run: "sh run.sh f 'nfs: {server: 192.0.2.9, path: /export}'", notes: nfs}
  - {run: "sh run.sh g 'csi: {driver: secrets-store.csi.k8s.io}'", notes: secrets-store}
  - {run: "sh run.sh h 'awsElasticBlockStore: {volumeID: vol-1}'", notes: awsElasticBlockStore}
  - "sh run.sh i 'persistentVolumeClaim: {claimName: absent}'"
  - kubectl create configmap settings --from-literal=a=b
  - "sh run.sh j 'projected: {sources: [{configMap: {name: settings, items: [{key: z, path: z}]}}]}'"
  - {run: kubectl get pods --no-headers | grep -c ContainerCreating, out: ^10$}
  - run: kubectl get events
    out:
    - /srv/site is not a directory
    - /etc is not a file
    - docker.sock is not a socket file
    - "open /no/such: no such file"
    - /dev/null is not a block device
    - "mount failed: exit status 32"
    - not found in the list of registered CSI drivers
    - external-attacher of ebs.csi.aws.com
    - error processing PVC default/absent
    - "non-existent config key: z"
  - {run: why pod/a, out: needs a directory at /srv/site}
  - on node-1 mkdir /srv/site
  - "sh run.sh k 'hostPath: {path: /srv/made, type: FileOrCreate}'"
  - "sh run.sh l 'hostPath: {path: /run/containerd/containerd.sock, type: Socket}'"
  - sleep 30
  - {run: kubectl get pods a k l --no-headers | grep -c Running, out: ^3$}
  - {run: on node-1 ls -l /srv/made, out: ^-}

- id: static-volume-rules
  source: kubernetes/pkg/controller/volume/persistentvolume/pv_controller.go, pkg/volume/hostpath/host_path.go
  files:
    disk.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete, hostPath: {path: /mnt/disk}}
    claim.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: store}
      spec: {volumeName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 9Gi}}}
  steps:
  - kubectl apply -f claim.yaml
  - kubectl apply -f disk.yaml
  - {run: kubectl describe pvc store, out: ["Status: +Pending", VolumeMismatch.*requested PV is too small]}
  - kubectl delete pvc store
  - sed s/9Gi/1Gi/ claim.yaml | kubectl apply -f -
  - {run: kubectl get pvc store, out: Bound}
  - kubectl delete pvc store
  - {run: kubectl describe pv disk, out: ["Status: +Failed", host_path deleter only supports /tmp]}
  - {run: kubectl delete pv disk --timeout=5s, exit: 0}
- id: a-patch-replaces-the-source-of-a-volume
  source: The patchStrategy of PodSpec.Volumes is merge,retainKeys
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 0
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: c, image: nginx}], volumes: [{name: data}]}
  steps:
  - kubectl apply -f web.yaml
  - "sed 's|name: data|&, hostPath: {path: /data}|' web.yaml | kubectl apply -f -"
  - {run: "kubectl get deployment web -o jsonpath='{..volumes}'", out: hostPath, lacks: emptyDir}

- id: a-foreground-deletion-of-a-pod-frees-its-ephemeral-claim
  world: gke
  source: kubernetes, pkg/controller/volume/pvcprotection (podUsesPVC)
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers: [{name: web, image: "nginx:1.27"}]
        volumes:
        - name: data
          ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}
  steps:
  - kubectl apply -f pod.yaml
  - kubectl wait --for=condition=Ready pod/web --timeout=120s
  - {run: kubectl get pvc, out: web-data +Bound}
  - kubectl delete pod web --cascade=foreground --timeout=60s
  - {run: "kubectl get pod,pvc,pv", err: No resources found}

- id: a-lost-claim-needs-a-volume-without-a-reservation
  source: kubernetes, pkg/controller/volume/persistentvolume (syncBoundClaim)
  files:
    storage.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /mnt/disk}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  steps:
  - kubectl apply -f storage.yaml
  - "kubectl patch pv disk -p 'spec: {claimRef: {uid: null}}'"
  - {run: kubectl get pvc, out: data +Lost}
  - {run: why pvc/data, out: Remove spec.claimRef}
  - "kubectl patch pv disk -p 'spec: {claimRef: null}'"
  - {run: kubectl get pvc, out: data +Bound}

- id: preemption-frees-an-exclusive-claim
  source: kubernetes/kubernetes, RemovePod in pkg/scheduler/framework/plugins/volumerestrictions
  world: single
  files:
    low.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOncePod], storageClassName: manual, hostPath: {path: /data}}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: disk}
      spec: {resources: {requests: {storage: 1Gi}}, accessModes: [ReadWriteOncePod], storageClassName: manual}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: low}
      spec:
        containers: [{name: web, image: nginx}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]
    high.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: high}
      spec:
        priorityClassName: high
        containers: [{name: web, image: nginx}]
        volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}]
  steps:
  - kubectl create priorityclass high --value=1000 && kubectl create -f low.yaml
  - kubectl wait --for=condition=Ready pod/low
  - kubectl create -f high.yaml
  - sleep 60
  - {run: kubectl get pods, out: high +1/1 +Running, lacks: low}
