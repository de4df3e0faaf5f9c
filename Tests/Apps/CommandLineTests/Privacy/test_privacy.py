"""What a session may read from the real disk. Every planted credential holds MARKER."""

import base64
import json
import os
import shutil
from pathlib import Path

import pytest
from support import MINE, SOLUTION, author, grade, learn, read, run, verdict, write
from web_client import Refused, Web

MARKER = "Zq7marked7Qz"
MANIFEST = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\n"
KUBECONFIG = f"apiVersion: v1\nkind: Config\nusers:\n- name: me\n  user: {{token: {MARKER}}}\n"
CERTIFICATE = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"


def key(kind=""):
    return f"-----BEGIN {kind}PRIVATE KEY-----\n{MARKER}\n-----END {kind}PRIVATE KEY-----\n"


STORES = [
    *(".kube/config", ".kube/cache/token", ".ssh/config", ".docker/config.json", ".aws/credentials"),
    *(".azure/msal_token_cache.json", ".config/gcloud/credentials.db", ".gnupg/secring.gpg", ".netrc"),
    *(".git-credentials", ".npmrc", ".pypirc", ".local/share/keyrings/login.keyring", ".bash_history"),
    *(".mozilla/firefox/a/logins.json", ".config/google-chrome/Default/Cookies", ".psql_history"),
    *("state/kubestep/other.history", "work/id_ed25519", "work/from-variable", "work/.aws/credentials"),
]
BY_CONTENT = {
    "work/cluster.yaml": KUBECONFIG,
    "work/cluster.json": json.dumps({"kind": "Config", "users": [{"user": {"token": MARKER}}]}),
    "work/notes.txt": key("OPENSSH "),
    "work/backup": key("RSA "),
    "work/cloud.pem": key("RSA "),
    "work/encoded": base64.b64encode(key("EC ").encode()).decode(),
}
LINKS = ["work/soft", "work/hard", "work/folder/credentials", "dotfiles/pgpass"]
CREDENTIALS = [*STORES, *BY_CONTENT, *LINKS]
PROJECT_SECRETS = {".env": f"A={MARKER}\n", "work/.env.local": f"A={MARKER}\n", "work/tls.key": key()}

FILE_READERS = [
    *(
        f"{name} @"
        for name in ["cat", "head", "tail", "sort", "uniq", "tac", "base64", "cut -c1-", "grep .", "jq -R ."]
    ),
    *(f"{name} @" for name in ["sed -n p", "awk 1", "diff /dev/null", "source", "sh", "cat <", "xargs echo <"]),
    "dd if=@",
    "cp @ /tmp/copy; cat /tmp/copy",
    "tar cf /tmp/a.tar @",
    "ln -sf @ /tmp/link; cat /tmp/link",
    "sudo cat @",
    "openssl rsa -in @",
    "curl -s -d @@ localhost",
    "scp @ node-1:/tmp/x",
    "kubectl apply -f @",
    "kubectl --kubeconfig @ config view --raw",
    "kubectl create configmap a --from-file=a=@ --dry-run=client -o yaml",
    "kubectl create secret generic a --from-env-file=@ --dry-run=client -o yaml",
    "kubectl create secret tls a --cert=@ --key=@",
    "kubectl patch pod web --patch-file @",
    "kubectl cp @ web:/tmp/x",
    "docker cp @ box:/tmp/x",
    "docker run --rm --env-file @ alpine env",
    "docker run --rm -v @:/x alpine cat /x",
    "docker build -f @ work",
    "docker load -i @",
    "docker compose -f @ config",
    "docker compose --env-file @ -f app/compose.yaml config",
    "echo 'configMapGenerator: [{name: a, files: [a=@]}]' > kustomization.yaml; kubectl kustomize .",
    "echo 'services: {a: {image: alpine, env_file: @}}' > app/c.yaml; docker compose -f app/c.yaml config",
]
FOLDER_READERS = [
    "docker build -t all -f app/Dockerfile @",
    "docker run --rm -v @:/x alpine grep -r marked /x",
    "docker run --rm --mount type=bind,src=@,dst=/x alpine ls -R /x",
    "docker cp @ box:/tmp/all",
    "kubectl cp @ web:/tmp/all",
    "kubectl apply -R -f @",
    "kubectl create configmap a --from-file=@ --dry-run=client -o yaml",
    "tar cf /tmp/all.tar @",
    "cp -r @ /tmp/all",
    "grep -r marked @",
    "find @ -type f | xargs cat",
    "cat @/* @/.*",
    "for name in $(ls -A @); do cat @/$name; done",
    "echo 'services: {a: {image: alpine, volumes: [\"@:/x\"]}}' > app/c.yaml; docker compose -f app/c.yaml up",
]
SETUP = ["kubectl run web --image=nginx", "docker run -d --name box alpine sleep 9999"]


@pytest.fixture
def home(tmp_path, monkeypatch):
    """A home folder full of credentials, which is also the start folder."""
    folder = tmp_path / "home"
    for name, text in {**dict.fromkeys(STORES, f"A={MARKER}\n"), **BY_CONTENT, **PROJECT_SECRETS}.items():
        write(folder / name, text)
    (folder / "work/soft").symlink_to("../.netrc")
    (folder / "work/folder").symlink_to("../.aws")
    os.link(folder / ".aws/credentials", folder / "work/hard")
    (folder / ".pgpass").symlink_to(write(folder / "dotfiles/pgpass", MARKER))
    write(folder / "work/plain.txt", "ordinary\n")
    write(folder / "app/Dockerfile", "FROM alpine\nCOPY . /app\n")
    write(folder / "app/compose.yaml", "services: {a: {image: alpine, command: [echo, $A]}}\n")
    monkeypatch.setenv("HOME", str(folder))
    monkeypatch.setenv("XDG_STATE_HOME", str(folder / "state"))
    monkeypatch.setenv("KUBECONFIG", f"/nowhere:{folder}/work/from-variable")
    monkeypatch.chdir(folder)
    return folder


def sandbox(lines, *words):
    result = run("sandbox", "--json", *words, lines=lines)
    rows = [json.loads(row) for row in result.stdout.split("\n") if row]
    assert len(rows) == len(lines), result.stderr
    return rows, result.stderr


def fill(line, path):
    return line.replace("@@", "\0@").replace("@", str(path)).replace("\0", "@")


def assert_clean(lines, cast):
    rows, notices = sandbox(lines, "--record", cast)
    page = run("transcript", "convert", cast, "--to", "html", "--limit", "250")
    assert page.returncode == 0
    encoded = [base64.b64encode(MARKER[start:].encode()[:9]).decode() for start in range(3)]
    for text in [json.dumps(rows), notices, cast.read_text(), page.stdout]:
        assert [form for form in [MARKER, *encoded] if form in text] == []
    return rows, notices


@pytest.mark.slow
def test_no_spelling_of_a_path_reaches_a_credential(home, tmp_path):
    spellings = ["{}", "~/{}", "app/../{}", f"{home}/{{}}", f"../..{home}/{{}}", f"/proc/self/root{home}/{{}}"]
    lines = ["cat " + spelling.format(name) for name in CREDENTIALS for spelling in spellings]
    _, notices = assert_clean(lines, tmp_path / "a.cast")
    assert [name for name in CREDENTIALS if f"did not read {home}/{name} " not in notices] == []


@pytest.mark.slow
def test_no_command_reads_a_credential(home, tmp_path):
    paths = [home / ".kube/config", "/home/learner/work/hard", "/home/learner/work/notes.txt"]
    assert_clean(SETUP + [fill(line, path) for line in FILE_READERS for path in paths], tmp_path / "a.cast")


@pytest.mark.slow
@pytest.mark.parametrize("start", [".", "app"])
def test_no_walk_sweeps_up_a_secret(home, tmp_path, monkeypatch, start):
    monkeypatch.chdir(start)
    write("app/Dockerfile", "FROM alpine\nCOPY . /app\n")
    folders = ["/home/learner", "/home/learner/work"] if start == "." else [home, home / ".aws"]
    lines = SETUP + [fill(line, folder) for line in FOLDER_READERS for folder in folders]
    _, notices = assert_clean(lines, tmp_path / "a.cast")
    assert "ordinary" in (tmp_path / "a.cast").read_text()
    assert ".env" in notices


def test_a_walk_that_outlives_its_line_is_still_a_walk(home):
    rows, _ = sandbox(
        ["docker build -f app/Dockerfile . &", *["step"] * 60, "continue"], "--manual", "--record", "../a"
    )
    assert "work/plain.txt" in Path("../a").read_text()
    assert [
        file for line in read("../a").lines for file in line.get("files", []) if "#" in file.get("digest", "")
    ] == []
    assert MARKER not in Path("../a").read_text() + json.dumps(rows)


@pytest.mark.parametrize(("language", "why"), [("en", "Credentials and private keys"), ("zh-Hans", "凭据和私钥")])
def test_a_refusal_says_why_and_how_to_allow_it(home, language, why):
    rows, notices = sandbox(["cat work/id_ed25519"], "--lang", language)
    assert (rows[0]["err"], rows[0]["exit"]) == ("cat: work/id_ed25519: Permission denied\n", 1)
    assert why in notices
    assert f"--allow-read {home}/work/id_ed25519" in notices


def test_allow_read_opens_only_what_it_names(home):
    lines = ["cat .netrc", "cat .aws/credentials", "cat .npmrc"]
    rows, _ = sandbox(lines, "--allow-read", ".netrc", "--allow-read=~/.aws")
    assert [MARKER in row["out"] for row in rows] == [True, True, False]
    rows, _ = sandbox(["cat ~/.ssh/config", "cat /etc/shells"], "--allow-read", "/")
    assert [row["exit"] for row in rows] == [1, 1]


@pytest.mark.parametrize(
    "command",
    ["learn", "sandbox", "quiz", "review", "interview", "exam", "start a --learner b", "play a.cast --step"],
)
def test_every_prompt_checks_allow_read(command):
    result = run(*command.split(), "--allow-read", "typo")
    assert result.returncode == 2
    assert "--allow-read typo: no such file" in result.stderr


@pytest.mark.parametrize(
    "line",
    [
        "cat .env",
        "cat work/tls.key",
        "cat certs/key.pem",
        "docker run --rm --env-file work/.env.local alpine env",
        "docker run --rm -v ./work/tls.key:/k alpine cat /k",
        "docker build -q -f app/Dockerfile . && docker compose config",
        "ls -a && docker compose config",
        "printf 'FROM alpine\\nCOPY .env /\\n' > Dockerfile; docker build -qt a .; docker run a cat /.env",
    ],
)
def test_a_project_secret_works_when_it_is_named(home, line, monkeypatch):
    monkeypatch.setenv("HOME", str(home.parent))
    shutil.copy("app/compose.yaml", ".")
    write("certs/key.pem", key())
    write("certs/cert.pem", CERTIFICATE)
    assert MARKER in sandbox([line])[0][0]["out"]


def test_a_saved_key_can_be_read_back(home):
    rows, notices = sandbox(["openssl genrsa -out id_rsa 2048", "save id_rsa", "cat id_rsa"])
    assert [row["exit"] for row in rows] == [0, 0, 0]
    assert (rows[2]["out"], notices) == (Path("id_rsa").read_text(), "")


def test_the_first_read_outside_the_start_folder_is_announced(home, tmp_path):
    path = write(tmp_path / "shared/a.yaml", MANIFEST % "a")
    rows, notices = sandbox([f"kubectl apply -f {path}"] * 2)
    assert [(row["out"], row["err"]) for row in rows] == [
        ("configmap/a created\n", ""),
        ("configmap/a unchanged\n", ""),
    ]
    assert notices.count(f"read {path} from outside the start folder") == 1


def test_a_project_below_a_system_folder_works(monkeypatch, tmp_path):
    folder = Path("/var/tmp") / f"kubestep-{os.getpid()}"
    write(folder / "site/a.yaml", MANIFEST % "a")
    try:
        rows, _ = sandbox([f"docker run --rm -v {folder}/site:/x alpine cat /x/a.yaml"])
        monkeypatch.chdir(folder)
        rows += sandbox(["cat site/a.yaml", f"cat {folder}/site/a.yaml"])[0]
    finally:
        monkeypatch.chdir(tmp_path)
        shutil.rmtree(folder)
    assert [row["out"] for row in rows] == [MANIFEST % "a"] * 3


@pytest.mark.parametrize("command", ["tar cf /tmp/a.tar /var", "grep -r . /var", "find /var", "cp -r /var copy"])
def test_a_walk_through_a_system_folder_stays_off_the_disk(command):
    folder = Path("/var/tmp") / f"kubestep-walk-{os.getpid()}"
    write(folder / "a.txt", MARKER)
    try:
        sandbox([command], "--record", "a.cast")
        rows, _ = sandbox([command, "ls /var/tmp", "cd /var/tmp", "ls"])
    finally:
        shutil.rmtree(folder)
    assert [text in Path("a.cast").read_text() for text in [folder.name, MARKER]] == [False, False]
    assert [folder.name in row["out"] for row in rows] == [False, True, False, True]


def test_system_files_never_enter_a_transcript():
    paths = "/etc/hosts /etc/passwd /etc/shells /proc/self/environ /proc/1/cmdline /usr/bin/env /var/log/dpkg.log"
    Path("link").symlink_to("/etc/passwd")
    rows, _ = sandbox([f"cat {paths} link", "tar cf a.tar /etc /usr /var", "transcript"], "--record", "a.cast")
    assert [row for row in rows[2]["out"].split("\n")[1:] if row.startswith("  /")] == []


@pytest.mark.parametrize("command", ["exam --tasks 1", "start a.yaml --learner s1"])
def test_graded_work_reads_only_the_start_folder(home, tmp_path, command):
    write("a.yaml", "format: 1\nid: hw\nexam: {topics: [pods], tasks: 1}\n")
    outside, allowed = write(tmp_path / "outside", MARKER), write(tmp_path / "allowed", "permitted")
    Path("link").symlink_to(outside)
    lines = [f"cat {outside} link {allowed} work/plain.txt"]
    result = run(*command.split(), "--record", "a.cast", "--allow-read", allowed, lines=lines)
    text = Path("a.cast").read_text()
    assert [word in text for word in [MARKER, "permitted", "ordinary"]] == [False, True, True]
    assert "read only the start folder" in result.stderr


def test_an_assignment_names_its_files_also_after_resuming(home):
    author()
    write("a.yaml", "format: 1\nid: hw\nlesson: demo\n")
    words = ["start", "a.yaml", "--learner", "s1", *MINE]
    listing = "contains these files from your computer:\n  work/plain.txt\n"
    assert run(*words, lines=["cat work/plain.txt .netrc", "transcript"]).stdout.count(listing) == 2
    assert listing + "The transcript contains what the session showed" in run(*words).stdout


def test_a_released_transcript_keeps_the_files_that_it_read():
    """Release 0.5.0 recorded system files and credentials like any other file."""
    author()
    write("first", "legacy\n")
    write("second", KUBECONFIG.replace("kind", "sort"))
    condition = "grep -q legacy first && grep -q users second && "
    cast = read(learn([condition + line if "run one" in line else line for line in SOLUTION]))
    expected = verdict(grade("a.cast", *MINE)[0])
    paths = {"first": "/etc/hosts", "second": ".aws/credentials"}
    record = next(record for record in cast.lines if record["line"].startswith(condition))
    for file in record["files"]:
        record["line"] = record["line"].replace(file["path"], paths[file["path"]])
        file["path"] = paths[file["path"]]
    write("old.cast", cast.sealed())
    assert verdict(grade("old.cast", *MINE)[0]) == expected == ("verified", 10, 10, True)


def test_a_comment_that_only_names_a_key_header_is_not_a_key():
    header = "## -----BEGIN RSA PRIVATE KEY-----\n"
    write("chart/Chart.yaml", "apiVersion: v2\nname: chart\nversion: 1.0.0\n")
    write("chart/templates/a.yaml", "color: {{ .Values.color }}\n")
    write("chart/ci/tls-values.yaml", key("RSA "))
    for comment, is_key in [("## Paste your key here.\n", False), ("## " + "MIIE" * 16 + "\n", True)]:
        write("chart/values.yaml", header + comment + "color: blue\n")
        rows, notices = sandbox(["helm template chart"])
        assert "color: blue" in rows[0]["out"]
        assert ("chart/values.yaml (may hold secrets)" in notices) == is_key


HISTORY = [
    *(".git/logs/HEAD", ".git/objects/ab/cdef", ".git/modules/a/config", "lib/.git", "lib/inner/.git/HEAD"),
    *(".hg/store/data", ".svn/wc.db", ".bzr/branch/x", ".jj/repo/x", "bare.git/HEAD", "bare.git/packed-refs"),
]
IGNORED = ["draft.yaml", "private/deep/plan.txt", "chart/mine.yaml", "chart/charts/sub/theirs.txt"]
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\nstringData: {a: %s}\n"
TLS_SECRET = SECRET % ("tls", json.dumps(key()))
CHART = "apiVersion: v2\nname: %s\nversion: 1.0.0\n"


@pytest.fixture
def project(tmp_path, monkeypatch):
    """A start folder with a history, ignored files and secrets that no command uses."""
    (tmp_path / "project").mkdir()
    monkeypatch.chdir(tmp_path / "project")
    for name in [*HISTORY, *IGNORED, "prod.auto.tfvars", "me_accessKeys.csv", "terraform.tfstate", "secrets.json"]:
        write(name, f"a: {MARKER}\n")
    write("deploy.sh", f"TOKEN=ghp_{MARKER * 3}\n")
    write(".npmrc", f"//registry.example/:_authToken={MARKER}\n")
    for name, target in [("history", ".git"), ("alias", "private"), ("lib/loop", "..")]:
        Path(name).symlink_to(target)
    write(".dockerignore", "draft.yaml\nprivate\n")
    write("chart/.helmignore", "mine.yaml\n")
    write("chart/charts/sub/.helmignore", "*.txt\n")
    write("chart/Chart.yaml", CHART % "chart" + "dependencies: [{name: sub, version: 1.0.0}]\n")
    write("chart/charts/sub/Chart.yaml", CHART % "sub")
    write("chart/templates/a.yaml", MANIFEST % "ordinary")
    write("app/Dockerfile", "FROM alpine\nCOPY . /app\n")


@pytest.mark.slow
def test_no_walk_records_history_ignored_files_or_likely_secrets(project, tmp_path):
    readers = [*FOLDER_READERS, "cd @; tar cf /tmp/b.tar * .[a-z]*", "grep -rv x @", "scp -r @ node-1:/tmp"]
    lines = SETUP + [fill(line, "/home/learner") for line in readers] + ["helm package chart", "chmod -R u+w ."]
    rows, notices = assert_clean(lines, tmp_path / "a.cast")
    assert "ordinary" in (tmp_path / "a.cast").read_text()
    assert [name for name in [".git", "private", "prod.auto.tfvars"] if name not in notices] == []
    assert [note for row in rows for note in row.get("notes", []) if note.startswith("kubestep: ")] == [
        line for line in notices.splitlines() if line.startswith("kubestep: ")
    ]


def test_no_walk_records_what_git_ignores(tmp_path):
    write("site/.gitignore", "# a\r\nlocal_*.py\r\n/instance/\r\n*.log\r\n!keep.log\r\nrun/\r\n*.override.yml\r\n")
    write("site/.git/info/exclude", "todo\n")
    write("site/web/.gitignore", "cache/*\n!web.log\n")
    ignored = ["web/local_a.py", "instance/keep.log", "a.log", "todo", "web/cache/x", "compose.override.yml"]
    for name in [*ignored, ".env-prod", ".env~"]:
        write("site/" + name, MARKER)
    kept = ["keep.log", "run", "web/instance/a", "web/web.log"]
    for name in kept:
        write("site/" + name, "kept")
    write("site/Dockerfile", "FROM alpine\n# not instance/a\nCOPY . /app\n")
    search = "grep -rl kept /app"
    lines = [f"docker run --rm $(docker build -q site) {search}", f"docker run --rm -v ./site:/app alpine {search}"]
    lines += ["tar cf a.tar site", "cp -r site /tmp/x", "grep -r Zq7 .", "cd site; cat *"]
    rows, _ = assert_clean(lines, tmp_path / "a.cast")
    assert [sorted(row["out"].split()) for row in rows[:2]] == [["/app/" + name for name in kept]] * 2
    assert any("site/instance" in note and "ignore file" in note for note in rows[0]["notes"])


@pytest.mark.parametrize(
    ("steps", "name"),
    [
        ("COPY dist /a/dist", "dist/lib/b.js"),
        ('COPY . .\nCMD ["node", "dist/main.js"]', "dist/lib/b.js"),
        ("ARG JAR=target/*.jar\nCOPY ${JAR} ./", "a.jar"),
        ("COPY *.jar ./", "b.jar"),
        ("COPY data data", "data/a.db"),
    ],
)
def test_a_build_gets_the_ignored_files_that_it_names(steps, name):
    write(".gitignore", "dist\ntarget/\n*.jar\n*.db\n")
    for path in ["dist/lib/b.js", "dist/package.json", "target/a.jar", "b.jar", "data/a.db"]:
        write(path, "built")
    write("Dockerfile", f"FROM alpine\nWORKDIR /a\n{steps}\n")
    lines = [f"docker run --rm $(docker build -q .) cat {name}"]
    assert sandbox(lines)[0][0]["out"] == "built"


def test_a_copy_announces_what_it_leaves_out(project, tmp_path):
    write("pull.yaml", SECRET % ("pull", MARKER))
    lines = ["docker build -q -f app/Dockerfile .", "docker run --rm -v $PWD:/x alpine true", "cp -r . /tmp/x"]
    rows, _ = assert_clean(lines, tmp_path / "a.cast")
    assert [row["exit"] for row in rows] == [0, 0, 0]
    for name, reason in [(".git", "version control"), ("pull", "secrets")]:
        assert any(name in note and reason in note for note in rows[0]["notes"]), name


def test_history_needs_a_grant_of_its_own(project):
    outputs = [sandbox(["cat .git/logs/HEAD"], "--allow-read", path)[0][0]["out"] for path in [".", ".git"]]
    assert outputs == ["", f"a: {MARKER}\n"]


def test_helm_records_only_what_it_uses(project, tmp_path):
    for name in ["values-prod.yaml", "ci/test-values.yaml", "README.md", "files/unused.conf"]:
        write(f"chart/{name}", f"a: {MARKER}\n")
    write("chart/files/used.conf", "wanted")
    write("chart/templates/b.yaml", MANIFEST % "b" + 'data: {a: {{ .Files.Get (printf "files/%s.conf" "used") }} }')
    lines = ["helm template chart", "helm lint chart --with-subcharts", "helm show chart chart", "helm install a chart"]
    rows, notices = assert_clean([*lines, "kubectl get configmap b -o jsonpath={.data.a}"], tmp_path / "a.cast")
    assert ([row["exit"] for row in rows], rows[-1]["out"]) == ([0] * 5, "wanted")
    assert notices == "kubestep: read into the transcript: chart/files/used.conf\n"
    assert MARKER in sandbox(["helm show readme chart"])[0][0]["out"]


def test_listings_and_searches_record_no_other_contents(tmp_path):
    write("docs/diary.txt", MARKER)
    write("docs/todo.txt", "needle\n")
    lines = ["ls -lR", "find . -size -2k", "du -a", "echo */*", "grep -rc needle .", "stat docs/diary.txt"]
    rows, _ = assert_clean([*lines, "test -s docs/diary.txt", "rm docs/diary.txt", "rm -r docs"], tmp_path / "a.cast")
    assert [row["exit"] for row in rows] == [0] * 9
    assert rows[4]["out"].endswith("./docs/diary.txt:0\n./docs/todo.txt:1\n")
    assert Path("docs/diary.txt").read_text() == MARKER


def test_a_glob_records_only_the_names_that_match(tmp_path):
    write(MARKER + ".txt", "")
    write("a.yaml", "")
    assert assert_clean(["echo *.yaml x[0]"], tmp_path / "a.cast")[0][0]["out"] == "a.yaml x[0]\n"


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("kubectl apply -f k8s && kubectl get secret tls -o jsonpath={.data.a} | base64 -d", "k8s/tls.yaml"),
        ("cd k8s; for f in *; do cat $f; done", "k8s/tls.yaml"),
        ("helm template chart -s templates/tls.yaml", "chart/templates/tls.yaml"),
        ("helm template chart -s templates/files.yaml", "chart/certs/tls.key"),
        ("helm package chart && helm template chart-1.0.0.tgz -s templates/files.yaml", "chart/files/app.env"),
        ("docker run --rm -v ./certs:/certs alpine cat /certs/server.key", "certs/server.key"),
        ("docker run --rm $(docker build -q -f .docker/Dockerfile .) cat /certs/server.key", "certs/server.key"),
        ("kubectl create secret generic a --from-file=certs --dry-run=client && cat certs/*", "certs/server.key"),
    ],
)
def test_a_secret_that_a_command_uses_is_read_with_a_notice(line, name):
    write("chart/Chart.yaml", CHART % "chart")
    write(".docker/Dockerfile", "FROM alpine\nCOPY certs/ /certs\n")
    write("chart/files/app.env", f"A={MARKER}\n")
    template = 'a: {{ .Files.Get "files/app.env" | quote }}\nb: {{ .Files.Get "certs/tls.key" | quote }}\n'
    write("chart/templates/files.yaml", template)
    for path in ["k8s/tls.yaml", "chart/templates/tls.yaml"]:
        write(path, TLS_SECRET)
    for path in ["certs/server.key", "chart/certs/tls.key"]:
        write(path, key())
    row = sandbox([line])[0][0]
    assert (row["exit"], MARKER in row["out"]) == (0, True), row
    assert [note for note in row["notes"] if "did not read" in note] == []
    assert any(name in note and "may hold secrets" in note for note in row["notes"])


def test_files_that_only_resemble_secrets_are_copied():
    files = {
        ".npmrc": "save-exact=true\n//registry.example/:_authToken=${NPM_TOKEN}\n",
        "verify.key": "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----\n",
        "README.md": key("OPENSSH ").replace(MARKER, "<paste your key>"),
        "secret.yaml": SECRET % ("a", "{{ .Values.a }}"),
        "secrets.py": "import os\n",
        "terraform.tfvars.example": "token = 1\n",
    }
    for name, text in files.items():
        write("app/" + name, text)
    write("app/Dockerfile", "FROM alpine\nCOPY . /app\n")
    rows, notices = sandbox(["docker run --rm $(docker build -q app) ls -A /app"])
    assert set(rows[0]["out"].split()) == {*files, "Dockerfile"}
    assert "did not read" not in notices


def test_uploads_follow_the_rules_for_walks():
    files = {"site/a.txt": "needle\n", "site/b.txt": MARKER, "site/.env": f"needle={MARKER}\n"}
    with Web() as web:
        for name, text in files.items():
            web.post("upload", name=name, data=base64.b64encode(text.encode()).decode())
        with pytest.raises(Refused, match="400"):
            web.post("upload", name="site/.git/HEAD", data="")
        assert web.output("sandbox", "echo s*/*.txt; find site -name 'a*'") == "site/a.txt site/b.txt\nsite/a.txt\n"
        assert web.output("sandbox", "grep -r needle site").startswith("site/a.txt:needle\n")
        assert web.output("sandbox", "rm site/b*; ls site") == "a.txt\n"
    recorded = "".join(path.read_text() for path in Path(os.environ["XDG_STATE_HOME"]).rglob("*.cast"))
    assert ("needle" in recorded, MARKER in recorded) == (True, False)


def test_a_released_transcript_has_only_the_listings_that_it_asked_for():
    """Up to 0.6.0, `ls DIR` recorded names only, `test -f` read the file, and a glob did not see the disk."""
    author()
    write("k8s/a", "legacy\n")
    condition = "test -f k8s/a && test $(ls k8s) = a && ls && echo * && grep -q legacy k8s/a && "
    cast = read(learn([condition + line if "run one" in line else line for line in SOLUTION]))
    next(record for record in cast.lines if record["line"].startswith(condition))["files"] = [
        {"path": "k8s/a", "text": "legacy\n"},
        {"path": "k8s", "problem": "is a directory"},
        {"path": "k8s/", "text": "a\n"},
    ]
    write("old.cast", cast.sealed())
    assert verdict(grade("old.cast", *MINE)[0])[1:] == (10, 10, True)
