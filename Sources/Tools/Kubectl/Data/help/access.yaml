# Authorization, certificates and kubeconfig files.
auth:
  summary: ["Check identity and permissions, and reconcile RBAC objects.", "检查身份和权限，调谐 RBAC 对象。"]
auth can-i:
  summary: ["Check whether you are authorized to perform an action.", "检查是否有权执行某个操作。"]
  details: ["Prints yes with exit code 0, or no with exit code 1. Use --as to check another user's permissions.", "有权限时输出 yes，退出码为 0；否则输出 no，退出码为 1。用 --as 可检查其他用户的权限。"]
  usage: "VERB [TYPE | TYPE/NAME | NONRESOURCEURL] [options]"
  flags:
    all-namespaces: ["Check whether the action is allowed in all namespaces.", "检查是否在所有命名空间中都有权执行该操作。"]
    list: ["List all actions that are allowed in the namespace.", "列出在命名空间中允许执行的全部操作。"]
    quiet: ["Print nothing, and report the result only in the exit code.", "不输出内容，只通过退出码返回结果。"]
    subresource: ["Subresource to check, such as log, exec or scale.", "要检查的子资源，例如 log、exec、scale。"]
  examples:
    - ["Check whether you can create pods in all namespaces", "检查自己能否在所有命名空间中创建 Pod", "kubectl auth can-i create pods --all-namespaces"]
    - ["Check whether a ServiceAccount can list pods", "检查某个 ServiceAccount 能否列出 Pod", "kubectl auth can-i list pods --as=system:serviceaccount:default:builder"]
    - ["Check whether you can read pod logs", "检查自己能否读取 Pod 日志", "kubectl auth can-i get pods --subresource=log"]
    - ["List your permissions in the current namespace", "列出自己在当前命名空间中的权限", "kubectl auth can-i --list"]
auth whoami:
  summary: ["Show the user name and groups that you authenticate as.", "显示当前认证身份的用户名和用户组。"]
  examples:
    - ["Show your identity as the API server sees it", "查看 API 服务器识别出的身份", "kubectl auth whoami"]
auth reconcile:
  summary: ["Create RBAC objects, or add their missing rules and subjects.", "创建 RBAC 对象，或补齐其中缺少的规则和主体。"]
  usage: "-f FILENAME [options]"
  flags:
    remove-extra-permissions: ["Remove rules that are in the role but not in the manifest.", "删除角色中存在、但清单中没有的规则。"]
    remove-extra-subjects: ["Remove subjects that are in the binding but not in the manifest.", "删除绑定中存在、但清单中没有的主体。"]
  examples:
    - ["Reconcile the roles and bindings in a manifest", "按清单调谐角色和绑定", "kubectl auth reconcile -f rbac.yaml"]
certificate:
  summary: ["Approve or deny certificate signing requests.", "批准或拒绝证书签名请求。"]
certificate approve:
  summary: ["Approve a CertificateSigningRequest (CSR).", "批准证书签名请求（CSR）。"]
  usage: "(-f FILENAME | NAME) [options]"
  flags:
    force: ["Update the CSR even if it has already been approved.", "即使 CSR 已被批准，也再次更新。"]
  examples:
    - ["Approve the CSR jane, so that its signer issues the certificate", "批准名为 jane 的 CSR，让签名者签发证书", "kubectl certificate approve jane"]
certificate deny:
  summary: ["Deny a CertificateSigningRequest (CSR).", "拒绝证书签名请求（CSR）。"]
  usage: "(-f FILENAME | NAME) [options]"
  flags:
    force: ["Update the CSR even if it has already been denied.", "即使 CSR 已被拒绝，也再次更新。"]
  examples:
    - ["Deny the CSR jane", "拒绝名为 jane 的 CSR", "kubectl certificate deny jane"]
config:
  summary: ["View and edit kubeconfig files.", "查看和修改 kubeconfig 文件。"]
  details: ["kubectl uses the file in --kubeconfig, or else the files in $KUBECONFIG, or else ~/.kube/config.", "kubectl 优先使用 --kubeconfig 指定的文件，其次是 $KUBECONFIG 列出的文件，最后是 ~/.kube/config。"]
  flags:
    embed-certs: ["Embed the contents of the certificate and key files in the kubeconfig instead of their paths.", "把证书和私钥文件的内容嵌入 kubeconfig，而不是只保存路径。"]
    set-raw-bytes: ["For a binary property, store the value as given instead of decoding it from Base64.", "对二进制属性，按原样保存给定的值，不做 Base64 解码。"]
config view:
  summary: ["Print the merged kubeconfig.", "显示合并后的 kubeconfig。"]
  flags:
    flatten: ["Embed the files that the kubeconfig refers to, so that the output is self-contained.", "嵌入 kubeconfig 引用的文件，使输出可以独立使用。"]
    merge: ["Merge all kubeconfig files into one view.", "合并显示所有 kubeconfig 文件。"]
    minify: ["Show only the current context with its cluster and user.", "只显示当前上下文及其集群和用户。"]
    output: ["Output format, such as yaml (default), json, jsonpath or go-template.", "输出格式，例如 yaml（默认）、json、jsonpath、go-template。"]
    raw: ["Show certificate data, keys and tokens instead of redacting them.", "显示证书数据、私钥和令牌的原文，不做隐藏。"]
  examples:
    - ["Print the kubeconfig with credentials redacted", "显示 kubeconfig，隐藏凭据", "kubectl config view"]
    - ["Print only the settings of the current context", "只显示当前上下文的配置", "kubectl config view --minify"]
config current-context:
  summary: ["Print the name of the current context.", "显示当前上下文的名称。"]
  examples:
    - ["Check which context kubectl is using", "查看 kubectl 正在使用的上下文", "kubectl config current-context"]
config get-contexts:
  summary: ["List the contexts in the kubeconfig.", "列出 kubeconfig 中的上下文。"]
  usage: "[NAME...] [options]"
  flags:
    output: ["Output format. The only value is name, which prints just the context names.", "输出格式。唯一的可选值是 name，表示只输出上下文名称。"]
  examples:
    - ["List all contexts; an asterisk marks the current one", "列出所有上下文，星号表示当前上下文", "kubectl config get-contexts"]
config get-clusters:
  summary: ["List the clusters in the kubeconfig.", "列出 kubeconfig 中的集群。"]
config get-users:
  summary: ["List the users in the kubeconfig.", "列出 kubeconfig 中的用户。"]
config use-context:
  summary: ["Switch the current context.", "切换当前上下文。"]
  usage: "CONTEXT_NAME [options]"
  examples:
    - ["Use the context jane@kubernetes for later commands", "让后续命令使用 jane@kubernetes 上下文", "kubectl config use-context jane@kubernetes"]
config set-context:
  summary: ["Create or update a context in the kubeconfig.", "在 kubeconfig 中创建或更新上下文。"]
  usage: "[NAME | --current] [--cluster=CLUSTER] [--user=USER] [--namespace=NAMESPACE]"
  flags:
    cluster: ["Cluster entry that the context uses.", "上下文使用的集群条目。"]
    current: ["Update the current context instead of a named one.", "更新当前上下文，无需指定名称。"]
    namespace: ["Default namespace of the context.", "上下文的默认命名空间。"]
    user: ["User entry that the context uses.", "上下文使用的用户条目。"]
  examples:
    - ["Change the default namespace of the current context", "修改当前上下文的默认命名空间", "kubectl config set-context --current --namespace=shop"]
    - ["Create a context for the user jane", "为用户 jane 创建上下文", "kubectl config set-context jane --cluster=kubernetes --user=jane"]
config set-credentials:
  summary: ["Create or update a user in the kubeconfig.", "在 kubeconfig 中创建或更新用户。"]
  usage: "NAME [--client-certificate=FILE --client-key=FILE] [--token=TOKEN] [options]"
  flags:
    auth-provider: ["Name of the user's authentication provider plugin, such as oidc.", "用户使用的认证提供程序插件，例如 oidc。"]
    auth-provider-arg: ["Setting for the authentication provider, as KEY=VALUE.", "认证提供程序的配置项，格式为 KEY=VALUE。"]
    client-certificate: ["Path to the user's client certificate.", "用户的客户端证书路径。"]
    client-key: ["Path to the user's private key.", "用户的私钥路径。"]
    exec-api-version: ["API version of the exec credential plugin, such as client.authentication.k8s.io/v1.", "exec 凭据插件的 API 版本，例如 client.authentication.k8s.io/v1。"]
    exec-arg: ["Argument for the exec credential plugin. Can be repeated.", "传给 exec 凭据插件的参数。可重复指定。"]
    exec-command: ["Command that runs the exec credential plugin.", "运行 exec 凭据插件的命令。"]
    exec-env: ["Environment variable for the exec credential plugin, as KEY=VALUE.", "exec 凭据插件的环境变量，格式为 KEY=VALUE。"]
    exec-interactive-mode: ["Whether the exec credential plugin uses standard input. One of: Never, IfAvailable, Always.", "exec 凭据插件是否使用标准输入。可选值：Never、IfAvailable、Always。"]
    exec-provide-cluster-info: ["Pass the cluster's connection details to the exec credential plugin.", "把集群的连接信息传给 exec 凭据插件。"]
    password: ["Password to store for HTTP basic authentication.", "要保存的 HTTP Basic 认证密码。"]
    token: ["Bearer token to store for the user.", "要为用户保存的 Bearer 令牌。"]
    username: ["User name to store for HTTP basic authentication.", "要保存的 HTTP Basic 认证用户名。"]
  examples:
    - ["Add a user with an embedded client certificate and key", "添加用户，并嵌入客户端证书和私钥", "kubectl config set-credentials jane --client-certificate=jane.crt --client-key=jane.key --embed-certs=true"]
    - ["Add a user with a bearer token", "添加使用 Bearer 令牌的用户", "kubectl config set-credentials builder --token=TOKEN"]
config set-cluster:
  summary: ["Create or update a cluster in the kubeconfig.", "在 kubeconfig 中创建或更新集群。"]
  usage: "NAME [--server=URL] [--certificate-authority=FILE] [options]"
  flags:
    certificate-authority: ["Path to the cluster's CA certificate.", "集群的 CA 证书路径。"]
    insecure-skip-tls-verify: ["Do not verify this cluster's API server certificate.", "不校验该集群 API 服务器的证书。"]
    proxy-url: ["URL of the proxy for requests to this cluster.", "访问该集群时使用的代理 URL。"]
    server: ["URL of the cluster's API server.", "集群 API 服务器的 URL。"]
    tls-server-name: ["Name to expect in this cluster's API server certificate.", "校验该集群 API 服务器证书时使用的名称。"]
  examples:
    - ["Set the API server URL of the cluster test", "设置 test 集群的 API 服务器 URL", "kubectl config set-cluster test --server=https://192.168.56.10:6443"]
config set:
  summary: ["Set one kubeconfig property by its dot-separated path.", "按点分路径设置 kubeconfig 中的单个属性。"]
  usage: "PROPERTY_NAME PROPERTY_VALUE [options]"
  examples:
    - ["Set the namespace of the context test", "设置 test 上下文的命名空间", "kubectl config set contexts.test.namespace shop"]
config unset:
  summary: ["Remove one kubeconfig property by its dot-separated path.", "按点分路径删除 kubeconfig 中的单个属性。"]
  usage: "PROPERTY_NAME [options]"
  flags:
    set-raw-bytes: ["Has no effect on unset; see kubectl config set.", "对此命令不起作用，参见 kubectl config set。"]
  examples:
    - ["Remove the namespace of the context test", "删除 test 上下文的命名空间设置", "kubectl config unset contexts.test.namespace"]
config delete-context:
  summary: ["Delete a context from the kubeconfig.", "从 kubeconfig 中删除上下文。"]
  usage: "NAME [options]"
  examples:
    - ["Delete the context test", "删除 test 上下文", "kubectl config delete-context test"]
config delete-cluster:
  summary: ["Delete a cluster from the kubeconfig.", "从 kubeconfig 中删除集群。"]
  usage: "NAME [options]"
config delete-user:
  summary: ["Delete a user from the kubeconfig.", "从 kubeconfig 中删除用户。"]
  usage: "NAME [options]"
config rename-context:
  summary: ["Rename a context in the kubeconfig.", "重命名 kubeconfig 中的上下文。"]
  usage: "CONTEXT_NAME NEW_NAME [options]"
  examples:
    - ["Rename the context test to staging", "把 test 上下文重命名为 staging", "kubectl config rename-context test staging"]
