# Commands that inspect the cluster.
get:
  summary: ["List resources, or print them in a chosen format.", "列出资源，或按指定格式输出资源。"]
  details: ["Run kubectl api-resources for the resource types and their short names.", "运行 kubectl api-resources 可查看资源类型及其简称。"]
  usage: "(TYPE [NAME | -l label] | TYPE/NAME ...) [options]"
  flags:
    ignore-not-found: ["Print nothing and exit with code 0 if the object does not exist.", "对象不存在时不输出内容，退出码为 0。"]
    label-columns: ["Label keys to show as extra columns, separated by commas. Can be repeated.", "把指定标签显示为额外的列，多个标签键用逗号分隔。可重复指定。"]
    output: ["Output format. One of: wide, json, yaml, name, custom-columns, custom-columns-file, jsonpath, jsonpath-as-json, jsonpath-file, go-template, go-template-file, template, templatefile. Defaults to a table.", "输出格式。可选值：wide、json、yaml、name、custom-columns、custom-columns-file、jsonpath、jsonpath-as-json、jsonpath-file、go-template、go-template-file、template、templatefile。默认输出表格。"]
    output-watch-events: ["With --watch or --watch-only, show each event's type: ADDED, MODIFIED or DELETED. Existing objects appear as ADDED.", "与 --watch 或 --watch-only 配合使用，显示每个事件的类型：ADDED、MODIFIED 或 DELETED。已有对象显示为 ADDED。"]
    raw: ["Send a GET request to this API path, such as /readyz, and print the response body.", "向指定 API 路径（如 /readyz）发送 GET 请求，并输出响应正文。"]
    server-print: ["Let the API server choose the table's columns.", "由 API 服务器决定表格包含哪些列。"]
    show-kind: ["Prefix each name with its resource type.", "在名称前显示资源类型。"]
    show-labels: ["Show all labels in the last column.", "在最后一列显示全部标签。"]
    sort-by: ["Sort the list in ascending order by a JSONPath expression, such as .metadata.creationTimestamp.", "按 JSONPath 表达式对列表升序排序，例如 .metadata.creationTimestamp。"]
    watch: ["List the objects, then keep watching for changes.", "列出对象后继续监听变更。"]
    watch-only: ["Watch for changes without listing the existing objects first.", "只监听变更，不先列出已有对象。"]
  examples:
    - ["List the pods in the current namespace", "列出当前命名空间中的 Pod", "kubectl get pods"]
    - ["Include each pod's IP address and node", "同时显示 Pod 的 IP 和所在节点", "kubectl get pods -o wide"]
    - ["List pods with the label app=web in all namespaces", "列出所有命名空间中带 app=web 标签的 Pod", "kubectl get pods -A -l app=web"]
    - ["Print a Deployment as YAML", "以 YAML 格式输出 Deployment", "kubectl get deployment web -o yaml"]
    - ["List several resource types at once", "同时列出多种资源", "kubectl get deployments,services"]
    - ["Sort pods by creation time", "按创建时间对 Pod 排序", "kubectl get pods --sort-by=.metadata.creationTimestamp"]
    - ["Print a single field with JSONPath", "用 JSONPath 输出单个字段", "kubectl get pod web -o jsonpath='{.status.phase}'"]
    - ["Print a table with custom columns", "输出自定义列的表格", "kubectl get pods -o custom-columns=NAME:.metadata.name,NODE:.spec.nodeName"]
describe:
  summary: ["Show the details and recent events of resources.", "显示资源的详细信息和最近的事件。"]
  usage: "(-f FILENAME | TYPE [NAME_PREFIX | -l label] | TYPE/NAME) [options]"
  flags:
    show-events: ["Include the events related to each object.", "显示与对象相关的事件。"]
  examples:
    - ["Show a node's conditions, capacity and pods", "查看节点的状况、容量和其上的 Pod", "kubectl describe node node-1"]
    - ["Show a pod's container states and events", "查看 Pod 的容器状态和事件", "kubectl describe pod web"]
    - ["Describe all pods with the label app=web", "查看带 app=web 标签的所有 Pod", "kubectl describe pods -l app=web"]
events:
  summary: ["List events, with the most recent last.", "列出事件，最新的排在最后。"]
  usage: "[--for TYPE/NAME] [--watch] [--types=Normal,Warning] [options]"
  flags:
    for: ["Show only the events of one object, given as TYPE/NAME.", "只显示指定对象的事件，格式为 TYPE/NAME。"]
    types: ["Show only these event types, separated by commas: Normal, Warning.", "只显示指定类型的事件，用逗号分隔。可选值：Normal、Warning。"]
    watch: ["List the events, then keep watching for new ones.", "列出事件后继续监听新事件。"]
  examples:
    - ["List the events in the current namespace", "列出当前命名空间中的事件", "kubectl events"]
    - ["List the warnings for one pod", "列出某个 Pod 的警告事件", "kubectl events --for pod/web --types=Warning"]
    - ["Watch events in all namespaces", "监听所有命名空间中的事件", "kubectl events --all-namespaces --watch"]
explain:
  summary: ["Show the documentation for a resource type and its fields.", "显示资源类型及其字段的文档。"]
  usage: "TYPE[.FIELD...] [--recursive] [--api-version=GROUP/VERSION] [options]"
  flags:
    api-version: ["API version to describe, as GROUP/VERSION, such as autoscaling/v1. Defaults to the server's preferred version.", "要查看的 API 版本，格式为 GROUP/VERSION，例如 autoscaling/v1。默认使用服务器的首选版本。"]
    output: ["Output format. One of: plaintext, plaintext-openapiv2.", "输出格式。可选值：plaintext、plaintext-openapiv2。"]
    recursive: ["List the names and types of all nested fields, without descriptions.", "递归列出所有嵌套字段的名称和类型，不显示说明。"]
  examples:
    - ["Show the top-level fields of a pod", "查看 Pod 的顶层字段", "kubectl explain pods"]
    - ["Show a nested field and its subfields", "查看某个嵌套字段及其子字段", "kubectl explain pods.spec.containers"]
    - ["List all fields of a Deployment as a tree", "以树形列出 Deployment 的全部字段", "kubectl explain deployments --recursive"]
wait:
  summary: ["Wait until resources meet a condition.", "等待资源满足指定条件。"]
  details: ["The exit code is 0 if every resource meets the condition before the timeout, and 1 otherwise.", "所有资源都在超时前满足条件时退出码为 0，否则为 1。"]
  usage: "([-f FILENAME] | resource/name | resource [(-l label | --all)]) --for=CONDITION [options]"
  flags:
    for: ["Condition to wait for. One of: create, delete, condition=NAME[=VALUE], jsonpath='{PATH}'[=VALUE]. A condition's value defaults to True.", "要等待的条件。可选值：create、delete、condition=NAME[=VALUE]、jsonpath='{PATH}'[=VALUE]。condition 的值默认为 True。"]
    local: ["Read the objects in -f without fetching them from the API server.", "直接读取 -f 指定的对象，不从 API 服务器获取。"]
    timeout: ["How long to wait, such as 30s or 2m. 0 checks once, and a negative value waits for a week.", "超时时间，例如 30s、2m。0 表示只检查一次，负数表示等待一周。"]
  examples:
    - ["Wait for a pod to be ready", "等待 Pod 就绪", "kubectl wait --for=condition=Ready pod/web"]
    - ["Wait for a field to have a given value", "等待字段变为指定值", "kubectl wait --for=jsonpath='{.status.phase}'=Running pod/web"]
    - ["Wait up to 60 seconds for a pod to be deleted", "等待 Pod 被删除，最多 60 秒", "kubectl wait --for=delete pod/web --timeout=60s"]
top:
  summary: ["Show the CPU and memory usage of nodes or pods.", "显示节点或 Pod 的 CPU 和内存用量。"]
  details: ["These commands require Metrics Server.", "这些命令需要集群中运行 Metrics Server。"]
  flags:
    show-capacity: ["Calculate a node's percentages from its capacity instead of its allocatable resources.", "按节点的总容量而不是可分配量计算百分比。"]
    sort-by: ["Sort by usage, highest first. One of: cpu, memory.", "按用量从高到低排序。可选值：cpu、memory。"]
    use-protocol-buffers: ["Request metrics in the Protocol Buffers encoding.", "使用 Protocol Buffers 编码请求指标。"]
top node:
  summary: ["Show the CPU and memory usage of nodes.", "显示节点的 CPU 和内存用量。"]
  usage: "[NAME | -l label] [options]"
  examples:
    - ["Show the usage of all nodes", "查看所有节点的用量", "kubectl top node"]
top pod:
  summary: ["Show the CPU and memory usage of pods.", "显示 Pod 的 CPU 和内存用量。"]
  usage: "[NAME | -l label] [options]"
  flags:
    containers: ["Show the usage of each container.", "分别显示每个容器的用量。"]
    show-capacity: ["Has no effect on pods; see kubectl top node.", "对 Pod 不起作用，参见 kubectl top node。"]
    sum: ["Add a row with the total usage.", "在末尾增加一行用量合计。"]
  examples:
    - ["Show the usage of the pods in the current namespace", "查看当前命名空间中 Pod 的用量", "kubectl top pod"]
    - ["Show the usage of each container in a pod", "查看 Pod 中每个容器的用量", "kubectl top pod web --containers"]
    - ["Sort the pods with the label app=web by CPU usage", "按 CPU 用量对带 app=web 标签的 Pod 排序", "kubectl top pod -l app=web --sort-by=cpu"]
api-resources:
  summary: ["List the resource types that the API server supports.", "列出 API 服务器支持的资源类型。"]
  flags:
    api-group: ["Show only resources in this API group. An empty value selects the core group.", "只显示指定 API 组的资源。空值表示核心组。"]
    cached: ["Use cached discovery data if there is any.", "优先使用已缓存的 API 发现信息。"]
    categories: ["Show only resources in these categories, such as all.", "只显示属于指定分类的资源，例如 all。"]
    namespaced: ["Show only namespaced resources (true) or only cluster-scoped resources (false). Without this flag, both are shown.", "只显示命名空间级资源（true）或集群级资源（false）。不指定时两类都显示。"]
    output: ["Output format. One of: wide (adds verbs and categories), name.", "输出格式。可选值：wide（增加动词和分类）、name。"]
    sort-by: ["Column to sort by. One of: name, kind.", "排序依据。可选值：name、kind。"]
    verbs: ["Show only resources that support all of these verbs, such as list,watch.", "只显示支持全部指定动词的资源，例如 list,watch。"]
  examples:
    - ["List all resource types", "列出所有资源类型", "kubectl api-resources"]
    - ["List the cluster-scoped resource types", "列出集群级资源类型", "kubectl api-resources --namespaced=false"]
    - ["List the resource types in the apps group", "列出 apps 组中的资源类型", "kubectl api-resources --api-group=apps"]
api-versions:
  summary: ["List the API groups and versions that the server supports.", "列出服务器支持的 API 组和版本。"]
  examples:
    - ["List all API groups and versions", "列出所有 API 组和版本", "kubectl api-versions"]
version:
  summary: ["Print the client and server versions.", "显示客户端和服务器的版本。"]
  flags:
    client: ["Print only the client version, without contacting the API server.", "只显示客户端版本，不访问 API 服务器。"]
    output: ["Output format. One of: json, yaml.", "输出格式。可选值：json、yaml。"]
  examples:
    - ["Print the versions of kubectl and the API server", "显示 kubectl 和 API 服务器的版本", "kubectl version"]
cluster-info:
  summary: ["Show the URLs of the control plane and cluster services.", "显示控制平面和集群服务的 URL。"]
  examples:
    - ["Show the URLs of the API server and cluster DNS", "显示 API 服务器和集群 DNS 的 URL", "kubectl cluster-info"]
cluster-info dump:
  summary: ["Dump cluster state and pod logs for troubleshooting.", "导出集群状态和 Pod 日志，用于排查故障。"]
  flags:
    all-namespaces: ["Dump all namespaces, ignoring --namespaces.", "导出所有命名空间，忽略 --namespaces。"]
    namespaces: ["Namespaces to dump, separated by commas. Defaults to kube-system and the current namespace.", "要导出的命名空间，用逗号分隔。默认为 kube-system 和当前命名空间。"]
    output-directory: ["Directory to write the files to. If empty or -, everything goes to standard output.", "输出目录。为空或为 - 时输出到标准输出。"]
  examples:
    - ["Dump kube-system and the current namespace to standard output", "把 kube-system 和当前命名空间导出到标准输出", "kubectl cluster-info dump"]
    - ["Dump two namespaces into a directory", "把两个命名空间导出到目录", "kubectl cluster-info dump --namespaces default,kube-system --output-directory=state"]
plugin:
  summary: ["Inspect kubectl plugins.", "查看 kubectl 插件。"]
plugin list:
  summary: ["List the kubectl-* executables in your PATH.", "列出 PATH 中名为 kubectl-* 的可执行文件。"]
  flags:
    name-only: ["Print each plugin's file name instead of its full path.", "只显示插件的文件名，不显示完整路径。"]
  examples:
    - ["List the installed plugins", "列出已安装的插件", "kubectl plugin list"]
alpha:
  summary: ["Run commands that are in alpha.", "运行处于 alpha 阶段的命令。"]
completion:
  summary: ["Print a shell completion script.", "输出 shell 补全脚本。"]
  details: ["SHELL is bash, zsh, fish or powershell. You do not need the script here: press Tab to complete kubectl commands.", "SHELL 可以是 bash、zsh、fish 或 powershell。这里不需要该脚本，按 Tab 即可补全 kubectl 命令。"]
  usage: "SHELL"
