"""The line editor, judged by what tmux shows. kubestep is the pane's only process."""

import subprocess
import time
from pathlib import Path

import pytest
from support import KUBESTEP, MINE, author, read, run, start_pod, write

HISTORY = "state/kubestep/sandbox.history"
DIM = "\033[2m"
CHINESE = "echo " + "一二三四五六七八九十" * 3


def tmux(*words):
    command = ["tmux", "-u", "-S", "tmux.socket", "-f", "/dev/null", *map(str, words)]
    return subprocess.run(command, capture_output=True, text=True, timeout=60, check=True).stdout


def screen(*options):
    return tmux("capture-pane", "-p", *options).rstrip()


def wait(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline, screen()
        time.sleep(0.02)


def press(*keys, shows):
    """Sends keys, and waits until the screen ends with a text."""
    tmux("send-keys", *keys)
    wait(lambda: screen().endswith(shows))


@pytest.fixture
def start():
    def start(*words, environment="TERM=screen"):
        tmux("new-session", "-d", "-x", 80, "-y", 24, "env", environment, KUBESTEP, *words)
        wait(lambda: screen().endswith((">", "answer?", "you:")))

    yield start
    tmux("kill-server")


def test_searching_and_recalling(start):
    write(HISTORY, "echo a.c\necho abc 'x y' 2>&1\necho 上一 \\n\nls\n")
    start("sandbox")
    for key, line in [("Right", "echo a.c!"), ("End", "echo a.c!"), ("Left", "echo a.!c"), ("Home", "!echo a.c")]:
        press("C-u", "C-r", "a.c", shows="\n(search: a.c) echo a.c")
        press(key, "!", shows="> " + line)
    press("C-u", "C-r", "上一", shows="(search: 上一) echo 上一 \\n")
    press("Escape", shows="> echo 上一 \\n")
    press("C-u", "draft", "C-r", "a[", shows="(no match: a[) echo abc 'x y' 2>&1")
    press("C-g", shows="> draft")
    press("C-u", "echo a.", "Up", "!", shows="> echo a.c!")
    press("C-u", "echo a", "Up", "Up", "Down", "Down", "!", shows="> echo a!")
    press("C-u", "Up", "C-y", shows="> lsecho a!")
    press("C-u", "cat ", "M-.", shows="> cat ls")
    press("M-.", "M-.", shows="> cat 'x y'")
    press("C-u", "C-_", "!", shows="> cat 'x y'!")
    press("C-u", "printf abc", "Enter", shows="\nabc\nkubestep>")


def test_a_here_document_taller_than_the_window_is_one_editable_entry(start):
    lines = ["cat <<EOF", *(f"第 {n} 行" for n in range(30)), "", "EOF"]
    start("sandbox")
    press("\r".join(["echo a \\", "b", *lines, ""]), shows="第 29 行\n\nkubestep>")
    assert Path(HISTORY).read_text().count("\n") == 2
    tmux("respawn-pane", "-k", KUBESTEP, "sandbox", "--record", "a.cast")
    wait(lambda: screen().endswith(">") and "行" not in screen())
    press("Up", "Up", shows="> echo a \\\nb")
    press("Left", "Up", "End", "Left", "c ", shows="> echo a c \\\nb")
    press("C-u", "Up", shows="第 29 行\n\nEOF")
    # Ctrl-X Ctrl-X jumps to the start, and then back to a row that libedit cannot reach.
    press(*["C-x"] * 4, " " + "x" * 160, shows="x\nxxxx")
    press("C-_", shows="第 29 行\n\nEOF")
    tmux("send-keys", "Left", *["Up"] * 40, "End", " | head -2")
    tmux("resize-window", "-y", 40)
    wait(lambda: "> cat <<EOF | head -2\n第 0 行" in screen())
    press("Down", "End", "M-Enter", "新", "Enter", shows="EOF\n第 0 行\n新\nkubestep>")
    assert read("a.cast").inputs == ["\n".join(["cat <<EOF | head -2", lines[1], "新", *lines[2:]])]


def test_a_suggestion_is_dim_and_leaves_no_trace(start):
    write(HISTORY, CHINESE + "\n")
    start("sandbox", "--record", "a.cast")
    press("echo 一", shows="> " + CHINESE)
    assert "一" + DIM + "二" in screen("-e")
    press("Enter", shows="> echo 一\n一\nkubestep>")
    assert "二" not in Path("a.cast").read_text()
    press("echo 一二", shows=CHINESE)
    press("C-c", shows="> echo 一二^C\nkubestep>")
    press("echo 一二", "Right", "!", shows=CHINESE + "!")
    # At 40 columns, a wide character leaves a gap at the margin.
    tmux("resize-window", "-x", 40)
    wait(lambda: "二\n三" in screen("-J"))
    tmux("resize-window", "-x", 100)
    wait(lambda: screen().endswith("^C\nkubestep> " + CHINESE + "!"))
    tmux("resize-window", "-x", 40)
    wait(lambda: "二\n三" in screen("-J"))
    press("C-u", "echo 一二", shows="\nkubestep> " + CHINESE[:17])
    press("Right", "?", shows=CHINESE[:17] + "\n" + CHINESE[17:] + "?")


@pytest.mark.parametrize("environment", ["NO_COLOR=1", "TERM=vt100", "TERM=dumb"])
def test_nothing_is_suggested_without_dim_text(start, environment):
    write(HISTORY, "echo earlier\n")
    start("sandbox", environment=environment)
    press("ec", "Right", "!", shows="> ec!")
    press("BSpace", "Up", shows="> echo earlier")


def test_a_task_suggests_only_what_was_typed_during_it(start):
    author("one two summary")
    write("state/kubestep/learn.history", start_pod("one") + "\n")
    start("learn", "demo", *MINE)
    press("kubectl r", "Right", "!", shows="kubectl r!")
    press("C-u", "echo mine", "Enter", "ec", "Right", "!", shows="echo mine!")
    press("C-u", start_pod("one"), "Enter", "Enter", "kubectl r", "Right", "?", shows="kubectl r?")


@pytest.mark.parametrize("words", [["exam", "--tasks", "1"], ["quiz"], ["interview"]], ids=lambda words: words[0])
def test_practice_suggests_no_earlier_answer(start, words):
    write(f"state/kubestep/{words[0]}.history", "echo earlier\n")
    start(*words, "--seed", "1")
    press("ec", "Right", "!", shows=" ec!")
    assert "earlier" not in screen()


def test_an_exam_suggests_nothing_from_its_own_session(start):
    start("exam", "--tasks", "1", "--seed", "1")
    tmux("send-keys", "echo earlier", "Enter")
    wait(lambda: "\nearlier\n" in screen())
    press("ec", "Right", "!", shows=" ec!")


def test_help_lists_the_keys():
    for language in ("en", "zh-Hans"):
        text = run("sandbox", "--lang", language, lines=["help", "help keys"]).stdout
        assert all(key in text for key in ("help keys", "Ctrl-R", "Alt-.", "Alt-Enter", "Ctrl-_"))
