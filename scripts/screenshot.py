"""Records the README's animation from the flannel lesson in `kubestep web`: screenshot.py KUBESTEP FILE.gif."""

import io
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from cast import Cast
from chromium import launch_chromium
from PIL import Image
from playwright.sync_api import Page, sync_playwright

ROOT = Path(__file__).resolve().parents[1]
TRANSCRIPT = ROOT / "transcripts/flannel.en.cast"
# The step that walks a packet through the vxlan backend.
STEP = "kernel"
MAXIMUM_BYTES = 600_000


def record_step(page: Page, url: str) -> list[Image.Image]:
    """Types the sample's inputs, and takes a frame before each one in the step."""
    frames: list[Image.Image] = []
    page.goto(url + "?open=lesson/flannel")
    page.wait_for_selector('main[data-busy="false"]')
    for record in Cast(TRANSCRIPT.read_text(encoding="utf-8")).lines:
        if record["step"] == STEP:
            # The picture follows the text.
            page.wait_for_timeout(2_000)
            frames.append(Image.open(io.BytesIO(page.screenshot(animations="disabled"))).convert("RGB"))
        elif frames:
            return frames
        # Enter would show unread text instead of sending the line.
        while page.get_attribute("main", "data-unread") == "true":
            page.press("#prompt", "PageDown")
        page.fill("#prompt", record["line"])
        page.keyboard.press("Enter")
        page.wait_for_selector('main[data-busy="false"]')
    sys.exit(f"the sample has no step {STEP}")


def main(kubestep: str, output: Path) -> None:
    with tempfile.TemporaryDirectory() as folder, sync_playwright() as playwright:
        environment = {**os.environ, "KUBESTEP_LESSONS": str(ROOT / "lessons"), "XDG_STATE_HOME": folder}
        command = [kubestep, "web", "--no-open", "--lang", "en"]
        with subprocess.Popen(command, env=environment, stderr=subprocess.PIPE, text=True) as server:
            try:
                assert server.stderr
                browser = launch_chromium(playwright)
                page = browser.new_page(
                    viewport={"width": 1366, "height": 768}, color_scheme="light", reduced_motion="reduce"
                )
                frames = record_step(page, server.stderr.readline().split()[-1])
                browser.close()
            finally:
                server.terminate()
    file = io.BytesIO()
    frames[0].save(file, "GIF", save_all=True, append_images=frames[1:], duration=2_500, loop=0)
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
