"""An author's Markdown, preview and uploaded scenario in the browser."""

import json
import re
import subprocess
import zipfile

import pytest
from playwright.sync_api import expect
from tutor_drivers import ChromiumDriver
from web_servers import local_tutor

MARKDOWN = """### Why it matters

- [Pods](https://kubernetes.io/docs/) and [this](javascript:alert(1))
  - nested <b>text</b>

![A dot](dot.svg) ![Remote](https://images.example/a.png)

<details><summary>More</summary>

Folded words
</details>
"""


@pytest.fixture
def lesson(kubestep, page, tmp_path):
    """The scaffold's folder, whose preview is open."""
    folder = tmp_path / "own"
    subprocess.run([kubestep, "new", "lesson", folder], check=True)
    with subprocess.Popen([kubestep, "preview", folder, "--no-open"], stderr=subprocess.PIPE, text=True) as server:
        try:
            page.goto(re.search(r"http\S+", server.stderr.readline())[0])
            page.wait_for_selector('.tutor-preview[data-state="passed"]', timeout=120_000)
            yield folder
        finally:
            page.close()
            server.kill()


def replace(path, old, new):
    path.write_text(path.read_text().replace(old, new))


@pytest.mark.slow
def test_markdown(page, lesson):
    (lesson / "dot.svg").write_text('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>')
    replace(lesson / "en.md", "In this lesson", MARKDOWN + "In this lesson")
    log = page.locator(".tutor-log")
    expect(log.get_by_role("heading", name="Why it matters")).to_be_visible()
    expect(log.get_by_role("link")).to_have_text(["Pods", "Remote"])
    expect(log.get_by_alt_text("A dot")).to_have_js_property("naturalWidth", 9)
    assert log.get_by_text("nested <b>text</b>").bounding_box()["x"] > log.get_by_text("[this]").bounding_box()["x"]
    expect(log.get_by_text("Folded words")).to_be_hidden()
    log.get_by_text("More", exact=True).click()
    expect(log.get_by_text("Folded words")).to_be_visible()


@pytest.mark.slow
def test_a_preview_stays_on_its_step(page, lesson):
    ChromiumDriver(page).enter("")
    replace(lesson / "en.md", "How many Pods", "How very many Pods")
    expect(page.locator(".tutor-log")).to_contain_text("How very many")
    replace(lesson / "lesson.yaml", "minutes: 5", "minutes: [")
    expect(page.locator(".tutor-preview")).to_contain_text("Not reloaded")
    expect(page.locator(".tutor-log")).to_contain_text("How very many")
    replace(lesson / "lesson.yaml", "equals: 3", "equals: 4")
    replace(lesson / "lesson.yaml", "minutes: [", "minutes: 5")
    expect(page.locator(".tutor-preview")).to_contain_text("expected 4, found 3", timeout=120_000)
    expect(page.locator(".tutor-log .prose-heading")).to_contain_text("2/5")


@pytest.mark.slow
def test_a_preview_stays_on_its_pause(page, lesson):
    log, driver = page.locator(".tutor-log"), ChromiumDriver(page)
    for line in ("", "2", "", "skip", "", "", ""):
        if "deletes the extra Pod" not in log.inner_text():
            driver.enter(line)
    expect(log).to_contain_text("deletes the extra Pod")
    replace(lesson / "en.md", "deletes the extra Pod", "deletes the newer Pod")
    expect(log).to_contain_text("deletes the newer Pod")


def test_the_course_page_says_whether_a_scenario_works(kubestep, page, tmp_path):
    (tmp_path / "lab").mkdir()
    (tmp_path / "lab/index.json").write_text(json.dumps({"details": {"steps": [{"text": "a.md"}]}}))
    (tmp_path / "lab/a.md").write_text("`docker run myschool/app`{{exec}}")
    with local_tutor(kubestep, tmp_path / "state", "--lessons", str(tmp_path / "lab")) as url:
        page.goto(url)
        expect(page.locator(".course-verdict")).to_have_text("stops at step 1: needs the image myschool/app:latest")
        page.close()


def test_an_uploaded_scenario_is_played_by_clicks(kubestep, page, tmp_path):
    (tmp_path / "assignments").mkdir()
    with zipfile.ZipFile(tmp_path / "lab.zip", "w") as archive:
        archive.writestr("index.json", json.dumps({"details": {"steps": [{"text": "a.md", "verify": "a.sh"}]}}))
        archive.writestr("a.md", "`touch a`{{execute}}\n```\ncat <<END >b\nx\nEND\ntouch c\n```{{exec interrupt}}\n")
        archive.writestr("a.sh", "ls a b c")
    with local_tutor(kubestep, tmp_path / "state", "--class", str(tmp_path), "--learner", "t") as url:
        page.goto(url + "teacher/")
        page.get_by_text("New assignment", exact=True).click()
        page.fill('[name="id"]', "work")
        page.set_input_files('input[accept*="zip"]', tmp_path / "lab.zip")
        page.get_by_role("button", name="Upload", exact=True).click()
        expect(page.locator('[name="lesson"]')).to_have_value("./lab.zip")
        for name in ("Review and save", "Save"):
            page.get_by_role("button", name=name, exact=True).click()
        page.wait_for_url("**assignment=work")
        page.goto(url + "?open=assignment/work")
        driver = ChromiumDriver(page)
        driver.wait_for_session()
        for name in ("touch a", "Run", "Check"):
            position = driver.position()
            page.get_by_role("button", name=name, exact=True).first.click()
            driver.wait_past(position)
        expect(page.locator(".tutor-log")).to_contain_text("Solved.")
        page.close()
