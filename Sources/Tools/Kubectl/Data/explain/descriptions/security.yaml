# The security contexts of pods and containers.
- types: [PodSecurityContext, SecurityContext]
  fields:
    appArmorProfile: ["The AppArmor profile for the container processes. A container's setting overrides the pod's.", "容器进程使用的 AppArmor 配置。容器的设置优先于 Pod 的设置。"]
    runAsGroup: ["The primary group ID (GID) of the container processes. Defaults to the runtime's choice. A container's setting overrides the pod's.", "容器进程的主组 ID（GID）。默认由容器运行时决定。容器的设置优先于 Pod 的设置。"]
    runAsNonRoot: ["If true, the kubelet refuses to start a container that would run as root (UID 0). A container's setting overrides the pod's. Defaults to false.", "设为 true 时，kubelet 拒绝启动以 root（UID 0）运行的容器。容器的设置优先于 Pod 的设置。默认为 false。"]
    runAsUser: ["The user ID (UID) of the container processes. Defaults to the image's USER. A container's setting overrides the pod's.", "容器进程的用户 ID（UID）。默认为镜像的 USER。容器的设置优先于 Pod 的设置。"]
    seLinuxOptions: ["The SELinux context of the container processes. By default, the runtime assigns a random one. A container's setting overrides the pod's.", "容器进程的 SELinux 上下文。默认由容器运行时随机分配。容器的设置优先于 Pod 的设置。"]
    seccompProfile: ["The seccomp profile, which filters system calls. A container's setting overrides the pod's.", "用于过滤系统调用的 seccomp 配置。容器的设置优先于 Pod 的设置。"]
    windowsOptions: ["Windows-specific settings. A container's settings override the pod's.", "Windows 专用的设置。容器的设置优先于 Pod 的设置。"]
- types: [PodSecurityContext]
  fields:
    fsGroup: ["A supplemental group ID for all containers. For volume types that support it, the kubelet makes this group the owner of the volume's files.", "所有容器的附加组 ID。对于支持的卷类型，kubelet 会把卷中文件的属组改为该组。"]
    fsGroupChangePolicy: ["When to change a volume's ownership for fsGroup: Always, or OnRootMismatch (only if its root directory does not match). Defaults to Always.", "何时按 fsGroup 修改卷的属组和权限：Always（每次挂载时）或 OnRootMismatch（仅当根目录不符合时）。默认为 Always。"]
    seLinuxChangePolicy: ["How the SELinux label is applied to volumes: Recursive (relabel every file) or MountOption (mount with the label, if the volume supports it).", "如何为卷设置 SELinux 标签：Recursive（逐个文件重新标记）或 MountOption（在卷支持时通过挂载选项设置）。"]
    supplementalGroups: ["Supplemental group IDs for the first process of each container, in addition to its primary GID and fsGroup.", "每个容器首个进程的附加组 ID，在主组和 fsGroup 之外生效。"]
    supplementalGroupsPolicy: ["Whether to add the user's groups from the image's /etc/group: Merge (yes) or Strict (no). Requires the SupplementalGroupsPolicy feature gate. Defaults to Merge.", "是否加入镜像 /etc/group 中该用户所属的组：Merge（加入）或 Strict（不加入）。需要启用 SupplementalGroupsPolicy 特性门控。默认为 Merge。"]
    sysctls: ["Namespaced kernel parameters (sysctls) to set for the pod. Unsafe ones must be allowed in the kubelet's configuration.", "为 Pod 设置的内核参数（sysctl），仅限支持命名空间隔离的参数。不安全的参数须先在 kubelet 配置中允许。"]
- types: [SecurityContext]
  fields:
    allowPrivilegeEscalation: ["Whether processes can raise their privileges, for example through setuid binaries. False sets the no_new_privs flag. Always true for privileged containers or with CAP_SYS_ADMIN. Defaults to true.", "进程能否提升特权，例如通过 setuid 程序。设为 false 会启用 no_new_privs 标志。特权容器或具有 CAP_SYS_ADMIN 时始终为 true。默认为 true。"]
    capabilities: ["The Linux capabilities to add to or drop from the container runtime's default set.", "在容器运行时默认集合的基础上，添加或移除的 Linux 能力（capabilities）。"]
    privileged: ["Whether to run the container in privileged mode, with all capabilities and access to the node's devices. Defaults to false.", "是否以特权模式运行容器，即拥有全部 Linux 能力并可访问宿主机的设备。默认为 false。"]
    procMount: ["How /proc is mounted: Default (the runtime masks sensitive paths) or Unmasked. Requires the ProcMountType feature gate. Defaults to Default.", "/proc 的挂载方式：Default（由运行时屏蔽敏感路径）或 Unmasked（不屏蔽）。需要启用 ProcMountType 特性门控。默认为 Default。"]
    readOnlyRootFilesystem: ["Whether the container's root file system is read-only. Mounted volumes are not affected. Defaults to false.", "容器的根文件系统是否只读。不影响挂载的卷。默认为 false。"]
- types: [Capabilities]
  fields:
    add: ["The capabilities to add, without the CAP_ prefix, such as NET_ADMIN.", "要添加的能力，不带 CAP_ 前缀，例如 NET_ADMIN。"]
    drop: ["The capabilities to drop. ALL drops every capability.", "要移除的能力。ALL 表示全部移除。"]
- types: [AppArmorProfile, SeccompProfile]
  fields:
    type: ["The type of profile: RuntimeDefault (the container runtime's), Localhost (a profile on the node) or Unconfined (none).", "配置的类型：RuntimeDefault（容器运行时的默认配置）、Localhost（节点上的配置）或 Unconfined（不限制）。"]
- types: [AppArmorProfile]
  fields:
    localhostProfile: ["The name of an AppArmor profile that is loaded on the node. Set it only if type is Localhost.", "节点上已加载的 AppArmor 配置的名称。仅当 type 为 Localhost 时设置。"]
- types: [SeccompProfile]
  fields:
    localhostProfile: ["The path of a profile on the node, relative to the kubelet's seccomp directory. Set it only if type is Localhost.", "节点上配置文件的路径，相对于 kubelet 的 seccomp 目录。仅当 type 为 Localhost 时设置。"]
- types: [SELinuxOptions]
  fields:
    level: ["The SELinux level, such as s0:c1,c2.", "SELinux 级别，例如 s0:c1,c2。"]
    role: ["The SELinux role, such as system_r.", "SELinux 角色，例如 system_r。"]
    type: ["The SELinux type, such as container_t.", "SELinux 类型，例如 container_t。"]
    user: ["The SELinux user, such as system_u.", "SELinux 用户，例如 system_u。"]
- types: [Sysctl]
  fields:
    name: ["The name of the kernel parameter, such as net.ipv4.tcp_syncookies.", "内核参数的名称，例如 net.ipv4.tcp_syncookies。"]
    value: ["The value of the kernel parameter, as a string.", "内核参数的值，须写成字符串。"]
- types: [WindowsSecurityContextOptions]
  fields:
    gmsaCredentialSpec: ["The contents of the GMSA credential spec, which the GMSA admission webhook fills in.", "GMSA 凭据规约的内容，由 GMSA 准入 Webhook 填写。"]
    gmsaCredentialSpecName: ["The name of the GMSA credential spec, which provides an Active Directory identity.", "GMSA 凭据规约的名称，用于提供 Active Directory 身份。"]
    hostProcess: ["Whether to run as a HostProcess container, directly on the Windows node. Requires hostNetwork.", "是否作为 HostProcess 容器直接在 Windows 节点上运行。需要启用 hostNetwork。"]
    runAsUserName: ["The Windows user that runs the container's command. Defaults to the image's user.", "运行容器命令的 Windows 用户。默认为镜像中指定的用户。"]
