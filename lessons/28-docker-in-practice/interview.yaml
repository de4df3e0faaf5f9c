format: 1

questions:
  # https://docs.docker.com/get-started/docker-overview/
  # https://docs.docker.com/engine/security/protect-access/
  # https://docs.docker.com/engine/daemon/live-restore/
  # https://github.com/containerd/containerd/blob/main/core/runtime/v2/README.md
  - id: client-and-daemon
    lesson: docker-in-practice
    step: daemon
    ask: {en: "How do the Docker client, the daemon and containerd work together?", zh-Hans: "Docker 客户端、守护进程和 containerd 是怎样配合的？"}
    answer:
      en: "The docker command is just a client. It calls dockerd's REST API over a Unix socket, or over SSH or TLS for a remote host. dockerd manages images, networks and volumes, and hands the container lifecycle to containerd. containerd starts a shim, which calls runc to create the container and then stays as its parent. So containers survive a containerd restart. Restarting dockerd stops them, unless live restore is on."
      zh-Hans: "docker 命令只是客户端，通过 Unix 套接字调用 dockerd 的 REST API，远程则走 SSH 或 TLS。dockerd 管理镜像、网络和数据卷，把容器的生命周期交给 containerd。containerd 启动 shim，shim 调用 runc 创建容器，并留下来做父进程。重启 dockerd 默认会停掉容器。"
    points:
      - {en: "The client calls a local or remote daemon's REST API.", zh-Hans: "客户端调用本机或远程守护进程的 REST API"}
      - {en: "dockerd manages images, networks and volumes.", zh-Hans: "dockerd 管理镜像、网络和数据卷"}
      - {en: "containerd runs containers through a shim and runc.", zh-Hans: "containerd 通过 shim 和 runc 运行容器"}
    followUps:
      - ask: {en: "On your laptop, you point `DOCKER_HOST` at a server and pull an image. Where is it stored?", zh-Hans: "你在笔记本上把 `DOCKER_HOST` 指向一台服务器，然后拉取镜像。镜像存在哪里？"}
        right: {en: "On the server", zh-Hans: "服务器上"}
        wrong:
          - {en: "On the laptop", zh-Hans: "笔记本上"}
          - {en: "On both machines", zh-Hans: "两台机器上都有"}
        explain: {en: "The daemon does the pulling, and the client only shows its progress.", zh-Hans: "拉取镜像的是守护进程，客户端只显示进度。"}
      - ask: {en: "Containers must keep running during a patch upgrade of dockerd. What do you need?", zh-Hans: "给 dockerd 升级补丁版本时，容器不能中断。需要什么？"}
        right: {en: "Live restore", zh-Hans: "开启 live restore"}
        wrong:
          - {en: "A restart policy", zh-Hans: "设置重启策略"}
          - {en: "A health check", zh-Hans: "配置健康检查"}
        explain: {en: "A restart policy starts a container again after it has stopped. With `live-restore`, dockerd leaves it running.", zh-Hans: "重启策略只是在容器停止后再启动容器。开启 `live-restore` 后，dockerd 退出时不会停止容器。"}
    next:
      ask: {en: "Why is it risky to expose the Docker socket?", zh-Hans: "暴露 Docker 套接字有什么风险？"}
      answer:
        en: "dockerd normally runs as root and does whatever a client asks, so access to its API amounts to root on the host. I keep the socket out of containers, and use SSH or mutual TLS for remote access."
        zh-Hans: "dockerd 通常以 root 运行，并且会执行客户端的任何请求，所以能访问 API 就等于拥有宿主机的 root 权限。不要把套接字挂进容器，远程访问要用 SSH 或双向 TLS。"

  # https://docs.docker.com/reference/cli/docker/container/commit/
  - id: commit-a-container
    lesson: docker-in-practice
    step: snapshot
    ask: {en: "What does `docker commit` do, and when would you use it?", zh-Hans: "`docker commit` 有什么作用？什么时候会用到？"}
    answer:
      en: "It creates an image from a container: the writable layer becomes a new layer on the original image. The container's settings come along, including environment variables, but data in volumes doesn't. By default, Docker pauses the container while it commits. I use it to take a snapshot for debugging. I don't release that way, because the image can't be reviewed or rebuilt, and it may contain secrets."
      zh-Hans: "把容器保存为镜像：可写层成为原镜像之上的新一层。环境变量等容器配置会一起保存，数据卷里的数据则不会。提交期间，Docker 默认会暂停容器。我只用 commit 保留现场、排查问题，不用来发布，因为这样的镜像无法审查、无法重新构建，还可能带着密钥。"
    points:
      - {en: "It saves the writable layer and the container's settings.", zh-Hans: "保存可写层和容器配置"}
      - {en: "Volumes aren't included.", zh-Hans: "不包含数据卷"}
      - {en: "It suits debugging; releases come from a Dockerfile.", zh-Hans: "适合排查问题，发布要用 Dockerfile"}
    followUps:
      - ask: {en: "You commit a PostgreSQL container whose data directory is a volume. Which rows does the image contain?", zh-Hans: "某个 PostgreSQL 容器的数据目录是数据卷。commit 得到的镜像里有哪些记录？"}
        right: {en: "No rows at all", zh-Hans: "一条也没有"}
        wrong:
          - {en: "Every committed transaction", zh-Hans: "所有已提交的事务"}
          - {en: "Those already flushed to disk", zh-Hans: "已经落盘的那些"}
        explain: {en: "A commit skips volumes, so it isn't a database backup.", zh-Hans: "commit 会跳过数据卷，所以不能用来备份数据库。"}
      - ask: {en: "A container got a token through `-e`. You commit it and push the image. Who can read the token?", zh-Hans: "容器通过 `-e` 拿到了令牌。你 commit 之后推送了镜像。谁能读到令牌？"}
        right: {en: "Anyone who can pull it", zh-Hans: "能拉取镜像的任何人"}
        wrong:
          - {en: "Only root on the original host", zh-Hans: "只有原宿主机的 root"}
          - {en: "Nobody, since it was in memory", zh-Hans: "没有人，令牌只在内存里"}
        explain: {en: "The variable is now in the image's configuration. Rotate the token.", zh-Hans: "这个变量已经写进镜像配置，必须更换令牌。"}
    next:
      ask: {en: "How do you find out which files were changed in a container?", zh-Hans: "怎样知道容器里哪些文件被改过？"}
      answer:
        en: "`docker diff` lists the paths that were added, changed or deleted in the writable layer. I copy what matters out with `docker cp`, and put it in source control."
        zh-Hans: "`docker diff` 会列出可写层中新增、修改和删除的路径。需要保留的文件用 `docker cp` 复制出来，再提交到代码仓库。"

  # https://github.com/cncf/glossary/blob/main/content/en/immutable-infrastructure.md
  - id: immutable-infrastructure
    lesson: docker-in-practice
    step: push
    ask: {en: "What does immutable infrastructure mean for containers?", zh-Hans: "对容器来说，不可变基础设施意味着什么？"}
    answer:
      en: "You replace containers instead of patching them. A fix goes into the source, CI builds an image with a new tag and pushes it to the registry, and new containers take over. Configuration comes in at run time, and data lives in volumes or a database. That prevents configuration drift: every replica matches what we tested, and a rollback is just deploying the previous image."
      zh-Hans: "只替换容器，不在容器里打补丁。修复先进源码，由 CI 构建出带新标签的镜像并推送到仓库，再用新容器替换旧容器。配置在运行时注入，数据放在数据卷或数据库里。这样就不会有配置漂移：每个副本都和测试过的一致，回滚只需部署上一个镜像。"
    points:
      - {en: "Every change is a new image and new containers.", zh-Hans: "每次变更都用新镜像、新容器"}
      - {en: "Configuration and data stay outside the image.", zh-Hans: "配置和数据放在镜像之外"}
      - {en: "It prevents drift and simplifies rollbacks.", zh-Hans: "避免配置漂移，便于回滚"}
    followUps:
      - ask: {en: "A library in 20 running containers needs a security patch. What do you do?", zh-Hans: "20 个运行中的容器都要给某个库打安全补丁。怎么做？"}
        right: {en: "Rebuild and redeploy", zh-Hans: "重新构建并部署"}
        wrong:
          - {en: "Upgrade the package in each one", zh-Hans: "逐个进入容器升级软件包"}
          - {en: "Upgrade the package on the hosts", zh-Hans: "在宿主机上升级软件包"}
        explain: {en: "The library comes from the image. A manual patch disappears when its container is replaced.", zh-Hans: "这个库来自镜像。手动打的补丁会在容器被替换时丢失。"}
      - ask: {en: "An image has passed its tests in staging. What should production run?", zh-Hans: "某个镜像在预发环境通过了测试。生产环境应该运行什么？"}
        right: {en: "That exact image", zh-Hans: "就用这个镜像"}
        wrong:
          - {en: "A fresh build of the same source", zh-Hans: "用同一份源码重新构建"}
          - {en: "A commit of the staging container", zh-Hans: "预发容器 commit 的结果"}
        explain: {en: "A second build can pick up a different base image or dependency.", zh-Hans: "再构建一次，基础镜像或依赖就可能变了。"}
    next:
      ask: {en: "What if you had to patch a container by hand during an outage?", zh-Hans: "如果故障期间不得不手动修改容器呢？"}
      answer:
        en: "I make the same change in the source right away, release it, and replace the patched container. Otherwise, the next deployment brings the bug back."
        zh-Hans: "事后立即把同样的修改提交到源码并发布，替换掉手动改过的容器。否则下次部署时问题会重现。"

  # https://github.com/sigstore/docs/blob/main/content/en/cosign/verifying/verify.md
  # https://docs.docker.com/engine/security/trust/
  - id: image-signing
    lesson: docker-in-practice
    step: deploy
    ask: {en: "How does image signing work, and what does it add to a digest?", zh-Hans: "镜像签名的原理是什么？有了 digest 为什么还要签名？"}
    answer:
      en: "A tag can move. A digest pins the content, but doesn't say who published it. So after the push, CI signs the digest with a tool such as Cosign, and stores the signature in the registry. Before deploying, we verify it against a public key or an identity that we trust. In Kubernetes, an admission controller can enforce that. A signature proves origin and integrity, so we still scan for vulnerabilities."
      zh-Hans: "标签可以改指别的镜像；digest 能固定内容，却不能说明是谁发布的。所以 CI 推送之后，会用 Cosign 等工具对 digest 签名，并把签名存入仓库。部署前用可信的公钥或身份验签，在 Kubernetes 中可以由准入控制器强制执行。签名只证明来源和完整性，漏洞扫描仍然要做。"
    points:
      - {en: "A digest identifies content, and a signature identifies its publisher.", zh-Hans: "digest 标识内容，签名证明发布者"}
      - {en: "Verify against a trusted key or identity before deploying.", zh-Hans: "部署前用可信的公钥或身份验签"}
      - {en: "Signing doesn't replace scanning.", zh-Hans: "签名不能代替漏洞扫描"}
    followUps:
      - ask: {en: "You signed shop:2 with Cosign. An unsigned image is then pushed under that tag. What happens when you verify shop:2?", zh-Hans: "你用 Cosign 给 shop:2 签了名，之后有人用同一个标签推送了未签名的镜像。再验证 shop:2 会怎样？"}
        right: {en: "It fails, because the digest differs", zh-Hans: "失败，因为 digest 变了"}
        wrong:
          - {en: "It passes, because the tag is signed", zh-Hans: "通过，因为标签签过名"}
          - {en: "The registry restores the old image", zh-Hans: "仓库自动恢复旧镜像"}
        explain: {en: "The signature covers the old digest, and the tag now points to another.", zh-Hans: "签名针对的是旧的 digest，而标签已经指向另一个 digest。"}
      - ask: {en: "What does a valid signature tell you about an image?", zh-Hans: "签名有效，能说明镜像的什么情况？"}
        right: {en: "Who vouched for its content", zh-Hans: "内容由谁认可"}
        wrong:
          - {en: "That it has no known vulnerabilities", zh-Hans: "没有已知漏洞"}
          - {en: "That its layers are encrypted", zh-Hans: "各层已经加密"}
        explain: {en: "A publisher can sign a vulnerable image, and signing doesn't hide anything.", zh-Hans: "有漏洞的镜像也能签名，签名也不会隐藏任何内容。"}
    next:
      ask: {en: "What is Docker Content Trust?", zh-Hans: "什么是 Docker Content Trust？"}
      answer:
        en: "It was Docker's original way to sign tags, based on Notary v1 and enabled with `DOCKER_CONTENT_TRUST=1`. Docker 29 removed it from the CLI, so I'd use Cosign."
        zh-Hans: "这是 Docker 早期的标签签名机制，基于 Notary v1，用 `DOCKER_CONTENT_TRUST=1` 开启。Docker 29 已把它从 CLI 中移除，我会选 Cosign。"

  # https://docs.docker.com/reference/compose-file/volumes/
  # https://docs.docker.com/reference/cli/docker/compose/down/
  - id: compose-volumes
    lesson: docker-in-practice
    step: volume
    ask: {en: "How do you persist and share data in Compose?", zh-Hans: "在 Compose 中怎样持久化和共享数据？"}
    answer:
      en: "I declare a named volume under the top-level `volumes` key, and mount it in each service that needs it. Compose prefixes its name with the project's, and reuses it on every `up`. `down` keeps it, but `down -v` deletes it, unless it's external. An anonymous volume isn't mounted again after `down`, so the data seems to vanish. I use bind mounts for source code and config files."
      zh-Hans: "在顶层的 `volumes` 下声明命名卷，再挂载到需要的各个服务。Compose 会给卷名加上项目名前缀，每次 `up` 都复用。`down` 保留命名卷，`down -v` 则会删除，外部卷除外。匿名卷在 `down` 之后不会再被挂载，看起来就像数据丢了。源码和配置文件用绑定挂载。"
    points:
      - {en: "Declare a named volume, and mount it in each service.", zh-Hans: "声明命名卷，并在各服务中挂载"}
      - {en: "`down` keeps volumes, and `down -v` deletes them.", zh-Hans: "`down` 保留数据卷，`down -v` 会删除"}
      - {en: "Anonymous volumes aren't reused after `down`.", zh-Hans: "匿名卷在 `down` 之后不会复用"}
    followUps:
      - ask: {en: "You start the same Compose file under another project name. What does its plain named volume contain?", zh-Hans: "换一个项目名启动同一个 Compose 文件，其中普通的命名卷里有什么？"}
        right: {en: "Nothing from the first project", zh-Hans: "没有原项目的任何数据"}
        wrong:
          - {en: "The same files, shared live", zh-Hans: "实时共享的同一批文件"}
          - {en: "A copy taken at startup", zh-Hans: "启动时复制的副本"}
        explain: {en: "The volume's real name starts with the project's, so Compose creates a second one.", zh-Hans: "卷的实际名称以项目名开头，所以 Compose 会另建一个。"}
      - ask: {en: "Which kind of volume survives `docker compose down -v`?", zh-Hans: "哪种数据卷在 `docker compose down -v` 之后还在？"}
        right: {en: "An external one", zh-Hans: "外部卷"}
        wrong:
          - {en: "A read-only one", zh-Hans: "只读挂载的卷"}
          - {en: "One that two services share", zh-Hans: "两个服务共用的卷"}
        explain: {en: "With `external: true`, Compose neither creates nor removes the volume.", zh-Hans: "设置 `external: true` 后，Compose 既不创建也不删除这个卷。"}
    next:
      ask: {en: "Can you recover an anonymous volume's data after `down`?", zh-Hans: "`down` 之后，匿名卷里的数据还能找回吗？"}
      answer:
        en: "Yes, unless it was removed or pruned. I find it with `docker volume ls`, mount it in a temporary container, and copy the files to a named volume."
        zh-Hans: "只要卷没被删除或清理就可以。用 `docker volume ls` 找到这个卷，挂载到临时容器，再把文件复制到命名卷。"

  # https://docs.docker.com/compose/how-tos/environment-variables/variable-interpolation/
  # https://docs.docker.com/compose/how-tos/production/
  # https://docs.docker.com/reference/cli/docker/compose/restart/
  - id: compose-configuration
    lesson: docker-in-practice
    step: variables
    ask: {en: "How do you configure one Compose project for several environments?", zh-Hans: "同一个 Compose 项目怎样适配多套环境？"}
    answer:
      en: "I keep one compose.yaml, with variables for the values that differ. Compose interpolates them from the shell first, and then from .env or the file given with `--env-file`. That only fills in the YAML: a container gets a variable through `environment` or `env_file`. Structural differences go in an override file, merged with a second `-f`. I check the result with `docker compose config`, and keep passwords out of Git."
      zh-Hans: "只维护一份 compose.yaml，有差异的值写成变量。插值时 Shell 变量优先，其次是 .env。插值只是填写 YAML，变量要通过 `environment` 或 `env_file` 才能进入容器。结构上的差异放进覆盖文件，用第二个 `-f` 合并。最后用 `docker compose config` 检查结果。"
    points:
      - {en: "Interpolation reads the shell, then .env.", zh-Hans: "插值先取 Shell 变量，再取 .env"}
      - {en: "`environment` and `env_file` set a container's variables.", zh-Hans: "`environment` 和 `env_file` 设置容器的变量"}
      - {en: "Override files hold larger differences.", zh-Hans: "较大的差异用覆盖文件"}
    followUps:
      - ask: {en: ".env sets `DEBUG=1`, and compose.yaml mentions neither the file nor the variable. Which containers get it?", zh-Hans: ".env 里有 `DEBUG=1`，但 compose.yaml 既没引用这个文件，也没引用这个变量。哪些容器能拿到？"}
        right: {en: "None of them", zh-Hans: "都拿不到"}
        wrong:
          - {en: "Every service's", zh-Hans: "所有服务的容器"}
          - {en: "Locally built ones", zh-Hans: "本地构建的容器"}
        explain: {en: "Compose reads .env for interpolation, and doesn't pass it on by itself.", zh-Hans: "Compose 读取 .env 是为了插值，不会自动传给容器。"}
      - ask: {en: "You've changed a service's `environment`. Which Compose command applies it?", zh-Hans: "你修改了某个服务的 `environment`。哪条 Compose 命令能让修改生效？"}
        right: {en: "`up -d`", zh-Hans: "`up -d`"}
        wrong:
          - {en: "`restart`", zh-Hans: "`restart`"}
          - {en: "`config`", zh-Hans: "`config`"}
        explain: {en: "A container's variables are set at creation, and `up` recreates the services that changed.", zh-Hans: "容器的变量在创建时就确定了，`up` 会重建配置有变化的服务。"}
    next:
      ask: {en: "What does Compose do with a variable that isn't set?", zh-Hans: "变量没有设置时，Compose 会怎么处理？"}
      answer:
        en: "It warns and substitutes an empty string. `${TAG:-dev}` supplies a default, and `${TAG:?message}` makes it an error."
        zh-Hans: "给出警告，并替换为空字符串。`${TAG:-dev}` 可以提供默认值，`${TAG:?message}` 则直接报错。"

  # https://docs.docker.com/compose/how-tos/startup-order/
  # https://github.com/docker-library/docs/blob/master/postgres/content.md
  - id: compose-database
    lesson: docker-in-practice
    step: healthy
    ask: {en: "How would you run a database and its migrations with Compose?", zh-Hans: "怎样用 Compose 运行数据库和数据库迁移？"}
    answer:
      en: "I pin the image's version and put its data directory on a named volume. The database gets a health check, such as `pg_isready`. Migrations run as a one-off service that depends on it with `service_healthy`, and the app waits for them with `service_completed_successfully`. Clients connect by service name, so I don't publish the port. The password stays out of Git, and regular dumps go to another machine."
      zh-Hans: "固定镜像版本，数据目录用命名卷，并配置健康检查。迁移作为一次性服务，用 `service_healthy` 等待数据库；应用再用 `service_completed_successfully` 等待迁移完成。客户端通过服务名连接，不必映射端口。密码不进 Git，并定期把数据备份到别的机器。"
    points:
      - {en: "A pinned version and a named volume.", zh-Hans: "固定版本，使用命名卷"}
      - {en: "A health check gates migrations, and migrations gate the app.", zh-Hans: "数据库健康后再迁移，迁移完成后再启动应用"}
      - {en: "Backups go to another machine.", zh-Hans: "备份存到别的机器"}
    followUps:
      - ask: {en: "You change `POSTGRES_PASSWORD` and recreate the container on its existing volume. Which password works?", zh-Hans: "你修改了 `POSTGRES_PASSWORD`，并用原来的数据卷重建容器。哪个密码能登录？"}
        right: {en: "The old one", zh-Hans: "旧密码"}
        wrong:
          - {en: "The new one", zh-Hans: "新密码"}
          - {en: "Both of them", zh-Hans: "两个都能"}
        explain: {en: "The image uses the variable only to initialize an empty data directory. Change the password in SQL.", zh-Hans: "镜像只在初始化空的数据目录时使用这个变量。改密码要用 SQL。"}
      - ask: {en: "An app waited for its database with `service_healthy`. An hour later, the database turns unhealthy. What happens to the app's container?", zh-Hans: "应用通过 `service_healthy` 等到数据库就绪后启动。一小时后数据库变为 unhealthy，应用的容器会怎样？"}
        right: {en: "Compose leaves it alone", zh-Hans: "Compose 不做处理"}
        wrong:
          - {en: "Compose restarts it", zh-Hans: "Compose 将其重启"}
          - {en: "Compose pauses it until recovery", zh-Hans: "Compose 将其暂停，直到恢复"}
        explain: {en: "The condition applies at startup, so the app still has to reconnect by itself.", zh-Hans: "这个条件只在启动时起作用，应用仍然要自己重连。"}
    next:
      ask: {en: "Why not put migrations in /docker-entrypoint-initdb.d?", zh-Hans: "为什么不把迁移脚本放进 /docker-entrypoint-initdb.d？"}
      answer:
        en: "Those scripts run only when the data directory is empty. They can seed a new database, but an existing one would never get later changes."
        zh-Hans: "那里的脚本只在数据目录为空时执行，适合初始化新库，已有的数据库得不到后续的变更。"

  # https://docs.docker.com/compose/how-tos/production/
  # https://docs.docker.com/engine/containers/start-containers-automatically/
  - id: compose-availability
    lesson: docker-in-practice
    step: healthy
    study: {lesson: docker-and-kubernetes, step: many-machines}
    ask: {en: "Can Compose make an application highly available?", zh-Hans: "Compose 能实现高可用吗？"}
    answer:
      en: "Only against process failures. A restart policy brings a container back after a crash or a reboot, and I can scale a stateless service behind a reverse proxy. But a failed health check restarts nothing, and an update stops a container before starting its replacement. Above all, the host is a single point of failure. To survive losing it, I need several hosts, a load balancer and replicated data, which usually means Swarm or Kubernetes."
      zh-Hans: "只能应对进程级的故障。重启策略能在崩溃或开机后拉起容器，无状态服务也可以在反向代理后面运行多个副本。但健康检查失败不会触发重启，更新也是先停旧容器再启动新容器。最关键的是宿主机是单点。要容忍主机故障，需要多台主机、负载均衡和数据复制，通常就得用 Swarm 或 Kubernetes。"
    points:
      - {en: "Restart policies and replicas cover crashes.", zh-Hans: "重启策略和多副本可以应对崩溃"}
      - {en: "A failed health check restarts nothing.", zh-Hans: "健康检查失败不会触发重启"}
      - {en: "The host is a single point of failure.", zh-Hans: "宿主机是单点"}
    followUps:
      - ask: {en: "A Compose service has three replicas and `restart: always`. Which event takes it offline?", zh-Hans: "某个 Compose 服务有三个副本，并配置了 `restart: always`。哪种情况会让服务中断？"}
        right: {en: "The host loses power", zh-Hans: "宿主机断电"}
        wrong:
          - {en: "One replica crashes", zh-Hans: "一个副本崩溃"}
          - {en: "You log out after `up -d`", zh-Hans: "`up -d` 之后退出登录"}
        explain: {en: "All three replicas run on the same machine.", zh-Hans: "三个副本都在同一台机器上。"}
      - ask: {en: "A service publishes `8080:80`, and you scale it to two. What happens?", zh-Hans: "某个服务映射了 `8080:80`，你把副本数扩到两个。会怎样？"}
        right: {en: "The second fails to start", zh-Hans: "第二个副本启动失败"}
        wrong:
          - {en: "Docker balances between them", zh-Hans: "Docker 自动做负载均衡"}
          - {en: "The second gets port 8081", zh-Hans: "第二个副本改用 8081"}
        explain: {en: "Only one container can bind that host port. Publish a reverse proxy instead.", zh-Hans: "这个宿主机端口只能由一个容器占用，应该只给反向代理映射端口。"}
    next:
      ask: {en: "When is Compose enough for production?", zh-Hans: "什么情况下生产环境用 Compose 就够了？"}
      answer:
        en: "When the app fits on one server, and the business can accept brief downtime for updates and a restore from backup if the server fails."
        zh-Hans: "一台服务器就能承载应用，而且业务能接受更新时短暂中断、服务器故障时从备份恢复。"

  # https://docs.docker.com/engine/swarm/how-swarm-mode-works/nodes/
  # https://docs.docker.com/engine/daemon/live-restore/#live-restore-and-swarm-mode
  - id: swarm-managers
    lesson: docker-in-practice
    step: daemon
    study: false
    ask: {en: "What do Swarm managers do, and how many should you run?", zh-Hans: "Swarm 的管理节点负责什么？应该部署几个？"}
    answer:
      en: "Swarm mode joins several Docker daemons into a cluster. Managers store its state, serve its API and schedule tasks, while workers just run containers. The managers replicate the state with Raft, so every change needs a majority. I run three to tolerate one failure, or five to tolerate two. Without a quorum, existing containers keep running, but nothing can be updated or rescheduled."
      zh-Hans: "Swarm 模式把多个 Docker 守护进程组成集群。管理节点保存集群状态、提供 API 并调度任务，工作节点只运行容器。管理节点之间用 Raft 复制状态，每次变更都要多数派同意。三个能容忍一个故障，五个能容忍两个。失去多数派后，已有容器继续运行，但无法更新或重新调度。"
    points:
      - {en: "Managers keep the state and schedule tasks.", zh-Hans: "管理节点保存状态并调度任务"}
      - {en: "Raft needs a majority, so run three or five.", zh-Hans: "Raft 需要多数派，所以部署三个或五个"}
      - {en: "Losing the quorum stops management, not containers.", zh-Hans: "失去多数派只影响管理，容器照常运行"}
    followUps:
      - ask: {en: "You add a fourth manager to a swarm of three. How does its fault tolerance change?", zh-Hans: "Swarm 的管理节点从三个增加到四个，容错能力有什么变化？"}
        right: {en: "It stays the same", zh-Hans: "保持不变"}
        wrong:
          - {en: "It survives another failure", zh-Hans: "能多容忍一个故障"}
          - {en: "It survives no failures now", zh-Hans: "不能再容忍故障"}
        explain: {en: "A majority of four is three, so it still tolerates one failure.", zh-Hans: "四个节点的多数派是三个，仍然只能容忍一个故障。"}
      - ask: {en: "Two of three managers are down. What still works?", zh-Hans: "三个管理节点宕机了两个。什么仍然正常？"}
        right: {en: "Containers on the workers", zh-Hans: "工作节点上的容器"}
        wrong:
          - {en: "Scaling an existing service", zh-Hans: "给已有的服务扩容"}
          - {en: "Promoting a node to manager", zh-Hans: "提升新的管理节点"}
        explain: {en: "Scaling and promotion change the cluster's state, which takes a quorum.", zh-Hans: "扩容和提升节点都要修改集群状态，必须有多数派。"}
    next:
      ask: {en: "Do Swarm managers also run application containers?", zh-Hans: "Swarm 的管理节点也运行业务容器吗？"}
      answer:
        en: "By default, they do. To keep tasks off one, run `docker node update --availability drain NODE`."
        zh-Hans: "默认会运行。执行 `docker node update --availability drain NODE` 之后，任务就不会再调度到该节点。"

  # https://github.com/moby/libnetwork/blob/master/docs/design.md
  - id: docker-network-endpoints
    lesson: docker-in-practice
    step: daemon
    study: {lesson: images-and-containers, step: namespaces}
    ask: {en: "What are sandboxes, endpoints and networks in Docker's Container Network Model?", zh-Hans: "Docker 容器网络模型（CNM）中的沙箱、端点和网络分别是什么？"}
    answer:
      en: "A sandbox is a container's network stack: its interfaces, routes and DNS settings. On Linux, that's a network namespace. A network is a group of endpoints that can reach each other directly, implemented by a driver such as bridge or overlay. An endpoint connects one sandbox to one network, usually as a veth pair with an IP address. `docker network connect` adds an endpoint, so a container can be on several networks."
      zh-Hans: "沙箱是容器的网络栈，包括网卡、路由和 DNS 配置，在 Linux 上就是 network namespace。网络是一组能直接互通的端点，由 bridge、overlay 等驱动实现。端点把一个沙箱接入一个网络，通常是带 IP 地址的 veth pair。一个容器可以有多个端点，从而接入多个网络。"
    points:
      - {en: "A sandbox is the container's network stack.", zh-Hans: "沙箱是容器的网络栈"}
      - {en: "An endpoint joins one sandbox to one network.", zh-Hans: "端点把一个沙箱接入一个网络"}
      - {en: "A driver implements each network.", zh-Hans: "网络由驱动实现"}
    followUps:
      - ask: {en: "You connect a running container to a second bridge network. What does it gain?", zh-Hans: "把运行中的容器接入第二个 bridge 网络，容器会多出什么？"}
        right: {en: "An interface and an address", zh-Hans: "一块网卡和一个地址"}
        wrong:
          - {en: "Another network namespace", zh-Hans: "一个 network namespace"}
          - {en: "A published port on the host", zh-Hans: "一个宿主机端口映射"}
        explain: {en: "Its one sandbox now has two endpoints.", zh-Hans: "沙箱还是一个，端点变成了两个。"}
      - ask: {en: "With the bridge driver, what implements an endpoint?", zh-Hans: "使用 bridge 驱动时，端点由什么实现？"}
        right: {en: "A veth pair", zh-Hans: "veth pair"}
        wrong:
          - {en: "A Unix socket", zh-Hans: "Unix 套接字"}
          - {en: "A DNS record", zh-Hans: "DNS 记录"}
        explain: {en: "One end is in the container, and the other is attached to the bridge.", zh-Hans: "一端在容器里，另一端接在网桥上。"}
    next:
      ask: {en: "How would you use Docker networks to keep a proxy away from a database?", zh-Hans: "怎样用 Docker 网络把反向代理和数据库隔开？"}
      answer:
        en: "I put the proxy on a front network and the database on a back network. Only the app has an endpoint on both."
        zh-Hans: "把反向代理放在前端网络，数据库放在后端网络，只让应用同时接入两个网络。"
