"""A student's files make one grade record, and nothing that a teacher writes is dropped silently."""

import csv
import json
import re
import shutil
from pathlib import Path
from unittest.mock import ANY

import pytest
import yaml
from class_client import EXAM, QUIZ, assign, at, write_course
from support import grade, read, remarks, run, write

CHECKED = "--assignment=assignments/work.yaml"
ROSTER = "id,name,email\n30001,Ann Lee,ann@example.edu\n30002,Bo Kim,bo@example.edu\n"
WORKSHEET = "Identifier,Full name,ID number,Status,Grade,Maximum grade\nParticipant 501,Ann Lee,30001,{},,100\n"
RIGHT, HALF = ["ip", "ip"], ["ip", "skip"]


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()
    write("roster.csv", ROSTER)
    assign(quiz=QUIZ)


def hand_in(path, lines, learner="30001", minutes_ago=10):
    """Records an attempt at a person's pace."""
    shutil.rmtree("state", ignore_errors=True)
    run("start", "assignments/work.yaml", "--learner", learner, "--record", "new.cast", lines=lines)
    cast = read("new.cast")
    Path("new.cast").unlink()
    start = cast.header["timestamp"] - minutes_ago * 60
    cast.move_to(start)
    for index, line in enumerate(cast.lines):
        line.update(asked=index * 20_000, time=(index + 1) * 20_000, date=start + 60)
    return write(path, cast.sealed())


def grades(*words):
    return [row["grade"]["percent"] for row in grade("in", CHECKED, *words) if row["file"]]


def pasted(text):
    return [yaml.safe_load(line)[0] for line in re.findall(r"(?m)^  - \{learner: .*", text)]


def test_attempts_keep_their_rows_and_share_one_grade():
    hand_in("in/a.cast", RIGHT, minutes_ago=5)
    hand_in("in/b.cast", HALF, learner="ann@example.edu", minutes_ago=20)
    rows = grade("in", CHECKED, "--roster=roster.csv")[:2]
    assert [(row["percent"], row["grade"]["state"]) for row in rows] == [(100, "held"), (50, "held")]
    assert all("2 attempts, but the limit is 1" in remarks(row)["duplicate"] for row in rows)
    for fields in {"attempts": 2}, {"decisions": [{"learner": "ann", "accept": "duplicate"}]}:
        assign(quiz=QUIZ, **fields)
        rows = grade("in", CHECKED, "--roster=roster.csv")[:2]
        assert [(row["grade"]["percent"], row["grade"]["attempt"]) for row in rows] == [(100, 2), (100, 2)]
    run("grade", "in", CHECKED, "--roster=roster.csv", "--format=html", "--output=report")
    page = Path("report/index.html").read_text()
    [topic] = json.JSONDecoder().raw_decode(page, page.index('"reteach":') + 10)[0]
    assert (topic["right"], topic["tries"]) == (1, 2)


@pytest.mark.parametrize(("copy", "expected"), [("30001/b.cast", 100), ("b.cast", 100), ("30002.cast", None)])
def test_a_second_copy_is_harmless_unless_a_classmate_hands_it_in(copy, expected):
    shutil.copy(hand_in("in/30001/a.cast", RIGHT), f"in/{copy}")
    assert grades("--roster=roster.csv") == [expected, expected]


@pytest.mark.parametrize(
    ("name", "expected"),
    [("week3 (1)", 100), ("30001_week3", 100), ("2026-30002", None), ("Bo Kim - week 3", None), ("hw30002", None)],
)
def test_a_plain_folder_goes_by_the_recorded_id(name, expected):
    hand_in(f"in/{name}.cast", RIGHT)
    assert grades("--roster=roster.csv") == [expected]


def test_a_transcript_without_input_is_neither_a_zero_nor_an_attempt():
    hand_in("in/work.cast", [])
    result = run("grade", "in", CHECKED, "--format=csv")
    [row] = csv.DictReader(result.stdout.splitlines())
    assert (row["grade"], row["grade_state"]) == ("", "missing") and "attempt-1.cast" in result.stderr
    hand_in("in/work.attempt-1.cast", HALF, minutes_ago=20)
    assert grades() == [50, 50]


def test_a_worksheets_statuses_count_unless_it_may_be_another_assignments():
    path = hand_in("in/Ann Lee_501_assignsubmission_file/work.cast", RIGHT)
    assign(quiz=QUIZ, due=at(-2 * 86_400), latePenalty=10)
    extension = WORKSHEET.format("Submitted for grading - Extension granted until: 9 May 2099")
    assert grades("--roster", write("sheet.csv", extension)) == [100]
    assert grades("--roster", write("scale.csv", extension.replace("Maximum grade", "Scale"))) == [100]
    reversed_columns = "\n".join(",".join(line.split(",")[::-1]) for line in extension.splitlines())
    assert grades("--roster", write("reversed.csv", reversed_columns)) == [100]
    assert grades("--roster", write("draft.csv", WORKSHEET.format("Draft (not submitted)"))) == [None]
    write("assignments/class-roster.csv", extension)
    assert grades() == [100]
    Path(path).parent.rename("in/Ann Lee_777_assignsubmission_file")
    assert grades() == [80] and "status was not applied" in run("grade", "in", CHECKED).stderr


def test_decisions_under_any_id_merge_and_a_contradiction_holds():
    hand_in("in/a.cast", RIGHT)
    first = {"learner": "30001", "percent": 0, "comment": "See me."}
    assign(quiz=QUIZ, decisions=[first, {"learner": "ann", "comment": "Soon."}])
    record = grade("in", CHECKED, "--roster=roster.csv")[0]["grade"]
    assert (record["percent"], record["comment"]) == (0, "See me.\nSoon.")
    assign(quiz=QUIZ, decisions=[first, {"learner": "030001", "excused": True, "accept": "outdated-decision"}])
    assert grades() == [None]
    for words in ["check", "assignments/work.yaml"], ["grade", "in", CHECKED]:
        result = run(*words)
        assert result.returncode == 0 and "contradict each other" in result.stdout + result.stderr


@pytest.mark.parametrize("words", [[], ["--format=csv"], ["--lang=zh-Hans"]])
def test_the_printed_lines_settle_every_held_grade(words):
    hand_in("in/a.cast", RIGHT, minutes_ago=5)
    hand_in("in/b.cast", HALF, minutes_ago=20)
    hand_in("in/30002.cast", HALF, learner="3002")
    fields = {"quiz": QUIZ, "due": at(-3_600)}
    assign(**fields)
    result = run("grade", "in", CHECKED, "--roster=roster.csv", *words)
    decisions = pasted(result.stdout + result.stderr)
    assert decisions == [
        {"learner": "3002", "percent": 50, "basis": ANY},
        {"learner": "30001", "accept": ["late", "duplicate"], "basis": ANY},
    ]
    assign(**fields, decisions=decisions)
    assert grades("--roster=roster.csv") == [50, 100, 100]


def test_grade_and_check_report_entries_without_effect():
    assign(exam=EXAM)
    hand_in("in/a.cast", ["ls", "submit", "yes"])
    write("assignments/class-roster.csv", "id,extra time\n30001,50%\n")
    fields = {"exam": EXAM, "due": at(3_600), "accommodations": [{"learner": "30001", "due": at(-86_400)}]}
    assign(**fields)
    checked = run("check", "assignments/work.yaml")
    assert checked.returncode == 0 and "has no effect" in checked.stdout and "extra time to 30001" in checked.stdout
    assign(**fields, decisions=[{"learner": "30001", "accept": "not-on-roster"}])
    for words in [], ["--gradebook", write("sheet.csv", WORKSHEET.format("Submitted for grading"))]:
        graded = run("grade", "in", CHECKED, *words)
        assert graded.returncode == 1
        assert all(text in graded.stderr for text in ["has no effect", "12 of their 18 minutes", "set a percent"])


def test_export_says_that_it_ignores_the_count():
    words = ["quiz", "--lessons=mine", "--export=gift"]
    assert "ignores --count" in run(*words, "--count=1").stderr and not run(*words).stderr
