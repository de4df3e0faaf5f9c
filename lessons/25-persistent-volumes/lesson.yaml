# PersistentVolumes, binding, StorageClasses, CSI and expansion.
# "persistent-volumes", "storage-classes" and "volumes" are pages under https://kubernetes.io/docs/concepts/storage/,
# and "csi" is https://kubernetes-csi.github.io/docs/. Go files are in https://github.com/kubernetes/kubernetes.
format: 1
id: persistent-volumes
version: 1
title: {en: Persistent volumes, zh-Hans: 持久卷}
summary:
  en: Write PersistentVolumes and StorageClasses, control what a claim binds to, and expand a volume.
  zh-Hans: 编写 PV 和 StorageClass，控制 PVC 绑定到哪个卷，并为卷扩容。
parts:
  - {title: {en: Write and bind volumes, zh-Hans: 编写并绑定 PV}, start: scene, minutes: 18}
  - {title: {en: "StorageClasses, CSI and expansion", zh-Hans: StorageClass、CSI 与扩容}, start: no-class, minutes: 19}
scene: objects
needs: [configuration-and-storage]
world:
  nodes: 1
  age: 5
  files: [disk.yaml, logs.yaml]
  objects:
    - disk.yaml
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-b}, spec: {storageClassName: manual, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/b}}}
    - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-c}, spec: {storageClassName: manual, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/c}}}

steps:
  # persistent-volumes, "Static" and "Binding". The smallest match: FindMatchingVolume in pv_helpers.go.
  - id: scene
    kind: walk
    autostart: true
    stage: pvc pv
    picture: pvc pv .spec.capacity.storage .spec.resources.requests.storage .status.capacity.storage
    needs: [{count: pv, equals: 3}, {count: pvc, equals: 0}, {count: sc, equals: 0}]
    run: kubectl apply -f logs.yaml
    pauses:
      - id: requested
        event: {change: created, kind: pvc, name: logs}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{object: pvc/logs, path: .spec.volumeName, equals: disk-a}]}
              - {id: b, when: [&logs-bound {object: pvc/logs, path: .spec.volumeName, equals: disk-b}]}
              - {id: c, when: [{object: pvc/logs, path: .status.phase, equals: Pending}]}
      - id: bound
        event: {change: bound, kind: pvc, name: logs}
        claims: [{object: pvc/logs, path: .status.capacity.storage, equals: 5Gi}]
        inspect: {command: kubectl get pvc logs, shows: 5Gi}

  # persistent-volumes, "Persistent Volumes", "Class" and "Access Modes".
  - id: write-pv
    kind: task
    picture: pvc/photos pv/photos .spec.capacity.storage .spec.storageClassName
    mark: [storageClassName, accessModes]
    before:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: photos}
        spec: {storageClassName: archive, accessModes: [ReadWriteOnce], resources: {requests: {storage: 30Gi}}}
        EOF
    needs: [{object: pvc/photos, path: .status.phase, equals: Pending}, {object: pv/photos, exists: false}]
    checks:
      - goal: {en: "The PV photos offers 50Gi at the host path /mnt/photos.", zh-Hans: "PV photos 的容量为 50Gi，使用宿主机路径 /mnt/photos。"}
        when:
          - &size {object: pv/photos, matches: {spec: {capacity: {storage: 50Gi}}}}
          - &host-path {object: pv/photos, matches: {spec: {hostPath: {path: {$anyOf: [/mnt/photos, /mnt/photos/]}}}}}
      - goal: {en: "The existing claim photos is bound to it.", zh-Hans: "现有的 PVC photos 已绑定到这个 PV。"}
        when:
          - &photos-bound {object: pvc/photos, matches: {spec: {volumeName: photos, storageClassName: archive}, status: {phase: Bound}}}
    hints:
      - {id: template, free: true}
      - {id: path, prompt: true, when: [{object: pv/photos}, {not: [*host-path]}]}
      - {id: size, prompt: true, when: [{object: pv/photos}, {not: [*size]}]}
      - {id: class, prompt: true, when: [{object: pv/photos, matches: {spec: {storageClassName: {$not: archive}}}}]}
      - {id: mode, prompt: true, when: [{object: pv/photos, matches: {spec: {accessModes: {$not: [ReadWriteOnce]}}}}]}
      - id: four-changes
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: photos
        spec:
          storageClassName: archive
          capacity: {storage: 50Gi}
          accessModes: [ReadWriteOnce]
          hostPath: {path: /mnt/photos}
        EOF
    others:
      - - &wrong-class sed 's/disk-a/photos/; s/20Gi/50Gi/; s|/mnt/a|/mnt/photos/|' disk.yaml | kubectl apply -f -
        - "kubectl patch pv photos -p 'spec: {storageClassName: archive}'"
    attempts:
      - {lines: *wrong-class, draws: class}
      - {lines: "sed 's/disk-a/photos/; s/manual/archive/; s|/mnt/a|/mnt/photos|' disk.yaml | kubectl apply -f -", draws: size}
      - {lines: "sed 's/disk-a/photos/; s/manual/archive/; s/20Gi/50Gi/' disk.yaml | kubectl apply -f -", draws: path}
      - {lines: "sed 's/disk-a/photos/; s/manual/archive/; s/20Gi/50Gi/; s|/mnt/a|/mnt/photos|; s/Once/Many/' disk.yaml | kubectl apply -f -", draws: mode}
    proves: [{count: sc, equals: 0}]

  # persistent-volumes, "Selector" and the claim's "Class". A reservation in claimRef: FindMatchingVolume.
  - id: selector
    kind: task
    picture: pvc/thumbs pv/disk-* labels .spec.capacity.storage
    points: 3
    before: [kubectl label pv disk-a media=ssd --overwrite, kubectl label pv disk-b disk-c media=hdd --overwrite]
    needs:
      - {object: pv/disk-a, matches: {spec: {storageClassName: manual}, status: {phase: Available}}}
      - {object: pv/disk-c, path: .status.phase, equals: Available}
      - {object: pvc/thumbs, exists: false}
    checks:
      - goal: {en: "The claim thumbs requests 1Gi and selects `media=ssd`.", zh-Hans: "PVC thumbs 请求 1Gi，并选择 `media=ssd`。"}
        when:
          - &one-gibibyte {object: pvc/thumbs, matches: {spec: {resources: {requests: {storage: 1Gi}}}}}
          - &selects {object: pvc/thumbs, matches: {spec: {selector: {matchLabels: {media: ssd}}}}}
      - goal: {en: "It's bound to the SSD.", zh-Hans: "这个 PVC 已绑定到 SSD。"}
        when: [{object: pvc/thumbs, matches: {spec: {volumeName: disk-a}, status: {phase: Bound}}}]
    hints:
      - {id: template, free: true}
      - {id: no-selector, prompt: true, when: [{object: pvc/thumbs}, {not: [*selects]}]}
      - {id: size, prompt: true, when: [{object: pvc/thumbs}, {not: [*one-gibibyte]}]}
      - {id: pending, prompt: true, when: [{object: pvc/thumbs, path: .status.phase, equals: Pending}]}
      - id: three-changes
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: thumbs
        spec:
          storageClassName: manual
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 1Gi}}
          selector:
            matchLabels: {media: ssd}
        EOF
    others:
      - ["sed 's/logs/thumbs/; s/2Gi/1024Mi/; s/^spec:/&\\n  selector: {matchExpressions: [{key: media, operator: In, values: [ssd]}]}/' logs.yaml | kubectl apply -f -"]
    attempts:
      - {lines: "sed 's/logs/thumbs/; s/2Gi/1Gi/' logs.yaml | kubectl apply -f -", draws: no-selector}
      - {lines: "sed 's/logs/thumbs/; s/^spec:/&\\n  selector: {matchLabels: {media: ssd}}/' logs.yaml | kubectl apply -f -", draws: size}
      - {lines: "sed 's/logs/thumbs/; s/2Gi/1Gi/; s/storageClassName.*/selector: {matchLabels: {media: ssd}}/' logs.yaml | kubectl apply -f -", draws: pending}

  # persistent-volumes, "Delete" and "Phase". hostPathDeleter in host_path.go deletes only under /tmp.
  - id: phases
    kind: walk
    autostart: true
    picture: pv/disk-b .spec.hostPath.path
    before: "kubectl patch pv disk-b -p 'spec: {persistentVolumeReclaimPolicy: Delete}'"
    needs: [*logs-bound, {object: pv/disk-c, path: .spec.persistentVolumeReclaimPolicy, equals: Retain}]
    run: kubectl delete pvc logs
    pauses:
      - id: released
        event: {change: phase, kind: pv, name: disk-b}
        claims: [{object: pv/disk-b, path: .status.phase, equals: Released}]
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{object: pv/disk-b, exists: false}]}
              - {id: b, when: [{object: pv/disk-b, path: .status.phase, equals: Available}]}
              - {id: c, when: [{object: pv/disk-b, path: .status.phase, equals: Failed}]}
      - id: failed
        event: {change: phase, kind: pv, name: disk-b}
        inspect: {command: "kubectl describe pv disk-b | grep ^Message", shows: deleter}

  # persistent-volumes, "Types of Persistent Volumes": hostPath is for tests on one node.
  - id: host-path
    kind: predict
    stage: nodes pvc
    picture: nodes pvc/photos /photos/cat.jpg
    form: choice
    world:
      nodes: 2
      age: 5
      files: [gallery.yaml]
      objects:
        - photos.yaml
        - &photos-claim {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: photos}, spec: {storageClassName: archive, accessModes: [ReadWriteOnce], resources: {requests: {storage: 30Gi}}}}
      lines:
        - &photo ssh node-1 'mkdir -p /mnt/photos; touch /mnt/photos/cat.jpg'
        - kubectl cordon node-2
        - kubectl apply -f gallery.yaml
        - kubectl rollout status deployment gallery
        - kubectl uncordon node-2
    needs: [&sees-photo {output: kubectl exec deploy/gallery -- ls /photos, contains: cat.jpg}]
    mark: [total]
    experiment:
      - kubectl cordon node-1
      - kubectl delete pod -l app=gallery
      - kubectl exec deploy/gallery -- ls -l /photos
    answer:
      choices:
        - {id: a, when: [*sees-photo]}
        - {id: b, when: [{rolledOut: deploy/gallery}, {not: [*sees-photo]}]}
        - {id: c, when: [{not: [{rolledOut: deploy/gallery}]}]}
    wrong: [a, c]
    proves: [{output: ssh node-1 ls /mnt/photos, contains: cat.jpg}]

  # volumes, "local". persistent-volumes, "Node Affinity".
  - id: local
    kind: task
    picture: nodes pod/gallery-* pvc/photos /photos/cat.jpg
    world:
      nodes: 2
      age: 5
      files: [photos.yaml]
      objects: [*photos-claim, gallery.yaml]
      lines: [*photo]
    checks:
      - goal: {en: "The node affinity of the PV photos allows only node-1.", zh-Hans: "PV photos 的节点亲和性只允许 node-1。"}
        when:
          - &pinned
            object: pv/photos
            matches: {spec: {nodeAffinity: {required: {nodeSelectorTerms: {$allOf: [{$exists: true}, {$every: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: {$only: [node-1]}}]}}]}}}}}
      - goal: {en: "gallery sees cat.jpg again.", zh-Hans: "gallery 又能看到 cat.jpg。"}
        when: [*photos-bound, *sees-photo]
    hints:
      - {id: template, free: true}
      - {id: node, prompt: true, when: [{object: pv/photos}, {not: [*pinned]}]}
      - {id: source, prompt: true, when: [*pinned, {not: [*host-path]}]}
      - {id: wait, prompt: true, when: [*photos-bound, {count: pods, selector: app=gallery, atLeast: 1}, {not: [{rolledOut: deploy/gallery}]}]}
      - id: append
    solution:
      - &affinity |-
        cat >> photos.yaml <<'EOF'
          nodeAffinity:
            required:
              nodeSelectorTerms:
              - matchExpressions:
                - {key: kubernetes.io/hostname, operator: In, values: [node-1]}
        EOF
      - kubectl apply -f photos.yaml && kubectl rollout status deployment gallery
    others:
      - [*affinity, "sed 's|/mnt/photos|&/|' photos.yaml | kubectl create -f -", sleep 15]
    attempts:
      - {lines: kubectl apply -f photos.yaml, draws: node}
      - {lines: [*affinity, sed s/mnt/srv/ photos.yaml | kubectl apply -f -], draws: source}
      - {lines: [*affinity, sed s/node-1/node-2/ photos.yaml | kubectl apply -f -], draws: node}
      - {lines: [*affinity, "sed 's/node-1/node-1, node-2/' photos.yaml | kubectl apply -f -"], draws: node}
      - {lines: [*affinity, kubectl apply -f photos.yaml], draws: wait}
    proves:
      - {output: "kubectl cordon node-1; kubectl delete pod -l app=gallery --wait=false; sleep 5; kubectl get pods", contains: Pending}

  # persistent-volumes, the claim's "Class": an omitted class differs from "".
  - id: no-class
    kind: predict
    stage: nodes sc pvc
    picture: pvc pv .spec.capacity.storage .spec.storageClassName
    form: choice
    world:
      base: cloud.yaml
      objects:
        - {apiVersion: v1, kind: PersistentVolume, metadata: {name: spare}, spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/spare}}}
    experiment:
      - kubectl apply -f drafts.yaml
      - kubectl describe pvc drafts | grep -E '^(StorageClass|Status|Volume):'
    answer:
      choices:
        - {id: a, when: [{object: pvc/drafts, path: .spec.volumeName, equals: spare}]}
        - {id: b, when: [{object: pvc/drafts, path: .status.phase, equals: Pending}]}
        - {id: c, when: [&provisioned {object: pvc/drafts, path: .spec.volumeName, contains: pvc-}]}
    wrong: [a, b]
    proves:
      - output: "sed 's/drafts/plain/; s/^spec:/&\\n  storageClassName: \"\"/' drafts.yaml | kubectl apply -f -; sleep 1; kubectl get pvc plain"
        contains: spare

  # storage-classes, "Volume binding mode".
  - id: zones
    kind: walk
    autostart: true
    picture: pod/editor pvc/drafts sc/basic
    needs:
      - *provisioned
      - {object: pod/editor, exists: false}
      - {object: sc/basic, path: .volumeBindingMode, equals: Immediate}
      - {output: kubectl describe pv, contains: "[zone-a]"}
    run: kubectl apply -f editor.yaml
    pauses:
      - id: created
        event: {change: created, kind: pod, name: editor}
        predict: {next: [{change: unschedulable, name: editor}, {change: created, kind: pv}, {change: bound, kind: pod, name: editor}]}
      - id: stuck
        event: {change: unschedulable, name: editor}
        picture: nodes pod/editor pvc/drafts scores
        inspect: {command: kubectl describe pv | grep Term, shows: zone-a}

  # storage-classes, "Default StorageClass", "Reclaim policy", "Volume expansion" and "Parameters".
  # The immutable fields: ValidateStorageClassUpdate.
  - id: write-class
    kind: task
    picture: sc .reclaimPolicy .allowVolumeExpansion
    mark: [is-default-class]
    needs:
      - {object: sc/zonal, exists: false}
      - &old-default {object: sc/basic, matches: &default {metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}}
    checks:
      - goal: {en: "zonal uses basic's provisioner, waits for a pod, and retains volumes.", zh-Hans: "zonal 使用 basic 的 provisioner，延迟绑定，并保留卷。"}
        when:
          - &settings {object: sc/zonal, matches: {provisioner: pd.csi.storage.gke.io, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}}
      - goal: {en: "zonal allows expansion.", zh-Hans: "zonal 允许扩容。"}
        when: [&expandable {object: sc/zonal, matches: {allowVolumeExpansion: true}}]
      - goal: {en: "zonal is the only default class, and basic still exists.", zh-Hans: "zonal 是唯一的默认类，basic 仍然存在。"}
        when: [&new-default {object: sc/zonal, matches: *default}, {object: sc/basic}, {not: [*old-default]}]
    hints:
      - {id: template, free: true}
      - {id: deleted, prompt: true, when: [{object: sc/basic, exists: false}]}
      - {id: settings, prompt: true, when: [{object: sc/zonal}, {not: [*settings]}]}
      - {id: expansion, prompt: true, when: [*settings, {not: [*expandable]}]}
      - {id: two-defaults, when: [*new-default, *old-default]}
      - id: values
    solution:
      - &zonal |-
        kubectl apply -f - <<'EOF'
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: zonal
          annotations:
            storageclass.kubernetes.io/is-default-class: "true"
        provisioner: pd.csi.storage.gke.io
        volumeBindingMode: WaitForFirstConsumer
        reclaimPolicy: Retain
        allowVolumeExpansion: true
        EOF
      - &demote kubectl annotate sc basic storageclass.kubernetes.io/is-default-class-
    others:
      - [sed s/true/false/ basic.yaml | kubectl apply -f -, *zonal]
      - [*zonal, kubectl delete -f editor.yaml -f drafts.yaml, *demote]
    waive:
      delete *drafts: The claim's empty disk is in the wrong zone, so deleting it is reasonable.
    attempts:
      - {lines: *zonal, draws: two-defaults}
      - {lines: sed s/basic/zonal/ basic.yaml | kubectl apply -f -, draws: settings}
      - {lines: [*zonal, kubectl delete sc basic], draws: deleted}
      - {lines: [*zonal, "kubectl patch sc zonal -p 'allowVolumeExpansion: false'", *demote], draws: expansion}

  # csi, deploying.html ("Controller Plugin" and "Node Plugin") and external-attacher.html.
  - id: csi
    kind: walk
    autostart: true
    picture: pod/editor pvc/drafts
    world: {base: cloud.yaml, lines: [*zonal, *demote, kubectl apply -f drafts.yaml]}
    run: kubectl apply -f editor.yaml
    pauses:
      - id: requested
        event: {change: event, by: pd.csi.storage.gke.io}
        inspect: {command: kubectl describe pvc drafts | grep selected-node, shows: node-2}
      - id: provisioned
        event: {change: created, kind: pv}
        picture: pod/editor pv .spec.csi.driver
        inspect: {command: kubectl describe pv | grep -A4 Source, shows: disks/zone-b}
      - id: mounted
        event: {change: started, kind: pod, name: editor}
        picture: nodes pvc/drafts mounts
        claims: [{object: pod/editor, path: .spec.nodeName, equals: node-2}]

  # persistent-volumes, "Expanding Persistent Volumes Claims". csi, volume-expansion.html.
  - id: expand
    kind: walk
    autostart: true
    picture: pod/editor pvc/drafts .spec.resources.requests.storage .spec.capacity.storage
    needs: [*expandable, {rolledOut: pod/editor}, &ten {object: pvc/drafts, path: .status.capacity.storage, equals: 10Gi}]
    run: "kubectl patch pvc drafts -p 'spec: {resources: {requests: {storage: 200Gi}}}'"
    pauses:
      - id: requested
        event: {change: updated, kind: pvc, name: drafts}
        claims: [*ten]
        predict: {next: [{change: created, kind: pv}, {change: updated, kind: pv}, {change: killing, name: editor}]}
      - id: resized
        event: {change: updated, kind: pv}
        inspect: {command: kubectl describe pvc drafts | grep Capacity, shows: 10Gi}
    proves:
      - &grown {object: pvc/drafts, path: .status.capacity.storage, equals: 200Gi}
      - {object: pod/editor, matches: {status: {containerStatuses: [{restartCount: 0, ready: true}]}}}

  # storage-classes, "Volume expansion". persistent-volumes, the warning about editing a PV's size.
  - id: shrink
    kind: predict
    picture: pvc/drafts .spec.resources.requests.storage .spec.capacity.storage
    result: text
    form: choice
    needs: [*grown]
    fails: ["kubectl patch pvc drafts *"]
    experiment: ["kubectl patch pvc drafts -p 'spec: {resources: {requests: {storage: 20Gi}}}'"]
    answer:
      choices:
        - {id: a, when: [&request-kept {object: pvc/drafts, path: .spec.resources.requests.storage, equals: 200Gi}]}
        - {id: b, when: [{not: [*grown]}]}
        - {id: c, when: [*grown, {not: [*request-kept]}]}
    wrong: [b, c]

  # persistent-volumes, "Expanding Persistent Volumes Claims".
  - id: grow
    kind: task
    picture: pvc .status.capacity.storage .spec.storageClassName plain
    points: 5
    world:
      base: cloud.yaml
      objects:
        - {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: bulk}, provisioner: pd.csi.storage.gke.io, volumeBindingMode: WaitForFirstConsumer}
        - albums.yaml
      lines: [sleep 10]
    checks:
      - goal: {en: "The driver has expanded both volumes of albums to 25Gi.", zh-Hans: "驱动已把 albums 的两个卷都扩容到 25Gi。"}
        when:
          - &first {object: pvc/data-albums-0, matches: &expanded {spec: {resources: {requests: {storage: 25Gi}}}, status: {capacity: {storage: 25Gi}}}}
          - &second {object: pvc/data-albums-1, matches: *expanded}
          - not:
              - &edited-by-hand
                output: kubectl get pv -o json --show-managed-fields
                matches: {items: [{metadata: {managedFields: [{manager: {$like: "kubectl*"}, fieldsV1: {"f:spec": {"f:capacity": {$exists: true}}}}]}}]}
      - goal: {en: "Both replicas run on their original volumes.", zh-Hans: "两个副本仍使用原来的卷正常运行。"}
        when:
          - {rolledOut: sts/albums, replicas: 2}
          - {object: pvc/data-albums-0, path: .spec.volumeName, unchanged: true}
          - {object: pvc/data-albums-1, path: .spec.volumeName, unchanged: true}
    hints:
      - {id: template, free: true}
      - {id: by-hand, prompt: true, when: [*edited-by-hand]}
      - id: statefulset
        prompt: true
        when: [{failed: true}, {any: [{typed: "kubectl * sts*"}, {typed: "kubectl * statefulset*"}]}]
      - {id: class, when: [{object: sc/bulk, matches: {allowVolumeExpansion: false}}]}
      - {id: one-left, when: [{any: [*first, *second]}]}
      - id: claims
    solution:
      - &allow "kubectl patch sc bulk -p 'allowVolumeExpansion: true'"
      - &both "kubectl patch pvc data-albums-0 data-albums-1 -p 'spec: {resources: {requests: {storage: 25Gi}}}'"
    others:
      - [*allow, "kubectl get pvc -o yaml | sed s/10Gi/25Gi/ | kubectl replace -f -"]
    attempts:
      - {lines: *both, draws: class}
      - {lines: [*allow, "kubectl patch pvc data-albums-0 -p 'spec: {resources: {requests: {storage: 25Gi}}}'"], draws: one-left}
      - {lines: ["kubectl patch $(kubectl get pv -o name) -p 'spec: {capacity: {storage: 25Gi}}'", *allow, *both], draws: by-hand}
      - {lines: "kubectl get sts albums -o yaml | sed s/10Gi/25Gi/ | kubectl replace -f -", draws: statefulset}

  - id: summary
    kind: text
    picture: pvc .status.capacity.storage plain
