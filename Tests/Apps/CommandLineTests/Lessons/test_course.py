"""Navigation in the built-in course, its sample transcripts, and the checks of screens and coverage."""

import json
import re
import shutil
from pathlib import Path

import pytest
import yaml
from support import (
    MINE,
    ROOT,
    SOLUTION,
    author,
    copy_course,
    edit_yaml,
    grade,
    learn,
    remarks,
    run,
    terminal,
    verdict,
    write,
)

LESSONS = [lesson["id"] for lesson in yaml.safe_load((ROOT / "lessons/course.yaml").read_text())["lessons"]]


@pytest.mark.parametrize("lesson", LESSONS)
def test_every_lesson_has_a_passing_sample(lesson):
    [row] = grade("--detail", shutil.copy(ROOT / f"transcripts/{lesson}.en.cast", "."))
    assert (row["lesson"], row["status"], row["passed"]) == (lesson, "verified", True)
    assert (row["screen"], row["divergence"]) == ("same", None), "run: scripts/rerecord"
    assert "published-inputs" in remarks(row), "a copy of a sample must be recognized"


def test_list_shows_tracks_and_prerequisites():
    core, deeper = run("lessons").stdout.split("Deeper lessons")
    row = r"(?m)^  ([a-z-]+) +\d+ min  "
    beginner = ["docker-and-kubernetes", "workloads", "manifests", "selectors", "services", "architecture", "ingress"]
    beginner += ["ship-your-app"]
    assert re.findall(row, core) == beginner
    assert re.findall(row, deeper) == LESSONS[8:]
    assert re.search(r"flannel .*after pod-network\)", deeper)
    assert not re.search(r"\b0\d\b", core + deeper)


def test_opening_names_missing_prerequisites():
    assert "open workloads" in run("learn", "jobs-and-quotas").stderr
    assert run("learn", "docker-and-kubernetes").stderr == ""


def test_previous_shows_the_earlier_cluster_and_keeps_the_score():
    author()
    detour = ["previous", "kubectl get pod one", "kubectl run two --image=nginx", "", "kubectl get pod one two"]
    lines = SOLUTION[:2] + detour + SOLUTION[2:]
    result = run("learn", "demo", *MINE, "--record", "b.cast", lines=lines)
    assert re.findall(r'pods "(\w+)" not found', result.stderr) == ["one", "two"]
    assert result.stdout.count("demo  2/5") == 2
    assert [verdict(row) for row in grade(learn(), "b.cast", *MINE)] == [("verified", 10, 10, True)] * 2


def test_previous_stops_at_the_first_pause():
    author()
    assert "first pause" in run("learn", "demo", *MINE, lines=["previous"]).stdout


@pytest.mark.parametrize("name", ["on", "sleep", "previous", "why", "placeholder", "plot"])
def test_help_explains(name):
    author()
    result = run("learn", "demo", *MINE, lines=[f"help {name}"])
    assert result.stderr == ""
    assert len(result.stdout) > len(run("learn", "demo", *MINE).stdout) + 30


@pytest.mark.parametrize("name", ["lessons", "quiz", "review", "interview", "exam", "glossary", "transcript", "quit"])
def test_help_explains_course_commands_in_the_sandbox(name):
    result = run("sandbox", "-c", f"help {name}")
    assert (result.returncode, result.stderr) == (0, "")
    assert result.stdout.strip()


def selectors_with(block):
    page = copy_course() / "05-selectors/en.md"
    page.write_text(page.read_text().replace("\n## not-equal", f"\n{block}\n## not-equal", 1))
    return run("check", "--quick", "--strict", "--lessons", "lessons", "selectors")


@pytest.mark.slow
def test_check_measures_screens():
    result = selectors_with("```\n" + "text\n" * 20 + "```\n")
    assert result.returncode == 1
    assert re.search(r"scene \(en, opening\) takes \d+ rows at 80 columns", result.stdout)


def test_key_lines(monkeypatch):
    author(prose="```console\n$ kubectl get deployments\n```")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][0].update(mark="web"))
    assert re.search(r"(?m)^  NAME .*\n» web ", run("learn", "demo", *MINE).stdout)
    monkeypatch.setenv("ACCESSIBLE", "1")
    assert "Key line: web " in run("learn", "demo", *MINE).stdout


def test_check_proves_coverage():
    author()
    topic = {"topic": "Pods", "fact": "A pod has containers.", "source": "Kubernetes concepts", "lesson": "demo"}
    for step, found in [("one", "1 topics covered"), ("nine", "Pods: demo has no step nine")]:
        write("mine/coverage.yaml", json.dumps({"format": 1, "topics": [{**topic, "step": step}]}))
        assert found in run("check", "--quick", *MINE).stdout


def test_no_lesson_quotes_another_text():
    assert [page for page in Path(ROOT, "lessons").glob("*/*.md") if re.search(r"(?m)^> ", page.read_text())] == []


def test_the_editor_opens_on_a_node(monkeypatch):
    write("editor", '#!/bin/sh\necho edited > "$1"\n')
    Path("editor").chmod(0o755)
    for name in ("EDITOR", "VISUAL"):
        monkeypatch.setenv(name, str(Path("editor").resolve()))
    child = terminal("sandbox")
    child.expect("> ")
    for line in ("ssh node-1", "vi /etc/motd"):
        child.sendline(line)
        child.expect("node-1.*[#$] ")
    child.sendline("cat /etc/motd")
    child.expect("edited")
    child.close()


def test_a_task_can_check_what_was_typed():
    author("intro one summary")
    checks = [{"typed": "kubectl get*"}, {"failed": False}]
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(checks=checks))
    for line, is_solved in [("kubectl get pods", True), ("kubectl get pdos", False), ("kubectl version", False)]:
        assert ("Solved." in run("learn", "demo", *MINE, lines=["", line]).stdout) == is_solved


def test_skip_runs_a_solution_on_the_machine_that_it_logs_in_to():
    text = run("learn", "etcd", "--step", "backup", lines=["skip"]).stdout
    assert "Snapshot saved at /opt/backup.db" in text and "No such file" not in text
