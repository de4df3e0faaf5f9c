# Exam tasks about Pods. The file format is described in docs/reference/practice-files.md.
format: 1
topic: pods
lesson: workloads

tasks:
  - id: labelled-pod
    weight: 3
    lesson: selectors
    step: comma
    vars: {ns: [red, green, blue], pod: [ann, bob, cem], tier: [front, back, edge]}
    world: {nodes: 2, age: 30, lines: [kubectl create namespace <ns>]}
    title: {en: Create a Pod with labels, zh-Hans: 创建带标签的 Pod}
    ask:
      en: |
        Create a Pod named `<pod>` in the namespace `<ns>`.

        - It has a single container that uses the image `nginx:1.27`.
        - Its labels include `app=<pod>` and `tier=<tier>`.

        The Pod must be running and ready.
      zh-Hans: |
        在命名空间 `<ns>` 中创建 Pod `<pod>`。

        - 只有一个容器，镜像为 `nginx:1.27`。
        - 带有标签 `app=<pod>` 和 `tier=<tier>`。

        Pod 必须正常运行并就绪。
    marks:
      - points: 2
        words: {en: "The Pod `<pod>` in `<ns>` is ready, with a single `nginx:1.27` container", zh-Hans: "`<ns>` 中的 Pod `<pod>` 已就绪，只有一个 `nginx:1.27` 容器"}
        lesson: docker-and-kubernetes
        step: cluster
        when:
          - object: "<ns>:pod/<pod>"
            matches:
              spec: {containers: {$only: [{image: "nginx:1.27"}]}}
              status: &ready {conditions: [{type: Ready, status: "True"}]}
      - words: {en: It has both labels, zh-Hans: Pod 带有这两个标签}
        when: [{object: "<ns>:pod/<pod>", path: .metadata.labels, matches: {app: <pod>, tier: <tier>}}]
    solution: kubectl run <pod> -n <ns> --image=nginx:1.27 --labels=app=<pod>,tier=<tier>
    others:
      - ["kubectl run <pod> -n <ns> --image=docker.io/library/nginx:1.27", kubectl label pod <pod> -n <ns> app=<pod> tier=<tier>]
    attempts:
      - {lines: "kubectl run <pod> -n <ns> --image=nginx:1.27 --annotations=app=<pod> --annotations=tier=<tier>", earns: 67}
      - {lines: "kubectl run <pod> --image=nginx:1.27 --labels=app=<pod>,tier=<tier>", earns: 0}
    explain:
      en: "Pass a comma-separated list to `kubectl run --labels`, or add the labels afterward with `kubectl label`. Both commands need `-n <ns>`."
      zh-Hans: "可以在 `kubectl run --labels` 中用逗号分隔多个标签，也可以创建后再用 `kubectl label` 添加。两条命令都要带上 `-n <ns>`。"

  - id: errors-of-a-log
    weight: 3
    lesson: troubleshooting
    step: crash
    vars: {pod: [shop, cart, blog], word: [timeout, refused, denied]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <pod>}, spec: {containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo started; echo 'error: <word> at 10:01'; echo ready; echo 'error: <word> at 10:07'; sleep 100000"]}]}}
    title: {en: Extract errors from a Pod's logs, zh-Hans: 提取 Pod 日志中的错误}
    ask:
      en: |
        Find all lines that contain `error` in the logs of the Pod `<pod>`, and write them to `~/errors.txt`. The file must contain nothing else.
      zh-Hans: |
        从 Pod `<pod>` 的日志中找出所有包含 `error` 的行，写入 `~/errors.txt`。文件中不要有其他内容。
    marks:
      - words: {en: "`errors.txt` contains every error line", zh-Hans: "`errors.txt` 包含所有错误日志"}
        when:
          - &first {output: cat ~/errors.txt, contains: "error: <word> at 10:01"}
          - &second {output: cat ~/errors.txt, contains: "error: <word> at 10:07"}
      - words: {en: It contains only those lines, zh-Hans: 文件中只有这些行}
        when:
          - *first
          - *second
          - {lines: cat ~/errors.txt, equals: 2}
          - {lines: "grep '^error: <word> at 10:0[17]$' ~/errors.txt", equals: 2}
    solution: "kubectl logs <pod> | grep error > errors.txt"
    others:
      - ["kubectl logs pod/<pod> -c main > all.log", "awk '/error/' all.log | tee ~/errors.txt"]
    attempts:
      - {lines: kubectl logs <pod> > errors.txt, earns: 50}
      - {lines: "kubectl logs <pod> --tail=1 > errors.txt; kubectl logs <pod> --tail=1 >> errors.txt", earns: 0}
    explain:
      en: "`kubectl logs` can't filter by content. Pipe its output through `grep error` and redirect the result to the file."
      zh-Hans: "`kubectl logs` 不能按内容过滤。用管道交给 `grep error`，再把结果重定向到文件。"

  # https://kubernetes.io/docs/concepts/cluster-administration/logging/#streaming-sidecar-container
  - id: sidecar
    weight: 6
    lesson: manifests
    step: add-sidecar
    vars: {pod: [shop, cart, blog], file: [access, orders, events]}
    world:
      nodes: 2
      age: 30
      files:
        - path: <pod>.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata:
              name: <pod>
            spec:
              containers:
                - name: main
                  image: busybox:1.36
                  command: [sh, -c, "echo first entry >> /logs/<file>.log; sleep 100000"]
                  volumeMounts: [{name: logs, mountPath: /logs}]
              volumes:
                - name: logs
                  emptyDir: {}
    title: {en: Add a logging sidecar, zh-Hans: 添加日志 Sidecar 容器}
    ask:
      en: |
        `~/<pod>.yaml` defines the Pod `<pod>`, whose container `main` logs to `/logs/<file>.log`. Add a sidecar container and create the Pod.

        - Name the sidecar `log` and use the image `busybox:1.36`.
        - It must keep running and stream the file, so that `kubectl logs <pod> -c log` shows both existing and new lines.

        Do not change the image, command or volume mount of `main`.
      zh-Hans: |
        `~/<pod>.yaml` 定义了 Pod `<pod>`，其中的容器 `main` 把日志写到 `/logs/<file>.log`。请添加一个 Sidecar（边车）容器，然后创建该 Pod。

        - Sidecar 名为 `log`，镜像为 `busybox:1.36`。
        - Sidecar 要保持运行并持续输出该文件，使 `kubectl logs <pod> -c log` 能看到已有的和新写入的日志。

        不要修改 `main` 的镜像、启动命令和卷挂载。
    marks:
      - words: {en: "The sidecar `log` runs `busybox:1.36` next to the unchanged `main`", zh-Hans: "Sidecar `log` 以 `busybox:1.36` 运行，`main` 没有改动"}
        when:
          - {object: pod/<pod>, path: .status, matches: *ready}
          - any:
              - {container: pod/<pod>, name: log, matches: {image: "busybox:1.36"}}
              - {container: pod/<pod>, name: log, init: true, matches: {image: "busybox:1.36", restartPolicy: Always}}
          - container: pod/<pod>
            name: main
            matches:
              image: busybox:1.36
              commandLine: sh -c echo first entry >> /logs/<file>.log; sleep 100000
              mounts: {/logs: {volume: logs, readOnly: false}}
      - words: {en: Its logs show the file's existing and new lines, zh-Hans: Sidecar 的日志中有该文件已有的和新写入的内容}
        when:
          - output: "kubectl exec <pod> -c main -- sh -c 'echo later entry >> /logs/<file>.log'; sleep 30; kubectl logs <pod> -c log"
            matches: {$like: "*first entry*later entry*", $not: {$like: "*later entry*later entry*"}}
      - guard: true
        words: {en: "`main` keeps its image, command and volume mount", zh-Hans: "`main` 的镜像、命令和卷挂载未被修改"}
        when: [{any: [{object: pod/<pod>, exists: false}, {container: pod/<pod>, name: main, matches: {image: "busybox:1.36", commandLine: "sh -c echo first entry >> /logs/<file>.log; sleep 100000", mounts: {/logs: {volume: logs, readOnly: false}}}}]}]
    solution:
      - |-
        cat > sidecar.txt <<'EOF'
            - name: log
              image: busybox:1.36
              command: [sh, -c, "tail -n+1 -F /logs/<file>.log"]
              volumeMounts: [{name: logs, mountPath: /logs}]
        EOF
      - (head -n 10 <pod>.yaml; cat sidecar.txt; tail -n 3 <pod>.yaml) | kubectl apply -f -
    others:
      - - |-
          cat >> <pod>.yaml <<'EOF'
            initContainers:
              - name: log
                image: busybox:1.36
                restartPolicy: Always
                args: [tail, -F, /var/log/app/<file>.log]
                volumeMounts: [{name: logs, mountPath: /var/log/app, readOnly: true}]
          EOF
        - kubectl apply -f <pod>.yaml
    attempts:
      - lines: |-
          sed 's#^  volumes:#    - {name: log, image: "busybox:1.36", command: [sh, -c, "echo first entry; sleep 100000"]}\n&#' <pod>.yaml | kubectl apply -f -
        earns: 50
      - lines: |-
          sed 's#^  volumes:#    - {name: log, image: "busybox:1.36", command: [sh, -c, "sleep 1; cat /logs/*; sleep 100000"], volumeMounts: [{name: logs, mountPath: /logs}]}\n&#' <pod>.yaml | kubectl apply -f -
        earns: 50
    explain:
      en: "Containers in a Pod share files through a volume that both mount. `tail -n+1 -F` prints the whole file, follows new lines, and waits if the file doesn't exist yet. An init container with `restartPolicy: Always` also works as a sidecar."
      zh-Hans: "同一个 Pod 里的容器要挂载同一个卷才能共享文件。`tail -n+1 -F` 会从头输出文件并持续跟踪，文件还不存在时会等待。也可以用带 `restartPolicy: Always` 的 Init 容器作为 Sidecar。"

  - id: pods-of-a-node
    weight: 2
    lesson: kubelet
    step: pressure
    vars: {node: [node-1, node-2], copies: [5, 6, 7]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment web --image=nginx:1.27 --replicas=<copies>"]}
    title: {en: List the Pods on a node, zh-Hans: 列出某个节点上的 Pod}
    ask:
      en: |
        Write the names of all Pods in the namespace `default` that run on `<node>` to `~/pods.txt`, one per line, with nothing else in the file. Do not modify or delete the Pods.
      zh-Hans: |
        找出 `default` 命名空间中运行在 `<node>` 上的所有 Pod，把名称写入 `~/pods.txt`，每行一个，不要有其他内容。不要修改或删除这些 Pod。
    marks:
      - words: {en: "`pods.txt` lists exactly the Pods on `<node>`, and they are unchanged", zh-Hans: "`pods.txt` 恰好列出了 `<node>` 上的 Pod，且 Pod 没有改动"}
        when:
          - {objects: pods, selector: app=web, unchanged: true}
          # A test pod may have started after the file was written.
          - any:
              - output: >-
                  test "$(sed 's#^pod/##' ~/pods.txt | awk 'NF { $1 = $1; print }' | sort)" =
                  "$(kubectl get pods --field-selector spec.nodeName=<node> -o name | sed 's#^pod/##' | sort)" && echo same
                equals: same
              - output: >-
                  test "$(sed 's#^pod/##' ~/pods.txt | awk 'NF { $1 = $1; print }' | sort)" =
                  "$(kubectl get pods -l app=web --field-selector spec.nodeName=<node> -o name | sed 's#^pod/##' | sort)" && echo same
                equals: same
    waive:
      restart: The task forbids deleting the Pods.
    solution: kubectl get pods --field-selector spec.nodeName=<node> --no-headers -o custom-columns=NAME:.metadata.name > pods.txt
    others:
      - ["kubectl get pods -o wide | grep <node> | cut -d' ' -f1 > pods.txt"]
      - [kubectl get pods --field-selector spec.nodeName=<node> -o name > pods.txt]
    attempts:
      - {lines: kubectl get pods -o name > pods.txt, earns: 0}
      - {lines: [kubectl scale deployment web --replicas=0, touch pods.txt], earns: 0}
    explain:
      en: "`--field-selector spec.nodeName=<node>` filters Pods by node. `-o custom-columns=NAME:.metadata.name --no-headers` prints only their names."
      zh-Hans: "`--field-selector spec.nodeName=<node>` 按节点筛选 Pod，`-o custom-columns=NAME:.metadata.name --no-headers` 只输出名称。"

  - id: liveness
    weight: 5
    step: liveness
    vars: {pod: [shop, cart, blog], wait: [5, 10, 15], every: [3, 4, 6]}
    world: {nodes: 2, age: 30}
    title: {en: Configure a liveness probe, zh-Hans: 配置存活探针}
    ask:
      en: |
        Create a Pod named `<pod>` that uses the image `nginx:1.27`. Add an `httpGet` probe that makes the kubelet restart the container when requests to `/` on port 80 fail.

        The probe must have an initial delay of <wait> seconds and run every <every> seconds. The Pod must be ready.
      zh-Hans: |
        创建 Pod `<pod>`，镜像为 `nginx:1.27`。添加一个 `httpGet` 探针：请求 80 端口的 `/` 失败时，由 kubelet 重启容器。

        探针的初始延迟为 <wait> 秒，每 <every> 秒执行一次。Pod 必须就绪。
    marks:
      - points: 2
        words: {en: "The `nginx:1.27` Pod is ready, and restarts its container when an HTTP liveness probe for `/` on port 80 fails", zh-Hans: "`nginx:1.27` 的 Pod 已就绪，存活探针通过 HTTP 检查 80 端口的 `/`，失败时会重启容器"}
        when:
          - {object: pod/<pod>, matches: {spec: {restartPolicy: {$not: Never}, containers: {$every: {restartPolicy: {$not: Never}}}}}}
          - {object: pod/<pod>, path: .status, matches: *ready}
          - container: pod/<pod>
            matches:
              image: nginx:1.27
              livenessProbe: {httpGet: {path: {$anyOf: [/, null]}, port: 80, host: null, scheme: {$not: HTTPS}}}
      - words: {en: "The liveness probe starts after <wait> seconds and runs every <every> seconds", zh-Hans: "存活探针的初始延迟为 <wait> 秒，周期为 <every> 秒"}
        step: readiness
        when: [{container: pod/<pod>, matches: {livenessProbe: {initialDelaySeconds: <wait>, periodSeconds: <every>}}}]
    solution:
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
              livenessProbe:
                httpGet: {path: /, port: 80}
                initialDelaySeconds: <wait>
                periodSeconds: <every>
        EOF
    others:
      - - |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec: {containers: [{name: web, image: "nginx:1.27", ports: [{name: http, containerPort: 80}], livenessProbe: {httpGet: {port: http}, initialDelaySeconds: <wait>, periodSeconds: <every>}}]}
          EOF
    attempts:
      - lines: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec: {containers: [{name: nginx, image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: <wait>, periodSeconds: <every>}}]}
          EOF
        earns: 0
      - lines: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec: {containers: [{name: nginx, image: "nginx:1.27", livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: <wait>, periodSeconds: <every>}}]}
          EOF
        earns: 33
      - lines: |-
          kubectl apply -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec: {restartPolicy: Never, containers: [{name: nginx, image: "nginx:1.27", livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: <wait>, periodSeconds: <every>}}]}
          EOF
        earns: 33
    explain:
      en: When a liveness probe fails, the kubelet restarts the container, unless `restartPolicy` is `Never`. When a readiness probe fails, the Pod only stops receiving Service traffic.
      zh-Hans: 存活探针失败时，kubelet 会重启容器（`restartPolicy` 为 `Never` 时除外）；就绪探针失败时，Pod 只是不再接收 Service 的流量。

  - id: init-container
    weight: 5
    lesson: manifests
    step: add-init
    vars: {pod: [shop, cart, blog], word: [hello, welcome, open]}
    world: {nodes: 2, age: 30}
    title: {en: Generate a page with an init container, zh-Hans: 用 Init 容器生成网页}
    ask:
      en: |
        Create a Pod named `<pod>` with two containers that share an `emptyDir` volume:

        - An init container that uses the image `busybox:1.36` and writes the text `<word>` to `index.html` in the volume.
        - An application container that uses the image `nginx:1.27` and serves that file as `/usr/share/nginx/html/index.html`.

        The Pod must be ready.
      zh-Hans: |
        创建 Pod `<pod>`，其中两个容器共享一个 `emptyDir` 卷：

        - Init 容器使用镜像 `busybox:1.36`，把文本 `<word>` 写入卷中的 `index.html`。
        - 应用容器使用镜像 `nginx:1.27`，以 `/usr/share/nginx/html/index.html` 对外提供该文件。

        Pod 必须就绪。
    marks:
      - words: {en: "The Pod is ready, with a `busybox:1.36` init container and an `emptyDir` for nginx's page", zh-Hans: "Pod 已就绪，有 `busybox:1.36` 的 Init 容器，nginx 的网页位于 `emptyDir` 卷中"}
        when:
          - {object: pod/<pod>, path: .status, matches: *ready}
          - {container: pod/<pod>, init: true, matches: {image: "busybox:1.36", restartPolicy: {$not: Always}}}
          - {container: pod/<pod>, matches: {image: "nginx:1.27"}}
          - {container: pod/<pod>, file: /usr/share/nginx/html/index.html, matches: {emptyDir: {$exists: true}}}
      - words: {en: "nginx serves `<word>`, which the init container wrote", zh-Hans: "nginx 返回的 `<word>` 由 Init 容器写入"}
        when:
          - {request: "http://localhost/", from: pod/<pod>, matches: {status: 200, body: {$word: <word>}}}
          - {container: pod/<pod>, file: /usr/share/nginx/html/index.html, matches: {emptyDir: {$exists: true}}}
          # In a copy of the Pod whose application containers only sleep, nothing else can have written the page.
          - output: >-
              kubectl get pod <pod> -o json |
              jq '.metadata = {name: "copy"} | .spec.containers |= map({name, image, volumeMounts, command: ["sleep", "600"]})' |
              kubectl create -f - > /dev/null && kubectl wait --for=condition=Ready pod/copy --timeout=90s > /dev/null &&
              kubectl exec copy -- cat /usr/share/nginx/html/index.html 2> /dev/null
            matches: {$word: <word>}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata:
          name: <pod>
        spec:
          initContainers:
            - name: page
              image: busybox:1.36
              command: [sh, -c, "echo <word> > /page/index.html"]
              volumeMounts: [{name: page, mountPath: /page}]
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
          volumes:
            - name: page
              emptyDir: {}
        EOF
    others:
      - - |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            initContainers: [{name: setup, image: "busybox:1.36", workingDir: /work, env: [{name: TEXT, value: <word>}], args: [sh, -c, "echo $TEXT | tee index.html"], volumeMounts: [{name: html, mountPath: /work}]}]
            containers: [{name: web, image: "nginx:1.27", volumeMounts: [{name: html, mountPath: /usr/share/nginx/html/index.html, subPath: index.html}]}]
            volumes: [{name: html, emptyDir: {medium: Memory}}]
          EOF
    attempts:
      - lines:
          - |-
            kubectl create -f - <<'EOF'
            apiVersion: v1
            kind: Pod
            metadata: {name: <pod>}
            spec:
              initContainers: [{name: page, image: "busybox:1.36", command: ["true"], volumeMounts: [{name: page, mountPath: /page}]}]
              containers: [{name: nginx, image: "nginx:1.27", volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]}]
              volumes: [{name: page, emptyDir: {}}]
            EOF
          - sleep 15
          - kubectl exec <pod> -- sh -c 'echo <word> > /usr/share/nginx/html/index.html'
        earns: 50
      - lines: |-
          kubectl create -f - <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: {name: <pod>}
          spec:
            initContainers: [{name: page, image: "busybox:1.36", command: [echo, <word>]}]
            containers: [{name: nginx, image: "nginx:1.27", command: [sh, -c, "echo <word> > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]}]
          EOF
        earns: 0
    explain:
      en: Init containers run to completion, in order, before the application containers start. Each container has its own filesystem, so both must mount the volume.
      zh-Hans: Init 容器按顺序执行，全部成功后应用容器才会启动。每个容器的文件系统相互独立，所以两个容器都要挂载这个卷。
