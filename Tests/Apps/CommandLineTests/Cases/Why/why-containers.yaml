- id: commands-that-end-or-cannot-start
  source: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
  steps:
    - kubectl run healthy --image=nginx:1.27
    - kubectl run shell --image=busybox:1.36
    - kubectl run once --image=busybox:1.36 -- echo done
    - kubectl run finished --image=busybox:1.36 --restart=Never -- echo done
    - kubectl run daemon --image=nginx:1.27 --command -- nginx
    - kubectl run joined --image=busybox:1.36 --command -- 'sleep 600'
    - kubectl run split --image=busybox:1.36 -- sh -c sleep 600
    - kubectl run option --image=nginx:1.27 --command -- --verbose
    - kubectl run nobash --image=busybox:1.36 --command -- /bin/bash -c 'sleep 600'
    - kubectl run db --image=postgres:16
    - sleep 25
    - {run: why pod/healthy, out: ^No problem found}
    - {run: why pod/shell, out: ['^Cause: .*`sh`, which has no input.*restartPolicy: Always', sleep infinity]}
    - {run: why pod/once, out: '^Cause: .*`echo done`, which finishes, and restartPolicy: Always'}
    - {run: why pod/finished, out: '^Note: .*has finished `echo done`'}
    - {run: why pod/daemon, out: ['^Cause: .*puts nginx in the background', daemon off]}
    - {run: why pod/joined, out: '^Cause: .*`sleep 600` as one word'}
    - {run: why pod/split, out: '^Cause: .*-c takes only the next argument, sleep,'}
    - {run: why pod/option, out: ['^Cause: .*option --verbose in place of a program', in args]}
    - {run: why pod/nobash, out: ['^Cause: .*needs /bin/bash', such as sh]}
    - {run: why pod/db, out: ['^Cause: .*POSTGRES_PASSWORD', kubectl logs db]}

- id: errors-are-compared-with-files-ports-and-limits
  source: https://kubernetes.io/docs/tasks/debug/debug-application/debug-running-pod/
  files:
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: scripts}, data: {go.sh: "#!/bin/sh\nsleep 600\n", dos.sh: "#!/bin/sh\r\nsleep 600\r\n"}}
      - {apiVersion: v1, kind: Pod, metadata: {name: sealed}, spec: {containers: [{name: a, image: 'nginx:1.27', securityContext: {readOnlyRootFilesystem: true}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: user}, spec: {containers: [{name: a, image: 'nginx:1.27', securityContext: {runAsUser: 1234}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: twins}, spec: {containers: [{name: a, image: 'nginx:1.27'}, {name: b, image: 'nginx:1.27'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: hidden}, spec: {volumes: [{name: v, emptyDir: {}}],
          containers: [{name: a, image: 'nginx:1.27', volumeMounts: [{name: v, mountPath: /etc/nginx}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: mode}, spec: {volumes: [{name: v, configMap: {name: scripts}}],
          containers: [{name: a, image: 'busybox:1.36', command: [/s/go.sh], volumeMounts: [{name: v, mountPath: /s}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: dos}, spec: {volumes: [{name: v, configMap: {name: scripts, defaultMode: 493}}],
          containers: [{name: a, image: 'busybox:1.36', command: [/s/dos.sh], volumeMounts: [{name: v, mountPath: /s}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: typo}, spec: {volumes: [{name: v, configMap: {name: scripts}}],
          containers: [{name: a, image: 'busybox:1.36', command: [sh, /s/og.sh], volumeMounts: [{name: v, mountPath: /s}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: hungry}, spec: {containers: [{name: a, image: polinux/stress,
          command: [stress, --vm, '1', --vm-bytes, 200M], resources: {limits: {memory: 64Mi}}}]}}
  steps:
    - kubectl apply -f pods.yaml
    - sleep 25
    - {run: why pod/sealed, out: '^Cause: .*writes /var/cache/nginx/client_temp, but readOnlyRootFilesystem'}
    - {run: why pod/user, out: '^Cause: .*runs as user 1234, but /var/cache/nginx belongs to user 0'}
    - {run: why pod/twins, out: '^Cause: Container b .*container a, which already listens on port 80'}
    - {run: why pod/hidden, out: "^Cause: .*volume at /etc/nginx, which hides the image's /etc/nginx/nginx.conf"}
    - {run: why pod/mode, out: ['^Cause: .*/s/go.sh, which lacks the execute bit', 'defaultMode: 0755 on the pod.s volume'], lacks: chmod}
    - {run: why pod/dos, out: '^Cause: .*/s/dos.sh, which has Windows line endings'}
    - {run: why pod/typo, out: '^Cause: .*has no /s/og.sh, but it has /s/go.sh'}
    - {run: why pod/hungry, out: ['^Cause: .*may use 64Mi', OOMKilled]}

- id: probes-hooks-and-init-containers
  source: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
  files:
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Pod, metadata: {name: healthy}, spec: {initContainers: [{name: i, image: 'busybox:1.36', command: ['true']}],
          containers: [{name: a, image: 'nginx:1.27', readinessProbe: {httpGet: {port: 80}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: port}, spec: {containers: [{name: a, image: 'nginx:1.27',
          livenessProbe: {httpGet: {port: 8081}, periodSeconds: 2}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: path}, spec: {containers: [{name: a, image: 'nginx:1.27', readinessProbe: {httpGet: {port: 80, path: /up}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: named}, spec: {containers: [{name: a, image: 'nginx:1.27', readinessProbe: {httpGet: {port: web}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: a, image: 'busybox:1.36', command: [sleep, '600'],
          readinessProbe: {exec: {command: [curl, localhost]}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: slow}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: a, image: 'busybox:1.36',
          command: [sh, -c, 'sleep 20; httpd -f'], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 3}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: patient}, spec: {containers: [{name: a, image: 'busybox:1.36',
          command: [sh, -c, 'sleep 90; httpd -f'], readinessProbe: {tcpSocket: {port: 80}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: hook}, spec: {containers: [{name: a, image: 'nginx:1.27', lifecycle: {postStart: {exec: {command: [warm-up]}}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: server}, spec: {initContainers: [{name: i, image: 'nginx:1.27'}], containers: [{name: a, image: 'nginx:1.27'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: gated}, spec: {readinessGates: [{conditionType: example.com/lb}], containers: [{name: a, image: 'nginx:1.27'}]}}
  steps:
    - kubectl apply -f pods.yaml
    - sleep 35
    - {run: why pod/healthy, out: ^No problem found}
    - {run: why pod/port, out: '^Cause: .*listens on port 80, but its livenessProbe asks port 8081'}
    - {run: why pod/path, out: '^Cause: .*answers /up, .* with status 404'}
    - {run: why pod/named, out: '^Cause: .*no port named web'}
    - {run: why pod/tool, out: '^Cause: .*needs curl for its readinessProbe'}
    - {run: why pod/slow, out: ['^Cause: .*does not listen on port 80 yet', startupProbe]}
    - {run: why pod/patient, out: '^Waiting: .*nothing in it listens on port 80 yet'}
    - {run: why pod/hook, out: '^Cause: .*needs warm-up for its postStart'}
    - {run: why pod/server, out: '^Cause: Init container i .*keeps running'}
    - {run: why pod/gated, out: '^Cause: .*readiness gate example.com/lb'}

- id: variables-shells-and-databases
  source: https://github.com/docker-library/docs/blob/master/postgres/README.md
  files:
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {TOKEN: swordfish}}
      - {apiVersion: v1, kind: Pod, metadata: {name: full}, spec: {volumes: [{name: v, emptyDir: {}}],
          initContainers: [{name: i, image: 'busybox:1.36', command: [mkdir, /v/lost+found], volumeMounts: [{name: v, mountPath: /v}]}],
          containers: [{name: a, image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: x}],
            volumeMounts: [{name: v, mountPath: /var/lib/postgresql/data}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: argument}, spec: {containers: [{name: a, image: 'busybox:1.36',
          envFrom: [{secretRef: {name: login}}], command: [echo, $(TOKEN)]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: redis}, spec: {containers: [{name: a, image: 'redis:7', readinessProbe: {httpGet: {port: 6379}}}]}}
  steps:
    - kubectl apply -f pods.yaml
    - kubectl run typo --image=postgres:16 --env=POSTGRES_PASWORD=x
    - kubectl run root --image=postgres:16 --env=POSTGRES_PASSWORD=x --command -- postgres
    - "kubectl run unset --image=busybox:1.36 --env=DB_HOTS=db -- sh -c ': ${DB_HOST:?}; sleep 600'"
    - kubectl run literal --image=busybox:1.36 --env=PAUSE=600 -- sleep '$PAUSE'
    - kubectl run script --image=busybox:1.36 -- sh 'sleep 600'
    - kubectl run option --image=nginx:1.27 -- -g 'daemon off;'
    - kubectl run info --image=busybox:1.36 -- sh -c 'echo I0101 error handler started; exit 2'
    - kubectl run prefix --image=nginx:v1.27
    - sleep 25
    - {run: why pod/full, out: '^Cause: .*holds lost\+found.*PGDATA'}
    - {run: why pod/argument, out: '^Cause: .*which finishes', lacks: swordfish}
    - {run: why pod/redis, out: '^Cause: .*does not speak HTTP'}
    - {run: why pod/typo, out: '^Cause: .*POSTGRES_PASSWORD, which is not set; the nearest name is POSTGRES_PASWORD'}
    - {run: why pod/root, out: "^Cause: .*as root.*bypasses the image's entrypoint"}
    - {run: why pod/unset, out: '^Cause: .*DB_HOST, which is not set; the nearest name is DB_HOTS'}
    - {run: why pod/literal, out: ['^Cause: .*nothing expands \$PAUSE', 'write \$\(PAUSE\)']}
    - {run: why pod/script, out: '^Cause: .*without -c'}
    - {run: why pod/option, out: '^Cause: .*option -g in place of a program'}
    - {run: why pod/info, out: '^Cause: .*ends with that code'}
    - {run: why pod/prefix, out: '^Cause: .*no tag v1.27; the nearest is 1.27\.$'}

- id: images-and-configuration
  source: https://kubernetes.io/docs/concepts/configuration/configmap/#mounted-configmaps-are-updated-automatically
  files:
    pods.yaml: |
      apiVersion: v1
      kind: List
      items:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {COLOR: red, other: a}}
      - {apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: swordfish}}
      - {apiVersion: v1, kind: Pod, metadata: {name: key}, spec: {containers: [{name: a, image: 'nginx:1.27',
          env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: PASSWORD}}}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: name}, spec: {containers: [{name: a, image: 'nginx:1.27', envFrom: [{configMapRef: {name: setings}}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: root}, spec: {containers: [{name: a, image: 'nginx:1.27', securityContext: {runAsNonRoot: true}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: stale}, spec: {containers: [{name: a, image: 'nginx:1.27',
          env: [{name: C, valueFrom: {configMapKeyRef: {name: settings, key: COLOR}}}]}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: leak}, spec: {containers: [{name: a, image: 'busybox:1.36', envFrom: [{secretRef: {name: login}}],
          command: [sh, -c, 'echo error: rejected $password; exit 3']}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: tag}, spec: {containers: [{name: a, image: 'nginx:latset'}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: repository}, spec: {containers: [{name: a, image: ngnix}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: never}, spec: {containers: [{name: a, image: 'redis:7', imagePullPolicy: Never}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: private}, spec: {imagePullSecrets: [{name: pull}], containers: [{name: a, image: 'registry.example.com/shop:1'}]}}
  steps:
    - kubectl apply -f pods.yaml
    - sleep 15
    - {run: why pod/key, out: '^Cause: .*needs the key PASSWORD, but Secret login has password'}
    - {run: why pod/name, out: '^Cause: .*ConfigMap setings.*nearest name is settings'}
    - {run: why pod/root, out: '^Cause: .*runAsNonRoot: true.*would run as root'}
    - {run: why pod/leak, out: ['^Cause: .*ends with that code', 'logs: error: rejected'], lacks: swordfish}
    - {run: why pod/tag, out: ['^Cause: The repository nginx has no tag latset', 'nginx:latest']}
    - {run: why pod/repository, out: ['^Cause: .*ngnix', such as nginx]}
    - {run: why pod/never, out: '^Cause: .*imagePullPolicy: Never, but node .* does not have the image redis:7'}
    - {run: why pod/private, out: ['^Cause: .*Secret pull', imagePullSecrets]}
    - kubectl patch configmap settings -p '{"data":{"other":"b"}}'
    - {run: why pod/stale, out: ^No problem found}
    - kubectl patch configmap settings -p '{"data":{"COLOR":"blue"}}'
    - {run: why pod/stale, out: '^Cause: .*read C when it started, and ConfigMap settings has changed since'}

- id: newline-in-a-secret
  source: https://kubernetes.io/docs/tasks/configmap-secret/managing-secret-using-kubectl/
  steps:
    - kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=maple77 --port=5432 --expose; sleep 20
    - echo maple77 > PGPASSWORD; kubectl create secret generic login --from-file=PGPASSWORD
    - kubectl create deployment app --image=postgres:16 --replicas=0 -- psql -h db -U postgres -c 'select 1'
    - kubectl set env deployment/app --from=secret/login; kubectl scale deployment app --replicas=1; sleep 20
    - {run: why deployment/app, out: '^Cause: .*PGPASSWORD, whose value ends in a newline', lacks: maple77}
