"""Drives Firefox ESR through Marionette, because Playwright works only with its own patched Firefox."""

import os
import shutil
from contextlib import contextmanager

from marionette_driver.keys import Keys
from marionette_driver.marionette import Marionette
from tutor_drivers import Driver
from web_servers import free_ports

# Uncaught errors and violations of the content security policy.
PAGE_ERRORS = """return Services.console.getMessageArray()
  .filter((it) => it instanceof Ci.nsIScriptError && it.flags === Ci.nsIScriptError.errorFlag)
  .filter((it) => it.sourceName.startsWith("http://127.0.0.1") || it.category.startsWith("CSP"))
  .map((it) => it.message)"""


class FirefoxDriver(Driver):
    def __init__(self, marionette):
        self.marionette = marionette

    def goto(self, url):
        self.marionette.navigate(url)

    def evaluate(self, expression):
        return self.marionette.execute_script(f"return {expression}")

    def find(self, selector):
        return self.marionette.find_element("css selector", selector)

    def click(self, selector):
        self.find(selector).click()

    def press(self, label):
        buttons = self.marionette.find_elements("xpath", f"//button[.='{label}']")
        [button] = [button for button in buttons if button.is_displayed()]
        button.click()

    def type_line(self, line):
        self.find("#prompt").send_keys(line + Keys.RETURN)

    def screenshot(self, path):
        path.write_bytes(self.marionette.screenshot(format="binary", full=False))

    def errors(self):
        with self.marionette.using_context("chrome"):
            return self.marionette.execute_script(PAGE_ERRORS)


@contextmanager
def firefox(folder, size, locale, scheme):
    """A headless Firefox whose profile, log and downloads are in `folder`. `size` is that of the page."""
    preferences = {
        "intl.accept_languages": locale,
        "layout.css.prefers-color-scheme.content-override": ["dark", "light"].index(scheme),
        "browser.download.folderList": 2,
        "browser.download.dir": str(folder / "downloads"),
        "browser.download.alwaysOpenPanel": False,
    }
    marionette = Marionette(
        bin=os.environ.get("FIREFOX") or shutil.which("firefox-esr"), port=free_ports(1), headless=True,
        app_args=["--remote-allow-system-access"], prefs=preferences, workspace=str(folder),
        gecko_log=str(folder / "firefox.log"),
    )  # fmt: skip
    try:
        marionette.start_session({"unhandledPromptBehavior": "accept"})
        marionette.navigate("about:blank")
        frame = marionette.execute_script("return [outerWidth - innerWidth, outerHeight - innerHeight]")
        marionette.set_window_rect(width=size[0] + frame[0], height=size[1] + frame[1])
        yield FirefoxDriver(marionette)
    finally:
        marionette.cleanup()
