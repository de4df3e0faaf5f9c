# Exam-sized tasks about building, modifying and publishing images (CKAD).
format: 1
topic: images
lesson: docker-in-practice

tasks:
  # https://docs.docker.com/reference/cli/docker/image/push/
  - id: publish-and-roll-out
    weight: 7
    step: push
    full: true
    vars: {ns: [retail, media, travel], app: [catalog, gallery, booking], tag: ["1.4", "2.0", "3.1"], alias: [stable, approved, current]}
    world:
      nodes: 1
      age: 5
      files:
        - {path: <app>/Dockerfile, text: "FROM nginx:1.26\nCOPY index.html /usr/share/nginx/html/\n"}
        - {path: <app>/index.html, text: "<app> preview\n"}
      lines:
        - docker build -q -t registry.example.com/<ns>/<app>:1.0 <app>
        - docker push -q registry.example.com/<ns>/<app>:1.0
        - echo '<app> is open' > <app>/index.html
        - kubectl create namespace <ns>
        - kubectl create deployment <app> -n <ns> --image=registry.example.com/<ns>/<app>:1.0 --replicas=2
        - sleep 20
    title: {en: Publish an image and roll it out, zh-Hans: 发布镜像并滚动更新}
    ask:
      en: |
        `~/<app>` holds the next release of the Deployment `<app>` in the namespace `<ns>`. Its repository, `registry.example.com/<ns>/<app>`, needs no login.

        - Change the Dockerfile's base image to `nginx:1.27`.
        - Build the image, and push it to that repository with the tag `<tag>`.
        - Push the same image with the tag `<alias>`.
        - Update the Deployment to the tag `<tag>`, and complete the rollout of both replicas.

        Do not overwrite the tag `1.0` in the registry.
      zh-Hans: |
        `~/<app>` 是命名空间 `<ns>` 中 Deployment `<app>` 的下一个版本。镜像仓库 `registry.example.com/<ns>/<app>` 无需登录。

        - 把 Dockerfile 的基础镜像改为 `nginx:1.27`；
        - 构建镜像，以标签 `<tag>` 推送到该仓库；
        - 把同一个镜像再以标签 `<alias>` 推送；
        - 把 Deployment 更新到标签 `<tag>`，完成两个副本的滚动更新。

        不要覆盖仓库中的标签 `1.0`。
    marks:
      - words: {en: "The Dockerfile and the pushed image are based on `nginx:1.27`", zh-Hans: "Dockerfile 和推送的镜像都基于 `nginx:1.27`"}
        lesson: images-and-containers
        step: layers
        when:
          - {output: "docker run --rm $(docker build -q ~/<app>) nginx -v", contains: nginx/1.27}
          - {output: "docker run -q --rm --pull always registry.example.com/<ns>/<app>:<tag> nginx -v", contains: nginx/1.27}
      - words: {en: "The registry has the new release as `<tag>`", zh-Hans: "仓库中的 `<tag>` 是新版本"}
        when:
          - &released
            output: docker run -q --rm --pull always registry.example.com/<ns>/<app>:<tag> cat /usr/share/nginx/html/index.html
            contains: <app> is open
      - words: {en: "`<alias>` is the same image in the registry", zh-Hans: "仓库中的 `<alias>` 是同一个镜像"}
        when:
          - *released
          - lines: for tag in <tag> <alias>; do docker pull registry.example.com/<ns>/<app>:$tag 2>&1; done | grep ^Digest | uniq -d
            equals: 1
      - words: {en: "Both replicas run the new release by the tag `<tag>`", zh-Hans: "两个副本都通过标签 `<tag>` 运行新版本"}
        lesson: docker-and-kubernetes
        step: rolling-update
        when:
          - {rolledOut: "<ns>:deploy/<app>", replicas: 2}
          - {container: "<ns>:deploy/<app>", matches: {image: "registry.example.com/<ns>/<app>:<tag>"}}
          - {output: kubectl exec -n <ns> deploy/<app> -- curl -s localhost, contains: <app> is open}
      - guard: true
        words: {en: "The registry's `1.0` is unchanged", zh-Hans: "仓库中的 `1.0` 未被覆盖"}
        step: moved-tag
        when: [{output: "docker pull registry.example.com/<ns>/<app>:1.0 | grep ^Digest", unchanged: true}]
    solution:
      - &rebase sed -i s/1.26/1.27/ <app>/Dockerfile
      - &build docker build -q -t registry.example.com/<ns>/<app>:<tag> <app>
      - &push docker push registry.example.com/<ns>/<app>:<tag>
      - &alias docker tag registry.example.com/<ns>/<app>:<tag> registry.example.com/<ns>/<app>:<alias>
      - docker push registry.example.com/<ns>/<app>:<alias>
      - &roll-out kubectl set image deployment/<app> -n <ns> <app>=registry.example.com/<ns>/<app>:<tag>
    others:
      - - *rebase
        - cd <app>; docker build -t registry.example.com/<ns>/<app>:<tag> -t registry.example.com/<ns>/<app>:<alias> .
        - &push-all docker push --all-tags registry.example.com/<ns>/<app>
        - *roll-out
    attempts:
      - {lines: [*rebase, *build, *alias, *roll-out], earns: 0}
      - {lines: [*rebase, *build, *alias, *push, *roll-out], earns: 75}
      - {lines: [*build, *alias, *push-all, *roll-out], earns: 75}
      - {lines: [*rebase, *build, *alias, "docker build -q -t registry.example.com/<ns>/<app>:1.0 <app>", *push-all, *roll-out], earns: 0}
    explain:
      en: "`docker tag` adds a name only on your machine, so push each tag. Nodes pull from the registry, and can't see your daemon's images. Leaving `1.0` alone keeps a rollback possible."
      zh-Hans: "`docker tag` 只在本机添加名称，每个标签都要推送。节点从仓库拉取镜像，看不到你本机的镜像。保留 `1.0` 才能回滚。"

  # https://docs.docker.com/reference/cli/docker/container/commit/
  - id: release-a-hotfix
    weight: 7
    step: snapshot
    full: true
    vars: {app: [portal, helpdesk, kiosk], page: [prices, terms, hours], tag: ["1.0.1", "1.1", "1.2"], ticket: [4172, 5830, 6291]}
    world:
      nodes: 1
      age: 5
      files:
        - {path: <app>/Dockerfile, text: "FROM nginx:1.27\nCOPY html/ /usr/share/nginx/html/\n"}
        - {path: <app>/html/prices.html, text: "Our prices\n"}
        - {path: <app>/html/terms.html, text: "Our terms\n"}
        - {path: <app>/html/hours.html, text: "Our hours\n"}
      lines:
        - docker build -q -t <app>:1.0 <app>
        - docker run -d --name <app> -e API_TOKEN=key-<ticket> <app>:1.0
        - docker exec <app> sh -c 'echo Correction <ticket> >> /usr/share/nginx/html/<page>.html'
    title: {en: Turn a manual fix into a release, zh-Hans: 把手动修复变成正式版本}
    ask:
      en: |
        The image of the Docker container `<app>` was built from `~/<app>`. One HTML page has since been corrected inside the container.

        - Save the container's current state as the local image `<app>:snapshot`.
        - Export that image, with its name and tag, to `~/snapshot.tar`.
        - Find the corrected page, and make the same change in `~/<app>`.
        - Push an image with the correction as `registry.example.com/<app>:<tag>`. It must not contain the container's `API_TOKEN`. No login is needed.

        Leave the original container running.
      zh-Hans: |
        Docker 容器 `<app>` 的镜像由 `~/<app>` 构建。后来有人在容器里修正了一个 HTML 页面。

        - 把容器的当前状态保存为本地镜像 `<app>:snapshot`；
        - 把该镜像导出为 `~/snapshot.tar`，保留镜像名和标签；
        - 找出被修正的页面，把同样的修改同步到 `~/<app>`；
        - 把包含该修正的镜像推送为 `registry.example.com/<app>:<tag>`，镜像中不得含有容器的 `API_TOKEN`。仓库无需登录。

        原容器必须保持运行。
    marks:
      - words: {en: "`<app>:snapshot` is a commit of the container", zh-Hans: "`<app>:snapshot` 是该容器的快照"}
        step: commit
        when:
          - output: docker run --rm --pull never <app>:snapshot sh -c 'cat /usr/share/nginx/html/<page>.html; env'
            matches: &snapshot {$like: "*Correction <ticket>*API_TOKEN=*"}
      - words: {en: "`docker load` restores it from `snapshot.tar`", zh-Hans: "`docker load` 能从 `snapshot.tar` 恢复该镜像"}
        lesson: images-and-containers
        step: shrink
        when:
          - output: >-
              docker rmi -f <app>:snapshot > /dev/null; docker load -i ~/snapshot.tar &&
              docker run --rm --pull never <app>:snapshot sh -c 'cat /usr/share/nginx/html/<page>.html; env'
            matches: *snapshot
      - words: {en: The source has the correction, zh-Hans: 源码已包含该修正}
        step: commit
        when: [{output: cat ~/<app>/html/<page>.html, matches: {$like: "Our <page>*", $word: Correction <ticket>}}]
      - words: {en: "The registry's image has the correction, and no token", zh-Hans: 仓库中的镜像包含该修正，且不含令牌}
        points: 2
        step: push
        when:
          - output: docker run -q --rm --pull always registry.example.com/<app>:<tag> sh -c 'cat /usr/share/nginx/html/<page>.html; env'
            matches: {$allOf: [{$word: Correction <ticket>}, {$not: {$contains: key-<ticket>}}]}
      - guard: true
        words: {en: The original container is still running, zh-Hans: 原容器仍在运行}
        when: [{output: "docker container inspect -f '{{.Id}} {{.State.Running}}' <app>", unchanged: true}]
    solution:
      - &commit docker commit <app> <app>:snapshot
      - &save docker save -o snapshot.tar <app>:snapshot
      - docker diff <app>
      - &copy docker cp <app>:/usr/share/nginx/html/<page>.html <app>/html/
      - &rebuild docker build -q -t registry.example.com/<app>:<tag> <app>
      - &publish docker push registry.example.com/<app>:<tag>
    others:
      - - docker exec <app> cat /usr/share/nginx/html/<page>.html > <app>/html/<page>.html
        - docker build -t fixed <app> && docker tag fixed registry.example.com/<app>:<tag>
        - *publish
        - docker container commit -m 'Manual fix' <app> <app>:snapshot
        - docker image save <app>:snapshot > snapshot.tar
    attempts:
      - {lines: [*commit, *save, *copy, "docker tag <app>:snapshot registry.example.com/<app>:<tag>", *publish], earns: 60}
      - {lines: [*commit, docker export -o snapshot.tar <app>, *copy, *rebuild, *publish], earns: 80}
      - {lines: [*commit, *save, *copy, *rebuild, *publish, docker rm -f <app>], earns: 0}
    explain:
      en: "`docker diff` finds the changed page, and `docker cp` copies it out. `docker commit` also saves the container's environment variables, including the token, so build the release from the Dockerfile."
      zh-Hans: "用 `docker diff` 找出被修改的页面，再用 `docker cp` 复制出来。`docker commit` 会把令牌等环境变量一起保存，所以正式版本要用 Dockerfile 构建。"
