"""The server side of the teacher's page."""

import base64
import json
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from class_client import Teacher, student
from support import KUBESTEP
from web_client import Refused, Web

ACTIONS = ["assignments", "overview", "save", "close", "extend", "grant", "decide", "replay", "worksheet"]
ACTIONS += ["gradebook", "export", "regrade", "compare", "reopen", "archive", "restore", "resume", "accommodate"]
ACTIONS += ["roster"]
EXAM = """# Room 4
format: 1
id: midterm
title: "Exam # 1"  # shown to students
exam:
  topics: [ckad]  # not cka
  tasks: 2
  minutes: 20
closes: 2999-01-01 12:00 +00:00
accommodations:
# approved in May
- {learner: s09, minutes: 30, closes: 2999-02-01 12:00 +00:00}
"""


def test_a_student_gets_403_on_every_teacher_route():
    Path("assignments").mkdir()
    paths = ["teacher", "teacher/", "%74eacher/", "teacher/replay/en/a/b", "teacher/other"]
    with student("s01") as web:
        for path in paths + [f"teacher/api/{action}" for action in ACTIONS]:
            for method in ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS"]:
                body = "{}" if method == "POST" else None
                assert web.fetch(method, path, body, X_Requested_With="kubestep").status == 403
        with pytest.raises(Refused, match="403"):
            web.post("teacher")
        assert '"isTeacher":false' in web.fetch("GET", "").text


def test_writes_have_the_guards_of_the_tutor():
    Path("assignments").mkdir()
    Path("assignments/midterm.yaml").write_text(EXAM)
    body, path = '{"id": "midterm"}', "teacher/api/close"
    with Web("--class", ".") as web:
        assert web.fetch("GET", "teacher").getheader("Location") == "teacher/"
        assert "startTeacher();" in web.fetch("GET", f"/proxy{web.root}teacher/").text
        assert web.fetch("GET", path).status == 404
        assert web.fetch("POST", path, body).status == 403
        assert web.fetch("POST", "/" + path, body, X_Requested_With="kubestep").status == 403
        for headers in [{"Origin": "https://b.example"}, {"Host": "b.example"}, {"Sec_Fetch_Site": "cross-site"}]:
            assert web.fetch("POST", path, body, X_Requested_With="kubestep", **headers).status == 403
    assert Path("assignments/midterm.yaml").read_text() == EXAM


def test_a_new_assignment_is_validated_and_logged():
    fields = {"id": "../周 1", "title": 'a: "b" # c', "mode": "lesson", "lesson": "selectors"}
    fields["due"] = "2999-03-01 18:00"
    mistakes = [
        ("due", {"due": "soon"}),
        ("pass", {"pass": "101"}),
        ("lesson", {"lesson": "../lesson"}),
        ("topics", {"mode": "quiz", "lesson": "", "topics": ["selector"]}),
        ("count", {"mode": "exam", "lesson": "", "count": "0"}),
    ]
    with Teacher() as teacher:
        for field, mistake in mistakes:
            assert teacher.ask("save", fields=fields | mistake, version=None)["problem"]["field"] == field
        teacher.change("save", fields=fields, version=None)
        assert teacher.ask("save", fields=fields, version=None)["problem"]["field"] == "id"
        assert "Reload" in teacher.ask("save", fields=fields, version="old")["problem"]["message"]
        course = teacher.ask("assignments")
    [stored], [change] = course["assignments"], course["changes"]
    assert stored["fields"].items() >= (fields | {"due": "2999-03-01 18:00:59 +08:00"}).items()
    assert (stored["file"], course["zone"]) == ("1.yaml", "+08:00")
    assert (change["teacher"], change["assignment"]) == ("ms-li", "../周 1")


@pytest.mark.parametrize("text", [EXAM, '# Room 4\n{"format": 1, "id": "midterm", "exam": {"tasks": 2}}'])
def test_edits_keep_comments(text):
    comments = [line[line.rindex("#") :] for line in text.splitlines() if "#" in line]
    with Teacher(midterm=text) as teacher:
        assert teacher.edit(title="期中", count="3", attempts="2") is None
        teacher.change("grant", id="midterm", learner="007")
        teacher.change("decide", id="midterm", learner="007", accept=["late"])
        assert teacher.ask("decide", id="midterm", learner="007", accept=["modified"])["problem"]
        teacher.change("decide", id="midterm", learner="7")
        teacher.change("close", id="midterm")
        [stored] = teacher.ask("assignments")["assignments"]
    saved = Path("assignments/midterm.yaml").read_text()
    assert [saved.count(comment) for comment in comments] == [1] * len(comments)
    assert '{learner: "007", attempts: 3}' in saved and "decisions" not in saved and "closed:" in saved
    assert saved.count("2999") == text.count("2999")
    assert (stored["phase"], stored["fields"]["title"], stored["fields"]["count"]) == ("closed", "期中", "3")
    log = [json.loads(line)["action"] for line in Path("assignments/changes.log").read_text().splitlines()]
    assert log == ["save", "grant", "decide", "decide", "close"]


def test_a_broken_file_is_set_aside_only_by_saving():
    with Teacher(midterm=EXAM) as teacher:
        teacher.ask("assignments")
        Path("assignments/midterm.yaml").write_text(EXAM + "minute: 3\n")
        assert "midterm.yaml:13" in teacher.ask("close", id="midterm")["problem"]["message"]
        assert teacher.edit() is None
    assert Path("assignments/midterm.yaml").read_text() == EXAM
    assert [path.read_text() for path in Path("assignments").glob("*.aside-*")] == [EXAM + "minute: 3\n"]


def test_the_overview_shows_who_is_stuck_and_survives_damage():
    with Teacher(week="format: 1\nid: week\nlesson: selectors\n") as teacher, student("s01") as web, student("s02"):
        web.post("start", session="assignment/week")
        web.type("assignment/week", "", "answer 77", "", *["kubectl get pods -l"] * 3)
        overview = teacher.ask("overview", id="week")
        working, idle = overview["students"]
        assert (working["state"], working["stepNumber"], working["stuck"]) == ("in-progress", 3, "3 failed tries")
        assert (idle["id"], idle["state"]) == ("s02", "new")
        assert {"step": working["step"], "answer": "kubectl get pods -l", "students": 1} in overview["wrongAnswers"]
        assert len(overview["report"]["groups"][0]["steps"]) == working["stepCount"]
        [transcript] = Path("data").rglob("*.cast")
        transcript.with_name("lesson.2.cast").write_text("damaged\n")
        assert teacher.students("week")["s01"]["remark"] == "the transcript is damaged"


@pytest.mark.slow
def test_an_exam_is_extended_closed_replayed_and_graded():
    sheet = "Student,ID,SIS Login ID,midterm (7)\nPoints Possible,,,10\nOne,101,s01,\n"
    with Teacher(midterm=EXAM) as teacher, student("s01") as web:
        web.post("start", session="assignment/midterm")
        web.type("assignment/midterm", "task 2")
        before = teacher.students("midterm")["s01"]
        assert (before["stepNumber"], before["score"]) == (2, None)
        for change in ({"minutes": "19"}, {"minutes": ""}, {"minutes": "25", "count": "3"}):
            assert "would discard their work" in teacher.edit(**change)["message"]
        assert teacher.edit(minutes="25") is None
        for _ in range(2):
            teacher.change("extend", id="midterm", learner="s01", minutes=5)
        assert teacher.students("midterm")["s01"]["ends"] == before["ends"] + 900
        teacher.change("close", id="midterm")
        assert web.post("state", session="assignment/midterm")
        assert teacher.students("midterm")["s01"]["state"] in ["finished", "expired"]
        replay = teacher.fetch("GET", "teacher/" + teacher.ask("replay", id="midterm", learner="s01")["url"])
        assert "task 2" in replay.text and "script-src 'sha256-" in replay.getheader("Content-Security-Policy")
        teacher.change("decide", id="midterm", learner="s01", percent=80)
        upload = {"id": "midterm", "name": "canvas.csv", "base64": base64.b64encode(sheet.encode()).decode()}
        filled = base64.b64decode(teacher.ask("worksheet", **upload)["base64"])
        assert "canvas.csv" in teacher.ask("worksheet", **upload | {"base64": "eA=="})["problem"]
    Path("canvas.csv").write_text(sheet)
    command = [KUBESTEP, "grade", "data", "--assignment=assignments/midterm.yaml", "--gradebook=canvas.csv"]
    assert b"One,101,s01,8" in filled
    assert subprocess.run(command, capture_output=True, check=False).stdout == filled


def test_closing_makes_no_work_late():
    with Teacher(midterm=EXAM + "due: 2998-01-01\n") as teacher, student("s01") as web:
        web.post("start", session="assignment/midterm")
        web.type("assignment/midterm", "kubectl get pods")
        teacher.change("close", id="midterm")
        web.post("state", session="assignment/midterm")
    command = [KUBESTEP, "grade", "data", "--assignment=assignments/midterm.yaml"]
    report = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    assert "verified" in report and "late:" not in report


def test_a_deadline_is_extended_to_a_date():
    week = "format: 1\nid: week\nlesson: selectors\ndue: 2001-01-01 12:00Z\ncloses: 2001-01-02 12:00Z\n"
    with Teacher(week=week) as teacher, student("s01") as web, student("s02") as other:
        assert teacher.ask("extend", id="week", learner="s01", until="2000-12-31")["problem"]["field"] == "until"
        teacher.change("extend", id="week", learner="s01", until="2999-01-01 18:00")
        until = "2999-01-01 18:00:59 +08:00"
        assert teacher.students("week")["s01"]["remark"] == f"due {until}; closes {until}"
        assert [each.post("course")["assignments"][0]["phase"] for each in (web, other)] == ["open", "closed"]


def test_two_teachers_lose_no_change():
    def grant(teacher):
        for _ in range(10):
            teacher.change("grant", id="midterm", learner="s01")

    with Teacher(midterm=EXAM) as first, Teacher("mr-wu") as second, ThreadPoolExecutor() as pool:
        list(pool.map(grant, [first, second]))
        names = [change["teacher"] for change in first.ask("assignments")["changes"]]
    assert sorted(names) == ["mr-wu"] * 10 + ["ms-li"] * 10
    assert "attempts: 21}" in Path("assignments/midterm.yaml").read_text()
