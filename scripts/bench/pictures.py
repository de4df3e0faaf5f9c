#!/usr/bin/env python3
"""Print how much of the pane the stages fill, and how many screens have lines that cross.

It plays the samples of the lessons that follow BINARY, or of all, in Chromium at 1280 by 720.
"""

import statistics
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import TypedDict

from chromium import launch_chromium
from playwright.sync_api import Page, sync_playwright
from sample_inputs import LESSONS, sample_inputs
from web_servers import local_tutor

# Measures what is painted, without asking the layout code. Lines that share an end do not cross there.
MEASURE = """() => {
  const scene = document.querySelector("#scene-focus:not([hidden]) .graph-scroller");
  const rects = (selector) => [...scene.querySelectorAll(selector)].map((it) => it.getBoundingClientRect());
  if (!scene || !scene.offsetWidth || !rects(".graph-card").length) return null;
  const cards = rects(".graph-card:not(.is-part)");
  const span = (start, end) => Math.max(...cards.map((it) => it[end])) - Math.min(...cards.map((it) => it[start]));
  const lines = [...scene.querySelectorAll(".graph-stroke")]
    .filter((it) => it.checkVisibility({ visibilityProperty: true }))
    .map((it) => Array.from({ length: 30 }, (_, index) => it.getPointAtLength(it.getTotalLength() * (index + 2) / 33)));
  const side = (a, b, c) => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  const cross = (one, other) => one.slice(1).some((b, i) => other.slice(1).some((d, j) =>
    side(one[i], b, other[j]) * side(one[i], b, d) < 0 && side(other[j], d, one[i]) * side(other[j], d, b) < 0));
  const pane = scene.offsetWidth * scene.offsetHeight;
  return {
    cards: cards.reduce((area, it) => area + it.width * it.height, 0) / pane,
    stage: span("left", "right") * span("top", "bottom") / pane,
    lines: lines.length,
    crossing: lines.some((one, index) => lines.slice(0, index).some((other) => cross(one, other))),
  };
}"""


class Figures(TypedDict):
    """The shares of the pane that the cards and the rectangle around them cover, and the visible lines."""

    cards: float
    stage: float
    lines: int
    crossing: bool


def screens(page: Page, url: str, lesson: str) -> Iterator[Figures | None]:
    """Yields once for the opening and for each input, when its picture is at rest. Another scene than Focus is None."""
    page.goto(f"{url}?open=lesson/{lesson}")
    for line in [*sample_inputs(lesson), None]:
        page.wait_for_selector('main[data-busy="false"][data-position]')
        latest = page.get_attribute("[data-latest]", "data-latest")
        page.wait_for_selector(f'.viewer[data-frame="{latest}"][data-playing="false"]', state="attached")
        yield page.evaluate(MEASURE)
        if line is None:
            return
        # Enter would show unread text instead of sending the line.
        while page.get_attribute("main", "data-unread") == "true":
            page.press("#prompt", "PageDown")
        page.fill("#prompt", line)
        page.keyboard.press("Enter")


def report(stages: list[Figures]) -> None:
    cards = statistics.median(it["cards"] for it in stages)
    stage = statistics.median(it["stage"] for it in stages)
    print(f"pictures, median share of the pane on {len(stages)} screens: cards {cards:.0%}, stage {stage:.0%}")
    crossings = sum(it["crossing"] for it in stages)
    print(f"pictures, screens with a crossing: {crossings} of {sum(it['lines'] > 0 for it in stages)} with lines")


def main(binary: str, lessons: list[str]) -> None:
    with (
        tempfile.TemporaryDirectory() as state,
        local_tutor(binary, Path(state)) as url,
        sync_playwright() as playwright,
    ):
        browser = launch_chromium(playwright)
        page = browser.new_page(viewport={"width": 1280, "height": 720}, reduced_motion="reduce")
        report([it for lesson in lessons for it in screens(page, url, lesson) if it])
        browser.close()


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:] or LESSONS)
