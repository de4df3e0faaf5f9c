# How label selectors match, and how ReplicaSets, Services and Deployments react when a label changes.
# Sources are beside the steps. "labels" is
# https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/ and
# "replicaset" is https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/.
format: 1
id: selectors
version: 5
title: {en: Labels and selectors, zh-Hans: 标签与选择器}
summary:
  en: Use labels to decide which pods belong together, and take a faulty pod out of service.
  zh-Hans: 用标签决定哪些 Pod 属于一组，并把故障 Pod 从流量中摘除。
parts:
  - {title: {en: Select pods by label, zh-Hans: 按标签选择 Pod}, start: scene, minutes: 14}
  - {title: {en: Owners and Services, zh-Hans: 属主与 Service}, start: rival, minutes: 12}
  - {title: {en: Labels during a rollout, zh-Hans: 发布过程中的标签}, start: template, minutes: 10}
scene: objects
needs: [manifests]
primer:
  en: |
    Kubernetes runs containers on machines called *nodes*. You tell it what you want with kubectl.

    - A *pod* is one or more containers that run together and share an IP address.
    - A *ReplicaSet* keeps a set number of identical pods running. It creates them from its *template*.
    - A *Deployment* rolls out a new template by replacing one ReplicaSet with another.
    - A *Service* is a stable address for pods that come and go.
    - A *manifest* is a YAML file that describes such an object. `metadata` has its name and labels, and `spec` its desired state.

    `kubectl get pods` lists objects, and `kubectl apply -f FILE` creates or updates them from a manifest.
  zh-Hans: |
    Kubernetes 在一组机器上运行容器，这些机器叫*节点*。你用 kubectl 告诉它想要什么。

    - *Pod* 是一个或几个一起运行的容器，共用一个 IP 地址。
    - *ReplicaSet* 按*模板*创建 Pod，并维持指定的数量。
    - *Deployment* 用新的 ReplicaSet 替换旧的，以此发布新模板。
    - *Service* 为不断更替的 Pod 提供固定的地址。
    - *清单*是描述这些对象的 YAML 文件：`metadata` 里是名称和标签，`spec` 里是期望状态。

    `kubectl get pods` 列出对象，`kubectl apply -f 文件` 按清单创建或更新对象。
world:
  nodes: 2
  age: 120
  objects: [pods.yaml]
  files:
    - web-rs.yaml
    - web-v2.yaml
    - rival-rs.yaml
    - old-rc.yaml
    - prod-service.yaml
    - external-service.yaml
    - empty-rs.yaml
    - all-policy.yaml
    - shop.yaml

steps:
  - id: scene
    kind: text
    picture: pods labels
    mark: [env=prod]
    claims:
      - {count: pods, equals: 5}
      - {count: pods, owner: none, equals: 5}
      - {object: pod/plain, path: .metadata.labels, exists: false}

  # labels, "Equality-based requirement": != also selects objects without the key.
  - id: not-equal
    kind: predict
    picture: selector/env!=prod pods labels
    mark: [plain]
    form: number
    claims:
      - {count: pods, selector: env=prod, equals: 2}
      - {count: pods, selector: env=qa, equals: 2}
    experiment: kubectl get pods -l 'env!=prod'
    answer: {count: "kubectl get pods -l 'env!=prod' -o name"}
    wrong: [2, 1]

  # labels, "Label selectors": a comma is a logical AND, and there is no OR operator.
  - id: comma
    kind: task
    picture: selector pods labels
    # Unscored, so that learners who passed this step in version 1 are not sent back to it.
    points: 0
    needs:
      - {count: pods, equals: 5}
      - {count: pods, selector: env=qa, equals: 2}
      - {count: pods, selector: backup, equals: 0}
    checks:
      - goal:
          en: The pods in environments other than prod have `backup=off`.
          zh-Hans: prod 以外各环境的 Pod 都带有 `backup=off`。
        when:
          - {count: pods, selector: "backup=off,env=qa", equals: 2}
      - goal:
          en: No other pod has a backup label.
          zh-Hans: 其他 Pod 没有 backup 标签。
        when:
          - {count: pods, selector: "backup,env!=qa", equals: 0}
      - goal: {en: "You chose the pods with a selector.", zh-Hans: "Pod 是用选择器选出的。"}
        when:
          - &comma-selected {fetched: "pods?labelSelector=*env*"}
    hints:
      - id: production
        prompt: true
        when: [{count: pods, selector: "backup,env=prod", atLeast: 1}]
      - id: unlabeled
        prompt: true
        when: [{object: pod/plain, path: .metadata.labels.backup}]
      - id: value
        prompt: true
        when: [{count: pods, selector: "backup,backup!=off", atLeast: 1}]
      - id: by-name
        prompt: true
        when: [{count: pods, selector: backup=off, atLeast: 1}, {not: [*comma-selected]}]
      - id: two-requirements
    solution: kubectl label pods -l 'env,env!=prod' backup=off
    others:
      - [kubectl label pods -l env=qa backup=off]
      - ["kubectl label pods -l 'env!=prod' backup=off", kubectl label pod plain backup-]
    attempts:
      - {lines: kubectl label pods b1 b2 backup=off, draws: by-name}
      - {lines: "kubectl label pods -l 'env!=prod' backup=off", draws: unlabeled}
      - {lines: kubectl label pods -l env backup=off, draws: production}
      - {lines: "kubectl label pods -l 'env,env!=prod' backup=false", draws: value}

  # labels, "Set-based requirement": notin also selects objects without the key.
  - id: not-in
    kind: predict
    picture: selector/*notin* pods labels
    form: number
    claims:
      - {count: pods, selector: "env in (prod,qa)", equals: 4}
      - {count: pods, equals: 5}
    experiment: kubectl get pods -l 'env notin (prod,qa)'
    answer: {count: "kubectl get pods -l 'env notin (prod,qa)' -o name"}
    wrong: [0, 5]

  # https://kubernetes.io/docs/reference/kubectl/generated/kubectl_label/
  - id: gold
    kind: task
    picture: selector pods labels
    needs:
      - {count: pods, equals: 5}
      - {count: pods, selector: tier, equals: 0}
    checks:
      - goal:
          en: Every pod in prod or qa has `tier=gold`.
          zh-Hans: prod 和 qa 的所有 Pod 都带有 `tier=gold`。
        when:
          - {count: pods, selector: "tier=gold,env in (prod,qa)", equals: 4}
      - goal:
          en: No other pod has a tier label.
          zh-Hans: 其他 Pod 没有 tier 标签。
        when:
          - {count: pods, selector: "tier,env notin (prod,qa)", equals: 0}
      - goal: {en: "You chose the pods with a selector.", zh-Hans: "Pod 是用选择器选出的。"}
        when:
          - &gold-selected {fetched: "pods?labelSelector=*env*"}
    hints:
      - id: quotes
        prompt: true
        when:
          - {typed: "kubectl*(*"}
          - {failed: true}
          - {not: [{typed: "*'*"}]}
          - {not: [{typed: '*"*'}]}
      - id: both-values
        prompt: true
        when:
          - {count: pods, selector: tier, equals: 0}
          - any:
              - {typed: "*env=prod,env=qa*"}
              - {typed: "*env=qa,env=prod*"}
              - {typed: "*env==prod,env==qa*"}
              - {typed: "*env=prod -l env=qa*"}
      - id: plain-too
        prompt: true
        when: [{object: pod/plain, path: .metadata.labels.tier}]
      - id: half
        prompt: true
        when:
          - {count: pods, selector: tier=gold, atLeast: 1}
          - any:
              - {count: pods, selector: "tier=gold,env=prod", equals: 0}
              - {count: pods, selector: "tier=gold,env=qa", equals: 0}
      - id: misspelled
        prompt: true
        when:
          - {count: pods, selector: tier, atLeast: 1}
          - {count: pods, selector: "tier,tier!=gold", atLeast: 1}
      - id: by-name
        prompt: true
        when: [{count: pods, selector: tier=gold, atLeast: 1}, {not: [*gold-selected]}]
      - id: one-key
    solution: kubectl label pods -l 'env in (prod,qa)' tier=gold
    others:
      - [kubectl label pods -l env tier=gold]
      - [kubectl label pods -l env=prod tier=gold, kubectl label pods -l env=qa tier=gold]
      - [P=$(kubectl get pods -l env -o name), kubectl label $P tier=gold]
    attempts:
      - lines: ["kubectl label pods -l env=none tier=gold", kubectl label pods a1 a2 b1 b2 tier=gold]
        draws: by-name
      - lines: kubectl label pods a1 a2 b1 b2 tier=gold
        draws: by-name
      - lines: kubectl label pods -l env=prod,env=qa tier=gold
        draws: both-values
      - lines: kubectl label pods -l env in (prod,qa) tier=gold
        draws: quotes
      - lines: kubectl label pods --all tier=gold
        draws: plain-too
      - lines: kubectl label pods -l 'env!=none' tier=gold
        draws: plain-too
      - lines: kubectl label pods -l env=prod tier=gold
        draws: half
      - lines: kubectl label pods -l env tier=golden
        draws: misspelled

  # labels, "Syntax and character set": a value can be empty. "Set-based requirement": a bare key ignores the value.
  - id: empty-value
    kind: predict
    picture: selector/env pods labels
    mark: ["plain  "]
    form: choice
    needs:
      - {count: pods, equals: 5}
      - {object: pod/plain, path: .metadata.labels.env, exists: false}
    experiment:
      - kubectl label pod plain env=
      - kubectl get pods -l env
    answer:
      choices:
        - id: a
          when:
            - {output: "kubectl get pods -l env -o name", contains: pod/plain}
        - id: b
          when:
            - {output: "kubectl get pods -l '!env' -o name", contains: pod/plain}
        - id: c
          when:
            - {object: pod/plain, path: .metadata.labels.env, exists: false}
    wrong: [b, c]
    proves:
      - {output: "kubectl get pods -l env= -o name", equals: pod/plain}
      - {output: "kubectl get pods -l 'env!=prod' -o name", contains: pod/plain}

  # replicaset, "Non-Template Pod acquisitions": a ReplicaSet acquires matching pods that have no controller.
  - id: adoption
    kind: walk
    autostart: true
    picture: rs/web pod/plain labels images
    mark: ["plain  "]
    needs:
      - {count: pods, equals: 5}
      - {count: rs, equals: 0}
      - {count: pods, selector: app, equals: 0}
    run:
      - kubectl label pod plain app=web
      - kubectl apply -f web-rs.yaml
    pauses:
      - id: created
        event: {change: created, kind: rs}
        predict:
          next:
            - {change: created, kind: pod}
            - {change: terminating, name: plain}
            - {change: adopted, name: plain}
      - id: adopted
        event: {change: adopted, name: plain}
        inspect: {command: kubectl get pod plain -o yaml | grep -A6 ownerReferences, shows: ReplicaSet}
      - id: first-pod
        event: {change: created, kind: pod}
        predict:
          form: number
          answer: {count: "kubectl get pods -l app=web --field-selector metadata.name!=plain -o name"}
    proves:
      - {count: pods, selector: app=web, owner: rs/web, equals: 3}
      - {object: pod/plain, path: ".metadata.ownerReferences[0].name", equals: web}
      - {object: pod/plain, path: ".spec.containers[0].image", equals: "nginx:1.25"}

  # replicaset, "Isolating Pods from a ReplicaSet".
  - id: release
    kind: task
    picture: rs/web pod/plain labels
    # Unscored, so that learners who passed this step in version 1 are not sent back to it.
    points: 0
    mark: [plain]
    needs:
      - {count: pods, selector: app=web, owner: rs/web, equals: 3}
      - {object: pod/plain, path: ".metadata.ownerReferences[0].name", equals: web}
    checks:
      - goal:
          en: plain is still running.
          zh-Hans: plain 仍在运行。
        when:
          - {object: pod/plain, path: .status.phase, equals: Running}
      - goal:
          en: plain no longer belongs to the ReplicaSet.
          zh-Hans: plain 已脱离 ReplicaSet。
        when:
          - {object: pod/plain, path: ".metadata.ownerReferences[0]", exists: false}
          - {happened: [{changed: pod/plain, matches: {metadata: {ownerReferences: null}}}]}
      - goal:
          en: The ReplicaSet has three pods.
          zh-Hans: ReplicaSet 有 3 个 Pod。
        when:
          - {count: pods, selector: app=web, owner: rs/web, equals: 3}
    hints:
      - id: deleted
        prompt: true
        when: [{object: pod/plain, exists: false}]
      - id: still-matches
        prompt: true
        when: [{object: pod/plain, path: .metadata.labels.app, equals: web-beta}]
      - id: overwrite
        prompt: true
        when: [{typed: "kubectl label*plain*app=*"}, {failed: true}, {not: [{typed: "*--overwrite*"}]}]
      - id: other-label
        prompt: true
        when: [{typed: "kubectl label*"}, {failed: false}, {object: pod/plain, path: .metadata.labels.app, equals: web}]
      - id: selector
    solution: kubectl label pod plain app=debug --overwrite
    others:
      - [kubectl label pod plain app-]
    attempts:
      - {lines: kubectl delete pod plain, draws: deleted}
      - {lines: kubectl label pod plain app=web-beta --overwrite, draws: still-matches}
      - {lines: kubectl label pod plain app=debug, draws: overwrite}
      - {lines: kubectl label pod plain debug=true, draws: other-label}
    proves:
      - {count: pods, owner: none, equals: 5}

  # A pod has one controller at most; ControllerRefManager claims only pods without one:
  # kubernetes pkg/controller/controller_ref_manager.go, ClaimObject.
  - id: rival
    kind: predict
    picture: rs/web rs/rival labels
    mark: ["rival  "]
    form: choice
    needs:
      - {count: pods, selector: app=web, owner: rs/web, equals: 3}
      - {count: rs, equals: 1}
    experiment:
      - kubectl apply -f rival-rs.yaml
      - kubectl get replicasets
    answer:
      choices:
        - id: a
          when:
            - {count: pods, owner: rs/rival, equals: 2}
            - {count: pods, owner: rs/web, equals: 1}
        - id: b
          when:
            - {count: pods, owner: rs/rival, equals: 2}
            - {count: pods, owner: rs/web, equals: 3}
        - id: c
          when:
            - {object: rs/rival, exists: false}
    wrong: [a, c]
    proves:
      - {count: pods, selector: app=web, equals: 5}

  # https://kubernetes.io/docs/tasks/administer-cluster/use-cascading-deletion/#set-orphan-deletion-policy
  # https://kubernetes.io/docs/concepts/overview/working-with-objects/owners-dependents/#ownership-and-finalizers
  - id: orphans
    kind: walk
    picture: rs/web rs/rival pod/rival-* labels
    needs:
      - {count: pods, owner: rs/rival, equals: 2}
      - {count: pods, owner: rs/web, equals: 3}
    run: kubectl delete rs rival --cascade=orphan
    pauses:
      - id: released
        event: {change: released, name: rival-*}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{count: pods, selector: app=web, owner: none, equals: 2}]}
              - {id: b, when: [{count: pods, owner: rs/web, atLeast: 4}]}
      - id: adopted
        event: {change: adopted, name: rival-*}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{count: pods, selector: app=web, equals: 3}]}
              - {id: b, when: [{count: pods, selector: app=web, equals: 5}, {object: rs/web, path: .spec.replicas, equals: 5}]}
              - {id: c, when: [{count: pods, selector: app=web, equals: 5}, {object: rs/web, path: .spec.replicas, equals: 3}]}
      - id: deleted
        event: {change: deleted, kind: pod}
        inspect: {command: kubectl describe rs web | grep Deleted, shows: Deleted pod}
    proves:
      - {object: rs/rival, exists: false}
      - {count: pods, owner: rs/web, equals: 3}

  # https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service; labels, "Service and ReplicationController".
  - id: service
    kind: task
    picture: svc/prod pod/a* plain
    result: svc/prod pod/a* labels
    diagnosis: true
    points: 3
    mark: [Selector]
    before: [kubectl apply -f prod-service.yaml]
    needs:
      - {count: pods, selector: env=prod, owner: none, equals: 2}
      - {count: pods, selector: tier=gold, equals: 4}
      - {object: service/prod, path: .spec.selector.env, equals: Prod}
    checks:
      - goal:
          en: The Service's endpoints are a1 and a2.
          zh-Hans: Service 的端点是 a1 和 a2。
        when:
          - {backends: service/prod, matches: {$only: [{pod: a1}, {pod: a2}]}}
      - goal:
          en: The pods keep their labels.
          zh-Hans: Pod 的标签保持不变。
        when:
          - {count: pods, selector: env=prod, equals: 2}
    hints:
      - id: relabeled
        prompt: true
        when: [{count: pods, selector: env=prod, atMost: 1}]
      - id: too-many
        prompt: true
        when: [{backends: service/prod, matches: [{pod: b1}]}]
      - id: equality-only
        prompt: true
        when:
          - {failed: true}
          - any: [{typed: "kubectl set selector* in *"}, {typed: "kubectl set selector*!=*"}]
      - id: own-labels
        prompt: true
        when: [{typed: "kubectl label s*"}, {failed: false}]
      - id: compare
    solution: kubectl set selector service prod env=prod
    others:
      - ["kubectl patch service prod -p '{\"spec\":{\"selector\":{\"env\":\"prod\"}}}'"]
      - [sed -i s/Prod/prod/ prod-service.yaml, kubectl apply -f prod-service.yaml]
    attempts:
      - {lines: kubectl label pods a1 a2 env=Prod --overwrite, draws: relabeled}
      - {lines: kubectl set selector service prod tier=gold, draws: too-many}
      - {lines: "kubectl set selector service prod 'env in (prod,Prod)'", draws: equality-only}
      - {lines: kubectl label service prod env=prod, draws: own-labels}

  # ReplicationControllerSpec.selector is a map[string]string (k8s.io/api/core/v1), and ReplicaSetSpec.selector is a
  # LabelSelector (k8s.io/api/apps/v1). labels, "Set references in API objects".
  - id: controller
    kind: predict
    fails:
      - kubectl apply -f old-rc.yaml
      - kubectl set selector service prod 'env in (prod,qa)'
    picture: svc/prod pod/a* rs/web labels
    result: commands
    form: choice
    needs:
      - {object: rc/old, exists: false}
      - {backends: service/prod, matches: {$count: 2}}
      - {output: cat old-rc.yaml, contains: matchExpressions}
    experiment:
      - kubectl set selector service prod 'env in (prod,qa)'
      - kubectl apply -f old-rc.yaml
    answer:
      choices:
        - id: a
          when: [{object: rc/old}]
        - id: b
          when: [{object: rc/old, exists: false}, {backends: service/prod, matches: {$count: 2}}]
        - id: c
          when: [{object: rc/old, exists: false}, {backends: service/prod, matches: {$count: 4}}]
    wrong: [a, c]
    proves:
      - {object: rc/old, exists: false}

  # https://kubernetes.io/docs/concepts/services-networking/service/#services-without-selectors;
  # LabelSelector: "An empty label selector matches all objects. A null label selector matches no
  # objects." (apimachinery meta/v1 types.go); apps/v1 validation: pkg/apis/apps/validation.
  - id: empty
    kind: predict
    picture: svc/prod svc/external pod/a* labels
    form: number
    claims:
      - {count: pods, equals: 8}
    needs:
      - {object: service/external, exists: false}
    experiment:
      - kubectl apply -f external-service.yaml
      - kubectl describe service external | grep -E 'Selector|Endpoints'
    answer: {count: "kubectl get endpointslices -l kubernetes.io/service-name=external -o jsonpath='{range .items[*].endpoints[*]}{.addresses[0]}{\"\\n\"}{end}'"}
    wrong: [8, 1]
    proves:
      - {lines: "kubectl get pods -l '' -o name", equals: 8}
      - {output: kubectl apply -f empty-rs.yaml, contains: empty selector is invalid}
      - {output: kubectl apply -f all-policy.yaml && kubectl describe networkpolicy all, contains: all pods in this namespace}

  # ValidateReplicaSetUpdate in kubernetes pkg/apis/apps/validation; replicaset, "Deleting just a ReplicaSet";
  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#label-selector-updates.
  - id: immutable
    kind: task
    picture: rs/web pod/web-* pod/rival-* labels
    # The annotation distinguishes the original pods from replacements.
    before: [kubectl annotate pods -l app=web example.com/cache=warm --overwrite]
    needs:
      - {count: pods, selector: app=web, owner: rs/web, equals: 3}
      - {object: rs/web, path: ".spec.selector.matchExpressions[0].operator", equals: In}
      - {output: kubectl apply -f web-v2.yaml, contains: field is immutable}
    checks:
      - goal:
          en: web has the selector from web-v2.yaml.
          zh-Hans: web 使用 web-v2.yaml 中的选择器。
        when:
          - {object: rs/web, path: .spec.selector.matchLabels.app, equals: web}
      - goal:
          en: web owns three pods.
          zh-Hans: web 拥有 3 个 Pod。
        when:
          - {count: pods, selector: app=web, owner: rs/web, equals: 3}
      - goal:
          en: The original three pods are still running.
          zh-Hans: 原来的 3 个 Pod 仍在运行。
        when:
          - any: [{lines: "kubectl get pods -l app=web -o yaml | grep example.com/cache", equals: 3}]
    hints:
      - id: pods-lost
        prompt: true
        when: [{lines: "kubectl get pods -l app=web -o yaml | grep example.com/cache", atMost: 2}]
      - id: rejected
        prompt: true
        when:
          - {failed: true}
          - any: [{typed: "kubectl apply*"}, {typed: "kubectl patch*"}, {typed: "kubectl edit*"}, {typed: "kubectl replace*"}]
      - id: halfway
        when: [{object: rs/web, exists: false}]
      - id: orphan-and-adopt
    solution: [kubectl delete rs web --cascade=orphan, kubectl apply -f web-v2.yaml]
    others:
      - [kubectl delete -f web-rs.yaml --cascade=orphan, kubectl create -f web-v2.yaml]
      - [kubectl replace --force --cascade=orphan -f web-v2.yaml]
    attempts:
      - {lines: kubectl apply -f web-v2.yaml, draws: rejected}
      - {lines: [kubectl delete rs web, kubectl apply -f web-v2.yaml], draws: pods-lost}
      - {lines: kubectl delete rs web --cascade=orphan, draws: halfway}

  # replicaset, "Deleting just a ReplicaSet": a ReplicaSet does not update existing pods to match its template.
  - id: template
    kind: walk
    autostart: true
    picture: rs/web pod/web-* pod/rival-* images labels
    needs:
      - {count: pods, owner: rs/web, equals: 3}
      - {object: rs/web, path: ".spec.template.spec.containers[0].image", equals: "nginx:1.27"}
    run: kubectl set image rs/web web=nginx:1.28
    then:
      - sleep 60
      - kubectl label $(kubectl get pods -l app=web -o name | head -1) app-
    pauses:
      - id: updated
        event: {change: updated, kind: rs}
        predict:
          form: number
          answer:
            count: &updated kubectl get pods -l app=web -o jsonpath='{range .items[?(@.spec.containers[0].image=="nginx:1.28")]}{.metadata.name}{"\n"}{end}'
      - id: released
        event: {change: released, kind: pod}
        claims: [{lines: *updated, equals: 0}]
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{lines: *updated, equals: 1}]}
              - {id: b, when: [{lines: *updated, equals: 0}]}
      - id: replaced
        event: {change: created, kind: pod}
    proves:
      - {lines: *updated, equals: 1}
      - {count: pods, owner: rs/web, equals: 3}

  # https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pod-template-hash-label
  - id: rollout
    kind: walk
    stage: deploy/shop
    autostart: true
    picture: deploy/shop images .metadata.labels.app
    needs:
      - {object: deploy/shop, path: .status.readyReplicas, equals: 3}
      - {count: rs, selector: app=shop, equals: 1}
    before: kubectl apply -f shop.yaml
    run: kubectl set image deployment/shop web=nginx:1.28
    pauses:
      - id: second
        event: {change: created, kind: rs, name: shop-*}
        claims:
          - {count: rs, selector: app=shop, equals: 2}
        inspect: {command: kubectl describe rs -l app=shop | grep ^Selector, shows: pod-template-hash}
      - id: first-pod
        picture: deploy/shop images .metadata.labels.pod-template-hash
        event: {change: created, kind: pod, name: shop-*}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{lines: &endpoints "kubectl get endpointslices -l kubernetes.io/service-name=shop -o yaml | grep 'ready: true'", equals: 1}]}
              - {id: b, when: [{lines: *endpoints, equals: 3}]}
              - {id: c, when: [{lines: *endpoints, equals: 4}]}
      - id: endpoint
        event: {change: endpoint-added, name: shop}
        picture: svc/shop pod/shop-* labels images
    proves:
      - {count: pods, selector: "app=shop,pod-template-hash", equals: 4}
      - {count: rs, selector: "app=shop,pod-template-hash", equals: 2}

  # replicaset, "Isolating Pods from a ReplicaSet". Here the pod must still match the Service.
  - id: set-free
    kind: task
    picture: svc/shop deploy/shop
    points: 6
    needs:
      - {object: deploy/shop, path: .status.readyReplicas, equals: 3}
      - {count: pods, selector: app=shop, equals: 3}
      - {object: service/shop, path: .spec.selector.app, equals: shop}
    checks:
      - goal:
          en: One of shop's original pods keeps running without an owner.
          zh-Hans: shop 原有的一个 Pod 继续运行，且没有属主。
        when:
          - {count: pods, selector: app=shop, owner: none, equals: 1}
          - {count: pods, selector: app=shop, equals: 4}
          # A pod that was created by hand has no generateName.
          - any: [{lines: "kubectl get pods -l app=shop -o yaml | grep generateName", equals: 4}]
      - goal:
          en: The Service sends traffic to that pod and to the three replicas.
          zh-Hans: Service 把流量转发给这个 Pod 和 3 个副本。
        when:
          - {backends: service/shop, matches: {$count: 4}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service shop -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
      - goal:
          en: The Deployment has three ready replicas of its own.
          zh-Hans: Deployment 有自己的 3 个就绪副本。
        when:
          - {object: deploy/shop, path: .spec.replicas, equals: 3}
          - {object: deploy/shop, path: .status.readyReplicas, equals: 3}
    hints:
      - id: deployment-gone
        prompt: true
        when: [{object: deploy/shop, exists: false}]
      - id: scaled
        prompt: true
        when: [{not: [{object: deploy/shop, path: .spec.replicas, equals: 3}]}]
      - id: hand-made
        prompt: true
        when: [{typed: "kubectl run *"}, {failed: false}]
      - id: left-the-service
        prompt: true
        when:
          - {object: deploy/shop}
          - {output: "kubectl get pods -l '!app,pod-template-hash' -o name", contains: pod/shop-}
      - id: left-the-service-by-value
        prompt: true
        when:
          - {object: deploy/shop}
          - {output: "kubectl get pods -l 'app,app!=shop' -o name", contains: pod/shop-}
      - id: deleted
        prompt: true
        when: [{typed: "kubectl delete pod*"}, {failed: false}]
      - id: two-selectors
      - id: the-hash
    solution: kubectl label pod $(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}') pod-template-hash-
    others:
      - ["kubectl label pod $(kubectl get pods -l app=shop -o jsonpath='{.items[1].metadata.name}') pod-template-hash=mine --overwrite"]
    attempts:
      - lines: kubectl label pod $(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}') app=debug --overwrite
        draws: left-the-service-by-value
      - lines: kubectl label pod $(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}') app-
        draws: left-the-service
      - lines: kubectl delete pod $(kubectl get pods -l app=shop -o jsonpath='{.items[0].metadata.name}')
        draws: deleted
      - lines: kubectl scale deployment shop --replicas=4
        draws: scaled
      - lines: kubectl run shop-extra --image=nginx:1.28 --labels=app=shop
        draws: hand-made
      - lines: kubectl delete deployment shop --cascade=orphan
        draws: deployment-gone

  - id: summary
    kind: text
    picture: svc/shop deploy/shop
