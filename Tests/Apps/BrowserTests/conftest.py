"""One headless Chromium for all tests, and pages that fail a test when they misbehave."""

import json
import os
from pathlib import Path
from urllib.parse import urlsplit

import pytest
from chromium import launch_chromium
from playwright.sync_api import expect, sync_playwright
from response_types import RECORD, Responses

ROOT = Path(__file__).resolve().parents[3]
REPORT_VIOLATIONS = """document.addEventListener("securitypolicyviolation",
  (event) => console.error(`CSP violation: ${event.violatedDirective} ${event.blockedURI}`))"""

# The tests share two cores with other suites.
expect.set_options(timeout=20_000)


@pytest.fixture(scope="session")
def kubestep():
    return os.path.abspath(ROOT / os.environ.get("KUBESTEP", ".build/everyday/release/kubestep"))


@pytest.fixture(scope="session", autouse=True)
def environment(tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_STATE_HOME", str(tmp_path_factory.mktemp("state")))
        patch.setenv("KUBESTEP_LESSONS", str(ROOT / "lessons"))
        for name, value in {"TERM": "dumb", "LC_ALL": "C.UTF-8", "TZ": "UTC", "SWIFT_BACKTRACE": "enable=no"}.items():
            patch.setenv(name, value)
        yield


@pytest.fixture(scope="session")
def browser():
    with sync_playwright() as playwright:
        chromium = launch_chromium(playwright)
        yield chromium
        chromium.close()


@pytest.fixture(scope="session")
def responses(tmp_path_factory):
    """After the last test, fails if a response did not match its declaration."""
    recorded = Responses()
    yield recorded
    if errors := recorded.errors(tmp_path_factory.mktemp("types")):
        pytest.fail(errors, pytrace=False)


@pytest.fixture
def problems():
    """The page's errors so far. A test that provokes an error checks this list and clears it."""
    return []


@pytest.fixture
def page(browser, problems, responses):
    """A page of half a laptop screen. Console errors, CSP violations and requests to other origins fail the test."""
    context = browser.new_context(viewport={"width": 700, "height": 800}, color_scheme="light", locale="en-US")
    context.set_default_timeout(20_000)
    context.add_init_script(REPORT_VIOLATIONS)
    context.add_init_script(RECORD)
    context.on("console", lambda message: message.type == "debug" and responses.add(*json.loads(message.text)))

    def check(request):
        target = urlsplit(request.url)
        if request.is_navigation_request():
            allowed = target.scheme == "file" or target.hostname in ("127.0.0.1", "localhost", "::1")
        else:
            # A new tab's first request has no frame yet.
            current = urlsplit(request.frame.url)
            allowed = target.scheme == "data" or (target.scheme != "file" and target[:2] == current[:2])
        if not allowed:
            problems.append(f"request to {request.url}")

    context.on("request", check)
    context.on("console", lambda message: message.type == "error" and problems.append(message.text))
    context.on("weberror", lambda error: problems.append(error.error.stack or error.error.message))
    yield context.new_page()
    found = list(problems)
    context.close()
    assert found == []


@pytest.fixture
def routing(page):
    """For a test that routes the requests of a loaded page. Chromium can miss one just after interception begins."""
    page.context.route("**/never-requested", lambda route: route.abort())
