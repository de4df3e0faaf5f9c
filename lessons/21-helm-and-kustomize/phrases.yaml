# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  stored:
    In a file in your home directory.: [a local file, on disk, "somewhere on my laptop i guess, like ~/.helm", 本地, 我电脑上, 本地文件]
    In a Secret in the cluster.: [in etcd, in the namespace, stored in the cluster, secret, 存在集群里, 在集群里, 存在集群里面, 存在 Secret 里]
    In a Helm server.: [tiller, helm's backend, helm 的服务器]
  upgrade/applied:
    Helm creates a pod.: [helm makes a pod, helm starts a new pod, helm 建 Pod]
    The Deployment controller creates a ReplicaSet.:
      [the deployment controller takes over, a rolling update starts, a new replicaset, kubernetes takes over, a new replicaset is created,
       控制器接手, 新的 replicaset, k8s 自己滚动更新, 创建新的 replicaset, 新建一个 ReplicaSet, Deployment 控制器接手]
    Helm deletes an old pod.: [an old pod gets deleted, helm 先把老的删一个]
  new-defaults:
    Two pods of nginx 1.27.:
      [two replicas with the new image, "two pods, the new version", two on 1.27, two replicas with the newer image, 两个新版本, 两个 1.27 的]
    One pod of nginx 1.27.: [one replica with the new image, a single 1.27 pod, 一个新版本, 一个 1.27]
    Two pods of nginx 1.26.:
      [two replicas with the old image, "two pods, the old version", ignores the new defaults, nothing changes, "2 replicas on 1.26",
       "two pods, still 1.26", 两个旧版本, 跟原来一样, 两个 1.26, 还是 1.26，两个副本]
  generator/generated:
    "Nothing, so the pods keep the old color.":
      [no rollout, no restart, unchanged, still the old color, nothing happens, nothing changes, keeps the old colour, the pods keep the old value,
       还是旧颜色, Pod 不动, 不变, 没变化]
    It starts a rolling update.:
      [new pods, pods are replaced, pods restart, the new color, it rolls, it's redeployed, the pods are recreated, it rolls out, pods get rolled,
       it rolls out new pods, a rollout is triggered, "a rollout, because the configmap name changed", 重建 pod, 换新 pod, checksum 变了，会重建,
       触发一次发布, 会触发滚动更新, 引用的名字变了，所以 Pod 会换一批]
  reconcile/deleted:
    It stays missing until the Website changes.:
      [doesn't come back, not recreated, the operator never notices, gone until the website is edited, stays gone, still missing,
       it's gone until someone edits the Website, 不会重建, 回不来, 错过了就不管了, 不会恢复]
    It's created again right away.:
      [it comes back, the operator recreates it, reconciled, the operator brings it back, restored, recreated,
       operator reconciles on startup and puts it back, 补回来, 恢复, 启动后补上, 重建, 马上补回来, 一启动就会补回来, operator 会重建]
  uninstall:
    Nothing.: [all deleted, both deleted, all cleaned up, 一起没了, 全没了]
    Only the Website.: [the custom resource, the cr, just the website object, 自定义资源, 只有 Website 还在]
    The Website and its Deployment.:
      [everything stays, nothing is deleted, both stay, it's all still there, the site keeps running, everything is still there,
       both the website and the deployment, 都还在, 站点照常运行, Website 和 Deployment 都留着, Deployment 和 Website 应该都不会被删]

questions:
  helm-deleted-object:
    It's missing until you next upgrade.:
      [it stays gone, the next upgrade brings it back, it's gone until the next upgrade, Helm doesn't notice, absent until you redeploy,
       Helm doesn't self-heal, Helm 察觉不到, 重新发布才回来, 不会自动恢复]
    Helm recreates it within a minute.:
      [Helm self-heals, it's restored automatically, Helm corrects the drift by itself, Helm 会自愈, 很快自动补回来, 自动纠正漂移]
    The status of the release changes to failed.:
      [the release is marked broken, Helm reports a failure, the release goes into an error state, release 被标成失败, 发布状态变异常,
       Helm 显示失败]
  uninstall-an-operator:
    "The CRD, The Website, The Service":
      [everything except the deployment, "the CRD, the Website and the Service still exist", CRD、Website 和 Service 都还在]
    The CRD: [the CustomResourceDefinition, 自定义资源定义]
    The Website: [the CR instance, CR 实例]
    The Service: [the generated svc, 生成的服务]
    The operator's Deployment: [the controller workload, 控制器本身]

followUps:
  helm-or-kustomize/1:
    Nothing happens to it: [nothing, it stays, 还在, 没影响]
    It's garbage collected later: [garbage collected]
  helm-or-kustomize/2:
    The earlier files from Git: [reapply the old files from git, 用 Git 里的旧版本]
    One kubectl rollout undo: [rollout undo]
  what-an-operator-is/1:
    "It's stored, and nothing acts on it": [it's saved, 存下来了但没人管]
    The API server rejects it: [会被拒绝]
    The controller manager handles it: [控制器管理器来处理]
