# Exam-sized tasks about access control.
format: 1
topic: access
lesson: access-control

tasks:
  - id: kubeconfig-for-a-teammate
    weight: 7
    fails:
      - kubectl --kubeconfig ~/team.conf --context ci config view --minify *
    full: true
    lesson: cluster-maintenance
    step: token
    vars: {ns: [preview, staging, testing], user: [deployer, auditor, tester], old: [legacy, retired, sandbox]}
    world:
      nodes: 1
      age: 5
      lines:
        - kubectl create namespace <ns>
        - kubectl create serviceaccount ci -n <ns>
        - kubectl create rolebinding ci -n <ns> --clusterrole=view --serviceaccount=<ns>:ci
        - openssl req -x509 -newkey rsa:2048 -nodes -keyout user.key -out user.crt -subj /CN=<user>
        - kubectl config view --raw > team.conf
        - kubectl --kubeconfig team.conf config set-credentials <user> --client-certificate=user.crt --client-key=user.key --embed-certs
        - rm user.key user.crt
        - kubectl --kubeconfig team.conf config set-cluster <old> --server=https://<old>.example:6443
        - kubectl --kubeconfig team.conf config set-context <old> --cluster=<old> --user=<user>
    title: {en: Work with a kubeconfig file, zh-Hans: 使用 kubeconfig 文件}
    ask:
      en: |
        Use the kubeconfig file `~/team.conf` for this task.

        - Write the API server URL that its context `<old>` uses to `~/server.txt`.
        - Save the client certificate of its user `<user>` in PEM format as `~/<user>.crt`.
        - Add a context named `ci` that connects to your cluster as the existing ServiceAccount `ci` of the namespace `<ns>`, with a token that's valid for at least a day.
        - Make `ci` the file's current context, with `<ns>` as its default namespace.
      zh-Hans: |
        本题使用 kubeconfig 文件 `~/team.conf`。

        - 把其中上下文 `<old>` 所用的 API 服务器 URL 写入 `~/server.txt`；
        - 把其中用户 `<user>` 的客户端证书以 PEM 格式保存为 `~/<user>.crt`；
        - 添加名为 `ci` 的上下文，以命名空间 `<ns>` 中现有的 ServiceAccount `ci` 的身份连接你的集群，令牌的有效期至少为一天；
        - 把 `ci` 设为该文件的当前上下文，其默认命名空间为 `<ns>`。
    marks:
      - words: {en: The file has the server's URL, zh-Hans: 文件中是 API 服务器的 URL}
        step: scene
        when: [{output: cat ~/server.txt | xargs, equals: "https://<old>.example:6443"}]
      - words: {en: The user's certificate is saved in PEM format, zh-Hans: 用户证书已保存为 PEM 格式}
        step: shared-file
        when:
          - output: c=$(kubectl --kubeconfig ~/team.conf config view --raw -o jsonpath='{.users[?(@.name=="<user>")].user.client-certificate-data}' | base64 -d); test -n "$c" && test "$c" = "$(cat ~/<user>.crt)" && echo same
            equals: same
      - points: 2
        words: {en: The context ci authenticates as the ServiceAccount with a lasting token, zh-Hans: 上下文 ci 以该 ServiceAccount 的身份通过认证，令牌有效期足够}
        when:
          - {output: "kubectl --kubeconfig ~/team.conf --context ci auth whoami -o jsonpath={.status.userInfo.username}", equals: "system:serviceaccount:<ns>:ci"}
          - output: kubectl --kubeconfig ~/team.conf --context ci config view --minify --raw -o jsonpath={.users[0].user.token} | cut -d. -f2 | tr _- /+ | base64 -d 2> /dev/null | jq '.exp == null or .exp - .iat >= 86400'
            equals: "true"
      - words: {en: The current context is ci with the namespace <ns>, zh-Hans: 当前上下文是 ci，命名空间为 <ns>}
        when:
          - {output: kubectl --kubeconfig ~/team.conf config view --minify -o json, matches: {contexts: [{name: ci, context: {namespace: <ns>}}]}}
    solution:
      - &server kubectl --kubeconfig team.conf config view --context <old> --minify -o jsonpath={.clusters[0].cluster.server} > server.txt
      - kubectl --kubeconfig team.conf config view --raw -o jsonpath='{.users[?(@.name=="<user>")].user.client-certificate-data}' | base64 -d > <user>.crt
      - kubectl --kubeconfig team.conf config set-credentials ci --token=$(kubectl create token ci -n <ns> --duration=24h)
      - &context kubectl --kubeconfig team.conf config set-context ci --user=ci --namespace=<ns> --cluster=$(kubectl config view --minify -o jsonpath={.clusters[0].name})
      - &use kubectl --kubeconfig team.conf config use-context ci
    others:
      - - echo https://<old>.example:6443 > server.txt
        - kubectl --kubeconfig team.conf config view --raw -o json | jq -r '.users[] | select(.name == "<user>") | .user["client-certificate-data"]' | base64 --decode > <user>.crt
        - "printf '%s\\n' --- '{apiVersion: v1, kind: Secret, type: kubernetes.io/service-account-token, metadata: {name: ci, annotations: {kubernetes.io/service-account.name: ci}}}' | kubectl create -n <ns> -f -; sleep 2"
        - KUBECONFIG=team.conf kubectl config set-credentials ci --token=$(kubectl get secret ci -n <ns> -o jsonpath={.data.token} | base64 -d)
        - *context
        - *use
      - - export KUBECONFIG=~/team.conf
        - kubectl config view --context <old> --minify -o jsonpath={.clusters[0].cluster.server} > server.txt
        - kubectl config view --raw -o jsonpath='{.users[?(@.name=="<user>")].user.client-certificate-data}' | base64 -d > <user>.crt
        - kubectl config set-credentials ci --token=$(kubectl create token ci -n <ns> --duration=48h)
        - kubectl config set-context ci --user=ci --namespace=<ns> --cluster=$(kubectl config view --minify -o jsonpath={.clusters[0].name})
        - kubectl config use-context ci
    attempts:
      # By default, a token expires after an hour.
      - {lines: [*server, kubectl --kubeconfig team.conf config set-credentials ci --token=$(kubectl create token ci -n <ns>), *context, *use], earns: 40}
      - {lines: [*server, kubectl --kubeconfig team.conf config rename-context $(kubectl config current-context) ci], earns: 20}
    explain:
      en: Pass `--kubeconfig` to every `kubectl config` command. `view --raw` shows the Base64-encoded certificate. A context combines a cluster, a user and a namespace, and `kubectl create token --duration=24h` issues the user's token.
      zh-Hans: 每条 `kubectl config` 命令都要带上 `--kubeconfig`。`view --raw` 会显示 Base64 编码的证书。上下文由集群、用户和命名空间组成，用户的令牌可以用 `kubectl create token --duration=24h` 签发。

  - id: access-for-a-pipeline
    weight: 8
    step: least-privilege
    full: true
    vars: {ns: [tools, build, release], target: [staging, preview, qa], account: [pipeline, deployer, runner], group: [support, oncall], user: [contractor, intern, vendor]}
    world:
      nodes: 1
      age: 5
      lines:
        - kubectl create namespace <ns>; kubectl create namespace <target>
        - kubectl create deployment agent -n <ns> --image=nginx:1.27
        - kubectl create secret generic registry -n <target> --from-literal=token=example
        - kubectl create rolebinding maintainers -n <target> --clusterrole=edit --user=lead --user=<user>
        - kubectl create clusterrolebinding observers --clusterrole=view --user=<user> --user=auditor
    title: {en: Set up access for a team, zh-Hans: 为团队配置访问权限}
    ask:
      en: |
        Make these changes, and don't change anyone else's permissions.

        - Create the ServiceAccount `<account>` in the namespace `<ns>`, and run the Deployment `agent` there with it.
        - In the namespace `<target>` only, allow that account to `get` and `patch` Deployments, and to `get` the Secret `registry` but no other Secret.
        - Allow the group `<group>` to `get` and `list` Pods and to read their logs in all namespaces.
        - The user `<user>` has left. Revoke all of that user's permissions.
      zh-Hans: |
        请完成以下变更，不要改变其他任何人的权限。

        - 在命名空间 `<ns>` 中创建 ServiceAccount `<account>`，并让其中的 Deployment `agent` 使用该账号运行；
        - 仅在命名空间 `<target>` 中，允许该账号对 Deployment 执行 `get` 和 `patch`，并允许 `get` Secret `registry`，但不能读取其他 Secret；
        - 允许 `<group>` 组在所有命名空间中对 Pod 执行 `get` 和 `list`，并读取 Pod 日志；
        - 用户 `<user>` 已离职，请收回该用户的全部权限。
    marks:
      - words: {en: The Deployment runs with the new ServiceAccount, zh-Hans: Deployment 使用新的 ServiceAccount 运行}
        step: service-account
        when:
          - {object: "<ns>:deploy/agent", path: .spec.template.spec.serviceAccountName, equals: <account>}
          - {rolledOut: "<ns>:deploy/agent", replicas: 1}
      - points: 2
        words: {en: The ServiceAccount has exactly the required permissions, zh-Hans: ServiceAccount 恰好拥有所需的权限}
        when: [{permissions: "<ns>:sa/<account>", exactly: ["get,patch deployments.apps in <target>", get secrets named registry in <target>]}]
      - words: {en: "The group can read Pods and their logs, and nothing else", zh-Hans: 该组只能读取 Pod 及其日志}
        step: grant
        when: [{permissions: group/<group>, atLeast: ["get,list pods", get pods/log], atMost: ["get,list pods", "get,list pods/log"]}]
      - words: {en: "<user> has no permissions, and the other users keep theirs", zh-Hans: <user> 不再有任何权限，其他用户的权限不变}
        step: revoke
        when:
          - {permissions: user/<user>, exactly: []}
          - {permissions: user/lead, unchanged: true}
          - {permissions: user/auditor, unchanged: true}
      - guard: true
        words: {en: No other subject gained a permission, zh-Hans: 其他主体没有获得新的权限}
        when: [{grantsOnlyTo: ["<ns>:sa/<account>", group/<group>]}]
      - guard: true
        words: {en: "The other users keep their permissions", zh-Hans: "其他用户的权限保持不变"}
        when:
          - {permissions: user/lead, unchanged: true}
          - {permissions: user/auditor, unchanged: true}
    solution:
      - &account kubectl create serviceaccount <account> -n <ns>; kubectl set serviceaccount deployment agent <account> -n <ns>
      - &roles kubectl create role deploy -n <target> --verb=get,patch --resource=deployments; kubectl create role registry -n <target> --verb=get --resource=secrets --resource-name=registry
      - for r in deploy registry; do kubectl create rolebinding $r -n <target> --role=$r --serviceaccount=<ns>:<account>; done
      - &logs kubectl create clusterrole logs --verb=get,list --resource=pods,pods/log; kubectl create clusterrolebinding logs --clusterrole=logs --group=<group>
      - &maintainers kubectl patch rolebinding maintainers -n <target> --type=json -p '[{"op":"remove","path":"/subjects/1"}]'
      - kubectl patch clusterrolebinding observers --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
    others:
      - - *account
        - "printf '%s\\n' --- '{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: deploy}, rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, patch]}, {apiGroups: [\"\"], resources: [secrets], resourceNames: [registry], verbs: [get]}]}' | kubectl create -f -"
        - kubectl create rolebinding deploy -n <target> --clusterrole=deploy --user=system:serviceaccount:<ns>:<account>
        - *logs
        - kubectl delete rolebinding maintainers -n <target>; kubectl create rolebinding lead -n <target> --clusterrole=edit --user=lead
        - kubectl delete clusterrolebinding observers; kubectl create clusterrolebinding auditor --clusterrole=view --user=auditor
    attempts:
      - {lines: [*account, *logs, *maintainers], earns: 40}
      - {lines: [*account, *roles, kubectl create rolebinding deploy -n <target> --role=deploy --serviceaccount=<ns>:<account>, kubectl delete rolebinding maintainers -n <target>, kubectl delete clusterrolebinding observers], earns: 0}
    explain:
      en: A RoleBinding belongs in the namespace where it grants access, and its subject can come from another one. `resourceNames` limits a rule to one Secret, and logs are the subresource `pods/log`. To find a user's bindings, run `kubectl get rolebindings,clusterrolebindings -A -o wide`.
      zh-Hans: RoleBinding 要建在被授权的命名空间中，其主体可以来自其他命名空间。`resourceNames` 能把规则限定到单个 Secret，日志对应子资源 `pods/log`。查找某个用户的绑定，可以执行 `kubectl get rolebindings,clusterrolebindings -A -o wide`。

  # https://kubernetes.io/docs/concepts/security/pod-security-standards/
  - id: harden-a-namespace
    weight: 8
    step: restricted
    full: true
    vars: {ns: [payments, identity, vault], app: [signer, indexer, mailer], uid: [1000, 2000, 10001]}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "date > /tmp/started && sleep 100000"], securityContext: {capabilities: {add: [NET_ADMIN]}}}]}}}}
    title: {en: Harden a workload, zh-Hans: 加固工作负载}
    ask:
      en: |
        Harden the namespace `<ns>` and its Deployment `<app>`. Keep the image and the command, and complete the rollout.

        - The namespace must enforce the `restricted` Pod Security Standard, and the Deployment's Pods must comply with it.
        - The container must run as user ID <uid>.
        - Its root filesystem must be read-only. The application writes to `/tmp`.
        - The Pods must not get a ServiceAccount token.
      zh-Hans: |
        请加固命名空间 `<ns>` 及其中的 Deployment `<app>`。保持镜像和启动命令不变，并完成滚动更新。

        - 该命名空间必须强制执行 `restricted` 级别的 Pod 安全性标准，Deployment 的 Pod 必须符合该标准；
        - 容器必须以用户 ID <uid> 运行；
        - 容器的根文件系统必须只读，应用需要写入 `/tmp`；
        - Pod 中不得挂载 ServiceAccount 令牌。
    marks:
      - words: {en: The namespace enforces the restricted standard, zh-Hans: 命名空间强制执行 restricted 标准}
        step: pod-security
        when: [{object: ns/<ns>, path: .metadata.labels, matches: {pod-security.kubernetes.io/enforce: restricted}}]
      - points: 2
        words: {en: The Deployment's Pods comply with the standard, zh-Hans: Deployment 的 Pod 符合该标准}
        when:
          - &rolled-out {rolledOut: "<ns>:deploy/<app>", replicas: 1}
          - output: >-
              kubectl label namespace <ns> pod-security.kubernetes.io/enforce=restricted --overwrite > /dev/null 2>&1;
              kubectl get deployment <app> -n <ns> -o json | jq '{apiVersion: "v1", kind: "Pod", metadata: {name: "admission-test"}, spec: .spec.template.spec}' |
              kubectl create -n <ns> --dry-run=server -o name -f -
            equals: pod/admission-test
      - words: {en: The container runs as user <uid>, zh-Hans: 容器以用户 <uid> 运行}
        step: run-as-user
        when: [*rolled-out, {output: kubectl exec -n <ns> deploy/<app> -c main -- id -u, equals: <uid>}]
      - words: {en: "The root filesystem is read-only, and `/tmp` is writable", zh-Hans: "根文件系统只读，`/tmp` 可写"}
        step: run-as-user
        when:
          - *rolled-out
          - {container: "<ns>:deploy/<app>", name: main, matches: {securityContext: {readOnlyRootFilesystem: true}}}
          - {output: "kubectl exec -n <ns> deploy/<app> -c main -- sh -c 'touch /tmp/test && echo written'", equals: written}
      - words: {en: The Pods have no ServiceAccount token, zh-Hans: Pod 中没有 ServiceAccount 令牌}
        step: service-account
        when:
          - *rolled-out
          - {output: "kubectl exec -n <ns> deploy/<app> -c main -- sh -c 'test -e /var/run/secrets/kubernetes.io/serviceaccount/token || echo absent'", equals: absent}
      - guard: true
        words: {en: The image and the command are unchanged, zh-Hans: 镜像和启动命令未被修改}
        when: [{container: "<ns>:deploy/<app>", name: main, matches: {image: "busybox:1.36", commandLine: sh -c date > /tmp/started && sleep 100000}}]
    solution:
      - &enforce kubectl label namespace <ns> pod-security.kubernetes.io/enforce=restricted
      - |-
        cat > hardening.yaml <<'EOF'
        spec:
          template:
            spec:
              automountServiceAccountToken: false
              securityContext: {runAsNonRoot: true, runAsUser: <uid>, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: main
                  securityContext:
                    allowPrivilegeEscalation: false
                    readOnlyRootFilesystem: true
                    capabilities: {add: null, drop: [ALL]}
                  volumeMounts: [{name: tmp, mountPath: /tmp}]
              volumes: [{name: tmp, emptyDir: {}}]
        EOF
      - kubectl patch deployment <app> -n <ns> --patch-file hardening.yaml
    others:
      - - kubectl patch serviceaccount default -n <ns> -p '{"automountServiceAccountToken":false}'
        - "kubectl patch deployment <app> -n <ns> -p 'spec: {template: {spec: {volumes: [{name: scratch, emptyDir: {medium: Memory}}], containers: [{name: main, volumeMounts: [{name: scratch, mountPath: /tmp}], securityContext: {runAsNonRoot: true, runAsUser: <uid>, seccompProfile: {type: RuntimeDefault}, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {add: [], drop: [ALL]}}}]}}}'"
        - *enforce
    attempts:
      - {lines: *enforce, earns: 17}
      # The label doesn't affect Pods that already run, but their replacements are refused.
      - lines:
          - "kubectl patch deployment <app> -n <ns> -p 'spec: {template: {spec: {automountServiceAccountToken: false, securityContext: {runAsUser: <uid>}}}}'"
          - sleep 10
          - *enforce
        earns: 17
    explain:
      en: "`restricted` requires `runAsNonRoot`, a seccomp profile, `allowPrivilegeEscalation: false` and dropping `ALL` capabilities, and it forbids adding `NET_ADMIN`. The admission warning lists what's missing. With a read-only root filesystem, mount an `emptyDir` at `/tmp`."
      zh-Hans: "`restricted` 要求设置 `runAsNonRoot`、seccomp 配置和 `allowPrivilegeEscalation: false`，移除全部（`ALL`）capabilities，且不允许添加 `NET_ADMIN`。准入警告会列出缺少的设置。根文件系统只读时，要在 `/tmp` 挂载 `emptyDir`。"
