"""Lessons, questions and the sandbox read one world format."""

import json

import pytest
from class_client import write_course
from support import MINE, author, edit_yaml, grade, run, verdict, write

WORLD = """base: minikube
nodes: [main, {name: extra, labels: {disk: ssd}}]
files: [note.txt]
objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}]
commands: kubectl create configmap second --from-file=note.txt
"""


def lesson(world):
    step = {"id": "a", "kind": "question", "form": "number", "answer": {"count": "kubectl get nodes -o name"}}
    fields = {"format": 1, "id": "own", "version": 1, "title": "T", "minutes": 1, "world": world, "steps": [step]}
    write("own/lesson.yaml", json.dumps(fields))
    write("own/en.md", "# T\n## a: A\n? How many?\n### explain\nSo many.\n")


def test_a_sandbox_records_its_whole_world():
    write("own/note.txt", "hello")
    line = "k get no -l disk=ssd -o name; k get cm/first sc/standard -o name; k get cm second -o jsonpath={.data}"
    result = run("sandbox", "--world", write("own/w.yaml", WORLD), "--record", "a.cast", "-c", line)
    assert result.stdout == 'node/extra\nconfigmap/first\nstorageclass.storage.k8s.io/standard\n{"note.txt":"hello"}'
    assert "note.txt" in result.stderr
    write("own/w.yaml", "")
    assert grade("a.cast")[0]["status"] == "verified"


def test_a_world_file_is_shared_and_archived():
    write("own/w.yaml", "nodes: 2\n")
    lesson({"base": "w.yaml", "commands": "kubectl create configmap a"})
    question = "{id: q, world: lesson.yaml, form: word, ask: A, answer: {output: 'k get cm a -o name'}, explain: B}"
    write("own/questions.yaml", f"format: 1\nlesson: own\nquestions: [{question}]\n")
    report = run("check", "own", "--answers", "--warnings-as-errors")
    assert report.returncode == 0 and "a: 2" in report.stdout and "configmap/a" in report.stdout, report.stdout
    assert run("sandbox", "--world", "own/lesson.yaml", "-c", "kubectl get cm a").returncode == 0
    run("learn", "own", "--record", "a.cast", lines=["2", ""])
    run("quiz", "--lessons", "own", "--record", "b.cast", lines=["configmap/a"])
    run("archive", "own")
    write("own/w.yaml", "nodes: 3\n")
    assert list(map(verdict, grade("a.cast", "b.cast", "--lessons", "own"))) == [("verified", 1, 1, True)] * 2


def test_a_lesson_takes_an_exported_world():
    write("own/w.yaml", run("worlds", "single").stdout)
    lesson("w.yaml")
    assert run("learn", "own", lines=["1", ""]).returncode == 0


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("base: w.yaml", "not in a cycle"),
        ("base: ha\nnodes: [a]", "line 2: nodes: expected 3 to"),
        ("nodes:\n- {name: a, cpu: much}", "line 2: nodes[0].cpu must be a quantity"),
        ("nodes: []", "w.yaml: nodes: expected at least one"),
        ("files: [{path: /, text: a}]", "needs a file name"),
        ("prompt: nowhere", "unknown machine nowhere"),
        ("files: [../outside]", "not found"),
    ],
)
def test_an_invalid_world(text, error):
    write("outside", "")
    result = run("sandbox", "--world", write("own/w.yaml", text), "-c", "true")
    assert result.returncode == 3 and error in result.stderr


SERVICE = "{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {ports: [{port: 80}], trafficDistribution: Near}}"
FAILING_SETUPS = [
    ("commands: kubectl get podz", "setup command failed"),
    ("objects: [{apiVersion: v1, kind: Pod, metadata: {name: a}}]", "cannot create Pod/a"),
    (f"objects: [{SERVICE}]", "Service/a has an invalid spec.trafficDistribution"),
]


@pytest.mark.parametrize(("text", "problem"), FAILING_SETUPS)
def test_a_world_whose_setup_fails_opens_with_a_warning(text, problem):
    result = run("sandbox", "--world", write("w.yaml", text), "--record", "a.cast", "-c", "kubectl get nodes")
    assert result.returncode == 0 and problem in result.stderr and "node-1" in result.stdout
    assert run("grade", "a.cast").returncode == 0
    checked = run("check", "w.yaml")
    assert checked.returncode == 1 and problem in checked.stdout
    assert run("check", write("good.yaml", "nodes: 1")).returncode == 0


@pytest.mark.parametrize("field", ["world", "before"])
def test_a_lesson_whose_setup_fails_opens_with_a_warning(field):
    author("intro one")
    assert "setup failed" not in run("learn", "demo", *MINE, lines=[""]).stdout
    changes = {
        "world": lambda lesson: lesson["world"].update(lines=["kubectl get podz"]),
        "before": lambda lesson: lesson["steps"][1].update(before=["kubectl get podz"]),
    }
    edit_yaml("mine/demo/lesson.yaml", changes[field])
    shown = run("learn", "demo", *MINE, lines=[""]).stdout
    assert shown.count("setup failed") == 1 and "podz" not in shown and "2/2" in shown
    assert "setup command failed" in run("check", "mine").stdout


def test_the_learners_own_change_causes_no_setup_warning():
    author("intro one")
    edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(before=["kubectl create cm a"]))
    assert "setup failed" not in run("learn", "demo", *MINE, lines=["kubectl create cm a", ""]).stdout


def test_an_exam_task_whose_setup_fails_warns_once():
    write_course()
    edit_yaml("mine/exam.yaml", lambda bank: bank["tasks"][0].update(before=["kubectl get podz"]))
    assert run("exam", *MINE, lines=["true", "true"]).stdout.count("setup failed") == 1


@pytest.mark.parametrize(
    ("world", "resolves"),
    [("nodes: 1", True), ("machines: [{name: a}]", True), ("machines: [{name: a}]\ndns: false", False)],
)
def test_service_names_resolve_unless_a_world_turns_dns_off(world, resolves):
    lines = ["kubectl run web --image=nginx --port=80 --expose", "kubectl exec web -- curl -s web.default"]
    result = run("sandbox", "--world", write("w.yaml", world), "--record", "a.cast", lines=lines)
    assert ("Welcome to nginx" in result.stdout) == resolves
    assert grade("a.cast")[0]["screen"] == "same"


def test_a_world_names_its_sources_and_reads_no_credentials(monkeypatch, tmp_path):
    def include(name):
        write(f"own/{name}", "PRIVATE")
        world = write("own/w.yaml", f"base: single\nfiles: [{{path: a, from: {name}}}]")
        return run("sandbox", "--world", world, "--record", f"{len(name)}.cast", "-c", "cat a")

    monkeypatch.setenv("HOME", str(tmp_path / "own"))
    assert "diary.txt" in include("diary.txt").stderr
    for name in (".netrc", ".kube/config"):
        result = include(name)
        assert result.returncode == 3 and name in result.stderr and "PRIVATE" not in result.stdout
    (tmp_path / "own/link").hardlink_to(tmp_path / "own/.netrc")
    assert include("link").returncode == 3
