"""`start`, and what `grade --assignment` finds."""

import hashlib
import json
import shutil
from pathlib import Path

import pexpect
import pytest
from support import (
    MINE,
    ROOT,
    SOLUTION,
    author,
    copy_course,
    edit_yaml,
    grade,
    read,
    remarks,
    run,
    terminal,
    verdict,
    write,
)

EXAM = "exam: {topics: [pods], tasks: 2, minutes: 30}"
QUIZ = "quiz: {topics: [selectors], count: 3}"


def assign(body):
    return write("a.yaml", f"format: 1\nid: hw\n{body}\n")


def start(lines, *words):
    return run("start", "a.yaml", "--learner", "s1", "--record", "a.cast", *words, lines=lines)


def check(*words):
    return grade("a.cast", "--assignment", "a.yaml", *words)[0]


@pytest.mark.full
def test_the_sample_class_before_and_after_a_lesson_edit():
    folder = ROOT / "transcripts"
    words = [folder / "generated-class.zip", "--assignment", folder / "assignment.yaml"]
    words += ["--roster", folder / "roster.csv"]
    expected = {}
    for numbers, result in [
        ((1, 2), ("verified", 17, True, {"duplicate"})),
        (range(3, 17), ("verified", 17, True, set())),
        ((17, 18), ("verified", 16, True, set())),
        ((19,), ("verified", 13, True, {"viewed-solution"})),
        ((20, 21), ("verified", 11, False, {"viewed-solution"})),
        ((22, 23), ("verified", 4, False, {"unfinished"})),
        ((24, 25), ("verified", 17, True, {"late"})),
        ((26,), ("wrong-assignment", 17, False, {"duplicate", "wrong-learner"})),
        ((27,), ("wrong-assignment", 17, False, {"duplicate", "wrong-seed"})),
        ((28, 29), ("modified", 11, False, {"modified", "viewed-solution"})),
        ((30,), ("wrong-assignment", 17, False, {"wrong-setup", "wrong-seed"})),
        ((31,), ("missing", 0, False, {"missing"})),
    ]:
        expected |= {f"s{number:02}": result for number in numbers}
    before = grade(*words)
    assert {r["student"]: (r["status"], r["score"], r["passed"], set(remarks(r))) for r in before} == expected
    edit_yaml(
        copy_course() / "05-selectors/lesson.yaml",
        lambda lesson: lesson.update(steps=[step for step in reversed(lesson["steps"]) if step["id"] != "gold"]),
    )
    after = grade(*words, "--lessons", "lessons")
    assert [row | {"screen": ""} for row in after] == [row | {"screen": ""} for row in before]


def test_seed_and_questions_follow_the_specification_and_ignore_practice():
    assign(QUIZ)
    run("quiz", "selectors", "--learner", "s1", "--count", 5, lines=["skip"] * 5)
    start([])
    seed = int(hashlib.sha256(b"hw\ns1").hexdigest()[:12], 16)
    bank = [q["id"] for q in json.loads(run("quiz", "selectors", "--export", "json").stdout)["questions"]]
    bank.sort(key=lambda name: hashlib.sha256(f"{seed}\n{name}".encode()).digest())
    record = read("a.cast").start
    assert (record["seed"], record["setup"]["chosen"]) == (str(seed), bank[:3])


def test_a_quiz_resumes_and_has_one_attempt():
    assign(QUIZ)
    assert "Not finished" in start(["skip"]).stdout
    assert "finished: 0/3" in start(["transcript off", "skip", "skip"]).stdout
    assert "finished: 0/3" in start(["skip"]).stdout
    assert start([], "--fresh").returncode == 2
    row = check()
    assert (verdict(row), row["lines"], row["remarks"]) == (("verified", 0, 3, False), 3, [])
    assert list(remarks(grade("a.cast")[0])) == ["assignment-not-checked"]


@pytest.mark.parametrize(("minutes", "is_over"), [(10, False), (31, True)])
def test_the_exam_clock_runs_while_the_program_is_closed(minutes, is_over):
    assign(EXAM)
    start(["quit"])
    cast = read("a.cast")
    cast.move_to(cast.header["timestamp"] - minutes * 60)
    write("a.cast", cast.sealed())
    shutil.rmtree("state")
    assert ("Time is up" in start(["tasks", "quit"]).stdout) == is_over
    row = check("--detail")
    assert (row["status"], row["screen"], row["completed"]) == ("verified", "same", True)
    assert row["seconds"] == 30 * 60 if is_over else minutes * 60 <= row["seconds"] < 30 * 60


@pytest.mark.parametrize(
    ("taken", "evidence"),
    [
        (EXAM.replace("30", "1440"), "1440 minutes instead of 30"),
        (EXAM.replace("2", "1"), "other questions"),
        (QUIZ, "quiz instead of exam"),
    ],
)
def test_another_setup(taken, evidence):
    assign(taken)
    start(["skip"])
    assign(EXAM)
    row = check()
    assert row["status"] == "wrong-assignment" and evidence in remarks(row)["wrong-setup"]


def test_solve_never_passes():
    assert run("exam", "--tasks", 1, "--solve", "--record", "a.cast").returncode == 0
    [row] = grade("a.cast")
    assert not row["passed"] and "--solve" in remarks(row)["solve"]
    cast = read("a.cast")
    del cast.start["setup"]["solve"]
    assert "reference-solutions" in remarks(grade(write("b.cast", cast.sealed()))[0])


def test_other_options_do_not_resume_a_practice_exam():
    for words, prompt in [(["--tasks", 2], "exam 1/2"), (["--tasks", 3], "exam 1/3"), ([], "exam 2/3")]:
        child = terminal("exam", *words)
        child.expect(prompt)
        child.sendline("task 2")
        child.expect("exam 2/")
        child.sendline("quit")
        child.expect(pexpect.EOF)
    assert len(list(Path("state").glob("**/exam.*.cast"))) == 2


@pytest.mark.parametrize(
    ("due", "zone", "is_late"),
    [
        ("2026-03-01", "UTC", False),
        ("2026-03-01", "Asia/Shanghai", True),
        ("2026-02-28", "UTC", True),
        ("2026-03-01T19:59:00Z", "America/New_York", True),
        ("2026-03-02 04:30 +08:00", "UTC", False),
        ('"2026/3/1 15:30"', "America/New_York", False),
    ],
)
def test_deadlines(due, zone, is_late, monkeypatch):
    author()
    assign(f"lesson: demo\ndue: {due}")
    assert start(SOLUTION, *MINE).returncode == 0
    cast = read("a.cast")
    cast.move_to(1_772_395_200)  # 2026-03-01T20:00:00Z
    write("a.cast", cast.sealed())
    shutil.rmtree("state")
    start(["kubectl get pods"], *MINE)  # Looking at finished work does not make it late.
    monkeypatch.setenv("TZ", zone)
    row = check(*MINE)
    assert (row["passed"], row["lines"], "late" in remarks(row)) == (True, len(SOLUTION) + 1, is_late)


@pytest.mark.parametrize(
    ("body", "message"),
    [
        ("lesson: nope", "a.yaml:3: unknown lesson nope"),
        ("quiz: {topics: [nope]}", "a.yaml:3: unknown topic nope"),
        ("lesson: selectors\npass: 0.7", "a.yaml:4: pass: expected"),
        ("lesson: selectors\ndue: 01/02/2027", "a.yaml:4: due: expected"),
        ("lesson: selectors\ndue: 2027-02-30", "a.yaml:4: due: expected"),
        ("lesson: selectors\ndeadline: 1", "a.yaml:4: deadline"),
        (f"{QUIZ}\n{EXAM}", "exactly one"),
    ],
)
def test_errors_name_their_place(body, message):
    assign(body)
    result = start([])
    assert result.returncode == 2 and message in result.stderr
    assert not Path("a.cast").exists()
