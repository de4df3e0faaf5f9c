# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  delete-it/pulling:
    The container starts.: [it starts up, it starts fine, the pull works, 能起来, 拉取成功]
    The pull fails again.: [imagepullbackoff, same error, it fails again, image pull fails too, image pull error again, 一样失败, 还是拉不下来]
  previous/exited:
    The kubelet restarts the container.: [重启]
    The ReplicaSet creates a new pod.: [a new pod, a new pod is created, 新建 Pod, 建新 pod]
  killed:
    With an out-of-memory error.: [an oom message]
    With no sign of trouble.: ["it stops, no error", no error, cuts off, nothing unusual, just stops, 戛然而止, 突然断掉, 日志很正常, 没有报错]
  unreachable/probe:
    A refused connection.: [connection reset, rst]
  debug:
    A refused connection.: [connection reset, rst, refused, 连不上]
    nginx's welcome page.: [共享网络，能访问 nginx, nginx 页面]
  node-down/not-ready:
    It's removed from the Service's endpoints.:
      [stops getting traffic, dropped from the service, taken out of the endpoints, it's taken out of the service, 摘流量, 从端点里移除]
    A replacement is created on node-1.: [replaced on node-1, a new pod on node-1, 在 node-1 新建一个]
  no-api:
    journalctl -u kube-apiserver: [journalctl, 看 journalctl]
    crictl logs: [crictl, 用 crictl]

questions:
  where-pending-is-explained:
    kubectl describe pod -l app=search:
      [describe the pod and read the events, inspect the pod's details, the pod's FailedScheduling event, the pod's description, 看 Pod 详情,
       查 Pod 的调度事件, describe 一下 Pod]
    kubectl logs deployment/search: [read the container output, check the app's stdout, tail the log, 看应用日志, 查容器输出, 翻一下 log]
    kubectl describe deployment search:
      [inspect the deploy's details, the Deployment's events, the Deployment's description, 看 Deployment 详情, 查部署的事件, describe 一下 deploy]
    kubectl get nodes: [list the machines, check node status, look at the node list, 列出节点, 看节点状态, 查机器列表]
  cpu-without-a-suffix:
    The pod stays Pending.:
      ["pending, not enough CPU", "it can't be scheduled, that's 100 whole cores", 调度不上去，一直 Pending,
       unschedulable, no node is big enough, FailedScheduling, 没有节点装得下, CPU 不足排不上, 一直等待调度]
    The pod runs.: [it comes up fine, it works normally, it launches successfully, 能跑起来, 顺利启动, 一切正常]
    The API server rejects the pod.: [a validation error, apiserver refuses it, admission denies it, 校验不通过, 提交时就报错, apiserver 不让创建]
  delete-a-broken-pod:
    "0": ["still none, the new ones have the same bad tag"]
  log-of-the-last-crash:
    kubectl logs <pod> --previous:
      [logs 加上 --previous 参数, the prior instance's output, the dead container's log, use the -p flag, 看上一个容器的日志, 加 -p 参数,
       查上次运行的输出]
    kubectl logs <pod> --since=5m:
      [the last five minutes of output, filter the log by time, use the since flag, 看最近五分钟日志, 按时间筛日志, 加 since 参数]
    kubectl events --for pod/<pod>: [the pod's event history, list what events it has, check the event stream, 看 Pod 事件, 查事件记录, 翻事件列表]
  exit-code-of-an-oom-kill:
    "137": ["137 (128 + 9)", 被 OOM 杀掉是 137]
  restarts-with-a-clean-log:
    a failing liveness probe:
      [the liveness probe is failing, a misconfigured liveness probe, I'd suspect the liveness probe is killing it, a broken livenessProbe,
       the is-it-alive check fails, liveness checks time out, 存活检查没过, 探活失败被杀, livenessProbe 配错了]
    a memory limit that's too low: [可能是内存不够, OOMKilled, it runs out of RAM, the OOM killer, 内存溢出, 被 OOM 杀了, 内存超过上限]
    a failing readiness probe:
      ["readiness, not liveness", 不是存活探针而是就绪探针, a broken readinessProbe, the ready check fails, readiness checks time out, 就绪检查没过,
       就绪检测超时, readinessProbe 配错了]
  missing-secret-status:
    CreateContainerConfigError:
      [a container configuration failure, it can't build the container config, the bad configuration status, 容器配置错误, 生成容器配置失败,
       报配置有误]
    CrashLoopBackOff: [it keeps crashing, endless restarts, it dies over and over, 反复崩溃, 不停重启, 崩溃循环]
    Running: [it starts fine, up and healthy, it works normally, 正常运行, 能跑起来, 照常启动]
  causes-of-no-endpoints:
    Its selector matches no pods.: [a label mismatch, 标签对不上]
    All of its pods fail their readiness probes.: [every backend is unready, 后端全都未就绪]
    Its targetPort is the wrong number.: [an incorrect destination port, 目标端口写错]
    Cluster DNS is down.: [a CoreDNS outage, 域名解析挂了]
    Its only Deployment is scaled to zero.: [zero instances, 副本数归零]
  pod-responds-service-refuses:
    Set its targetPort to 80.:
      [forward to container port 80, point the backend port at 80, correct the destination port, 目标端口改成 80, 转发到容器的 80, 把后端端口改对]
    Set its port to <port>.:
      [change the Service's front port, expose <port> to clients, make the svc listen on <port>, 改服务的对外端口, 让 svc 监听 <port>,
       对外暴露 <port>]
    Restart the Deployment.: [bounce the pods, redeploy the app, recreate the pods, 重建 Pod, 重新部署, 把应用滚动重启]
  name-does-not-resolve:
    the Service's name and namespace:
      [whether the hostname is right, the FQDN I used, the svc name and ns, 域名写对没有, 服务名和 ns, 主机名是否打错]
    the Service's targetPort: [the destination port, the port mapping, which port it forwards to, 目标端口, 端口映射, 转发到哪个端口]
    the backend pods' readiness:
      [whether the backends are healthy, are the pods ready, the pods' READY column, 后端是否健康, Pod 有没有 ready, 就绪探针过没过]

followUps:
  debug-image-pull/2:
    Wait for the next retry: [等它自动重试]
  debug-crash-loop/1:
    Its command finishes instead of staying up: [the process finishes, the command just exits, 命令跑完就退出]
    It exceeds its memory limit at startup: [out of memory, 内存超了]
    The application throws an unhandled exception: [an exception, 抛异常]
  debug-oomkilled/1:
    Make the kills less frequent: [it just takes longer to get killed]
    Stop the kills for good: [fixes it, solves it, 解决, 彻底解决]
  debug-not-ready/2:
    Immediately: [doesn't wait]
  debug-dns/2:
    An egress NetworkPolicy: [a network policy, 网络策略]
    A typo in the Service's name: [名字写错了]
    Missing RBAC permissions: [rbac, 缺权限]
  debug-stuck-rollout/1:
    Reports the failure and retries the pull: [keeps retrying, just reports it as failed, just reports it and keeps trying, 继续重试, 只报告失败]
    Rolls back to the last working revision: [automatic rollback, 自动回滚]
    Deletes the new pods and keeps the old ones: [removes the new pods, 删掉新的]
