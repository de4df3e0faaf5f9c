"""Zipped courses, further languages, and what an assignment's prompt cannot read."""

import base64
import shutil
import zipfile
from pathlib import Path

import pytest
from class_client import WORK, Teacher, student
from support import SOLUTION, author, grade, run, verdict, write

LESSON = """format: 1
id: own
version: 1
title: {es: Hola, fr: Salut}
minutes: 1
world: single
steps: [{id: a, kind: question, form: choice, answer: b}]
"""


def translated(**choices):
    write("own/lesson.yaml", LESSON)
    for tag, choice in choices.items():
        write(f"own/{tag}.md", f"# T\n## a: A\n? Q\na. x\nb. {choice}\n### explain\nE\n")


@pytest.mark.parametrize("place", [{"root_dir": "mine"}, {"base_dir": "mine"}, {"root_dir": "mine/demo"}])
def test_a_zip_works_like_its_folder(place):
    author()
    shutil.make_archive("a b", "zip", **place)
    assert run("check", "a b.zip", "--quick").returncode == 0
    assert run("learn", "a b.zip", "--record", "a.cast", lines=SOLUTION).returncode == 0
    for course in ("a b.zip", "mine"):
        assert grade("a.cast", "--lessons", course)[0]["passed"]
    assert "never changed" in run("archive", "a b.zip").stderr


@pytest.mark.parametrize(
    ("name", "size", "count", "error"),
    [
        ("../x", 0, 1, "leads out"),
        ("/x", 0, 1, "leads out"),
        ("a/" * 20, 0, 1, "16 levels"),
        ("x", 65 << 20, 1, "64 MiB"),
        ("x", 0, 10_001, "10000 zip entries"),
    ],
)
def test_the_limits_of_a_zip(name, size, count, error):
    with zipfile.ZipFile("a.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        for number in range(count):
            archive.writestr(f"{name}{number}", bytes(size))
    result = run("learn", "a.zip")
    assert result.returncode == 2 and "a.zip: " in result.stderr and error in result.stderr


def test_an_uploaded_zip_is_stored_in_utf8():
    with Teacher() as teacher:
        translated(en="Behälter")
        page = Path("own/en.md")
        text = page.read_text()
        page.write_bytes(text.encode("cp1252"))
        data = base64.b64encode(Path(shutil.make_archive("own", "zip", "own")).read_bytes()).decode()
        assert "not UTF-8" in teacher.ask("lessons", name="own.zip", base64=data)["problem"]["message"]
        teacher.change("lessons", name="own.zip", base64=data, encoding="windows-1252")
    assert zipfile.ZipFile("assignments/own.zip").read("en.md").decode() == text


def test_an_uploaded_zip_is_assigned_and_replaced():
    def upload():
        data = Path(shutil.make_archive("own", "zip", "own")).read_bytes()
        return teacher.ask("lessons", name="../My Own.zip", base64=base64.b64encode(data).decode())["problem"]

    with Teacher() as teacher, student("s1") as web:
        translated()
        assert "my-own.zip: a lesson needs en.md" in upload()["message"]
        assert not list(Path("assignments").glob("*.zip"))
        translated(en="two")
        assert upload() is None
        teacher.change("save", fields={"id": "work", "mode": "lesson", "lesson": "./my-own.zip"}, version=None)
        web.type(WORK, "b", "")
        write("own/lesson.yaml", LESSON.replace("answer: b", "answer: a"))
        assert upload() is None
        assert teacher.grades()["s1"]["percent"] == 100


def test_a_transcript_keeps_its_language():
    translated(es="dos", fr="deux")
    write("own/faq.md", "Not a language.")
    assert "dos" in run("learn", "own").stdout
    assert "Salut" in run("lessons", "--lessons", "own", "--lang", "fr").stdout
    assert "zh-Hans, es, fr" in run("learn", "own", "--lang", "faq").stderr
    assert "Lesson complete" in run("learn", "own", "--lang", "fr-CA", "--record", "a.cast", lines=["deux", ""]).stdout
    assert verdict(grade("a.cast", "--lessons", "own")[0]) == ("verified", 1, 1, True)
    run("archive", "own")
    write("own/lesson.yaml", LESSON.replace("answer: b", "answer: a"))
    assert verdict(grade("a.cast", "--lessons", "own")[0]) == ("verified", 1, 1, True)


def test_warnings_as_errors_need_only_one_language():
    translated(es="dos")
    assert run("check", "own", "--warnings-as-errors").returncode == 0
    translated(es="[dos](ftp://a.example)")
    assert run("check", "own").returncode == 0
    result = run("check", "own", "--warnings-as-errors")
    assert result.returncode == 1 and "FAIL  own: own/es.md:5:" in result.stdout


@pytest.mark.parametrize("start", [".", "own"])
def test_an_assignment_cannot_read_its_course(start, monkeypatch):
    translated(en="two")
    assignment = Path(write("a.yaml", "format: 1\nid: a\nlesson: ./own\n")).resolve()
    Path(start, "link").symlink_to(Path("own/lesson.yaml").resolve())
    monkeypatch.chdir(start)
    write("mine.txt", "My notes")
    lines = ["cat own/lesson.yaml lesson.yaml link mine.txt", "grep -r answer ."]
    result = run("start", assignment, "--learner", "s1", "--allow-read", ".", lines=lines)
    assert "My notes" in result.stdout and "answer: b" not in result.stdout
    assert "closed during an assignment" in result.stderr
