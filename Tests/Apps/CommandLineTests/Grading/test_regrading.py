"""Retries, credit for faulty items, excused students, previews of grades, and what to reteach."""

import io
import json
import re
import zipfile
from base64 import b64encode
from pathlib import Path

import pytest
from class_client import (
    EXAM,
    QUIZ,
    WORK,
    Teacher,
    answer,
    assign,
    at,
    begin,
    canvas,
    card,
    fill,
    gradebook,
    moodle,
    pass_deadline,
    student,
    write_course,
)
from support import SOLUTION, edit_yaml, grade, remarks, run, start_pod

CHECKED = "--assignment=assignments/work.yaml"


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()


@pytest.mark.slow
def test_a_retry_never_takes_a_grade_away():
    assign(quiz=QUIZ, attempts=3)
    with Teacher() as teacher, student("s1") as web:
        answer(web, "ip", "skip")
        assert teacher.grades()["s1"]["percent"] == 50
        teacher.change("decide", id="work", learner="s1", percent=60)
        for replies in [[], ["ip"], ["skip"]]:
            answer(web, *replies)
            assert teacher.ask("gradebook")["students"][0]["total"] == gradebook()["s1"]["percent"] == 60
        teacher.change("decide", id="work", learner="s1")
        answer(web, "ip")
        assert teacher.grades()["s1"]["percent"] == card(web)["grade"]["percent"] == 50
        answer(web, "ip")
        assert teacher.grades()["s1"]["percent"] == 100


def test_totals_say_what_they_lack():
    assign(quiz=QUIZ, due=at(600), decisions=[{"learner": "s2", "excused": True}])
    assign("next", quiz=QUIZ, due=at(-60), decisions=[{"learner": "s2", "percent": 80}])
    with student("s1") as web, student("s2") as other:
        answer(web, "ip")
        assert card(other)["grade"]["state"] == "excused"
    assert run("gradebook", ".", "--format=csv").stdout.splitlines() == [
        "student,name,next,work,total,maximum,incomplete",
        "s1,,,,0,200,next: missing; work: in-progress",
        "s2,,80,EX,80,100,",
    ]
    text = run("gradebook", ".").stdout
    assert [line.split()[-1] for line in text.splitlines()[1:3]] == ["0*", "80/100"] and "is incomplete" in text
    assert [fill(sheet(["", ""]))[1][4] for sheet in (canvas, moodle)] == ["EX", ""]


@pytest.mark.slow
def test_full_credit_counts_from_the_start_and_only_for_those_who_began():
    assign(quiz=QUIZ, latePenalty=100)
    with Teacher() as teacher, student("s1") as web, student("s2"):
        answer(web, "ip")
        teacher.edit(due=pass_deadline())
        web.type(WORK, "ip")
        first, second = (step["id"] for step in grade("data", CHECKED)[0]["steps"])
        assert teacher.grades()["s1"]["percent"] == 50
        assert teacher.ask("credit", id="work", item=first, preview=True)["grades"] == []
        changes = teacher.ask("credit", id="work", item=second, preview=True)["grades"]
        assert changes == [{"learner": "s1", "assignment": "work", "before": "50%", "after": "100%"}]
        teacher.change("credit", id="work", item=second)
        assert [record["percent"] for record in gradebook().values()] == [100, None]
        assert card(web)["grade"]["percent"] == 100 and f"full credit for {second}" in card(web)["grade"]["reason"]
        assert "lower grade, or no longer have a final one: s1." in teacher.preview(
            "credit", id="work", item=second, remove=True
        )


def test_full_credit_for_an_exam_task():
    assign(exam=EXAM)
    with student("s1") as web:
        begin(web)
        web.type(WORK, start_pod("one"), "submit", "yes")
    assert gradebook()["s1"]["percent"] == 50
    assign(exam=EXAM, fullCredit="pods")
    [row] = grade("data", CHECKED)
    assert (row["grade"]["percent"], row["passed"], row["recordedScore"]) == (100, True, 2)
    assert "pods" in remarks(row)["full-credit"]


def test_an_earlier_deadline_is_previewed_with_its_grades():
    assign(quiz=QUIZ, latePenalty=25)
    with Teacher() as teacher, student("s1") as web, student("s2"):
        answer(web, "ip", "ip")
        teacher.grades()
        stored = teacher.ask("assignments")["assignments"][0]
        fields = stored["fields"] | {"due": at(-2 * 86_400 - 600)}
        preview = teacher.ask("save", fields=fields, version=stored["version"], preview=True)
        assert [(row["learner"], row["after"]) for row in preview["grades"]] == [("s1", "25%")]
        assert teacher.grades()["s1"]["percent"] == 100


def zipped(**extra):
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        for path in Path("mine/demo").iterdir():
            archive.writestr(path.name, path.read_text() + extra.get(path.stem, ""))
    return {"name": "demo.zip", "base64": b64encode(buffer.getvalue()).decode()}


@pytest.mark.slow
def test_an_upload_is_checked_in_a_worker():
    with Teacher() as teacher:
        edit_yaml("mine/demo/lesson.yaml", lambda lesson: lesson["steps"][1].update(solution=start_pod("won")))
        assert re.search(r"kubestep check fails: demo\.zip/lesson\.yaml", teacher.preview("lessons", **zipped()))
        huge = zipped(en="- *a* `b`\n" * 1_500_000)
        assert "cannot be read within 512 MiB" in teacher.ask("lessons", **huge)["problem"]["message"]
        assert not Path("assignments/demo.zip").exists() and teacher.ask("assignments")["broken"] == []


@pytest.mark.slow
def test_the_reteaching_table_uses_first_attempts_of_the_whole_term():
    assign(lesson="../mine/demo")
    assign("quiz", quiz=QUIZ)
    wrong = ["", "skip", "", "scheduler", *SOLUTION[3:]]
    for name, attempts in [("s1", [wrong, SOLUTION]), ("s2", [wrong]), ("s3", [SOLUTION])]:
        with student(name) as web:
            for lines in attempts:
                begin(web)
                web.type(WORK, *lines)
            web.post("start", session="assignment/quiz")
            web.type("assignment/quiz", "ip", "", "ip" if name == "s1" else "ss")
    with Teacher() as teacher:
        teacher.grades()
        rows = teacher.ask("reteach")["rows"]
        assert [(row["step"], row["right"], row["tries"]) for row in rows] == [("ask", 1, 3), ("one", 1, 3), ("", 4, 6)]
        question, task, quiz = (row["mistake"] for row in rows)
        assert (question["text"][0], question["count"], quiz["text"][0]) == ("scheduler", 2, "ss")
        assert task["isGoal"] and "one" in task["text"][0] and task["text"][0] != task["text"][1]
        page = teacher.fetch("GET", "teacher/" + rows[0]["page"]).text
        assert start_pod("two") in page and not re.search(r'"s[123]"', page + json.dumps(rows))
        assert teacher.ask("overview", id="work")["wrongAnswers"][0]["students"] == 2
    for _ in range(2):
        run("grade", "data", "--format=html", "--output=report")
    index = Path("report/index.html").read_text()
    pages = {path.name for path in Path("report").glob("lesson-*.html")}
    assert set(re.findall(r'"page": ?"(.*?)"', index)) == pages != set() and index.count('"tries":') == 3
