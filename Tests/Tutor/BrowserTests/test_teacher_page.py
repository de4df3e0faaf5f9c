"""The teacher's page loses nothing that was typed, and its updates leave the teacher's place alone."""

import re
import subprocess

import pytest
from playwright.sync_api import expect
from test_teacher import download, press, row, server
from web_servers import ROOT

LESSON = "format: 1\nid: homework\nlesson: selectors\n"
# Up to the first task that earns points.
INPUTS = [
    *("", "answer 2", "", "kubectl label pods -l 'env,env!=prod' backup=off"),
    *("", "answer 1", "", "kubectl label pods -l 'env in (prod,qa)' tier=gold"),
]
MARKUP = "<img src=x onerror=alert(1)>"


@pytest.fixture
def file(tmp_path):
    for name in ("assignments", "data"):
        (tmp_path / name).mkdir()
    (tmp_path / "assignments/homework.yaml").write_text(LESSON)
    return tmp_path / "assignments/homework.yaml"


@pytest.fixture
def url(kubestep, tmp_path, file, page):
    with server(kubestep, tmp_path / "teachers/teacher", "teacher", "--class", tmp_path) as home:
        yield home + "teacher/"
        # An open page would report the server's end as an error.
        page.close()


def test_the_form_keeps_a_draft_and_another_teachers_change(page, url, file):
    page.goto(url + "?assignment=homework&edit")
    page.get_by_label("Title").fill(MARKUP)
    page.get_by_label("Opens").fill("2001-03-02T09:00")
    page.get_by_label("Due").fill("2001-03-01T18:00")
    page.reload()
    press(page, "Save")
    expect(page.locator(".field-due").get_by_role("alert")).to_contain_text("earlier")
    assert file.read_text() == LESSON
    page.get_by_label("Due").fill("2001-03-09T18:00")

    file.write_text(LESSON + "pass: 85\n")
    press(page, "Save")
    expect(page.get_by_label("Pass mark")).to_have_value("85")
    press(page, "Save")
    expect(page.get_by_role("heading", level=1)).to_have_text(MARKUP)
    assert all(text in file.read_text() for text in ("pass: 85", "2001-03-02 09:00", "2001-03-09 18:00"))

    press(page, f"Close: {MARKUP}")
    press(page, "Close now")
    expect(page.locator(".badge")).to_have_text("Closed")
    file.write_text(file.read_text() + "minute: 20\n")
    page.get_by_role("link", name="Assignments").click()
    expect(page.locator("#broken")).to_contain_text(re.compile("homework.yaml.*minute"))


def test_lowering_an_exams_minutes_needs_a_confirmation(page, url, file):
    exam = "format: 1\nid: homework\nexam: {topics: [cka], tasks: 2, minutes: 30}\n"
    file.write_text(exam)
    page.goto(url + "?assignment=homework&edit")
    page.get_by_role("textbox", name="Minutes", exact=True).fill("20")
    warnings = []
    page.once("dialog", lambda dialog: (warnings.append(dialog.message), dialog.dismiss()))
    press(page, "Save")
    assert len(warnings) == 1 and "must start again" in warnings[0]
    assert file.read_text() == exam

    page.once("dialog", lambda dialog: dialog.accept())
    press(page, "Save")
    expect(page.get_by_role("heading", level=1)).not_to_contain_text("Edit")
    assert "minutes: 20" in file.read_text()


def test_updates_keep_the_focus_the_scroll_position_and_a_dialog(page, url, file, problems):
    file.write_text(LESSON + "due: 2001-03-01\n")
    step = {"state": "in-progress", "step": MARKUP, "stepNumber": 1, "stepCount": 9, "stuck": None, "remark": ""}
    work = {"lastInput": None, "ends": None, "maximum": 200, "attempt": 1, "attempts": None}
    students = [{"id": f"s{number}", "score": number, **step, **work} for number in range(120)]
    overview = {"now": 0, "students": students, "report": {"groups": [], "rows": []}, "wrongAnswers": []}
    page.route("**/api/overview", lambda route: route.fulfill(json=overview))
    page.clock.install()
    page.set_viewport_size({"width": 390, "height": 800})
    page.goto(url + "?assignment=homework")
    names = page.locator("#live tbody th")
    press(page, "Score")
    press(page, "Score")
    expect(names.first).to_have_text("s119")
    expect(row(page, "s60")).to_contain_text(MARKUP)
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    extend = page.get_by_role("button", name="Extend: s60")
    extend.focus()
    top = page.evaluate("scrollY")
    students[60]["score"] = 200
    page.clock.fast_forward(5000)
    expect(names.first).to_have_text("s60")
    expect(extend).to_be_focused()
    assert page.evaluate("scrollY") == top > 0

    page.keyboard.press("Enter")
    page.get_by_label("New deadline").fill("2001-03-05T12:00")
    students[7]["stuck"] = "5 failed commands"
    page.route("**/api/overview", lambda route: route.abort(), times=1)
    page.clock.fast_forward(5000)
    expect(row(page, "s7")).to_contain_text("Stuck")
    expect(page.get_by_label("New deadline")).to_be_focused()

    # A change whose response is lost is not repeated.
    page.route("**/api/extend", lambda route: route.abort(), times=1)
    page.keyboard.press("Enter")
    expect(page.get_by_role("dialog")).to_contain_text("may not have been saved")
    assert "s60" not in file.read_text()
    press(page, "Extend")
    expect(extend).to_be_focused()
    assert "2001-03-05 12:00" in file.read_text()
    assert len(problems) == 2 and all("ERR_FAILED" in problem for problem in problems)
    problems.clear()

    press(page, "Stuck 1")
    expect(names).to_have_text(["s7"])
    page.click(".language-switch")
    page.get_by_role("button", name="全部").click()
    page.get_by_role("searchbox").fill("Ｓ11")
    expect(names).to_have_count(11)


def test_held_grades_are_decided_and_undone(kubestep, page, url, file, tmp_path):
    file.write_text(LESSON + "due: 2001-03-01 18:00 +00:00\n")
    for name in ("s01", "s02"):
        state = tmp_path / "data" / name
        command = ["env", f"XDG_STATE_HOME={state}", kubestep, "start", file, "--learner", name]
        subprocess.run(command, input="\n".join(INPUTS) + "\n", text=True, capture_output=True, check=False)
        (state / "kubestep/hosted").touch()
    file.write_text(file.read_text() + "closes: 2001-03-02 18:00 +00:00\n")
    page.goto(url + "?assignment=homework")
    press(page, "Grades")
    page.set_input_files("[type=file]", {"name": "a.csv", "mimeType": "text/csv", "buffer": b"not,a\nwork,sheet\n"})
    expect(page.locator("#worksheet").get_by_role("alert")).to_contain_text("a.csv")
    page.set_input_files("[type=file]", ROOT / "transcripts/worksheet.csv")
    assert download(page, "Download the grades") == {}

    first, second = (page.locator("#held tr", has_text=f"Sample Student 0{number}") for number in (1, 2))
    expect(first).to_contain_text("late")
    earned = float(first.locator('[data-label="Score"]').inner_text().rstrip("%"))
    first.get_by_role("button", name="Accept").click()
    second.get_by_role("button", name="Enter a grade").click()
    page.get_by_label("Percent").fill("47")
    press(page, "Save")
    expect(second).to_contain_text("47%")
    assert earned > 0 and download(page, "Apply the decisions and download") == {"s01": f"{earned:.2f}", "s02": "47.00"}
    first.get_by_role("button", name="Undo").click()
    expect(first.get_by_role("button", name="Accept")).to_be_visible()
    assert download(page, "Apply the decisions and download") == {"s02": "47.00"}


def test_the_teacher_chooses_a_canvas_column(kubestep, tmp_path, page, url, file):
    file.write_text(LESSON + "decisions: [{learner: s01, percent: 70}]\n")
    with server(kubestep, tmp_path / "data/s01", "s01", "--assignments", file.parent) as home:
        for action in ("start", "open"):
            fields, headers = {"session": "assignment/homework"}, {"X-Requested-With": "kubestep"}
            assert page.request.post(f"{home}api/{action}", data=fields, headers=headers).ok
    sheet = "Student,ID,SIS Login ID,Lab (8),Essay (9)\nPoints Possible,,,5,10\nOne,101,s01,,\n"
    page.goto(url + "?assignment=homework")
    press(page, "Grades")
    page.set_input_files("[type=file]", {"name": "a.csv", "mimeType": "text/csv", "buffer": sheet.encode()})
    expect(page.locator("#worksheet").get_by_role("alert")).to_contain_text("homework")
    press(page, "Essay (9)")
    with page.expect_download() as event:
        press(page, "Download the grades")
    assert event.value.path().read_text().endswith("One,101,s01,,7.00\n")
