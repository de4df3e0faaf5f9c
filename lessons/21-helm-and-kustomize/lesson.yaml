# Packaging and operators. Sources: "using_helm" is https://helm.sh/docs/intro/using_helm/; "advanced" is
# https://helm.sh/docs/topics/advanced/; "crds" is https://helm.sh/docs/chart_best_practices/custom_resource_definitions/;
# "kustomization" is https://kubernetes.io/docs/tasks/manage-kubernetes-objects/kustomization/;
# "operator" is https://kubernetes.io/docs/concepts/extend-kubernetes/operator/.
format: 1
id: helm-and-kustomize
version: 2
title: {en: "Helm, Kustomize and operators", zh-Hans: Helm、Kustomize 与 Operator}
summary:
  en: Install, upgrade and roll back a chart, patch a base with overlays, run an operator and write a CRD.
  zh-Hans: 安装、升级和回滚 chart，用 overlay 定制清单，运行 Operator 并编写 CRD。
parts:
  - {title: {en: Manage a Helm release, zh-Hans: 管理 Helm Release}, start: scene, minutes: 11}
  - {title: {en: Charts and overlays, zh-Hans: Chart 与 overlay}, start: chart, minutes: 14}
  - {title: {en: Operators and CRDs, zh-Hans: Operator 与 CRD}, start: operator, minutes: 14}
scene: objects
needs: [manifests, services]
world:
  nodes: 1
  age: 5
  lines: [&repository helm repo add tutor https://charts.kubestep.example]

steps:
  # using_helm: charts, repositories and releases.
  - id: scene
    kind: text
    picture: nodes plain
    claims:
      - {output: helm search repo webapp --versions, contains: 1.0.0}

  # using_helm, "Customizing the Chart Before Installing".
  - id: install
    kind: task
    picture: release/blog deploy/blog
    points: 3
    checks:
      - goal: {en: "The release `blog` uses version 1.0.0 of the chart.", zh-Hans: "Release `blog` 使用 1.0.0 版的 Chart。"}
        when:
          - &first {output: helm list -o json, matches: [{name: blog, chart: webapp-1.0.0, status: deployed}]}
      - goal: {en: "Its values ask for 2 replicas.", zh-Hans: "Release 的 values 指定了 2 个副本。"}
        when:
          - &two {output: helm get values blog -o json, matches: {replicaCount: 2}}
          - {rolledOut: deploy/blog, replicas: 2}
    hints:
      - id: name
        prompt: true
        when: [{count: secrets, selector: owner=helm, atLeast: 1}, {object: deploy/blog, exists: false}]
      - id: version
        prompt: true
        when: [{object: deploy/blog}, {not: [*first]}]
      - id: value
        prompt: true
        when: [*first, {not: [*two]}]
      - id: general
    solution: helm install blog tutor/webapp --version 1.0.0 --set replicaCount=2
    others:
      - - "echo 'replicaCount: 2' > blog.yaml"
        - helm upgrade --install blog tutor/webapp --version 1.0.0 -f blog.yaml
    attempts:
      - {lines: helm install webapp tutor/webapp --version 1.0.0, draws: name}
      - {lines: helm install blog tutor/webapp --set replicaCount=2, draws: version}
      - {lines: helm install blog tutor/webapp --version 1.0.0 --set replicas=2, draws: value}

  # advanced, "Storage backends".
  - id: stored
    kind: predict
    picture: release/blog
    result: secret/sh.helm.* labels .type
    form: choice
    needs: [*first]
    experiment: kubectl get secrets -l owner=helm
    answer:
      choices:
        - {id: a, when: [{output: ls ~/.config/helm, contains: blog}]}
        - {id: b, when: [{count: secrets, selector: "owner=helm,name=blog", atLeast: 1}]}
        - {id: c, when: [{output: kubectl get pods -A -o name, contains: helm}]}
    wrong: [a, c]

  # `helm upgrade --help` for --reuse-values; pkg/action/upgrade.go stores the revision before it applies anything.
  - id: upgrade
    kind: walk
    autostart: true
    picture: release/blog deploy/blog images
    needs: [*first, *two]
    run: helm upgrade blog tutor/webapp --version 1.1.0 --reuse-values | grep STATUS
    pauses:
      - id: recorded
        event: {change: created, kind: secret}
        inspect: {command: "helm history blog | cut -f1,3,4", shows: pending-upgrade}
      - id: applied
        event: {change: updated, kind: deployment}
        predict: {next: [{change: created, kind: pod}, {change: created, kind: replicaset}, {change: terminating, kind: pod}]}
      - id: rolling
        picture: deploy/blog images
        event: {change: created, kind: replicaset}

  # `helm upgrade --help`: --reuse-values and --reset-then-reuse-values.
  - id: lost-values
    kind: predict
    picture: release/blog deploy/blog plain
    form: number
    needs: [*two, {output: helm list -o json, matches: [{name: blog, chart: webapp-1.1.0}]}]
    experiment:
      - helm upgrade blog tutor/webapp --set message=Sale | grep REVISION
      - helm get values blog
      - kubectl get deployment blog
    mark: ["message:"]
    answer: {output: "kubectl get deployment blog -o jsonpath={.spec.replicas}"}
    wrong: [2]

  # using_helm, "'helm upgrade' and 'helm rollback'".
  - id: rollback
    kind: task
    picture: release/blog deploy/blog plain
    points: 3
    needs: [{output: helm get values blog -o json, matches: {message: Sale}}]
    checks:
      - goal: {en: "The release has chart 1.1.0 and 2 replicas again.", zh-Hans: "Release 恢复为 1.1.0 版的 Chart 和 2 个副本。"}
        when:
          - &newer {output: helm list -o json, matches: [{name: blog, chart: webapp-1.1.0, status: deployed}]}
          - *two
          - {rolledOut: deploy/blog, replicas: 2}
      - goal: {en: "The message `Sale` is gone.", zh-Hans: "消息 `Sale` 已撤销。"}
        when:
          - {not: [&sale {output: helm get values blog, contains: Sale}]}
      - goal: {en: "The release keeps its history.", zh-Hans: "Release 的历史记录仍然保留。"}
        when:
          - &history {output: helm history blog, contains: superseded}
    hints:
      - id: behind-helm
        prompt: true
        when: [{any: [{typed: "kubectl scale*"}, {typed: "kubectl rollout undo*"}]}]
      - {id: uninstalled, prompt: true, when: [{not: [*history]}]}
      - id: too-far
        prompt: true
        when: [*first]
      - id: general
    waive:
      live-pods: The task is about the release's revision, which only Helm can change.
    solution: helm rollback blog
    others:
      - [helm rollback blog 2]
      - [helm upgrade blog tutor/webapp --set replicaCount=2]
    attempts:
      - {lines: [helm uninstall blog, helm install blog tutor/webapp --version 1.1.0 --set replicaCount=2], draws: uninstalled}
      - {lines: kubectl scale deployment blog --replicas=2, draws: behind-helm}
      - {lines: kubectl rollout undo deployment blog, draws: behind-helm}
      - {lines: helm rollback blog 1, draws: too-far}

  # https://helm.sh/docs/chart_template_guide/getting_started/ and values_files/.
  - id: chart
    kind: task
    picture: nodes plain
    points: 4
    world:
      nodes: 1
      age: 5
      files:
        - path: greeter/Chart.yaml
          text: |
            apiVersion: v2
            name: greeter
            version: 0.1.0
        - path: greeter/templates/configmap.yaml
          text: |
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: greeter
            data:
              greeting: hello
    checks:
      - goal: {en: "The ConfigMap is named after the release.", zh-Hans: "ConfigMap 与 Release 同名。"}
        when:
          - &named {output: helm template demo greeter | kubectl create --dry-run=client -o json -f -, matches: {metadata: {name: demo}}}
          - {output: helm template other greeter | kubectl create --dry-run=client -o json -f -, matches: {metadata: {name: other}}}
      - goal: {en: "The value `greeting` sets the greeting.", zh-Hans: "问候语由 `greeting` 这个值决定。"}
        when:
          - &settable {output: helm template demo greeter --set greeting=hi | kubectl create --dry-run=client -o json -f -, matches: {data: {greeting: hi}}}
      - goal: {en: "Its default is `hello`.", zh-Hans: "默认值是 `hello`。"}
        when:
          - &default {output: helm template demo greeter | kubectl create --dry-run=client -o json -f -, matches: {data: {greeting: hello}}}
    hints:
      - id: broken
        prompt: true
        when: [{output: helm template demo greeter, contains: "Error:"}]
      - id: no-default
        prompt: true
        when: [*settable, {not: [*default]}]
      - id: fixed-greeting
        when: [*named, {not: [*settable]}]
      - id: general
    solution:
      - "echo 'greeting: hello' > greeter/values.yaml"
      - &name "sed -i 's/name: greeter/name: {{ .Release.Name }}/' greeter/templates/configmap.yaml"
      - &greeting "sed -i 's/hello/{{ .Values.greeting | quote }}/' greeter/templates/configmap.yaml"
    others:
      - - *name
        - "sed -i 's/hello/{{ default \"hello\" .Values.greeting }}/' greeter/templates/configmap.yaml"
    attempts:
      - {lines: "sed -i 's/hello/{{ Values.greeting }}/' greeter/templates/configmap.yaml", draws: broken}
      - {lines: [*name, *greeting], draws: no-default}
      - {lines: *name, draws: fixed-greeting}

  # reuseValues in https://github.com/helm/helm/blob/v4.2.4/pkg/action/upgrade.go replaces the new chart's defaults.
  - id: new-defaults
    kind: predict
    picture: release/shop deploy/shop images
    form: choice
    world:
      nodes: 1
      age: 5
      files:
        - path: shop/Chart.yaml
          text: |
            apiVersion: v2
            name: shop
            version: 0.1.0
        - path: shop/values.yaml
          text: |
            replicas: 1
            image: nginx:1.26
        - path: shop/templates/deployment.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: {{ .Release.Name }}
            spec:
              replicas: {{ .Values.replicas }}
              selector:
                matchLabels: {app: shop}
              template:
                metadata:
                  labels: {app: shop}
                spec:
                  containers:
                  - name: nginx
                    image: {{ .Values.image }}
      lines:
        - helm install shop ./shop --set replicas=2
        - sed -i 's/1.26/1.27/; s/0.1.0/0.2.0/' shop/values.yaml shop/Chart.yaml
        - sleep 10
    experiment:
      - helm upgrade shop ./shop --reuse-values | grep STATUS
      - helm get manifest shop | grep -E 'replicas|image'
    answer:
      choices:
        - {id: a, when: [{container: deploy/shop, matches: {image: "nginx:1.27"}}, {object: deploy/shop, path: .spec.replicas, equals: 2}]}
        - {id: b, when: [{object: deploy/shop, path: .spec.replicas, equals: 1}]}
        - {id: c, when: [{container: deploy/shop, matches: {image: "nginx:1.26"}}, {object: deploy/shop, path: .spec.replicas, equals: 2}]}
    wrong: [a, b]
    proves:
      - {output: "helm upgrade shop ./shop --reset-then-reuse-values; helm get manifest shop", contains: "nginx:1.27"}
      - {output: "helm upgrade shop ./shop --reset-then-reuse-values; helm get manifest shop", contains: "replicas: 2"}

  # kustomization, "Bases and Overlays".
  - id: overlay
    kind: task
    picture: deploy/prod-web cm
    points: 4
    world:
      nodes: 1
      age: 5
      files:
        - path: base/kustomization.yaml
          text: |
            resources: [deployment.yaml]
            configMapGenerator:
            - name: settings
              literals: [COLOR=blue]
        - path: base/deployment.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: web
            spec:
              selector:
                matchLabels: {app: web}
              template:
                metadata:
                  labels: {app: web}
                spec:
                  containers:
                  - name: nginx
                    image: nginx:1.27
                    envFrom:
                    - configMapRef: {name: settings}
        - path: prod/kustomization.yaml
          text: |
            resources: [../base]
    checks:
      - goal: {en: "The overlay builds `prod-web` with 2 replicas.", zh-Hans: "overlay 生成有 2 个副本的 `prod-web`。"}
        when:
          - &prefixed {output: kubectl kustomize prod, matches: {$word: "name: prod-web"}}
          - &scaled {output: kubectl kustomize prod, matches: {$word: "replicas: 2"}}
      - goal: {en: "It's applied, and both pods are ready.", zh-Hans: "overlay 已应用，两个 Pod 都已就绪。"}
        when:
          - {rolledOut: deploy/prod-web, replicas: 2}
      - goal: {en: "The base is unchanged.", zh-Hans: "base 没有改动。"}
        when:
          - &base {output: kubectl kustomize base, unchanged: true}
    hints:
      - id: base-changed
        prompt: true
        when: [{not: [*base]}]
      - id: not-applied
        when: [*prefixed, *scaled]
      - id: replicas
        when: [*prefixed]
      - id: general
    solution:
      - &prefix "echo 'namePrefix: prod-' >> prod/kustomization.yaml"
      - &replicas "echo 'replicas: [{name: web, count: 2}]' >> prod/kustomization.yaml"
      - kubectl apply -k prod
    others:
      - - *prefix
        - "echo 'patches: [{patch: \"{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}\"}]' >> prod/kustomization.yaml"
        - kubectl kustomize prod | kubectl apply -f -
    attempts:
      - {lines: "echo 'namePrefix: prod-' >> base/kustomization.yaml", draws: base-changed}
      - {lines: [*prefix, *replicas], draws: not-applied}
      - {lines: *prefix, draws: replicas}

  # kustomization, "configMapGenerator".
  - id: generator
    kind: walk
    autostart: true
    picture: cm deploy/prod-web .spec.template.spec.containers[0].envFrom[0].configMapRef.name plain
    needs:
      - {rolledOut: deploy/prod-web, replicas: 2}
      - *prefixed
      - {output: cat base/kustomization.yaml, contains: COLOR=blue}
      - &one-map {lines: kubectl get configmaps -o name | grep settings, equals: 1}
    run:
      - sed -i s/blue/green/ base/kustomization.yaml
      - kubectl apply -k prod
    pauses:
      - id: generated
        event: {change: created, kind: configmap}
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{count: replicasets, equals: 1}]}
              - {id: b, when: [{count: replicasets, equals: 2}]}
      - id: rolling
        event: {change: created, kind: replicaset}
        inspect: {command: kubectl get configmaps, shows: prod-settings}
    proves:
      - {lines: kubectl get configmaps -o name | grep settings, equals: 2}

  # kustomization, "Customizing".
  - id: patch
    kind: task
    picture: deploy/prod-web .spec.template.spec.containers[0].resources.limits.memory plain
    points: 4
    needs: [*prefixed, {rolledOut: deploy/prod-web, replicas: 2}]
    checks:
      - goal: {en: "The overlay limits the container `nginx` to 128Mi.", zh-Hans: "overlay 把容器 `nginx` 的内存限制为 128Mi。"}
        when:
          - &patched
            output: &built kubectl kustomize prod | kubectl create --dry-run=client -f - -o jsonpath={.spec.template.spec.containers}
            matches: &limited [{name: nginx, image: "nginx:1.27", resources: {limits: {memory: 128Mi}}}]
      - goal: {en: "It's applied, and both pods are ready.", zh-Hans: "overlay 已应用，两个 Pod 都已就绪。"}
        when:
          - {object: deploy/prod-web, path: .spec.template.spec.containers, matches: *limited}
          - {rolledOut: deploy/prod-web, replicas: 2}
      - goal: {en: "The base has no memory limit.", zh-Hans: "base 里没有内存限制。"}
        when:
          - {not: [&base-limited {output: kubectl kustomize base, contains: memory}]}
    hints:
      - id: base-changed
        prompt: true
        when: [*base-limited]
      - id: second-container
        prompt: true
        when: [{output: *built, matches: {$count: 2}}]
      - id: not-applied
        when: [*patched]
      - id: not-listed
        when: [{output: grep -r memory prod, contains: memory}, {not: [{output: cat prod/kustomization.yaml, contains: patch}]}]
      - id: general
    solution:
      - &limits |-
        cat > prod/limits.yaml <<EOF
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              containers:
              - name: nginx
                resources: {limits: {memory: 128Mi}}
        EOF
      - &listed "echo 'patches: [{path: limits.yaml}]' >> prod/kustomization.yaml"
      - kubectl apply -k prod
    others:
      - - "echo '[{op: add, path: /spec/template/spec/containers/0/resources, value: {limits: {memory: 128Mi}}}]' > prod/limits.yaml"
        - "echo 'patches: [{path: limits.yaml, target: {kind: Deployment}}]' >> prod/kustomization.yaml"
        - kubectl apply -k prod
    attempts:
      - {lines: *limits, draws: not-listed}
      - {lines: [*limits, *listed], draws: not-applied}
      - {lines: [*limits, sed -i s/nginx/web/ prod/limits.yaml, *listed], draws: second-container}
      - {lines: "echo '        resources: {limits: {memory: 128Mi}}' >> base/deployment.yaml", draws: base-changed}

  # operator; crds, "Method 1: Let helm Do It For You".
  - id: operator
    kind: task
    picture: operators:release/sites crd operators:pods
    points: 2
    world:
      nodes: 1
      age: 5
      lines: [*repository]
      files:
        - path: docs.yaml
          text: |
            apiVersion: kubestep.example/v1
            kind: Website
            metadata:
              name: docs
            spec:
              replicas: 1
              message: Read the docs
    checks:
      - goal: {en: "The release `sites` is in the namespace `operators`.", zh-Hans: "Release `sites` 位于命名空间 `operators`。"}
        when:
          - &installed {output: helm list -n operators -o json, matches: [{name: sites, status: deployed}]}
      - goal: {en: "The CRD exists, and the operator is running.", zh-Hans: "CRD 已创建，Operator 正在运行。"}
        when:
          - &definition {object: crd/websites.kubestep.example}
          - &running {rolledOut: "operators:deploy/website-operator"}
    hints:
      - id: elsewhere
        prompt: true
        when: [{object: deploy/website-operator}]
      - id: no-crd
        prompt: true
        when: [*installed, {not: [*definition]}]
      - id: namespace
        when: [{typed: "helm install*"}, {failed: true}]
      - id: general
    solution: helm install sites tutor/website-operator -n operators --create-namespace
    others:
      - [kubectl create namespace operators, helm install sites tutor/website-operator --namespace operators]
    attempts:
      - {lines: helm install sites tutor/website-operator, draws: elsewhere}
      - {lines: helm install sites tutor/website-operator -n operators --create-namespace --skip-crds, draws: no-crd}
      - {lines: helm install sites tutor/website-operator -n operators, draws: namespace}

  - id: reconcile
    kind: walk
    autostart: true
    picture: website/docs operators:pods
    needs: [*definition, *running, {count: websites, equals: 0}, {output: cat docs.yaml, contains: "replicas: 1"}]
    run: kubectl apply -f docs.yaml
    then:
      - sleep 10
      - kubectl scale deployment website-operator -n operators --replicas=0
      - sleep 40
      - kubectl delete service docs
      - sleep 60
      - kubectl scale deployment website-operator -n operators --replicas=1
      - sleep 20
    pauses:
      - id: stored
        event: {change: created, kind: website}
        inspect: {command: kubectl get deployments, shows: No resources found}
      - id: built
        event: {change: created, kind: deployment}
        inspect: {command: kubectl get deployment docs -o yaml | grep -A5 ownerReferences, shows: "kind: Website"}
      - id: deleted
        event: {change: deleted, kind: service}
        claims: [{count: pods, namespace: operators, equals: 0}]
        predict:
          form: choice
          answer:
            choices:
              - {id: a, when: [{object: service/docs, exists: false}]}
              - {id: b, when: [{object: service/docs}]}
      - id: restored
        picture: website/docs plain
        event: {change: created, kind: service}

  - id: desired-state
    kind: task
    picture: website/docs
    points: 4
    needs: [*running, {object: website/docs, path: .spec.replicas, equals: 1}]
    checks:
      - goal: {en: "The site has 3 ready pods, and the operator keeps it that way.", zh-Hans: "网站有 3 个就绪的 Pod，且 Operator 会维持这个数量。"}
        when:
          - {object: website/docs, path: .spec.replicas, equals: 3}
          - {rolledOut: deploy/docs, replicas: 3}
          - *running
    hints:
      - id: reverted
        prompt: true
        when: [{typed: "kubectl scale*docs*"}]
      - id: stopped
        prompt: true
        when: [{object: "operators:deploy/website-operator", path: .spec.replicas, equals: 0}]
      - id: merge
        prompt: true
        when: [{typed: "kubectl patch*"}, {failed: true}]
      - id: general
    solution: kubectl patch website docs --type=merge -p '{"spec":{"replicas":3}}'
    others:
      - ["sed -i 's/replicas: 1/replicas: 3/' docs.yaml", kubectl apply -f docs.yaml]
    attempts:
      - {lines: kubectl scale deployment docs --replicas=3, draws: reverted}
      - {lines: kubectl scale deployment website-operator -n operators --replicas=0, draws: stopped}
      - {lines: "kubectl patch website docs -p '{\"spec\":{\"replicas\":3}}'", draws: merge}

  # crds, "Some caveats (and explanations)".
  - id: uninstall
    kind: predict
    picture: website/docs crd operators:pods
    form: choice
    needs: [*installed, {object: website/docs}, {object: deploy/docs}]
    experiment:
      - helm uninstall sites -n operators
      - kubectl get websites,deployments
    mark: [deployment.apps/docs]
    answer:
      choices:
        - {id: a, when: [{not: [*definition]}]}
        - {id: b, when: [{object: website/docs}, {object: deploy/docs, exists: false}]}
        - {id: c, when: [{object: website/docs}, {object: deploy/docs}]}
    wrong: [a, b]

  # The name is PLURAL.GROUP, and fields outside the schema are pruned: CustomResourceDefinitionSpec in the API reference, and
  # https://www.kubernetes.dev/resources/keps/2332/
  - id: define
    kind: task
    picture: crd
    points: 4
    mark: ["name: reports", "title:"]
    world:
      nodes: 1
      age: 5
      files:
        - path: reports.yaml
          text: |
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: reports.ops.example.com}
            spec:
              group: ops.example.com
              scope: Namespaced
              names: {kind: Report, plural: reports, shortNames: [rp]}
              versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      spec: {type: object, properties: {title: {type: string}}}
        - path: nightly.yaml
          text: |
            apiVersion: ops.example.com/v1
            kind: Backup
            metadata: {name: nightly}
            spec: {days: 7}
      lines: [kubectl apply -f reports.yaml]
    checks:
      - goal: {en: "The API serves the kind Backup.", zh-Hans: "API 中有了 Backup 类型。"}
        when:
          - &backups {object: crd/backups.ops.example.com, path: .spec.names.kind, equals: Backup}
      - goal: {en: "`spec.days` must be an integer.", zh-Hans: "`spec.days` 必须是整数。"}
        when:
          - &integer
            object: crd/backups.ops.example.com
            path: .spec.versions
            matches: [{name: v1, schema: {openAPIV3Schema: {properties: {spec: {properties: {days: {type: integer}}}}}}}]
      - goal: {en: "The Backup `nightly` has `days: 7`.", zh-Hans: "Backup `nightly` 的 `days` 是 7。"}
        when:
          - {output: "kubectl get backups.ops.example.com nightly -o jsonpath={.spec.days}", equals: 7}
    hints:
      - id: schema
        prompt: true
        when: [*backups, {not: [*integer]}]
      - id: no-kind
        prompt: true
        when: [{typed: "kubectl * nightly.yaml"}, {not: [*backups]}]
      - id: no-object
        when: [*backups, *integer]
      - id: general
    solution:
      - &backup-crd "sed 's/report/backup/; s/Report/Backup/; s/rp/bk/; s/title/days/; s/string/integer/' reports.yaml > backups.yaml"
      - kubectl apply -f backups.yaml
      - kubectl apply -f nightly.yaml
    attempts:
      - {lines: "sed 's/report/backup/; s/Report/Backup/; s/rp/bk/; s/title/days/' reports.yaml | kubectl apply -f -", draws: schema}
      - {lines: [*backup-crd, kubectl apply -f backups.yaml], draws: no-object}
      - {lines: kubectl apply -f nightly.yaml, draws: no-kind}

  - id: summary
    kind: text
    picture: crd
