"""The teacher's page previews each change, loses nothing that was typed, and leaves the teacher's place alone."""

import json
import re
import subprocess
from datetime import datetime, timezone

import pytest
from playwright.sync_api import expect
from test_teacher import confirm, press, row, save, server, upload

LESSON = "format: 1\nid: homework\nlesson: selectors\n"
MARKUP = "<img src=x onerror=alert(1)>"
GRADE = {"state": "final", "percent": 50, "reason": "", "comment": "", "decision": None, "options": [], "attempts": []}
GRADED = {"done": 9, "total": 9, "failed": 0, "problem": None}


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


def work(kubestep, file, name, lines):
    """Records an attempt in a student's folder of the class."""
    state = file.parents[1] / "data" / name
    command = ["env", f"XDG_STATE_HOME={state}", kubestep, "start", file, "--learner", name]
    subprocess.run(command, input="\n".join(lines) + "\n", text=True, capture_output=True, check=False)
    (state / "kubestep/hosted").touch()


def test_the_form_keeps_a_draft_and_another_teachers_change(page, url, file):
    page.goto(url + "?assignment=homework&edit")
    page.get_by_label("Title").fill(MARKUP)
    page.get_by_label("Opens").fill("2001-03-02T09:00")
    page.get_by_label("Due").fill("2001-03-01T18:00")
    page.reload()
    press(page, "Review and save")
    expect(page.locator(".field-due").get_by_role("alert")).to_contain_text("earlier")
    assert file.read_text() == LESSON
    page.get_by_label("Due").fill("2001-03-09T18:00")

    file.write_text(LESSON + "pass: 85\n")
    press(page, "Review and save")
    expect(page.get_by_label("Pass mark")).to_have_value("85")
    save(page)
    expect(page.get_by_role("heading", level=1)).to_have_text(MARKUP)
    assert all(text in file.read_text() for text in ("pass: 85", "2001-03-02 09:00", "2001-03-09 18:00"))

    press(page, f"Close: {MARKUP}")
    confirm(page, "Close now")
    expect(page.locator(".toolbar .badge")).to_have_text("Closed")
    file.write_text(file.read_text() + "minute: 20\n")
    page.get_by_role("link", name="Assignments").click()
    expect(page.locator("#broken")).to_contain_text(re.compile("homework.yaml.*minute"))


def test_lowering_an_exams_minutes_shows_a_warning_first(kubestep, page, url, file):
    exam = "format: 1\nid: homework\nexam: {topics: [container-with-limits], tasks: 1, minutes: 30}\n"
    file.write_text(exam)
    work(kubestep, file, "s01", ["submit", "yes"])
    page.goto(url + "?assignment=homework&edit")
    page.get_by_role("textbox", name="Minutes", exact=True).fill("20")
    press(page, "Review and save")
    expect(page.locator("dialog .warning")).to_contain_text(["attempt"])
    page.keyboard.press("Escape")
    assert file.read_text() == exam
    save(page)
    assert "minutes: 20" in file.read_text()


@pytest.mark.usefixtures("routing")
def test_updates_keep_the_focus_the_scroll_position_and_a_dialog(page, url, file, problems):
    file.write_text(LESSON + "due: 2001-03-01\n")
    step = {"state": "in-progress", "step": MARKUP, "stepNumber": 1, "stepCount": 9, "stuck": None, "remark": ""}
    rest = {"lastInput": None, "ends": None, "maximum": 200, "attempt": 1, "attempts": None, "name": "", "grade": GRADE}
    students = [{"id": f"s{number}", "score": number, **step, **rest} for number in range(120)]
    overview = {"now": 0, "students": students, "similar": [], "grading": GRADED}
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
    expect(page.locator(".teacher-preview")).to_contain_text("2001-03-05 12:00")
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


def test_a_copy_has_pickers_across_a_clock_change_and_a_late_policy(kubestep, tmp_path, file, page, monkeypatch):
    original = LESSON + "opens: 2037-01-10 09:00 -05:00\ndue: 2037-07-10 18:00 -04:00\n"
    file.write_text(original)
    monkeypatch.setenv("TZ", "America/New_York")
    with server(kubestep, tmp_path / "teachers/teacher", "teacher", "--class", tmp_path) as home, page:
        page.goto(home + "teacher/")
        page.get_by_role("link", name="Copy: homework").click()
        for label, time in {"Opens": "2037-01-10T09:00", "Due": "2037-07-10T18:00"}.items():
            expect(page.get_by_label(label)).to_have_attribute("type", "datetime-local")
            expect(page.get_by_label(label)).to_have_value(time)
        page.get_by_label("ID", exact=True).fill("second")
        page.get_by_label("Due").fill("2037-07-17T18:00")
        page.get_by_label("Late work").select_option("daily")
        page.get_by_label("Percent per day").clear()
        page.keyboard.type("15")
        save(page)
    copy = file.with_stem("second").read_text()
    assert all(text in copy for text in ("01-10 09:00 -05:00", "07-17 18:00:59 -04:00", "latePenalty: 15"))
    assert file.read_text() == original


@pytest.mark.slow
def test_an_assignment_is_closed_archived_brought_back_and_tried(page, url, file):
    file.write_text(LESSON + "due: 2999-03-01\n")
    page.goto(url)
    for action, phase in {"Close": "Closed", "Reopen": "Open", "Archive": "Archived", "Restore": "Open"}.items():
        press(page, f"{action}: homework")
        confirm(page, "Close now" if action == "Close" else action)
        expect(page.locator(".badge")).to_have_text(phase)
    assert file.read_text() == LESSON + "due: 2999-03-01\n"

    file.write_text(LESSON + "opens: 2999-03-01\n")
    page.get_by_role("link", name="Try: homework").click()
    expect(page.locator(".course-assignment[aria-current]")).to_contain_text("Trial")
    page.keyboard.press("Enter")
    expect(page.locator("#prompt")).to_be_editable()


def test_an_accommodation_is_edited_and_removed(page, url, file):
    file.write_text(LESSON + "due: 2999-03-01\naccommodations: [{learner: s9, due: '2999-03-05 12:00 +02:00'}]\n")
    page.goto(url + "?assignment=homework#accommodations")
    entry = page.locator("#exceptions tbody tr")
    expect(entry).to_contain_text("matches no student")
    press(page, "Edit: s9")
    expect(page.get_by_label("Due")).to_have_value("2999-03-05T10:00")
    page.get_by_label("Due").fill("2999-03-08T10:00")
    expect(page.locator(".teacher-preview")).to_contain_text("2999-03-08 10:00")
    assert "03-08" not in file.read_text()
    page.keyboard.press("Enter")
    expect(entry).to_contain_text("2999-03-08 10:00")
    press(page, "Remove: s9")
    confirm(page, "Remove")
    assert "s9" not in file.read_text()


def test_a_roster_is_previewed_listed_and_removed(page, url, file):
    stored = file.with_name("class-roster.csv")
    page.goto(url + "#roster")
    upload(page, "id,extra time\ns01,plenty\n")
    expect(page.get_by_role("dialog").get_by_role("alert")).to_contain_text("plenty")
    confirm(page, "Cancel")
    upload(page, f"id,name,extra time,extra days\ns01,{MARKUP},1.5x,2\n")
    expect(page.locator(".effect").first).to_contain_text("1")
    assert not stored.exists()
    confirm(page, "Save the roster")
    expect(page.locator("#members td")).to_have_text([MARKUP, "+50%", "+2"])
    press(page, "Remove the roster")
    confirm(page, "Remove")
    expect(page.locator("#members")).to_have_count(0)
    assert not stored.exists()


def test_a_roster_is_uploaded_in_the_chosen_encoding(page, url):
    page.goto(url + "#roster")
    page.get_by_label("File encoding").select_option("windows-1252")
    page.set_input_files("[type=file]", {"name": "a.csv", "mimeType": "text/csv", "buffer": b"id,name\ns01,J\xf6rg\n"})
    confirm(page, "Save the roster")
    expect(page.locator("#members td").first).to_have_text("Jörg")


def test_a_logged_time_has_the_offset_of_its_season(kubestep, tmp_path, file, page, monkeypatch):
    monkeypatch.setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3")
    year = datetime.now(timezone.utc).year - 1
    entry = {"action": "save", "teacher": "teacher", "assignment": "homework", "summary": {"en": "Created"}}
    times = [int(datetime(year, month, 1, 12, tzinfo=timezone.utc).timestamp()) for month in (1, 7)]
    file.with_name("changes.log").write_text("".join(json.dumps(entry | {"time": time}) + "\n" for time in times))
    with server(kubestep, tmp_path / "teachers/teacher", "teacher", "--class", tmp_path) as home:
        page.goto(home + "teacher/")
        for time in ("01-01 13:00:00", "07-01 14:00:00"):
            expect(page.locator("body")).to_contain_text(f"{year}-{time}")
        page.close()
