# Exam-sized tasks about storage.
format: 1
topic: storage
lesson: configuration-and-storage

tasks:
  - id: site-on-a-volume
    weight: 7
    step: recover
    study: {lesson: persistent-volumes, step: write-pv}
    full: true
    vars: {ns: [marketing, docs, press], app: [site, portal, pages], size: [1, 2], more: <size> + 3, word: [spring, summer, autumn]}
    world: {nodes: 1, age: 5, lines: [kubectl create namespace <ns>, "kubectl create deployment <app> -n <ns> --image=nginx:1.27", sleep 5]}
    title: {en: Persistent storage for a website, zh-Hans: 为网站配置持久化存储}
    ask:
      en: |
        The Deployment `<app>` in the namespace `<ns>` needs persistent storage.

        - Create the PersistentVolume `<app>-pv`: <more>Gi, `ReadWriteOnce`, storage class `manual`, host path `/srv/<app>`. It must be retained when its claim is deleted.
        - Create the PersistentVolumeClaim `<app>-content`, which requests <size>Gi and binds to that volume.
        - Mount the claim at `/usr/share/nginx/html` in the Deployment, and complete the rollout.
        - Store an `index.html` with the text `<word> sale` in the volume, so that nginx serves it.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `<app>` 需要持久化存储。

        - 创建 PV `<app>-pv`：容量 <more>Gi，访问模式 `ReadWriteOnce`，StorageClass 为 `manual`，宿主机路径为 `/srv/<app>`。删除 PVC 后必须保留该 PV；
        - 创建 PVC `<app>-content`，请求 <size>Gi，并绑定到该 PV；
        - 在 Deployment 中把该 PVC 挂载到 `/usr/share/nginx/html`，并完成滚动更新；
        - 在卷中保存内容为 `<word> sale` 的 `index.html`，由 nginx 对外提供。
    marks:
      - words: {en: The volume has the required settings, zh-Hans: PV 的配置符合要求}
        when:
          - {object: pv/<app>-pv, path: .spec, matches: {capacity: {storage: <more>Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, persistentVolumeReclaimPolicy: Retain, hostPath: {path: {$anyOf: [/srv/<app>, /srv/<app>/]}}}}
      - words: {en: The claim requests <size>Gi and is bound to the volume, zh-Hans: PVC 请求 <size>Gi，并已绑定到该 PV}
        when:
          - {object: "<ns>:pvc/<app>-content", matches: {spec: {volumeName: <app>-pv, resources: {requests: {storage: <size>Gi}}}, status: {phase: Bound}}}
      - words: {en: The Deployment runs with the claim mounted, zh-Hans: Deployment 已挂载该 PVC 并正常运行}
        step: mount
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: 1}
          - &site-mount {container: "<ns>:deploy/<app>", matches: {mounts: {/usr/share/nginx/html: {claim: <app>-content}}}}
      - words: {en: nginx serves the page from the volume, zh-Hans: nginx 提供的页面来自该卷}
        step: mount
        when:
          - *site-mount
          - {request: "http://localhost/", from: "<ns>:deploy/<app>", matches: {status: 200, body: {$word: <word> sale}}}
    solution:
      - &site-storage |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: <app>-pv}
        spec:
          storageClassName: manual
          capacity: {storage: <more>Gi}
          accessModes: [ReadWriteOnce]
          persistentVolumeReclaimPolicy: Retain
          hostPath: {path: /srv/<app>}
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: <app>-content}
        spec:
          storageClassName: manual
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: <size>Gi}}
        EOF
      - &site-patch kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"content","persistentVolumeClaim":{"claimName":"<app>-content"}}],"containers":[{"name":"nginx","volumeMounts":[{"name":"content","mountPath":"/usr/share/nginx/html"}]}]}}}}'
      - kubectl rollout status deployment <app> -n <ns>
      - &site-page kubectl exec -n <ns> deploy/<app> -- sh -c 'echo <word> sale > /usr/share/nginx/html/index.html'
    others:
      - ["ssh node-1 'mkdir -p /srv/<app>; echo <word> sale > /srv/<app>/index.html'", *site-storage, *site-patch]
    attempts:
      # The page is written to the old container, before the volume is mounted.
      - {lines: [*site-page, *site-storage, *site-patch], earns: 75}
      - {lines: [*site-storage, *site-page], earns: 50}
    explain:
      en: The claim must be in the Deployment's namespace and name the volume's storage class. A mount hides the image's files, so write the page after the rollout, or write it to the host path.
      zh-Hans: PVC 必须与 Deployment 位于同一命名空间，StorageClass 也要与 PV 一致。挂载会遮盖镜像中原有的文件，所以要在滚动更新完成后再写入页面，或者直接写到宿主机路径下。

  # https://kubernetes.io/docs/tasks/administer-cluster/change-default-storage-class/
  - id: storage-for-a-statefulset
    weight: 8
    step: claims
    study: {lesson: persistent-volumes, step: write-class}
    full: true
    vars: {ns: [data, backend, records], app: [cache, queue, sessions], class: [durable, retained, standard], size: [1, 2, 3]}
    world: kubeadm
    before: kubectl create namespace <ns>
    title: {en: Storage for a StatefulSet, zh-Hans: 为 StatefulSet 配置存储}
    ask:
      en: |
        - Create the StorageClass `<class>` with the provisioner `rancher.io/local-path`. It must provision a volume only when a Pod needs it, and retain the volume when the claim is deleted.
        - Make it the only default class. Keep the existing class.
        - In the namespace `<ns>`, create the StatefulSet `<app>` with 2 ready replicas of `redis:7`. Each gets its own <size>Gi volume of the new class at `/data`, from a claim template named `data`.
        - Write the name of the PersistentVolume that `<app>-1` uses to `~/<app>-volume.txt`.
      zh-Hans: |
        - 创建 StorageClass `<class>`，provisioner 为 `rancher.io/local-path`。要求有 Pod 使用时才创建卷，删除 PVC 后保留卷；
        - 把它设为唯一的默认 StorageClass，不要删除原有的 StorageClass；
        - 在命名空间 `<ns>` 中创建 StatefulSet `<app>`，运行 2 个就绪的 `redis:7` 副本。通过名为 `data` 的 PVC 模板，从新的 StorageClass 为每个副本分配 <size>Gi 的卷，挂载到 `/data`；
        - 把 `<app>-1` 所用 PV 的名称写入 `~/<app>-volume.txt`。
    marks:
      - words: {en: The StorageClass has the required settings, zh-Hans: StorageClass 的配置符合要求}
        when: [{object: sc/<class>, matches: {provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain}}]
      - words: {en: "It is the only default class, and the old class still exists", zh-Hans: 新的 StorageClass 是唯一的默认类，原有的类仍然存在}
        step: retain
        study: {lesson: persistent-volumes, step: write-class}
        when:
          - {object: sc/local-path}
          - {output: "kubectl get sc | awk '/[(]default[)]/ { print $1 }'", equals: <class>}
      - points: 2
        words: {en: Each of the two replicas has its own volume of the new class, zh-Hans: 两个副本各有一个来自新 StorageClass 的卷}
        step: access-modes
        when:
          - {rolledOut: "<ns>:sts/<app>", replicas: 2}
          - {container: "<ns>:pod/<app>-1", matches: {image: "redis:7", mounts: {/data: {claim: data-<app>-1}}}}
          - {object: "<ns>:pvc/data-<app>-0", matches: &own-claim {spec: {storageClassName: <class>, resources: {requests: {storage: <size>Gi}}}, status: {phase: Bound}}}
          - {object: "<ns>:pvc/data-<app>-1", matches: *own-claim}
      - words: {en: The file names the volume of <app>-1, zh-Hans: 文件中是 <app>-1 所用 PV 的名称}
        step: released
        when:
          - output: v=$(kubectl get pvc data-<app>-1 -n <ns> -o jsonpath={.spec.volumeName}); test -n "$v" && test "$(sed 's,.*/,,' ~/<app>-volume.txt | xargs)" = "$v" && echo same
            equals: same
    solution:
      - kubectl annotate sc local-path storageclass.kubernetes.io/is-default-class=false --overwrite
      - &new-class |-
        kubectl apply -f - <<'EOF'
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: <class>
          annotations: {storageclass.kubernetes.io/is-default-class: "true"}
        provisioner: rancher.io/local-path
        reclaimPolicy: Retain
        volumeBindingMode: WaitForFirstConsumer
        EOF
      - &stateful |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: <app>}
        spec:
          serviceName: <app>
          replicas: 2
          selector: {matchLabels: {app: <app>}}
          template:
            metadata: {labels: {app: <app>}}
            spec:
              containers:
                - {name: redis, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {storageClassName: <class>, accessModes: [ReadWriteOnce], resources: {requests: {storage: <size>Gi}}}
        EOF
      - &stateful-ready kubectl rollout status statefulset <app> -n <ns>
      - kubectl get pvc data-<app>-1 -n <ns> -o jsonpath={.spec.volumeName} > <app>-volume.txt
    others:
      - - kubectl get sc local-path -o yaml | sed '/^  name/s/local-path/<class>/; s/Delete/Retain/' | kubectl create -f -
        - kubectl annotate sc local-path storageclass.kubernetes.io/is-default-class-
        - *stateful
        - *stateful-ready
        - kubectl get pv | awk '/data-<app>-1/ { print $1 }' > <app>-volume.txt
    attempts:
      - {lines: [*new-class, *stateful, echo data-<app>-1 > <app>-volume.txt], earns: 60}
      - {lines: [kubectl delete sc local-path, *new-class], earns: 20}
    explain:
      en: The annotation `storageclass.kubernetes.io/is-default-class` marks a default class, so turn it off on the old one. A StatefulSet names each claim after the template and the Pod, and the claim's `spec.volumeName` is its volume.
      zh-Hans: 默认 StorageClass 由注解 `storageclass.kubernetes.io/is-default-class` 标记，因此要在原有的类上取消该注解。StatefulSet 用模板名加 Pod 名为 PVC 命名，PVC 的 `spec.volumeName` 就是对应的 PV。

  - id: move-to-a-larger-volume
    weight: 8
    step: retain
    full: true
    vars: {ns: [finance, legal, sales], app: [ledger, archive, uploads], size: [4, 5, 6], entry: [4711, 5208, 9034]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-a}, spec: {storageClassName: manual, persistentVolumeReclaimPolicy: Delete, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp/disk-a}}}
        - {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk-b}, spec: {storageClassName: bulk, capacity: {storage: 8Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/disk-b}}}
        - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: <app>-old, namespace: <ns>}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: <app>-old}}]}}}}
      lines:
        - kubectl rollout status deployment <app> -n <ns>
        - kubectl exec -n <ns> deploy/<app> -- sh -c 'echo invoice <entry> > /data/records.txt; echo version 3 > /data/schema.txt'
    title: {en: Move an application to another volume, zh-Hans: 把应用迁移到另一个卷}
    ask:
      en: |
        The Deployment `<app>` in the namespace `<ns>` has outgrown its claim `<app>-old`.

        - Create the claim `<app>-new`, which requests <size>Gi and binds to the unused PersistentVolume.
        - Make the Deployment run with the new claim at `/data`.
        - The files that are now in `/data` must still be there.
        - Delete the old claim. Its PersistentVolume must remain as a backup, with the status `Released`.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `<app>` 使用 PVC `<app>-old`，容量已经不够。

        - 创建 PVC `<app>-new`，请求 <size>Gi，并绑定到尚未使用的 PV；
        - 让 Deployment 把新的 PVC 挂载到 `/data` 并正常运行；
        - `/data` 中现有的文件在迁移后必须仍然存在；
        - 删除旧的 PVC，但要保留其 PV 作为备份，状态为 `Released`。
    marks:
      - words: {en: The new claim is bound to the unused volume, zh-Hans: 新的 PVC 已绑定到空闲的 PV}
        step: recover
        study: {lesson: persistent-volumes, step: write-pv}
        when: [{object: "<ns>:pvc/<app>-new", matches: {spec: {volumeName: disk-b, resources: {requests: {storage: <size>Gi}}}, status: {phase: Bound}}}]
      - words: {en: The Deployment runs with the new claim, zh-Hans: Deployment 使用新的 PVC 正常运行}
        step: mount
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: 1}
          - &new-mount {container: "<ns>:deploy/<app>", matches: {mounts: {/data: {claim: <app>-new}}}}
      - words: {en: The files are on the new volume, zh-Hans: 文件已迁移到新卷}
        when:
          - *new-mount
          - {output: kubectl exec -n <ns> deploy/<app> -- cat /data/records.txt /data/schema.txt, matches: {$like: "*invoice <entry>*version 3*"}}
      - words: {en: "The old claim is deleted, and its volume is retained with its files", zh-Hans: 旧的 PVC 已删除，其 PV 和文件得到保留}
        when:
          - {object: "<ns>:pvc/<app>-old", exists: false}
          - {object: pv/disk-a, matches: {spec: {persistentVolumeReclaimPolicy: Retain}, status: {phase: Released}}}
          - {output: ssh node-1 cat /tmp/disk-a/records.txt, contains: invoice <entry>}
    solution:
      - &retain kubectl patch pv disk-a -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - &new-claim |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: <app>-new}
        spec: {storageClassName: bulk, accessModes: [ReadWriteOnce], resources: {requests: {storage: <size>Gi}}}
        EOF
      - kubectl cp -n <ns> $(kubectl get pods -n <ns> -o jsonpath={.items[0].metadata.name}):/data saved
      - &switch kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"<app>-new"}}]}}}}'
      - &drop-old kubectl delete pvc <app>-old -n <ns>
      - for f in records.txt schema.txt; do kubectl cp -n <ns> saved/$f $(kubectl get pods -n <ns> -o jsonpath={.items[0].metadata.name}):/data/$f; done
    others:
      - ["ssh node-1 'mkdir -p /mnt/disk-b; cp /tmp/disk-a/* /mnt/disk-b/'", *new-claim, *switch, *retain, *drop-old]
      - - *retain
        - *new-claim
        - kubectl cp -n <ns> $(kubectl get pods -n <ns> -o jsonpath={.items[0].metadata.name}):/data ./backup
        - *switch
        - *drop-old
        - kubectl cp -n <ns> ./backup/. $(kubectl get pods -n <ns> -o jsonpath={.items[0].metadata.name}):/data
    attempts:
      - {lines: [*new-claim, *switch, *drop-old], earns: 50}
      - {lines: [*retain, *new-claim, *switch], earns: 50}
    explain:
      en: Set the old volume's reclaim policy to `Retain` before you delete its claim. A new claim doesn't bring the data along, so copy the files with `kubectl cp` or with a Pod that mounts both claims.
      zh-Hans: 删除旧的 PVC 之前，先把其 PV 的回收策略改为 `Retain`。数据不会自动迁移到新的 PVC，可以用 `kubectl cp` 复制，也可以用一个同时挂载两个 PVC 的 Pod 复制。
