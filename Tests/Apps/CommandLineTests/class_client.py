"""A class in the test's folder: its teacher's server, its students' servers and a small course."""

import base64
import csv
import json
import os
import time
from datetime import datetime, timezone
from pathlib import Path

from support import author, run, start_pod, write
from web_client import Web

WORK = "assignment/work"
QUIZ = {"folder": "../mine", "count": 2}
EXAM = {"folder": "../mine", "tasks": 1, "minutes": 12}


class Teacher(Web):
    def __init__(self, teacher="ms-li", **files):
        Path("assignments").mkdir(exist_ok=True)
        for name, text in files.items():
            Path(f"assignments/{name}.yaml").write_text(text)
        user = {"JUPYTERHUB_USER": teacher, "TZ": "CST-8"}
        super().__init__("--class", ".", "--hosted", "--socket", f"{teacher}.sock", env=os.environ | user)

    def ask(self, action, **fields):
        response = self.fetch("POST", f"teacher/api/{action}", json.dumps(fields), X_Requested_With="kubestep")
        assert response.status == 200, response.text
        return json.loads(response.text)

    def change(self, action, **fields):
        assert self.ask(action, **fields) == {"problem": None}

    def edit(self, **changes):
        stored = self.ask("assignments")["assignments"][0]
        return self.ask("save", fields=stored["fields"] | changes, version=stored["version"])["problem"]

    def students(self, assignment):
        return {row["id"]: row for row in self.ask("overview", id=assignment)["students"]}

    def preview(self, action, **fields):
        """All sentences of a preview."""
        result = self.ask(action, preview=True, **fields)
        assert result["problem"] is None
        return " ".join(result["effects"] + result["warnings"])

    def grades(self):
        """The records of the assignment `work`, once background grading has caught up."""
        while (book := self.ask("gradebook"))["grading"]["done"] < book["grading"]["total"]:
            assert book["grading"]["problem"] is None
            time.sleep(0.1)
        return {row["id"]: row["grades"]["work"] for row in book["students"]}


def student(name):
    return Web("--assignments", "assignments", student=name)


def write_course():
    """Two questions whose answer is `ip`, and a task with two pods."""
    author()
    names = ["one", "two"]
    marks = [{"words": name, "when": [{"object": f"pod/{name}"}]} for name in names]
    task = {"id": "pods", "title": "Pods", "weight": 4, "world": {"nodes": 1}, "ask": "Start them.", "marks": marks}
    task["solution"] = list(map(start_pod, names))
    questions = [{"id": name, "form": "word", "ask": "Which?", "answer": "ip", "explain": "It is."} for name in names]
    write("mine/exam.yaml", json.dumps({"format": 1, "lesson": "demo", "topic": "own", "tasks": [task]}))
    write("mine/questions.yaml", json.dumps({"format": 1, "lesson": "demo", "questions": questions}))
    write("mine/practice.yaml", json.dumps({"format": 1, "tasks": ["exam.yaml"], "questions": ["questions.yaml"]}))


def assign(name="work", **fields):
    return write(f"assignments/{name}.yaml", json.dumps({"format": 1, "id": name, **fields}))


def at(seconds):
    return datetime.fromtimestamp(int(time.time()) + seconds, timezone.utc).isoformat()


def pass_deadline():
    """A time after every input so far, and before every later one."""
    deadline = at(0)
    time.sleep(1.05 - time.time() % 1)
    return deadline


def encoded(text, encoding="utf-8"):
    return base64.b64encode(text.encode(encoding)).decode()


def card(web):
    return next(row for row in web.post("course")["assignments"] if row["session"] == WORK)


def begin(web):
    web.post("start", session=WORK)
    return web.post("open", session=WORK)


def answer(web, *answers):
    """Continues the quiz or begins an attempt, slowly enough not to be flagged."""
    begin(web)
    time.sleep(0.5)
    for line in answers:
        if web.type(WORK, line, "")["isOver"]:
            break


def gradebook():
    result = run("gradebook", ".", "--format=json")
    assert result.returncode == 0, result.stderr
    return {row["id"]: row["grades"]["work"] for row in json.loads(result.stdout)["students"]}


def canvas(cells):
    rows = [f"Student {n},7{n},3000{n},s{n}@example.edu,{cell}\n" for n, cell in enumerate(cells, 1)]
    return "Student,ID,SIS User ID,SIS Login ID,work (7)\nPoints Possible,,,,100\n" + "".join(rows)


def moodle(cells):
    header = "Identifier,Full name,Email address,Status,Grade,Maximum grade,Grade can be changed,"
    header += "Last modified (submission),Last modified (grade),Feedback comments\n"
    row = "Participant 50{0},Student {0},s{0}@example.edu,No submission,{1},100.00,Yes,-,-,\n"
    return header + "".join(row.format(n, cell) for n, cell in enumerate(cells, 1))


def fill(sheet, *words):
    """The students' rows of a filled-in sheet. The grade is their fifth cell."""
    options = ["--assignment=assignments/work.yaml", "--gradebook", write("sheet.csv", sheet), *words]
    return [row for row in csv.reader(run("grade", "data", *options).stdout.splitlines()) if "@" in "".join(row)]


def exported(count, *words):
    """The grades that both platforms get."""
    first, second = ([row[4] for row in fill(sheet([""] * count), *words)] for sheet in (canvas, moodle))
    assert first == second
    return [float(cell) if cell else None for cell in first]
