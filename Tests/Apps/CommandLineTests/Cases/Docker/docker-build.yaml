- id: windows-files
  source: moby/buildkit frontend/dockerfile/parser/parser.go; moby/patternmatcher ignorefile/ignorefile.go
  files:
    Dockerfile: "\uFEFFfrom\talpine:3.20\tas\tBase\r\nrun echo a \\ \r\n# remark\r\n\r\n  b > /words\r\ncopy . /app\r\ncmd cat /words; ls /app\r\n"
    .dockerignore: "\uFEFF*.log\r\n# remark\r\nDockerfile\r\n"
    kept.txt: x
    debug.log: x
    wide/Dockerfile: {text: "FROM alpine:3.20\r\n", encoding: utf-16}
  steps:
    - {run: docker build -q -t demo --target base . > /dev/null && docker run --rm demo, out: ['^a b$', '^kept.txt$'], lacks: [debug.log, Dockerfile]}
    - {run: docker build wide, err: 'parse error on line 1: unknown instruction', exit: 1}

- id: escape-directive-and-variables
  source: https://docs.docker.com/reference/dockerfile/#environment-replacement
  files:
    Dockerfile: |
      # escape=`
      ARG TAG=3.20
      FROM alpine:${TAG} AS base
      ARG TAG FILE=archive.tar.gz
      ENV A=1 B="two words" `
          C='$A' D=c:\dir
      ENV A=2 E=$A F=${UNSET:-$B} G=${FILE%%.*} H=${FILE#*.} I=${FILE/tar/zip} T=$TAG
      FROM base
      ARG TARGETARCH
      RUN echo "$FILE $TARGETARCH" > /args
      CMD ["sh", "-c", "env; cat /args"]
  steps:
    - run: docker build -q -t demo . > /dev/null && docker run --rm demo
      out: ['^A=2$', '^B=two words$', '^C=\$A$', '^D=c:\\dir$', '^E=1$', '^F=two words$', '^G=archive$', '^H=tar.gz$', '^I=archive.zip.gz$', '^T=3.20$', '^archive.tar.gz amd64$']
      lacks: ^FILE=
    - {run: docker history --no-trunc demo, out: 'RUN \|3 TAG=3.20 FILE=archive.tar.gz TARGETARCH=amd64 /bin/sh'}
    - {run: "export FILE=from.shell; docker run --rm $(docker build -q --build-arg FILE .)", out: ^G=from$}

- id: mistakes
  source: moby/buildkit frontend/dockerfile/instructions/parse.go and bflag.go
  steps:
    - {run: "printf 'FROM alpine\\nCOPY --chownn=1 a b\\n' | docker build -", err: ['line 2: unknown flag: --chownn \(did you mean chown\?\)', '2 \| >>> COPY'], exit: 1}
    - {run: "printf 'FROM alpine\\nENV A=1 B\\n' | docker build -", err: can't find = in "B", exit: 1}
    - {run: "printf 'FROM alpine\\nENV A\\n' | docker build -", err: ENV must have two arguments, exit: 1}
    - {run: "printf 'FROM alpine # base\\n' | docker build -", err: FROM requires either one or three arguments, exit: 1}
    - {run: "printf 'FROM alpine AS 1st\\n' | docker build -", err: invalid name for build stage, exit: 1}
    - {run: "printf 'FROM alpine\\nSHELL /bin/ash\\n' | docker build -", err: SHELL requires the arguments to be in JSON form, exit: 1}
    - {run: "printf 'FROM alpine\\nRUN <<END\\ntrue\\n' | docker build -", err: unterminated heredoc, exit: 1}
    - {run: "printf 'FROM alpine\\nEXPOSE 80 # web\\n' | docker build -", err: 'invalid containerPort: #', exit: 1}
    - {run: "printf 'FROM alpine\\nSTOPSIGNAL SIGNONE\\n' | docker build -", err: 'invalid signal: SIGNONE', exit: 1}
    - {run: "printf 'FROM alpine\\nHEALTHCHECK --interval=5 CMD true\\n' | docker build -", err: missing unit in duration, exit: 1}
    - {run: "printf 'FROM alpine\\nHEALTHCHECK true\\n' | docker build -", err: Unknown type "TRUE" in HEALTHCHECK, exit: 1}
    - {run: "printf 'FROM $BASE\\n' | docker build -", err: 'base name \(\$BASE\) should not be blank', exit: 1}
    - {run: "printf 'FROM Alpine\\n' | docker build -", err: must be lowercase, exit: 1}
    - {run: "printf 'FROM alpine\\nUSER app\\nRUN true\\n' | docker build -", err: unable to find user app, exit: 1}
    - {run: "printf 'FROM scratch\\nRUN true\\n' | docker build -", err: 'stat /bin/sh: no such file', exit: 1}
    - {run: "printf 'FROM alpine\\nCOPY --from=b /x /x\\nFROM alpine AS b\\nCOPY --from=0 /x /x\\n' | docker build -", err: needs to be defined before, exit: 1}
    - {run: "{ echo FROM alpine; echo ENV a=x; for i in $(seq 40); do echo 'ENV a=$a$a'; done; } | docker build -q -", err: too long, exit: 1}
    - {run: docker build -t demo, err: "'docker buildx build' requires 1 argument", exit: 1}
    - {run: "echo FROM alpine | docker build -f - nowhere", err: path "nowhere" not found, exit: 1}
    - {run: "mkdir low; echo FROM alpine > low/dockerfile; docker build low", exit: 0}
    - {run: "printf 'FROM alpine\\nCOPY target/*.jar app.jar\\n' | docker build -f - .", err: 'lstat /target: no such file', exit: 1}
    - {run: docker build nowhere, err: path "nowhere" not found, exit: 1}

- id: warnings
  source: moby/buildkit frontend/dockerfile/linter/ruleset.go
  files:
    Dockerfile: "FROM alpine:3.20 as one\nENV MODE test\nCMD echo\n"
  steps:
    - {run: docker build ., err: [3 warnings found, 'FromAsCasing: .* \(line 1\)', LegacyKeyValueFormat, JSONArgsRecommended], exit: 0}

- id: copy-destinations
  source: tonistiigi/fsutil copy/copy.go; https://docs.docker.com/reference/dockerfile/#copy
  files:
    a.txt: a
    b.txt: b
    conf/inner/c.ini: c
    run.sh: {text: "#!/bin/sh\necho ran\n", executable: true}
    Dockerfile: |
      FROM debian:12
      WORKDIR /tmp
      WORKDIR /w
      COPY a.txt /w
      COPY a.txt renamed
      COPY *.txt absent* many/
      COPY [ab].txt conf mixed/
      COPY conf flat
      COPY --parents conf/inner/*.ini kept/
      COPY --exclude=*.txt --exclude=conf --exclude=Dockerfile . rest
      COPY run.sh /bin
      CMD ["sh", "-c", "find . -type f | sort | xargs; run.sh; stat -c %a /tmp"]
  steps:
    - run: docker build -q -t demo . > /dev/null && docker run --rm demo
      out:
        - ^./a.txt ./flat/inner/c.ini ./kept/conf/inner/c.ini ./many/a.txt ./many/b.txt ./mixed/a.txt ./mixed/b.txt ./mixed/inner/c.ini ./renamed ./rest/run.sh$
        - ^ran$
        - ^1777$
    - {run: "printf 'FROM alpine\\nCOPY a.txt /app\\nWORKDIR /app\\n' | docker build -f - .", err: 'mkdir /app: not a directory', exit: 1}
    - {run: "printf 'FROM alpine\\nCOPY ../a.txt /\\n' | docker build -f - conf", err: '"/a.txt": not found', exit: 1}
    - {run: "ln -s a.txt alias; docker run --rm $(printf 'FROM alpine\\nCOPY alias /x\\n' | docker build -q -f - .) cat /x", out: ^a$}

- id: copy-owners-and-modes
  source: moby/buildkit solver/llbsolver/ops/user_linux.go; dockerfile2llb/convert.go, dispatchWorkdir
  files:
    data/f: x
    Dockerfile: |
      FROM alpine:3.20
      RUN adduser -D -u 1200 app
      WORKDIR /old
      COPY --chown=app:app data .
      COPY --chown=app data /new/deep
      COPY --chmod=u+x,go-r data/f /mode
      USER app
      WORKDIR /own
      CMD stat -c '%n %u:%g %a' /old /old/f /new /mode /own
  steps:
    - run: docker build -q -t demo . > /dev/null && docker run --rm demo
      out: ['^/old 0:0 755$', '^/old/f 1200:1200 644$', '^/new 1200:1200 755$', '^/mode 0:0 700$', '^/own 1200:1200 755$']
    - {run: "printf 'FROM alpine\\nCOPY --link --chown=nobody data /d\\n' | docker build -f - .", err: 'invalid user index: -1', exit: 1}

- id: copy-from
  source: https://docs.docker.com/build/building/multi-stage/; https://docs.docker.com/build/concepts/context/#named-contexts
  files:
    extra/note: shared
    Dockerfile: |
      FROM alpine:3.20 AS Make
      RUN mkdir /out && echo made > /out/a && echo gone > /out/b && chmod 700 /out/a
      RUN rm /out/b
      FROM alpine:3.20 AS unused
      RUN false
      FROM scratch AS files
      COPY --from=make /out /
      FROM busybox:1.36
      COPY --from=0 /out /got
      COPY --from=nginx:1.27 /usr/share/nginx/html/index.html /got
      COPY --from=more note /got/
  steps:
    - {run: docker build -q -t demo --build-context more=extra . > /dev/null && docker run --rm demo sh -c 'ls /got | xargs; stat -c %a /got/a', out: [^a index.html note$, ^700$]}
    - {run: docker build -q --target files -o result . && cat result/a, out: ^made$}
    - {run: "printf 'FROM alpine\\nCOPY --from=debian:12 /usr/share/terminfo /z\\n' | docker build -", notes: /usr/share/terminfo, exit: 1}
    - {run: "printf 'FROM scratch\\nCOPY --from=busybox /bin/busybox /\\n' | docker build -", notes: /bin/busybox, exit: 0}
    - placeholder ghcr.io/astral-sh/uv:0.5
    - {run: "printf 'FROM alpine\\nCOPY --from=ghcr.io/astral-sh/uv:0.5 / /\\n' | docker build -", notes: 'uv:0.5:/', exit: 0}

- id: dockerignore
  source: https://docs.docker.com/build/concepts/context/#dockerignore-files
  files:
    Dockerfile: &everything "FROM alpine:3.20\nCOPY . /c\nCMD cd /c; find . -type f | sort | xargs\n"
    docs.Dockerfile: *everything
    docs.Dockerfile.dockerignore: "*\n!docs\n"
    .dockerignore: "*ockerfile*\n.dockerignore\n**/*.tmp\n*.md\n./docs/\n!docs/keep\n"
    top.md: x
    src/deep.md: x
    src/a/b.tmp: x
    docs/keep: x
    docs/drop: x
  steps:
    - {run: docker run --rm $(docker build -q .), out: ^./docs/keep ./src/deep.md$}
    - {run: docker run --rm $(docker build -q -f docs.Dockerfile .), out: ^./docs/drop ./docs/keep$}

- id: add-archives
  source: https://docs.docker.com/reference/dockerfile/#adding-local-tar-archives
  files:
    site/page: hello
    fake.tar.gz: not an archive
    Dockerfile: |
      FROM alpine:3.20
      ADD site.tgz /added
      COPY site.tgz /copied/
      ADD fake.tar.gz /
      CMD cat /added/site/page /fake.tar.gz; ls /copied
  steps:
    - {run: tar czf site.tgz site && docker run --rm $(docker build -q .), out: ^hellonot an archivesite.tgz$}
    - {run: "printf 'FROM alpine\\nADD https://example.com/a.zip /\\n' | docker build -", notes: 'ADD https://example.com/a.zip', exit: 1}
    - {run: "printf 'FROM alpine\\nCOPY https://example.com/a.zip /\\n' | docker build -", err: source can't be a URL for COPY, exit: 1}

- id: heredocs
  source: https://docs.docker.com/reference/dockerfile/#here-documents
  files:
    Dockerfile: |
      FROM alpine:3.20
      ARG WHO=build
      COPY <<one <<"two" /doc/
      it's "$WHO"
      one
      it's "$WHO"
      two
      RUN <<END
      echo first > /doc/three
      echo $((1 << 3)) >> /doc/three
      END
      RUN <<END
      #!/bin/sh
      echo script > /doc/four
      END
      RUN cat <<END > /doc/five
      $WHO
      END
      CMD cd /doc; cat one two three four five
  steps:
    - {run: docker run --rm $(docker build -q .), out: '^it''s "build"\nit''s "\$WHO"\nfirst\n8\nscript\nbuild$'}

- id: cache-keys
  source: https://docs.docker.com/build/cache/invalidation/
  files:
    input: one
    Dockerfile: |
      FROM alpine:3.20
      LABEL v=1
      ENV A=first
      USER root
      RUN --mount=source=input,target=/in echo $A $(id -u) $(cat /in) > /tmp/out
      CMD ["cat", "/tmp/out"]
  steps:
    - {run: docker run --rm $(docker build -q .), out: ^first 0 one$}
    - {run: "sed -i 's/v=1/v=2/' Dockerfile; docker build --build-arg HTTP_PROXY=x .", err: CACHED}
    - {run: sed -i s/first/second/ Dockerfile; docker run --rm $(docker build -q .), out: ^second 0 one$}
    - {run: sed -i s/root/nobody/ Dockerfile; docker run --rm $(docker build -q .), out: ^second 65534 one$}
    - {run: echo two > input; docker run --rm $(docker build -q .), out: ^second 65534 two$}
    - {run: docker build --no-cache ., lacks: CACHED}
    - {run: docker build -q . > a; sleep 2; docker build -q . > b; cmp a b, exit: 0}

- id: run-mounts
  source: https://docs.docker.com/reference/dockerfile/#run---mount
  files:
    token: first
    src/f: x
    Dockerfile: |
      FROM alpine:3.20
      RUN mkdir /out
      VOLUME /out
      RUN --mount=type=secret,id=token,required --mount=type=secret,id=token,env=T echo $(cat /run/secrets/token) $T > /out/secret
      RUN --mount=type=cache,target=/cache echo run >> /cache/log && wc -l < /cache/log > /out/runs
      RUN --mount=type=tmpfs,target=/scratch --mount=target=/rw,source=src,rw touch /scratch/a /rw/b
      CMD cat /out/secret /out/runs; ls /cache /scratch /rw /run/secrets
  steps:
    - {run: docker build ., err: 'secret token: not found', exit: 1}
    - {run: "docker run --rm $(docker build -q --secret id=token,src=token .)", out: '^first first\n1$', err: ['/cache: No such', '/scratch: No such', '/rw: No such', '/run/secrets: No such'], exit: 1}
    - {run: "echo second > token; docker run --rm $(docker build -q --secret id=token,src=token .)", out: '^first first\n1$', exit: 1}
    - {run: "sed -i 's/echo run/echo again/' Dockerfile; docker run --rm $(docker build -q --secret id=token,src=token .)", out: '^first first\n2$', exit: 1}
    - {run: "docker run --rm $(docker build -q --no-cache --secret id=token,src=token .)", out: '^second second\n1$', exit: 1}
    - {run: "printf 'FROM alpine\\nRUN --mount=target=/s cat /s/src/f && touch /s/g\\n' | docker build -f - .", err: [Read-only file system], lacks: No such, exit: 1}
    - {run: "printf 'FROM alpine\\nRUN --mount=type=ssh true\\n' | docker build -", notes: type=ssh, exit: 0}

- id: command-shell-and-triggers
  source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go
  files:
    base/Dockerfile: |
      FROM debian:12
      SHELL ["/bin/bash", "-o", "pipefail", "-c"]
      CMD ["world"]
      ENTRYPOINT ["echo", "hello"]
      ONBUILD COPY page /page
      EXPOSE 53/UDP 7000-7001
      MAINTAINER someone
    child/page: triggered
    child/Dockerfile: "FROM base\nENTRYPOINT [\"cat\", \"/page\"]\n"
  steps:
    - {run: docker build -q -t base base > /dev/null && docker run --rm base, out: ^hello world$}
    - {run: "docker inspect -f '{{json .Config.ExposedPorts}} {{.Config.OnBuild}} {{.Author}}' base", out: '"53/udp":{},"7000/tcp":{},"7001/tcp":{}} \[COPY page /page\] someone'}
    - {run: docker build -t child child, err: 'ONBUILD COPY page /page'}
    - {run: docker run --rm child, out: ^triggered$, lacks: world, exit: 0}
    - {run: "printf 'FROM child\\nRUN false | true\\n' | docker build -", err: 'process "/bin/bash -o pipefail -c false \| true" did not', exit: 1}

- id: build-notes
  source: https://docs.docker.com/reference/cli/docker/buildx/build/
  files:
    Dockerfile: "# syntax=docker/dockerfile:1\nFROM --platform=$BUILDPLATFORM alpine:3.20\n"
  steps:
    - {run: docker build --rm --load --pull --platform linux/amd64 --provenance=false --iidfile id . && cat id, out: '^sha256:', exit: 0}
    - {run: docker build --platform linux/arm64 --cache-from x ., notes: [--cache-from, --platform linux/arm64], exit: 0}
    - {run: docker build --check ., notes: --check, exit: 1}
    - {run: "docker build https://github.com/example/app.git", notes: example/app.git, exit: 1}
    - {run: docker buildx create --name two --use, notes: buildx create, exit: 1}
    - {run: "echo FROM apache/airflow:2.9.0 | docker build -", notes: apache/airflow, exit: 1}

- id: image-commands
  source: https://docs.docker.com/reference/cli/docker/image/ls/#filter; https://docs.docker.com/reference/cli/docker/image/save/
  steps:
    - "echo FROM alpine | docker build -q -t shop:1 --label tier=web -; printf 'FROM alpine\\nENV A=1\\n' | docker build -q -t shop:2 -t other -"
    - {run: "docker images --format '{{.Repository}}:{{.Tag}}' -f label=tier=web", out: '\Ashop:1\n\Z'}
    - {run: "docker images --format '{{.Repository}}:{{.Tag}}' -f 'reference=s*:2'", out: '\Ashop:2\n\Z'}
    - {run: "docker images --format '{{.Tag}}' -f since=shop:1 'sh*'", out: '\A2\n\Z'}
    - {run: docker images -f size=1, err: invalid filter 'size', exit: 1}
    - {run: docker save shop | gzip > shop.tgz; docker load -i shop.tgz, out: ['image: shop:1', 'image: shop:2'], lacks: other}
    - {run: docker rmi -f absent, err: No such image, exit: 0}
    - {run: docker pull Nginx, err: 'repository name \(library/Nginx\) must be lowercase', exit: 1}
