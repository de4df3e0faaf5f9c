"""One grade record for each student, in every view and export."""

import base64
import csv
import json
import random
import shutil
import time
from contextlib import ExitStack
from pathlib import Path
from xml.etree import ElementTree

import pytest
from class_client import (
    QUIZ,
    WORK,
    Teacher,
    answer,
    assign,
    at,
    begin,
    canvas,
    card,
    encoded,
    exported,
    fill,
    gradebook,
    moodle,
    pass_deadline,
    student,
    write_course,
)
from support import SOLUTION, edit_yaml, grade, repeats, run, write

CHECKED = "--assignment=assignments/work.yaml"


@pytest.fixture(autouse=True)
def course(isolated):
    write_course()


def agreed(teacher, students):
    """The records, after checking that every view shows them."""
    records = gradebook()
    percents = [record["percent"] for record in records.values()]
    book, overview = teacher.grades(), teacher.students("work")
    for name, record in records.items():
        assert book[name] == overview[name]["grade"] and book[name].items() >= record.items()
        assert card(students[name])["grade"] | {"reason": record["reason"]} == record
    roster = write("roster.csv", "id\n" + "\n".join(records))
    assert {row["student"]: row["grade"] for row in grade("data", CHECKED, "--roster", roster)} == records
    assert exported(len(records)) == percents
    rows = list(csv.DictReader(base64.b64decode(teacher.ask("export")["base64"]).decode().splitlines()))
    assert [float(row["work"]) if row["work"] else None for row in rows] == percents
    assert [float(row["total"]) for row in rows] == [percent or 0 for percent in percents]
    return records


def play(event, teacher, name, web, dice):
    if event == "work":
        own = card(web)
        if own["phase"] == "open" and (own["state"] in ["new", "in-progress"] or own["canRestart"]):
            answer(web, *dice.choices(["ip", "skip"], k=dice.choice([1, 2, 2])))
    elif event == "deadline":
        assert teacher.edit(due=pass_deadline()) is None
    elif event == "extend":
        teacher.change("extend", id="work", learner=name, until=at(3_600 * len(teacher.ask("assignments")["changes"])))
    elif event == "decide":
        option = dice.choice([*teacher.grades()[name]["options"], {"accept": [], "percent": 42.5, "result": 42.5}])
        teacher.change("decide", id="work", learner=name, accept=option["accept"], percent=option["percent"])
        assert teacher.grades()[name]["percent"] == option["result"]
    else:
        teacher.change("decide" if event == "undo" else event, id="work", learner=name)


@pytest.mark.slow
@pytest.mark.parametrize("seed", repeats(1, 2, 3, 4, 5, 6))
def test_a_simulated_term(seed):
    dice = random.Random(seed)
    events = ["work"] * 7 + ["deadline", "extend", "grant", "grant", "close", "decide", "decide", "undo"]
    dice.shuffle(events)
    events.insert(events.index("close") + dice.randint(1, 3), "reopen")
    assign(quiz=QUIZ, closes=at(1_800), **({} if seed % 2 else {"latePenalty": 30}))
    with ExitStack() as stack:
        teacher = stack.enter_context(Teacher())
        students = {name: stack.enter_context(student(name)) for name in ["s1", "s2", "s3"]}
        assert teacher.edit(due=at(900)) is None
        answer(students["s1"], "skip", "skip")
        before, floors = agreed(teacher, students), {}
        assert (before["s1"]["percent"], before["s1"]["reason"]) == (0, "Scored 0/2.")
        for event in [*events, "close"]:
            target = dice.choice(list(students))
            play(event, teacher, target, students[target], dice)
            if event in ["decide", "undo"]:
                floors[target] = 0
            after = agreed(teacher, students)
            for name, record in after.items():
                assert record == before[name] or name == target or event in ["deadline", "close", "reopen"]
                if record["state"] == "final":
                    assert record["percent"] >= floors.get(name, 0)
                    assert record["percent"] > 0 or "0/2" in record["reason"] or "set the grade" in record["reason"]
                    floors[name] = record["percent"]
            before = after


@pytest.mark.slow
@pytest.mark.parametrize("policy", [{}, {"latePenalty": 100}])
def test_a_granted_attempt_is_never_dropped_silently(policy):
    assign(quiz=QUIZ, **policy)
    with Teacher() as teacher, student("s1") as web:
        answer(web, "skip", "skip")
        teacher.edit(due=pass_deadline())
        assert "new work is late" in teacher.preview("grant", id="work", learner="s1")
        teacher.change("grant", id="work", learner="s1")
        assert exported(1) == [None]
        answer(web, "ip", "ip")
        record = agreed(teacher, {"s1": web})["s1"]
        assert record["state"] == "held" and "2/2" in record["reason"] and "0/2" in record["reason"]
        assert grade("data", CHECKED)[0]["credit"] is None
        assert json.loads(run("grade", "data", CHECKED, "--format=gradescope").stdout)["score"] is None
        assert "第 2 次作答得分 2/2" in run("gradebook", ".", "--lang=zh-Hans").stdout
        assert (exported(1, "--accept=late"), exported(1, "--accept=better-attempt")) == ([100], [0])
        teacher.change("extend", id="work", learner="s1", until=at(600))
        assert agreed(teacher, {"s1": web})["s1"]["percent"] == 100


def test_a_decision_does_not_outlive_its_reason():
    assign(quiz=QUIZ, due=at(-60))
    with Teacher() as teacher, student("s1") as web, student("s2"):
        seen = teacher.grades()["s1"]["basis"]
        teacher.change("decide", id="work", decisions=[{"learner": name, "percent": 0} for name in ["s1", "s2"]])
        assert exported(2) == [0, 0]
        answer(web, "ip", "skip")
        assert "the work has changed" in teacher.grades()["s1"]["reason"] and exported(2) == [None, 0]
        assert teacher.ask("decide", id="work", learner="s1", percent=0, basis=seen)["problem"]
        teacher.change("decide", id="work", learner="s1", percent=41.67, comment="=See <b>me</b> # soon\n谢谢")
        assert card(web)["grade"].items() >= {"percent": 41.67, "comment": "=See <b>me</b> # soon\n谢谢"}.items()
        assert "41.67%; the work scored 1/2. =See &#60;b&#62;me" in fill(moodle([""]))[0][-1]
        [row] = csv.DictReader(run("grade", "data", CHECKED, "--format=csv").stdout.splitlines())
        assert (row["grade"], row["grade_state"], row["comment"][:5]) == ("41.67", "final", "'=See")
        suites = ElementTree.fromstring(run("grade", "data", CHECKED, "--format=junit").stdout)
        assert suites.find(".//property[@name='grade']").get("value") == "41.67"
        assert json.loads(run("grade", "data", CHECKED, "--format=gradescope").stdout)["score"] == 0.833
        teacher.change("extend", id="work", learner="s1", until=at(600))
        assert "the deadline has changed" in teacher.grades()["s1"]["reason"]
        teacher.change("decide", id="work", learner="s1")
        assert exported(2) == [50, 0]


def test_an_old_decision_under_the_platforms_id_holds_the_grade_everywhere():
    fields = {"quiz": QUIZ, "due": at(-60), "accommodations": [{"learner": "s1", "due": at(600)}]}
    assign(**fields, decisions=[{"learner": "30001", "percent": 0}])
    with Teacher() as teacher, student("s1") as web:
        answer(web, "ip", "skip")
        assert agreed(teacher, {"s1": web})["s1"]["state"] == "held"
        assert teacher.ask("overview", id="work")["unmatchedDecisions"][0]["learner"] == "30001"
        teacher.change("decide", id="work", learner="s1", accept=teacher.grades()["s1"]["options"][0]["accept"])
        assert agreed(teacher, {"s1": web})["s1"]["percent"] == 50


@pytest.mark.slow
def test_automatic_zeros_are_replaced_only_on_request():
    assign(quiz=QUIZ, decisions=[{"learner": f"s{n}", "percent": 80} for n in (1, 2, 3)])
    sheet = canvas(["0.00", "55", "EX", "0.00"])
    with Teacher() as teacher, student("s1"):
        upload = {"id": "work", "name": "canvas.csv", "base64": encoded(sheet)}
        assert teacher.ask("worksheet", **upload)["replaceable"] == {"zeros": 1, "others": 1}
        blank = teacher.ask("worksheet", **upload | {"base64": encoded(canvas([""] * 4))})
        assert [row["learner"] for row in blank["held"]] == ["s4"]
        filled = teacher.ask("worksheet", replace="zeros", **upload)["base64"]
    assert filled == encoded(canvas(["80.00", "55", "EX", "0.00"]))
    assert [row[4] for row in fill(sheet, "--replace=all")] == ["80.00", "80.00", "EX", "0.00"]


def test_each_transcript_is_replayed_once():
    def entries():
        return {path: path.stat().st_mtime_ns for path in Path("cache").glob("*.replay")}

    assign(quiz=QUIZ)
    with student("s1") as web:
        answer(web, "ip", "skip")
        assert card(web)["grade"]["state"] == "grading"
    assert gradebook()["s1"]["percent"] == 50 and len(first := entries()) == 1
    assign(quiz=QUIZ, due=at(-600), latePenalty=10, **{"pass": 90})
    assert (records := gradebook())["s1"]["percent"] == 45 and exported(1, "--lang=zh-Hans") == [45]
    assert entries() == first
    next(iter(first)).write_text("damaged")
    assert gradebook() == records
    shutil.rmtree("cache")
    write("cache", "A file in place of the folder stops even root.")
    assert gradebook() == records
    Path("cache").unlink()
    edit_yaml("mine/questions.yaml", lambda bank: bank["questions"][0].update(answer="ss"))
    assert gradebook() == records and entries().keys() != first.keys()
    [path] = Path("data").rglob("*.cast")
    path.write_text(path.read_text().replace("Which?", "Witch?"))
    assert "changed after it was recorded" in gradebook()["s1"]["reason"]


@pytest.mark.slow
def test_work_that_an_export_graded_first_reaches_its_card():
    assign(quiz=QUIZ)
    with Teacher() as teacher, student("s1") as first, student("s2") as second:
        for web, percents in [(first, [50, None]), (second, [50, 50])]:
            answer(web, "ip", "skip")
            assert exported(2) == percents
            for _ in range(1_200):
                teacher.grades()
                if card(web)["grade"]["state"] != "grading":
                    break
                time.sleep(0.1)
            assert card(web)["grade"]["percent"] == 50


def test_a_roster_names_students_and_grants_standing_time():
    assign(quiz=QUIZ, due="2999-01-01 12:00Z", decisions=[{"learner": "030001", "percent": 70}])
    roster = "学号;姓名;邮箱;额外时间;延期天数\r\n30001;王伟;s1@example.edu;1.5x;2\r\n30002;=1+1;;;\r\n合计;;;;2\r\n"
    with Teacher() as teacher, student("s1") as web, student("guest"):
        assert "Line 2" in teacher.ask("roster", base64=encoded(roster.replace("1.5x", "30")))["problem"]["message"]
        assert "not on this roster: guest" in teacher.preview("roster", base64=encoded(roster))
        assert "is ignored" in teacher.preview("roster", base64=encoded(roster.replace("额外时间", "Extra tme")))
        due = card(web)["due"]
        teacher.change("roster", base64=encoded(roster, "utf-16"))
        assert card(web)["due"] == due + 2 * 86_400 and exported(1) == [70]
        Path("data/guest").rename("data/guest---b24deb4b")
        table = "student,name,work,total,maximum,incomplete\n30002,'=1+1,,0,100,work: not-started\n"
        table += "guest,,,0,100,work: not-started\ns1,王伟,70,70,100,\n"
        assert run("gradebook", ".", "--format=csv").stdout == table
        write("assignments/class-roster.csv", "no header")
        result = run("gradebook", ".", "--format=csv")
        assert (result.returncode, result.stdout) == (2, table) and "class-roster.csv" in result.stderr
        teacher.change("roster")
        assert card(web)["due"] == due


def test_no_assignment_starts_until_the_roster_can_be_read():
    assign(quiz=QUIZ)
    roster = "学号,姓名\ns1,王伟\n"
    Path("assignments/class-roster.csv").write_bytes(roster.encode("gb18030"))
    assert "--encoding gb18030" in run("gradebook", ".").stderr
    with Teacher() as teacher:
        listing = teacher.ask("assignments")
        assert listing["assignments"] == [] and "class-roster.csv" in json.dumps(listing)
        assert "Line 1" in teacher.ask("roster", base64=encoded(roster, "gb18030"))["problem"]["message"]
        teacher.change("roster", base64=encoded(roster, "gb18030"), encoding="gb18030")
        assert teacher.ask("assignments")["assignments"][0]["problem"] is None
    assert Path("assignments/class-roster.csv").read_text() == roster
    Path("assignments/class-roster.csv").write_bytes(roster.replace("王伟", "李娜").encode("gb18030"))
    assert "李娜" in run("gradebook", ".", "--encoding", "gb18030", "--format=csv").stdout


def test_archiving_and_copying_lose_nothing():
    assign(quiz=QUIZ, accommodations=[{"learner": "s2", "attempts": 3}])
    with Teacher() as teacher, student("s1") as web, student("s2") as other:
        answer(web, "ip", "ip")
        teacher.change("archive", id="work")
        assert gradebook()["s1"]["percent"] == card(web)["grade"]["percent"] == 100
        assert other.post("course")["assignments"] == []
        fields = teacher.ask("assignments")["assignments"][0]["fields"] | {"id": "next", "opens": "2999-01-01"}
        teacher.change("save", fields=fields, version=None, **{"from": "work"})
        teacher.change("restore", id="work")
        cards = other.post("course")["assignments"]
        assert [(row["phase"], row["attempts"]) for row in cards] == [("upcoming", 1), ("open", 3)]
        teacher.post("start", session="assignment/next")
        assert "It is." in json.dumps(teacher.type("assignment/next", "skip"))
        assert list(gradebook()) == ["s1", "s2"]


def test_similar_runs_are_shown_and_hold_no_grade():
    assign(lesson="../mine/demo", decisions=[{"learner": f"s{n}", "accept": "fast"} for n in (1, 2, 3)])
    slips = ["", "kubectl get pdos", "hint", "kubectl get pods", *SOLUTION[1:]]
    for name, lines in [("s1", slips), ("s2", ["objective", *slips]), ("s3", SOLUTION)]:
        with student(name) as web:
            begin(web)
            web.type(WORK, *lines)
    with Teacher() as teacher:
        assert {record["state"] for record in teacher.grades().values()} == {"final"}
        overview = teacher.ask("overview", id="work")
        assert overview["similar"] == [{"learners": ["s1", "s2"], "shared": 6, "total": 7}]
        assert [row["answer"] for row in overview["wrongAnswers"]] == ["kubectl get pdos"]
        first, second, *_ = teacher.ask("compare", id="work", learners=["s1", "s2"])["rows"]
    assert first[0] is None and [(cell["text"], cell["failed"]) for cell in second] == [("kubectl get pdos", True)] * 2
    assert [row.get("resembles", {}).get("learner") for row in grade("data", CHECKED)] == ["s2", "s1", None]


def test_students_who_share_a_state_folder_keep_their_own_grades():
    assign(quiz=QUIZ)
    for name, reply in [("s1", "ip"), ("s2", "skip")]:
        with student(name) as web:
            answer(web, "ip", reply)
    Path("data/s2/kubestep/progress/s2").rename("data/s1/kubestep/progress/s2")
    shutil.rmtree("data/s2")
    assert [record["percent"] for record in gradebook().values()] == exported(2) == [100, 50]
    result = run("grade", ".", CHECKED)
    assert "(2 final)" in result.stdout and ".replay" not in result.stderr


def test_gradebook_refuses_bad_arguments():
    path = assign(quiz=QUIZ)
    for words, message in [(["mine"], "mine/assignments"), ([".", "--output", path], "overwrite an input")]:
        result = run("gradebook", *words)
        assert result.returncode == 2 and message in result.stderr
    assert run("gradebook", ".", "--format=csv").stdout == "student,name,work,total,maximum,incomplete\n"
