"""No Dockerfile instruction and no command that copies a file puts its content in the transcript."""

import json
from pathlib import Path

import pytest
from support import read, run, write

MARKER = "Zq7planted7Qz"
STAGE = "FROM node:22 AS source\nCOPY . /s\n"
# Each follows STAGE and a FROM with another base.
INSTRUCTIONS = [
    "COPY . /x",
    "COPY settings.py conf/*.json /x/",
    "COPY --chown=nobody --chmod=600 . /x",
    "COPY --link . /x",
    "COPY --parents conf/*.json /x/",
    "COPY --exclude=*.py . /x",
    "COPY --from=source /s /x",
    "COPY --from=0 /s/settings.py /x",
    "COPY --from=source /s/*.py /s/conf/* /x/",
    "COPY --from=source --link --chown=1:1 --chmod=600 /s /x",
    "COPY --from=source --parents /s/./conf /x",
    "COPY --from=stored /s /x",
    "ADD . /x",
    "ADD settings.py conf/local.json /x/",
    "ADD --chown=1 --chmod=600 --link *.py /x/",
    "RUN --mount=type=bind,target=/m cp -r /m /x",
    "RUN --mount=type=bind,from=source,source=/s,target=/m cp -a /m /x",
    "RUN --mount=type=cache,from=source,source=/s,target=/m ls /m",
    "RUN --mount=type=tmpfs,target=/m --mount=target=/n cp -r /n /m",
]
# Each follows a copy to /x.
LATER_INSTRUCTIONS = [
    "RUN cp -r /x /y && mv /y /z && chown -R nobody /z && rm -r /x",
    "WORKDIR /x/conf",
    "VOLUME /x",
    "USER nobody",
    "ARG FILE=/x/settings.py",
    "ENV FILE=/x/settings.py",
    "LABEL file=/x/settings.py",
    "MAINTAINER /x/settings.py",
    "EXPOSE 80",
    "STOPSIGNAL SIGINT",
    'SHELL ["/bin/sh", "-ec"]',
    'CMD ["ls", "/x/settings.py"]',
    'ENTRYPOINT ["ls", "/x/settings.py"]',
    "HEALTHCHECK --interval=1s CMD test -f /x/settings.py",
    "ONBUILD COPY . /y",
    "FROM source",
    "FROM scratch\nCOPY --from=1 /x /x\nFROM alpine\nCOPY --from=2 /x /x",
]
COPIES = [
    "cp app/settings.py one && cp one two && mv two three",
    "cp -a app all && cp -rp all/. again && cp -rf app/* again && cp -n app/settings.py one",
    "ln -s three link && cp link followed && cp -a link kept",
    "scp -r app node-1:/tmp && scp -r node-1:/tmp/app back && scp node-1:/tmp/app/settings.py node-2:/tmp",
    "docker run -d --name box -v data:/data -v ./app:/app alpine sleep 900",
    "docker exec box cp -r /app /data && docker run --rm --volumes-from box alpine cp -r /data /copy",
    "docker cp app box:/srv && docker cp app/settings.py box:/ && docker cp box:/srv out && docker diff box",
    "docker commit box saved && docker tag saved other && docker run --rm -v fresh:/srv other ls /srv",
    "docker run -d -p 5000:5000 registry:2 && docker tag saved localhost:5000/saved",
    "docker push localhost:5000/saved && docker rmi localhost:5000/saved && docker pull localhost:5000/saved",
    "docker system df && docker inspect saved box && docker history saved",
    "kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web",
    "kubectl cp app web:/srv && kubectl cp web:/srv fetched && kubectl cp app/settings.py web:/tmp/settings.py",
    "kubectl exec web -- sh -c 'cp -r /srv /opt && mv /opt/srv /moved'",
]


@pytest.fixture(autouse=True)
def app(isolated):
    for name in ["settings.py", ".flaskenv", ".vscode/sftp.json", "conf/local.json"]:
        write("app/" + name, f"{name} {MARKER}\n")


def assert_unread(lines):
    result = run("sandbox", "--json", "--record", "a.cast", lines=lines)
    rows = [json.loads(row) for row in result.stdout.splitlines()]
    assert len(rows) == len(lines) and [row for row in rows if row["exit"]] == []
    records = read("a.cast").lines
    assert [record["line"] for record in records if MARKER in json.dumps(record)] == []
    assert MARKER not in Path("a.cast").read_text()
    assert any(file["path"] == "app/settings.py" for record in records for file in record.get("files", []))


@pytest.mark.slow
def test_no_instruction_reads_a_file():
    lines = [f"docker build -qt stored -f {write('stored', STAGE)} app"]
    for index, text in enumerate(INSTRUCTIONS + ["COPY . /x\n" + later for later in LATER_INSTRUCTIONS]):
        write(f"{index}.dockerfile", f"{STAGE}FROM alpine\n{text}\n")
        lines.append(f"docker build -qt i{index} -f {index}.dockerfile app && docker run -d i{index}")
    parent = len(INSTRUCTIONS) + LATER_INSTRUCTIONS.index("ONBUILD COPY . /y")
    assert_unread([*lines, f"docker build -q -f {write('child', f'FROM i{parent}')} app", "sleep 5"])


def test_no_command_reads_what_it_copies():
    assert_unread(COPIES)


def test_a_file_from_another_stage_is_recorded_when_it_is_read():
    write("app/page.txt", "public\n")
    write("app/Dockerfile", STAGE + "FROM alpine\nCOPY --from=source /s /x\n")
    result = run("sandbox", "--record", "a.cast", lines=["docker run $(docker build -q app) cat /x/page.txt"])
    assert "public\n" in result.stdout
    assert [file["path"] for file in read("a.cast").lines[0]["reads"]] == ["app/page.txt"]
