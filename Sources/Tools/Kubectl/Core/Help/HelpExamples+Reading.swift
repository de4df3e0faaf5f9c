extension HelpExamples {
  /// Of verbs that look: a verb's words after `#`, then what a line does in both languages, and the line.
  static let reading = #"""
    # get
    List all pods of the namespace | 列出当前命名空间的全部 Pod | kubectl get pods
    With their addresses and nodes | 同时显示 IP 与所在节点 | kubectl get pods -o wide
    Everywhere, by a label | 在所有命名空间中按标签查找 | kubectl get pods -A -l app=web
    One Deployment as YAML | 以 YAML 输出一个 Deployment | kubectl get deployment web -o yaml
    Kinds together, and objects of several kinds | 同时列出多种对象 | kubectl get deployments,services
    Only the phase | 只取出阶段 | kubectl get pod web -o jsonpath='{.status.phase}'
    Columns of your own | 自定义列 | kubectl get pods -o custom-columns=NAME:.metadata.name,IMAGE:.spec.containers[0].image
    # describe
    A node with its conditions and what runs there | 查看节点的状况及其上运行的 Pod | kubectl describe node node-1
    A pod with its latest events | 查看 Pod 及其最近的事件 | kubectl describe pod web
    All pods with a label | 查看带某标签的全部 Pod | kubectl describe pods -l app=web
    # logs
    What the container of a pod has printed | 查看 Pod 中容器的输出 | kubectl logs web
    Go on with new lines | 持续输出新日志 | kubectl logs -f web
    The last twenty lines | 只看最后 20 行 | kubectl logs --tail=20 web
    The run before the last restart, of one container | 查看某个容器上次重启之前的日志 | kubectl logs -p -c app web
    Of a pod of a Deployment; of all pods with a label | 查看 Deployment 的某个 Pod；查看带某标签的全部 Pod | kubectl logs deployment/web ;; kubectl logs -l app=web --all-containers=true
    # exec
    Run a command in a pod's first container | 在 Pod 的第一个容器中执行命令 | kubectl exec web -- date
    In a container by name | 指定容器 | kubectl exec web -c app -- date
    A shell to type in | 打开交互式 shell | kubectl exec web -it -- sh
    In a pod of a Deployment or behind a Service | 在 Deployment 或 Service 背后的某个 Pod 中执行 | kubectl exec deploy/web -- date
    # attach
    See what the main program prints from now on | 查看主进程此后的输出 | kubectl attach web
    Type for it as well | 同时向它输入 | kubectl attach web -c app -i -t
    Of a pod of a ReplicaSet | 附加到 ReplicaSet 的某个 Pod | kubectl attach rs/web
    # cp
    Copy a file or a folder into a pod | 把文件或目录复制到 Pod 中 | kubectl cp ./site web:/usr/share/nginx/html
    To a container by name | 指定容器 | kubectl cp page.html web:/tmp/page.html -c app
    From a pod of another namespace | 从其他命名空间的 Pod 复制出来 | kubectl cp shop/web:/etc/nginx/nginx.conf nginx.conf
    # port-forward
    Port 8080 here leads to port 80 of a pod | 本机 8080 端口通往 Pod 的 80 端口 | kubectl port-forward pod/web 8080:80
    Of a pod of a Deployment, with the same number here | 通往 Deployment 的某个 Pod，本机使用相同端口号 | kubectl port-forward deployment/web 8080
    By a Service's port, which may have a name | 使用 Service 的端口（可写端口名） | kubectl port-forward service/web 8443:https
    On all addresses of this machine | 监听本机的全部地址 | kubectl port-forward --address 0.0.0.0 pod/web 8888:80
    On any free port | 任取一个空闲端口 | kubectl port-forward pod/web :80
    # proxy
    The API at http://localhost:8001, with your rights | 以你的权限在 http://localhost:8001 提供 API | kubectl proxy
    On another port | 使用其他端口 | kubectl proxy --port=8011
    Under a path of its own | 放在单独的路径下 | kubectl proxy --api-prefix=/k8s-api
    # explain
    The fields of a kind | 查看某类对象的字段 | kubectl explain pods
    One field with those below it | 查看某个字段及其下级字段 | kubectl explain pods.spec.containers
    The whole tree of fields | 列出完整的字段树 | kubectl explain deployments --recursive
    # events
    What happened in the namespace | 查看当前命名空间的事件 | kubectl events
    Warnings about one pod | 查看某个 Pod 的警告事件 | kubectl events --for pod/web --types=Warning
    Go on with new ones | 持续输出新事件 | kubectl events --all-namespaces --watch
    # wait
    Until a pod is ready | 等待 Pod 就绪 | kubectl wait --for=condition=Ready pod/web
    Until a field has a value | 等待字段变为某个值 | kubectl wait --for=jsonpath='{.status.phase}'=Running pod/web
    Until it is gone, for a minute at most | 等待对象被删除，最多 60 秒 | kubectl wait --for=delete pod/web --timeout=60s
    # diff
    What an apply of the file would change | 查看应用该文件会带来哪些变化 | kubectl diff -f web.yaml
    # top node
    Use of all nodes | 查看全部节点的用量 | kubectl top node
    # top pod
    Use of all pods of the namespace | 查看当前命名空间中 Pod 的用量 | kubectl top pod
    By container; by label | 按容器显示；按标签筛选 | kubectl top pod web --containers ;; kubectl top pod -l app=web
    # auth can-i
    May I create pods, in any namespace? | 我能否在所有命名空间中创建 Pod？ | kubectl auth can-i create pods --all-namespaces
    May a ServiceAccount? | 某个 ServiceAccount 能否？ | kubectl auth can-i list pods --as=system:serviceaccount:default:builder
    A part of an object | 针对子资源 | kubectl auth can-i get pods --subresource=log
    All that I may do here | 列出我在此命名空间中的全部权限 | kubectl auth can-i --list
    # auth whoami
    As whom the API server knows me | API 服务器把我认作谁 | kubectl auth whoami
    # cluster-info
    Addresses of the control plane and of its services | 显示控制平面及其服务的地址 | kubectl cluster-info
    # cluster-info dump
    Everything about the cluster's own pods, as JSON | 以 JSON 输出集群自身 Pod 的全部信息 | kubectl cluster-info dump
    Of some namespaces, into a folder | 将某些命名空间的信息写入目录 | kubectl cluster-info dump --namespaces default,kube-system --output-directory=state
    # api-resources
    All kinds of the server | 列出服务器支持的全部资源 | kubectl api-resources
    Those without a namespace; those of a group | 不属于命名空间的资源；某个 API 组的资源 | kubectl api-resources --namespaced=false ;; kubectl api-resources --api-group=apps
    # api-versions
    All groups and versions of the server | 列出服务器支持的全部 API 组与版本 | kubectl api-versions
    # version
    Versions of kubectl and of the API server | 显示 kubectl 与 API 服务器的版本 | kubectl version
    # kustomize
    Build what a folder describes | 构建目录所描述的内容 | kubectl kustomize overlays/production
    # plugin list
    Plugins that can be found | 列出可用的插件 | kubectl plugin list
    # config view
    The configuration without its secrets | 显示配置（隐去机密内容） | kubectl config view
    Only what the present context uses | 只显示当前上下文所用的部分 | kubectl config view --minify
    # config get-contexts
    All contexts, the present one with a star | 列出全部上下文，当前上下文带星号 | kubectl config get-contexts
    # config use-context
    Speak to another cluster, or as another user | 切换到其他集群或用户 | kubectl config use-context jane@kubernetes
    # config set-context
    Another namespace for all further lines | 为后续命令更换默认命名空间 | kubectl config set-context --current --namespace=shop
    A context for a user | 为某个用户创建上下文 | kubectl config set-context jane --cluster=kubernetes --user=jane
    # config set-credentials
    A user by certificate and key, kept in the file | 以证书和私钥登记用户，并内嵌到配置文件 | kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key --embed-certs=true
    A user by token | 以令牌登记用户 | kubectl config set-credentials builder --token=TOKEN
    # config set-cluster
    Where a cluster's API server is | 设置集群 API 服务器的地址 | kubectl config set-cluster test --server=https://192.168.56.10:6443
    # config set
    One value by its path | 按路径设置单个值 | kubectl config set contexts.test.namespace shop
    # config unset
    Remove it again | 删除该值 | kubectl config unset contexts.test.namespace
    # config delete-context
    Forget a context | 删除上下文 | kubectl config delete-context test
    # config rename-context
    Give a context another name | 重命名上下文 | kubectl config rename-context test staging
    """#
}
