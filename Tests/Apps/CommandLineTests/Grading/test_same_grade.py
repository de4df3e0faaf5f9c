"""One history gives the same grade on a server, by files and in the autograder, or a hold that says why."""

import csv
import json
import math
import random
import shutil
from datetime import datetime, timedelta
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
from class_client import QUIZ, Teacher, answer, assign, at, encoded, gradebook, pass_deadline, student, write_course
from support import grade, read, remarks, repeats, run, write

ZONE = ZoneInfo("America/New_York")
DAY = 86_400
CHECKED = "--assignment=assignments/work.yaml"
MOODLE = "Identifier,Full name,ID number,Email address,Status,Grade,Maximum grade,Grade can be changed,"
MOODLE += "Last modified (submission),Last modified (grade),Feedback comments\n"


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()


def finish(number, time, replies=("ip", "ip")):
    """Does the quiz on the server at a person's pace, ending at this time, and hands in a copy."""
    with student(f"s{number}") as web:
        answer(web, *replies)
    [path] = Path(f"data/s{number}").rglob("*.cast")
    cast = read(path)
    cast.move_to(time - 100)
    for index, line in enumerate(cast.lines):
        line.update(asked=index * 20_000, time=(index + 1) * 20_000 - number, date=time)
    path.write_text(cast.sealed())
    return write(f"in/Student {number}_50{number}_assignsubmission_file/work.cast", cast.sealed())


def moodle_row(number, status="Submitted for grading"):
    ids = f"Participant 50{number},Student {number},3000{number},s{number}@example.edu"
    return f'{ids},"{status}",,100.00,Yes,"Sunday, 1 November 2026, 9:00 AM",-,\n'


def moodle_status(delay, is_extended=False):
    late = f" - {delay // DAY} days {delay % DAY // 3_600} hours late" * (delay > 0)
    return "Submitted for grading" + late + " - Extension granted until: 9 May 2027, 9:00 AM" * is_extended


def filled(sheet, *words, source="in", column="Grade"):
    result = run("grade", source, CHECKED, "--gradebook", write("sheet.csv", sheet), *words)
    cells = [row[column] for row in csv.DictReader(result.stdout.splitlines()) if "@" in str(row)]
    return [float(cell) if cell else None for cell in cells], result.stderr


def autograded(number, transcripts, due, uploaded, own_due=None):
    """Runs the autograder on the files that its package has."""
    shutil.rmtree("root", ignore_errors=True)
    shutil.copytree("assignments", "root/source")
    shutil.move("root/source/work.yaml", "root/source/assignment.yaml")
    write("root/source/settings.json", json.dumps({"lessons": "../../mine"}))
    for index, path in enumerate(transcripts):
        write(f"root/submission/work{index}.cast", Path(path).read_text())
    Path("root/results").mkdir()
    user = {"email": f"s{number}@example.edu"} | ({"assignment": {"due_date": iso(own_due)}} if own_due else {})
    metadata = {"created_at": iso(uploaded), "assignment": {"due_date": iso(due)}, "users": [user]}
    write("root/submission_metadata.json", json.dumps(metadata))
    assert run("autograder", "--run", "root").returncode == 0
    return json.loads(Path("root/results/results.json").read_text())


def iso(time):
    return datetime.fromtimestamp(time, ZONE).isoformat()


def late_days(time, due):
    return max(0, math.ceil((time - due) / DAY))


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeats(1, 2, 3, 4))
def test_a_term_by_every_route(seed, monkeypatch):
    dice = random.Random(seed)
    # The clocks change during the late days: back in the first case, and forward in the second.
    date = datetime(*[(2026, 3, 7), (2026, 10, 31)][seed % 2], 23, 59, 59, tzinfo=ZONE)
    due = int(date.timestamp())
    extended = int((date + timedelta(days=2)).timestamp())
    assign(quiz=QUIZ)
    kinds = ["none", "accommodation", "roster", "platform", "none", dice.choice(["accommodation", "roster"])]
    students, accommodations, roster = [], [], "id,username,email,extra days\n"
    for number, kind in enumerate(kinds, 1):
        done = extended + dice.choice([-3 * DAY, -DAY - 7_200, -1_800, 1_800, DAY + 7_200])
        score = dice.choice([50, 100])
        path = finish(number, done, ["ip", "ip" if score == 100 else "skip"])
        students.append((kind, done, done + dice.choice([60, 60, 2 * DAY]), score, path))
        if kind == "accommodation":
            ids = [f"3000{number}", f"03000{number}", f"S{number}@example.edu"]
            accommodations.append({"learner": dice.choice(ids), "due": iso(extended)})
        roster += f"3000{number},s{number},s{number}@example.edu,{2 * (kind == 'roster')}\n"
    write("assignments/class-roster.csv", roster)
    write("assignments/class-time-zone.txt", "America/New_York\n")
    fields = {"quiz": QUIZ, "due": f"{date:%Y-%m-%d %H:%M}", "latePenalty": 10, "accommodations": accommodations}
    assign(**fields)
    monkeypatch.setenv("TZ", dice.choice(["UTC", "Asia/Shanghai"]))

    server = [record["percent"] for record in gradebook().values()]
    rows = [
        moodle_row(number, moodle_status(uploaded - (extended if kind == "platform" else due), kind == "platform"))
        for number, (kind, _, uploaded, *_) in enumerate(students, 1)
    ]
    by_files, told = filled(MOODLE + "".join(rows))
    for number, (kind, done, uploaded, score, path) in enumerate(students, 1):
        own = due if kind == "none" else extended
        right = score * (10 - late_days(done, own)) / 10
        assert server[number - 1] == (score * (10 - late_days(done, due)) / 10 if kind == "platform" else right)
        agrees = late_days(done, own) == late_days(uploaded, own)
        if agrees and not (kind == "platform" and uploaded > own):
            assert by_files[number - 1] == right
        else:
            assert by_files[number - 1] is None
        assert (f"3000{number} Student {number}:" in told) == (by_files[number - 1] is None or done > due)
        results = autograded(number, [path], due, uploaded, extended if kind == "platform" else None)
        assert results["score"] == score * (10 - late_days(uploaded, own)) / 10
        assert ("dates-differ" in results["extra_data"]["flags"]) == (not agrees)
        assert ("Grade" in [test["name"] for test in results["tests"]]) == (results["score"] != score)

    assign(**fields, id="renamed")
    result = run("gradebook", ".", "--format=json")
    records = [row["grades"]["renamed"] for row in json.loads(result.stdout)["students"]]
    assert all(record["state"] == "held" and "done for work" in record["reason"] for record in records)
    assert "this work is for work" in result.stderr
    for source, reason in [("in", "recorded for assignment work"), ("data", "done for work")]:
        cells, told = filled(MOODLE + "".join(rows), source=source)
        assert cells == [None] * len(kinds) and told.count(reason) == len(kinds)


def three_days_late(**fields):
    assign(quiz=QUIZ)
    now = int(datetime.now().timestamp())
    finish(1, now)
    assign(quiz=QUIZ, due=iso(now - 2 * DAY - 3_600), latePenalty=10, **fields)


def test_dates_that_differ_hold_the_grade_until_the_teacher_chooses():
    three_days_late()
    # The first has as many late days as the transcript, but counts them from an extension.
    for status in [moodle_status(2 * DAY + 3_600, True), "Submitted for grading", moodle_status(5 * DAY)]:
        sheet = MOODLE + moodle_row(1, status)
        cells, told = filled(sheet)
        assert cells == [None] and status in told and "on late day 3" in told
    assert [filled(sheet, f"--accept={flag}")[0] for flag in ["dates-differ", "late"]] == [[70], [100]]
    assert "但记录显示作答于迟交第 3 天完成" in filled(sheet, "--lang=zh-Hans")[1]
    assert filled(MOODLE + moodle_row(1, "Zur Bewertung abgegeben - 2 Tage später"))[0] == [70]
    extension = MOODLE + moodle_row(1, "No submission - Extension granted until: 9 May 2027, 9:00 AM")
    assert filled(extension, source="data")[0] == [None]


@pytest.mark.parametrize(("mark", "days", "expected"), [("LATE_", 0, 70), ("", 0, None), ("LATE_", 5, 100)])
def test_canvas_says_only_whether_an_upload_is_late(mark, days, expected):
    three_days_late()
    write(f"canvas/one_{mark}71_9_work.cast", next(Path("in").rglob("*.cast")).read_text())
    sheet = "Student,ID,SIS User ID,SIS Login ID,work (7)\nPoints Possible,,,,100\nOne,71,30001,s1@example.edu,\n"
    roster = write("roster.csv", f"id,extra days\n30001,{days}\n")
    assert filled(sheet, "--roster", roster, source="canvas", column="work (7)")[0] == [expected]


def test_whatever_matches_nothing_is_reported():
    entries = {"accommodations": [{"learner": ["s9", "ann"], "attempts": 2}], "fullCredit": ["one", "ten"]}
    three_days_late(decisions=[{"learner": "s8", "percent": 1}], **entries)
    roster = "id,email,extension,extra days\ns1,,1,soon\ns2,ann@a.example,,\ns3,ann@b.example,,\n"
    told = run("grade", "in", CHECKED, "--roster", write("roster.csv", roster)).stderr
    common = ["s9: your accommodation matches no", "s8: your decision matches no", "ten: fullCredit"]
    for message in [*common, "ann: your accommodation matches several", '"extension" is ignored', "csv:2: ignored"]:
        assert message in told
    assert "one: fullCredit" not in told
    for told in [run("gradebook", ".").stderr, filled(MOODLE + moodle_row(1))[1]]:
        assert all(message in told for message in common)


@pytest.mark.slow
def test_two_sign_ins_are_one_student_with_one_limit():
    assign(quiz=QUIZ, attempts=2)
    for name, reply in [("old", "skip"), ("new", "ip")]:
        with student(name) as web:
            answer(web, "ip", reply)
        # The attempts of two sign-ins are ordered by their start, in whole seconds.
        pass_deadline()
    with Teacher() as teacher:
        assert list(teacher.grades()) == ["new", "old"]
        roster = encoded("id,username,email\n30001,old,new@example.edu\n")
        assert {"learner": "old", "assignment": "work", "before": "50%", "after": "100%"} in teacher.ask(
            "roster", base64=roster, preview=True
        )["grades"]
        teacher.change("roster", base64=roster)
        [record] = teacher.grades().values()
    assert (record["percent"], [attempt["score"] for attempt in record["attempts"]]) == (100, ["1/2", "2/2"])
    assert [row["grade"]["percent"] for row in grade("data", CHECKED)] == [100]
    assign(quiz=QUIZ)
    assert "2 attempts as new and old" in remarks(grade("data", CHECKED)[0])["duplicate"]


def test_the_teachers_server_gives_the_class_its_time_zone():
    assign(quiz=QUIZ, due=at(4 * 3_600)[:16], latePenalty=10)
    with student("s1") as web:
        answer(web, "ip", "ip")
    assert "class-time-zone.txt" in run("gradebook", ".").stderr and gradebook()["s1"]["percent"] == 100
    with Teacher() as teacher:
        assert teacher.grades()["s1"]["percent"] == gradebook()["s1"]["percent"] == 90
        assert teacher.ask("assignments")["zoneName"] == "CST-8" and not run("gradebook", ".").stderr
        write("assignments/class-time-zone.txt", "Mars/Olympus")
        assert teacher.ask("assignments")["broken"][0]["file"] == "class-time-zone.txt"
        assert teacher.grades()["s1"]["percent"] == 90
    for words in [["gradebook", "."], ["grade", "data", CHECKED]]:
        result = run(*words)
        assert result.returncode == 2 and "class-time-zone.txt:1: expected a time zone" in result.stderr
