# Node maintenance.
taint:
  summary: ["Add, change or remove taints on nodes.", "添加、修改或删除节点的污点。"]
  details: ["A taint is KEY[=VALUE]:EFFECT, where EFFECT is NoSchedule, PreferNoSchedule or NoExecute. A trailing - removes it.", "污点的格式为 KEY[=VALUE]:EFFECT，EFFECT 可以是 NoSchedule、PreferNoSchedule 或 NoExecute。在末尾加 - 表示删除。"]
  usage: "nodes (NAME | -l label | --all) KEY[=VALUE]:EFFECT... [options]"
  flags:
    all: ["Select all nodes.", "选择所有节点。"]
    overwrite: ["Allow replacing a taint that has the same key and effect.", "允许覆盖键和效果都相同的已有污点。"]
  examples:
    - ["Allow only pods that tolerate the taint to be scheduled on a node", "只允许容忍该污点的 Pod 调度到节点上", "kubectl taint nodes node-1 dedicated=shop:NoSchedule"]
    - ["Remove the taint with key dedicated and effect NoSchedule", "删除键为 dedicated、效果为 NoSchedule 的污点", "kubectl taint nodes node-1 dedicated:NoSchedule-"]
cordon:
  summary: ["Mark a node as unschedulable.", "把节点标记为不可调度。"]
  usage: "NODE [options]"
  examples:
    - ["Stop scheduling new pods on a node; existing pods keep running", "不再向节点调度新 Pod，已有的 Pod 继续运行", "kubectl cordon node-1"]
uncordon:
  summary: ["Mark a node as schedulable.", "把节点标记为可调度。"]
  usage: "NODE [options]"
  examples:
    - ["Allow new pods on a node after maintenance", "维护结束后恢复向节点调度 Pod", "kubectl uncordon node-1"]
drain:
  summary: ["Cordon a node and evict its pods for maintenance.", "封锁节点并驱逐其上的 Pod，以便维护。"]
  details: ["Evictions respect PodDisruptionBudgets. Static pods are not evicted. Afterward, run kubectl uncordon to make the node schedulable again.", "驱逐会遵守 PodDisruptionBudget，静态 Pod 不会被驱逐。维护结束后，运行 kubectl uncordon 恢复调度。"]
  usage: "NODE [options]"
  flags:
    delete-emptydir-data: ["Also evict pods that use emptyDir volumes. The data in those volumes is lost.", "同时驱逐使用 emptyDir 卷的 Pod，卷中的数据会丢失。"]
    disable-eviction: ["Delete pods instead of using the Eviction API. This bypasses PodDisruptionBudgets.", "直接删除 Pod，不使用 Eviction API。这会绕过 PodDisruptionBudget。"]
    force: ["Also evict pods that have no controller. These pods are not re-created.", "同时驱逐不受控制器管理的 Pod，这些 Pod 不会被重建。"]
    grace-period: ["Seconds to allow each pod for graceful termination. A negative value uses the pod's terminationGracePeriodSeconds.", "每个 Pod 优雅终止的宽限期（秒）。负数表示使用 Pod 的 terminationGracePeriodSeconds。"]
    ignore-daemonsets: ["Skip pods that a DaemonSet manages. Without this flag, such pods make the drain fail.", "跳过 DaemonSet 管理的 Pod。不加此选项时，存在这类 Pod 会导致命令失败。"]
    pod-selector: ["Evict only the pods that match this label selector.", "只驱逐匹配该标签选择器的 Pod。"]
    selector: ["Drain the nodes that match this label selector. To filter pods, use --pod-selector.", "排空匹配该标签选择器的节点。要筛选 Pod，请使用 --pod-selector。"]
    skip-wait-for-delete-timeout: ["Do not wait for pods whose deletionTimestamp is older than this many seconds. 0 waits for all pods.", "不再等待 deletionTimestamp 已超过指定秒数的 Pod。0 表示等待所有 Pod。"]
    timeout: ["How long to keep trying before failing, such as 5m. 0 waits indefinitely.", "超时时间，例如 5m，超时后报错。0 表示一直等待。"]
  examples:
    - ["Drain a node, leaving its DaemonSet pods running", "排空节点，保留 DaemonSet 的 Pod", "kubectl drain node-1 --ignore-daemonsets"]
    - ["Also evict pods that have no controller or that use emptyDir", "同时驱逐没有控制器或使用 emptyDir 的 Pod", "kubectl drain node-1 --ignore-daemonsets --force --delete-emptydir-data"]
