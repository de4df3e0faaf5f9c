format: 1
topic: workloads
lesson: workloads

tasks:
  - id: last-good-revision
    weight: 5
    step: rollback
    vars: {app: [shop, cart, blog], copies: [3, 4], mode: [live, stable]}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.25 --replicas=<copies>
        - kubectl set image deployment/<app> nginx=nginx:1.26
        - kubectl set env deployment/<app> MODE=<mode>
        - >-
          kubectl patch deployment <app> -p
          '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.27","env":[{"name":"MODE","value":"debug"}]}]}}}}'
        - kubectl set image deployment/<app> nginx=nginx:1.72
    title: {en: Roll back several revisions, zh-Hans: 回滚到指定版本}
    ask:
      en: |
        The Deployment `<app>` has had several bad releases. Restore the pod template of the most recent revision that ran `nginx:1.26`. All <copies> replicas must be ready and use that template.
      zh-Hans: |
        Deployment `<app>` 连续几次发布都有问题。请把 Pod 模板恢复为最近一个运行 `nginx:1.26` 的版本，<copies> 个副本都要使用该模板并且就绪。
    marks:
      - words: {en: "All <copies> replicas are ready and run nginx:1.26", zh-Hans: "<copies> 个副本全部就绪，运行 nginx:1.26"}
        when:
          - {container: deploy/<app>, every: true, matches: {image: "nginx:1.26"}}
          - {rolledOut: deploy/<app>, replicas: <copies>}
      - words: {en: The rest of that revision's template is restored too, zh-Hans: 该版本模板中的其他配置也已恢复}
        when:
          - {container: deploy/<app>, every: true, matches: {name: nginx, image: "nginx:1.26", env: {$only: {MODE: {value: <mode>}}}}}
    solution: kubectl rollout undo deployment/<app> --to-revision=3
    others:
      - ["kubectl set image deployment/<app> nginx=nginx:1.26", kubectl set env deployment/<app> MODE=<mode>]
    attempts:
      - {lines: kubectl rollout undo deployment/<app>, earns: 0}
      - {lines: "kubectl set image deployment/<app> nginx=nginx:1.26", earns: 50}
      - {lines: kubectl rollout undo deployment/<app> --to-revision=2, earns: 50}
    explain:
      en: A revision is a whole pod template, not just an image. Inspect each one with `kubectl rollout history --revision=N`.
      zh-Hans: 一个版本对应的是整个 Pod 模板，不只是镜像。可以用 `kubectl rollout history --revision=N` 逐个查看。

  - id: protect-a-slow-start
    weight: 5
    step: startup
    vars: {app: [shop, cart, blog], seconds: [25, 30, 35]}
    world:
      nodes: 1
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
                terminationGracePeriodSeconds: 1
                containers:
                  - name: app
                    image: nginx:1.27
                    command: [sh, -c, "sleep <seconds>; exec nginx -g 'daemon off;'"]
                    readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
                    livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5, failureThreshold: 2}
    title: {en: Protect a slow-starting container, zh-Hans: 保护启动缓慢的容器}
    ask:
      en: |
        The application in the Deployment `<app>` takes <seconds> seconds to open port 80, and its liveness probe kills it before then. Add a probe that checks that port, so that the Pod becomes ready without any restarts. Don't change the command or the existing probes.
      zh-Hans: |
        Deployment `<app>` 中的应用要 <seconds> 秒后才监听 80 端口，还没启动完就因存活探针失败被杀掉。请添加一个检查该端口的探针，让 Pod 不经重启就能就绪。不要修改启动命令和已有的探针。
    marks:
      - words: {en: "A startup probe on port 80 lets the Pod become ready without restarts, with the command and other probes unchanged", zh-Hans: 检查 80 端口的启动探针让 Pod 不经重启就能就绪，启动命令和其他探针没有改动}
        when:
          - {container: deploy/<app>, path: .startupProbe, matches: {$exists: true}}
          # In a copy of the Pod whose nginx listens on another port, the probe must fail.
          - output: >-
              kubectl get deployment <app> -o json |
              jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "copy"}, spec: .spec.template.spec} | .spec.containers |= map(select(.startupProbe) |
              .startupProbe += {initialDelaySeconds: 1, periodSeconds: 2, failureThreshold: 99} |
              .command = ["sh", "-c", "sed -i s/80/81/ /etc/nginx/conf.d/default.conf; exec nginx -g \"daemon off;\""] | del(.args))' |
              kubectl create -f - > /dev/null; sleep 20; kubectl get pod copy -o json
            matches: {status: {containerStatuses: [{started: false, state: {running: {$exists: true}}}]}}
          - {container: deploy/<app>, path: .commandLine, unchanged: true}
          - {container: deploy/<app>, path: .livenessProbe, unchanged: true}
          - {container: deploy/<app>, path: .readinessProbe, unchanged: true}
          - output: sleep 60; kubectl get pods -l app=<app> -o json
            path: .items
            matches: {$count: {$atLeast: 1}, $every: {status: {containerStatuses: [{ready: true, restartCount: 0}]}}}
    solution: >-
      kubectl patch deployment <app> -p
      '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"httpGet":{"path":"/","port":80},"periodSeconds":5,"failureThreshold":12}}]}}}}'
    others:
      - - >-
          kubectl patch deployment <app> -p
          '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"tcpSocket":{"port":80},"failureThreshold":30}}]}}}}'
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"exec":{"command":["sh","-c","curl -fs $(hostname -i)"]},"failureThreshold":30}}]}}}}'
    attempts:
      - {lines: "kubectl patch deployment <app> --type=json -p '[{\"op\":\"remove\",\"path\":\"/spec/template/spec/containers/0/livenessProbe\"}]'", earns: 0}
      - lines: >-
          kubectl patch deployment <app> -p
          '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"exec":{"command":["true"]},"initialDelaySeconds":40}}]}}}}'
        earns: 0
      - lines: >-
          kubectl patch deployment <app> -p
          '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"tcpSocket":{"port":80},"periodSeconds":2}}]}}}}'
        earns: 0
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","startupProbe":{"exec":{"command":["echo","localhost:80"]},"initialDelaySeconds":40}}]}}}}'
        earns: 0
    explain:
      en: A startup probe holds off the liveness probe until it succeeds. It has to test the real port, and `periodSeconds` × `failureThreshold` has to cover the startup time.
      zh-Hans: 启动探针成功之前，存活探针不会执行。启动探针要检查真正的端口，而且 `periodSeconds` × `failureThreshold` 要大于启动耗时。

  - id: numbered-replicas
    weight: 5
    step: statefulset
    vars: {app: [cache, queue, store], copies: [2, 3], last: <copies> - 1}
    world:
      nodes: 2
      age: 30
      objects:
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {clusterIP: None, selector: {app: <app>}, ports: [{port: 6379}]}}
      lines: ["kubectl create deployment <app> --image=redis:7 --replicas=<copies>"]
    title: {en: Give replicas stable names, zh-Hans: 让副本拥有固定的名称}
    ask:
      en: |
        Replace the Deployment `<app>` with a workload of the same name whose <copies> Pods keep the names `<app>-0` to `<app>-<last>` when they're recreated. They must be ready, and the old Pods must be gone. Keep the image `redis:7` and the label `app=<app>`. Use the existing headless Service `<app>` for the Pods' DNS names. No storage is needed.
      zh-Hans: |
        请把 Deployment `<app>` 换成一个同名的工作负载，使 <copies> 个 Pod 重建后名称仍是 `<app>-0` 到 `<app>-<last>`。新 Pod 必须就绪，旧 Pod 不能残留。镜像仍用 `redis:7`，标签仍是 `app=<app>`，并用现有的 Headless Service `<app>` 为 Pod 提供 DNS 名称。不需要配置存储。
    marks:
      - points: 2
        words: {en: "A StatefulSet runs <copies> ready redis:7 Pods labeled app=<app>", zh-Hans: "StatefulSet 运行 <copies> 个就绪的 redis:7 Pod，标签为 app=<app>"}
        when:
          - {rolledOut: statefulset/<app>, replicas: <copies>}
          - {object: statefulset/<app>, path: .spec.template.metadata.labels.app, equals: <app>}
          - {container: statefulset/<app>, matches: {image: "redis:7"}}
          - {container: pod/<app>-0, matches: {image: "redis:7"}}
          - {container: pod/<app>-<last>, matches: {image: "redis:7"}}
      - words: {en: It uses the headless Service, zh-Hans: 使用了现有的 Headless Service}
        lesson: services
        step: headless
        when: [{object: statefulset/<app>, path: .spec.serviceName, equals: <app>}, {object: service/<app>, path: .spec, matches: {clusterIP: None}}, {backends: service/<app>, matches: [{pod: <app>-0}, {pod: <app>-<last>}]}, {request: "<app>-0.<app>:6379", from: pod/<app>-<last>}]
      - words: {en: It has replaced the Deployment and its Pods, zh-Hans: 原来的 Deployment 及其 Pod 已被替换}
        when: [{object: statefulset/<app>}, {object: deploy/<app>, exists: false}, {gone: pods, selector: app=<app>}, {objects: pods, selector: app=<app>, matches: {$every: {metadata: {ownerReferences: [{kind: StatefulSet}]}}}}]
    solution:
      - kubectl delete deployment <app>
      - &statefulset |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: <app>
        spec:
          serviceName: <app>
          replicas: <copies>
          selector:
            matchLabels: {app: <app>}
          template:
            metadata:
              labels: {app: <app>}
            spec:
              containers:
                - name: redis
                  image: redis:7
        EOF
    others:
      - - "kubectl create deployment <app> --image=redis:7 --replicas=<copies> --dry-run=client -o yaml | sed 's/Deployment/StatefulSet/; s/strategy: {}/serviceName: <app>/; /^status/d' | kubectl create -f -"
        - kubectl delete deployment <app>
    attempts:
      - {lines: [kubectl delete deployment <app> --cascade=orphan, *statefulset], earns: 75}
      - {lines: [kubectl delete deployment <app>, "kubectl run <app>-0 --image=redis:7 -l app=<app>", "kubectl run <app>-<last> --image=redis:7 -l app=<app>"], earns: 0}
      # The orphaned ReplicaSet replaces the Pods.
      - lines:
          - kubectl delete deployment <app> --cascade=orphan
          - kubectl delete pods -l app=<app>
          - *statefulset
        earns: 75
    explain:
      en: A StatefulSet gives its Pods numbered names, and `serviceName` names the headless Service for their DNS records. There's no `kubectl create statefulset`, but you can adapt a Deployment's manifest.
      zh-Hans: StatefulSet 给 Pod 起带序号的名称，`serviceName` 指定提供 DNS 记录的 Headless Service。没有 `kubectl create statefulset` 这条命令，可以拿 Deployment 的 YAML 来改。
