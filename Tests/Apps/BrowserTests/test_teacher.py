"""A teacher runs an exam and a term from the teacher's page, with no shell and no file after start-up."""

import csv
import io
import os
import re
import subprocess
from contextlib import ExitStack, contextmanager
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from playwright.sync_api import expect
from tutor_drivers import ChromiumDriver
from web_servers import ROOT, class_hub

TITLE = "Midterm <b>1</b>: 期中"
# These tasks weigh 4 and 3.
TOPICS = "container-with-limits, errors-of-a-log"
# Replays and worksheets run at low priority, so other tests can delay them.
JOB_TIMEOUT = 120_000
ACTIONS = re.findall(r"(?m)^  (\w+): \[", (ROOT / "Sources/Apps/Web/Data/js/types/teacher.d.ts").read_text())


@pytest.fixture
def classroom(tmp_path):
    for name in ("assignments", "data"):
        (tmp_path / name).mkdir()
    return tmp_path


@pytest.fixture
def students(browser):
    with ExitStack() as contexts:
        yield [Student(contexts.enter_context(browser.new_context(locale="en-US")), name) for name in ("s01", "s02")]


@contextmanager
def server(kubestep, state, user, *options):
    """Yields the URL of one user's server, started as the hub would start it."""
    env = {**os.environ, "XDG_STATE_HOME": str(state), "JUPYTERHUB_USER": user}
    command = [kubestep, "web", "--hosted", *options]
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, env=env) as process:
        try:
            yield re.search(r"http\S+", process.stderr.readline())[0]
        finally:
            process.kill()


@pytest.fixture
def teacher(kubestep, classroom, page, students):
    """The teacher's page, in a class whose students have signed in."""
    with ExitStack() as servers:
        url = servers.enter_context(server(kubestep, classroom / "teachers/teacher", "teacher", "--class", classroom))
        for student in students:
            state, assignments = classroom / "data" / student.name, classroom / "assignments"
            student.home = servers.enter_context(server(kubestep, state, student.name, "--assignments", assignments))
        page.goto(url + "teacher/")
        yield page
        page.close()


@pytest.mark.slow
def test_an_exam_without_a_shell(teacher, students):
    run_exam(teacher, students)


@pytest.mark.slow
def test_a_term_without_a_shell(teacher, students):
    page, (ann, bo) = teacher, students
    home = page.url
    press(page, "Roster")
    upload(page, "id,name\ns01,Ann\ns02,Bo\ns03,张三\n")
    confirm(page, "Save the roster")

    # Bo gets no points in the quiz, and another attempt after it has closed.
    page.goto(home)
    fill_form(page, "quiz", {"ID": "quiz", "Questions": "1", "Topics": "which-tag", "Due": from_now(hours=1)})
    save(page)
    ann.take_quiz("Start", "latest")
    bo.take_quiz("Start", "skip")
    press(page, "Close: quiz")
    confirm(page, "Close now")
    press(page, "Add attempt: s02")
    page.get_by_label("New deadline").fill("2999-01-05T12:00")
    confirm(page, "Add attempt", preview="2999-01-05 12:00")
    bo.take_quiz("Start over", "latest")

    # Bo's extra hour is entered before the exam opens, and outlasts everyone else's window.
    page.goto(home)
    work = {"Title": TITLE, "ID": "midterm", "Tasks": "2", "Minutes": "30", "Topics": TOPICS}
    fill_form(page, "exam", {**work, "Opens": "2999-02-01T09:00", "Closes": "2999-02-01T09:30"})
    save(page)
    press(page, "Extend: s02")
    page.get_by_label("Minutes to add").fill("60")
    confirm(page, "Extend", preview="2999-02-01 10:30")
    page.get_by_role("link", name=f"Edit: {TITLE}").click()
    page.get_by_label("Opens").fill("")
    page.get_by_label("Closes").fill(from_now(minutes=30))
    save(page)
    for student, hours in ((ann, 0), (bo, 1)):
        student.start()
        expect(student.page.get_by_role("timer")).to_have_text(re.compile(rf"{hours}:(2\d|30):\d\d"))
    bo.extract_errors()
    bo.submit()

    # Ann submits too early, and continues with her work.
    ann.limit_a_container()
    ann.submit()
    page.reload()
    press(page, "Reopen exam: s01")
    page.get_by_label("Minutes from now").fill("10")
    confirm(page, "Reopen exam", preview=re.compile(r"\d\d:\d\d"))
    ann.card("midterm").get_by_role("link", name="Continue").click()
    ann.wait_for_session()
    ann.submit()

    press(page, "Grades")
    expect(record(page, "s02")).to_contain_text("42.86%", timeout=JOB_TIMEOUT)
    press(page, "Decide: s02")
    enter_grade(page, "50", comment=TITLE)
    page.goto(home + "#gradebook")
    press(page, f"50%*: s02, {TITLE}")
    enter_grade(page, "70.5")
    press(page, "Missing: s03, quiz")
    page.get_by_label("Record as missing").check()
    confirm(page, "Save")

    lines = downloaded(page, "Download CSV")
    numbers = ("quiz", "midterm", "total")
    assert [[line["student"], line["name"], *(line[n] and float(line[n]) for n in numbers)] for line in lines] == [
        ["s01", "Ann", 100, 57.14, 157.14],
        ["s02", "Bo", 100, 70.5, 170.5],
        ["s03", "张三", 0, "", 0],
    ]
    book = page.locator(".teacher-gradebook")
    expect(book.locator('[data-key="quiz"]')).to_have_text(["100%", "100%", "0%*"])
    expect(book.locator('[data-key="midterm"]')).to_have_text(["57.14%", "70.5%*", "Not started"])
    expect(book.locator(".total")).to_have_text(["157.14", "170.5", "0incomplete"])
    expect(bo.card("quiz")).to_contain_text(re.compile("Final grade: 100%.*Attempt 2 of 2 counts"))
    expect(bo.card("midterm")).to_contain_text(re.compile(f"Final grade: 70.5%.*3/7.*comment: {TITLE}"))
    expect(ann.card("midterm")).to_contain_text("Final grade: 57.14%")

    press(page, "100%: s02, quiz")
    with page.context.expect_page() as event:
        page.get_by_role("link", name="Attempt 1: s02").click()
    expect(replayed(event.value)).to_contain_text("answer? skip")
    assert ann.errors() + bo.errors() == []


@pytest.mark.full
def test_an_exam_through_the_hub(kubestep, classroom, page, problems, students):
    with class_hub(kubestep, classroom) as hub:
        for tab, name in [(page, "teacher"), *((student.page, student.name) for student in students)]:
            tab.goto(hub.url)
            tab.fill("[name=username]", name)
            tab.fill("[name=password]", "any")
            tab.keyboard.press("Enter")
        expect(page.get_by_role("link", name="New assignment")).to_be_visible(timeout=120_000)
        for student in students:
            expect(student.page.locator(".tutor-learner")).to_have_text(student.name, timeout=120_000)
            student.home = f"{hub.url}/user/{student.name}/"
            student.problems.clear()
        expect(page.get_by_role("link", name="Sign out")).to_have_js_property("href", f"{hub.url}/hub/logout")
        # The hub's own pages are not under test.
        problems.clear()

        replay = run_exam(page, students)

        request = students[0].page.request
        headers = {"X-Requested-With": "kubestep", "Origin": hub.url}
        for home in (students[0].home, f"{hub.url}/user/teacher/"):
            for path in ("teacher/", replay.partition("/user/teacher/")[2]):
                assert request.get(home + path).status == 403, home + path
            for action in ACTIONS:
                fields = {"id": "midterm", "learner": "s01", "minutes": 60}
                response = request.post(f"{home}teacher/api/{action}", data=fields, headers=headers, max_redirects=0)
                assert response.status == 403, home + action


def run_exam(page, students):
    """Starts at the teacher's list of assignments, and returns the URL of a replay."""
    first, second = students
    assign(page)

    for student in students:
        student.start()
    first.limit_a_container()
    expect(row(page, "s01")).to_contain_text("Limit a container's resources")
    for name in ("s01", "s02"):
        expect(row(page, name)).to_contain_text("Working")
        expect(row(page, name).get_by_role("timer")).to_have_text(re.compile(r"0:(2\d|30):\d\d"))

    press(page, "Extend: s02")
    page.get_by_label("Minutes to add").fill("60")
    confirm(page, "Extend")
    extended = re.compile(r"1:(2\d|30):\d\d")
    expect(row(page, "s02").get_by_role("timer")).to_have_text(extended)
    expect(page.get_by_role("button", name="Extend: s02")).to_be_focused()
    second.extract_errors()
    expect(second.page.get_by_role("timer")).to_have_text(extended)
    expect(first.page.get_by_role("timer")).to_have_text(re.compile(r"0:(2\d|30):\d\d"))

    # Raising the limit for everyone discards no work.
    page.get_by_role("link", name=f"Edit: {TITLE}").click()
    page.get_by_role("textbox", name="Minutes", exact=True).fill("50")
    save(page)
    expect(row(page, "s01").get_by_role("timer")).to_have_text(re.compile(r"0:(4\d|50):\d\d"))

    # An exam that is still running gets no grade.
    first.submit()
    press(page, "Grades")
    with page.expect_file_chooser() as chooser:
        press(page, "Upload a file")
    chooser.value.set_files(ROOT / "transcripts/worksheet.csv")
    assert download(page, "Download the grades") == {"s01": "57.14"}
    second.submit()
    assert download(page, "Download the grades") == {"s01": "57.14", "s02": "42.86"}

    first.goto(first.home)
    expect(first.page.locator(".course-results")).to_contain_text(TITLE)

    press(page, "Students")
    expect(row(page, "s02")).to_contain_text(re.compile("Finished.*3/7"))
    with page.context.expect_page() as event:
        page.get_by_role("link", name="Replay: s02").click()
    replay = event.value
    expect(replayed(replay)).to_contain_text("grep error > errors.txt")

    press(page, "Change log")
    expect(page.locator("#changes tbody tr")).to_contain_text(["minutes", re.compile("teacher.*s02"), "teacher"])
    assert first.errors() + second.errors() == []
    address = replay.url.partition("#")[0]
    # An open page would report the server's end as an error.
    for tab in page.context.pages:
        tab.close()
    return address


def replayed(tab):
    """The terminal at the end of the replay that a tab is waiting for."""
    tab.wait_for_url(lambda url: "?" not in url, timeout=JOB_TIMEOUT)
    tab.goto(tab.url + "#line=end")
    return tab.locator(".terminal")


def from_now(**delay):
    return f"{datetime.now(timezone.utc) + timedelta(**delay):%Y-%m-%dT%H:%M}"


def fill_form(page, mode, fields):
    page.get_by_role("link", name="New assignment").click()
    page.get_by_label("Type").select_option(mode)
    for label, text in fields.items():
        page.get_by_role("textbox", name=label, exact=True).fill(text)


def assign(page):
    fill_form(page, "exam", {"Title": TITLE, "ID": "midterm", "Tasks": "2", "Minutes": "30", "Topics": "tpyo"})
    press(page, "Review and save")
    topics = page.get_by_role("textbox", name="Topics")
    expect(page.locator(".field-topics").get_by_role("alert")).to_contain_text("tpyo")
    expect(topics).to_be_focused()
    topics.fill(TOPICS)
    save(page)
    expect(page.get_by_role("heading", level=1)).to_have_text(TITLE)


def press(page, name):
    page.get_by_role("button", name=name, exact=True).click()


def row(page, name):
    return page.locator(f'#live tr[data-key="{name}"]')


def record(page, name):
    return page.locator(f'#records tr[data-key="{name}"]')


def confirm(page, verb, preview=None):
    dialog = page.get_by_role("dialog")
    if preview:
        expect(dialog.get_by_role("status")).to_contain_text(preview)
    press(dialog, verb)
    expect(dialog).to_have_count(0)


def save(page):
    press(page, "Review and save")
    confirm(page, "Save")
    expect(page.locator("#live")).to_be_visible()


def enter_grade(page, percent, comment=None):
    page.get_by_label("Enter a grade").check()
    page.get_by_label("Percent").fill(percent)
    if comment:
        page.get_by_label("Comment").fill(comment)
    confirm(page, "Save")


def upload(page, text):
    page.set_input_files("[type=file]", {"name": "a.csv", "mimeType": "text/csv", "buffer": text.encode()})


def downloaded(page, button):
    expect(page.get_by_role("button", name=button, exact=True)).to_be_enabled(timeout=JOB_TIMEOUT)
    with page.expect_download(timeout=JOB_TIMEOUT) as event:
        press(page, button)
    return list(csv.DictReader(io.StringIO(Path(event.value.path()).read_text(encoding="utf-8-sig"))))


def download(page, button):
    """The grades in the downloaded worksheet, by student."""
    return {line["ID number"]: line["Grade"] for line in downloaded(page, button) if line["Grade"]}


class Student(ChromiumDriver):
    def __init__(self, context, name):
        super().__init__(context.new_page())
        self.name, self.home = name, None

    def card(self, assignment):
        self.goto(self.home)
        return self.page.locator(f'[data-session="assignment/{assignment}"]')

    def take_quiz(self, button, answer):
        self.card("quiz").get_by_role("button", name=f"{button}:").click()
        self.wait_for_session()
        self.enter(answer)

    def start(self):
        card = self.card("midterm")
        expect(card).to_contain_text(TITLE)
        card.locator("button.primary").click()
        self.wait_for_session()

    def open_task(self, pattern):
        """Returns the values that this student's version of the task has."""
        for number in (1, 2):
            position = self.position()
            self.click(f".tutor-tasks li:nth-child({number}) button")
            self.wait_past(position)
            if found := re.search(pattern, self.page.locator(".tutor-turn:not(:empty)").last.inner_text()):
                return found.groups()
        raise AssertionError(self.page.locator(".tutor-log").inner_text())

    def limit_a_container(self):
        name, memory = self.open_task(r"container named (\w+).*Limit it to (\d+) MiB")
        self.enter(f"docker run -d --name {name} -m {memory}m --cpus 0.5 redis:7")

    def extract_errors(self):
        (pod,) = self.open_task(r"logs of the Pod (\w+)")
        self.enter(f"kubectl logs {pod} | grep error > errors.txt")

    def submit(self):
        assert self.enter("submit") and self.enter("yes")
