"""`transcript` lists every file whose content a transcript holds. Each planted file has a marker of its own."""

import base64
import json
import re
import shutil
from pathlib import Path

import pytest
from judging import task
from support import grade, run, verdict, write
from test_scenarios import scenario
from web_client import Web

KEY = "-----BEGIN OPENSSH PRIVATE KEY-----\n@\n-----END OPENSSH PRIVATE KEY-----\n"
DOCKERFILE = "# @\nFROM alpine\nCOPY . /app\n"
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: notes-2}\ndata: {a: '@'}\n"
PRIVATE = {
    "id_rsa": KEY,
    "keys/deploy": KEY,
    "cloud.pem": KEY.replace("OPENSSH", "RSA"),
    "cluster.yaml": "kind: Config\nusers:\n- user: {token: '@'}\n",
    "settings.py": "@",
    "cache/a.txt": "@",
    ".env": "A=@",
}
WORLD = {
    "files": ["notes.txt"],
    "objects": ["map.yaml"],
    "images": [{"name": "shop", "build": "app"}],
    "urls": {"https://example.org/site": "site", "https://example.org/page": "page.txt"},
}
WORLD_READERS = [
    "cat notes.txt; kubectl get cm notes-2 -o yaml; curl -s https://example.org/page",
    "docker run --rm shop grep -r '' /app; git clone https://example.org/site && grep -r '' site",
]
DISK_READERS = [
    "cat mine/a.txt; grep -r Zq7 mine/searched; tar cf /tmp/a.tar mine/packed",
    "docker run --rm $(docker build -q --secret id=a,src=mine/token mine/image) cat /app/used.txt",
    "helm template mine/chart",
]


@pytest.fixture
def plant():
    markers = {}

    def plant(folder, files):
        for name, text in files.items():
            marker = f"Zq7x{len(markers)}x"
            markers[marker] = str(Path(folder, name))
            write(markers[marker], text.replace("@", marker))

    plant.recorded = lambda text: {markers[marker] for marker in re.findall(r"Zq7x\d+x", text)}
    return plant


def plant_world(plant, folder):
    plant(folder, {"notes.txt": "@", "page.txt": "@", "map.yaml": CONFIG_MAP})
    for name in ["app", "site"]:
        plant(f"{folder}/{name}", {"Dockerfile": DOCKERFILE, "index.html": "@", **PRIVATE})
        write(f"{folder}/{name}/.dockerignore", "settings.py\ncache\nDockerfile\n")
        Path(folder, name, "link").symlink_to("settings.py")


def plant_disk(plant):
    plant("mine", {"a.txt": "@", "searched/a": "@", "packed/a": "@", "token": "@", "unread": "@"})
    plant("mine/image", {"Dockerfile": DOCKERFILE, "used.txt": "@", "unused.txt": "@"})
    template = '{{ if .Files.Glob "conf/*" }}# @{{ end }}'
    chart = {"Chart.yaml": "apiVersion: v2\nname: a\nversion: 1.0.0\n", "templates/a.yaml": template, "conf/a": "@"}
    plant("mine/chart", chart)


def assert_listed(recorded, output):
    listed = re.findall(r"(?m)^  (\S+)$", output[output.rindex("Recording to") :])
    unlisted = {path for path in recorded if not any(path == row or row[-1] == "/" and row in path for row in listed)}
    assert not unlisted
    assert not [path for path in recorded if path.endswith(tuple(PRIVATE))]


@pytest.mark.parametrize("world", ["demo/world.yaml", "demo/derived.yaml", "demo", "demo.zip"])
def test_a_sandbox_lists_the_files_of_its_world(plant, world):
    task([{"object": "cm/a"}], "kubectl create cm a", world=WORLD)
    plant_world(plant, "demo")
    plant("demo", {"world.yaml": json.dumps({**WORLD, "commands": ["echo @"]}), "derived.yaml": "base: world.yaml"})
    if world.endswith(".zip"):
        Path("demo/app/link").unlink()
        Path("demo/site/link").unlink()
        shutil.make_archive("demo", "zip", "demo")
    result = run("sandbox", "--world", world, "--record", "a.cast", lines=[*WORLD_READERS, "transcript"])
    recorded = plant.recorded(Path("a.cast").read_text())
    assert {"demo/notes.txt", "demo/map.yaml", "demo/app/index.html", "demo/site/index.html"} < recorded
    assert_listed(recorded, result.stdout.replace("demo.zip/", "demo/"))
    assert re.search(r"left out of the world: .*app/id_rsa.* \(credentials\); .*app/settings.py", result.stderr)
    assert verdict(grade("a.cast")[0])[0] == "verified"


@pytest.mark.parametrize(
    "words",
    [
        ["learn", "./demo"],
        ["quiz", "--lessons", "demo"],
        ["exam", "--lessons", "demo"],
        ["start", "week.yaml", "--learner", "s1"],
    ],
    ids=lambda words: words[0],
)
def test_a_session_lists_the_files_of_its_course_and_of_its_commands(plant, words):
    task([{"object": "cm/a"}], "kubectl create cm a", world=WORLD)
    write("week.yaml", "format: 1\nid: week\nlesson: ./demo\n")
    plant_world(plant, "demo")
    plant_disk(plant)
    result = run(*words, "--record", "a.cast", lines=[*WORLD_READERS, *DISK_READERS, "transcript"])
    recorded = plant.recorded(Path("a.cast").read_text())
    assert {"demo/notes.txt", "demo/app/index.html", "mine/a.txt", "mine/image/used.txt"} < recorded
    assert not recorded & {"mine/token", "mine/unread", "mine/image/unused.txt"}
    assert_listed(recorded, result.stdout.replace("is always recorded", "Recording to"))
    assert ("left out of the world" in result.stderr) == (words[0] != "start")
    assert "read into the transcript: mine/chart/conf/a" in result.stderr
    assert verdict(grade("a.cast", "--lessons", "demo")[0])[0] == "verified"


def test_an_interview_lists_the_files_of_its_commands(plant):
    plant("mine", {"a.txt": "@"})
    line = "kubectl create configmap a --from-file=mine/a.txt -o yaml"
    result = run("interview", "--record", "a.cast", lines=["", "all", "", "show", line, "transcript"])
    assert plant.recorded(Path("a.cast").read_text()) == {"mine/a.txt"}
    assert_listed({"mine/a.txt"}, result.stdout)


@pytest.mark.parametrize("words", [["learn", "lab"], ["sandbox", "--world", "lab"]], ids=lambda words: words[0])
def test_a_scenario_lists_its_assets(plant, words):
    scenario(assets=[{"file": "*", "target": "~"}])
    plant("lab", {"assets/a.txt": "@", "0/text": "@"})
    result = run(*words, "--record", "a.cast", lines=["cat a.txt", "transcript"])
    recorded = plant.recorded(Path("a.cast").read_text())
    assert "lab/assets/a.txt" in recorded
    assert_listed(recorded, result.stdout)


def test_a_quiz_lists_its_imported_questions(plant):
    plant(".", {"bank.gift": "Is @ true? {T}\n"})
    result = run("quiz", "--import", "bank.gift", "--record", "a.cast", lines=["transcript"])
    assert plant.recorded(Path("a.cast").read_text()) == {"bank.gift"}
    assert_listed({"bank.gift"}, result.stdout)


def test_the_browser_lists_uploads_and_disk_files(plant):
    plant("mine", {"a.txt": "@", "upload": "@"})
    with Web() as web:
        web.post("upload", name="b.txt", data=base64.b64encode(Path("mine/upload").read_bytes()).decode())
        assert plant.recorded(web.output("sandbox", "cat mine/a.txt b.txt")) == {"mine/a.txt", "mine/upload"}
        assert "\n  b.txt\n  mine/a.txt\n" in web.output("sandbox", "transcript")


def test_a_resumed_sandbox_still_lists_its_world():
    write("notes.txt", "a")
    write("world.yaml", "base: single\nfiles: [notes.txt]\n")
    run("sandbox", "--world", "world.yaml", "--record", "a.cast", lines=["true"])
    result = run("sandbox", "--resume", "--record", "a.cast", lines=["transcript"])
    assert "\n  ./notes.txt\n  world.yaml\n" in result.stdout


def test_a_credential_that_a_world_or_its_dockerfile_names_is_read_with_a_notice(plant):
    plant("app", {"Dockerfile": "FROM alpine\nCOPY id_rsa /key\n", "id_rsa": KEY, "id_ed25519": KEY, "other": KEY})
    write("world.yaml", json.dumps({"images": [{"name": "a", "build": "app"}], "files": ["app/other"]}))
    result = run("sandbox", "--world", "world.yaml", "--record", "a.cast", lines=["true"])
    assert plant.recorded(Path("a.cast").read_text()) == {"app/id_rsa", "app/other"}
    assert "app/id_rsa (may hold secrets), ./app/other (may hold secrets)" in result.stderr


@pytest.mark.parametrize("command", ["docker build -q --secret id=api,src=token.txt .", "docker compose build"])
@pytest.mark.parametrize(
    ("step", "is_read"),
    [
        ("true", False),
        ("--mount=type=secret,id=api grep -q Zq7 /run/secrets/api", True),
        ('--mount=type=secret,id=api,env=A test -n "$A"', True),
    ],
)
def test_a_build_secret_is_read_only_where_it_is_used(plant, command, step, is_read):
    plant(".", {"token.txt": "@"})
    write("Dockerfile", f"FROM alpine\nRUN {step}\n")
    write("compose.yaml", "services: {a: {build: {context: ., secrets: [api]}}}\nsecrets: {api: {file: token.txt}}\n")
    result = run("sandbox", "--record", "a.cast", "--allow-read", "token.txt", lines=[command])
    assert result.returncode == 0, result.stderr
    assert bool(plant.recorded(Path("a.cast").read_text())) == is_read
    assert ("token.txt (may hold secrets)" in result.stderr) == is_read
    assert verdict(grade("a.cast")[0])[0] == "verified"


@pytest.mark.parametrize("word", ["off", "pause"])
def test_only_off_and_pause_stop_the_recording(word):
    lines = ["transcript status", "echo kept-$((1+1))", f"transcript {word}", "echo lost-$((1+1))"]
    result = run("sandbox", "--record", "a.cast", lines=lines)
    assert "Recording to" in result.stdout
    assert "Recording stopped" in result.stdout
    assert re.findall(r"(?:kept|lost)-2", Path("a.cast").read_text()) == ["kept-2"]


def test_a_failed_save_is_explained_in_the_language_of_the_session():
    write("taken", "old\n")
    lines = ["echo x > f", "save f missing/f", "save f taken"]
    result = run("sandbox", "--lang", "zh-Hans", "--record", "a.cast", lines=lines)
    assert "磁盘上已有 taken" in result.stdout + result.stderr
    assert verdict(grade("a.cast")[0])[0] == "verified"
    assert "没有那个文件或目录" in result.stdout + result.stderr


@pytest.mark.parametrize(("language", "reason"), [("en", "file exists"), ("zh-Hans", "文件已存在")])
def test_capture_keeps_an_existing_file(language, reason):
    write("taken.pcapng", "old\n")
    result = run("sandbox", "--lang", language, lines=["capture taken.pcapng on node-1 ping -c 1 node-2"])
    assert f"kubestep: taken.pcapng: {reason}" in result.stderr
    assert Path("taken.pcapng").read_text() == "old\n"
