"""Only `--fresh` abandons work."""

import json
import os
import re
import signal
import sys
from pathlib import Path

import pexpect
import pytest
from support import MINE, author, run, terminal, write
from web_client import Web, text

PROMPT = r"(kubestep>|\d+/\d+[^\r\n]*[>?])(\x1b\[0m)? $"


def state_files(pattern):
    return sorted(Path(os.environ["XDG_STATE_HOME"]).rglob(pattern))


def opened(*words):
    child = terminal(*words)
    child.expect(PROMPT)
    return child


def sitting(*words, lines=()):
    """All that a terminal shows while the lines are typed, until the program ends."""
    child = terminal(*words)
    child.send("".join(line + "\r" for line in [*lines, "quit"]))
    child.expect(pexpect.EOF)
    return child.before


def test_a_terminal_resumes_its_sandbox():
    def has_work(*words):
        return "configmap/kept" in sitting("sandbox", *words, lines=["kubectl get configmaps -o name"])

    sitting("sandbox", lines=["kubectl create configmap kept"])
    assert "--fresh" in sitting("sandbox")
    assert [has_work(), has_work("--nodes", 2), has_work("--record", "a.cast"), has_work()] == [
        True,
        False,
        False,
        True,
    ]
    assert "configmap/kept" in run("sandbox", "--resume", "-c", "kubectl get configmaps -o name").stdout
    assert "kept" not in run("sandbox", "-c", "kubectl get configmaps").stdout
    assert [has_work("--fresh"), has_work()] == [False, False]


def test_each_world_keeps_its_sandbox_and_a_second_window_gets_its_own():
    sitting("sandbox", "--nodes", 2, lines=["kubectl create configmap two"])
    sitting("sandbox", "--nodes", 1, lines=["kubectl create configmap one"])
    assert "configmap/two" in sitting("sandbox", "--nodes", 2, lines=["kubectl get configmaps -o name"])
    first = opened("sandbox")
    assert "A cluster of" in sitting("sandbox")
    first.close(force=True)


def test_a_paused_exam_outlasts_a_drill():
    drill = ["exam", "--topic", "careful-updates", "--tasks", 1]
    sitting("exam", "--topic", "ckad", "--tasks", 2, lines=["kubectl create configmap earlier"])
    sitting(*drill, "--fresh", lines=["kubectl create configmap drill", "submit", "yes"])
    assert "configmap/earlier" in sitting("exam", lines=["kubectl get configmaps -o name"])


def test_an_abandoned_exam_is_not_offered_again():
    words = ["exam", "--topic", "careful-updates", "--tasks", 1]
    sitting(*words, lines=["kubectl create configmap earlier"])
    sitting(*words, "--fresh", lines=["submit", "yes"])
    assert "Resuming" not in sitting(*words)


@pytest.mark.parametrize("ending", ["hangup", "failure"])
def test_saved_text_outlives_the_editor(monkeypatch, ending):
    author()
    script = (
        "import sys\nopen(sys.argv[-1], 'a').write('draft ')\nprint('written', flush=True)\nsys.exit(int(input()))\n"
    )
    monkeypatch.setenv("EDITOR", f"{sys.executable} {write('editor.py', script)}")
    child = opened("learn", "demo", *MINE)
    child.sendline("vi pod.yaml")
    child.expect("written")
    if ending == "failure":
        child.sendline("1")
        child.expect("the text that you saved is kept")
    child.close(force=True)
    child = opened("learn", "demo", *MINE)
    assert Path(re.search(r"/\S+/pod.yaml", child.before)[0]).read_text() == "draft "
    child.sendline("vi pod.yaml; wc -w pod.yaml")
    child.expect("written")
    child.sendline("0")
    child.expect("2 pod.yaml")
    assert state_files("pod.yaml") == []


def test_two_quizzes_share_the_review_history():
    windows = [opened("quiz", topic, "--count", 2, "--seed", 1) for topic in ["selectors", "flannel"]]
    for child in windows:
        child.sendline("skip")
        child.expect([PROMPT, pexpect.EOF])
    [history] = state_files("review.json")
    assert len(json.loads(history.read_text())["items"]) == 2


def test_progress_that_cannot_be_read_is_reported_and_kept():
    author()
    sitting("learn", "demo", *MINE, lines=["kubectl create configmap a"])
    [path] = state_files("demo.*.cast")
    os.truncate(path, 300 << 20)
    assert f"progress cannot be used: file too large. It is kept as {path}" in sitting("learn", "demo", *MINE)
    with Web(*MINE) as web:
        turns = web.post("open", session="lesson/demo")["turns"]
    assert f"It is kept as {path.name}" in "".join(map(text, turns))
    assert path.stat().st_size == 300 << 20


@pytest.mark.parametrize(
    ("language", "advice"), [("en", "Start it again to continue"), ("zh-Hans", "重新启动即可继续")]
)
def test_a_crash_says_how_to_continue(monkeypatch, language, advice):
    monkeypatch.setenv("SWIFT_BACKTRACE", "enable=no")
    child = opened("sandbox", "--lang", language)
    child.kill(signal.SIGSEGV)
    child.expect(pexpect.EOF)
    child.close()
    assert (child.before.count(advice), child.signalstatus) == (1, signal.SIGSEGV)


@pytest.mark.slow
def test_an_interrupted_restore_writes_nothing(monkeypatch):
    monkeypatch.setenv("TERM", "xterm")
    sitting("learn", "selectors", lines=["sleep 10000"] * 2)
    [path] = state_files("selectors.*.cast")
    saved = path.read_bytes()
    child = terminal("learn", "selectors")
    child.expect("Restoring")
    child.sendintr()
    child.expect("your progress is unchanged")
    child.expect(pexpect.EOF)
    child.close()
    assert (child.exitstatus, state_files("*.cast"), path.read_bytes()) == (130, [path], saved)
