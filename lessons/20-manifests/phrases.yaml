# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  dry-run:
    Both of them.: [client and server, both catch it, either one would catch it, 都能发现, 两个都行, 客户端和服务端都可以发现]
    Only the server dry run.:
      [server side, the api server catches it, server, the server one, only server side, server side only, only the one on the server, server 端,
       服务端的, 只有 server]
    "Neither, because unknown fields are ignored.": [silently ignored, neither notices, 都发现不了]
  apply/scaled:
    "It's removed, to match the file.":
      [it's gone, it's dropped, pruned, overwritten, it goes away, it gets wiped, 标签没了, 删掉, 会被去掉, 标签也会没了, 文件里没有就会删掉]
    It stays.:
      [nothing changes, not touched, it survives, apply leaves it, apply doesn't manage it, the label remains, apply leaves it alone, 标签还在,
       不会删, apply 不管它, 不碰它, 不会动, 还在, 留着]
  init/fetch:
    render starts alongside it.:
      [both run together, in parallel, render starts too, at the same time, render doesn't wait, they run in parallel, render starts at the same time,
       一起跑, 同时启动, 不等 fetch, 俩一起跑]
    render waits until fetch finishes.:
      [render starts after fetch exits, render waits for fetch, fetch finishes first, in order, after fetch exits, one after the other,
       "fetch first, then render", fetch has to finish first, render waits for fetch to be done, 等 fetch 跑完 render 才开始,
       fetch 结束后才启动下一个, 先 fetch 再 render, 按顺序, 依次执行, 排队等, fetch 完了才轮到 render, fetch先结束, 等 fetch 跑完]
  sidecar/proxy:
    "No, it waits for proxy to exit.":
      ["no, blocked forever", blocked forever, stuck in init, no it's stuck waiting, "never, it's blocked forever",
       "no, it's stuck waiting for proxy", 永远卡在 init, 一直卡着, 启动不了, 永远起不来, 不会，一直在等]
    "Yes, while proxy keeps running.":
      [it's a sidecar, starts after the sidecar starts, doesn't wait for it to exit, yes it starts, it starts anyway,
       it's a sidecar so app starts next to it, sidecar 起来以后 app 启动, 能启动, 会启动，proxy 是 sidecar, sidecar 起来以后 app 就能启动]
  sidecar/app:
    "It stays Running, because of Always.":
      [never completes, the proxy keeps running, keeps running, never finishes, stays running because the proxy is still up, 一直运行, 不会结束,
       proxy 撑着, 会一直运行下去]
    "The proxy is stopped, and the pod succeeds.":
      [completed, the pod finishes, the sidecar is killed, the sidecar exits, the proxy shuts down too, everything stops, the pod is done,
       pod completes, the pod succeeds, the sidecar is stopped and the pod completes, proxy 跟着停, pod 完成, 成功结束, 代理被停掉, Pod 正常结束,
       sidecar 被停掉，Pod 完成, sidecar 也会被关掉，然后就 Completed 了]

questions:
  required-deployment-fields:
    replicas: [the pod count, 实例数量]
    selector: [the label query, 标签选择条件]
    strategy: [the rollout method, 更新方式]
    template: [the pod blueprint, Pod 模版]
  server-dry-run-catches:
    A misspelled field name: [a typo in a key, 键名打错]
    An image tag that doesn't exist: [a nonexistent image version, 镜像版本找不到]
    A quoted replica count: [replicas as a string, 副本数写成字符串]
    A selector that differs from the pod labels: [matchLabels disagrees with the template, 标签对不上]
  commands-that-store:
    diff -f shop.yaml: [the comparison command, 比较差异那条]
    apply -f shop.yaml --dry-run=server: [the server-side rehearsal, 服务端试运行]
    apply -f shop.yaml --validate=strict: [the apply with strict validation, 严格校验那条]
    create -f shop.yaml --dry-run=client: [the local dry run, 本地试运行]
  unknown-field-cause:
    The field is nested at the wrong level:
      [it belongs under spec.template.spec, containers is misplaced, it's under the wrong parent, 应该放在 template.spec 下, 字段位置放错了,
       少套了 template]
    The file has a YAML syntax error: [malformed YAML, the file can't be parsed, broken syntax, YAML 不合法, 文件解析不了, 语法写坏了]
    The value has the wrong type:
      [a type mismatch, a map where a list belongs, the wrong kind of value, 类型不匹配, 该写列表却写成字典, 值不是要求的类型]
  failing-init-container:
    It starts the application anyway:
      [it ignores the failure, the main container runs regardless, it moves on to the app, 忽略错误往下走, 主容器照常跑, 直接起业务容器]
    It retries the init container:
      [it reruns init until it succeeds, "Init:CrashLoopBackOff", it tries again with backoff, 反复跑直到成功, 退避后再来一次, 重新拉起初始化容器]
    It marks the pod as failed:
      [the phase becomes Failed, the pod fails permanently, it abandons the pod, Pod 变成 Failed, 整个 Pod 彻底失败, 直接判定失败]
  native-sidecar-behavior:
    It's listed under initContainers: [declared as an init container, 声明成初始化容器]
    It starts before the application: [it's up ahead of the main container, 比主容器起得早]
    It can have probes: [it supports liveness and readiness, 支持存活和就绪检测]
    It's restarted if it exits: [it's relaunched when it dies, 挂了会再拉起]
    It keeps a Job from completing: [the Job never finishes, 任务永远结束不了]

followUps:
  client-and-server-dry-run/1:
    The image tag doesn't exist: [the image might not exist, 镜像不存在]
    A field name in the spec is misspelled: [a typo in a field, 字段写错]
    The selector doesn't match the template: [selector mismatch, 选择器对不上]
  client-and-server-dry-run/2:
    Only the server dry run: [server side, the api server catches it, server 端, 服务端的]
  how-apply-merges/1:
    It stays on the object: [it's kept, it's left alone, the label is left alone, 还在]
    It's removed as drift: [it gets wiped]
    The apply fails with a conflict: [conflict, 报冲突]
  rejected-manifest/1:
    It's silently dropped: [dropped, it's ignored, 被丢掉]
    It's stored in the spec: [gets saved, 会存进去]
    Its name is corrected: [the name gets fixed, 自动改正]
  native-sidecars/1:
    The application never starts: [app won't start, 业务容器起不来]
    Both containers run side by side: [they both run, 一起运行]
    The API server rejects the pod: [被拒绝]
  native-sidecars/2:
    "The sidecar is stopped, and the Job completes": [the job completes]
    The pod runs until the sidecar exits: [it hangs waiting for the sidecar, Pod 一直运行]
