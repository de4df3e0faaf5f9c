"""The terminal and the browser apply the same rules for attempts to the same stored progress."""

import json
import shutil
import time
from pathlib import Path

import pexpect
import pytest
from support import MINE, SOLUTION, author, edit_yaml, read, run, terminal, write
from web_client import Refused, Web

START = ["start", "work/week.yaml", "--learner", "s1", *MINE]
WEEK = "assignment/week"
QUIZ = {"quiz": {"topics": ["demo"], "count": 1}}


@pytest.fixture(autouse=True)
def course(isolated):
    author()
    question = {"id": "word", "form": "word", "ask": "Which?", "answer": "kubelet", "explain": "It is."}
    write("mine/questions.yaml", json.dumps({"format": 1, "lesson": "demo", "questions": [question]}))
    write("mine/practice.yaml", json.dumps({"format": 1, "topics": [], "tasks": [], "questions": ["questions.yaml"]}))


def assign(**fields):
    write("work/week.yaml", json.dumps({"format": 1, "id": "week", **fields}))


def stored():
    return {path.name: read(path).inputs for path in Path("state").rglob("*.cast")}


def browser():
    return Web("--assignments", "work", "--learner", "s1", *MINE)


def in_terminal(restart):
    result = run(*START, *["--fresh"] * restart, lines=["echo next"])
    return result.stderr if result.returncode == 2 else ""


def in_browser(restart):
    with browser() as web:
        try:
            if restart or not stored():
                web.post("start", session=WEEK)
            web.type(WEEK, "echo next")
        except Refused as error:
            return str(error)
    return ""


def in_both(restart):
    """Each front end's error and stored attempts after one input, starting from the same state folder."""
    Path("state").mkdir(exist_ok=True)
    shutil.copytree("state", "before")
    first = in_terminal(restart), stored()
    shutil.rmtree("state")
    Path("before").rename("state")
    return first, (in_browser(restart), stored())


@pytest.mark.parametrize(
    ("limit", "earlier", "restart", "error", "after"),
    [
        (1, [], False, "", [["echo next"]]),
        (1, [], True, "", [["echo next"]]),
        (1, [[]], False, "", [["echo next"]]),
        (1, [[]], True, "", [["echo next"]]),
        (1, [[""]], False, "", [["", "echo next"]]),
        (1, [[""]], True, "only one attempt", [[""]]),
        (2, [SOLUTION], False, "", [[*SOLUTION, "echo next"]]),
        (2, [SOLUTION], True, "", [SOLUTION, ["echo next"]]),
        (2, [[""], []], False, "", [[""], ["echo next"]]),
        (2, [[""], []], True, "", [[""], ["echo next"]]),
        (2, [[""], [""]], True, "used all 2 attempts", [[""], [""]]),
    ],
)
def test_attempts_at_a_lesson(limit, earlier, restart, error, after):
    assign(lesson="demo", attempts=limit)
    for lines in earlier:
        run(*START, "--fresh", lines=lines)
    for message, attempts in in_both(restart):
        assert error in message and bool(error) == bool(message)
        assert attempts == {f"lesson.{number}.cast": inputs for number, inputs in enumerate(after, 1)}


def test_a_quiz_has_one_attempt_by_default():
    assign(**QUIZ)
    run(*START, lines=["kubelet"])
    for _, attempts in in_both(restart=True):
        assert attempts == {"quiz.1.cast": ["kubelet"]}


def test_an_attempt_whose_questions_are_gone_is_not_replaced():
    assign(**QUIZ)
    run(*START)
    edit_yaml("mine/questions.yaml", lambda bank: bank["questions"][0].update(id="other"))
    for message, attempts in in_both(restart=False):
        assert "no longer has" in message and attempts == {"quiz.1.cast": []}


def test_an_attempt_that_is_open_elsewhere_is_refused():
    assign(lesson="demo")
    child = terminal(*START)
    child.expect("demo 1/5")
    assert "open in another window" in in_terminal(False) and "open in a terminal" in in_browser(False)
    child.sendline("quit")
    child.expect(pexpect.EOF)
    assert list(stored()) == ["lesson.1.cast"]


@pytest.mark.parametrize("resume", [in_terminal, in_browser])
def test_a_resumed_lesson_has_the_current_pass_mark(resume):
    assign(lesson="demo", **{"pass": 50})
    run(*START, lines=[""])
    assign(lesson="demo", **{"pass": 90})
    resume(False)
    assert read(next(Path("state").rglob("*.cast"))).lines[-1]["around"]["mark"] == 90


def test_fresh_sets_the_record_aside_for_an_attempt_that_the_browser_began():
    assign(lesson="demo", attempts=2)
    run(*START, "--record", "a.cast", lines=["echo first"])
    with browser() as web:
        web.post("start", session=WEEK)
    run(*START, "--record", "a.cast", "--fresh", lines=["echo second"])
    assert stored() == {"lesson.1.cast": ["echo first"], "lesson.2.cast": ["echo second"]}
    assert (read("a.attempt-1.cast").inputs, read("a.cast").inputs) == (["echo first"], ["echo second"])


def test_the_browser_resumes_terminal_work_on_a_lesson_that_it_restarted():
    with Web(*MINE) as web:
        web.post("open", session="lesson/demo")
        web.post("start", session="lesson/demo")
        child = terminal("learn", "demo", *MINE)
        for prompt, line in [("demo 1/5", ""), ("demo 2/5", "quit")]:
            child.expect(prompt)
            child.sendline(line)
        child.expect(pexpect.EOF)
        assert web.post("open", session="lesson/demo")["prompt"].startswith("demo 2/5")


def test_a_longer_record_continues_the_saved_attempt():
    assign(lesson="demo", attempts=2)
    run(*START, "--record", "a.cast", lines=["echo home"])
    [saved] = Path("state").rglob("*.cast")
    before = saved.read_bytes()
    run(*START, "--record", "a.cast", lines=["echo lab"])
    saved.write_bytes(before)
    run(*START, "--record", "a.cast", lines=["echo back"])
    assert stored() == {"lesson.1.cast": ["echo home", "echo lab", "echo back"]}
    assert saved.read_bytes() == Path("a.cast").read_bytes()


def practice(words, prompt, line):
    child = terminal(*words)
    child.expect(prompt)
    child.sendline(line)
    child.expect("created")
    return child


def leave(child, line="quit"):
    child.sendline(line)
    child.expect(pexpect.EOF)


EXAM = ["exam", "--topic", "careful-updates", "--tasks", 1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("first", "second", "prompt"), [(EXAM, EXAM, "exam 1/1"), (["sandbox"], ["sandbox", "--resume"], "> ")]
)
def test_practice_that_is_open_elsewhere_says_so_and_is_resumed_afterward(first, second, prompt):
    child = practice(first, prompt, "kubectl create configmap earlier-work")
    assert "open in another window" in terminal(*second).read()
    leave(child)
    child = terminal(*second)
    child.expect(prompt)
    child.sendline("kubectl get configmaps")
    child.expect("earlier-work +0")
    leave(child)


@pytest.mark.slow
def test_an_exam_survives_another_one_that_is_taken_meanwhile():
    first = practice(EXAM, "exam 1/1", "kubectl create configmap a")
    second = practice([*EXAM, "--fresh"], "exam 1/1", "kubectl create configmap b")
    # Transcripts store dates in whole seconds.
    time.sleep(1)
    first.sendline("kubectl create configmap later-work")
    first.expect("created")
    leave(first)
    second.sendline("submit")
    leave(second, "yes")
    third = terminal(*EXAM)
    third.expect("Resuming")
    third.sendline("kubectl get configmaps")
    third.expect("later-work +0")
    leave(third)
