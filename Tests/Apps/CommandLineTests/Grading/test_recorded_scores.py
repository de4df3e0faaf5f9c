"""The record holds the score and the replay checks it, so no grade changes without a word."""

import json
import re
import shutil
import signal
import time
from pathlib import Path

import pexpect
import pytest
from cast import Cast
from class_client import EXAM, QUIZ, WORK, assign, at, begin, gradebook, student, write_course
from support import RELEASES, SOLUTION, edit_yaml, grade, read, remarks, run, start_pod, terminal, verdict, write

DAY = 86_400
LESSON = {"lesson": "../mine/demo"}
CHECKED = ["--assignment", "assignments/work.yaml"]


def drift(path, old="run one", new="run uno", build="0" * 16):
    """Makes an input do something else than the record says, as a change to the model would."""
    cast = Cast(Path(path).read_text().replace(old, new))
    cast.start["build"] = build or cast.start["build"]
    return write(path, cast.sealed())


def without_provisional_points(path):
    cast = read(path)
    cast.events = [event for event in cast.events if event[1] != "k" or event[2]["what"] != "provisional"]
    return write(path, cast.sealed())


def hand_in(lines, **work):
    write_course()
    run("start", assign(**work), "--learner", "s1", "--record", "a.cast", lines=lines)
    return "a.cast"


def take_on_server(lines, **work):
    """Returns the transcript that a class server wrote."""
    write_course()
    assign(**work)
    with student("s1") as web:
        begin(web)
        for line in lines:
            time.sleep(0.3)
            web.type(WORK, line)
        web.process.terminate()
        web.process.wait()
    [path] = Path("data").rglob("*.cast")
    return path


def leave_exam(*lines, leave=lambda child: child.sendline("quit")):
    child = terminal("start", "assignments/work.yaml", "--learner", "s1", "--record", "a.cast")
    for line in lines:
        child.expect(r"exam 1/1 [\d:]+ > ")
        child.sendline(line)
    child.expect(r"exam 1/1 [\d:]+ > ")
    leave(child)
    child.wait() if child.closed else child.expect(pexpect.EOF)
    return "a.cast"


def pasted_lines(*words):
    return re.findall(r"To count the (\w+) score.*\n *(- \{.*\})", run("grade", *words).stdout)


def test_another_build_that_earns_the_recorded_points_is_verified():
    [row] = grade(drift(hand_in(SOLUTION, **LESSON), "image=nginx", "image=httpd"), *CHECKED)
    assert verdict(row) == ("verified", 10, 10, True) and "replay-differs" not in remarks(row)


def test_the_same_build_that_differs_is_modified_even_on_a_server():
    drift(take_on_server(SOLUTION, **LESSON), build=None)
    [row] = grade("data", *CHECKED)
    assert (row["status"], row["grade"]["state"]) == ("modified", "held")


def test_a_servers_record_stays_final():
    path = drift(take_on_server(SOLUTION, **LESSON))
    for words in (["data", *CHECKED], [".", *CHECKED], [path, *CHECKED], ["data"], ["data/s1"]):
        [row] = [row for row in grade(*words) if row["learner"]]
        assert verdict(row) == ("verified", 10, 10, True)
        assert "recorded 10/10, replayed 6/10" in remarks(row)["replay-differs"]
    edit_yaml("assignments/work.yaml", lambda work: work.update(decisions=[{"learner": "s1", "accept": ["fast"]}]))
    assert (gradebook()["s1"]["state"], gradebook()["s1"]["percent"]) == ("final", 100)


def test_a_servers_unfinished_record_keeps_its_maximum_and_its_score_at_the_deadline():
    path = drift(take_on_server(SOLUTION[:4], **LESSON))
    cast = read(path)
    cast.move_to(cast.header["timestamp"] - 5 * DAY)
    cast.lines[-1]["date"] += 2 * DAY
    write(path, cast.sealed())
    assign(**LESSON, due=at(-4 * DAY), closes=at(-DAY))
    [row] = grade("data", *CHECKED)
    assert (row["score"], row["maximum"], row["scoreAtDeadline"]) == (6, 10, 4)


@pytest.mark.slow
def test_a_replay_that_cannot_run_counts_as_differing():
    path = take_on_server(SOLUTION, **LESSON)
    drift(path, '\\"lesson\\":\\"demo\\"', '\\"lesson\\":\\"gone\\"')
    [row] = grade("data")
    assert verdict(row) == ("verified", 10, 10, True) and "not replayed" in remarks(row)["replay-differs"]
    [row] = grade(shutil.copy(path, "a.cast"))
    assert (row["status"], row["grade"]["state"], row["recordedScore"]) == ("unverified", "held", 10)


def test_a_handed_in_file_is_held_with_a_line_for_each_score():
    path = drift(hand_in(SOLUTION, **LESSON))
    assign(**LESSON, due=at(-DAY // 2), latePenalty=10)
    [row] = grade(path, *CHECKED)
    assert (*verdict(row), row["recordedScore"], row["grade"]["state"]) == ("unverified", 6, 10, False, 10, "held")
    assert (row["divergence"]["number"], row["divergence"]["line"]) == (2, start_pod("uno"))
    lines = dict(pasted_lines(path, *CHECKED))
    assert {side: line.split(", basis: ")[0] for side, line in lines.items()} == {
        "recorded": '- {learner: "s1", percent: 90',
        "replayed": '- {learner: "s1", percent: 54',
    }
    work = json.loads(Path("assignments/work.yaml").read_text())
    text = "".join(f"{key}: {json.dumps(value)}\n" for key, value in work.items())
    write("assignments/work.yaml", f"{text}decisions:\n{lines['recorded']}\n")
    assert grade(path, *CHECKED)[0]["grade"]["percent"] == 90


@pytest.mark.slow
def test_a_submission_cannot_imitate_a_class_folder():
    drift(take_on_server(SOLUTION, **LESSON))
    for folder in ("data", "assignments", "mine"):
        shutil.copytree(folder, f"downloads/s1/{folder}")
    shutil.copy("assignments/work.yaml", "mine/work.yaml")
    [forged] = Path("downloads").rglob("*.cast")
    elsewhere = ["--assignment", "mine/work.yaml"]
    for words in (["downloads"], ["downloads", *CHECKED], ["downloads/s1/data", *CHECKED], [forged, *elsewhere]):
        [row] = [row for row in grade(*words) if row["learner"]]
        assert (row["status"], row["grade"]["state"]) == ("unverified", "held"), words
    [row] = [row for row in grade("downloads/s1", *elsewhere) if row["learner"]]
    assert row["status"] == "unverified"


LEAVING = {
    "quit": lambda child: child.sendline("quit"),
    "closed terminal": lambda child: child.ptyproc.fileobj.close() or child.close(force=False),
    "shutdown": lambda child: child.kill(signal.SIGTERM),
}


@pytest.mark.parametrize("way", LEAVING)
def test_an_exam_records_its_points_when_it_is_left(way):
    write_course()
    assign(exam=EXAM)
    [row] = grade(leave_exam(start_pod("one"), leave=LEAVING[way]), *CHECKED)
    assert (row["status"], row["score"], row["recordedScore"]) == ("verified", 2, 2)
    [row] = grade(drift("a.cast"), *CHECKED)
    assert (row["status"], row["score"], row["recordedScore"], row["grade"]["state"]) == ("unverified", 0, 2, "held")


def test_edited_provisional_points_are_modified():
    write_course()
    assign(exam=EXAM)
    cast = read(leave_exam(start_pod("one")))
    cast.records[-2]["items"][0].update(score=4, outcome="passed")
    assert grade(write("a.cast", cast.sealed()), *CHECKED)[0]["status"] == "modified"


def test_provisional_points_count_only_if_no_input_follows():
    write_course()
    assign(exam=EXAM)
    leave_exam(start_pod("one"))
    leave_exam()
    assert [record["what"] for record in read("a.cast").records] == ["start", "line", "provisional", "end"]
    leave_exam(start_pod("two"), leave=lambda child: child.kill(signal.SIGKILL))
    [row] = grade("a.cast", *CHECKED)
    assert (row["status"], row["score"], row["recordedScore"]) == ("verified", 4, None)


def test_a_stopped_server_records_an_exams_points():
    drift(take_on_server([start_pod("one")], exam=EXAM))
    [row] = grade("data", *CHECKED)
    assert (row["score"], row["recordedScore"]) == (2, 2) and "replayed 0/4" in remarks(row)["replay-differs"]


@pytest.mark.slow
def test_an_exam_without_points_is_checked_by_its_screens():
    path = without_provisional_points(take_on_server([start_pod("one")], exam=EXAM))
    [row] = grade(shutil.copy(drift(path, "image=nginx", "image=httpd"), "a.cast"), *CHECKED)
    assert (row["status"], row["score"]) == ("verified", 2)
    [row] = grade(shutil.copy(drift(path), "a.cast"), *CHECKED)
    assert (row["status"], row["score"], row["divergence"]["number"]) == ("unverified", 0, 1)
    assert [side for side, _ in pasted_lines("a.cast", *CHECKED)] == ["replayed"]
    [row] = grade("data", *CHECKED)
    assert (row["status"], row["score"]) == ("verified", 0) and "replayed score" in remarks(row)["replay-differs"]


def test_a_resumed_quiz_keeps_its_results():
    drift(hand_in(["ip"], quiz=QUIZ), '\\"score\\":1,', '\\"score\\":0.5,')
    shutil.rmtree("state")
    resumed = run("start", "assignments/work.yaml", "--learner", "s1", "--record", "a.cast", lines=["ip"])
    assert "You keep the results" in resumed.stdout + resumed.stderr and "1.5 of 2 points" in resumed.stdout
    [row] = grade("a.cast", *CHECKED)
    assert (row["status"], row["score"], row["recordedScore"]) == ("unverified", 2, 1.5)


def test_a_quiz_whose_task_differs_still_replays_its_other_answers():
    write_course()
    marks = [{"words": "one", "when": [{"object": "pod/one"}]}]
    task = {"id": "pod", "form": "task", "world": {"nodes": 1}, "ask": "Start it.", "marks": marks, "explain": "So."}
    edit_yaml("mine/questions.yaml", lambda bank: bank["questions"].insert(0, task | {"solution": start_pod("one")}))
    words = ["quiz", "pod", "one", "--lessons", "mine", "--record"]
    run(*words, "order.cast", lines=["skip", "skip"])
    inputs = {"pod": start_pod("one"), "one": "ip"}
    run(*words, "a.cast", lines=[inputs[name] for name in read("order.cast").start["setup"]["chosen"]])
    [row] = grade(drift("a.cast"), "--lessons", "mine")
    assert {step["id"]: step["score"] for step in row["steps"]} == {"pod": 0, "one": 1}


def test_a_resumed_exam_names_the_input_whose_exit_code_changed():
    write_course()
    assign(exam=EXAM)
    drift(leave_exam("kubectl get nodes", start_pod("one")), "run one", "run ONE")
    shutil.rmtree("state")
    child = terminal("start", "assignments/work.yaml", "--learner", "s1", "--record", "a.cast")
    child.expect(r"input 2 now ends with another exit code.*run ONE.*Check task 1")
    child.close(force=True)


def test_a_resumed_sandbox_says_once_that_an_exit_code_changed():
    child = terminal("sandbox")
    child.sendline(start_pod("one"))
    child.sendline("quit")
    child.expect(pexpect.EOF)
    drift(next(Path("state").rglob("*.cast")), "run one", "run ONE")
    first, second = (run("sandbox", "--resume", "-c", "true").stderr for _ in range(2))
    assert "input 1 now ends with another exit code" in first and second == ""


@pytest.mark.slow
def test_a_differing_transcript_of_0_2_0_gets_both_scores():
    text = (RELEASES / "0.2.0/hand-ins/flannel.en.cast").read_text().replace("30/30", "29/30")
    [row] = grade(write("a.cast", text))
    assert (row["status"], row["percent"], row["recordedScore"]) == ("unverified", 100, 29)
