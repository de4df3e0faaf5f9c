"""Generates the class folder of a finished term. kubestep records each transcript; only its times are rewritten."""

import json
import os
import random
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from cast import Cast, sha256
from sample_inputs import TRANSCRIPTS

DAY = 86_400
# Whole built-in lessons that replay quickly, and whose sample inputs work under any seed.
SYLLABUS = [
    ("lesson", ["selectors"]),
    ("quiz", ["images-and-containers", "manifests"]),
    ("lesson", ["kubelet"]),
    ("quiz", ["etcd", "clusters"]),
    ("exam", ["labelled-pod", "container-with-limits", "errors-of-a-log", "quota"]),
    ("lesson", ["load-balancers"]),
    ("quiz", ["configuration-and-storage", "controller-manager"]),
    ("lesson", ["flannel"]),
    ("quiz", ["flannel", "pod-network"]),
    ("quiz", ["monitoring", "access-control"]),
]
QUESTIONS = 10
LOOKS = ["kubectl get pods", "kubectl get pods -o wide", "kubectl get nodes", "map", "hint"]


@dataclass(frozen=True)
class Assignment:
    file: Path
    mode: str
    topics: list[str]
    due: int


def student_ids(count: int) -> list[str]:
    return [f"s{number}" for number in range(count)]


def run(command: list[str], state: Path, inputs: list[str]) -> str:
    result = subprocess.run(
        command, input="".join(line + "\n" for line in inputs), cwd=state,
        env={**os.environ, "XDG_STATE_HOME": str(state)}, capture_output=True, text=True, check=False,
    )  # fmt: skip
    # 1 means that the work did not pass.
    if result.returncode not in (0, 1):
        raise RuntimeError(f"{' '.join(command)}: exit code {result.returncode}: {result.stderr}")
    return result.stdout


def rehearse(command: list[str], inputs: list[str]) -> Cast:
    """Records a session outside the class folder."""
    with tempfile.TemporaryDirectory() as state:
        run([*command, "--record", "a.cast"], Path(state), inputs)
        return Cast(Path(state, "a.cast").read_text(encoding="utf-8"))


def write_assignment(binary: str, folder: Path, week: int) -> Assignment:
    mode, topics = SYLLABUS[week - 1]
    work: Any = topics[0]
    if mode == "quiz":
        bank = json.loads(run([binary, "quiz", *topics, "--export=json", "--seed=1"], folder, []))["questions"]
        # Multiple-choice questions come first, because fewer of them build a cluster.
        bank.sort(key=lambda question: "choices" not in question)
        work = {"topics": [question["id"] for question in bank[:QUESTIONS]]}
    elif mode == "exam":
        work = {"topics": topics, "tasks": len(topics), "minutes": 30}
    file = folder / f"assignments/week-{week:02}.yaml"
    file.write_text(f"format: 1\nid: {file.stem}\n{mode}: {json.dumps(work)}\n")
    return Assignment(file, mode, topics, int(time.time()) - (len(SYLLABUS) + 1 - week) * 7 * DAY)


def close(assignment: Assignment) -> None:
    with assignment.file.open("a") as file:
        for field, days in (("due", 0), ("closes", 3)):
            print(time.strftime(f"{field}: %F %H:%M +00:00", time.gmtime(assignment.due + days * DAY)), file=file)
        print("latePenalty: 10", file=file)


def with_detours(command: str, skill: float, rng: random.Random) -> list[str]:
    """A command, sometimes after a look at the cluster or a typo in its first word."""
    lines = [rng.choice(LOOKS)] if rng.random() > skill else []
    if rng.random() < 0.04:
        place = rng.randrange(len(command.split()[0]))
        lines.append(command[:place] + rng.choice("qwxyzjv") + command[place:])
    return [*lines, command]


def lesson_inputs(lesson: str, skill: float, rng: random.Random) -> list[str]:
    """The sample's inputs, with the student's own guesses and mistakes. Some students stop early."""
    records = Cast((TRANSCRIPTS / f"{lesson}.en.cast").read_text(encoding="utf-8")).lines
    kinds = {item["id"]: item["kind"] for record in records for item in record.get("items", [])}
    lines: list[str] = []
    for record, following in zip(records, [*records[1:], {"line": ""}], strict=True):
        line = record["line"]
        is_mistake = " " in line and record["exit"] != 0 and "items" not in record
        if is_mistake or line in ("hint", "undo") or following["line"] == "undo":
            continue
        if line in ("a", "b", "c") and kinds[record["step"]] != "question" and rng.random() > skill:
            line = rng.choice("ab")
        lines += with_detours(line, skill, rng) if " " in line else [line]
    return lines[: rng.randrange(10, len(lines))] if rng.random() < 0.08 else lines


def quiz_inputs(start: list[str], skill: float, rng: random.Random) -> list[str]:
    def wrong(answer: str) -> str:
        if answer.isdigit():
            return str(int(answer) + rng.randint(1, 3))
        return {"a": "b", "b": "a", "c": "a", "d": "b"}.get(answer, "skip")

    answers = [record["items"][0]["truth"] for record in rehearse(start, ["skip"] * QUESTIONS).lines]
    return [answer if rng.random() < skill else wrong(answer) for answer in answers]


def exam_inputs(binary: str, exam: Assignment, student: str, skill: float, rng: random.Random) -> list[str]:
    """Some of the solutions for the student's seed, in any order."""
    seed = int(sha256(f"{exam.file.stem}\n{student}")[:12], 16)
    solved = rehearse([binary, "exam", "--solve", f"--seed={seed}", *(f"--topic={task}" for task in exam.topics)], [])
    tasks: list[list[str]] = []
    for line in solved.inputs[:-1]:
        if line.startswith("task "):
            tasks.append([f"task {exam.topics.index(solved.start['setup']['chosen'][len(tasks)]) + 1}"])
        elif rng.random() < skill:
            tasks[-1] += with_detours(line.replace(" -n ", " --namespace "), skill, rng)
    rng.shuffle(tasks)
    return [*(line for task in tasks for line in task), "submit"]


def backdate(path: Path, start: int, rng: random.Random) -> None:
    """Moves a transcript to `start`, and gives it a person's pace."""
    cast, now = Cast(path.read_text(encoding="utf-8")), 0
    cast.header["timestamp"] = start
    for record in cast.lines:
        record["asked"] = now
        now += rng.randrange(3_000, 20_000) + len(record["line"]) * rng.randrange(150, 350)
        record.update(time=now, date=start + now // 1_000)
    path.write_text(cast.sealed(), encoding="utf-8")


def record_student(binary: str, state: Path, assignments: list[Assignment]) -> None:
    student, rng = state.name, random.Random(state.name)
    skill, language = rng.uniform(0.6, 0.98), rng.choice(["en", "en", "zh-Hans"])
    state.mkdir(parents=True)
    for assignment in assignments:
        start = [binary, "start", str(assignment.file), "--learner", student, "--lang", language]
        if assignment.mode == "lesson":
            inputs = lesson_inputs(assignment.topics[0], skill, rng)
        elif assignment.mode == "quiz":
            inputs = quiz_inputs(start, skill, rng)
        else:
            inputs = exam_inputs(binary, assignment, student, skill, rng)
        earlier = set(state.rglob("*.cast"))
        run(start, state, inputs)
        (path,) = set(state.rglob("*.cast")) - earlier
        backdate(path, assignment.due + rng.randrange(3_600, 2 * DAY) * (1 if rng.random() < 0.05 else -1), rng)
    # `start` stores a first attempt where a hosted server does, at less than half the cost.
    (state / "kubestep/hosted").write_text(student)


def generate(binary: str, folder: Path, students: int, weeks: int) -> None:
    (folder / "assignments").mkdir(parents=True)
    assignments = [write_assignment(binary, folder, week) for week in range(1, weeks + 1)]
    ids = student_ids(students)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        list(pool.map(lambda student: record_student(binary, folder / "data" / student, assignments), ids))
    for assignment in assignments:
        close(assignment)
    rows = "".join(f"{student},Student {student}\n" for student in ids)
    (folder / "assignments/class-roster.csv").write_text("id,name\n" + rows)
