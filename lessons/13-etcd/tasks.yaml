format: 1
topic: cluster
lesson: etcd

tasks:
  # etcd v3.5, etcdctl/README.md, MOVE-LEADER.
  - id: etcd-transfer-leader
    weight: 4
    step: election
    vars: {index: [2, 3]}
    world: ha
    title: {en: Transfer etcd leadership, zh-Hans: 转移 etcd 的 Leader}
    ask:
      en: |
        etcd runs on `cp-1`, `cp-2` and `cp-3`. Make the member on `cp-<index>` the leader. All three members must be healthy afterward.

        You can reach the nodes with `ssh`. The certificates are in `/etc/kubernetes/pki/etcd`.
      zh-Hans: |
        etcd 运行在 `cp-1`、`cp-2` 和 `cp-3` 上。请让 `cp-<index>` 上的成员成为 Leader，完成后三个成员都必须健康。

        可以用 `ssh` 登录节点，证书在 `/etc/kubernetes/pki/etcd` 中。
    marks:
      - words: {en: "cp-<index> is the leader of three healthy members", zh-Hans: cp-<index> 是 Leader，且三个成员都健康}
        when:
          - output: on cp-<index> etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint status | cut -d, -f9
            contains: "true"
          - lines: on cp-<index> etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health --cluster 2>/dev/null | grep 'is healthy'
            equals: 3
    solution:
      - ssh cp-1
      - export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
      - etcdctl move-leader $(etcdctl member list | grep cp-<index> | cut -d, -f1)
      - exit
    others:
      - - ID=$(on cp-<index> etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint status | cut -d, -f2)
        - kubectl exec -n kube-system etcd-cp-1 -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key move-leader $ID
    attempts:
      - {lines: on cp-1 mv /etc/kubernetes/manifests/etcd.yaml /tmp, earns: 0}
      - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key move-leader cp-<index>
        earns: 0
    explain:
      en: "`move-leader` takes a member ID from `etcdctl member list`, and you have to send it to the current leader."
      zh-Hans: "`move-leader` 的参数是 `etcdctl member list` 列出的成员 ID，而且命令必须发给当前的 Leader。"

  # https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#error-cases-when-adding-members
  - id: etcd-unstarted-member
    weight: 6
    step: recover
    vars: {host: [14, 15, 16]}
    world: ha
    before:
      - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member add spare --peer-urls=https://192.168.56.<host>:2380
    title: {en: Restore etcd's fault tolerance, zh-Hans: 恢复 etcd 的容错能力}
    ask:
      en: |
        A teammate started to expand etcd and never finished. Now it would lose quorum if `cp-1`, `cp-2` or `cp-3` failed. Fix it so that these three are its only members, and all of them are healthy voting members.

        You can reach the nodes with `ssh`. The certificates are in `/etc/kubernetes/pki/etcd`.
      zh-Hans: |
        一次 etcd 扩容中途放弃了。现在 `cp-1`、`cp-2`、`cp-3` 中任何一台故障，etcd 都会失去多数派。请修复这个问题，让 etcd 只有这三个成员，并且都是健康的投票成员。

        可以用 `ssh` 登录节点，证书在 `/etc/kubernetes/pki/etcd` 中。
    marks:
      - words: {en: "cp-1, cp-2 and cp-3 are the only members, and all are healthy", zh-Hans: 成员只有 cp-1、cp-2 和 cp-3，且全部健康}
        when:
          - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list
            equals: 3
          - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep 'false$'
            equals: 3
          - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health --cluster 2>/dev/null | grep 'is healthy'
            equals: 3
    solution:
      - ssh cp-1
      - export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
      - etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)
      - exit
    others:
      - - ID=$(on cp-2 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep 56.<host> | cut -d, -f1)
        - kubectl exec -n kube-system etcd-cp-2 -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member remove $ID
    attempts:
      - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member remove 16946dc3570ef393
        earns: 0
      - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member add extra --peer-urls=https://192.168.56.19:2380
        earns: 0
    explain:
      en: "`etcdctl member list` shows a fourth member that never started. It raises the quorum to three, so remove it."
      zh-Hans: "`etcdctl member list` 显示有第四个成员，而且从未启动。这个成员把多数派抬高到了 3，移除即可。"

  # https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#replace-a-failed-machine
  - id: etcd-rejoin-member
    weight: 8
    step: recover
    vars: {index: [2, 3]}
    world: ha
    before:
      - on cp-<index> mv /etc/kubernetes/manifests/etcd.yaml /root/etcd.yaml
      - sleep 5
      - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member remove $(on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep cp-<index> | cut -d, -f1)
    title: {en: Add an etcd member back, zh-Hans: 把 etcd 成员重新加入集群}
    ask:
      en: |
        The etcd member on `cp-<index>` was removed from the cluster, and its manifest was moved to `/root/etcd.yaml`. Its old data is still in `/var/lib/etcd`.

        Add it back with the peer URL `https://192.168.56.1<index>:2380`, so that etcd has three healthy voting members. You can reach the nodes with `ssh`. The certificates are in `/etc/kubernetes/pki/etcd`.
      zh-Hans: |
        `cp-<index>` 上的 etcd 成员已被移出集群，清单被移到了 `/root/etcd.yaml`，旧数据还在 `/var/lib/etcd` 中。

        请以 peer URL `https://192.168.56.1<index>:2380` 把该成员重新加入集群，让 etcd 有三个健康的投票成员。可以用 `ssh` 登录节点，证书在 `/etc/kubernetes/pki/etcd` 中。
    marks:
      - words: {en: "The member list includes the peer URL of cp-<index>", zh-Hans: 成员列表中有 cp-<index> 的 peer URL}
        when:
          - output: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list
            matches: {$word: "https://192.168.56.1<index>:2380"}
      - points: 3
        words: {en: etcd has three healthy voting members, zh-Hans: etcd 有三个健康的投票成员}
        when:
          - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep 'false$'
            equals: 3
          - lines: on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key endpoint health --cluster 2>/dev/null | grep 'is healthy'
            equals: 3
    waive:
      drop sed *--initial-cluster*: A real member needs these flags, but the model ignores them.
    solution:
      - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member add cp-<index> --peer-urls=https://192.168.56.1<index>:2380
      - ssh cp-<index>
      - rm -rf /var/lib/etcd/member
      - sed -i '/--initial-cluster-state/d; s#^\( *\)- --name=.*#&\n\1- --initial-cluster-state=existing#' /root/etcd.yaml
      - sed -i 's#--initial-cluster=.*#--initial-cluster=cp-1=https://192.168.56.11:2380,cp-2=https://192.168.56.12:2380,cp-3=https://192.168.56.13:2380#' /root/etcd.yaml
      - mv /root/etcd.yaml /etc/kubernetes/manifests
      - exit
    others:
      - - on cp-<index> mv /var/lib/etcd /var/lib/etcd-old
        - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member add cp-<index> --learner --peer-urls=https://192.168.56.1<index>:2380
        - on cp-<index> sed -i '/--initial-cluster-state/d; s#^\( *\)- --name=.*#&\n\1- --initial-cluster-state=existing#' /root/etcd.yaml
        - on cp-<index> sed -i 's#--initial-cluster=.*#--initial-cluster=cp-1=https://192.168.56.11:2380,cp-2=https://192.168.56.12:2380,cp-3=https://192.168.56.13:2380#' /root/etcd.yaml
        - on cp-<index> mv /root/etcd.yaml /etc/kubernetes/manifests
        - sleep 20
        - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member promote $(on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member list | grep cp-<index> | cut -d, -f1)
    attempts:
      - {lines: on cp-<index> mv /root/etcd.yaml /etc/kubernetes/manifests, earns: 0}
      - lines:
          - on cp-1 etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key member add cp-<index> --peer-urls=https://192.168.56.1<index>:2380
          - on cp-<index> mv /root/etcd.yaml /etc/kubernetes/manifests
        earns: 25
    explain:
      en: The old data directory holds the removed member's ID, which the cluster rejects. Run `member add`, clear the directory, and start etcd with the settings that `member add` prints.
      zh-Hans: 旧数据目录里记着已被移除的成员 ID，集群会拒绝这个 ID。应当运行 `member add`，清空数据目录，再按 `member add` 输出的配置启动 etcd。
