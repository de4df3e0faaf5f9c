"""Tasks that only need model time, and the cause of a failed command before a hint."""

import json
import re

import pytest
from support import MINE, author, edit_yaml, grade, run, verdict, write

TYPO = "kubectl run one --image=ngnix:1.27"
REPAIR = "kubectl set image pod/one one=nginx:1.27"
LOOK = "kubectl get pods"
READY = {"rolledOut": "pod/one"}
OFFER = re.compile(r"Type (sleep \d+) to let it pass")


def output(*words, lines):
    return " ".join(run(*words, lines=lines).stdout.split())


def lesson(*lines, **fields):
    author("one summary")
    edit_yaml("mine/demo/lesson.yaml", lambda data: data["steps"][0].update(checks=[READY], **fields))
    return output("learn", "demo", *MINE, "--record", "a.cast", lines=lines)


def practice(mode, *lines):
    author("one summary")
    task = {"ask": "A", "world": {"nodes": 1, "age": 1}, "solution": "true", "explain": "E"}
    task["marks"] = [{"words": "Ready", "when": [READY]}]
    head = {"format": 1, "lesson": "demo"}
    write("mine/q.yaml", json.dumps({**head, "questions": [{"id": "q", **task}]}))
    write("mine/t.yaml", json.dumps({**head, "tasks": [{"id": "t", "title": "T", "weight": 1, **task}]}))
    write("mine/practice.yaml", "format: 1\nquestions: [q.yaml]\ntasks: [t.yaml]\n")
    return output(mode, *MINE, "--seed", "1", lines=lines)


@pytest.mark.parametrize("line", ["done", "hint", "", LOOK])
def test_a_repair_in_back_off_gets_an_offer(line):
    assert OFFER.search(lesson(TYPO, REPAIR, line))


def test_the_offered_wait_solves_the_task_and_the_hint_is_free(tmp_path):
    lines = [TYPO, "sleep 330", REPAIR, "hint", "hint"]
    wait = OFFER.search(lesson(*lines))[1]
    (tmp_path / "a.cast").unlink()
    assert "Solved." in lesson(*lines, wait, "", "")
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 4, 4, True)


@pytest.mark.parametrize(
    "lines",
    [
        [],
        [TYPO],
        [TYPO, REPAIR, "undo"],
        ["kubectl run one --image=busybx -- sleep 20", "kubectl set image pod/one one=busybox"],
    ],
)
def test_waiting_is_no_substitute_for_a_repair(lines):
    text = lesson(*lines, "done")
    assert "Not yet." in text
    assert not OFFER.search(text)


def test_a_repeated_command_explains_why_nothing_changes():
    assert lesson(TYPO, LOOK, LOOK).count("simulated time is stopped") == 1


def test_a_quiz_task_offers_the_wait_and_credits_it_on_skip():
    text = practice("quiz", TYPO, REPAIR, LOOK, "done", "hint", "skip")
    assert len(OFFER.findall(text)) == 3
    assert "1 of 1 fully correct" in text


@pytest.mark.parametrize(
    ("lines", "percent"),
    [
        ([TYPO, "sleep 330", REPAIR], 100),
        ([TYPO], 0),
        (["kubectl run one --image=busybox -- sleep 35"], 0),
    ],
)
def test_an_exam_credits_only_what_lasts(lines, percent):
    assert f": {percent}%" in practice("exam", *lines, "submit", "yes")


BAD_YAML = [r"printf 'kind: Pod\n  apiVersion: v1\n' > p.yaml", "kubectl apply -f p.yaml"]
CAUSE = "Cause: Line 2 of p.yaml"


def test_the_cause_comes_before_a_requested_hint():
    assert re.search(CAUSE + ".*Solution", lesson(*BAD_YAML, "hint"))
    assert re.search(CAUSE + ".*One solution", practice("quiz", *BAD_YAML, "hint"))


def test_a_diagnosis_task_withholds_the_cause():
    text = lesson(*BAD_YAML, "done", "hint", diagnosis=True)
    assert "Solution" in text
    assert "Cause:" not in text


def test_a_quiz_task_withholds_a_fault_in_the_world():
    text = output("quiz", "route-lost", "--seed", "1", lines=["on pod1 ping -c 1 -W 1 10.244.2.3", "done"])
    assert text.count("0 received") == 3
    assert "Cause:" not in text


def test_an_unasked_hint_replaces_the_cause():
    lines = [r"sed -i 's/parallelism: 3/&\n    completionMode: Indexed/' thumbs.yaml", "kubectl apply -f thumbs.yaml"]
    text = output("learn", "jobs-and-quotas", "--step", "indexed", lines=lines)
    assert re.search(r"Hint:.*same indentation", text) and "Cause:" not in text
