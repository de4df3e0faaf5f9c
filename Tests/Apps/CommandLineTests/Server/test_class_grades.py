"""Grading a class server's folder: work in progress, deadlines, practice, titles and decisions."""

import csv
import json
from pathlib import Path
from xml.etree import ElementTree

import pytest
from class_client import pass_deadline
from support import MINE, SOLUTION, author, grade, remarks, run, verdict, write
from web_client import Web

WEEK = "assignment/week"
CANVAS = "Student,ID,SIS Login ID,Section,week (7)\n    Points Possible,,,,10\nAnn,71,s1,A,\n"


def assign(**fields):
    return write("assignments/week.yaml", json.dumps({"format": 1, "id": "week", **fields}))


def hosted(*words):
    Path("assignments").mkdir(exist_ok=True)
    return Web("--assignments", "assignments", *words, student="s1")


def cell(*words):
    result = run("grade", "data", "--gradebook", write("canvas.csv", CANVAS), "--accept", "fast", *words)
    value = list(csv.reader(result.stdout.splitlines()))[2][-1]
    return float(value) if value else None


@pytest.mark.slow
def test_running_exam_is_in_progress_in_every_format():
    exam = {"topics": ["ckad"], "tasks": 1, "minutes": 30}
    checked = ["--assignment", assign(exam=exam)]
    with hosted() as web:
        web.post("start", session=WEEK)
    [row] = grade("data", *checked)
    assert (row["inProgress"], row["passed"], row["credit"], row["exitCode"]) == (True, None, None, 1)
    assert cell(*checked) is None

    def report(*words):
        return run("grade", "data", *checked, *words).stdout

    assert "verdict: in progress" in (text := report()) and "not passed" not in text and "FAILED" not in text
    assert "进行中" in (text := report("--lang", "zh-Hans")) and "未通过" not in text
    [row] = csv.DictReader(report("--format", "csv").splitlines())
    assert (row["passed"], row["credit"]) == ("", "") and "in-progress" in row["flags"]
    suites = ElementTree.fromstring(report("--format", "junit"))
    assert not list(suites.iter("failure")) and list(suites.iter("skipped"))

    assign(exam=exam, closes=pass_deadline())
    assert [(row["inProgress"], row["passed"]) for row in grade("data", *checked)] == [(False, False)]


def test_unfinished_lesson_is_held_until_it_closes():
    author()
    checked = ["--assignment", assign(lesson="demo"), *MINE]
    with hosted(*MINE) as web:
        web.post("start", session=WEEK)
        web.type(WEEK, *SOLUTION[:2])
    assert (cell(*checked), cell(*checked, "--accept", "in-progress")) == (None, 4)
    assign(lesson="demo", due="2999-01-01 00:00Z")
    assert "4/10 so far" in remarks(grade("data", *checked)[0])["in-progress"]
    assign(lesson="demo", due=(due := pass_deadline()))
    assert cell(*checked) is None
    assign(lesson="demo", due=due, closes=due)
    assert cell(*checked) == 4
    assert not grade("data", *MINE)[0]["inProgress"]


def test_score_at_the_deadline_is_the_best_of_all_attempts():
    author()
    checked = ["--assignment", assign(lesson="demo"), *MINE]
    with hosted(*MINE) as web:
        web.post("start", session=WEEK)
        web.type(WEEK, *SOLUTION[:5], "skip", "")
        web.post("start", session=WEEK)
        web.post("open", session=WEEK)
        web.type(WEEK, *SOLUTION[:2])
        assert cell(*checked) == 6
        due = pass_deadline()
        web.type(WEEK, *SOLUTION[2:])
    assign(lesson="demo", due=due)
    [row] = grade("data", *checked)
    assert (row["score"], row["scoreAtDeadline"], row["percentAtDeadline"]) == (10, 6, 60)
    assert remarks(row)["late"].endswith("; 6/10 at the deadline") and "4/10" not in remarks(row)["late"]
    assert grade(row["file"], *checked)[0]["scoreAtDeadline"] == 4
    [row] = csv.DictReader(run("grade", "data", *checked, "--format", "csv").stdout.splitlines())
    assert (row["score_at_deadline"], row["percent_at_deadline"]) == ("6", "60")


def test_hand_in_outside_the_window_with_a_title_and_a_decision():
    author()
    checked = ["--assignment", assign(lesson="demo"), *MINE]
    run("start", checked[1], *MINE, "--learner", "s1", "--record", "a.cast", lines=SOLUTION)
    assign(lesson="demo", closes="2001-01-01 00:00Z", title="Pods", decisions=[{"learner": "S1", "percent": 80}])
    [row] = grade("a.cast", *checked)
    assert (row["scoreAtDeadline"], row["title"], row["decidedPercent"]) == (0, "Pods", 80)
    assert "late" in remarks(row) and "80%" in remarks(row)["decision"]
    assign(lesson="demo", opens="2999-01-01 00:00Z")
    [row] = grade("a.cast", *checked)
    assert "early" in remarks(row) and row["scoreAtDeadline"] is None


def test_practice_is_mentioned_when_the_assignment_is_missing():
    author()
    with hosted(*MINE) as web:
        web.type("lesson/demo", *SOLUTION)
    checked = ["--assignment", assign(lesson="demo"), *MINE]
    note = "practice work, which does not count (10/10): data/s1/"
    [row] = grade("data", *checked, "--roster", write("roster.csv", "id\ns1\n"))
    assert row["status"] == "missing" and note in remarks(row)["missing"]
    for words in ([], ["--gradebook", write("canvas.csv", CANVAS)]):
        assert note in run("grade", "data", *checked, *words).stderr


def test_own_lesson_verifies_without_an_assignment():
    author()
    Path("assignments").mkdir()
    Path("mine/demo").rename("assignments/demo")
    assign(lesson="./demo")
    with hosted() as web:
        web.post("start", session=WEEK)
        web.type(WEEK, *SOLUTION)
    assert [verdict(row) for row in grade("data")] == [("verified", 10, 10, True)]
    write("assignments/week.yaml", "id: [")
    assert [verdict(row) for row in grade("data")] == [("verified", 10, 10, True)]


def test_a_missing_row_shows_its_decision():
    Path("data").mkdir()
    work = assign(lesson="selectors", title="Week 1", decisions=[{"learner": "s1", "percent": 70}])
    [row] = grade("data", "--assignment", work, "--roster", write("roster.csv", "id\ns1\n"))
    assert (row["status"], row["title"]) == ("missing", "Week 1") and "70%" in remarks(row)["decision"]
