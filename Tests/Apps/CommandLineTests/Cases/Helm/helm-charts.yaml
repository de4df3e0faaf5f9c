- id: chart-detection
  source: Helm 4.2.0, run on the same files
  world: single
  files:
    outer/readme.txt: none
    app/Chart.yaml: "{apiVersion: v2, name: app, version: 1.0.0}"
    object/Chart.yaml: "{apiVersion: apps/v1, kind: Deployment}"
    next/Chart.yaml: "{apiVersion: v3, name: next, version: 1.0.0}"
    list/Chart.yaml: "[name]"
  steps:
    - {run: helm template a outer, exit: 1, err: '^Error: unable to detect chart at /\S+/outer/Chart.yaml: open /\S+/outer/Chart.yaml: no such file or directory$'}
    - {run: helm install a ./outer, exit: 1, err: 'INSTALLATION FAILED: unable to detect chart at'}
    - {run: helm package outer, exit: 1, err: unable to detect chart at}
    - {run: helm show chart outer, exit: 1, err: Chart.yaml file is missing}
    - {run: helm dependency build gone, exit: 1, err: 'could not find gone: stat gone: no such file'}
    - {run: helm install a object, exit: 1, err: unsupported chart version}
    - {run: helm package object, exit: 1, err: unsupported chart version}
    - {run: helm template a list, exit: 1, err: 'cannot load Chart.yaml: .* of type loader.chartBase$'}
    - {run: helm template a next, exit: 1, err: '^Error: invalid chart apiVersion$', lacks: --debug}
    - {run: helm package next, exit: 1, err: invalid chart apiVersion}
    - {run: helm show chart next, out: 'apiVersion: v3'}
    - helm install a app
    - {run: helm upgrade a next, exit: 1, err: 'UPGRADE FAILED: invalid chart apiVersion'}

- id: template-errors
  source: Helm 4.2.0, run on the same files
  world: single
  files:
    app/Chart.yaml: "{apiVersion: v2, name: app, version: 1.0.0}"
    app/values.yaml: "{sizes: [s, m], color: red}"
    app/templates/_helpers.tpl: |
      {{ define "ping" }}{{ include "pong" (dict "root" .root) }}{{ end }}
      {{ define "pong" }}{{ include "ping" . }}{{ end }}
      {{ define "echo" }}{{ template "echo" . }}{{ end }}
      {{ define "count" }}{{ if lt .n 30 }}{{ $_ := set . "n" (add1 .n) }}{{ include "count" . }}{{ else }}{{ .n }}{{ end }}{{ end }}
      {{ define "grow" }}{{ include "grow" (add1 .) }}{{ end }}
    app/templates/a.yaml: |
      {{- if .Values.ranged }}{{ range .Values.sizes }}{{ .Values.color }}{{ end }}{{ end }}
      {{- if .Values.scoped }}{{ with .Values.color }}{{ .Values.color }}{{ end }}{{ end }}
      {{- if .Values.indexed }}{{ (index .Values.sizes 0).name }}{{ end }}
      {{- if .Values.struct }}{{ .Capabilities.KubeVersion.Patch }}{{ end }}
      {{- if .Values.file }}{{ include .Template.Name . }}{{ end }}
      {{- if .Values.mutual }}{{ include "ping" (dict "root" .) }}{{ end }}
      {{- if .Values.action }}{{ template "echo" . }}{{ end }}
      {{- if .Values.growing }}{{ include "grow" 0 }}{{ end }}
      count: {{ include "count" (dict "n" 0) }}
  steps:
    - {run: helm template a app, out: '^count: 30$'}
    - {run: helm template a app --set ranged=1, exit: 1, err: 'field Values in type interface \{\}$'}
    - {run: helm template a app --set scoped=1, exit: 1, err: field Values in type string$}
    - {run: helm template a app --set indexed=1, exit: 1, err: 'at <0>:\n.*field name in type string$'}
    - {run: helm template a app --set struct=1, exit: 1, err: field Patch in type common.KubeVersion$}
    - {run: helm template a app --set file=1, exit: 1, err: 'nested reference name: app/templates/a.yaml: unable to execute template$'}
    - {run: helm install a app --set mutual=1, exit: 1, err: 'nested reference name: ping: unable'}
    - {run: helm lint app --set action=1, exit: 1, out: 'exceeded maximum template depth \(100000\)'}
    - {run: helm template a app --set growing=1, exit: 1, notes: also fails if a recursion never ends}

- id: lint-findings
  source: Helm 4.2.0, run on the same files
  world: single
  files:
    old/Chart.yaml: "{apiVersion: v2, name: old, version: 1.0.0}"
    old/templates/a.yaml: |
      apiVersion: batch/v1beta1
      kind: CronJob
      metadata: {name: nightly}
      # {{ required "name a host" .Values.host }}{{ fail "not ready" }}
    typed/Chart.yaml: "{apiVersion: v2, name: typed, version: 1.0.0}"
    typed/values.yaml: "port: http"
    typed/values.schema.json: '{"properties": {"port": {"type": "integer"}}}'
    people/Chart.yaml: "{apiVersion: v2, name: people, version: 1.0.0, maintainers: [{name: ops, email: ops, team: a}], sources: ['git@example.com:a.git']}"
    people/crds/a.yaml: "{apiVersion: v1, kind: Secret}"
    people/templates/a.yaml: just text
    words/Chart.yaml: "{apiVersion: v2, name: words, version: 1.0.0, keywords: web}"
  steps:
    - run: helm lint old
      out: '^\[WARNING\] templates/a.yaml: batch/v1beta1 CronJob is deprecated in v1.21\+, unavailable in v1.25\+; use batch/v1 CronJob$'
      err: ['^level=WARN msg="missing required value" message="name a host"$', '^level=INFO msg="funcMap fail" message="not ready"$']
    - {run: helm lint old --strict, exit: 1, err: 1 chart\(s\) failed}
    - {run: helm lint old --strict --quiet --kube-version 1.20, lacks: Linting, err: missing required value}
    - {run: helm lint old --kube-version 1, exit: 1, err: illegal version string "1"}
    - {run: helm lint typed, exit: 1, out: '^\[ERROR\] values.yaml: - at ''/port'': got string, want integer$'}
    - {run: helm lint typed --set port=80, lacks: ERROR}
    - {run: helm lint typed --skip-schema-validation, lacks: ERROR}
    - run: helm lint people
      exit: 1
      out:
        - unknown field "team"
        - invalid email 'ops' for maintainer 'ops'
        - invalid source URL 'git@example.com:a.git'
        - 'templates/a.yaml: unable to parse YAML: .* cannot unmarshal string into Go value of type rules.k8sYamlStruct'
        - "crds/a.yaml: apiVersion is not in 'apiextensions.k8s.io'"
        - "crds/a.yaml: object kind is not 'CustomResourceDefinition'"
    - {run: helm lint words, exit: 1, out: 'Chart.yaml: unable to parse YAML\n\t.*Metadata.keywords of type \[\]string'}

- id: reused-values-and-new-defaults
  source: Helm 4.2.0, reuseValues in pkg/action/upgrade.go
  world: single
  files:
    one/Chart.yaml: "{apiVersion: v2, name: app, version: 1.0.0}"
    one/values.yaml: "{tag: old, size: s}"
    one/templates/NOTES.txt: &notes "tag={{ .Values.tag }} size={{ .Values.size }} added={{ .Values.added }}"
    two/Chart.yaml: "{apiVersion: v2, name: app, version: 2.0.0}"
    two/values.yaml: "{tag: new, size: s, added: here}"
    two/templates/NOTES.txt: *notes
  steps:
    - helm install a one --set size=xl
    - {run: helm upgrade a two --reuse-values, out: ^tag=old size=xl added=$}
    - {run: helm upgrade a two --reuse-values, out: ^tag=old size=xl added=$}
    - {run: helm upgrade a two --reset-then-reuse-values, out: ^tag=new size=xl added=here$}
    - {run: helm upgrade a two --reset-values, out: ^tag=new size=s added=here$}

- id: client-dry-run-reads-files
  source: https://helm.sh/docs/chart_template_guide/accessing_files/
  files:
    c/Chart.yaml: "{apiVersion: v2, name: c, version: 1.0.0}"
    c/a.txt: hello
    c/templates/a.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: c\ndata:\n  a: {{ .Files.Get \"a.txt\" }}\n"
  steps:
    - {run: helm install one ./c --dry-run=client, out: 'a: hello$'}
