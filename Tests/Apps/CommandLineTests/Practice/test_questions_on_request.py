"""A question file with `onRequest` joins only the quizzes that ask for it. The built-in course has none."""

import json

from class_client import write_course
from support import MINE, edit_yaml, read, run, write


def drawn(path, *words):
    run("quiz", "--count", 1000, "--record", path, *words)
    return set(read(path).start["setup"]["chosen"])


def test_only_a_quiz_that_names_them_draws_such_questions():
    write_course()
    question = {"id": "extra", "form": "word", "ask": "Which?", "answer": "ip", "explain": "It is."}
    write("mine/more.yaml", json.dumps({"format": 1, "lesson": "demo", "onRequest": True, "questions": [question]}))
    edit_yaml("mine/practice.yaml", lambda index: index["questions"].append("more.yaml"))
    assert drawn("all.cast", "--all", *MINE) == {"one", "two"}
    assert drawn("named.cast", "demo", *MINE) == {"one", "two", "extra"}


def test_a_quiz_on_everything_includes_every_lesson():
    assert set() < drawn("own.cast", "network-by-hand") < drawn("all.cast", "--all")
