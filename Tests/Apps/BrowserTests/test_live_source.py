"""The page follows a running kubestep."""

import re
import subprocess

from playwright.sync_api import expect

SET_HIDDEN = """(hidden) => {
  Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
}"""


def test_page_follows_until_the_session_ends(page, kubestep):
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
    with subprocess.Popen([kubestep, "sandbox", "--view"], text=True, bufsize=1, **pipes) as process:
        page.goto(re.search(r"http\S+", process.stderr.readline())[0])
        print("kubectl run one --image=nginx", file=process.stdin)
        page.wait_for_selector('.viewer[data-frame="1"]')

        # A hidden tab has no stream, and catches up when it is shown.
        page.evaluate(SET_HIDDEN, True)
        print("kubectl run two --image=nginx", file=process.stdin)
        assert any("pod/two" in line for line in process.stdout)
        with page.expect_request("**/events"):
            page.evaluate(SET_HIDDEN, False)
        page.wait_for_selector('.viewer[data-frame="2"]')
        expect(page.locator(".viewer-command")).to_contain_text("kubectl run two")

        # Playback fetches scenes, which would fail while the server exits.
        page.wait_for_selector('.viewer[data-frame="2"][data-playing="false"]')
        process.stdin.close()
        expect(page.locator(".viewer-status")).to_have_text("Session ended")
