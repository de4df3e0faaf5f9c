/// Our own cases, each with the result of `helm template r CHART` from Helm 4.2.0.
enum Recorded {
  static let base: [String: String] = [
    "Chart.yaml":
      "apiVersion: v2\nname: c\nversion: 1.0.0\nappVersion: 1.10\nannotations: {a: b}\nmaintainers: [{name: m}]\n",
    "values.yaml":
      "big: 1000000\nport: 80\nhalf: 0.5\nnone: null\nlist: [a, 1, null]\nmap: {a: 1, b: {c: x}, e: \"\"}\ntext: \"{{ .Release.Name }}\"\n",
    "files/a.txt": "one\ntwo\n", "files/sub/b.conf": "b", "files/skip.bak": "x",
    ".helmignore": "*.bak\n",
    "templates/_h.tpl":
      #"{{ define "name" }}{{ .Chart.Name }}{{ end }}{{ define "bad" }}{{ .Values.x.y }}{{ end }}{{ define "need" }}{{ required "x is required" .Values.x }}{{ end }}"#,
  ]

  /// Each is rendered as a comment in `templates/a.yaml` of the base chart.
  static let templates: [(String, String)] = [
    (
      "{{ .Values.big }} {{ .Values.port }} {{ .Values.half }} {{ .Values.big | int }} {{ .Values.big | quote }} {{ toJson .Values.big }} {{ toYaml .Values.big }}",
      #"1e+06 80 0.5 1000000 "1e+06" 1000000 1000000"#
    ),
    (
      #"{{ printf "%d %v %s %.1f %q %5s|%t" .Values.port .Values.big .Values.x .Values.half "a" "b" true }}"#,
      #"%!d(float64=80) 1e+06 %!s(<nil>) 0.5 "a"     b|true"#
    ),
    (
      #"{{ printf "%s %v %s" (initial .Values.list) .Values.map .Values.big }}"#,
      "[a %!s(float64=1)] map[a:1 b:map[c:x] e:] %!s(float64=1e+06)"
    ),
    (
      #"{{ .Values.list }} {{ .Values.map }} {{ .Values.x }} {{ .Values.none }} {{ hasKey .Values "none" }} {{ print .Values.x 1 2 "a" }}"#,
      "[a 1 <nil>] map[a:1 b:map[c:x] e:]   false <nil> 1 2a"
    ),
    ("{{ (.Values.x).y }}{{ $x := .Values.x }}{{ $x.y.z }}{{ ((.Values.map).b).c }}", "x"),
    (
      "{{ .Values.x.y }}",
      "Error: c/templates/a.yaml:1:12\n  executing \"c/templates/a.yaml\" at <.Values.x.y>:\n    nil pointer evaluating interface {}.y"
    ),
    (
      "{{ .Values.port.y }}",
      "Error: c/templates/a.yaml:1:12\n  executing \"c/templates/a.yaml\" at <.Values.port.y>:\n    can't evaluate field y in type interface {}"
    ),
    (
      "{{ .Values.text.y }}",
      "Error: c/templates/a.yaml:1:12\n  executing \"c/templates/a.yaml\" at <.Values.text.y>:\n    can't evaluate field y in type interface {}"
    ),
    (
      "{{ with .Values.text }}{{ .Values.y }}{{ end }}",
      "Error: c/templates/a.yaml:1:35\n  executing \"c/templates/a.yaml\" at <.Values.y>:\n    can't evaluate field Values in type string"
    ),
    (
      #"{{ include "bad" . }}"#,
      "Error: c/templates/a.yaml:1:5\n  executing \"c/templates/a.yaml\" at <include \"bad\" .>:\n    error calling include:\nc/templates/_h.tpl:1:73\n  executing \"bad\" at <.Values.x.y>:\n    nil pointer evaluating interface {}.y"
    ),
    (
      #"{{ template "bad" . }}"#,
      "Error: c/templates/_h.tpl:1:73\n  executing \"bad\" at <.Values.x.y>:\n    nil pointer evaluating interface {}.y"
    ),
    (
      #"{{ include "need" . }}"#,
      "Error: execution error at (c/templates/a.yaml:1:5): x is required"
    ),
    (
      #"{{ include "nothing" . }}"#,
      "Error: c/templates/a.yaml:1:5\n  executing \"c/templates/a.yaml\" at <include \"nothing\" .>:\n    error calling include:\ntemplate: no template \"nothing\" associated with template \"gotpl\""
    ),
    (#"{{ fail "stop: now" }}"#, "Error: execution error at (c/templates/a.yaml:1:5): stop: now"),
    (
      "{{ nothing }}",
      #"Error: parse error at (c/templates/a.yaml:1): function "nothing" not defined"#
    ),
    ("{{ if true }}", "Error: parse error at (c/templates/a.yaml:1): unexpected EOF"),
    (
      "{{ eq .Values.port 80 }}",
      #"Error: template: c/templates/a.yaml:1:5: executing "c/templates/a.yaml" at <eq .Values.port 80>: error calling eq: incompatible types for comparison: float64 and int"#
    ),
    (
      "{{ gt .Values.port 1 }}",
      #"Error: template: c/templates/a.yaml:1:5: executing "c/templates/a.yaml" at <gt .Values.port 1>: error calling gt: incompatible types for comparison: float64 and int"#
    ),
    (
      #"{{ eq .Values.port 80.0 }} {{ eq .Values.x "a" }} {{ ne .Values.x nil }} {{ eq 1 2 1 }} {{ le (add 1 1) 2 }} {{ 0x1p10 }} {{ 1e6 }} {{ 010 }}"#,
      "true false false true true 1024 1e+06 8"
    ),
    (
      "{{ .Values.x | upper }}",
      "Error: c/templates/a.yaml:1:17\n  executing \"c/templates/a.yaml\" at <upper>:\n    invalid value; expected string"
    ),
    (
      "{{ upper .Values.x }}",
      "Error: c/templates/a.yaml:1:18\n  executing \"c/templates/a.yaml\" at <.Values.x>:\n    wrong type for value; expected string; got interface {}"
    ),
    (
      "{{ upper 1 }}",
      "Error: c/templates/a.yaml:1:11\n  executing \"c/templates/a.yaml\" at <1>:\n    expected string; found 1"
    ),
    (
      #"{{ indent "a" "b" }}"#,
      "Error: c/templates/a.yaml:1:12\n  executing \"c/templates/a.yaml\" at <\"a\">:\n    expected integer; found \"a\""
    ),
    (
      "{{ .Values.map | nindent 2 }}",
      "Error: c/templates/a.yaml:1:27\n  executing \"c/templates/a.yaml\" at <2>:\n    wrong type for value; expected string; got map[string]interface {}"
    ),
    (
      #"{{ indent .Values.port "a" }}"#,
      "Error: c/templates/a.yaml:1:19\n  executing \"c/templates/a.yaml\" at <.Values.port>:\n    wrong type for value; expected int; got float64"
    ),
    (
      "{{ keys .Values.x }}",
      "Error: c/templates/a.yaml:1:17\n  executing \"c/templates/a.yaml\" at <.Values.x>:\n    wrong type for value; expected map[string]interface {}; got interface {}"
    ),
    (
      #"{{ omit .Values.x "a" }}"#,
      "Error: c/templates/a.yaml:1:17\n  executing \"c/templates/a.yaml\" at <.Values.x>:\n    wrong type for value; expected map[string]interface {}; got interface {}"
    ),
    (
      #"{{ .Values.x | keys }} {{ .Values.x | quote }} {{ .Values.x | toString }} {{ toYaml .Values.x }} {{ .Values.x | default "d" }}"#,
      "[]  <nil> null d"
    ),
    (
      #"{{ tpl .Values.text . }} {{ tpl "{{ define \"name\" }}inner{{ end }}{{ include \"name\" . }}" . }} {{ include "name" . }}"#,
      "r inner c"
    ),
    (
      #"{{ tpl "{{ .Values.x.y }}" . }}"#,
      #"Error: template: c/templates/a.yaml:1:5: executing "c/templates/a.yaml" at <tpl "{{ .Values.x.y }}" .>: error calling tpl: error during tpl function execution for "{{ .Values.x.y }}": template: gotpl:1:10: executing "gotpl" at <.Values.x.y>: nil pointer evaluating interface {}.y"#
    ),
    (#"{{ tpl "{{ .a }}{{ .b }}" (dict "a" 1) | len }}"#, "1"),
    (#"{{ block "b" 1 }}[{{ . }}]{{ end }} {{ include "b" 2 }}"#, "[1] [2]"),
    (
      "{{ range $i, $v := until 5 }}{{ if eq $i 1 }}{{ continue }}{{ end }}{{ if eq $i 3 }}{{ break }}{{ end }}{{ $v }}{{ end }} {{ range 2 }}{{ . }}{{ end }}",
      "02 01"
    ),
    (
      "{{ with .Values.x }}a{{ else with .Values.port }}{{ . }}{{ else }}c{{ end }} {{ $n := 0 }}{{ range .Values.list }}{{ $n = add1 $n }}{{ end }}{{ $n }}",
      "80 3"
    ),
    ("{{ if false }}{{ $u = 1 }}{{ end }}ok", "ok"),
    (
      "{{ range .Values.text }}{{ end }}",
      "Error: c/templates/a.yaml:1:18\n  executing \"c/templates/a.yaml\" at <.Values.text>:\n    range can't iterate over {{ .Release.Name }}"
    ),
    (
      #"{{ $d := .Values.map }}{{ $_ := set $d "n" 1 }}{{ $_ := unset $d "a" }}{{ .Values.map }}"#,
      "map[b:map[c:x] e: n:1]"
    ),
    (
      #"{{ $d := deepCopy .Values.map }}{{ $_ := set $d.b "n" 1 }}{{ .Values.map }}"#,
      "map[a:1 b:map[c:x] e:]"
    ),
    (
      #"{{ $d := dict }}{{ $l := append (list) $d }}{{ $_ := set (first $l) "a" 1 }}{{ $_ := set (pick .Values.map "b").b "z" 2 }}{{ $d }} {{ .Values.map.b }}"#,
      "map[a:1] map[c:x z:2]"
    ),
    (
      #"{{ merge (dict "a" 0 "b" (dict "d" 1) "e" false "l" (list) "k" (list 1)) .Values.map (dict "e" true "l" (list 2) "k" (list 2) "n" nil) }}"#,
      "map[a:1 b:map[c:x d:1] e:true k:[1] l:[2]]"
    ),
    (
      #"{{ mergeOverwrite (dict "a" 1 "b" (dict "d" 1) "e" true "l" (list 1) "n" 1 "m" (dict "a" 1) "s" "x") (dict "a" 0 "b" (dict) "e" false "l" (list) "n" nil "m" "x" "s" (dict "a" 1)) }}"#,
      "map[a:0 b:map[d:1] e:false l:[] m:x n:<nil> s:map[a:1]]"
    ),
    (
      #"{{ mergeOverwrite (dict "l" (list 1) "m" (list 1) "d" (dict "a" 1)) (dict "l" "x" "m" (dict "a" 1) "d" (list 1)) }}"#,
      "map[d:[1] l:x m:map[a:1]]"
    ),
    (
      #"{{ merge (dict "s" "x" "d" (dict "a" 1) "n" nil) (dict "s" (list 1) "d" "x" "n" (dict "a" 1)) }}"#,
      "map[d:map[a:1] n:map[a:1] s:x]"
    ),
    (
      #"{{ $d := merge (dict) .Values.map }}{{ $_ := set $d.b "n" 1 }}{{ .Values.map.b }}"#,
      "map[c:x n:1]"
    ),
    (
      #"{{ dig "map" "b" "c" "d" .Values.AsMap }} {{ dig "x" "d" .Values.map }} {{ get .Values.map "x" }}{{ index .Values "map" "b" "c" }}"#,
      "x d x"
    ),
    (
      #"{{ dig "map" "d" .Values }}"#,
      #"Error: template: c/templates/a.yaml:1:5: executing "c/templates/a.yaml" at <dig "map" "d" .Values>: error calling dig: interface conversion: interface {} is common.Values, not map[string]interface {}"#
    ),
    (
      "{{ index .Values.list 5 }}",
      #"Error: template: c/templates/a.yaml:1:5: executing "c/templates/a.yaml" at <index .Values.list 5>: error calling index: index out of range: 5"#
    ),
    (
      #"{{ kindOf 1 }} {{ kindOf .Values.port }} {{ kindOf (add 1 1) }} {{ kindOf .Values.x }} {{ typeOf .Values.map }} {{ typeOf (splitList "," "a") }} {{ kindOf (int "1") }} {{ typeOf .Values }} {{ typeOf . }} {{ typeOf .Release }} {{ typeOf (keys .Values) }}"#,
      "int float64 int64 invalid map[string]interface {} []string int common.Values common.Values map[string]interface {} []string"
    ),
    (
      #"{{ slice (list 1 2 3) 1 }} {{ concat .Values.list (list 2) }} {{ chunk 2 (list 1 2 3) }} {{ pluck "a" .Values.map }} {{ without (list 1 2) 1 }} {{ uniq (list 1 1) | first | kindOf }}"#,
      "[2 3] [a 1 <nil> 2] [[1 2] [3]] [1] [2] int"
    ),
    (
      "{{ toYaml .Values | toJson }}",
      #""big: 1000000\nhalf: 0.5\nlist:\n- a\n- 1\n- null\nmap:\n  a: 1\n  b:\n    c: x\n  e: \"\"\nport: 80\ntext: '{{ .Release.Name }}'""#
    ),
    (
      #"{{ toJson (dict "a" "<b>" "c" .Values.list) }} {{ toRawJson "<b>" }} {{ toPrettyJson .Values.map | toJson }}"#,
      #"{"a":"\u003cb\u003e","c":["a",1,null]} "<b>" "{\n  \"a\": 1,\n  \"b\": {\n    \"c\": \"x\"\n  },\n  \"e\": \"\"\n}""#
    ),
    (
      #"{{ fromYaml "a: 1000000\nb: [yes]" }} {{ fromYaml "" }} {{ fromYaml "- a" }} {{ fromYamlArray "- a" }} {{ fromYaml "a: b: c" }}"#,
      "map[a:1e+06 b:[true]] map[] map[Error:error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}] [a] map[Error:error converting YAML to JSON: yaml: mapping values are not allowed in this context]"
    ),
    (
      #"{{ fromJson "{\"a\":1e6}" }} {{ fromJson "[1]" }} {{ fromJsonArray "[1]" }} {{ fromJson "x" }} {{ fromJson "" }} {{ fromYaml "" | toJson }} {{ fromYaml "null" | toYaml }}"#,
      "map[a:1e+06] map[Error:json: cannot unmarshal array into Go value of type map[string]interface {}] [1] map[Error:invalid character 'x' looking for beginning of value] map[Error:unexpected end of JSON input] {} {}"
    ),
    (
      #"{{ .Files.Get "files/a.txt" | quote }} {{ .Files.Get "files/skip.bak" }}{{ .Files.Lines "files/a.txt" }} {{ .Files.GetBytes "files/sub/b.conf" }}"#,
      #""one\ntwo\n" [one two] [98]"#
    ),
    (
      #"{{ range $p, $b := .Files.Glob "files/**" }}{{ $p }}={{ toString $b | len }} {{ end }}{{ len (.Files.Glob "files/*") }} {{ len (.Files.Glob "**.{txt,conf}") }} {{ len (.Files.Glob "files/**/*") }}"#,
      "files/a.txt=8 files/sub/b.conf=1 1 2 1"
    ),
    (
      #"{{ (.Files.Glob "files/**").AsConfig | quote }} {{ (.Files.Glob "files/*").AsSecrets }}"#,
      #""a.txt: |\n  one\n  two\nb.conf: b" a.txt: b25lCnR3bwo="#
    ),
    (
      #"{{ .Capabilities.KubeVersion }} {{ .Capabilities.KubeVersion.GitVersion }} {{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.APIVersions.Has "apps/v1" }} {{ "x/v1" | .Capabilities.APIVersions.Has }} {{ has "v1" .Capabilities.APIVersions }}"#,
      "v1.36.0 v1.36.0 36 true false true"
    ),
    (#"{{ regexMatch "{(v[0-9])*[^}]*}}$" (.Capabilities | toString) }}"#, "true"),
    (
      "{{ .Chart.AppVersion }} {{ .Chart.Annotations.x | quote }} {{ .Chart.Maintainers }} {{ .Template }} {{ .Release }}",
      #"1.1 "" [map[Email: Name:m URL:]] map[BasePath:c/templates Name:c/templates/a.yaml] map[IsInstall:true IsUpgrade:false Name:r Namespace:default Revision:1 Service:Helm]"#
    ),
    (
      #"{{ (semver "v1.2.3-a").Minor }} {{ semver "v1.2" }} {{ (split "." "a.b")._1 }} {{ (split "." "a")._1 | quote }} {{ lookup "v1" "Pod" "" "a" }}"#,
      #"2 1.2.0 b "" map[]"#
    ),
    (
      #"{{ and .Values.x .Values.x.y }} {{ or 0 "" "a" }} {{ ternary 1 2 true }} {{ coalesce .Values.x "" 3 }} {{ len (required "m" (list)) }}"#,
      " a 1 3 0"
    ),
    (
      "{{ ternary 1 2 .Values.x }}",
      "Error: c/templates/a.yaml:1:24\n  executing \"c/templates/a.yaml\" at <.Values.x>:\n    wrong type for value; expected bool; got interface {}"
    ),
    (#"{{ printf "%[2]s %[1]s" "a" "b" }}"#, "b a"),
  ]

  /// Function calls and their results, as JSON or as the end of an error message.
  static let calls = #"""
    default "d" "" => "d"
    default "d" 0.0 => "d"
    default "d" false => "d"
    default "d" (list) => "d"
    default "d" "0" => "0"
    default "d" => "d"
    empty (dict) => true
    coalesce 0 "" 2 => 2
    coalesce 0 => null
    ternary 1 2 false => 2
    all 1 "" => false
    any 0 1 => true
    kindOf nil => "invalid"
    kindOf 1 => "int"
    kindOf 1.5 => "float64"
    kindIs "map" (dict) => true
    kindIs "slice" (list) => true
    typeOf (list) => "[]interface {}"
    typeOf (dict) => "map[string]interface {}"
    typeIs "string" "a" => true
    get (dict "a" 1) "b" => ""
    hasKey (dict "a" nil) "a" => true
    dig "a" "b" 0 (dict "a" (dict "b" 5)) => 5
    dig "x" "b" 0 (dict) => 0
    ternary 1 2 (trim "x") => error: wrong type for value; expected bool; got string
    hasKey (list) "a" => error: wrong type for value; expected map[string]interface {}; got []interface {}
    dig "a" 1 => error: dig needs at least three arguments
    dig "a" "b" 1 (dict "a" "x") => error: interface conversion: interface {} is string, not map[string]interface {}
    hasKey (first (list)) "a" => false
    """#

  /// A flag, its argument, and the resulting `.Values` of the base chart.
  static let assignments: [(String, String, String)] = [
    (
      "--set", "a=1,b=01,c=true,d=null,e=1.5,f=",
      "map[a:1 b:01 big:1e+06 c:true d:<nil> e:1.5 f: list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set", "a.b[1].c=x,l={1,b},m={}",
      "map[a:map[b:[<nil> map[c:x]]] big:1e+06 l:[1 b] list:[a 1 <nil>] m:[] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set", #"a\.b=x\,y"#,
      "map[a.b:x,y big:1e+06 list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set", "map.a=null,map.b=null,port=null,map.z=null",
      "map[big:1e+06 list:[a 1 <nil>] map:map[e: z:<nil>]]"
    ),
    ("--set", "list[1]=z", "map[big:1e+06 list:[<nil> z] map:map[a:1 b:map[c:x] e:] port:80]"),
    (
      "--set", "big=1000000", "map[big:1000000 list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    ("--set", "a", #"Error: failed parsing --set data: key "a" has no value"#),
    (
      "--set", "a=1,a.b=2",
      "Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is int64, not map[string]interface {}"
    ),
    (
      "--set", "a[x]=1",
      #"Error: failed parsing --set data: error parsing index: strconv.Atoi: parsing "x": invalid syntax"#
    ),
    ("--set", "a[-1]=1", "Error: failed parsing --set data: negative -1 index not allowed"),
    ("--set", "a={1", "Error: failed parsing --set data: list must terminate with '}'"),
    (
      "--set", "a,b=1",
      #"Error: failed parsing --set data: key "a" has no value (cannot end with ,)"#
    ),
    (
      "--set", "a[0][1]=x",
      "map[a:[[<nil> x]] big:1e+06 list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set-string", "a=1,b={true}",
      "map[a:1 b:[true] big:1e+06 list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set-json", #"a={"b":[1e6]},c=null, d= 2"#,
      "map[ d:2 a:map[b:[1e+06]] big:1e+06 c:<nil> list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"
    ),
    (
      "--set-json", #"{"map":{"a":2}}"#,
      "map[big:1e+06 list:[a 1 <nil>] map:map[a:2 b:map[c:x] e:] port:80]"
    ),
    ("--set-json", "a={", "Error: failed parsing --set-json data a={"),
    (
      "--set-literal", #"a.b=x,y\z={1}"#,
      #"map[a:map[b:x,y\z={1}] big:1e+06 list:[a 1 <nil>] map:map[a:1 b:map[c:x] e:] port:80]"#
    ),
  ]

  static let charts: [(String, [String: String], String)] = [
    (
      "subchart values and globals",
      [
        "charts/s/Chart.yaml": "apiVersion: v2\nname: s\nversion: 1.0.0\n",
        "charts/s/values.yaml":
          "a: 1\nb: 2\nnone: null\nglobal: {g: s, t: {x: s, z: s}}\nexports: {e: {i: 1}}\nm: {k: 1}\n",
        "charts/s/templates/a.yaml": "# {{ .Chart.Name }} {{ toJson .Values }}\n",
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "values.yaml": "global: {g: c, t: {x: c}}\ns: {a: 3, b: null}\n",
        "templates/a.yaml": "# {{ toJson .Values }}\n# {{ .Subcharts.s.Values.a }}\n",
      ],
      "---\n# Source: c/charts/s/templates/a.yaml\n# s {\"a\":3,\"b\":2,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"c\",\"t\":{\"x\":\"c\",\"z\":\"s\"}},\"m\":{\"k\":1}}\n\n---\n# Source: c/templates/a.yaml\n# {\"global\":{\"g\":\"c\",\"t\":{\"x\":\"c\"}},\"s\":{\"a\":3,\"b\":2,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"c\",\"t\":{\"x\":\"c\",\"z\":\"s\"}},\"m\":{\"k\":1}}}\n# 3\n"
    ),
    (
      "aliases, conditions and tags",
      [
        "charts/s/Chart.yaml": "apiVersion: v2\nname: s\nversion: 1.0.0\n",
        "charts/s/values.yaml":
          "a: 1\nb: 2\nnone: null\nglobal: {g: s, t: {x: s, z: s}}\nexports: {e: {i: 1}}\nm: {k: 1}\n",
        "charts/s/templates/a.yaml": "# {{ .Chart.Name }} {{ toJson .Values }}\n",
        "Chart.yaml":
          "apiVersion: v2\nname: c\nversion: 1.0.0\ndependencies:\n- {name: s, version: 1.x, alias: one, condition: \"x.y,one.enabled\", tags: [t]}\n- {name: s, version: 1.x, alias: two, tags: [t]}\n- {name: s, version: 1.x, alias: three, condition: three.enabled}\n",
        "values.yaml": "tags: {t: false}\none: {enabled: true, b: null}\nthree: {enabled: false}\n",
        "templates/a.yaml": "# {{ toJson .Values }}\n# {{ .Chart.Dependencies }}\n",
      ],
      "---\n# Source: c/charts/one/templates/a.yaml\n# one {\"a\":1,\"b\":2,\"enabled\":true,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"s\",\"t\":{\"x\":\"s\",\"z\":\"s\"}},\"m\":{\"k\":1}}\n\n---\n# Source: c/templates/a.yaml\n# {\"one\":{\"a\":1,\"b\":2,\"enabled\":true,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"s\",\"t\":{\"x\":\"s\",\"z\":\"s\"}},\"m\":{\"k\":1}},\"tags\":{\"t\":false},\"three\":{\"enabled\":false}}\n# [map[Alias:one Condition:x.y,one.enabled Enabled:true ImportValues:[] Name:one Repository: Tags:[t] Version:1.x]]\n"
    ),
    (
      "imported values",
      [
        "charts/s/Chart.yaml": "apiVersion: v2\nname: s\nversion: 1.0.0\n",
        "charts/s/values.yaml":
          "a: 1\nb: 2\nnone: null\nglobal: {g: s, t: {x: s, z: s}}\nexports: {e: {i: 1}}\nm: {k: 1}\n",
        "charts/s/templates/a.yaml": "# {{ .Chart.Name }} {{ toJson .Values }}\n",
        "Chart.yaml":
          "apiVersion: v2\nname: c\nversion: 1.0.0\ndependencies:\n- {name: s, version: 1.0.0, import-values: [e, {child: m, parent: p.q}]}\n",
        "values.yaml": "p: {q: {k: 2, l: 3}}\n", "templates/a.yaml": "# {{ toJson .Values }}\n",
      ],
      "---\n# Source: c/charts/s/templates/a.yaml\n# s {\"a\":1,\"b\":2,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"s\",\"t\":{\"x\":\"s\",\"z\":\"s\"}},\"m\":{\"k\":1}}\n\n---\n# Source: c/templates/a.yaml\n# {\"i\":1,\"p\":{\"q\":{\"k\":2,\"l\":3}},\"s\":{\"a\":1,\"b\":2,\"exports\":{\"e\":{\"i\":1}},\"global\":{\"g\":\"s\",\"t\":{\"x\":\"s\",\"z\":\"s\"}},\"m\":{\"k\":1}}}\n"
    ),
    (
      "library chart",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "charts/l/Chart.yaml": "apiVersion: v2\nname: l\nversion: 1.0.0\ntype: library\n",
        "charts/l/templates/_a.tpl": #"{{ define "a" }}l{{ end }}{{ define "b" }}l{{ end }}"#,
        "charts/l/templates/x.yaml": "kind: X",
        "templates/_a.tpl": #"{{ define "a" }}c{{ end }}{{ define "b" }}{{ end }}"#,
        "templates/a.yaml": #"# {{ include "a" . }}{{ include "b" . }}"#,
      ], "---\n# Source: c/templates/a.yaml\n# cl\n"
    ),
    (
      "order, splitting and hooks",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "\n---\nkind: Zebra\n\n---  \n\n# comment\n---\n---\nkind: Service\n\n",
        "templates/b.yaml": "kind: Apple\r\n---\r\nkind: Secret\r\n",
        "templates/c.yaml":
          "kind: Job\nmetadata: {annotations: {helm.sh/hook: \"pre-install, test-success\"}}\n---\nkind: Pod\nmetadata: {annotations: {helm.sh/hook: crd-install}}\n---\nkind: Secret\nmetadata: {annotations: {helm.sh/hook: test}}\n",
        "templates/.swap": "{{", "templates/NOTES.txt": "a: b: c",
      ],
      "---\n# Source: c/templates/b.yaml\nkind: Secret\r\n\n---\n# Source: c/templates/a.yaml\n---\nkind: Service\n\n\n---\n# Source: c/templates/a.yaml\n# comment\n---\n# Source: c/templates/b.yaml\nkind: Apple\n---\n# Source: c/templates/a.yaml\nkind: Zebra\n---\n# Source: c/templates/c.yaml\nkind: Secret\nmetadata: {annotations: {helm.sh/hook: test}}\n\n---\n# Source: c/templates/c.yaml\nkind: Job\nmetadata: {annotations: {helm.sh/hook: \"pre-install, test-success\"}}\n"
    ),
    (
      "invalid YAML",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "a: 1\n b: 2\n",
      ],
      "Error: YAML parse error on c/templates/a.yaml: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context"
    ),
    (
      "text instead of an object",
      ["Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": "text"],
      "Error: YAML parse error on c/templates/a.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go value of type util.SimpleHead"
    ),
    (
      "annotations of the wrong type",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "metadata: {annotations: [a]}",
      ],
      "Error: YAML parse error on c/templates/a.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go struct field .metadata.annotations of type map[string]string"
    ),
    (
      "name of the wrong type",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "metadata: {name: {a: b}}",
      ],
      "Error: YAML parse error on c/templates/a.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal object into Go struct field .metadata.name of type string"
    ),
    (
      "metadata of the wrong type",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "metadata: a",
      ],
      #"Error: YAML parse error on c/templates/a.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go struct field SimpleHead.metadata of type struct { Name string "json:\"name\""; Annotations map[string]string "json:\"annotations\"" }"#
    ),
    (
      "kind of the wrong type",
      ["Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "templates/a.yaml": "kind: [a]"],
      "Error: YAML parse error on c/templates/a.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go struct field SimpleHead.kind of type string"
    ),
    (
      "two definitions",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "templates/a.yaml": "{{ define \"a\" }}1{{ end }}\n{{ define \"a\" }}2\n{{ end }}\n\n",
      ], #"Error: parse error at (c/templates/a.yaml:3): multiple definition of template "a""#
    ),
    (
      "kubeVersion",
      ["Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\nkubeVersion: \"<1.20\"\n"],
      "Error: chart requires kubeVersion: <1.20 which is incompatible with Kubernetes v1.36.0"
    ),
    (
      "invalid version", ["Chart.yaml": "name: c\nversion: one\n"],
      #"Error: validation: chart.metadata.version "one" is invalid"#
    ),
    (
      "invalid keywords", ["Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\nkeywords: a\n"],
      "Error: cannot load Chart.yaml: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go struct field Metadata.keywords of type []string"
    ),
    (
      "invalid values",
      ["Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "values.yaml": "a: [\n"],
      "Error: cannot load values.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: line 1: did not find expected node content"
    ),
    (
      "schema type",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n", "values.yaml": "a: 1.5\n",
        "values.schema.json": #"{"required":["b"],"properties":{"a":{"type":"integer"}}}"#,
      ],
      "Error: values don't meet the specifications of the schema(s) in the following chart(s):\nc:\n- at '': missing property 'b'\n- at '/a': got number, want integer"
    ),
    (
      "schema reference",
      [
        "Chart.yaml": "apiVersion: v2\nname: c\nversion: 1.0.0\n",
        "values.yaml": "a: {b: [0, x]}\n",
        "values.schema.json":
          "{\"$defs\":{\"d\":{\"anyOf\":[{\"type\":\"number\",\"minimum\":1},{\"type\":\"string\",\"pattern\":\"^a\"}]}},\"properties\":{\"a\":{\"required\":[\"c\"],\"properties\":{\"b\":{\"items\":{\"$ref\":\"#/$defs/d\"}}}}}}",
      ],
      "Error: values don't meet the specifications of the schema(s) in the following chart(s):\nc:\n- at '/a': missing property 'c'\n- at '/a/b': validation failed\n  - at '/a/b/0': 'anyOf' failed\n    - at '/a/b/0': minimum: got 0, want 1\n    - at '/a/b/0': got number, want string\n  - at '/a/b/1': 'anyOf' failed\n    - at '/a/b/1': got string, want number\n    - at '/a/b/1': 'x' does not match pattern '^a'"
    ),
  ]
}
