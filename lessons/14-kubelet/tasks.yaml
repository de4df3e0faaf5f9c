format: 1
lesson: kubelet
topic: nodes

tasks:
  - id: kubelet-reservations
    weight: 5
    step: allocatable
    vars: {node: [node-1, node-2], pods: [40, 60], tenths: [3, 5], cpu: <tenths> * 100, left: 4000 - <cpu>}
    world: {nodes: 2, age: 20}
    title: {en: Configure a kubelet, zh-Hans: 配置 kubelet}
    ask:
      en: |
        Configure the kubelet on `<node>` to run at most <pods> Pods and to reserve <cpu>m of CPU for operating system daemons. Both settings must be in effect, and the node must be Ready.

        You can reach the node with `ssh`. Make the changes in `/var/lib/kubelet/config.yaml`.
      zh-Hans: |
        请配置 `<node>` 的 kubelet：最多运行 <pods> 个 Pod，并为操作系统守护进程预留 <cpu>m CPU。两项配置都必须生效，节点必须处于 Ready 状态。

        可以用 `ssh` 登录节点，请在 `/var/lib/kubelet/config.yaml` 中修改。
    marks:
      - words: {en: "The node is Ready, and its configuration file allows <pods> Pods", zh-Hans: 节点就绪，配置文件限定最多运行 <pods> 个 Pod}
        when:
          - {output: kubectl get --raw /api/v1/nodes/<node>/proxy/configz, matches: {kubeletconfig: {maxPods: <pods>}}}
          - lines: on <node> cat /var/lib/kubelet/config.yaml | sed 's/#.*//' | tr -cd 'A-Za-z0-9:.,\n' | grep -x maxPods:<pods>
            atLeast: 1
          - {object: node/<node>, matches: {status: {allocatable: {pods: <pods>}, conditions: [{type: Ready, status: "True"}]}}}
      - words: {en: The configuration file reserves <cpu>m for the operating system, zh-Hans: 配置文件已为操作系统预留 <cpu>m}
        when:
          - {output: kubectl get --raw /api/v1/nodes/<node>/proxy/configz, matches: {kubeletconfig: {systemReserved: {cpu: {$atLeast: <cpu>m, $atMost: <cpu>m}}}}}
          - lines: on <node> cat /var/lib/kubelet/config.yaml | sed 's/#.*//' | tr -cd 'A-Za-z0-9:.,\n' | grep -A4 ^systemReserved | grep -E 'cpu:(<cpu>m|0?[.]<tenths>0*)(,|$)'
            atLeast: 1
          - {object: node/<node>, matches: {status: {allocatable: {cpu: {$atMost: <left>m}}, conditions: [{type: Ready, status: "True"}]}}}
    solution:
      - "printf 'maxPods: <pods>\\nsystemReserved: {cpu: <cpu>m}\\n' | on <node> tee -a /var/lib/kubelet/config.yaml"
      - on <node> systemctl restart kubelet
    others:
      - ["ssh <node> \"sed -i '1a maxPods: <pods>' /var/lib/kubelet/config.yaml; printf 'systemReserved:\\n  cpu: \\\"0.<cpu>\\\"\\n' >> /var/lib/kubelet/config.yaml; service kubelet restart\""]
    attempts:
      - {lines: "printf 'maxPods: <pods>\\nsystemReserved: {cpu: <cpu>m}\\n' | on <node> tee -a /var/lib/kubelet/config.yaml", earns: 0}
      - lines: ["printf 'maxPods: <pods>\\nkubeReserved: {cpu: <cpu>m}\\n' | on <node> tee -a /var/lib/kubelet/config.yaml", on <node> systemctl restart kubelet]
        earns: 50
      - lines:
          - echo 'KUBELET_EXTRA_ARGS="--max-pods=<pods> --system-reserved=cpu=<cpu>m"' | on <node> tee /etc/default/kubelet
          - on <node> systemctl restart kubelet
        earns: 0
    explain:
      en: Set `maxPods` and `systemReserved`, then restart the kubelet, which reads the file at startup.
      zh-Hans: 设置 `maxPods` 和 `systemReserved` 后要重启 kubelet，配置文件在启动时才会读取。

  - id: oom-and-guaranteed
    weight: 5
    step: guaranteed
    vars: {app: [render, encode, resize], used: [150, 300]}
    world:
      nodes: 1
      age: 30
      objects:
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>}, spec: {selector: {matchLabels: {app: <app>}}, template: {metadata: {labels: {app: <app>}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: main, image: polinux/stress, command: [stress, --vm, "1", --vm-bytes, <used>M, --vm-hang, "1"], resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 100Mi}}}]}}}}
    title: {en: Fix a container that keeps being killed, zh-Hans: 修复反复被杀的容器}
    ask:
      en: The Pod in the Deployment `<app>` keeps restarting. Fix the Deployment without changing its image, command or arguments, and give the Pod the QoS class Guaranteed.
      zh-Hans: Deployment `<app>` 的 Pod 不断重启。请修复该 Deployment，并让 Pod 的 QoS 等级变为 Guaranteed。不要修改镜像、启动命令和参数。
    marks:
      - words: {en: The same image and command run without restarts, zh-Hans: 镜像和启动命令不变，且不再重启}
        step: fix-oom
        when:
          - {object: deploy/<app>, path: .status.readyReplicas, atLeast: 1}
          - {objects: pods, selector: app=<app>, matches: {$every: {status: {containerStatuses: {$every: {ready: true, restartCount: 0}}}}}}
          - {container: deploy/<app>, matches: {image: polinux/stress, commandLine: stress --vm 1 --vm-bytes <used>M --vm-hang 1}}
      - words: {en: The Pod's QoS class is Guaranteed, zh-Hans: Pod 的 QoS 等级是 Guaranteed}
        step: qos
        when: [{objects: pods, selector: app=<app>, matches: [{metadata: {ownerReferences: [{kind: ReplicaSet}]}, status: {qosClass: Guaranteed}}]}]
      - guard: true
        words: {en: "The image, command and arguments are unchanged", zh-Hans: "镜像、命令和参数未被修改"}
        when: [{container: deploy/<app>, matches: {image: polinux/stress, commandLine: stress --vm 1 --vm-bytes <used>M --vm-hang 1}}]
    solution: kubectl set resources deployment <app> --requests=cpu=100m,memory=512Mi --limits=cpu=100m,memory=512Mi
    others:
      - ["kubectl patch deploy <app> --type=json -p '[{\"op\":\"replace\",\"path\":\"/spec/template/spec/containers/0/resources\",\"value\":{\"limits\":{\"cpu\":\"1\",\"memory\":\"1Gi\"}}}]'"]
    attempts:
      - {lines: kubectl set resources deployment <app> --limits=memory=512Mi, earns: 50}
      - {lines: "kubectl patch deploy <app> -p '{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\",\"args\":[\"--vm-bytes\",\"10M\"]}]}}}}'", earns: 0}
    explain:
      en: The last state is OOMKilled, so the memory limit is too low. Guaranteed also requires requests that equal the limits, for both CPU and memory.
      zh-Hans: 上一次终止的原因是 OOMKilled，说明内存 limit 太小。Guaranteed 还要求 CPU 和内存的 request 都等于 limit。

  - id: drain-before-exit
    weight: 4
    step: graceful
    vars: {app: [shop, cart, blog], pause: [10, 20], shutdown: [35, 50], total: <pause> + <shutdown>, almost: <pause> - 1}
    world: {nodes: 1, age: 20, lines: ["kubectl create deployment <app> --image=nginx:1.27"]}
    title: {en: Shut down gracefully, zh-Hans: 配置优雅终止}
    ask:
      en: When a Pod of the Deployment `<app>` is deleted, it must keep serving for <pause> seconds before its container gets the stop signal. The container then needs up to <shutdown> seconds to exit and must not be killed sooner. Configure both, and roll out the change.
      zh-Hans: Deployment `<app>` 的 Pod 被删除时，必须先继续服务 <pause> 秒，容器才收到停止信号；之后容器最多还需要 <shutdown> 秒才能退出，在此之前不能被强制终止。请完成这两项配置并发布。
    marks:
      - words: {en: The running Pods delay the stop signal by <pause> seconds, zh-Hans: 运行中的 Pod 会把停止信号推迟 <pause> 秒}
        when:
          - {rolledOut: deploy/<app>}
          - {container: deploy/<app>, matches: {image: {$contains: nginx}, lifecycle: {preStop: {$exists: true}}}}
          # nginx exits at the stop signal, so the Pod disappears right after the hook ends.
          - output: &deleted >-
              pod=$(kubectl get pods -l app=<app> --sort-by=.metadata.creationTimestamp -o name | tail -1); kubectl delete $pod --wait=false > /dev/null;
              for t in <almost>.6 2; do sleep $t; kubectl get $pod > /dev/null 2>&1 && echo present || echo gone; done | xargs
            matches: {$like: "present *"}
          # The hook's command, run on its own, must leave the server up for that long. After that, it can stop the server itself.
          - output: &hooked >-
              pod=$(kubectl get pods -l app=<app> --sort-by=.metadata.creationTimestamp -o name | tail -1); ip=$(kubectl get $pod -o jsonpath={.status.podIP});
              hook=$(kubectl get $pod -o json | jq -r '.spec.containers[0].lifecycle.preStop.exec.command // ["true"] | @sh');
              eval "kubectl exec $pod -- $hook" > /dev/null 2>&1 &
              for t in <almost>.6 2; do sleep $t; on node-1 nc -z -w 1 $ip 80 && kubectl get $pod -o jsonpath='restarts={..restartCount} ' || echo down; done | xargs
            matches: {$like: "restarts=0 *"}
          - any:
              - {output: *deleted, equals: present gone}
              - {output: *hooked, matches: {$not: {$contains: restarts=0 restarts=0}}}
      - words: {en: The running Pods' grace period covers both phases, zh-Hans: 运行中的 Pod 的宽限期足以覆盖两个阶段}
        when:
          - {rolledOut: deploy/<app>}
          - {object: deploy/<app>, path: .spec.template.spec.terminationGracePeriodSeconds, atLeast: <total>}
    solution: "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":<total>,\"containers\":[{\"name\":\"nginx\",\"lifecycle\":{\"preStop\":{\"sleep\":{\"seconds\":<pause>}}}}]}}}}'"
    others:
      - ["kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":90,\"containers\":[{\"name\":\"nginx\",\"lifecycle\":{\"preStop\":{\"exec\":{\"command\":[\"/bin/sh\",\"-c\",\"sleep <pause>\"]}}}}]}}}}'"]
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"nginx","lifecycle":{"preStop":{"exec":{"command":["bash","-c","set -e; t=<pause>; echo draining; sleep $t"]}}}}]}}}}'
      - - kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"nginx","lifecycle":{"preStop":{"exec":{"command":["sh","-c","sleep <pause>; nginx -s quit; sleep 30"]}}}}]}}}}'
    attempts:
      - {lines: "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":90,\"containers\":[{\"name\":\"nginx\",\"lifecycle\":{\"preStop\":{\"exec\":{\"command\":[\"sh\",\"-c\",\"nginx -s quit; sleep <pause>\"]}}}}]}}}}'", earns: 50}
      - {lines: "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"terminationGracePeriodSeconds\":<shutdown>,\"containers\":[{\"name\":\"nginx\",\"lifecycle\":{\"preStop\":{\"sleep\":{\"seconds\":<pause>}}}}]}}}}'", earns: 50}
      # There is no program with this name.
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"nginx","lifecycle":{"preStop":{"exec":{"command":["sleep <pause>"]}}}}]}}}}'
        earns: 50
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"nginx","lifecycle":{"preStop":{"exec":{"command":["sh","-c","sleep <almost>"]}}}}]}}}}'
        earns: 50
      - lines: kubectl patch deployment <app> -p '{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":90,"containers":[{"name":"nginx","lifecycle":{"preStop":{"exec":{"command":["sh","-c","sleep <pause>; sleep 30"]}}}}]}}}}'
        earns: 50
    explain:
      en: A `preStop` sleep delays the signal. It counts against `terminationGracePeriodSeconds`, which therefore has to be at least <total>.
      zh-Hans: 在 `preStop` 里等待可以推迟停止信号。这段时间也计入 `terminationGracePeriodSeconds`，所以宽限期至少要 <total> 秒。
