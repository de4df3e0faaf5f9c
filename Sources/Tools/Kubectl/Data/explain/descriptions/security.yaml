# The security contexts of pods and containers.
- types: [PodSecurityContext, SecurityContext]
  fields:
    appArmorProfile:
      en: The AppArmor profile that confines the processes; a container's wins over the pod's.
      zh-Hans: 约束进程的 AppArmor 配置；容器的设置优先于 Pod 的。
    runAsGroup:
      en: The number of the processes' main group; a container's wins over the pod's.
      zh-Hans: 进程的主组 ID；容器的设置优先于 Pod 的。
    runAsNonRoot:
      en: If true, the kubelet refuses to start a container that would run as user 0.
      zh-Hans: 为 true 时，kubelet 拒绝启动将以用户 0（root）运行的容器。
    runAsUser:
      en: The number of the processes' user, by default the image's; a container's wins over the pod's.
      zh-Hans: 进程的用户 ID，默认取镜像中的设置；容器的设置优先于 Pod 的。
    seLinuxOptions:
      en: The processes' SELinux label; by default the runtime picks one.
      zh-Hans: 进程的 SELinux 标签；默认由容器运行时选定。
    seccompProfile:
      en: The filter for system calls; a container's wins over the pod's.
      zh-Hans: 系统调用的过滤规则；容器的设置优先于 Pod 的。
    windowsOptions:
      en: Settings that count on Windows only.
      zh-Hans: 仅在 Windows 上生效的设置。
- types: [PodSecurityContext]
  fields:
    fsGroup:
      en: A group that all processes join, and that owns the files of volumes that allow it.
      zh-Hans: 所有进程都会加入的组；卷若支持，其中的文件也归该组所有。
    fsGroupChangePolicy:
      en: OnRootMismatch leaves a volume's files alone if its top folder fits fsGroup; Always by default.
      zh-Hans: OnRootMismatch 表示卷的根目录已符合 fsGroup 时不再修改文件；默认为 Always。
    seLinuxChangePolicy:
      en: "How volumes get the SELinux label: Recursive, file by file, or MountOption, at once."
      zh-Hans: 卷如何获得 SELinux 标签：Recursive 逐个文件修改，MountOption 在挂载时一次设定。
    supplementalGroups:
      en: The numbers of further groups that the processes join.
      zh-Hans: 进程额外加入的组的 ID。
    supplementalGroupsPolicy:
      en: Merge (the default) adds the user's groups from the image's /etc/group; Strict does not.
      zh-Hans: Merge（默认）会加上镜像 /etc/group 中该用户所属的组；Strict 则不加。
    sysctls:
      en: Kernel settings for this pod; the kubelet must allow unsafe ones.
      zh-Hans: 该 Pod 的内核参数；不安全的参数须经 kubelet 允许。
- types: [SecurityContext]
  fields:
    allowPrivilegeEscalation:
      en: false stops programs like sudo from gaining rights; allowed by default.
      zh-Hans: false 可阻止 sudo 之类的程序提升权限；默认允许。
    capabilities:
      en: Single powers of root, added to or taken from the runtime's usual set.
      zh-Hans: 在运行时默认集合的基础上，增减 root 的各项权能。
    privileged:
      en: Gives the container all of root's powers and the node's devices; false by default.
      zh-Hans: 赋予容器 root 的全部权能和节点的全部设备；默认为 false。
    procMount:
      en: Unmasked shows the parts of /proc that are hidden by default.
      zh-Hans: Unmasked 会显示 /proc 中默认被屏蔽的部分。
    readOnlyRootFilesystem:
      en: Forbids writing to the image's files, though not to volumes; false by default.
      zh-Hans: 禁止写入根文件系统，卷不受影响；默认为 false。
- types: [Capabilities]
  fields:
    add:
      en: Capabilities to give, such as NET_ADMIN.
      zh-Hans: 要添加的权能，例如 NET_ADMIN。
    drop:
      en: Capabilities to take away; ALL stands for every one.
      zh-Hans: 要去掉的权能；ALL 表示全部。
- types: [AppArmorProfile, SeccompProfile]
  fields:
    type:
      en: RuntimeDefault is the runtime's profile, Localhost one on the node, Unconfined none.
      zh-Hans: RuntimeDefault 使用运行时自带的配置，Localhost 使用节点上的配置，Unconfined 不加限制。
- types: [AppArmorProfile]
  fields:
    localhostProfile:
      en: For the type Localhost, the name of a profile that the node has loaded.
      zh-Hans: 类型为 Localhost 时，节点上已加载的配置的名称。
- types: [SeccompProfile]
  fields:
    localhostProfile:
      en: For the type Localhost, a file below the kubelet's seccomp folder.
      zh-Hans: 类型为 Localhost 时，kubelet 的 seccomp 目录下的文件。
- types: [SELinuxOptions]
  fields:
    level:
      en: The label's level, such as s0:c1,c2.
      zh-Hans: 标签中的级别，例如 s0:c1,c2。
    role:
      en: The label's role, such as system_r.
      zh-Hans: 标签中的角色，例如 system_r。
    type:
      en: The label's type, such as container_t.
      zh-Hans: 标签中的类型，例如 container_t。
    user:
      en: The label's user, such as system_u.
      zh-Hans: 标签中的用户，例如 system_u。
- types: [Sysctl]
  fields:
    name:
      en: The setting, such as net.ipv4.tcp_syncookies.
      zh-Hans: 参数名，例如 net.ipv4.tcp_syncookies。
    value:
      en: Its value, as text.
      zh-Hans: 参数的值，写成字符串。
- types: [WindowsSecurityContextOptions]
  fields:
    gmsaCredentialSpec:
      en: The contents of the GMSA credential spec, which a webhook fills in.
      zh-Hans: GMSA 凭据规约的内容，由 Webhook 填入。
    gmsaCredentialSpecName:
      en: The GMSA credential spec that gives it an identity in Active Directory.
      zh-Hans: 为其提供 Active Directory 身份的 GMSA 凭据规约。
    hostProcess:
      en: Runs it directly on the Windows node; needs hostNetwork.
      zh-Hans: 直接在 Windows 节点上运行；需要 hostNetwork。
    runAsUserName:
      en: The Windows user of the processes; by default the image's.
      zh-Hans: 进程的 Windows 用户；默认取镜像中的设置。
