# Exam-sized tasks about finding, extracting and generating.
format: 1
topic: workloads
lesson: exam-technique

tasks:
  # https://kubernetes.io/docs/reference/kubectl/quick-reference/
  - id: inventory-for-an-audit
    weight: 6
    full: true
    step: sort
    vars:
      team: [retail, travel, media]
      ns: [north, east]
      other: [south, west]
      big: [ledger, mailer, orders]
      middle: [api, cart, catalog]
      small: [search, web, worker]
      context: [lisbon, oslo, quito]
      user: [dana, ravi, wei]
      host: [21, 34, 55]
    world: {nodes: 1, age: 5}
    before:
      - kubectl create namespace <ns>; kubectl create namespace <other>
      - for p in "<big> <ns> <team> 1Gi" "<small> <ns> <team> 96Mi" "<middle> <other> <team> 256Mi" "reports <other> finance 2Gi"; do set -- $p; kubectl run $1 -n $2 -l team=$3 --image=nginx:1.27 --dry-run=client -o yaml | kubectl set resources -f - --local --requests=memory=$4 -o yaml | kubectl create -f -; done; set --
      - kubectl create secret generic database -n <other> --from-literal=db.host=192.0.2.<host> --from-literal=db.port=5432
      - for c in berlin:ops <context>:<user> tokyo:ci; do kubectl config --kubeconfig audit.conf set-cluster ${c%:*} --server=https://${c%:*}.example:6443; kubectl config --kubeconfig audit.conf set-credentials ${c#*:}; kubectl config --kubeconfig audit.conf set-context ${c%:*} --cluster=${c%:*} --user=${c#*:}; done
      - kubectl config --kubeconfig audit.conf use-context <context>
      - sleep 5
    title: {en: Collect an inventory, zh-Hans: 收集资源信息}
    ask:
      en: |
        Collect the following for an audit, without headers. Don't modify the Pods or the Secret.

        - Find the Pods labeled `team=<team>` in all namespaces. Write them to `~/pods.txt`, sorted by memory request, largest first, in two columns: namespace and name.
        - Write the decoded value of `db.host` in the Secret `database`, in the namespace `<other>`, to `~/host.txt`.
        - Write the names of all contexts in the kubeconfig `~/audit.conf` to `~/contexts.txt`, one per line.
        - Write the name of the user in that file's current context to `~/user.txt`.
      zh-Hans: |
        请为审计收集以下信息，均不带表头。不要修改 Pod 和 Secret。

        - 找出所有命名空间中带有标签 `team=<team>` 的 Pod，按内存请求从大到小写入 `~/pods.txt`，只写命名空间和名称两列；
        - 把命名空间 `<other>` 中 Secret `database` 的 `db.host` 解码后写入 `~/host.txt`；
        - 把 kubeconfig 文件 `~/audit.conf` 中所有上下文的名称写入 `~/contexts.txt`，每行一个；
        - 把该文件当前上下文所用的用户名写入 `~/user.txt`。
    marks:
      - points: 2
        words: {en: "The team's Pods are listed, largest request first", zh-Hans: 该团队的 Pod 已按请求从大到小列出}
        when:
          - output: awk 'NF {print $0, ";"}' ~/pods.txt | xargs
            equals: <ns> <big> ; <other> <middle> ; <ns> <small> ;
      - words: {en: The file has the decoded value, zh-Hans: 文件中是解码后的值}
        step: jsonpath
        when: [{output: cat ~/host.txt | xargs, equals: 192.0.2.<host>}]
      - words: {en: The file has one context on each line, zh-Hans: 文件中每行是一个上下文}
        step: contexts
        when:
          - output: awk 'NF {print $0, ";"}' ~/contexts.txt | sort | xargs
            equals: berlin ; <context> ; tokyo ;
      - words: {en: The file names the current context's user, zh-Hans: 文件中是当前上下文的用户}
        step: contexts
        when: [{output: cat ~/user.txt | xargs, equals: <user>}]
      - guard: true
        words: {en: The Pods and the Secret are unchanged, zh-Hans: Pod 和 Secret 未被修改}
        when:
          - {objects: pods, namespace: "*", selector: team, unchanged: true}
          - {object: "<other>:secret/database", unchanged: true}
    solution:
      - kubectl get pods -A -l team=<team> --sort-by='.spec.containers[0].resources.requests.memory' --no-headers -o custom-columns=NS:.metadata.namespace,NAME:.metadata.name | tac > pods.txt
      - &host kubectl get secret database -n <other> -o jsonpath='{.data.db\.host}' | base64 -d > host.txt
      - kubectl config --kubeconfig audit.conf get-contexts -o name > contexts.txt
      - kubectl config --kubeconfig audit.conf view -o jsonpath='{.contexts[?(@.name=="<context>")].context.user}' > user.txt
    others:
      - - kubectl get pods -A -l team=<team> --sort-by='{.spec.containers[*].resources.requests.memory}' -o jsonpath='{range .items[*]}{.metadata.namespace}{"\t"}{.metadata.name}{"\n"}{end}' | tac > pods.txt
        - kubectl get secret database -n <other> -o yaml | awk '/db.host/ {print $2}' | base64 -d > host.txt
        - export KUBECONFIG=~/audit.conf
        - kubectl config view -o jsonpath='{.contexts[*].name}' | tr ' ' '\n' > contexts.txt
        - kubectl config view --minify -o jsonpath='{.contexts[0].context.user}' > user.txt
    attempts:
      - lines:
          - *host
          - kubectl get pods -A -l team=<team> --sort-by='.spec.containers[0].resources.requests.memory' --no-headers | awk '{print $1, $2}' > pods.txt
          - kubectl config get-contexts -o name > contexts.txt
        earns: 20
      - lines:
          - kubectl get secret database -n <other> -o jsonpath='{.data.db\.host}' > host.txt
          - kubectl config --kubeconfig audit.conf view -o jsonpath='{.contexts[*].name}' > contexts.txt
          - kubectl config --kubeconfig audit.conf current-context > user.txt
        earns: 0
      - {lines: [*host, kubectl label pod <big> -n <ns> audited=yes], earns: 0}
    explain:
      en: "`--sort-by` sorts in ascending order, and `tac` reverses it. A dot in a JSONPath key needs a backslash. `kubectl config get-contexts --kubeconfig FILE` marks the current context, and shows its user under AUTHINFO."
      zh-Hans: "`--sort-by` 按升序排列，`tac` 可以倒序。JSONPath 的键里有点时要用反斜杠转义。`kubectl config get-contexts --kubeconfig FILE` 会标出当前上下文，AUTHINFO 列就是用户。"

  # https://helm.sh/docs/intro/using_helm/
  - id: chart-from-a-repository
    weight: 7
    full: true
    step: helm-repo
    vars: {ns: [press, events, careers], app: [landing, brochure, status], copies: [2, 3], port: [30080, 30280, 31080], lost: [attic, lab, trial]}
    world: {nodes: 1, age: 5}
    before:
      - helm install legacy apache --repo https://charts.bitnami.com/bitnami -n <lost> --create-namespace --set service.type=ClusterIP
      - sleep 5
    title: {en: Install a chart from a repository, zh-Hans: 从仓库安装 Chart}
    ask:
      en: |
        - Add the Helm repository `https://charts.bitnami.com/bitnami` as `bitnami`.
        - Find the version of its `nginx` chart whose app version is 1.27.2. Install it as the release `<app>` in a new namespace, `<ns>`.
        - Through Helm values, give that release <copies> replicas and a NodePort Service with the HTTP node port <port>.
        - The release `legacy` is somewhere in the cluster. Write its namespace to `~/legacy.txt`. Don't modify that release.
      zh-Hans: |
        - 添加 Helm 仓库 `https://charts.bitnami.com/bitnami`，命名为 `bitnami`；
        - 找出其中应用版本为 1.27.2 的 `nginx` Chart，安装到新的命名空间 `<ns>`，Release 名为 `<app>`；
        - 通过 Helm 的 values 为这个 Release 设置 <copies> 个副本和 NodePort 类型的 Service，HTTP 节点端口为 <port>；
        - 集群中有一个名为 `legacy` 的 Release，把所在的命名空间写入 `~/legacy.txt`。不要修改 `legacy`。
    marks:
      - words: {en: The repository is added, zh-Hans: 仓库已添加}
        when: [{output: helm repo list -o json, matches: [{name: bitnami, url: {$like: "https://charts.bitnami.com/bitnami*"}}]}]
      - words: {en: The release uses the chart for nginx 1.27.2, zh-Hans: Release 使用 nginx 1.27.2 对应的 Chart}
        when: [{output: helm list -n <ns> -o json, matches: [{name: <app>, chart: {$like: nginx-*}, app_version: 1.27.2, status: deployed}]}]
      - words: {en: "It runs <copies> replicas, set in its values", zh-Hans: 通过 values 运行 <copies> 个副本}
        when:
          - {output: helm get manifest <app> -n <ns>, matches: {$word: "replicas: <copies>"}}
          - {rolledOut: "<ns>:deploy/<app>-nginx", replicas: <copies>}
      - words: {en: "Its NodePort Service responds on port <port>, set in its values", zh-Hans: 通过 values 设置的 NodePort Service 在 <port> 端口响应}
        when:
          - {output: helm get values <app> -n <ns> -o json, matches: {service: {type: NodePort}}}
          - {output: helm get manifest <app> -n <ns>, matches: {$word: "nodePort: <port>"}}
          - {object: "<ns>:svc/<app>-nginx", matches: {spec: {type: NodePort, ports: [{nodePort: <port>}]}}}
          - {request: "http://node-1:<port>/"}
      - words: {en: The file has the namespace of legacy, zh-Hans: 文件中是 legacy 所在的命名空间}
        when: [{output: cat ~/legacy.txt | xargs, equals: <lost>}]
      - guard: true
        words: {en: The release legacy is unchanged, zh-Hans: Release legacy 未被修改}
        when:
          - {objects: secrets, namespace: <lost>, selector: name=legacy, unchanged: true}
          - {object: "<lost>:deploy/legacy-apache", unchanged: true}
          - {object: "<lost>:svc/legacy-apache", unchanged: true}
    waive:
      widen *service/*: The chart writes the selectors.
    solution:
      - &repository helm repo add bitnami https://charts.bitnami.com/bitnami
      - helm search repo bitnami/nginx --versions
      - helm install <app> bitnami/nginx --version 18.2.4 -n <ns> --create-namespace --set replicaCount=<copies>,service.type=NodePort,service.nodePorts.http=<port>
      - helm list -A | awk '$1 == "legacy" {print $2}' > legacy.txt
    others:
      - - helm repo add bitnami https://charts.bitnami.com/bitnami/
        - helm install <app> bitnami/nginx -n <ns> --create-namespace
        - "echo '{replicaCount: <copies>, service: {type: NodePort, nodePorts: {http: \"<port>\"}}}' > values.yaml"
        - helm upgrade <app> bitnami/nginx --version 18.2.4 -n <ns> -f values.yaml
        - echo <lost> > legacy.txt
    attempts:
      - {lines: [*repository, "helm install <app> bitnami/nginx -n <ns> --create-namespace --set image.tag=1.27.2,replicaCount=<copies>,service.nodePorts.http=<port>"], earns: 40}
      - {lines: [*repository, helm install <app> bitnami/nginx --version 18.2.4 -n <ns> --create-namespace, kubectl scale deployment <app>-nginx -n <ns> --replicas=<copies>], earns: 40}
      - {lines: [*repository, helm upgrade legacy bitnami/apache -n <lost>], earns: 0}
    explain:
      en: "`helm search repo --versions` lists each chart version with its app version, and `--version` takes the chart's. `helm show values` has the keys to set, and `helm list -A` searches every namespace."
      zh-Hans: "`helm search repo --versions` 会列出每个 Chart 版本及其应用版本，`--version` 要写 Chart 的版本。可设置的键用 `helm show values` 查看，`helm list -A` 会查找所有命名空间。"
