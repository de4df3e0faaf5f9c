# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  journey/replicaset:
    A container starts.: [the container runs, 把容器跑起来]
    A node is chosen.: [scheduling, the scheduler picks a node, picks a node, assigned to a node, find a node, 分配节点, 找节点, 选一个节点]
    A pod object is created.:
      [the replicaset creates a pod, the controller creates a pod, a pod record, the pod is stored, a pod in etcd, a pod has to be created,
       the replicaset makes a pod, 先有 Pod, 建 Pod, 先创建 Pod, 得先有 Pod 对象]
  journey/pod:
    A separate component chooses one.:
      [the scheduler, the scheduler assigns it, another component, something else picks, the scheduler picks one, another component picks it,
       调度器分配, 调度器选, 调度器来选, 由调度器分配, 另一个组件来选, 有个 scheduler 负责分配]
    The first node to notice the pod claims it.:
      [a node grabs it, the kubelet claims it, nodes race, first come first served, whichever node sees it first, nodes compete,
       whichever node sees it first grabs it, nodes race and whoever is first grabs it, 先到先得, 节点自己抢, 谁先看到, 谁抢到算谁的]
    The controller that created it chooses one.:
      [the replicaset controller, the replicaset picks, whoever created it picks, its creator, the controller picks, the controller assigns it,
       谁创建的谁来选, 控制器选, 控制器自己挑]
  two-parts:
    kubectl connects to the node's kubelet.:
      [directly to the node, kubectl talks to the node, kubectl talks directly to the kubelet, kubectl 直连, 直连节点, 直接连 kubelet]
    The API server reads them from etcd.: [the database, from etcd, 从 etcd 里读]
    The API server asks the node's kubelet.:
      [through the api server, api server proxies to the kubelet, api server gets them from the kubelet, api server connects to the kubelet,
       api server forwards to the kubelet, api server fetches them from the node, the api server fetches them from the kubelet,
       it goes through the api server to the kubelet, "through the api server, which asks the kubelet",
       the api server fetches them from the kubelet for you, api server 转发, api server 中转, api server 找 kubelet 要, API 服务器去找 kubelet 要,
       通过 apiserver 转发给 kubelet, 通过 apiserver 找 kubelet 要]
  kubectl:
    "Both fail, so the site is down.": [nothing works, neither works, everything is down, everything breaks, 全挂, 都不行, 全完了, 两个都挂]
    "Only kubectl fails, and the site keeps working.":
      ["the site works, kubectl doesn't work", "kubectl fails, web works", "kubectl fails, the request works", "kubectl fails, the site works",
       only kubectl fails, "kubectl is down, the site is up", "kubectl fails, web responds", "kubectl fails, web keeps serving",
       "kubectl can't connect, web works", "kubectl can't connect, the site works", "web answers, kubectl errors",
       "the site is unaffected, kubectl fails", just kubectl breaks, kubectl fails but web still works, kubectl breaks but the site keeps working,
       the site keeps working but I can't use kubectl, kubectl 不能用，web 正常, kubectl 失败，web 正常, kubectl 失败，请求正常,
       网站正常，kubectl 用不了, kubectl 不行，网站能访问, kubectl 挂了，web 能访问, kubectl 连不上，网站正常, 网站没事，命令用不了,
       网站没事，kubectl 不行, kubectl 挂了，网站没事, 只有 kubectl 会报错, kubectl 不能用，但 web 正常, 感觉 kubectl 会连不上，但是网页还能开]
    Both work.: [nothing breaks, neither fails, nothing changes, both are fine, 都没问题]
  api-server:
    It's restarted right away.:
      [the kubelet restarts it, it comes back, the kubelet brings it back, the kubelet handles it, it restarts, it comes right back, kubelet 拉起来,
       立刻被拉起来, kubelet 会把它重启]
    It stays down until the API server is back.:
      [stays dead, can't come back without the api server, waits for the api server, nothing restarts it, stays down,
       it stays dead until the api server returns, 等 api server 恢复, api server 恢复就重启, 起不来了, 没人重启, 要等 API 服务器恢复]
    A new pod replaces it on another node.:
      [rescheduled, moves to another node, replaced on a different node, it's rescheduled to another node, 换到别的节点, 别的节点起新 pod]
  late/leader:
    Both web and late.:
      [one for web and one for late, web and late, both, all, two pods, one each, one for each, both get a pod, 两个都补, 各补一个,
       它会重新对一遍状态，所以俩都会补]
    Only web.: ["just web i think, it never saw late"]
    "Neither, until the next change.": [no pods, "none, it missed the events", 都不补, 错过了就没了, 一个都没有]
  who-decides:
    It stays Pending too.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, stuck, stuck pending, stuck pending like the others, 卡住, 也是 Pending,
       卡在 Pending]
    It starts and runs.:
      [it starts, gets scheduled, skips the scheduler, the kubelet starts it, bypasses the scheduler, "runs, it already has a node",
       "it has a nodename, it runs", runs, it runs anyway, it starts normally, it runs anyway since it already has a node,
       "it will start, it doesn't need the scheduler", 绕过调度器, 能跑起来]
    The API server rejects it.: [gets rejected, 创建不了]
  silence/told-to-go:
    After that confirmation.:
      [after the kubelet confirms, after the old pod stops, after it's gone, after it terminates, waits for the kubelet, after the old one is gone,
       once it's confirmed, once the kubelet confirms, only once the kubelet confirms, 等旧的删掉, 等旧的停了, 等它真正停了, 确认完才补, 确认以后,
       要等 kubelet 确认, 要等旧的确实停了才行]
    Right away.: [doesn't wait, 立刻就补, 不用等，马上]
  silence/back:
    The kubelet kills it.:
      [killed, deleted, it gets shut down, the kubelet stops the old one, kubelet shuts it down since it's marked for deletion, 会被停止,
       kubelet 把它停了, kubelet 会把它杀掉]
    "It stays, and the replacement is deleted.":
      ["the old one stays, the new one is deleted", the new one is deleted, the old one stays, keeps the old one,
       it survives and the new one is removed, 留旧的，删新的, 留着，删掉新的, 旧的留着，新的删掉, 旧的留着，把新的删了]
    It becomes a fourth replica.:
      [an extra replica, four pods, an extra one, we end up with four, we end up with 4 replicas, 多出一个副本, 变成 4 个, 多一个, 变成四个副本,
       变成第四个副本]
  static:
    It runs as usual.:
      [it starts, gets scheduled, the scheduler keeps running, it's a static pod, scheduled normally, still gets scheduled, the scheduler comes back,
       it's only a mirror pod, it runs normally, 正常调度, 不影响调度, 不受影响, 调度器还在, 正常运行]
    It stays Pending.:
      [not scheduled, gets no node, waits for a node, nothing schedules it, no scheduler, stuck, "no, there is no scheduler then", 没人调度, 调度不了,
       卡住]
  interview:
    That pod is replaced on another node.: [rescheduled, recreated, it gets rescheduled elsewhere, 在别的节点重建, 会在别的节点再起一个]
    Some requests fail until the control plane is back.:
      [a third of requests fail, traffic still goes to the dead pod, some errors, some traffic is lost, some requests hit the dead pod,
       a third of calls fail, some requests fail, 时好时坏, 有的请求失败, 有时通有时不通, 部分失败, 有些请求报错, 一部分请求会失败,
       有一部分请求会失败]
    The Service switches to the other two pods.:
      [traffic goes to the other two, removed from the endpoints, traffic goes to the healthy pods, the other two take over,
       traffic goes to the remaining two, the remaining pods handle it, skips the dead pod, traffic just goes to the remaining two, 流量走另外两个,
       剩下两个, 自动绕开坏的, 流量切到另外两个]

questions:
  scheduler-stopped:
    "4": [the 4 new ones are stuck Pending, "4 will be pending and the other 2 keep running"]
  secrets-are-not-secret:
    It lets a text field hold arbitrary bytes.:
      [只是编码，方便存二进制数据, makes raw data safe for JSON, represents any data as ASCII, lets you store unprintable characters,
       把任意数据转成字符串, 让 JSON 能装下非文本数据, 能存不可打印字符]
    It encrypts the value with the cluster's key.:
      [turns it into ciphertext, unreadable without the key, enciphers the data, 变成密文, 没有密钥就读不了, 要解密才能看]
    It keeps the value out of etcd.:
      [etcd never sees it, bypasses the datastore, avoids persisting it in the database, 不落库, etcd 里不存这个值, 绕开 etcd 存储]
    It compresses the value.: [shrinks the data, reduces its size, zips it, 减小体积, 少占存储, 让数据变小]
  nobody-counts:
    "5": [没人补，只剩 5 个]
  static-ones:
    "4": [四个：etcd、apiserver、调度器和控制器管理器]
  where-it-is-kept:
    "/registry/configmaps/test/colors": [存在 /registry/configmaps/test/colors 下面]
  missed-while-down:
    "2": [只看最终状态，所以创建 2 个]
  role-and-namespace:
    kubectl get pods -n <ns>: [a one-off pod listing in <ns>, 列出 <ns> 里的 Pod]
    kubectl get pods: [listing pods without -n, 查默认命名空间的 Pod]
    kubectl get pods -n <ns> -w: [streaming pod changes, 监听 Pod 变化]
    kubectl logs -n <ns> POD: [reading container output, 看日志]
  api-server-down:
    Other pods can reach the Service <app>.: [requests to the ClusterIP, 服务流量照常转发]
    kubectl get pods lists the pods.: [querying pods through kubectl, 用 kubectl 查 Pod]
    kubectl scale is queued and applied later.: [resizing is deferred until recovery, 扩缩容延后生效]
    crictl ps on a node lists its containers.: [asking the runtime directly, 直接查容器运行时]

followUps:
  kubectl/1:
    The Deployment is stored in etcd: [only that it was saved, 只是写进了 etcd]
    The containers have started: [容器起来了]
  architecture/3:
    None of them: [一个都不经过]
    The API server: [经过 apiserver]
  scheduler/2:
    The pods' resource requests: [requests, 看 requests]
    The node's current usage: [actual usage, 实际使用量]
