"""`kubestep web --hosted`: what a student cannot do, and grading a class's data folder."""

import base64
import csv
import json
import os
import time
from pathlib import Path

import pytest
from support import MINE, SOLUTION, author, grade, learn, read, remarks, run, verdict, write
from web_client import Refused, Web, text

WEEK = "assignment/week"
EXAM = "assignment/final"


def assign(name, **fields):
    return write(f"work/{name}.yaml", json.dumps({"format": 1, "id": name, **fields}))


def hosted(student, *words):
    return Web("--assignments", "work", *words, student=student)


def test_student_reaches_nothing_on_the_server():
    write("work/broken.yaml", "id: [")
    secret = Path(write("note.txt", "classified\n")).resolve()
    with hosted("s1") as web:
        for line in ("cat note.txt", f"cat {secret}", "cat ../*/note.txt", "grep -r class .", f"ls {secret.parent}"):
            assert "classified" not in (output := web.output("sandbox", line)) and "work\n" not in output
        assert web.type("sandbox", "vi note.txt")["editor"]["text"] == ""
        web.crash()
        web.type("sandbox", "echo x > f", f"save f {secret.parent}/f", "save f ../f", "transcript off", "view")
        assert web.output("sandbox", "mkdir -p /opt/a && echo y > /opt/a/b && cat /opt/a/b").startswith("y\n")
        course, state = web.post("course"), web.post("state", session="sandbox", learner="s2")
        assert course["brokenAssignments"] == ["broken.yaml"] and "data/s1" not in json.dumps([course, state])
    assert not list(Path().rglob("f"))
    (path,) = Path("data").rglob("*.cast")
    assert read(path).start["learner"] == "s1" and "/opt/a/b" in read(path).lines[-1]["line"]


def test_command_beyond_a_limit_is_rolled_back():
    Path("work").mkdir()
    with hosted("s1") as web:
        line = "kubectl create deployment big --image=nginx --replicas=100000"
        assert "allows 5000 objects" in web.output("sandbox", line + "\necho later")
        assert "No resources found" in web.output("sandbox", "kubectl get deployments")
    (row,) = grade(*Path("data").rglob("*.cast"))
    assert (row["status"], row["lines"]) == ("verified", 2)


@pytest.mark.slow
def test_limits_on_output_and_stored_work():
    assign("week", lesson="selectors")
    with hosted("s1") as web:
        line = "for i in $(seq 20); do seq 100000; sleep 1; done"
        state = web.type("sandbox", line)
        (path,) = Path("data").rglob("*.cast")
        assert state["turns"][-1]["isTruncated"] and read(path).lines[-1]["abandoned"]
        assert "allows 2 MiB of output" in text(state["turns"][-1])
        with pytest.raises(Refused, match="507.*16 MiB"):
            for _ in range(10):
                web.type("sandbox", line)
        os.truncate(write(path.with_name("filler"), ""), 200 << 20)
        with pytest.raises(Refused, match="507.*200 MiB"):
            web.post("start", session="quiz")
        with pytest.raises(Refused, match="507.*200 MiB"):
            web.post("open", session="lesson/workloads")
        web.post("start", session=WEEK)
        assert web.type(WEEK, "")["outcome"] == "done"


def test_exam_closes_everything_else_until_it_ends():
    assign("final", exam={"tasks": 2, "minutes": 30})
    with hosted("s1") as web:
        web.post("upload", name="notes", data=base64.b64encode(b"crib").decode())
        frame = web.type("lesson/selectors", "")["frames"][-1]["n"]
        with pytest.raises(Refused, match="409"):
            web.post("open", session=EXAM)
        web.post("start", session=EXAM)
        assert "crib" not in web.output(EXAM, "cat notes")
        assert "go" not in web.type(EXAM, "quiz") and "not available" in web.output(EXAM, "why")
        for _ in range(2):
            for action in ("open", "start", "complete", "check", "view", "transcript", "files", "download"):
                with pytest.raises(Refused, match="403.*until you submit"):
                    web.post(action, session="lesson/selectors", text="", path=["frames", str(frame)], name="notes")
            course = web.post("course")
            assert course["isExamInProgress"] and not course["lessons"] and not course["practice"]
            web.crash()
        assert web.type(EXAM, "submit", "yes")["isOver"]
        web.post("start", session=EXAM)
        assert web.post("open", session=EXAM)["isOver"] and web.type(EXAM, "kubectl get pods")["outcome"] == "stale"
        assert web.post("open", session="lesson/selectors")["prompt"].startswith("selectors 2/")
    assert len(list(Path("data").rglob("exam.*.cast"))) == 1


def test_exam_clock_runs_while_the_server_is_down():
    assign("final", exam={"tasks": 1, "minutes": 1})
    with hosted("s1") as web:
        web.post("start", session=EXAM)
        request = web.input(EXAM, "vi late")
        web.stop()
        (path,) = Path("data").rglob("*.cast")
        cast = read(path)
        cast.move_to(int(time.time()) - 90)
        write(path, cast.sealed())
        web.start()
        assert web.post("course")["assignments"][0]["state"] == "expired"
        state = web.send(request)
        assert state["outcome"] == "stale" and state["isOver"] and "Time is up" in text(state["turns"][-1])


def test_grading_the_data_folder():
    author()
    Path("work").mkdir()
    forged = Path(learn(SOLUTION, "--learner", "s2")).read_bytes()
    with hosted("s1", *MINE) as first, hosted("s2", *MINE) as second:
        second.type("lesson/demo", *SOLUTION[:2])
        week, _ = assign("week", lesson="demo", attempts=2), assign("other", lesson="demo")
        first.post("start", session=WEEK)
        first.type(WEEK, *SOLUTION)
        first.post("start", session=WEEK)
        first.post("open", session=WEEK)
        first.type(WEEK, "")
        with pytest.raises(Refused, match="used all 2 attempts"):
            first.post("start", session=WEEK)
        for session in (WEEK, "assignment/other", "sandbox"):
            second.post("start", session=session)
            second.type(session, *SOLUTION[:2])
        second.post("upload", name="lesson.9.cast", data=base64.b64encode(forged).decode())

        rows = grade("data", "--assignment", week, *MINE)
        assert [(row["learner"], *verdict(row)) for row in rows] == [
            ("s1", "verified", 10, 10, True),
            ("s2", "verified", 4, 10, None),
        ]
        assert remarks(rows[0])["attempt"] == "attempt 1 of 2, the best one" and "unfinished" in remarks(rows[1])
        assert len(grade("data", *MINE)) == 4

        people = "".join(f"Student {n},{n},s{n},s{n},A,\n" for n in (1, 2, 3))
        header = "Student,ID,SIS User ID,SIS Login ID,Section,week (7)\n    Points Possible,,,,,80\n"
        write("canvas.csv", header + people)
        result = run("grade", "data", "--assignment", week, "--gradebook", "canvas.csv", "--accept", "fast", *MINE)
        grades = [row[-1] for row in csv.reader(result.stdout.splitlines())][2:]
        assert [float(value) if value else None for value in grades] == [80, None, None], result.stderr
        assert "skipped" not in result.stderr


def test_attempt_at_the_changed_assignment_is_graded():
    Path("work").mkdir()
    with hosted("s1") as web:
        for count in (2, 3):
            quiz = assign("quiz", quiz={"topics": ["selectors"], "count": count})
            web.post("start", session="assignment/quiz")
    assert [(row["status"], row["maximum"]) for row in grade("data", "--assignment", quiz)] == [("verified", 3)]


def test_attempts_in_a_terminal():
    author()
    start = ["start", assign("week", lesson="demo", attempts=1), "--learner", "s1", *MINE]
    run(*start, lines=[""])
    assert "only one attempt" in run(*start, "--fresh").stderr
