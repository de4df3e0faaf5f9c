"""Records the README's animation from the first lesson in `kubestep web`: screenshot.py KUBESTEP FILE.gif."""

import io
import os
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

from cast import Cast
from chromium import launch_chromium
from PIL import Image
from playwright.sync_api import Page, sync_playwright

ROOT = Path(__file__).resolve().parents[1]
LESSON = "docker-and-kubernetes"
TRANSCRIPT = ROOT / f"transcripts/{LESSON}.en.cast"
# The night on Kubernetes: a node drops off the network.
STEP = "same-plug"
MAXIMUM_BYTES = 600_000
# Fewer shades around the letters make a much smaller file.
COLORS = 80
FRAME_MILLISECONDS = 100
FRAMES_PER_SCREEN = 36
MOVE_DOTS = """(time) => document.querySelectorAll(".graph-dot").forEach((dot, index) => {
  const [animation] = dot.getAnimations();
  animation.pause();
  animation.currentTime = 10000 + time - 340 * index;
})"""


def palette_of(frame: Image.Image) -> Image.Image:
    """The most frequent colors, unchanged. An averaged palette would tint the page's flat backgrounds."""
    pixels = frame.tobytes()
    counts = Counter(pixels[start : start + 3] for start in range(0, len(pixels), 3))
    palette = Image.new("P", (1, 1))
    palette.putpalette(b"".join(color for color, _ in counts.most_common(COLORS)))
    return palette


def record_screen(page: Page) -> list[Image.Image]:
    """Steps the dots by hand, so that the frames are evenly spaced. A shared palette keeps the file small."""
    latest = page.get_attribute("[data-latest]", "data-latest")
    page.wait_for_selector(f'.viewer[data-frame="{latest}"][data-playing="false"]')
    page.wait_for_timeout(1_000)
    frames: list[Image.Image] = []
    for number in range(FRAMES_PER_SCREEN):
        page.evaluate(MOVE_DOTS, number * FRAME_MILLISECONDS)
        frame = Image.open(io.BytesIO(page.screenshot())).convert("RGB")
        palette = frames[0] if frames else palette_of(frame)
        frames.append(frame.quantize(palette=palette, dither=Image.Dither.NONE))
    return frames


def record_control(page: Page) -> list[Image.Image]:
    """Plugs the lost node back in with the button on its card."""
    typed = page.locator(".tutor-echo").count()
    page.get_by_role("button", name="Plug: node-2").click()
    page.locator(".tutor-echo").nth(typed).wait_for()
    page.wait_for_selector('main[data-busy="false"]')
    return record_screen(page)


def record_steps(page: Page, url: str) -> list[Image.Image]:
    """Types the sample's inputs, and records the question of the step, its answer, and then a control."""
    frames: list[Image.Image] = []
    page.goto(f"{url}?open=lesson/{LESSON}")
    page.wait_for_selector('main[data-busy="false"]')
    for record in Cast(TRANSCRIPT.read_text(encoding="utf-8")).lines:
        is_answer = record["step"] == STEP and len(record["line"]) == 1
        if is_answer:
            frames += record_screen(page)
        # Enter would show unread text instead of sending the line.
        while page.get_attribute("main", "data-unread") == "true":
            page.press("#prompt", "PageDown")
        page.fill("#prompt", record["line"])
        page.keyboard.press("Enter")
        page.wait_for_selector('main[data-busy="false"]')
        if is_answer:
            return frames + record_screen(page) + record_control(page)
    sys.exit(f"the sample has no answer in the step {STEP}")


def main(kubestep: str, output: Path) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        environment = {**os.environ, "KUBESTEP_LESSONS": str(ROOT / "lessons"), "XDG_STATE_HOME": folder}
        command = [kubestep, "web", "--no-open", "--lang", "en"]
        with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as server:
            try:
                assert server.stderr
                browser = launch_chromium(playwright)
                page = browser.new_page(viewport={"width": 1280, "height": 720}, color_scheme="light")
                frames = record_steps(page, server.stderr.readline().split()[-1])
                browser.close()
            finally:
                server.terminate()
    file = io.BytesIO()
    first, *others = frames
    first.save(file, "GIF", save_all=True, append_images=others, duration=FRAME_MILLISECONDS, loop=0, optimize=True)
    picture = file.getvalue()
    if len(picture) >= MAXIMUM_BYTES:
        sys.exit(f"the picture has {len(picture)} bytes, but must stay under {MAXIMUM_BYTES}")
    output.parent.mkdir(parents=True, exist_ok=True)
    output.write_bytes(picture)
    print(f"{output}: {len(picture) // 1000} KB")


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    main(sys.argv[1], Path(sys.argv[2]))
