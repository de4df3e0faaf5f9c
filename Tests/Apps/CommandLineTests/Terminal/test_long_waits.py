"""A person decides whether a long wait continues, a script gets a notice, and a replay stops at the same point."""


import pexpect
import pytest
from support import FIXTURES, MINE, author, grade, learn, read, repeats, run, start_pod, terminal, verdict, write

PASSED = ("verified", 4, 4, True)


def wait_until(hour):
    return f'until date | grep -q " {hour:02}:"; do sleep 60; done; date +hour=%H'


@pytest.mark.slow
def test_a_script_gets_one_notice():
    result = run("sandbox", "--record", "a.cast", lines=[wait_until(3), "echo next"])
    assert (result.stdout, result.returncode) == ("hour=03\nnext\n", 0)
    assert result.stderr.count("still waiting after") == 1 and "until date" in result.stderr
    assert read("a.cast").lines[0]["longWaits"] == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    ("language", "question", "reply"),
    repeats(("en", "Keep waiting", "echo re''ply\r"), ("zh-Hans", "继续等待吗", "\r"), ("en", "Keep waiting", "\x03")),
)
def test_a_learner_waits_and_then_stops(language, question, reply):
    child = terminal("sandbox", "--record", "a.cast", "--lang", language)
    child.expect("kubestep> ")
    child.send(f"kubectl create configmap kept; {wait_until(25)}\recho dropped\r")
    for keys in ("yes\r", reply):
        child.expect(question)
        assert "why" in child.before and "until date" in child.before
        child.send(keys)
    child.expect("kubestep> ")
    assert ("reply" in child.before) == ("echo" in reply)
    child.send("date; kubectl get configmaps -o name\rquit\r")
    child.expect(pexpect.EOF)
    assert "configmap/kept" in child.before
    cast = read("a.cast")
    assert cast.lines[0]["exit"] == 130 and "echo dropped" not in cast.inputs
    assert grade("a.cast")[0]["divergence"] is None


@pytest.mark.slow
def test_typed_ahead_lines_are_not_the_reply():
    child = terminal("sandbox")
    child.expect("kubestep> ")
    child.send(f"\x1b[200~{wait_until(2)}\recho pas''ted\r\x1b[201~echo ty''ped\r")
    child.expect("Keep waiting")
    child.send("y\r")
    for text in ("hour=02", "pasted", "typed"):
        child.expect(text)


@pytest.mark.parametrize("kind", ["ended", "timeout", "interrupted", "late-interrupted"])
def test_loops_of_release_0_8_keep_their_grade(kind):
    """Each fixture solves its task only if the loop has stopped at the recorded second or iteration."""
    author("one summary")
    assert verdict(grade(FIXTURES / f"{kind}-loop-0.8.0.cast", *MINE)[0]) == PASSED


@pytest.mark.slow
def test_a_loop_that_only_release_0_8_exhausted_is_held():
    author("one summary")
    [row] = grade(FIXTURES / "exhausted-loop-0.8.0.cast", *MINE)
    assert (row["status"], row["recordedScore"], row["grade"]["state"]) == ("unverified", 4, "held")


@pytest.mark.slow
def test_a_replay_ends_a_line_at_its_cutoff():
    author("one summary")
    cast = read(learn(["while :; do sleep 60; done", "date | grep -q ' 01:' && " + start_pod("one"), "", ""]))
    assert verdict(grade("a.cast", *MINE)[0]) == PASSED
    cast.lines[0]["cutoff"]["seconds"] = 60
    assert verdict(grade(write("b.cast", cast.sealed()), *MINE)[0]) == ("modified", 0, 4, False)
