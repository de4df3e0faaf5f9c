extension HelpExamples {
  /// Of verbs that change something, in the same form.
  static let writing = #"""
    # apply
    Make the cluster what a file says | 使集群符合文件的描述 | kubectl apply -f web.yaml
    What a kustomization folder describes | 应用 kustomization 目录 | kubectl apply -k overlays/production
    From standard input | 从标准输入读取 | cat web.yaml | kubectl apply -f -
    # apply view-last-applied
    What was applied last | 查看上次应用的内容 | kubectl apply view-last-applied deployment/web
    # apply set-last-applied
    Note a file's content as what was applied last | 将文件内容记为上次应用的配置 | kubectl apply set-last-applied -f web.yaml --create-annotation=true
    # apply edit-last-applied
    Edit that note | 编辑该记录 | kubectl apply edit-last-applied deployment/web
    # create
    The objects of a file | 创建文件中的对象 | kubectl create -f web.yaml
    # create configmap
    From files, each under its name | 由文件创建，键为文件名 | kubectl create configmap settings --from-file=settings/
    From values | 由键值创建 | kubectl create configmap settings --from-literal=color=blue --from-literal=size=10
    # create cronjob
    A command every minute | 每分钟执行一次命令 | kubectl create cronjob tick --image=busybox --schedule="*/1 * * * *" -- date
    # create deployment
    Three pods of an image | 以某镜像运行三个 Pod | kubectl create deployment web --image=nginx --replicas=3
    With a port that the container names | 声明容器端口 | kubectl create deployment web --image=nginx --port=80
    With a command | 指定命令 | kubectl create deployment tick --image=busybox -- sh -c "while sleep 5; do date; done"
    # create ingress
    A path of a host leads to a Service | 主机的某个路径通往 Service | kubectl create ingress shop --class=nginx --rule="shop.example/cart=cart:8080"
    With a certificate | 使用证书 | kubectl create ingress shop --class=nginx --rule="shop.example/*=web:80,tls=shop-tls"
    # create job
    A command that runs to its end | 运行一次性命令 | kubectl create job once --image=busybox -- date
    Start a CronJob's work now | 立即执行 CronJob 的任务 | kubectl create job now --from=cronjob/tick
    # create namespace
    A namespace | 创建命名空间 | kubectl create namespace shop
    # create role
    Who has it may look at pods | 拥有该角色者可以查看 Pod | kubectl create role pod-reader --verb=get,list,watch --resource=pods
    Only at these | 仅限指定的对象 | kubectl create role pod-reader --verb=get --resource=pods --resource-name=web
    # create clusterrole
    The same for all namespaces | 适用于所有命名空间 | kubectl create clusterrole pod-reader --verb=get,list,watch --resource=pods
    A path that is no object's | 针对非资源路径 | kubectl create clusterrole metrics --verb=get --non-resource-url=/metrics
    # create rolebinding
    Give a role to a user; to a ServiceAccount | 把角色授予用户；授予 ServiceAccount | kubectl create rolebinding jane-reads --role=pod-reader --user=jane ;; kubectl create rolebinding builder-reads --role=pod-reader --serviceaccount=default:builder
    # create clusterrolebinding
    Give a role everywhere | 在整个集群中授予角色 | kubectl create clusterrolebinding jane-admin --clusterrole=cluster-admin --user=jane
    # create quota
    No more than this in the namespace | 限制命名空间的用量 | kubectl create quota small --hard=cpu=1,memory=1G,pods=5
    # create poddisruptionbudget
    At least half must stay | 至少保留一半 | kubectl create poddisruptionbudget web --selector=app=web --min-available=50%
    # create priorityclass
    Pods that go before others | 优先于其他 Pod | kubectl create priorityclass high --value=1000 --description="before others"
    # create secret generic
    From values | 由键值创建 | kubectl create secret generic database --from-literal=user=shop --from-literal=password=s3cret
    From a file under a key of its own | 由文件创建并指定键名 | kubectl create secret generic ssh --from-file=ssh-privatekey=id_rsa
    # create secret tls
    A certificate and its key | 由证书与私钥创建 | kubectl create secret tls shop-tls --cert=tls.crt --key=tls.key
    # create secret docker-registry
    To pull from a private registry | 用于从私有仓库拉取镜像 | kubectl create secret docker-registry registry --docker-server=registry.example --docker-username=shop --docker-password=s3cret
    # create service clusterip
    An address inside of the cluster | 集群内部地址 | kubectl create service clusterip web --tcp=80:8080
    Without one: the name leads to the pods | 不分配地址：名称直接指向 Pod | kubectl create service clusterip web --clusterip="None"
    # create service nodeport
    A port on every node | 在每个节点上开放端口 | kubectl create service nodeport web --tcp=80:8080
    # create service loadbalancer
    An address from the cloud | 由云分配地址 | kubectl create service loadbalancer web --tcp=80:8080
    # create service externalname
    Another name for a host outside | 为集群外的主机起别名 | kubectl create service externalname database --external-name db.example
    # create serviceaccount
    An account for programs | 供程序使用的账号 | kubectl create serviceaccount builder
    # create token
    A token that speaks for the account, for an hour | 该账号的令牌，有效一小时 | kubectl create token builder
    For ten minutes | 有效十分钟 | kubectl create token builder --duration 10m
    One that ends with a Secret | 随某个 Secret 一起失效 | kubectl create token builder --bound-object-kind Secret --bound-object-name database
    # run
    A pod with one container | 运行单容器 Pod | kubectl run web --image=nginx
    With variables and labels | 设置环境变量与标签 | kubectl run web --image=nginx --env="COLOR=blue" --labels="app=web,env=prod"
    A shell that is gone afterwards | 临时 shell，退出后删除 | kubectl run -it --rm shell --image=busybox --restart=Never
    Only the YAML | 只输出 YAML | kubectl run web --image=nginx --dry-run=client -o yaml
    # expose
    A Service in front of a Deployment | 为 Deployment 创建 Service | kubectl expose deployment web --port=80 --target-port=8080
    On a port of every node | 在每个节点上开放端口 | kubectl expose deployment web --port=80 --type=NodePort --name=web-outside
    # delete
    What a file names | 删除文件中的对象 | kubectl delete -f web.yaml
    By kind and name; by label | 按类别与名称；按标签 | kubectl delete pod web ;; kubectl delete pods,services -l app=web
    At once, with little time to end | 立即删除，几乎不留退出时间 | kubectl delete pod web --now
    From the API server's list, whatever its node says | 强制从 API 服务器中移除 | kubectl delete pod web --force
    # edit
    In your editor | 在编辑器中修改 | kubectl edit service/web
    In another one | 使用其他编辑器 | KUBE_EDITOR="nano" kubectl edit deployment/web
    # replace
    Put a file's content in the place of what is there | 用文件内容替换现有对象 | kubectl replace -f web.yaml
    Delete it first, and create it anew | 先删除再重新创建 | kubectl replace --force -f web.yaml
    # patch
    Change one field | 修改单个字段 | kubectl patch node node-1 -p '{"spec":{"unschedulable":true}}'
    By place in a list | 按列表位置修改 | kubectl patch pod web --type='json' -p='[{"op": "replace", "path": "/spec/containers/0/image", "value":"nginx:1.27"}]'
    # label
    Add a label | 添加标签 | kubectl label pods web tier=front
    Give it another value; remove it | 修改标签；删除标签 | kubectl label --overwrite pods web tier=back ;; kubectl label pods web tier-
    # annotate
    Add a note | 添加注解 | kubectl annotate pods web description='my first pod'
    Remove it | 删除注解 | kubectl annotate pods web description-
    # scale
    Three pods | 扩缩到三个 Pod | kubectl scale --replicas=3 deployment/web
    Only if there are two now | 仅当当前为两个时 | kubectl scale --current-replicas=2 --replicas=3 deployment/web
    # autoscale
    Two to ten pods, by their use of the processor | 根据 CPU 用量在 2 到 10 个 Pod 之间伸缩 | kubectl autoscale deployment web --min=2 --max=10 --cpu-percent=80
    # rollout status
    Until the new version is out | 等待新版本发布完成 | kubectl rollout status deployment/web
    # rollout history
    All revisions; one in full | 查看全部版本；查看某个版本的详情 | kubectl rollout history deployment/web ;; kubectl rollout history deployment/web --revision=2
    # rollout undo
    Back to the version before; to a certain one | 回滚到上一版本；回滚到指定版本 | kubectl rollout undo deployment/web ;; kubectl rollout undo deployment/web --to-revision=1
    # rollout restart
    New pods of the same version | 以相同版本重新创建 Pod | kubectl rollout restart deployment/web
    # rollout pause
    Hold further changes back | 暂停发布后续变更 | kubectl rollout pause deployment/web
    # rollout resume
    Let them go out together | 恢复发布 | kubectl rollout resume deployment/web
    # set image
    Another image for a container; for all | 更换某个容器的镜像；更换全部容器的镜像 | kubectl set image deployment/web nginx=nginx:1.27 ;; kubectl set image daemonset web *=nginx:1.27
    # set env
    A variable; without it again | 设置环境变量；删除环境变量 | kubectl set env deployment/web COLOR=blue ;; kubectl set env deployment/web COLOR-
    All values of a ConfigMap | 引入 ConfigMap 的全部键值 | kubectl set env --from=configmap/settings deployment/web
    What is set | 列出已设置的变量 | kubectl set env deployment/web --list
    # set resources
    Limits and requests | 设置限制与请求 | kubectl set resources deployment web --limits=cpu=200m,memory=512Mi --requests=cpu=100m,memory=256Mi
    # set selector
    Another choice of pods | 更换选择算符 | kubectl set selector service web app=web,tier=front
    # set serviceaccount
    The account that the pods speak as | 设置 Pod 使用的账号 | kubectl set serviceaccount deployment web builder
    # set subject
    One more who has the role | 为绑定增加一个主体 | kubectl set subject rolebinding jane-reads --user=john
    # taint
    Only pods that tolerate it come here | 只允许容忍该污点的 Pod 调度到此 | kubectl taint nodes node-1 dedicated=shop:NoSchedule
    Remove it | 移除污点 | kubectl taint nodes node-1 dedicated:NoSchedule-
    # cordon
    No new pods on a node | 不再向节点调度新的 Pod | kubectl cordon node-1
    # uncordon
    New pods may come again | 恢复调度 | kubectl uncordon node-1
    # drain
    Empty a node before work on it | 维护前清空节点 | kubectl drain node-1 --ignore-daemonsets
    Also pods that nobody makes anew | 连同无控制器管理的 Pod 一起驱逐 | kubectl drain node-1 --ignore-daemonsets --force
    # certificate approve
    Let a certificate be issued | 批准签发证书 | kubectl certificate approve jane
    # certificate deny
    Refuse it | 拒绝签发 | kubectl certificate deny jane
    # debug
    A container with tools in a running pod | 在运行中的 Pod 里加入带工具的容器 | kubectl debug web -it --image=busybox --target=app
    A copy of a pod with a shell for its command | 复制 Pod 并把命令换成 shell | kubectl debug web -it --copy-to=web-debug --container=app -- sh
    A copy with other images | 复制 Pod 并更换镜像 | kubectl debug web --copy-to=web-debug --set-image=*=busybox
    On a node, whose files lie under /host | 调试节点，其文件系统位于 /host | kubectl debug node/node-1 -it --image=busybox
    """#
}
