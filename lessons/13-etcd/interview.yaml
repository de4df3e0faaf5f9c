format: 1

worlds:
  shop:
    nodes: 1
    age: 20
    lines: ["kubectl create deployment shop --image=nginx:1.27 --replicas=3"]

questions:
  # https://etcd.io/docs/v3.5/faq/
  - id: etcd
    lesson: etcd
    step: members
    topics: [etcd]
    ask: {en: "What does etcd do in Kubernetes, and why run three or five members?", zh-Hans: etcd 在 Kubernetes 中起什么作用？为什么通常部署三个或五个成员？}
    answer:
      en: etcd is the strongly consistent key-value store that holds every API object, and the API server is the only component that talks to it. It replicates with Raft, so a write commits once a majority has it on disk. Three members tolerate one failure, and five tolerate two. An even number doesn't help, since four still tolerate only one, and larger clusters write more slowly.
      zh-Hans: etcd 是强一致的键值存储，保存所有 API 对象，组件中只有 API 服务器访问它。成员之间用 Raft 复制数据，多数派落盘后写入才算提交。三个成员容忍一个故障，五个容忍两个。偶数没有意义，四个成员也只能容忍一个；成员再多，写入反而更慢。
    points:
      - en: It stores all API objects, and only the API server talks to it.
        zh-Hans: 保存所有 API 对象，只有 API 服务器访问
      - en: Raft commits a write once a quorum has it.
        zh-Hans: Raft 要求多数派确认写入
      - en: Three members tolerate one failure, and five tolerate two.
        zh-Hans: 三个成员容忍一个故障，五个容忍两个
      - en: An even size adds no fault tolerance.
        zh-Hans: 偶数个成员不会提高容错能力
    followUps:
      - ask: {en: "You grow etcd from three members to four. How many members can now fail without stopping writes?", zh-Hans: "etcd 从三个成员扩到四个。现在最多坏几个成员还能写入？"}
        step: four-members
        right: {en: "One member", zh-Hans: "一个"}
        wrong:
          - {en: "Two members", zh-Hans: "两个"}
          - {en: "Three members", zh-Hans: "三个"}
        explain: {en: "A majority of four is three, so the cluster still tolerates one failure. Tolerating two takes five members.", zh-Hans: "四个成员的多数派是三个，所以仍然只能容忍一个故障。要容忍两个，需要五个成员。"}
      - ask: {en: "You grow etcd from three members to seven. What happens to write performance?", zh-Hans: "把 etcd 从 3 个成员扩到 7 个。写入性能会怎样？"}
        step: four-members
        right: {en: "It drops, because more members must confirm", zh-Hans: "下降，因为要等更多成员确认"}
        wrong:
          - {en: "It improves, because data is sharded", zh-Hans: "提高，因为数据被分片"}
          - {en: "It improves, because there are more leaders", zh-Hans: "提高，因为 Leader 变多"}
        explain: {en: "Every member stores all the data, and each write waits for a majority. More members buy fault tolerance.", zh-Hans: "每个成员都保存全部数据，每次写入都要等多数派确认。增加成员换来的是容错能力。"}
    next:
      # https://etcd.io/docs/v3.5/tuning/ and https://etcd.io/docs/v3.5/op-guide/hardware/
      ask: {en: "etcd keeps electing new leaders. What do you check?", zh-Hans: etcd 频繁切换 Leader，你会排查什么？}
      answer:
        en: Disk latency first, especially WAL fsync times, because a slow disk makes the leader miss heartbeats. Then network latency between members, and CPU contention. The usual fix is a dedicated SSD.
        zh-Hans: 先看磁盘延迟，尤其是 WAL 的 fsync 耗时，磁盘慢会让 Leader 来不及发心跳。再看成员之间的网络延迟和 CPU 争用。常见的解决办法是给 etcd 单独配 SSD。
    show:
      world: shop
      run: ["etcdctl get /registry/pods/default --prefix --keys-only", "etcdctl member list | cut -d, -f1-4"]
      words:
        en: Each pod is one key. This cluster has a single member, so it can't tolerate any failure.
        zh-Hans: 每个 Pod 对应一个键。这个集群只有一个成员，没有容错能力。

  # https://kubernetes.io/docs/reference/using-api/api-concepts/
  - id: etcd-resource-version
    lesson: etcd
    step: revision
    topics: [etcd]
    ask: {en: "What is resourceVersion, and what is it used for?", zh-Hans: resourceVersion 是什么？有什么用？}
    answer:
      en: It identifies a version of an object, and it comes from the etcd revision that last modified the object's key. It has two uses. Updates use it for optimistic concurrency, so if the object has changed since I read it, I get a 409 Conflict and retry. Watches use it as a position, so a client can list once and then receive every later change, even across a reconnect.
      zh-Hans: resourceVersion 标识对象的版本，来自 etcd 中最近一次修改该键时的修订版本。用途有两个。一是乐观锁：读取之后对象被别人改过，更新就会返回 409 Conflict，需要重新读取再试。二是标记 watch 的位置：客户端 list 一次，之后就能收到所有变更，断线也能续上。
    points:
      - en: It comes from etcd's global revision.
        zh-Hans: 来自 etcd 的全局修订版本
      - en: A stale update gets 409 Conflict.
        zh-Hans: 版本过期的更新返回 409 Conflict
      - en: Watches start and resume from it.
        zh-Hans: watch 从指定版本开始或续传
    followUps:
      - ask: {en: "Two clients read an object at the same resourceVersion. Each changes a different field and sends a full update with that version. What happens to the second update?", zh-Hans: "两个客户端读到同一 resourceVersion 的对象，各改一个不同的字段，再带着这个版本提交完整更新。后到的更新会怎样？"}
        step: transaction
        right: {en: "It fails with 409 Conflict", zh-Hans: "失败，返回 409 Conflict"}
        wrong:
          - {en: "It overwrites the first", zh-Hans: "覆盖先到的更新"}
          - {en: "It's merged with the first", zh-Hans: "与先到的更新合并"}
        explain: {en: "The first update changed the resourceVersion, so the second is stale, whichever field it touches. That client has to read again and retry.", zh-Hans: "第一次更新改变了 resourceVersion，第二次不论改哪个字段都已过期，客户端必须重新读取再试。"}
      - ask: {en: "An object's resourceVersion goes from 1000 to 1500. How many times was it changed?", zh-Hans: "一个对象的 resourceVersion 从 1000 变成了 1500。这个对象被修改了多少次？"}
        right: {en: "It can't be told from that", zh-Hans: "无法由此得知"}
        wrong:
          - {en: "Exactly 500 times", zh-Hans: "正好 500 次"}
          - {en: "Once for each rollout revision", zh-Hans: "每个发布版本一次"}
        explain: {en: "The number comes from etcd's revision, which all keys share. Writes to other objects advance it too.", zh-Hans: "这个数字来自 etcd 的修订版本，由所有键共用。写入其他对象也会让修订版本增加。"}
    next:
      ask: {en: "What if a watch asks for a version that's too old?", zh-Hans: 如果 watch 指定的版本太旧呢？}
      answer:
        en: History is kept for only a few minutes, so the API server returns 410 Gone. The client lists again and watches from the new version. Informers do that automatically.
        zh-Hans: 历史版本只保留几分钟，API 服务器会返回 410 Gone。客户端需要重新 list，再从新版本开始 watch。Informer 会自动完成这个过程。
    show:
      world: shop
      run:
        - kubectl get deployment shop -o json | jq .metadata.resourceVersion
        - etcdctl get /registry/deployments/default/shop -w json | jq '.kvs[0].mod_revision'
      words:
        en: The API server and etcd report the same number.
        zh-Hans: API 服务器和 etcd 给出的是同一个数字。

  # https://etcd.io/docs/v3.5/op-guide/failures/
  - id: etcd-quorum-loss
    lesson: etcd
    step: quorum
    topics: [etcd]
    ask: {en: "What happens to a cluster when etcd loses quorum?", zh-Hans: etcd 失去多数派后，集群会怎样？}
    answer:
      en: The control plane stalls. etcd can't commit writes or serve consistent reads, so API requests time out, and there's no scheduling, scaling or replacement of pods. Running pods and existing Service rules keep working, because traffic doesn't go through the control plane. I'd first try to bring the failed members back with their data. If a majority is gone for good, I'd restore from a snapshot.
      zh-Hans: 控制平面会停摆。etcd 无法提交写入，也无法提供一致性读，API 请求超时，调度、扩缩容和 Pod 重建都会停止。业务流量不经过控制平面，所以已有的 Pod 和 Service 转发规则照常工作。我会先尝试带着原有数据拉起故障成员；如果多数成员彻底损坏，就用快照恢复。
    points:
      - en: Writes and consistent reads fail.
        zh-Hans: 写入和一致性读都会失败
      - en: Scheduling, scaling and pod replacement stop.
        zh-Hans: 调度、扩缩容和 Pod 重建停止
      - en: Running pods keep serving traffic.
        zh-Hans: 已有的 Pod 继续处理流量
      - en: Recover the members, or restore a snapshot.
        zh-Hans: 恢复故障成员，或用快照恢复
    followUps:
      - ask: {en: "Two of three etcd members are down. You run `kubectl scale` while customers use the app. What works?", zh-Hans: "三个 etcd 成员坏了两个。你执行 `kubectl scale`，同时用户在访问应用。哪些操作能成功？"}
        right: {en: "The customers' requests, but not the scaling", zh-Hans: "用户访问成功，扩容失败"}
        wrong:
          - {en: "The scaling, but not the customers' requests", zh-Hans: "扩容成功，用户访问失败"}
          - {en: "Both, thanks to the surviving member", zh-Hans: "都成功，还有一个成员在"}
          - {en: "Neither, since the pods are stopped", zh-Hans: "都失败，Pod 已被停止"}
        explain: {en: "One member of three can't commit a write. Running pods and existing Service rules don't depend on etcd.", zh-Hans: "三个成员只剩一个，无法提交写入。运行中的 Pod 和已有的 Service 规则不依赖 etcd。"}
      # https://etcd.io/docs/v3.4/op-guide/runtime-configuration/
      - ask: {en: "The disks of two of your three etcd members are destroyed. How do you get a working control plane back?", zh-Hans: "三个 etcd 成员中，有两个的磁盘彻底损坏。怎样恢复控制平面？"}
        step: restore
        right: {en: "Restore a new etcd cluster from a snapshot", zh-Hans: "用快照恢复出新的 etcd 集群"}
        wrong:
          - {en: "Wait for the survivor to elect itself leader", zh-Hans: "等幸存的成员自己当选 Leader"}
          - {en: "Add two members with `etcdctl member add`", zh-Hans: "用 `etcdctl member add` 加两个成员"}
        explain: {en: "Elections and membership changes both need a quorum. When the majority is gone for good, you restore a snapshot.", zh-Hans: "选主和成员变更都需要多数派。多数成员永久丢失时，就要从快照恢复。"}
      - ask: {en: "etcd has lost its quorum, and a container in a running pod crashes. What happens?", zh-Hans: "etcd 失去了多数派，这时某个运行中的 Pod 里有容器崩溃了。会怎样？"}
        lesson: architecture
        step: api-server
        right: {en: "The kubelet restarts it", zh-Hans: "kubelet 重启这个容器"}
        wrong:
          - {en: "It stays down until etcd recovers", zh-Hans: "一直停着，直到 etcd 恢复"}
          - {en: "The pod is replaced on another node", zh-Hans: "在其他节点上重建 Pod"}
        explain: {en: "The kubelet already has the pod's spec, and needs no API call for a restart. It just can't report the new status.", zh-Hans: "kubelet 已经有 Pod 的定义，重启容器不需要调用 API，只是无法上报新状态。"}
    next:
      ask: {en: "Why can't the surviving member just carry on?", zh-Hans: 剩下的成员为什么不能继续工作？}
      answer:
        en: It can't tell a crash from a network partition. The others might still be committing writes, and accepting its own would cause a split brain.
        zh-Hans: 剩下的成员分不清对方是宕机还是网络分区。其他成员可能仍在提交写入，这边再接受写入就会脑裂。
    show:
      fails:
        - kubectl create namespace test --request-timeout=10s 2>&1 | cut -c1-160
      world: ha
      run:
        - stop etcd@cp-2
        - stop etcd@cp-3
        - kubectl create namespace test --request-timeout=10s 2>&1 | cut -c1-160
      words:
        en: With two of three members stopped, the write can't commit.
        zh-Hans: 三个成员停了两个，写入无法提交。

  # https://etcd.io/docs/v3.5/op-guide/runtime-configuration/
  - id: etcd-member-replacement
    lesson: etcd
    step: recover
    topics: [etcd]
    ask: {en: "How do you replace a failed etcd member?", zh-Hans: 如何替换故障的 etcd 成员？}
    answer:
      en: I confirm that the other members still have a quorum, and take a snapshot. Then I remove the failed member by ID, add the new one with `member add`, and start it with an empty data directory and the cluster state set to `existing`. It catches up from the leader. I remove before I add, because adding first would raise the quorum while a member is still down.
      zh-Hans: 先确认其余成员仍构成多数派，并保存一份快照。然后按 ID 移除故障成员，用 `member add` 添加新成员，再以空的数据目录启动，集群状态设为 `existing`，新成员会从 Leader 同步数据。一定要先移除、后添加，否则故障成员还在，多数派的门槛却提高了。
    points:
      - en: Membership changes need a quorum.
        zh-Hans: 成员变更需要多数派
      - en: Remove the failed member before adding one.
        zh-Hans: 先移除故障成员，再添加新成员
      - en: The new member starts with an empty data directory.
        zh-Hans: 新成员用空的数据目录启动
    followUps:
      - ask: {en: "One of three etcd members is dead. If you added a voting member before removing it, how many members would a write need?", zh-Hans: "三个 etcd 成员坏了一个。假如不先移除就添加一个有投票权的成员，写入需要几个成员确认？"}
        right: {en: "Three members", zh-Hans: "三个"}
        wrong:
          - {en: "Two members", zh-Hans: "两个"}
          - {en: "Four members", zh-Hans: "四个"}
        explain: {en: "The dead member still counts, so the size is four and the quorum is three, with just two running. That's why you remove first.", zh-Hans: "故障成员仍然计入总数，四个成员的多数派是三个，而运行中的只有两个。所以要先移除，再添加。"}
      - ask: {en: "You removed a failed member and added its replacement. What should its data directory contain when it starts?", zh-Hans: "你移除了故障成员，并添加了新成员。新成员启动时，数据目录里应该有什么？"}
        right: {en: "Nothing, not even old data", zh-Hans: "什么都没有"}
        wrong:
          - {en: "The failed member's files", zh-Hans: "故障成员的文件"}
          - {en: "A restored snapshot", zh-Hans: "恢复出来的快照"}
        explain: {en: "It has a new member ID and gets the data from the leader. Restoring a snapshot creates a separate cluster.", zh-Hans: "新成员有新的 ID，数据从 Leader 同步。恢复快照会创建另一个集群。"}
    next:
      ask: {en: "What is a learner?", zh-Hans: 什么是 Learner？}
      answer:
        en: A member that receives data but doesn't vote, so adding it doesn't change the quorum. Once it has caught up, you promote it with `etcdctl member promote`.
        zh-Hans: Learner 只同步数据，不参与投票，所以添加时不影响多数派。数据追上之后，再用 `etcdctl member promote` 提升为投票成员。
    show:
      world: ha
      run:
        - ssh cp-1 sudo etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key member list | cut -d, -f1-3
      words:
        en: The first column is the ID that `member remove` takes. With three members, the other two keep a quorum during the replacement.
        zh-Hans: 第一列就是 `member remove` 需要的 ID。替换期间，其余两个成员仍构成多数派。

  # https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
  # https://etcd.io/docs/v3.5/op-guide/recovery/#restoring-with-revision-bump
  - id: etcd-backup-strategy
    lesson: etcd
    step: restore
    topics: [etcd]
    ask: {en: "How do you back up and restore etcd?", zh-Hans: 如何备份和恢复 etcd？}
    answer:
      en: I run `etcdctl snapshot save` against one healthy member, on a schedule and before upgrades. Snapshots contain Secrets, so I encrypt them and store them off the cluster. To restore, I stop the API servers, run `etcdutl snapshot restore` into a new data directory on every member, point etcd at it, and restart the control plane. I pass `--bump-revision` and `--mark-compacted`, so that revisions don't go backward and controllers rebuild their caches. A restore rolls back the whole cluster, so I rehearse it regularly.
      zh-Hans: 定时及升级前用 `etcdctl snapshot save` 保存快照，加密后存到集群之外。恢复时先停止 API 服务器，在每个成员上用 `etcdutl snapshot restore` 生成新的数据目录，并加 `--bump-revision` 和 `--mark-compacted`，以免控制器沿用旧缓存。再切换目录，重启控制平面。整个集群都会回滚，要定期演练。
    points:
      - en: Take snapshots regularly and store them securely elsewhere.
        zh-Hans: 定期保存快照，加密后异地存放
      - en: A restore creates a new data directory.
        zh-Hans: 恢复会生成新的数据目录
      - en: Stop the API servers and restore every member.
        zh-Hans: 停止 API 服务器，恢复每个成员
      - en: The whole cluster rolls back.
        zh-Hans: 整个集群都会回滚
    followUps:
      - ask: {en: "You take a snapshot at 02:00, create a Deployment at 09:00, and restore the snapshot at 10:00. What happens to that Deployment?", zh-Hans: "02:00 做了快照，09:00 创建了一个 Deployment，10:00 用快照恢复。这个 Deployment 会怎样？"}
        right: {en: "It's gone until you apply it again", zh-Hans: "消失，需要重新 apply"}
        wrong:
          - {en: "It stays, because a restore merges the data", zh-Hans: "保留下来，因为恢复会合并数据"}
          - {en: "It's rebuilt from its running pods", zh-Hans: "根据运行中的 Pod 重建出来"}
        explain: {en: "A restore takes every API object back to the time of the snapshot. Nothing rebuilds objects from what runs on the nodes.", zh-Hans: "恢复会让所有 API 对象回到快照时刻。没有组件会根据节点上运行的内容反推出 Deployment。"}
      - ask: {en: "How do you restore a snapshot to a three-member etcd cluster?", zh-Hans: "怎样把快照恢复到 3 个成员的 etcd 集群？"}
        right: {en: "Into a new data directory on every member", zh-Hans: "在每个成员上恢复到新的数据目录"}
        wrong:
          - {en: "On the leader, which replicates it", zh-Hans: "在 Leader 上恢复，再由 Leader 复制"}
          - {en: "Through the running API server", zh-Hans: "通过运行中的 API 服务器导入"}
        explain: {en: "A restore is offline and starts a new cluster. Stop the API servers, and restore the same snapshot everywhere.", zh-Hans: "恢复是离线操作，得到的是一个新集群。先停止 API 服务器，再在每个成员上恢复同一份快照。"}
      - ask: {en: "Which of these is missing from an etcd snapshot?", zh-Hans: "etcd 快照不包含下面哪一项？"}
        right: {en: "The files in PersistentVolumes", zh-Hans: "PV 里的文件"}
        wrong:
          - {en: "The values of Secrets", zh-Hans: "Secret 的值"}
          - {en: "The objects of custom resource types", zh-Hans: "自定义资源"}
        explain: {en: "A snapshot has every API object, including Secrets, but no application data. Volumes need their own backups.", zh-Hans: "快照包含所有 API 对象，包括 Secret，但没有应用数据。卷需要单独备份。"}
    next:
      ask: {en: "What does a snapshot leave out?", zh-Hans: 快照不包含哪些内容？}
      answer:
        en: The data in volumes, container images, and files on the nodes, including the cluster's CA and the configuration for encryption at rest. Those need their own backups.
        zh-Hans: 卷里的数据、容器镜像，以及节点上的文件，包括集群 CA 和静态加密的配置。这些都要另行备份。
    show:
      world: shop
      run: ["etcdctl snapshot save backup.db 2>/dev/null", etcdutl snapshot status backup.db -w table]
      words:
        en: A snapshot is a single file that holds the whole store as of one revision.
        zh-Hans: 快照是单个文件，包含某个修订版本时的全部数据。
