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
    It keeps running.:
      [nothing changes, it stays where it is, nothing happens to it, it keeps running on that node, 不受影响, it's unaffected, it carries on,
       selectors only matter at scheduling time, 照常跑, 原地不动, 只在调度时检查标签]
    It's evicted and goes back to Pending.:
      [kicked off and left waiting, thrown back in the queue, it loses its node and waits, 被踢掉等待调度, 赶下节点重新排队, 被赶走后挂起]
  by-the-scheduler:
    It runs.:
      [it runs anyway because nodeName bypasses the scheduler, the taint is ignored, the kubelet just launches it, it comes up regardless,
       污点拦不住, kubelet 直接拉起, 照样跑起来]
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, 没人调度, 调度不了, unschedulable,
       FailedScheduling, the taint keeps it waiting, 一直挂起, 被污点挡着干等, 卡在等待调度]
    The API server rejects it.: [admission denies it, a validation error, the create request is refused, 准入不通过, 提交时就报错, 校验失败]
  cordoned:
    "New pods go to node-2., The pods on node-1 keep running.": [老的 Pod 照常跑，新 Pod 会去 node-2]
    The pods on node-1 keep running.: [current workloads are untouched, 存量 Pod 不受影响]
    New pods go to node-2.: [future pods land elsewhere, 之后的 Pod 去另一台]
    node-1 is NotReady.: [the node turns unhealthy, 节点未就绪]
    The pods on node-1 are evicted.: [the node gets drained, 节点被排空]
  no-execute-evicts:
    It goes back to Pending.:
      [it becomes pending again, it's requeued, it awaits rescheduling, it waits for another node, 重新排队, 等待再次调度, 变回挂起状态]
    It keeps running.:
      [nothing changes, "nothing happens, taints only affect new pods", it's unaffected, it carries on, it's left alone, 照常跑, 不受影响, 原地不动]
    It's deleted.:
      [the taint evicts it, the taint evicts the pod, it gets evicted right away, it's evicted from the node, the pod gets kicked off the node,
       污点会把它驱逐, it's terminated, gone for good, it's removed, 直接被干掉, Pod 没了, 被终止并清除]
  toleration-only-permits:
    "A taint with a toleration, and a label with required node affinity.":
      [a taint and node affinity, "taints, tolerations and node affinity", 污点加容忍，还要配节点亲和性, repel others and pin mine,
       taint the nodes and pin the pods, tolerations plus a node selector, 既排斥别人又绑定自己, 污点容忍加节点选择器, 污点和亲和性缺一不可]
    A taint and a toleration.:
      [just taint the nodes and give the pods a toleration, tainting is enough, tolerating the taint suffices, taints alone, 打污点加容忍就够,
       光靠污点机制, 污点就行不用亲和性]
    A label and required node affinity.:
      [hard affinity alone, a node selector is enough, just pin them by label, 硬亲和就够, 光靠节点选择器, 按标签绑定就行]
    A PriorityClass with a high value.: [rely on preemption, make them outrank other pods, set priorityClassName, 调高优先级, 靠抢占, 配个高优先级类]
  when-preemption-happens:
    It preempts a low-priority pod on node-1.:
      [会抢占低优先级的 Pod, it kicks out a less important pod, it picks a victim, it bumps a lesser pod, 挤掉低优的, 踢掉一个腾位置, 挑一个牺牲者]
    It binds the pod to node-2 and preempts nothing.:
      [it uses the free node, placed with no victims, it lands where there's space, 直接去空闲节点, 有空位就不用抢, 放到有余量的那台]
    It moves a pod from node-1 to node-2.:
      [it migrates an existing pod, it rebalances the nodes, it relocates a running pod, 把旧 Pod 挪过去, 迁移现有 Pod, 搬一个老的到另一台]
  unknown-scheduler-name:
    It never leaves Pending.:
      [没人调度它，会一直挂起, nobody picks it up, it waits forever, it remains unassigned, 无人认领, 永远分不到节点, 一直干等]
    The default scheduler places it.:
      [kube-scheduler takes over, the built-in scheduler handles it, the standard one steps in, kube-scheduler 接管, 自带的调度器兜底,
       交给内置调度器]
    The API server rejects it.: [admission denies it, it fails validation, the create request is refused, 准入不通过, 提交时就报错, 校验失败]
  no-node-fits:
    It runs on node-2.:
      [it's retried and placed, it binds to the labeled node, it comes up by itself, 自动调度成功, 落到打了标签的节点, 重试后跑起来]
    It stays Pending until you recreate it.:
      [the scheduler never retries, stuck unless I redeploy, I have to delete and reapply it, 调度器不会重试, 得删了再建, 不重新提交就一直卡着]
    It was rejected when you created it.: [admission denied it, it never existed, it failed validation, 根本没建出来, 准入没通过, 提交时就报错]
  most-allocated:
    To pack all the pods onto fewer nodes.:
      [fill busy machines first, free up whole machines, reduce fragmentation, 先塞满一台, 腾出空机器好缩容, 减少资源碎片]
    To let requests exceed a node's allocatable resources.:
      [oversubscribe the machines, overbook capacity, ask for more than a node has, 超额分配, 突破容量上限, 资源超售]
    To schedule by actual CPU usage.:
      [load-aware placement, use live metrics, go by measured consumption, 负载感知调度, 看实时负载, 根据监控指标调度]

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
