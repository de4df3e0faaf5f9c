# Exam tasks about Services and the pod network.
format: 1
topic: network
lesson: services

tasks:
  - id: node-port
    weight: 4
    step: open
    vars: {app: [shop, cart, blog], port: [30080, 30088, 31080], copies: [2, 3]}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]}
    title: {en: Create a NodePort Service, zh-Hans: 创建 NodePort 类型的 Service}
    ask:
      en: |
        The Deployment `<app>` has <copies> pods that listen on TCP port 80. Create a Service named `<app>-svc` that:

        - selects all of these pods
        - forwards its port 8080 to container port 80
        - has the type NodePort and exposes that Service port on port <port> of every node
      zh-Hans: |
        Deployment `<app>` 有 <copies> 个 Pod，监听 TCP 80 端口。请创建名为 `<app>-svc` 的 Service，要求：

        - 选中这些 Pod；
        - 把 Service 的 8080 端口转发到容器的 80 端口；
        - 类型为 NodePort，并通过每个节点的 <port> 端口暴露该 Service 端口。
    marks:
      - words: {en: "The Service selects all <copies> pods", zh-Hans: "Service 选中了全部 <copies> 个 Pod"}
        step: expose
        when:
          - {object: svc/<app>-svc, matches: {spec: {selector: {$count: {$atLeast: 1}}}}}
          - {backends: svc/<app>-svc, matches: {$count: <copies>, $every: {workload: deployment/<app>}}}
      - words: {en: Service port 8080 forwards to container port 80, zh-Hans: Service 的 8080 端口转发到容器的 80 端口}
        step: expose
        when:
          - {object: svc/<app>-svc, matches: {spec: {ports: [{port: 8080, targetPort: 80, protocol: TCP}]}}}
      - words: {en: "The pods respond on node port <port>", zh-Hans: "通过节点的 <port> 端口能访问 Pod"}
        when:
          - {object: svc/<app>-svc, matches: {spec: {type: NodePort, ports: [{port: 8080, protocol: TCP, nodePort: <port>}]}}}
          - {request: "http://192.168.56.11:<port>/"}
          - {request: "http://192.168.56.12:<port>/"}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: Service
        metadata:
          name: <app>-svc
        spec:
          type: NodePort
          selector: {app: <app>}
          ports:
            - {port: 8080, targetPort: 80, nodePort: <port>}
        EOF
    others:
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","ports":[{"name":"http","containerPort":80}]}]}}}}'
        - kubectl expose deployment <app> --name=<app>-svc --type=NodePort --port=8080 --target-port=http
        - kubectl patch service <app>-svc -p '{"spec":{"ports":[{"port":8080,"nodePort":<port>}]}}'
    attempts:
      # This command selects app=<app>-svc.
      - {lines: "kubectl create service nodeport <app>-svc --tcp=8080:80 --node-port=<port>", earns: 33}
      - {lines: ["kubectl create service nodeport <app>-svc --tcp=80:80 --node-port=<port>", kubectl set selector service <app>-svc app=<app>], earns: 33}
    explain:
      en: "`kubectl expose` copies the Deployment's selector but has no flag for the node port. Generate the manifest with `--dry-run=client -o yaml` and add `nodePort`, or edit the Service afterward."
      zh-Hans: "`kubectl expose` 会沿用 Deployment 的选择器，但不能指定节点端口。可以用 `--dry-run=client -o yaml` 生成清单后加上 `nodePort`，也可以创建后再修改 Service。"

  - id: service-without-pods
    weight: 4
    step: repair
    vars: {app: [shop, cart, blog], copies: [2, 3]}
    world:
      nodes: 2
      age: 30
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>"]
      objects:
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>, tier: web}, ports: [{port: 80}]}}
    title: {en: Fix a Service with no endpoints, zh-Hans: 修复没有端点的 Service}
    ask:
      en: |
        Connections to port 80 of the Service `<app>` are refused. Fix the Service so that it selects the pods of the Deployment `<app>` and serves their page on that port.

        Do not modify the Deployment or its pods.
      zh-Hans: |
        访问 Service `<app>` 的 80 端口时，连接被拒绝。请修复该 Service，使其选中 Deployment `<app>` 的 Pod，并能通过该端口访问到页面。

        不要修改 Deployment 及其 Pod。
    marks:
      - words: {en: "The Service routes port 80 to all <copies> pods", zh-Hans: "Service 把 80 端口转发到全部 <copies> 个 Pod"}
        when:
          - {object: svc/<app>, matches: {spec: {selector: {$count: {$atLeast: 1}}}}}
          - {backends: svc/<app>, matches: {$count: <copies>, $every: {workload: deployment/<app>}}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
      - guard: true
        words: {en: "The Deployment and its pods are unchanged", zh-Hans: "Deployment 及其 Pod 未被修改"}
        when:
          - {object: deploy/<app>, unchanged: true}
          - {objects: pods, selector: app=<app>, matches: {$every: {metadata: {labels: {$count: 2}}, spec: {containers: [{image: "nginx:1.27"}]}}}}
    solution: kubectl set selector service <app> app=<app>
    others:
      - [kubectl delete service <app>, kubectl expose deployment <app> --port=80]
    attempts:
      - {lines: kubectl label pods -l app=<app> tier=web, earns: 0}
      - {lines: "kubectl run extra --image=nginx:1.27 --labels=app=<app>,tier=web", earns: 0}
    explain:
      en: A pod must have *every* label in the Service's selector, and these pods have no `tier` label. When `kubectl describe service <app>` lists no endpoints, compare the selector with `kubectl get pods --show-labels`.
      zh-Hans: Pod 必须带有 Service 选择器中的*全部*标签，而这些 Pod 没有 `tier` 标签。`kubectl describe service <app>` 没有列出端点时，应对比选择器和 `kubectl get pods --show-labels` 的输出。

  - id: node-cut-off
    weight: 7
    lesson: flannel
    step: stale-entry
    vars: {k: [1, 2], other: 3 - <k>, net: <other> - 1}
    world:
      nodes: 2
      age: 30
      objects: &two-pods
        - {apiVersion: v1, kind: Pod, metadata: {name: ann}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: bob}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
      lines: ["on node-<k> ip route del 10.244.<net>.0/24"]
    title: {en: Restore cross-node pod traffic, zh-Hans: 恢复 Pod 的跨节点通信}
    ask:
      en: |
        The pod `ann` runs on `node-1`, and the pod `bob` runs on `node-2`. Each responds on port 80 from its own node, but they cannot reach each other.

        Restore connectivity between the entire pod subnets of the two nodes. Do not delete or recreate either pod. You can connect to the nodes with `ssh`.
      zh-Hans: |
        Pod `ann` 运行在 `node-1` 上，Pod `bob` 运行在 `node-2` 上。从各自所在的节点访问 80 端口都正常，但两个 Pod 之间不通。

        请恢复两个节点整个 Pod 网段之间的通信，不要删除或重建这两个 Pod。可以用 `ssh` 登录节点。
    marks:
      - words: {en: "`ann` and `bob` can reach each other", zh-Hans: "`ann` 和 `bob` 能互相访问"}
        when:
          - &ann-to-bob {request: "http://10.244.1.2/", from: pod/ann}
          - &bob-to-ann {request: "http://10.244.0.2/", from: pod/bob}
      - words: {en: "The fix covers the entire pod subnet", zh-Hans: "修复对整个 Pod 网段都有效"}
        when:
          - *ann-to-bob
          - lines: on node-<k> sh -c 'for i in $(seq 2 12 254); do ip route get 10.244.<net>.$i; done' | grep -e 'via 10.244.<net>.0 dev flannel.1' -e 'via 192.168.56.1<other> '
            equals: 22
      - &pods-kept
        guard: true
        words: {en: "Neither pod was deleted or recreated", zh-Hans: "两个 Pod 都没有被删除或重建"}
        when:
          - {object: pod/ann, path: .metadata.uid, unchanged: true}
          - {object: pod/bob, path: .metadata.uid, unchanged: true}
    solution: ssh node-<k> ip route add 10.244.<net>.0/24 via 10.244.<net>.0 dev flannel.1 onlink
    others:
      - [ssh node-<k> systemctl restart flanneld]
    attempts:
      - {lines: ssh node-<k> ip route add 10.244.<net>.2/32 via 10.244.<net>.0 dev flannel.1 onlink, earns: 50}
      - lines: &same-node
          - kubectl delete pod bob --now
          - kubectl run bob --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'
        earns: 0
      - lines: for net in 10.244.<net>.0/26 10.244.<net>.192/26; do ssh node-<k> ip route add $net via 10.244.<net>.0 dev flannel.1 onlink; done
        earns: 50
    explain:
      en: Each node needs a route to the pod subnet of every other node. Comparing `ip route` on both nodes shows that `node-<k>` has no route to 10.244.<net>.0/24. Restart flanneld, or add the route with `onlink`, because the gateway is not in a subnet of `flannel.1`.
      zh-Hans: 每个节点都需要有到其他节点 Pod 网段的路由。对比两个节点的 `ip route` 可以发现，`node-<k>` 缺少到 10.244.<net>.0/24 的路由。可以重启 flanneld，也可以手动添加；网关不在 `flannel.1` 的子网内，所以要加 `onlink`。

  - id: wrong-target-port
    weight: 4
    step: repair
    vars: {app: [shop, cart, blog], port: [8080, 8000, 9090]}
    world:
      nodes: 2
      age: 30
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=2", "kubectl expose deployment <app> --port=80 --target-port=<port>", "kubectl run client --image=nginx:1.27"]
    title: {en: Fix a Service that refuses connections, zh-Hans: 修复拒绝连接的 Service}
    ask:
      en: |
        The pods of the Deployment `<app>` are healthy and the Service `<app>` has endpoints, but connections to the Service are refused. Fix the Service so that its port 80 reaches both pods. Do not modify the Deployment.

        To test: `kubectl exec client -- curl -m 2 http://$(kubectl get svc <app> -o jsonpath={.spec.clusterIP})`
      zh-Hans: |
        Deployment `<app>` 的 Pod 运行正常，Service `<app>` 也有端点，但访问 Service 时连接被拒绝。请修复该 Service，使其 80 端口能转发到这两个 Pod。不要修改 Deployment。

        测试命令：`kubectl exec client -- curl -m 2 http://$(kubectl get svc <app> -o jsonpath={.spec.clusterIP})`
    marks:
      - words: {en: "Port 80 of the Service reaches both pods", zh-Hans: "Service 的 80 端口能转发到两个 Pod"}
        when:
          - {backends: svc/<app>, matches: {$count: 2, $every: {workload: deployment/<app>, ports: [80]}}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
      - guard: true
        words: {en: "The Deployment is unchanged", zh-Hans: "Deployment 未被修改"}
        when:
          - {object: deploy/<app>, unchanged: true}
    solution: kubectl patch service <app> -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
    others:
      - [kubectl delete service <app>, kubectl expose deployment <app> --port=80]
    attempts:
      - {lines: [kubectl delete service <app>, kubectl expose pod client --name=<app> --port=80], earns: 0}
      - {lines: [kubectl delete service <app>, kubectl expose deployment <app> --port=<port> --target-port=80], earns: 0}
    explain:
      en: The Service's `targetPort` is <port>, but nginx listens on port 80. Endpoints show where traffic is sent, not whether a process listens there. To find out, connect directly to a pod's IP address.
      zh-Hans: Service 的 `targetPort` 是 <port>，而 nginx 监听的是 80 端口。端点只表示流量发往哪里，不代表那里有进程在监听。直接访问 Pod IP 就能确认。

  - id: names-not-found
    weight: 6
    lesson: dns-and-network-policy
    step: outage
    vars: {app: [shop, cart, blog]}
    world: kubeadm
    before:
      - kubectl create deployment <app> --image=nginx:1.27
      - kubectl expose deployment <app> --port=80
      - kubectl run client --image=nginx:1.27
      - kubectl scale deployment coredns -n kube-system --replicas=0
      - sleep 30
    title: {en: Restore cluster DNS, zh-Hans: 恢复集群 DNS}
    ask:
      en: |
        The pod `client` can reach the Service `<app>` by its cluster IP, but not by its name. Pods in every namespace have the same problem. Restore cluster DNS so that all pods can resolve Service names.

        To test: `kubectl exec client -- curl -m 5 http://<app>`
      zh-Hans: |
        Pod `client` 能通过 ClusterIP 访问 Service `<app>`，通过域名却不行，所有命名空间的 Pod 都是如此。请恢复集群 DNS，使所有 Pod 都能解析 Service 的域名。

        测试命令：`kubectl exec client -- curl -m 5 http://<app>`
    marks:
      - words: {en: Pods can resolve Service names through cluster DNS, zh-Hans: Pod 能通过集群 DNS 解析 Service 的域名}
        when:
          - {backends: "kube-system:svc/kube-dns", matches: {$count: {$atLeast: 1}}}
          - {request: "http://<app>/", from: pod/client}
          - {request: "kubernetes.default.svc.cluster.local:443", from: deploy/<app>}
    solution: kubectl scale deployment coredns -n kube-system --replicas=2
    others:
      - ["kubectl get deployment coredns -n kube-system -o yaml | sed 's/replicas: 0/replicas: 1/' | kubectl replace --force -f -"]
    attempts:
      - {lines: "kubectl exec client -- sh -c 'echo \"'$(kubectl get svc <app> -o jsonpath={.spec.clusterIP})' <app>\" >> /etc/hosts'", earns: 0}
      - {lines: kubectl run coredns -n kube-system --image=nginx:1.27 --labels=k8s-app=kube-dns, earns: 0}
    explain:
      en: Pods send DNS queries to the Service `kube-dns` in `kube-system`. It has no endpoints, because the Deployment `coredns` was scaled to zero.
      zh-Hans: Pod 的 DNS 查询发往 `kube-system` 中的 Service `kube-dns`。Deployment `coredns` 被缩容到了 0，所以该 Service 没有端点。

  - id: canary
    weight: 5
    step: two-versions
    vars: {app: [shop, cart, blog], old: [3, 4], all: <old> + 1}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: <old>, selector: {matchLabels: {app: <app>, track: stable}}, template: {metadata: {labels: {app: <app>, track: stable}}, spec: {containers: [{name: web, image: "nginx:1.26"}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>}, ports: [{port: 80}]}}
    title: {en: Create a canary Deployment, zh-Hans: 金丝雀发布}
    ask:
      en: |
        The Service `<app>` routes traffic to the <old> pods of the Deployment `<app>`, which run `nginx:1.26`.

        Create a Deployment named `<app>-canary` with one replica of `nginx:1.27` that serves about 1 in <all> of the Service's connections. Do not modify the Service or the Deployment `<app>`.
      zh-Hans: |
        Service `<app>` 把流量转发给 Deployment `<app>` 的 <old> 个 Pod，镜像为 `nginx:1.26`。

        请创建名为 `<app>-canary` 的 Deployment，镜像为 `nginx:1.27`，副本数为 1，让它处理该 Service 约 1/<all> 的连接。不要修改 Service 和 Deployment `<app>`。
    marks:
      - words: {en: "`<app>-canary` has one ready replica of `nginx:1.27`", zh-Hans: "`<app>-canary` 有 1 个就绪的 `nginx:1.27` 副本"}
        when:
          - {rolledOut: deploy/<app>-canary, replicas: 1}
          - {container: deploy/<app>-canary, matches: {image: "nginx:1.27"}}
      - points: 2
        words: {en: "The canary serves HTTP as one of the Service's <all> endpoints", zh-Hans: "金丝雀 Pod 是 Service 的 <all> 个端点之一，且能处理请求"}
        when:
          - {object: deploy/<app>-canary, matches: {spec: {template: {metadata: {labels: {app: <app>}}}}}}
          - {backends: svc/<app>, matches: {$allOf: [{$count: <all>}, [{workload: deployment/<app>-canary}]]}}
          - {lines: "for a in $(kubectl get endpointslices -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}'); do on node-1 curl -sf -m 2 -o /dev/null $a && echo $a; done", equals: <all>}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
      - guard: true
        words: {en: "The Service and the Deployment `<app>` are unchanged", zh-Hans: "Service 和 Deployment `<app>` 未被修改"}
        when:
          - {object: svc/<app>, unchanged: true}
          - {object: deploy/<app>, unchanged: true}
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: <app>-canary
        spec:
          replicas: 1
          selector:
            matchLabels: {app: <app>, track: canary}
          template:
            metadata:
              labels: {app: <app>, track: canary}
            spec:
              containers:
                - {name: web, image: "nginx:1.27"}
        EOF
    others:
      - ["kubectl get deployment <app> -o yaml | sed 's/name: <app>$/name: <app>-canary/; s/stable/canary/; s/nginx:1.26/nginx:1.27/; s/replicas: <old>/replicas: 1/' | kubectl create -f -"]
    attempts:
      - {lines: ["kubectl create deployment <app>-canary --image=nginx:1.27", "kubectl run extra --image=nginx:1.27 --labels=app=<app>"], earns: 33}
      # The relabeled pod leaves its ReplicaSet, so it is no longer part of the Deployment.
      - {lines: ["kubectl create deployment <app>-canary --image=nginx:1.27", sleep 5, kubectl label pods -l app=<app>-canary app=<app> --overwrite], earns: 33}
      # nginx listens only on loopback, so the canary refuses the Service's connections.
      - lines:
          - "kubectl get deployment <app> -o yaml | sed 's/name: <app>$/name: <app>-canary/; s/stable/canary/; s/nginx:1.26/nginx:1.27/; s/replicas: <old>/replicas: 1/' | kubectl create -f -"
          - |-
            kubectl patch deployment <app>-canary --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/command","value":["sh","-c","sed -i /listen/s/80/127.0.0.1:80/ /etc/nginx/conf.d/default.conf; sed -i /::/d /etc/nginx/conf.d/default.conf; nginx; sleep infinity"]}]'
        earns: 33
    explain:
      en: The Service selects only `app=<app>`, so put that label in the canary's pod template. Connections are then split in proportion to the number of pods. A second label, such as `track`, keeps the two Deployments' selectors from overlapping.
      zh-Hans: Service 的选择器只有 `app=<app>`，所以金丝雀的 Pod 模板也要带上这个标签，连接就会按 Pod 数量分配。再用 `track` 之类的标签区分两个 Deployment，避免选择器重叠。

  - id: delete-by-label
    weight: 3
    lesson: selectors
    step: comma
    vars: {env: [test, stage, demo], keep: [db, queue, cache]}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl run one --image=nginx:1.27 --labels=env=<env>,tier=web
        - kubectl run two --image=nginx:1.27 --labels=env=<env>,tier=<keep>
        - kubectl run three --image=nginx:1.27 --labels=env=<env>
        - kubectl run four --image=nginx:1.27 --labels=env=prod,tier=web
        - kubectl run five --image=nginx:1.27 --labels=env=prod,tier=<keep>
    title: {en: Delete pods by label, zh-Hans: 按标签删除 Pod}
    ask:
      en: |
        Delete every pod that has the label `env=<env>`, except those that also have the label `tier=<keep>`. Do not delete or modify any other pod.
      zh-Hans: |
        删除所有带 `env=<env>` 标签的 Pod，同时带有 `tier=<keep>` 标签的除外。不要删除或修改其他 Pod。
    marks:
      - words: {en: "`one` and `three` are deleted", zh-Hans: "`one` 和 `three` 已删除"}
        when:
          - {gone: pods, selector: "env=<env>,tier!=<keep>"}
          - {count: pods, selector: "env=<env>,tier!=<keep>", equals: 0}
      - guard: true
        words: {en: "The other pods are unchanged", zh-Hans: "其他 Pod 未被删除或修改"}
        when:
          - {object: pod/two, unchanged: true}
          - {object: pod/four, unchanged: true}
          - {object: pod/five, unchanged: true}
    solution: kubectl delete pods -l 'env=<env>,tier!=<keep>'
    others:
      - [kubectl delete pod one three --now]
    attempts:
      - {lines: kubectl label pod one three env-, earns: 0}
      - {lines: [kubectl delete pods -l env=<env> --now, "kubectl run two --image=nginx:1.27 --labels=env=<env>,tier=<keep>"], earns: 0}
    explain:
      en: "`tier!=<keep>` also matches pods that have no `tier` label. Preview a selector with `kubectl get` before you use it with `kubectl delete`."
      zh-Hans: "`tier!=<keep>` 也会匹配没有 `tier` 标签的 Pod。执行 `kubectl delete` 之前，先用 `kubectl get` 确认选择器选中了哪些 Pod。"

  - id: pod-without-way-out
    weight: 5
    lesson: pod-network
    step: nobody-answers
    vars: {pod: [ann, bob, cem]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Pod, metadata: {name: <pod>}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: near}, spec: {nodeName: node-1, containers: [{name: web, image: "nginx:1.27"}]}}
        - {apiVersion: v1, kind: Pod, metadata: {name: far}, spec: {nodeName: node-2, containers: [{name: web, image: "nginx:1.27"}]}}
      lines: [on <pod> ip route del default, on <pod> ip route del 10.244.0.0/16]
    title: {en: Fix a pod that cannot reach other nodes, zh-Hans: 修复无法跨节点访问的 Pod}
    ask:
      en: |
        The pod `<pod>` can reach the pod `near` on the same node, but not the pod `far` on `node-2`. `near` can reach both.

        Fix the problem so that `<pod>` can reach any pod on `node-2`. Do not delete or recreate `<pod>` or `far`.

        The kubestep command `on <pod> COMMAND` runs a command in the pod's network namespace, as `nsenter` does on a real node.
      zh-Hans: |
        Pod `<pod>` 能访问同一节点上的 Pod `near`，却访问不了 `node-2` 上的 Pod `far`；`near` 访问这两个 Pod 都正常。

        请排除故障，使 `<pod>` 能访问 `node-2` 上的任意 Pod。不要删除或重建 `<pod>` 和 `far`。

        kubestep 的 `on <pod> 命令` 可以在该 Pod 的网络命名空间中执行命令，相当于真实节点上的 `nsenter`。
    marks:
      - words: {en: "`<pod>` can reach `far` and the rest of its subnet", zh-Hans: "`<pod>` 能访问 `far` 及其所在网段"}
        when:
          - {request: "http://10.244.1.2/", from: pod/<pod>}
          - lines: on <pod> sh -c 'for i in $(seq 2 12 254); do ip route get 10.244.1.$i; done' | grep -e 'via 10.244.0.1 ' -e 'via 192.168.56.11 '
            equals: 22
      - guard: true
        words: {en: "`<pod>` and `far` were not deleted or recreated", zh-Hans: "`<pod>` 和 `far` 都没有被删除或重建"}
        when:
          - {object: pod/<pod>, path: .metadata.uid, unchanged: true}
          - {object: pod/far, path: .metadata.uid, unchanged: true}
    solution: on <pod> ip route add default via 10.244.0.1
    others:
      - [on <pod> ip route add 10.244.0.0/16 via 10.244.0.1 dev eth0]
    attempts:
      - {lines: kubectl get pod <pod> -o yaml | kubectl replace --force -f -, earns: 0}
      - {lines: on <pod> ip route add 10.244.1.2 via 10.244.0.1, earns: 0}
      - lines:
          - on <pod> ip route add 10.244.1.2 via 10.244.0.1
          - on <pod> ip route add default dev eth0
        earns: 0
    explain:
      en: Pods on the same node share a subnet, so they need no gateway to reach each other. Other traffic needs a route through the node's bridge, 10.244.0.1. Compare `on <pod> ip route` with `on near ip route` to see the missing routes.
      zh-Hans: 同一节点上的 Pod 在同一子网，互相访问不需要网关。访问其他网段则需要以节点网桥 10.244.0.1 为网关的路由。对比 `on <pod> ip route` 和 `on near ip route`，就能看出缺少哪些路由。

  - id: same-port-twice
    weight: 5
    lesson: pod-network
    step: localhost
    vars: {app: [shop, cart, blog]}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: 1, selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27"}, {name: admin, image: "nginx:1.27"}]}}}}
    title: {en: Resolve a port conflict in a pod, zh-Hans: 解决 Pod 内的端口冲突}
    ask:
      en: |
        The pod of the Deployment `<app>` has two containers, `web` and `admin`, and one of them keeps crashing. Split them into separate pods:

        - Keep only the container `web` in the Deployment `<app>`.
        - Run the other container in a new Deployment named `<app>-admin`. You can give this container any name.

        Both Deployments must be ready and serve HTTP on port 80 with the image `nginx:1.27`.
      zh-Hans: |
        Deployment `<app>` 的 Pod 中有 `web` 和 `admin` 两个容器，其中一个反复崩溃。请把两个容器拆分到不同的 Pod：

        - Deployment `<app>` 只保留容器 `web`；
        - 新建名为 `<app>-admin` 的 Deployment 运行另一个容器，容器名不限。

        两个 Deployment 都必须就绪，使用镜像 `nginx:1.27`，并在 80 端口提供 HTTP 服务。
    marks:
      - words: {en: "`<app>` runs only `web`, is ready and serves HTTP", zh-Hans: "`<app>` 只运行容器 `web`，已就绪并提供 HTTP 服务"}
        when:
          - {object: deploy/<app>, matches: {spec: {template: {spec: {containers: {$only: [{name: web, image: "nginx:1.27"}]}}}}}}
          - {rolledOut: deploy/<app>}
          - {request: "http://127.0.0.1/", from: deploy/<app>}
      - words: {en: "`<app>-admin` runs `nginx:1.27`, is ready and serves HTTP", zh-Hans: "`<app>-admin` 运行 `nginx:1.27`，已就绪并提供 HTTP 服务"}
        when:
          - {container: deploy/<app>-admin, matches: {image: "nginx:1.27"}}
          - {rolledOut: deploy/<app>-admin}
          - {request: "http://127.0.0.1/", from: deploy/<app>-admin}
    solution:
      - &remove-admin kubectl patch deployment <app> --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
      - &create-admin kubectl create deployment <app>-admin --image=nginx:1.27
    others:
      - - kubectl delete deployment <app>
        - "kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml | sed 's/name: nginx/name: web/' | kubectl apply -f -"
        - kubectl create deployment <app>-admin --image=docker.io/library/nginx:1.27 --port=80
    attempts:
      - lines:
          - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"admin","command":["sleep","infinity"]}]}}}}'
          - *create-admin
        earns: 50
      - {lines: [*remove-admin, "kubectl create deployment <app>-admin --image=nginx:1.27 -- sleep infinity"], earns: 50}
    explain:
      en: The containers of a pod share a network namespace, so only one of them can listen on port 80. The log of the crashing container shows `Address already in use`.
      zh-Hans: 同一个 Pod 中的容器共享网络命名空间，只能有一个容器监听 80 端口。崩溃容器的日志中可以看到 `Address already in use`。

  - id: node-network
    weight: 4
    lesson: pod-network
    step: namespace
    vars: {pod: [agent, guard, probe], k: [1, 2], other: 10 + <k>}
    world: {nodes: 2, age: 30}
    title: {en: Run a pod in the host network, zh-Hans: 运行使用宿主机网络的 Pod}
    ask:
      en: |
        Create a pod named `<pod>` with the image `nginx:1.27` that runs on `node-<k>`. The pod must share the node's network namespace, so that it serves its page at `http://192.168.56.<other>`.
      zh-Hans: |
        创建名为 `<pod>` 的 Pod，镜像为 `nginx:1.27`，运行在 `node-<k>` 上。该 Pod 必须与节点共享网络命名空间，使 `http://192.168.56.<other>` 能访问到它的页面。
    marks:
      - words: {en: "The pod runs `nginx:1.27` on `node-<k>`", zh-Hans: "Pod 在 `node-<k>` 上运行 `nginx:1.27`"}
        lesson: architecture
        step: who-decides
        when:
          - {object: pod/<pod>, matches: {spec: {nodeName: node-<k>, containers: [{image: "nginx:1.27"}]}, status: {conditions: [{type: Ready, status: "True"}]}}}
      - points: 2
        words: {en: The pod uses the host network and responds at the node's address, zh-Hans: Pod 使用宿主机网络，通过节点地址能访问}
        when:
          - {object: pod/<pod>, matches: {spec: {nodeName: node-<k>, hostNetwork: true}}}
          - {request: "http://192.168.56.<other>/"}
    solution: kubectl run <pod> --image=nginx:1.27 --overrides='{"spec":{"hostNetwork":true,"nodeName":"node-<k>"}}'
    others:
      - - kubectl run <pod> --image=nginx:1.27 --port=80 --overrides='{"spec":{"hostNetwork":true,"nodeSelector":{"kubernetes.io/hostname":"node-<k>"}}}'
    attempts:
      - lines: kubectl run <pod> --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-<k>","containers":[{"name":"web","image":"nginx:1.27","ports":[{"containerPort":80,"hostPort":80}]}]}}'
        earns: 33
      - lines: kubectl run <pod> --image=httpd:2.4 --overrides='{"spec":{"hostNetwork":true,"nodeName":"node-<k>"}}'
        earns: 67
    explain:
      en: "With `hostNetwork: true`, a pod uses its node's IP address and ports. `hostPort` is different: it forwards one port of the node to a pod that has its own network namespace."
      zh-Hans: "设置 `hostNetwork: true` 后，Pod 直接使用节点的 IP 地址和端口。`hostPort` 只是把节点的一个端口转发给 Pod，Pod 仍有独立的网络命名空间。"

  - id: tunnel-blocked
    weight: 6
    lesson: flannel
    step: firewall
    vars: {k: [1, 2]}
    world:
      nodes: 2
      age: 30
      objects: *two-pods
      lines:
        - on node-1 sh -c 'iptables -I INPUT -p tcp --dport 23 -j DROP; iptables -I INPUT -p udp --dport 161 -j DROP'
        - on node-2 sh -c 'iptables -I INPUT -p tcp --dport 23 -j DROP; iptables -I INPUT -p udp --dport 161 -j DROP'
        - on node-<k> iptables -I INPUT -p udp --dport 8472 -j DROP
    title: {en: Fix a firewall that blocks pod traffic, zh-Hans: 修复阻断 Pod 流量的防火墙}
    ask:
      en: |
        Since a firewall change on the nodes, the pods `ann` (on `node-1`) and `bob` (on `node-2`) cannot reach each other. The nodes can still ping each other.

        Fix the firewall by allowing only the port that the pod network needs. Do not change unrelated firewall rules or the nodes' routes, and do not recreate the pods. You can connect to the nodes with `ssh`.
      zh-Hans: |
        节点的防火墙调整之后，Pod `ann`（在 `node-1` 上）和 `bob`（在 `node-2` 上）之间不通了，但节点之间仍能 ping 通。

        请修复防火墙，只放行 Pod 网络所需的端口。不要改动无关的防火墙规则和节点路由，也不要重建 Pod。可以用 `ssh` 登录节点。
    marks:
      - words: {en: "`ann` and `bob` can reach each other", zh-Hans: "`ann` 和 `bob` 能互相访问"}
        when:
          - *ann-to-bob
          - *bob-to-ann
      - guard: true
        words: {en: "The routes and the firewall rules for other ports are unchanged", zh-Hans: "路由和其他端口的防火墙规则未被修改"}
        when:
          # kube-proxy maintains its own rules, and may reorder them.
          - {output: "for n in node-1 node-2; do on $n iptables -S INPUT | grep -vE 'KUBE-|^[^!]*dports? 8472 ' | sort; on $n ip route | sort; done", unchanged: true}
      - *pods-kept
    solution: ssh node-<k> iptables -D INPUT -p udp --dport 8472 -j DROP
    others:
      - [ssh node-<k> iptables -I INPUT -s 192.168.56.0/24 -p udp --dport 8472 -j ACCEPT]
    attempts:
      - {lines: ssh node-<k> iptables -F INPUT, earns: 0}
      - {lines: ssh node-<k> iptables -I INPUT -p udp -j ACCEPT, earns: 0}
      - lines:
          - ssh node-<k> iptables -D INPUT -p udp --dport 8472 -j DROP
          - ssh node-<k> 'iptables -I INPUT -p udp ! --dport 8472 -j ACCEPT'
        earns: 0
    explain:
      en: flannel's VXLAN backend carries pod traffic between nodes on UDP port 8472, so a successful ping does not prove that the tunnel works. On `node-<k>`, `iptables -L INPUT -n -v` shows the rule that drops these packets, with its counters.
      zh-Hans: flannel 的 VXLAN 后端通过 UDP 8472 端口在节点之间传输 Pod 流量，所以能 ping 通不代表隧道正常。在 `node-<k>` 上执行 `iptables -L INPUT -n -v`，可以看到丢弃这些包的规则及其计数。

  - id: no-forwarding
    weight: 5
    lesson: clusters
    step: prepare
    vars: {k: [1, 2]}
    world:
      nodes: 2
      age: 30
      objects: *two-pods
      lines: ["on node-<k> sysctl -w net.ipv4.ip_forward=0"]
    title: {en: Fix a node that does not forward packets, zh-Hans: 修复不转发数据包的节点}
    ask:
      en: |
        Since `node-<k>` was rebooted, the pods `ann` (on `node-1`) and `bob` (on `node-2`) cannot reach each other. The routes, network interfaces and firewall rules of both nodes are correct.

        Find the kernel parameter that was reset, and correct it. Do not delete or recreate either pod. You can connect to the nodes with `ssh`.
      zh-Hans: |
        `node-<k>` 重启之后，Pod `ann`（在 `node-1` 上）和 `bob`（在 `node-2` 上）之间不通了。两个节点的路由、网卡和防火墙规则都正常。

        请找出被重置的内核参数并改正。不要删除或重建这两个 Pod。可以用 `ssh` 登录节点。
    marks:
      - words: {en: "The node forwards packets, and the pods can reach each other", zh-Hans: "节点已开启转发，两个 Pod 能互相访问"}
        when:
          - {output: on node-<k> sysctl -n net.ipv4.ip_forward, equals: "1"}
          - *ann-to-bob
          - *bob-to-ann
      - *pods-kept
    solution: ssh node-<k> sysctl -w net.ipv4.ip_forward=1
    others:
      - - &sysctl-file ssh node-<k> 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf'
        - ssh node-<k> sysctl --system
      - ["ssh node-<k> 'echo 1 > /proc/sys/net/ipv4/ip_forward'"]
    attempts:
      - {lines: [*sysctl-file], earns: 0}
      - {lines: *same-node, earns: 0}
    explain:
      en: A node routes traffic for its pods, which requires `net.ipv4.ip_forward=1`. `sysctl -w` sets it until the next reboot. To make it persistent, put it in a file in `/etc/sysctl.d` and run `sysctl --system`.
      zh-Hans: 节点要为 Pod 转发流量，必须设置 `net.ipv4.ip_forward=1`。`sysctl -w` 的设置重启后会丢失；要持久化，应写入 `/etc/sysctl.d` 下的文件，再执行 `sysctl --system`。
