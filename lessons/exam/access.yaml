# Exam tasks about access control.
format: 1
topic: access
lesson: access-control

tasks:
  - id: service-account
    weight: 6
    step: grant
    vars: {ns: [red, green, blue], name: [builder, deployer, robot]}
    world: {nodes: 1, age: 30, lines: [kubectl create namespace <ns>, "kubectl create deployment web -n <ns> --image=nginx:1.27"]}
    title: {en: Grant permissions to a ServiceAccount, zh-Hans: 为 ServiceAccount 授权}
    ask:
      en: |
        In the namespace `<ns>`:

        - Create a ServiceAccount named `<name>`.
        - Allow it to `get`, `list` and `update` Deployments in that namespace, and nothing else. Do not grant permissions to other accounts.
        - Make the pods of the Deployment `web` run as this ServiceAccount. The rollout must complete.
      zh-Hans: |
        在命名空间 `<ns>` 中：

        - 创建名为 `<name>` 的 ServiceAccount；
        - 只允许该账号对此命名空间中的 Deployment 执行 `get`、`list` 和 `update`，不要给其他账号授权；
        - 让 Deployment `web` 的 Pod 使用该账号运行，并完成滚动更新。
    marks:
      - words: {en: "`<name>` can get, list and update Deployments in `<ns>`", zh-Hans: "`<name>` 可以对 `<ns>` 中的 Deployment 执行 get、list 和 update"}
        when:
          - &account {object: "<ns>:sa/<name>"}
          - {permissions: "<ns>:sa/<name>", atLeast: &rules ["get,list,update deployments.apps in <ns>"]}
      - words: {en: "It has no other permissions, and other accounts gain none", zh-Hans: 该账号没有多余权限，其他账号的权限不变}
        when:
          - *account
          - {permissions: "<ns>:sa/<name>", exactly: *rules}
          - {grantsOnlyTo: ["<ns>:sa/<name>"]}
      - words: {en: "The pods of `web` run as `<name>`", zh-Hans: "`web` 的 Pod 使用 `<name>` 运行"}
        step: service-account
        when:
          - {object: "<ns>:deploy/web", path: .spec.template.spec.serviceAccountName, equals: <name>}
          - {rolledOut: "<ns>:deploy/web"}
      - guard: true
        words: {en: "No other account gained permissions", zh-Hans: "没有其他账号获得权限"}
        when: [{grantsOnlyTo: ["<ns>:sa/<name>"]}]
    solution:
      - &create kubectl create serviceaccount <name> -n <ns>
      - &role kubectl create role <name> -n <ns> --verb=get,list,update --resource=deployments
      - &bind kubectl create rolebinding <name> -n <ns> --role=<name> --serviceaccount=<ns>:<name>
      - &use kubectl set serviceaccount deployment web <name> -n <ns>
    others:
      - - *create
        - kubectl create clusterrole updater --verb=update,list,get --resource=deployments.apps
        - kubectl create rolebinding updater -n <ns> --clusterrole=updater --user=system:serviceaccount:<ns>:<name>
        - kubectl patch deployment web -n <ns> -p '{"spec":{"template":{"spec":{"serviceAccountName":"<name>"}}}}'
    attempts:
      - {lines: [*create, "kubectl create role <name> -n <ns> --verb=get,list,update,create,patch --resource=deployments", *bind, *use], earns: 67}
      - {lines: [*create, *role, "kubectl create rolebinding both -n <ns> --role=<name> --serviceaccount=<ns>:<name> --serviceaccount=default:<name>", *use], earns: 0}
      # Another user gains a permission without a new binding.
      - lines:
          - *create
          - *role
          - *bind
          - *use
          - kubectl create clusterrole extra --verb=list --resource=deployments --dry-run=client -o json | jq '{rules}' > rules.json
          - kubectl patch clusterrole system:node-proxier --patch-file rules.json
        earns: 0
    explain:
      en: 'Create a Role with the three verbs, bind it with a RoleBinding, and set `serviceAccountName` in the pod template. Verify with `kubectl auth can-i --list -n <ns> --as system:serviceaccount:<ns>:<name>`.'
      zh-Hans: '创建包含这三个动词的 Role，用 RoleBinding 绑定，再在 Pod 模板中设置 `serviceAccountName`。可以用 `kubectl auth can-i --list -n <ns> --as system:serviceaccount:<ns>:<name>` 验证。'

  - id: binding-for-the-wrong-one
    weight: 4
    step: rbac
    vars: {user: [ann, bob, cem], ns: [red, green, blue]}
    world:
      nodes: 1
      age: 30
      lines:
        - kubectl create namespace <ns>
        - kubectl create role pod-reader -n <ns> --verb=get,list,watch --resource=pods
        - kubectl create rolebinding readers -n <ns> --role=pod-reader --group=<user>
    title: {en: Troubleshoot a Forbidden error, zh-Hans: 排查 Forbidden 错误}
    ask:
      en: |
        The Role `pod-reader` and the RoleBinding `readers` in the namespace `<ns>` were created for the user `<user>`, but `<user>` gets a Forbidden error when listing pods there.

        Fix this so that `<user>` has exactly the permissions that `pod-reader` now defines, in `<ns>` only. Do not grant permissions to other users.
      zh-Hans: |
        命名空间 `<ns>` 中的 Role `pod-reader` 和 RoleBinding `readers` 是为用户 `<user>` 创建的，但 `<user>` 在其中列出 Pod 时收到 Forbidden 错误。

        请修复，使 `<user>` 仅在 `<ns>` 中恰好拥有 `pod-reader` 目前定义的权限。不要给其他用户授权。
    marks:
      - words: {en: "`<user>` can get, list and watch pods in `<ns>`, and nothing else", zh-Hans: "`<user>` 只能对 `<ns>` 中的 Pod 执行 get、list 和 watch"}
        when: [{permissions: user/<user>, exactly: ["get,list,watch pods in <ns>"]}]
      - guard: true
        words: {en: Other users gain no permissions, zh-Hans: 其他用户的权限不变}
        when:
          - {grantsOnlyTo: [user/<user>]}
    solution:
      - kubectl delete rolebinding readers -n <ns>
      - kubectl create rolebinding readers -n <ns> --role=pod-reader --user=<user>
    others:
      - [kubectl set subject rolebinding readers -n <ns> --user=<user>]
      - - kubectl patch rolebinding readers -n <ns> -p '{"subjects":[{"kind":"User","name":"<user>","namespace":"<ns>"}]}'
    attempts:
      - {lines: "kubectl create rolebinding x -n <ns> --clusterrole=view --user=<user>", earns: 0}
      - {lines: "kubectl set subject rolebinding readers -n <ns> --user=<user> --group=system:serviceaccounts", earns: 0}
    explain:
      en: 'The subject of the RoleBinding is a *group* named `<user>`, not the user. `kubectl describe rolebinding readers -n <ns>` shows the kind of each subject. You can edit the subjects of a binding; only `roleRef` is immutable.'
      zh-Hans: 'RoleBinding 的主体是名为 `<user>` 的*用户组*，而不是该用户。`kubectl describe rolebinding readers -n <ns>` 会显示每个主体的类型。绑定的主体可以修改，只有 `roleRef` 不可变。'

  - id: reader-of-nodes
    weight: 4
    step: cluster-role
    vars: {group: [operators, auditors, support]}
    world: {nodes: 2, age: 30}
    title: {en: Grant access to cluster-scoped resources, zh-Hans: 授予集群级资源的访问权限}
    ask:
      en: |
        Allow members of the group `<group>` to `get` and `list` nodes. Do not grant any other permissions, to this group or to other users.
      zh-Hans: |
        允许 `<group>` 组的成员对节点执行 `get` 和 `list`。不要给该组授予其他权限，也不要给其他用户授权。
    marks:
      - words: {en: "`<group>` can get and list nodes", zh-Hans: "`<group>` 组可以对节点执行 get 和 list"}
        when: [{permissions: group/<group>, atLeast: ["get,list nodes"]}]
      - words: {en: "It has no other permissions, and other users gain none", zh-Hans: 该组没有多余权限，其他用户的权限不变}
        when:
          - {permissions: group/<group>, exactly: ["get,list nodes"]}
          - {grantsOnlyTo: [group/<group>]}
      - guard: true
        words: {en: "No other user or group gained permissions", zh-Hans: "没有其他用户或用户组获得权限"}
        when: [{grantsOnlyTo: [group/<group>]}]
    solution:
      - &nodes kubectl create clusterrole node-reader --verb=get,list --resource=nodes
      - &group kubectl create clusterrolebinding node-reader --clusterrole=node-reader --group=<group>
    others:
      - ['for verb in get list; do kubectl create clusterrole $verb-nodes --verb=$verb --resource=no; kubectl create clusterrolebinding $verb-nodes --clusterrole=$verb-nodes --group=<group>; done']
    attempts:
      - {lines: [*nodes, "kubectl create rolebinding x --clusterrole=node-reader --group=<group>"], earns: 0}
      - {lines: ["kubectl create clusterrole node-reader --verb=get,list --resource=nodes,secrets", *group], earns: 50}
      - {lines: [*nodes, "kubectl create clusterrolebinding x --clusterrole=node-reader --group=<group> --user=<group>"], earns: 0}
    explain:
      en: 'Nodes are cluster-scoped, so you need a ClusterRole and a ClusterRoleBinding. A RoleBinding grants permissions only within its namespace, even when it refers to a ClusterRole.'
      zh-Hans: '节点是集群级资源，需要 ClusterRole 和 ClusterRoleBinding。RoleBinding 即使引用 ClusterRole，也只在所在的命名空间内授权。'
