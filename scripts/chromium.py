"""Starts the Chromium that scripts/needs-browser installs."""

import os
import shutil
from pathlib import Path

from playwright.sync_api import Browser, Playwright


def executable() -> str | None:
    """The path of the program, or None for Playwright's own build."""
    if named := os.environ.get("CHROMIUM"):
        return named
    if shell := shutil.which("chromium-headless-shell"):
        return shell
    # Ubuntu's chromium is a snap, which cannot read the tests' files.
    browser: str | None = shutil.which("chromium")
    return browser if browser and not Path(browser).is_relative_to("/snap") else None


def launch_chromium(playwright: Playwright) -> Browser:
    return playwright.chromium.launch(executable_path=executable())
