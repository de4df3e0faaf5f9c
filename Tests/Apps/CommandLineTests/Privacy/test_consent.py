"""A likely secret enters a transcript only with consent, and no file makes a transcript too large to grade."""

import base64
import http.client
import os
import random
import sys
import tarfile
import time
from pathlib import Path
from urllib.parse import urlsplit

import pexpect
import pytest
from support import FIXTURES, KUBESTEP, MINE, SOLUTION, author, edit_yaml, grade, read, run, terminal, verdict, write
from web_client import Web, text

MARKER = "Zq7marked7Qz"
KEY = f"-----BEGIN PRIVATE KEY-----\n{MARKER}\n-----END PRIVATE KEY-----\n"
# The first two read at once, and the others through a copy.
READERS = [
    ("grep TAG .env", ".env"),
    ("docker compose config", ".env"),
    ("docker run --rm -v ./certs:/certs alpine cat /certs/tls.key", "certs/tls.key"),
    ("cp .env /tmp/copy; cat /tmp/copy", ".env"),
    ("docker build --progress=plain --secret id=a,src=plain.txt image", "plain.txt"),
]


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    write(".env", f"TAG=1.27\nPASSWORD={MARKER}\n")
    write("certs/tls.key", KEY)
    write("plain.txt", MARKER)
    write("compose.yaml", "services: {a: {image: alpine, command: [echo, $PASSWORD]}}\n")
    write("image/Dockerfile", "FROM alpine\nRUN --mount=type=secret,id=a cat /run/secrets/a\n")


def recorded():
    paths = [*Path(os.environ["XDG_STATE_HOME"]).rglob("*.cast"), *Path().glob("*.cast")]
    assert paths
    return "".join(path.read_text() for path in paths)


@pytest.mark.parametrize(("line", "name"), READERS)
def test_a_recorded_script_needs_allow_read(line, name):
    refused = run("sandbox", "--record", "a.cast", "-c", line)
    assert (MARKER in recorded(), f"--allow-read {Path(name).resolve()}" in refused.stderr) == (False, True)
    assert refused.returncode != 0
    assert grade("a.cast")[0]["divergence"] is None
    assert run("sandbox", "-c", line).returncode == 0
    assert run("sandbox", "--record", "b.cast", "--allow-read", name, "-c", line).returncode == 0
    assert MARKER in recorded()


@pytest.mark.parametrize("reply", ["yes", "no"])
@pytest.mark.parametrize(("line", "name"), READERS)
def test_a_terminal_asks_once_before_recording(line, name, reply):
    child = terminal("sandbox", "--record", "a.cast")
    child.expect("kubestep> ")
    child.sendline(line)
    child.expect("Record this file")
    assert f"{name} may hold secrets" in child.before and MARKER not in child.before + recorded()
    child.sendline("what?")
    child.expect("Record this file")
    child.sendline(reply)
    child.expect("kubestep> ")
    child.send(f"{line}; echo end''ed\r")
    assert child.expect(["ended", "Record this file"]) == 0
    child.sendline("quit")
    child.expect(pexpect.EOF)
    assert (MARKER in recorded()) == (reply == "yes")
    assert grade("a.cast")[0]["divergence"] is None


def test_an_archive_needs_consent_if_it_holds_a_secret():
    for name, member in [("clean.tgz", "compose.yaml"), ("backup.tgz", ".env")]:
        with tarfile.open(name, "w:gz") as archive:
            archive.add(member)
    result = run("sandbox", "--record", "a.cast", lines=["tar tzf clean.tgz", "tar tzf backup.tgz"])
    assert (result.stdout, "did not read backup.tgz" in result.stderr) == ("compose.yaml\n", True)


def test_a_copy_that_nothing_reads_needs_no_consent():
    lines = ["chmod 600 certs/tls.key", "docker run --rm -v ./certs:/certs alpine ls /certs"]
    result = run("sandbox", "--record", "a.cast", lines=lines)
    assert (result.stdout, "did not read" in result.stderr, MARKER in recorded()) == ("tls.key\n", False, False)


def test_a_resumed_session_asks_only_about_new_content():
    def is_asked():
        child = terminal("sandbox", "--lang", "zh-Hans")
        child.expect("kubestep> ")
        child.sendline("cat .env > f; echo end''ed")
        if asked := child.expect(["ended", "将此文件写入会话记录吗"]):
            child.sendline("是")
            child.expect("ended")
        child.sendline("quit")
        child.expect(pexpect.EOF)
        return bool(asked)

    assert [is_asked(), is_asked()] == [True, False]
    write(".env", "PASSWORD=new\n")
    assert is_asked()


@pytest.mark.parametrize("reply", ["yes", "no"])
@pytest.mark.parametrize("line", ["cat .env", "cp up.env /tmp/a; cat /tmp/a"])
def test_the_browser_asks_before_recording(line, reply):
    with Web() as web:
        web.post("upload", name="up.env", data=base64.b64encode(f"A={MARKER}".encode()).decode())
        request = web.input("sandbox", line)
        state = web.send(request)
        assert (state["outcome"], state["question"]["text"]) == ("asking", "Record this file?")
        assert MARKER not in str(state) + recorded()
        state = web.send(request | {"editor": state["question"]["id"], "edited": reply})
        assert (state["outcome"], MARKER in text(state["turns"][-1])) == ("done", reply == "yes")
        assert web.type("sandbox", line)["outcome"] == "done"
    assert (MARKER in recorded()) == (reply == "yes")


def test_hidden_files_of_the_home_folder_are_simulated(tmp_path, monkeypatch):
    home = tmp_path / "user"
    write(home / ".profile", MARKER)
    write(home / f".{MARKER}/notes", MARKER)
    (home / ".bashrc").symlink_to(write(tmp_path / "dotfiles/bashrc", MARKER))
    write(home / ".dockerignore", "private\n")
    write(home / "private", MARKER)
    write(home / "Dockerfile", "FROM alpine\nCOPY . /app\n")
    write(home / ".work/app/.hidden", "readable\n")
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.chdir(home)
    lines = ["ls -laR", "docker run --rm $(docker build -q .) grep -r Zq7 /app", f"cat .profile {home}/.bashrc"]
    run("sandbox", "--record", "a.cast", "--allow-read", home, lines=lines[:1])
    result = run("sandbox", "--record", "b.cast", lines=[*lines, "echo mine >> ~/.bashrc; cat ~/.bashrc"])
    assert (result.stdout.splitlines()[-1], MARKER in recorded() + result.stderr) == ("mine", False)
    assert run("sandbox", "--allow-read", ".profile", "-c", "cat ~/.profile").stdout.strip() == MARKER
    monkeypatch.chdir(".work/app")
    assert run("sandbox", lines=["cat .hidden", f"cat {home}/.profile"]).stdout == "readable\n"


def test_a_worlds_build_leaves_out_what_docker_build_does():
    write(".gitignore", "*.log\ndist\n")
    write("app/Dockerfile", "FROM alpine\nCOPY . /app\nCOPY dist /dist\n")
    for name in ["prod.tfvars", "debug.log", "passwords.txt"]:
        write("app/" + name, MARKER)
    write("app/server.key", KEY)
    write("app/dist/main.js", "kept")
    write("world.yaml", "format: 1\nimages: [{name: mine, build: app}]\n")
    listing = "find /app -type f | sort"
    lines = [f"docker run --rm mine {listing}", f"docker run --rm $(docker build -q app) {listing}"]
    result = run("sandbox", "--world", "world.yaml", "--record", "a.cast", lines=lines)
    assert result.stdout == "/app/Dockerfile\n/app/dist/main.js\n" * 2
    assert (MARKER in recorded(), "prod.tfvars" in result.stderr) == (False, True)


def test_a_record_file_is_private():
    Path("b.cast").touch(0o644)
    for name in ["a.cast", "b.cast"]:
        run("sandbox", "--record", name, "-c", "true")
        assert Path(name).stat().st_mode & 0o777 == 0o600


def test_the_browsers_url_works_once():
    script = f"#!{sys.executable}\nimport os, sys\nopen('a', 'w').write(sys.argv[1])\nos.rename('a', 'url')\n"
    Path(write("browser", script)).chmod(0o700)
    child = pexpect.spawn(KUBESTEP, ["web"], env=os.environ | {"BROWSER": "./browser"}, encoding="utf-8")
    child.expect(r"http://\S+")
    while not Path("url").exists():
        time.sleep(0.05)
    printed, given = urlsplit(child.after), urlsplit(Path("url").read_text())

    def fetch(url):
        connection = http.client.HTTPConnection(url.netloc)
        connection.request("GET", url.path)
        response = connection.getresponse()
        return response.status, response.getheader("Location")

    assert [fetch(url) for url in [printed, given, given, printed]] == [
        (200, None),
        (302, printed.path),
        (403, None),
        (200, None),
    ]
    child.close(force=True)


def test_a_large_file_is_refused_and_the_work_goes_on():
    author()
    with Path("huge").open("wb") as file:
        file.truncate(200 << 20)
    Path("binary").write_bytes(random.Random(1).randbytes(4 << 20))
    lines = ["sha256sum huge", "wc -c binary", "cp binary /tmp/a; wc -c /tmp/a", "cat compose.yaml"]
    result = run("learn", "demo", *MINE, "--record", "a.cast", lines=[*lines, *SOLUTION])
    assert result.stderr.count("too large. A transcript has a budget of 32 MiB") == 3
    assert [record["exit"] for record in read("a.cast").lines[:4]] == [1, 1, 1, 0]
    assert Path("a.cast").stat().st_size < 1 << 20
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 10, 10, True)


@pytest.mark.slow
def test_many_reads_stay_within_the_budget():
    Path("zeros").write_bytes(bytes(500_000))
    result = run("sandbox", "--record", "a.cast", lines=["wc -c zeros"] * 20 + ["cat plain.txt"])
    assert (result.stdout.count("500000 zeros"), result.returncode) == (6, 0)
    assert Path("a.cast").stat().st_size < 32 << 20


def author_with_image():
    author("one summary")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["world"].update(images=[{"name": "a", "build": "app"}]))
    for name, content in [("Dockerfile", "FROM alpine\nCOPY . /app\n"), ("prod.tfvars", "a = 1\n"), ("id_rsa", "")]:
        write("mine/demo/app/" + name, content)


def test_a_transcript_of_0_10_keeps_the_files_that_its_world_had():
    """Its task is solved only if the image has `prod.tfvars`, and lacks `id_rsa`."""
    author_with_image()
    [row] = grade(FIXTURES / "world-folder-0.10.0.cast", *MINE)
    assert verdict(row) == ("verified", 4, 4, True)
