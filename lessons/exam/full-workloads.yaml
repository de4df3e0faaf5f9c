# Exam-sized tasks about running and releasing applications.
format: 1
topic: workloads
lesson: workloads

tasks:
  - id: release-review
    weight: 7
    step: rollback
    full: true
    vars: {ns: [checkout, shipping, catalog], app: [web, front, portal], copies: [3, 4], seconds: [5, 10], limit: [4, 5, 6]}
    world:
      nodes: 1
      age: 5
      lines:
        - kubectl create namespace <ns>
        - kubectl create deployment <app> -n <ns> --image=nginx:1.26 --replicas=2; sleep 5
        - kubectl set image deployment/<app> -n <ns> nginx=nginx:1.27; sleep 10
        - kubectl patch deployment <app> -n <ns> -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
        - kubectl set image deployment/<app> -n <ns> nginx=nginx:1.27-rc9; sleep 5
        - kubectl set env deployment/<app> -n <ns> DEBUG=true; sleep 5
    title: {en: Stabilize a Deployment, zh-Hans: 稳定 Deployment}
    ask:
      en: |
        The Deployment `<app>` in the namespace `<ns>` has been down since its recent updates.

        - Write the number of the first revision that failed to `~/revision.txt`.
        - Roll back to the most recent revision that worked, and run <copies> ready replicas.
        - Make future updates add at most one extra Pod at a time, and never drop below <copies> available Pods.
        - A new Pod must be ready for <seconds> seconds before it counts as available. Keep <limit> old revisions.
      zh-Hans: |
        命名空间 `<ns>` 中的 Deployment `<app>` 在最近几次更新后一直不可用。

        - 把第一个失败的修订版本号写入 `~/revision.txt`；
        - 回滚到最近一个正常的修订版本，并运行 <copies> 个就绪副本；
        - 以后更新时，最多只能多出一个 Pod，可用 Pod 不得少于 <copies> 个；
        - 新 Pod 就绪满 <seconds> 秒才算可用；保留 <limit> 个历史修订版本。
    marks:
      - words: {en: The file has the first failed revision, zh-Hans: 文件中是第一个失败的修订版本号}
        when: [{output: cat ~/revision.txt | xargs, equals: 3}]
      - points: 2
        words: {en: <copies> replicas of the last working revision are ready, zh-Hans: 最近一个正常版本的 <copies> 个副本已就绪}
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: <copies>}
          - {container: "<ns>:deploy/<app>", every: true, matches: {image: "nginx:1.27", env: {DEBUG: null}}}
      - words: {en: Updates add one Pod at a time and keep all replicas available, zh-Hans: 更新时每次多出一个 Pod，且所有副本保持可用}
        step: incident
        when: [{object: "<ns>:deploy/<app>", matches: {spec: {paused: false, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}}}]
      - words: {en: The ready period and the history limit are set, zh-Hans: 已设置最短就绪时间和历史版本数}
        step: incident
        when: [{object: "<ns>:deploy/<app>", matches: {spec: {minReadySeconds: <seconds>, revisionHistoryLimit: <limit>}}}]
    solution:
      - echo 3 > revision.txt
      - kubectl rollout undo deployment <app> -n <ns> --to-revision=2
      - &settings kubectl patch deployment <app> -n <ns> -p '{"spec":{"replicas":<copies>,"minReadySeconds":<seconds>,"revisionHistoryLimit":<limit>,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
    others:
      - - kubectl get rs -n <ns> -o json | jq -r '[.items[] | select(.spec.template.spec.containers[0].image == "nginx:1.27-rc9") | .metadata.annotations["deployment.kubernetes.io/revision"]] | min' > revision.txt
        - kubectl set env deployment/<app> -n <ns> DEBUG-
        - &image kubectl set image deployment/<app> -n <ns> nginx=nginx:1.27
        - kubectl patch deployment <app> -n <ns> --type=merge -p '{"spec":{"replicas":<copies>,"minReadySeconds":<seconds>,"revisionHistoryLimit":<limit>,"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":"25%","maxUnavailable":"0%"}}}}'
    attempts:
      - {lines: [echo 4 > revision.txt, kubectl rollout undo deployment <app> -n <ns>, *settings], earns: 40}
      - {lines: [echo 3 > revision.txt, *image, *settings], earns: 60}
    explain:
      en: "`kubectl rollout history --revision=N` shows each Pod template. Revision 3 introduced the bad image, so a plain `undo` isn't enough. A rollback restores only the template; set the strategy and the other fields separately."
      zh-Hans: "`kubectl rollout history --revision=N` 可以查看各版本的 Pod 模板。错误的镜像是第 3 版引入的，所以只执行一次 `undo` 还不够。回滚只恢复 Pod 模板，更新策略等字段要另外设置。"

  - id: canary-and-promotion
    weight: 7
    full: true
    lesson: services
    step: blue-green
    vars: {ns: [retail, media, travel], app: [shop, books, music], other: [cart, search, login], total: [4, 5], stable: <total> - 1}
    world:
      nodes: 1
      age: 5
      objects:
        - {apiVersion: v1, kind: Namespace, metadata: {name: <ns>}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <app>, namespace: <ns>}, spec: {replicas: <total>, selector: {matchLabels: {app: <app>, track: stable}}, template: {metadata: {labels: {app: <app>, track: stable}}, spec: {containers: [{name: web, image: "nginx:1.26"}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <app>, namespace: <ns>}, spec: {selector: {app: <app>, track: stable}, ports: [{port: 80}]}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <other>-blue, namespace: <ns>}, spec: {replicas: 2, selector: {matchLabels: {app: <other>, slot: blue}}, template: {metadata: {labels: {app: <other>, slot: blue}}, spec: {containers: [{name: web, image: "nginx:1.26"}]}}}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: <other>-green, namespace: <ns>}, spec: {replicas: 0, selector: {matchLabels: {app: <other>, slot: green}}, template: {metadata: {labels: {app: <other>, slot: green}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}}}
        - {apiVersion: v1, kind: Service, metadata: {name: <other>, namespace: <ns>}, spec: {selector: {app: <other>, slot: blue}, ports: [{port: 80}]}}
    title: {en: Release two applications, zh-Hans: 发布两个应用}
    ask:
      en: |
        Release new versions of two applications in the namespace `<ns>`.

        - Create the Deployment `<app>-canary`, which runs `nginx:1.27`.
        - The Service `<app>` must have <total> ready Pods in all, and send about one in <total> requests to the canary. The Deployment `<app>` serves the rest with its current image.
        - Switch the Service `<other>` entirely to the Deployment `<other>-green`, with 2 ready replicas.
        - Keep `<other>-blue` running unchanged, so that you can switch back.
        - Both Services must keep serving HTTP on port 80.
      zh-Hans: |
        请发布命名空间 `<ns>` 中两个应用的新版本。

        - 创建 Deployment `<app>-canary`，运行 `nginx:1.27`；
        - Service `<app>` 后面共有 <total> 个就绪 Pod，约 1/<total> 的请求转发给金丝雀版本，其余请求由 Deployment `<app>` 以现有镜像处理；
        - 把 Service `<other>` 的流量全部切换到 Deployment `<other>-green`，要求有 2 个就绪副本；
        - 保持 `<other>-blue` 不变并继续运行，以便随时切回；
        - 两个 Service 都必须继续在 80 端口提供 HTTP 服务。
    marks:
      - words: {en: The canary runs the new image, zh-Hans: 金丝雀版本运行新镜像}
        step: two-versions
        when:
          - {object: "<ns>:deploy/<app>-canary", path: .status.readyReplicas, atLeast: 1}
          - {container: "<ns>:deploy/<app>-canary", every: true, matches: {image: "nginx:1.27"}}
      - points: 2
        words: {en: "The Service's <total> Pods serve requests, and one is the canary", zh-Hans: Service 的 <total> 个 Pod 都能处理请求，其中一个是金丝雀版本}
        step: two-versions
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: <stable>}
          - {rolledOut: "<ns>:deploy/<app>-canary", replicas: 1}
          - {container: "<ns>:deploy/<app>", every: true, matches: {image: "nginx:1.26"}}
          - {backends: "<ns>:svc/<app>", matches: {$allOf: [{$count: <total>, $every: {workload: {$like: deployment/<app>*}, ports: [80]}}, [{workload: deployment/<app>-canary}]]}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -n <ns> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
          - {lines: "for a in $(kubectl get endpointslices -n <ns> -l kubernetes.io/service-name=<app> -o jsonpath='{.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}'); do on node-1 curl -sf -m 2 -o /dev/null $a && echo $a; done", equals: <total>}
      - points: 2
        words: {en: "<other> reaches only the green Pods, and blue is unchanged", zh-Hans: <other> 只转发给绿色版本，蓝色版本保持不变}
        when:
          - {backends: "<ns>:svc/<other>", matches: {$count: 2, $every: {workload: deployment/<other>-green}}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <other> -n <ns> -o jsonpath={.spec.clusterIP})", contains: Welcome to nginx}
          - {object: "<ns>:deploy/<other>-blue", unchanged: true}
    solution:
      - &canary "kubectl get deployment <app> -n <ns> -o yaml | sed 's/stable/canary/; s/^  name: <app>/&-canary/; s/1[.]26/1.27/; s/replicas: <total>/replicas: 1/' | kubectl create -f -"
      - &shrink kubectl scale deployment <app> -n <ns> --replicas=<stable>
      - &widen kubectl set selector service <app> -n <ns> app=<app>
      - &green kubectl scale deployment <other>-green -n <ns> --replicas=2
      - &switch kubectl set selector service <other> -n <ns> app=<other>,slot=green
    others:
      - - kubectl create deployment <app>-canary -n <ns> --image=nginx:1.27
        - for d in <app> <app>-canary; do kubectl patch deployment $d -n <ns> -p '{"spec":{"template":{"metadata":{"labels":{"serves":"<app>"}}}}}'; done
        - kubectl set selector service <app> -n <ns> serves=<app>
        - *shrink
        - *green
        - *switch
    attempts:
      - {lines: [*canary, *shrink, *green, *switch], earns: 60}
      - {lines: [*canary, *widen, *switch], earns: 20}
      - lines:
          - *canary
          - *shrink
          - *green
          - *switch
          - kubectl delete service <app> -n <ns>
          - kubectl create service clusterip <app> -n <ns> --tcp=80:8080
        earns: 60
      - lines:
          - kubectl create deployment <app>-canary -n <ns> --image=nginx:1.27 -- sleep 3600
          - kubectl patch deployment <app>-canary -n <ns> -p '{"spec":{"template":{"metadata":{"labels":{"track":"stable"}}}}}'
          - kubectl set selector service <app> -n <ns> track=stable
          - *shrink
          - *green
          - *switch
        earns: 60
      - lines:
          - *canary
          - *shrink
          - *widen
          - *green
          - *switch
          - kubectl patch service <other> -n <ns> -p '{"spec":{"ports":[{"port":80,"targetPort":8080}]}}'
        earns: 60
    explain:
      en: A Service spreads connections over all ready Pods that it selects, so the replica counts set the canary's share. Its selector must match both versions. For a blue-green switch, scale up green first, and then change the selector.
      zh-Hans: Service 会把连接分摊到选中的所有就绪 Pod 上，因此金丝雀版本的流量比例由副本数决定，选择器必须同时匹配两个版本。蓝绿切换时，先扩容绿色版本，再修改选择器。

  - id: overlays-for-two-environments
    weight: 8
    lesson: helm-and-kustomize
    step: patch
    full: true
    vars: {app: [shop, cart, blog], test: [staging, preview], live: [prod, live], copies: [2, 3], memory: [128, 192, 256]}
    world:
      nodes: 1
      age: 5
      files:
        - path: deploy/base/kustomization.yaml
          text: |
            resources:
            - deployment.yaml
            configMapGenerator:
            - name: settings
              literals:
              - LOG_LEVEL=debug
              - REGION=eu
        - path: deploy/base/deployment.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: <app>
            spec:
              selector:
                matchLabels:
                  app: <app>
              template:
                metadata:
                  labels:
                    app: <app>
                spec:
                  containers:
                  - name: web
                    image: nginx:1.26
                    envFrom:
                    - configMapRef:
                        name: settings
        - path: deploy/<test>/kustomization.yaml
          text: |
            resources:
            - ../base
            namespace: <test>
      lines: [kubectl create namespace <test>, kubectl create namespace <live>, kubectl apply -k deploy/<test>]
    title: {en: Manage two environments with Kustomize, zh-Hans: 用 Kustomize 管理两个环境}
    ask:
      en: |
        `~/deploy` holds a Kustomize base and the overlay `<test>`. Make these changes in the files, and apply both overlays.

        - In the base, update the image to `nginx:1.27` for all environments.
        - Add the overlay `~/deploy/<live>`, which deploys <copies> replicas to the namespace `<live>`.
        - In `<live>` only, set `LOG_LEVEL` to `warn` in the generated ConfigMap, and keep its other settings.
        - In `<live>` only, limit the container's memory to <memory>Mi.
      zh-Hans: |
        `~/deploy` 中有一个 Kustomize base 和名为 `<test>` 的 overlay。请在文件中完成以下修改，并应用两个 overlay。

        - 在 base 中把镜像更新为 `nginx:1.27`，对所有环境生效；
        - 新增 overlay `~/deploy/<live>`，在命名空间 `<live>` 中部署 <copies> 个副本；
        - 仅在 `<live>` 中，把生成的 ConfigMap 里的 `LOG_LEVEL` 设为 `warn`，其他配置项保持不变；
        - 仅在 `<live>` 中，把容器的内存限制设为 <memory>Mi。
    marks:
      - words: {en: "The base has the new image, and <test> runs it with its old settings", zh-Hans: base 使用新镜像，<test> 已更新且其他配置不变}
        step: overlay
        when:
          - {output: kubectl kustomize ~/deploy/base, contains: "nginx:1.27"}
          - {rolledOut: "<test>:deploy/<app>", replicas: 1}
          - {container: "<test>:deploy/<app>", matches: {image: "nginx:1.27", env: {LOG_LEVEL: debug}, resources: {limits: null}}}
      - words: {en: The new overlay builds on the base and runs <copies> replicas, zh-Hans: 新的 overlay 基于 base，运行 <copies> 个副本}
        step: overlay
        when:
          - {rolledOut: "<live>:deploy/<app>", replicas: <copies>}
          - {container: "<live>:deploy/<app>", matches: {image: "nginx:1.27"}}
          - {output: &rendered "kubectl create -k ~/deploy/<live> --dry-run=client -o json | jq -s '[.[] | (.items // [.])[]]'", matches: [{kind: Deployment, metadata: {namespace: <live>}, spec: {replicas: <copies>}}]}
          - {output: "sed -i 's/name: web/name: from-the-base/' ~/deploy/base/deployment.yaml; kubectl kustomize ~/deploy/<live>", contains: from-the-base}
      - words: {en: Only <live> has the new log level, zh-Hans: 只有 <live> 使用新的日志级别}
        step: generator
        when:
          - {container: "<live>:deploy/<app>", matches: {env: {LOG_LEVEL: warn, REGION: eu}}}
          - {output: *rendered, matches: [{kind: ConfigMap, data: {LOG_LEVEL: warn, REGION: eu}}]}
          - {output: kubectl kustomize ~/deploy/<test>, contains: "LOG_LEVEL: debug"}
      - words: {en: Only <live> has the memory limit, zh-Hans: 只有 <live> 设置了内存限制}
        when:
          - {object: "<live>:deploy/<app>", matches: &limited {spec: {template: {spec: {$anyOf: [&limit {resources: {limits: {memory: <memory>Mi}}}, {containers: [*limit]}]}}}}}
          - {output: *rendered, matches: [*limited]}
          - {output: kubectl kustomize ~/deploy/<test>, matches: {$not: {$contains: "limits:"}}}
    solution:
      - &base sed -i s/nginx:1.26/nginx:1.27/ deploy/base/deployment.yaml; mkdir deploy/<live>
      - &overlay |-
        cat > deploy/<live>/kustomization.yaml <<'EOF'
        resources: [../base]
        namespace: <live>
        replicas: [{name: <app>, count: <copies>}]
        configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL=warn]}]
        patches:
          - patch: |
              apiVersion: apps/v1
              kind: Deployment
              metadata: {name: <app>}
              spec: {template: {spec: {containers: [{name: web, resources: {limits: {memory: <memory>Mi}}}]}}}
        EOF
      - &apply-both kubectl apply -k deploy/<test>; kubectl apply -k deploy/<live>
    others:
      - - "echo 'images: [{name: nginx, newTag: \"1.27\"}]' >> deploy/base/kustomization.yaml; mkdir deploy/<live>"
        - |-
          cat > deploy/<live>/kustomization.yaml <<'EOF'
          resources: [../base]
          namespace: <live>
          configMapGenerator: [{name: settings, behavior: replace, literals: [LOG_LEVEL=warn, REGION=eu]}]
          patches:
            - target: {kind: Deployment}
              patch: |
                - {op: add, path: /spec/replicas, value: <copies>}
                - {op: add, path: /spec/template/spec/containers/0/resources, value: {limits: {memory: <memory>Mi}}}
          EOF
        - *apply-both
      # Kustomize warns about these deprecated fields.
      - - *base
        - |-
          cat > deploy/<live>/kustomization.yaml <<'EOF'
          bases: [../base]
          namespace: <live>
          configMapGenerator: [{name: settings, behavior: merge, literals: [LOG_LEVEL=warn]}]
          patchesStrategicMerge: [memory.yaml]
          EOF
        - |-
          cat > deploy/<live>/memory.yaml <<'EOF'
          apiVersion: apps/v1
          kind: Deployment
          metadata: {name: <app>}
          spec: {replicas: <copies>, template: {spec: {resources: {limits: {memory: <memory>Mi}}}}}
          EOF
        - *apply-both
    attempts:
      - {lines: [*base, *overlay, sed -i s/merge/replace/ deploy/<live>/kustomization.yaml, *apply-both], earns: 75}
      - {lines: [*base, *overlay, kubectl apply -k deploy/<live>], earns: 75}
    explain:
      en: "A change to the base reaches an environment only when you apply its overlay again. In the overlay, `behavior: merge` changes single keys of a generated ConfigMap, and a patch adds the limit."
      zh-Hans: "修改 base 后，必须重新应用各个 overlay 才会生效。在 overlay 中，`behavior: merge` 可以只修改生成的 ConfigMap 中的部分键，资源限制则通过补丁添加。"

  - id: nightly-batch
    weight: 7
    full: true
    lesson: jobs-and-quotas
    step: schedule
    vars: {ns: [batch, reports, exports], job: [digest, invoices, cleanup], hour: [2, 3, 4], minute: [15, 30, 45], deadline: [60, 90, 120], count: [3, 4]}
    world: {nodes: 1, age: 5, lines: [kubectl create namespace <ns>]}
    title: {en: Schedule batch work, zh-Hans: 配置定时批处理任务}
    ask:
      en: |
        In the namespace `<ns>`, create the CronJob `<job>`, which runs `echo <job> done` in the image `busybox:1.36`.

        - It runs every day at 0<hour>:<minute>. If the previous run is still active, it skips the new one. It keeps 5 successful Jobs and 2 failed ones.
        - Each Job needs <count> successful Pods, runs 2 at a time, and is terminated after <deadline> seconds.
        - Run it once now, as a Job named `<job>-manual`, and let it complete.
        - Save the log of one of that Job's Pods to `~/<job>.log`.
      zh-Hans: |
        在命名空间 `<ns>` 中创建 CronJob `<job>`，用镜像 `busybox:1.36` 执行 `echo <job> done`。

        - 每天 0<hour>:<minute> 运行；如果上一次还没结束，就跳过本次。保留 5 个成功的 Job 和 2 个失败的 Job；
        - 每个 Job 需要 <count> 个 Pod 成功完成，同时运行 2 个，超过 <deadline> 秒即终止；
        - 立即手动运行一次，Job 名为 `<job>-manual`，并等待其完成；
        - 把该 Job 任意一个 Pod 的日志保存到 `~/<job>.log`。
    marks:
      - words: {en: "The schedule, concurrency policy and history limits are right", zh-Hans: 调度时间、并发策略和历史记录数正确}
        when:
          - {object: "<ns>:cronjob/<job>", matches: {spec: {schedule: "<minute> <hour> * * *", suspend: false, startingDeadlineSeconds: {$anyOf: [null, {$atLeast: 10}]}, concurrencyPolicy: Forbid, successfulJobsHistoryLimit: 5, failedJobsHistoryLimit: 2}}}
      - words: {en: The Job template has the required settings, zh-Hans: Job 模板的配置符合要求}
        step: write-job
        when:
          - {object: "<ns>:cronjob/<job>", path: .spec.jobTemplate.spec, matches: {completions: <count>, parallelism: 2, activeDeadlineSeconds: <deadline>}}
          - {container: "<ns>:cronjob/<job>", matches: {image: "busybox:1.36", commandLine: {$like: "*echo*", $word: <job> done}}}
      - words: {en: The manual Job completed, zh-Hans: 手动创建的 Job 已完成}
        step: run-now
        when: [{object: "<ns>:job/<job>-manual", path: .status, matches: {succeeded: <count>, conditions: [{type: Complete, status: "True"}]}}]
      - words: {en: The file has the Job's log, zh-Hans: 文件中是该 Job 的日志}
        step: run-now
        when:
          - {output: cat ~/<job>.log, matches: {$word: <job> done}}
          - {output: kubectl logs -n <ns> job/<job>-manual, matches: {$word: <job> done}}
    solution:
      - &cronjob |-
        cat > cronjob.yaml <<'EOF'
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: <job>, namespace: <ns>}
        spec:
          schedule: "<minute> <hour> * * *"
          concurrencyPolicy: Forbid
          successfulJobsHistoryLimit: 5
          failedJobsHistoryLimit: 2
          jobTemplate:
            spec:
              completions: <count>
              parallelism: 2
              activeDeadlineSeconds: <deadline>
              template:
                spec:
                  restartPolicy: Never
                  containers: [{name: main, image: "busybox:1.36", command: [echo, <job>, done]}]
        EOF
      - kubectl apply -f cronjob.yaml
      - &run-now kubectl create job <job>-manual -n <ns> --from=cronjob/<job>; sleep 20; kubectl logs -n <ns> job/<job>-manual > <job>.log
    others:
      - - kubectl create cronjob <job> -n <ns> --image=busybox:1.36 --schedule='<minute> 0<hour> * * *' -- sh -c 'echo "<job> done"'
        - kubectl patch cronjob <job> -n <ns> -p '{"spec":{"concurrencyPolicy":"Forbid","successfulJobsHistoryLimit":5,"failedJobsHistoryLimit":2,"jobTemplate":{"spec":{"completions":<count>,"parallelism":2,"activeDeadlineSeconds":<deadline>}}}}'
        - *run-now
    attempts:
      # On the Pod, the deadline applies to each Pod instead of the Job.
      - {lines: [*cronjob, "sed '/activeDeadline/d; s/restartPolicy: Never/&\\n          activeDeadlineSeconds: <deadline>/' cronjob.yaml | kubectl apply -f -", *run-now], earns: 75}
      - {lines: [*cronjob, "sed 's/Forbid/Replace/; /completions/d' cronjob.yaml | kubectl apply -f -"], earns: 0}
    explain:
      en: The schedule, `concurrencyPolicy` and history limits belong to the CronJob. `completions`, `parallelism` and `activeDeadlineSeconds` belong in `jobTemplate.spec`. `kubectl create job --from=cronjob/<job>` starts a run now.
      zh-Hans: 调度时间、`concurrencyPolicy` 和历史记录数属于 CronJob；`completions`、`parallelism` 和 `activeDeadlineSeconds` 要写在 `jobTemplate.spec` 中。`kubectl create job --from=cronjob/<job>` 可以立即运行一次。

  - id: autoscale-a-service
    weight: 7
    full: true
    lesson: monitoring
    step: autoscale
    vars: {ns: [checkout, shipping, catalog], app: [web, front, portal], high: [5, 6, 8], cpu: [50, 60, 70], window: [60, 120, 180]}
    world:
      nodes: 1
      age: 5
      lines:
        - kubectl create namespace <ns>
        - kubectl create deployment <app> -n <ns> --image=nginx:1.27
        - kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    title: {en: Prepare a Deployment for peak load, zh-Hans: 为 Deployment 应对流量高峰做准备}
    ask:
      en: |
        Prepare the Deployment `<app>` in the namespace `<ns>` for peak load.

        - Give its Pods the QoS class `Guaranteed`, with 200m of CPU and 128Mi of memory.
        - Create the HorizontalPodAutoscaler `<app>`, which keeps between 2 and <high> replicas at an average CPU utilization of <cpu>%.
        - Set its stabilization window for scaling down to <window> seconds.
        - Create the PodDisruptionBudget `<app>`, which allows exactly one of these Pods to be unavailable, no matter how many replicas the HPA runs.
      zh-Hans: |
        请为命名空间 `<ns>` 中的 Deployment `<app>` 做好应对流量高峰的准备。

        - 使其 Pod 的 QoS 类别为 `Guaranteed`，CPU 为 200m，内存为 128Mi；
        - 创建 HPA `<app>`，副本数在 2 到 <high> 之间，目标平均 CPU 利用率为 <cpu>%；
        - 把 HPA 的缩容稳定窗口设为 <window> 秒；
        - 创建 PodDisruptionBudget `<app>`，无论 HPA 把副本数调到多少，都恰好允许其中一个 Pod 不可用。
    marks:
      - words: {en: The Pods are Guaranteed with the required resources, zh-Hans: Pod 的 QoS 类别为 Guaranteed，资源配置正确}
        lesson: kubelet
        step: qos
        when:
          - {rolledOut: "<ns>:deploy/<app>"}
          - {objects: pods, namespace: <ns>, selector: app=<app>, matches: {$count: {$atLeast: 1}, $every: {status: {qosClass: Guaranteed}, spec: {$anyOf: [&size {resources: {limits: {cpu: 200m, memory: 128Mi}}}, {resources: null, containers: {$only: [*size]}}]}}}}
      - points: 2
        words: {en: "The HPA scales the Deployment as required, and no other HPA does", zh-Hans: HPA 按要求对 Deployment 扩缩容，且没有其他 HPA 与之冲突}
        when:
          - {object: "<ns>:hpa/<app>", path: .spec, matches: {scaleTargetRef: {apiVersion: {$like: apps/*}, kind: {$anyOf: [Deployment, deployment]}, name: <app>}, minReplicas: 2, maxReplicas: <high>, metrics: {$only: [{resource: {name: cpu, target: {averageUtilization: <cpu>}}}]}}}
          - {object: "<ns>:deploy/<app>", path: .status.readyReplicas, atLeast: 2}
          - {object: "<ns>:hpa/<app>", path: .spec.behavior.scaleUp, matches: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}, stabilizationWindowSeconds: {$not: {$atLeast: 301}}}}
          - &single {lines: "kubectl get hpa -n <ns> -o custom-columns=:.spec.scaleTargetRef.name | grep -Ex '<app>(-[a-z0-9]+)?'", equals: 1}
      - words: {en: The HPA scales down after a window of <window> seconds, zh-Hans: HPA 在 <window> 秒的稳定窗口后缩容}
        step: scale-down
        when:
          - {object: "<ns>:hpa/<app>", path: .spec.behavior.scaleDown, matches: {selectPolicy: {$not: Disabled}, tolerance: {$not: {$atLeast: 500m}}, policies: {$every: {periodSeconds: {$atMost: 300}}}, stabilizationWindowSeconds: <window>}}
          - *single
      - words: {en: The budget allows exactly one unavailable Pod at every replica count, zh-Hans: 无论副本数是多少，PDB 都恰好允许一个 Pod 不可用}
        lesson: clusters
        step: finish-drain
        when:
          - {object: "<ns>:pdb/<app>", matches: {spec: {maxUnavailable: 1, selector: {$not: {$selects: {app: other}}}}, status: {expectedPods: {$atLeast: 1}}}}
          # A percentage is rounded up, so a small one also gives one Pod.
          - {output: "kubectl get pdb <app> -n <ns> -o jsonpath={.spec.maxUnavailable} | awk '{ print $1 * <high> }'", atMost: 100}
          # The API server refuses to evict a Pod that has two budgets.
          - {objects: pdb, namespace: <ns>, matches: {$count: 1}}
    solution:
      - &guaranteed kubectl set resources deployment <app> -n <ns> --requests=cpu=200m,memory=128Mi --limits=cpu=200m,memory=128Mi
      - &autoscaler |-
        kubectl apply -n <ns> -f - <<'EOF'
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: <app>}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: <app>}
          minReplicas: 2
          maxReplicas: <high>
          metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: <cpu>}}}]
          behavior: {scaleDown: {stabilizationWindowSeconds: <window>}}
        EOF
      - &budget kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --max-unavailable=1
    others:
      - - kubectl set resources deployment <app> -n <ns> --limits=cpu=0.2,memory=128Mi
        - kubectl autoscale deployment <app> -n <ns> --min=2 --max=<high>
        - kubectl patch hpa <app> -n <ns> --type=merge -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":<window>}},"metrics":[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization","averageUtilization":<cpu>}}}]}}'
        - *budget
      - - kubectl patch deployment <app> -n <ns> -p '{"spec":{"template":{"spec":{"resources":{"requests":{"cpu":"200m","memory":"128Mi"},"limits":{"cpu":"200m","memory":"128Mi"}}}}}}'
        - *autoscaler
        - kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --max-unavailable=10%
    attempts:
      - {lines: ["kubectl set resources deployment <app> -n <ns> --requests=cpu=200m,memory=128Mi", *autoscaler, *budget], earns: 80}
      - {lines: [*autoscaler, kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --min-available=1], earns: 60}
      - lines:
          - *guaranteed
          - *autoscaler
          - *budget
          - kubectl patch hpa <app> -n <ns> -p '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Disabled"}}}}'
        earns: 80
      - lines:
          - *guaranteed
          - *autoscaler
          - *budget
          - kubectl patch hpa <app> -n <ns> -p '{"spec":{"behavior":{"scaleUp":{"stabilizationWindowSeconds":3600}}}}'
        earns: 60
      - lines:
          - *guaranteed
          - *autoscaler
          - *budget
          - kubectl autoscale deployment <app> -n <ns> --name=second --min=2 --max=<high>
        earns: 40
      - lines:
          - *guaranteed
          - *autoscaler
          - kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --max-unavailable=50%
        earns: 80
    explain:
      en: A Pod is `Guaranteed` when its CPU and memory requests equal its limits. The window is `behavior.scaleDown.stabilizationWindowSeconds` in `autoscaling/v2`. Use `maxUnavailable` for the budget, because the replica count changes.
      zh-Hans: CPU 和内存的资源请求都等于资源限制时，Pod 才是 `Guaranteed`。稳定窗口对应 `autoscaling/v2` 的 `behavior.scaleDown.stabilizationWindowSeconds`。副本数会变化，所以 PDB 要用 `maxUnavailable`。
