"""Transcripts as web pages, opened from files."""

import json
import re
import subprocess

import pytest
from modules import load
from playwright.sync_api import expect

MARKUP = "</script><img src=x onerror=alert(1)><!--"


def record(kubestep, folder, words, lines):
    cast = folder / "a.cast"
    text = "".join(line + "\n" for line in lines)
    subprocess.run([kubestep, *words, "--record", cast], input=text, text=True, capture_output=True, check=False)
    return cast


def convert(kubestep, cast):
    page = cast.with_suffix(".html")
    subprocess.run([kubestep, "transcript", "convert", cast, "--to", "html", "--output", page], check=True)
    return page.as_uri()


def expect_position(page, position):
    expect(page.locator("body")).to_have_attribute("data-position", str(position))


@pytest.fixture(scope="module")
def lesson(kubestep, tmp_path_factory):
    lines = ["", "hint", "kubectl get pod nope", "skip", "", "kubectl get pods"]
    return convert(kubestep, record(kubestep, tmp_path_factory.mktemp("lesson"), ["learn", "selectors"], lines))


def test_a_page_opens_with_a_summary_unless_a_link_names_a_place(page, lesson):
    page.goto(lesson)
    summary = page.locator(".player-summary")
    expect(summary).to_contain_text(re.compile(r"kubestep.*Recording.*Labels and selectors.*, 20\d\d.*score0/\d\d"))
    summary.get_by_role("button", name="Play").click()
    expect(summary).to_be_hidden()
    expect(page.get_by_role("button", name="Pause")).to_be_focused()
    page.goto(lesson + "#line=3")
    page.reload()
    expect_position(page, 3)
    expect(summary).to_be_hidden()


def test_controls_and_shortcuts(page, lesson):
    page.clock.install()
    page.goto(lesson)
    expect_position(page, 0)
    page.keyboard.press("Enter")
    expect_position(page, 1)
    page.get_by_role("button", name="Previous change").click()
    expect_position(page, 0)
    for key, position in [("h", 2), ("m", 3), ("Shift+T", 1), ("End", 6), ("ArrowLeft", 5), ("Home", 0)]:
        page.keyboard.press(key)
        expect_position(page, position)
        expect(page.locator(".viewer")).to_have_attribute("data-frame", str(position))
        expect(page.locator(".turn")).to_have_count(position + 1)
    page.get_by_role("slider", name="Timeline").fill("3")
    expect(page.locator(".turn.current")).to_contain_text('pods "nope" not found')

    page.get_by_role("combobox", name="Speed").select_option("8")
    page.get_by_role("button", name="Play", exact=True).click()
    page.clock.run_for(2_000)
    expect_position(page, 6)
    page.get_by_role("button", name="Play", exact=True).click()
    page.get_by_role("button", name="Pause").click()
    paused = page.locator(".player-counter").inner_text()
    page.clock.run_for(10_000)
    assert page.locator(".player-counter").inner_text() == paused != "Input 6 / 6"


def test_links_list_and_layout(page, lesson):
    page.goto(lesson + "#line=3")
    expect_position(page, 3)
    load(page, "base", "player/source")
    step = page.evaluate("pageData().marks.find((mark) => mark.at === 1).id")
    for fragment, position in [(f"step={step}", 1), ("line=999", 6), ("step=__proto__", 0)]:
        page.goto(f"{lesson}#{fragment}")
        expect_position(page, position)
    page.get_by_role("button", name="Jump to").click()
    page.get_by_role("button", name="Command failed: kubectl get pod nope").click()
    expect_position(page, 3)
    assert page.url.endswith("#line=3")
    page.locator(".mark-ticks .mark-hint").click()
    expect_position(page, 2)
    page.get_by_role("button", name="中文").click()
    page.get_by_role("button", name="下一个变化").click()
    expect_position(page, 3)
    expect(page.locator("html")).to_have_attribute("lang", "zh-Hans")

    terminal, picture = page.locator(".terminal"), page.locator(".player-picture")
    assert terminal.bounding_box()["x"] == picture.bounding_box()["x"]
    page.set_viewport_size({"width": 1400, "height": 800})
    assert terminal.bounding_box()["y"] == picture.bounding_box()["y"]


def test_inspector_dates_details_that_are_older_than_the_picture(page, kubestep, tmp_path):
    lines = ["kubectl run web --image=nginx", "sleep 20", "kubectl label pod web tier=front", "kubectl delete pod web"]
    page.goto(convert(kubestep, record(kubestep, tmp_path, ["sandbox"], lines)) + "#line=1")
    expect_position(page, 1)
    page.locator('[data-id="Pod default/web"]:visible').click()
    inspector = page.locator(".viewer-inspector")
    headings = inspector.locator("h3")
    expect(headings).to_have_text(["What just changed", "Why", "YAML"])
    page.evaluate("location.hash = 'line=2'")
    expect(headings).to_have_text(["What just changed", "Why (as of input 1)", "YAML"])
    expect(inspector).to_contain_text("Nothing changed.")
    load(page, "base", "player/source")
    page.evaluate("setLanguage('zh-Hans')")
    expect(headings).to_have_text(["刚才的变化", "原因（截至第 1 条输入）", "YAML"])
    page.evaluate("location.hash = 'line=3'")
    expect(headings).to_have_text(["刚才的变化", "原因", "YAML"])
    expect(inspector.locator(".inspector-yaml")).to_contain_text("tier: front")
    page.evaluate("location.hash = 'line=4'")
    expect(inspector).to_contain_text("此对象在这一时刻不存在。")


def test_text_stays_text_and_lines_up(page, kubestep, tmp_path):
    lines = [
        "kubectl run web --image=nginx",
        f"kubectl annotate pod web note='{MARKUP}'",
        "printf '中文，（字）|\\nabcdefghijkl|\\n'",
    ]
    cast = record(kubestep, tmp_path, ["sandbox"], lines)
    header, *rows = cast.read_text().splitlines()
    rows[0:0] = [json.dumps([0, "o", "\x1b[31mred\x1b[0m \x1b]0;title\x07 \u202eevil\r\n"])]
    cast.write_text("\n".join([json.dumps({**json.loads(header), "title": MARKUP}), *rows, ""]))
    page.goto(convert(kubestep, cast) + "#line=end")
    expect_position(page, 3)
    assert page.title() == page.locator("h1").inner_text() == MARKUP
    expect(page.locator(".player-notices .warning")).to_contain_text("modified")
    expect(page.locator(".terminal")).to_contain_text("red ^[]0;title^G \\u202eevil")
    expect(page.locator(".sgr-color-1")).to_have_text("red")
    page.get_by_role("tab", name="Objects").click()
    page.locator('[data-id="Pod default/web"]:visible').first.click()
    expect(page.locator(".viewer")).to_contain_text(MARKUP)
    assert page.locator("img").count() == 0
    load(page, "viewer/pool")
    assert page.evaluate("Object.keys(readPooled(['__proto__', 'x', [1, 0, 1]], 2))") == ["__proto__"]

    bars = page.locator(".turn.current > pre:last-child").evaluate("""(pre) => [...pre.querySelectorAll(".output > *")]
      .flatMap((line) => [...line.childNodes])
      .filter((node) => node instanceof Text)
      .flatMap((node) => [...node.data.matchAll(/\\|/g)].map(({index}) => {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + 1);
        return range.getBoundingClientRect().x;
      }))""")
    assert len(bars) == 2 and bars[0] == pytest.approx(bars[1], abs=1)
