"""The buttons on the picture type real commands."""

from playwright.sync_api import expect
from test_stage import begin  # noqa: F401
from test_timeline import CREATE, drawn, run
from test_tutor import expect_inputs, url  # noqa: F401


def operate(page, name):
    count = page.locator(".tutor-echo").count()
    page.locator("#scene-focus, .timeline").get_by_role("button", name=name).click()
    expect(page.locator(".tutor-echo")).to_have_count(count + 1)
    drawn(page)


def test_a_shop_is_deployed_scaled_and_broken_by_clicks(page, begin):  # noqa: F811
    begin("sandbox")
    page.get_by_role("button", name="Deploy a shop with customers").click()
    customer = page.locator("#scene-focus .graph-face", has_text="Hat shop")
    expect(customer).to_contain_text("failed 0")
    expect(page.get_by_role("button", name="Deploy a shop with customers")).to_be_hidden()
    drawn(page)
    for name in ["Scale up", "Scale up", "Scale down", "Unplug: node-2"]:
        operate(page, name)
    expect(customer).to_contain_text("no response")
    for name in ["Let time run", "Let time run"]:
        operate(page, name)
    expect(page.locator('#scene-focus .graph-pod:has-text("Terminating")').first).to_be_visible()
    operate(page, "Plug: node-2")
    scale = [f"kubectl scale deployment shop --replicas={count}" for count in (4, 5, 4)]
    typed = page.locator(".tutor-echo kbd").all_inner_texts()
    assert typed[2:] == [*scale, "unplug node-2", "sleep 60", "sleep 300", "plug node-2"]


def test_the_keyboard_reaches_a_pods_controls(page, begin):  # noqa: F811
    lines = ["kubectl run a --image=nginx -l tier=web", "picture pod/a labels"]
    begin("sandbox", *lines)
    for line in ["kubectl label pod a tier-", "kubectl delete pod a"]:
        page.locator('#scene-focus [data-id="Pod default/a"]').focus()
        page.keyboard.press("Tab")
        page.keyboard.press("Enter")
        lines.append(line)
        expect_inputs(page, lines)
        drawn(page)


def test_a_tap_reveals_a_components_control(page, begin):  # noqa: F811
    begin("sandbox", "picture control-plane")
    stop = page.get_by_role("button", name="Stop: kube-scheduler")
    expect(stop).to_be_hidden()
    page.locator('#scene-focus [data-id="Component kube-scheduler"]').dispatch_event("click")
    operate(page, "Stop: kube-scheduler")
    expect(page.get_by_role("button", name="Start: kube-scheduler")).to_be_visible()


def test_a_scored_task_only_gets_the_command_inserted(page, begin):  # noqa: F811
    begin("lesson/docker-and-kubernetes@delete-pod")
    pod = page.locator("#scene-focus .graph-pod", has_text="cart")
    pod.hover()
    pod.get_by_role("button", name="Delete").click()
    assert page.input_value("#prompt").startswith("kubectl delete pod cart-")
    expect_inputs(page, [])


def test_a_diagnosis_has_no_controls_and_marks_no_device(page, begin):  # noqa: F811
    begin("lesson/network-by-hand@real-repair")
    expect(page.locator('[data-device="node-1/cni0"]')).to_be_visible()
    expect(page.locator(".packet-device.down, .packet-rule, .timeline-sleep:visible")).to_have_count(0)
    expect(page.locator("#scene-packet")).to_contain_text("hides routes and link states")
    page.get_by_role("tab", name="Cluster").click()
    expect(page.locator('#scene-cluster [data-id="Node node-1"]')).to_be_visible()
    expect(page.locator(".graph-controls button")).to_have_count(0)


def test_undo_takes_back_a_controls_command(page, begin):  # noqa: F811
    begin("sandbox", CREATE)
    operate(page, "Scale down")
    run(page, "undo", "kubectl get deployment web")
    expect(page.locator(".tutor-turn").last).to_contain_text("3/3")
