# Exam tasks about troubleshooting workloads.
format: 1
topic: troubleshooting
lesson: troubleshooting

tasks:
  - id: image-misspelt
    weight: 3
    step: image
    vars: {app: [shop, cart, blog], copies: [2, 3], typo: [ngnix, nginxx, enginx]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=<typo>:1.27 --replicas=<copies>"]}
    title: {en: A Deployment with no ready Pods, zh-Hans: 没有就绪 Pod 的 Deployment}
    ask:
      en: |
        The Deployment `<app>` should run <copies> replicas of `nginx:1.27`, but none of its Pods are ready. Find the cause and fix the Deployment.
      zh-Hans: |
        Deployment `<app>` 应该运行 <copies> 个 `nginx:1.27` 副本，但没有一个 Pod 就绪。请排查原因并修复该 Deployment。
    marks:
      - words: {en: "<copies> replicas of nginx:1.27 are ready", zh-Hans: "<copies> 个 nginx:1.27 副本已就绪"}
        when:
          - {rolledOut: deploy/<app>, replicas: <copies>}
          - {container: deploy/<app>, matches: {image: "nginx:1.27"}}
    solution: "kubectl set image deployment/<app> '*=nginx:1.27'"
    others:
      - [kubectl delete deployment <app>, "kubectl create deployment <app> --image=docker.io/library/nginx:1.27 --replicas=<copies>"]
    attempts:
      - {lines: "kubectl set image deployment/<app> '*=nginx'", earns: 0}
      - {lines: "kubectl set image pods -l app=<app> '*=nginx:1.27'", earns: 0}
    explain:
      en: '`ErrImagePull` means that a pull failed, and `ImagePullBackOff` that the kubelet is waiting to retry. Here the image name has a typo. Fix it in the Deployment with `kubectl set image`, where `*=` selects every container.'
      zh-Hans: '`ErrImagePull` 表示拉取失败，`ImagePullBackOff` 表示 kubelet 正在等待重试。这里是镜像名拼错了，用 `kubectl set image` 修改 Deployment 即可，`*=` 表示所有容器。'

  - id: missing-settings
    weight: 4
    lesson: configuration-and-storage
    step: consume
    vars: {app: [shop, cart, blog], key: [color, region, mode], value: [blue, north, fast]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: 2, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", env: [{name: SETTING, valueFrom: {configMapKeyRef: {name: <app>-settings, key: <key>}}}]}]}}}}
    title: {en: Containers that can't be created, zh-Hans: 无法创建的容器}
    ask:
      en: |
        The two Pods of the Deployment `<app>` don't start. Find what is missing and create it, so that both are ready and their environment variable `SETTING` is `<value>`. Don't modify the Deployment.
      zh-Hans: |
        Deployment `<app>` 的两个 Pod 无法启动。请找出缺少的资源并创建，使两个 Pod 都就绪，且环境变量 `SETTING` 的值为 `<value>`。不要修改 Deployment。
    marks:
      - words: {en: "Both Pods are ready with SETTING=<value>, and the Deployment is unmodified", zh-Hans: "两个 Pod 都已就绪，SETTING=<value>，Deployment 未修改"}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: 2}, status: {readyReplicas: 2}}}
          - {object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
          - {object: configmap/<app>-settings, path: .data.<key>, equals: <value>}
          - {output: "for pod in $(kubectl get pods -l app=<app> -o name); do kubectl exec $pod -- printenv SETTING; done | sort -u", equals: <value>}
    solution: kubectl create configmap <app>-settings --from-literal=<key>=<value>
    others:
      - [echo <key>=<value> > settings.env, kubectl create configmap <app>-settings --from-env-file=settings.env, kubectl rollout restart deployment/<app>]
    attempts:
      - {lines: ["kubectl create configmap <app>-settings --from-literal=<key>=<value>", "kubectl set env deployment/<app> SETTING=<value>"], earns: 0}
      - {lines: "kubectl create configmap <app>-settings --from-literal=SETTING=<value>", earns: 0}
    explain:
      en: '`CreateContainerConfigError` usually means that a referenced ConfigMap, Secret or key is missing. `kubectl describe pod` shows the ConfigMap and the key. Once they exist, the kubelet retries automatically.'
      zh-Hans: '`CreateContainerConfigError` 通常表示引用的 ConfigMap、Secret 或其中的键不存在。`kubectl describe pod` 会显示 ConfigMap 的名称和键，创建之后 kubelet 会自动重试。'

  - id: probe-on-the-wrong-port
    weight: 5
    step: not-ready
    vars: {app: [shop, cart, blog], port: [8080, 8081, 8000], copies: [2, 3]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: <copies>, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: <port>}, periodSeconds: 2}}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>}, ports: [{port: 80}]}}
    title: {en: A Service with no ready endpoints, zh-Hans: 没有就绪端点的 Service}
    ask:
      en: |
        The Pods of the Deployment `<app>` are running, but the Service `<app>` has no ready endpoints. Fix the Deployment so that all <copies> replicas serve traffic through the Service.

        The container must keep an HTTP or TCP readiness probe that checks its web server. Don't modify the Service.
      zh-Hans: |
        Deployment `<app>` 的 Pod 都在运行，但 Service `<app>` 没有就绪的端点。请修复 Deployment，使 <copies> 个副本都能通过该 Service 提供服务。

        容器必须保留检查自身 Web 服务的 HTTP 或 TCP 就绪探针。不要修改 Service。
    marks:
      - words: {en: "All <copies> replicas serve traffic through the unmodified Service", zh-Hans: "Service 未修改，<copies> 个副本都通过该 Service 提供服务"}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: <copies>}, status: {readyReplicas: <copies>}}}
          - {backends: service/<app>, matches: {$count: <copies>, $every: {workload: deployment/<app>}}}
          - {object: service/<app>, path: .spec, unchanged: true}
          - {output: "on node-1 curl -s -m 2 -o /dev/null -w '%{http_code}' $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", equals: "200"}
      - words: {en: The Pods pass an HTTP or TCP readiness probe, zh-Hans: Pod 通过了 HTTP 或 TCP 就绪探针的检查}
        when:
          - {container: deploy/<app>, matches: {readinessProbe: {$anyOf: [{httpGet: {port: 80, host: null}}, {tcpSocket: {port: 80, host: null}}]}}}
          - {rolledOut: deploy/<app>, replicas: <copies>}
      - guard: true
        words: {en: "The Service is unchanged", zh-Hans: "Service 未被修改"}
        when: [{object: service/<app>, path: .spec, unchanged: true}]
    solution: "kubectl patch deployment <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/readinessProbe/httpGet/port\",\"value\":80}]'"
    others:
      - ["kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"web\",\"ports\":[{\"name\":\"http\",\"containerPort\":80}],\"readinessProbe\":{\"httpGet\":null,\"tcpSocket\":{\"port\":\"http\"}}}]}}}}'"]
    attempts:
      - {lines: "kubectl patch deployment <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/readinessProbe\",\"value\":{\"exec\":{\"command\":[\"true\"]}}}]'", earns: 50}
      - {lines: "kubectl patch service <app> -p '{\"spec\":{\"publishNotReadyAddresses\":true}}'", earns: 0}
    explain:
      en: '`kubectl describe pod` shows the readiness probe failing with `connection refused` on port <port>. nginx listens on port 80, so point the probe there.'
      zh-Hans: '`kubectl describe pod` 显示就绪探针访问 <port> 端口时报 `connection refused`。nginx 监听的是 80 端口，把探针改到该端口即可。'

  - id: nothing-is-created
    weight: 5
    lesson: jobs-and-quotas
    step: quota
    vars: {app: [shop, cart, blog], copies: [4, 5], pods: [2, 1]}
    world:
      nodes: 2
      age: 30
      lines: ["kubectl create quota small --hard=pods=<pods>", "kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]
    title: {en: Replicas that are never created, zh-Hans: 始终没有创建的副本}
    ask:
      en: |
        The Deployment `<app>` should have <copies> replicas, but it has fewer, and no Pod is Pending. Find what blocks the rest and adjust it, so that all replicas can run and the `default` namespace is limited to exactly <copies> Pods.
      zh-Hans: |
        Deployment `<app>` 应该有 <copies> 个副本，实际数量却不足，也没有 Pending 的 Pod。请找出限制所在并调整，使所有副本都能运行，同时把 `default` 命名空间的 Pod 数量上限设为 <copies>。
    marks:
      - words: {en: "All <copies> replicas can run", zh-Hans: "<copies> 个副本都能运行"}
        step: no-pods
        when:
          - {object: deploy/<app>, path: .spec.replicas, equals: <copies>}
          # The ReplicaSet controller's retry interval grows to 1,000 seconds.
          - any:
              - {object: deploy/<app>, path: .status.readyReplicas, equals: <copies>}
              - {output: "sleep 1000; kubectl get deployment <app> -o jsonpath={.status.readyReplicas}", equals: <copies>}
      - words: {en: "The namespace is limited to exactly <copies> Pods", zh-Hans: "命名空间的 Pod 数量上限为 <copies>"}
        when: [{quota: default, matches: {pods: <copies>}}]
    solution:
      - "kubectl patch quota small -p '{\"spec\":{\"hard\":{\"pods\":\"<copies>\"}}}'"
      - sleep 60
    others:
      - [kubectl delete quota small, "kubectl create quota larger --hard=count/pods=<copies>", kubectl rollout restart deployment/<app>]
    attempts:
      - {lines: kubectl delete quota small, earns: 50}
      - {lines: "kubectl create quota larger --hard=pods=<copies>", earns: 0}
    explain:
      en: 'When Pods are missing rather than Pending, check the ReplicaSet: `kubectl describe rs NAME` shows `exceeded quota`. Raise the ResourceQuota. The controller retries with exponential backoff, so the Pods can take minutes to appear.'
      zh-Hans: 'Pod 根本没有创建时，应该查看 ReplicaSet：`kubectl describe rs NAME` 会显示 `exceeded quota`，调高 ResourceQuota 即可。控制器按指数退避重试，Pod 可能要过几分钟才会出现。'

  - id: crash-by-arguments
    weight: 4
    step: previous
    vars: {pod: [clock, timer, ticker]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <pod>}, spec: {replicas: 1, selector: {matchLabels: {app: <pod>}}, template: {metadata: {labels: {app: <pod>}}, spec: {containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo waiting; slep 100000"]}]}}}}
    title: {en: A Pod in CrashLoopBackOff, zh-Hans: 处于 CrashLoopBackOff 的 Pod}
    ask:
      en: |
        The container in the Deployment `<pod>` keeps crashing. Use its logs to find the mistake in its command, and correct it in the Deployment so that the Pod stays up. Keep the image and the rest of the command.
      zh-Hans: |
        Deployment `<pod>` 的容器反复崩溃。请根据日志找出启动命令中的错误，并在 Deployment 中改正，使 Pod 稳定运行。镜像和命令的其余部分保持不变。
    marks:
      - words: {en: "The Pod runs the corrected command, with the same image", zh-Hans: "Pod 正在运行改正后的命令，镜像未变"}
        when:
          - {rolledOut: deploy/<pod>}
          - {container: deploy/<pod>, matches: {image: "busybox:1.36"}}
          - {lines: "kubectl exec deploy/<pod> -- ps -o args | grep -xE '(/[a-z/]*/)?sleep 100000s?'", atLeast: 1}
          - {output: kubectl logs deploy/<pod>, equals: waiting}
    solution: "kubectl patch deployment <pod> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/command/2\",\"value\":\"echo waiting; sleep 100000\"}]'"
    others:
      - [kubectl get deployment <pod> -o yaml | sed s/slep/sleep/ > fixed.yaml, kubectl replace --force -f fixed.yaml]
    attempts:
      - {lines: "kubectl get deployment <pod> -o yaml | sed 's/slep 100000/sleep 600/' | kubectl replace -f -", earns: 0}
      - {lines: [kubectl scale deployment <pod> --replicas=0, "kubectl run <pod> -l app=<pod> --image=busybox:1.36 -- sh -c 'echo waiting; sleep 100000'"], earns: 0}
      - lines: kubectl get deployment <pod> -o yaml | sed 's/slep 100000/sleep 1000000/' | kubectl replace -f -
        earns: 0
    explain:
      en: 'The log shows `slep: not found`, a typo for `sleep`. If the container has already restarted, `kubectl logs --previous` shows the log of the run that crashed.'
      zh-Hans: '日志显示 `slep: not found`，是 `sleep` 拼错了。如果容器已经重启，可以用 `kubectl logs --previous` 查看上一次崩溃时的日志。'
