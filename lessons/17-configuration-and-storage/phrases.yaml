# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  scene/bound:
    It holds the container back.: [waits for the configmap, doesn't start, containercreating, 容器先不启动]
  scene/stuck:
    This one.: [this pod, the same pod, 还是这个, 原来那个]
    A replacement.: [新建的, 新的 Pod]
  updates:
    In the variable and in both files.: [everywhere, 环境变量和文件都能]
    In both files.: [两个文件里]
    Only in /config/LOG_LEVEL.: [LOG_LEVEL]
    Nowhere.: [都看不到]
  base64:
    The cluster's encryption key.: [要密钥, 需要密钥]
    Access to the pod.: [pod access]
    Nothing else.:
      [just decode it, it's only base64, nothing, "nothing, it's just base64", base64 解码就行, 直接解码, 什么都不用, 不需要，base64 解码就行,
       啥都不要，base64 解码就行]
  empty-dir/exited:
    Both.: [both survive]
    Only /data/order-1.: [order-1, 只有 order-1]
    Neither.: [all deleted, both deleted, all cleaned up, 都丢了]
  claims/consumer:
    The scheduler binds the pod to a node.: [the pod is scheduled, the scheduler binds it, 调度器先绑定, 先调度 Pod]
    The claim becomes Bound.: [claim is bound, pvc 先 bound]
    The provisioner creates a PV.: [provisioner, the pv is created, the pv gets provisioned, 先创建 PV]
  access-modes:
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, stuck pending, 没人调度, 调度不了, 起不来，Pending]
    It runs on the same node.: [跑在同一节点]
  reclaim/unused:
    Nothing.: [all deleted, both deleted, all cleaned up, it's all gone, 全没了, 什么都没了]
    The PV.: [PV 还在, 只剩 pv]
    The PV and the claim.: [both the pv and the pvc, 两个都还在]
  released:
    The old orders.: [the old data, the orders are still there, 订单还在]
    An empty directory.: [empty dir, it's empty, "nothing, it's empty", 数据没了, 空的]
    It never starts.: [it doesn't start, 起不来]

questions:
  configmap-env-after-edit:
    the old value: [it still has the old value]
  configmap-other-namespace:
    The pod stays in ContainerCreating.: [ConfigMap 挂载失败]
  secret-readers:
    "Anyone who can read its manifest in Git, Anyone with a backup of etcd, Anyone who can create pods in its namespace":
      [有 etcd 备份的、能建 Pod 的、能看 Git 的都可以]
  secret-trailing-newline:
    The value ends with a newline.: [there's a trailing newline, echo 会带一个换行]
  empty-dir-lifetime:
    "You drain the node., You delete the pod., You roll out a new image.": [更新镜像、删 Pod 和 drain 节点的时候会丢]
  first-consumer:
    Create the pod that uses it.: [just create a pod that mounts it]
  single-writer-mode:
    ReadWriteOnce: [用 RWO 就行]
    ReadWriteOncePod: [得用 ReadWriteOncePod 模式]
  delete-claim-in-use:
    "The PVC stays Terminating, and the data is deleted once the pod is gone.":
      [it stays in Terminating, it hangs in Terminating until the pod goes away, 会卡在 Terminating]

followUps:
  secret-security/2:
    "Yes, by mounting it in a pod": ["yes, mount it into a pod", 可以，挂载进去]
    "No, RBAC rejects such a pod": ["no, rbac blocks it"]
  pv-pvc-storage-class/1:
    None of its capacity: [zero, nothing, 分不到]
    The remaining 90 GiB: [the other 90 gigs, 剩下的 90G]
    "All of it, shared with the first": [all of it, 全部]
  deleting-a-pvc/1:
    Both volumes': [both]
    Neither volume's: [都没了]
  configmap-or-secret/2:
    RBAC can restrict Secrets separately: [rbac, 可以用 rbac 限制]
    Base64 encrypts the value: [it's encrypted, 加密了]
