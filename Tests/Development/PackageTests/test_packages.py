"""Uses each installation on a pseudo-terminal, outside the checkout."""

import http.client
import json
import re
import shutil
import zipfile
from pathlib import Path

import pexpect
import pytest
from installations import Installation, make_without_building, package, run

UP = "\033[A"
PROMPT = r"kubestep[^\s>]*>"


def enter(terminal: pexpect.spawn, keys: str, result: str, prompt: str = PROMPT) -> None:
    terminal.expect(prompt)
    terminal.send(keys + "\r")
    terminal.expect(result)


def finish(terminal: pexpect.spawn) -> int:
    terminal.expect(pexpect.EOF)
    return terminal.wait()


def grade(kubestep: Installation, *arguments: str) -> list[dict]:
    terminal = kubestep.spawn("grade", *arguments, "--format", "json", "--output", "grades.json")
    assert finish(terminal) in (0, 1, 4), terminal.before
    return json.loads((kubestep.home / "grades.json").read_text())


def test_line_editor(kubestep: Installation) -> None:
    with kubestep.spawn("sandbox") as terminal:
        enter(terminal, "kubect\tcreate namespace demo", "namespace/demo created")
        enter(terminal, UP + "2", "namespace/demo2 created")
        enter(terminal, "echo 你好\x7f们$((6*7))", "你们42")
        enter(terminal, "quit", "\n")
        assert finish(terminal) == 0


@pytest.mark.cases("image")
def test_line_editor_without_locale(kubestep: Installation) -> None:
    locales = kubestep.prefix / "../../usr/lib/locale"
    hidden = locales.rename(locales.with_name("hidden"))
    try:
        test_line_editor(kubestep)
    finally:
        hidden.rename(locales)


def test_live_view(kubestep: Installation) -> None:
    with kubestep.spawn("sandbox") as terminal:
        enter(terminal, "kubectl run web --image=nginx", "pod/web created")
        enter(terminal, "view", r"http://(127\.0\.0\.1:\d+)(/\w{32}/)")
        address, root = terminal.match.groups()
        connection = http.client.HTTPConnection(address, timeout=20)
        for path, status, text in ((root, 200, "LiveSource"), (root + "frames/1", 200, '"web"'), ("/", 403, "")):
            connection.request("GET", path)
            response = connection.getresponse()
            assert response.status == status and text in response.read().decode()
        enter(terminal, "quit", "\n")
        assert finish(terminal) == 0


def test_web(kubestep: Installation) -> None:
    with kubestep.spawn("web", "--no-open", "--address", "127.0.0.1:0") as server:
        server.expect(r"http://(127\.0\.0\.1:\d+)(/\w{32}/)")
        address, root = server.match.groups()
        connection = http.client.HTTPConnection(address, timeout=60)

        def post(action: str, **fields: str) -> dict:
            body = json.dumps({"session": "lesson/selectors", **fields})
            connection.request("POST", f"{root}api/{action}", body, {"X-Requested-With": "kubestep"})
            return json.load(connection.getresponse())

        connection.request("GET", root)
        assert "startTutor" in connection.getresponse().read().decode()
        position = post("open")["position"]
        while (state := post("input", id="1", text="", position=position))["outcome"] == "running":
            pass
        assert state["prompt"].startswith("selectors 2/")
        server.sendintr()
        assert finish(server) == 130


def test_edit(kubestep: Installation) -> None:
    with kubestep.spawn("sandbox") as terminal:
        enter(terminal, "kubectl create configmap demo --from-literal=color=green", "created")
        enter(terminal, "kubectl edit configmap demo", "color.*green")
        terminal.send(":%s/green/蓝色/\r:wq\r")
        terminal.expect("configmap/demo edited")
        enter(terminal, "kubectl get configmap demo -o yaml", "color: 蓝色")


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_lesson_is_resumed_and_graded(kubestep: Installation, language: str) -> None:
    lesson = ["learn", "selectors", "--lang", language, "--learner", "s01", "--record", "work.cast"]
    prompt = r"selectors \d+/\d+[^\n]*[>?？]"
    for page in (2, 3):
        with kubestep.spawn(*lesson) as terminal:
            if page == 3:
                enter(terminal, "3", "plain", prompt)
            enter(terminal, "", rf"{page}/\d+", prompt)
            enter(terminal, "quit", "\n", prompt)
            finish(terminal)
    assert any((kubestep.home / ".local/state/kubestep").rglob("*.cast"))
    (row,) = grade(kubestep, "work.cast")
    assert (row["learner"], row["lesson"], row["status"]) == ("s01", "selectors", "verified")


def test_sample_class_with_gb18030_roster(kubestep: Installation) -> None:
    assert (kubestep.manual / "docs/reference/grading.md").is_file()
    assert (kubestep.manual / "docs/teaching.md").is_file()
    assert (kubestep.manual / "SECURITY.md").is_file()
    shutil.copytree(kubestep.manual / "transcripts", kubestep.home, dirs_exist_ok=True)
    roster = kubestep.home / "roster.csv"
    roster.write_text(roster.read_text("utf-8"), "gb18030")
    options = ["--assignment", "assignment.yaml", "--roster", "roster.csv", "--encoding", "gb18030"]
    rows = grade(kubestep, "generated-class.zip", *options)
    assert [(row["name"], row["passed"]) for row in rows if row["learner"] == "s03"] == [("示例学生03", True)]


@pytest.mark.cases("image")
@pytest.mark.parametrize(("name", "encoding"), [("示例学生", "gb18030"), ("exposé", "cp437")])
def test_zip_names(kubestep: Installation, name: str, encoding: str) -> None:
    # zipfile writes only ASCII and UTF-8 names.
    placeholder = "#" * len(name.encode(encoding)) + ".cast"
    path = kubestep.home / "class.zip"
    with zipfile.ZipFile(path, "w") as archive:
        archive.write(kubestep.manual / "transcripts/sandbox-shell.cast", placeholder)
    path.write_bytes(path.read_bytes().replace(placeholder.encode(), f"{name}.cast".encode(encoding)))
    assert [row["file"] for row in grade(kubestep, "class.zip", "--encoding", encoding)] == [f"class.zip/{name}.cast"]


@pytest.mark.cases("archive", "deb", "install", "clone")
@pytest.mark.parametrize(
    ("shell", "path"),
    [
        ("bash", "bash-completion/completions/kubestep"),
        ("zsh", "zsh/site-functions/_kubestep"),
        ("fish", "fish/vendor_completions.d/kubestep.fish"),
    ],
)
def test_completion_parses(kubestep: Installation, shell: str, path: str) -> None:
    script = kubestep.prefix / "share" / path
    assert "sandbox" in script.read_text()
    assert run(shell, "-n", script) == ""


def test_only_the_program_is_installed(kubestep: Installation) -> None:
    assert [path.name for path in (kubestep.prefix / "bin").iterdir()] == ["kubestep"]


@pytest.mark.cases("archive", "deb", "wheel", "image")
def test_notices(kubestep: Installation) -> None:
    text = (kubestep.manual / "copyright").read_text()
    headings = " ".join(re.findall("^===== (.*) =====$", text, re.M))
    for name in ("Swift runtime", "swift-argument-parser", "swift-collections", "libedit", "libyaml", "zlib", "gcc"):
        assert name in headings
    assert "libevent" in headings and "libarchive" in text
    assert "codemirror" in headings and "Marijn Haverbeke" in text


@pytest.mark.cases("image")
def test_image_notices(kubestep: Installation) -> None:
    text = (kubestep.manual / "copyright").read_text()
    assert {"glibc", "vim", "ncurses", "tzdata"} <= set(re.findall("^===== Source package (.*?)=", text, re.M))
    assert "GNU LESSER GENERAL PUBLIC LICENSE" in text


@pytest.mark.cases("deb")
def test_binary_fits_ubuntu_22_04(kubestep: Installation) -> None:
    binary = kubestep.prefix / "bin/kubestep"
    versions = run("readelf", "--version-info", binary)
    minor = max(map(int, re.findall(r"GLIBC_2\.(\d+)", versions)))
    assert run("dpkg-deb", "--field", package("*.deb"), "Depends") == f"libc6 (>= 2.{minor})\n"
    assert f"manylinux_2_{minor}_" in package("*.whl").name
    assert minor <= 35 and "DT_RELR" not in versions, "build the packages on Debian 12 or Ubuntu 22.04"


@pytest.mark.cases("deb")
def test_binary_is_lean(kubestep: Installation) -> None:
    binary = kubestep.prefix / "bin/kubestep"
    assert not re.search(r"\.symtab|\.debug_", run("readelf", "--wide", "--section-headers", binary)), "not stripped"
    # Importing Foundation instead of FoundationEssentials links ICU, whose data is named like icudt74l.
    assert not re.search(rb"icudt\d+[lb]", binary.read_bytes()), "the binary contains ICU data"


@pytest.mark.cases("install")
def test_destdir_and_uninstall(kubestep: Installation, tmp_path: Path) -> None:
    variables = [f"DESTDIR={tmp_path}", f"PREFIX={kubestep.home}"]
    make_without_building("install", *variables)
    binaries = Path(f"{tmp_path}{kubestep.home}/bin")
    assert (binaries / "kubestep").is_file() and not any(kubestep.home.iterdir())
    (binaries / "other").touch()
    make_without_building("uninstall", *variables)
    assert [path.name for path in tmp_path.rglob("*") if path.is_file()] == ["other"]


@pytest.mark.cases("archive")
def test_checksums_cover_every_package(kubestep: Installation) -> None:
    folder = package("SHA256SUMS").parent
    checked = run("env", "--chdir", folder, "LC_ALL=C", "sha256sum", "--check", "SHA256SUMS").splitlines()
    assert sorted(checked) == sorted(f"{path.name}: OK" for path in folder.glob("kubestep*"))
