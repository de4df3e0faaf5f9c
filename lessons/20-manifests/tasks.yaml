# The sources are in lesson.yaml.
format: 1
topic: workloads
lesson: manifests

tasks:
  - id: repair-a-manifest
    weight: 6
    step: errors
    vars: {app: [shop, cart, blog], copies: [2, 3], front: [8080, 8000]}
    world:
      nodes: 1
      age: 10
      files:
        - path: app.yaml
          text: |
            apiVersion: v1
            kind: Deployment
            metadata:
              name: <app>
            spec:
              replicas: "<copies>"
              selector:
                matchLabels:
                  app: <app>
              template:
                metadata:
                  labels:
                    app: <app>
                spec:
                  containers:
                  - name: nginx
                    image: nginx:1.27
                    readinessprobe:
                      httpGet: {path: /, port: 80}
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: <app>
            spec:
              selector:
                app: nginx
              ports:
              - port: <front>
    title: {en: Repair a manifest, zh-Hans: 修复清单}
    ask:
      en: |
        `app.yaml` has several mistakes. Fix the file and apply it. The Deployment `<app>` must have <copies> ready replicas of `nginx:1.27`, with the HTTP readiness probe that the file intends. The Service `<app>` must reach those Pods on its port <front>. nginx listens on port 80.
      zh-Hans: |
        `app.yaml` 中有多处错误，请修复并应用。Deployment `<app>` 要有 <copies> 个就绪的 `nginx:1.27` 副本，并保留文件原本要配置的 HTTP 就绪探针。通过 Service `<app>` 的 <front> 端口要能访问这些 Pod。nginx 监听 80 端口。
    marks:
      - words: {en: "<copies> replicas of nginx:1.27 are ready, with the readiness probe", zh-Hans: "<copies> 个 nginx:1.27 副本已就绪，并配有就绪探针"}
        points: 2
        when:
          - {container: deploy/<app>, matches: {image: "nginx:1.27", readinessProbe: {httpGet: {path: /, port: 80}}}}
          - {rolledOut: deploy/<app>, replicas: <copies>}
      - words: {en: The Service forwards port <front> to port 80 of those Pods, zh-Hans: Service 把 <front> 端口转发到这些 Pod 的 80 端口}
        points: 2
        step: service
        when:
          - {object: svc/<app>, matches: {spec: {ports: [{port: <front>}]}}}
          - {backends: svc/<app>, matches: [{workload: {$word: <app>}}]}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP}):<front>", contains: Welcome to nginx}
      - words: {en: "`app.yaml` is valid and matches both live objects", zh-Hans: "`app.yaml` 有效，并与集群中的两个对象一致"}
        when:
          - {output: kubectl diff -f app.yaml && echo no drift, equals: no drift}
          - {lines: "kubectl create -f app.yaml --dry-run=client -o jsonpath={..targetPort}", atLeast: 1}
          - {output: kubectl get -f app.yaml -o name, matches: {$word: deployment.apps/<app>}}
          - {output: kubectl get -f app.yaml -o name, matches: {$word: service/<app>}}
    solution:
      - &deployment sed -i '1s,v1,apps/v1,; s/"//g; s/readinessprobe/readinessProbe/' app.yaml
      - &selector "sed -i 's/app: nginx/app: <app>/' app.yaml"
      - &port "echo '    targetPort: 80' >> app.yaml"
      - kubectl apply -f app.yaml
    others:
      - - *deployment
        - sed -i '/^---/q' app.yaml
        - kubectl apply -f app.yaml
        - kubectl expose deployment <app> --port=<front> --target-port=80 --dry-run=client -o yaml >> app.yaml
        - kubectl apply -f app.yaml
    attempts:
      - {lines: [*deployment, kubectl apply -f app.yaml], earns: 40}
      - {lines: [*deployment, *selector, *port], earns: 0}
      - lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>", kubectl expose deployment <app> --port=<front> --target-port=80]
        earns: 40
      - lines:
          - *deployment
          - *selector
          - *port
          - "echo '    protocol: UDP' >> app.yaml"
          - kubectl apply -f app.yaml
        earns: 60
    explain:
      en: The errors point to the Deployment's `apiVersion`, the quoted number and the probe's spelling. The Service is valid but doesn't work, so check its selector and `targetPort` yourself.
      zh-Hans: 根据报错可以找到 Deployment 的 `apiVersion`、带引号的数字和探针的拼写这三处问题。Service 能通过校验却不能用，选择器和 `targetPort` 要自己检查。

  - id: job-with-a-sidecar
    weight: 6
    step: stuck-job
    vars: {job: [export, backup, invoice], word: [ready, approved]}
    world:
      nodes: 1
      age: 10
      files:
        - path: job.yaml
          text: |
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: <job>
            spec:
              template:
                spec:
                  restartPolicy: Never
                  containers:
                  - name: app
                    image: busybox:1.36
                    command: [sh, -c, "until wget -qO- localhost; do sleep 1; done"]
    title: {en: Add an init container and a sidecar to a Job, zh-Hans: 为 Job 添加 Init 容器和 Sidecar}
    ask:
      en: |
        The container `app` in `job.yaml` prints a page from localhost. Create the Job `<job>` from that file, without changing `app`'s image or command, and add two containers:

        - An init container `page` (`busybox:1.36`) that writes `<word>` to `index.html` on an `emptyDir` volume.
        - A container `server` (`nginx:1.27`) that serves that volume from `/usr/share/nginx/html`.

        The Job must complete, and `app` must print `<word>`.
      zh-Hans: |
        `job.yaml` 中的容器 `app` 会从 localhost 获取页面并输出。请基于该文件创建 Job `<job>`，不要修改 `app` 的镜像和命令，并添加两个容器：

        - Init 容器 `page`（`busybox:1.36`）：把 `<word>` 写入 `emptyDir` 卷上的 `index.html`。
        - 容器 `server`（`nginx:1.27`）：把该卷挂载到 `/usr/share/nginx/html`，对外提供页面。

        Job 必须完成，且 `app` 输出 `<word>`。
    marks:
      - words: {en: "`app` prints the page that `page` writes and `server` serves", zh-Hans: "`app` 输出了由 `page` 写入、`server` 提供的页面"}
        step: add-init
        when:
          - {container: job/<job>, init: true, name: page, matches: {image: "busybox:1.36"}}
          - {output: "kubectl get job <job> -o jsonpath={.spec.template.spec.volumes}", contains: emptyDir}
          - &server {container: job/<job>, init: any, name: server, matches: {image: "nginx:1.27"}}
          - &app
            container: job/<job>
            name: app
            matches: {image: "busybox:1.36", commandLine: {$contains: until wget -qO- localhost}}
          - {output: kubectl logs job/<job> -c app, matches: {$word: <word>}}
      - words: {en: "The Job completes by itself, with `server` in its Pod", zh-Hans: "Job 能自行完成，且 Pod 中包含 `server`"}
        when:
          - *server
          - *app
          - {object: job/<job>, path: .status.succeeded, equals: 1}
          - any:
              - {container: job/<job>, init: true, name: server, matches: {restartPolicy: Always}}
              - output: >-
                  kubectl get job <job> -o json | jq '{apiVersion, kind, metadata: {name: "again"}, spec: {template: {spec: .spec.template.spec}}}'
                  | kubectl create -f - && kubectl wait --for=condition=Complete job/again --timeout=360s
                contains: condition met
    solution:
      - &containers |-
        cat >> job.yaml <<EOF
              volumes: [{name: html, emptyDir: {}}]
              initContainers:
              - name: page
                image: busybox:1.36
                command: [sh, -c, "echo <word> > /work/index.html"]
                volumeMounts: [{name: html, mountPath: /work}]
              - name: server
                image: nginx:1.27
                restartPolicy: Always
                volumeMounts: [{name: html, mountPath: /usr/share/nginx/html}]
        EOF
      - kubectl apply -f job.yaml
    others:
      - [*containers, "sed -i 's,/work,/data,; s/Never/OnFailure/' job.yaml", kubectl create -f job.yaml]
      - - *containers
        - &regular >-
          kubectl create -f job.yaml --dry-run=client -o json
          | jq '.spec.template.spec |= (.containers += [.initContainers[1] | del(.restartPolicy)] | del(.initContainers[1]))' > job.json
        - jq '.spec.template.spec.containers[1].command = ["sh", "-c", "nginx; sleep 10"]' job.json | kubectl create -f -
    attempts:
      - {lines: [*containers, *regular, kubectl create -f job.json, sleep 10, kubectl exec job/<job> -c server -- nginx -s stop], earns: 50}
      - {lines: [*containers, sed -i /Always/d job.yaml, kubectl apply -f job.yaml], earns: 0}
      - {lines: [*containers, "sed -i '$d' job.yaml", kubectl apply -f job.yaml], earns: 50}
    explain:
      en: "nginx never exits, so it has to be a native sidecar: an entry in `initContainers` with `restartPolicy: Always`. Both new containers mount the volume."
      zh-Hans: "nginx 不会自己退出，所以要写成原生 Sidecar：放在 `initContainers` 下，并设置 `restartPolicy: Always`。两个新容器都要挂载这个卷。"
