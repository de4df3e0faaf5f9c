"""Stores what is new in the release that KUBESTEP names as fixtures. `make release-fixtures` runs it."""

import base64
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from class_client import Teacher, student
from release_files import REUSED, covered_parts, digest, files_in, identical_files, versions
from support import RELEASES, ROOT, grade, read, run, terminal, write

# The tests name these lessons' files.
ENGLISH = ["flannel", "selectors", "services"]
SELECTORS = read(ROOT / "transcripts/selectors.en.cast")


def save(path, value):
    write(path, json.dumps(value, indent=1, ensure_ascii=False) + "\n")


def record_flags():
    commands = re.findall(r"^  (\w+)", run("--help").stdout.split("SUBCOMMANDS:", 1)[1].split("  See ")[0], re.M)
    pages = {command: run(command, "--help-hidden").stdout for command in commands}
    save("flags.json", {name: re.findall(r"^  (?:-\w, )?(--[\w-]+)", page, re.M) for name, page in pages.items()})


def record_hand_ins():
    Path("hand-ins").mkdir()
    for index, path in enumerate(sorted(ROOT.glob("transcripts/*.en.cast"))):
        lesson = path.name.split(".")[0]
        language = "en" if index % 2 or lesson in ENGLISH else "zh-Hans"
        lines = [line for line in read(path).inputs if line != "hint" or lesson != "flannel"]
        result = run("learn", lesson, "--lang", language, "--record", f"hand-ins/{lesson}.{language}.cast", lines=lines)
        assert result.returncode == 0, lesson
    quiz = ["quiz", "selectors", "--count=5", "--seed=1"]
    run(*quiz, "--record=../skipped.cast", lines=["skip"] * 5)
    answers = [record["items"][0].get("truth") or "skip" for record in read("../skipped.cast").lines]
    run(*quiz, "--record=hand-ins/quiz.cast", lines=["skip", *answers[1:]])
    interview = ["interview", "--count=2", "--follow-ups", "--seed=1"]
    run(*interview, "--record=hand-ins/interview.cast", lines=["It depends.", "1 2", *"abc", "1", *"abc", "1", *"abc"])
    exam = ["exam", "--topic=ckad", "--tasks=3", "--seed=1"]
    run(*exam, "--solve", "--record=../solved.cast")
    run(*exam, "--record=hand-ins/exam.cast", lines=read("../solved.cast").inputs)
    rows = grade("hand-ins")
    assert [row["file"] for row in rows if row["status"] != "verified" or not row["score"]] == []
    keys = ("score", "maximum", "passed")
    save("grades.json", {Path(row["file"]).name: {key: row[key] for key in keys} for row in rows})


def record_progress():
    steps = [record["step"] for record in SELECTORS.lines]
    sandbox = ["kubectl create deployment kept --image=nginx:1.27 --replicas=2", "echo my notes > notes.txt"]
    for words, lines in ((["learn", "selectors"], SELECTORS.inputs[: steps.index("orphans")]), (["sandbox"], sandbox)):
        child = terminal(*words)
        for line in [*lines, "quit"]:
            child.expect(r"(selectors \d+/\d+[^\n]*[>?]|kubestep>) $")
            child.sendline(line)
        child.read()


def record_class():
    run("new", "lesson", "../../own")
    shutil.make_archive("assignments/own", "zip", "../../own")
    assignments = {
        "week-1": {"mode": "lesson", "lesson": "selectors", "attempts": "2", "closes": "2999-01-01"},
        "midterm": {"mode": "exam", "title": "期中考试", "topics": ["ckad"], "count": "2", "minutes": "12"},
        "quiz-1": {"mode": "quiz", "topics": ["selectors"], "count": "3", "due": "2020-01-01"},
        "own": {"mode": "lesson", "lesson": "./own.zip"},
    }
    with Teacher("teacher") as teacher:
        teacher.change("roster", base64=base64.b64encode(b"id,extra time\ns01,\ns02@example.edu,50%\n").decode())
        for name, fields in assignments.items():
            teacher.change("save", fields=fields | {"id": name}, version=None)
        for name, lines in {"s01": SELECTORS.inputs, "s02@example.edu": SELECTORS.inputs[:11]}.items():
            with student(name) as web:
                web.post("upload", name="notes.txt", data=base64.b64encode(b"my notes\n").decode())
                web.type("assignment/week-1", *lines)
                web.post("start", session="assignment/quiz-1")
                web.type("assignment/quiz-1", "a", "skip")
                web.type("assignment/own", "", "cat notes.txt")
                web.post("start", session="assignment/midterm")
                web.type("assignment/midterm", "kubectl get pods")
                teacher.change("extend", id="midterm", learner=name, minutes=5)
                web.type("assignment/midterm", "submit")
        teacher.change("grant", id="midterm", learner="s01")
        teacher.change("decide", id="quiz-1", learner="s01", accept=["late"])
        teacher.change("decide", id="week-1", learner="s02@example.edu", percent=50)
        # Deadlines count in seconds.
        time.sleep(2)
        teacher.change("close", id="week-1")
    run("gradebook", ".")
    rows = {f"{name}.yaml": grade("data", "--assignment", f"assignments/{name}.yaml") for name in assignments}
    keys = ("score", "maximum", "status")
    save("grades.json", {name: {row["learner"]: [row[key] for key in keys] for row in rows[name]} for name in rows})


def store(recording, version, releases):
    """Adds what is new in the `recording` folder to `releases`, with its checksums."""
    earlier = versions(releases)
    target = releases / version
    shutil.copytree(recording, target, ignore=shutil.ignore_patterns("*.sock", "*.lock", "cache"))
    files = {str(path.relative_to(target)): path for path in files_in(target)}
    grades = json.loads((target / "grades.json").read_text())
    for part in covered_parts(files, earlier, releases):
        if part in files:
            files[part].unlink()
            del grades[files[part].name]
        else:
            shutil.rmtree(target / part)
    save(target / "grades.json", grades)
    reused = identical_files(target, earlier, releases)
    for name in reused:
        (target / name).unlink()
    if reused:
        save(target / REUSED, reused)
    with (releases / "SHA256SUMS").open("a") as sums:
        for path in files_in(target):
            print(f"{digest(path)}  {path.relative_to(releases)}", file=sums)


def main():
    version = re.search(r"\d+\.\d+\.\d+", run("--version").stdout)[0]
    if (RELEASES / version).exists():
        sys.exit(f"{RELEASES / version} exists; a release is never recorded again")
    os.environ.update(KUBESTEP_LESSONS=str(ROOT / "lessons"), TERM="dumb", LC_ALL="C.UTF-8", TZ="UTC")
    with tempfile.TemporaryDirectory() as scratch:
        folder = Path(scratch, "release")
        (folder / "class").mkdir(parents=True)
        os.environ["XDG_STATE_HOME"] = scratch
        os.chdir(folder / "class")
        record_class()
        os.chdir(folder)
        write("commit", subprocess.check_output(["git", "-C", ROOT, "rev-parse", "--short", "HEAD"], text=True))
        record_flags()
        record_hand_ins()
        os.environ["XDG_STATE_HOME"] = str(folder / "state")
        record_progress()
        os.chdir(ROOT)
        store(folder, version, RELEASES)


if __name__ == "__main__":
    main()
