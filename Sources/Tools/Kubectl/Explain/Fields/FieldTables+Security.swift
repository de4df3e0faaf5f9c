extension FieldTables {
  /// The security contexts of pods and containers.
  static let security = """
    # PodSecurityContext SecurityContext
    appArmorProfile | The AppArmor profile that confines the processes; a container's wins over the pod's. | 约束进程的 AppArmor 配置；容器的设置优先于 Pod 的。
    runAsGroup | The number of the processes' main group; a container's wins over the pod's. | 进程的主组 ID；容器的设置优先于 Pod 的。
    runAsNonRoot | If true, the kubelet refuses to start a container that would run as user 0. | 为 true 时，kubelet 拒绝启动将以用户 0（root）运行的容器。
    runAsUser | The number of the processes' user, by default the image's; a container's wins over the pod's. | 进程的用户 ID，默认取镜像中的设置；容器的设置优先于 Pod 的。
    seLinuxOptions | The processes' SELinux label; by default the runtime picks one. | 进程的 SELinux 标签；默认由容器运行时选定。
    seccompProfile | The filter for system calls; a container's wins over the pod's. | 系统调用的过滤规则；容器的设置优先于 Pod 的。
    windowsOptions | Settings that count on Windows only. | 仅在 Windows 上生效的设置。
    # PodSecurityContext
    fsGroup | A group that all processes join, and that owns the files of volumes that allow it. | 所有进程都会加入的组；卷若支持，其中的文件也归该组所有。
    fsGroupChangePolicy | OnRootMismatch leaves a volume's files alone if its top folder fits fsGroup; Always by default. | OnRootMismatch 表示卷的根目录已符合 fsGroup 时不再修改文件；默认为 Always。
    seLinuxChangePolicy | How volumes get the SELinux label: Recursive, file by file, or MountOption, at once. | 卷如何获得 SELinux 标签：Recursive 逐个文件修改，MountOption 在挂载时一次设定。
    supplementalGroups | The numbers of further groups that the processes join. | 进程额外加入的组的 ID。
    supplementalGroupsPolicy | Merge (the default) adds the user's groups from the image's /etc/group; Strict does not. | Merge（默认）会加上镜像 /etc/group 中该用户所属的组；Strict 则不加。
    sysctls | Kernel settings for this pod; the kubelet must allow unsafe ones. | 该 Pod 的内核参数；不安全的参数须经 kubelet 允许。
    # SecurityContext
    allowPrivilegeEscalation | false stops programs like sudo from gaining rights; allowed by default. | false 可阻止 sudo 之类的程序提升权限；默认允许。
    capabilities | Single powers of root, added to or taken from the runtime's usual set. | 在运行时默认集合的基础上，增减 root 的各项权能。
    privileged | Gives the container all of root's powers and the node's devices; false by default. | 赋予容器 root 的全部权能和节点的全部设备；默认为 false。
    procMount | Unmasked shows the parts of /proc that are hidden by default. | Unmasked 会显示 /proc 中默认被屏蔽的部分。
    readOnlyRootFilesystem | Forbids writing to the image's files, though not to volumes; false by default. | 禁止写入根文件系统，卷不受影响；默认为 false。
    # Capabilities
    add | Capabilities to give, such as NET_ADMIN. | 要添加的权能，例如 NET_ADMIN。
    drop | Capabilities to take away; ALL stands for every one. | 要去掉的权能；ALL 表示全部。
    # AppArmorProfile SeccompProfile
    type | RuntimeDefault is the runtime's profile, Localhost one on the node, Unconfined none. | RuntimeDefault 使用运行时自带的配置，Localhost 使用节点上的配置，Unconfined 不加限制。
    # AppArmorProfile
    localhostProfile | For the type Localhost, the name of a profile that the node has loaded. | 类型为 Localhost 时，节点上已加载的配置的名称。
    # SeccompProfile
    localhostProfile | For the type Localhost, a file below the kubelet's seccomp folder. | 类型为 Localhost 时，kubelet 的 seccomp 目录下的文件。
    # SELinuxOptions
    level | The label's level, such as s0:c1,c2. | 标签中的级别，例如 s0:c1,c2。
    role | The label's role, such as system_r. | 标签中的角色，例如 system_r。
    type | The label's type, such as container_t. | 标签中的类型，例如 container_t。
    user | The label's user, such as system_u. | 标签中的用户，例如 system_u。
    # Sysctl
    name | The setting, such as net.ipv4.tcp_syncookies. | 参数名，例如 net.ipv4.tcp_syncookies。
    value | Its value, as text. | 参数的值，写成字符串。
    # WindowsSecurityContextOptions
    gmsaCredentialSpec | The contents of the GMSA credential spec, which a webhook fills in. | GMSA 凭据规约的内容，由 Webhook 填入。
    gmsaCredentialSpecName | The GMSA credential spec that gives it an identity in Active Directory. | 为其提供 Active Directory 身份的 GMSA 凭据规约。
    hostProcess | Runs it directly on the Windows node; needs hostNetwork. | 直接在 Windows 节点上运行；需要 hostNetwork。
    runAsUserName | The Windows user of the processes; by default the image's. | 进程的 Windows 用户；默认取镜像中的设置。
    """
}
