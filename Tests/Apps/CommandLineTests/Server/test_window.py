"""An assignment's `opens`, `closes` and `solutions`, and the links to an assigned lesson."""

import json
import re
import time
from pathlib import Path

import pytest
from class_client import at
from support import MINE, SOLUTION, author, grade, read, remarks, run, start_pod, verdict, write
from web_client import Refused, Web, text

WORK = "assignment/work"
HOUR = 3600


def assign(**fields):
    return write("work/work.yaml", json.dumps({"format": 1, "id": "work", **fields}))


def hosted(*words, student="s1"):
    return Web("--assignments", "work", *words, student=student)


def page(web, session=WORK):
    """Everything that the page gets for a session."""
    return json.dumps(web.post("open", session=session), ensure_ascii=False)


def card(web):
    return web.post("course")["assignments"][0]


def refused(reason, web, action, **fields):
    with pytest.raises(Refused, match=reason):
        web.post(action, **fields)


def transcript(name):
    return read(max(Path("data").rglob(f"{name}.*.cast")))


def assert_replays(*words):
    """`play` compares each screen with the recording."""
    (path,) = Path("data").rglob("assignment-*/*.cast")
    result = run("play", path, "--step", *words, lines=[""] * 50)
    assert result.returncode == 0 and "differ" not in result.stdout + result.stderr, result.stderr


@pytest.mark.slow
def test_lesson_from_opens_to_solutions():
    author()
    lesson = {"lesson": "demo", "title": {"en": "Week 1", "zh-Hans": "第一周"}}
    assign(**lesson, opens=at(HOUR), closes=at(2 * HOUR))
    with hosted(*MINE) as web:
        assert (card(web)["title"], card(web)["phase"]) == ("Week 1", "upcoming")
        for action in ("start", "open", "complete"):
            refused("403.*opens at", web, action, session=WORK, text="")
        refused("403.*closed until.*Week 1", web, "start", session="lesson/demo@two")
        assert "opens at" in web.output("sandbox", "open demo")

        assign(**lesson, closes=at(HOUR))
        assert web.post("open", session="lesson/demo@two") == {"go": WORK}
        assert web.post("open", session=WORK, language="zh-Hans")["title"] == "第一周"
        web.post("open", session=WORK, language="en")
        state = web.type(WORK, "", "solution", "yes", "hint", "hint")
        assert "solution" not in [action["line"] for action in state["controls"]["actions"]]
        web.type(WORK, "skip", "undo", "changes", "why", "branches", "")
        web.type(WORK, "solution", "a", "a", "a", "", start_pod("two"))
        assert start_pod("one") not in page(web) and "The answer is" not in page(web)
        assert "Running" in web.output(WORK, "kubectl get pod one")
        refused("403.*closed until", web, "transcript", session=WORK)
        assert "viewed-solution" not in remarks(grade("data", *MINE)[0])

        work = assign(**lesson, closes=at(0), solutions=at(HOUR))
        time.sleep(1)
        with pytest.raises(Refused, match="403.*closed at"):
            web.type(WORK, "")
        refused("403.*closed at", web, "start", session=WORK)
        web.crash()
        assert web.post("open", session=WORK)["isOver"] and start_pod("one") not in page(web)
        assert (card(web)["phase"], card(web)["score"], card(web)["canRestart"]) == ("closed", "4/10", False)
        assert verdict(grade("data", "--assignment", work, *MINE)[0]) == ("verified", 4, 10, False)

        assign(**lesson, closes=at(-1))
        assert start_pod("one") in page(web) and "The answer is b" in page(web)
        assert web.post("transcript", session=WORK)["data"]
        assert "does not count" in page(web, "lesson/demo")
    assert_replays(*MINE)


@pytest.mark.slow
def test_a_withheld_solution_without_points_is_not_reported_as_viewed():
    assign(lesson="selectors", closes=at(HOUR))
    with hosted() as web:
        web.post("start", session=WORK)
        web.type(WORK, "", "answer 2", "", "skip")
    run("grade", "data", "--format=html", "--output=out")
    (row,) = json.loads(re.search(r'id="page-data">(.*?)</script>', Path("out/index.html").read_text())[1])["rows"]
    assert [(cell[4], cell[6]) for cell in row["cells"] if cell[1] == "skipped"] == [(False, 0)]


def test_a_question_does_not_reveal_a_withheld_solution():
    question = "ask how do I roll back a deployment?"
    assert "rollout undo" in run("learn", "workloads", lines=[question]).stdout
    assign(lesson="workloads", closes=at(HOUR))
    with hosted() as web:
        web.post("start", session=WORK)
        reply = web.output(WORK, question)
        assert "Solutions are not shown" in web.output(WORK, "help")
    assert "could give away" in reply and "rollout undo" not in reply


def test_unfinished_work_keeps_its_score_and_an_extension_reopens_it():
    author()
    assign(lesson="demo")
    with hosted(*MINE) as web:
        web.type(WORK, *SOLUTION[:2])
        assert web.type(WORK, "vi notes")["outcome"] == "editing"
        assign(lesson="demo", closes=at(-5))
        state = web.post("state", session=WORK)
        assert state["isOver"] and "editor" not in state
        assert (card(web)["state"], card(web)["score"]) == ("unfinished", "4/10")
        assign(lesson="demo", closes=at(-5), accommodations=[{"learner": "s1", "closes": at(HOUR)}])
        web.type(WORK, *SOLUTION[2:])
        assert card(web)["state"] == "passed"


@pytest.mark.slow
def test_quiz_answers_and_practice_wait_for_the_release():
    Path("work").mkdir()
    with hosted() as web:
        web.post("start", session="quiz", topics=["selectors"], count=3)
        web.type("quiz", "skip")
        quiz = {"topics": ["selectors"], "count": 2}
        assign(quiz=quiz, solutions=at(HOUR))
        for action in ("open", "transcript", "view"):
            refused("403.*closed until", web, action, session="quiz")
        refused("403.*closed until", web, "start", session="quiz", topics=["selectors"])
        assert not web.post("course")["practice"][0]["canResume"]
        web.post("start", session="quiz", topics=["selectors", "docker-and-kubernetes"], count=4)
        drawn = transcript("progress/s1/quiz").start["setup"]["chosen"]
        assigned = json.loads(run("quiz", "selectors", "--count", 1000, "--export", "json").stdout)
        assert len(drawn) == 4 and not any(f'"{name}"' in json.dumps(assigned) for name in drawn)

        web.post("start", session=WORK)
        assert web.type(WORK, "skip", "", "solution", "")["isOver"]
        chosen = transcript("assignment-*/quiz").start["setup"]["chosen"]
        refused("403", web, "start", session="quiz", retry=WORK, topics=chosen)
        for _ in range(2):
            assert "The answer is" not in page(web) and "Solution:" not in page(web)
            web.crash()
        work = assign(quiz=quiz, solutions=at(-1))
        assert "The answer is" in page(web)
        web.post("start", session="quiz", retry=WORK, topics=chosen)
    assert verdict(grade("data", "--assignment", work)[0]) == ("verified", 0, 2, False)
    assert_replays()


@pytest.mark.slow
def test_exam_ends_when_it_closes_and_keeps_its_solutions():
    exam = {"topics": ["break-fix"], "tasks": 1, "minutes": 30}
    assign(exam=exam, closes=at(600))
    with hosted() as web:
        web.post("start", session=WORK)
        state = web.post("open", session=WORK)
        assert state["millisecondsLeft"] <= 601_000 and " 0:30:00" not in state["prompt"]
        assert "your exam ends then" in text(state["turns"][-1])
        web.type(WORK, "kubectl get pods")
        assign(exam=exam, closes=at(HOUR))
        assert web.post("state", session=WORK)["millisecondsLeft"] > 601_000
        web.type(WORK, "kubectl get pods")

        work = assign(exam=exam, closes=at(0), solutions=at(HOUR))
        time.sleep(1)
        course = web.post("course")
        assert not course["isExamInProgress"] and web.post("open", session="sandbox")
        while not web.post("state", session=WORK)["isOver"]:
            time.sleep(0.1)
        assert "Time is up" in page(web) and "Sample solution" not in page(web) and "Cause" not in page(web)
        assert web.post("course")["progress"]["missed"] == []
        (task,) = transcript("exam").start["setup"]["chosen"]
        refused("403.*closed until", web, "start", session="exam", topics=[task])
        refused("403.*closed until", web, "start", session="exam", topics=["break-fix-hard"])
        assert "final state fails" not in page(web)
        refused("403.*closed until", web, "transcript", session=WORK)
        (row,) = grade("data", "--assignment", work)
        assert row["status"] == "verified" and "late" not in remarks(row)

        assign(exam=exam, closes=at(-1))
        assert "Sample solution" in page(web) and web.post("course")["progress"]["missed"]
        assert web.post("page", session=WORK)["data"]
    assert_replays()


def test_own_computer_only_refuses_new_work():
    author()
    start = ["start", assign(lesson="demo", opens=at(HOUR)), "--learner", "s1", *MINE]
    result = run(*start)
    assert result.returncode == 2 and "opens at" in result.stderr
    assign(lesson="demo", closes=at(HOUR), attempts=1)
    with Web("--assignments", "work", "--learner", "s1", *MINE) as web:
        assert web.post("open", session="lesson/demo") == {"go": WORK}
        assert web.type("sandbox", "open demo")["go"] == WORK
        assert start_pod("one") in text(web.type(WORK, "", "solution", "yes")["turns"][-1])
        assign(lesson="demo", closes=at(-5))
        assert web.type(WORK, "skip")["outcome"] == "done"
        assert "go" not in web.post("open", session="lesson/demo")
    assert "closed at" in run(*start, "--fresh").stderr
    assert "Not finished" in run(*start).stdout
