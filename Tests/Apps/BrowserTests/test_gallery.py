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
    monkeypatch.setattr(build_site, "SCREENSHOT", samples / "none.png")
    build_site.main(Path(kubestep), tmp_path / "built")
    site = (tmp_path / "built").rename(tmp_path / "moved")

    page.goto((site / "index.html").as_uri())
    links = [link.get_attribute("href") for link in page.get_by_role("link").all()]
    assert links == ["selectors.en.html", "flannel.en.html", "class/index.html"]
    assert all((site / link).stat().st_mode & 0o004 for link in links)
    expect(page.get_by_role("link").first).to_contain_text("Labels and selectors标签与选择器")
    page.get_by_role("button", name="中文").click()
    expect(page.get_by_role("heading", name="安装")).to_be_visible()
    page.get_by_role("link", name="Sample class report").click()
    expect(page.get_by_role("heading", name="Class report")).to_be_visible()


def test_another_site_is_left_alone(kubestep, tmp_path):
    (tmp_path / "index.html").write_text("mine")
    with pytest.raises(SystemExit, match="not a kubestep gallery"):
        build_site.main(Path(kubestep), tmp_path)
    assert [path.read_text() for path in tmp_path.iterdir()] == ["mine"]
