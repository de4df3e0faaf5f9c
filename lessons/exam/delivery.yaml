# Exam tasks about delivering applications.
format: 1
topic: workloads
lesson: workloads

tasks:
  - id: kustomize-overlay
    weight: 6
    lesson: helm-and-kustomize
    step: overlay
    vars: {app: [shop, cart, blog], ns: [prod, live], copies: [2, 3]}
    world:
      nodes: 1
      age: 5
      files:
        - path: base/kustomization.yaml
          text: |
            resources:
            - deployment.yaml
        - path: base/deployment.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: <app>
            spec:
              replicas: 1
              selector:
                matchLabels:
                  app: <app>
              template:
                metadata:
                  labels:
                    app: <app>
                spec:
                  containers:
                  - name: web
                    image: nginx:1.26
      lines: [kubectl create namespace <ns>]
    title: {en: Deploy with a Kustomize overlay, zh-Hans: 用 Kustomize overlay 部署}
    ask:
      en: |
        The directory `~/base` holds a Kustomize base with the Deployment `<app>`. Without changing the base, create an overlay of it in `~/overlay` that sets:

        - the namespace to `<ns>`
        - the image to `nginx:1.27`
        - the number of replicas to <copies>

        Apply the overlay. All replicas must be ready.
      zh-Hans: |
        目录 `~/base` 是一个 Kustomize base，其中包含 Deployment `<app>`。请不要修改 base，在 `~/overlay` 中基于它创建 overlay，设置：

        - 命名空间为 `<ns>`；
        - 镜像为 `nginx:1.27`；
        - 副本数为 <copies>。

        应用该 overlay，所有副本都必须就绪。
    marks:
      - points: 2
        words: {en: The overlay builds on the unchanged base and makes all three changes, zh-Hans: overlay 基于未修改的 base，并完成了三项设置}
        when:
          - output: kubectl create -k ~/overlay --dry-run=client -o json | jq -s '[.[] | (.items // [.])[] | select(.kind == "Deployment")]'
            matches: {$only: [{metadata: {name: <app>, namespace: <ns>}, spec: {replicas: <copies>, template: {spec: {containers: {$only: [{image: "nginx:1.27"}]}}}}}]}
          - {output: cat ~/base/kustomization.yaml ~/base/deployment.yaml, unchanged: true}
          - {output: "echo 'commonAnnotations: {from: the-base}' >> ~/base/kustomization.yaml; kubectl kustomize ~/overlay", contains: "from: the-base"}
      - words: {en: The Deployment in <ns> has <copies> ready replicas of nginx:1.27, zh-Hans: <ns> 中的 Deployment 有 <copies> 个就绪的 nginx:1.27 副本}
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: <copies>}
          - {container: "<ns>:deploy/<app>", every: true, matches: {image: "nginx:1.27"}}
      - guard: true
        words: {en: "The base is unchanged", zh-Hans: "base 未被修改"}
        when: [{output: cat ~/base/kustomization.yaml ~/base/deployment.yaml, unchanged: true}]
    waive:
      drop mkdir *: The simulated workstation creates a missing folder.
    solution:
      - mkdir overlay
      - |
        cat > overlay/kustomization.yaml <<EOF
        resources: [../base]
        namespace: <ns>
        images: [{name: nginx, newTag: "1.27"}]
        replicas: [{name: <app>, count: <copies>}]
        EOF
      - kubectl apply -k overlay
    others:
      - - mkdir overlay; cd overlay
        - "echo '{apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {replicas: <copies>, template: {spec: {containers: [{name: web, image: \"nginx:1.27\"}]}}}}' > patch.yaml"
        - "echo '{resources: [../base], namespace: <ns>, patches: [{path: patch.yaml}]}' > kustomization.yaml"
        - kubectl kustomize . | kubectl create -f -
      - - mkdir overlay; kubectl create namespace <ns> --dry-run=client -o yaml > overlay/namespace.yaml
        - |-
          echo '{resources: [namespace.yaml, ../base], namespace: <ns>, images: [{name: nginx, newTag: "1.27"}], replicas: [{name: <app>, count: <copies>}]}' > overlay/kustomization.yaml
        - kubectl apply -k overlay
    attempts:
      - lines:
          - "cp -r base overlay; sed -i 's/1.26/1.27/; s/replicas: 1/replicas: <copies>/' overlay/deployment.yaml"
          - "echo 'namespace: <ns>' >> overlay/kustomization.yaml; kubectl apply -k overlay"
        earns: 33
      - lines:
          - "mkdir overlay; sed -i 's/1.26/1.27/; s/replicas: 1/replicas: <copies>/' base/deployment.yaml"
          - "echo '{resources: [../base], namespace: <ns>}' > overlay/kustomization.yaml; kubectl apply -k overlay"
        earns: 0
    explain:
      en: An overlay lists the base under `resources` and changes it with fields such as `namespace`, `images`, `replicas` and `patches`. Preview the result with `kubectl kustomize`, and apply it with `kubectl apply -k`.
      zh-Hans: overlay 在 `resources` 中引用 base，再用 `namespace`、`images`、`replicas`、`patches` 等字段修改它。`kubectl kustomize` 可以预览结果，`kubectl apply -k` 用于应用。

  # https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - id: removed-api-versions
    weight: 5
    lesson: cluster-maintenance
    step: migrate
    vars: {app: [shop, cart, blog], port: [80, 8080]}
    world:
      nodes: 1
      age: 5
      files:
        - path: legacy.yaml
          text: |
            apiVersion: batch/v1beta1
            kind: CronJob
            metadata:
              name: <app>-report
            spec:
              schedule: "0 3 * * *"
              jobTemplate:
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      containers:
                      - name: report
                        image: busybox:1.36
                        command: [date]
            ---
            apiVersion: networking.k8s.io/v1beta1
            kind: Ingress
            metadata:
              name: <app>
            spec:
              rules:
              - host: <app>.example
                http:
                  paths:
                  - path: /api
                    backend:
                      serviceName: <app>
                      servicePort: <port>
    title: {en: Migrate from removed API versions, zh-Hans: 迁移已移除的 API 版本}
    ask:
      en: |
        The manifest `~/legacy.yaml` uses API versions that this cluster no longer serves. Update the file to the current versions and apply it to the `default` namespace.

        Keep the names, the CronJob's schedule, image and command, and the Ingress's host, path and backend. The path must match as a prefix.
      zh-Hans: |
        清单 `~/legacy.yaml` 使用了该集群已不再提供的 API 版本。请把文件更新到当前版本，并应用到 `default` 命名空间。

        保持对象名称不变，CronJob 的调度时间、镜像和命令不变，Ingress 的域名、路径和后端不变。路径须按前缀匹配。
    marks:
      - words: {en: The CronJob exists with its original settings, zh-Hans: CronJob 已创建，且保留了原有设置}
        when:
          - {object: cronjob/<app>-report, matches: &schedule {spec: {schedule: "0 3 * * *", suspend: false}}}
          - {container: cronjob/<app>-report, matches: {image: "busybox:1.36", commandLine: date}}
      - points: 2
        words: {en: The Ingress routes the prefix /api to the original backend, zh-Hans: Ingress 把前缀 /api 转发到原来的后端}
        when:
          - {object: ingress/<app>, path: .spec.rules, matches: &rules {$only: [{host: <app>.example, http: {paths: {$only: [{path: {$anyOf: [/api, /api/]}, pathType: Prefix, backend: {service: {name: <app>, port: {number: <port>}}}}]}}}]}}
      - points: 2
        words: {en: "The cluster accepts both objects in the file, with their original settings", zh-Hans: 集群接受文件中的两个对象，且保留了原有设置}
        when:
          - output: (kubectl delete cronjob/<app>-report ingress/<app> --ignore-not-found; kubectl create -f ~/legacy.yaml) > /dev/null && kubectl get cronjob/<app>-report ingress/<app> -o json
            path: .items
            matches:
              - $allOf: [*schedule, {spec: {jobTemplate: {spec: {template: {spec: {containers: [{image: "busybox:1.36"}]}}}}}}]
              - spec: {rules: *rules}
    solution:
      - sed -i 's,/v1beta1,/v1,; /servicePort/d' legacy.yaml
      - "sed -i 's/serviceName.*/service: {name: <app>, port: {number: <port>}}/' legacy.yaml"
      - "echo '        pathType: Prefix' >> legacy.yaml"
      - kubectl apply -f legacy.yaml
    others:
      - - kubectl create ingress <app> --rule='<app>.example/api*=<app>:<port>' --dry-run=client -o yaml > legacy.yaml
        - echo --- >> legacy.yaml
        - kubectl create cronjob <app>-report --image=busybox:1.36 --schedule='0 3 * * *' --dry-run=client -o yaml -- date >> legacy.yaml
        - kubectl create -f legacy.yaml
    attempts:
      - lines: sed -i s,/v1beta1,/v1, legacy.yaml; kubectl apply --validate=false -f legacy.yaml
        earns: 20
      - lines:
          - kubectl create ingress <app> --rule='<app>.example/api*=<app>:<port>'
          - kubectl create cronjob <app>-report --image=busybox:1.36 --schedule='0 3 * * *' -- date
        earns: 60
      # The path type is right only in the cluster.
      - lines:
          - kubectl create ingress <app> --rule='<app>.example/api=<app>:<port>' -o yaml --dry-run=client > legacy.yaml; echo --- >> legacy.yaml
          - kubectl create cronjob <app>-report --image=busybox:1.36 --schedule='0 3 * * *' --dry-run=client -o yaml -- date >> legacy.yaml
          - sed s/Exact/Prefix/ legacy.yaml | kubectl create -f -
        earns: 60
    explain:
      en: "`kubectl api-resources` shows the served versions. The CronJob needs only `batch/v1`. In `networking.k8s.io/v1`, each Ingress path needs a `pathType`, and the backend has `service.name` and `service.port`."
      zh-Hans: "`kubectl api-resources` 会列出当前提供的版本。CronJob 只需改为 `batch/v1`。在 `networking.k8s.io/v1` 中，Ingress 的每条路径都要有 `pathType`，后端则改用 `service.name` 和 `service.port`。"

  - id: blue-green
    weight: 5
    lesson: services
    step: blue-green
    vars: {app: [shop, cart, blog], copies: [2, 3]}
    world:
      nodes: 2
      age: 5
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>-blue}, spec: {replicas: <copies>, selector: {matchLabels: {app: <app>, slot: blue}}, template: {metadata: {labels: {app: <app>, slot: blue}}, spec: {containers: [{name: web, image: "nginx:1.26"}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>}, spec: {selector: {app: <app>, slot: blue}, ports: [{port: 80}]}}
    title: {en: Switch traffic from blue to green, zh-Hans: 蓝绿发布}
    ask:
      en: |
        The Service `<app>` sends its traffic to the Deployment `<app>-blue`. Release a new version with a blue-green switch:

        - Create the Deployment `<app>-green` with <copies> ready replicas of `nginx:1.27`.
        - Make the Service send all traffic on port 80 to the green Pods.
        - Leave `<app>-blue` unchanged and running, so that you can switch back.
      zh-Hans: |
        Service `<app>` 当前把流量转发给 Deployment `<app>-blue`。请用蓝绿发布的方式上线新版本：

        - 创建 Deployment `<app>-green`，运行 <copies> 个就绪的 `nginx:1.27` 副本；
        - 让 Service 把 80 端口的全部流量转发给绿色版本的 Pod；
        - 保持 `<app>-blue` 不变并继续运行，以便随时切回。
    marks:
      - points: 2
        words: {en: <app>-green has <copies> ready replicas of nginx:1.27, zh-Hans: <app>-green 有 <copies> 个就绪的 nginx:1.27 副本}
        when:
          - {rolledOut: deploy/<app>-green, replicas: <copies>}
          - {container: deploy/<app>-green, every: true, matches: {image: "nginx:1.27"}}
      - points: 3
        words: {en: "The Service reaches only the green Pods, and blue is unchanged", zh-Hans: Service 只转发给绿色版本的 Pod，蓝色版本保持不变}
        when:
          - {backends: svc/<app>, matches: {$count: <copies>, $every: {workload: deployment/<app>-green}}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
          - {object: deploy/<app>-blue, unchanged: true}
          - {rolledOut: deploy/<app>-blue}
    solution:
      - kubectl get deployment <app>-blue -o yaml | sed 's/blue/green/; s/1\.26/1.27/' | kubectl create -f -
      - kubectl rollout status deployment <app>-green
      - kubectl set selector service <app> app=<app>,slot=green
    others:
      - - kubectl create deployment <app>-green --image=nginx:1.27 --replicas=<copies>
        - kubectl delete service <app>
        - kubectl expose deployment <app>-green --name=<app> --port=80
    attempts:
      - lines:
          - kubectl get deployment <app>-blue -o yaml | sed 's/blue/green/; s/1\.26/1.27/' | kubectl create -f -
          - kubectl set selector service <app> app=<app>
        earns: 40
      - lines:
          - kubectl get deployment <app>-blue -o yaml | sed 's/blue/green/; s/1\.26/1.27/' | kubectl create -f -
          - kubectl set selector service <app> app=<app>
          - kubectl scale deployment <app>-blue --replicas=0
        earns: 40
      - lines:
          - kubectl get deployment <app>-blue -o yaml | sed 's/blue/green/; s/1\.26/1.27/' | kubectl create -f -
          - kubectl set selector service <app> app=<app>,slot=green
          - kubectl get deployment <app>-blue -o yaml | kubectl replace --force -f -
        earns: 40
    explain:
      en: In a blue-green release, both versions run at full size and the Service's selector picks one. Wait until green is ready before you switch. To roll back, restore the selector.
      zh-Hans: 蓝绿发布时，新旧两个版本都全量运行，由 Service 的选择器决定流量去向。等绿色版本就绪后再切换；回滚时改回选择器即可。
