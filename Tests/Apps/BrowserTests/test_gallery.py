"""`make site`, on a few short transcripts."""

import shutil
import subprocess
import zipfile
from pathlib import Path

import build_site
import pytest
from playwright.sync_api import expect


def test_the_gallery_is_in_course_order_and_can_be_moved(page, kubestep, tmp_path, monkeypatch):
    samples = tmp_path / "samples"
    samples.mkdir()
    for lesson in ("flannel", "selectors"):
        command = [kubestep, "learn", lesson, "--record", samples / f"{lesson}.en.cast"]
        subprocess.run(command, input=b"objective\n", capture_output=True, check=False)
    with zipfile.ZipFile(samples / "generated-class.zip", "w") as archive:
        archive.writestr("edited.cast", (samples / "flannel.en.cast").read_text().replace("objective", "hint"))
    for name in ("assignment.yaml", "roster.csv"):
        shutil.copy(build_site.SAMPLES / name, samples)
    monkeypatch.setattr(build_site, "SAMPLES", samples)
    monkeypatch.setattr(build_site, "SHOWCASE", [])
    build_site.main(Path(kubestep), tmp_path / "built")
    site = (tmp_path / "built").rename(tmp_path / "moved")

    page.emulate_media(reduced_motion="reduce")
    page.goto((site / "index.html").as_uri())
    cards = page.locator(".cards").get_by_role("link")
    links = [link.get_attribute("href") for link in cards.all()]
    assert links == ["selectors.en.html", "flannel.en.html", "class/index.html"]
    assert all((site / link).stat().st_mode & 0o004 for link in links)
    expect(cards.first).to_contain_text("Labels and selectors标签与选择器")
    page.locator('#replay [data-id="Node node-3"]').click()
    expect(page.locator(".course-replay-caption")).to_contain_text("node-3 drops off the network")
    page.get_by_role("button", name="中文").click()
    expect(page.locator("#replay .graph-label", has_text="没有应答")).to_be_visible()
    expect(page.get_by_role("heading", name="安装")).to_be_visible()
    page.get_by_role("link", name="Sample class report").click()
    expect(page.get_by_role("heading", name="Class report")).to_be_visible()


def test_another_site_is_left_alone(kubestep, tmp_path):
    (tmp_path / "index.html").write_text("mine")
    with pytest.raises(SystemExit, match="not a kubestep gallery"):
        build_site.main(Path(kubestep), tmp_path)
    assert [path.read_text() for path in tmp_path.iterdir()] == ["mine"]


@pytest.mark.slow
@pytest.mark.parametrize(("language", "solution"), [("en", "Show the solution"), ("zh-Hans", "查看解法")])
def test_a_reader_guesses_and_asks_for_solutions_on_a_phone(page, kubestep, tmp_path, language, solution):
    build_site.write_reader(Path(kubestep), tmp_path, "selectors", language)
    page.emulate_media(reduced_motion="reduce")
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto((tmp_path / f"selectors.{language}.read.html").as_uri())
    screens = page.evaluate("JSON.parse(document.getElementById('page-data').textContent).screens")
    expect(page.locator('header [href="index.html#install"]')).to_be_visible()
    assert {"guess", "solution", "continue"} <= {screen["awaits"] for screen in screens}
    for position, screen in enumerate(screens[:-1]):
        page.wait_for_selector(f'body[data-position="{position}"]')
        turn = page.locator(".turn").last
        wrong = [it for it in screen["guesses"] if not it["staysOpen"] and not is_right(it)]
        if wrong and screen["hasChoices"]:
            page.locator(f'button:enabled[data-letter="{wrong[0]["answer"]}"]').click()
        elif wrong:
            page.get_by_role("textbox").last.fill(wrong[0]["answer"])
            page.keyboard.press("Enter")
        elif screen["awaits"] == "solution":
            page.get_by_role("button", name=solution).click()
            expect(turn).to_contain_text("kubectl")
        else:
            page.locator(".reader-next").click()
        if wrong:
            expect(turn.locator(".prose-verdict .verdict-question")).to_be_attached()
            expect(turn.locator(".prose-verdict.is-right")).to_have_count(0)
        assert page.evaluate("document.documentElement.scrollWidth") == 390
    expect(page.locator(".reader-dock a")).to_be_visible()


def is_right(guess):
    return any(block["kind"] == "verdict" and block["style"] == "right" for block in guess["blocks"])
