# Commands that change or delete any resource.
apply:
  summary: ["Create or update resources to match a manifest.", "创建或更新资源，使其与清单一致。"]
  usage: "(-f FILENAME | -k DIRECTORY) [options]"
  flags:
    all: ["With --prune, consider all objects instead of those that match a selector.", "与 --prune 配合使用，检查所有对象，而不只是匹配选择器的对象。"]
    field-manager: ["Manager name to record in metadata.managedFields. Defaults to kubectl-client-side-apply, or kubectl with --server-side.", "记录在 metadata.managedFields 中的字段管理器名称。默认为 kubectl-client-side-apply，使用 --server-side 时为 kubectl。"]
    force: ["Delete and re-create an object if the patch is rejected as invalid or keeps conflicting. Cannot be combined with --server-side.", "补丁因无效或持续冲突而被拒绝时，删除并重新创建对象。不能与 --server-side 同时使用。"]
    openapi-patch: ["Compute the patch from the server's OpenAPI schema instead of kubectl's built-in types.", "根据服务器的 OpenAPI 模式计算补丁，而不是使用 kubectl 内置的类型。"]
    overwrite: ["Overwrite live values that conflict with the manifest. If false, a conflict is an error.", "集群中的值与清单冲突时，以清单为准。设为 false 时冲突会报错。"]
    prune: ["Delete previously applied objects that are no longer in the manifests. Requires -l or --all.", "删除以前应用过、但已不在清单中的对象。需要同时指定 -l 或 --all。"]
    subresource: ["Apply to a subresource, such as status or scale. Requires --server-side.", "应用到子资源，例如 status 或 scale。需要同时指定 --server-side。"]
  examples:
    - ["Create or update the resources in a manifest", "创建或更新清单中的资源", "kubectl apply -f web.yaml"]
    - ["Apply a kustomization directory", "应用 kustomization 目录", "kubectl apply -k overlays/production"]
    - ["Apply a manifest from standard input", "应用来自标准输入的清单", "cat web.yaml | kubectl apply -f -"]
apply view-last-applied:
  summary: ["Print an object's last-applied-configuration annotation.", "显示对象的 last-applied-configuration 注解。"]
  usage: "(TYPE [NAME | -l label] | TYPE/NAME | -f FILENAME) [options]"
  flags:
    all: ["Select all resources of the given types in the namespace.", "选择命名空间中指定类型的全部资源。"]
    output: ["Output format. One of: yaml, json.", "输出格式。可选值：yaml、json。"]
  examples:
    - ["Print the configuration that was last applied to a Deployment", "查看上次应用到 Deployment 的配置", "kubectl apply view-last-applied deployment/web"]
apply set-last-applied:
  summary: ["Set the last-applied-configuration annotation from a file.", "根据文件设置 last-applied-configuration 注解。"]
  usage: "-f FILENAME [options]"
  flags:
    create-annotation: ["Create the annotation if the object does not have it.", "对象没有该注解时创建注解。"]
  examples:
    - ["Record a manifest as last applied, without changing other fields", "把清单记录为上次应用的配置，不修改其他字段", "kubectl apply set-last-applied -f web.yaml --create-annotation=true"]
apply edit-last-applied:
  summary: ["Edit an object's last-applied-configuration annotation.", "编辑对象的 last-applied-configuration 注解。"]
  usage: "(RESOURCE/NAME | -f FILENAME) [options]"
  examples:
    - ["Open a Deployment's last applied configuration in an editor", "在编辑器中打开 Deployment 上次应用的配置", "kubectl apply edit-last-applied deployment/web"]
diff:
  summary: ["Show the changes that applying a manifest would make.", "显示应用清单将带来的变更。"]
  details: ["The exit code is 0 if there are no differences, 1 if there are, and greater than 1 on error.", "没有差异时退出码为 0，有差异时为 1，出错时大于 1。"]
  usage: "-f FILENAME [options]"
  flags:
    concurrency: ["Number of objects to compare in parallel.", "并行比较的对象数量。"]
    field-manager: ["Manager name to use for the dry-run apply. Defaults to kubectl-client-side-apply, or kubectl with --server-side.", "试运行 apply 时使用的字段管理器名称。默认为 kubectl-client-side-apply，使用 --server-side 时为 kubectl。"]
    prune: ["Include the objects that apply --prune would delete.", "同时显示 apply --prune 将删除的对象。"]
    show-managed-fields: ["Include metadata.managedFields in the diff.", "在差异中包含 metadata.managedFields。"]
  examples:
    - ["Compare a manifest with the live objects", "比较清单与集群中的对象", "kubectl diff -f web.yaml"]
kustomize:
  summary: ["Build a kustomization and print the resulting manifests.", "构建 kustomization 并输出生成的清单。"]
  details: ["DIR defaults to the current directory. Helm charts, plugins and functions are not simulated, so their options have no effect.", "DIR 默认为当前目录。这里不模拟 Helm chart、插件和函数，相关选项不起作用。"]
  usage: "[DIR] [options]"
  flags:
    as-current-user: ["Run function containers with your UID and GID.", "以当前用户的 UID 和 GID 运行函数容器。"]
    enable-alpha-plugins: ["Allow kustomize plugins to run.", "允许运行 kustomize 插件。"]
    enable-helm: ["Allow the helmCharts field to render Helm charts.", "允许通过 helmCharts 字段渲染 Helm chart。"]
    env: ["Environment variable to pass to functions. Can be repeated.", "传给函数的环境变量。可重复指定。"]
    helm-api-versions: ["API versions that Helm charts see in Capabilities.APIVersions.", "Helm chart 中 Capabilities.APIVersions 的取值。"]
    helm-command: ["Name or path of the Helm executable.", "Helm 可执行文件的名称或路径。"]
    helm-debug: ["Print Helm's debug output.", "输出 Helm 的调试信息。"]
    helm-kube-version: ["Kubernetes version that Helm charts see in Capabilities.KubeVersion.", "Helm chart 中 Capabilities.KubeVersion 的取值。"]
    load-restrictor: ["Whether a kustomization can load files outside its directory. One of: LoadRestrictionsRootOnly (no), LoadRestrictionsNone (yes).", "kustomization 能否加载其目录之外的文件。可选值：LoadRestrictionsRootOnly（不能）、LoadRestrictionsNone（可以）。"]
    mount: ["Storage to mount in function containers. Can be repeated.", "挂载到函数容器中的存储。可重复指定。"]
    network: ["Allow network access for functions that request it.", "允许声明需要网络的函数访问网络。"]
    network-name: ["Docker network for function containers.", "函数容器使用的 Docker 网络。"]
    output: ["File or directory to write to instead of standard output.", "把结果写入指定文件或目录，而不是标准输出。"]
  examples:
    - ["Print the manifests of an overlay", "输出某个 overlay 生成的清单", "kubectl kustomize overlays/production"]
edit:
  summary: ["Edit a live resource in a text editor.", "在文本编辑器中修改集群中的资源。"]
  details: ["The editor comes from KUBE_EDITOR or EDITOR. Objects open as YAML, or as JSON with -o json.", "编辑器由 KUBE_EDITOR 或 EDITOR 指定。对象默认以 YAML 打开，加 -o json 则以 JSON 打开。"]
  usage: "(RESOURCE/NAME | -f FILENAME) [options]"
  flags:
    output-patch: ["Print the patch that is sent to the API server.", "输出发送给 API 服务器的补丁。"]
  examples:
    - ["Edit the Service web", "编辑名为 web 的 Service", "kubectl edit service/web"]
    - ["Edit a Deployment with nano", "用 nano 编辑 Deployment", "KUBE_EDITOR=\"nano\" kubectl edit deployment/web"]
patch:
  summary: ["Update fields of a resource with a patch.", "通过补丁更新资源的字段。"]
  usage: "(-f FILENAME | TYPE NAME) [-p PATCH|--patch-file FILE] [options]"
  flags:
    patch: ["Patch to apply, in JSON or YAML.", "要应用的补丁，JSON 或 YAML 格式。"]
    patch-file: ["File that contains the patch. Cannot be combined with --patch.", "包含补丁的文件。不能与 --patch 同时使用。"]
    type: ["Patch type. One of: strategic (merges lists by key; built-in types only), merge (JSON merge patch, which replaces lists), json (JSON Patch operations).", "补丁类型。可选值：strategic（策略性合并，按键合并列表，仅适用于内置类型）、merge（JSON 合并补丁，整体替换列表）、json（JSON Patch 操作列表）。"]
  examples:
    - ["Mark a node unschedulable with a strategic merge patch", "用策略性合并补丁把节点标记为不可调度", "kubectl patch node node-1 -p '{\"spec\":{\"unschedulable\":true}}'"]
    - ["Change the first container's image with a JSON patch", "用 JSON Patch 修改第一个容器的镜像", "kubectl patch pod web --type='json' -p='[{\"op\": \"replace\", \"path\": \"/spec/containers/0/image\", \"value\":\"nginx:1.27\"}]'"]
replace:
  summary: ["Replace an existing resource with a complete manifest.", "用完整的清单替换已有资源。"]
  usage: "-f FILENAME [options]"
  flags:
    force: ["Delete the object and create it again. Use this to change immutable fields.", "先删除对象再重新创建。可用于修改不可变字段。"]
    grace-period: ["With --force, seconds to allow for graceful termination. A negative value uses the object's own grace period.", "与 --force 配合使用，指定优雅终止的宽限期（秒）。负数表示使用对象自身的设置。"]
    raw: ["Send the file in -f to this API path in a PUT request.", "把 -f 指定的文件通过 PUT 请求发送到该 API 路径。"]
    timeout: ["With --force, how long to wait for the deletion, such as 30s. 0 lets kubectl choose the timeout.", "与 --force 配合使用，指定等待删除完成的超时时间，例如 30s。0 表示由 kubectl 决定。"]
  examples:
    - ["Replace the objects in a manifest", "用清单替换对应的对象", "kubectl replace -f web.yaml"]
    - ["Delete the objects and create them again", "先删除对象再重新创建", "kubectl replace --force -f web.yaml"]
delete:
  summary: ["Delete resources by name, label selector or manifest.", "按名称、标签选择器或清单删除资源。"]
  usage: "([-f FILENAME] | [-k DIRECTORY] | TYPE [(NAME | -l label | --all)]) [options]"
  flags:
    force: ["Remove the object from the API immediately, without graceful termination. A pod's containers may keep running on the node.", "跳过优雅终止，立即从 API 中删除对象。Pod 的容器可能仍在节点上运行。"]
    ignore-not-found: ["Treat an object that does not exist as successfully deleted. Defaults to true with --all.", "对象不存在时也视为删除成功。指定 --all 时默认为 true。"]
    interactive: ["List the objects and ask for confirmation before deleting them.", "删除前列出对象并要求确认。"]
    now: ["Shut down immediately. Same as --grace-period=1.", "立即终止，等同于 --grace-period=1。"]
    output: ["Output format. The only value is name, which prints TYPE/NAME.", "输出格式。唯一的可选值是 name，表示输出 TYPE/NAME。"]
    raw: ["Send a DELETE request to this API path.", "向该 API 路径发送 DELETE 请求。"]
  examples:
    - ["Delete the resources in a manifest", "删除清单中的资源", "kubectl delete -f web.yaml"]
    - ["Delete a pod by name", "按名称删除 Pod", "kubectl delete pod web"]
    - ["Delete the pods and Services with the label app=web", "删除带 app=web 标签的 Pod 和 Service", "kubectl delete pods,services -l app=web"]
    - ["Delete a pod with a grace period of 1 second", "删除 Pod，宽限期为 1 秒", "kubectl delete pod web --now"]
    - ["Force-delete a pod without waiting for the kubelet", "强制删除 Pod，不等待 kubelet 确认", "kubectl delete pod web --force"]
label:
  summary: ["Add, change or remove labels on resources.", "添加、修改或删除资源的标签。"]
  usage: "(-f FILENAME | TYPE NAME) (KEY=VALUE | KEY-)... [--overwrite] [options]"
  flags:
    list: ["Print the object's labels.", "输出对象的标签。"]
  examples:
    - ["Add the label tier=front to a pod", "为 Pod 添加 tier=front 标签", "kubectl label pods web tier=front"]
    - ["Change the value of an existing label", "修改已有标签的值", "kubectl label --overwrite pods web tier=back"]
    - ["Remove the label tier", "删除 tier 标签", "kubectl label pods web tier-"]
annotate:
  summary: ["Add, change or remove annotations on resources.", "添加、修改或删除资源的注解。"]
  usage: "(-f FILENAME | TYPE NAME) (KEY=VALUE | KEY-)... [--overwrite] [options]"
  flags:
    list: ["Print the object's annotations.", "输出对象的注解。"]
  examples:
    - ["Add an annotation to a pod", "为 Pod 添加注解", "kubectl annotate pods web description='my first pod'"]
    - ["Remove the annotation description", "删除 description 注解", "kubectl annotate pods web description-"]
