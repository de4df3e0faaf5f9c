# Commands that connect to containers and the API server.
logs:
  summary: ["Print the logs of a container.", "输出容器的日志。"]
  usage: "[-f] [-p] (POD | TYPE/NAME) [-c CONTAINER] [options]"
  flags:
    all-containers: ["Print the logs of all containers in the pod.", "输出 Pod 中所有容器的日志。"]
    all-pods: ["Print the logs of all pods of the workload instead of one. Implies --prefix.", "输出工作负载下所有 Pod 的日志，而不是其中一个。会同时启用 --prefix。"]
    follow: ["Stream new log lines as they are written.", "持续输出新产生的日志。"]
    ignore-errors: ["Continue with the other logs if one cannot be read.", "某个日志读取失败时，继续读取其他日志。"]
    insecure-skip-tls-verify-backend: ["Do not verify the kubelet's serving certificate, for example if it has expired.", "不校验 kubelet 的服务端证书，可用于证书已过期等情况。"]
    limit-bytes: ["Maximum number of bytes to print. 0 means no limit.", "最多输出的字节数。0 表示不限制。"]
    max-log-requests: ["Maximum number of logs to follow concurrently when using a selector.", "使用选择器时，最多同时跟踪的日志流数量。"]
    prefix: ["Prefix each line with the pod and container name.", "在每行日志前加上 Pod 和容器名称。"]
    previous: ["Print the logs of the previous, terminated instance of the container. Use this after a crash or restart.", "输出容器上一个已终止实例的日志，适用于容器崩溃或重启之后。"]
    since: ["Print only logs newer than this duration, such as 30s, 5m or 1h. Cannot be combined with --since-time.", "只输出最近一段时间内的日志，例如 30s、5m、1h。不能与 --since-time 同时使用。"]
    since-time: ["Print only logs after this RFC 3339 timestamp, such as 2025-01-01T08:00:00Z. Cannot be combined with --since.", "只输出指定时间之后的日志，采用 RFC 3339 格式，例如 2025-01-01T08:00:00Z。不能与 --since 同时使用。"]
    tail: ["Number of most recent lines to print. -1 prints all lines. With a selector, the default is 10.", "只输出最后若干行。-1 表示全部。使用选择器时默认为 10。"]
    timestamps: ["Prefix each line with its timestamp.", "在每行日志前加上时间戳。"]
  examples:
    - ["Print the logs of a pod's default container", "查看 Pod 默认容器的日志", "kubectl logs web"]
    - ["Stream the logs", "持续查看日志", "kubectl logs -f web"]
    - ["Print the last 20 lines", "查看最后 20 行日志", "kubectl logs --tail=20 web"]
    - ["Print the logs of container app from before its last restart", "查看 app 容器上次重启前的日志", "kubectl logs -p -c app web"]
    - ["Print the logs of one pod of a Deployment", "查看 Deployment 中某个 Pod 的日志", "kubectl logs deployment/web"]
    - ["Print the logs of all containers in pods with the label app=web", "查看带 app=web 标签的 Pod 中所有容器的日志", "kubectl logs -l app=web --all-containers=true"]
exec:
  summary: ["Run a command in a running container.", "在运行中的容器内执行命令。"]
  usage: "(POD | TYPE/NAME) [-c CONTAINER] [options] -- COMMAND [args...]"
  flags:
    filename: ["Manifest that identifies the pod or workload to run the command in.", "用于指定目标 Pod 或工作负载的清单文件。"]
  examples:
    - ["Run date in a pod's default container", "在 Pod 的默认容器中执行 date", "kubectl exec web -- date"]
    - ["Run date in the container named app", "在 app 容器中执行 date", "kubectl exec web -c app -- date"]
    - ["Open an interactive shell", "打开交互式 shell", "kubectl exec web -it -- sh"]
    - ["Run date in one pod of a Deployment", "在 Deployment 的某个 Pod 中执行 date", "kubectl exec deploy/web -- date"]
attach:
  summary: ["Attach to the main process of a running container.", "连接到运行中容器的主进程。"]
  usage: "(POD | TYPE/NAME) [-c CONTAINER] [-i] [-t] [options]"
  examples:
    - ["Stream the output of a pod's default container", "持续查看 Pod 默认容器的输出", "kubectl attach web"]
    - ["Attach to container app with standard input and a terminal", "连接到 app 容器，并启用标准输入和终端", "kubectl attach web -c app -i -t"]
    - ["Attach to one pod of a ReplicaSet", "连接到 ReplicaSet 的某个 Pod", "kubectl attach rs/web"]
cp:
  summary: ["Copy files and directories to or from a container.", "在本机和容器之间复制文件或目录。"]
  details: ["Write a path in a container as [NAMESPACE/]POD:PATH. The image must contain tar.", "容器中的路径写作 [NAMESPACE/]POD:PATH。镜像中必须有 tar。"]
  usage: "SOURCE DESTINATION [options]"
  flags:
    no-preserve: ["Do not preserve file ownership and permissions in the container.", "复制到容器时不保留文件的属主和权限。"]
    retries: ["Number of times to retry a copy from a container. 0 disables retries, and a negative value retries forever.", "从容器复制失败时的重试次数。0 表示不重试，负数表示无限重试。"]
  examples:
    - ["Copy a local directory into a pod", "把本地目录复制到 Pod 中", "kubectl cp ./site web:/usr/share/nginx/html"]
    - ["Copy a file into the container named app", "把文件复制到 app 容器中", "kubectl cp page.html web:/tmp/page.html -c app"]
    - ["Copy a file from a pod in the namespace shop", "从 shop 命名空间的 Pod 中复制文件到本地", "kubectl cp shop/web:/etc/nginx/nginx.conf nginx.conf"]
port-forward:
  summary: ["Forward local ports to a pod.", "把本地端口转发到 Pod。"]
  details: ["For a Service or workload, kubectl selects one pod and forwards all connections to it.", "目标是 Service 或工作负载时，kubectl 会选出一个 Pod，把所有连接都转发给该 Pod。"]
  usage: "(POD | TYPE/NAME) [LOCAL_PORT:]REMOTE_PORT... [options]"
  flags:
    address: ["Local addresses to listen on, separated by commas. Each must be an IP address or localhost.", "本地监听地址，用逗号分隔。只能是 IP 地址或 localhost。"]
  examples:
    - ["Forward local port 8080 to port 80 of a pod", "把本地 8080 端口转发到 Pod 的 80 端口", "kubectl port-forward pod/web 8080:80"]
    - ["Forward local port 8080 to the same port of a Deployment's pod", "把本地 8080 端口转发到 Deployment 中某个 Pod 的同一端口", "kubectl port-forward deployment/web 8080"]
    - ["Forward local port 8443 to the target of the Service port named https", "把本地 8443 端口转发到 Service 的 https 端口对应的目标端口", "kubectl port-forward service/web 8443:https"]
    - ["Listen on all local addresses", "监听本机的所有地址", "kubectl port-forward --address 0.0.0.0 pod/web 8888:80"]
    - ["Listen on a random local port", "随机选择一个本地端口", "kubectl port-forward pod/web :80"]
proxy:
  summary: ["Run a local HTTP proxy to the API server.", "在本地运行指向 API 服务器的 HTTP 代理。"]
  details: ["The proxy authenticates every request with your kubeconfig credentials.", "代理会用 kubeconfig 中的凭据为每个请求做认证。"]
  usage: "[--port=PORT] [--api-prefix=PREFIX] [options]"
  flags:
    accept-hosts: ["Accept only requests whose host matches one of these comma-separated regular expressions.", "只接受主机名匹配这些正则表达式的请求，多个表达式用逗号分隔。"]
    accept-paths: ["Accept only requests whose path matches one of these comma-separated regular expressions.", "只接受路径匹配这些正则表达式的请求，多个表达式用逗号分隔。"]
    address: ["IP address to listen on.", "监听的 IP 地址。"]
    api-prefix: ["URL path prefix under which to serve the API.", "提供 API 时使用的 URL 路径前缀。"]
    append-server-path: ["Add the path of the kubeconfig's server URL to each request.", "把 kubeconfig 中服务器 URL 的路径部分加到每个请求上。"]
    disable-filter: ["Turn off host, path and method filtering. This exposes the proxy to cross-site request forgery.", "关闭对主机名、路径和方法的过滤。这会使代理面临跨站请求伪造的风险。"]
    keepalive: ["TCP keep-alive period for connections. 0 disables keep-alive.", "连接的 TCP 保活间隔。0 表示不保活。"]
    port: ["Port to listen on. 0 picks a random port.", "监听的端口。0 表示随机选择。"]
    reject-methods: ["Reject requests whose HTTP method matches one of these regular expressions, such as POST,PUT,PATCH.", "拒绝 HTTP 方法匹配这些正则表达式的请求，例如 POST,PUT,PATCH。"]
    reject-paths: ["Reject requests whose path matches one of these regular expressions. Takes precedence over --accept-paths.", "拒绝路径匹配这些正则表达式的请求。优先于 --accept-paths。"]
    unix-socket: ["Unix socket to listen on instead of a TCP port.", "改为监听指定的 Unix 套接字，而不是 TCP 端口。"]
    www: ["Directory of static files to serve under --www-prefix.", "静态文件目录，通过 --www-prefix 指定的路径访问。"]
    www-prefix: ["URL path prefix for the static files in --www.", "--www 中静态文件的 URL 路径前缀。"]
  examples:
    - ["Serve the API at http://localhost:8001", "在 http://localhost:8001 提供 API", "kubectl proxy"]
    - ["Listen on port 8011", "监听 8011 端口", "kubectl proxy --port=8011"]
    - ["Serve the API under the path /k8s-api", "在 /k8s-api 路径下提供 API", "kubectl proxy --api-prefix=/k8s-api"]
debug:
  summary: ["Start a debugging container for a pod or node.", "为 Pod 或节点启动调试容器。"]
  details: ["For a pod, this adds an ephemeral container, or creates a modified copy with --copy-to. For a node, it creates a pod in the node's host namespaces.", "目标是 Pod 时，会添加临时容器，或用 --copy-to 创建修改过的副本。目标是节点时，会创建使用宿主机命名空间的 Pod。"]
  usage: "(POD | node/NAME) [options] [-- COMMAND [args...]]"
  flags:
    arguments-only: ["Use the words after -- as the container's args instead of its command.", "把 -- 之后的内容作为容器的 args，而不是 command。"]
    container: ["Name of the debug container. With --copy-to, the name of an existing container modifies that container.", "调试容器的名称。与 --copy-to 配合使用时，指定已有容器的名称即可修改该容器。"]
    copy-to: ["Create a copy of the pod with this name, and debug the copy.", "以该名称创建 Pod 的副本，并调试副本。"]
    custom: ["JSON or YAML file with a partial container spec to merge into the debug container.", "包含部分容器配置的 JSON 或 YAML 文件，会合并到调试容器中。"]
    filename: ["Manifest that identifies the pod or node to debug.", "用于指定待调试 Pod 或节点的清单文件。"]
    image: ["Image for the debug container, such as busybox.", "调试容器使用的镜像，例如 busybox。"]
    keep-annotations: ["With --copy-to, keep the pod's annotations.", "与 --copy-to 配合使用，保留原 Pod 的注解。"]
    keep-init-containers: ["With --copy-to, keep the pod's init containers.", "与 --copy-to 配合使用，保留原 Pod 的 Init 容器。"]
    keep-labels: ["With --copy-to, keep the pod's labels.", "与 --copy-to 配合使用，保留原 Pod 的标签。"]
    keep-liveness: ["With --copy-to, keep the liveness probes.", "与 --copy-to 配合使用，保留存活探针。"]
    keep-readiness: ["With --copy-to, keep the readiness probes.", "与 --copy-to 配合使用，保留就绪探针。"]
    keep-startup: ["With --copy-to, keep the startup probes.", "与 --copy-to 配合使用，保留启动探针。"]
    profile: ["Debugging profile, which sets the container's security context. One of: legacy, general, baseline, restricted, netadmin, sysadmin.", "调试配置，决定容器的安全上下文。可选值：legacy、general、baseline、restricted、netadmin、sysadmin。"]
    replace: ["With --copy-to, delete the original pod.", "与 --copy-to 配合使用，删除原 Pod。"]
    same-node: ["With --copy-to, run the copy on the original pod's node.", "与 --copy-to 配合使用，让副本运行在原 Pod 所在的节点上。"]
    set-image: ["With --copy-to, change images, as comma-separated CONTAINER=IMAGE pairs. * matches all containers.", "与 --copy-to 配合使用，更换镜像，格式为 CONTAINER=IMAGE，多项用逗号分隔。* 表示所有容器。"]
    share-processes: ["With --copy-to, share one process namespace among the copy's containers.", "与 --copy-to 配合使用，让副本中的容器共享进程命名空间。"]
    stdin: ["Keep the container's standard input open, and attach to it.", "保持容器的标准输入打开，并连接到容器。"]
    target: ["Container whose process namespace the ephemeral container joins.", "让临时容器加入指定容器的进程命名空间。"]
  examples:
    - ["Add an ephemeral container that can see the processes of container app", "添加临时容器，并查看 app 容器的进程", "kubectl debug web -it --image=busybox --target=app"]
    - ["Copy a pod and replace the command of container app with a shell", "复制 Pod，并把 app 容器的命令换成 shell", "kubectl debug web -it --copy-to=web-debug --container=app -- sh"]
    - ["Copy a pod and change all of its images to busybox", "复制 Pod，并把所有镜像换成 busybox", "kubectl debug web --copy-to=web-debug --set-image=*=busybox"]
    - ["Open a shell on a node, with the node's file system mounted at /host", "在节点上打开 shell，节点的文件系统挂载在 /host", "kubectl debug node/node-1 -it --image=busybox"]
