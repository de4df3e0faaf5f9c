"""The Packet scene, on the flannel walk from pod1 to pod4."""

import re
import subprocess

import pytest
from playwright.sync_api import expect
from test_stage import begin  # noqa: F401
from test_timeline import run
from test_tutor import url  # noqa: F401

INNER = ["Ethernet", "IPv4", "ICMP", "Data"]


@pytest.fixture
def type_lines(kubestep, page):
    """Opens the live view of a VXLAN lab; the result types lines and waits until they are drawn."""
    command = [kubestep, "sandbox", "--world", "netlab-vxlan", "--view"]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "stderr": subprocess.PIPE}
    with subprocess.Popen(command, text=True, **pipes) as process:
        typed = []

        def type_lines(*lines):
            typed.extend(lines)
            process.stdin.write("".join(line + "\n" for line in lines))
            process.stdin.flush()
            page.wait_for_selector(f'.viewer[data-frame="{len(typed)}"]')

        try:
            page.goto(next(filter(None, (re.search(r"http://\S+", line) for line in process.stderr)))[0])
            yield type_lines
            page.goto("about:blank")
        finally:
            process.kill()


def headers(page):
    return page.locator(".packet-header:not(.absent) > .packet-header-clip b").all_text_contents()


def position(page):
    return page.locator(".packet-device.current").get_attribute("data-device")


def test_a_phone_pans_to_the_packet_instead_of_shrinking_the_text(page, type_lines):
    page.set_viewport_size({"width": 390, "height": 800})
    type_lines("trace pod1 pod4", "next 22")
    assert position(page) == "node2/flannel.1"
    expect(page.locator(".packet-device.current")).to_be_in_viewport(ratio=0.95)
    size = "(all) => all.map((it) => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a)"
    assert min(page.locator(".packet-diagram text").evaluate_all(size)) >= 12


def test_the_packet_follows_the_terminal_through_the_tunnel(page, type_lines):
    type_lines("trace pod1 pod4", "next 9")
    assert (position(page), headers(page)) == ("node1/flannel.1", INNER)
    expect(page.locator(".packet-changes")).to_contain_text("TTL 64 → 63")
    layout = page.locator('[data-device="pod4/eth0"]').bounding_box()

    type_lines("")
    assert headers(page) == ["Ethernet", "ARP"]
    expect(page.locator(".packet-marker.waiting")).to_have_count(1)

    type_lines("next 8")
    assert headers(page) == ["+ Ethernet", "+ IPv4", "+ UDP", "+ VXLAN", *INNER]
    expect(page.locator(".packet-story")).to_contain_text("Encapsulated in VXLAN: +50 bytes")
    assert page.locator('[data-device="pod4/eth0"]').bounding_box() == layout
    assert page.evaluate("[...document.querySelectorAll('.viewer-scene')].every(e => e.scrollWidth <= e.clientWidth)")

    type_lines("next 4")
    assert (position(page), headers(page)) == ("node2/flannel.1", INNER)
    type_lines("back")
    assert position(page) == "node2/eth0"

    type_lines("exit", "on node2 iptables -A INPUT -p udp -j DROP", "trace --list pod1 pod4")
    expect(page.locator(".packet-story")).to_contain_text("Dropped on node2")
    expect(page.locator(".packet-drop")).to_be_visible()


def test_the_controls_move_only_the_picture(page, type_lines):
    page.emulate_media(reduced_motion="reduce")
    type_lines("trace pod1 pod4", "next 9")
    counter = page.locator(".change-position")
    page.get_by_label("Skip ARP").check()
    page.get_by_role("button", name="Next hop").press("Enter")
    expect(counter).to_have_text("Hop 19 of 44")
    assert page.evaluate("document.getAnimations().length") == 0
    page.get_by_role("slider", name="Timeline").press("ArrowRight")
    expect(counter).to_have_text("Hop 20 of 44")
    page.keyboard.press(".")
    expect(counter).to_have_text("Hop 21 of 44")
    page.get_by_role("button", name="Previous hop").click()
    expect(counter).to_have_text("Hop 20 of 44")
    expect(page.locator(".packet-scene button")).to_have_count(0)

    type_lines("")
    page.locator(".language-switch").click()
    expect(counter).to_have_text("第 11 / 44 跳")


def test_the_scene_shows_what_the_learner_built(page, begin):  # noqa: F811
    begin("lesson/network-by-hand@bridge")
    expect(page.locator('[data-device="node1/veth-red"] text')).to_contain_text("10.244.1.1/24")
    expect(page.locator(".packet-result.unmet")).to_contain_text("the goal isn't met")
    expect(page.locator(".packet-wire")).to_have_count(1)

    begin("lesson/network-by-hand@overlay")
    page.emulate_media(reduced_motion="no-preference")
    run(page, "skip")
    rules = page.locator(".packet-rule").all_text_contents()
    assert {"default via 10.244.1.1", "10.244.2.0/24 via 10.244.0.2"} <= set(rules)
    assert any(rule.startswith("MASQUERADE -s 10.244.1.0/24") for rule in rules)
    expect(page.locator(".packet-wire")).to_have_count(2)
    looping = page.locator(".packet-looping")
    assert looping.evaluate("(it) => it.getAnimations()[0].effect.getTiming().iterations === Infinity")
    page.get_by_role("button", name="Hide the packet").click()
    expect(looping).to_be_hidden()
