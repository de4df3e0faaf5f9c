# Exam-sized tasks about the design of Pods.
format: 1
topic: pods
lesson: workloads

tasks:
  # https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
  - id: add-helper-containers
    weight: 8
    lesson: manifests
    step: add-sidecar
    full: true
    vars: {ns: [legacy, finance, support], app: [ledger, tickets, payroll], file: [app, audit, events], mode: [live, batch, strict]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "mkdir -p /var/log/app; echo started with $(cat /etc/app/mode) >> /var/log/app/<file>.log; sleep 100000"]}]}}}}
    title: {en: Extend a Deployment with more containers, zh-Hans: 为 Deployment 添加辅助容器}
    ask:
      en: |
        The container `main` of the Deployment `<app>` in the namespace `<ns>` reads `/etc/app/mode` at startup and logs to `/var/log/app/<file>.log`. Without changing its image or command, add two `busybox:1.36` containers, and complete the rollout.

        - The init container `setup` writes `<mode>` to that mode file, through an `emptyDir` volume. `main` must mount the volume read-only.
        - The native sidecar `logs` starts before `main` and keeps running beside it.
        - `kubectl logs -c logs` must show the existing and new lines of the log file.
      zh-Hans: |
        命名空间 `<ns>` 中 Deployment `<app>` 的容器 `main` 在启动时读取 `/etc/app/mode`，并把日志写入 `/var/log/app/<file>.log`。请在不修改其镜像和启动命令的前提下，添加两个 `busybox:1.36` 容器，并完成滚动更新。

        - Init 容器 `setup` 通过 `emptyDir` 卷把 `<mode>` 写入上述 mode 文件，`main` 必须以只读方式挂载该卷；
        - 原生 Sidecar 容器 `logs` 先于 `main` 启动，并与 `main` 一起持续运行；
        - `kubectl logs -c logs` 必须能看到日志文件中已有的和新写入的内容。
    marks:
      - words: {en: The init container provides the mode before main starts, zh-Hans: Init 容器在 main 启动前写好了 mode 文件}
        step: add-init
        when:
          - &rolled-out {rolledOut: "<ns>:deploy/<app>", replicas: 1}
          - {container: "<ns>:deploy/<app>", name: setup, init: true, matches: {image: "busybox:1.36", restartPolicy: null}}
          - {output: kubectl exec -n <ns> deploy/<app> -c main -- cat /var/log/app/<file>.log, matches: {$word: started with <mode>}}
      - words: {en: "`main` mounts the emptyDir read-only", zh-Hans: "`main` 以只读方式挂载 emptyDir"}
        step: add-init
        when:
          - *rolled-out
          - {container: "<ns>:deploy/<app>", name: main, file: /etc/app/mode, matches: {emptyDir: {$exists: true}, readOnly: true}}
      - words: {en: "`logs` is a native sidecar", zh-Hans: "`logs` 是原生 Sidecar 容器"}
        step: sidecar
        when:
          - *rolled-out
          - {container: "<ns>:deploy/<app>", name: logs, init: true, matches: {image: "busybox:1.36", restartPolicy: Always}}
      - words: {en: "`logs` streams the log file", zh-Hans: "`logs` 持续输出日志文件"}
        when:
          - output: kubectl exec -n <ns> deploy/<app> -c main -- sh -c 'echo later entry >> /var/log/app/<file>.log'; sleep 15; kubectl logs -n <ns> deploy/<app> -c logs
            matches: {$like: "*started with*later entry*"}
      - guard: true
        words: {en: "The image and command of `main` are unchanged", zh-Hans: "`main` 的镜像和启动命令未被修改"}
        when: [{container: "<ns>:deploy/<app>", name: main, matches: {image: "busybox:1.36", commandLine: "sh -c mkdir -p /var/log/app; echo started with $(cat /etc/app/mode) >> /var/log/app/<file>.log; sleep 100000"}}]
    solution:
      - &helpers |-
        cat > helpers.yaml <<'EOF'
        spec:
          template:
            spec:
              initContainers:
                - name: setup
                  image: busybox:1.36
                  command: [sh, -c, echo <mode> > /config/mode]
                  volumeMounts: [{name: config, mountPath: /config}]
                - name: logs
                  image: busybox:1.36
                  restartPolicy: Always
                  command: [sh, -c, tail -n+1 -F /logs/<file>.log]
                  volumeMounts: [{name: logs, mountPath: /logs}]
              containers:
                - name: main
                  volumeMounts: [{name: config, mountPath: /etc/app, readOnly: true}, {name: logs, mountPath: /var/log/app}]
              volumes: [{name: config, emptyDir: {}}, {name: logs, emptyDir: {}}]
        EOF
      - &add-helpers kubectl patch deployment <app> -n <ns> --patch-file helpers.yaml
    others:
      - - "kubectl patch deployment <app> -n <ns> -p 'spec: {template: {spec: {volumes: [{name: shared, emptyDir: {}}], containers: [{name: main, volumeMounts: [{name: shared, mountPath: /etc/app, readOnly: true}, {name: shared, mountPath: /var/log/app}]}], initContainers: [{name: logs, image: \"busybox:1.36\", restartPolicy: Always, args: [tail, -F, /s/<file>.log], volumeMounts: [{name: shared, mountPath: /s}]}, {name: setup, image: \"busybox:1.36\", args: [sh, -c, echo <mode> | tee /s/mode], volumeMounts: [{name: shared, mountPath: /s}]}]}}}'"
    attempts:
      # An ordinary init container that never exits blocks the Pod.
      - {lines: [*helpers, sed -i /restartPolicy/d helpers.yaml, *add-helpers], earns: 0}
      - {lines: [*helpers, "sed -i 's/, {name: logs, mountPath: .var.log.app}//' helpers.yaml", *add-helpers], earns: 75}
    explain:
      en: "A native sidecar is an entry of `initContainers` with `restartPolicy: Always`. Containers share files only through volumes that both mount, so `main` also needs a volume at `/var/log/app`. `tail -F` waits for a file that doesn't exist yet."
      zh-Hans: "原生 Sidecar 就是 `initContainers` 中设置了 `restartPolicy: Always` 的容器。容器之间只能通过共同挂载的卷共享文件，所以 `main` 也要在 `/var/log/app` 挂载卷。文件尚不存在时，`tail -F` 会一直等待。"

  - id: health-checks
    weight: 7
    full: true
    step: startup
    vars: {ns: [checkout, shipping, catalog], app: [web, front, portal], every: [3, 4, 6], failures: [12, 18, 24], budget: <failures> * 5, grace: [45, 50, 60]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {replicas: 2, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", ports: [{name: http, containerPort: 80}]}]}}}}
    title: {en: Configure health checks, zh-Hans: 配置健康检查}
    ask:
      en: |
        Configure the Deployment `<app>` in the namespace `<ns>` as follows, and complete the rollout. Its container listens on port 80.

        - A Pod receives Service traffic only while an HTTP request for `/index.html` succeeds. Check every <every> seconds.
        - The container is restarted after two consecutive TCP connections to its port fail.
        - Both checks wait until an HTTP request for `/` has succeeded once. Try that every 5 seconds, for up to <budget> seconds.
        - A terminating Pod gets <grace> seconds to shut down.
      zh-Hans: |
        请按以下要求配置命名空间 `<ns>` 中的 Deployment `<app>`，并完成滚动更新。其容器监听 80 端口。

        - 只有对 `/index.html` 的 HTTP 请求成功时，Pod 才接收 Service 的流量，每 <every> 秒检查一次；
        - 连续两次无法与该端口建立 TCP 连接时，重启容器；
        - 对 `/` 的 HTTP 请求首次成功之后，才开始上述两项检查。该请求每 5 秒尝试一次，最多等待 <budget> 秒；
        - Pod 终止时有 <grace> 秒的时间退出。
    marks:
      - words: {en: The readiness probe is right, zh-Hans: 就绪探针配置正确}
        step: readiness
        when:
          - &both-ready {rolledOut: "<ns>:deploy/<app>", replicas: 2}
          - {container: "<ns>:deploy/<app>", matches: {readinessProbe: {httpGet: {path: {$anyOf: [/index.html, index.html]}, port: 80}, periodSeconds: <every>}}}
      - words: {en: The liveness probe is right, zh-Hans: 存活探针配置正确}
        step: liveness
        when: [*both-ready, {container: "<ns>:deploy/<app>", matches: {livenessProbe: {tcpSocket: {port: 80}, failureThreshold: 2}}}]
      - words: {en: The startup probe allows <budget> seconds, zh-Hans: 启动探针最多等待 <budget> 秒}
        when:
          - *both-ready
          - {container: "<ns>:deploy/<app>", matches: {startupProbe: {httpGet: {path: {$anyOf: [/, null]}, port: 80}, periodSeconds: 5}}}
          - {output: "kubectl get deployment <app> -n <ns> -o json | jq '.spec.template.spec.containers[0].startupProbe | (.initialDelaySeconds // 0) + 5 * .failureThreshold'", equals: <budget>}
      - words: {en: The grace period is <grace> seconds, zh-Hans: 终止宽限期为 <grace> 秒}
        lesson: kubelet
        step: graceful
        when: [*both-ready, {object: "<ns>:deploy/<app>", path: .spec.template.spec.terminationGracePeriodSeconds, equals: <grace>}]
    solution:
      - &probes |-
        cat > probes.yaml <<'EOF'
        spec:
          template:
            spec:
              terminationGracePeriodSeconds: <grace>
              containers:
                - name: web
                  readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: <every>}
                  livenessProbe: {tcpSocket: {port: 80}, failureThreshold: 2}
                  startupProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5, failureThreshold: <failures>}
        EOF
      - &add-probes kubectl patch deployment <app> -n <ns> --patch-file probes.yaml
    others:
      - [*probes, "sed -i 's/port: 80/port: http/; s/path: \\/, //' probes.yaml", *add-probes]
    attempts:
      - {lines: [*probes, "sed -i '/startupProbe/s/failureThreshold: <failures>/failureThreshold: <budget>/' probes.yaml", *add-probes], earns: 75}
      - {lines: [*probes, "sed -i 's/readinessProbe/swap/; s/livenessProbe/readinessProbe/; s/swap/livenessProbe/' probes.yaml", *add-probes], earns: 50}
    explain:
      en: A readiness probe controls traffic, and a liveness probe triggers restarts. A startup probe delays both, for up to `periodSeconds` times `failureThreshold`. `terminationGracePeriodSeconds` belongs in the Pod's spec.
      zh-Hans: 就绪探针决定是否接收流量，存活探针决定是否重启。启动探针会推迟这两种探针，最长等待时间为 `periodSeconds` 乘以 `failureThreshold`。`terminationGracePeriodSeconds` 要写在 Pod 的 spec 中。
