"""What happens when a teacher checks, breaks, extends or edits an assignment that is in use."""

import json
import shutil
import time
from pathlib import Path

import pytest
from support import SOLUTION, author, edit_yaml, grade, read, remarks, run, start_pod, terminal, verdict, write
from web_client import Refused, Web, text

HW = "assignment/hw"
FILE = "work/hw.yaml"
LESSON = "lesson: ./mine/demo"
EXAM = "exam: {folder: ./mine, tasks: 1, minutes: 10}"
QUIZ = "quiz: {folder: ./mine, count: 1}"
MORE_TIME = "accommodations: [{learner: s1, minutes: 30}]"
START = ["start", FILE, "--learner", "s1"]


def publish(steps="intro one ask two summary", prose="Read this."):
    """Replaces the teacher's course folder."""
    author(steps, prose)
    marks = [{"words": "one", "when": [{"object": "pod/one"}]}]
    task = {"id": "pods", "title": "Pods", "weight": 4, "world": {"nodes": 1}, "ask": "Start it.", "marks": marks}
    task["solution"] = [start_pod("one")]
    question = {"id": "word", "form": "word", "ask": "Which?", "answer": "kubelet", "explain": "It is."}
    write("mine/exam.yaml", json.dumps({"format": 1, "lesson": "demo", "topic": "own", "tasks": [task]}))
    write("mine/questions.yaml", json.dumps({"format": 1, "lesson": "demo", "questions": [question]}))
    write("mine/practice.yaml", json.dumps({"format": 1, "tasks": ["exam.yaml"], "questions": ["questions.yaml"]}))
    shutil.rmtree("work/mine", ignore_errors=True)
    Path("work").mkdir(exist_ok=True)
    Path("mine").rename("work/mine")


@pytest.fixture(autouse=True)
def course(isolated):
    publish()


@pytest.fixture(params=[pytest.param("shared", marks=pytest.mark.full), "read-only"])
def mount(request, course):
    """A file in place of the folder stops even root from writing shared copies."""
    if request.param == "read-only":
        write("work/.last-good", "")


def assign(*fields, path=FILE):
    return write(path, "\n".join(["format: 1", "id: hw", *fields, ""]))


def hosted(student="s1"):
    return Web("--assignments", "work", student=student)


def card(web):
    (row,) = web.post("course")["assignments"]
    return row


def course_page(web):
    """Everything but the server's clock."""
    return web.post("course") | {"now": None}


def is_locked(web):
    return web.post("course")["isExamInProgress"]


def minutes_left(web):
    return round(web.post("open", session=HW)["millisecondsLeft"] / 60_000)


def backdate(path, minutes):
    cast = read(path)
    cast.move_to(int(time.time()) - minutes * 60)
    write(path, cast.sealed())


def let_pass(web, minutes):
    web.stop()
    backdate(max(Path("data").rglob("exam.*.cast")), minutes)
    web.start()


def graded(*words):
    return grade("data", "--assignment", FILE, *words)


@pytest.mark.parametrize(
    ("fields", "status", "line"),
    [
        ([LESSON], 0, "ok    work/hw.yaml: hw, lesson demo"),
        ([EXAM, "due: 2030-01-02 10:00Z", "closes: 2030-01-01 10:00Z"], 0, "warn  work/hw.yaml: closes is earlier"),
        (["quiz: {folder: ./mine, topics: [dmeo]}"], 1, "FAIL  work/hw.yaml:3: unknown topic dmeo"),
        ([EXAM, "accommodations: [{learner: s1, minutes: 5}]"], 0, "warn  work/hw.yaml: minutes for s1 is a total"),
        (["lesson: selectrs"], 1, "FAIL  work/hw.yaml:3: unknown lesson selectrs"),
        (["exam: {folder: ./yours}"], 1, "FAIL  work/hw.yaml:3: cannot find the folder"),
        ([LESSON, "decisions:", "- {learner: s1, accept: [lte]}"], 1, "FAIL  work/hw.yaml:5: cannot accept lte"),
        ([EXAM, "accommodations: [{learner: s1, minute: 20}]"], 2, "FAIL  work/hw.yaml:4: "),
    ],
)
def test_check_validates_an_assignment(fields, status, line):
    result = run("check", assign(*fields))
    assert (result.returncode, result.stdout[: len(line)]) == (status, line)


def test_check_finds_duplicate_ids_and_broken_content():
    assign(QUIZ)
    assign(LESSON, path="work/next.yaml")
    result = run("check", "work")
    assert result.returncode == 1
    assert result.stdout == "ok    work/hw.yaml: hw, quiz\nFAIL  work/next.yaml: work/hw.yaml has the same id\n"
    edit_yaml("work/mine/questions.yaml", lambda bank: bank["questions"][0].pop("answer"))
    result = run("check", FILE)
    assert result.returncode == 3 and "questions.yaml" in result.stdout
    assert run("check", "missing.yaml").returncode == 2


def test_a_typo_during_an_exam_changes_nothing(mount):
    assign(EXAM)
    write("work/quiz.yaml", "format: 1\nid: quiz\nquiz: {folder: ./mine, topics: [dmeo]}\n")
    with hosted() as web:
        web.post("start", session=HW)
        before = course_page(web)
        assert before["isExamInProgress"] and before["brokenAssignments"] == ["quiz.yaml"]
        for broken in ("", "format: 1\nid: hw\nexam: {fol", Path(FILE).read_text() + "minute: 20\n"):
            write(FILE, broken)
            assert course_page(web) == before
        web.crash()
        assert course_page(web) == before and minutes_left(web) == 10
        Path(FILE).unlink()
        assert not is_locked(web) and not web.post("course")["assignments"]
        write(FILE, "id: [")
        assert web.post("course")["brokenAssignments"] == ["hw.yaml", "quiz.yaml"]
        assign(EXAM)
        assert is_locked(web)


def test_a_server_that_starts_later_uses_the_shared_copy():
    assign(EXAM)
    with hosted() as first:
        expected = card(first)
    assign(EXAM, "minute: 20")
    assign(LESSON, path="work/a-copy.yaml")
    with hosted("s2") as second:
        assert card(second) == expected and second.post("course")["brokenAssignments"] == ["a-copy.yaml"]


@pytest.mark.parametrize(
    "extended", [[EXAM, MORE_TIME], pytest.param([EXAM.replace("10", "30")], marks=pytest.mark.full)]
)
def test_a_running_exam_is_extended(extended):
    assign(EXAM)
    with hosted() as web:
        web.post("start", session=HW)
        web.type(HW, "kubectl get pods")
        assign(*extended)
        assert minutes_left(web) == 30
        assert "extended to 30 minutes" in text(web.post("open", session=HW)["turns"][-1])
        let_pass(web, 20)
        assert is_locked(web) and card(web)["state"] == "in-progress" and minutes_left(web) == 10
        web.type(HW, start_pod("one"))
        assign(*(field.replace(MORE_TIME, "") for field in extended))
        web.crash()
        assert is_locked(web) and minutes_left(web) == 10
        assert web.type(HW, "submit", "yes")["isOver"] and not is_locked(web)
    assign(*extended)
    (row,) = graded("--detail")
    assert verdict(row) == ("verified", 4, 4, True) and (row["minutes"], row["screen"]) == (30, "same")
    assign(EXAM)
    assert "30 minutes instead of 10" in remarks(graded()[0])["wrong-setup"]


def test_an_extension_reaches_an_open_editor_and_an_expired_exam():
    assign(EXAM)
    with hosted() as web:
        web.post("start", session=HW)
        let_pass(web, 12)
        assert card(web)["state"] == "expired" and not is_locked(web)
        assign(EXAM, MORE_TIME)
        assert is_locked(web) and minutes_left(web) == 18
        request = web.input(HW, "vi notes")
        editor = web.send(request)["editor"]["id"]
        assign(EXAM, MORE_TIME.replace("30", "40"))
        assert minutes_left(web) == 28
        assert web.send(request | {"editor": editor, "edited": "kept\n"})["outcome"] == "done"
        assert web.output(HW, "cat notes").startswith("kept")
    (row,) = graded("--detail")
    assert (row["status"], row["minutes"], row["screen"]) == ("verified", 40, "same")


def test_an_extension_in_a_terminal():
    assign(EXAM)
    run(*START, lines=["quit"])
    (path,) = Path("state").rglob("*.cast")
    backdate(path, 12)
    assign(EXAM, MORE_TIME)
    child = terminal(*START)
    child.expect("extended to 30 minutes")
    child.expect("0:1[78]:")
    assign(EXAM, MORE_TIME.replace("30", "40"))
    child.sendline(start_pod("one"))
    child.expect("extended to 40 minutes")
    child.expect("0:2[78]:")
    child.sendline("quit")
    child.expect("Not finished")
    child.close()
    (row,) = grade(path, "--assignment", FILE)
    assert verdict(row) == ("verified", 4, 4, True) and row["minutes"] == 40


def test_another_attempt_at_an_exam():
    assign(EXAM)
    with hosted() as web:
        web.post("start", session=HW)
        web.type(HW, "submit", "yes")
        assert not card(web)["canRestart"]
        assign(EXAM, "accommodations: [{learner: s1, attempts: 3}]")
        assert (card(web)["canRestart"], card(web)["attempts"]) == (True, 3)
        for _ in range(2):
            web.post("start", session=HW)
            assert is_locked(web) and (card(web)["attempt"], card(web)["canRestart"]) == (2, False)
        let_pass(web, 12)
        web.post("start", session=HW)
        assert minutes_left(web) == 10
        web.type(HW, start_pod("one"), "submit", "yes")
        with pytest.raises(Refused, match="used all 3 attempts"):
            web.post("start", session=HW)
    (row,) = graded()
    assert verdict(row) == ("verified", 4, 4, True) and "attempt 3 of 3" in remarks(row)["attempt"]


def test_another_attempt_at_a_quiz_in_a_terminal():
    assign(QUIZ, "attempts: 2")
    run(*START, lines=["hint"])
    output = run(*START, "--fresh", lines=["skip", ""]).stdout
    assert "Finish this attempt" in output and "Add --fresh" in output
    output = run(*START, "--fresh", lines=["skip", ""]).stdout
    assert "Finish this attempt" not in output and "Add --fresh" not in output
    assert "used all 2 attempts" in run(*START, "--fresh").stderr


def test_work_keeps_the_lesson_that_it_began_with(mount):
    assign(LESSON)
    with hosted() as first, hosted("s2") as second:
        first.post("start", session=HW)
        first.type(HW, "")
        second.post("start", session=HW)
        publish("intro two summary", "Second edition.")
        assert "Second edition." in text(second.post("open", session=HW)["turns"][-1])
        second.type(HW, "")
        publish("intro one summary", "Third edition.")
        first.crash()
        assert first.post("open", session=HW)["prompt"].startswith("demo 2/5")
        first.type(HW, *SOLUTION[1:])
        second.type(HW, start_pod("two"), "")
        expected = [("verified", 10, 10, True), ("verified", 4, 4, True)]
        assert [verdict(row) for row in graded()] == [verdict(row) for row in grade("data")] == expected
        [path] = Path("data/s1").rglob("*.cast")
        replay = run("transcript", "convert", path, "--to=html", "--lessons=work/mine/demo").stdout
        assert "Read this." in replay and '"isWarning":true' not in replay
        first.post("start", session=HW)
        assert "Third edition." in text(first.post("open", session=HW)["turns"][-1])


def test_an_edit_of_an_assignment_sees_the_questions_as_they_are_now():
    assign(QUIZ)
    with hosted() as web:
        card(web)
        assign(QUIZ, "pass: 90")
        assert card(web)["pass"] == 90
        edit_yaml("work/mine/questions.yaml", lambda bank: bank["questions"][0].update(answer="etcd"))
        assign(QUIZ, "pass: 80")
        web.post("start", session=HW)
        web.type(HW, "etcd")
    assert verdict(graded()[0]) == ("verified", 1, 1, True)


def test_a_downloaded_transcript_verifies_after_its_question_is_replaced():
    assign(QUIZ)
    with hosted() as web:
        web.post("start", session=HW)
        edit_yaml("work/mine/questions.yaml", lambda bank: bank["questions"][0].update(id="other", answer="etcd"))
        web.crash()
        web.type(HW, "kubelet")
    shutil.copy(next(Path("data").rglob("*.cast")), "a.cast")
    assert verdict(grade("a.cast", "--assignment", FILE)[0]) == ("verified", 1, 1, True)


@pytest.mark.parametrize("broken", ["demo/lesson.yaml", pytest.param("course.yaml", marks=pytest.mark.full)])
def test_a_broken_edit_keeps_the_last_good_lesson(mount, broken):
    assign(LESSON)
    with hosted() as web:
        card(web)
        write(f"work/mine/{broken}", "steps: [")
        assign(LESSON, "pass: 90")
        assert card(web)["pass"] == 90
        web.crash()
        web.post("start", session=HW)
        web.type(HW, *SOLUTION)
        publish("intro one summary")
    assert verdict(graded()[0]) == ("verified", 10, 10, True)


@pytest.mark.parametrize("unsubmitted", [1, 2])
def test_an_unsubmitted_exam_can_be_the_best_attempt(unsubmitted):
    assign(EXAM, "attempts: 2")
    with hosted() as web:
        for number in (1, 2):
            web.post("start", session=HW)
            web.post("open", session=HW)
            web.type(HW, *([start_pod("one")] if number == unsubmitted else ["submit", "yes"]))
            let_pass(web, 30 // number)
    (row,) = graded()
    assert verdict(row) == ("verified", 4, 4, True) and f"attempt {unsubmitted} of 2" in remarks(row)["attempt"]
    assert row["file"].startswith("data/") and row["file"].endswith(f"exam.{unsubmitted}.cast")
