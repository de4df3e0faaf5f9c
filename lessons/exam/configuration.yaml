# Exam tasks about configuration, quotas and security contexts.
format: 1
topic: configuration
lesson: configuration-and-storage

tasks:
  - id: configmap-and-secret
    weight: 6
    step: secret
    vars: {pod: [shop, cart, blog], color: [red, green, blue], word: [swordfish, opensesame, friend]}
    world: {nodes: 2, age: 30}
    title: {en: Use a ConfigMap and a Secret, zh-Hans: 使用 ConfigMap 和 Secret}
    ask:
      en: |
        Create a ConfigMap named `settings` with the entry `color=<color>`, and a Secret named `access` with the entry `password=<word>`.

        Then run a Pod named `<pod>` that uses the image `nginx:1.27`. In its container:

        - Set the environment variable `COLOR` from the ConfigMap.
        - Mount the Secret so that the password is in the file `/etc/access/password`.
      zh-Hans: |
        创建 ConfigMap `settings`，包含 `color=<color>`；创建 Secret `access`，包含 `password=<word>`。

        然后运行 Pod `<pod>`，镜像为 `nginx:1.27`。容器要满足：

        - 环境变量 `COLOR` 的值引用该 ConfigMap。
        - 挂载该 Secret，使密码位于文件 `/etc/access/password` 中。
    marks:
      - words: {en: The ConfigMap and the Secret contain the entries, zh-Hans: ConfigMap 和 Secret 的内容正确}
        when:
          - {object: cm/settings, path: .data.color, equals: <color>}
          - {object: secret/access, matches: {stringData: {password: <word>}}}
      - words: {en: "The `nginx:1.27` container gets `COLOR=<color>` from the ConfigMap", zh-Hans: "`nginx:1.27` 容器从 ConfigMap 获得 `COLOR=<color>`"}
        step: consume
        when:
          - {container: pod/<pod>, matches: {image: "nginx:1.27", env: {COLOR: {configMap: settings}}}}
          - {output: kubectl exec <pod> -- printenv COLOR 2> /dev/null, equals: <color>}
      - words: {en: "`/etc/access/password` is mounted from the Secret", zh-Hans: "`/etc/access/password` 挂载自该 Secret"}
        when:
          - {container: pod/<pod>, file: /etc/access/password, matches: {secret: access, key: password}}
          - {output: kubectl exec <pod> -- cat /etc/access/password 2> /dev/null, equals: <word>}
    solution:
      - &configmap kubectl create configmap settings --from-literal=color=<color>
      - &secret kubectl create secret generic access --from-literal=password=<word>
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              env:
                - name: COLOR
                  valueFrom: {configMapKeyRef: {name: settings, key: color}}
              volumeMounts:
                - {name: access, mountPath: /etc/access}
          volumes:
            - name: access
              secret: {secretName: access}
        EOF
    others:
      - - kubectl create configmap settings --from-literal=color=<color> --from-literal=COLOR=<color>
        - printf <word> > password; kubectl create secret generic access --from-file=password
        - |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            containers: [{name: web, image: "nginx:1.27", envFrom: [{configMapRef: {name: settings}}], volumeMounts: [{name: all, mountPath: /etc/access/password, subPath: password}]}]
            volumes: [{name: all, projected: {sources: [{secret: {name: access}}]}}]
          EOF
    attempts:
      - lines:
          - *configmap
          - *secret
          - kubectl run <pod> --image=nginx:1.27 --env=COLOR=<color>
          - sleep 10
          - kubectl exec <pod> -- sh -c 'mkdir /etc/access; echo <word> > /etc/access/password'
        earns: 33
      - lines:
          - *configmap
          - *secret
          - |-
            kubectl create -f - <<'EOF'
            apiVersion: v1
            kind: Pod
            metadata: {name: <pod>}
            spec:
              containers: [{name: web, image: "nginx:1.27", env: [{name: COLOR, value: <color>}], envFrom: [{configMapRef: {name: settings}}], volumeMounts: [{name: access, mountPath: /etc/access}]}]
              volumes: [{name: access, secret: {secretName: access}}]
            EOF
        earns: 67
    explain:
      en: "`valueFrom.configMapKeyRef` sets a variable from one key, under any name. A Secret volume mounted at `/etc/access` has one file for each key."
      zh-Hans: "`valueFrom.configMapKeyRef` 可以用某个键的值设置任意名称的环境变量。把 Secret 卷挂载到 `/etc/access` 后，每个键对应目录下的一个文件。"

  - id: not-as-root
    weight: 4
    lesson: access-control
    step: run-as-user
    vars: {pod: [shop, cart, blog], uid: [1000, 2000, 3000]}
    world: {nodes: 2, age: 30}
    title: {en: Run a container as a non-root user, zh-Hans: 以非 root 用户运行容器}
    ask:
      en: |
        Create a Pod named `<pod>` that uses the image `busybox:1.36` and runs `sleep 100000`. Its container must run with user ID <uid> and must not allow privilege escalation.
      zh-Hans: |
        创建 Pod `<pod>`，镜像为 `busybox:1.36`，运行 `sleep 100000`。容器必须以用户 ID <uid> 运行，并禁止特权提升。
    marks:
      - words: {en: "The `busybox:1.36` container runs `sleep 100000` as user <uid>", zh-Hans: "`busybox:1.36` 容器以用户 <uid> 运行 `sleep 100000`"}
        when:
          - &busybox {container: pod/<pod>, matches: {image: "busybox:1.36"}}
          - &sleeps {lines: "kubectl exec <pod> -- ps -o args | grep -xE '(/[a-z/]*/)?sleep 100000s?'", atLeast: 1}
          - &ready {rolledOut: pod/<pod>}
          - {container: pod/<pod>, every: true, matches: {securityContext: {runAsUser: <uid>}}}
      - words: {en: It runs with privilege escalation disabled, zh-Hans: 运行中的容器已禁止特权提升}
        step: restricted
        when:
          - *ready
          - {container: pod/<pod>, every: true, matches: {securityContext: {allowPrivilegeEscalation: false}}}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          containers:
            - name: main
              image: busybox:1.36
              command: [sleep, "100000"]
              securityContext:
                runAsUser: <uid>
                allowPrivilegeEscalation: false
        EOF
    others:
      - - >-
          kubectl run <pod> --image=busybox:1.36 --dry-run=client -o json -- sh -c 'sleep 100000' |
          jq '.spec.securityContext = {runAsUser: <uid>, runAsNonRoot: true} | .spec.containers[0].securityContext.allowPrivilegeEscalation = false' | kubectl create -f -
      - - "kubectl run <pod> --image=busybox:1.36 --dry-run=client -o json -- sh -c 'sleep 100000; echo done' | jq '.spec.containers[0].securityContext = {runAsUser: <uid>, allowPrivilegeEscalation: false}' | kubectl create -f -"
    attempts:
      - lines: >-
          kubectl run <pod> --image=busybox:1.36 --dry-run=client -o json -- sleep 100000 |
          jq '.spec.containers[0].securityContext = {runAsUser: <uid>, privileged: false}' | kubectl create -f -
        earns: 50
      - lines: >-
          kubectl run <pod> --image=busybox:1.36 --dry-run=client -o json -- sleep 100000 |
          jq '.spec.securityContext.runAsUser = <uid> | .spec.containers[0].securityContext = {runAsUser: 0, allowPrivilegeEscalation: false}' | kubectl create -f -
        earns: 50
      - lines: "kubectl run <pod> --image=busybox:1.36 --dry-run=client -o json -- sh -c 'sleep 600; echo sleep 100000' | jq '.spec.containers[0].securityContext = {runAsUser: <uid>, allowPrivilegeEscalation: false}' | kubectl create -f -"
        earns: 50
    explain:
      en: "You can set `runAsUser` in the Pod's or the container's `securityContext`; the container's value wins. `allowPrivilegeEscalation: false` exists only at the container level."
      zh-Hans: "`runAsUser` 可以写在 Pod 或容器的 `securityContext` 里，容器级的设置优先。`allowPrivilegeEscalation: false` 只能写在容器级。"

  - id: quota
    weight: 5
    lesson: jobs-and-quotas
    step: quota
    vars: {ns: [red, green, blue], pods: [3, 4, 5]}
    world: {nodes: 2, age: 30, lines: [kubectl create namespace <ns>]}
    title: {en: Limit the Pods in a namespace, zh-Hans: 限制命名空间的 Pod 数量}
    ask:
      en: |
        Limit the namespace `<ns>` to <pods> Pods in total.

        Then test the limit: in that namespace, create a Deployment named `web` with 8 replicas of the image `nginx:1.27`. It must end up with exactly <pods> Pods, all of them ready.
      zh-Hans: |
        把命名空间 `<ns>` 的 Pod 总数限制为 <pods> 个。

        然后验证该限制：在该命名空间中创建 Deployment `web`，镜像为 `nginx:1.27`，副本数为 8。最终应当只有 <pods> 个 Pod，且全部就绪。
    marks:
      - words: {en: "A ResourceQuota limits `<ns>` to <pods> Pods", zh-Hans: "ResourceQuota 把 `<ns>` 的 Pod 数限制为 <pods> 个"}
        when: [{quota: <ns>, matches: {pods: <pods>}}]
      - words: {en: "`web` requests 8 replicas of `nginx:1.27` and has <pods>, all ready", zh-Hans: "`web` 期望 8 个 `nginx:1.27` 副本，实际有 <pods> 个且全部就绪"}
        when:
          - {object: "<ns>:deploy/web", matches: {spec: {replicas: 8}, status: {replicas: <pods>, readyReplicas: <pods>}}}
          - {container: "<ns>:deploy/web", matches: {image: "nginx:1.27"}}
          - {objects: pods, namespace: <ns>, matches: {$every: {spec: {containers: [{image: "nginx:1.27"}]}}}}
    solution:
      - &quota kubectl create quota limit -n <ns> --hard=pods=<pods>
      - &web kubectl create deployment web -n <ns> --image=nginx:1.27 --replicas=8
    others:
      - - kubectl create quota general -n <ns> --hard=services=10
        - kubectl create quota pod-count -n <ns> --hard=count/pods=<pods>
        - kubectl create deployment web -n <ns> --image=nginx:1.27
        - kubectl scale deployment web -n <ns> --replicas=8
    attempts:
      - {lines: [*web, sleep 5, *quota], earns: 50}
      - {lines: [kubectl create quota limit -n <ns> --hard=pods=<pods> --scopes=BestEffort, *web], earns: 50}
    explain:
      en: "A ResourceQuota is enforced when a Pod is created, so create it first: it doesn't remove existing Pods. The Deployment itself is accepted, and its ReplicaSet reports `FailedCreate` events."
      zh-Hans: "ResourceQuota 在创建 Pod 时生效，不会删除已有的 Pod，所以要先创建配额。Deployment 本身能创建成功，超出配额的 Pod 会在 ReplicaSet 上留下 `FailedCreate` 事件。"

  - id: locked-container
    weight: 5
    lesson: access-control
    step: run-as-user
    vars: {pod: [shop, cart, blog], group: [2000, 3000, 4000]}
    world: {nodes: 2, age: 30}
    title: {en: Harden a container, zh-Hans: 加固容器}
    ask:
      en: |
        Run a Pod named `<pod>` that uses the image `busybox:1.36` and the command `sleep 100000`. Configure its security context and volumes as follows:

        - The container's root filesystem is read-only.
        - The container drops all Linux capabilities and gets none back.
        - A writable `emptyDir` volume is mounted at `/data`, and files created there belong to group ID <group>.
      zh-Hans: |
        运行 Pod `<pod>`，镜像为 `busybox:1.36`，命令为 `sleep 100000`。按以下要求配置安全上下文和卷：

        - 容器的根文件系统只读。
        - 容器移除全部 Linux capabilities，且不再获得任何一项。
        - 在 `/data` 挂载可写的 `emptyDir` 卷，其中新建文件的属组 ID 为 <group>。
    marks:
      - words: {en: "The `busybox:1.36` container runs `sleep 100000` with a read-only root filesystem", zh-Hans: "`busybox:1.36` 容器运行 `sleep 100000`，根文件系统只读"}
        when:
          - *busybox
          - *sleeps
          - *ready
          - {container: pod/<pod>, every: true, matches: {securityContext: {readOnlyRootFilesystem: true}}}
      - words: {en: It runs without any capabilities, zh-Hans: 运行中的容器没有任何 capabilities}
        step: restricted
        when:
          - *ready
          - {container: pod/<pod>, every: true, matches: {securityContext: {privileged: false, capabilities: {drop: [ALL], add: null}}}}
      - words: {en: "`/data` is a writable `emptyDir` whose new files belong to group <group>", zh-Hans: "`/data` 是可写的 `emptyDir`，新建文件的属组为 <group>"}
        when:
          - {container: pod/<pod>, file: /data, matches: {emptyDir: {$exists: true}}}
          - any:
              - {object: pod/<pod>, path: .spec.securityContext.fsGroup, equals: <group>}
              - {container: pod/<pod>, matches: {securityContext: {runAsGroup: <group>}}}
          - {output: "kubectl exec <pod> -- sh -c 'touch /data/.new && stat -c %g /data/.new' 2> /dev/null", equals: <group>}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          securityContext:
            fsGroup: <group>
          containers:
            - name: main
              image: busybox:1.36
              command: [sleep, "100000"]
              securityContext:
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts: [{name: data, mountPath: /data}]
          volumes:
            - name: data
              emptyDir: {}
        EOF
    others:
      - - |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            securityContext: {runAsUser: 1000, runAsGroup: <group>}
            containers: [{name: app, image: "busybox:1.36", args: [sleep, "100000"], securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [NET_RAW, ALL]}}, volumeMounts: [{name: tmp, mountPath: /tmp}, {name: scratch, mountPath: /data/}]}]
            volumes: [{name: tmp, emptyDir: {}}, {name: scratch, emptyDir: {medium: Memory}}]
          EOF
    attempts:
      - lines: |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            securityContext: {fsGroup: <group>}
            containers: [{name: app, image: "busybox:1.36", args: [sleep, "100000"], securityContext: {readOnlyRootFilesystem: true, capabilities: {drop: [ALL], add: [SYS_ADMIN]}}, volumeMounts: [{name: data, mountPath: /data}]}]
            volumes: [{name: data, emptyDir: {}}]
          EOF
        earns: 67
      - lines: |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            securityContext: {runAsUser: 0, runAsGroup: <group>}
            containers: [{name: app, image: "busybox:1.36", args: [sleep, "100000"], securityContext: {readOnlyRootFilesystem: true, privileged: true, capabilities: {drop: [ALL]}}, volumeMounts: [{name: data, mountPath: /data}]}]
            volumes: [{name: data, hostPath: {path: /tmp}}]
          EOF
        earns: 33
    explain:
      en: "Set `readOnlyRootFilesystem` and `capabilities.drop: [ALL]` in the container's `securityContext`. `fsGroup` goes in the Pod's `securityContext`, because volumes belong to the Pod."
      zh-Hans: "`readOnlyRootFilesystem` 和 `capabilities.drop: [ALL]` 写在容器的 `securityContext` 里。卷属于 Pod，所以 `fsGroup` 要写在 Pod 的 `securityContext` 里。"
