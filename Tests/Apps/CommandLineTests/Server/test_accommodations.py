"""Each student's window: extra time, closing and reopening, and the solutions that they withhold."""

import json
import time
from pathlib import Path

import pytest
from class_client import EXAM, QUIZ, WORK, Teacher, answer, assign, at, begin, card, encoded, student, write_course
from support import grade, read, start_pod, write
from web_client import Refused


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()


def minutes_left(web):
    return round(web.post("open", session=WORK)["millisecondsLeft"] / 60_000)


def test_extra_time_is_an_addition_also_in_advance():
    assign(exam=EXAM, opens=at(0), closes=at(12 * 60))
    with Teacher() as teacher, student("s1@example.edu") as web, student("s2") as other:
        assert "18 minutes" in teacher.preview("extend", id="work", learner="s1", minutes=6)
        assert "has not signed in" in teacher.preview("extend", id="work", learner="s9", minutes=6)
        teacher.change("extend", id="work", learner="s1", minutes=6)
        begin(web), begin(other)
        assert (minutes_left(web), minutes_left(other)) == (18, 12)
        [stored] = teacher.ask("assignments")["assignments"]
        longer = {"fields": stored["fields"] | {"minutes": "20"}, "version": stored["version"]}
        assert "cuts the exam short" in teacher.preview("save", **longer)
        assert teacher.edit(minutes="20", closes=at(20 * 60)) is None
        teacher.change("roster", base64=encoded("id,extra time\ns2,50%\n"))
        assert (minutes_left(web), minutes_left(other)) == (26, 30)
        [entry] = teacher.ask("overview", id="work")["accommodations"]
        teacher.change("accommodate", id="work", key=entry["key"], values={"extraMinutes": "9"})
        assert minutes_left(web) == 29
        assert "Reload" in teacher.ask("accommodate", id="work", key=entry["key"])["problem"]["message"]


@pytest.mark.slow
def test_the_later_time_wins_and_closing_loses_nothing():
    assign(quiz=QUIZ, due=at(600), accommodations=[{"learner": "s1", "due": at(1_200)}])
    with Teacher() as teacher, student("s1") as web, student("s2") as other:
        before = card(web), card(other)
        teacher.change("close", id="work")
        teacher.change("extend", id="work", learner="s2", until=at(300))
        assert (card(web)["phase"], card(other)["phase"]) == ("closed", "open")
        teacher.change("reopen", id="work")
        assert (card(web), card(other)) == before
        assert teacher.edit(due=at(1_800)) is None
        assert card(web)["due"] == card(other)["due"] > before[0]["due"]
        first, second = teacher.ask("overview", id="work")["accommodations"]
        teacher.change("accommodate", id="work", key=second["key"])
        assert teacher.ask("overview", id="work")["accommodations"] == [first]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("is_submitted", "command", "percent"),
    [(True, start_pod("two"), 100), (True, "kubectl delete pod one", 50), (False, "kubectl delete pod one", 50)],
)
def test_an_exam_that_ran_out_is_reopened_with_its_work(is_submitted, command, percent):
    assign(exam=EXAM)
    with student("s1") as web:
        begin(web)
        web.type(WORK, start_pod("one"))
    [path] = Path("data").rglob("*.cast")
    cast = read(path)
    cast.move_to(int(time.time()) - 3 * 86_400)
    write(path, cast.sealed())
    work = assign(exam=EXAM, due=at(-86_400), closes=at(-86_400))
    with Teacher() as teacher, student("s1") as web:
        assert not is_submitted or web.post("open", session=WORK)["isOver"]
        assert teacher.grades()["s1"]["percent"] == 50
        assert "solutions have been visible" in teacher.preview("resume", id="work", learner="s1", minutes=5)
        teacher.change("resume", id="work", learner="s1", minutes=5)
        assert teacher.grades()["s1"]["state"] == card(web)["state"] == "in-progress"
        page = json.dumps(web.post("open", session=WORK))
        assert minutes_left(web) in (5, 6) and "reopened" in page and "Sample solution" not in page
        time.sleep(1)  # Any faster, and the grade is held.
        web.type(WORK, command)
        web.crash()
        assert web.post("course")["isExamInProgress"]
        assert "Sample solution" not in json.dumps(web.post("open", session=WORK))
        assert web.type(WORK, "submit", "yes")["isOver"] and web.post("open", session=WORK)["isOver"]
        assert teacher.grades()["s1"]["percent"] == percent
    [row] = grade("data", "--assignment", work, "--detail")
    assert (row["status"], row["screen"], row["grade"]["percent"]) == ("verified", "same", percent)


@pytest.mark.slow
def test_reopening_continues_the_exams_that_closing_ended():
    assign(exam=EXAM)
    with Teacher() as teacher, student("s1") as web:
        begin(web)
        web.type(WORK, start_pod("one"))
        for _ in range(2):
            assert "end now: 1" in teacher.preview("close", id="work")
            teacher.change("close", id="work")
            while not web.post("state", session=WORK)["isOver"]:
                time.sleep(0.1)
            teacher.change("reopen", id="work")
            assert minutes_left(web) == 12 and "one" in web.output(WORK, "kubectl get pods")


def test_reopened_work_hides_its_solutions_again():
    assign(quiz=QUIZ, closes=at(600))
    with Teacher() as teacher, student("s1") as web:
        answer(web, "skip")
        for action, is_shown in [("close", True), ("reopen", False)]:
            teacher.change(action, id="work")
            assert ("It is." in json.dumps(web.post("open", session=WORK))) == is_shown


def test_each_attempt_has_its_own_seed():
    work = assign(quiz=QUIZ, attempts=2)
    with student("s1") as web:
        answer(web, "skip", "skip")
        answer(web, "ip", "ip")
    rows = grade(*sorted(Path("data").rglob("*.cast")), "--assignment", work)
    assert [row["status"] for row in rows] == ["verified"] * 2 and rows[0]["seed"] != rows[1]["seed"]
    copy = write("copy.cast", Path(rows[1]["file"]).read_text())
    assert grade(copy, "--assignment", assign(quiz=QUIZ))[0]["status"] == "wrong-assignment"


@pytest.mark.slow
def test_an_open_assignment_does_not_give_away_a_withheld_one():
    assign(quiz=QUIZ)
    with Teacher() as teacher, student("s1") as web:
        fields = teacher.ask("assignments")["assignments"][0]["fields"] | {"id": "final", "closes": at(600)}
        final = {"fields": fields, "version": None, "from": "work"}
        assert "“work” shares work with “final”" in teacher.preview("save", **final)
        teacher.change("save", **final)
        answer(web, "skip", "skip")
        assert "It is." not in json.dumps(web.post("open", session=WORK))
        with pytest.raises(Refused, match="403.*closed until 2"):
            web.post("transcript", session=WORK)
        teacher.change("close", id="final")
        assert "It is." in json.dumps(web.post("open", session=WORK))
        lesson = {"id": "may", "mode": "lesson", "lesson": "selectors", "closes": "2999-05-01"}
        assert "cannot practice" in teacher.preview("save", fields=lesson, version=None)


def test_the_picture_does_not_quote_a_withheld_solution():
    assign(lesson="selectors", closes=at(600))
    with student("s1") as web:
        begin(web)
        state = web.type(WORK, "", "answer 3", "", "skip", "", "answer 1", "", "skip")
        frame = json.dumps(web.post("view", session=WORK, path=["frames", str(state["frames"][-1]["n"])]))
        assert "gold" in frame and "prod,qa" not in frame + json.dumps(web.type(WORK, "why", "history")["turns"][-2:])
