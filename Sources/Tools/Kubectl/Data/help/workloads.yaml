# Scaling, rollouts and pod templates.
scale:
  summary: ["Set the number of replicas of a workload.", "设置工作负载的副本数。"]
  details: ["TYPE is deployment, replicaset, statefulset, replicationcontroller or another type with a scale subresource.", "TYPE 可以是 deployment、replicaset、statefulset、replicationcontroller，或其他带 scale 子资源的类型。"]
  usage: "(-f FILENAME | TYPE NAME) --replicas=COUNT [options]"
  flags:
    current-replicas: ["Scale only if the current number of replicas equals this value. -1 disables the check.", "仅当当前副本数等于该值时才扩缩容。-1 表示不检查。"]
    replicas: ["Desired number of replicas. Required.", "期望的副本数。必填。"]
    timeout: ["How long to wait for the workload to reach the new replica count, such as 30s. 0 returns without waiting.", "等待工作负载达到新副本数的超时时间，例如 30s。0 表示不等待。"]
  examples:
    - ["Scale a Deployment to 3 replicas", "把 Deployment 扩缩到 3 个副本", "kubectl scale --replicas=3 deployment/web"]
    - ["Scale to 3 replicas only if there are currently 2", "仅当当前有 2 个副本时才扩容到 3 个", "kubectl scale --current-replicas=2 --replicas=3 deployment/web"]
autoscale:
  summary: ["Create a HorizontalPodAutoscaler for a workload.", "为工作负载创建 HorizontalPodAutoscaler。"]
  usage: "(-f FILENAME | TYPE NAME | TYPE/NAME) [--min=MINPODS] --max=MAXPODS [--cpu-percent=CPU] [options]"
  flags:
    cpu-percent: ["Target average CPU utilization, as a percentage of the pods' CPU requests. If negative, the server's default of 80 applies.", "目标平均 CPU 利用率，即占 Pod CPU 请求量的百分比。为负数时使用服务器的默认值 80。"]
    max: ["Maximum number of replicas. Required.", "最大副本数。必填。"]
    min: ["Minimum number of replicas. If negative, the server's default of 1 applies.", "最小副本数。为负数时使用服务器的默认值 1。"]
    name: ["Name of the HorizontalPodAutoscaler. Defaults to the workload's name.", "HorizontalPodAutoscaler 的名称。默认与工作负载同名。"]
  examples:
    - ["Scale between 2 and 10 replicas, with a target CPU utilization of 80%", "在 2 到 10 个副本之间自动扩缩，目标 CPU 利用率为 80%", "kubectl autoscale deployment web --min=2 --max=10 --cpu-percent=80"]
rollout:
  summary: ["Manage rolling updates and rollbacks.", "管理滚动更新和回滚。"]
  details: ["These commands work on Deployments, DaemonSets and StatefulSets. Only Deployments can be paused.", "这些命令适用于 Deployment、DaemonSet 和 StatefulSet。只有 Deployment 可以暂停。"]
rollout status:
  summary: ["Show the progress of a rollout, and wait for it to finish.", "显示滚动更新的进度，并等待更新完成。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  flags:
    revision: ["Revision to watch; the command fails if another one is rolling out. 0 follows the latest revision.", "要跟踪的修订版本；如果正在发布的是其他版本，命令会报错。0 表示跟踪最新版本。"]
    timeout: ["How long to wait before failing, such as 30s or 5m. 0 waits indefinitely.", "超时时间，例如 30s、5m，超时后报错。0 表示一直等待。"]
    watch: ["Wait until the rollout finishes. If false, print the current status and exit.", "等待滚动更新完成。设为 false 时只输出当前状态。"]
  examples:
    - ["Wait for a Deployment's rollout to finish", "等待 Deployment 完成滚动更新", "kubectl rollout status deployment/web"]
rollout history:
  summary: ["List the revisions of a workload.", "列出工作负载的修订版本。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  flags:
    revision: ["Show the pod template of this revision. 0 lists all revisions.", "显示指定修订版本的 Pod 模板。0 表示列出所有版本。"]
  examples:
    - ["List the revisions of a Deployment", "列出 Deployment 的修订版本", "kubectl rollout history deployment/web"]
    - ["Show the pod template of revision 2", "查看修订版本 2 的 Pod 模板", "kubectl rollout history deployment/web --revision=2"]
rollout undo:
  summary: ["Roll back a workload to an earlier revision.", "把工作负载回滚到之前的修订版本。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  flags:
    to-revision: ["Revision to roll back to. 0 means the previous revision.", "要回滚到的修订版本。0 表示上一个版本。"]
  examples:
    - ["Roll back to the previous revision", "回滚到上一个版本", "kubectl rollout undo deployment/web"]
    - ["Roll back to revision 1", "回滚到修订版本 1", "kubectl rollout undo deployment/web --to-revision=1"]
rollout restart:
  summary: ["Restart a workload's pods by starting a new rollout.", "触发新一轮发布，重建工作负载的 Pod。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  examples:
    - ["Replace all pods of a Deployment with a rolling restart", "滚动重启 Deployment 的所有 Pod", "kubectl rollout restart deployment/web"]
rollout pause:
  summary: ["Pause the rollout of a Deployment.", "暂停 Deployment 的滚动更新。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  examples:
    - ["Pause a Deployment, so that template changes do not trigger a rollout", "暂停 Deployment，此后修改模板不会触发滚动更新", "kubectl rollout pause deployment/web"]
rollout resume:
  summary: ["Resume the rollout of a paused Deployment.", "恢复已暂停的 Deployment 的滚动更新。"]
  usage: "(TYPE NAME | TYPE/NAME) [options]"
  examples:
    - ["Roll out the changes made while the Deployment was paused", "发布 Deployment 暂停期间所做的修改", "kubectl rollout resume deployment/web"]
set:
  summary: ["Update images, environment variables and other common fields.", "更新镜像、环境变量等常用字段。"]
  flags:
    containers: ["Name of the container to change, or * for all containers.", "要修改的容器名称，* 表示所有容器。"]
set image:
  summary: ["Update the container images of a pod or workload.", "更新 Pod 或工作负载的容器镜像。"]
  usage: "(-f FILENAME | TYPE NAME) CONTAINER=IMAGE... [options]"
  examples:
    - ["Set the image of the container nginx to nginx:1.27", "把 nginx 容器的镜像设为 nginx:1.27", "kubectl set image deployment/web nginx=nginx:1.27"]
    - ["Set the image of all containers in a DaemonSet", "设置 DaemonSet 中所有容器的镜像", "kubectl set image daemonset web *=nginx:1.27"]
set env:
  summary: ["Update or list the environment variables of a pod template.", "更新或列出 Pod 模板中的环境变量。"]
  usage: "(-f FILENAME | TYPE/NAME) [KEY=VALUE | KEY-]... [options]"
  flags:
    from: ["ConfigMap or Secret whose keys to add as variables, as configmap/NAME or secret/NAME.", "把 ConfigMap 或 Secret 的键添加为环境变量，格式为 configmap/NAME 或 secret/NAME。"]
    keys: ["With --from, add only these keys, separated by commas.", "与 --from 配合使用，只添加指定的键，用逗号分隔。"]
    list: ["Print the environment variables of each container.", "输出每个容器的环境变量。"]
    overwrite: ["Allow existing variables to be replaced. If false, changing one is an error.", "允许覆盖已有的环境变量。设为 false 时，修改已有变量会报错。"]
    prefix: ["Prefix to add to the variable names.", "为环境变量名添加的前缀。"]
    resolve: ["With --list, print the values behind ConfigMap and Secret references.", "与 --list 配合使用，显示所引用的 ConfigMap 和 Secret 中的实际值。"]
  examples:
    - ["Set the variable COLOR in all containers", "为所有容器设置环境变量 COLOR", "kubectl set env deployment/web COLOR=blue"]
    - ["Remove the variable COLOR", "删除环境变量 COLOR", "kubectl set env deployment/web COLOR-"]
    - ["Add a variable for each key of a ConfigMap", "把 ConfigMap 的每个键添加为环境变量", "kubectl set env --from=configmap/settings deployment/web"]
    - ["List the variables", "列出环境变量", "kubectl set env deployment/web --list"]
set resources:
  summary: ["Update the resource requests and limits of a pod template.", "更新 Pod 模板的资源请求和限制。"]
  usage: "(-f FILENAME | TYPE NAME) [--limits=LIMITS] [--requests=REQUESTS] [options]"
  flags:
    limits: ["Resource limits, such as cpu=200m,memory=512Mi.", "资源限制，例如 cpu=200m,memory=512Mi。"]
    requests: ["Resource requests, such as cpu=100m,memory=256Mi.", "资源请求，例如 cpu=100m,memory=256Mi。"]
  examples:
    - ["Set the CPU and memory limits and requests of all containers", "设置所有容器的 CPU 和内存的限制与请求", "kubectl set resources deployment web --limits=cpu=200m,memory=512Mi --requests=cpu=100m,memory=256Mi"]
set selector:
  summary: ["Replace the selector of a Service.", "替换 Service 的选择器。"]
  usage: "(-f FILENAME | TYPE NAME) SELECTOR [options]"
  examples:
    - ["Select the pods with the labels app=web and tier=front", "选择带 app=web 和 tier=front 标签的 Pod", "kubectl set selector service web app=web,tier=front"]
set serviceaccount:
  summary: ["Set the ServiceAccount of a pod template.", "设置 Pod 模板使用的 ServiceAccount。"]
  usage: "(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT [options]"
  examples:
    - ["Run a Deployment's pods as the ServiceAccount builder", "让 Deployment 的 Pod 使用名为 builder 的 ServiceAccount", "kubectl set serviceaccount deployment web builder"]
set subject:
  summary: ["Add subjects to a RoleBinding or ClusterRoleBinding.", "向 RoleBinding 或 ClusterRoleBinding 添加主体。"]
  usage: "(-f FILENAME | TYPE NAME) [--user=USER] [--group=GROUP] [--serviceaccount=NAMESPACE:NAME] [options]"
  examples:
    - ["Add the user john to a RoleBinding", "把用户 john 添加到 RoleBinding 中", "kubectl set subject rolebinding jane-reads --user=john"]
