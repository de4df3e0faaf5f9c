"""The JSON Schemas have the fields and values of the decoders, and accept the built-in course."""

import json
import re
import subprocess
import sys
from functools import cache
from pathlib import Path

import jsonschema
import pytest
import yaml
from support import DECODERS, ROOT, run, write

CHECKS = {
    "object": "pod/a", "output": "a", "objects": "pods", "container": "pod/a", "backends": "svc/a", "quota": "a",
    "request": "http://a", "ingress": "a", "egress": "a", "rolledOut": "ds/a", "gone": "pods", "happened": [],
    "routes": "a", "sourceRanges": "svc/a", "grantsOnlyTo": [], "permissions": "user/a", "serves": "http://a",
}  # fmt: skip
# Generated files, a mapping that has no schema of its own, and incidents.yaml.
WITHOUT_SCHEMA = ["format revisions", "subject number contents releases", "plain"]
WITHOUT_SCHEMA += ["format faults", "id target when change repair cause hints step"]


@cache
def schemas():
    return {name: json.loads(run("schema", name).stdout) for name in run("schema").stdout.split()}


def sets(value, key):
    if isinstance(value, list):
        return {found for item in value for found in sets(item, key)}
    if not isinstance(value, dict):
        return set()
    return sets(list(value.values()), key) | ({frozenset(value[key])} if key in value else set())


def expected(output, problem):
    lists = re.findall(problem + r"; expected one of (.*?)(?:, or a YAML file)?\n", output)
    return {frozenset(names.split(", ")) for names in lists}


def errors(steps):
    lesson = {"format": 1, "id": "own", "version": 1, "title": "T", "minutes": 1, "world": {"?": 1}}
    lesson["steps"] = [{"id": number, "kind": "text"} | step for number, step in enumerate(steps)]
    write("own/lesson.yaml", json.dumps(lesson))
    write("own/en.md", "# T\n")
    return run("check", "--quick", "own").stdout


def test_the_fields_are_those_of_the_decoders():
    """A decoder lists its fields in the source, or puts them together and names them in its error."""
    source = "".join(path.read_text() for path in DECODERS)
    lists = re.findall(r'\.only\(((?:\s*"\w+",?)+)\s*\)', source)
    decoders = {frozenset(re.findall(r"\w+", names)) for names in lists}
    steps = [{"kind": kind, "?": 1} for kind in ("text", "walk", "question", "task")]
    steps += [{"needs": [{head: value, "matches": 1, "?": 1}]} for head, value in CHECKS.items()]
    steps += [{"needs": [{"typed": "a", "?": 1}]}]
    steps += [{"world": {name: {"?": 1}}} for name in ("cluster", "clock", "network")]
    write("own/practice.yaml", "{format: 1, questions: [questions.yaml], tasks: [tasks.yaml]}")
    for name in ("questions", "tasks", "phrases"):
        write(f"own/{name}.yaml", '{format: 1, "?": 1}')
    output = errors([*steps, {"world": {"machines": [{"?": 1}]}}])
    result = run("check", write("a.yaml", 'format: 1\nid: a\nlesson: etcd\naccommodations: [{"?": 1}]\n'))
    decoders |= expected(output + result.stdout + result.stderr, r"unknown field(?: \?)?")
    assert sets(schemas(), "properties") == decoders - {frozenset(names.split()) for names in WITHOUT_SCHEMA}


def test_the_values_are_those_of_the_decoders():
    pauses = [{"id": "a", "event": {"change": "?"}}, {"id": "b", "event": {"does": "?"}}, {"details": ["?"]}]
    steps = [{"kind": "walk", "run": "a", "pauses": pauses}, {"kind": "question", "form": "?", "answer": 1}]
    output = errors([*steps, {"scene": "?"}, {"world": "?"}, {"world": {"kubernetes": "?"}}])
    values = expected(output, r"(?:value|world|release) \?")
    assert len(values) == 7
    assert values <= {frozenset(map(str, names)) for names in sets(schemas(), "enum")}


@pytest.mark.slow
def test_the_course_and_the_scaffold_are_valid():
    run("new", "lesson", "own")
    assert "$schema=lesson.schema.json" in Path("own/lesson.yaml").read_text()
    assert json.loads(Path("own/lesson.schema.json").read_text()) == schemas()["lesson"]
    course = ROOT / "lessons"
    files = [(path.stem, path) for path in course.rglob("*.yaml") if path.stem in schemas().keys() - {"claims"}]
    files += [("tasks", course / name) for name in yaml.safe_load((course / "practice.yaml").read_text())["tasks"]]
    assert len(files) > 100
    for name, path in [*files, ("lesson", Path("own/lesson.yaml"))]:
        found = jsonschema.Draft7Validator(schemas()[name]).iter_errors(yaml.load(path.read_text(), yaml.CSafeLoader))
        assert jsonschema.exceptions.best_match(found) is None, path


def test_every_field_has_a_description():
    def properties(value):
        if isinstance(value, dict):
            yield from value.get("properties", {}).items()
        for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else []:
            yield from properties(item)

    assert [name for name, field in properties(schemas()) if not field.get("description")] == []


def test_the_page_of_fields_is_current():
    """The script also fails if a field has no description, or a description has no field."""
    current = subprocess.check_output([sys.executable, ROOT / "scripts/field_tables.py"], text=True)
    assert current == (ROOT / "docs/reference/fields.md").read_text(), "run: make reference"


def test_the_published_files_are_current():
    files = (ROOT / "docs/schemas").iterdir()
    assert {path.name.removesuffix(".schema.json"): json.loads(path.read_text()) for path in files} == schemas()
