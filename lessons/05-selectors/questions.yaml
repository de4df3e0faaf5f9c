# Questions about labels and selectors.
format: 1
lesson: selectors

worlds:
  # Three Deployments: pods with env=prod, with env=qa, and without env.
  fleet:
    nodes: 2
    age: 30
    objects:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: <app>}
        spec:
          replicas: <prod>
          selector: {matchLabels: {app: <app>}}
          template:
            metadata: {labels: {app: <app>, env: prod}}
            spec: {containers: [{name: web, image: "nginx:1.27"}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: <other>}
        spec:
          replicas: <qa>
          selector: {matchLabels: {app: <other>}}
          template:
            metadata: {labels: {app: <other>, env: qa}}
            spec: {containers: [{name: web, image: "nginx:1.27"}]}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: tools}
        spec:
          replicas: <bare>
          selector: {matchLabels: {app: tools}}
          template:
            metadata: {labels: {app: tools}}
            spec: {containers: [{name: web, image: "nginx:1.27"}]}
  # One ReplicaSet.
  set:
    nodes: 2
    age: 30
    objects:
      - apiVersion: apps/v1
        kind: ReplicaSet
        metadata: {name: <app>}
        spec:
          replicas: <copies>
          selector: {matchLabels: {app: <app>}}
          template:
            metadata: {labels: {app: <app>}}
            spec: {containers: [{name: web, image: "nginx:1.27"}]}

questions:
  - id: not-equal
    step: not-equal
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: [3, 4, 5], qa: [1, 2], bare: [6, 7], sum: <qa> + <bare>, all: <prod> + <sum>}
    form: number
    ask:
      en: |
        A namespace has <prod> pods with `env=prod`, <qa> with `env=qa`, and <bare> with no env label.

        ? How many does `kubectl get pods -l 'env!=prod'` list?
      zh-Hans: |
        <prod> 个 Pod 带有 `env=prod`，<qa> 个带有 `env=qa`，<bare> 个没有 env 标签。

        ? `kubectl get pods -l 'env!=prod'` 会列出几个？
    answer: {count: "kubectl get pods -l 'env!=prod' -o name"}
    wrong:
      - answer: <qa>
        because:
          en: "The pods without the label match too."
          zh-Hans: "没有 env 标签的 Pod 也匹配。"
      - <bare>
    hints:
      - en: "`env!=prod` matches every pod that `env=prod` doesn't."
        zh-Hans: "凡是不匹配 `env=prod` 的 Pod，都匹配 `env!=prod`。"
    explain:
      en: "`!=` also matches objects that don't have the label. To leave those out, write `env,env!=prod`."
      zh-Hans: "`!=` 也会选中没有该标签的对象。要排除这些对象，可以写成 `env,env!=prod`。"

  - id: exists-and-not-equal
    step: comma
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: [4, 5], qa: [2, 3], bare: [6, 7], sum: <qa> + <bare>, all: <prod> + <sum>}
    form: number
    ask:
      en: |
        A namespace has <prod> pods with `env=prod`, <qa> with `env=qa`, and <bare> with no env label.

        ? How many does `kubectl get pods -l 'env,env!=prod'` list?
      zh-Hans: |
        <prod> 个 Pod 带有 `env=prod`，<qa> 个带有 `env=qa`，<bare> 个没有 env 标签。

        ? `kubectl get pods -l 'env,env!=prod'` 会列出几个？
    answer: {count: "kubectl get pods -l 'env,env!=prod' -o name"}
    wrong: [<sum>, <all>]
    explain:
      en: "A comma means AND: the label must exist, and its value must not be prod. That leaves the <qa> qa pods."
      zh-Hans: "逗号表示“与”：标签必须存在，而且值不是 prod。符合条件的就是 qa 的 <qa> 个 Pod。"

  - id: notin
    step: not-in
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: [4, 5], qa: [2, 3], bare: [1, 6], all: <prod> + <qa> + <bare>}
    form: number
    ask:
      en: |
        A namespace has <prod> pods with `env=prod`, <qa> with `env=qa`, and <bare> with no env label.

        ? How many does `kubectl get pods -l 'env notin (prod,qa)'` list?
      zh-Hans: |
        <prod> 个 Pod 带有 `env=prod`，<qa> 个带有 `env=qa`，<bare> 个没有 env 标签。

        ? `kubectl get pods -l 'env notin (prod,qa)'` 会列出几个？
    answer: {count: "kubectl get pods -l 'env notin (prod,qa)' -o name"}
    wrong:
      - answer: 0
        because:
          en: "Both env values are in the list, but a pod without the label still matches."
          zh-Hans: "两个 env 值虽然都在列表里，但没有 env 标签的 Pod 仍然匹配。"
      - <all>
    explain:
      en: "Like `!=`, `notin` matches objects that don't have the label. `in` requires the label to exist."
      zh-Hans: "和 `!=` 一样，`notin` 也会选中没有该标签的对象；`in` 则要求标签必须存在。"

  - id: both-values
    step: comma
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: [4, 5], qa: [2, 3], bare: [1, 6], sum: <prod> + <qa>}
    form: number
    ask:
      en: |
        A namespace has <prod> pods with `env=prod` and <qa> with `env=qa`.

        ? How many does `kubectl get pods -l env=prod,env=qa` list?
      zh-Hans: |
        <prod> 个 Pod 带有 `env=prod`，<qa> 个带有 `env=qa`。

        ? `kubectl get pods -l env=prod,env=qa` 会列出几个？
    answer: {count: "kubectl get pods -l env=prod,env=qa -o name"}
    wrong:
      - answer: <sum>
        because:
          en: That would be `env in (prod,qa)`.
          zh-Hans: 要得到这个结果，应该写成 `env in (prod,qa)`。
      - <prod>
    explain:
      en: "A comma means AND, and a key has just one value, so no pod matches. `env in (prod,qa)` matches either value and lists {{count kubectl get pods -l 'env in (prod,qa)' -o name}} pods."
      zh-Hans: "逗号表示“与”，而一个键只能有一个值，所以没有 Pod 匹配。`env in (prod,qa)` 才表示任意一个值，会列出 {{count kubectl get pods -l 'env in (prod,qa)' -o name}} 个 Pod。"

  - id: every-other-env
    step: comma
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: [4, 5], qa: [2, 3], bare: [6, 7]}
    form: choice
    ask:
      en: "You want the pods in every environment except prod, leaving out pods that have no env label. Which selector do you use?"
      zh-Hans: "你想选出 prod 以外各个环境的 Pod，但不包括没有 env 标签的。应该用哪个选择器？"
    choices:
      - {text: "`env!=prod`", when: [{lines: "kubectl get pods -l 'env!=prod' -o name", equals: <qa>}]}
      - {text: "`env,env!=prod`", right: true, when: [{lines: "kubectl get pods -l 'env,env!=prod' -o name", equals: <qa>}]}
      - {text: "`env notin (prod)`", when: [{lines: "kubectl get pods -l 'env notin (prod)' -o name", equals: <qa>}]}
      - {text: "`!env`", when: [{lines: "kubectl get pods -l '!env' -o name", equals: <qa>}]}
    explain:
      en: "`env!=prod` and `env notin (prod)` are equivalent, and both match pods without the label. Adding `env` requires the label to exist."
      zh-Hans: "`env!=prod` 与 `env notin (prod)` 等价，都会选中没有该标签的 Pod。再加上 `env`，就要求标签必须存在。"

  - id: remove-a-label
    step: gold
    world: {nodes: 1, age: 30, lines: ["kubectl run <app> --image=nginx:1.27 --labels=app=<app>,tier=gold"]}
    vars: {app: [shop, cart, blog]}
    form: choice
    fails:
      - kubectl label pod <app> --delete tier
    ask:
      en: "The pod <app> has the label `tier=gold`. Which command removes the label?"
      zh-Hans: "Pod <app> 带有标签 `tier=gold`。哪条命令能删除这个标签？"
    reach: [{object: pod/<app>, path: .metadata.labels.tier, exists: false}, {object: pod/<app>}]
    choices:
      - {run: kubectl label pod <app> tier-, right: true, synonyms: [tier-, label with a minus, label with a dash, 减号]}
      - run: kubectl label pod <app> tier= --overwrite
        because:
          en: "That keeps the label and gives it an empty value, so `-l tier` still matches."
          zh-Hans: "标签还在，只是值变成了空，`-l tier` 仍然能选中。"
        synonyms: [overwrite, empty value, 空值]
      - {run: kubectl label pod <app> --delete tier, synonyms: ["--delete"]}
      - {run: kubectl annotate pod <app> tier-, synonyms: [annotate, annotate tier-]}
    explain:
      en: "A minus sign after the key removes a label. `kubectl annotate` uses the same syntax, but it changes annotations."
      zh-Hans: "在键名后面加减号就能删除标签。`kubectl annotate` 的语法相同，但操作的是注解。"

  - id: adopted
    step: adoption
    world:
      nodes: 2
      age: 30
      files:
        - path: <app>.yaml
          text: |
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: {name: <app>}
            spec:
              replicas: <copies>
              selector: {matchLabels: {app: <app>}}
              template:
                metadata: {labels: {app: <app>}}
                spec: {containers: [{name: web, image: "nginx:1.27"}]}
      lines:
        - kubectl run old1 --image=nginx:1.25 --labels=app=<app>
        - kubectl run old2 --image=nginx:1.25 --labels=app=<app>
    vars: {app: [shop, cart, blog], copies: [4, 5, 6], sum: <copies> + 2}
    form: number
    ask:
      en: |
        Two standalone pods have the label `app=<app>` and run an old image. You create a ReplicaSet with <copies> replicas, a newer image and the selector `app=<app>`.

        ? How many new pods does it create?
      zh-Hans: |
        有两个独立的 Pod 带有 `app=<app>`，运行的是旧镜像。你创建了一个 ReplicaSet，副本数为 <copies>，使用新镜像，选择器是 `app=<app>`。

        ? ReplicaSet 会新建几个 Pod？
    run: kubectl apply -f <app>.yaml
    answer: {count: "kubectl get pods -o name | grep pod/<app>-"}
    wrong:
      - answer: <copies>
        because:
          en: "The two existing pods count as replicas."
          zh-Hans: "已有的两个 Pod 也算副本。"
      - 0
    hints:
      - en: "Does a ReplicaSet identify its pods by their labels or by their image?"
        zh-Hans: "ReplicaSet 是按标签还是按镜像来识别 Pod 的？"
    explain:
      en: "The ReplicaSet adopts both pods, because they match its selector and have no controller. It creates the rest. The adopted pods keep their old image."
      zh-Hans: "这两个 Pod 匹配选择器，又没有控制器，所以被 ReplicaSet 收养，只需补建其余的。被收养的 Pod 仍然运行旧镜像。"

  - id: released
    step: release
    world: set
    vars: {app: [shop, cart, blog], copies: [3, 4, 5], less: <copies> - 1}
    form: number
    ask:
      en: |
        The ReplicaSet <app> selects `app=<app>` and has <copies> pods. You change one pod's label to `app=debug`.

        ? Once the cluster settles, how many pods are running in total?
      zh-Hans: |
        ReplicaSet <app> 的选择器是 `app=<app>`，有 <copies> 个 Pod。你把其中一个的标签改为 `app=debug`。

        ? 集群稳定后，一共有几个 Pod 在运行？
    run: kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite
    answer: {count: "kubectl get pods --field-selector status.phase=Running -o name"}
    wrong: [<copies>, <less>]
    explain:
      en: "The ReplicaSet releases the relabeled pod, which keeps running, and creates a replacement. This is how you quarantine a pod for debugging."
      zh-Hans: "改了标签的 Pod 被释放，但继续运行，ReplicaSet 会再补建一个。隔离故障 Pod、保留现场，用的就是这个办法。"

  - id: orphaned
    step: orphans
    world: set
    vars: {app: [shop, cart, blog], copies: [3, 4, 5]}
    form: number
    ask:
      en: |
        The ReplicaSet <app> has <copies> pods.

        ? How many of them are left after `kubectl delete rs <app> --cascade=orphan`?
      zh-Hans: |
        ReplicaSet <app> 有 <copies> 个 Pod。

        ? 执行 `kubectl delete rs <app> --cascade=orphan` 之后，还剩几个？
    run: kubectl delete rs <app> --cascade=orphan
    answer: {count: kubectl get pods -l app=<app> -o name}
    wrong:
      - answer: 0
        because:
          en: "That's what happens without `--cascade=orphan`."
          zh-Hans: "不加 `--cascade=orphan` 才会这样。"
    explain:
      en: "They all keep running, without an owner. Another ReplicaSet with a matching selector can adopt them."
      zh-Hans: "Pod 全部继续运行，只是不再有属主，可以被选择器匹配的其他 ReplicaSet 收养。"

  - id: behind-the-service
    step: service
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl run ann --image=nginx:1.27 --labels=app=<app>,track=beta
        - kubectl run bob --image=nginx:1.27 --labels=App=<app>
        - kubectl run cem --image=nginx:1.27 --labels=app=<app>
        - kubectl run dan --image=nginx:1.99 --labels=app=<app>
        - kubectl create service clusterip <app> --tcp=80
    vars: {app: [shop, cart, blog]}
    form: choices
    ask:
      en: |
        The Service <app> selects `app=<app>`.

        ```console
        $ kubectl get pods --show-labels
        ```

        ? Which pods get traffic from it?
      zh-Hans: |
        Service <app> 的选择器是 `app=<app>`。

        ```console
        $ kubectl get pods --show-labels
        ```

        ? 哪些 Pod 会收到流量？
    choices:
      - {text: ann, right: true, when: [{backends: service/<app>, matches: [{pod: ann}]}]}
      - text: bob
        when: [{backends: service/<app>, matches: [{pod: bob}]}]
        because:
          en: "Labels are case-sensitive, so App and app are different keys."
          zh-Hans: "标签区分大小写，App 和 app 是不同的键。"
      - {text: cem, right: true, when: [{backends: service/<app>, matches: [{pod: cem}]}]}
      - text: dan
        when: [{backends: service/<app>, matches: [{pod: dan}]}]
        because:
          en: "Its labels match, but it isn't ready."
          zh-Hans: "标签匹配，但 Pod 没有就绪。"
    explain:
      en: "A pod gets traffic if it's ready and has every label in the Service's selector. Extra labels and ownership don't matter."
      zh-Hans: "Pod 已就绪，并且带有 Service 选择器里的全部标签，就会收到流量。多出来的标签和属主都不影响。"

  - id: old-controller
    step: controller
    # ReplicationControllerSpec.selector is map[string]string: k8s.io/api/core/v1, types.go.
    source: https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#set-references-in-api-objects
    form: choices
    ask:
      en: "Which of these selectors does a ReplicaSet support, but a ReplicationController doesn't?"
      zh-Hans: "下面哪些选择器是 ReplicaSet 支持、ReplicationController 不支持的？"
    choices:
      - {text: "`app=web`"}
      - {text: "`app in (web,api)`", right: true}
      - {text: "`app=web,tier=gold`"}
      - {text: "`!tier`", right: true}
      - {text: "`env notin (qa)`", right: true}
    explain:
      en: "A ReplicationController's selector is a simple map of keys to values. A ReplicaSet also supports `matchExpressions`, with In, NotIn, Exists and DoesNotExist."
      zh-Hans: "ReplicationController 的选择器只是键值映射。ReplicaSet 还支持 `matchExpressions`，操作符有 In、NotIn、Exists 和 DoesNotExist。"

  - id: empty-selectors
    step: empty
    # Services without selectors, and the comments of LabelSelector in apimachinery's meta/v1.
    source:
      - https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors
      - https://kubernetes.io/docs/concepts/services-networking/network-policies/
    form: match
    ask:
      en: "What does an empty or missing selector mean in each case?"
      zh-Hans: "选择器为空或省略时，下面各种情况分别是什么结果？"
    pairs:
      - left: {en: "A Service without a selector", zh-Hans: "没有选择器的 Service"}
        right: {en: "Selects no pods; you manage the endpoints", zh-Hans: "不选中任何 Pod，端点由你自己维护"}
      - left: {en: "A NetworkPolicy with `podSelector: {}`", zh-Hans: "`podSelector: {}` 的 NetworkPolicy"}
        right: {en: "Selects every pod in the namespace", zh-Hans: "选中本命名空间的所有 Pod"}
      - left: {en: "A Deployment with `selector: {}`", zh-Hans: "`selector: {}` 的 Deployment"}
        right: {en: "Is rejected by the API server", zh-Hans: "被 API 服务器拒绝"}
    explain:
      en: "Each API defines what an empty selector means, so check with `kubectl explain` before you leave one out."
      zh-Hans: "空选择器的含义因 API 而异，省略之前先用 `kubectl explain` 查一下。"

  - id: the-deployments-label
    step: rollout
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: 2, qa: 1, bare: 1}
    form: word
    ask:
      en: "During a rolling update, the Deployment <app> has two ReplicaSets that both select `app=<app>`. The Deployment controller adds a label so that their selectors don't overlap. What is its key?"
      zh-Hans: "滚动更新期间，Deployment <app> 的两个 ReplicaSet 都选择 `app=<app>`。为了避免选择器重叠，Deployment 控制器会自动加一个标签。这个标签的键是什么？"
    answer: {output: "kubectl get rs -l app=<app> -o jsonpath='{.items[0].spec.selector.matchLabels}' | tr ',' '\\n' | grep -v app | tr -d '{}\"' | cut -d: -f1"}
    wrong: [app, revision, version, controller-revision-hash]
    hints:
      - en: "Look at `kubectl get rs --show-labels`."
        zh-Hans: "看看 `kubectl get rs --show-labels` 的输出。"
    explain:
      en: "`pod-template-hash` is computed from the pod template, so each version has a different value."
      zh-Hans: "`pod-template-hash` 由 Pod 模板计算得出，每个修订版本的值都不同。"

  - id: template-of-a-set
    step: template
    world: set
    vars: {app: [shop, cart, blog], copies: [3, 4, 5]}
    form: number
    ask:
      en: |
        The ReplicaSet <app> has <copies> pods running nginx:1.27, and it isn't managed by a Deployment.

        ? How many of them run nginx:1.28 after `kubectl set image rs/<app> web=nginx:1.28`?
      zh-Hans: |
        ReplicaSet <app> 不归 Deployment 管理，有 <copies> 个运行 nginx:1.27 的 Pod。

        ? 执行 `kubectl set image rs/<app> web=nginx:1.28` 之后，有几个 Pod 运行 nginx:1.28？
    run: kubectl set image rs/<app> web=nginx:1.28
    answer: {count: "kubectl get pods -o jsonpath='{range .items[*]}{.spec.containers[0].image}{\"\\n\"}{end}' | grep 1.28"}
    wrong: [<copies>, 1]
    explain:
      en: "A ReplicaSet reconciles the number of pods, and uses its template when it creates one. To replace existing pods with a rolling update, use a Deployment."
      zh-Hans: "ReplicaSet 调谐的是副本数，模板只在新建 Pod 时使用。要通过滚动更新替换现有的 Pod，得用 Deployment。"

  - id: relabelled-in-order
    step: release
    world: set
    vars: {app: [shop, cart, blog], copies: [2, 3]}
    form: order
    ask:
      en: "You change the label on one of the ReplicaSet <app>'s pods to `app=debug`. Put the events in order."
      zh-Hans: "你把 ReplicaSet <app> 的一个 Pod 的标签改成了 `app=debug`。请给下面的事件排序。"
    run: kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite
    items:
      - text: {en: "The API server stores the new label.", zh-Hans: "API 服务器保存新标签。"}
        event: {does: changes, kind: pod, path: .metadata.labels.app, becomes: debug}
        synonyms: [label]
      - text: {en: "The ReplicaSet controller removes the pod's owner reference.", zh-Hans: "ReplicaSet 控制器移除该 Pod 的属主引用。"}
        event: {does: changes, kind: pod, path: .metadata.ownerReferences}
        synonyms: [release, orphan, 释放]
      - text: {en: "The ReplicaSet controller creates a replacement.", zh-Hans: "ReplicaSet 控制器补建一个 Pod。"}
        event: {does: creates, kind: pod}
        synonyms: [new pod]
      - text: {en: "The scheduler binds the replacement to a node.", zh-Hans: "调度器把新 Pod 绑定到节点。"}
        event: {does: changes, kind: pod, path: .spec.nodeName}
        synonyms: [schedule]
    explain:
      en: "The API server stores the change first. The ReplicaSet controller and the scheduler then react to what they see through their watches."
      zh-Hans: "变更先由 API 服务器保存，随后 ReplicaSet 控制器和调度器通过 Watch 收到事件，依次作出响应。"

  - id: label-the-rest
    step: gold
    study: {step: comma}
    world: fleet
    vars: {app: [shop, cart, blog], other: [search, mail, stock], prod: 2, qa: 1, bare: [3, 4]}
    ask:
      en: "Add `env=dev` to every pod that has no env label. Don't change the other pods."
      zh-Hans: "给所有没有 env 标签的 Pod 打上 `env=dev`，不要改动其他 Pod。"
    marks:
      - words: {en: "Every pod that had no env label has env=dev", zh-Hans: "原先没有 env 标签的 Pod 都带有 env=dev"}
        when: [{count: pods, selector: "app=tools,env=dev", equals: <bare>}]
      - words: {en: "The other pods keep their env labels", zh-Hans: "其他 Pod 的 env 标签保持不变"}
        when:
          - {count: pods, selector: "app,env=dev", equals: <bare>}
          - {count: pods, selector: env=prod, equals: <prod>}
          - {count: pods, selector: env=qa, equals: <qa>}
    solution: kubectl label pods -l '!env' env=dev
    others:
      - [kubectl label pods -l app=tools env=dev]
    attempts:
      - {lines: kubectl label pods --all env=dev --overwrite, earns: 50}
      - {lines: "kubectl label pods -l 'env!=prod' env=dev --overwrite", earns: 50}
    hints:
      - en: "An exclamation mark before a key matches objects that don't have that label."
        zh-Hans: "在键名前加感叹号，可以选中没有该标签的对象。"
    explain:
      en: "`!env` matches pods with no env label. Put it in single quotes, or Bash treats the `!` as history expansion."
      zh-Hans: "`!env` 选中没有 env 标签的 Pod。记得加单引号，否则 Bash 会把 `!` 当作历史展开。"

  - id: out-of-the-service
    step: set-free
    world:
      nodes: 2
      age: 30
      objects:
        - apiVersion: apps/v1
          kind: ReplicaSet
          metadata: {name: <app>}
          spec:
            replicas: <copies>
            selector: {matchLabels: {app: <app>}}
            template:
              metadata: {labels: {app: <app>, live: "on"}}
              spec: {containers: [{name: web, image: "nginx:1.27"}]}
        - apiVersion: v1
          kind: Service
          metadata: {name: <app>}
          spec: {selector: {app: <app>, live: "on"}, ports: [{port: 80}]}
    vars: {app: [shop, cart, blog], copies: [3, 4], less: <copies> - 1}
    ask:
      en: |
        Stop the Service <app> from sending traffic to one of its <copies> pods. The pod must keep running and stay in its ReplicaSet.

        ```console
        $ kubectl get rs,svc -o wide
        ```
      zh-Hans: |
        请从 Service <app> 的 <copies> 个 Pod 中任选一个摘掉流量。这个 Pod 必须继续运行，并且仍属于原来的 ReplicaSet。

        ```console
        $ kubectl get rs,svc -o wide
        ```
    marks:
      - words: {en: "The Service has one fewer endpoint", zh-Hans: "Service 少了一个端点"}
        step: service
        when: [{backends: service/<app>, matches: {$count: <less>}}, {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}]
      - words: {en: "The pod still belongs to the ReplicaSet", zh-Hans: "这个 Pod 仍属于 ReplicaSet"}
        step: release
        when:
          - {count: pods, owner: rs/<app>, equals: <copies>}
          - {count: pods, selector: "app=<app>,live!=on", owner: rs/<app>, equals: 1}
    solution: kubectl label $(kubectl get pods -o name | head -n 1) live-
    others:
      - ["kubectl label $(kubectl get pods -o name | head -n 1) live=off --overwrite"]
    attempts:
      - {lines: "kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite", earns: 0}
      - {lines: kubectl scale rs <app> --replicas=<less>, earns: 50}
    explain:
      en: "The ReplicaSet selects on app, and the Service selects on both app and live. Changing live affects just the Service."
      zh-Hans: "ReplicaSet 的选择器只有 app，Service 的选择器有 app 和 live，所以修改 live 只会影响 Service。"
