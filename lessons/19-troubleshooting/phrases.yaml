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
    kubectl describe pod -l app=search: [describe the pod and read the events]
  cpu-without-a-suffix:
    The pod stays Pending.:
      [no storage class, "pending, not enough CPU", "it can't be scheduled, that's 100 whole cores", 没有存储类, 调度不上去，一直 Pending]
  delete-a-broken-pod:
    "0": ["still none, the new ones have the same bad tag"]
  log-of-the-last-crash:
    kubectl logs <pod> --previous: [logs 加上 --previous 参数]
  exit-code-of-an-oom-kill:
    "137": ["137 (128 + 9)", 被 OOM 杀掉是 137]
  restarts-with-a-clean-log:
    a failing liveness probe: [the liveness probe is failing, a misconfigured liveness probe, I'd suspect the liveness probe is killing it]
    a memory limit that's too low: [可能是内存不够]
    a failing readiness probe: ["readiness, not liveness", 不是存活探针而是就绪探针]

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
