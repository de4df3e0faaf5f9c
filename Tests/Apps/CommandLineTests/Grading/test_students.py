"""Grading is about students: who handed a file in, what a decision is about, and one row for each of them."""

import csv
import json
import re
import shutil
from pathlib import Path

import pytest
from class_client import QUIZ, assign, at, write_course
from support import grade, remarks, run, write
from test_one_record import CHECKED, HALF, RIGHT, ROSTER, hand_in, pasted

ANN, BO = "in/Ann Lee_501_assignsubmission_file/", "in/Bo Kim_502_assignsubmission_file/"
WORKSHEET = "Identifier,Full name,ID number,Status,Grade,Maximum grade\nParticipant 501,Ann Lee,30001,{},,100\n"
DAY = 86_400


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()
    write("roster.csv", ROSTER)
    assign(quiz=QUIZ, attempts=2)


def table(*words):
    """The rows of the CSV report, and what the teacher is told."""
    result = run("grade", "in", CHECKED, "--format=csv", *words)
    return list(csv.DictReader(result.stdout.splitlines())), result.stderr


def grades(*words):
    return [row["grade"] or row["grade_state"] for row in table(*words)[0]]


@pytest.mark.parametrize(
    "paths",
    [
        (ANN + "a.cast", BO + "a.cast"),
        ("in/kimbo_702_92_a.cast", "in/leeann_701_91_a.cast"),
        ("in/anon_x1_91_a.cast", "in/anon_y2_92_a.cast"),
        ("in/30001.cast", "in/30002.cast"),
        ("in/30001/a.cast", "in/30002/a.cast"),
    ],
)
def test_two_submitters_with_one_id_are_both_held(paths):
    hand_in(paths[0], HALF, learner="30002")
    hand_in(paths[1], RIGHT, learner="30002")
    rows, told = table()
    assert [row["grade_state"] for row in rows] == ["held", "held"]
    assert told.startswith("2 grades wait for your decision.\n") and "--roster" in told
    assign(quiz=QUIZ, attempts=2, decisions=[{"learner": "30002", "percent": 70}])
    assert grades() == ["held", "held"]
    assign(quiz=QUIZ, attempts=2, decisions=pasted(told)[1:])
    assert grades() == ["held", "100"]
    assign(quiz=QUIZ, attempts=2, decisions=pasted(told))
    assert grades() == ["50", "100"]


def test_one_submitter_with_two_ids_is_held():
    hand_in(ANN + "a.cast", HALF)
    hand_in(ANN + "b.cast", RIGHT, learner="30002")
    assert [row["flags"] for row in table()[0]] == ["submitter-not-checked"] * 2


@pytest.mark.parametrize(
    "roster", ["id\n30001\n", "id,name\n30001,Anne Li\n", "id,name\n30001,Ann Lee\n30003,Ann Lee\n"]
)
def test_a_path_that_names_no_other_student_holds_nothing(roster):
    hand_in(ANN + "a.cast", RIGHT)
    assert grades("--roster", write("other.csv", roster))[0] == "100"


def test_a_name_that_only_others_have_is_held():
    hand_in(ANN + "a.cast", RIGHT)
    roster = write("other.csv", "id,name\n30001,Cy Wu\n30002,Ann Lee\n30003,Ann Lee\n")
    assert "unknown-submitter" in table("--roster", roster)[0][0]["flags"]


@pytest.mark.parametrize(("names", "is_canvas"), [("a_LATE_1_2_x b_3_4_x c", True), ("a_LATE_1_2_x b c", False)])
def test_the_collection_decides_whether_names_are_canvas(names, is_canvas):
    for number, name in enumerate(names.split()):
        hand_in(f"in/{name}.cast", RIGHT, learner=f"3000{number}", minutes_ago=10 + number)
    assert ("late" in remarks(grade("in", CHECKED)[0])) == is_canvas


def test_dates_in_all_names_are_not_canvas():
    assign(quiz=QUIZ, due=at(-DAY // 2), latePenalty=10)
    hand_in("in/work_2027_01_08.cast", RIGHT)
    hand_in("in/work_9_1_2027.cast", HALF, learner="30002")
    assert grades() == ["90", "45"]


def test_an_identical_file_is_one_attempt():
    assign(quiz=QUIZ)
    shutil.copy(hand_in("in/a.cast", RIGHT), "in/b.cast")
    [row], told = table()
    assert (row["grade"], row["grade_reason"]) == ("100", "Scored 2/2.")
    assert told == "30001: 2 files count as this student's: in/a.cast, in/b.cast\n"
    assert [entry["grade"]["percent"] for entry in grade("in", CHECKED)] == [100, 100]


def test_the_advice_for_a_mistyped_id_reaches_the_student():
    hand_in("in/a.cast", RIGHT, learner="30011")
    told = table("--roster=roster.csv")[1]
    assert "rename the file to the student's ID" in told and pasted(told) == []
    Path("in/a.cast").rename("in/30001.cast")
    assign(quiz=QUIZ, decisions=pasted(table("--roster=roster.csv")[1]))
    assert [(row["student"], row["grade"]) for row in table("--roster=roster.csv")[0]] == [
        ("30001", "100"),
        ("30002", ""),
    ]


@pytest.mark.parametrize(("choice", "result"), [(0, "100"), (1, "0")])
def test_new_work_outdates_a_pasted_decision(choice, result):
    write(ANN + "a.cast", "")
    [zero] = pasted(table("--roster=roster.csv")[1])
    assign(quiz=QUIZ, decisions=[zero])
    assert grades("--roster=roster.csv")[0] == "0"
    hand_in(ANN + "a.cast", RIGHT)
    rows, told = table("--roster=roster.csv")
    assert (rows[0]["grade_state"], rows[0]["flags"]) == ("held", "outdated-decision")
    assert grade(ANN + "a.cast", CHECKED)[0]["grade"]["percent"] == 0
    for decisions in [zero, pasted(told)[choice]], [pasted(told)[choice], zero]:
        assign(quiz=QUIZ, decisions=decisions)
        assert grades("--roster=roster.csv")[0] == result
    assign(quiz=QUIZ, decisions=[{"learner": "30001", "percent": 0}])
    assert grades("--roster=roster.csv")[0] == "0"


def test_an_intact_file_outdates_the_zero_for_its_damaged_copy():
    path = Path(hand_in("in/a.cast", RIGHT))
    intact = path.read_text()
    path.write_text(intact.replace("ip", "IP"))
    assign(quiz=QUIZ, decisions=pasted(table()[1]))
    assert grades() == ["0"]
    path.write_text(intact)
    assert grades() == ["held"]


@pytest.mark.parametrize("option", ["--roster", "--gradebook"])
@pytest.mark.parametrize(("path", "is_covered"), [(ANN + "a.cast", True), ("in/a.cast", False), (BO + "a.cast", False)])
def test_an_extension_covers_only_the_download(option, path, is_covered):
    assign(quiz=QUIZ, due=at(-3 * DAY), latePenalty=10)
    hand_in(path, RIGHT)
    sheet = write("sheet.csv", WORKSHEET.format("Submitted for grading - Extension granted until: 9 May 2027"))
    if option == "--roster":
        assert (grades(option, sheet) == ["100"]) == is_covered
    else:
        assert ("100.00" in run("grade", "in", CHECKED, option, sheet).stdout) == is_covered


def test_a_cell_for_unfinished_work_is_listed():
    hand_in(ANN + "a.cast", ["ip", "quit"])
    told = run(
        "grade", "in", CHECKED, "--gradebook", write("sheet.csv", WORKSHEET.format("Submitted for grading"))
    ).stderr
    assert "30001 Ann Lee: filled in 50.00\n  Scored 1/2; it was not finished.\n" in told


def test_reports_have_a_row_for_each_student():
    write("roster.csv", ROSTER + "30003,Cy Wu,\n30004,Di Ng,\n30005,Ed Ho,\n")
    hand_in("in/a.cast", HALF, minutes_ago=20)
    hand_in("in/b.cast", HALF, learner="30002", minutes_ago=30)
    hand_in("in/c.cast", RIGHT)
    write("in/30004.cast", "")
    assign(
        quiz=QUIZ, attempts=2, decisions=[{"learner": "30002", "percent": 100}, {"learner": "30003", "excused": True}]
    )
    rows = sorted((row["student"], row["file"], row["grade"], row["passed"]) for row in table("--roster=roster.csv")[0])
    assert rows == [
        ("30001", "in/c.cast", "100", "yes"),
        ("30002", "in/b.cast", "100", "yes"),
        ("30003", "", "", ""),
        ("30004", "in/30004.cast", "", ""),
        ("30005", "", "", "no"),
    ]
    text = run("grade", "in", CHECKED, "--roster=roster.csv").stdout
    assert text.startswith("1 grade waits for your decision.\n")
    assert "2 of 5 passed (2 final, 1 held, 1 excused, 1 missing)." in text
    assert sorted(re.findall(r"verdict: ([a-z ]+)", text)) == ["excused", "held", "not passed", "passed", "passed"]
    assert len(grade("in", CHECKED, "--roster=roster.csv")) == 6
    run("grade", "in", CHECKED, "--roster=roster.csv", "--format=html", "--output=report")
    page = Path("report/index.html").read_text()
    shown = json.JSONDecoder().raw_decode(page, page.index('"rows":') + 7)[0]
    [other] = [other for row in shown for other in row["others"]]
    assert len(shown) == 5 and other["file"] == "in/a.cast" and Path("report", other["replay"]).exists()


@pytest.mark.parametrize("word", ["STUDENT_ID", "student_id", "学号"])
def test_start_refuses_the_placeholder(word):
    result = run("start", "assignments/work.yaml", "--learner", word, "--record", "a.cast", lines=RIGHT)
    assert result.returncode == 2 and "your own student ID" in result.stderr and not Path("a.cast").exists()
