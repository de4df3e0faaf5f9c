"""One task, written as a lesson step, a quiz question and an exam task."""

import json

from support import run, write

SHOP = [
    "kubectl create deployment web --image=nginx:1.26",
    "kubectl expose deployment web --port=80",
    "kubectl create configmap notes",
    "kubectl create serviceaccount robot",
]


def task(checks, solution, setup=(), guards=True, **fields):
    world = {"nodes": 1, "age": 5, "lines": [*SHOP, *setup], **fields.pop("world", {})}
    extra = {"diagnosis": fields.pop("diagnosis", False)}
    step = {"id": "t", "kind": "task", "checks": [{"goal": "Done.", "when": checks}], "solution": solution}
    head = {"format": 1, "id": "demo", "version": 1, "title": "Demo", "minutes": 1, "guards": guards}
    write("demo/lesson.yaml", json.dumps({**head, "world": world, "steps": [{**step, **fields, **extra}]}))
    write("demo/en.md", "# Demo\n## t: Task\nDo it.\n### solved\nGood.\n")
    item = {"ask": "Do it.", "world": world, "marks": [{"words": "Done", "when": checks}], "solution": solution}
    bank = {"format": 1, "lesson": "demo"}
    write("demo/questions.yaml", json.dumps({**bank, "questions": [{"id": "q", **item, **fields}]}))
    write("demo/t.yaml", json.dumps({**bank, "tasks": [{"id": "x", "title": "T", "weight": 1, **item, **fields}]}))
    write("demo/practice.yaml", json.dumps({"format": 1, "tasks": ["t.yaml"], "guards": guards}))


def screen(mode, *lines, options=()):
    words = ["learn", "./demo"] if mode == "lesson" else [mode, "--lessons", "demo", "--seed", 1]
    result = run(*words, *options, lines=lines)
    assert result.returncode in (0, 1), result.stderr
    return " ".join(result.stdout.split())


def exam(*lines):
    return json.loads(screen("exam", *lines, options=["--json"]))["tasks"][0]
