- id: waiting
  source: Helm 4.2.0, pkg/kube/statuswait.go and pkg/action/upgrade.go
  steps:
  - helm repo add tutor https://charts.kubestep.example
  - {run: "helm install web tutor/webapp --wait && kubectl get deploy web --no-headers", out: ^web +1/1}
  - run: helm upgrade web tutor/webapp --set image.tag=nothing --rollback-on-failure --timeout 20s
    exit: 1
    err: [has been rolled back due to rollback-on-failure, "resource Deployment/default/web not ready", ^context deadline exceeded$]
  - {run: "helm history web -o json | jq -c 'map(.status)'", out: '^\["superseded","failed","deployed"\]$'}
  - {run: helm install bad tutor/webapp --set image.tag=nothing --atomic --timeout 20s, exit: 1, err: has been uninstalled}
  - {run: helm list -q, out: \Aweb\n\Z}
- id: hook-jobs
  source: Helm 4.2.0, pkg/action/hooks.go
  files:
    app/Chart.yaml: "{apiVersion: v2, name: app, version: 1.0.0}"
    app/templates/map.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: app}
      data: {seen: "{{ not (empty (lookup "v1" "ConfigMap" "default" "app")) }}"}
    app/templates/job.yaml: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: check
        annotations: {helm.sh/hook: "pre-install,pre-upgrade,test"}
      spec:
        backoffLimit: 0
        template:
          spec:
            restartPolicy: Never
            containers: [{name: check, image: "busybox:1.36", command: [sh, -c, "sleep 3; exit {{ .Values.code }}"]}]
  steps:
  - run: helm install app ./app --set code=1
    exit: 1
    err: "failed pre-install: resource Job/default/check not ready. status: Failed, message: Job Failed. failed: 1/1"
  - {run: kubectl get cm app, exit: 1}
  - {run: helm upgrade app ./app --set code=0 && kubectl get job check, out: check +Complete}
  - {run: "helm upgrade app ./app && kubectl get cm app -o jsonpath={.data.seen}", out: ^true$}
  - {run: helm test app, out: "^Phase: +Succeeded$"}
- id: values-and-client-side-apply
  source: Helm 4.2.0, pkg/cli/values/options.go and pkg/kube/client.go
  files: {a.yaml: "{message: a, replicaCount: 2}", b.yaml: "message: b", page.txt: "x, y=z"}
  steps:
  - helm repo add tutor https://charts.kubestep.example
  - helm install web tutor/webapp --set replicaCount=1 -f a.yaml -f b.yaml --server-side=false
  - {run: helm get values web -o json, out: '^\{"message":"b","replicaCount":1\}$'}
  - kubectl scale deploy web --replicas=2
  - helm upgrade web tutor/webapp --set-file message=page.txt --set message=lost
  - {run: "kubectl get cm web -o jsonpath={.data}", out: "x, y=z"}
  - {run: "kubectl get deploy web -o jsonpath={.spec.replicas}", out: ^1$}
  - {run: helm list --time-format 2006-01-02, out: '\t\d{4}-\d\d-\d\d\tdeployed'}
  - {run: helm list --kube-as-user nobody, exit: 1, err: "list: failed to list: secrets is forbidden"}
  - {run: helm plugin list, exit: 1, notes: helm plugin}
