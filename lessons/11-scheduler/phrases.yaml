# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  pending:
    They're reserved for other pods.: [reserved, 被预留了]
    They don't have enough memory.: [out of memory, 内存不够]
    They don't have enough CPU.: [not enough cpu, insufficient cpu, cpu 不够]
  retry/terminating:
    Right away.: [doesn't wait, right now, 现在就绑定]
    After the old pod is gone.: [once the old one is gone, after the old pod terminates, once the old one has terminated, 等它退干净, 旧的删掉以后]
  filter-and-score:
    "node-1, the fullest": [it goes to node1]
    "node-2, the tightest fit": [node-2, the second node, 调度到 node-2]
    "node-3, the emptiest": [node 3, 节点 3]
  scheduled-once:
    It moves to node-3.: [it gets moved, 被迁走, 迁到 node-3]
    It keeps running on node-2.: [it stays on node-2, it stays where it is, "nothing, it stays put", 留在原地, 留在 node-2]
    It goes back to Pending.: [pending, 变成 pending]
  no-execute/tainted:
    Neither.: [none, none of them get evicted, 一个都不会]
    Only the web pod.: [只有 web]
    Both.: [all, 都被驱逐]
  no-execute/replacement:
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, no node fits, it can't be scheduled, 没人调度,
       调度不了, 调度不上去]
    It's bound to another node.: [goes to another node, 调度到别的节点]
  preemption/victim:
    It's bound to node-1 right away.: [scheduled immediately, 马上调度]
    It stays Pending for now.: [waits for the victims to exit, 等被抢占的退出, 还是 Pending]
  profiles:
    Two on each node.: [two each, "2 per node", spread evenly, 一边两个]
    All on one node.: [bin packed, all on the same node, packed onto one node, 都放在一个节点, 都挤在一个节点, 全挤在同一个节点上]

questions:
  label-taken-away:
    It keeps running.: [nothing changes, it stays where it is, nothing happens to it, it keeps running on that node, 不受影响]
  by-the-scheduler:
    It runs.: [it runs anyway because nodeName bypasses the scheduler]
    It stays Pending.: [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, 没人调度, 调度不了]
  cordoned:
    "New pods go to node-2., The pods on node-1 keep running.": [老的 Pod 照常跑，新 Pod 会去 node-2]
  no-execute-evicts:
    It goes back to Pending.: [it becomes pending again]
    It keeps running.: [nothing changes, "nothing happens, taints only affect new pods"]
    It's deleted.:
      [the taint evicts it, the taint evicts the pod, it gets evicted right away, it's evicted from the node, the pod gets kicked off the node,
       污点会把它驱逐]
  toleration-only-permits:
    "A taint with a toleration, and a label with required node affinity.":
      [a taint and node affinity, "taints, tolerations and node affinity", 污点加容忍，还要配节点亲和性]
    A taint and a toleration.: [just taint the nodes and give the pods a toleration]
  when-preemption-happens:
    It preempts a low-priority pod on node-1.: [会抢占低优先级的 Pod]
  unknown-scheduler-name:
    It never leaves Pending.: [没人调度它，会一直挂起]

followUps:
  filtering-and-scoring/1:
    "To node-2, which has room for it": [node-2, it lands on node 2, 去 node-2]
    "To node-1, which has the higher score": [会去 node-1]
    "Nowhere, until a node scores high enough": [it stays pending, 哪都不去]
  taints-or-affinity/1:
    "On either kind of node, with no guarantee": [anywhere, any node, 哪个节点都可以]
    On the GPU nodes only: [only gpu nodes, 只在 GPU 节点]
  priority-and-preemption/1:
    Preempts the low-priority pod despite the budget: [preempts it anyway, ignores the budget and preempts, 照样抢占]
    Waits until the budget allows a disruption: [it waits, 等着]
    Overcommits the node and keeps both pods: [keeps both, 两个都保留]
  priority-and-preemption/2:
    They run on as before: ["nothing, they keep running"]
    They're preempted anyway: [they get evicted, 会被抢占]
  requests-and-limits/1:
    It's throttled at 500m: [throttled to 500m, "capped at the limit, 500m", 限制在 500m]
    It's killed and restarted: [会被杀]
    It gets the full CPU: [it can use the whole cpu]
  requests-and-limits/2:
    "All four, because requests are what count": [all of them, "4, since requests count", 四个, 全都放得下]
    "Three, to leave some headroom": [three pods]
