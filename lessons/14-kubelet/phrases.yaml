# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  kubelet-down/stopped:
    It keeps running.: [nothing changes]
  mirror-pod:
    It keeps running.: [nothing changes, 只删了镜像 Pod]
  limits/started:
    The pod is evicted from the node.: [eviction]
    The container is killed.: [oomkilled, the kernel kills it, 被 OOM 杀掉]
    The container just runs more slowly.: [it slows down, 变慢]
  limits/killed:
    "The kubelet, in the same pod.": [kubelet, the kubelet restarts it, 靠 kubelet]
    "The ReplicaSet, with a new pod.": [rs makes a new pod, the replicaset does, replicaset 重建]
  eviction/started:
    "db (uses 4Gi, requests 5Gi)": [db, db since it uses the most]
    "batch (uses 2.5Gi, requests 256Mi)": [the batch pod, "batch, it's over its request", 驱逐 batch]
  eviction/tainted:
    "Its container restarts, as after an OOM kill.": [重启]
    It stays in the list as a failed pod.: [evicted, failed, it stays as failed, 留在列表里, 变成 failed]
    It's deleted right away.: [gets removed]
  termination/terminating:
    Right away.: [doesn't wait]
  termination/no-traffic:
    In a day: ["86400 seconds", "24 hours"]
    After about 30 seconds: [after the grace period, 宽限期过了被杀]

questions:
  wrong-port-of-liveness:
    RESTARTS keeps increasing:
      [容器会不停地重启, the restart count climbs, it's bounced over and over, an endless restart cycle, 反复被杀再拉起, 重启次数一直涨,
       陷入重启循环]
    "0/1 READY, RESTARTS 0":
      [unready but never restarted, never ready and never killed, unready with zero restarts, 未就绪但不重启, 没就绪也没被杀, 一直没就绪且零重启]
    "1/1 READY, RESTARTS 0": [perfectly healthy, it runs fine, ready and stable, 一切正常, 就绪且零重启, 跑得好好的]
  remove-static-pod:
    Remove its manifest from the node.:
      [delete the manifest file, take it out of staticPodPath, erase its definition on disk, get rid of its YAML on the host, 把 yaml 挪走,
       从 manifests 目录移出去, 删掉磁盘上的定义文件]
    Delete the pod with kubectl.:
      [remove the mirror pod, delete it through the API, use kubectl to kill it, 删掉镜像 Pod, 通过 API 删, 用 kubectl 干掉它]
    Stop its container with crictl.:
      [kill it through the runtime, halt it via the CRI, use crictl to kill it, 通过运行时停掉, 直接杀容器, 用 crictl 干掉它]
  qos-with-sidecar:
    burstable: [整个 Pod 算 Burstable]
  oom-exit-code:
    "137": [OOMKilled，退出码 137]
  first-to-be-evicted:
    A BestEffort pod that uses 50Mi:
      [肯定先驱逐 BestEffort 的, the one without requests, the lowest QoS class, the tiny 50Mi one, 没设 request 的, 尽力而为型, QoS 最低的]
    A Burstable pod that requests 1Gi and uses 3Gi:
      [the one 2Gi over, the one furthest above its request, the one using triple its reservation, 超用最多的, 多用了 2Gi 的, 可突发型的那个]
    A Guaranteed pod that requests 4Gi and uses 3.5Gi:
      [the biggest memory consumer, the highest QoS class, the one within its reservation, 内存占用最大的, QoS 最高的, 保证型的那个]
  time-after-prestop:
    "35": ["45 减 10，还剩 35 秒"]
  kubelet-stopped:
    node-2 is NotReady.: [the node shows as unhealthy, 节点未就绪]
    The pod still serves requests.: [the app still responds, 应用照常响应]
    The pod has moved to node-1.: [it's rescheduled elsewhere, 漂移到别的节点]
    The container was stopped with the kubelet.: [the container dies too, 容器跟着挂了]
  resize-keeps-qos:
    The API server rejects the change.:
      [denied because QoS is immutable, it fails validation, the resize isn't allowed, QoS 不可变所以改不了, 校验不通过, 不允许这么改]
    The pod becomes Burstable.: [its QoS is downgraded, it loses Guaranteed status, it drops a QoS class, QoS 降级, 变成可突发型, 不再是 Guaranteed]
    The container restarts with the new limit.:
      [the container is recreated with more CPU, it bounces to apply the limit, it's relaunched with the higher cap, 容器重建后生效,
       按新上限重新拉起, 容器重新跑一遍来应用限制]

followUps:
  static-pods/1:
    "It keeps running, and the pod object reappears": [继续运行]
    "It stops, and a ReplicaSet replaces it": [a replicaset recreates it, ReplicaSet 会重建]
    It stays down until you reapply the manifest: [it stays down]
  oomkilled-or-evicted/2:
    "It stays Failed, with no replacement": [it's failed for good, 一直是 Failed]
    It's scheduled to another node: [rescheduled elsewhere]
  image-pull-policy/1:
    "Old code on node-1, new code on node-2": [node-1 旧的，node-2 新的]
    New code on both nodes: [new on both, 都是新的]
    Still the old code on both nodes: [old everywhere, 都是旧代码]
