# Exam tasks about workloads.
format: 1
topic: workloads
lesson: workloads

tasks:
  - id: undo-an-update
    weight: 4
    step: rollback
    vars: {app: [shop, cart, blog], copies: [3, 4]}
    world:
      nodes: 2
      age: 30
      lines:
        - kubectl create deployment <app> --image=nginx:1.26 --replicas=<copies>
        - kubectl set image deployment/<app> nginx=nginx:1.267
    title: {en: Roll back a failed rollout, zh-Hans: 回滚失败的发布}
    ask:
      en: |
        The latest rollout of the Deployment `<app>` is stuck. Roll it back to the image of the previous revision, without deleting the Deployment. All <copies> replicas must be up to date and ready.
      zh-Hans: |
        Deployment `<app>` 最近一次滚动更新卡住了。请回滚到上一个版本的镜像，不要删除 Deployment。<copies> 个副本必须全部更新完毕并就绪。
    marks:
      - words: {en: The original Deployment uses the previous image, zh-Hans: 原有的 Deployment 已恢复为上一个版本的镜像}
        when:
          - &previous {container: deploy/<app>, every: true, matches: {image: "nginx:1.26"}}
          - {object: deploy/<app>, path: .metadata.uid, unchanged: true}
      - words: {en: "All <copies> replicas are ready and run that image", zh-Hans: "<copies> 个副本全部就绪，运行该镜像"}
        when:
          - *previous
          - &rolled-out {rolledOut: deploy/<app>, replicas: <copies>}
    solution: kubectl rollout undo deployment/<app>
    others:
      - ["kubectl set image deployment/<app> nginx=nginx:1.26"]
    attempts:
      - {lines: "kubectl set image deployment/<app> nginx=nginx:1.27", earns: 0}
      - {lines: [kubectl delete deployment <app>, "kubectl create deployment <app> --image=nginx:1.26 --replicas=<copies>"], earns: 50}
    explain:
      en: "`kubectl rollout undo` returns to the previous revision. `kubectl rollout history` lists the revisions, and `--to-revision=N` selects another one."
      zh-Hans: "`kubectl rollout undo` 回滚到上一个修订版本，加 `--to-revision=N` 可回滚到指定的修订版本。`kubectl rollout history` 可以列出所有修订版本。"

  # With fewer than 4 replicas, the default maxUnavailable of 25% already rounds down to 0.
  - id: careful-updates
    weight: 4
    step: incident
    vars: {app: [shop, cart, blog], copies: [5, 4], more: [1, 2], most: <copies> + <more>}
    world: {nodes: 2, age: 30, lines: ["kubectl create deployment <app> --image=nginx:1.26 --replicas=<copies>"]}
    title: {en: Configure a rolling update strategy, zh-Hans: 配置滚动更新策略}
    ask:
      en: |
        The Deployment `<app>` has <copies> replicas. Keep that number.

        - Configure its update strategy so that a rollout always keeps <copies> Pods available and never runs more than <most> Pods, not counting terminating ones.
        - Update its image to `nginx:1.27`. The rollout must complete.
      zh-Hans: |
        Deployment `<app>` 有 <copies> 个副本，请保持副本数不变。

        - 配置更新策略：滚动更新期间始终有 <copies> 个可用的 Pod，且 Pod 总数不超过 <most> 个（不含正在终止的 Pod）。
        - 把镜像更新为 `nginx:1.27`，滚动更新必须完成。
    marks:
      - points: 2
        words: {en: "The strategy allows no unavailable Pods and a surge of at most <more>", zh-Hans: "更新策略不允许有不可用的 Pod，最多额外创建 <more> 个"}
        when: [{object: deploy/<app>, matches: {spec: {replicas: <copies>, strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: {$atMost: <more>}}}}}}]
      - words: {en: "All <copies> replicas are ready and run `nginx:1.27`", zh-Hans: "<copies> 个副本全部就绪，运行 `nginx:1.27`"}
        step: rolling-update
        when: [{container: deploy/<app>, every: true, matches: {image: "nginx:1.27"}}, *rolled-out]
    solution:
      - "kubectl patch deployment <app> -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxUnavailable\":0,\"maxSurge\":<more>}}}}'"
      - kubectl set image deployment/<app> nginx=nginx:1.27
    others:
      - - "kubectl get deployment <app> -o yaml | sed 's/maxUnavailable: .*/maxUnavailable: 10%/; s/maxSurge: .*/maxSurge: 20%/; s/nginx:1.26/nginx:1.27/' | kubectl replace -f -"
    attempts:
      - {lines: "kubectl set image deployment/<app> nginx=nginx:1.27", earns: 33}
      - lines:
          - "kubectl patch deployment <app> -p '{\"spec\":{\"strategy\":{\"rollingUpdate\":{\"maxUnavailable\":0,\"maxSurge\":<most>}}}}'"
          - kubectl set image deployment/<app> nginx=nginx:1.27
        earns: 33
    explain:
      en: "Set `maxUnavailable: 0` and `maxSurge: <more>` under `spec.strategy.rollingUpdate`. Both are relative to the replica count. Percentages round down for `maxUnavailable` and up for `maxSurge`."
      zh-Hans: "在 `spec.strategy.rollingUpdate` 下设置 `maxUnavailable: 0` 和 `maxSurge: <more>`，这两个值都是相对于副本数的增减量。写成百分比时，`maxUnavailable` 向下取整，`maxSurge` 向上取整。"

  - id: cronjob
    weight: 5
    lesson: jobs-and-quotas
    step: schedule
    vars: {job: [backup, report, cleanup], minutes: [10, 15, 20], word: [done, finished, saved]}
    world: {nodes: 2, age: 30}
    title: {en: Create and trigger a CronJob, zh-Hans: 创建并手动触发 CronJob}
    ask:
      en: |
        Create a CronJob named `<job>` that runs every <minutes> minutes, starting on the hour. Its container uses the image `busybox:1.36` and prints `<word>`.

        Then trigger it manually by creating a Job named `<job>-now` from the CronJob. The Job must complete successfully.
      zh-Hans: |
        创建 CronJob `<job>`，从整点起每 <minutes> 分钟执行一次。容器使用镜像 `busybox:1.36`，输出 `<word>`。

        然后基于该 CronJob 创建 Job `<job>-now`，手动触发一次。该 Job 必须成功完成。
    marks:
      - words: {en: "The CronJob runs every <minutes> minutes", zh-Hans: "CronJob 每 <minutes> 分钟执行一次"}
        when: [{object: cronjob/<job>, matches: {spec: {schedule: "*/<minutes> * * * *", suspend: false, startingDeadlineSeconds: {$anyOf: [null, {$atLeast: 10}]}}}}]
      - words: {en: "Its Jobs use `busybox:1.36` and print `<word>`", zh-Hans: "CronJob 创建的 Job 使用 `busybox:1.36`，输出 `<word>`"}
        when:
          - {container: cronjob/<job>, every: true, matches: {image: "busybox:1.36"}}
          - output: >-
              kubectl create job copy --from=cronjob/<job> > /dev/null &&
              kubectl wait --for=condition=Complete job/copy --timeout=90s > /dev/null && kubectl logs job/copy 2> /dev/null
            matches: {$word: <word>}
      - words: {en: "The Job `<job>-now` was created from the CronJob and completed", zh-Hans: "Job `<job>-now` 基于该 CronJob 创建，并已成功完成"}
        step: run-now
        when:
          # After three more runs, the CronJob's history limit deletes the Job, so it need not exist any longer.
          - happened:
              - changed: job/<job>-now
                matches:
                  metadata: {ownerReferences: [{kind: CronJob, name: <job>}]}
                  status: {conditions: [{type: Complete, status: "True"}]}
    solution:
      - "kubectl create cronjob <job> --image=busybox:1.36 --schedule='*/<minutes> * * * *' -- echo <word>"
      - kubectl create job <job>-now --from=cronjob/<job>
    others:
      - - kubectl create cronjob <job> --image=busybox:1.36 --restart=Never --schedule="0$(for m in $(seq <minutes> <minutes> 59); do printf ,$m; done) * * * *" -- sh -c 'echo <word>'
        - kubectl create job <job>-now --from=cj/<job> --dry-run=client -o yaml | kubectl apply -f -
    attempts:
      - lines:
          - "kubectl create cronjob <job> --image=busybox:1.36 --schedule='<minutes> * * * *' -- echo <word>"
          - kubectl create job <job>-now --from=cronjob/<job>
        earns: 67
      - lines:
          - "kubectl create cronjob <job> --image=busybox:1.36 --schedule='*/<minutes> * * * *' -- true"
          - kubectl create job <job>-now --image=busybox:1.36 -- echo <word>
        earns: 33
    explain:
      en: "In the minute field, `*/<minutes>` means every <minutes> minutes, while `<minutes>` means once an hour. `kubectl create job <job>-now --from=cronjob/<job>` creates a Job from the CronJob's template."
      zh-Hans: "分钟字段写 `*/<minutes>` 表示每 <minutes> 分钟一次，只写 `<minutes>` 则是每小时一次。`kubectl create job <job>-now --from=cronjob/<job>` 会用 CronJob 的模板创建 Job。"

  - id: daemonset-everywhere
    weight: 5
    lesson: scheduler
    step: toleration
    vars: {app: [agent, exporter, collector], key: [dedicated, team, gpu]}
    world: {nodes: 3, age: 30, lines: ["kubectl taint node node-1 <key>=yes:NoSchedule"]}
    title: {en: Run a DaemonSet on every node, zh-Hans: 在所有节点上运行 DaemonSet}
    ask:
      en: |
        Create a DaemonSet named `<app>` that uses the image `nginx:1.27`. It must have a ready Pod on every node in the cluster. Do not modify the nodes.
      zh-Hans: |
        创建 DaemonSet `<app>`，镜像为 `nginx:1.27`。集群的每个节点上都要有一个就绪的 Pod。不要修改节点。
    marks:
      - words: {en: "The DaemonSet has ready Pods that run `nginx:1.27`", zh-Hans: "DaemonSet 有就绪的 Pod，镜像为 `nginx:1.27`"}
        lesson: workloads
        step: daemonset
        when:
          - &nginx {container: ds/<app>, matches: {image: "nginx:1.27"}}
          - {object: ds/<app>, path: .status.numberReady, atLeast: 1}
      - points: 2
        words: {en: "They run on all three nodes, and the nodes are unchanged", zh-Hans: 三个节点上都有这样的 Pod，且节点没有改动}
        when:
          - *nginx
          - {rolledOut: ds/<app>, replicas: 3}
          - {objects: nodes, unchanged: true}
      - guard: true
        words: {en: "The nodes are unchanged", zh-Hans: "节点未被修改"}
        when: [{objects: nodes, unchanged: true}]
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: <app>
        spec:
          selector:
            matchLabels: {app: <app>}
          template:
            metadata:
              labels: {app: <app>}
            spec:
              tolerations:
                - {operator: Exists}
              containers:
                - {name: nginx, image: "nginx:1.27"}
        EOF
    others:
      - - &untolerated >-
          kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
          sed 's/Deployment/DaemonSet/; /replicas:/d; /strategy:/d; /^status:/d' | kubectl create -f -
        - >-
          kubectl patch daemonset <app> -p
          '{"spec":{"template":{"spec":{"tolerations":[{"key":"<key>","value":"yes","effect":"NoSchedule"}]}}}}'
    attempts:
      - {lines: [kubectl taint node node-1 <key>-, *untolerated], earns: 0}
      - {lines: [kubectl taint node node-1 <key>-, *untolerated, sleep 10, "kubectl taint node node-1 <key>=yes:NoSchedule"], earns: 33}
      - lines:
          - *untolerated
          - >-
            kubectl patch daemonset <app> -p
            '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}],"containers":[{"name":"nginx","image":"httpd"}]}}}}'
        earns: 0
    explain:
      en: "`node-1` has a `NoSchedule` taint, so the Pod template needs a matching toleration. A toleration with only `operator: Exists` matches every taint."
      zh-Hans: "`node-1` 带有 `NoSchedule` 污点，Pod 模板里要加上对应的容忍。只写 `operator: Exists` 可以容忍所有污点。"

  # https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-backoff-failure-policy
  - id: job-in-parts
    weight: 4
    lesson: jobs-and-quotas
    step: write-job
    vars: {job: [resize, convert, index], all: [4, 6], parallel: [2, 3], word: [done, finished, saved]}
    world: {nodes: 2, age: 30}
    title: {en: Run a parallel Job, zh-Hans: 运行并行 Job}
    ask:
      en: |
        Create a Job named `<job>` whose container uses the image `busybox:1.36` and prints `<word>`.

        - It must finish with <all> successful completions, running <parallel> Pods in parallel.
        - Failed containers must not be restarted in the same Pod.
        - The Job must allow 3 retries before it is marked as failed.
      zh-Hans: |
        创建 Job `<job>`，容器使用镜像 `busybox:1.36`，输出 `<word>`。

        - 共需成功完成 <all> 次，并行运行 <parallel> 个 Pod。
        - 容器失败后，不在原 Pod 内重启。
        - 允许重试 3 次，之后再失败则整个 Job 失败。
    marks:
      - points: 2
        words: {en: "The Job completed <all> times, using `busybox:1.36` to print `<word>`", zh-Hans: "Job 成功完成 <all> 次，使用 `busybox:1.36` 输出 `<word>`"}
        when:
          - {object: job/<job>, matches: {spec: {completions: <all>}, status: {succeeded: <all>}}}
          - {container: job/<job>, every: true, matches: {image: "busybox:1.36"}}
          - {output: kubectl logs job/<job> 2> /dev/null, matches: {$word: <word>}}
      - words: {en: "Its parallelism is <parallel>", zh-Hans: "并行数为 <parallel>"}
        step: scene
        when: [{object: job/<job>, path: .spec.parallelism, equals: <parallel>}]
      - words: {en: "It allows 3 retries, each in a new Pod", zh-Hans: 允许重试 3 次，每次都使用新的 Pod}
        lesson: workloads
        step: retries
        when: [{object: job/<job>, path: .spec, matches: {backoffLimit: 3, template: {spec: {restartPolicy: Never}}}}]
    solution:
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: <job>
        spec:
          completions: <all>
          parallelism: <parallel>
          backoffLimit: 3
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: main
                  image: busybox:1.36
                  command: [echo, <word>]
        EOF
    others:
      - - >-
          kubectl create job <job> --image=busybox:1.36 --dry-run=client -o json -- sh -c 'echo <word>' |
          jq '.spec += {completions: <all>, parallelism: <parallel>, backoffLimit: 3, completionMode: "Indexed"}' | kubectl create -f -
    attempts:
      - lines: >-
          kubectl create job <job> --image=busybox:1.36 --dry-run=client -o json -- echo <word> |
          jq '.spec += {parallelism: <all>, backoffLimit: 3}' | kubectl create -f -
        earns: 25
      - lines: >-
          kubectl create job <job> --image=busybox:1.36 --dry-run=client -o json -- echo <word> |
          jq '.spec += {completions: <all>, parallelism: <parallel>, backoffLimit: 3} | .spec.template.spec.restartPolicy = "OnFailure"' | kubectl create -f -
        earns: 75
      - lines: >-
          kubectl create job <job> --image=busybox:1.36 --dry-run=client -o json -- echo un<word> |
          jq '.spec += {completions: <all>, parallelism: <parallel>, backoffLimit: 3}' | kubectl create -f -
        earns: 50
    explain:
      en: "Generate a manifest with `kubectl create job --dry-run=client -o yaml`, then add `completions`, `parallelism` and `backoffLimit`. With `restartPolicy: Never`, each retry gets a new Pod. To change a started Job's Pod template, recreate the Job."
      zh-Hans: "先用 `kubectl create job --dry-run=client -o yaml` 生成 YAML，再加上 `completions`、`parallelism` 和 `backoffLimit`。`restartPolicy: Never` 表示每次重试都新建 Pod。Job 启动后 Pod 模板不能修改，只能删除重建。"

  - id: autoscaler
    weight: 5
    lesson: monitoring
    step: autoscale
    vars: {app: [shop, cart, blog], low: [2, 3], high: [6, 8], cpu: [60, 70, 80]}
    world: kubeadm
    before: ["kubectl create deployment <app> --image=nginx:1.27"]
    title: {en: Autoscale a Deployment, zh-Hans: 为 Deployment 配置自动扩缩容}
    ask:
      en: |
        Configure autoscaling for the Deployment `<app>`.

        - Set the CPU request of its container to `100m`.
        - Create a HorizontalPodAutoscaler that scales it between <low> and <high> replicas, with a target average CPU utilization of <cpu>%.

        At least <low> replicas must be ready.
      zh-Hans: |
        为 Deployment `<app>` 配置自动扩缩容。

        - 把容器的 CPU 资源请求设为 `100m`。
        - 创建 HorizontalPodAutoscaler，副本数最少 <low> 个、最多 <high> 个，目标平均 CPU 利用率为 <cpu>%。

        至少要有 <low> 个副本就绪。
    marks:
      - words: {en: "The container requests `100m` of CPU", zh-Hans: "容器的 CPU 资源请求为 `100m`"}
        step: requests
        when:
          - {container: deploy/<app>, every: true, matches: {resources: {requests: {cpu: 100m}}}}
          - {rolledOut: deploy/<app>}
      - points: 2
        words: {en: "A single HPA keeps <low> to <high> replicas at <cpu>% CPU utilization, and at least <low> are ready", zh-Hans: "只有一个 HPA，副本数范围为 <low> 到 <high>，目标 CPU 利用率为 <cpu>%，至少 <low> 个副本就绪"}
        when:
          - objects: hpa
            matches:
              - spec:
                  scaleTargetRef: {apiVersion: {$like: apps/*}, kind: {$anyOf: [Deployment, deployment]}, name: <app>}
                  minReplicas: <low>
                  maxReplicas: <high>
                  behavior:
                    scaleUp: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}, stabilizationWindowSeconds: {$not: {$atLeast: 301}}}
                    scaleDown: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}}
                  metrics:
                    $only:
                      - $anyOf:
                          - {resource: &target {name: cpu, target: {type: Utilization, averageUtilization: <cpu>}}}
                          - {containerResource: {$allOf: [*target, {container: nginx}]}}
                status: {conditions: [{type: AbleToScale, status: "True"}]}
          - {lines: "kubectl get hpa -o custom-columns=:.spec.scaleTargetRef.name | grep -Ex '<app>(-[a-z0-9]+)?'", equals: 1}
          - {object: deploy/<app>, path: .status.readyReplicas, atLeast: <low>}
    # --cpu replaces --cpu-percent since 1.34: kubectl pkg/cmd/autoscale/autoscale.go.
    solution:
      - "kubectl set resources deployment <app> --requests=cpu=100m"
      - "kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>%"
    others:
      - - |-
          kubectl apply -f - <<'EOF'
          apiVersion: autoscaling/v1
          kind: HorizontalPodAutoscaler
          metadata: {name: by-cpu}
          spec:
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: <app>}
            minReplicas: <low>
            maxReplicas: <high>
            targetCPUUtilizationPercentage: <cpu>
          EOF
        - kubectl set resources deployment <app> --requests=cpu=0.1 --limits=cpu=0.5
    attempts:
      - lines:
          - kubectl set resources deployment <app> --requests=cpu=500m
          - kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>%
        earns: 67
      - {lines: [kubectl set resources deployment <app> --requests=cpu=100m, kubectl scale deployment <app> --replicas=<low>], earns: 33}
      - lines:
          - kubectl set resources deployment <app> --requests=cpu=100m
          - kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>% --dry-run=client -o yaml | sed 's,apps/v1,v1,' | kubectl apply -f -
        earns: 33
      - lines:
          - kubectl set resources deployment <app> --requests=cpu=100m
          - kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>%
          - kubectl patch hpa <app> -p '{"spec":{"behavior":{"scaleUp":{"selectPolicy":"Disabled"}}}}'
        earns: 33
      - lines:
          - kubectl rollout pause deployment <app>
          - kubectl set resources deployment <app> --requests=cpu=100m
          - kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>%
        earns: 67
      - lines:
          - kubectl set resources deployment <app> --requests=cpu=100m
          - kubectl autoscale deployment <app> --min=<low> --max=<high> --cpu=<cpu>%
          - kubectl autoscale deployment <app> --name=second --min=<low> --max=<high>
        earns: 33
    explain:
      en: "Use `kubectl set resources` and `kubectl autoscale --cpu=<cpu>%`. Without the `%`, the target is in millicores. CPU utilization is a percentage of the request. Without a request, `kubectl get hpa` shows `<unknown>` and the HPA can't scale on CPU."
      zh-Hans: "可以用 `kubectl set resources` 和 `kubectl autoscale --cpu=<cpu>%` 完成，不带 `%` 时目标值的单位是毫核。CPU 利用率是用量占资源请求的百分比；没有设置资源请求时，`kubectl get hpa` 显示 `<unknown>`，HPA 无法按 CPU 扩缩容。"
