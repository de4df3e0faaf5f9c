#!/usr/bin/env python3
"""Print the time to open and export the gradebook of a term, and students' latency while it is being graded."""

import argparse
import base64
import csv
import io
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any
from urllib.request import ProxyHandler, Request, build_opener

from chromium import launch_chromium
from playwright.sync_api import sync_playwright
from sample_term import SYLLABUS, generate, student_ids
from scripted_student import ScriptedUser
from web import NEXT_PAINT, ROUNDS, STUDENTS, report_inputs, report_transcripts, seat_class, send_inputs
from web_servers import class_hub, local_tutor

RUNS = 5
POLL_SECONDS = 2
WORKSHEET_ASSIGNMENT = "week-01"
# All students follow the same solutions, so some of their verified work can be held as a copy.
COPY_FLAGS = {"similar", "duplicate", "published-inputs", "reference-solutions"}


def post(page: str, action: str, **fields: object) -> Any:
    body = json.dumps({"language": "en", **fields}).encode()
    request = Request(f"{page}api/{action}", body, {"Content-Type": "application/json", "X-Requested-With": "kubestep"})
    with build_opener(ProxyHandler({})).open(request, timeout=300) as response:
        return json.load(response)


def rows(data: bytes) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(data.decode("utf-8-sig"))))


def numbers(table: list[dict[str, str]], key: str, column: str) -> dict[str, float]:
    return {row[key]: float(row[column]) for row in table if row[column]}


def progress(gradebook: Any) -> int:
    """The number of graded transcripts."""
    if gradebook["grading"]["problem"] or gradebook["grading"]["failed"]:
        sys.exit(f"grading failed: {gradebook['grading']}")
    return int(gradebook["grading"]["done"])


class Term:
    def __init__(self, binary: str, folder: Path, students: int, weeks: int) -> None:
        self.binary, self.folder, self.students, self.weeks = binary, folder, students, weeks
        self.name = f"term of {students} students and {weeks} assignments"
        self.size = students * weeks

    @contextmanager
    def cost(self, label: str) -> Iterator[None]:
        before = os.times()
        yield
        *cpu, elapsed = (end - start for start, end in zip(before, os.times(), strict=True))
        print(f"{self.name}, {label}: {elapsed:.0f} s, {sum(cpu):.0f} s of CPU", flush=True)

    def prepare(self) -> None:
        marker = self.folder / "generated.txt"
        if not any(self.folder.glob("*")):
            with self.cost("generating"):
                generate(self.binary, self.folder, self.students, self.weeks)
            marker.write_text(self.name)
        elif not marker.exists() or marker.read_text() != self.name:
            sys.exit(f"{self.folder} does not hold a generated {self.name}; name an empty folder")
        with self.cost("grading what is not cached"):
            self.print_gradebook()
        with self.teacher_page() as page:
            students = self.load_gradebook(page)["students"]
        grades = [grade for student in students for grade in student["grades"].values()]
        final = [grade["percent"] for grade in grades if grade["state"] == "final"]
        problems = Counter(
            grade["reason"]
            for grade in grades
            if grade["state"] != "final" and not any(COPY_FLAGS & {*option["accept"]} for option in grade["options"])
        )
        if problems or len(grades) != self.size:
            sys.exit(
                f"expected {self.size} verified grades, found {len(grades)} grades with these problems: {problems}"
            )
        print(
            f"{self.name}, final grades: {len(final)}, {len(set(final))} different, mean {statistics.mean(final):.0f}%"
        )

    @contextmanager
    def teacher_page(self) -> Iterator[str]:
        with tempfile.TemporaryDirectory() as state, local_tutor(
            self.binary, Path(state), "--class", str(self.folder)
        ) as url:  # fmt: skip
            yield url + "teacher/"

    def print_gradebook(self) -> list[dict[str, str]]:
        command = [self.binary, "gradebook", str(self.folder), "--format", "csv"]
        result = subprocess.run(command, capture_output=True, check=False)
        if result.returncode not in (0, 1) or len(table := rows(result.stdout)) != self.students:
            sys.exit(f"kubestep gradebook failed: {result.stderr.decode()}")
        return table

    def load_gradebook(self, page: str) -> Any:
        """The first response that has every grade."""
        deadline = time.monotonic() + 60
        while progress(gradebook := post(page, "gradebook")) < self.size:
            if time.monotonic() > deadline:
                sys.exit(f"the server does not find the term graded: {gradebook['grading']}")
            time.sleep(0.05)
        return gradebook

    def fill_worksheet(self, page: str) -> dict[str, float]:
        lines = ["Identifier,Full name,ID number,Status,Grade,Maximum Grade,Grade can be changed,Feedback comments"]
        for number, student in enumerate(student_ids(self.students), 4101):
            lines.append(f"Participant {number},Student {student},{student},No submission,,100.00,Yes,")
        upload = base64.b64encode("\n".join(lines).encode()).decode()
        result = post(page, "worksheet", id=WORKSHEET_ASSIGNMENT, name="worksheet.csv", base64=upload)
        if result["problem"]:
            sys.exit(f"the worksheet was refused: {result['problem']}")
        return numbers(rows(base64.b64decode(result["base64"])), "ID number", "Grade")

    def report(self, label: str, times: list[float]) -> None:
        figures = f"{statistics.median(times):.0f} ms median of {len(times)}, {max(times):.0f} ms worst"
        print(f"{self.name}, {label}: {figures} (target: 2000 ms)", flush=True)

    def measure_action(self, label: str, action: Callable[[str], object], expected: object) -> None:
        """Includes the server's start-up, so that no work is done before the clock starts."""
        times = []
        for _ in range(RUNS):
            start = time.monotonic()
            with self.teacher_page() as page:
                result = action(page)
                times.append(1000 * (time.monotonic() - start))
            if result != expected:
                sys.exit(f"{label} differs from the output of kubestep gradebook")
        self.report(f"start of the teacher's server to {label}", times)

    def measure_exports(self) -> None:
        def totals(page: str) -> dict[str, float]:
            return {student["id"]: round(student["total"], 2) for student in self.load_gradebook(page)["students"]}

        times = []
        for _ in range(RUNS):
            start = time.monotonic()
            table = self.print_gradebook()
            times.append(1000 * (time.monotonic() - start))
        self.report("kubestep gradebook", times)
        self.measure_action("the gradebook's data", totals, numbers(table, "student", "total"))
        self.measure_action(
            "the CSV export", lambda page: rows(base64.b64decode(post(page, "export")["base64"])), table
        )
        self.measure_action("one worksheet", self.fill_worksheet, numbers(table, "student", WORKSHEET_ASSIGNMENT))

    def measure_page(self) -> None:
        times = []
        with sync_playwright() as playwright, launch_chromium(playwright) as browser:
            for _ in range(RUNS):
                with browser.new_page() as page, self.teacher_page() as url:
                    page.goto(url + "#gradebook")
                    page.wait_for_function(
                        "(count) => document.querySelectorAll('table.teacher-gradebook tbody tr').length >= count",
                        arg=self.students,
                    )
                    times.append(page.evaluate(NEXT_PAINT))
        self.report("gradebook in Chromium, new server, address to paint", times)

    def watch_grading(self, teacher: ScriptedUser, stop: threading.Event) -> list[tuple[float, int]]:
        """The time and the progress of each poll that finds grading unfinished."""
        polls = []
        while not stop.is_set():
            asked = time.monotonic()
            if (done := progress(teacher.request("teacher/api/gradebook"))) == self.size:
                break
            polls.append((asked, done))
            stop.wait(POLL_SECONDS)
        return polls

    def measure_students(self) -> None:
        """The class practices while the teacher's server grades a copy of the term from an empty cache."""
        name, rounds, stop = f"{self.name}, during grading", max(1, ROUNDS // 2), threading.Event()
        with tempfile.TemporaryDirectory() as copy:
            for part in ("assignments", "data"):
                shutil.copytree(self.folder / part, Path(copy, part), ignore=shutil.ignore_patterns(".results"))
            with class_hub(self.binary, Path(copy)) as hub, ThreadPoolExecutor(1) as pool:
                students, scripts = seat_class(self.name, hub, student_ids(self.students), rounds)
                teacher = ScriptedUser(hub, "teacher")
                teacher.log_in()
                watching = pool.submit(self.watch_grading, teacher, stop)
                try:
                    inputs = send_inputs(students, scripts, rounds)
                finally:
                    stop.set()
                polls = watching.result()
                report_transcripts(name, students)
        during = [timing for timing in inputs if polls and polls[0][0] <= timing.due <= polls[-1][0]]
        if not during:
            sys.exit("grading ended before the first input; use a larger term")
        graded, seconds = polls[-1][1] - polls[0][1], polls[-1][0] - polls[0][0]
        if graded <= 0:
            sys.exit("grading made no progress while the students worked")
        print(
            f"{name}, progress: {graded} transcripts in {seconds:.0f} s, beside {len(during)} of {len(inputs)} inputs"
        )
        report_inputs(name, during)


def main() -> None:
    parts = {"exports": Term.measure_exports, "page": Term.measure_page, "students": Term.measure_students}
    parser = argparse.ArgumentParser(description=__doc__, epilog="Students work for half of $DURATION (120) seconds.")
    parser.add_argument("binary", type=os.path.abspath)
    parser.add_argument("--students", type=int, default=STUDENTS, help="default: $STUDENTS, or 120")
    parser.add_argument("--assignments", type=int, choices=range(1, len(SYLLABUS) + 1), default=len(SYLLABUS))
    parser.add_argument(
        "--folder",
        default=os.environ.get("TERM_FOLDER"),
        help="keep the term here and reuse it (default: $TERM_FOLDER)",
    )
    parser.add_argument("--only", choices=parts, action="append", help="measure only this part; can be repeated")
    options = parser.parse_args()
    if options.students < 1:
        parser.error("--students must be positive")
    with tempfile.TemporaryDirectory() as temporary:
        term = Term(options.binary, Path(options.folder or temporary).resolve(), options.students, options.assignments)
        term.prepare()
        for part in options.only or parts:
            parts[part](term)


if __name__ == "__main__":
    main()
