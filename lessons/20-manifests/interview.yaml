# The sources are in lesson.yaml.
format: 1

questions:
  - id: manifest-from-scratch
    lesson: manifests
    step: deployment
    topics: [manifests]
    ask: {en: "How do you write a manifest from scratch?", zh-Hans: 如何从零写一份清单？}
    answer:
      en: I usually generate a draft with kubectl create, a client dry run and YAML output. That gives me apiVersion, kind, metadata and a minimal spec. For anything else, I use kubectl explain, because it reads the schema from the cluster I'm working with. I make sure that the selectors match the pod labels. Then I validate with a server dry run, read the diff, apply the file and commit it.
      zh-Hans: 我一般先用 kubectl create 加客户端试运行生成 YAML 草稿，这样 apiVersion、kind、metadata 和最基本的 spec 就都有了。其余字段用 kubectl explain 查，因为查到的就是当前集群的字段定义。写完确认选择器与 Pod 标签匹配，再做服务端试运行、看 diff，最后应用并提交到代码仓库。
    points:
      - {en: "The top-level fields are apiVersion, kind, metadata and spec.", zh-Hans: 顶层字段是 apiVersion、kind、metadata 和 spec}
      - {en: A client dry run generates a draft., zh-Hans: 用客户端试运行生成草稿}
      - {en: kubectl explain lists the fields., zh-Hans: 用 kubectl explain 查字段}
      - {en: Validate and preview before applying., zh-Hans: 应用前先校验和预览}
    followUps:
      - ask: {en: "Your new Service's selector has a typo. What happens when you apply it?", zh-Hans: 新 Service 的选择器写错了一个字母，应用时会怎样？}
        step: service
        right: {en: It's created with no endpoints, zh-Hans: 创建成功，但没有端点}
        wrong:
          - {en: "The API server rejects it as invalid", zh-Hans: "校验不通过，被 API 服务器拒绝"}
          - {en: It uses the Deployment of the same name, zh-Hans: 自动关联同名的 Deployment}
        explain: {en: "A selector that matches nothing is valid, so check the endpoints.", zh-Hans: 匹配不到 Pod 的选择器也是合法的，所以要检查端点。}
      - ask: {en: "Where does `kubectl explain` get its field descriptions?", zh-Hans: "`kubectl explain` 的字段说明来自哪里？"}
        step: explain
        right: {en: "From the cluster's API server", zh-Hans: "集群的 API 服务器"}
        wrong:
          - {en: "From kubernetes.io", zh-Hans: "kubernetes.io 网站"}
          - {en: "From files inside kubectl", zh-Hans: "kubectl 自带的文件"}
        explain: {en: "It reads the server's OpenAPI schema, so it matches that cluster's version and includes its CRDs.", zh-Hans: "读取的是服务器的 OpenAPI 定义，所以与集群版本一致，也包含集群里的 CRD。"}
    next:
      ask: {en: "Why not just export a live object?", zh-Hans: 为什么不直接导出集群里的对象？}
      answer:
        en: An export includes status, defaults and server-set metadata such as uid and resourceVersion. I'd have to remove those before using it as a manifest.
        zh-Hans: 导出的内容带有 status、各种默认值，以及 uid、resourceVersion 等服务端生成的元数据，要清理之后才适合当清单用。

  - id: client-and-server-dry-run
    lesson: manifests
    step: dry-run
    topics: [manifests]
    ask: {en: "How do client and server dry runs differ?", zh-Hans: 客户端试运行和服务端试运行有什么区别？}
    answer:
      en: A client dry run prints the object that kubectl would send, so I use it to generate YAML. A server dry run submits the request. The API server applies defaults, validation and admission, and just doesn't store the result, so that's the one I trust as a check. Neither starts a pod, so a bad image or a crashing application still gets through.
      zh-Hans: 客户端试运行只输出 kubectl 准备发送的对象，我用来生成 YAML。服务端试运行会真正提交请求，API 服务器照常补默认值、做校验和准入，只是不保存，所以校验清单要用这一种。两种试运行都不会启动 Pod，镜像写错、应用崩溃这类问题是查不出来的。
    points:
      - {en: A client dry run doesn't submit the object., zh-Hans: 客户端试运行不提交对象}
      - {en: A server dry run validates without storing., zh-Hans: 服务端试运行只校验，不保存}
      - {en: Neither finds runtime problems., zh-Hans: 都发现不了运行时的问题}
    followUps:
      - ask: {en: "A Deployment passes a server dry run. What could still be wrong?", zh-Hans: Deployment 通过了服务端试运行，还可能有什么问题？}
        right: {en: The image tag doesn't exist, zh-Hans: 镜像版本不存在}
        wrong:
          - {en: "A field name in the spec is misspelled", zh-Hans: "spec 里的字段名拼错了"}
          - {en: The selector doesn't match the template, zh-Hans: 选择器与模板不匹配}
        explain: {en: The API server validates the object. It doesn't pull images., zh-Hans: API 服务器只校验对象，不会拉取镜像。}
      - ask: {en: "An admission policy would reject your pod. Which dry run tells you?", zh-Hans: "某条准入策略会拒绝你的 Pod。哪种试运行能发现？"}
        right: {en: "Only the server dry run", zh-Hans: "只有服务端试运行"}
        wrong:
          - {en: "Only the client dry run", zh-Hans: "只有客户端试运行"}
          - {en: "Neither of them", zh-Hans: "两种都不能"}
        explain: {en: "A server dry run goes through admission and only skips storage. A client dry run doesn't submit the object.", zh-Hans: "服务端试运行会经过准入控制，只是不保存。客户端试运行不会提交对象。"}
    next:
      ask: {en: "What does kubectl diff add?", zh-Hans: kubectl diff 又多做了什么？}
      answer:
        en: It compares the result of a server dry run with the live object, so I also see manual changes that I'm about to overwrite.
        zh-Hans: diff 会把服务端试运行的结果与现有对象比较，所以还能看出哪些手工改动即将被覆盖。

  - id: how-apply-merges
    lesson: manifests
    step: apply
    topics: [manifests]
    ask: {en: "How does kubectl apply decide what to change?", zh-Hans: kubectl apply 如何决定改哪些字段？}
    answer:
      en: "By default, it's a three-way merge of my file, the live object and the last-applied-configuration annotation. Fields in the file get the file's values. Fields that I applied last time and have since deleted are removed. Everything else is left alone. That's why applying an unchanged file can undo a manual scale, and why I run kubectl diff first."
      zh-Hans: 默认是三方合并，比较的是文件、集群里的对象和 last-applied-configuration 注解。文件里写了的字段以文件为准；上次写了、这次删掉的字段会被清除；其余字段保持不变。所以即使文件没改，再应用一次也可能撤销手工扩容，我都会先看 kubectl diff。
    points:
      - {en: "It compares the file, the live object and the last applied manifest.", zh-Hans: 比较文件、现有对象和上次应用的清单}
      - {en: Fields in the file overwrite live values., zh-Hans: 文件里的字段覆盖现有值}
      - {en: Fields deleted from the file are removed., zh-Hans: 从文件删掉的字段会被清除}
      - {en: Other fields are kept., zh-Hans: 其他字段保留}
    followUps:
      - ask: {en: "A colleague adds a label with kubectl label. You apply a file that never had it. What happens to the label?", zh-Hans: 同事用 kubectl label 加了一个标签，你的文件里从没写过这个标签。应用之后会怎样？}
        right: {en: It stays on the object, zh-Hans: 标签保留}
        wrong:
          - {en: It's removed as drift, zh-Hans: 标签被删除}
          - {en: The apply fails with a conflict, zh-Hans: 发生冲突，应用失败}
        explain: {en: "The label isn't in the last applied manifest, so kubectl has no reason to remove it.", zh-Hans: 上次应用的清单里没有这个标签，kubectl 就不会删除它。}
      - ask: {en: "Your file says `replicas: 3`. A colleague scales to five, and you apply the unchanged file. How many replicas are there?", zh-Hans: "你的文件里写着 `replicas: 3`。同事扩容到 5 个后，你又 apply 了未修改的文件。现在有几个副本？"}
        right: {en: "Three", zh-Hans: "3 个"}
        wrong:
          - {en: "Five", zh-Hans: "5 个"}
          - {en: "Eight", zh-Hans: "8 个"}
        explain: {en: "Apply compares the file with the live object, not just with the last file. Fields in the file get its values.", zh-Hans: "apply 会把文件和线上对象比较，而不只是和上一次的文件比较。文件里写了的字段以文件为准。"}
      - ask: {en: "You delete a label from a file that you applied before, and apply it again. What happens to the label?", zh-Hans: "你从之前 apply 过的文件里删掉一个标签，再次 apply。这个标签会怎样？"}
        right: {en: "It's removed from the live object", zh-Hans: "从线上对象中删除"}
        wrong:
          - {en: "It stays, since apply only adds", zh-Hans: "保留，因为 apply 只做添加"}
          - {en: "The apply fails with a conflict", zh-Hans: "apply 因冲突而失败"}
        explain: {en: "The last-applied configuration shows that the label was yours, so apply deletes it.", zh-Hans: "last-applied-configuration 表明这个标签是你设置的，所以 apply 会删除。"}
    next:
      ask: {en: "What if something else manages the replica count?", zh-Hans: 如果副本数由其他组件管理呢？}
      answer:
        en: Then I leave replicas out of the manifest from the start, so that apply keeps the live value.
        zh-Hans: 那就从一开始不在清单里写 replicas，这样 apply 会保留集群里的值。

  - id: rejected-manifest
    lesson: manifests
    step: errors
    topics: [manifests]
    ask: {en: "How do you debug a rejected manifest?", zh-Hans: 清单被拒绝时如何排查？}
    answer:
      en: I work out which stage failed. A parsing error comes from kubectl and gives a line number, so I check the indentation there. An unmarshal error means a wrong type, like a quoted number. An unknown field is misspelled or at the wrong level, and I look up its path with kubectl explain. An invalid value breaks a rule, like a selector that doesn't match the template. I repeat a server dry run until it passes.
      zh-Hans: 先判断是哪一步出错。解析错误是 kubectl 报的，带行号，我会检查附近的缩进。unmarshal 错误说明类型不对，比如数字加了引号。unknown field 是拼写或层级错了，用 kubectl explain 对照路径。invalid 则是违反了校验规则，比如选择器与模板不匹配。每改一处就做一次服务端试运行，直到通过。
    points:
      - {en: Syntax errors come from kubectl., zh-Hans: 语法错误由 kubectl 报出}
      - {en: "The API server checks types, field names and rules.", zh-Hans: API 服务器检查类型、字段名和规则}
      - {en: The error gives the field's path., zh-Hans: 报错会给出字段路径}
    followUps:
      - ask: {en: "You get past an unknown field error with `--validate=false`. What happens to that field?", zh-Hans: "你用 `--validate=false` 绕过了未知字段的报错。这个字段会怎样？"}
        study: false
        right: {en: It's silently dropped, zh-Hans: 被直接丢弃}
        wrong:
          - {en: It's stored in the spec, zh-Hans: 原样存入 spec}
          - {en: Its name is corrected, zh-Hans: 名称被自动纠正}
        explain: {en: "The setting has no effect, and you lose the error that would have told you so.", zh-Hans: 这项配置不会生效，你也看不到任何提示。}
      - ask: {en: "A file holds a valid ConfigMap and a Deployment with an invalid value. You apply it. What's in the cluster afterward?", zh-Hans: "文件里有一个正确的 ConfigMap 和一个带有无效值的 Deployment。apply 之后，集群里有什么？"}
        study: false
        right: {en: "Just the ConfigMap", zh-Hans: "只有 ConfigMap"}
        wrong:
          - {en: "Neither of the two objects", zh-Hans: "两个对象都没有创建"}
          - {en: "Both, without the invalid field", zh-Hans: "两个都有，但少了无效的字段"}
        explain: {en: "kubectl sends each object in its own request. There's no transaction across a file.", zh-Hans: "kubectl 为每个对象单独发送请求，整个文件并不是一个事务。"}
    next:
      ask: {en: "What if the error says that a field is immutable?", zh-Hans: 如果报错说字段不可变呢？}
      answer:
        en: Then the object has to be recreated. For a Deployment that serves traffic, I create a second one first, because deleting the old one deletes its pods.
        zh-Hans: 那就只能重建对象。如果是正在接流量的 Deployment，我会先建一个新的，因为删除旧的会连 Pod 一起删掉。

  - id: native-sidecars
    lesson: manifests
    step: sidecar
    topics: [manifests]
    ask: {en: "What is a native sidecar?", zh-Hans: 什么是原生 Sidecar？}
    answer:
      en: It's an init container with restartPolicy set to Always. It starts in order with the other init containers, but the kubelet only waits until it has started, or passed its startup probe. It then runs next to the application, is restarted if it exits, and stops last. I use it for proxies and log shippers, especially in Jobs, where a regular second container would keep the pod running forever.
      zh-Hans: 就是把 restartPolicy 设为 Always 的 Init 容器。原生 Sidecar 和其他 Init 容器一起按顺序启动，但 kubelet 不等它退出，启动完成或通过启动探针就继续。之后它伴随业务容器运行，退出会被重启，最后才停止。我用它跑代理和日志采集，尤其是在 Job 里，因为普通容器不退出，Job 就结束不了。
    points:
      - {en: It's an init container with restartPolicy Always., zh-Hans: 是 restartPolicy 为 Always 的 Init 容器}
      - {en: It starts before the application and stops after it., zh-Hans: 比业务容器先启动、后停止}
      - {en: It doesn't keep a Job from completing., zh-Hans: 不妨碍 Job 完成}
    followUps:
      - ask: {en: "You put a proxy under `initContainers` but forget its `restartPolicy`. What happens?", zh-Hans: "你把代理写在 `initContainers` 下，却忘了写 `restartPolicy`。会怎样？"}
        right: {en: The application never starts, zh-Hans: 业务容器一直不启动}
        wrong:
          - {en: Both containers run side by side, zh-Hans: 两个容器同时运行}
          - {en: "The API server rejects the pod", zh-Hans: "API 服务器拒绝创建 Pod"}
        explain: {en: "It's a regular init container, so the kubelet waits for it to exit.", zh-Hans: 这时代理只是普通的 Init 容器，kubelet 会一直等它退出。}
      - ask: {en: "A Job's pod has a native sidecar, and the main container finishes successfully. What happens?", zh-Hans: "Job 的 Pod 带有原生 Sidecar，主容器成功结束了。接下来会怎样？"}
        right: {en: "The sidecar is stopped, and the Job completes", zh-Hans: "Sidecar 被停止，Job 完成"}
        wrong:
          - {en: "The pod runs until the sidecar exits", zh-Hans: "Pod 一直运行到 Sidecar 自己退出"}
          - {en: "The main container is restarted", zh-Hans: "主容器被重启"}
        explain: {en: "A native sidecar doesn't keep a pod alive. A regular second container would.", zh-Hans: "原生 Sidecar 不会阻止 Pod 结束，普通的第二个容器才会。"}
      - ask: {en: "A native sidecar has no probes. When does the app container start?", zh-Hans: "原生 Sidecar 没有配置探针。应用容器什么时候启动？"}
        right: {en: "Once the sidecar is running", zh-Hans: "Sidecar 的进程启动之后"}
        wrong:
          - {en: "Once the sidecar is listening", zh-Hans: "Sidecar 开始监听端口之后"}
          - {en: "Once the sidecar has exited", zh-Hans: "Sidecar 退出之后"}
        explain: {en: "The kubelet doesn't know whether the sidecar is usable. Add a startup probe to make the app wait for that.", zh-Hans: "kubelet 并不知道 Sidecar 是否已经可用。要让应用等待，需要加上启动探针。"}
    next:
      ask: {en: "How do you make the application wait until the proxy is listening?", zh-Hans: 如何让业务容器等到代理开始监听再启动？}
      answer:
        en: I give the sidecar a startup probe. Without one, the kubelet moves on as soon as the process is running.
        zh-Hans: 给 Sidecar 配一个启动探针。没有启动探针时，进程一运行，kubelet 就会启动下一个容器。
