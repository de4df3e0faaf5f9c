#!/usr/bin/env python3
"""Print the latency of `kubestep web` for one learner in Chromium, and for a class behind JupyterHub.

STUDENTS is the size of the class, and DURATION the seconds of each of its first two measurements. The third, with
the teacher's page, takes half as long.
"""

import itertools
import math
import os
import random
import re
import statistics
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import NamedTuple

from chromium import launch_chromium
from playwright.sync_api import sync_playwright
from sample_inputs import LESSONS, SHOWCASE, sample_inputs
from scripted_student import ScriptedStudent, ScriptedUser
from view import slider_steps
from web_servers import Hub, class_hub, local_tutor

STUDENTS = int(os.environ.get("STUDENTS") or 120)
INTERVAL = 10
ROUNDS = math.ceil(int(os.environ.get("DURATION") or 120) / INTERVAL)
SIGN_INS_AT_ONCE = 10
# Each student has their own seed, so this lesson's sample inputs must not name a generated Pod.
ASSIGNMENT, ASSIGNED_LESSON = "bench", "selectors"
TEACHER_INTERVAL = 5
CONTROL_PLANE_MIB = 600
ROLLOUT = [
    "kubectl create deployment web --image=nginx:1.25 --replicas=3",
    "kubectl expose deployment web --port=80",
    "kubectl set image deployment/web nginx=nginx:1.27",
]
HEAVY = ["kubectl create deployment big --image=nginx:1.27 --replicas=2000", "kubectl delete deployment big"]
# Resolves with the milliseconds from the next Enter key until the browser has painted the text and the picture.
WATCH = """() => {
  const pressed = new Promise((resolve) =>
    addEventListener("keydown", (event) => resolve(event.timeStamp), { once: true, capture: true }));
  const painted = (element, attribute) => new Promise((resolve) => {
    const before = element.getAttribute(attribute);
    const observer = new MutationObserver(() => {
      if (element.getAttribute(attribute) === before) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(performance.now())));
    });
    observer.observe(element, { attributeFilter: [attribute] });
  });
  const text = painted(document.querySelector("main"), "data-position");
  const picture = painted(document.querySelector(".viewer"), "data-frame");
  window.times = null;
  Promise.all([pressed, text, picture]).then(([start, ...ends]) => (window.times = ends.map((end) => end - start)));
}"""
NEXT_PAINT = "() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))))"


class Timing(NamedTuple):
    """When an input was due, on the monotonic clock, and the milliseconds from then to its results."""

    due: float
    response: float
    picture: float
    sequence: float


def report(name: str, times: list[float], target: int | None = None) -> None:
    percentile = sorted(times)[math.ceil(0.95 * len(times)) - 1]
    print(
        f"{name}: {statistics.median(times):.0f} ms median of {len(times)}, {percentile:.0f} ms 95th percentile, "
        f"{max(times):.0f} ms worst" + (f" (target: {target} ms)" if target else ""),
        flush=True,
    )


def measure_learner(binary: str, state: Path) -> None:
    times: dict[str, list[float]] = {}
    with local_tutor(binary, state) as url, sync_playwright() as playwright:
        browser = launch_chromium(playwright)
        page = browser.new_page(viewport={"width": 1366, "height": 768})
        for lesson in SHOWCASE:
            page.goto(f"{url}?open=lesson/{lesson}")
            page.wait_for_selector(".viewer[data-frame]")
            for number, line in enumerate(sample_inputs(lesson), 1):
                # Enter would show unread text instead of sending the line.
                while page.get_attribute("main", "data-unread") == "true":
                    page.press("#prompt", "PageDown")
                page.fill("#prompt", line)
                page.evaluate(WATCH)
                time.sleep(0.3)
                page.keyboard.press("Enter")
                result = page.wait_for_function("() => window.times", polling=100)
                times[f"{lesson} {number}"] = result.json_value()
        browser.close()
    report("web, one learner, Enter to painted text", [text for text, _ in times.values()], target=100)
    report("web, one learner, Enter to first painted picture", [picture for _, picture in times.values()], target=100)
    slowest = sorted(times, key=lambda name: -times[name][0])[:3]
    print("web, one learner, slowest inputs: " + ", ".join(f"{name} ({times[name][0]:.0f} ms)" for name in slowest))


def measure_slider(binary: str, state: Path) -> None:
    with local_tutor(binary, state) as url, sync_playwright() as playwright, launch_chromium(playwright) as browser:
        page = browser.new_page(viewport={"width": 1366, "height": 768})
        page.goto(f"{url}?open=sandbox")
        page.wait_for_selector(".viewer[data-frame]")
        for line in ROLLOUT:
            page.fill("#prompt", line)
            page.evaluate(WATCH)
            page.keyboard.press("Enter")
            _, first = page.wait_for_function("() => window.times", polling=100).json_value()
            page.wait_for_selector('.viewer[data-playing="false"]')
        print(f"web, a rollout, Enter to first painted picture: {first:.0f} ms")
        report("web, a rollout, slider step to painted picture", slider_steps(page, 30), target=50)


def measure_preview(binary: str, state: Path) -> None:
    """Edits the walk of the scaffold, on a kubeadm cluster, while its check runs."""
    subprocess.run([binary, "new", "lesson", state / "own", "--lang=en"], check=True, capture_output=True)
    definition, text, times = state / "own/lesson.yaml", state / "own/en.md", []
    definition.write_text(definition.read_text().replace("base: default", "base: kubeadm"))
    server = local_tutor(binary, state, "own", "--step=4", subcommand="preview")
    with server as url, sync_playwright() as playwright, launch_chromium(playwright) as browser:
        page = browser.new_page()
        page.goto(url)
        page.wait_for_selector(".tutor-preview[data-state]")
        for number in range(11):
            time.sleep(1 + number / 50)
            start = time.monotonic()
            text.write_text(text.read_text().replace("Time stops", f"Save {number}. Time stops"))
            page.wait_for_function("(words) => document.body.innerText.includes(words)", arg=f"Save {number}.")
            times.append(1000 * (time.monotonic() - start))
    report("preview, save to new text", times, target=1000)


def prepare(student: ScriptedStudent, lesson: str, count: int) -> Iterator[str]:
    """Takes the student to a random point of the lesson, so that all parts are measured. `count` inputs remain."""
    inputs = sample_inputs(lesson)
    start = random.Random(student.name).randint(0, len(inputs) - count)
    for line in inputs[:start]:
        student.enter(line)
    return iter(inputs[start : start + count])


def seat_class(name: str, hub: Hub, ids: list[str], count: int) -> tuple[list[ScriptedStudent], list[Iterator[str]]]:
    """Signs the students in, spread over all lessons. Each has `count` inputs left."""
    lessons = [LESSONS[number % len(LESSONS)] for number in range(len(ids))]
    students = [ScriptedStudent(hub, user, f"lesson/{lesson}") for user, lesson in zip(ids, lessons, strict=True)]
    with ThreadPoolExecutor(SIGN_INS_AT_ONCE) as pool:
        start = time.monotonic()
        list(pool.map(ScriptedStudent.sign_in, students))
        seconds = time.monotonic() - start
        print(f"{name}, all signed in with a lesson open, {SIGN_INS_AT_ONCE} at a time: {seconds:.0f} s")
        return students, list(pool.map(prepare, students, lessons, itertools.repeat(count)))


def send_inputs(students: list[ScriptedStudent], scripts: list[Iterator[str]], rounds: int) -> list[Timing]:
    """Each student sends an input every INTERVAL seconds, at a random phase. Being late counts as latency."""
    start = time.monotonic() + 1

    def work(student: ScriptedStudent, script: Iterator[str]) -> list[Timing]:
        phase, times = random.Random(student.name).uniform(0, INTERVAL), []
        for number in range(rounds):
            due = start + phase + number * INTERVAL
            time.sleep(max(0, due - time.monotonic()))
            student.enter(next(script))
            answered = time.monotonic()
            frame = student.view()
            pictured = time.monotonic()
            student.watch(frame)
            times.append(Timing(due, *(1000 * (end - due) for end in (answered, pictured, time.monotonic()))))
        return times

    with ThreadPoolExecutor(len(students)) as pool:
        return list(itertools.chain.from_iterable(pool.map(work, students, scripts)))


def report_inputs(name: str, times: list[Timing]) -> None:
    report(f"{name}, input to response", [timing.response for timing in times], target=300)
    report(f"{name}, input to picture data", [timing.picture for timing in times])
    report(f"{name}, input to all scenes of its playback", [timing.sequence for timing in times])


def measure_inputs(name: str, students: list[ScriptedStudent], scripts: list[Iterator[str]], rounds: int) -> None:
    report_inputs(name, send_inputs(students, scripts, rounds))


def run_heavy_commands(student: ScriptedStudent, stop: threading.Event) -> list[float]:
    times = []
    while not stop.is_set():
        for line in HEAVY:
            start = time.monotonic()
            student.enter(line)
            times.append(1000 * (time.monotonic() - start))
            student.view()
    return times


def watch_class(teacher: ScriptedUser, stop: threading.Event) -> list[float]:
    """Sends the requests of the teacher's page at its interval, and returns the time of each round."""
    times: list[float] = []
    while not stop.wait(TEACHER_INTERVAL):
        start = time.monotonic()
        teacher.request("teacher/api/assignments")
        students = teacher.request("teacher/api/overview", id=ASSIGNMENT)["students"]
        times.append(1000 * (time.monotonic() - start))
        if (begun := sum(student["state"] != "new" for student in students)) != STUDENTS:
            sys.exit(f"the overview shows the work of {begun} of {STUDENTS} students")
    return times


def open_overview(teacher: ScriptedUser) -> list[float]:
    """The times from the address to the painted list of students, each in a browser with an empty cache."""
    times = []
    with sync_playwright() as playwright, launch_chromium(playwright) as browser:
        for _ in range(5):
            with browser.new_page(extra_http_headers={"Cookie": teacher.headers["Cookie"]}) as page:
                page.goto(f"{teacher.hub.url}/user/{teacher.name}/teacher/?assignment={ASSIGNMENT}")
                page.locator("#live tbody tr").nth(STUDENTS - 1).wait_for()
                times.append(page.evaluate(NEXT_PAINT))
    return times


def measure_teacher(name: str, hub: Hub, students: list[ScriptedStudent]) -> None:
    """Moves the class to one assignment. The teacher opens its overview while the students work."""
    assignment = f"format: 1\nid: {ASSIGNMENT}\nlesson: {ASSIGNED_LESSON}\n"
    (hub.folder / f"assignments/{ASSIGNMENT}.yaml").write_text(assignment)
    rounds = max(2, ROUNDS // 2)

    def begin(student: ScriptedStudent) -> Iterator[str]:
        student.open(f"assignment/{ASSIGNMENT}")
        return prepare(student, ASSIGNED_LESSON, rounds)

    teacher, stop = ScriptedUser(hub, "teacher"), threading.Event()
    teacher.log_in()
    with ThreadPoolExecutor(SIGN_INS_AT_ONCE) as pool:
        scripts = list(pool.map(begin, students))
        watching = pool.submit(watch_class, teacher, stop)
        try:
            measure_inputs(f"{name} on one assignment, with the teacher watching", students, scripts, rounds)
        finally:
            stop.set()
    cold, *warm = watching.result()
    print(f"{name}, data of the teacher's overview, cold: {cold:.0f} ms (target: 2000 ms)")
    report(f"{name}, data of the teacher's overview, warm", warm, target=2000)
    report(f"{name}, teacher's overview in Chromium, warm, address to paint", open_overview(teacher), target=2000)


def pss(pid: int) -> float:
    """A process's memory in MiB, with shared pages divided among the processes that share them."""
    return int(re.findall(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)[0]) / 1024


def report_memory(name: str, hub: Hub) -> None:
    tutors = hub.tutors()
    if len(tutors) != STUDENTS:
        sys.exit(f"{len(tutors)} servers are running for {STUDENTS} students")
    proxies = tutors.values()
    tutor, proxy = statistics.mean(map(pss, tutors)), statistics.mean(map(pss, proxies))
    print(
        f"{name}, memory per student (PSS): {tutor + proxy:.0f} MiB, of which kubestep {tutor:.0f} and its proxy "
        f"{proxy:.0f}; one real control plane needs about {CONTROL_PLANE_MIB} MiB"
    )
    shared = {hub.pid, *hub.processes()} - {*tutors, *proxies}
    print(f"{name}, memory of the hub and its services (PSS): {sum(map(pss, shared)):.0f} MiB")


def report_transcripts(name: str, students: list[ScriptedStudent]) -> None:
    copies = [count for student in students for count in student.copies()]
    lost, repeated = copies.count(0), sum(count > 1 for count in copies)
    retries = sum(student.retries for student in students)
    print(f"{name}, acknowledged inputs: {len(copies)}, {lost} lost, {repeated} repeated, {retries} requests retried")
    if lost or repeated:
        sys.exit("the transcripts do not hold each acknowledged input exactly once")


def measure_class(binary: str, folder: Path) -> None:
    name = f"web, class of {STUDENTS}"
    # Without the sample assignments, every lesson is open for practice.
    (folder / "assignments").mkdir()
    with class_hub(binary, folder) as hub:
        students, scripts = seat_class(name, hub, [f"s{number}" for number in range(STUDENTS)], 2 * ROUNDS)
        measure_inputs(name, students, scripts, ROUNDS)
        report_memory(name, hub)

        heavy, stop = ScriptedStudent(hub, "heavy", "sandbox"), threading.Event()
        heavy.sign_in()
        with ThreadPoolExecutor(1) as pool:
            commands = pool.submit(run_heavy_commands, heavy, stop)
            try:
                measure_inputs(f"{name} beside heavy commands", students, scripts, ROUNDS)
            finally:
                stop.set()
        report(f"{name}, the heavy commands themselves", commands.result())
        measure_teacher(name, hub, students)
        report_transcripts(name, [*students, heavy])


def main(binary: str) -> None:
    longest = min(len(sample_inputs(lesson)) for lesson in LESSONS) // 2 * INTERVAL
    if STUDENTS < 1 or not 0 < ROUNDS * INTERVAL <= longest:
        sys.exit(f"STUDENTS must be positive, and DURATION between 1 and {longest}")
    for measure in (measure_learner, measure_slider, measure_preview, measure_class):
        with tempfile.TemporaryDirectory() as folder:
            measure(binary, Path(folder))


if __name__ == "__main__":
    main(sys.argv[1])
