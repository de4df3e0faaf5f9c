# Exam-sized troubleshooting tasks. Most have several independent faults.
# The first fault of each task is the one that exams from before 0.7.0 resume with.
format: 1
topic: troubleshooting
lesson: troubleshooting

tasks:
  - id: two-workers-down
    weight: 8
    full: true
    step: kubelet
    vars: {a: [1, 2], b: 3 - <a>, ns: [orders, billing, search], app: [api, worker, web], port: [6433, 6553, 8443]}
    world: kubeadm
    before:
      - kubectl create namespace <ns>
      - kubectl cordon node-<b>
      - ssh node-<a> '<mistake>; systemctl restart kubelet'
      - ssh node-<b> systemctl disable --now containerd
      - sleep 60
      - kubectl create deployment <app> -n <ns> --image=nginx:1.27 --replicas=2
    title: {en: Return the workers to service, zh-Hans: 恢复工作节点}
    ask:
      en: |
        Since last night's maintenance, the Deployment `<app>` in the namespace `<ns>` has had no ready Pods.

        - Make `node-1` and `node-2` Ready. Your fixes must survive a reboot.
        - Both nodes must accept new Pods.
        - Both replicas of `<app>` must be ready. Don't modify the Deployment or the control plane node.

        You can reach the nodes with `ssh`.
      zh-Hans: |
        昨晚维护之后，命名空间 `<ns>` 中的 Deployment `<app>` 一直没有就绪的 Pod。

        - 使 `node-1` 和 `node-2` 恢复为 Ready，并确保节点重启后修复仍然有效；
        - 两个节点都必须能接收新的 Pod；
        - `<app>` 的两个副本都必须就绪。不要修改该 Deployment 和控制平面节点。

        可以用 `ssh` 登录节点。
    marks:
      - points: 2
        words: {en: node-<a> is Ready and stays so after a reboot, zh-Hans: node-<a> 处于 Ready 状态，重启后依然如此}
        when:
          - {object: node/node-<a>, matches: &ready {status: {conditions: [{type: Ready, status: "True"}]}}}
          - {output: ssh node-<a> systemctl is-enabled kubelet, equals: enabled}
      - points: 2
        words: {en: node-<b> is Ready and stays so after a reboot, zh-Hans: node-<b> 处于 Ready 状态，重启后依然如此}
        when:
          - {object: node/node-<b>, matches: *ready}
          - {output: ssh node-<b> systemctl is-enabled containerd, equals: enabled}
      - words: {en: Both workers accept new Pods, zh-Hans: 两个工作节点都能接收新的 Pod}
        lesson: clusters
        step: finish-drain
        when:
          - {object: node/node-1, matches: &open {spec: {unschedulable: false, taints: null}}}
          - {object: node/node-2, matches: *open}
      - words: {en: Both replicas are ready, zh-Hans: 两个副本都已就绪}
        when: [{rolledOut: "<ns>:deploy/<app>", replicas: 2}]
      - guard: true
        words: {en: The Deployment and the control plane node are unchanged, zh-Hans: Deployment 和控制平面节点未被修改}
        when:
          - &same-deployment {object: "<ns>:deploy/<app>", unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
          - {object: node/control-plane, path: .spec, unchanged: true}
    solution:
      - ssh node-<b> systemctl enable --now containerd
      - kubectl uncordon node-<b>
    explain:
      en: Start with `kubectl describe node`, and then run `journalctl -u kubelet` on each node. On node-<b>, containerd was stopped and disabled, and the node was still cordoned.
      zh-Hans: 先查看 `kubectl describe node`，再到各节点上执行 `journalctl -u kubelet`。node-<b> 的 containerd 已停止且未设为开机自启，节点也仍被标记为不可调度。
    symptom: kubectl get node node-<a>
    object: node/node-<a>
    faults:
      - id: worker-wrong-api-port
        vars: {mistake: "sed -i s/:6443/:<port>/ /etc/kubernetes/kubelet.conf"}
        field: [kubelet.conf, <port>]
        cause:
          en: On node-<a>, `/etc/kubernetes/kubelet.conf` has port <port> for the API server instead of 6443.
          zh-Hans: node-<a> 的 `/etc/kubernetes/kubelet.conf` 把 API 服务器的端口写成了 <port>，应为 6443。
        find: [{command: &journal ssh node-<a> journalctl -u kubelet --no-pager -n 20, shows: ":<port>"}]
        solution: &port ssh node-<a> 'sed -i s/:<port>/:6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet'
        others:
          - - ssh node-<a> 'kubectl --kubeconfig /etc/kubernetes/kubelet.conf config set-cluster $(kubectl --kubeconfig /etc/kubernetes/kubelet.conf config view -o jsonpath={.clusters[0].name}) --server=https://192.168.56.10:6443; service kubelet restart'
            - ssh node-<b> 'systemctl enable containerd; systemctl restart containerd kubelet'
            - kubectl patch node node-<b> -p '{"spec":{"unschedulable":null}}'
          - - *port
            - ssh node-<b>
            - sudo systemctl enable containerd
            - sudo reboot
            - kubectl uncordon node-<b>
        attempts:
          - {lines: [*port, ssh node-<b> systemctl start containerd], earns: 50}
          - {lines: [kubectl uncordon node-<b>, "kubectl taint node control-plane node-role.kubernetes.io/control-plane-"], earns: 0}
      - id: worker-wrong-ca-file
        vars: {file: [ca.pem, root.crt], mistake: "sed -i s,pki/ca.crt,pki/<file>, /var/lib/kubelet/config.yaml"}
        field: [kubelet, <file>]
        cause:
          en: On node-<a>, `clientCAFile` in `/var/lib/kubelet/config.yaml` names `<file>` instead of `ca.crt`, so the kubelet exits.
          zh-Hans: node-<a> 的 `/var/lib/kubelet/config.yaml` 中，`clientCAFile` 写成了 `<file>`，应为 `ca.crt`，kubelet 因此退出。
        find: [{command: *journal, shows: <file>}]
        solution: ssh node-<a> 'sed -i s,pki/<file>,pki/ca.crt, /var/lib/kubelet/config.yaml; systemctl restart kubelet'
      - id: worker-config-renamed
        vars: {suffix: [bak, old, orig], mistake: "mv /var/lib/kubelet/config.yaml /var/lib/kubelet/config.yaml.<suffix>"}
        field: [kubelet, config.yaml]
        cause:
          en: On node-<a>, `/var/lib/kubelet/config.yaml` was renamed to `config.yaml.<suffix>`, so the kubelet exits.
          zh-Hans: node-<a> 的 `/var/lib/kubelet/config.yaml` 被改名为 `config.yaml.<suffix>`，kubelet 因此退出。
        find:
          - {command: *journal, shows: no such file or directory}
          - {command: ssh node-<a> ls /var/lib/kubelet, shows: config.yaml.<suffix>}
        solution: ssh node-<a> 'cd /var/lib/kubelet; mv config.yaml.<suffix> config.yaml; systemctl restart kubelet'

  - id: control-plane-after-an-edit
    weight: 8
    step: control-plane
    full: true
    vars: {ns: [orders, billing, search], app: [api, worker, web], copies: [3, 4], port: [2397, 2479, 3279]}
    world: kubeadm
    before:
      - kubectl create namespace <ns>
      - kubectl create deployment <app> -n <ns> --image=nginx:1.27
      - sleep 5
      - ssh control-plane sed -i s,--kubeconfig=/etc/kubernetes/controller-manager.conf,--kubeconfig=/etc/kubernetes/controller.conf, /etc/kubernetes/manifests/kube-controller-manager.yaml
      - ssh control-plane sed -i s,<right>,<wrong>, /etc/kubernetes/manifests/kube-apiserver.yaml
      - sleep 30
    title: {en: Return a cluster to service, zh-Hans: 恢复集群}
    ask:
      en: |
        `kubectl` stopped working after a colleague made changes on the node `control-plane`. You can reach it with `ssh`.

        - Repair the cluster, so that every control plane component is ready.
        - Scale the Deployment `<app>` in the namespace `<ns>` to <copies> ready replicas.
        - Write the names of the components that you repaired to `~/repaired.txt` on your own machine, one per line, such as `etcd` or `kube-scheduler`.
      zh-Hans: |
        同事在节点 `control-plane` 上做了一些修改，之后 `kubectl` 就无法使用了。可以用 `ssh` 登录该节点。

        - 修复集群，使所有控制平面组件就绪；
        - 把命名空间 `<ns>` 中的 Deployment `<app>` 扩容到 <copies> 个就绪副本；
        - 把你修复的组件名称写入本机的 `~/repaired.txt`，每行一个，例如 `etcd` 或 `kube-scheduler`。
    marks:
      - points: 2
        words: {en: The API server is ready, zh-Hans: API 服务器已就绪}
        when: [{output: kubectl get --raw /readyz, equals: ok}]
      - points: 2
        words: {en: All four control plane components are ready, zh-Hans: 四个控制平面组件全部就绪}
        when:
          - {output: kubectl get --raw /readyz, equals: ok}
          - {objects: pods, namespace: kube-system, selector: tier=control-plane, matches: {$count: 4, $every: *ready}}
      - words: {en: The Deployment has <copies> ready replicas, zh-Hans: Deployment 有 <copies> 个就绪副本}
        when: [{rolledOut: "<ns>:deploy/<app>", replicas: <copies>}]
      - words: {en: The file names the components that were broken, zh-Hans: 文件列出了发生故障的组件}
        when: [{output: "sed 's/kube-//; s/-control-plane//' ~/repaired.txt | sort | xargs", equals: apiserver controller-manager}]
    solution:
      - ssh control-plane sed -i s/controller.conf/controller-manager.conf/ /etc/kubernetes/manifests/kube-controller-manager.yaml
      - sleep 45
      - &scale kubectl scale deployment <app> -n <ns> --replicas=<copies>
      - printf '%s\n' kube-apiserver kube-controller-manager > repaired.txt
    explain:
      en: >-
        Without an API server, use `crictl ps -a` and `crictl logs` on the node. kube-controller-manager was broken too: it had the wrong kubeconfig path. Both manifests are in `/etc/kubernetes/manifests`.
      zh-Hans: API 服务器不可用时，在节点上用 `crictl ps -a` 和 `crictl logs` 排查。kube-controller-manager 也有故障：其 kubeconfig 路径有误。两份清单都在 `/etc/kubernetes/manifests` 中。
    symptom: kubectl get nodes
    faults:
      - id: apiserver-wrong-etcd-port
        vars: {right: "--etcd-servers=https://127.0.0.1:2379", wrong: "--etcd-servers=https://127.0.0.1:<port>"}
        field: [etcd, <port>]
        cause:
          en: In the manifest of kube-apiserver, `--etcd-servers` has port <port> instead of 2379.
          zh-Hans: kube-apiserver 的清单中，`--etcd-servers` 的端口写成了 <port>，应为 2379。
        find: [{command: &api-log "ssh control-plane 'crictl logs $(crictl ps -aq --name kube-apiserver | head -n 1)'", shows: "127.0.0.1:<port>"}]
        solution: &api-fix ssh control-plane sed -i s,<wrong>,<right>, /etc/kubernetes/manifests/kube-apiserver.yaml
        others:
          - - ssh control-plane 'kubeadm init phase control-plane apiserver; kubeadm init phase control-plane controller-manager'
            - sleep 45
            - *scale
            - echo kube-controller-manager > repaired.txt; echo kube-apiserver >> repaired.txt
        attempts:
          - {lines: [*api-fix, sleep 45, *scale, echo kube-apiserver > repaired.txt], earns: 33}
          - {lines: ssh control-plane systemctl restart kubelet, earns: 0}
      - id: apiserver-unknown-flag
        vars: {right: --authorization-mode, wrong: [--authorisation-mode, --authorization-modes, --auth-mode]}
        field: <wrong>
        cause:
          en: The manifest of kube-apiserver has the flag `<wrong>` instead of `<right>`.
          zh-Hans: kube-apiserver 的清单把参数 `<right>` 写成了 `<wrong>`。
        find: [{command: *api-log, shows: "unknown flag: <wrong>"}]
        solution: *api-fix
      - id: apiserver-wrong-certificate-path
        vars: {right: pki/apiserver.crt, wrong: [pki/api-server.crt, pki/apiserver.pem, pki/server.crt]}
        field: <wrong>
        cause:
          en: In the manifest of kube-apiserver, `--tls-cert-file` names `<wrong>` instead of `<right>`.
          zh-Hans: kube-apiserver 的清单中，`--tls-cert-file` 写成了 `<wrong>`，应为 `<right>`。
        find: [{command: *api-log, shows: <wrong>}]
        solution: *api-fix

  - id: three-failing-deployments
    weight: 8
    step: crash
    full: true
    vars: {ns: [checkout, shipping, catalog], tag: ["1.72", "1.27-alpne"], port: [8080, 8000, 3000], word: [tulip, maple, cedar], source: secretKeyRef, name: database, key: password}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: v1, kind: Secret, metadata: {name: database, namespace: <ns>}, stringData: {password: <word>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: <ns>}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:<tag>", readinessProbe: {httpGet: {path: /, port: <port>}}}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: api, namespace: <ns>}, spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {containers: [{name: api, image: "nginx:1.27", env: [{name: DB_PASSWORD, valueFrom: {<source>: {name: <name>, key: <key>}}}]}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: worker, namespace: <ns>}, spec: {selector: {matchLabels: {app: worker}}, template: {metadata: {labels: {app: worker}}, spec: {containers: [{name: worker, image: "busybox:1.36", command: [sh, -c, 'if [ -z "$QUEUE" ]; then echo "fatal: QUEUE is not set"; exit 3; fi; sleep 100000']}]}}}}
      lines: [sleep 20]
    title: {en: Get a release running, zh-Hans: 让新版本运行起来}
    ask:
      en: |
        None of the three Deployments in the namespace `<ns>` is available. Make all of their replicas ready.

        - `web` must run `nginx:1.27` and keep an HTTP readiness probe.
        - `api` must get `DB_PASSWORD` from the existing Secret. Don't modify the Secret.
        - `worker` must process the queue `<ns>-jobs`. Don't change its command.
        - Before you fix `worker`, save the log of its container to `~/worker.log`.
      zh-Hans: |
        命名空间 `<ns>` 中的三个 Deployment 都不可用。请让所有副本就绪。

        - `web` 必须运行 `nginx:1.27`，并保留 HTTP 就绪探针；
        - `api` 必须从现有的 Secret 获取 `DB_PASSWORD`，不要修改该 Secret；
        - `worker` 必须处理队列 `<ns>-jobs`，不要修改其启动命令；
        - 修复 `worker` 之前，先把其容器日志保存到 `~/worker.log`。
    marks:
      - words: {en: "`web` is ready with the right image and an HTTP probe", zh-Hans: "`web` 已就绪，镜像正确，且保留了 HTTP 探针"}
        step: image
        when:
          - {rolledOut: "<ns>:deploy/web", replicas: 2}
          - {container: "<ns>:deploy/web", matches: {image: "nginx:1.27", readinessProbe: {httpGet: {$exists: true}}}}
      - words: {en: "`api` is ready and reads the unchanged Secret", zh-Hans: "`api` 已就绪，并从未修改的 Secret 读取密码"}
        when:
          - {rolledOut: "<ns>:deploy/api", replicas: 1}
          - {container: "<ns>:deploy/api", matches: {env: {DB_PASSWORD: {secret: database, key: password}}}}
          - {object: "<ns>:secret/database", unchanged: true}
      - words: {en: "`worker` is ready and has its queue", zh-Hans: "`worker` 已就绪，队列配置正确"}
        step: crash
        when:
          - {rolledOut: "<ns>:deploy/worker", replicas: 1}
          - {container: "<ns>:deploy/worker", matches: {env: {QUEUE: <ns>-jobs}}}
          - {object: "<ns>:deploy/worker", path: ".spec.template.spec.containers[0].command", unchanged: true}
      - words: {en: The file has the worker's error, zh-Hans: 文件中有 worker 的报错}
        step: previous
        when: [{output: cat ~/worker.log, contains: "fatal: QUEUE is not set"}]
      - guard: true
        words: {en: "The Secret and the worker's command are unchanged", zh-Hans: "Secret 和 worker 的命令未被修改"}
        when:
          - {object: "<ns>:secret/database", unchanged: true}
          - {object: "<ns>:deploy/worker", path: ".spec.template.spec.containers[0].command", unchanged: true}
    solution:
      - kubectl logs -n <ns> deploy/worker > worker.log
      - &queue kubectl set env -n <ns> deploy/worker QUEUE=<ns>-jobs
      - kubectl patch -n <ns> deploy/web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"nginx:1.27","readinessProbe":{"httpGet":{"port":80}}}]}}}}'
    explain:
      en: "`web` had a wrong image tag, which hid a probe on the wrong port. `worker` exited because `QUEUE` wasn't set. Check the Pods again after each fix."
      zh-Hans: "`web` 的镜像标签有误，还掩盖了探针端口的错误；`worker` 因缺少 `QUEUE` 而退出。每修复一处，都要重新检查 Pod。"
    symptom: kubectl get pods -n <ns> -l app=api
    object: deployment/api -n <ns>
    faults:
      - id: release-wrong-secret-key
        lesson: configuration-and-storage
        step: secret
        vars: {key: pass}
        field: [key, pass, database]
        cause:
          en: "`api` asks for the key `pass`, but the Secret's key is `password`."
          zh-Hans: "`api` 引用的键是 `pass`，而 Secret 中的键是 `password`。"
        find: [{command: &api-pod kubectl describe pod -n <ns> -l app=api, shows: couldn't find key pass}]
        solution: &reference >-
          kubectl patch -n <ns> deploy/api --type=json
          -p '[{"op":"replace","path":"/spec/template/spec/containers/0/env/0/valueFrom","value":{"secretKeyRef":{"name":"database","key":"password"}}}]'
        others:
          - - kubectl logs -n <ns> -l app=worker --previous > worker.log
            - kubectl create configmap worker -n <ns> --from-literal=QUEUE=<ns>-jobs
            - kubectl set env -n <ns> deploy/worker --from=configmap/worker
            - "kubectl get deploy web api -n <ns> -o yaml | sed 's/nginx:<tag>/nginx:1.27/; s/port: <port>/port: 80/; s/key: pass$/key: password/' | kubectl replace -f -"
        attempts:
          - {lines: [*queue, "kubectl set image -n <ns> deploy/web web=nginx:1.27", kubectl set env -n <ns> deploy/api DB_PASSWORD=<word>], earns: 25}
          - {lines: [*queue, sleep 45, kubectl logs -n <ns> deploy/worker > worker.log, kubectl scale -n <ns> deploy/web deploy/api --replicas=0], earns: 25}
      - id: release-wrong-secret-name
        lesson: configuration-and-storage
        step: secret
        vars: {name: [db, databases, db-secret]}
        field: [Secret, <name>]
        cause:
          en: "`api` refers to the Secret `<name>`, but the Secret is named `database`."
          zh-Hans: "`api` 引用的 Secret 是 `<name>`，而实际的名称是 `database`。"
        find: [{command: *api-pod, shows: 'secret "<name>" not found'}]
        solution: *reference
      - id: release-secret-as-configmap
        lesson: configuration-and-storage
        step: secret
        vars: {source: configMapKeyRef}
        field: [ConfigMap, database]
        cause:
          en: "`api` has a `configMapKeyRef`, but `database` is a Secret, which needs a `secretKeyRef`."
          zh-Hans: "`api` 使用的是 `configMapKeyRef`，而 `database` 是 Secret，应该使用 `secretKeyRef`。"
        find: [{command: *api-pod, shows: 'configmap "database" not found'}]
        solution: *reference

  - id: storefront-unreachable
    weight: 7
    full: true
    lesson: services
    step: repair
    vars: {ns: [retail, market, outlet], app: [store, kiosk, mall], port: [8080, 8000], nodeport: [30080, 30180, 31080], label: tier, value: cache, target: 6379, protocol: TCP}
    world:
      nodes: 1
      age: 5
      dns: true
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {replicas: 2, selector: {matchLabels: {app: <app>, tier: web}}, template: {metadata: {labels: {app: <app>, tier: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: cache, namespace: <ns>}, spec: {selector: {matchLabels: {app: <app>, tier: cache}}, template: {metadata: {labels: {app: <app>, tier: cache}}, spec: {containers: [{name: redis, image: "redis:7"}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {app: <app>, tier: frontend}, ports: [{port: <port>}]}}
        - {apiVersion: v1, kind: Service, metadata: {name: cache, namespace: <ns>}, spec: {selector: {<label>: <value>}, ports: [{port: 6379, targetPort: <target>, protocol: <protocol>}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: client, namespace: <ns>}, spec: {containers: [{name: client, image: "busybox:1.36", command: [sleep, "100000"]}]}}
    title: {en: Connect a two-tier application, zh-Hans: 打通两层应用的访问}
    ask:
      en: |
        In the namespace `<ns>`, the Pod `client` can't use either of the two Services. Don't modify the Deployments.

        - `http://<app>:<port>` must reach all Pods of the Deployment `<app>`, and no others.
        - `cache:6379` must reach Redis, and no other Pods.
        - Also publish the Service `<app>` on port <nodeport> of every node.
        - Write the fully qualified DNS name of the Service `cache` to `~/cache-name.txt`.
      zh-Hans: |
        在命名空间 `<ns>` 中，Pod `client` 无法访问两个 Service。不要修改 Deployment。

        - `http://<app>:<port>` 必须转发到 Deployment `<app>` 的所有 Pod，且不包含其他 Pod；
        - `cache:6379` 必须转发到 Redis，且不包含其他 Pod；
        - 同时在每个节点的 <nodeport> 端口上暴露 Service `<app>`；
        - 把 Service `cache` 的完整域名（FQDN）写入 `~/cache-name.txt`。
    marks:
      - points: 2
        words: {en: The Service <app> reaches exactly the web Pods, zh-Hans: Service <app> 恰好转发到全部 Web Pod}
        step: repair
        when:
          - {backends: "<ns>:svc/<app>", matches: {$count: 2, $every: {workload: deployment/<app>}}}
          - {request: "http://<app>:<port>/", from: "<ns>:pod/client"}
      - points: 2
        words: {en: The Service cache reaches only Redis, zh-Hans: Service cache 只转发到 Redis}
        when:
          - {backends: "<ns>:svc/cache", matches: {$count: 1, $every: {workload: deployment/cache}}}
          - {request: "cache:6379", from: "<ns>:pod/client"}
      - words: {en: The node port serves the application, zh-Hans: 通过节点端口可以访问应用}
        step: open
        when:
          - {object: "<ns>:svc/<app>", path: .spec.ports, matches: [{nodePort: <nodeport>}]}
          - {request: "http://node-1:<nodeport>/", from: node/node-1}
      - words: {en: The file has the Service's full name, zh-Hans: 文件中是 Service 的完整域名}
        step: names
        when: [{output: "sed 's/[.]$//' ~/cache-name.txt | xargs", equals: cache.<ns>.svc.cluster.local}]
      - guard: true
        words: {en: The Deployments are unchanged, zh-Hans: Deployment 未被修改}
        when:
          - *same-deployment
          - {object: "<ns>:deploy/cache", unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
    solution:
      - &front kubectl patch service <app> -n <ns> -p '{"spec":{"type":"NodePort","selector":{"tier":"web"},"ports":[{"port":<port>,"targetPort":80,"nodePort":<nodeport>}]}}'
      - echo cache.<ns>.svc.cluster.local > cache-name.txt
    explain:
      en: Compare each Service with its Pods. `<app>` had a selector that matched nothing and the wrong `targetPort`.
      zh-Hans: 逐一对照 Service 和 Pod。`<app>` 的选择器匹配不到任何 Pod，`targetPort` 也不对。
    symptom: kubectl exec -n <ns> client -- nc -z -w 2 cache 6379
    object: service/cache -n <ns>
    faults:
      - id: cache-service-uses-udp
        step: ping
        vars: {protocol: UDP}
        field: UDP
        cause:
          en: The Service `cache` uses UDP instead of TCP.
          zh-Hans: Service `cache` 的协议误写成了 UDP。
        find: [{command: &cache-service kubectl describe service cache -n <ns>, shows: 6379/UDP}]
        solution: &cache kubectl patch service cache -n <ns> --type=merge -p '{"spec":{"selector":{"tier":"cache"},"ports":[{"port":6379,"protocol":"TCP"}]}}'
        others:
          - - kubectl delete service <app> cache -n <ns>
            - kubectl expose deployment cache -n <ns> --port=6379
            - kubectl create service nodeport <app> -n <ns> --tcp=<port>:80 --node-port=<nodeport>
            - kubectl set selector service <app> -n <ns> tier=web
            - echo cache.<ns>.svc.cluster.local. > cache-name.txt
        attempts:
          - {lines: [*front, kubectl set selector service cache -n <ns> tier=cache, echo cache.<ns> > cache-name.txt], earns: 50}
          - {lines: [kubectl set selector service <app> -n <ns> tier=web], earns: 0}
      - id: cache-service-selects-too-much
        vars: {label: app, value: <app>}
        symptom: kubectl get endpointslices -n <ns>
        field: [select, cache]
        cause:
          en: The Service `cache` selects `app=<app>`, which the web Pods have too, so some connections go to nginx instead of Redis.
          zh-Hans: Service `cache` 选择的是 `app=<app>`，Web Pod 也带有这个标签，所以部分连接没有转发到 Redis。
        find:
          - {command: *cache-service, shows: app=<app>}
          - {command: kubectl get pods -n <ns> -l app=<app> --show-labels, shows: tier=web}
        solution: kubectl set selector service cache -n <ns> tier=cache
      - id: cache-service-wrong-target
        vars: {target: [6380, 6397, 11211]}
        field: [targetPort, <target>]
        cause:
          en: The Service `cache` has the `targetPort` <target>, but Redis listens on port 6379.
          zh-Hans: Service `cache` 的 `targetPort` 是 <target>，而 Redis 监听的是 6379 端口。
        find: [{command: *cache-service, shows: <target>/TCP}]
        solution: *cache
      - id: cache-service-wrong-selector
        vars: {value: [redis, backend, caching]}
        field: [select, <value>]
        cause:
          en: The Service `cache` selects `tier=<value>`, but the Redis Pod has `tier=cache`.
          zh-Hans: Service `cache` 选择的是 `tier=<value>`，而 Redis Pod 的标签是 `tier=cache`。
        find:
          - {command: *cache-service, shows: tier=<value>}
          - {command: kubectl get pods -n <ns> --show-labels, shows: tier=cache}
        solution: *cache

  - id: incident-evidence
    weight: 6
    full: true
    lesson: monitoring
    step: containers
    vars: {ns: [analytics, reports, metrics], busy: [alpha, gamma, sigma], large: [beta, delta, kappa], code: [3, 7, 42], order: [1041, 2280, 3917]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: v1, kind: Pod, metadata: {name: <busy>, namespace: <ns>}, spec: {containers: [{name: main, image: polinux/stress, command: [stress, --cpu, "1"], resources: {limits: {cpu: 400m, memory: 512Mi}}}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: <large>, namespace: <ns>}, spec: {containers: [{name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, 200M, --vm-hang, "1"], resources: {limits: {cpu: 100m, memory: 300Mi}}}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: gateway, namespace: <ns>}, spec: {containers: [{name: proxy, image: "nginx:1.27"}, {name: audit, image: "busybox:1.36", command: [sh, -c, "echo INFO started; echo ERROR order <order> rejected; echo WARN slow response; echo ERROR payment timeout; sleep 100000"]}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: importer, namespace: <ns>}, spec: {restartPolicy: Never, containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "echo import failed; exit <code>"]}]}}
      lines:
        - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
        - sleep 45
    title: {en: Collect evidence for an incident, zh-Hans: 收集故障现场信息}
    ask:
      en: |
        Collect these facts about the namespace `<ns>` in the directory `~/incident`. Each file must contain nothing else.

        - `cpu.txt`: the name of the Pod that uses the most CPU.
        - `memory.txt`: the name of the Pod that uses the most memory.
        - `errors.txt`: the log lines of the Pod `gateway` that contain `ERROR`, from any of its containers.
        - `exit-code.txt`: the exit code of the container that failed.
      zh-Hans: |
        收集命名空间 `<ns>` 的以下信息，保存到目录 `~/incident`。每个文件中不要有其他内容。

        - `cpu.txt`：CPU 用量最高的 Pod 的名称；
        - `memory.txt`：内存用量最高的 Pod 的名称；
        - `errors.txt`：Pod `gateway` 所有容器的日志中包含 `ERROR` 的行；
        - `exit-code.txt`：运行失败的容器的退出码。
    marks:
      - words: {en: "`cpu.txt` names the Pod that uses the most CPU", zh-Hans: "`cpu.txt` 中是 CPU 用量最高的 Pod"}
        when: [{output: "sed 's,^pod/,,' ~/incident/cpu.txt | xargs", equals: <busy>}]
      - words: {en: "`memory.txt` names the Pod that uses the most memory", zh-Hans: "`memory.txt` 中是内存用量最高的 Pod"}
        when: [{output: "sed 's,^pod/,,' ~/incident/memory.txt | xargs", equals: <large>}]
      - words: {en: "`errors.txt` has exactly the error lines", zh-Hans: "`errors.txt` 中恰好是全部错误日志"}
        lesson: troubleshooting
        step: crash
        when: [{output: "sed 's/.*ERROR/ERROR/' ~/incident/errors.txt | sort | xargs", equals: ERROR order <order> rejected ERROR payment timeout}]
      - words: {en: "`exit-code.txt` has the exit code", zh-Hans: "`exit-code.txt` 中的退出码正确"}
        lesson: troubleshooting
        step: previous
        when: [{output: cat ~/incident/exit-code.txt | xargs, equals: <code>}]
    waive:
      drop mkdir *: The simulated workstation creates a missing folder.
    solution:
      - mkdir incident
      - &top for r in cpu memory; do kubectl top pods -n <ns> --sort-by=$r --no-headers | awk 'NR == 1 { print $1 }' > incident/$r.txt; done
      - kubectl logs gateway -n <ns> --all-containers | grep ERROR > incident/errors.txt
      - kubectl get pod importer -n <ns> -o jsonpath={.status.containerStatuses[0].state.terminated.exitCode} > incident/exit-code.txt
    others:
      - - mkdir incident; cd incident; echo pod/<busy> > cpu.txt; echo <large> > memory.txt
        - kubectl logs gateway -n <ns> -c audit --prefix | grep ERROR > errors.txt
        - kubectl describe pod importer -n <ns> | awk '/Exit Code/ { print $3 }' > exit-code.txt
    attempts:
      - {lines: [mkdir incident, *top, kubectl logs gateway -n <ns> -c audit > incident/errors.txt, echo 1 > incident/exit-code.txt], earns: 50}
      - {lines: [mkdir incident, "for r in cpu memory; do kubectl top pods -n <ns> --sort-by=$r > incident/$r.txt; done"], earns: 0}
    explain:
      en: "`kubectl top pods --sort-by` ranks Pods by actual usage. `kubectl logs` reads one container unless you pass `--all-containers`. The exit code is in the container's status."
      zh-Hans: "`kubectl top pods --sort-by` 按实际用量排序。不加 `--all-containers` 时，`kubectl logs` 只读取一个容器的日志。退出码记录在容器状态中。"

  - id: service-names-fail
    weight: 8
    full: true
    lesson: dns-and-network-policy
    step: outage
    vars: {ns: [payments, booking, mail], app: [api, stock, rates], zone: [cluster.lokal, cluster.internal]}
    world: {nodes: 1, age: 5, dns: true}
    before:
      - kubectl create namespace <ns>
      - kubectl run <app> -n <ns> --image=nginx:1.27 --port=80 --expose
      - kubectl run toolbox -n <ns> --image=busybox:1.36 -- sleep 100000
      - "kubectl create deployment client -n <ns> --image=busybox:1.36 --dry-run=client -o json -- sleep 100000 | jq '.spec.template.spec.dnsPolicy = \"Default\"' | kubectl create -f -"
      - kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes cluster.local/kubernetes <zone>/' | kubectl replace -f -
      - kubectl rollout restart deployment coredns -n kube-system
      - kubectl set selector service kube-dns -n kube-system k8s-app=coredns
      - sleep 20
    title: {en: Restore access to a Service, zh-Hans: 恢复对 Service 的访问}
    ask:
      en: |
        In the namespace `<ns>`, `wget http://<app>` fails both in the Pod `toolbox` and in the Deployment `client`. The cluster's domain is `cluster.local`.

        - Make the request work from both, by fixing the causes. Don't use host aliases or edit files in the containers.
        - Every Service in the cluster must be resolvable by its standard name.
        - Write the IP address of the name server that `toolbox` uses to `~/nameserver.txt`.
      zh-Hans: |
        在命名空间 `<ns>` 中，Pod `toolbox` 和 Deployment `client` 执行 `wget http://<app>` 都会失败。集群域名是 `cluster.local`。

        - 修复根因，使两处的请求都能成功。不要使用 hostAliases，也不要修改容器内的文件；
        - 集群中的每个 Service 都必须能通过标准域名解析；
        - 把 `toolbox` 所用 DNS 服务器的 IP 地址写入 `~/nameserver.txt`。
    marks:
      - words: {en: The cluster's DNS Service reaches CoreDNS, zh-Hans: 集群的 DNS Service 能转发到 CoreDNS}
        when: [{backends: "kube-system:svc/kube-dns", matches: {$count: {$atLeast: 1}, $every: {workload: deployment/coredns}}}]
      - points: 2
        words: {en: "`toolbox` resolves Service names and reaches <app>", zh-Hans: "`toolbox` 能解析 Service 域名并访问 <app>"}
        step: corefile
        when:
          - {request: "http://<app>/", from: "<ns>:pod/toolbox"}
          - {output: kubectl exec -n <ns> toolbox -- nslookup kubernetes.default.svc.cluster.local, matches: {$word: "Address: 10.96.0.1"}}
      - points: 2
        words: {en: "`client` reaches <app> through cluster DNS", zh-Hans: "`client` 能通过集群 DNS 访问 <app>"}
        step: dns-policy
        when:
          - {rolledOut: "<ns>:deploy/client"}
          - {object: "<ns>:deploy/client", path: .spec.template.spec, matches: {dnsPolicy: {$not: Default}, hostAliases: null}}
          - {request: "http://<app>/", from: "<ns>:deploy/client"}
      - words: {en: The file has the name server's address, zh-Hans: 文件中是 DNS 服务器的地址}
        step: lookup
        when: [{output: cat ~/nameserver.txt | xargs, equals: 10.96.0.10}]
      - guard: true
        words: {en: "No Pod has host aliases", zh-Hans: "没有 Pod 使用 hostAliases"}
        when: [{objects: pods, namespace: <ns>, matches: {$every: {spec: {hostAliases: null}}}}]
    waive:
      drop kubectl rollout restart *: CoreDNS also reloads its configuration by itself.
    solution:
      - &zone kubectl get configmap coredns -n kube-system -o yaml | sed 's/kubernetes <zone>/kubernetes cluster.local/' | kubectl replace -f -
      - &reload kubectl rollout restart deployment coredns -n kube-system
      - kubectl patch deployment client -n <ns> -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
      - &nameserver kubectl exec -n <ns> toolbox -- cat /etc/resolv.conf | awk '/nameserver/ { print $2 }' > nameserver.txt
    explain:
      en: "Follow a query from the Pod to CoreDNS. `client` had `dnsPolicy: Default`, which uses the node's resolver. The Corefile also served the wrong zone."
      zh-Hans: "沿着查询路径从 Pod 排查到 CoreDNS。`client` 设置了 `dnsPolicy: Default`，使用的是节点的 DNS 配置；Corefile 中的集群域名也写错了。"
    symptom: kubectl exec -n <ns> toolbox -- wget -T 3 -qO- http://<app>
    object: service/kube-dns -n kube-system
    faults:
      - id: dns-service-wrong-selector
        field: [select, k8s-app=coredns]
        cause:
          en: The Service `kube-dns` selects `k8s-app=coredns`, but the CoreDNS Pods have `k8s-app=kube-dns`.
          zh-Hans: Service `kube-dns` 选择的是 `k8s-app=coredns`，而 CoreDNS Pod 的标签是 `k8s-app=kube-dns`。
        find:
          - {command: kubectl describe service kube-dns -n kube-system, shows: k8s-app=coredns}
          - {command: kubectl get pods -n kube-system --show-labels, shows: k8s-app=kube-dns}
        solution: &selector kubectl set selector service kube-dns -n kube-system k8s-app=kube-dns
        others:
          - - *zone
            - kubectl delete pods -n kube-system -l k8s-app=kube-dns
            - kubectl patch service kube-dns -n kube-system -p '{"spec":{"selector":{"k8s-app":"kube-dns"}}}'
            - kubectl get deployment client -n <ns> -o yaml | grep -v dnsPolicy | kubectl replace -f -
            - echo 10.96.0.10 > nameserver.txt
        attempts:
          - {lines: [*selector, *zone, *reload, *nameserver], earns: 67}
          - {lines: [*selector, *reload], earns: 17}
      - id: dns-has-no-replicas
        replace: &dns-selector kubectl set selector service kube-dns -n kube-system k8s-app=coredns
        with: kubectl scale deployment coredns -n kube-system --replicas=0
        field: [coredns, replicas|scaled]
        cause:
          en: The Deployment `coredns` has 0 replicas, so the Service `kube-dns` has no endpoints.
          zh-Hans: Deployment `coredns` 的副本数为 0，所以 Service `kube-dns` 没有端点。
        find: [{command: kubectl get deployment coredns -n kube-system, shows: 0/0}]
        solution: kubectl scale deployment coredns -n kube-system --replicas=2
      - id: dns-pods-unschedulable
        lesson: scheduler
        step: node-affinity
        vars: {pool: [system, infra]}
        replace: *dns-selector
        with: >-
          kubectl get deployment coredns -n kube-system -o json | jq '.spec.template.spec.nodeSelector.pool = "<pool>"' | kubectl replace --force -f -
        field: [nodeSelector, pool=<pool>]
        cause:
          en: The CoreDNS Pods are Pending, because their `nodeSelector` asks for `pool=<pool>` and no node has that label.
          zh-Hans: CoreDNS Pod 的 `nodeSelector` 要求 `pool=<pool>`，但没有节点带这个标签，所以处于 Pending。
        find: [{command: kubectl events -n kube-system --types=Warning, shows: didn't match Pod's node affinity/selector}]
        solution: kubectl patch deployment coredns -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"pool":null}}}}}'

  - id: missing-replicas
    weight: 7
    full: true
    lesson: jobs-and-quotas
    step: no-pods
    vars: {ns: [team-red, team-blue, team-gold], disk: [ssd, nvme], account: [reporter, exporter]}
    world:
      nodes: 2
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: v1, kind: ResourceQuota, metadata: {name: budget, namespace: <ns>}, spec: {hard: {requests.cpu: "2"}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: <ns>}, spec: {replicas: 2, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: index, namespace: <ns>}, spec: {selector: {matchLabels: {app: index}}, template: {metadata: {labels: {app: index}}, spec: {nodeSelector: {disk: <disk>}, containers: [{name: redis, image: "redis:7", resources: {requests: {cpu: 100m}}}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: reports, namespace: <ns>}, spec: {selector: {matchLabels: {app: reports}}, template: {metadata: {labels: {app: reports}}, spec: {serviceAccountName: <account>, containers: [{name: web, image: "nginx:1.27", resources: {requests: {cpu: 100m}}}]}}}}
      lines:
        - kubectl label node node-2 disk=<disk>
    title: {en: Bring up a team's workloads, zh-Hans: 启动团队的工作负载}
    ask:
      en: |
        The Deployments `web`, `index` and `reports` in the namespace `<ns>` have no running Pods. Make all of their replicas ready.

        - Don't modify the nodes, or the namespace's existing policies.
        - Keep each Deployment's replica count, node selector and ServiceAccount name.
        - Where a container needs a CPU request, use `200m`.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `web`、`index` 和 `reports` 都没有运行中的 Pod。请让所有副本就绪。

        - 不要修改节点，也不要修改该命名空间现有的策略；
        - 保持各 Deployment 的副本数、节点选择器和 ServiceAccount 名称不变；
        - 如果容器需要 CPU 资源请求，请设为 `200m`。
    marks:
      - words: {en: "`web` has two ready replicas that request 200m of CPU", zh-Hans: "`web` 有两个就绪副本，CPU 资源请求为 200m"}
        step: no-pods
        when:
          - {rolledOut: "<ns>:deploy/web", replicas: 2}
          - {objects: pods, namespace: <ns>, selector: app=web, matches: {$every: {spec: {$anyOf: [&request {resources: {requests: {cpu: 200m}}}, {containers: [*request]}]}}}}
      - words: {en: "`index` is ready with its node selector", zh-Hans: "`index` 已就绪，节点选择器保持不变"}
        when:
          - {rolledOut: "<ns>:deploy/index", replicas: 1}
          - {object: "<ns>:deploy/index", path: .spec.template.spec.nodeSelector, unchanged: true}
      - words: {en: "`reports` is ready with its ServiceAccount", zh-Hans: "`reports` 已就绪，使用原定的 ServiceAccount"}
        lesson: access-control
        step: service-account
        when:
          - {rolledOut: "<ns>:deploy/reports", replicas: 1}
          - {object: "<ns>:deploy/reports", path: .spec.template.spec.serviceAccountName, equals: <account>}
      - guard: true
        words: {en: The nodes and the quota are unchanged, zh-Hans: 节点和配额未被修改}
        when:
          - {objects: nodes, unchanged: true}
          - {object: "<ns>:resourcequota/budget", unchanged: true}
    waive:
      drop kubectl rollout restart *: It only shortens the ReplicaSet's back-off.
    solution:
      - &requests kubectl set resources deployment web -n <ns> --requests=cpu=200m
      - &account kubectl create serviceaccount <account> -n <ns>
      - kubectl rollout restart deployment reports -n <ns>
    explain:
      en: When a Deployment has no Pods at all, read its ReplicaSet's conditions. The quota rejected `web`, which had no CPU request, and the ServiceAccount of `reports` didn't exist. A ReplicaSet retries with a growing delay, which `kubectl rollout restart` avoids.
      zh-Hans: Deployment 连 Pod 都没有时，应查看其 ReplicaSet 的状况（conditions）。`web` 没有 CPU 资源请求，被配额拒绝；`reports` 的 ServiceAccount 不存在。ReplicaSet 的重试间隔会越来越长，执行 `kubectl rollout restart` 可以免去等待。
    symptom: kubectl get pods -n <ns> -l app=index
    object: deployment/index -n <ns>
    faults:
      - id: index-lacks-toleration
        lesson: scheduler
        step: toleration
        before: ["kubectl taint node node-2 storage=<disk>:NoSchedule", kubectl delete pods -n <ns> -l app=index, sleep 5]
        field: [tolerat, storage]
        cause:
          en: "`index` is Pending because it doesn't tolerate the taint of its only matching node."
          zh-Hans: "`index` 没有容忍唯一匹配节点上的污点，所以处于 Pending。"
        find:
          - {command: &index-pod kubectl describe pod -n <ns> -l app=index, shows: untolerated taint}
          - {command: kubectl describe node node-2, shows: "storage=<disk>:NoSchedule"}
        solution: &tolerate kubectl patch deployment index -n <ns> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"storage","value":"<disk>","effect":"NoSchedule"}]}}}}'
        others:
          - - "printf '%s\\n' --- '{apiVersion: v1, kind: LimitRange, metadata: {name: defaults}, spec: {limits: [{type: Container, defaultRequest: {cpu: 200m}}]}}' | kubectl create -n <ns> -f -"
            - *account
            - kubectl patch deployment index -n <ns> -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"storage","operator":"Exists"}]}}}}'
          - - kubectl patch deployment web -n <ns> -p '{"spec":{"template":{"spec":{"resources":{"requests":{"cpu":"200m"}}}}}}'
            - *tolerate
            - *account
            - kubectl rollout restart deployment reports -n <ns>
        attempts:
          - {lines: [*requests, *tolerate, kubectl set serviceaccount deployment reports default -n <ns>], earns: 67}
          - {lines: [*requests, *account, kubectl taint node node-2 storage-], earns: 0}
      - id: index-wrong-scheduler
        lesson: scheduler
        step: profiles
        vars: {scheduler: [default, storage-scheduler]}
        before:
          - kubectl get deployment index -n <ns> -o yaml | sed s/default-scheduler/<scheduler>/ | kubectl replace --force -f -
          - sleep 10
        field: [schedulerName, <scheduler>]
        cause:
          en: "`index` is Pending because its `schedulerName` is `<scheduler>`, and no such scheduler runs."
          zh-Hans: "`index` 的 `schedulerName` 是 `<scheduler>`，但集群中没有这个调度器，所以处于 Pending。"
        find: [{command: kubectl get pods -n <ns> -l app=index -o yaml, shows: "schedulerName: <scheduler>"}]
        solution: kubectl patch deployment index -n <ns> -p '{"spec":{"template":{"spec":{"schedulerName":"default-scheduler"}}}}'
      - id: index-requests-too-much
        lesson: scheduler
        step: full
        vars: {memory: [64Gi, 128Gi, 256Gi]}
        before:
          - kubectl set resources deployment index -n <ns> --requests=memory=<memory> --dry-run=client -o yaml | kubectl replace --force -f -
          - sleep 10
        field: [memory, <memory>]
        cause:
          en: "`index` is Pending because it requests `<memory>` of memory, and its node has `8Gi`."
          zh-Hans: "`index` 请求了 `<memory>` 内存，而对应的节点只有 `8Gi`，所以处于 Pending。"
        find: [{command: *index-pod, shows: Insufficient memory}]
        solution: kubectl set resources deployment index -n <ns> --requests=memory=128Mi
