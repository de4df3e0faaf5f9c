"""A generated history gives the same cells from every source, in every output."""

import csv
import json
import random
import re
import shutil
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

import pytest
from class_client import QUIZ, answer, assign, gradebook, student, write_course
from support import KUBESTEP, ROOT, grade, read, repeats, run, write
from test_same_grade import CHECKED, DAY, MOODLE, autograded, filled, iso, moodle_row, moodle_status

DUE = 1_790_000_000
NUMBERS = range(1, 6)


def record_attempts(number, scores, finish):
    """Makes the attempts on a class server, at a person's pace, and returns their files."""
    with student(f"s{number}") as web:
        for score in scores:
            answer(web, "ip" if score else "skip", "ip" if score == 100 else "skip")
    paths = sorted(Path(f"data/s{number}").rglob("*.cast"), key=lambda path: read(path).start.get("attempt", 1))
    assert len(paths) == len(scores)
    for later, path in enumerate(reversed(paths)):
        cast = read(path)
        cast.move_to(finish - later * 600 - 100)
        for index, line in enumerate(cast.lines):
            line.update(asked=index * 20_000, time=(index + 1) * 20_000 - number, date=finish - later * 600)
        path.write_text(cast.sealed())
    return paths


def decisions_for(number, dice):
    """Returns two entries under different IDs, and the grade that they give: a number, None or "earned"."""
    first, second, outcome = dice.choice(
        [
            ({"comment": "Seen."}, {"accept": "fast"}, "earned"),
            ({"percent": 0}, {"comment": "See me."}, 0),
            ({"comment": "Redone."}, {"percent": 85}, 85),
            ({"percent": 0}, {"percent": 85}, None),
        ]
    )
    return [{"learner": f"3000{number}", **first}, {"learner": f"s{number}@example.edu", **second}], outcome


def make_history(seed):
    """Writes the class, and its work as each source has it. Returns the expected grades and the uploads."""
    dice = random.Random(seed)
    write_course()
    shutil.make_archive("assignments/mine", "zip", base_dir="mine")
    assign(quiz=QUIZ, attempts=3)
    roster, decisions, expected, uploads = "id,username,email,extra days\n", [], [], []
    for number in NUMBERS:
        scores = [dice.choice([0, 50, 100]) for _ in range(1 + number % 3)]
        days, extra = dice.choice([0, 0, 2]), dice.choice([0, 1])
        finish = DUE + days * DAY - 3_600
        paths = record_attempts(number, scores, finish)
        entries, outcome = decisions_for(number, dice) if number > 2 else ([], "earned")
        decisions += entries
        expected.append(max(scores) * (10 - max(0, days - extra)) / 10 if outcome == "earned" else outcome)
        roster += f"3000{number},s{number},s{number}@example.edu,{extra}\n"
        uploads.append((finish + 60, paths))
        for index, path in enumerate(paths):
            name = f"{dice.randrange(10_000)}-{index}.cast"
            late = "LATE_" * (days > 0)
            write(f"plain/{name}", path.read_text())
            write(f"moodle/Student {number}_50{number}_assignsubmission_file/{name}", path.read_text())
            write(f"canvas/student_{late}7{number}_9{index}_{name}", path.read_text())
    write("assignments/class-roster.csv", roster)
    write("assignments/class-time-zone.txt", "America/New_York\n")
    quiz = QUIZ | {"folder": "./mine.zip"}
    fields = {"attempts": 3, "due": iso(DUE)[:19].replace("T", " "), "latePenalty": 10, "decisions": decisions}
    assign(quiz=QUIZ, **fields)
    write("assignments/zipped.txt", json.dumps({"format": 1, "id": "work", "quiz": quiz, **fields}))
    return expected, uploads


def by_student(cells):
    """The one grade that all of a student's rows have."""
    grades = [{cell for learner, cell in cells if learner == f"s{number}"} for number in NUMBERS]
    assert all(len(own) == 1 for own in grades), cells
    return [None if cell in (None, "") else float(cell) for (cell,) in grades]


def reported(*words):
    """The grades in each report format."""

    def report(name, *more):
        return run("grade", *words, CHECKED, f"--format={name}", *more).stdout

    cells = [(row["learner"], row["grade"]["percent"]) for row in json.loads(report("json"))]
    yield cells
    yield [(row["learner"], row["grade"]) for row in csv.DictReader(report("csv").splitlines())]
    head, _, *rows = ([cell.strip() for cell in line.split("|")] for line in report("markdown").splitlines())
    yield [(row[head.index("learner")], row[head.index("grade")]) for row in rows]
    suites = ElementTree.fromstring(report("junit"))
    values = [suite.find(".//property[@name='grade']").get("value") for suite in suites]
    yield list(zip((learner for learner, _ in cells), values, strict=True))


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeats(1, 2, 3))
def test_one_history_gives_one_grade_everywhere(seed, scheduler):
    expected, uploads = make_history(seed)
    assert [record["percent"] for record in gradebook().values()] == expected

    statuses = [moodle_status(uploaded - DUE) for uploaded, _ in uploads]
    worksheet = write("worksheet.csv", MOODLE + "".join(map(moodle_row, NUMBERS, statuses)))
    canvas = "Student,ID,SIS User ID,SIS Login ID,work (7)\nPoints Possible,,,,100\n"
    canvas += "".join(f"Student {n},7{n},3000{n},s{n}@example.edu,\n" for n in NUMBERS)
    for source in "data", "plain", "moodle":
        assert filled(Path(worksheet).read_text(), source=source)[0] == expected, source
    for source in "data", "plain", "canvas":
        assert filled(canvas, source=source, column="work (7)")[0] == expected, source
    for cells in reported("moodle", "--roster", worksheet):
        assert by_student(cells) == expected
    for words in ["data"], ["plain"], ["canvas"], ["plain", "--roster", worksheet]:
        assert by_student(next(reported(*words))) == expected, words
    for number, (uploaded, paths), percent in zip(NUMBERS, uploads, expected, strict=True):
        # Gradescope cannot hold a grade.
        assert percent is None or autograded(number, paths, DUE, uploaded)["score"] == percent

    script = [sys.executable, ROOT / "transcripts/grade_with_dask.py", scheduler, "plain", "--kubestep", KUBESTEP]
    options = ["--assignment=assignments/zipped.txt", "--batch-size=2"]
    result = subprocess.run([*script, *options], capture_output=True, text=True, check=False)
    rows = [json.loads(line) for line in result.stdout.splitlines()]
    local = json.loads(json.dumps(grade("plain", CHECKED)).replace("plain/", ""))
    assert [{key: cell for key, cell in row.items() if key != "id"} for row in rows] == local, result.stderr
    assert len(re.findall("contradict", result.stderr)) == expected.count(None)
