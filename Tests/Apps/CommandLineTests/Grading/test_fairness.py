"""Work done in time counts, unsaved work is reported, and printed advice works."""

import json
import re
import resource
import shlex
import shutil
import signal
import subprocess
from pathlib import Path

import pexpect
import pytest
from support import KUBESTEP, MINE, SOLUTION, author, grade, read, remarks, run, start_pod, terminal, verdict, write

LESSON = "lesson: ./mine/demo"
EXAM = "exam: {folder: ./mine, tasks: 1, minutes: 30}"
QUIZ = "quiz: {folder: ./mine, topics: [demo], count: 1}"
DUE = "due: 2026-03-01T20:10:00Z"
BEFORE_DUE = 1_772_395_200  # 2026-03-01T20:00:00Z
START = ["start", "a.yaml", "--learner", "s1", "--record", "a.cast"]
FAILING = ["skip"] * 8


@pytest.fixture(autouse=True)
def course(isolated, tmp_path, monkeypatch):
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    author()
    marks = [{"words": name, "when": [{"object": f"pod/{name}"}]} for name in ("one", "two")]
    task = {"id": "pods", "title": "Pods", "weight": 4, "world": {"nodes": 1}, "ask": "Start them.", "marks": marks}
    task["solution"] = [start_pod("one"), start_pod("two")]
    question = {"id": "word", "form": "word", "ask": "Which?", "answer": "kubelet", "explain": "It is."}
    index = {"topics": [{"id": "own", "name": "Own"}], "tasks": ["exam.yaml"], "questions": ["questions.yaml"]}
    write("mine/exam.yaml", json.dumps({"format": 1, "lesson": "demo", "topic": "own", "tasks": [task]}))
    write("mine/questions.yaml", json.dumps({"format": 1, "lesson": "demo", "questions": [question]}))
    write("mine/practice.yaml", json.dumps({"format": 1, **index}))


def assign(*fields):
    write("a.yaml", "\n".join(["format: 1", "id: hw", *fields, ""]))


def start(lines, *words):
    return run(*START, *words, lines=lines)


def check(path="a.cast"):
    return grade(path, "--assignment", "a.yaml")[0]


def backdate(timestamp=BEFORE_DUE):
    cast = read("a.cast")
    cast.move_to(timestamp)
    write("a.cast", cast.sealed())
    shutil.rmtree("state")


def break_state_folder():
    shutil.rmtree("state", ignore_errors=True)
    write("state", "not a folder")


def run_with_full_disk(words, lines):
    """No file can grow beyond 2 KB."""

    def limit():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (2000, 2000))

    text = "\n".join(lines) + "\n"
    return subprocess.run([KUBESTEP, *words], input=text, capture_output=True, text=True, preexec_fn=limit, check=False)


def test_an_unsubmitted_exam_earns_what_a_late_resume_does():
    assign(EXAM, DUE)
    start([start_pod("one"), start_pod("two"), "quit"])
    backdate()
    row = check()
    assert verdict(row) == ("verified", 4, 4, True) and "not submitted" in str(remarks(row))
    assert start([]).returncode == 0
    resumed = check()
    assert (verdict(resumed), resumed["remarks"], resumed["seconds"]) == (verdict(row), [], 1800)
    assert resumed["finished"] == row["finished"]


@pytest.mark.parametrize(("last", "score", "is_late"), [("kubectl get pods", 2, False), (start_pod("two"), 4, True)])
def test_exam_commands_after_the_deadline_are_late_only_if_they_earn_points(last, score, is_late):
    assign(EXAM, DUE)
    start([start_pod("one"), last, "", "submit"])
    cast = read("a.cast")
    cast.move_to(BEFORE_DUE)
    for line in cast.lines[1:]:
        line["date"] += 900
    row = check(write("b.cast", cast.sealed()))
    assert (row["status"], row["score"], "late" in remarks(row)) == ("verified", score, is_late)


@pytest.mark.parametrize(("count", "is_late"), [(6, False), (5, True)])
def test_a_lesson_ends_with_its_last_task(count, is_late):
    assign(LESSON, DUE)
    start(SOLUTION[:count])
    backdate()
    assert check()["passed"] != is_late
    start(SOLUTION[count:])
    row = check()
    assert (row["passed"], "late" in remarks(row)) == (True, is_late)


def test_more_time_counts_only_if_the_teacher_grants_it():
    assign(EXAM, "accommodations: [{learner: S1, minutes: 45}]")
    assert "45 minutes" in start([]).stdout
    assign(EXAM, "accommodations: [{learner: s2, minutes: 45}]")
    row = check()
    assert row["status"] == "wrong-assignment"
    assign(EXAM, re.search("accommodations: .*", remarks(row)["wrong-setup"])[0])
    assert check()["status"] == "verified"


def test_a_later_accommodation_keeps_standard_work_valid():
    assign(EXAM, DUE)
    start([start_pod("one")], "--learner", "0042")
    assert "late" in remarks(check())
    assign(EXAM, DUE, "accommodations: [{learner: [x@example.edu, 42], minutes: 45, due: 2999-01-01 12:00Z}]")
    row = check()
    assert (row["status"], row["remarks"]) == ("verified", [])


@pytest.mark.parametrize(
    ("work", "entry", "message"),
    [
        (EXAM, "extraMinutes: 0", "a.yaml:5: accommodations[0].extraMinutes: "),
        (LESSON, "minutes: 45", "only an exam"),
        (EXAM, "resume: 5", "granted"),
        (LESSON, "", "expected at least one of extraMinutes, minutes, due"),
    ],
)
def test_invalid_accommodations(work, entry, message):
    assign(work, DUE, f"accommodations: [{{learner: s1, {entry}}}]")
    result = start([])
    assert result.returncode == 2 and message in result.stderr


def test_a_deadline_without_an_offset_is_in_the_graders_zone(monkeypatch):
    assign(LESSON, "due: 2999-03-01 18:00")
    assert "Due 2999-03-01 18:00:59 in your teacher's time zone" in start([""]).stdout
    monkeypatch.setenv("TZ", "Asia/Shanghai")
    advice = re.search("write (due: .*)", run("grade", "a.cast", "--assignment", "a.yaml").stderr)[1]
    assert advice == "due: 2999-03-01 18:00:59 +08:00"
    assign(LESSON, advice)
    assert run("grade", "a.cast", "--assignment", "a.yaml").stderr == ""


def test_a_quiz_from_a_folder_that_the_teacher_has_lost():
    assign(QUIZ)
    assert start(["kubelet"]).returncode == 0
    request = json.dumps({"id": 1, "transcript": Path("a.cast").read_text()})
    assert json.loads(run("grade", "--stream", "--assignment", "a.yaml", lines=[request]).stdout)["passed"]
    Path("mine").rename("moved")
    result = run("grade", "a.cast", "--assignment", "a.yaml")
    assert (result.returncode, result.stdout) == (2, "") and "cannot find the folder ./mine" in result.stderr
    assert grade("a.cast", "--assignment", "a.yaml", "--lessons", "moved")[0]["passed"]
    assign(QUIZ.replace("folder: ./mine, ", ""))
    assert check()["status"] == "unverified"


def test_review_follows_an_assigned_quiz():
    assign(QUIZ)
    text = start(["skip"]).stdout
    assert "kubestep review" in text
    assert "Which?" in run("review", *shlex.split(re.search("Add (.*) to the kubestep commands", text)[1])).stdout


def test_fresh_keeps_every_earlier_attempt():
    assign(LESSON)
    assert "Add --fresh" in start(FAILING).stdout
    first = Path("a.cast").read_text()
    result = start(SOLUTION[:2], "--fresh")
    assert "kept as a.attempt-1.cast" in result.stderr and "without --fresh" in result.stdout
    assert start(SOLUTION[2:]).returncode == 0 and check()["passed"]
    assert "a.attempt-2.cast" in start([], "--fresh").stderr
    assert Path("a.attempt-1.cast").read_text() == first and check("a.attempt-2.cast")["passed"]


@pytest.mark.parametrize("command", [["learn", "demo"], ["exam"]])
def test_fresh_in_practice(command):
    words = [*command, *MINE, "--record", "a.cast"]
    run(*words, lines=["help"])
    assert "add --fresh" in run(*words).stderr
    assert run(*words, "--fresh").returncode == 1 and read("a.attempt-1.cast").inputs[0] == "help"
    write("a.cast", "notes")
    assert run(*words, "--fresh").returncode == 2 and Path("a.cast").read_text() == "notes"


def test_open_starts_a_failed_assignment_over():
    assign(LESSON)
    start(FAILING)
    child = terminal(*START)
    child.expect("To start over, type.*open demo")
    child.sendline("open demo")
    child.expect("demo 1/5")
    child.sendline("quit")
    child.expect(pexpect.EOF)
    assert check("a.attempt-1.cast")["completed"] and not check()["completed"]


def test_a_mistyped_id():
    assign(LESSON)
    start([""], "--learner", "s11")
    result = start(SOLUTION)
    assert result.returncode == 2 and "recorded with --learner s11" in result.stderr
    assert start(SOLUTION, "--record", "b.cast").returncode == 0


def test_diverged_copies(monkeypatch, tmp_path):
    assign(LESSON)
    start([""])
    start(["echo here"], "--record", "b.cast")
    with monkeypatch.context() as other_machine:
        other_machine.setenv("XDG_STATE_HOME", str(tmp_path / "other"))
        start(["echo there"])
    result = start([])
    assert result.returncode == 2 and "diverged" in result.stderr
    Path(re.search(r"move (\S+) to", result.stderr)[1]).rename("saved.cast")
    assert start(SOLUTION[1:]).returncode == 0 and "echo there" in read("a.cast").inputs
    assert check("saved.cast")["ended"]


@pytest.mark.parametrize(("command", "prompt"), [(["learn", "demo"], "demo 1/5"), (["exam"], "exam 1/1")])
def test_the_printed_command_resumes_from_the_record_alone(command, prompt):
    break_state_folder()
    words = [*command, *MINE, "--learner", "s 1", "--record", "a.cast"]
    for line in ["echo first", "echo second"]:
        child = terminal(*words)
        child.expect(prompt)
        child.sendline(line)
        child.expect(prompt)
        child.sendline("quit")
        child.expect(r"run:\s+kubestep ([^\r]*)\r")
        words = shlex.split(child.match[1])
        child.expect(pexpect.EOF)
    assert read("a.cast").inputs == ["echo first", "echo second"]


def test_an_assignment_needs_only_its_record():
    assign(LESSON)
    start(SOLUTION[:2])
    break_state_folder()
    result = start(SOLUTION[2:])
    assert result.returncode == 0 and check()["passed"] and "a complete copy is in\n  a.cast" in result.stderr
    result = run(*START[:4], lines=SOLUTION)
    assert result.returncode == 2 and "cannot be saved anywhere" in result.stderr


def test_a_full_disk_does_not_pass():
    assign(LESSON)
    result = start(SOLUTION, "--record", "/dev/full")
    assert result.returncode == 2 and "passed" not in result.stdout and "/dev/full" not in result.stdout
    assert check(result.stderr.split()[-1])["passed"]
    assert start([]).returncode == 0 and check()["passed"]


def test_work_resumes_after_every_disk_was_full():
    assign(LESSON)
    result = run_with_full_disk(START, SOLUTION)
    assert result.returncode == 2 and "passed" not in result.stdout and "no complete copy" in result.stderr
    assert start(SOLUTION[len(read("a.cast").inputs) :]).returncode == 0 and check()["passed"]


@pytest.mark.parametrize(
    ("words", "lines"),
    [
        (["sandbox"], ["true"]),
        (["learn", "demo", *MINE], SOLUTION),
        (["quiz", *MINE], ["kubelet"]),
        (["exam", *MINE], [start_pod("one"), start_pod("two")]),
    ],
)
def test_every_mode_reports_an_unsaved_record(words, lines):
    result = run(*words, "--record", "/dev/full", lines=lines)
    assert result.returncode == 2 and "/dev/full: the transcript was not saved here in full" in result.stderr


def test_unsaved_progress_is_rescued():
    break_state_folder()
    result = run("learn", "demo", *MINE, "--learner", "s1", lines=SOLUTION)
    assert result.returncode == 2 and grade(result.stderr.split()[-1], *MINE)[0]["passed"]
    assert run("quiz", *MINE, "--learner", "s1", lines=["kubelet"]).returncode == 2


def test_the_live_view_of_an_assignment():
    assign(LESSON)
    assert "http://127.0.0.1:" in start([], "--view-address", "127.0.0.1").stderr
    assign(EXAM)
    assert "not available in an exam" in start([], "--view").stderr
