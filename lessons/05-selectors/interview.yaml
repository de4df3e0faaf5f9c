format: 1

worlds:
  shop:
    nodes: 2
    age: 30
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=3"]

questions:
  - id: replicaset-and-controller
    lesson: selectors
    step: controller
    topics: [replicasets]
    ask: {en: "How does a ReplicaSet differ from a ReplicationController?", zh-Hans: "ReplicaSet 和 ReplicationController 有什么区别？"}
    answer:
      en: "Both keep a specified number of pod replicas running. The ReplicationController is the legacy API, and its selector is a simple map, so it can only test for equality. The ReplicaSet replaced it and adds set-based selectors through matchExpressions. In practice I don't create either one directly. I use a Deployment, which manages a ReplicaSet for each revision and gives me rolling updates and rollbacks."
      zh-Hans: "作用都是维持指定数量的 Pod 副本。ReplicationController 是早期的 API，选择器只是键值映射，只能做等值匹配；ReplicaSet 是后来的替代方案，通过 matchExpressions 支持基于集合的选择器。实际工作中我不会直接创建这两种对象，而是用 Deployment，由 Deployment 为每个修订版本管理一个 ReplicaSet，实现滚动更新和回滚。"
    points:
      - en: Both maintain a number of replicas.
        zh-Hans: 都用来维持副本数
      - en: A ReplicaSet adds set-based selectors.
        zh-Hans: ReplicaSet 支持基于集合的选择器
      - en: In practice, you use a Deployment.
        zh-Hans: 实际工作中使用 Deployment
    followUps:
      - ask: {en: "One selector has to match pods with `tier=web` and pods with `tier=api`, and no others. Which controller can express that?", zh-Hans: "要用一个选择器恰好选中 `tier=web` 和 `tier=api` 两组 Pod，哪种控制器能做到？"}
        right: {en: "A ReplicaSet, with an In expression", zh-Hans: "ReplicaSet，使用 In 表达式"}
        wrong:
          - {en: "A ReplicationController, with a list of values", zh-Hans: "ReplicationController，写一组值"}
          - {en: "Either, with the tier key written twice", zh-Hans: "两种都行，把 tier 键写两遍"}
        explain: {en: "A ReplicationController's selector is a map with one value per key. A ReplicaSet adds matchExpressions.", zh-Hans: "ReplicationController 的选择器是映射，每个键只有一个值。ReplicaSet 增加了 matchExpressions。"}
      - ask: {en: "You change the image in a standalone ReplicaSet's template. What happens to its running pods?", zh-Hans: "你修改了一个独立 ReplicaSet 的模板中的镜像。正在运行的 Pod 会怎样？"}
        step: template
        right: {en: "They keep the old image", zh-Hans: "继续使用旧镜像"}
        wrong:
          - {en: "They're replaced one at a time", zh-Hans: "被逐个替换"}
          - {en: "They restart together", zh-Hans: "同时重启"}
        explain: {en: "A ReplicaSet only keeps a count, and uses its template for new pods. Rolling updates come from a Deployment.", zh-Hans: "ReplicaSet 只维持数量，模板只用于新建的 Pod。滚动更新是 Deployment 的功能。"}
    next:
      ask: {en: "What does a Deployment add?", zh-Hans: "Deployment 多了哪些能力？"}
      answer:
        en: "Rolling updates and rollbacks. If you change a bare ReplicaSet's template, its existing pods aren't replaced."
        zh-Hans: "滚动更新和回滚。直接修改 ReplicaSet 的模板，现有的 Pod 不会被替换。"
    show:
      world: shop
      run: ["kubectl set image deployment/shop nginx=nginx:1.28", "kubectl get rs -o wide"]
      words:
        en: "There's one ReplicaSet for each revision. The old one is scaled to zero and kept for rollbacks."
        zh-Hans: "每个修订版本对应一个 ReplicaSet。旧的缩容到 0，留着用于回滚。"

  - id: equality-based
    lesson: selectors
    step: not-equal
    topics: [selectors]
    ask: {en: "What are labels and selectors, and how does an equality-based selector work?", zh-Hans: "什么是标签和选择器？基于等值的选择器怎么用？"}
    answer:
      en: "Labels are key-value pairs on objects, and selectors query them. That's how Services and ReplicaSets find their pods. An equality-based selector compares a label with one value, as in `app=nginx` or `app!=nginx`. Matching is case-sensitive, and multiple requirements are ANDed together. The catch is that `!=` also matches objects that don't have the label at all. A Service's selector is more limited than kubectl's: it supports equals, but not `!=`."
      zh-Hans: "标签是对象上的键值对，选择器按标签筛选对象，Service 和 ReplicaSet 都靠选择器找到自己的 Pod。基于等值的选择器把标签与单个值比较，例如 `app=nginx` 或 `app!=nginx`，区分大小写，多个条件之间是“与”的关系。容易踩的坑是 `!=` 也会选中没有该标签的对象。另外，Service 的选择器只支持等于，不支持 `!=`。"
    points:
      - en: Selectors connect Services and controllers to pods.
        zh-Hans: Service 和控制器靠选择器关联 Pod
      - en: "`!=` also matches objects without the label."
        zh-Hans: "`!=` 也会选中没有该标签的对象"
      - en: Multiple requirements are ANDed.
        zh-Hans: 多个条件之间是“与”的关系
    followUps:
      - ask: {en: "The pod web has `env=prod`, api has `env=dev`, and worker has no labels. Which pods match `env!=prod`?", zh-Hans: "Pod web 的标签是 `env=prod`，api 是 `env=dev`，worker 没有标签。`env!=prod` 选中哪些 Pod？"}
        right: {en: "Both api and worker", zh-Hans: "api 和 worker 都选中"}
        wrong:
          - {en: "Only api, not worker", zh-Hans: "只有 api，没有 worker"}
          - {en: "Only worker, not api", zh-Hans: "只有 worker，没有 api"}
        explain: {en: "`!=` matches every object that doesn't have that value, including objects without the key.", zh-Hans: "只要对象没有这个值，`!=` 就会选中，包括根本没有这个键的对象。"}
      - ask: {en: "A Service's selector has `app: web` and `env: prod`. Which pod does it select?", zh-Hans: "Service 的选择器是 `app: web` 和 `env: prod`。哪个 Pod 会被选中？"}
        step: comma
        right: {en: "One with both labels and a third", zh-Hans: "带有这两个标签和其他标签"}
        wrong:
          - {en: "One with either label", zh-Hans: "带有其中任意一个标签"}
          - {en: "One with those values as annotations", zh-Hans: "把这两个值写在注解里"}
        explain: {en: "Requirements are ANDed, and extra labels don't matter. Annotations can't be selected.", zh-Hans: "多个条件是“与”的关系，多余的标签不影响匹配。注解不能用于选择。"}
    next:
      ask: {en: "When would you use an annotation instead of a label?", zh-Hans: "什么时候该用注解而不是标签？"}
      answer:
        en: "When I don't need to select on it. Label values are limited to 63 characters and are meant for grouping. Annotations hold other metadata, such as a build URL or settings for a tool."
        zh-Hans: "不需要用来筛选的信息就放在注解里。标签用于分组，值最长 63 个字符；注解用来存放其他元数据，例如构建地址或工具的配置。"
    show:
      world: {nodes: 1, age: 30, lines: ["kubectl run a --image=nginx:1.27 --labels=app=nginx", "kubectl run b --image=nginx:1.27 --labels=app=api", "kubectl run c --image=nginx:1.27 --labels=tier=web"]}
      run: [kubectl get pods --show-labels, "kubectl get pods -l 'app!=nginx'", "kubectl get pods -l 'app,app!=nginx'"]
      words:
        en: "Pod c has no app label, but `!=` still matches it. Requiring `app` as well leaves it out."
        zh-Hans: "Pod c 没有 app 标签，却被 `!=` 选中了。再加上 `app` 这个条件就能排除。"

  - id: set-based
    lesson: selectors
    step: not-in
    topics: [selectors]
    ask: {en: "What can a set-based selector do?", zh-Hans: "基于集合的选择器能做什么？"}
    answer:
      en: "It matches a label against a list of values, or tests whether the key exists. `app in (nginx,apache)` matches either value. `notin` matches everything else, including objects without the label. In a manifest, you write these as matchExpressions, with the operators In, NotIn, Exists and DoesNotExist. Requirements are still ANDed, so you can express OR across the values of one key, but not across keys."
      zh-Hans: "可以把标签与一组值比较，也可以判断键是否存在。`app in (nginx,apache)` 匹配其中任意一个值；`notin` 匹配其余对象，包括没有该标签的。在清单里写作 matchExpressions，操作符有 In、NotIn、Exists 和 DoesNotExist。多个条件之间仍然是“与”，所以“或”只能用于同一个键的多个值，不能跨键。"
    points:
      - en: "`in` and `notin` take a list of values."
        zh-Hans: "`in` 和 `notin` 后面跟一组值"
      - en: You can test whether a key exists.
        zh-Hans: 可以判断键是否存在
      - en: Manifests use matchExpressions.
        zh-Hans: 清单中写作 matchExpressions
      - en: There's no OR across keys.
        zh-Hans: 不支持跨键的“或”
    followUps:
      - ask: {en: "Which pod matches `app in (web,api),env in (prod)`?", zh-Hans: "哪个 Pod 符合 `app in (web,api),env in (prod)`？"}
        step: gold
        right: {en: "One with `app=api` and `env=prod`", zh-Hans: "带 `app=api` 和 `env=prod` 的"}
        wrong:
          - {en: "One with `app=web` and `env=dev`", zh-Hans: "带 `app=web` 和 `env=dev` 的"}
          - {en: "One with `app=web` and no env label", zh-Hans: "带 `app=web`、没有 env 标签的"}
        explain: {en: "The values inside one `in` are alternatives, but the requirements are ANDed, and `in` needs the key to exist.", zh-Hans: "同一个 `in` 里的值是“或”，多个条件之间是“与”，而且 `in` 要求键必须存在。"}
      - ask: {en: "The pod web has `env=prod`, api has `env=dev`, and worker has no labels. Which pods match `env notin (prod,qa)`?", zh-Hans: "Pod web 带有 `env=prod`，api 带有 `env=dev`，worker 没有标签。哪些 Pod 匹配 `env notin (prod,qa)`？"}
        right: {en: "Both api and worker", zh-Hans: "api 和 worker"}
        wrong:
          - {en: "Only the pod named api", zh-Hans: "只有 api"}
          - {en: "Only worker", zh-Hans: "只有 worker"}
        explain: {en: "`notin` also matches objects without the key. Add `env` as a second requirement to leave them out.", zh-Hans: "`notin` 也会匹配没有这个键的对象。再加一个条件 `env` 就能排除这类对象。"}
      - ask: {en: "Where can you write `matchExpressions` to select pods?", zh-Hans: "哪里可以用 `matchExpressions` 来选择 Pod？"}
        step: controller
        right: {en: "In a Deployment, but not in a Service", zh-Hans: "Deployment 可以，Service 不行"}
        wrong:
          - {en: "In a Service, but not in a Deployment", zh-Hans: "Service 可以，Deployment 不行"}
          - {en: "In any object that has a selector", zh-Hans: "任何带选择器的对象都可以"}
        explain: {en: "A Service's selector is a plain map, so it tests only for equality.", zh-Hans: "Service 的选择器只是一组键值对，只能做等值匹配。"}
    next:
      ask: {en: "Can a Service use a set-based selector?", zh-Hans: "Service 能用基于集合的选择器吗？"}
      answer:
        en: "No, a Service's selector is a simple map. To put several groups of pods behind one Service, I give them a common label."
        zh-Hans: "不能，Service 的选择器只是键值映射。要让几组 Pod 共用一个 Service，就给这些 Pod 打一个共同的标签。"
    show:
      world: {nodes: 1, age: 30, lines: ["kubectl run a --image=nginx:1.27 --labels=app=nginx", "kubectl run b --image=nginx:1.27 --labels=app=apache", "kubectl run c --image=nginx:1.27 --labels=app=api", "kubectl run d --image=nginx:1.27 --labels=tier=web"]}
      run: ["kubectl get pods -l 'app in (nginx,apache)'", "kubectl get pods -l 'app notin (nginx,apache)'", "kubectl get pods -l '!app'"]
      words:
        en: "`in` and `notin` split the pods between them. Pod d has no app label, so it matches both `notin` and `!app`."
        zh-Hans: "`in` 和 `notin` 的结果正好互补。Pod d 没有 app 标签，所以同时匹配 `notin` 和 `!app`。"

  # https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset
  - id: quarantine-a-pod
    lesson: selectors
    step: release
    topics: [selectors]
    ask: {en: "How would you quarantine a faulty pod without deleting it?", zh-Hans: 如何在不删除 Pod 的前提下隔离一个故障 Pod？}
    answer:
      en: I'd change a label that both the Service and the ReplicaSet select on, usually app. The pod drops out of the Service's endpoints, so it gets no new connections. The ReplicaSet releases it and creates a replacement, which restores capacity. The pod keeps running with its state intact, so I can exec into it or take a heap dump. It no longer has an owner, so I have to delete it myself afterward.
      zh-Hans: 我会修改 Service 和 ReplicaSet 都在用的那个标签，通常是 app。Pod 会从 Service 的端点中摘除，不再收到新连接；ReplicaSet 释放这个 Pod 并补建一个，容量随之恢复。故障 Pod 继续运行，现场还在，可以 exec 进去排查或者导出堆转储。这个 Pod 已经没有属主，排查完要手动删除。
    points:
      - en: Change a label that both selectors use.
        zh-Hans: 修改两个选择器都在用的标签
      - en: The Service stops sending the pod new connections.
        zh-Hans: Service 不再向该 Pod 转发新连接
      - en: The ReplicaSet releases the pod and replaces it.
        zh-Hans: ReplicaSet 释放该 Pod 并补建
      - en: Delete the pod when you're done.
        zh-Hans: 排查完手动删除
    followUps:
      - ask: {en: "A ReplicaSet with three replicas selects `app=web`. You relabel one pod to `app=debug`. How many pods run afterward?", zh-Hans: "三副本的 ReplicaSet 选择 `app=web`。把其中一个 Pod 的标签改成 `app=debug` 后，共有几个 Pod 在运行？"}
        right: {en: "Four, including a replacement", zh-Hans: "四个，多了一个新补的"}
        wrong:
          - {en: "Three, as that pod is recreated", zh-Hans: "三个，那个 Pod 被删除重建"}
          - {en: "Still three, as the label is changed back", zh-Hans: "还是三个，标签被改了回去"}
        explain: {en: "The ReplicaSet releases the pod, counts two and creates another. The released pod runs until you delete it.", zh-Hans: "ReplicaSet 释放这个 Pod 后只数到两个，于是再建一个。被释放的 Pod 会一直运行，直到你手动删除。"}
      - ask: {en: "You relabeled a pod out of its ReplicaSet. Later you delete the Deployment. What happens to that pod?", zh-Hans: "你通过修改标签让一个 Pod 脱离了 ReplicaSet，之后删除了 Deployment。这个 Pod 会怎样？"}
        step: set-free
        right: {en: "It runs until you delete it", zh-Hans: "一直运行，直到你手动删除"}
        wrong:
          - {en: "The garbage collector removes it", zh-Hans: "随后被垃圾回收器一并清理"}
          - {en: "It's evicted after five minutes", zh-Hans: "5 分钟后被驱逐"}
        explain: {en: "The ReplicaSet removed its owner reference when it released the pod, so no deletion cascades to it.", zh-Hans: "ReplicaSet 释放这个 Pod 时已经去掉了属主引用，级联删除不会波及这个 Pod。"}
    next:
      ask: {en: "What if the pod has to keep getting traffic?", zh-Hans: 如果这个 Pod 还需要继续接收流量呢？}
      answer:
        en: Then I'd remove just its pod-template-hash label. The ReplicaSet selects on that label and the Service doesn't, so the pod is released but stays an endpoint.
        zh-Hans: 那就只删除 pod-template-hash 标签。ReplicaSet 的选择器里有这个标签，Service 的没有，所以 Pod 会被释放，但仍然是 Service 的端点。
    show:
      world: shop
      run: ["kubectl label $(kubectl get pods -o name | head -n 1) app=debug --overwrite", kubectl get pods -L app]
      words:
        en: The relabeled pod is still running, and the Deployment has three replicas again.
        zh-Hans: 改了标签的 Pod 仍在运行，Deployment 也恢复到了 3 个副本。

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates
  - id: immutable-selector
    lesson: selectors
    step: immutable
    topics: [selectors]
    ask: {en: "Can you change a Deployment's selector?", zh-Hans: Deployment 的选择器能修改吗？}
    answer:
      en: No, it's immutable in apps/v1. A new selector could stop matching the existing ReplicaSets and leave their pods running unmanaged. If I really need a different one, I create a second Deployment, make sure that the Service selects its pods, and delete the old Deployment once the new pods are ready. To avoid that, I keep selectors small and stable, and leave out labels that change with each release.
      zh-Hans: 不能，在 apps/v1 中选择器是不可变的。否则新的选择器可能匹配不到现有的 ReplicaSet，留下一批没有 Deployment 管理的 Pod。确实要改的话，我会新建一个 Deployment，确认 Service 能选中新 Pod，等新 Pod 就绪后再删除旧的。所以选择器要尽量精简、稳定，不要放每次发布都会变的标签。
    points:
      - en: The selector is immutable.
        zh-Hans: 选择器不可变
      - en: Changing it could orphan existing ReplicaSets and their pods.
        zh-Hans: 修改可能使现有的 ReplicaSet 和 Pod 失去管理
      - en: Migrate to a new Deployment instead.
        zh-Hans: 通过新建 Deployment 来迁移
      - en: Select on labels that don't change.
        zh-Hans: 选择器只使用稳定的标签
    followUps:
      - ask: {en: "You change `app=web` to `app=shop` in both a Deployment's selector and its pod template, and apply the file. What happens?", zh-Hans: "你把 Deployment 的选择器和 Pod 模板里的 `app=web` 都改成 `app=shop`，然后 apply。结果如何？"}
        right: {en: "The API server rejects the update", zh-Hans: "API 服务器拒绝这次更新"}
        wrong:
          - {en: "A rolling update replaces the pods", zh-Hans: "触发滚动更新，替换 Pod"}
          - {en: "The running pods are relabeled in place", zh-Hans: "运行中的 Pod 被原地改掉标签"}
          - {en: "New pods start next to the orphaned old ones", zh-Hans: "新 Pod 启动，旧 Pod 无人管理"}
        explain: {en: "In apps/v1, the selector is immutable, even if the template changes to match. A different selector takes a new Deployment.", zh-Hans: "apps/v1 的选择器不可变，连模板一起改也不行。要换选择器，只能新建 Deployment。"}
      # DeploymentSpec.Selector in https://github.com/kubernetes/api/blob/master/apps/v1/types.go
      - ask: {en: "A Deployment selects `app=web,version=v1`. How do you release pods labeled `version=v2` without downtime?", zh-Hans: "Deployment 的选择器是 `app=web,version=v1`。怎样不停机地发布带 `version=v2` 标签的 Pod？"}
        right: {en: "Create a second Deployment, then delete the first", zh-Hans: "新建一个 Deployment，再删除旧的"}
        wrong:
          - {en: "Change the label in the pod template alone", zh-Hans: "只修改 Pod 模板里的标签"}
          - {en: "Pause the rollout, edit the selector and resume it", zh-Hans: "暂停发布，改完选择器再恢复"}
        explain: {en: "The template has to match the selector, and the selector can't change, paused or not. That's why release labels don't belong in it.", zh-Hans: "模板必须匹配选择器，而选择器即使暂停发布也不能改。所以随版本变化的标签不该放进选择器。"}
    next:
      ask: {en: "What about a Service's selector?", zh-Hans: 那 Service 的选择器呢？}
      answer:
        en: You can change it at any time. A simple blue-green deployment does exactly that, switching the Service from the old pods to the new ones.
        zh-Hans: 可以随时修改。简单的蓝绿发布就是这样做的：修改选择器，把 Service 从旧 Pod 切到新 Pod。
    show:
      fails:
        - kubectl patch deployment shop -p *
      world: shop
      run:
        - kubectl patch deployment shop -p '{"spec":{"selector":{"matchLabels":{"tier":"web"}},"template":{"metadata":{"labels":{"tier":"web"}}}}}' 2>&1 | grep -o 'field is immutable'
      words:
        en: The API server rejects the new selector, even though the template matches it.
        zh-Hans: 即使模板的标签也一起修改，API 服务器仍然拒绝新的选择器。
