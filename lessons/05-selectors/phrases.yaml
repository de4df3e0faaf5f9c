# Other ways to give each answer, right or wrong. Model-labelled.
format: 1

steps:
  empty-value:
    plain gets an env label.:
      [the label is added, it gets labeled, sets env to an empty string, empty label added, env with an empty value, 打上标签, 加上标签, 值为空的标签,
       多个空标签, env 是空值, 空值标签, 加上 env 标签]
    Nothing changes.: [it's ignored, stays the same, no address, nothing, it's a no-op, 没效果, 什么都没变]
    The command is rejected.: [an error, it fails, invalid syntax, kubectl complains, it errors out, 报错]
  adoption/created:
    Ignore it.: [nothing, leaves it alone, doesn't touch it, not its pod, 不管它, 不动它, 跟它没关系, 当没看见]
    Delete it.: [kills it, replaces it, 换掉, 干掉重建, 把它干掉]
    Adopt it as a replica.:
      [counts it as one of its three, one of its three, counts it, manages it, claims it, treats it as its own, takes it over, it adopts plain,
       counts it as a replica, it takes ownership of it, counts it as one of its replicas, 算一个副本, 当成副本, 标签匹配就收了, 会接管,
       把它当成自己的副本, 标签对得上就会当成自己的]
  rival:
    rival takes two of web's pods.:
      [they fight, rival steals web's pods, rival adopts web's pods, poaches them, rival steals two, it steals web's pods, rival steals two pods,
       it steals two from web, 抢 pod, 互相抢, 打架, rival 会抢 pod, 把 web 的 Pod 抢过来]
    rival creates its own pods.:
      [creates two other pods, starts new pods, two new pods, makes its own, starts two new ones, rival makes its own pods,
       rival starts two new pods of its own, those already have an owner so I'd say it starts two new ones, 各管各的, 自己建, 自己另起两个,
       另外建两个, 自己建自己的, 另外创建两个 Pod]
    The API server rejects rival.:
      [creation fails, an error, not allowed, overlapping selectors are rejected, selector conflict, it's rejected,
       it's refused because the selectors overlap, 不让创建, 报错, 创建失败, 创建被拒绝, 选择器冲突，不让创建]
  orphans/released:
    They stay without an owner.:
      [orphans, stay orphans, nobody adopts them, nothing, stay ownerless, they float around, no owner, nobody owns them, 没人管, 孤儿没人管,
       一直是孤儿, 就那么放着, 一直没主人, 没人要了, 变成孤儿没人管]
    web adopts them.:
      [web takes them back, web picks them up, web reclaims them, adopted again, web takes them over, 认回来, 收回去, 又被 web 管起来, 被收养,
       web 会接管它们, 会归到 web 名下]
  orphans/adopted:
    Delete two pods.:
      [kills the extras, scale down to three, back to three, delete the extras, delete the surplus, trims to three, removes the excess,
       scales back down to 3, removes the two extras, 删掉多的, 缩回 3 个, 只留 3 个, 删两个, 删掉多余的两个, 删掉多出来的两个]
    Raise its replica count.: [raises replicas to five, scale up to five, set replicas to five, bumps replicas to 5, 副本数改成 5, 把副本数改成 5]
    Keep all five.: [keeps them all, 都留着, 一个都不删, 五个都留着]
  controller:
    Both.: [两个都行]
    Neither.: [both reject it, they only do equality, none, 都只支持等值匹配, 都报错, 都不行, 这俩好像都只支持等值匹配]
    Only the Service.: ["the service accepts, the deployment rejects", Service 可以，Deployment 不行]
  template/released:
    "The new one, nginx:1.28.":
      [the new one, the updated template, "1.28", nginx 1.28, "the new image, 1.28", "whatever's in the template now, so the newer one", 新模板,
       用 1.28, 新的 1.28]
    "The old one, nginx:1.27.": [the old one, "1.27", "1.27 like the others", the same as the old pod, 和原来一样, 还是用老版本]
  rollout/first-pod:
    Only the new pod.: [just the new one, 全切到新的, 只给新的]
    Only the old pods.:
      [the three old pods, the three old ones, the old ones, just the three old ones, 三个旧的, 还是老的那几个, 还走旧的, 旧的那三个]
    "All four, old and new.": [old and new, both, all of them, every pod, a mix, all 4 pods, both old and new, 新旧都有, 四个都有流量]

questions:
  exists-and-not-equal:
    "2": [just the 2 qa pods]
  both-values:
    "0": ["none, a pod can't have both values at once"]
  remove-a-label:
    kubectl label pod <app> --delete tier:
      [the one with --delete, the delete flag, pass the delete option, use the delete switch, 加删除参数, 用 delete 选项, 带删除标志的]
    kubectl label pod <app> tier-:
      [用 label 命令，写 tier-, label with a trailing hyphen, label with a hyphen after the key, suffix the label key with a hyphen,
       label 键名后加横杠, label 末尾加短横线, label 加连字符后缀]
    kubectl label pod <app> tier= --overwrite:
      [set it to blank, assign an empty string, nothing after the equals sign, 把值置空, 覆盖成空字符串, 等号后面留空]
    kubectl annotate pod <app> tier-:
      [the annotation command, drop it as an annotation, the annotating subcommand, 用注解命令, 按注解来删, 删 annotation 那条]
  adopted:
    "3": [it adopts the two and creates 3 more]
  released:
    "4": ["3 plus the debug pod makes 4", "4 in total, the relabeled one keeps running and the ReplicaSet makes a new one"]
  orphaned:
    "4": [all 4 of them survive]
  relabelled-in-order:
    "The API server stores the new label., The ReplicaSet controller removes the pod's owner reference., The ReplicaSet controller creates a replacement., The scheduler binds the replacement to a node.":
      [先保存标签，然后去掉属主引用，再补建 Pod，最后调度]
  every-other-env:
    "env!=prod": [just the inequality, only not-equals prod, the not-equal operator alone, 只写不等于 prod, 单用不等号, 一个不等条件就够]
    "env,env!=prod":
      [env exists and isn't prod, existence plus inequality, require the key and exclude prod, 有 env 且不等于 prod, 存在性加不等条件,
       先要求有标签再排除 prod]
    env notin (prod): [the set-based one, the notin operator, set exclusion, 基于集合的写法, 用 notin 排除, 集合排除]
    "!env": [the DoesNotExist operator, env is absent, bang env, env 不存在, 感叹号加 env, 对键取反]
  behind-the-service:
    ann: [the pod named ann, 名叫 ann 的 Pod]
    bob: [the pod named bob, 名叫 bob 的 Pod]
    cem: [the pod named cem, 名叫 cem 的 Pod]
    dan: [the pod named dan, 名叫 dan 的 Pod]
  old-controller:
    app=web: [the single equality, 单个等值条件]
    "app in (web,api)": [app is either web or api, app 属于 web 或 api]
    "app=web,tier=gold": [the pair of equalities, 两个等值条件]
    "!tier": [tier is absent, tier 不存在]
    env notin (qa): [the one excluding qa, 排除 qa 的]

followUps:
  equality-based/1:
    Both api and worker: [both, 两个都选中, api 和 worker]
    "Only api, not worker": [只有 api]
    "Only worker, not api": [worker only]
  set-based/1:
    One with app=api and env=prod: [api and prod, the prod one, env=prod 那个]
    One with app=web and env=dev: [web with dev]
    One with app=web and no env label: [没有 env 标签的]
  quarantine-a-pod/2:
    It runs until you delete it: [it keeps running, 还在运行]
    The garbage collector removes it: [garbage collected, 被回收]
  immutable-selector/2:
    "Create a second Deployment, then delete the first": [make a new deployment and delete the old, 新建一个 deployment]
    Change the label in the pod template alone: [just change the template label, 改模板标签]
    "Pause the rollout, edit the selector and resume it": [pause and edit the selector]
