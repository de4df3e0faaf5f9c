"""Runs the program as a user would, in the test's own folder."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pexpect
import pytest
import yaml
from cast import Cast

ROOT = Path(__file__).resolve().parents[3]
DECODERS = [
    path
    for target in ("CourseFormat", "Assignments", "Judging", "LessonContent", "PracticeSessions", "LessonProofs")
    for path in ROOT.glob(f"Sources/*/{target}/**/*.swift")
]
RELEASES = Path(__file__).resolve().parent / "Releases"
FIXTURES = RELEASES.with_name("Fixtures")


def built(*options):
    """The program that `make run` uses, which is built first if it is out of date."""
    folder = subprocess.check_output([ROOT / "scripts/build", "auto", *options], text=True).strip()
    return ROOT / folder / "kubestep"


KUBESTEP = os.path.abspath(os.environ.get("KUBESTEP") or built())
DEVELOPMENT_COMMANDS = ["bench", "fuzz", "integrity", "oracle"]


def run(*words, lines=()):
    text = "".join(line + "\n" for line in lines)
    program = KUBESTEP + "-dev" if words and words[0] in DEVELOPMENT_COMMANDS else KUBESTEP
    command = [program, *map(str, words)]
    return subprocess.run(command, input=text, capture_output=True, text=True, timeout=300, check=False)


def repeats(first, *others):
    """Parameters for a test of one behavior: only `make test-full` runs it with the others."""
    rows = [row if isinstance(row, tuple) else (row,) for row in others]
    return [first, *(pytest.param(*row, marks=pytest.mark.full) for row in rows)]


def grade(*words):
    return json.loads(run("grade", "--format", "json", *words).stdout)


def verdict(row):
    return row["status"], row["score"], row["maximum"], row["passed"]


def remarks(row):
    return {remark["code"]: remark["message"] for remark in row["remarks"]}


def read(path):
    return Cast(Path(path).read_text())


def write(path, text):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_text(text)
    return path


def terminal(*words):
    child = pexpect.spawn(KUBESTEP, list(map(str, words)), encoding="utf-8", timeout=60, dimensions=(40, 200))
    child.delaybeforesend = None
    return child


def copy_course():
    return Path(shutil.copytree(ROOT / "lessons", "lessons"))


def edit_yaml(path, change):
    data = yaml.safe_load(Path(path).read_text())
    change(data)
    write(path, json.dumps(data, ensure_ascii=False))


def pod_task(name):
    return {"kind": "task", "checks": [{"object": f"pod/{name}"}], "hints": [], "solution": start_pod(name)}


def start_pod(name):
    return f"kubectl run {name} --image=nginx"


STEPS = {
    "intro": {"kind": "text"},
    "aside": {"kind": "text"},
    "one": pod_task("one"),
    "two": pod_task("two"),
    "three": pod_task("three"),
    "ask": {"kind": "question", "form": "choice", "points": 2, "answer": {"known": "b"}},
    "label": {**pod_task("x"), "checks": [{"count": "pods", "selector": "seen=1", "equals": 1}]},
    "summary": {"kind": "text"},
}
USUAL = "intro one ask two summary"
SOLUTION = ["", start_pod("one"), "", "agent", "", start_pod("two"), "", ""]
MINE = ["--lessons", "mine"]


def author(steps=USUAL, prose="Read this.", choice="agent"):
    """Writes an outside author's course with one lesson, `demo`."""
    title = {"en": "Demo", "zh-Hans": "演示"}
    entry = {"id": "demo", "folder": "demo", "title": title, "present": True}
    write("mine/course.yaml", json.dumps({"format": 1, "title": title, "lessons": [entry]}))
    world = {"nodes": 1, "age": 1, "lines": ["kubectl create deployment web --image=nginx --replicas=2"]}
    lesson = {"format": 1, "id": "demo", "version": 1, "title": title, "minutes": 1, "world": world}
    write("mine/demo/lesson.yaml", json.dumps({**lesson, "steps": [{"id": s, **STEPS[s]} for s in steps.split()]}))
    choices = f"\na. scheduler\nb. {choice}\n"
    text = "# Demo\n" + "".join(f"## {s}: Step\n{prose}\n{choices if s == 'ask' else ''}" for s in steps.split())
    for language in title:
        write(f"mine/demo/{language}.md", text)


def learn(lines=SOLUTION, *words, path="a.cast"):
    run("learn", "demo", *MINE, "--record", path, *words, lines=lines)
    return path


def pod_names(text):
    return re.findall(r"web-\w+-\w+", text)
