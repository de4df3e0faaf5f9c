"""Checklists, the cost of hints, a lesson's ending, and reopening a finished lesson."""

import json
import shutil
from pathlib import Path

import pexpect
import pytest
from support import (
    FIXTURES,
    MINE,
    SOLUTION,
    author,
    edit_yaml,
    grade,
    learn,
    repeats,
    run,
    start_pod,
    terminal,
    verdict,
    write,
)

LESSON = "mine/demo/lesson.yaml"
ONE = {"object": "pod/one"}
WEB = {"object": "deploy/web"}


def task(**fields):
    """Writes the usual lesson with other fields in its first task."""
    author()
    edit_yaml(LESSON, lambda lesson: lesson["steps"][1].update(fields))
    hints = "".join(f"### hint {hint['id']}\nText of {hint['id']}.\n" for hint in fields.get("hints", []))
    for path in Path("mine/demo").glob("*.md"):
        write(path, path.read_text().replace("## ask:", hints + "## ask:"))


def play(*lines, words=()):
    return run("learn", "demo", *MINE, *words, lines=lines).stdout


def converse(*pairs, words=("learn", "demo")):
    """Types each line on a terminal and waits for the text after it; None types nothing."""
    child = terminal(*words, *MINE)
    for line, text in pairs:
        if line is not None:
            child.sendline(line)
        child.expect_exact(text)
    child.sendline("quit")
    child.expect(pexpect.EOF)


def saved():
    return json.loads(run("lessons", "--json", *MINE).stdout)["lessons"][0]["progress"]


def test_done_lists_goals(monkeypatch):
    stays = {"goal": {"en": "Web stays.", "zh-Hans": "保留 web。"}, "when": [WEB]}
    task(checks=[stays, {"goal": "Both.", "when": [WEB, ONE]}])
    assert "Not yet.\n  [x] Web stays.\n  [ ] Both.\n" in play("", "done")
    assert "[x] 保留 web。" in play("", "done", words=["--lang", "zh-Hans"])
    assert "10 of 10" in play(*SOLUTION)
    monkeypatch.setenv("ACCESSIBLE", "1")
    assert "Done: Web stays.\nNot done yet: Both.\n" in play("", "done")


def test_plain_checks_get_goals_in_words():
    command = "kubectl get deploy web -o jsonpath={.spec.replicas} | grep -E '^[3-9]$'"
    condition = {**WEB, "path": '.status.conditions[?(@.type=="Available")].status', "equals": "True"}
    task(checks=[ONE, {**WEB, "path": ".spec.replicas", "atLeast": 2}, {"lines": command, "equals": 1}, condition])
    out = play("", "done")
    assert "[ ] pod/one exists." in out and "[x] In deploy/web, replicas is at least 2." in out
    goals = "".join(line for line in out.splitlines() if line.startswith("  ["))
    assert not any(part in goals for part in [".spec", "[?("])
    assert "jsonpath" not in out and "grep" not in out


@pytest.mark.slow
@pytest.mark.parametrize("text", repeats("`.spec.replicas` is 3", "ls | grep a", "It matches ^a.*", "Use {.items[*]}"))
def test_strict_check_wants_readable_goals(text):
    task(checks=[{"goal": {"en": text, "zh-Hans": "目标。"}, "when": [ONE]}])
    out = run("check", "mine/demo", "--strict").stdout
    assert "one: write the goal in words" in out
    # Only the built-in course needs a goal for every check, so older lessons still pass a strict check.
    assert "two: this check has no goal" not in out
    assert "goal" not in run("check", "mine/demo").stdout


INCOMPLETE = [{"goal": "A."}, {"when": [ONE]}, {"goal": "A.", "when": []}, {"goal": " ", "when": [ONE]}]


@pytest.mark.parametrize("item", INCOMPLETE)
def test_incomplete_goals_are_errors(item):
    task(checks=[item])
    result = run("learn", "demo", *MINE)
    assert result.returncode == 3 and "steps[1].checks[0]" in result.stderr


@pytest.mark.slow
def test_rewording_a_goal_keeps_the_revision():
    for checks in [[ONE], [{"goal": "First.", "when": [ONE]}], [{"goal": "Second.", "when": [ONE]}]]:
        task(checks=checks)
        assert run("archive", *MINE).returncode == 0
    assert len(list(Path("mine/revisions").glob("*.json"))) == 1


HINTS = [{"id": "paid"}, {"id": "template", "free": True}, {"id": "missing", "when": [{"not": [ONE]}]}]


def test_only_new_text_costs_a_point():
    task(hints=HINTS)
    out = play("", "done", *["hint"] * 5, *SOLUTION[1:], words=["--record", "a.cast"])
    assert out.count("Text of missing") == 1 and out.index("Text of template") < out.index("Text of paid")
    assert "Hint (free):" in out and "Hint (costs 1 point, leaving 3 of 4):" in out
    assert out.count("Solution (costs 1 point, leaving 2 of 4):") == 1 and out.count("Solution (repeated, free):") == 2
    assert "Step 2 (Step): 2 points for a hint and the solution." in out
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 8, 10, True)


def test_a_terminal_asks_before_the_solution():
    task(hints=HINTS[:1])
    question = "Show the solution (costs 1 point, leaving 2 of 4)?"
    converse(
        ("", "2/5"), ("hint", "Text of paid"), ("hint", question), ("no", "Canceled"), ("hint", "(repeated, free)"),
        ("yes", start_pod("one")), ("hint", "Solution (repeated, free)"), (start_pod("one"), "Solved"),
        words=("learn", "demo", "--record", "a.cast"),
    )  # fmt: skip
    [row] = grade("a.cast", *MINE)
    assert verdict(row) == ("verified", 2, 10, False)


def test_the_ending_names_each_loss():
    author()
    out = play("", "solution", "yes", start_pod("one"), "", "a", "b", "", "skip", "", "", "progress")
    for reason in ["4 points for viewing the solution", "1 point for a wrong answer", "4 points for skipping it"]:
        assert reason in out
    assert "retried  1/2" in out


def test_hints_of_release_0_5_keep_their_cost():
    """The fixture took three hints in the first task, which has none, so 0.5.0 charged thrice for the solution."""
    author()
    [row] = grade(FIXTURES / "repeated-hints-0.5.0.cast", *MINE)
    assert (row["status"], row["score"], row["recordedScore"]) == ("unverified", 3, 1)
    path = Path("state/kubestep/progress/learner/demo.1.cast")
    path.parent.mkdir(parents=True)
    shutil.copy(FIXTURES / "repeated-hints-0.5.0.cast", path)
    converse(
        ("", "3/5"), ("b", "Enter"), ("", "4/5"), ("hint", "Show the solution"), ("yes", "leaving 3 of 4"),
        ("hint", "repeated"), (start_pod("two"), "Solved"), ("", "5/5"), ("", "6 of 10"),
    )  # fmt: skip
    [row] = grade(path, *MINE)
    assert (row["status"], row["score"], row["recordedScore"]) == ("unverified", 8, 6)


def finish():
    author()
    learn(SOLUTION, "--learner", "learner")


def test_review_keeps_the_score():
    finish()
    converse(
        (None, "with 10 of 10 points"), ("what?", "review or restart?"), ("review", "Lesson complete"),
        ("lessons --all", "(current, done, 10/10)"), ("visit 2", "revisiting"), ("skip", start_pod("one")),
        ("visit 3", "revisiting"), ("a", "3/5"), ("skip", "Enter"),
    )  # fmt: skip
    assert saved() == {"state": "passed", "score": 10, "maximum": 10}
    assert "(done, 10/10)" in run("lessons", *MINE).stdout
    assert verdict(grade("state/kubestep/progress/learner/demo.1.cast", *MINE)[0]) == ("verified", 10, 10, True)
    converse((None, "review or restart?"), words=["learn"])


def test_restart_begins_another_attempt():
    finish()
    converse((None, "review or restart?"), ("restart", "1/5"), ("", "2/5"), ("progress", "0 of 10"))
    assert saved()["score"] == 10
    converse((None, "2/5"))


def test_a_pass_survives_a_review_of_a_longer_lesson():
    finish()
    author("intro one three ask two summary")
    converse((None, "review or restart?"), ("", "3/6"), ("objective", "3/6"))
    assert saved() == {"state": "passed", "score": 10, "maximum": 10}
