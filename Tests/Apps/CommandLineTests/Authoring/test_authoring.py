"""An outside author writes, checks, assigns and grades a lesson folder."""

import re
import shutil
import subprocess
from pathlib import Path

import pexpect
import pytest
from support import KUBESTEP, ROOT, author, grade, read, repeats, run, terminal, verdict, write

MANUAL = (ROOT / "docs/reference/practice-files.md").read_text()
SOLUTION = ["", "2", "", "kubectl scale deployment web --replicas=3", *[""] * 5]
FULL = ("verified", 4, 4, True)


def succeed(*words, lines=()):
    result = run(*words, lines=lines)
    assert result.returncode == 0, result.stdout + result.stderr
    return result.stdout


def replace(path, old, new):
    """Edits a file and returns the place of the edit."""
    text = Path(path).read_text()
    write(path, text.replace(old, new))
    line = text[: text.index(old)].count("\n") + 1
    return f"{path}:{line}:"


@pytest.mark.slow
@pytest.mark.parametrize(("folder", "language"), [("a/My Lesson_1/", "en"), ("第一课", "zh-Hans"), (".", "en")])
def test_the_skeleton_checks_runs_and_grades(folder, language):
    succeed("new", "lesson", folder, "--lang", language)
    assert {path.name for path in Path(folder).iterdir()} == {"lesson.yaml", "lesson.schema.json", f"{language}.md"}
    assert succeed("check", folder).startswith("ok ")
    other = "zh-Hans" if language == "en" else "en"
    succeed("learn", folder, "--lang", other, "--record", "a.cast", lines=SOLUTION)
    assert verdict(grade("a.cast", "--lessons", folder)[0]) == FULL


def test_new_overwrites_nothing():
    write("mine/lesson.yaml", "Mine.")
    assert run("new", "lesson", "mine").returncode == 2
    assert [path.read_text() for path in Path("mine").iterdir()] == ["Mine."]


@pytest.mark.parametrize("name", ["scaling", "selectors"])
def test_grading_needs_the_folder(name, monkeypatch):
    monkeypatch.delenv("KUBESTEP_LESSONS")
    succeed("new", "lesson", name)
    succeed("learn", name, "--record", "a.cast", lines=SOLUTION)
    cast = read("a.cast")
    cast.start["setup"]["lesson"] = f"./{name}"
    for row in grade("a.cast", write("b.cast", cast.sealed())):
        assert row["status"] == "unverified" and "--lessons FOLDER" in row["problem"]
    for folder in (name, "."):
        monkeypatch.setenv("KUBESTEP_LESSONS", folder)
        assert verdict(grade("a.cast")[0]) == FULL


@pytest.mark.slow
@pytest.mark.parametrize("archived", repeats("all", "all/one"))
def test_the_archive_moves_with_the_lesson(archived):
    succeed("new", "lesson", "all/one", "--lang", "zh-Hans")
    succeed("learn", "all/one", "--record", "a.cast", lines=SOLUTION)
    succeed("archive", archived)
    shutil.move("all/one", "all/renamed")
    succeed("archive", "--lessons", "all/renamed", "--check")
    replace("all/renamed/lesson.yaml", "equals: 3", "equals: 5")
    for folder in ("all", "all/renamed"):
        assert verdict(grade("a.cast", "--lessons", folder)[0]) == FULL


@pytest.mark.parametrize("name", ["./selectors", "Week 1"])
def test_an_assignment_names_a_folder(name):
    write("class/a.yaml", f"format: 1\nid: week1\nlesson: {name}\n")
    start = ["start", "class/a.yaml", "--learner", "s1", "--record", "a.cast"]
    assert "class/a.yaml:3:" in run(*start).stderr
    succeed("new", "lesson", f"class/{name}")
    assert run(*start, lines=SOLUTION[:3]).returncode == 1
    succeed(*start, lines=SOLUTION[3:])
    assert verdict(grade("a.cast", "--assignment", "class/a.yaml")[0]) == FULL


def test_progress_is_apart_from_the_built_in_course():
    succeed("new", "lesson", "all/selectors")
    for name, step in [("all/selectors", "1/5"), ("selectors", "1/18"), ("all", "2/5"), ("selectors", "2/18")]:
        child = terminal("learn", name)
        child.expect(r"selectors (\d+/\d+) \S+ ")
        assert child.match[1] == step
        child.sendline("")
        child.expect(r"selectors \d+/\d+ \S+ ")
        child.sendline("quit")
        child.expect(pexpect.EOF)


@pytest.mark.slow
def test_the_manuals_questions_need_no_other_file():
    succeed("new", "lesson", "scaling")
    write("scaling/questions.yaml", re.search(r"```yaml\n(format: 1\n.*?)```", MANUAL, re.DOTALL)[1])
    assert "practice: 1 questions" in succeed("check", "scaling")
    quiz = ["quiz", "--lessons", "scaling"]
    pods = int(re.search(r"has (\d) Pods", run(*quiz).stdout)[1])
    succeed(*quiz, "--record", "a.cast", lines=[str(pods + 2)])
    for mode in ("exam", "interview"):
        assert run(mode, "--lessons", "scaling").returncode == 3
    succeed("archive", "scaling")
    Path("scaling/questions.yaml").unlink()
    assert verdict(grade("a.cast", "--lessons", "scaling")[0]) == ("verified", 1, 1, True)


def test_style_rules_bind_only_the_built_in_course(monkeypatch):
    author("one")
    assert "warn  demo: mine/demo/en.md:2:" in succeed("check", "mine")
    monkeypatch.delenv("KUBESTEP_LESSONS")
    shutil.copytree("mine", "installed/lessons")
    binary = shutil.copy(KUBESTEP, "installed")
    built_in = subprocess.run([binary, "check"], capture_output=True, text=True, check=False)
    Path(binary).unlink()
    for result in (built_in, run("check", "mine", "--strict")):
        assert result.returncode == 1 and "10 to 20 steps" in result.stdout


@pytest.mark.parametrize(
    ("file", "old", "new", "status"),
    [
        ("lesson.yaml", "minutes: 5", "minutes: five", 3),
        ("lesson.yaml", "nodes: 2", "objects: [missing.yaml]", 3),
        ("lesson.yaml", "id: summary", "id: end", 1),
        ("en.md", "## scale: ", "## scale ", 3),
    ],
)
def test_errors_name_the_real_path_and_line(file, old, new, status):
    succeed("new", "lesson", "all/one")
    place = replace(f"all/one/{file}", old, new)
    for words in (["all/one/"], ["all/one/en.md"], ["--lessons", "all"]):
        result = run("check", "--quick", *words)
        assert result.returncode == status and f" {place} " in result.stdout


def test_duplicate_ids_are_refused():
    succeed("new", "lesson", "all/one")
    shutil.copytree("all/one", "all/two")
    assert "all/two/lesson.yaml:4: id: duplicate lesson ID one, also used by all/one" in run("learn", "all").stderr


@pytest.mark.parametrize(
    ("markdown", "shown"),
    [
        ("Do:\n1. One\n   more\n2. Two", "Do:\n\n1. One more\n2. Two\n"),
        ("1) One\n1) Two\n\n1) Three", "1. One\n2. Two\n3. Three\n"),
        ("The port is\n80. It is open.", "The port is 80. It is open.\n"),
    ],
)
def test_numbered_lists_in_a_windows_file(markdown, shown):
    succeed("new", "lesson", "one")
    Path("one/en.md").write_text(f"# T\n## intro: T\n{markdown}\n", encoding="utf-8-sig", newline="\r\n")
    assert shown in run("learn", "one").stdout
