- id: template-errors
  source: https://helm.sh/docs/chart_template_guide/control_structures/
  files:
    c/Chart.yaml: "apiVersion: v2\nname: c\nversion: 0.1.0\n"
    c/values.yaml: "zones: [east]\nport: 80\nlabels: {a: b, c: d}\ndatabase: {host: db}\n"
    c/templates/_helpers.tpl: '{{ define "c.name" }}{{ .Chart.Name }}{{ end }}'
    try.sh: |
      printf 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n%s\n' "$1" > c/templates/a.yaml
      helm install one ./c
  steps:
  - {run: "sh try.sh '{{ range .Values.zones }}{{ .Chart.Name }}{{ end }}'", exit: 1}
  - {run: why, out: ['line 5 of c/templates/a.yaml is inside `range .Values.zones`', 'Write \$\.Chart\.Name']}
  - {run: why one, out: '^Cause: \.Chart\.Name'}
  - {run: "sh try.sh '{{ include \"c.name\" .Values }}'", exit: 1}
  - {run: why, out: "does not pass the chart's root"}
  - {run: "sh try.sh '{{ include \"old.name\" . }}'", exit: 1}
  - {run: why, out: 'Call c\.name'}
  - {run: "sh try.sh '{{ .Values.databse.host }}'", exit: 1}
  - {run: why, out: ['\.Values\.databse is not set', line 4 of c/values.yaml has database]}
  - {run: "sh try.sh '{{ .values.port }}'", exit: 1}
  - {run: why, out: 'Write \.Values instead'}
  - {run: "sh try.sh '{{ .Values.port | b64enc }}'", exit: 1}
  - {run: why, out: ['number from \.Values\.port', toString]}
  - {run: "sh try.sh '{{ eq .Values.port 80 }}'", exit: 1}
  - {run: why, out: 'float64, int'}
  - {run: "sh try.sh '{{ range .Values.database.host }}{{ end }}'", exit: 1}
  - {run: why, out: Make it a list}
  - {run: "sh try.sh '{{ required \"x\" .Values.token }}'", exit: 1}
  - {run: why, out: '\.Values\.token is not set'}
  - {run: "sh try.sh '{{ .Values.my-key }}'", exit: 1}
  - {run: why, out: hyphen}
  - {run: "sh try.sh '{{ if .Values.port }}'", exit: 1}
  - {run: why, out: 'line 5 of .* has no \{\{ end'}
  - {run: helm lint c, exit: 1}
  - {run: why, out: 'line 5 of .* has no \{\{ end'}
  - {run: "sh try.sh '  {{ toYaml .Values.labels | indent 2 }}'", exit: 1}
  - {run: why, out: [line 5 of, nindent 2, helm template one ./c --debug]}
  - {run: "sh try.sh '  port: {{ .Values.port }}'", exit: 1}
  - {run: why, out: ['^Cause: .*line 5 of c/templates/a.yaml prints 80 without quotes', 'port: 80']}
  - {run: why one, out: '^Cause: .*without quotes'}
  - sed -i 's/port }}/port | quote }}/' c/templates/a.yaml
  - {run: why one, out: 'Run helm upgrade one \./c'}
  - helm upgrade one ./c
  - {run: why one, out: 'No (other )?problem'}
  - {run: helm status one -n kube-system, exit: 1}
  - {run: why, out: Add -n default}

- id: values-without-effect
  source: https://helm.sh/docs/chart_template_guide/values_files/
  files:
    c/Chart.yaml: "apiVersion: v2\nname: c\nversion: 0.1.0\n"
    c/values.yaml: "color: red\nsize: small\ntls: {enabled: false, host: a}\nglobal: {zone: east}\n"
    c/templates/a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        color: {{ .Values.color }}
        size: {{ .Values.size }}
        cache: {{ .Values.cache | default true | quote }}
        {{- if .Values.tls.enabled }}
        host: {{ .Values.tls.host }}
        {{- end }}
    c/charts/db/Chart.yaml: "apiVersion: v2\nname: db\nversion: 0.1.0\n"
    c/charts/db/values.yaml: "user: app\n"
    c/charts/db/templates/b.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: b}
      data:
        user: {{ .Values.user }}
        zone: {{ .Values.global.zone }}
    prod.yaml: "size: large\n"
  steps:
  - helm install one ./c --set color=blue
  - {run: why one, out: 'No (other )?problem'}
  - sed -i s/red/green/ c/values.yaml
  - {run: why one, out: 'before color changed to "green" in c/values.yaml'}
  - helm upgrade one ./c
  - {run: why one, out: ['`--set color=blue` \(reused from revision 1\) overrides', --reset-values]}
  - helm upgrade one ./c -f prod.yaml
  - {run: why one, out: 'color went from "blue" back to "green"'}
  - sed -i s/green/gray/ c/values.yaml
  - helm upgrade one ./c --reuse-values
  - {run: why one, out: ignores color from line 1 of c/values.yaml}
  - helm upgrade one ./c --reset-then-reuse-values
  - {run: why one, out: 'No (other )?problem'}
  - helm upgrade one ./c --set size=tiny -f prod.yaml
  - {run: why one, out: overrides the "large" from line 1 of prod.yaml}
  - helm upgrade one ./c --reset-values --set colour=blue
  - {run: why, out: '^Cause: No template reads colour.* reads color'}
  - helm upgrade one ./c --set user=root
  - {run: why, out: 'Set db\.user instead'}
  - helm upgrade one ./c --set db.user=root
  - {run: why one, out: 'No (other )?problem'}
  - helm upgrade one ./c --reset-values --set tls.host=b
  - {run: why one, out: '`if .Values.tls.enabled` on line 8'}
  - helm upgrade one ./c --reset-values --set cache=false
  - {run: why one, out: treats false and 0 as unset}
  - helm rollback one
  - {run: why one, out: 'No (other )?problem'}
  - helm template one ./c --set Size=big
  - {run: why, out: Set size instead}

- id: origins-in-the-scaffold
  source: https://helm.sh/docs/helm/helm_create/
  steps:
  - helm create s
  - {run: helm install s ./s --set service.type=nodeport, exit: 1}
  - {run: why s, out: ['^Cause: spec\.type', 'from `--set service.type=nodeport`']}
  - helm upgrade s ./s --set service.port=8080
  - {run: why deploy/s livenessProbe.httpGet.port, out: '`--set service.port=8080`'}
  - {run: why deploy/s protocol, out: 'line \d+ of s/templates/deployment.yaml'}
  - {run: why release/s replicaCount, out: line 5 of s/values.yaml}
  - sed -i 's/nindent 12/nindent 10/' s/templates/deployment.yaml
  - {run: helm upgrade s ./s, exit: 1}
  - {run: why, out: ['^Cause: .* of s/templates/deployment.yaml', nindent 12]}

- id: release-blocked-by-a-custom-resource
  source: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
  files:
    c/Chart.yaml: "apiVersion: v2\nname: c\nversion: 0.1.0\n"
    c/crds/w.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: widgets.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Widget, plural: widgets}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    c/templates/w.yaml: |
      apiVersion: example.com/v1
      kind: Widget
      metadata: {name: w, finalizers: [example.com/hold]}
  steps:
  - helm install one ./c
  - kubectl delete widget w --wait=false
  - {run: why release/one, out: '^Cause: Widget w is being deleted', lacks: No problem}
