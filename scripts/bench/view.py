#!/usr/bin/env python3
"""Print the time from a command or a slider step to the painted live view, in headless Chromium."""

import os
import re
import statistics
import subprocess
import sys
import tempfile
import time

from chromium import launch_chromium
from playwright.sync_api import Browser, Page, sync_playwright

RUNS = 20
# Resolves with the wall-clock time once the browser has painted the frame.
WATCH = """(n) => {
  const viewer = document.querySelector(".viewer");
  window.painted = new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (viewer.dataset.frame !== String(n)) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => resolve(Date.now())));
    });
    observer.observe(viewer, { attributeFilter: ["data-frame"] });
  });
}"""
# Moves the slider back by one tick, and resolves with the milliseconds until the browser has painted that moment.
STEP = """(slider) => new Promise((resolve) => {
  const viewer = document.querySelector(".viewer");
  const moment = () => `${viewer.dataset.frame} ${viewer.dataset.change}`;
  const [before, start] = [moment(), performance.now()];
  const observer = new MutationObserver(() => {
    if (moment() === before) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
  });
  observer.observe(viewer, { attributes: true });
  slider.stepDown();
  slider.dispatchEvent(new Event("input"));
})"""


def slider_steps(page: Page, count: int) -> list[float]:
    page.wait_for_selector('.viewer[data-playing="false"]')
    slider, times = page.get_by_role("slider", name="Timeline"), []
    slider.hover()
    for _ in range(min(count, int(slider.input_value()))):
        time.sleep(0.1)
        times.append(slider.evaluate(STEP))
    slider.press("End")
    return times


def measure(browser: Browser, binary: str, pods: int, nodes: int) -> None:
    """Adds and removes one pod in turn, and times each command from its newline."""
    with tempfile.TemporaryDirectory() as state, subprocess.Popen(
        [binary, "sandbox", "--nodes", str(nodes), "--view"], env={**os.environ, "XDG_STATE_HOME": state},
        stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True, bufsize=1,
    ) as session:  # fmt: skip
        assert session.stdin and session.stderr
        (url,) = re.findall(r"http://\S+", session.stderr.readline())
        print(f"kubectl create deployment web --image=nginx:1.25 --replicas={pods}", file=session.stdin)
        page = browser.new_page(viewport={"width": 1280, "height": 800})
        page.goto(url)
        page.wait_for_selector('.viewer[data-frame="1"]')
        frame = 1
        for scene in ("Cluster", "Objects"):
            page.get_by_role("tab", name=scene).click()
            times = []
            for run in range(RUNS):
                frame += 1
                page.evaluate(WATCH, frame)
                time.sleep(0.3)
                start = time.time()
                print(f"kubectl scale deployment web --replicas={pods + 1 - run % 2}", file=session.stdin)
                times.append(page.evaluate("() => window.painted") - start * 1000)
            for name, found in {"command": times, "slider step": slider_steps(page, RUNS)}.items():
                print(
                    f"live view, {scene.lower()} scene, {pods} pods, {name} to painted page: "
                    f"{statistics.median(found):.0f} ms median of {len(found)}, {max(found):.0f} ms worst"
                )
        page.close()


def main(binary: str) -> None:
    with sync_playwright() as playwright:
        browser = launch_chromium(playwright)
        measure(browser, binary, pods=50, nodes=3)
        measure(browser, binary, pods=500, nodes=10)
        browser.close()


if __name__ == "__main__":
    main(sys.argv[1])
