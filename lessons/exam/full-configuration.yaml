# Exam-sized tasks about configuration.
format: 1
topic: configuration
lesson: configuration-and-storage

tasks:
  - id: externalize-settings
    weight: 8
    step: consume
    full: true
    vars: {ns: [checkout, shipping, catalog], app: [web, front, portal], word: [tulip, maple, cedar], key: [k-4711, k-5208, k-9034]}
    world:
      nodes: 1
      age: 5
      files: [{path: index.html, text: "Welcome to <ns>\n"}]
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: v1, kind: Secret, metadata: {name: partner, namespace: <ns>}, stringData: {account: <app>, api-key: <key>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: web, image: "nginx:1.27", env: [{name: DB_PASSWORD, value: <word>-secret}]}]}}}}
    title: {en: Configure an application, zh-Hans: 配置应用}
    ask:
      en: |
        Configure the Deployment `<app>` in the namespace `<ns>`, and complete the rollout.

        - Store `~/index.html` in the ConfigMap `site`, and mount it so that nginx serves it from `/usr/share/nginx/html`. Later changes to the ConfigMap must reach running Pods.
        - Move the value of `DB_PASSWORD` to the key `password` of a new, immutable Secret named `database`. The variable must keep its value.
        - Set the variable `POD_NAME` to each Pod's own name.
        - Write the decoded `api-key` of the Secret `partner` to `~/api-key.txt`.
      zh-Hans: |
        请配置命名空间 `<ns>` 中的 Deployment `<app>`，并完成滚动更新。

        - 把 `~/index.html` 存入 ConfigMap `site`，挂载后由 nginx 从 `/usr/share/nginx/html` 对外提供。以后对 ConfigMap 的修改必须能同步到运行中的 Pod；
        - 新建不可变的 Secret `database`，把 `DB_PASSWORD` 的值移到其中的 `password` 键，环境变量的值保持不变；
        - 把环境变量 `POD_NAME` 设为各 Pod 自己的名称；
        - 把 Secret `partner` 中的 `api-key` 解码后写入 `~/api-key.txt`。
    marks:
      - points: 2
        words: {en: nginx serves the page and picks up changes to the ConfigMap, zh-Hans: nginx 提供该页面，且能同步 ConfigMap 的修改}
        step: updates
        when:
          - &rolled-out {rolledOut: "<ns>:deploy/<app>", replicas: 1}
          - {request: "http://localhost/", from: "<ns>:deploy/<app>", matches: {body: {$contains: Welcome to <ns>}}}
          - output: kubectl get configmap site -n <ns> -o yaml | sed 's/Welcome to/Updated for/' | kubectl replace -f - > /dev/null; sleep 90; kubectl exec -n <ns> deploy/<app> -- cat /usr/share/nginx/html/index.html
            contains: Updated for <ns>
      - points: 2
        words: {en: The password comes from the immutable Secret, zh-Hans: 密码来自不可变的 Secret}
        step: secret
        when:
          - *rolled-out
          - {object: "<ns>:secret/database", matches: {immutable: true, stringData: {password: <word>-secret}}}
          - {container: "<ns>:deploy/<app>", matches: {env: {DB_PASSWORD: {secret: database, key: password}}}}
      - words: {en: "`POD_NAME` is the Pod's name", zh-Hans: "`POD_NAME` 是 Pod 的名称"}
        lesson: jobs-and-quotas
        step: downward
        when: [*rolled-out, {container: "<ns>:deploy/<app>", matches: {env: {POD_NAME: {field: metadata.name}}}}]
      - words: {en: The file has the decoded key, zh-Hans: 文件中是解码后的密钥}
        step: base64
        when: [{output: cat ~/api-key.txt | xargs, equals: <key>}]
    solution:
      - &sources kubectl create configmap site -n <ns> --from-file=index.html; kubectl create secret generic database -n <ns> --from-literal=password=<word>-secret
      - &immutable kubectl patch secret database -n <ns> -p '{"immutable":true}'
      - &settings |-
        cat > settings.yaml <<'EOF'
        spec:
          template:
            spec:
              containers:
                - name: web
                  env:
                    - {name: DB_PASSWORD, value: null, valueFrom: {secretKeyRef: {name: database, key: password}}}
                    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                  volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]
              volumes: [{name: site, configMap: {name: site}}]
        EOF
      - &configure kubectl patch deployment <app> -n <ns> --patch-file settings.yaml
      - kubectl get secret partner -n <ns> -o jsonpath={.data.api-key} | base64 -d > api-key.txt
    others:
      - - *sources
        - *settings
        - "sed -i '/DB_PASSWORD/d; s/configMap: {name: site}/projected: {sources: [{&}]}/' settings.yaml"
        - *configure
        - kubectl set env deployment/<app> -n <ns> --from=secret/database --prefix=DB_
        - *immutable
        - echo <key> > api-key.txt
    attempts:
      # A subPath mount is never updated.
      - {lines: [*sources, *immutable, *settings, "sed -i 's,nginx/html,&/index.html\\, subPath: index.html,' settings.yaml", *configure], earns: 50}
      - {lines: [*sources, *settings, *configure, "kubectl get secret partner -n <ns> -o jsonpath={.data.api-key} > api-key.txt"], earns: 50}
    explain:
      en: Mount the ConfigMap as a directory, because a `subPath` mount doesn't receive updates. Use `secretKeyRef` for the password and `fieldRef` for the Pod's name. The values in a Secret's `data` are Base64-encoded.
      zh-Hans: 通过 `subPath` 挂载的文件不会更新，所以要把 ConfigMap 挂载为目录。密码用 `secretKeyRef` 引用，Pod 名称用 `fieldRef` 获取。Secret 的 `data` 中保存的是 Base64 编码后的值。

  - id: onboard-a-team
    weight: 7
    full: true
    lesson: jobs-and-quotas
    step: limit-range
    vars: {ns: [team-red, team-blue, team-gold], app: [api, worker, web], pods: [6, 8, 10], cpu: [100, 150, 200], memory: [128, 192], most: [512, 768]}
    world: {nodes: 1, age: 5, lines: [kubectl create namespace <ns>, "kubectl create deployment <app> -n <ns> --image=nginx:1.27 --replicas=2", sleep 5]}
    title: {en: Set a namespace's resource policy, zh-Hans: 制定命名空间的资源策略}
    ask:
      en: |
        Set a resource policy for the namespace `<ns>`.

        - The namespace can have at most <pods> Pods, which can request at most 2 CPUs in total.
        - A container that specifies no resources gets a CPU request of <cpu>m and a memory limit of <memory>Mi.
        - A container with a memory limit above <most>Mi is rejected.
        - Both Pods of the existing Deployment `<app>` must run with these defaults. Don't add resources to its Pod template.
      zh-Hans: |
        请为命名空间 `<ns>` 制定资源策略。

        - 该命名空间最多只能有 <pods> 个 Pod，CPU 资源请求总量不超过 2 核；
        - 未指定资源的容器，CPU 资源请求默认为 <cpu>m，内存限制默认为 <memory>Mi；
        - 内存限制超过 <most>Mi 的容器会被拒绝；
        - 现有 Deployment `<app>` 的两个 Pod 都必须按这些默认值运行，不要在其 Pod 模板中添加资源配置。
    marks:
      - words: {en: The quota limits Pods and CPU requests, zh-Hans: 配额限制了 Pod 数量和 CPU 资源请求}
        step: quota
        when: [{quota: <ns>, matches: {pods: <pods>, requests.cpu: 2}}]
      - words: {en: New containers get the defaults, zh-Hans: 新容器会获得默认值}
        when:
          - output: kubectl run defaults-test -n <ns> --image=nginx:1.27 --dry-run=server -o json
            matches: &defaults {spec: {containers: [{resources: {requests: {cpu: <cpu>m}, limits: {memory: <memory>Mi}}}]}}
      - words: {en: The largest memory limit is <most>Mi, zh-Hans: 内存限制的上限为 <most>Mi}
        when: [{objects: limitranges, namespace: <ns>, matches: [{spec: {limits: [{type: Container, max: {memory: <most>Mi}}]}}]}]
      - words: {en: The Deployment's Pods run with the defaults, zh-Hans: Deployment 的 Pod 按默认值运行}
        step: shrink
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: 2}
          - {objects: pods, namespace: <ns>, selector: app=<app>, matches: {$every: *defaults}}
          - {object: "<ns>:deploy/<app>", path: .spec.template.spec, unchanged: true}
      - guard: true
        words: {en: "The Pod template has no resources", zh-Hans: "Pod 模板中没有添加资源配置"}
        when: [{object: "<ns>:deploy/<app>", path: .spec.template.spec, matches: {resources: null, containers: {$every: {resources: null}}}}]
    solution:
      - &quota kubectl create quota budget -n <ns> --hard=pods=<pods>,requests.cpu=2
      - &range |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: v1
        kind: LimitRange
        metadata: {name: containers}
        spec:
          limits:
            - type: Container
              defaultRequest: {cpu: <cpu>m}
              default: {memory: <memory>Mi}
              max: {memory: <most>Mi}
        EOF
      - &restart kubectl rollout restart deployment <app> -n <ns>
    others:
      - [*range, kubectl delete pods --all -n <ns>, "kubectl create quota team -n <ns> --hard=count/pods=<pods>,cpu=2000m"]
    attempts:
      - {lines: [*quota, *range], earns: 75}
      - {lines: [*range, "kubectl create quota budget -n <ns> --hard=pods=<pods>,limits.cpu=2"], earns: 25}
    explain:
      en: A ResourceQuota limits the namespace's totals, and a LimitRange sets the defaults and bounds of each container. Both apply at admission, so existing Pods get the defaults only when they are recreated.
      zh-Hans: ResourceQuota 限制命名空间的总量，LimitRange 规定每个容器的默认值和上下限。它们都在准入阶段生效，因此现有的 Pod 重建后才会获得默认值。
