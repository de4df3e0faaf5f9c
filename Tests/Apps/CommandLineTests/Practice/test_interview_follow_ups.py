"""The interview's marked follow-ups, and rounds on a terminal."""

import json
import re
import shutil
from pathlib import Path

import pexpect
import pytest
from support import MINE, author, edit_yaml, grade, read, run, terminal, verdict, write
from web_client import Web, text

BANK = "mine/interview.yaml"
RIGHT = "The kubelet restarts it"
WRONG = "The scheduler moves it"
PIPED = ["interview", *MINE, "--follow-ups"]


def both(english, chinese):
    return {"en": english, "zh-Hans": chinese}


def question(name):
    follow_up = {
        "ask": both("What happens to the container?", "容器会怎样？"),
        "right": both(RIGHT, "kubelet 重启它"),
        "wrong": [both(WRONG, "调度器迁移它"), "CrashLoopBackOff"],
        "explain": both("Restarts are local to the node.", "重启发生在节点本地。"),
    }
    return {
        "id": name,
        "lesson": "demo",
        "ask": f"Explain {name}.",
        "answer": "Alpha, beta and gamma.",
        "points": ["Alpha", "Beta", {**both("Gamma", "伽马"), "keywords": "gamma"}],
        "followUps": [follow_up, follow_up],
        "next": {"ask": "And then?", "answer": "Delta."},
    }


@pytest.fixture
def bank():
    author("intro summary")
    write("mine/practice.yaml", json.dumps({"format": 1, "interview": ["interview.yaml"]}))
    write(BANK, json.dumps({"format": 1, "questions": [question("one"), question("two")]}))


def change_first(**fields):
    edit_yaml(BANK, lambda data: data["questions"][0]["followUps"][0].update(fields))


def graded(lines, *words):
    run(*PIPED, "one", "--record", "a.cast", *words, lines=lines)
    return grade("a.cast", *MINE)[0]


def chosen(*words):
    """The opening screen of an interview on a terminal, and the lessons of its questions."""
    Path("round.cast").unlink(missing_ok=True)
    child = terminal("interview", *MINE, "--record", "round.cast", *words)
    child.expect_exact("you: ")
    screen = child.before
    child.sendline("submit")
    child.expect(pexpect.EOF)
    return screen, [name.split("-")[0] for name in read("round.cast").start["setup"]["chosen"]]


def add_lesson(name):
    shutil.copytree("mine/demo", f"mine/{name}")
    edit_yaml(f"mine/{name}/lesson.yaml", lambda data: data.update(id=name))
    entry = {"id": name, "folder": name, "title": both(name, name), "present": True}
    edit_yaml("mine/course.yaml", lambda data: data["lessons"].append(entry))


@pytest.mark.usefixtures("bank")
@pytest.mark.parametrize(
    ("lines", "score"),
    [
        (["alpha beta gamma", "all", WRONG, "CrashLoopBackOff"], 0),
        (["alpha beta gamma", "all", "", "", "", "submit"], 0),
        (["", "all", "skip", "solution"], 0),
        (["skip"], 0),
        (["", "all", WRONG, RIGHT], 1),
        (["", "", "a or b", "hint", "z", "kubectl get pods", RIGHT, "lang zh-Hans", "kubelet 重启它"], 2),
    ],
)
def test_only_follow_ups_earn_points(lines, score):
    assert verdict(graded(lines)) == ("verified", score, 2, score == 2)


@pytest.mark.usefixtures("bank")
def test_leaving_before_the_last_follow_up_does_not_pass():
    assert verdict(graded(["", "all", RIGHT], "--seed", "3")) == ("verified", 1, 2, False)


@pytest.mark.usefixtures("bank")
def test_results_are_reported_separately():
    lines = ["anything", "1 3", RIGHT, WRONG]
    steps = graded(lines)["steps"]
    assert [(step["id"], step["kind"], step["score"], step["maximum"]) for step in steps] == [
        ("one", "self-assessment", 0, 0),
        ("one/1", "follow-up", 1, 1),
        ("one/2", "follow-up", 0, 1),
    ]
    assert steps[0]["answer"] == "1 3"
    summary = run(*PIPED, "one", lines=lines).stdout.split("Finished.")[1]
    for part in ["follow-ups: 1 of 2 correct", "2 of 3 key points", "Explain one.", "kubestep learn demo"]:
        assert part in summary
    *events, totals = map(json.loads, run(*PIPED, "one", "--json", lines=lines).stdout.splitlines())
    assert " ".join(key for event in events for key in event) == (
        "question keyPoints result followUp result followUp result"
    )
    assert totals == {"score": 1, "maximum": 2, "selfAssessment": {"covered": 2, "points": 3}}


@pytest.mark.usefixtures("bank")
def test_the_seed_shuffles_the_choices():
    screens = [run(*PIPED, "one", "--seed", seed, lines=["", "", "skip"]).stdout for seed in range(1, 7)]
    assert {letter for screen in screens for letter in re.findall(rf"(\w)  {RIGHT}", screen)} == set("abc")


@pytest.mark.usefixtures("bank")
@pytest.mark.parametrize(("reply", "first"), [(RIGHT, "two"), (WRONG, "one")])
def test_a_missed_follow_up_is_due_despite_a_full_self_assessment(reply, first):
    run(*PIPED, "one", "--learner", "s1", lines=["", "all", RIGHT, reply])
    assert f"Explain {first}." in run(*PIPED, "--learner", "s1").stdout


@pytest.mark.usefixtures("bank")
def test_an_archived_revision_marks_a_typed_choice():
    graded(["", "", RIGHT, WRONG])
    run("archive", "mine")
    change_first(right=WRONG, wrong=[RIGHT, "Nothing"])
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 1, 2, False)


@pytest.mark.usefixtures("bank")
def test_an_unfinished_interview_continues_on_its_revision():
    with Web(*MINE) as web:
        web.type("interview", "My answer.", RIGHT)
    run("archive", "mine")

    def swap(data):
        for entry in data["questions"]:
            entry["followUps"] = [item | {"right": WRONG, "wrong": [RIGHT, "Nothing"]} for item in entry["followUps"]]

    edit_yaml(BANK, swap)
    with Web(*MINE) as web:
        assert "And then?" in text(web.type("interview", RIGHT, "", "")["turns"][-1])
    [path] = Path("state").rglob("interview.*.cast")
    assert verdict(grade(path, *MINE)[0])[:2] == ("verified", 2)


@pytest.mark.usefixtures("bank")
def test_a_question_without_follow_ups_earns_nothing():
    edit_yaml(BANK, lambda data: data["questions"][0].pop("followUps"))
    assert run("check", "mine").returncode == 0
    assert "no marked follow-ups" in run(*PIPED, "one", lines=["", "all"]).stdout
    assert verdict(graded(["", "all"])) == ("verified", 0, 0, None)


@pytest.mark.usefixtures("bank")
@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"wrong": [both("Nothing", "kubelet 重启它"), "Pending"]}, "one/1: two zh-Hans choices have the same text"),
        ({"wrong": ["Skip it", "Pending"]}, 'choice "Skip it" is read as no choice'),
        ({"wrong": ["", "Pending"]}, "must be one paragraph"),
        ({"wrong": []}, "expected 1 to 7 wrong choices, found 0"),
        ({"right": ["Running", "Ready"]}, "followUps[0].right: expected a string"),
        ({"right": None}, "missing required field right"),
    ],
)
def test_check_rejects(fields, message):
    change_first(**fields)
    result = run("check", "--quick", "mine")
    assert result.returncode != 0
    assert message in result.stdout + result.stderr


@pytest.mark.usefixtures("bank")
def test_lists_include_follow_ups():
    listed = json.loads(run("interview", *MINE, "--list", "--json").stdout)["questions"][0]["followUps"][1]
    assert (listed["id"], listed["right"]["en"], len(listed["wrong"])) == ("one/2", RIGHT, 2)
    sheet = run("interview", *MINE, "--export", "markdown").stdout
    assert re.findall(rf"- (\w)\) {RIGHT}", sheet) == re.findall(r"Answer: (\w)\. Restarts", sheet) != []


@pytest.mark.usefixtures("bank")
def test_a_terminal_asks_follow_ups_before_it_gives_anything_away():
    child = terminal("interview", *MINE, "one", "--record", "a.cast")
    for prompt, line in [("you: ", "hint"), ("you: ", "Mine."), ("answer? ", RIGHT), ("answer? ", RIGHT)]:
        child.expect_exact(f"1/1 {prompt}")
        assert "Alpha" not in child.before and "Restarts are local" not in child.before
        child.sendline(line)
    for shown, prompt in [("Restarts are local", "> "), ("Alpha, beta and gamma.", "covered: ")]:
        child.expect_exact(shown)
        child.expect_exact(f"1/1 {prompt}")
        child.sendline("")
    child.expect_exact("And then?")
    child.sendline("submit")
    child.expect_exact("Self-assessment (not scored): 0 of 3")
    child.expect(pexpect.EOF)
    assert verdict(grade("a.cast", *MINE)[0]) == ("verified", 2, 2, True)


@pytest.mark.slow
@pytest.mark.usefixtures("bank")
def test_a_round_is_short_and_comes_from_completed_lessons():
    add_lesson("opened")
    add_lesson("passed")
    questions = [
        {**question(f"{lesson}-{number}"), "lesson": lesson}
        for lesson in ["demo", "opened", "passed"]
        for number in range(7)
    ]
    write(BANK, json.dumps({"format": 1, "questions": questions}))
    screen, lessons = chosen()
    assert "questions are from the first one" in screen
    assert lessons == ["demo"] * 5
    run("learn", "opened", *MINE, "--learner", "learner", lines=["progress"])
    assert "no questions yet" in terminal("interview", *MINE).read()
    run("learn", "passed", *MINE, "--learner", "learner", lines=["", "", ""])
    screen, lessons = chosen()
    assert "steps that you have done" in screen
    assert lessons == ["passed"] * 5
    assert chosen("demo")[1] == ["demo"] * 5
    assert len(chosen("--all")[1]) == 21
