# The sources are in lesson.yaml.
format: 1
lesson: manifests

worlds:
  shop: {nodes: 1, age: 10, files: [shop.yaml], lines: [kubectl apply -f shop.yaml]}

questions:
  - id: required-deployment-fields
    step: explain
    world: {nodes: 1, age: 10, files: [shop.yaml]}
    form: choices
    ask:
      en: Which of these fields must a Deployment's `spec` have?
      zh-Hans: Deployment 的 `spec` 必须包含下列哪些字段？
    choices:
      - text: "`replicas`"
        when: [{output: kubectl explain deployment.spec | grep -e -required-, contains: replicas}]
        because: {en: It defaults to 1., zh-Hans: 不写时默认是 1。}
        synonyms: [副本数]
      - {text: "`selector`", right: true, when: [{output: kubectl explain deployment.spec | grep -e -required-, contains: selector}], synonyms: [选择器]}
      - {text: "`strategy`", when: [{output: kubectl explain deployment.spec | grep -e -required-, contains: strategy}], synonyms: [策略]}
      - {text: "`template`", right: true, when: [{output: kubectl explain deployment.spec | grep -e -required-, contains: template}], synonyms: [模板]}
    explain:
      en: The template describes the pods, and the selector identifies them. The other two fields have defaults.
      zh-Hans: 模板描述 Pod，选择器识别 Pod。另外两个字段都有默认值。

  - id: omitted-target-port
    step: service
    study: false
    vars: {front: [8080, 8000, 9090]}
    world:
      nodes: 1
      age: 10
      files:
        - path: service.yaml
          text: |
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: <front>}]}
    form: number
    ask:
      en: A Service's manifest has `port` set to <front> and no `targetPort`. Its pods listen on port 80. Which port on the pods does it forward to?
      zh-Hans: Service 的清单里 `port` 是 <front>，没有写 `targetPort`，而 Pod 监听的是 80 端口。请求会转发到 Pod 的哪个端口？
    run: kubectl apply -f service.yaml
    answer: {output: "kubectl get service web -o jsonpath={.spec.ports[0].targetPort}"}
    wrong:
      - answer: 80
        because: {en: A Service doesn't detect which port a process listens on., zh-Hans: Service 不会探测进程监听的是哪个端口。}
    explain:
      en: "`targetPort` defaults to the value of `port`, so these connections fail until you set it to 80."
      zh-Hans: "`targetPort` 默认与 `port` 相同，所以要把它设为 80 才能连通。"

  - id: server-dry-run-catches
    step: dry-run
    world: {nodes: 1, age: 10, files: [shop.yaml]}
    form: choices
    ask:
      en: Which mistakes in a new Deployment does `kubectl apply --dry-run=server` report?
      zh-Hans: 新建 Deployment 时，`kubectl apply --dry-run=server` 能发现哪些错误？
    choices:
      - text: {en: A misspelled field name, zh-Hans: 字段名拼错}
        right: true
        when: [{output: sed s/replicas/replica/ shop.yaml | kubectl apply --dry-run=server -f -, contains: unknown field}]
        synonyms: [unknown field, 未知字段]
      - text: {en: An image tag that doesn't exist, zh-Hans: 镜像版本不存在}
        when: [{not: [{output: sed s/1.26/1.62/ shop.yaml | kubectl apply --dry-run=server -f -, contains: created}]}]
        because: {en: Images are pulled only when a pod starts., zh-Hans: Pod 启动时才会拉取镜像。}
        synonyms: [bad image, 镜像错误]
      - text: {en: A quoted replica count, zh-Hans: 副本数加了引号}
        right: true
        when: [{output: "sed 's/replicas: 2/replicas: \"2\"/' shop.yaml | kubectl apply --dry-run=server -f -", contains: cannot unmarshal}]
        synonyms: [wrong type, 类型错误]
      - text: {en: A selector that differs from the pod labels, zh-Hans: 选择器与 Pod 标签不一致}
        right: true
        when: [{output: "sed 's/^        app: shop/        app: cart/' shop.yaml | kubectl apply --dry-run=server -f -", contains: does not match}]
        synonyms: [selector mismatch, 选择器不匹配]
    explain:
      en: The API server validates the object as usual, but stores nothing, so no pod starts and no image is pulled.
      zh-Hans: API 服务器照常校验对象，但不保存，所以不会启动 Pod，也不会拉取镜像。

  - id: commands-that-store
    step: diff
    study: {step: dry-run}
    world: {nodes: 1, age: 10, files: [shop.yaml]}
    form: choices
    ask:
      en: "`shop.yaml` describes a Deployment that doesn't exist yet. Which of these kubectl commands create it?"
      zh-Hans: "`shop.yaml` 描述的 Deployment 还不存在。下列哪些 kubectl 命令会真正创建它？"
    reach: [{object: deploy/shop}]
    choices:
      - {text: "`diff -f shop.yaml`", run: kubectl diff -f shop.yaml || true, synonyms: [diff]}
      - {text: "`apply -f shop.yaml --dry-run=server`", run: kubectl apply -f shop.yaml --dry-run=server, synonyms: [server, 服务端]}
      - {text: "`apply -f shop.yaml --validate=strict`", right: true, run: kubectl apply -f shop.yaml --validate=strict, synonyms: [validate, strict]}
      - {text: "`create -f shop.yaml --dry-run=client`", run: kubectl create -f shop.yaml --dry-run=client, synonyms: [client, 客户端]}
    explain:
      en: Dry runs store nothing, and `diff` uses a server dry run. `--validate=strict` is the default, and a valid object is stored as usual.
      zh-Hans: 试运行不保存任何内容，`diff` 用的也是服务端试运行。`--validate=strict` 本来就是默认值，校验通过的对象会照常保存。

  - id: unknown-field-cause
    step: errors
    world: shop
    form: choice
    ask:
      en: Applying a Deployment fails with `unknown field "spec.containers"`. What's wrong?
      zh-Hans: 应用 Deployment 时报错 `unknown field "spec.containers"`。问题出在哪里？
    choices:
      - text: {en: The field is nested at the wrong level, zh-Hans: 字段的层级放错了}
        right: true
        when: [{output: kubectl explain deployment.spec.template.spec, contains: containers}]
        synonyms: [indentation, nesting, 缩进]
      - text: {en: The file has a YAML syntax error, zh-Hans: 文件有 YAML 语法错误}
        because: {en: kubectl reports that as `error parsing`., zh-Hans: 那样 kubectl 会报 `error parsing`。}
        synonyms: [parsing, 解析]
      - text: {en: The value has the wrong type, zh-Hans: 值的类型不对}
        because: {en: That error says `cannot unmarshal`., zh-Hans: 那样报的是 `cannot unmarshal`。}
        synonyms: [data type, 数据类型]
    explain:
      en: The error gives the path where the field was found. In a Deployment, `containers` belongs under `spec.template.spec`.
      zh-Hans: 报错给出的是字段当前所在的路径。在 Deployment 中，`containers` 应该写在 `spec.template.spec` 下。

  - id: apply-after-scale
    step: apply
    vars: {live: [3, 4, 5]}
    world: shop
    before: kubectl scale deployment shop --replicas=<live>
    form: number
    ask:
      en: You apply a Deployment whose manifest sets `replicas` to 2, scale it to <live> with `kubectl scale`, and apply the unchanged file again. How many replicas does it have?
      zh-Hans: 清单中的 `replicas` 是 2。你应用之后，用 `kubectl scale` 扩到 <live> 个副本，又把同一个文件应用了一次。现在有几个副本？
    run: kubectl apply -f shop.yaml
    answer: {output: "kubectl get deployment shop -o jsonpath={.spec.replicas}"}
    wrong: [<live>]
    explain:
      en: "`apply` compares the file with the live object, so every field in the file gets the file's value."
      zh-Hans: "`apply` 会拿文件与集群里的对象比较，文件中写了的字段都以文件为准。"

  - id: diff-exit-code
    step: diff
    world: shop
    before: sed -i s/1.26/1.27/ shop.yaml
    form: number
    ask:
      en: You change the image in a manifest, and `kubectl diff` shows that change. What is its exit code?
      zh-Hans: 你修改了清单中的镜像，`kubectl diff` 显示出了这处差异。命令的退出码是多少？
    answer: {output: "kubectl diff -f shop.yaml > /dev/null; echo $?"}
    wrong: [0, 2]
    explain:
      en: The exit code is 0 for no differences, 1 for differences, and greater than 1 for an error.
      zh-Hans: 没有差异时退出码是 0，有差异时是 1，出错时大于 1。

  - id: failing-init-container
    step: init
    world: {nodes: 1, age: 10, files: [docs.yaml]}
    form: choice
    ask:
      en: A pod has the default restart policy, and its init container exits with code 1. What does the kubelet do?
      zh-Hans: Pod 使用默认的重启策略，Init 容器以退出码 1 结束。kubelet 会怎么做？
    run: ["sed 's/echo downloading/exit 1/' docs.yaml | kubectl apply -f -", sleep 20, kubectl get pod docs]
    choices:
      - text: {en: It starts the application anyway, zh-Hans: 照常启动业务容器}
        when: [{object: pod/docs, path: .status.phase, equals: Running}]
        synonyms: [skips, continues, 跳过]
      - text: {en: It retries the init container, zh-Hans: 重新运行这个 Init 容器}
        right: true
        when: [{object: pod/docs, path: ".status.initContainerStatuses[0].restartCount", atLeast: 1}]
        synonyms: [retry, restarts, 重试, 重启]
      - text: {en: It marks the pod as failed, zh-Hans: 把 Pod 标记为失败}
        when: [{object: pod/docs, path: .status.phase, equals: Failed}]
        because: {en: That happens with the restart policy `Never`., zh-Hans: 重启策略是 `Never` 时才会这样。}
        synonyms: [gives up, 放弃]
    explain:
      en: The kubelet retries the init container until it succeeds. Meanwhile, the pod stays `Pending`.
      zh-Hans: kubelet 会不断重试，直到 Init 容器成功。在此期间，Pod 一直处于 `Pending` 阶段。

  - id: ready-column-with-sidecar
    step: sidecar
    world: {nodes: 1, age: 10, files: [report.yaml]}
    form: number
    ask:
      en: A pod has one regular init container, one native sidecar and one application container. How many containers does the READY column count in total?
      zh-Hans: Pod 里有一个普通的 Init 容器、一个原生 Sidecar 和一个业务容器。READY 列的总数是几？
    run: [kubectl apply -f report.yaml, sleep 8, kubectl get pod report]
    answer: {output: kubectl get pod report --no-headers | cut -d/ -f2 | cut -c1}
    wrong: [1, 3]
    explain:
      en: READY counts application containers and native sidecars, which keep running. It leaves out regular init containers.
      zh-Hans: READY 统计的是业务容器和一直运行的原生 Sidecar，不包括普通的 Init 容器。

  - id: native-sidecar-behavior
    step: sidecar
    form: choices
    source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
    ask:
      en: Which statements about a native sidecar are true?
      zh-Hans: 关于原生 Sidecar，哪些说法是对的？
    choices:
      - {text: {en: It's listed under `initContainers`, zh-Hans: 写在 `initContainers` 下}, right: true, synonyms: [initContainers]}
      - {text: {en: It starts before the application, zh-Hans: 先于业务容器启动}, right: true, synonyms: [starts first, 先启动]}
      - {text: {en: It can have probes, zh-Hans: 可以配置探针}, right: true, synonyms: [health checks, 健康检查]}
      - {text: {en: It's restarted if it exits, zh-Hans: 中途退出会被重启}, right: true, synonyms: [restarts, 自动重启]}
      - text: {en: It keeps a Job from completing, zh-Hans: 会妨碍 Job 完成}
        because: {en: The kubelet stops it when the application has finished., zh-Hans: 业务容器结束后，kubelet 会停止 Sidecar。}
        synonyms: [blocks Job, 阻塞 Job]
    explain:
      en: "A native sidecar is an init container with `restartPolicy: Always`. It starts in list order and runs until the application has finished."
      zh-Hans: "原生 Sidecar 就是设置了 `restartPolicy: Always` 的 Init 容器，按列表顺序启动，一直运行到业务容器结束。"
