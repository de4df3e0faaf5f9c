"""Lessons, questions and the sandbox read one world format."""

import json

import pytest
from support import grade, run, verdict, write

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
        ("commands: kubectl get podz", "setup command failed"),
        ("objects: [{apiVersion: v1, kind: Pod, metadata: {name: a}}]", "cannot create Pod/a"),
    ],
)
def test_an_invalid_world(text, error):
    write("outside", "")
    result = run("sandbox", "--world", write("own/w.yaml", text), "-c", "true")
    assert result.returncode == 3 and error in result.stderr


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
