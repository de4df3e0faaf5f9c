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
    The pod stays in ContainerCreating.:
      [ConfigMap 挂载失败, it hangs waiting for the volume, volume setup keeps failing, its container never gets created, 卡在容器创建中,
       卷挂不上起不来, 一直等着挂卷]
    The pod uses the ConfigMap from default.:
      [it mounts across namespaces, it borrows default's copy, it picks up the config anyway, 跨命名空间挂载成功, 借用默认命名空间的配置,
       照样读到配置]
    The API server rejects the pod.:
      [admission denies it, the pod fails validation, apiserver refuses it, 准入不通过, 提交时就报错, apiserver 不让创建]
  secret-readers:
    "Anyone who can read its manifest in Git, Anyone with a backup of etcd, Anyone who can create pods in its namespace":
      [有 etcd 备份的、能建 Pod 的、能看 Git 的都可以]
    Anyone with a backup of etcd: [whoever holds a snapshot, 拿到快照的人]
    Anyone who can create pods in its namespace: [whoever can launch workloads there, 能在那里起 Pod 的人]
    Anyone who can read its manifest in Git: [people with source control access, 能看代码库的人]
    Anyone who can read a Deployment that refers to it: [viewers of the deploy spec, 能查看 deploy 的人]
  secret-trailing-newline:
    The value ends with a newline.:
      [there's a trailing newline, echo 会带一个换行, an extra line break, a stray line feed, an LF got encoded too, 末尾多了个回车, echo 漏了 -n,
       把 LF 也编码进去了]
    The container receives the value still encoded.:
      [the app sees raw base64, nothing decodes it, it arrives as b64, 应用拿到的是 base64 串, 没人给它解码, 传进去时没还原]
    Values under data must be plain text.:
      [data expects cleartext, you shouldn't have encoded it, data takes the raw password, data 里该写原文, 根本不该编码, 应该直接填原始密码]
  empty-dir-lifetime:
    "You drain the node., You delete the pod., You roll out a new image.": [更新镜像、删 Pod 和 drain 节点的时候会丢]
    The container crashes and restarts.: [the process dies and comes back, 进程挂了再拉起]
    You roll out a new image.: [a rolling upgrade, 滚动升级]
    You delete the pod.: [removing the pod, 把 Pod 干掉]
    You scale the Deployment up.: [adding replicas, 增加副本]
    You drain the node.: [evacuating the host, 腾空节点]
  first-consumer:
    Create the pod that uses it.:
      [just create a pod that mounts it, give it a consumer, deploy a workload with the claim, reference it from a pod, 给它一个消费者,
       部署应用挂上它, 起个 Pod 引用它]
    Restart the provisioner.:
      [bounce the CSI driver, relaunch the storage controller, recreate the provisioner pod, 重启 CSI 驱动, 重新拉起存储插件, 把制备器重开一下]
    Request less storage.: [shrink the claim, lower the capacity, ask for fewer gigabytes, 少要点空间, 降低申请量, 缩小 PVC]
  single-writer-mode:
    ReadWriteOnce: [用 RWO 就行, single-node read-write, exclusive to one node, writable from one host, 单节点读写, 节点独占模式, 只许一台机器挂载]
    ReadWriteOncePod:
      [得用 ReadWriteOncePod 模式, single-pod access, exclusive to one pod, the once-per-pod mode, 单 Pod 读写, Pod 独占模式, 只许一个 Pod 挂载]
    ReadOnlyMany: [multi-node read-only, shared read-only, many readers without writers, 多节点只读, 共享只读, 多机只能读]
    ReadWriteMany: [multi-node read-write, shared writable, multiple writers, 多节点读写, 共享读写, 多机可写]
  delete-claim-in-use:
    "The PVC stays Terminating, and the data is deleted once the pod is gone.":
      [it stays in Terminating, it hangs in Terminating until the pod goes away, 会卡在 Terminating, pvc-protection delays the removal,
       deletion is deferred while in use, it's wiped once the pod lets go, 保护机制推迟删除, 没人用了才真删, 先标记等 Pod 退出再清数据]
    The volume is unmounted and deleted immediately.:
      [the disk is yanked at once, the data is wiped instantly, the pod loses its storage right away, 数据当场没了, 盘马上被摘掉销毁, 存储立马清掉]
    The API server rejects the request.:
      [the call is denied, apiserver refuses it, admission forbids it, 请求被驳回, 删除命令直接报错, apiserver 不接受]
  configmap-file-count:
    /config/PORT:
      [PORT directly under the mount point, the mount path plus the key, PORT right inside /config, 挂载点下直接就是 PORT, 挂载路径加键名,
       config 目录下的 PORT]
    /config/<app>:
      [a file named after the ConfigMap, one file holding all keys, the mount path plus the cm name, 和 ConfigMap 同名的文件, 所有键都在一个文件里,
       挂载路径加 cm 名]
    /config/<app>/PORT:
      [PORT in a subfolder, PORT inside a folder named for the cm, the nested PORT file, 子目录里的 PORT, cm 同名文件夹下的 PORT,
       多套一层目录再到 PORT]
  configmap-live-updates:
    A ConfigMap mounted as a directory: [a whole cm mounted as a folder, 整个挂成文件夹的 cm]
    A Secret mounted as a directory: [a whole Secret mounted as a folder, 整个挂成文件夹的密钥]
    A ConfigMap key mounted with subPath: [a sub-path file, 子路径挂载]
    An environment variable from a Secret: [a secretKeyRef value, secretKeyRef 注入的变量]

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
