"""What `why` chooses to explain, how it fits a terminal, and when it withholds the cause."""

import json
import re
import unicodedata

import pytest
import support
from support import MINE, author, run, terminal

BROKEN = "kubectl create deployment store --image=postgres:16"


def answer(*lines, language="en"):
    words = [word for line in lines for word in ("-c", line)]
    return json.loads(run("sandbox", "--json", "--lang", language, *words).stdout.splitlines()[-1])["out"]


@pytest.mark.parametrize(("language", "label"), [("en", "Cause: "), ("zh-Hans", "原因：")])
def test_the_answer_fits_a_small_terminal(language, label):
    child = terminal("sandbox", "--lang", language)
    child.setwinsize(24, 80)
    for line in [BROKEN, "kubectl expose deployment store --port=5432", "sleep 30", "why svc/store"]:
        child.expect_exact("kubestep> ")
        child.sendline(line)
    child.expect_exact(label)
    child.expect_exact("kubestep> ")
    rows = re.sub(r"\x1b\[[0-9;?]*[a-zA-Z]", "", label + child.before).splitlines()
    child.close(force=True)
    assert 5 < len(rows) <= 22
    assert max(sum(1 + (unicodedata.east_asian_width(c) in "WF") for c in row) for row in rows) <= 80


def test_a_diagnosis_task_withholds_the_cause_until_it_is_over(monkeypatch):
    task = {**support.pod_task("one"), "diagnosis": True, "before": [BROKEN, "sleep 30"]}
    monkeypatch.setitem(support.STEPS, "one", task)
    author("intro one summary")
    lines = ["", "why", "why deploy/store", "free", "why", "return", support.start_pod("one"), "why deploy/store"]
    text = run("learn", "demo", *MINE, lines=lines).stdout
    during, _, after = text.partition("pod/one created")
    assert during.count("Finding the cause is up to you") == 3
    assert "POSTGRES_PASSWORD" not in during
    assert "POSTGRES_PASSWORD" in after


def test_a_quiz_draws_a_cause_only_after_the_answer():
    lines = [BROKEN, "sleep 30", "picture cause", "skip", BROKEN, "sleep 30", "picture cause/deploy/store"]
    child = terminal("quiz", "cpu-without-a-suffix", "--seed", 1)
    for line in [*lines, "echo $((6 * 7))nd"]:
        child.sendline(line)
    child.expect("42nd")
    child.close(force=True)
    during, _, after = child.before.partition("The answer is")
    assert "Nothing to draw for cause" in during
    assert "Cause:" not in during
    assert "Cause:" in after


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_suggested_commands_stay_on_one_line(language):
    name = "long-" * 14 + "name"
    child = terminal("sandbox", "--lang", language)
    child.setwinsize(24, 80)
    for line in [f"docker run --name {name} postgres:16", "why", f"docker run --name {name} redis", "why"]:
        child.expect_exact("kubestep> ")
        child.sendline(line)
        if line == "why":
            child.expect(f"  docker (logs|rm -f) {name}")
    child.close(force=True)


def test_a_network_lab_promises_no_api_server():
    text = run("sandbox", "--world", "netlab-udp", lines=["kubectl get pods", "why"]).stdout
    assert "This network lab has no API server" in text and "back shortly" not in text
