- id: configuration-pages
  source: kubernetes.io, the task pages on Secrets, ConfigMaps, environment variables and the downward API
  steps:
    - EX=https://k8s.io/examples
    - {run: kubectl apply -f $EX/pods/inject/secret.yaml -f $EX/pods/inject/secret-pod.yaml, notes: stand-in}
    - {run: kubectl exec secret-test-pod -- cat /etc/secret-volume/username /etc/secret-volume/password, out: '^my-app39528\$vdg7Jb$'}
    - kubectl apply -f $EX/configmap/configmap-multikeys.yaml -f $EX/pods/pod-configmap-env-var-valueFrom.yaml
    - {run: kubectl logs dapi-test-pod, out: ^very charm$}
    - {run: curl -s https://kubernetes.io/examples/configmap/game.properties, out: ^enemies=aliens\nlives=3$}
    - kubectl apply -f $EX/pods/inject/envars.yaml -f $EX/pods/inject/dependent-envars.yaml -f $EX/pods/inject/dapi-envars-container.yaml -f $EX/pods/inject/dapi-volume.yaml
    - {run: kubectl exec envar-demo -- printenv, out: ^DEMO_GREETING=Hello from the environment$}
    - {run: kubectl logs dependent-envars-demo, out: '^UNCHANGED_REFERENCE=\$\(PROTOCOL\)://172.17.0.1:80\nSERVICE_ADDRESS=https://172.17.0.1:80$'}
    - {run: kubectl logs dapi-envars-resourcefieldref, out: ^1\n1\n33554432\n67108864$}
    - {run: kubectl logs kubernetes-downwardapi-volume-example, out: [^cluster="test-cluster1"\nrack="rack-22"\nzone="us-est-coast"$, ^build="two"$]}
    - kubectl create configmap sport --from-literal=sport=football
    - kubectl apply -f $EX/deployments/deployment-with-configmap-as-volume.yaml
    - {run: kubectl logs deployment/configmap-volume, out: UTC 2026 My preferred sport is football$}

- id: workload-pages
  full: true
  source: kubernetes.io, the task pages on Jobs, hooks, logs, namespaces, DaemonSets and custom resources
  world: kubeadm
  steps:
    - EX=https://k8s.io/examples
    - {run: kubectl create -f $EX/admin/namespace-prod.json, out: ^namespace/production created, notes: stand-in}
    - kubectl apply -f $EX/pods/lifecycle-events.yaml -f $EX/debug/counter-pod.yaml -f $EX/application/job/indexed-job.yaml
    - {run: kubectl exec lifecycle-demo -- cat /usr/share/message, out: ^Hello from the postStart handler$}
    - {run: kubectl logs counter, out: '\A0: .* UTC 2026$'}
    - kubectl delete pod counter --now
    - kubectl wait --for=condition=Complete job/indexed-job --timeout=99s
    - {run: kubectl logs -l batch.kubernetes.io/job-completion-index=3 -c worker, out: ^xuq$}
    - kubectl apply -f $EX/application/job/redis/redis-pod.yaml -f $EX/application/job/redis/redis-service.yaml
    - {run: kubectl exec redis-master -- redis-cli -h redis rpush job2 apple, out: '1'}
    - kubectl apply -f $EX/controllers/job-backoff-limit-per-index-failindex.yaml
    - sleep 60
    - {run: "kubectl get job job-backoff-limit-per-index-failindex -o jsonpath='{.status.failedIndexes} {.status.completedIndexes} {.status.failed}'", out: '^0,1 2,3 3$'}
    - {run: kubectl apply -f $EX/controllers/fluentd-daemonset.yaml, notes: fluentd}
    - {run: kubectl get pod -n kube-system -l name=fluentd-elasticsearch -o wide, out: control-plane}
    - kubectl apply -f $EX/customresourcedefinition/shirt-resource-definition.yaml
    - kubectl apply -f $EX/customresourcedefinition/shirt-resources.yaml
    - {run: 'kubectl get shirts --field-selector spec.color=green,spec.size=M', out: ^example3 +green +M$, lacks: example2}
    - {run: kubectl apply -f $EX/application/zookeeper/zookeeper.yaml, out: zk-pdb created, notes: share no data}
