"""Two students do an assigned lesson and exam through JupyterHub, and the teacher grades them into worksheets."""

import csv
import io
import subprocess
from contextlib import ExitStack
from dataclasses import dataclass

import pytest
from cast import Cast
from playwright.sync_api import expect
from sample_inputs import sample_inputs
from tutor_drivers import ChromiumDriver
from web_servers import ROOT, class_hub

STUDENTS = ["s01", "s02"]
# These tasks weigh 4 and 3.
TASKS = ["container-with-limits", "errors-of-a-log"]
TINY_LESSON = """\
format: 1
id: tiny
version: 1
title: Two tasks
minutes: 1
world: {nodes: 1}
steps:
  - id: first
    kind: task
    points: 1
    checks: [{goal: The namespace exists., when: [{object: namespace/one, path: .metadata.name, equals: one}]}]
    solution: kubectl create namespace one
  - id: second
    kind: task
    points: 3
    checks: [{goal: The namespace exists., when: [{object: namespace/two, path: .metadata.name, equals: two}]}]
    solution: kubectl create namespace two
"""
TINY_TEXT = """\
# Two tasks

## first: One

Create the namespace `one`.

## second: Two

Create the namespace `two`.
"""


@dataclass
class Homework:
    lesson: str
    # The first student pauses after `opening`, and goes on with `rest`.
    opening: list
    rest: list
    grade_at_pause: str
    # The second student skips a task.
    weaker: list
    weaker_grade: str


def write_tiny_lesson(folder):
    folder.mkdir(parents=True)
    (folder / "lesson.yaml").write_text(TINY_LESSON)
    (folder / "en.md").write_text(TINY_TEXT)


@pytest.fixture
def classroom(tmp_path):
    (tmp_path / "assignments").mkdir()
    return tmp_path


@pytest.mark.full
def test_tiny_lesson_and_exam(kubestep, browser, classroom):
    write_tiny_lesson(classroom / "assignments/tiny")
    one, two = "kubectl create namespace one", "kubectl create namespace two"
    homework = Homework("./tiny", [one], ["", two, ""], "25.00", ["skip", "", two, ""], "75.00")
    teach(kubestep, browser, classroom, homework)


def test_playthrough_of_a_whole_lesson_and_exam(kubestep, browser, classroom):
    # Pod names depend on the student's seed.
    by_label = "kubectl delete pod -l app=cart"
    sample = sample_inputs("docker-and-kubernetes")
    inputs = [by_label if line.startswith("kubectl delete pod cart-") else line for line in sample]
    pause = inputs.index("docker compose up -d") + 1
    repair = inputs.index("kubectl set image deployment/web web=registry.example.com/shop/web:2")
    weaker = [*inputs[:repair], "skip", *inputs[repair + 1 :]]
    # Of 28 points, the tasks before the pause earn 8, and the repair earns 4.
    homework = Homework("docker-and-kubernetes", inputs[:pause], inputs[pause:], "28.57", weaker, "85.71")
    teach(kubestep, browser, classroom, homework)


def teach(kubestep, browser, folder, homework):
    (folder / "assignments/homework.yaml").write_text(f"format: 1\nid: homework\nlesson: {homework.lesson}\n")
    exam = f"format: 1\nid: midterm\nexam: {{topics: [{', '.join(TASKS)}], tasks: 2, minutes: 30}}\n"
    (folder / "assignments/midterm.yaml").write_text(exam)
    with class_hub(kubestep, folder) as hub, ExitStack() as contexts:
        first, second = students = [
            Student(contexts.enter_context(browser.new_context(locale="en-US")).new_page(), hub, name)
            for name in STUDENTS
        ]
        # Their servers start at the same time.
        for student in students:
            student.sign_in()
        for student in students:
            expect(student.page.locator(".tutor-learner")).to_have_text(student.name, timeout=120_000)
        # The hub's own pages are not under test.
        for student in students:
            student.problems.clear()

        assert second.post(second, "course").status == 200
        assert second.post(first, "course").status == 403
        visit = second.page.request.get(first.home)
        assert visit.status == 403 and "do not have permission" in visit.text()

        first.start("homework")
        first.play(homework.opening)
        assert grades(kubestep, folder, "homework") == {}
        assert grades(kubestep, folder, "homework", "in-progress") == {"s01": homework.grade_at_pause}
        first.play(homework.rest)
        second.start("homework")
        second.play(homework.weaker)
        for student in students:
            student.page.get_by_role("link", name="← Course").click()
            student.start("midterm")

        assert first.post(first, "open", session="assignment/homework").status == 403
        first.goto(first.home + "?open=lesson/selectors")
        expect(first.page.get_by_role("alert")).to_contain_text("not available until you submit your exam")
        expect(first.page.locator(".tutor-turn")).to_have_count(0)
        assert first.problems and all("403" in problem for problem in first.problems)
        first.goto(first.home + "?open=assignment/midterm")
        first.problems.clear()
        first.take_exam(kubestep, TASKS)
        second.take_exam(kubestep, TASKS[:1])
        assert first.post(first, "open", session="lesson/selectors").status == 200

        assert grades(kubestep, folder, "homework") == {"s01": "100.00", "s02": homework.weaker_grade}
        assert grades(kubestep, folder, "midterm") == {"s01": "100.00", "s02": "57.14"}
        assert first.errors() + second.errors() == []


def grades(kubestep, folder, assignment, *flags):
    """The grades that `grade` writes into a Moodle worksheet, by student."""
    # These students really do type the published solutions, and faster than people.
    accepted = [f"--accept={flag}" for flag in ("fast", "reference-solutions", "published-inputs", "similar", *flags)]
    result = subprocess.run(
        [kubestep, "grade", folder / "data", "--assignment", folder / f"assignments/{assignment}.yaml",
         "--gradebook", ROOT / "transcripts/worksheet.csv", *accepted],
        capture_output=True, encoding="utf-8-sig",
    )  # fmt: skip
    # Most of the worksheet's students have no work, so not all have passed.
    assert result.returncode == 1, result.stderr
    assert ", 0 left blank" in result.stderr, result.stderr
    return {row["ID number"]: row["Grade"] for row in csv.DictReader(io.StringIO(result.stdout)) if row["Grade"]}


class Student(ChromiumDriver):
    def __init__(self, page, hub, name):
        super().__init__(page)
        self.hub, self.name, self.home = hub, name, f"{hub.url}/user/{name}/"

    def sign_in(self):
        self.goto(self.hub.url)
        self.page.fill("[name=username]", self.name)
        self.page.fill("[name=password]", "any")
        self.page.keyboard.press("Enter")

    def post(self, owner, action, **fields):
        """Sends one of the page's requests to the server of `owner`, with this student's cookies."""
        headers = {"X-Requested-With": "kubestep", "Origin": self.hub.url}
        data = {"language": "en", **fields}
        return self.page.request.post(f"{owner.home}api/{action}", data=data, headers=headers, max_redirects=0)

    def start(self, assignment):
        self.click(f'[data-session="assignment/{assignment}"] button.primary')
        self.wait_for_session()

    def play(self, inputs):
        for line in inputs:
            self.enter(line)

    def take_exam(self, kubestep, tasks):
        """Solves the given tasks with the reference solutions for this student's seed, and submits."""
        self.wait_for_session()
        starts = [Cast(path.read_text()).start for path in self.hub.transcripts(self.name)]
        (start,) = [start for start in starts if start["kind"] == "exam"]
        chosen, solved = start["setup"]["chosen"], self.hub.folder / f"solved-{self.name}.cast"
        topics = [f"--topic={task}" for task in chosen]
        subprocess.run([kubestep, "exam", "--solve", "--seed", start["seed"], *topics, "--record", solved], check=True)
        solution = Cast(solved.read_text())
        for line in solution.inputs[:-1]:
            if line.startswith("task "):
                task = solution.start["setup"]["chosen"][int(line.split()[1]) - 1]
                position = self.position()
                self.click(f".tutor-tasks li:nth-child({chosen.index(task) + 1}) button")
                self.wait_past(position)
            elif task in tasks:
                self.enter(line)
        assert self.enter("submit") and self.enter("yes")
        expect(self.page.get_by_role("link", name="Back to the course")).to_be_visible()
