format: 1
lesson: helm-and-kustomize
topic: workloads

tasks:
  # https://helm.sh/docs/intro/using_helm/
  - id: helm-manage-releases
    full: true
    weight: 7
    step: upgrade
    vars: {ns: [mercury, neptune, saturn], old: [report, survey], app: [portal, intranet], new: [wiki, news], copies: [2, 3]}
    world:
      nodes: 1
      age: 5
      lines:
        - helm repo add tutor https://charts.kubestep.example
        - helm install <old> tutor/webapp -n <ns> --create-namespace --set replicaCount=0
        - helm install <app> tutor/webapp -n <ns> --version 1.0.0 --set message=Welcome
    title: {en: Manage Helm releases, zh-Hans: 管理 Helm Release}
    ask:
      en: |
        Work in the namespace `<ns>`, with the repository `tutor`.

        1. Uninstall the release `<old>`.
        2. Upgrade the release `<app>` to the newest version of its chart. Keep its current values.
        3. Install `tutor/webapp` as the release `<new>`, with <copies> replicas set through Helm values.
      zh-Hans: |
        请在命名空间 `<ns>` 中操作，使用仓库 `tutor`。

        1. 卸载 Release `<old>`。
        2. 把 Release `<app>` 升级到 Chart 的最新版本，保留现有的 values。
        3. 安装 `tutor/webapp`，Release 名为 `<new>`，通过 Helm 的 values 把副本数设为 <copies>。
    marks:
      - words: {en: "`<old>` is uninstalled", zh-Hans: "`<old>` 已卸载"}
        step: uninstall
        when:
          - {object: "<ns>:deploy/<old>", exists: false}
          - {count: secrets, namespace: <ns>, selector: "name=<old>,status=deployed", equals: 0}
      - words: {en: "`<app>` is upgraded, with its values", zh-Hans: "`<app>` 已升级，values 保持不变"}
        when:
          - {output: helm list -n <ns> -o json, matches: [{name: <app>, chart: webapp-1.1.0, status: deployed}]}
          - {output: helm history <app> -n <ns> -o json, matches: [{chart: webapp-1.0.0}]}
          - {output: helm get values <app> -n <ns> -o json, matches: {message: Welcome}}
          - {rolledOut: "<ns>:deploy/<app>"}
      - words: {en: "`<new>` runs <copies> replicas, set in its values", zh-Hans: "`<new>` 通过 values 运行 <copies> 个副本"}
        step: install
        when:
          - {output: "helm get manifest <new> -n <ns>", matches: {$word: "replicas: <copies>"}}
          - {rolledOut: "<ns>:deploy/<new>", replicas: <copies>}
    waive:
      live-pods: The task is about the releases' revisions, which only Helm can change.
      widen *service/*: The chart writes the selectors.
    solution:
      - helm uninstall <old> -n <ns>
      - helm upgrade <app> tutor/webapp -n <ns> --reuse-values
      - helm install <new> tutor/webapp -n <ns> --set replicaCount=<copies>
    others:
      - - helm -n <ns> delete <old> --keep-history
        - helm -n <ns> upgrade <app> tutor/webapp --version 1.1.0 --set message=Welcome
        - "echo 'replicaCount: <copies>' > v.yaml; helm -n <ns> upgrade -i <new> tutor/webapp -f v.yaml"
    attempts:
      - {lines: ["kubectl -n <ns> delete deploy <old>", "helm upgrade <app> tutor/webapp -n <ns> --reset-values"], earns: 0}
      - {lines: ["helm install <new> tutor/webapp -n <ns>", "kubectl -n <ns> scale deploy <new> --replicas=<copies>"], earns: 0}
    explain:
      en: Helm commands apply to one namespace, so each needs `-n`. `helm get values` shows what an upgrade has to keep, and `helm show values` lists the keys of a chart.
      zh-Hans: Helm 命令只作用于一个命名空间，所以每条都要带 `-n`。`helm get values` 显示升级时需要保留的值，`helm show values` 列出 Chart 支持的键。

  # https://helm.sh/docs/helm/helm_rollback/ and https://helm.sh/docs/helm/helm_template/
  - id: helm-failed-upgrade
    full: true
    weight: 7
    step: rollback
    vars: {ns: [venus, pluto, orion], app: [billing, catalog, search], size: [64mb, 128mb]}
    world:
      nodes: 1
      age: 5
      lines:
        - helm repo add tutor https://charts.kubestep.example
        - helm install home tutor/webapp --set replicaCount=0
        - helm install <app> tutor/webapp -n <ns> --create-namespace
        - helm upgrade <app> tutor/webapp -n <ns> --set message=Autumn
        - helm upgrade <app> tutor/webapp -n <ns> --set message=Winter --set image.tag=1.277
    title: {en: Restore a release and render a chart, zh-Hans: 恢复 Release 并渲染 Chart}
    ask:
      en: |
        One Helm release in this cluster has a pod that can't start.

        1. Write the release's namespace and name to `~/release.txt`, as `NAMESPACE/NAME`.
        2. With Helm, return the release to its most recent working revision.
        3. Without installing it, render `tutor/cache` as the release `session`, with `maxMemory` set to `<size>`. Save the manifests as `~/cache.yaml`.
      zh-Hans: |
        集群中有一个 Helm Release 的 Pod 无法启动。

        1. 把该 Release 的命名空间和名字写入 `~/release.txt`，格式为 `NAMESPACE/NAME`。
        2. 用 Helm 把该 Release 恢复到最近一个正常的修订版本。
        3. 渲染 `tutor/cache`，但不要安装。Release 名为 `session`，`maxMemory` 设为 `<size>`，清单保存为 `~/cache.yaml`。
    marks:
      - words: {en: The file names the release, zh-Hans: 文件中写明了该 Release}
        step: install
        when: [{output: cat ~/release.txt, equals: <ns>/<app>}]
      - points: 2
        words: {en: The release runs its last working revision, zh-Hans: Release 已恢复到最近一个正常的版本}
        when:
          - {output: helm get values <app> -n <ns> -o json, matches: {message: Autumn}}
          - {rolledOut: "<ns>:deploy/<app>"}
      - words: {en: "The chart is rendered, and not installed", zh-Hans: Chart 已渲染，且没有安装}
        step: chart
        when:
          - {output: kubectl create --dry-run=client -o name -f ~/cache.yaml, matches: {$word: deployment.apps/session-cache}}
          - {output: cat ~/cache.yaml, matches: {$word: <size>}}
          - {count: secrets, namespace: "*", selector: name=session, equals: 0}
    solution:
      - echo <ns>/<app> > ~/release.txt
      - helm rollback <app> 2 -n <ns>
      - helm template session tutor/cache --set maxMemory=<size> > ~/cache.yaml
    others:
      - - helm list -A; echo <ns>/<app> | tee ~/release.txt
        - helm rollback <app> -n <ns>
        - helm pull tutor/cache --untar
        - helm template session ./cache --set-string maxMemory=<size> > ~/cache.yaml
    attempts:
      - {lines: helm rollback <app> 1 -n <ns>, earns: 0}
      - {lines: ["echo <ns>/<app> > ~/release.txt", "kubectl -n <ns> rollout undo deploy <app>"], earns: 25}
    explain:
      en: The release's status is `deployed`, because Helm didn't wait for the pods. Find the pod with `kubectl get pods -A`, and compare revisions with `helm get values --revision`.
      zh-Hans: Helm 没有等待 Pod 就绪，所以 Release 的状态仍是 `deployed`。可以用 `kubectl get pods -A` 找到 Pod，再用 `helm get values --revision` 比较各个版本。

  # https://kubernetes.io/docs/concepts/extend-kubernetes/operator/
  - id: install-an-operator
    full: true
    weight: 7
    step: operator
    vars: {ns: [platform, extensions], team: [marketing, support], site: [landing, help], copies: [2, 3]}
    world:
      nodes: 1
      age: 5
      lines:
        - helm repo add tutor https://charts.kubestep.example
        - kubectl create namespace <team>
    title: {en: Install and use an operator, zh-Hans: 安装并使用 Operator}
    ask:
      en: |
        1. Install `tutor/website-operator` as the release `websites`, in a new namespace named `<ns>`.
        2. Write the full name of the CRD that it adds to `~/crd.txt`.
        3. In the namespace `<team>`, use the operator to run a site named `<site>`, with <copies> ready replicas and the message `Open`.
      zh-Hans: |
        1. 在新的命名空间 `<ns>` 中安装 `tutor/website-operator`，Release 名为 `websites`。
        2. 把新增的 CRD 的完整名称写入 `~/crd.txt`。
        3. 在命名空间 `<team>` 中，通过 Operator 运行名为 `<site>` 的网站，要有 <copies> 个就绪的副本，消息为 `Open`。
    marks:
      - words: {en: "The operator runs in `<ns>`, as a Helm release", zh-Hans: "Operator 以 Helm Release 的形式运行在 `<ns>` 中"}
        when:
          - {output: helm list -n <ns> -o json, matches: [{name: websites, status: deployed}]}
          - {rolledOut: "<ns>:deploy/website-operator"}
      - words: {en: The file names the CRD, zh-Hans: 文件中写明了 CRD 的名称}
        when: [{output: "sed 's,.*/,,' ~/crd.txt", equals: websites.kubestep.example}]
      - points: 2
        words: {en: The operator runs the site, zh-Hans: 网站由 Operator 运行}
        step: reconcile
        when:
          - {object: "<team>:website/<site>", matches: {spec: {message: Open}, status: {readyReplicas: <copies>}}}
          - {rolledOut: "<team>:deploy/<site>", replicas: <copies>}
    solution:
      - helm install websites tutor/website-operator -n <ns> --create-namespace
      - echo websites.kubestep.example > ~/crd.txt
      - &site "printf -- '---\\n{apiVersion: kubestep.example/v1, kind: Website, metadata: {name: <site>}, spec: {replicas: <copies>, message: Open}}' | kubectl apply -n <team> -f -"
    others:
      - - kubectl create namespace <ns>
        - helm upgrade --install websites tutor/website-operator -n <ns> --wait
        - kubectl get crd -o name > ~/crd.txt
        - *site
    attempts:
      - {lines: ["helm show crds tutor/website-operator | kubectl apply -f -", *site], earns: 0}
      - {lines: ["helm install websites tutor/website-operator -n <ns> --create-namespace", "kubectl -n <team> create deployment <site> --image=nginx:1.27 --replicas=<copies>"], earns: 25}
    explain:
      en: "`kubectl get crd` lists the new kinds, and `kubectl explain website.spec` shows their fields. A CRD without its operator stores the Website but runs nothing."
      zh-Hans: "`kubectl get crd` 列出新增的类型，`kubectl explain website.spec` 显示字段。只有 CRD 而没有 Operator 时，Website 只会被保存，不会运行。"
