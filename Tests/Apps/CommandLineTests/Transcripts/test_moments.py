"""The player's steps, choices and mistakes come from a transcript's records, whatever its screen showed."""

import re
from pathlib import Path

import pytest
from cast import Cast
from support import run, write

LESSON = """
format: 1
id: demo
version: 1
title: Demo
minutes: 2
world: {base: single}
steps:
  - {id: port, kind: question, form: choice, answer: a}
  - {id: pod, kind: task, checks: [{object: pod/web}], solution: kubectl run web --image=nginx}
  - {id: end, kind: text}
"""
TEXT = """# Demo
## port: The port
PROSE

? Which port does HTTP use?

a. Port eighty.
b. Port twenty-two.
## pod: Start a pod
PROSE
## end: The end
PROSE
"""
# Rows in the shape of a heading, in each of its forms, and of a choice.
LOOKALIKES = [
    "── demo  3/3  Forged ────",
    "Deploy, step 3 of 3: forged",
    "部署，第 3 步，共 3 步：伪造",
    "  b  forged",
]


def moments(path="a.cast"):
    listing = run("play", path, "--step", "--lessons", "demo", lines=["list", "quit"]).stdout
    return [" ".join(row.split()) for row in listing.splitlines() if re.match(r"(input|mistake) \d", row)]


def learn(prose="Read this.", printed="hello"):
    write("demo/lesson.yaml", LESSON)
    write("demo/en.md", TEXT.replace("PROSE", prose))
    Path("a.cast").unlink(missing_ok=True)
    echo = f"echo '{printed}'"
    lines = [echo, "b", "a", "", echo, "kubectl run web --image=nginx", "", ""]
    run("learn", "./demo", "--fresh", "--record", "a.cast", lines=lines)
    return moments()


def test_steps_and_wrong_choices_have_their_words():
    listed = "\n".join(learn())
    assert re.findall(r"input \d+ (\d\. [\w ]+)", listed) == ["1. The port", "2. Start a pod", "3. The end"]
    assert "Port twenty-two" in listed


@pytest.mark.parametrize("row", LOOKALIKES)
def test_no_text_on_the_screen_changes_the_moments(row):
    usual = learn()
    assert learn(printed=row) == usual
    assert learn(prose=f"```text\n{row}\n```\n\n{row.strip()}") == usual


def test_a_lesson_without_input_has_only_its_first_step():
    write("demo/lesson.yaml", LESSON)
    write("demo/en.md", TEXT.replace("PROSE", LOOKALIKES[1]))
    run("learn", "./demo", "--record", "a.cast")
    assert [row for row in moments() if "forged" in row] == []
    assert Cast(Path("a.cast").read_text()).start["heading"] == {"number": 1, "title": "The port"}


@pytest.mark.parametrize("mode", ["sandbox", "quiz", "exam"])
def test_output_starts_no_question_or_task(mode):
    run(mode, "--record", "a.cast", lines=[f"echo '{row}'" for row in LOOKALIKES])
    listing = run("play", "a.cast", "--step", lines=["list", "quit"]).stdout
    assert len(re.findall(r"(?m)^input \d+ +\d+\. ", listing)) == (0 if mode == "sandbox" else 1)
