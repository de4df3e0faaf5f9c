"""On a terminal, lessons, progress and exam results fit 80x24; `play` finds a lesson's latest run."""

import re
import shutil
import unicodedata
from pathlib import Path

import pexpect
import pytest
from support import KUBESTEP, MINE, RELEASES, SOLUTION, author, edit_yaml, grade, repeats, run, start_pod
from test_progress import ANN, course

ESCAPES = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|\r")


def spawn(*words):
    child = pexpect.spawn(KUBESTEP, list(map(str, words)), encoding="utf-8", timeout=120, dimensions=(24, 80))
    child.delaybeforesend = None
    return child


def shown(*words):
    return ESCAPES.sub("", spawn(*words).read())


def fitting(text):
    lines = ESCAPES.sub("", text).splitlines()
    assert len(lines) <= 23, text
    assert all(sum(1 + (unicodedata.east_asian_width(c) in "WF") for c in line) <= 80 for line in lines), text
    return "\n".join(lines)


def submit(child, end=pexpect.EOF):
    child.expect(r"\d:\d\d:\d\d")
    child.sendline("submit")
    child.expect(r"yes or no\? |是或否？ ")
    child.sendline("yes")
    child.expect("\n")
    child.expect(end)
    return fitting(child.before)


@pytest.mark.slow
@pytest.mark.parametrize("language", repeats("zh-Hans", "en"))
def test_a_long_exam_and_the_course_fit_one_screen(language):
    lang = ["--lang", language]
    result = submit(spawn("exam", "--topic", "cka", "--tasks", 17, "--seed", 1, *lang))
    assert re.findall(r"(\d+)\. ", result) == [str(n) for n in range(1, 18)]
    assert "kubestep exam --result 1 --task" in result
    progress = fitting(shown("progress", *lang))
    assert progress.count(" 0%") == 6 and "--step" in progress and "--all" in progress
    lessons = fitting(shown("lessons", *lang))
    assert all(name in lessons for name in ["docker-and-kubernetes", "troubleshooting", "images-and-containers"])


def test_an_exams_details_stay_reachable():
    course()
    assert "no submitted exam" in run("exam", "--result", "last", *ANN).stderr
    result = submit(spawn("exam", "--topic", "cert", "--record", "a.cast", *ANN))
    assert "Domain y" in result and "kubectl" not in result
    assert grade("a.cast", *MINE)[0]["status"] == "verified"
    run("exam", "--topic", "x", *ANN, lines=[start_pod("x")])
    details = shown(*result.splitlines()[-1].split()[1:])
    assert start_pod("y") in details and start_pod("x") not in details
    assert "kubestep learn third --step two --learner ann" in details
    assert shown("exam", "--result", 1, "--task", "all", *ANN).count("Sample solution") == 2
    assert "Passed: 100%" in shown("exam", "--result", "last", *ANN)
    for words in [["--result", 3], ["--result", 1, "--task", 0], ["--task", 1], ["--result", 1, "--fresh"]]:
        assert run("exam", *words, *ANN).returncode == 2
    edit_yaml("mine/tasks.yaml", lambda data: data["tasks"].pop())
    assert start_pod("y") in run("exam", "--result", 1, *ANN).stdout


def test_one_tasks_details_match_the_whole_report():
    course()
    run("exam", "--topic", "cert", *ANN, lines=[start_pod("x"), "next", start_pod("x")])
    whole = shown("exam", "--result", 1, "--task", "all", *ANN)
    parts = [shown("exam", "--result", 1, "--task", task, *ANN) for task in (1, 2)]
    assert "Start x: 1/1" in whole
    assert "\n".join(part[part.index(f"{n}. ") :] for n, part in enumerate(parts, 1)) in whole


def test_an_assigned_exam_fits_with_its_closing_lines():
    course()
    Path("a.yaml").write_text("format: 1\nid: a\nexam: {topics: [cert], tasks: 2}\n")
    child = spawn("start", "a.yaml", "--learner", "S01", *MINE)
    assert "exam --result 1" in submit(child, end="Transcript:")
    child.expect(pexpect.EOF)
    assert start_pod("y") in run("exam", "--result", 1, "--learner", "S01", *MINE).stdout


def test_withheld_solutions_stay_withheld():
    course()
    run("exam", "--topic", "cert", *ANN)
    path = Path("state/kubestep/progress/ann/exam.1.cast")
    path.write_text(path.read_text().replace(r"\"around\":{", r"\"around\":{\"withheld\":true,"))
    for task in ["1", "all"]:
        text = shown("exam", "--result", 1, "--task", task, *ANN)
        assert "until your teacher" in text and not re.search("kubectl|Start [xy]|Study", text)


def test_an_exam_of_an_earlier_release_opens():
    shutil.copytree(RELEASES / "0.6.0/class/data/s01/kubestep", "state/kubestep")
    assert "Sample solution" in run("exam", "--result", "last", "--learner", "s01").stdout


def test_the_summaries_at_a_lessons_prompt():
    course()
    child = spawn("learn", "demo", *ANN)
    child.expect("demo 1/5")
    for line, expected in [
        ("progress", "Demo: 0 of 10 points"), ("lessons", "> demo"),
        ("progress --all", "1  current"), ("lessons --all", "(current, in progress"),
    ]:
        child.sendline(line)
        child.expect("\n")
        child.expect("demo 1/5")
        assert expected in fitting(child.before)
    child.sendline("exam --topic cert")
    result = submit(child, end="demo 1/5")
    assert "Not passed: 0%" in result and "Read this." not in result
    child.close()


def test_play_takes_a_lesson():
    author()
    missing = run("play", "demo", *ANN)
    assert missing.returncode == 2 and "kubestep learn demo --learner ann" in missing.stderr
    assert "no such file or lesson; did you mean demo?" in run("play", "demi", *ANN).stderr
    run("learn", "demo", *ANN, "--record", "first.cast", lines=SOLUTION)
    run("learn", "demo", *ANN, lines=["echo second run"])
    for name in ["demo", "de", "mine/demo"]:
        assert "second run" in run("play", name, *ANN).stdout
    assert "no run of demo" in run("play", "demo", *MINE).stderr
    Path("first.cast").rename("demo")
    assert start_pod("two") in run("play", "demo", *ANN).stdout
