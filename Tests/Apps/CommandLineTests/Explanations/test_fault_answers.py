"""What `why` says about the library's faults under other names, and after their repair."""

import json
import re
import subprocess

import pytest
from support import KUBESTEP, write
from test_cases import evidence
from test_faults import LIBRARY

EVERYDAY = {"target-port-omitted", "selector-wrong-value"}
FAULTS = [
    pytest.param(task, fault, id=fault["id"], marks=[] if fault["id"] in EVERYDAY else [pytest.mark.full])
    for task in LIBRARY
    for fault in task["faults"]
]


def listed(value):
    return [value] if isinstance(value, str) else value


def filled(task, fault, name=None):
    """A fault's world, setup, symptom and solution, with the first value of each variable."""
    setup = json.dumps([task["world"], task.get("before", [])])
    if "replace" in fault:
        setup = setup.replace(json.dumps(fault["replace"])[1:-1], json.dumps(fault["with"])[1:-1])
    world, before = json.loads(setup)
    before = listed(before) + listed(fault.get("before", []))
    text = json.dumps([world, before, {**task, **fault}["symptom"], listed(fault["solution"])])
    values = {key: listed(value)[0] for key, value in {**task["vars"], **fault.get("vars", {})}.items()}
    values |= {"a": 1, "b": 2} | (dict.fromkeys(["app", "job", "robot"], name) if name else {})
    for key, value in reversed(values.items()):
        text = text.replace(f"<{key}>", json.dumps(str(value))[1:-1])
    return json.loads(text)


def outputs(world, before, lines):
    """What each line prints in a lesson with that world."""
    steps = [{"id": "a", "kind": "text"}, {"id": "b", "kind": "text"}]
    lesson = {"format": 1, "id": "demo", "version": 1, "title": "Demo", "minutes": 1, "steps": steps}
    write("demo/lesson.yaml", json.dumps({**lesson, "hostedDNS": True, "world": world}))
    write("demo/en.md", "# Demo\n## a: Step\nText.\n## b: Step\nText.\n")
    typed = "\necho @$((1+1))@\n".join(["\n".join(before) or "true", *lines, "quit\n"])
    command = [KUBESTEP, "learn", "demo", "--lessons", "demo"]
    text = subprocess.run(
        command, input=typed, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=300, check=False
    ).stdout
    parts = text.split("@2@\n")[1:-1]
    assert len(parts) == len(lines), text
    return [re.sub(r"(?m)^kubestep[^>\n]*> .*\n", "", part) for part in parts]


@pytest.mark.parametrize(("task", "fault"), FAULTS)
def test_names_change_no_diagnosis_and_no_picture(task, fault):
    def diagnosis(name):
        world, before, symptom, _ = filled(task, fault, name)
        text = "".join(outputs(world, before, [symptom, "why", "picture cause"])[1:])
        # Hashes and shortened names depend on the name, and the layout on their length.
        text = re.sub(r"-[b-df-hj-np-tv-z2-9]{5,10}\b|\b[0-9a-f]{12,}|\S*…\S*", "", text.replace(name, "NAME"))
        return sorted(re.findall(r"[A-Za-z]+", text))

    plain = diagnosis("cherries-and-berries")
    assert "Cause" in plain
    assert diagnosis("cpu-selector-warning") == plain


@pytest.mark.parametrize(("task", "fault"), FAULTS)
def test_a_repair_is_confirmed_and_changes_the_evidence(task, fault):
    world, before, symptom, solution = filled(task, fault)
    _, answer, _, again = outputs(world, before, [symptom, "why", "kubectl create configmap unrelated", "why"])
    assert "Repaired" not in again
    at_once = outputs(world, before, [symptom, "why", "\n".join(solution), "why"])[3]
    assert at_once.startswith(("Repaired: ", "Waiting: ")) and "unknown" not in at_once, answer + at_once
    clues = [(command, comment) for command, comment in evidence(answer) if comment] or evidence(answer)
    lines = [symptom, "why", "\n".join([*solution, "sleep 60"]), "why", *(command for command, _ in clues)]
    verdict, *printed = outputs(world, before, lines)[3:]
    assert verdict.startswith("Repaired: ") and "Cause: " not in verdict, answer + verdict
    if not clues[0][1]:
        assert printed != outputs(world, before, [symptom, *lines[4:]])[1:], answer
        return
    assert any(
        (comment.removesuffix("…").partition(": ")[2] in text) != comment.startswith("look for")
        for (_, comment), text in zip(clues, printed, strict=True)
    ), answer
