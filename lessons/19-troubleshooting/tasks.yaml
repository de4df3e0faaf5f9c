format: 1
topic: troubleshooting
lesson: troubleshooting

tasks:
  - id: out-of-memory-loop
    weight: 5
    step: memory
    vars: {app: [resize, convert, index], size: [120, 150, 180]}
    world:
      nodes: 2
      age: 30
      objects:
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: <app>}
          spec:
            selector: {matchLabels: {app: <app>}}
            template:
              metadata: {labels: {app: <app>}}
              spec:
                containers:
                  - name: worker
                    image: polinux/stress
                    command: [stress, --vm, "1", --vm-bytes, <size>M, --vm-hang, "1"]
                    resources: {limits: {memory: 100Mi}}
    title: {en: A crash with no error message, zh-Hans: 没有报错的崩溃}
    ask:
      en: |
        The container in the Deployment `<app>` keeps restarting. Write the one-word reason that Kubernetes reports for its last termination to `reason.txt` in your starting directory.

        Then fix the Deployment so that the container stays up. Keep its image, command and arguments, and don't remove its memory limit.
      zh-Hans: |
        Deployment `<app>` 的容器反复重启。请把 Kubernetes 记录的上一次终止原因（一个单词）写入初始目录下的 `reason.txt`。

        然后修复 Deployment，让容器稳定运行。不要修改镜像、启动命令和参数，也不要去掉内存限制。
    marks:
      - words: {en: reason.txt contains only the termination reason, zh-Hans: reason.txt 的内容就是终止原因}
        step: killed
        when: [{lines: "cat reason.txt | tr -cd A-Za-z | grep -ixE '(reason)?oomkilled'", equals: 1}]
      - points: 3
        words: {en: "The container stays up, with its image, its command and a memory limit", zh-Hans: 容器稳定运行，镜像和启动命令未改，仍有内存限制}
        when:
          - {container: deploy/<app>, matches: {image: polinux/stress, commandLine: stress --vm 1 --vm-bytes <size>M --vm-hang 1, resources: {limits: {memory: {$atLeast: <size>Mi}}}}}
          - {object: deploy/<app>, path: .status.readyReplicas, atLeast: 1}
          - {objects: pods, selector: app=<app>, matches: {$every: {status: {containerStatuses: {$every: {ready: true, restartCount: 0}}}}}}
      - guard: true
        words: {en: "The container keeps its image and command, and has a memory limit", zh-Hans: "容器的镜像和命令未被修改，且仍有内存限制"}
        when: [{container: deploy/<app>, matches: {image: polinux/stress, commandLine: stress --vm 1 --vm-bytes <size>M --vm-hang 1, resources: {limits: {memory: {$exists: true}}}}}]
    solution:
      - kubectl get pods -l app=<app> -o jsonpath='{..lastState.terminated.reason}' > reason.txt
      - kubectl set resources deployment <app> --limits=memory=256Mi
    others:
      - [echo OOMKilled > reason.txt, kubectl set resources deployment <app> --requests=memory=512Mi --limits=memory=1Gi]
    attempts:
      - {lines: [kubectl describe pods > reason.txt, kubectl set resources deployment <app> --limits=memory=0], earns: 0}
      - {lines: [echo OOMKilled > reason.txt, "kubectl patch deployment <app> --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/resources\"}]'"], earns: 0}
    explain:
      en: "`kubectl describe pod` shows OOMKilled under `Last State`. The command allocates <size> MiB, and the limit was 100Mi."
      zh-Hans: "`kubectl describe pod` 的 `Last State` 显示 OOMKilled：启动命令要分配 <size> MiB，而内存限制只有 100Mi。"

  - id: pending-then-unpullable
    weight: 5
    lesson: scheduler
    step: node-affinity
    vars: {app: [shop, cart, blog], ns: [staging, sales], copies: [2, 3]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: <app>, namespace: <ns>}
          spec:
            replicas: <copies>
            selector: {matchLabels: {app: <app>}}
            template:
              metadata: {labels: {app: <app>}}
              spec:
                nodeSelector: {disk: sdd}
                containers: [{name: web, image: "nginx:1.27.x"}]
      lines: [kubectl label node node-2 disk=ssd]
    title: {en: One failure behind another, zh-Hans: 接连出现的两个故障}
    ask:
      en: |
        The Deployment `<app>` in the namespace `<ns>` should run <copies> ready replicas of `nginx:1.27`, restricted to nodes labeled `disk=ssd`. None are running. Fix it without changing the nodes' `disk` labels.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `<app>` 应该有 <copies> 个就绪的 `nginx:1.27` 副本，并且只能运行在带有 `disk=ssd` 标签的节点上，但现在一个都没有运行。请修复，不要改动节点的 `disk` 标签。
    marks:
      - words: {en: "The Pods are restricted to disk=ssd, and the node labels are unchanged", zh-Hans: Pod 只能运行在 disk=ssd 的节点上，节点标签未改动}
        when:
          - object: "<ns>:deploy/<app>"
            path: .spec.template.spec
            matches:
              $anyOf:
                - nodeSelector: {disk: ssd}
                - affinity:
                    nodeAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nodeSelectorTerms: {$count: {$atLeast: 1}, $every: {matchExpressions: [{key: disk, operator: In, values: {$only: [ssd]}}]}}
          - {objects: nodes, selector: disk, matches: {$only: [{metadata: {name: node-2, labels: {disk: ssd}}}]}}
      - words: {en: "<copies> replicas of nginx:1.27 are ready", zh-Hans: "<copies> 个 nginx:1.27 副本已就绪"}
        lesson: troubleshooting
        step: image
        when:
          - {container: "<ns>:deploy/<app>", matches: {image: "nginx:1.27"}}
          - {rolledOut: "<ns>:deploy/<app>", replicas: <copies>}
      - guard: true
        words: {en: "The nodes' `disk` labels are unchanged", zh-Hans: "节点的 `disk` 标签未被修改"}
        when: [{output: "kubectl get nodes -o custom-columns=:.metadata.name,:.metadata.labels.disk", unchanged: true}]
    solution:
      - kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
      - kubectl set image deployment/<app> -n <ns> web=nginx:1.27
    others:
      - - kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"nodeSelector":null,"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"In","values":["ssd"]}]}]}}}}}}}'
        - kubectl set image deployment/<app> -n <ns> web=docker.io/library/nginx:1.27
    attempts:
      - {lines: [kubectl label node node-1 disk=sdd, "kubectl set image deployment/<app> -n <ns> web=nginx:1.27"], earns: 0}
      - lines:
          - kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"nodeSelector":null}}}}'
          - kubectl set image deployment/<app> -n <ns> web=nginx:1.27
        earns: 50
    explain:
      en: The FailedScheduling event points to the node selector, which has a typo. The bad image tag only shows up once the pods have a node, so check again after each fix.
      zh-Hans: FailedScheduling 事件指向节点选择器，其中有拼写错误。镜像 tag 的问题要等 Pod 调度成功后才会暴露，所以每修一处都要再检查一遍。

  - id: service-with-two-faults
    weight: 6
    step: bypass
    vars: {app: [shop, cart, blog], port: [8080, 8000, 3000], path: [healthz, ready, status]}
    world:
      nodes: 2
      age: 30
      objects:
        - client.yaml
        - apiVersion: apps/v1
          kind: Deployment
          metadata: {name: <app>}
          spec:
            replicas: 2
            selector: {matchLabels: {app: <app>}}
            template:
              metadata: {labels: {app: <app>}}
              spec:
                containers:
                  - name: web
                    image: nginx:1.27
                    livenessProbe: {httpGet: {path: /<path>, port: 80}, periodSeconds: 3}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>}, ports: [{port: 80, targetPort: <port>}]}}
    title: {en: Restarts and refused connections, zh-Hans: 容器重启，连接被拒}
    ask:
      en: |
        From the Pod `client`, `curl <app>` should return nginx's welcome page through the Service `<app>`, but it fails. Both Pods in the Deployment `<app>` also keep restarting.

        Fix both problems, so that the Service sends traffic to both Pods. The container must keep an HTTP or TCP liveness probe, and the probe must succeed.
      zh-Hans: |
        在 Pod `client` 里执行 `curl <app>`，本应通过 Service `<app>` 返回 nginx 的欢迎页，现在却访问失败。Deployment `<app>` 的两个 Pod 也在反复重启。

        请解决这两个问题，使 Service 把流量转发给这两个 Pod。容器必须保留 HTTP 或 TCP 存活探针，而且探测必须成功。
    marks:
      - words: {en: Both Pods stay up and pass an HTTP or TCP liveness probe, zh-Hans: 两个 Pod 稳定运行，并通过 HTTP 或 TCP 存活探针的检查}
        step: memory
        when:
          - {rolledOut: deploy/<app>, replicas: 2}
          - {container: deploy/<app>, matches: {livenessProbe: {$anyOf: [{tcpSocket: {$exists: true}}, {httpGet: {$exists: true}}]}}}
          # A copy of the Pod that is restarted at the first failure of its probe stays up.
          - output: >-
              kubectl get deployment <app> -o json |
              jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "copy"}, spec: .spec.template.spec} | .spec.containers |= map(
              if .livenessProbe then .livenessProbe += {initialDelaySeconds: 15, periodSeconds: 5, failureThreshold: 1, terminationGracePeriodSeconds: 1} else . end)' |
              kubectl create -f - > /dev/null; sleep 40; kubectl get pod copy -o json
            path: .status.containerStatuses
            matches: {$count: {$atLeast: 1}, $every: {ready: true, restartCount: 0}}
      - words: {en: The request from client reaches the Pods through the Service, zh-Hans: client 的请求经 Service 到达 Pod}
        when:
          - {request: "http://<app>/", from: pod/client, matches: {status: 200, body: {$contains: Welcome to nginx}}}
          - {backends: service/<app>, matches: {$count: 2, $every: {workload: deployment/<app>}}}
    solution:
      - "kubectl get deployment <app> -o yaml | sed 's|path: /<path>|path: /|' | kubectl replace -f -"
      - kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    others:
      - - >-
          kubectl patch deployment <app> --type=json -p
          '[{"op":"replace","path":"/spec/template/spec/containers/0/livenessProbe","value":{"tcpSocket":{"port":80}}}]'
        - kubectl delete service <app>
        - kubectl expose deployment <app> --port=80
      - - "kubectl get deployment <app> -o yaml | sed 's|path: /<path>|path: /?probe=1|' | kubectl replace -f -"
        - kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    attempts:
      - lines: kubectl patch deployment <app> --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/livenessProbe/failureThreshold","value":100000}]'
        earns: 0
      - lines:
          - kubectl patch deployment <app> --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
          - kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
        earns: 50
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","livenessProbe":{"httpGet":{"path":"/","host":"127.0.0.1"},"initialDelaySeconds":3600}}]}}}}'
          - kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
        earns: 50
    explain:
      en: The events show that the liveness probe gets a 404 from /<path>. The Service also forwards to port <port>, while nginx listens on 80.
      zh-Hans: 事件显示存活探针访问 /<path> 得到 404。另外，Service 转发到了 <port> 端口，而 nginx 监听的是 80。
