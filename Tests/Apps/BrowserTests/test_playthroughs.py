"""The showcase lessons, played to their end in two browsers. `make test-web` runs this; see .build/screenshots."""

import json
import subprocess
import time
from contextlib import contextmanager

import pytest
from cast import Cast
from sample_inputs import sample_inputs
from tutor_drivers import ChromiumDriver, eventually
from web_servers import ROOT, local_tutor

SCREENSHOTS = ROOT / ".build/screenshots"
SIZES = {"laptop": (1366, 768), "tablet": (820, 1180)}
LOCALES = {"en": "en-US", "zh-Hans": "zh-CN"}
RUNS = [
    ("chromium", "docker-and-kubernetes", "en", "light", "laptop"),
    ("chromium", "architecture", "zh-Hans", "dark", "tablet"),
    ("chromium", "selectors", "zh-Hans", "light", "laptop"),
    ("chromium", "flannel", "en", "light", "tablet"),
    ("chromium", "ingress", "en", "dark", "laptop"),
    ("firefox", "docker-and-kubernetes", "zh-Hans", "light", "tablet"),
    ("firefox", "architecture", "en", "light", "laptop"),
    ("firefox", "selectors", "en", "dark", "tablet"),
    ("firefox", "flannel", "zh-Hans", "dark", "laptop"),
    ("firefox", "ingress", "zh-Hans", "light", "tablet"),
]
FITS = """document.documentElement.scrollWidth <= innerWidth
  && document.querySelector(".tutor-dock").getBoundingClientRect().bottom <= innerHeight + 1"""


@pytest.fixture
def launch(request, tmp_path):
    @contextmanager
    def launched(name, size, locale, scheme):
        if name == "firefox":
            # `make test` collects this file without Marionette.
            from firefox_driver import firefox

            with firefox(tmp_path, size, locale, scheme) as driver:
                yield driver
            return
        with request.getfixturevalue("browser").new_context(
            viewport={"width": size[0], "height": size[1]}, locale=locale, color_scheme=scheme,
            has_touch=size == SIZES["tablet"],
        ) as context:  # fmt: skip
            yield ChromiumDriver(context.new_page())

    return launched


@pytest.mark.parametrize("name, lesson, language, scheme, device", RUNS)
def test_showcase_lesson(kubestep, launch, tmp_path, name, lesson, language, scheme, device):
    SCREENSHOTS.mkdir(parents=True, exist_ok=True)
    inputs, state = sample_inputs(lesson), tmp_path / "state"
    if inputs[-2:] != ["", ""]:
        # This sample stops at the summary.
        inputs.append("")
    with local_tutor(kubestep, state) as url, launch(name, SIZES[device], LOCALES[language], scheme) as driver:

        def photograph(number):
            # Lets the picture's playback and transitions end.
            driver.wait_until("!document.querySelector('.viewer[data-playing=true]')")
            time.sleep(0.6)
            driver.screenshot(SCREENSHOTS / f"{name}-{lesson}-{language}-{scheme}-{device}-{number:02}.png")

        driver.goto(url)
        driver.wait_for(".course-lessons")
        assert driver.evaluate("document.documentElement.lang") == language
        assert driver.evaluate("[innerWidth, innerHeight]") == list(SIZES[device])
        assert driver.evaluate(f"matchMedia('(prefers-color-scheme: {scheme})').matches")
        photograph(0)
        driver.click(f'.course-lessons a[href$="/{lesson}"]')
        driver.wait_for_session()
        for number, line in enumerate(inputs, 1):
            had_button = driver.enter(line)
            assert had_button or line not in ("", "a", "b", "c", "hint"), (number, line)
            driver.wait_for_picture()
            assert driver.evaluate(FITS), (number, line)
            if number % 15 == 1 or number == len(inputs):
                photograph(number)
        assert driver.errors() == []

    (transcript,) = state.rglob("*.cast")
    cast = Cast(transcript.read_text())
    assert cast.inputs == inputs and cast.lines[-1]["complete"]
    (row,) = json.loads(subprocess.check_output([kubestep, "grade", transcript, "--format", "json"]))
    assert (row["lesson"], row["status"], row["completed"], row["percent"]) == (lesson, "verified", True, 100)


def test_editor_upload_and_download_in_firefox(kubestep, launch, tmp_path):
    from marionette_driver.keys import Keys

    upload = tmp_path / "设置.yaml"
    upload.write_text("kind: ConfigMap\n")
    with local_tutor(kubestep, tmp_path / "state") as url, launch("firefox", SIZES["laptop"], "en", "light") as driver:
        driver.goto(url + "?open=sandbox")
        driver.wait_for_session()
        driver.press("Files")
        driver.find("input[type=file]").send_keys(str(upload))
        driver.wait_for(".tutor-files li")
        driver.click(".tutor-files li button")
        download = tmp_path / "downloads" / upload.name
        assert eventually(lambda: download.exists() and download.stat().st_size)
        assert download.read_bytes() == upload.read_bytes()
        driver.press("Close")

        position = driver.position()
        driver.type_line(f"vi {upload.name}")
        driver.wait_for(".tutor-editor:not([hidden])")
        editor, enter, outdent = driver.find(".tutor-editor textarea"), Keys.RETURN, Keys.SHIFT + Keys.TAB
        # A modifier is held until the end of its string.
        for keys in [
            Keys.CONTROL + Keys.END, f"metadata:{enter}name: demo{enter}", outdent, f"data:{enter}", outdent,
            f"{Keys.TAB}color: blue{enter}", outdent, "apiVersion: v1",
        ]:  # fmt: skip
            editor.send_keys(keys)
        edited = "kind: ConfigMap\nmetadata:\n  name: demo\ndata:\n  color: blue\napiVersion: v1"
        script = "return document.querySelector('.CodeMirror').CodeMirror.getValue()"
        assert eventually(lambda: driver.marionette.execute_script(script, sandbox=None) == edited)
        SCREENSHOTS.mkdir(parents=True, exist_ok=True)
        driver.screenshot(SCREENSHOTS / "firefox-editor.png")
        editor.send_keys(Keys.CONTROL + "s")
        driver.wait_past(position)
        driver.enter(f"kubectl apply -f {upload.name}")
        assert "configmap/demo created" in driver.find(".tutor-log").text
        assert driver.errors() == []

        # The other tests rely on errors being noticed.
        script = "window.setTimeout(document.querySelector('.CodeMirror').CodeMirror.getValue, 0)"
        driver.marionette.execute_script(script, sandbox=None)
        assert eventually(lambda: any("TypeError" in error for error in driver.errors()))
