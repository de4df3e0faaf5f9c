format: 1
lesson: etcd

worlds:
  small: {nodes: 1, age: 10}

questions:
  - id: etcd-access-bypasses-rbac
    step: secret
    source: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/
    form: choice
    ask:
      en: An etcd snapshot has leaked. What would have kept the Secrets in it unreadable?
      zh-Hans: 一份 etcd 快照泄露了。事先采取哪项措施，才能让其中的 Secret 无法被读取？
    choices:
      - {text: {en: Encryption at rest., zh-Hans: 静态加密。}, right: true, synonyms: [encrypt, at rest, EncryptionConfiguration, KMS, encrypt stored Secrets]}
      - text: {en: Strict RBAC rules., zh-Hans: 严格的 RBAC 规则。}
        because: {en: "The API server enforces RBAC, and reading a file doesn't involve it.", zh-Hans: RBAC 由 API 服务器执行，而读文件不经过 API 服务器。}
        synonyms: [RBAC, permissions]
      - text: {en: TLS between the API server and etcd., zh-Hans: API 服务器与 etcd 之间的 TLS。}
        because: {en: "TLS protects data in transit, not on disk.", zh-Hans: TLS 只保护传输中的数据，不保护磁盘上的数据。}
        synonyms: [TLS, mTLS, encrypt traffic, encrypt the connection, encryption in transit, 传输加密, 通信加密]
      - text: {en: Base64 encoding., zh-Hans: base64 编码。}
        because: {en: Anyone can decode base64., zh-Hans: 任何人都能解码 base64。}
        synonyms: [base64]
    explain:
      en: With encryption at rest, the API server encrypts Secrets before it writes them, so etcd and its snapshots hold only ciphertext.
      zh-Hans: 配置静态加密后，API 服务器先加密 Secret 再写入，etcd 及其快照中就只有密文。

  - id: etcd-global-revision
    step: revision
    vars: {others: [2, 3, 4, 5]}
    world: small
    form: number
    ask:
      en: |
        You create the key `/a`, write <others> other keys one at a time, and then update `/a`. Nothing else writes to etcd.

        ? By how much does the `mod_revision` of `/a` exceed its `create_revision`?
      zh-Hans: |
        先创建键 `/a`，再逐个写入另外 <others> 个键，最后更新 `/a`。期间 etcd 没有其他写入。

        ? `/a` 的 `mod_revision` 比 `create_revision` 大多少？
    # The API server would otherwise store lease renewals between these writes.
    run:
      - stop apiserver
      - etcdctl put /a 1; for i in $(seq <others>); do etcdctl put /b$i 1; done; etcdctl put /a 2
    answer: {output: "etcdctl get /a -w json | jq '.kvs[0] | .mod_revision - .create_revision'"}
    wrong:
      - {answer: 1, because: {en: Writes to other keys take revisions too., zh-Hans: 写入其他键也会占用修订版本。}}
      - {answer: <others>, because: {en: The update itself takes one more., zh-Hans: 最后那次更新还要再占用一个。}}
    explain:
      en: The revision is one counter for the whole store, and every write increments it.
      zh-Hans: 修订版本是整个存储共用的计数器，每次写入都加 1。

  - id: etcd-watch-replay
    step: watch
    vars: {writes: [2, 3, 4]}
    world: small
    before: ["for i in $(seq <writes>); do etcdctl put /job $i; done; etcdctl del /job"]
    form: number
    ask:
      en: |
        The key `/job` was written <writes> times and then deleted. No compaction has run.

        ? How many events does `etcdctl watch /job --rev 1` print?
      zh-Hans: |
        键 `/job` 被写入了 <writes> 次，随后被删除。etcd 还没有做过压缩。

        ? `etcdctl watch /job --rev 1` 会输出几个事件？
    answer: {count: "timeout 1 etcdctl watch /job --rev 1 | grep -E 'PUT|DELETE'"}
    wrong:
      - {answer: 0, because: {en: Deleting a key doesn't erase its history., zh-Hans: 删除键不会抹掉它的历史版本。}}
      - {answer: <writes>, because: {en: The deletion is an event too., zh-Hans: 删除也是一个事件。}}
    explain:
      en: A watch replays every change since the given revision, including deletions.
      zh-Hans: watch 会重放指定修订版本以来的每一次变更，包括删除。

  - id: etcd-watch-gone
    step: compaction
    source: https://kubernetes.io/docs/reference/using-api/api-concepts/#410-gone-responses
    form: choice
    ask:
      en: A controller tries to resume a watch after an hour offline and gets `410 Gone`. What should it do?
      zh-Hans: 控制器断线一小时后想继续 watch，却收到了 `410 Gone`。应该怎么处理？
    choices:
      - {text: {en: "List the objects again, then watch from the list's resourceVersion.", zh-Hans: 重新 list，再从返回的 resourceVersion 开始 watch。}, right: true, synonyms: [relist, list again and watch, list and watch from the new resourceVersion]}
      - text: {en: Keep retrying with the same resourceVersion and an exponential backoff., zh-Hans: 用同一个 resourceVersion 重试。}
        because: {en: Compacted history doesn't come back., zh-Hans: 已经压缩掉的历史不会恢复。}
        synonyms: [retry, same resourceVersion]
      - text: {en: Assume that the objects were deleted., zh-Hans: 认为这些对象都已被删除。}
        because: {en: "The history is gone, not the objects.", zh-Hans: 消失的是历史版本，不是对象。}
        synonyms: [assume deleted, treat as deleted, 当作删除]
    explain:
      en: The changes that it missed are no longer available, so it has to start over from the current state.
      zh-Hans: 错过的变更已经查不到了，控制器只能从当前状态重新开始。

  - id: etcd-shrink-file
    step: compaction
    source: https://etcd.io/docs/v3.5/op-guide/maintenance/#defragmentation
    form: choice
    ask:
      en: You've compacted etcd, but its database file is as large as before. Which command shrinks it?
      zh-Hans: etcd 已经压缩过了，数据库文件却没有变小。哪条命令能缩小文件？
    choices:
      - {text: "`etcdctl defrag`", right: true, synonyms: [defrag, defragment, defragmentation, 碎片整理]}
      - text: "`etcdctl compact`"
        because: {en: Compaction only frees space inside the file., zh-Hans: 压缩只在文件内部腾出空间。}
        synonyms: [compact, compaction]
      - text: "`etcdctl snapshot save`"
        because: {en: That copies the database and leaves it unchanged., zh-Hans: 这条命令只是复制数据库，不会改动原文件。}
        synonyms: [snapshot]
    explain:
      en: Defragmentation rewrites the file without its free pages. It blocks the member while it runs, so do one member at a time.
      zh-Hans: 碎片整理会重写文件，去掉空闲页。整理期间该成员无法读写，所以要逐个成员执行。

  - id: etcd-stale-replace
    step: transaction
    vars: {name: [settings, limits, flags]}
    world: small
    before:
      - kubectl create configmap <name> --from-literal=mode=a
      - kubectl get configmap <name> -o yaml > saved.yaml
      - kubectl label configmap <name> team=web
    form: choice
    fails:
      - kubectl replace -f saved.yaml
    ask:
      en: |
        You save the ConfigMap `<name>` with `kubectl get -o yaml`. A teammate then adds a label to it.

        ? What happens when you run `kubectl replace` with your saved file?
      zh-Hans: |
        你用 `kubectl get -o yaml` 导出了 ConfigMap `<name>`，随后同事给这个 ConfigMap 加了一个标签。

        ? 用导出的文件执行 `kubectl replace`，结果如何？
    run: kubectl replace -f saved.yaml
    choices:
      - text: {en: It fails with a conflict., zh-Hans: 因冲突而失败。}
        right: true
        when: [{output: kubectl replace -f saved.yaml, contains: Conflict}]
        synonyms: [conflict, fails, rejected, stale resourceVersion]
      - text: {en: It succeeds and removes the label., zh-Hans: 成功，标签被去掉。}
        when: [{object: configmap/<name>, path: .metadata.labels.team, exists: false}]
        because: {en: That would happen only if the file had no resourceVersion., zh-Hans: 文件里没有 resourceVersion 时才会这样。}
        synonyms: [label is removed, overwrites, label is lost]
      - text: {en: It succeeds and keeps the label., zh-Hans: 成功，标签保留。}
        when: [{output: kubectl replace -f saved.yaml, contains: replaced}]
        because: {en: A replace doesn't merge changes., zh-Hans: replace 不会合并变更。}
        synonyms: [keeps the label, merges, 合并]
    explain:
      en: The file has a stale resourceVersion, so the API server rejects it instead of overwriting your teammate's change.
      zh-Hans: 文件中的 resourceVersion 已经过期，API 服务器会拒绝这次更新，以免覆盖同事的修改。

  - id: etcd-lease-expiry
    step: lease
    vars: {attached: [3, 4, 5], plain: [1, 2], total: <attached> + <plain>}
    world: small
    before:
      - ID=$(etcdctl lease grant 20 | cut -d' ' -f2); for i in $(seq <attached>); do etcdctl put /app/a$i 1 --lease $ID; done
      - for i in $(seq <plain>); do etcdctl put /app/b$i 1; done
    form: number
    ask:
      en: |
        There are <total> keys under `/app/`, and <attached> of them are attached to a 20-second lease that no client renews.

        ? How many keys are left after 30 seconds?
      zh-Hans: |
        `/app/` 下共有 <total> 个键，其中 <attached> 个绑定了一个 20 秒的租约，没有客户端续约。

        ? 30 秒后还剩几个键？
    run: sleep 30
    answer: {count: etcdctl get /app/ --prefix --keys-only | grep app}
    wrong:
      - {answer: <total>, because: {en: An expired lease takes its keys with it., zh-Hans: 租约到期时，绑定的键会一并删除。}}
      - {answer: 0, because: {en: Keys without a lease don't expire., zh-Hans: 没有绑定租约的键不会过期。}}
    explain:
      en: When a lease expires, etcd deletes exactly the keys that are attached to it.
      zh-Hans: 租约到期后，etcd 只删除绑定在该租约上的键。

  - id: etcd-write-path
    step: members
    source: https://raft.github.io/raft.pdf
    form: order
    ask:
      en: A client sends a write to an etcd follower. Put these steps in order.
      zh-Hans: 客户端向 etcd 的一个 Follower 发送了写请求。请按先后顺序排列。
    items:
      - text: {en: The follower forwards the request to the leader., zh-Hans: Follower 把请求转发给 Leader。}
        synonyms: [forward]
      - text: {en: The leader replicates the write to the followers., zh-Hans: Leader 把这次写入复制给各 Follower。}
        synonyms: [replicate, 复制, 同步]
      - text: {en: A quorum has the write on disk., zh-Hans: 多数派完成落盘。}
        synonyms: [quorum, commit, 提交]
      - text: {en: The client gets a response., zh-Hans: 客户端收到响应。}
        synonyms: [response, 返回]
    explain:
      en: The client hears back only after a quorum has stored the write, so an acknowledged write survives the loss of the leader.
      zh-Hans: 多数派落盘之后才会响应客户端，所以即使 Leader 故障，已确认的写入也不会丢失。

  - id: etcd-failure-tolerance
    step: four-members
    source: https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance
    vars: {tolerated: [1, 2, 3], half: <tolerated> + 1, members: <half> + <half>}
    form: number
    ask:
      en: An etcd cluster has <members> voting members. How many can fail without losing quorum?
      zh-Hans: 一个 etcd 集群有 <members> 个投票成员。最多坏几个还能保持多数派？
    answer: <tolerated>
    wrong:
      - {answer: <half>, because: {en: "That leaves exactly half, which isn't a majority.", zh-Hans: 那样正好剩下一半，没有过半。}}
    explain:
      en: A quorum is more than half of the members, so an even-sized cluster tolerates no more failures than the odd size below it.
      zh-Hans: 多数派必须超过半数，所以偶数个成员的容错能力，和少一个成员时一样。

  - id: etcd-without-quorum
    step: quorum
    source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
    form: choices
    ask:
      en: Two of three etcd members are down. Which of these still work?
      zh-Hans: etcd 的三个成员坏了两个。以下哪些还能正常工作？
    choices:
      - {text: {en: Running pods serve requests., zh-Hans: 已有的 Pod 处理请求。}, right: true, synonyms: [running pods, existing pods, pods serve, pods keep running]}
      - {text: {en: Services forward traffic to existing pods., zh-Hans: Service 把流量转发给已有的 Pod。}, right: true, synonyms: [Services, Services route traffic]}
      - text: {en: You can scale a Deployment., zh-Hans: 对 Deployment 扩容。}
        because: {en: Scaling is a write., zh-Hans: 扩容需要写入 etcd。}
        synonyms: [scale]
      - text: {en: Pods on a failed node are replaced., zh-Hans: 重建故障节点上的 Pod。}
        because: {en: "A replacement is a new object, which etcd can't store.", zh-Hans: 重建 Pod 要创建新对象，而 etcd 无法写入。}
        synonyms: [replaced, rescheduled, failed node]
    explain:
      en: Containers and forwarding rules are already in place on the nodes. Anything that changes an API object has to wait for a quorum.
      zh-Hans: 容器和转发规则已经在节点上生效，不受影响。凡是要修改 API 对象的操作，都得等多数派恢复。

  - id: etcd-replacement-order
    step: recover
    source: https://etcd.io/docs/v3.5/faq/#should-i-add-a-member-before-removing-an-unhealthy-member
    form: order
    ask:
      en: One of three etcd members has lost its disk. Put the steps to replace it in order.
      zh-Hans: etcd 的三个成员中有一个磁盘损坏。请按顺序排列替换该成员的步骤。
    items:
      - text: "`etcdctl member list`"
        synonyms: [list]
      - text: "`etcdctl member remove`"
        synonyms: [remove]
      - text: "`etcdctl member add`"
        synonyms: [add]
      - text: {en: Start etcd with an empty data directory., zh-Hans: 用空的数据目录启动 etcd。}
        synonyms: [start]
    explain:
      en: Find the failed member's ID and remove it first. Adding first would raise the quorum to three with only two members running, so etcd refuses.
      zh-Hans: 先查到故障成员的 ID 并移除。如果先添加，多数派会变成 3，而运行中的成员只有两个，所以 etcd 会拒绝。

  - id: etcd-snapshot-scope
    step: restore
    source: https://etcd.io/docs/v3.5/op-guide/recovery/
    form: choices
    ask:
      en: You restore last night's etcd snapshot. Which statements are true afterward?
      zh-Hans: 用昨晚的快照恢复 etcd 之后，以下哪些说法正确？
    choices:
      - {text: {en: A Secret that was deleted this morning is back., zh-Hans: 今早删除的 Secret 回来了。}, right: true, synonyms: [Secret, Secret is restored]}
      - {text: {en: A Deployment that was created this morning is gone., zh-Hans: 今早创建的 Deployment 消失了。}, right: true, synonyms: [Deployment, Deployment is gone]}
      - text: {en: Files that were deleted from a volume this morning are back., zh-Hans: 今早从卷里删除的文件回来了。}
        because: {en: "etcd stores the PersistentVolume object, not the volume's contents.", zh-Hans: etcd 只保存 PersistentVolume 对象，不保存卷里的数据。}
        synonyms: [files, volume, volume data is restored]
      - {text: {en: A ConfigMap that was edited this morning has its old values., zh-Hans: 今早修改的 ConfigMap 变回了旧值。}, right: true, synonyms: [ConfigMap, ConfigMap reverts]}
    explain:
      en: A restore returns every API object to the time of the snapshot. It doesn't merge, and it doesn't cover application data.
      zh-Hans: 恢复会让所有 API 对象回到保存快照的时刻，不做合并，也不涉及业务数据。
