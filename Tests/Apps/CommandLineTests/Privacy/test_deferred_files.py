"""A copied file's content enters a transcript only when a program reads it."""

import base64
import hashlib
import json
import os
import shutil
from pathlib import Path

import pytest
from support import MINE, SOLUTION, author, grade, learn, read, run, verdict, write
from web_client import Web

SECRET = "Zq7planted7Qz"
UNREAD = ["settings.py", ".flaskenv", ".vscode/sftp.json", ".idea/workspace.xml", "config/local.json", "deploy.sh"]
ROOT = "/usr/share/nginx/html"
NOTICE = "kubestep: read into the transcript: "


@pytest.fixture
def site():
    for name in UNREAD:
        write("site/" + name, f"{name} {SECRET}\n")
    for name in ["index", "later", "other"]:
        write(f"site/{name}.html", f"{name} page\n")
    write("site/Dockerfile", f"FROM nginx\nCOPY . {ROOT}\nADD settings.py /\nRUN chmod -R a+r {ROOT}\n")


def sandbox(lines, *words):
    result = run("sandbox", "--json", "--record", "a.cast", *words, lines=lines)
    return [json.loads(row) for row in result.stdout.splitlines()]


def reads():
    return [(line["line"], file["path"]) for line in read("a.cast").lines for file in line.get("reads", [])]


def assert_replays():
    result = run("play", "a.cast", "--step")
    assert (result.returncode, result.stderr) == (0, "")


def test_builds_mounts_and_copies_record_only_what_is_read(site):
    lines = [
        "docker build -t site site",
        "docker build -t site site",
        "docker run -d --name built -p 80:80 site",
        f"docker run -d --name mounted -p 81:80 -v ./site:{ROOT} nginx",
        "docker exec built stat -c %s /settings.py",
        f"docker exec -w {ROOT} mounted sh -c 'ls -lRa && du -a && find . -type f && test -f settings.py && echo *'",
        f"docker run --name ended site ls /settings.py {ROOT}/deploy.sh",
        *("why ended", "why built", "picture container/built", "docker images && docker history site && docker ps -s"),
        "cp -r site copy && mv copy moved && chmod -R u+w moved && scp -r moved node-1:/tmp",
        "docker cp site built:/srv && docker cp built:/srv out && docker commit built saved",
        "kubectl run web --image=nginx",
        "kubectl cp site web:/srv",
        *("curl -s localhost", "rewind 3", "forward 3", "curl -s localhost:81/later.html localhost:81"),
    ]
    rows = sandbox([*lines, "transcript"])
    assert [row for row in rows if row["exit"]] == []
    assert (rows[1]["out"] + rows[1]["err"]).count("CACHED") >= 3
    assert int(rows[4]["out"]) == Path("site/settings.py").stat().st_size
    assert (rows[-2]["out"], rows[-2]["notes"]) == ("later page\nindex page\n", [NOTICE + "site/later.html"])
    assert reads() == [("curl -s localhost", "site/index.html"), (lines[-1], "site/later.html")]
    assert "7 unread files" in rows[-1]["out"]
    text = Path("a.cast").read_text()
    assert SECRET not in text
    assert hashlib.sha256(b"other page\n").hexdigest() in text
    shutil.rmtree("site")
    assert_replays()


def test_loading_an_image_into_minikube_reads_nothing(site):
    lines = ["docker build -t site:1 site", "minikube image load site:1", "kubectl run web --image=site:1"]
    rows = sandbox([*lines, request := "kubectl exec web -- curl -s localhost"], "--world", "minikube")
    assert rows[-1]["out"] == "index page\n" and reads() == [(request, "site/index.html")]


def test_a_resumed_session_says_which_file_has_changed(site):
    author()
    write("a.yaml", "format: 1\nid: hw\nlesson: demo\n")
    start = ["start", "a.yaml", "--learner", "s1", *MINE, "--record", "a.cast"]
    logo = bytes(range(256))
    Path("site/logo.png").write_bytes(logo)
    checksum = f"docker run site md5sum {ROOT}/logo.png"
    run(*start, lines=["docker build -qt site site", checksum, f"docker run site cat {ROOT}/index.html"])
    write("site/index.html", "new index\n")
    write("site/later.html", "edited page\n")
    show = f"docker run -w {ROOT} site cat index.html other.html later.html"
    result = run(*start, lines=[show, checksum])
    assert hashlib.md5(logo).hexdigest() in result.stdout
    assert "index page\nother page\n" in result.stdout
    assert "cannot read the earlier copy of site/later.html:" in result.stderr
    assert "edited page" not in Path("a.cast").read_text()
    # With the first contents back, the cache must not return the layer that lacks one.
    write("site/index.html", "index page\n")
    write("site/later.html", "later page\n")
    condition = f"docker build -qt site site && {show} | grep -q later && "
    run(*start, lines=[condition + line if "run one" in line else line for line in SOLUTION])
    shutil.rmtree("site")
    assert SECRET not in Path("a.cast").read_text()
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 10, 10, True)


def test_the_cache_compares_a_disk_file_with_one_written_in_the_session(site):
    build = "docker build -q site"
    rows = sandbox([build, f"echo index page > site/index.html; {build}", f"echo x > site/index.html; {build}"])
    assert rows[0]["out"] == rows[1]["out"] != rows[2]["out"]
    assert reads() == []


def test_compose_records_only_the_variables_that_it_uses():
    used = 'HOST=db # {0}\nexport URL="pg://$HOST\n/app"\nPASSED=yes\nCOMPOSE_PROJECT_NAME=shop\n'
    text = ("\ufeff# {0}\nTOKEN={0}\nHOST={0}\nKEY='a\nURL={0}'\nCOPY=$TOKEN\n" + used).format(SECRET)
    write(".env", text)
    write("broken.env", f"A={SECRET}\nB C=1\n")
    write("Dockerfile", "FROM alpine\nCOPY . /app\n")
    write("compose.yaml", "services: {a: {build: ., environment: [PASSED, U=$URL], command: printenv U PASSED}}\n")
    lines = ["docker compose build -q", "docker compose run a", "docker compose --env-file broken.env ps"]
    rows = sandbox(lines, "--allow-read", ".")
    assert NOTICE + ".env (only the variables used)" in rows[0]["notes"]
    assert rows[1]["out"] == "pg://db\n/app\nyes\n"
    assert "line 2: key cannot contain a space" in rows[2]["err"]
    recorded = Path("a.cast").read_text()
    assert SECRET not in recorded
    assert hashlib.sha256(text.encode()).hexdigest() not in recorded
    assert_replays()


def test_a_resumed_session_can_use_other_variables():
    write("settings", "A=one\nB=two\n")
    show = "echo 'services: {a: {image: $%s}}' | docker compose -f - %s config --images"
    for name, value in [("A", "one"), ("B", "two")]:
        with Web() as web:
            web.type("sandbox", "cp -n settings .env")
            for flag in ["--env-file settings", ""]:
                assert web.output("sandbox", show % (name, flag)).startswith(value + "\n")
    shutil.copy(next(Path(os.environ["XDG_STATE_HOME"]).rglob("*.cast")), "a.cast")
    assert_replays()


def test_notices_name_every_recorded_file_and_ignore_files_match_exactly():
    names = [f"k8s/deep/{number}.yaml" for number in range(10, 35)]
    for number, name in enumerate(names):
        write(name, f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c{number}}}\n")
    for name in ["docker-compose.prod.yml", "Dockerfile.old", "ignored.txt", "Dockerfile"]:
        write("app/" + name, "text")
    write("app/.dockerignore", "*\n")
    rows = sandbox(["kubectl apply -R -f k8s", "docker run -v ./app:/app alpine ls /app"], "--lang", "zh-Hans")
    assert rows[0]["notes"] == ["kubestep：已读取并写入会话记录：" + "、".join(names)]
    assert (rows[1]["out"], len(rows[1]["notes"])) == ("Dockerfile\n", 1)


def test_an_image_keeps_the_upload_that_it_was_built_from():
    def upload(name, text):
        web.post("upload", name="site/" + name, data=base64.b64encode(text.encode()).decode())

    with Web() as web:
        for name, text in {"a": "first\n", "b": "kept\n", "c": SECRET, "Dockerfile": "FROM alpine\nCOPY . /"}.items():
            upload(name, text)
        web.output("sandbox", "docker build -t site site")
        upload("a", "second\n")
        assert web.output("sandbox", "docker run site cat /a").startswith("first\n")
        state = web.type("sandbox", "cp -r site copy", "docker run --name ended site ls /c", "why ended")
        assert "ended" in str(web.post("view", session="sandbox", path=["frames", str(state["frames"][-1]["n"])]))
        assert "site/c" in str(web.post("files", session="sandbox"))
        assert "copy/c" in str(web.post("complete", session="sandbox", text="cat copy/"))
        web.type("sandbox", "true")
    with Web() as web:
        assert web.output("sandbox", "docker run site cat /a /b").startswith("first\nkept\n")
    recorded = "".join(path.read_text() for path in Path(os.environ["XDG_STATE_HOME"]).rglob("*.cast"))
    assert ("kept" in recorded, SECRET in recorded) == (True, False)


def test_a_released_transcript_has_the_texts_of_its_copies(site):
    """Up to 0.7.0, a build recorded every file of its context."""
    author()
    condition = "docker run $(docker build -q site) grep -q planted /settings.py && "
    cast = read(learn([condition + line if "run one" in line else line for line in SOLUTION]))
    record = next(record for record in cast.lines if "reads" in record)
    del record["reads"]
    for file in record["files"]:
        if file.pop("digest", None):
            del file["size"]
            file["text"] = Path(file["path"]).read_text()
    write("old.cast", cast.sealed())
    assert verdict(grade("old.cast", *MINE)[0])[1:] == (10, 10, True)
