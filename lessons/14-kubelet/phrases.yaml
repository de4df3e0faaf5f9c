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
    RESTARTS keeps increasing: [容器会不停地重启]
  remove-static-pod:
    Remove its manifest from the node.: [delete the manifest file]
  qos-with-sidecar:
    burstable: [整个 Pod 算 Burstable]
  oom-exit-code:
    "137": [OOMKilled，退出码 137]
  first-to-be-evicted:
    A BestEffort pod that uses 50Mi: [肯定先驱逐 BestEffort 的]
  time-after-prestop:
    "35": ["45 减 10，还剩 35 秒"]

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
