"""An incident in the browser's sandbox."""

from playwright.sync_api import expect
from test_stage import begin  # noqa: F401
from test_timeline import CREATE, drawn, run
from test_tutor import url  # noqa: F401


def test_an_incident_takes_the_streams_service_and_withholds_its_cause(page, begin):  # noqa: F811
    expose = "kubectl expose deployment web --port=80"
    begin("sandbox", CREATE, expose, expose + " --name=other")
    page.locator('#scene-focus [data-id="Service default/web"]').click()
    page.get_by_role("button", name="Send customers").click()
    expect(page.locator("#scene-focus .graph-face", has_text="Welcome to nginx!")).to_be_visible()
    run(page, "incident")
    log = page.locator(".tutor-log")
    expect(log).to_contain_text("ALERT: every request for http://web fails.")
    drawn(page)
    expect(page.locator("#scene-focus .graph-face", has_text="failed 12")).to_be_visible()
    expect(page.locator("#scene-focus :is(.is-cause, .is-changed, .graph-controls button)")).to_have_count(0)
    page.reload()
    page.get_by_role("button", name="Solution", exact=True).click()
    expect(log).to_contain_text("Postmortem")
    expect(page.get_by_role("button", name="Solution", exact=True)).to_have_count(0)
